import { afterEach, describe, expect, test } from 'vitest'

import {
  ignoreUnsettled,
  OperationError,
  ProvisionalAbsenceError,
  QuorumUnmetError,
} from '../../../src/common/errors.ts'
import { limits } from '../../../src/common/limits.ts'
import type { Clock } from '../../../src/common/ports.ts'
import { ringWaitMs, ringFirstWaitMs } from '../../../src/store/ring/ring-monitor.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { fakeRing, onRing, type FakeRing } from '../../support/fake-ring.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'

const stops: (() => void)[] = []
afterEach(() => {
  for (const stop of stops.splice(0)) stop()
})

const minuteMs = 60_000

async function turns(count = 30): Promise<void> {
  for (let turn = 0; turn < count; turn++) await new Promise((next) => setImmediate(next))
}

interface Fixture {
  readonly clock: FakeClock
  readonly riak: MemoryRiakKv
  readonly ring: FakeRing
  readonly probed: string[]
  /** Opens another server, optionally with clock skew. */
  readonly open: (options?: {
    readonly skewMs?: number
    readonly riak?: RiakKv
    readonly centre?: string
  }) => Promise<Server>
  readonly advance: (ms: number) => Promise<void>
}

interface Server {
  readonly blog: Blog
  readonly events: () => readonly string[]
  readonly isSettled: () => boolean
}

function setUp(nodes: readonly string[] = ['n1', 'n2', 'n3']): Fixture {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const ring = fakeRing(64, nodes)
  const probed: string[] = []
  const open: Fixture['open'] = async (options = {}) => {
    const log = recordingLog()
    const skewed: Clock = { ...clock, nowMs: () => clock.nowMs() + (options.skewMs ?? 0) }
    const blog = await blogOn(options.riak ?? onRing(riak, ring, probed), {
      clock: skewed,
      log,
      isSingleNode: false,
      ...(options.centre === undefined ? {} : { centre: options.centre }),
    })
    stops.push(() => blog.ring.stop())
    await blog.ring.start()
    return {
      blog,
      events: () => log.lines.map(({ event }) => event),
      isSettled: () => blog.ring.state().isSettled,
    }
  }
  const advance = async (ms: number): Promise<void> => {
    for (let at = 0; at < ms; at += 2_500) {
      clock.advance(Math.min(2_500, ms - at))
      await turns()
    }
  }
  return { clock, riak, ring, probed, open, advance }
}

const unknownSlug = (blog: Blog) => blog.posts.bySlug('nowhere')
const unsettledError = expect.objectContaining({ code: 'BLOG_UNSETTLED' }) as unknown

