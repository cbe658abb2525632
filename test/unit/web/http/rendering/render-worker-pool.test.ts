import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'

import { describe, expect, test } from 'vitest'

import { createRenderWorker } from '../../../../../src/web/http/rendering/render-worker-pool.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'

const log = { write: () => undefined }

describe('createRenderWorker', () => {
  test('returns the right result to each concurrent caller', async () => {
    const worker = createRenderWorker({ clock: fakeClock(), log })
    const sources = ['# One', '*two*', '`three`']
    expect(
      await Promise.all(sources.map(async (source) => (await worker.render(source)).html)),
    ).toEqual([
      '<h2 id="one"><a class="self" href="#one">One</a></h2>\n',
      '<p><em>two</em></p>\n',
      '<p><code>three</code></p>\n',
    ])
  })

  test('returns the warnings of a rendering', async () => {
    const worker = createRenderWorker({ clock: fakeClock(), log })
    expect((await worker.render('<canvas></canvas>')).warnings).toEqual([
      { kind: 'element', source: '<canvas>' },
    ])
    await worker.close()
  })

  test('terminates the worker on a timeout and starts a new one', async () => {
    const clock = fakeClock()
    const worker = createRenderWorker({ clock, log }, { msMax: 1_000 })
    await worker.render('warm')
    const slow = worker.render('*a_'.repeat(50_000))
    const next = worker.render('*next*')
    await setImmediate()
    clock.advance(1_000)
    await expect(slow).rejects.toThrow('not rendered within 1000 ms')
    expect((await next).html).toBe('<p><em>next</em></p>\n')
  })

  test('excludes worker startup from the timeout', async () => {
    const clock = fakeClock()
    const worker = createRenderWorker({ clock, log }, { msMax: 1_000 })
    const first = worker.render('*first*')
    await setImmediate()
    clock.advance(1_000)
    expect((await first).html).toBe('<p><em>first</em></p>\n')
    await worker.close()
  })

  test('renders on the main thread if no worker can start', async () => {
    const missing = pathToFileURL('no/such/worker.js')
    const worker = createRenderWorker({ clock: fakeClock(), log }, { file: missing })
    expect((await worker.render('*a*')).html).toBe('<p><em>a</em></p>\n')
    expect((await worker.render('*b*')).html).toBe('<p><em>b</em></p>\n')
  })

  test('does not keep the process alive', async () => {
    const script = `import { createRenderWorker } from './src/web/http/rendering/render-worker-pool.ts'
      const clock = { after: () => ({ cancel: () => undefined }) }
      const alive = setInterval(() => undefined, 1_000)
      const worker = createRenderWorker({ clock, log: { write: () => undefined } })
      console.log((await worker.render('*a*')).html)
      clearInterval(alive)`
    const child = spawn(process.execPath, ['--eval', script], {
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    let output = ''
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text))
    const killTimer = setTimeout(() => child.kill(), 10_000)
    expect(await once(child, 'close')).toEqual([0, null])
    clearTimeout(killTimer)
    expect(output).toBe('<p><em>a</em></p>\n\n')
  })

  test('rejects pending and new tasks after close, which is idempotent', async () => {
    const clock = fakeClock()
    const worker = createRenderWorker({ clock, log })
    await worker.render('warm')
    const slow = [worker.render('*a_'.repeat(50_000)), worker.render('*next*')]
    const rejected = Promise.all(slow.map((each) => expect(each).rejects.toThrow('closed')))
    await Promise.all([worker.close(), worker.close()])
    await rejected
    await expect(worker.render('*late*')).rejects.toThrow('closed')
  })
})
