/** The whole store is restored from a backup, while servers hold newer state in memory and on disk. */

import { beforeEach, expect, onTestFinished, test } from 'vitest'

import { publicThreadName } from '../../../mapreduce/rows.ts'
import { threads } from '../../../buckets/threads/bucket.ts'
import { checkRestore } from '../../../src/cli/commands/checks/restore.ts'
import { limits } from '../../../src/common/limits.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import type { EventStream } from '../../../src/store/objects/event-stream.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { memoryFile, searchOn, type MemoryFile } from '../../support/open-search.ts'
import { publishAndSettle, saveAndSettle } from '../../support/save-post.ts'
import { runServerJobs, startBlogServer } from '../../support/server-jobs.ts'

/** A running server notices that its connections changed, and waits for the cluster to settle. */
const settlingMs = limits.unsettledMs + 15_000

let clock: FakeClock
/** Assign another store to restore a backup. */
let riak: MemoryRiakKv
let backup: MemoryRiakKv
let stateFile: MemoryFile
let searchFile: MemoryFile
let server: Awaited<ReturnType<typeof start>>
let id: string

const openBlog = (skewMs = 0) =>
  blogOn(
    interceptRiak(() => riak),
    { clock: clock.skewed(skewMs), isSingleNode: false },
  )

async function start() {
  const running = await startBlogServer(clock, await openBlog(), { stateFile })
  const search = searchOn(running.blog, { clock, file: searchFile })
  search.start()
  const stop = () => clock.drive(search.stop()).then(() => running.stop())
  onTestFinished(stop)
  const count = async (word: string): Promise<number> => {
    await clock.elapse(3_000)
    while (!search.state().isComplete) await clock.elapse(250)
    return (await clock.drive(search.find(word, { offset: 0, limit: 10 }))).total
  }
  return { ...running, stop, count }
}

const diagnose = async () => checkRestore({ blog: await openBlog(), clock, stateFile })
const storedTitle = async () => (await (await openBlog()).settings()).title
const rename = (blog: Blog, title: string) => blog.changeSettings({ title }, 'ann')

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  stateFile = memoryFile()
  searchFile = memoryFile()
  server = await start()
  id = await publishAndSettle(clock, server.blog, { title: 'Boats' })
  await rename(server.blog, 'Monday')
  await runServerJobs(clock, server.blog, 15_000)
  backup = memoryRiak(clock)
  backup.copyFrom(riak)
  await backup.ping()
})

test.each(['running', 'stopped'])(
  'search reflects a restored backup on a %s server',
  async (state) => {
    await saveAndSettle(clock, server.blog, id, { title: 'Zeppelins' })
    await publishAndSettle(clock, server.blog, { title: 'Trains' })
    expect(await server.count('zeppelins')).toBe(1)
    if (state === 'stopped') await server.stop()
    riak = backup
    if (state === 'stopped') server = await start()
    await runServerJobs(clock, server.blog, state === 'stopped' ? 15_000 : settlingMs)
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
        await publishAndSettle(clock, server.blog, { title: `${title} ${index}` })
        await clock.elapse(pauseMs)
      }
    }
    riak.setHealth(2, 3)
    await publishMany('Before the backup')
    backup.copyFrom(riak)
    await publishAndSettle(clock, server.blog, { title: 'Lost' })
    await clock.elapse(downtimeMs)
    expect(await server.blog.localState.resetAtMs()).toBe(0)
    riak = backup
    await publishMany('After the restore')
    await runServerJobs(clock, server.blog, settlingMs)
    expect(await server.blog.localState.resetAtMs()).toBeGreaterThan(0)
  },
)

test('a revision whose copy the restore removed is stored again when it is replaced', async () => {
  const { posts } = server.blog
  const { post } = await posts.create({ title: 'Imported' }, { by: 'ann', isOneOfMany: true })
  await posts.flushListings()
  backup.copyFrom(riak)
  await saveAndSettle(clock, server.blog, post.id, { title: 'Lost' })
  riak = backup
  await runServerJobs(clock, server.blog, settlingMs)
  await saveAndSettle(clock, server.blog, post.id, { title: 'Edited' })
  const stored = await (await openBlog()).posts.revision(post.id, post.revision)
  expect(stored?.title).toBe('Imported')
})

/** The server keeps its connections, because it would recheck recent changes after a fault. */
async function restoreAndReset(): Promise<void> {
  riak.copyFrom(backup)
  await (await openBlog()).localState.reset()
  await runServerJobs(clock, server.blog, 15_000)
}

