/** `ringpost/testing` in an empty project that has only the package's files and its production dependencies. */

import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'

import manifest from '../../package.json' with { type: 'json' }
import { freshFolder } from '../support/program.ts'
import { isFullRun, rounds } from '../support/rounds.ts'

const project = freshFolder('testing')
const installed = join(project.path, 'node_modules/ringpost')

beforeAll(() => {
  for (const name of ['package.json', ...manifest.files])
    cpSync(name, join(installed, name), { recursive: true })
  for (const name of Object.keys(manifest.dependencies)) {
    const link = join(project.path, 'node_modules', name)
    mkdirSync(dirname(link), { recursive: true })
    symlinkSync(resolve('node_modules', name), link)
  }
  cpSync(join(installed, 'examples'), project.path, { recursive: true })
})
afterAll(project.remove)

function runNode(...args: readonly string[]): string {
  const options = { cwd: project.path, encoding: 'utf8', timeout: 240_000 } as const
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options)
  expect(status, stdout + stderr).toBe(0)
  return stdout
}

// `testing.test.ts` covers the calls of the other examples.
const examples = isFullRun
  ? readdirSync('examples').filter((name) => name.endsWith('.test.mjs'))
  : ['concurrent-edits.test.mjs']

test('the examples pass with the installed package', () => {
  // One process loads and warms up the sources once.
  const imports = examples.map((name) => `import './${name}'\n`)
  writeFileSync(join(project.path, 'all.mjs'), imports.join(''))
  expect(runNode('--test', '--test-reporter=tap', 'all.mjs')).toContain(`# pass ${rounds(1, 5)}\n`)
})

test('the docs show the first example', () => {
  expect(readFileSync('docs/testing-failures.md', 'utf8')).toContain(
    readFileSync('examples/concurrent-edits.test.mjs', 'utf8'),
  )
})

test('the testing package replaces no globals, and leaves no timer or listener after stop', () => {
  const script = `
    import assert from 'node:assert/strict'
    import { createHook } from 'node:async_hooks'
    import { setTimeout as sleep } from 'node:timers/promises'
    import zlib from 'node:zlib'
    const globals = () => [{ ...zlib }, Request, Response, fetch, setTimeout, Date.now, Math.random, process.listeners('uncaughtException')]
    const before = globals()
    const { startCluster } = await import('ringpost/testing')
    const open = new Map()
    createHook({
      init: (id, type) => void (/Timeout|Immediate|TCPSERVERWRAP|WORKER/.test(type) && open.set(id, type)),
      destroy: (id) => void open.delete(id),
    }).enable()
    const cluster = await startCluster()
    assert.equal((await cluster.servers[0].fetch('/')).status, 200)
    await cluster.stop()
    await sleep(100)
    assert.deepEqual(globals(), before)
    console.log([...open.values()].join())`
  // The script's own timer.
  expect(runNode('--input-type=module', '-e', script)).toBe('Timeout\n')
})

test('the testing package’s types compile without @types packages', () => {
  const source = `
    import { startCluster, type RiakScenario, type StoreScenario, type TestCluster, type TestServer } from 'ringpost/testing'
    export const scenario: RiakScenario = { servers: 0, operations: { ping: ({ riak }) => riak.ping() } }
    const [, b] = (await startCluster()).servers
    export const stored: StoreScenario = { operations: { list: ({ server }) => server.store.tags.list() } }
    export const released: TestCluster<2> = await startCluster()
    const { store, ...withoutStore } = b
    export const fake: TestServer = withoutStore
    // @ts-expect-error A title is a string.
    await b.blog.posts.create({ title: 1 }, { by: 'ana' })
    export const title: string = (await b.readPost('id')).title`
  writeFileSync(join(project.path, 'typed.mts'), source)
  const flags = ['--noEmit', '--strict', '--noUncheckedIndexedAccess', '--module', 'nodenext']
  expect(runNode(resolve('node_modules/typescript-7/bin/tsc'), ...flags, 'typed.mts')).toBe('')
})
