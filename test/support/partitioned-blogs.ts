/**
 * Blogs on the two sides of a partition. Each side has its own embedded node, and sees the other's writes only after
 * `heal`. They stay separate afterwards, so a test can write and heal again.
 */

import type { Blog } from '../../src/store/blog/blog.ts'
import {
  cheapPasswords,
  type CheapPasswords,
} from '../../src/testing/simulator/world/cheap-passwords.ts'
import type { FakeClock } from './fake-clock.ts'
import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from './open-blog.ts'
import { patientClock } from './patient-clock.ts'

interface Side extends Blog {
  readonly store: MemoryRiakKv
  readonly passwords: CheapPasswords
}

export interface PartitionedBlogs {
  readonly a: Side
  readonly b: Side
  /** Replicates in both directions, then runs one sweep on each side. */
  readonly heal: () => Promise<void>
}

/**
 * The wall clock of `a` starts at 12:05. Only `heal` moves the clocks, by a second, so that the side that is ahead makes
 * the later edit.
 *
 * @param skewMs - how far the clock of `b` is ahead.
 */
export async function partitionedBlogs(skewMs = 0): Promise<PartitionedBlogs> {
  let nowMs = Date.parse('2026-03-10T12:05:00Z')
  const [a, b] = [await openSide(() => nowMs), await openSide(() => nowMs + skewMs)]
  return {
    a,
    b,
    async heal() {
      await Promise.all([a.settle(), b.settle()])
      await a.store.exchangeWith(b.store)
      for (const side of [a, b]) await side.sweeper.sweepOnce(0)
      nowMs += 1_000
    },
  }
}

async function openSide(nowMs: () => number): Promise<Side> {
  const clock = { ...patientClock(), nowMs }
  const [store, passwords] = [memoryRiak(), cheapPasswords()]
  return { ...(await blogOn(store, { clock, passwords })), store, passwords }
}

export interface TimedSide extends Blog {
  readonly store: MemoryRiakKv
  readonly clock: FakeClock
}

/**
 * A blog with its own store, whose wall time and monotonic time are those of the fake clock. Its timers are real, because a save
 * can wait for a pause between two listing writes. Each side of a partition needs its own seed.
 */
export async function sideOn(clock: FakeClock, seed = 0): Promise<TimedSide> {
  const store = memoryRiak(clock)
  const withRealTimers = {
    ...patientClock(),
    nowMs: () => clock.nowMs(),
    monotonicMs: () => clock.monotonicMs(),
  }
  return { ...(await blogOn(store, { clock: withRealTimers, seed })), store, clock }
}

/** Two sides on one fake clock, for a test that replicates between their stores itself. */
export async function sidesOn(clock: FakeClock): Promise<[TimedSide, TimedSide]> {
  return [await sideOn(clock, 0), await sideOn(clock, 1)]
}

export interface OtherSide {
  readonly other: Blog
  readonly store: MemoryRiakKv
  /** Replicates from the other side to the original store, without a sweep. */
  readonly heal: () => Promise<void>
}

/** Partitions an existing blog: starts a server on a replica of `riak`, with a clock that is ahead. */
export async function splitOff(riak: MemoryRiakKv, aheadMs = 3_600_000): Promise<OtherSide> {
  const base = patientClock()
  const store = memoryRiak()
  await riak.replicateTo(store)
  const other = await blogOn(store, { clock: { ...base, nowMs: () => base.nowMs() + aheadMs } })
  const heal = async (): Promise<void> => {
    await other.settle()
    await store.replicateTo(riak)
  }
  return { other, store, heal }
}

/** Alternates replication and the periodic sweep until nothing is left to replicate. */
export async function converge(
  one: MemoryRiakKv,
  other: MemoryRiakKv,
  blogs: readonly Blog[],
): Promise<void> {
  for (;;) {
    for (const blog of blogs) await blog.settle()
    if ((await one.exchangeWith(other)) === 0) return
    for (const blog of blogs) await blog.sweeper.sweepOnce(0)
  }
}
