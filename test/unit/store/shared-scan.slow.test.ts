/** Servers learn of changes from one lease holder's scan, and scan for themselves whenever they cannot rely on it. */

import { beforeEach, expect, onTestFinished, test } from 'vitest'

import type { Blog } from '../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { publishAndSettle, saveAndSettle } from '../../support/save-post.ts'

interface Server {
  readonly blog: Blog
  readonly hooks: Hooks
  /** `<kind> <post id>` for each event. */
  readonly events: string[]
  queries: number
}

let clock: FakeClock
let riak: MemoryRiakKv
/** Runs no jobs, like a server of an earlier release. */
let writer: Blog

const openBlog = () => blogOn(riak, { clock, isSingleNode: false })

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  writer = await openBlog()
})

const fail = (): never => {
  throw lost()
}

async function startServer(options: { skewMs?: number; centre?: string } = {}): Promise<Server> {
  const { skewMs = 0, ...centre } = options
  const hooks: Hooks = {
    beforeQuery(field) {
      if (field === 'changed_int') server.queries++
    },
  }
  const client = interceptRiak(riak, hooks)
  const blog = await blogOn(client, { clock: clock.skewed(skewMs), isSingleNode: false, ...centre })
  const server: Server = { blog, hooks, events: [], queries: 0 }
  blog.events.subscribe({
    post: ({ id }) => server.events.push(`post ${id}`),
    comment: ({ postId }) => server.events.push(`comment ${postId}`),
    erased: ({ postId }) => server.events.push(`erased ${postId}`),
    many: () => server.events.push('many'),
    settings: null,
    crosspost: null,
  })
  blog.sweeper.start()
  onTestFinished(() => clock.drive(blog.stop()))
  await clock.elapse(4_000)
  return server
}

/** Advances the clock while `server` has readers. @returns what it reported and how often it queried meanwhile. */
async function serve(server: Server, ms: number): Promise<Pick<Server, 'events' | 'queries'>> {
  server.events.length = 0
  server.queries = 0
  server.blog.changes.isCurrent()
  await clock.elapse(ms, ms > 2_000 ? 250 : 50)
  return { events: [...server.events], queries: server.queries }
}

async function startPair(
  holderSkewMs = 0,
): Promise<{ holder: Server; reader: Server; id: string }> {
  const holder = await startServer({ skewMs: holderSkewMs })
  const reader = await startServer()
  const id = await publishAndSettle(clock, writer, { title: 'Boats' })
  await serve(reader, 15_000)
  return { holder, reader, id }
}

test('a server with readers reports a retraction in about a second without querying, although the holder is idle', async () => {
  const { reader, id } = await startPair()
  await serve(reader, 40_000)
  expect(await serve(reader, 40_000)).toEqual({ events: [], queries: 0 })

  await saveAndSettle(clock, writer, id, { status: 'draft' })
  expect(await serve(reader, 1_200)).toEqual({ events: [`post ${id}`], queries: 0 })
  expect(reader.blog.changes.isCurrent()).toBe(true)
  // The listings are written after the post.
  expect((await serve(reader, 6_000)).events).toEqual([`post ${id}`])
})

test('an idle server reports an erasure within 15 seconds without querying', async () => {
  await startServer()
  const idle = await startServer()
  const id = await publishAndSettle(clock, writer, { title: 'Boats' })
  await clock.elapse(30_000)
  idle.queries = 0

  await clock.drive(writer.erasures.erase({ kind: 'post', id }, 'ann'))
  await clock.elapse(15_000)
  expect(idle.events).toContain(`erased ${id}`)
  expect(await clock.drive(idle.blog.changes.poll({ acceptsDelay: true }))).toBe(true)
  expect(idle.blog.changes.isCurrent(false)).toBe(false)
  expect(idle.queries).toBe(0)
})

test('poll reports a write that the holder has not published yet', async () => {
  const { reader, id } = await startPair()
  await saveAndSettle(clock, writer, id, { status: 'draft' })
  reader.events.length = 0
  expect(await clock.drive(reader.blog.changes.poll())).toBe(true)
  expect(reader.events).toContain(`post ${id}`)
})

test.each(['beforeQuery', 'beforePut'] as const)(
  'a retraction is reported within five seconds if the holder fails in %s',
  async (hook) => {
    const { holder, reader, id } = await startPair()
    holder.hooks[hook] = fail
    await saveAndSettle(clock, writer, id, { status: 'draft' })
    expect((await serve(reader, 5_000)).events).toContain(`post ${id}`)
  },
)

test('another server takes over from a dead holder, and the others stop querying again', async () => {
  const { holder, reader, id } = await startPair()
  const third = await startServer()
  Object.assign(holder.hooks, { beforeGet: fail, beforePut: fail, beforeQuery: fail })
  third.blog.changes.isCurrent()
  await serve(reader, 45_000)

  third.queries = 0
  third.events.length = 0
  await saveAndSettle(clock, writer, id, { status: 'draft' })
  const { events, queries } = await serve(reader, 1_200)
  expect([events, third.events]).toEqual([[`post ${id}`], [`post ${id}`]])
  expect([queries, third.queries].filter((count) => count > 0)).toHaveLength(1)
})

test('a server that missed a publication finds the change by its own scan', async () => {
  const { holder, reader, id } = await startPair()
  Object.assign(reader.hooks, { beforeGet: fail, beforeQuery: fail })
  await saveAndSettle(clock, writer, id, { status: 'draft' })
  holder.blog.changes.isCurrent()
  await serve(reader, 25_000)
  expect(reader.blog.changes.isCurrent()).toBe(false)

  // The key is readable again, but no longer has the change.
  reader.hooks.beforeGet = undefined
  await serve(reader, 5_000)
  expect(reader.blog.changes.isCurrent()).toBe(false)
  reader.hooks.beforeQuery = undefined
  expect((await serve(reader, 1_200)).events).toContain(`post ${id}`)
})

test('a holder whose clock is a year ahead does not hide changes from the others', async () => {
  const { reader, id } = await startPair(365 * 86_400_000)
  await saveAndSettle(clock, writer, id, { status: 'draft' })
  expect((await serve(reader, 1_200)).events).toContain(`post ${id}`)
})

test('each data centre has its own holder', async () => {
  const servers = [await startServer({ centre: 'east' }), await startServer({ centre: 'west' })]
  const listHeld = ({ blog }: Server): string[] =>
    blog.jobRunner
      .statuses()
      .filter(({ name, runs }) => /^(publish|repair)-/.test(name) && runs.succeeded > 0)
      .map(({ name }) => name)
  const both = ['repair-changes', 'publish-shared-scan']
  expect(servers.map(listHeld)).toEqual([both, both])
  expect(listHeld(await startServer({ centre: 'east' }))).toEqual([])
})

test('spam reports are queried again only after a change, or while a change may be missed', async () => {
  const { reader, id } = await startPair()
  const { reports } = reader.blog
  await clock.drive(reports.waiting())
  await serve(reader, 3_000)
  expect(reports.mayBeWaiting()).toBe(false)

  await clock.drive(
    writer.comments.add(id, { author: 'Ada', body: 'Hi.' }, { verdict: 'approved' }),
  )
  await serve(reader, 1_200)
  expect(reports.mayBeWaiting()).toBe(true)

  await clock.drive(writer.reports.waiting())
  expect(writer.reports.mayBeWaiting()).toBe(true)
})