describe('RingMonitor connected to one node of a cluster', () => {
  test('is settled after a first probe without fallbacks', async () => {
    const { open } = setUp()
    const { blog } = await open()
    expect(blog.ring.state()).toEqual({ isSettled: true, nodes: ['n1', 'n2', 'n3'], fallbacks: 0 })
    await expect(unknownSlug(blog)).resolves.toEqual({ kind: 'none' })
  })

  test('detects the failure of another node and stays unsettled until five minutes after recovery', async () => {
    const { ring, open, advance } = setUp()
    const { blog, isSettled, events } = await open()
    await advance(minuteMs)
    ring.down.add('n3')
    await advance(limits.ringPollMs)
    expect(isSettled()).toBe(false)
    expect(blog.ring.state()).toMatchObject({ nodes: ['n1', 'n2', 'n3'] })
    expect(blog.ring.state().fallbacks).toBeGreaterThan(0)
    await advance(20 * minuteMs)
    expect(isSettled()).toBe(false)
    ring.down.delete('n3')
    await advance(4.5 * minuteMs)
    expect(blog.ring.state()).toMatchObject({ isSettled: false, fallbacks: 0 })
    await advance(minuteMs)
    expect(isSettled()).toBe(true)
    await expect(unknownSlug(blog)).resolves.toEqual({ kind: 'none' })
    expect(events().filter((event) => /Riak node/.test(event))).toHaveLength(2)
  })

  test('confirms "not found" with the primaries of the key, without probing the ring', async () => {
    const { clock, riak, open } = setUp(Array.from({ length: 12 }, (_, n) => `n${n}`))
    const { blog } = await open()
    clock.advance(1)
    const before = riak.counts()
    await expect(unknownSlug(blog)).resolves.toEqual({ kind: 'none' })
    const sent = (call: string): number => riak.counts()[call]! - before[call]!
    expect([sent('get'), sent('preflist')]).toEqual([2, 1])
  })

  test('does not trust "not found" from a node that has just returned as an empty cluster of its own', async () => {
    const { clock, ring, open } = setUp()
    const { blog } = await open()
    clock.advance(1)
    ring.owners.fill('n1')
    await expect(unknownSlug(blog)).rejects.toEqual(unsettledError)
  })

  test('asks the primaries after a miss with an explicit quorum', async () => {
    const { clock, ring, open } = setUp()
    const { blog } = await open()
    clock.advance(1)
    ring.down.add('n2')
    await expect(blog.posts.bySlug('nowhere', { r: 1 })).rejects.toEqual(unsettledError)
  })

  test('probes the ring before trusting the primaries if the last probe is overdue', async () => {
    const { clock, riak, ring, open, advance } = setUp(['n1', 'n2', 'n3', 'n4', 'n5'])
    const { blog, isSettled } = await open()
    const error = new OperationError('BLOG_OVERLOADED', 'busy')
    const clearFault = riak.faults.inject(
      { call: 'preflist', times: Infinity },
      { kind: 'fail', error },
    )
    await advance(2 * limits.ringPollMs)
    clearFault()
    clock.advance(1)
    const owners = ring.preflist('nowhere').map(({ node }) => node)
    ring.down.add(ring.owners.find((node) => !owners.includes(node))!)
    expect(isSettled()).toBe(true)
    await expect(unknownSlug(blog)).resolves.toEqual({ kind: 'none' })
    expect(isSettled()).toBe(false)
  })

  test('does not trust "not found" if two primaries have failed since the last probe', async () => {
    const { clock, ring, open, probed } = setUp()
    const { blog, isSettled } = await open()
    clock.advance(1)
    await expect(unknownSlug(blog)).resolves.toEqual({ kind: 'none' })
    clock.advance(1)
    ring.down.add('n2').add('n3')
    expect(isSettled()).toBe(true)
    await expect(unknownSlug(blog)).rejects.toEqual(unsettledError)
    ring.down.clear()
    clock.advance(limits.unsettledMs + 10_000)
    await turns()
    const miss = () => blog.comments.read(blog.posts.freshId())
    const before = probed.length
    await miss()
    const once = probed.length - before
    clock.advance(1)
    // A hundred concurrent misses that need a probe share one or two.
    await Promise.all(Array.from({ length: 100 }, miss))
    expect(probed.length - before).toBeLessThanOrEqual(4 * once)
  })

  test('stays unsettled while a node times out but is not yet marked down', async () => {
    const { ring, open, advance } = setUp()
    const { isSettled, blog } = await open()
    ring.silent.add('n2')
    await advance(minuteMs)
    expect(isSettled()).toBe(false)
    await expect(unknownSlug(blog)).rejects.toEqual(unsettledError)
    ring.silent.clear()
    await advance(limits.suspectAfterTimeoutMs + limits.ringPollMs)
    expect(isSettled()).toBe(true)
  })

  test('does not trust "not found" if the probe times out', async () => {
    const { clock, riak, open } = setUp()
    const { blog, isSettled } = await open()
    clock.advance(1)
    riak.faults.inject({ call: 'preflist', times: Infinity }, { kind: 'delay', delayMs: 3_000 })
    const result = unknownSlug(blog).catch((error: unknown) => error)
    await turns()
    clock.advance(ringWaitMs)
    await expect(result).resolves.toEqual(unsettledError)
    expect(isSettled()).toBe(true)
  })

  test('is unsettled for five minutes after a partition changes owner', async () => {
    const { ring, open, advance } = setUp()
    const { isSettled } = await open()
    await advance(minuteMs)
    for (let partition = 0; partition < 64; partition += 4) ring.owners[partition] = 'n4'
    await advance(minuteMs)
    expect(isSettled()).toBe(false)
    await advance(9 * minuteMs)
    expect(isSettled()).toBe(true)
  })

  test('is unsettled at startup until a probe succeeds', async () => {
    const { riak, open, advance } = setUp()
    const timeout = new OperationError('BLOG_TIMEOUT', 'no answer')
    const clearFault = riak.faults.inject(
      { call: 'preflist', times: Infinity },
      { kind: 'fail', error: timeout },
    )
    const { isSettled } = await open()
    expect(isSettled()).toBe(false)
    clearFault()
    await advance(limits.ringPollMs)
    expect(isSettled()).toBe(true)
  })

  test('delays startup by at most ringFirstWaitMs', async () => {
    const { clock, riak, ring } = setUp()
    riak.faults.inject({ call: 'preflist', times: Infinity }, { kind: 'delay', delayMs: 60_000 })
    const blog = await blogOn(onRing(riak, ring), { clock, isSingleNode: false })
    const started = blog.ring.start()
    await turns()
    clock.advance(ringFirstWaitMs)
    await started
    expect(blog.ring.state()).toEqual({ isSettled: false })
    blog.ring.stop()
  })
})

