/** The rules by which the change follower delivers changes to a consumer. */

import { beforeEach, describe, expect, test, vi } from 'vitest'

import { limits } from '../../../src/common/limits.ts'
import { dayMs } from '../../../src/common/time/time-zone.ts'
import type { Blog, ChangeConsumer } from '../../../src/store/blog/blog.ts'
import { recentObjects } from '../../../src/store/follower/recent-range.ts'
import { findPhase } from '../../../src/store/objects/cluster-phase.ts'
import { ClusterState } from '../../../src/store/objects/cluster-state.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { publishAndSettle } from '../../support/save-post.ts'
import { timeOutOneRead } from '../../support/time-out-read.ts'

const hourMs = 3_600_000
let clock: FakeClock
let riak: MemoryRiakKv
let blog: Blog

const openBlog = (skewMs = 0) => blogOn(riak, { clock: clock.skewed(skewMs), isSingleNode: false })

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  blog = await openBlog()
})

function follow(options: Partial<ChangeConsumer> = {}, server = blog) {
  const delivered: string[] = []
  const state = { isHandling: true }
  const checkpoint = server.follower.storedCheckpoint('sweep/mark')
  const subscription = server.follower.follow({
    types: ['posts'],
    checkpoint,
    handle({ changes, isRecheck }) {
      delivered.push(...changes.map(({ key }) => (isRecheck ? `recheck ${key}` : key)))
      return Promise.resolve(state.isHandling)
    },
    ...options,
  })
  const catchUp = async (): Promise<string[]> => {
    await clock.drive(subscription.catchUp())
    return delivered.splice(0)
  }
  return { state, subscription, catchUp, checkpoint }
}

test('delivers each change once on a healthy cluster', async () => {
  const first = await publishAndSettle(clock, blog, { title: 'First' })
  const { catchUp } = follow()
  expect(await catchUp()).toEqual([first])
  const second = await publishAndSettle(clock, blog, { title: 'Second' })
  expect([await catchUp(), await catchUp()]).toEqual([[second], []])
})

test('resumes from the stored checkpoint on another server, however late', async () => {
  await publishAndSettle(clock, blog, { title: 'Old' })
  clock.advance(dayMs)
  const seen = await publishAndSettle(clock, blog, { title: 'Seen' })
  await follow().catchUp()
  const missed = await publishAndSettle(clock, blog, { title: 'Missed' })
  clock.advance(30 * dayMs)
  expect(await follow({}, await openBlog()).catchUp()).toEqual([seen, missed])
})

test('delivers a batch again until the consumer has handled it', async () => {
  const id = await publishAndSettle(clock, blog, { title: 'Boats' })
  const { state, catchUp, checkpoint } = follow()
  state.isHandling = false
  expect(await catchUp()).toEqual([id])
  expect((await checkpoint.read()).throughMs).toBe(0)
  state.isHandling = true
  expect([await catchUp(), await catchUp()]).toEqual([[id], []])
})

test('retries a failed object separately, also on another server, and goes on', async () => {
  const bad = await publishAndSettle(clock, blog, { title: 'Bad' })
  clock.advance(dayMs)
  const good = await publishAndSettle(clock, blog, { title: 'Good' })
  const batches: string[][] = []
  let failedKeys = [bad]
  const { catchUp, checkpoint } = follow({
    handle({ changes }) {
      batches.push(changes.map(({ key }) => key))
      return Promise.resolve({ failedKeys })
    },
  })
  await catchUp()
  await catchUp()
  expect(batches.splice(0)).toEqual([[bad, good], [bad]])
  const held = await checkpoint.read()
  const readOnly = { read: () => checkpoint.read(), save: () => Promise.resolve() }
  expect(await follow({ checkpoint: readOnly }, await openBlog()).catchUp()).toContain(bad)
  failedKeys = []
  await catchUp()
  await catchUp()
  expect(batches).toEqual([[bad]])
  expect((await checkpoint.read()).throughMs).toBeGreaterThanOrEqual(held.throughMs + dayMs)
})

