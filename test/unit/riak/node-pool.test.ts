import { describe, expect, test } from 'vitest'
import {
  riakConnectionsPerNodeMax,
  riakIdleMs,
  riakKeepAliveMs,
  riakWatchMs,
  riakProbeMs,
  riakBackoffMsMin,
  riakBackoffMsMax,
  NodePool,
} from '../../../src/riak/client/node-pool.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import type { Exchange } from '../../../src/riak/client/connection.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { serverInfo } from '../../../src/riak/client/requests.ts'
import {
  fakeRiakClient,
  type FakeClient,
  type FakeConnection,
} from '../../support/fake-riak-client.ts'

interface Fixture {
  readonly pool: NodePool
  readonly fake: FakeClient
  readonly clock: FakeClock
  readonly changes: string[]
  /** How the node behaves from now on. */
  node: 'answers' | 'refuses' | 'hangs' | 'accepts no more'
}

/** A pool with fake sockets, which react immediately, and a manually advanced clock. */
function setUp(isInProcess = false): Fixture {
  const clock = fakeClock()
  const changes: string[] = []
  const fake = fakeRiakClient({
    connecting: (connection) => {
      if (self.node === 'refuses' || self.node === 'accepts no more') {
        queueMicrotask(() => connection.refuse())
      } else queueMicrotask(() => connection.open())
    },
    executing: (connection) => {
      if (self.node !== 'hangs' && connection.isPing) {
        queueMicrotask(() => connection.answer())
      }
    },
  })
  const pool = new NodePool({
    address: { host: 'riak1', port: 8087 },
    makeConnection: fake.makeConnection,
    // A zero delay fires on the next turn of the event loop, not the current one.
    clock: { ...clock, after: (delayMs, task) => clock.after(Math.max(delayMs, 0.1), task) },
    random: seededRandom(3),
    isInProcess,
    onReady: () => undefined,
    onChange: (changed, reason) => changes.push(changed.isDown ? `down: ${reason}` : 'up'),
  })
  const self: Fixture = { pool, fake, clock, changes, node: 'answers' }
  return self
}

/** Flushes pending microtasks. */
async function settle(): Promise<void> {
  for (let i = 0; i < 20; i++) await Promise.resolve()
}

/** Advances time in 10 ms steps, flushing microtasks in between. */
async function advance(clock: FakeClock, ms: number): Promise<void> {
  for (let elapsed = 0; elapsed < ms; elapsed += 10) {
    clock.advance(10)
    await settle()
  }
}

function request(): Exchange & { readonly events: string[] } {
  const events: string[] = []
  return {
    events,
    request: serverInfo(),
    end: (result) => events.push('reason' in result ? `broken ${result.reason}` : result.kind),
  }
}

async function started(isInProcess = false): Promise<Fixture> {
  const w = setUp(isInProcess)
  const start = w.pool.start()
  await settle()
  await start
  expect(w.pool.isUp).toBe(true)
  return w
}

/** Grows the pool to `count` idle connections. */
async function grown(w: Fixture, count: number): Promise<void> {
  for (let i = 1; i < count; i++) expect(w.pool.grow()).toBe(true)
  await settle()
}

const serving = (w: Fixture): FakeConnection[] =>
  w.fake.alive().filter((connection) => connection.command !== undefined && !connection.isPing)