describe('evidence for "not found"', () => {
  const five = ['n1', 'n2', 'n3', 'n4', 'n5']
  const slugs = Array.from({ length: 120 }, (_, n) => `slug-${n}`)

  /** Expects an answer for exactly those keys that have primaries on two other nodes. */
  async function expectEvidenceWithout(nodes: readonly string[], ring: FakeRing, { blog }: Server) {
    const answered: string[] = []
    for (const slug of slugs)
      if (await blog.posts.bySlug(slug).catch(ignoreUnsettled)) answered.push(slug)
    const others = (slug: string) =>
      new Set(ring.preflist(slug).flatMap(({ node }) => (nodes.includes(node) ? [] : node)))
    expect(answered).toEqual(slugs.filter((slug) => others(slug).size >= 2))
    return answered.length
  }

  test.each(five)(
    'every missing key is reported absent while %s of five nodes is down, and after it returns',
    async (node) => {
      const { ring, open, advance } = setUp(five)
      const server = await open()
      ring.down.add(node)
      await advance(limits.ringPollMs)
      expect(await expectEvidenceWithout([node], ring, server)).toBe(slugs.length)
      ring.down.clear()
      await advance(limits.ringPollMs)
      expect(await expectEvidenceWithout([node], ring, server)).toBe(slugs.length)
    },
  )

  test('two primaries on one node count once', async () => {
    const { ring, open, advance } = setUp()
    const server = await open()
    ring.down.add('n2')
    await advance(limits.ringPollMs)
    expect(await expectEvidenceWithout(['n2'], ring, server)).toBeLessThan(slugs.length)
  })

  test('a returned node cannot confirm absence for five minutes, even for a server that never saw it down', async () => {
    const { ring, open, advance } = setUp(five)
    const early = await open()
    ring.down.add('n2')
    await advance(2 * minuteMs)
    ring.down.delete('n2')
    ring.down.add('n3')
    await advance(minuteMs)
    const servers = [early, await open()]
    for (const server of servers)
      expect(await expectEvidenceWithout(['n2', 'n3'], ring, server)).toBeLessThan(slugs.length)
    await advance(limits.unsettledMs)
    for (const server of servers) await expectEvidenceWithout(['n3'], ring, server)
  })

  test('the minority side cannot confirm absence until five minutes after a partition', async () => {
    const { ring, open, advance } = setUp(five)
    const server = await open()
    ring.down.add('n1').add('n2').add('n3')
    await advance(6 * minuteMs)
    await expectEvidenceWithout(five, ring, server)
    ring.down.clear()
    await advance(4 * minuteMs)
    await expectEvidenceWithout(five, ring, server)
    await advance(2 * minuteMs)
    await expectEvidenceWithout([], ring, server)
  })

  test('no node can confirm absence after a failure that no probe saw', async () => {
    const { riak, ring, open, advance } = setUp(five)
    const server = await open()
    await advance(1_000)
    riak.setHealth(0, 1)
    riak.setHealth(1, 1)
    await expectEvidenceWithout(five, ring, server)
  })

  test('an unused id is only provisionally absent while a node is down, so a save is stored', async () => {
    const { ring, open, advance } = setUp(five)
    const { blog } = await open()
    ring.down.add('n4')
    await advance(6 * minuteMs)
    const id = blog.posts.freshId()
    await expect(blog.posts.read(id)).rejects.toBeInstanceOf(ProvisionalAbsenceError)
    const options = { ifMatch: ['a'.repeat(64)], by: 'author', mode: 'change' } as const
    expect(await blog.posts.save(id, { body: 'Kept.' }, options)).toMatchObject({ changed: true })
  })

  test('publishing a mistyped id while a node is down makes no untitled post public', async () => {
    const { ring, open, advance } = setUp(five)
    const { blog } = await open()
    ring.down.add('n4')
    await advance(limits.ringPollMs)
    const id = blog.posts.freshId()
    await blog.posts.save(
      id,
      { status: 'published', body: 'Kept.' },
      { ifMatch: '*', by: 'author', mode: 'change' },
    )
    ring.down.clear()
    await advance(6 * minuteMs)
    expect(await blog.posts.read(id)).toMatchObject({ status: 'draft', body: 'Kept.' })
  })

  test('the cluster stays steady if a page stops waiting for a slow replica', async () => {
    const { riak, ring, open, advance } = setUp(five)
    const { blog } = await open()
    ring.down.add('n4')
    await advance(6 * minuteMs)
    const error = new OperationError('BLOG_TIMEOUT', 'no answer')
    riak.faults.inject({ call: 'get', type: 'slugs' }, { kind: 'fail', error })
    await expect(unknownSlug(blog)).resolves.toEqual({ kind: 'none' })
    expect(blog.ring.isSteady()).toBe(true)
  })

  test('the cluster is steady only after five minutes with the same one node down', async () => {
    const { ring, open, advance } = setUp(five)
    const { blog } = await open()
    const isSteadyAfter = (ms: number) => advance(ms).then(() => blog.ring.isSteady())
    ring.down.add('n4')
    expect(await isSteadyAfter(4 * minuteMs)).toBe(false)
    expect(await isSteadyAfter(2 * minuteMs)).toBe(true)
    ring.down.add('n1')
    expect(await isSteadyAfter(6 * minuteMs)).toBe(false)
    ring.down.delete('n1')
    expect(await isSteadyAfter(4 * minuteMs)).toBe(false)
    expect(await isSteadyAfter(2 * minuteMs)).toBe(true)
    ring.down.clear()
    expect(await isSteadyAfter(limits.ringPollMs)).toBe(false)
  })
})

