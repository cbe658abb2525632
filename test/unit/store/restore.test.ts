/** The whole store is restored from a backup, while servers hold newer state in memory and on disk. */

import { beforeEach, expect, onTestFinished, test } from 'vitest'

import { publicThreadName } from '../../../mapreduce/rows.ts'
import { threads } from '../../../buckets/threads/bucket.ts'
import { checkRestore } from '../../../src/cli/commands/checks/restore.ts'
import { limits } from '../../../src/common/limits.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import type { EventStream } from '../../../src/store/objects/event-stream.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { memoryFile, searchOn, type MemoryFile } from '../../support/open-search.ts'
import { ServerGroup } from '../../support/server-group.ts'

/** A running server notices that its connections changed, and waits for the cluster to settle. */
const settlingMs = limits.unsettledMs + 15_000

let group: ServerGroup
let backup: ServerGroup['riak']
let stateFile: MemoryFile
let searchFile: MemoryFile
let server: Awaited<ReturnType<typeof start>>
let id: string

async function start() {
  const running = await group.start({ stateFile })
  const search = searchOn(running.blog, { clock: group.clock, file: searchFile })
  search.start()
  const stop = () => group.run(search.stop()).then(() => running.stop())
  onTestFinished(stop)
  const count = async (word: string): Promise<number> => {
    await group.advance(3_000)
    while (!search.state().isComplete) await group.advance(250)
    return (await group.run(search.find(word, { offset: 0, limit: 10 }))).total
  }
  return { ...running, stop, count }
}

const diagnose = async () =>
  checkRestore({ blog: await group.openBlog(), clock: group.clock, stateFile })
const storedTitle = async () => (await (await group.openBlog()).settings()).title
const rename = (blog: Blog, title: string) => blog.changeSettings({ title }, 'ann')

beforeEach(async () => {
  group = new ServerGroup()
  stateFile = memoryFile()
  searchFile = memoryFile()
  server = await start()
  id = await group.publish(server.blog, 'Boats')
  await rename(server.blog, 'Monday')
  await group.runWorkers(15_000)
  backup = memoryRiak(group.clock)
  backup.copyFrom(group.riak)
  await backup.ping()
})

test.each(['running', 'stopped'])(
  'search reflects a restored backup on a %s server',
  async (state) => {
    await group.save(server.blog, id, { title: 'Zeppelins' })
    await group.publish(server.blog, 'Trains')
    expect(await server.count('zeppelins')).toBe(1)
    if (state === 'stopped') await server.stop()
    group.riak = backup
    if (state === 'stopped') server = await start()
    await group.runWorkers(state === 'stopped' ? 15_000 : settlingMs)
    expect(await server.count('boats')).toBe(1)
    expect(await server.count('zeppelins')).toBe(0)
    expect(await server.count('trains')).toBe(0)
  },
)

test.each([
  { saves: 'spread out', pauseMs: 15_000, downtimeMs: 0 },
  { saves: 'in a burst', pauseMs: 10, downtimeMs: 1_000 },
])(
  'a restore is detected among many saves $saves while a node is down',
  async ({ pauseMs, downtimeMs }) => {
    const publishMany = async (title: string): Promise<void> => {
      for (let index = 0; index < 10; index++) {
        await group.publish(server.blog, `${title} ${index}`)
        await group.advance(pauseMs)
      }
    }
    group.riak.setHealth(2, 3)
    await publishMany('Before the backup')
    backup.copyFrom(group.riak)
    await group.publish(server.blog, 'Lost')
    await group.advance(downtimeMs)
    expect(await server.blog.localState.resetAtMs()).toBe(0)
    group.riak = backup
    await publishMany('After the restore')
    await group.runWorkers(settlingMs)
    expect(await server.blog.localState.resetAtMs()).toBeGreaterThan(0)
  },
)

test('a revision whose copy the restore removed is stored again when it is replaced', async () => {
  const { posts } = server.blog
  const { post } = await posts.create({ title: 'Imported' }, { by: 'ann', isOneOfMany: true })
  await posts.flushListings()
  backup.copyFrom(group.riak)
  await group.save(server.blog, post.id, { title: 'Lost' })
  group.riak = backup
  await group.runWorkers(settlingMs)
  await group.save(server.blog, post.id, { title: 'Edited' })
  const stored = await (await group.openBlog()).posts.revision(post.id, post.revision)
  expect(stored?.title).toBe('Imported')
})

/** The server keeps its connections, because it would recheck recent changes after a fault. */
async function restoreAndReset(): Promise<void> {
  group.riak.copyFrom(backup)
  await (await group.openBlog()).localState.reset()
  await group.runWorkers(15_000)
}