test('delivers a write from a slow clock that is among the newest', async () => {
  const { catchUp } = follow()
  await publishAndSettle(clock, blog, { title: 'Current' })
  await catchUp()
  const late = await publishAndSettle(clock, await openBlog(-30 * dayMs), { title: 'Late' })
  expect(await catchUp()).toEqual([late])
})

test('postScan sets completeUntilMs to shortly before the read, and omits it just after a node fails', async () => {
  const id = await publishAndSettle(clock, blog, { title: 'First' })
  const read = async () => (await clock.drive(blog.postScan.readMany([id]))).get(id)!
  const fresh = await read()
  expect(fresh.completeUntilMs).toBeLessThan(fresh.changedMs)
  clock.advance(hourMs)
  expect((await read()).completeUntilMs).toBeGreaterThan(fresh.changedMs)
  riak.setHealth(1, 2)
  await publishAndSettle(clock, blog, { title: 'During' })
  expect(await read()).not.toHaveProperty('completeUntilMs')
})

test('holds the checkpoint during a fault, and rechecks once after the cluster has settled', async () => {
  const { catchUp, checkpoint, subscription } = follow()
  const before = await publishAndSettle(clock, blog, { title: 'Before' })
  await catchUp()
  const held = await checkpoint.read()
  riak.setHealth(1, 2)
  clock.advance(2 * hourMs)
  const during = await publishAndSettle(clock, blog, { title: 'During' })
  expect([await catchUp(), await catchUp()]).toEqual([[during], []])
  expect([await checkpoint.read(), subscription.isRecheckDue()]).toEqual([held, false])

  riak.setHealth(2, 2)
  clock.advance(limits.unsettledMs)
  expect(subscription.isRecheckDue()).toBe(true)
  expect([await catchUp(), await catchUp()]).toEqual([
    [`recheck ${before}`, `recheck ${during}`],
    [],
  ])
  expect((await checkpoint.read()).throughMs).toBeGreaterThan(held.throughMs)
})

test('keeps delivering after a server whose clock is a year ahead has saved the checkpoint', async () => {
  const fast = await openBlog(365 * dayMs)
  await publishAndSettle(clock, fast, { title: 'Future' })
  await follow({}, fast).catchUp()
  const id = await publishAndSettle(clock, blog, { title: 'Present' })
  clock.advance(5 * hourMs)
  expect(await follow().catchUp()).toContain(id)
})

test.each([true, false])(
  'delivers restored posts if includesImports is %s',
  async (includesImports) => {
    await publishAndSettle(clock, blog, { title: 'Current' })
    await follow({ includesImports }).catchUp()
    const restored = await publishAndSettle(clock, await openBlog(-30 * dayMs), {
      title: 'Restored',
    })
    await clock.drive(blog.backups.noteRestored())
    expect((await follow({ includesImports }).catchUp()).includes(restored)).toBe(includesImports)
    expect(await follow({ includesImports }).catchUp()).not.toContain(restored)
  },
)

test('never delivers changes from before notBeforeMs', async () => {
  await publishAndSettle(clock, blog, { title: 'Old' })
  clock.advance(60_000)
  const startMs = clock.nowMs()
  const id = await publishAndSettle(clock, blog, { title: 'New' })
  expect(await follow({ notBeforeMs: () => Promise.resolve(startMs) }).catchUp()).toEqual([id])
})

test('a recheck is due while the cluster heals, but not again immediately', async () => {
  const { catchUp, subscription } = follow()
  const id = await publishAndSettle(clock, blog, { title: 'Boats' })
  await catchUp()
  riak.setHealth(1, 2)
  clock.advance(1_000)
  riak.setHealth(2, 2)
  clock.advance(60_000)
  expect(subscription.isRecheckDue()).toBe(true)
  expect(await catchUp()).toEqual([`recheck ${id}`])
  expect(subscription.isRecheckDue()).toBe(false)
})

