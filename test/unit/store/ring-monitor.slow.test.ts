import { afterEach, beforeEach, describe, expect, test } from 'vitest'

import {
  ignoreUnsettled,
  OperationError,
  ProvisionalAbsenceError,
  QuorumUnmetError,
} from '../../../src/common/errors.ts'
import { assessSettled } from '../../../src/cli/commands/checks/ring.ts'
import { explainUnsettled } from '../../../src/cli/commands/checks/unsettled.ts'
import { limits } from '../../../src/common/limits.ts'
import { ringWaitMs, ringFirstWaitMs } from '../../../src/store/ring/ring-monitor.ts'
import { overrideLimits } from '../../support/limits.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { fakeRing, onRing, type FakeRing } from '../../support/fake-ring.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { rounds, variants } from '../../support/rounds.ts'

const stops: (() => void)[] = []
afterEach(() => {
  for (const stop of stops.splice(0)) stop()
})

const minuteMs = 60_000

// The first probe finds every node of these small rings. `ring-view.slow.test.ts` covers later discoveries.
beforeEach(() => {
  overrideLimits({ ringExploredKeys: 1 })
})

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
    readonly site?: string
    readonly isHandoffPending?: () => Promise<boolean>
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
    const blog = await blogOn(options.riak ?? onRing(riak, ring, probed), {
      clock: clock.skewed(options.skewMs ?? 0),
      log,
      isSingleNode: false,
      site: options.site ?? 'blog',
      isHandoffPending: options.isHandoffPending,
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
  const advance = (ms: number) => clock.elapse(ms, 2_500)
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
    await advance(rounds(7, 20) * minuteMs)
    expect(isSettled()).toBe(false)
    ring.down.delete('n3')
    await advance(4.5 * minuteMs)
    expect(blog.ring.state()).toMatchObject({ isSettled: false, fallbacks: 0 })
    await advance(minuteMs)
    expect(isSettled()).toBe(true)
    await expect(unknownSlug(blog)).resolves.toEqual({ kind: 'none' })
    expect(events().filter((event) => /Riak node/.test(event))).toHaveLength(2)
  })

  test('tells a node that is down from a recovery, and predicts when the cluster settles', async () => {
    const { ring, open, advance } = setUp()
    const { blog } = await open()
    ring.down.add('n3')
    await advance(minuteMs)
    expect(explainUnsettled(blog)).toMatch(/^n3 is down.* five minutes after it returns$/)
    expect(explainUnsettled(blog, 10_000)).toContain('10 seconds after')
    ring.down.delete('n3')
    await advance(minuteMs)
    const [, seconds] = /^all nodes are up.* in (\d+) seconds$/.exec(explainUnsettled(blog)!)!
    await advance((Number(seconds) - 1) * 1_000)
    expect(explainUnsettled(blog)).toMatch(/in 1 second$/)
    await advance(1_000)
    expect(explainUnsettled(blog)).toBeUndefined()
  })

  test('does not report all nodes as up while probes time out after a failure', async () => {
    const { ring, riak, open, advance } = setUp()
    const { blog } = await open()
    ring.down.add('n3')
    await advance(minuteMs)
    ring.down.delete('n3')
    await advance(minuteMs)
    const error = new OperationError('BLOG_TIMEOUT', 'timeout')
    riak.faults.inject({ call: 'get', type: 'default', times: Infinity }, { kind: 'fail', error })
    await advance(2 * limits.ringPollMs)
    expect(explainUnsettled(blog)).toBe('requests to the cluster are timing out')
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
    await clock.elapse(limits.unsettledMs + 10_000, Infinity)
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
    await clock.elapse(1)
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
    await clock.elapse(1)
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

  test.each(variants(2, five))(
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

  test('a server writes once a minute during an outage, and only for failures that it observed', async () => {
    const { riak, ring, open, advance } = setUp()
    let writes = 0
    const beforePut = ({ key }: { key: string }) => void (writes += Number(key === 'ring/trouble'))
    await open({ riak: interceptRiak(onRing(riak, ring), { beforePut }) })
    await advance(rounds(3, 10) * minuteMs)
    expect(await readWatermark(riak)).toBeUndefined()
    expect(riak.counts()['put']).toBe(0)
    ring.down.add('n1')
    await advance(10 * minuteMs)
    ring.down.clear()
    await advance(5 * minuteMs)
    const putCount = riak.counts()['put']!
    expect(writes).toBeGreaterThan(5)
    expect(writes).toBeLessThanOrEqual(12)
    const other = await open()
    await advance(rounds(7, 30) * minuteMs)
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

describe('sharing how long a node has been down', () => {
  /** One server has watched n3 down for six minutes. */
  async function watchOutage(skewMs = 0) {
    const fixture = setUp()
    const { blog } = await fixture.open({ skewMs })
    fixture.ring.down.add('n3')
    await fixture.advance(6 * minuteMs)
    /** Starts and stops a server, as a command does. */
    const startsSteady = async (options?: { skewMs: number }): Promise<boolean> => {
      const { ring } = (await fixture.open(options)).blog
      ring.stop()
      return ring.isSteady()
    }
    return { ...fixture, startsSteady, stopWatching: (): void => blog.ring.stop() }
  }

  test.each([0, 4, -4, 1_440])(
    'a new server is steady immediately, whatever its clock, if the first is %i minutes ahead',
    async (minutes) => {
      const { startsSteady, stopWatching, advance } = await watchOutage(minutes * minuteMs)
      stopWatching()
      for (const skewMs of [0, 60 * minuteMs, -60 * minuteMs, 0]) {
        await advance(30_000)
        expect(await startsSteady({ skewMs })).toBe(true)
      }
    },
  )

  test('a new server with a fast clock waits for the rest of the five minutes', async () => {
    const { ring, open, advance } = setUp()
    await open()
    ring.down.add('n3')
    await advance(3 * minuteMs)
    const { blog } = await open({ skewMs: 4 * minuteMs })
    await advance(1.5 * minuteMs)
    expect(blog.ring.isSteady()).toBe(false)
    await advance(minuteMs)
    expect(blog.ring.isSteady()).toBe(true)
  })

  test.each([
    [0, 0],
    [4, 0],
    [0, -4],
  ])(
    'a gap of four minutes in observation restarts the wait (clocks %i and %i minutes ahead)',
    async (first, second) => {
      const { startsSteady, stopWatching, advance } = await watchOutage(first * minuteMs)
      stopWatching()
      await advance(4 * minuteMs)
      expect([await startsSteady({ skewMs: second * minuteMs }), await startsSteady()]).toEqual([
        false,
        false,
      ])
    },
  )

  test('a server that was suspended waits again', async () => {
    const { open, clock, advance } = await watchOutage()
    const { blog } = await open()
    clock.advance(4 * minuteMs)
    await advance(limits.ringPollMs)
    expect(blog.ring.isSteady()).toBe(false)
  })

  test.each(['the first server', 'only a command'])(
    'a brief return of the node restarts the wait if %s sees it',
    async (observer) => {
      const { ring, startsSteady, stopWatching, advance } = await watchOutage(-4 * minuteMs)
      ring.down.clear()
      if (observer === 'only a command') await startsSteady()
      else await advance(limits.ringPollMs)
      stopWatching()
      ring.down.add('n3')
      expect(await startsSteady()).toBe(false)
    },
  )

  test('a new server is not steady just after a second node has restarted', async () => {
    const { ring, startsSteady, advance } = await watchOutage()
    await advance(15_000)
    ring.down.add('n2')
    await advance(limits.ringPollMs)
    ring.down.delete('n2')
    expect(await startsSteady()).toBe(false)
  })

  test('an earlier release reads every new watermark as a failure of the same node', async () => {
    const { riak, ring, advance } = await watchOutage()
    ring.owners.fill('n1', 0, 30)
    await advance(2 * minuteMs)
    const stored = await riak.get({ type: 'indexes', bucket: 'blog', key: 'ring/trouble' })
    const text = Buffer.from(stored!.siblings[0]!.value).toString()
    const { entries } = JSON.parse(text) as { entries: { id: string }[] }
    const names = entries.map(({ id }) => id).filter((id) => id !== 'mark')
    expect(names).toEqual(expect.arrayContaining(['down/n3', 'last/n3', 'move/n1']))
    expect(new Set(names.map((name) => name.slice('node/'.length)))).toEqual(
      new Set(['n1', 'n2', 'n3']),
    )
  })
})

describe('pending handoff', () => {
  test('keeps all servers unsettled until it ends', async () => {
    const { ring, open, advance } = setUp()
    let [isPending, checks] = [true, 0]
    const servers = [
      await open({ isHandoffPending: async () => ++checks > 0 && isPending }),
      await open(),
    ]
    ring.down.add('n3')
    await advance(6 * minuteMs)
    expect(checks).toBe(0)
    ring.down.clear()
    for (let elapsedMs = 0; elapsedMs < 12 * minuteMs; elapsedMs += limits.ringPollMs) {
      await advance(limits.ringPollMs)
      expect(servers.map(({ isSettled }) => isSettled())).toEqual([false, false])
    }
    expect(checks).toBe(3)
    isPending = false
    await advance(5 * minuteMs)
    expect(servers.map(({ isSettled }) => isSettled())).toEqual([true, true])
  })

  test('does not delay settling or probes if its check never ends', async () => {
    const { ring, open, advance } = setUp()
    const { isSettled } = await open({ isHandoffPending: () => new Promise(() => undefined) })
    for (let outage = 0; outage < 2; outage++) {
      ring.down.add('n3')
      await advance(limits.ringPollMs)
      expect(isSettled()).toBe(false)
      ring.down.clear()
      await advance(5.5 * minuteMs)
      expect(isSettled()).toBe(true)
    }
  })
})

test('a new server knows that the cluster is rebalancing, also while transfers are stalled', async () => {
  const { ring, open, advance } = setUp()
  const { blog, events } = await open({ isHandoffPending: () => Promise.resolve(true) })
  ring.owners.fill('n4', 0, 16)
  for (const minutes of [1, 8]) {
    await advance(minutes * minuteMs)
    expect((await open()).blog.monitoring.status().state).toBe('rebalancing')
  }
  expect(events()).toEqual([expect.stringContaining('is rebalancing')])
  expect(explainUnsettled(blog)).toMatch(/rebalancing.* after the last transfer$/)
})

test('sweeps reread tokens and accounts during a recovery, so that read repair restores them without handoff', async () => {
  const { riak, ring, open, advance } = setUp()
  const types: string[] = []
  const beforeGet = ({ type }: { type: string }) => void types.push(type)
  const { blog } = await open({ riak: interceptRiak(onRing(riak, ring), { beforeGet }) })
  await blog.tokens.create({ name: 'deploy', scope: 'read' })
  await blog.authors.add(
    { name: 'ada', role: 'admin', password: 'a long and unusual password' },
    'ada',
  )
  blog.sweeper.startRepairs()
  const countReads = async (minutes: number): Promise<number[]> => {
    types.length = 0
    await advance(minutes * minuteMs)
    return ['tokens', 'authors'].map((wanted) => types.filter((type) => type === wanted).length)
  }
  ring.down.add('n3')
  await advance(minuteMs)
  ring.down.clear()
  expect(Math.min(...(await countReads(7)))).toBeGreaterThanOrEqual(5)
  expect(await countReads(3)).toEqual([0, 0])
})

describe('with Riak security enabled', () => {
  const denial = new OperationError('BLOG_SECURITY_ON', 'Permission denied')

  test('an additional site settles with the grants of grants.sh', async () => {
    const { riak, ring, open } = setUp()
    const secured = interceptRiak(onRing(riak, ring), {
      beforeGet({ type, bucket }) {
        if (type === 'default' && !['blog', '~disk-marks', '~doctor'].includes(bucket)) throw denial
      },
    })
    expect((await open({ riak: secured, site: 'recipes' })).isSettled()).toBe(true)
  })

  test.each(['get', 'preflist'] as const)(
    'a denied %s is logged once, and reported by doctor until it is granted',
    async (call) => {
      const { riak, open, advance, clock } = setUp()
      const grant = riak.faults.inject(
        { call, type: 'default', times: Infinity },
        { kind: 'fail', error: denial },
      )
      const { blog, events } = await open()
      const diagnose = () =>
        assessSettled({ isResponding: true, ...blog.ring.state(), reason: explainUnsettled(blog) })
      await advance(minuteMs)
      expect(events().filter((event) => /denies|preflists/.test(event))).toEqual([
        'Riak denies the ring probes',
      ])
      expect(diagnose()).toMatchObject([
        { state: 'wrong', what: expect.stringContaining('Permission denied') as unknown },
      ])
      grant()
      clock.advance(limits.rejectedJobRetryMs)
      await advance(3 * limits.ringPollMs)
      expect(diagnose()).toMatchObject([{ state: 'ok' }])
    },
  )
})