test('a running server derives again what the backup caught half written', async () => {
  const { sweeper, listings, site } = server.blog
  riak.hooks.afterPut = ({ type }) => {
    if (type !== 'posts') return
    riak.hooks.afterPut = undefined
    backup.copyFrom(riak)
  }
  const key = publicThreadName(await publishAndSettle(clock, server.blog, { title: 'Trains' }))
  const readDerived = async () => ({
    listed: (await listings.page({ kind: 'all' }, { limit: 10 })).total,
    hasThread: (await riak.get({ type: threads.type, bucket: site, key })) !== undefined,
  })
  await clock.drive(sweeper.catchUp())
  await restoreAndReset()
  expect(await readDerived()).toEqual({ listed: 1, hasThread: false })
  await clock.drive(sweeper.catchUp())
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
  await clock.drive(subscription.catchUp())
  ;(events as EventStream).emit({ kind: 'many' })
  await clock.drive(subscription.catchUp())
  expect(delivered).toEqual([id])
  await restoreAndReset()
  await clock.drive(subscription.catchUp())
  await clock.drive(subscription.catchUp())
  expect(delivered).toEqual([id, id])
})

test('a running server neither writes its newer settings back nor continues to show them', async () => {
  await rename(server.blog, 'Tuesday')
  await server.read('/')
  riak = backup
  await server.blog.changeSettings({ tagline: 'restored' }, 'ann')
  expect(await storedTitle()).toBe('Monday')
  await runServerJobs(clock, server.blog, settlingMs)
  expect(await server.read('/')).not.toContain('Tuesday')
})

test('doctor reports a restore until the caches are reset', async () => {
  await saveAndSettle(clock, server.blog, id, { title: 'Zeppelins' })
  await server.stop()
  expect(await diagnose()).toEqual([])
  riak = backup
  const command = await openBlog()
  await saveAndSettle(clock, command, id, { body: 'A later edit does not hide the restore.' })
  expect(await diagnose()).toMatchObject([{ state: 'wrong', advice: 'ringpost cache reset' }])
  await command.localState.reset()
  expect(await diagnose()).toMatchObject([{ state: 'note' }])
})

test('older values are not mistaken for a restore while a node is down, but a reset applies', async () => {
  await rename(server.blog, 'Tuesday')
  riak = backup
  backup.setHealth(2, 3)
  await runServerJobs(clock, server.blog, 30_000)
  expect((await server.blog.settings()).title).toBe('Tuesday')
  await (await openBlog()).localState.reset()
  await runServerJobs(clock, server.blog, 15_000)
  expect((await server.blog.settings()).title).toBe('Monday')
})

test('a site that was added after the backup is not written back, and a reset covers all sites', async () => {
  const add = (name: string) =>
    server.blog.otherSites.add({ name, url: `https://${name}.example` }, 'ann')
  await add('lost')
  riak = backup
  await add('garden')
  expect(await (await openBlog()).localState.reset()).toEqual(['blog', 'garden'])
  await runServerJobs(clock, server.blog, 15_000)
  expect(await server.blog.otherSites.list()).toMatchObject([{ name: 'garden' }])
})

test('edits and deletions cause no reset', async () => {
  for (const input of [{ title: 'Ships' }, { status: 'deleted' }] as const) {
    await saveAndSettle(clock, await openBlog(-600_000), id, input)
    await runServerJobs(clock, server.blog, 15_000)
  }
  expect(await diagnose()).toEqual([])
})

test.each([
  ['settings', (blog: Blog) => blog.settings()],
  ['others', (blog: Blog) => blog.otherSites.list()],
])('a cache reset during a read of the %s does not yield defaults', async (key, read) => {
  const store = memoryRiak()
  const blog = await blogOn(store, { isSingleNode: false })
  await rename(blog, 'Monday')
  await blog.otherSites.add({ name: 'garden', url: 'https://garden.example' }, 'ann')
  await blog.localState.sync()
  await blog.localState.reset()
  store.hooks.health = () => ({ up: 1, of: 2, changedAtMs: 0 })
  store.faults.inject({ call: 'get', type: 'sites', key, times: Infinity }, { kind: 'not-found' })
  store.hooks.beforeGet = async (at) => {
    if (at.key !== key) return
    store.hooks.beforeGet = undefined
    await blog.localState.sync()
  }
  await expect(read(blog)).rejects.toMatchObject({ code: 'BLOG_UNSETTLED' })
})