describe('NodePool', () => {
  test('limits its connections, and closes all but one after 30 s idle', async () => {
    const w = await started()
    await grown(w, riakConnectionsPerNodeMax)
    expect(w.fake.alive()).toHaveLength(riakConnectionsPerNodeMax)
    expect(w.pool.grow()).toBe(false)
    await advance(w.clock, riakIdleMs + 2 * riakKeepAliveMs)
    expect(w.fake.alive()).toHaveLength(1)
    expect(w.changes).toEqual(['up'])
  })

  test('pings an idle node every 5 s on an existing connection', async () => {
    const w = await started()
    let pings = 0
    w.fake.made[0]!.on('responseReceived', () => pings++)
    await advance(w.clock, 3 * riakKeepAliveMs + riakWatchMs)
    expect(pings).toBeGreaterThanOrEqual(2)
    expect(pings).toBeLessThanOrEqual(3)
    expect(w.fake.made).toHaveLength(1)
  })

  test('marks an unresponsive idle node as down after 5 s plus the probe timeout', async () => {
    const w = await started()
    w.node = 'hangs'
    await advance(w.clock, riakKeepAliveMs + riakWatchMs + riakProbeMs + 20)
    expect(w.pool.isDown).toBe(true)
    expect(w.changes).toEqual(['up', 'down: ping timed out'])
    expect(w.fake.made[0]!.closed).toBe(true)
  })

  test('fails all in-flight requests together when the node hangs', async () => {
    const w = await started()
    await grown(w, 3)
    const requests = [request(), request(), request()]
    for (const one of requests) w.pool.send(one)
    w.node = 'hangs'
    await advance(w.clock, 2 * riakWatchMs + riakProbeMs + 20)
    for (const one of requests) expect(one.events).toEqual(['broken ping timed out'])
    expect(w.pool.isDown).toBe(true)
  })

  test('keeps the requests of an in-process node that misses a ping', async () => {
    const w = await started(true)
    const one = request()
    w.pool.send(one)
    w.node = 'hangs'
    await advance(w.clock, 5 * riakProbeMs)
    expect([w.changes, one.events]).toEqual([['up'], []])
  })

  test('keeps the requests of a slow node that responds to pings', async () => {
    const w = await started()
    const slow = request()
    w.pool.send(slow)
    await advance(w.clock, 10_000)
    expect(slow.events).toEqual([])
    expect(w.pool.isDown).toBe(false)
    serving(w)[0]!.answer()
    expect(slow.events).toEqual(['done'])
  })

  test('keeps a node up that refuses new connections but serves existing ones', async () => {
    const w = await started()
    const slow = request()
    w.pool.send(slow)
    w.node = 'accepts no more'
    expect(w.pool.grow()).toBe(true)
    await settle()
    expect(w.pool.isUp).toBe(false)
    expect(slow.events).toEqual([])
    serving(w)[0]!.answer()
    expect(slow.events).toEqual(['done'])
    await advance(w.clock, 4 * riakBackoffMsMin)
    expect(w.pool.hasFree()).toBe(true)
    expect(w.changes).toEqual(['up'])
  })

  test('probes a down node with jittered exponential backoff from 50 ms to 1 s', async () => {
    const w = await started()
    w.node = 'refuses'
    w.fake.alive()[0]!.break()
    await settle()
    expect(w.pool.isDown).toBe(true)
    const probes: number[] = []
    let seen = w.fake.made.length
    for (let ms = 0; ms < 30_000; ms += 10) {
      await advance(w.clock, 10)
      if (w.fake.made.length > seen) probes.push(w.clock.monotonicMs())
      seen = w.fake.made.length
    }
    const pauses = probes.slice(1).map((at, i) => at - probes[i]!)
    for (const pause of pauses) {
      expect(pause).toBeGreaterThanOrEqual(riakBackoffMsMin / 2)
      expect(pause).toBeLessThanOrEqual(riakBackoffMsMax * 1.5 + 20)
    }
    expect(Math.max(...pauses.slice(-5))).toBeGreaterThan(riakBackoffMsMax / 2)
    expect(probes.length).toBeLessThan(60)
    w.node = 'answers'
    await advance(w.clock, riakBackoffMsMax * 2)
    expect(w.pool.isUp).toBe(true)
    expect(w.changes.at(-1)).toBe('up')
  })

  test('does not mark a node as down after a pause of this process', async () => {
    const w = await started()
    w.node = 'hangs'
    for (let ms = 0; ms < 6_000 && !w.fake.made[0]!.isPing; ms += 10) await advance(w.clock, 10)
    expect(w.fake.made[0]!.isPing).toBe(true)
    // The probe timer fires before the socket is read, although the response has arrived.
    w.clock.advance(riakProbeMs)
    expect(w.pool.isDown).toBe(false)
    w.fake.made[0]!.answer()
    w.node = 'answers'
    await advance(w.clock, 100)
    expect(w.pool.isUp).toBe(true)
    expect(w.changes).toEqual(['up'])
  })

  test('stop fails in-flight requests, closes all connections and cancels all timers', async () => {
    const w = await started()
    await grown(w, 4)
    const one = request()
    w.pool.send(one)
    w.pool.stop()
    w.pool.stop()
    expect(one.events).toEqual(['broken the client was stopped'])
    expect(w.fake.alive()).toEqual([])
    expect(w.clock.pending).toBe(0)
  })
})