describe('RingMonitor', () => {
  test('settles a one-node cluster immediately after a restart', async () => {
    const { riak, clock, open } = setUp(['n1'])
    const { isSettled } = await open()
    expect(isSettled()).toBe(true)
    clock.advance(10)
    riak.setHealth(0, 1)
    expect(isSettled()).toBe(false)
    riak.setHealth(1, 1)
    expect(isSettled()).toBe(true)
  })

  test('does not mistake the last of three nodes for a one-node cluster', async () => {
    const { ring, open } = setUp()
    ring.down.add('n2').add('n3')
    const { isSettled } = await open()
    expect(isSettled()).toBe(false)
  })

  test('works without preflists (Riak 2.0) and logs that once', async () => {
    const { riak, ring, open, advance } = setUp()
    const unknown = new OperationError('BLOG_REFUSED_BY_RIAK', 'Unknown message code: 33')
    riak.faults.inject({ call: 'preflist', times: Infinity }, { kind: 'fail', error: unknown })
    const { blog, isSettled, events } = await open()
    expect(blog.ring.state()).toEqual({ isSettled: true, nodes: [], fallbacks: 0 })
    await expect(unknownSlug(blog)).resolves.toEqual({ kind: 'none' })
    await advance(3 * minuteMs)
    expect(events().filter((event) => /preflists/.test(event))).toHaveLength(1)
    expect(riak.counts()['preflist']).toBeLessThanOrEqual(limits.storeConcurrency)
    ring.down.add('n2')
    await advance(limits.ringPollMs)
    expect(isSettled()).toBe(false)
  })
})