test('a running server derives again what the backup caught half written', async () => {
  const { sweeper, listings, site } = server.blog
  group.riak.hooks.afterPut = ({ type }) => {
    if (type !== 'posts') return
    group.riak.hooks.afterPut = undefined
    backup.copyFrom(group.riak)
  }
  const key = publicThreadName(await group.publish(server.blog, 'Trains'))
  const readDerived = async () => ({
    listed: (await listings.page({ kind: 'all' }, { limit: 10 })).total,
    hasThread: (await group.riak.get({ type: threads.type, bucket: site, key })) !== undefined,
  })
  await group.run(sweeper.catchUp())
  await restoreAndReset()
  expect(await readDerived()).toEqual({ listed: 1, hasThread: false })
  await group.run(sweeper.catchUp())
  expect(await readDerived()).toEqual({ listed: 2, hasThread: true })
})

test('a follower delivers handled changes again after a reset, but not after a bulk write', async () => {
  const { follower, events } = server.blog
  const delivered: string[] = []
  const subscription = follower.follow({
    types: ['posts'],
    checkpoint: follower.storedCheckpoint('test/mark'),
    handle({ changes }) {
      delivered.push(...changes.map(({ key }) => key))
      return Promise.resolve(true)
    },
  })
  await group.run(subscription.catchUp())
  ;(events as EventStream).emit({ kind: 'many' })
  await group.run(subscription.catchUp())
  expect(delivered).toEqual([id])
  await restoreAndReset()
  await group.run(subscription.catchUp())
  await group.run(subscription.catchUp())
  expect(delivered).toEqual([id, id])
})

test('a running server neither writes its newer settings back nor continues to show them', async () => {
  await rename(server.blog, 'Tuesday')
  await server.read('/')
  group.riak = backup
  await server.blog.changeSettings({ tagline: 'restored' }, 'ann')
  expect(await storedTitle()).toBe('Monday')
  await group.runWorkers(settlingMs)
  expect(await server.read('/')).not.toContain('Tuesday')
})

test('doctor reports a restore until the caches are reset', async () => {
  await group.save(server.blog, id, { title: 'Zeppelins' })
  await server.stop()
  expect(await diagnose()).toEqual([])
  group.riak = backup
  const command = await group.openBlog()
  await group.save(command, id, { body: 'A later edit does not hide the restore.' })
  expect(await diagnose()).toMatchObject([{ state: 'wrong', advice: 'ringpost cache reset' }])
  await command.localState.reset()
  expect(await diagnose()).toMatchObject([{ state: 'note' }])
})

test('older values are not mistaken for a restore while a node is down, but a reset applies', async () => {
  await rename(server.blog, 'Tuesday')
  group.riak = backup
  backup.setHealth(2, 3)
  await group.runWorkers(30_000)
  expect((await server.blog.settings()).title).toBe('Tuesday')
  await (await group.openBlog()).localState.reset()
  await group.runWorkers(15_000)
  expect((await server.blog.settings()).title).toBe('Monday')
})

test('a site that was added after the backup is not written back, and a reset covers all sites', async () => {
  const add = (name: string) =>
    server.blog.otherSites.add({ name, url: `https://${name}.example` }, 'ann')
  await add('lost')
  group.riak = backup
  await add('garden')
  expect(await (await group.openBlog()).localState.reset()).toEqual(['blog', 'garden'])
  await group.runWorkers(15_000)
  expect(await server.blog.otherSites.list()).toMatchObject([{ name: 'garden' }])
})

test('edits and deletions cause no reset', async () => {
  for (const input of [{ title: 'Ships' }, { status: 'deleted' }] as const) {
    await group.save(await group.openBlog(-600_000), id, input)
    await group.runWorkers(15_000)
  }
  expect(await diagnose()).toEqual([])
})

test.each([
  ['settings', (blog: Blog) => blog.settings()],
  ['others', (blog: Blog) => blog.otherSites.list()],
])('a cache reset during a read of the %s does not yield defaults', async (key, read) => {
  const riak = memoryRiak()
  const blog = await blogOn(riak, { isSingleNode: false })
  await rename(blog, 'Monday')
  await blog.otherSites.add({ name: 'garden', url: 'https://garden.example' }, 'ann')
  await blog.localState.sync()
  await blog.localState.reset()
  riak.hooks.health = () => ({ up: 1, of: 2, changedAtMs: 0 })
  riak.faults.inject({ call: 'get', type: 'sites', key, times: Infinity }, { kind: 'not-found' })
  riak.hooks.beforeGet = async (at) => {
    if (at.key !== key) return
    riak.hooks.beforeGet = undefined
    await blog.localState.sync()
  }
  await expect(read(blog)).rejects.toMatchObject({ code: 'BLOG_UNSETTLED' })
})
