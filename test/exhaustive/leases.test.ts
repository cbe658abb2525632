import assert from 'node:assert/strict'
import { beforeEach, describe, expect, test } from 'vitest'

import { catalogs } from '../../buckets/indexes/bucket.ts'
import { encodeLease, parseClaims, parseLease } from '../../buckets/indexes/coordination.ts'
import { ignoreStoreError, OperationError } from '../../src/common/errors.ts'
import { jobTable, type LeasedJobName } from '../../src/common/jobs/job-table.ts'
import { leaseValidityMs } from '../../src/common/jobs/lease-keeper.ts'
import { limits } from '../../src/common/limits.ts'
import type { Clock } from '../../src/common/ports.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { ClusterState } from '../../src/store/objects/cluster-state.ts'
import { Lease } from '../../src/store/objects/lease.ts'
import { Objects } from '../../src/store/objects/objects.ts'
import { rounds, variants } from '../support/rounds.ts'
import { connect, runOnFallbacks, type Connection, type Interceptor } from './harness/connection.ts'
import { checkInterleavings, type Bounds, type Race } from './harness/interleavings.ts'
import { Store } from './harness/store.ts'
import { World } from './harness/world.ts'

const takeoverMs = jobTable['send-webhook'].lease.takeoverMs!
const startMs = Date.parse('2026-03-10T12:00:00Z')
const createWorld = (): World => new World(new Store(), startMs)

/** A server with only a lease, which it counts as its own for as long as `LeaseKeeper` would. */
class Contender implements Connection {
  intercept: Interceptor
  isDegraded = false
  readonly cluster: ClusterState
  readonly objects: Objects
  readonly #clock: Clock
  readonly #lease: Lease
  readonly #validMs: number
  #heldUntilMs = -Infinity