describe('sharing node failures between servers', () => {
  const readWatermark = (riak: MemoryRiakKv) =>
    riak.get({ type: 'indexes', bucket: 'blog', key: 'ring/trouble' })

  test('a server started a minute after recovery is unsettled for the remaining four minutes', async () => {
    const { ring, open, advance } = setUp()
    await open()
    ring.down.add('n3')
    await advance(10 * minuteMs)
    ring.down.clear()
    await advance(minuteMs)
    const late = await open()
    expect(late.isSettled()).toBe(false)
    expect(late.blog.ring.state().troubleAgeMs).toBeGreaterThan(0)
    await advance(3.5 * minuteMs)
    expect(late.isSettled()).toBe(false)
    await advance(1.5 * minuteMs)
    expect(late.isSettled()).toBe(true)
  })

  test('a failure reaches other servers within two minutes, but not other data centres', async () => {
    const { riak, open, advance } = setUp()
    const one = await open()
    const other = await open()
    const elsewhere = await open({ centre: 'south' })
    await advance(minuteMs)
    const unmet = new QuorumUnmetError({ operation: 'read', required: 2, answered: 1 })
    riak.faults.inject({ call: 'get', type: 'slugs' }, { kind: 'fail', error: unmet })
    await expect(one.blog.posts.bySlug('x')).rejects.toBe(unmet)
    expect(other.isSettled()).toBe(true)
    await advance(2 * minuteMs)
    expect([other.isSettled(), elsewhere.isSettled()]).toEqual([false, true])
    await advance(7 * minuteMs)
    expect([one.isSettled(), other.isSettled()]).toEqual([true, true])
  })

  test('a failure reaches other servers after a server with a fast clock has reported one', async () => {
    const { riak, open, advance } = setUp()
    const [fast, one, other] = [await open({ skewMs: 86_400_000 }), await open(), await open()]
    const unmet = new QuorumUnmetError({ operation: 'read', required: 2, answered: 1 })
    for (const { blog } of [fast, one]) {
      riak.faults.inject({ call: 'get', type: 'slugs' }, { kind: 'fail', error: unmet })
      await expect(blog.posts.bySlug('x')).rejects.toBe(unmet)
      await advance(2 * minuteMs)
      expect(other.isSettled()).toBe(false)
      await advance(7 * minuteMs)
      expect(other.isSettled()).toBe(true)
    }
  })

  test('a server writes at most once a minute, and only for failures that it observed', async () => {
    const { riak, ring, open, advance } = setUp()
    await open()
    await advance(10 * minuteMs)
    expect(await readWatermark(riak)).toBeUndefined()
    expect(riak.counts()['put']).toBe(0)
    ring.down.add('n1')
    await advance(10 * minuteMs)
    ring.down.clear()
    await advance(5 * minuteMs)
    const putCount = riak.counts()['put']!
    expect(putCount).toBeGreaterThan(5)
    expect(putCount).toBeLessThanOrEqual(12)
    const other = await open()
    await advance(30 * minuteMs)
    expect(other.isSettled()).toBe(true)
    expect(riak.counts()['put']).toBe(putCount)
  })

  test.each([
    ['ahead', 10 * minuteMs],
    ['behind', -10 * minuteMs],
  ])(
    'a report from a server whose clock is ten minutes %s takes effect and expires normally',
    async (_, skewMs) => {
      const { riak, open, advance } = setUp()
      const skewed = await open({ skewMs })
      const accurate = await open()
      await advance(minuteMs)
      const unmet = new QuorumUnmetError({ operation: 'read', required: 2, answered: 1 })
      riak.faults.inject({ call: 'get', type: 'slugs' }, { kind: 'fail', error: unmet })
      await expect(skewed.blog.posts.bySlug('x')).rejects.toBe(unmet)
      await advance(2 * minuteMs)
      // Only the change in the watermark matters, not its value.
      expect(accurate.isSettled()).toBe(false)
      await advance(7 * minuteMs)
      expect(accurate.isSettled()).toBe(true)
    },
  )

  test('failed watermark reads and writes are retried without throwing', async () => {
    const { riak, ring, open, advance } = setUp()
    const timeout = new OperationError('BLOG_TIMEOUT', 'no answer')
    const clearFault = riak.faults.inject(
      { type: 'indexes', times: Infinity },
      { kind: 'fail', error: timeout },
    )
    const { isSettled } = await open()
    ring.down.add('n3')
    await advance(3 * minuteMs)
    expect(isSettled()).toBe(false)
    clearFault()
    await advance(2 * minuteMs)
    expect(await readWatermark(riak)).toBeDefined()
  })
})
