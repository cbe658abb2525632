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

test('the lost-response example of the docs passes in both kits only with its idempotency key', () => {
  const page = readFileSync('docs/testing-failures.md', 'utf8')
  const [, safe = ''] = /### Lose a response[^]*?```js\n([^]*?)```/.exec(page) ?? []
  const unsafe = safe.replace('idempotencyKey: randomUUID()', '').replaceAll('a retry', 'no key')
  writeFileSync(join(project.path, 'safe.mjs'), safe)
  writeFileSync(join(project.path, 'unsafe.mjs'), unsafe)
  writeFileSync(
    join(project.path, 'both.mjs'),
    "await import('./safe.mjs')\nawait import('./unsafe.mjs')",
  )
  const options = { cwd: project.path, encoding: 'utf8', timeout: 240_000 } as const
  const { stdout } = spawnSync(process.execPath, ['--test-reporter=tap', 'both.mjs'], options)
  expect(stdout.match(/^ok \d - a retry/gm), stdout).toHaveLength(2)
  expect(stdout.match(/^ +2 !== 1$/gm), stdout).toHaveLength(2)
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

test('all entry points share their classes', () => {
  const script = `
    import assert from 'node:assert/strict'
    import { createApp, openStore, InvalidInputError, StoreError } from 'ringpost'
    import { startRiak } from 'ringpost/riak'
    import { startCluster } from 'ringpost/testing'
    await assert.rejects(openStore({}), InvalidInputError)

    const cluster = await startCluster({ nodes: 1, servers: 1 })
    const [{ store }] = cluster.servers
    await assert.rejects(store.posts.create({ title: 1 }), InvalidInputError)
    await assert.rejects(store.media.delete('x'), InvalidInputError)
    await assert.rejects((await cluster.connect()).typeProps(''), StoreError)
    await assert.rejects(createApp(store, {}), InvalidInputError)
    await cluster.stop()

    const node = await startRiak()
    await assert.rejects(startRiak({ pbPort: node.pbPort }), StoreError)
    await node.stop()`
  runNode('--input-type=module', '-e', script)
})

test('a scenario can use the newsletter, every service of server.store, and the package’s error classes', () => {
  const source = String.raw`
    import assert from 'node:assert/strict'
    import { InvalidInputError } from 'ringpost'
    export default {
      newsletter: true,
      async setUp({ server, sleep }) {
        assert.equal((await server.fetch('/subscribe')).status, 200)
        const { posts, comments, media, changes, search } = server.store
        await assert.rejects(posts.create({ title: 1 }), InvalidInputError)
        const body = '$x^2$ :smile:\n\n~~~js\nlet a\n~~~\n\n' + 'A long post. '.repeat(20_000)
        const post = await posts.create({ title: 'Otters', body, math: true, tags: ['sea'], status: 'published' })
        assert.match((await posts.render(post)).html, /<math/)
        assert.match(await (await server.fetch('/posts/otters')).text(), /<math/)
        assert.match((await comments.render({ body: '*Hi*' })).html, /<em>/)
        assert.equal((await changes.watch().next()).value.changes[0].id, post.id)
        assert.equal((await posts.revisions(post.id)).revisions.length, 1)
        const bytes = Buffer.from('R0lGODlhAQABAAAAACwAAAAAAQABAAACAkQBADs=', 'base64')
        const { url } = await media.upload({ name: 'dot.gif', bytes })
        assert.match(await (await media.fetch(new Request('http://127.0.0.1' + url))).text(), /^GIF/)
        await sleep(5_000)
        assert.equal((await search({ q: 'otter' })).total, 1)
      },
      operations: { none() {} },
    }`
  writeFileSync(join(project.path, 'services.mjs'), source)
  const options = '--seed 1 --nodes 3 --faults none --duration 5 --shrink-runs 0'.split(' ')
  runNode(join(installed, 'bin/ringpost.js'), 'simulate', '--scenario', 'services.mjs', ...options)
})

test('the testing package’s types compile without @types packages', () => {
  const source = `
    import { startCluster, type RiakScenario, type StoreScenario, type StoreCluster, type StoreServer } from 'ringpost/testing'
    export const scenario: RiakScenario = { servers: 0, operations: { ping: ({ riak }) => riak.ping() } }
    const [, b] = (await startCluster()).servers
    export const stored: StoreScenario = { operations: { list: ({ server }) => server.store.tags.list() } }
    export const cluster: StoreCluster<2> = await startCluster({ newsletter: true })
    export const server: StoreServer = b
    // @ts-expect-error A title is a string.
    await b.store.posts.create({ title: 1 })`
  writeFileSync(join(project.path, 'typed.mts'), source)
  const flags = ['--noEmit', '--strict', '--noUncheckedIndexedAccess', '--module', 'nodenext']
  expect(runNode(resolve('node_modules/typescript-7/bin/tsc'), ...flags, 'typed.mts')).toBe('')
})