  constructor(world: World, id: number, job: LeasedJobName = 'send-webhook', skewMs = 0) {
    this.intercept = (request) => {
      const response = request.runOn(world.store)
      // The worst case: the put of a claim returns no concurrent write, so only reading back reveals one.
      return request.kind === 'put' && request.needsPrimaries
        ? request.runOn(new Store())
        : response
    }
    const clock = (this.#clock = world.createClock(skewMs))
    const riak = connect(this, clock)
    const cluster = (this.cluster = new ClusterState({ riak, clock, isSingleNode: false }))
    const log = { write: () => undefined }
    const objects = (this.objects = new Objects({ riak, clock, cluster, log, site: 'blog' }))
    const rule = jobTable[job].lease
    this.#lease = new Lease({ ...rule, objects, clock, random: seededRandom(id), holder: `s${id}` })
    this.#validMs = leaseValidityMs(rule.takeoverMs)
  }

  isHolder(): boolean {
    return this.#clock.monotonicMs() < this.#heldUntilMs
  }

  async acquire(): Promise<void> {
    const untilMs = this.#clock.monotonicMs() + this.#validMs
    const isAcquired = await this.#lease.acquire().catch(ignoreStoreError)
    if (isAcquired === true) this.#heldUntilMs = untilMs
    if (isAcquired === false) assert.ok(!this.isHolder(), 'a held lease was stolen')
  }

  async release(): Promise<void> {
    this.#heldUntilMs = -Infinity
    await this.#lease.release().catch(ignoreStoreError)
  }

  async done(): Promise<void> {
    this.#heldUntilMs = -Infinity
    await this.#lease.done().catch(ignoreStoreError)
  }
}

interface Scenario {
  readonly name: string
  /** By default, one whose lease can be taken over before it expires. */
  readonly job?: LeasedJobName
  /** The first server acquired the lease this long ago, and the others saw that. By default the lease is free. */
  readonly ageMs?: number
  /** The race can outlast the winner's lease. */
  readonly mayLapse?: true
  /** What each server does. For the holder, `acquire` is a renewal. */
  readonly scripts: readonly (readonly ('acquire' | 'release' | 'done')[])[]
}

const acquire = ['acquire'] as const
const expired = { job: 'email-replies', ageMs: limits.leaseMs + 60_000 } as const
const scenarios: readonly Scenario[] = [
  { name: 'two servers acquire a free lease', scripts: [acquire, acquire] },
  { name: 'three servers acquire a free lease', scripts: [acquire, acquire, acquire] },
  {
    name: 'a server acquires and renews while another acquires',
    scripts: [['acquire', 'acquire'], acquire],
  },
  {
    name: 'a server acquires and releases while another acquires',
    scripts: [['acquire', 'release'], acquire],
  },
  {
    name: 'the holder renews just before a takeover',
    ageMs: takeoverMs - 100,
    scripts: [acquire, acquire],
  },
  { name: 'the holder renews during a takeover', ageMs: takeoverMs, scripts: [acquire, acquire] },
  {
    name: 'the holder releases during a takeover',
    ageMs: takeoverMs,
    scripts: [['release'], acquire],
  },
  {
    name: 'the holder releases while two servers acquire',
    ageMs: 0,
    scripts: [['release'], acquire, acquire],
  },
  {
    name: 'two servers take over from a crashed holder',
    ageMs: takeoverMs,
    scripts: [[], acquire, acquire],
  },
  { name: 'two servers acquire an expired lease', ...expired, scripts: [[], acquire, acquire] },
  {
    name: 'the holder renews an expired lease while another acquires',
    ...expired,
    scripts: [acquire, acquire],
  },
  {
    name: 'the holder completes after expiry while another acquires',
    ...expired,
    scripts: [['done'], acquire],
  },
]

/** @param skewMs - how far each server's clock is ahead of the previous server's. */
async function setUpRace(
  { job = 'send-webhook', ageMs, scripts, mayLapse }: Scenario,
  skewMs: number,
): Promise<Race> {
  const world = createWorld()
  const contenders = scripts.map((_script, n) => new Contender(world, n + 1, job, n * skewMs))
  const countHolders = (): number => contenders.filter((one) => one.isHolder()).length
  const checkStep = (): void => assert.ok(countHolders() <= 1, 'two servers hold the lease')
  const acquireInTurn = async (): Promise<void> => {
    for (const contender of contenders) await contender.acquire()
  }
  if (ageMs !== undefined) await world.step(acquireInTurn, ageMs)
  const actors = contenders.map((contender, n) => ({
    name: `server ${n + 1}`,
    server: contender,
    async run() {
      for (const action of scripts[n]!) await contender[action]()
    },
  }))
  async function checkEnd(): Promise<void> {
    if (!mayLapse && scripts.flat().every((action) => action === 'acquire'))
      assert.equal(countHolders(), 1, 'nobody won the lease')
    await world.step(acquireInTurn)
    assert.equal(countHolders(), 1, 'the next attempts must leave one holder')
    // A claim that a loser left behind would block this handover.
    const holder = contenders.find((one) => one.isHolder())!
    const successor = new Contender(world, 0, job)
    await world.step(() => holder.release().then(() => successor.acquire()))
    assert.ok(successor.isHolder(), 'a released lease cannot be acquired')
  }
  return {
    world,
    actors,
    isShared: ({ at }) => at.key === jobTable[job].lease.key,
    checkStep,
    checkEnd,
  }
}

describe.each(scenarios.map((one) => [one.name, one] as const))('%s', (_name, scenario) => {
  const isPair = scenario.scripts.filter((script) => script.length > 0).length === 2
  const preemptions = isPair ? rounds(1, 3) : rounds(0, 1)
  const conditions: readonly [string, Bounds][] = [
    ['in any order', { preemptions: isPair ? rounds(3, Infinity) : rounds(1, 3) }],
    ['if one request fails or loses its response', { preemptions, hasFault: true }],
    ['if requests stall for a second', { preemptions: rounds(0, preemptions), pauseMs: 1_000 }],
  ]
  test.each(conditions)('one server holds the lease %s', async (condition, bounds) => {
    for (const skewMs of variants(1, [-5_000, 0, 5_000])) {
      const title = `leases: ${scenario.name}, ${condition}, skew ${skewMs} ms`
      expect(
        await checkInterleavings(title, bounds, () => setUpRace(scenario, skewMs)),
      ).toBeGreaterThan(1)
    }
  })
})

test('at most one server holds the lease if requests stall until a takeover', async () => {
  const scenario = { name: 'a long stall', scripts: [acquire, [...acquire, ...acquire]] }
  const bounds = { preemptions: rounds(1, 4), pauseMs: takeoverMs }
  const count = await checkInterleavings(`leases: ${scenario.name}`, bounds, () =>
    setUpRace({ ...scenario, mayLapse: true }, -5_000),
  )
  expect(count).toBeGreaterThan(1)
})

describe('a lease', () => {
  const { key } = jobTable['send-webhook'].lease
  let world: World
  let first: Contender
  let second: Contender
  beforeEach(() => {
    world = createWorld()
    first = new Contender(world, 1)
    second = new Contender(world, 2)
  })
  const readStored = async () => (await first.objects.read(catalogs, key, 'edit'))?.value

  test('needs primaries only for the claim, and is renewed with two requests', async () => {
    await second.acquire().then(() => second.release())
    const requests: string[] = []
    first.intercept = ({ kind, needsPrimaries, runOn }) => {
      requests.push(needsPrimaries ? `primary ${kind}` : kind)
      return runOn(world.store)
    }
    await first.acquire()
    expect(requests.splice(0)).toEqual(['get', 'primary put', 'primary get', 'put'])
    await first.acquire()
    expect(requests).toEqual(['get', 'put'])
  })

  test('is acquired without a quorum of primaries, which does not count as a new failure', async () => {
    await second.acquire().then(() => second.release())
    first.intercept = (request) => runOnFallbacks(request, world.store)
    await first.acquire()
    expect([first.isHolder(), first.cluster.isSettled()]).toEqual([true, true])
  })

  test('stays free if a server cannot read its claim back', async () => {
    first.intercept = ({ kind, at, runOn }) => {
      if (kind === 'put' || world.store.get(at) === undefined) return runOn(world.store)
      throw new OperationError('BLOG_UNAVAILABLE', 'no node can be reached')
    }
    await first.acquire().then(() => second.acquire())
    expect([first.isHolder(), second.isHolder()]).toEqual([false, true])
  })

  test('honours and writes the entry that earlier releases use', async () => {
    const entry = { holder: 'old', expiresAtMs: startMs + limits.leaseMs, clock: startMs }
    await first.objects.mergeInto(catalogs, key, encodeLease(entry))
    await world.step(() => first.acquire(), takeoverMs)
    expect(first.isHolder()).toBe(false)
    await first.acquire()
    expect(parseLease(await readStored())).toMatchObject({
      holder: 's1',
      expiresAtMs: entry.expiresAtMs + takeoverMs,
    })
    await first.release()
    expect(parseLease(await readStored())).toMatchObject({ holder: 's1', expiresAtMs: 0 })
  })

  test('has one holder and one open claim after a partition heals', async () => {
    let side = new Store()
    second.intercept = (request) => runOnFallbacks(request, side)
    await world.step(() => first.acquire())
    await world.step(() => second.acquire())
    world.store.receive(side)
    side = world.store
    await second.acquire()
    await expect(first.acquire()).rejects.toThrow('stolen')
    const open = parseClaims(await readStored()).filter(({ expiresAtMs }) => expiresAtMs > 0)
    expect(open).toMatchObject([{ holder: 's2' }])
  })

  test('stores a bounded number of claims after many restarts and crashes', async () => {
    let stored = await readStored()
    for (let id = 0; id < rounds(50, 2_000); id++) {
      // A store slows down with every write to a key, so each restart gets a copy of the value.
      world = new World(new Store(), startMs + id * takeoverMs)
      const server = new Contender(world, id)
      if (stored) await server.objects.mergeInto(catalogs, key, stored)
      await world.step(() => server.acquire(), takeoverMs)
      await server.acquire()
      expect(server.isHolder()).toBe(true)
      if (id % 2 === 0) await server.release()
      stored = (await server.objects.read(catalogs, key, 'edit'))?.value
    }
    expect(parseClaims(stored)).toHaveLength(17)
  })
})