test('while the cluster heals, rechecks only the changes of the fault, before and after handoff', async () => {
  const { catchUp } = follow()
  await publishAndSettle(clock, blog, { title: 'Before' })
  clock.advance(hourMs / 4)
  await catchUp()
  riak.setHealth(1, 2)
  const during = await publishAndSettle(clock, blog, { title: 'During' })
  await catchUp()
  riak.setHealth(2, 2)
  const passes: string[][] = []
  for (let minute = 1; minute <= 4; minute++) {
    clock.advance(60_000)
    passes.push(await catchUp())
  }
  expect(passes).toEqual([[`recheck ${during}`], [], [`recheck ${during}`], []])
})

test('one timeout starts no recheck, even after an earlier fault', async () => {
  const { catchUp, subscription } = follow()
  clock.advance(1_000)
  riak.setHealth(1, 2)
  riak.setHealth(2, 2)
  clock.advance(hourMs)
  await publishAndSettle(clock, blog, { title: 'Boats' })
  await catchUp()
  clock.advance(60_000)

  await timeOutOneRead(riak, blog)
  expect([subscription.isRecheckDue(), await catchUp()]).toEqual([false, []])
  clock.advance(limits.suspectAfterTimeoutMs)
  expect([subscription.isRecheckDue(), await catchUp()]).toEqual([false, []])
})

describe('while one node stays down', () => {
  let isSteady: boolean

  beforeEach(async () => {
    await publishAndSettle(clock, blog, { title: 'Before' })
    await follow().catchUp()
    riak.setHealth(4, 5)
    // The in-memory store has no ring to probe.
    isSteady = true
    const spy = vi.spyOn(ClusterState.prototype, 'phase').mockImplementation(function (
      this: ClusterState,
    ) {
      const phase = findPhase(this.snapshot())
      return isSteady && phase === 'degraded' ? 'one-down' : phase
    })
    return () => {
      spy.mockRestore()
    }
  })

  /** Follows a week of the outage. */
  async function followWeek() {
    const consumer = follow()
    clock.advance(7 * dayMs)
    const inputs = Array.from({ length: recentObjects }, (_, n) => ({ title: `Draft ${n}` }))
    await clock.drive(Promise.all(inputs.map((input) => blog.posts.create(input, { by: 'ann' }))))
    await consumer.catchUp()
    return consumer
  }

  test('a write from early in the outage is outside each pass, and is found after recovery or a restart', async () => {
    const held = await follow().checkpoint.read()
    const { catchUp, checkpoint } = await followWeek()
    const late = await publishAndSettle(clock, await openBlog(-6 * dayMs), { title: 'Late' })
    const current = await publishAndSettle(clock, blog, { title: 'Current' })
    expect([await catchUp(), await checkpoint.read()]).toEqual([[current], held])
    expect(await follow({}, await openBlog()).catchUp()).toContain(late)

    riak.setHealth(5, 5)
    clock.advance(limits.unsettledMs)
    expect(await catchUp()).toContain(`recheck ${late}`)
    expect(await catchUp()).toEqual([])
  })

  test('a scanned post still has completeUntilMs, so that search can correct its index', async () => {
    const id = await publishAndSettle(clock, blog, { title: 'Boats' })
    clock.advance(7 * dayMs)
    const update = (await clock.drive(blog.postScan.readMany([id]))).get(id)!
    expect(update.completeUntilMs).toBeGreaterThan(update.changedMs)
  })

  test('the end of a second fault is rechecked once', async () => {
    const { catchUp } = follow()
    await catchUp()
    clock.advance(dayMs)
    isSteady = false
    const id = await publishAndSettle(clock, blog, { title: 'Boats' })
    expect(await catchUp()).toEqual([id])
    isSteady = true
    expect([await catchUp(), await catchUp()]).toEqual([[`recheck ${id}`], []])
  })
})
