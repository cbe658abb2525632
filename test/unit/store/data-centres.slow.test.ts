import { expect, onTestFinished, test } from 'vitest'

import type { Blog } from '../../../src/store/blog/blog.ts'
import {
  DataCentres,
  replicationCatchUpMs,
  decommissionedAfterMs,
} from '../../../src/store/ring/data-centres.ts'
import { interceptRiak, lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'

const minuteMs = 60_000
const hourMs = 60 * minuteMs

/** One data centre's replica of the heartbeats. */
function heartbeatStore() {
  const stored = new Map<string, number>()
  return {
    stored,
    read: () => Promise.resolve(new Map(stored)),
    raise(marks: ReadonlyMap<string, number>) {
      for (const [name, atMs] of marks) stored.set(name, Math.max(atMs, stored.get(name) ?? 0))
      return Promise.resolve()
    },
  }
}

/** North and south, and the link between them. */
function openWorld(aheadMs = 0) {
  const clock = fakeClock()
  const [northStore, southStore] = [heartbeatStore(), heartbeatStore()]
  const log = recordingLog()
  const north = new DataCentres({
    localName: 'north',
    clock: clock.skewed(aheadMs),
    log,
    marks: northStore,
  })
  const south = new DataCentres({ localName: 'south', clock, log, marks: southStore })
  const world = {
    clock,
    south,
    log,
    isPartitioned: false,
    async pass(ms: number) {
      for (let at = 0; at < ms; at += minuteMs) {
        clock.advance(minuteMs)
        await Promise.all([north.exchange(), south.exchange()])
        if (world.isPartitioned) continue
        await southStore.raise(northStore.stored)
        await northStore.raise(southStore.stored)
      }
    },
  }
  return world
}

test.each([0, -3 * hourMs, 3 * hourMs])(
  'a replication outage is reported, and late writes are expected after recovery (clock %i ms ahead)',
  async (aheadMs) => {
    const world = openWorld(aheadMs)
    const { clock, south, log } = world
    await world.pass(10 * minuteMs)
    expect(south.others()).toMatchObject([{ name: 'north', isSilent: false }])
    const partitionedAtMs = clock.nowMs() + aheadMs
    world.isPartitioned = true
    await world.pass(6 * hourMs)
    expect(south.others()).toMatchObject([{ name: 'north', isSilent: true }])
    expect(south.lateSinceMs()).toBeUndefined()
    world.isPartitioned = false
    await world.pass(2 * minuteMs)
    expect(south.others()).toMatchObject([{ name: 'north', isSilent: false }])
    expect(south.lateSinceMs()).toBeLessThan(partitionedAtMs)
    await world.pass(replicationCatchUpMs)
    expect(south.lateSinceMs()).toBeUndefined()
    expect(log.lines.slice(-4).map(({ event }) => event)).toEqual([
      // Each centre logs both lines.
      'replication from another data centre has stalled',
      'replication from another data centre has stalled',
      'replication from another data centre has resumed',
      'replication from another data centre has resumed',
    ])
  },
)

test('a process without a data centre name reports a stalled data centre and ignores a decommissioned one', async () => {
  const clock = fakeClock()
  const marks = heartbeatStore()
  const now = clock.nowMs()
  marks.stored.set('north', now - hourMs).set('old', now - decommissionedAfterMs)
  const south = new DataCentres({ localName: undefined, clock, log: recordingLog(), marks })
  // This works even before the first poll.
  expect(await south.isReplicated()).toBe(true)
  await south.exchange()
  expect(south.others()).toEqual([{ name: 'north', ageMs: hourMs, isSilent: true }])
  // Without a name, it writes no heartbeat.
  expect([...marks.stored.keys()]).toEqual(['north', 'old'])
})

test('a remote post written during a 30-hour partition is listed within minutes of replicating', async () => {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const start = async (centre: string): Promise<Blog> => {
    const blog = await blogOn(riak, { clock, centre, isSingleNode: false })
    void blog.ring.start()
    onTestFinished(() => {
      blog.ring.stop()
      void blog.sweeper.stop()
    })
    return blog
  }
  const south = await start('south')
  south.sweeper.start()
  // North's heartbeats arrive while it is running.
  const north = await start('north')
  await clock.elapse(5 * minuteMs, minuteMs / 2)
  north.ring.stop()

  const remote = memoryRiak(clock, 2)
  const crashing = interceptRiak(remote, {
    beforePut: ({ type }) => {
      if (['slugs', 'indexes', 'threads'].includes(type)) throw lost()
    },
  })
  const writing = (await blogOn(crashing, { clock })).posts.create(
    { title: 'Late', status: 'published' },
    { by: 'ann' },
  )
  await clock.elapse(30 * hourMs, hourMs)
  const { post } = await writing
  await remote.replicateTo(riak, ({ type }) => type === 'revisions' || type === 'posts')
  void north.ring.start()
  // Longer steps would outlast the sweeper's lease.
  await clock.elapse(5 * minuteMs, 5_000)
  const { entries } = await south.listings.page({ kind: 'all' }, { limit: 5 })
  expect(entries).toMatchObject([{ id: post.id }])
})
