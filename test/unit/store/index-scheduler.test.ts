import { afterEach, describe, expect, test } from 'vitest'

import { limits } from '../../../src/common/limits.ts'
import { firstVerifyDelayMs } from '../../../src/store/maintenance/index-scheduler.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { OperationError } from '../../../src/common/errors.ts'
import { jobTable } from '../../../src/common/jobs/job-table.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { loseCanary } from '../../support/lose-canary.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { timeOutOneRead } from '../../support/time-out-read.ts'
import { rounds } from '../../support/rounds.ts'

const hourMs = 3_600_000
const verified = 'the listings were verified'

const stops: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const stop of stops.splice(0)) await stop()
})

async function turns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await new Promise((next) => setImmediate(next))
}

/** Advances the clock in 30-second steps, running the work that each triggers. */
async function advance(clock: FakeClock, ms: number): Promise<void> {
  for (let at = 0; at < ms; at += 30_000) {
    clock.advance(Math.min(30_000, ms - at))
    await turns(3)
  }
  await turns(20)
}

/** Advances in short steps until the running job finishes. */
async function finish(clock: FakeClock, isDone: () => boolean): Promise<void> {
  for (let step = 0; step < 2_000 && !isDone(); step++) {
    clock.advance(1_000)
    await turns(5)
  }
  expect(isDone()).toBe(true)
}

interface Server {
  readonly blog: Blog
  /** The number of completed verifications. */
  readonly count: () => number
  readonly events: () => readonly string[]
}

interface Fixture {
  readonly clock: FakeClock
  readonly riak: MemoryRiakKv
  readonly open: (options?: {
    readonly riak?: RiakKv
    readonly isSingleNode?: boolean
  }) => Promise<Server>
}

/** A blog with three posts at noon. By default, its listings were verified an hour earlier. */
async function setUp(isVerified = true): Promise<Fixture> {
  const clock = fakeClock(Date.parse('2026-11-23T11:00:00Z'))
  const riak = memoryRiak(clock)
  const open: Fixture['open'] = async (options = {}) => {
    const log = recordingLog()
    const isSingleNode = options.isSingleNode ?? true
    const blog = await blogOn(options.riak ?? riak, { clock, log, isSingleNode })
    stops.push(() => blog.indexScheduler.stop())
    const events = (): readonly string[] => log.lines.map(({ event }) => event)
    const count = (): number => events().filter((event) => event === verified).length
    return { blog, count, events }
  }
  const { blog, count } = await open()
  for (let n = 0; n < 3; n++) {
    await blog.posts.create({ title: `Post ${n}`, status: 'published', tags: ['x'] }, { by: 'ann' })
  }
  const settling = blog.settle()
  await advance(clock, 30_000)
  await settling
  if (isVerified) {
    blog.indexScheduler.start()
    await advance(clock, firstVerifyDelayMs)
    await finish(clock, () => count() === 1)
    await blog.indexScheduler.stop()
  }
  clock.advance(Date.parse('2026-11-23T12:00:00Z') - clock.nowMs())
  return { clock, riak, open }
}

const tagAt = { type: 'indexes', bucket: 'blog', key: 'tag/x' }

async function breakTag(riak: MemoryRiakKv): Promise<void> {
  await riak.delete(tagAt, { context: (await riak.get(tagAt))!.context })
}

async function tagged(blog: Blog): Promise<number> {
  return (await blog.listings.page({ kind: 'tag', tag: 'x' }, { limit: 9 })).entries.length
}

/** A server that never finds the lease. */
function withoutLease(riak: MemoryRiakKv): RiakKv {
  return interceptRiak(riak, {
    get: (next, { key }) => (key === 'keeper/lease-2' ? undefined : next()),
  })
}

/** Until 04:30 of the next night. */
const throughNightMs = 16.5 * hourMs

