/** An open store shares the node of its data folder with other stores, commands and `serve`. */

import { once } from 'node:events'
import { readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { expect, onTestFinished, test } from 'vitest'

import { readNodeFile } from '../../src/embedded/index.ts'
import { openStore } from '../../src/library/open-store.ts'
import { run, runToEnd, serve, stage, until } from '../support/program.ts'

const { env, path, remember } = stage('shared-folder')
const dataFolder = (): string => env()['RINGPOST_DATA']!
const published = { title: 'Boats', status: 'published' } as const

async function open(site = 'blog', data = dataFolder()) {
  const store = await openStore({ data, site, log: { write: () => undefined } })
  onTestFinished(() => store.close())
  return store
}

/** Opens the folder in another process, which closes its store on SIGTERM and exits without closing it on SIGINT. */
async function startOwner() {
  const program = `import('ringpost').then(async ({ openStore }) => {
    const store = await openStore({ data: process.env.RINGPOST_DATA })
    process.on('SIGTERM', () => store.close()).on('SIGINT', () => process.exit())
    console.log('ready')
  })`
  const owner = remember(run([program], env(), { script: '--eval' }))
  await until('the store is open', 60_000, () => owner.stdout().includes('ready'))
  return owner
}

test('two sites open one folder concurrently by different paths, and each outlives the other', async () => {
  const link = join(path(), 'link')
  symlinkSync(path(), link)
  const [first, second] = await Promise.all([open('one', path()), open('two', link)])
  const [one, two] = await Promise.all([
    first.posts.create(published),
    second.posts.create(published),
  ])
  expect(await second.posts.get(one.id)).toBeUndefined()
  await first.close()
  expect(await second.posts.get(two.id)).toEqual(two)
  const reopened = await open('one', path())
  await second.close()
  expect(await reopened.posts.get(one.id)).toEqual(one)
  await reopened.close()
  expect(await readNodeFile(path())).toBeUndefined()
})

test('a second store leaves the folder locked, and its node on loopback without HTTP', async () => {
  await Promise.all([open(), open()])
  const file = await readNodeFile(dataFolder())
  expect(file).toMatchObject({ pb: { host: '127.0.0.1' }, control: { host: '127.0.0.1' } })
  expect([file!.http, file!.peers]).toEqual([undefined, undefined])
  expect(statSync(join(dataFolder(), 'riak/node.json')).mode & 0o777).toBe(0o600)
  const lock = `new (require('classic-level').ClassicLevel)(process.argv[1]).open()`
  const args = [lock, join(dataFolder(), 'riak/dev1/leveldb')]
  expect((await runToEnd(args, {}, { script: '--eval' })).output).toContain('LEVEL_LOCKED')
})

test('a stale node file with our PID does not lead to the node of another folder', async () => {
  const other = await open('blog', join(path(), 'other'))
  const { id } = await other.posts.create(published)
  const closed = await open()
  const stale = (await readNodeFile(dataFolder()))!
  await closed.close()
  const { pb, control } = (await readNodeFile(join(path(), 'other')))!
  const reused = { ...stale, pb, control: { ...stale.control, port: control.port } }
  writeFileSync(join(dataFolder(), 'riak/node.json'), JSON.stringify(reused))
  expect(await (await open()).posts.get(id)).toBeUndefined()
})

test('a worker thread uses the node of the main thread', async () => {
  const store = await open()
  const program = `import('ringpost').then(async ({ openStore }) => {
    const store = await openStore({ data: ${JSON.stringify(dataFolder())} })
    await store.posts.create(${JSON.stringify(published)})
    await store.close()
  })`
  await once(new Worker(program, { eval: true }), 'exit')
  expect((await store.posts.list()).posts).toMatchObject([published])
})

test('ringpost export reads a folder that a store has open', async () => {
  await (await open()).posts.create(published)
  const target = join(path(), 'export')
  const { code, output } = await runToEnd(['export', target], env())
  expect(code, output).toBe(0)
  expect(output).toMatch(/\b1 post/)
  expect(readFileSync(join(target, 'manifest.json'), 'utf8')).toContain('"complete": true')
})

test.for([
  ['closes its store', 'SIGTERM', 0],
  ['exits', 'SIGINT', 0],
  ['is killed', 'SIGKILL', 'SIGKILL'],
] as const)(
  'a writing store takes over and loses nothing when the owner %s',
  async ([, signal, exit]) => {
    const owner = await startOwner()
    const store = await open('second')
    const ids: string[] = []
    let hasEnded = false
    const write = async (): Promise<void> => {
      for (let isLast = false; !isLast;) {
        isLast = hasEnded
        ids.push((await store.posts.create({ title: `Post ${ids.length}` })).id)
      }
    }
    const stopOwner = async (): Promise<void> => {
      await until('some writes are acknowledged', 30_000, () => ids.length > 3)
      expect(await owner.kill(signal).finally(() => (hasEnded = true))).toBe(exit)
    }
    await Promise.all([write(), write(), stopOwner()])
    await store.close()
    const reopened = await open('second')
    for (const id of ids) expect(await reopened.posts.get(id)).toMatchObject({ id })
  },
)

test('a store does not recreate a folder that was deleted under its owner', async () => {
  const [owner, store] = [await open(), await open()]
  rmSync(join(dataFolder(), 'riak'), { recursive: true })
  await owner.close()
  await expect(store.posts.create(published)).rejects.toThrow('was moved or deleted')
})

test('serve takes over the node of a store, and a store takes it back', async () => {
  const first = await open()
  await first.posts.create(published)
  const server = remember(await serve(env()))
  expect(server.output()).toContain(
    `shared by a program that called openStore (process ${process.pid})`,
  )
  await first.close()
  await until(
    'the server runs the node',
    30_000,
    async () => (await readNodeFile(dataFolder()))?.pb.port === server.pbPort,
  )
  await until(
    'the server has the post',
    30_000,
    async () => (await fetch(`${server.url}/posts/boats`)).ok,
  )

  const second = await open()
  expect(await server.kill('SIGTERM')).toBe(0)
  expect(server.output()).toContain('Took over the embedded node')
  expect(await second.posts.create(published)).toMatchObject({ slug: 'boats-2' })
})

test('a store waits for the restart of a server that opened the folder first', async () => {
  const server = remember(await serve(env()))
  const store = await open()
  expect(await server.kill('SIGTERM')).toBe(0)
  await expect(store.posts.create(published)).rejects.toMatchObject({
    code: 'BLOG_UNAVAILABLE',
    message: expect.stringMatching(
      /ringpost serve .* no longer serves the data folder .* start it again/,
    ),
  })
  remember(await serve(env()))
  await until('the store has found the new port', 30_000, () => store.posts.create(published))
})

test('two servers keep working when their store closes and either is killed or restarted', async () => {
  const store = await open()
  const start = async () => remember(await serve(env()))
  const servers = await Promise.all([start(), start()])
  const waitForPost = (slug: string, { url }: { url: string }) =>
    until(`${url} has ${slug}`, 30_000, async () => (await fetch(`${url}/posts/${slug}`)).ok)
  for (const slug of ['closed', 'killed']) await store.posts.create({ ...published, slug })
  await store.close()
  for (const server of servers) await waitForPost('closed', server)

  const { pid } = (await readNodeFile(dataFolder()))!
  const [owner, other] = servers[0].child.pid === pid ? servers : [servers[1], servers[0]]
  // Its Riak ports were not needed at startup, so another program may have one.
  const blocker = createServer().listen(other.pbPort, '127.0.0.1')
  onTestFinished(() => void blocker.close())
  await once(blocker, 'listening')
  await owner.kill('SIGKILL')
  await waitForPost('killed', other)
  await until('the port is reported', 30_000, () =>
    other.output().includes(`RINGPOST_PB_PORT ${other.pbPort} on 127.0.0.1 is in use`),
  )
  await waitForPost('killed', await start())
})
