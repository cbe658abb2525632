import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'

import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import type { Thread } from '../../../src/common/ports.ts'
import { workerThreads } from '../../../src/common/adapters/worker-threads.ts'

let folder: string

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'ringpost-threads-'))
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}')
})
afterAll(() => {
  rmSync(folder, { recursive: true, force: true })
})

function start(program: string, data?: unknown, name = 'program.mjs'): Thread {
  const file = join(folder, name)
  writeFileSync(file, `import { parentPort, workerData } from 'node:worker_threads'\n${program}`)
  return workerThreads().start(pathToFileURL(file), { stackMiB: 4, heapMiB: 64, data })
}

const nextMessage = (thread: Thread): Promise<unknown> =>
  new Promise((resolve) => thread.onMessage(resolve))
const end = (thread: Thread): Promise<string> => new Promise((resolve) => thread.onEnd(resolve))

describe('workerThreads', () => {
  test('passes data and messages to a worker', async () => {
    const thread = start(
      `parentPort.on('message', (n) => parentPort.postMessage(n + workerData))`,
      2,
    )
    const reply = nextMessage(thread)
    thread.post(40)
    expect(await reply).toBe(42)
    await thread.terminate()
  })

  test('runs a TypeScript module', async () => {
    const program = `const words: string = 'typed'\nparentPort?.postMessage(words)`
    const thread = start(program, undefined, 'program.ts')
    expect(await nextMessage(thread)).toBe('typed')
    await thread.terminate()
  })

  test('reports an uncaught error', async () => {
    const thread = start(`throw new Error('broken')`)
    expect(await end(thread)).toBe('broken')
    await thread.terminate()
  })

  test('reports a missing module', async () => {
    const missing = pathToFileURL(join(folder, 'missing.mjs'))
    const thread = workerThreads().start(missing, { stackMiB: 4, heapMiB: 64, data: undefined })
    expect(await end(thread)).toMatch(/missing\.mjs/)
  })

  test('ends only the worker when it exceeds its heap limit', async () => {
    const thread = start(`const kept = []; for (;;) kept.push(new Array(1e5).fill(kept.length))`)
    expect(await end(thread)).toMatch(/memory/)
  })

  test('terminates a worker in an infinite loop', async () => {
    const thread = start(`parentPort.postMessage('on'); for (;;);`)
    const ended = end(thread)
    await nextMessage(thread)
    await Promise.all([thread.terminate(), thread.terminate()])
    expect(await ended).toBe('the thread ended with 1')
  })
})