describe('the index scheduler', () => {
  test('verifies once a night between 02:00 and 04:00 and reports the result', async () => {
    const { clock, open } = await setUp()
    const { blog, count } = await open()
    blog.indexScheduler.start()
    await advance(clock, 13.9 * hourMs)
    expect(count()).toBe(0)
    await advance(clock, 2.6 * hourMs)
    expect(count()).toBe(1)
    const state = blog.indexScheduler.state()
    expect(state).toMatchObject({ isRunning: false, differences: 0, healed: 0 })
    const at = new Date(state.verifiedAtMs!).toISOString()
    expect(at > '2026-11-24T02:00' && at < '2026-11-24T04:30').toBe(true)
    await advance(clock, 20 * hourMs)
    expect(count()).toBe(1)
    await advance(clock, 4 * hourMs)
    expect(count()).toBe(2)
  })

  test('runs every night on one of two servers, regardless of jitter', async () => {
    for (let draw = 0; draw < rounds(1, 8); draw++) {
      const { clock, open } = await setUp()
      const servers = [await open(), await open()]
      for (const { blog } of servers) blog.indexScheduler.start()
      const days: string[] = []
      for (let night = 0; night < 4; night++) {
        await advance(clock, 24 * hourMs)
        const atMs = await servers[0]!.blog.indexScheduler.verifiedAtMs()
        days.push(new Date(atMs!).toISOString().slice(8, 10))
        // Only the server that ran the latest verification reports a result.
        expect(
          servers.flatMap(({ blog }) => blog.indexScheduler.state().differences ?? []),
        ).toEqual([0])
      }
      expect(days).toEqual(['24', '25', '26', '27'])
    }
  })

  test('repairs a damaged listing overnight', async () => {
    const { clock, riak, open } = await setUp()
    const { blog, events } = await open()
    blog.indexScheduler.start()
    await breakTag(riak)
    expect(await tagged(blog)).toBe(0)
    await advance(clock, throughNightMs)
    expect(await tagged(blog)).toBe(3)
    expect(blog.indexScheduler.state()).toMatchObject({ differences: 4 })
    expect(blog.indexScheduler.state().healed).toBeGreaterThan(0)
    expect(events()).toContain('listings differ from their sources; repairing')
  })

  test('runs once after a node failure, when the cluster has settled', async () => {
    const { clock, riak, open } = await setUp()
    const { blog, count } = await open({ isSingleNode: false })
    blog.indexScheduler.start()
    await advance(clock, 2 * 60_000)
    riak.setHealth(2, 3)
    await advance(clock, 10 * 60_000)
    riak.setHealth(3, 3)
    await advance(clock, limits.unsettledMs - 60_000)
    expect(count()).toBe(0)
    await advance(clock, 4 * 60_000)
    expect(count()).toBe(1)
    await advance(clock, 3 * hourMs)
    expect(count()).toBe(1)
  })

  test('runs once after a node that had lost data is repaired', async () => {
    const { clock, riak, open } = await setUp()
    const { blog, count } = await open({ isSingleNode: false })
    const repair = await loseCanary(riak)
    await blog.ring.start()
    blog.indexScheduler.start()
    await advance(clock, 2 * 60_000)
    expect(count()).toBe(0)
    await repair()
    await finish(clock, () => count() === 1)
    await advance(clock, 5 * 60_000)
    expect(count()).toBe(1)
  })

  test('verifies one recovery once, although servers notice it at different times', async () => {
    const { clock, riak, open } = await setUp()
    const servers = [await open({ isSingleNode: false }), await open({ isSingleNode: false })]
    for (const { blog } of servers) blog.indexScheduler.start()
    riak.setHealth(2, 3)
    await advance(clock, 2 * 60_000)
    riak.setHealth(3, 3)
    await servers[1]!.blog.indexScheduler.stop()
    await advance(clock, limits.unsettledMs + 3 * 60_000)
    servers[1]!.blog.indexScheduler.start()
    await advance(clock, 10 * 60_000)
    expect(servers.map(({ count }) => count())).toEqual([1, 0])
  })

  test('does not verify the listings after timeouts without a node failure', async () => {
    const { clock, riak, open } = await setUp()
    const { blog, count } = await open({ isSingleNode: false })
    blog.indexScheduler.start()
    // One of them precedes the scheduler's check, whatever its jitter.
    for (let n = 0; n < 12; n++) {
      await timeOutOneRead(riak, blog)
      await advance(clock, 5_000)
    }
    await advance(clock, 20 * 60_000)
    expect(count()).toBe(0)
  })

  test('runs ten minutes after startup if two nights were missed', async () => {
    const { clock, open } = await setUp(false)
    const { blog, count } = await open()
    blog.indexScheduler.start()
    await advance(clock, firstVerifyDelayMs - 60_000)
    expect(count()).toBe(0)
    await advance(clock, 4 * 60_000)
    expect(count()).toBe(1)
  })

  test('runs on only one of several servers, and all report the same last-run time', async () => {
    const { clock, open } = await setUp()
    const servers = await Promise.all([open(), open(), open()])
    for (const { blog } of servers) blog.indexScheduler.start()
    await advance(clock, throughNightMs)
    expect(servers.reduce((sum, { count }) => sum + count(), 0)).toBe(1)
    const times = new Set(servers.map(({ blog }) => blog.indexScheduler.state().verifiedAtMs))
    expect(times.size).toBe(1)
  })

  test('takes over from a crashed server when its lease expires', async () => {
    const { clock, riak, open } = await setUp(false)
    // This server acquires the lease, and sends no request after its first read of a listing.
    let hasCrashed = false
    const dying = interceptRiak(riak, {
      beforeGet: ({ key }) => {
        hasCrashed ||= key === 'all'
        return hasCrashed ? new Promise(() => undefined) : undefined
      },
    })
    const first = await open({ riak: dying })
    const second = await open()
    first.blog.indexScheduler.start()
    await advance(clock, firstVerifyDelayMs)
    await finish(clock, () => first.blog.indexScheduler.state().isRunning)
    second.blog.indexScheduler.start()
    await advance(clock, limits.leaseMs - 120_000)
    expect([first.count(), second.count()]).toEqual([0, 0])
    await advance(clock, 6 * 60_000)
    expect([first.count(), second.count()]).toEqual([0, 1])
  })

  test('repairs correctly when two servers run without seeing the lease', async () => {
    const { clock, riak, open } = await setUp(false)
    const servers = await Promise.all([
      open({ riak: withoutLease(riak) }),
      open({ riak: withoutLease(riak) }),
    ])
    await breakTag(riak)
    for (const { blog } of servers) blog.indexScheduler.start()
    await advance(clock, firstVerifyDelayMs)
    await finish(clock, () => servers.every(({ count }) => count() === 1))
    const [{ blog }] = servers
    expect(await tagged(blog)).toBe(3)
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('retries after the store times out', async () => {
    const { clock, riak, open } = await setUp()
    const { blog, count, events } = await open()
    blog.indexScheduler.start()
    const clearFault = riak.faults.inject(
      { call: 'queryIndex', times: Infinity },
      { kind: 'fail', error: new OperationError('BLOG_TIMEOUT', 'no answer') },
    )
    await advance(clock, throughNightMs)
    expect(count()).toBe(0)
    expect(events()).toContain('index verification failed and will be retried')
    clearFault()
    await advance(clock, jobTable['verify-indexes'].backoff!.firstMs + 5 * 60_000)
    expect(count()).toBe(1)
  })

  test('stops immediately during a hung read and records no verification', async () => {
    const { clock, riak, open } = await setUp(false)
    const hung = interceptRiak(riak, {
      beforeGet: ({ key }) => (key === 'all' ? new Promise(() => undefined) : undefined),
    })
    const { blog, count } = await open({ riak: hung })
    blog.indexScheduler.start()
    await advance(clock, firstVerifyDelayMs + 3 * 60_000)
    expect(blog.indexScheduler.state().isRunning).toBe(true)
    await blog.indexScheduler.stop()
    expect(blog.indexScheduler.state().isRunning).toBe(false)
    expect(blog.indexScheduler.state().verifiedAtMs).toBeUndefined()
    expect(count()).toBe(0)
  })

  test('sends at most two requests during an idle day', async () => {
    const { clock, riak, open } = await setUp()
    const { blog } = await open()
    blog.indexScheduler.start()
    const total = (): number => Object.values(riak.counts()).reduce((sum, n) => sum + n, 0)
    await advance(clock, firstVerifyDelayMs + 60_000)
    const before = total()
    await advance(clock, 10 * hourMs)
    expect(total() - before).toBeLessThanOrEqual(2)
  })
})
