/**
 * The nodes of a client: its seeds and, if it follows the ring, the other members.
 *
 *     new member ──▶ pool ──▶ ring guard ──▶ in use ──owns no partition──▶ unused ──▶ closed once it is idle
 *
 * An unused seed is never closed, because it may join again, or be the last way into the cluster.
 */

import { throwLater, waitAtMost } from '../../common/concurrency/async.ts'
import { limits } from '../../common/limits.ts'
import type { Log, Timer } from '../../common/ports.ts'
import type { NodeAddress } from '../addresses.ts'
import type { NodeHealth, RiakHealth } from '../riak-kv.ts'
import { assertEmbeddedIfRequired, toUnreachableError } from './node-failure.ts'
import { NodePool, type NodePoolOptions } from './node-pool.ts'
import { RingFollower, type FollowOptions } from './ring-follower.ts'
import { RingGuard } from './ring-guard.ts'
import type { ClusterRequirements } from './ring-report.ts'

/** The interval between reads of the whole ring. A leaving Riak node runs for two minutes after its last transfer. */
const ringReadMs = 15_000
/** How long to wait for new members: enough for a probe and a check of the ring guard to time out. */
const newMembersWaitMs = 5_000

export interface NodeListOptions extends Omit<NodePoolOptions, 'address' | 'onReady' | 'onChange'> {
  /** The seeds. */
  readonly addresses: readonly NodeAddress[]
  readonly log: Log
  /** If omitted, every responding seed is used. */
  readonly home?: ClusterRequirements | undefined
  readonly follow?: FollowOptions | undefined
}

interface NodeListCallbacks {
  /** A connection became free, or a node usable. */
  readonly onReady: () => void
  /** `inUse` or the state of a node in it has changed. */
  readonly onChange: () => void
}

export class NodeList {
  /** The nodes that get requests while they are up. */
  inUse: readonly NodePool[]
  up: number
  /** See `RiakKv.connectionChanges`. */
  readonly connectionChanges: Map<string, number> = new Map()
  readonly #options: NodeListOptions
  readonly #callbacks: NodeListCallbacks
  readonly #guard: RingGuard | undefined
  readonly #follower: RingFollower | undefined
  /** All pools, seeds first. */
  #pools: readonly NodePool[]
  #unused: readonly NodePool[] = []
  /** The first probes of new members. */
  readonly #firstProbes = new Set<Promise<void>>()
  /** The members that have never been up. */
  readonly #newMembers = new WeakSet<NodePool>()
  #changedAtMs: number
  #reading: Promise<void> | undefined
  #timer: Timer | undefined
  #isStopped = false

  constructor(options: NodeListOptions, callbacks: NodeListCallbacks) {
    this.#options = options
    this.#callbacks = callbacks
    const { addresses, clock, log, home, follow } = options
    const seeds = new Map(addresses.map((address) => [this.#createPool(address), address]))
    this.inUse = this.#pools = [...seeds.keys()]
    this.up = seeds.size
    this.#changedAtMs = clock.monotonicMs()
    this.#follower = follow && new RingFollower(seeds, { ...follow, clock, log })
    const isGuarded = home !== undefined && (seeds.size > 1 || follow !== undefined)
    this.#guard = isGuarded
      ? new RingGuard(clock, home, () => this.#pools, this.#follower)
      : undefined
  }

  /**
   * Resolves once each seed has been tried and, if none is in a ring, each remembered member.
   * @throws OperationError if no node responds.
   */
  async start(options: { readonly mayBeDown: boolean }): Promise<void> {
    const { follow } = this.#options
    if (follow !== undefined) await this.#follower?.recall()
    await Promise.all(this.#pools.map((pool) => pool.start()))
    if (!this.#pools.some((pool) => pool.isUp && pool.membershipCheck)) await this.#addMembers()
    if (follow !== undefined) this.#scheduleRead(follow.isServer ? 0 : limits.ringPollMs)
    if (this.up === 0 && !options.mayBeDown) throw toUnreachableError(this.#pools)
    assertEmbeddedIfRequired(this.#pools)
  }

  stop(): void {
    this.#isStopped = true
    this.#timer?.cancel()
    this.#guard?.stop()
    for (const pool of this.#pools) pool.stop()
  }

  health(): RiakHealth {
    const nodes = this.#pools.filter((pool) => !this.#unused.includes(pool)).map(describeHealth)
    const unusedSeeds = this.#unused.filter((pool) => pool.member === undefined).map(describeHealth)
    const counts = { up: this.up, of: this.inUse.length, changedAtMs: this.#changedAtMs }
    return { ...counts, nodes, ...(unusedSeeds.length > 0 && { unusedSeeds }) }
  }

  /** See `RiakKv.followRing`. */
  async followRing(): Promise<void> {
    if (this.#follower === undefined) return
    this.#reading ??= this.#readRing(this.#follower).finally(() => (this.#reading = undefined))
    await this.#reading
    await this.#addMembers()
  }

  async #readRing(follower: RingFollower): Promise<void> {
    // The first check of a single seed runs after its admission.
    await this.#guard?.waitForCheck()
    await follower.readRing(this.inUse)
    // A pool is closed one read after it became unused, so that its requests can finish.
    const idle = this.#unused.filter(
      (pool) => pool.member !== undefined && this.#isUnused(pool) && pool.count('in flight') === 0,
    )
    for (const pool of idle) pool.stop()
    this.#pools = this.#pools.filter((pool) => !idle.includes(pool))
  }

  #scheduleRead(delayMs: number): void {
    this.#timer = this.#options.clock.after(delayMs, () => {
      this.#scheduleRead(ringReadMs)
      this.followRing().catch(throwLater)
    })
  }

  async #addMembers(): Promise<void> {
    if (this.#isStopped || this.#follower === undefined) return
    for (const [member, address] of this.#follower.listUnseeded()) {
      if (this.#pools.some((pool) => pool.member === member)) continue
      const pool = this.#createPool(address, member)
      this.#pools = [...this.#pools, pool]
      this.#newMembers.add(pool)
      const probe = pool.start().then(() => void this.#firstProbes.delete(probe))
      this.#firstProbes.add(probe)
    }
    if (this.#select()) this.#callbacks.onChange()
    this.#callbacks.onReady()
    const probes = Promise.all(this.#firstProbes)
    await waitAtMost(this.#options.clock, newMembersWaitMs, probes, throwLater)
  }

  #createPool(address: NodeAddress, member?: string): NodePool {
    return new NodePool({
      ...this.#options,
      address,
      member,
      onReady: this.#callbacks.onReady,
      onChange: this.#poolChanged,
      examine: (pool) => (this.#guard === undefined ? pool.admit() : this.#guard.examine(pool)),
    })
  }

  #isUnused(pool: NodePool): boolean {
    return this.#follower?.isUnused(pool) === true
  }

  /**
   * Updates `inUse` and `up`. While no member is up, a node without partitions can still forward requests.
   * @returns whether `inUse` has changed.
   */
  #select(): boolean {
    const before = this.inUse
    const { unused = [], used = [] } = Object.groupBy(this.#pools, (pool) =>
      this.#isUnused(pool) ? 'unused' : 'used',
    )
    for (const { name: node } of unused.filter((pool) => !this.#unused.includes(pool)))
      this.#options.log.write('info', 'a Riak node is no longer used', {
        node,
        reason: 'it owns no partition, or has another address',
      })
    this.#unused = unused
    this.inUse = used.some((pool) => !pool.isDown) ? used : this.#pools
    this.up = this.inUse.filter((pool) => !pool.isDown).length
    return new Set(before).symmetricDifference(new Set(this.inUse)).size > 0
  }

  readonly #poolChanged = (pool: NodePool, reason: string): void => {
    const { clock, log } = this.#options
    const wasOutage = this.up === 0
    const hasListChanged = this.#select()
    const isUsed = !this.#unused.includes(pool)
    const node = pool.name
    const event = pool.isForeignNode ? 'a Riak node was excluded' : 'a Riak node is unreachable'
    if (pool.isDown) log.write(isUsed ? 'warn' : 'debug', event, { node, reason })
    else log.write('info', 'a Riak node is reachable', { node })
    // A change unsettles the cluster, which neither the attempts to use a new member nor losing an unused node may do.
    const isNewMember = this.#newMembers.has(pool)
    if (!pool.isDown) this.#newMembers.delete(pool)
    const isChange = (isUsed && !isNewMember) || wasOutage !== (this.up === 0)
    if (isChange) {
      this.#changedAtMs = clock.monotonicMs()
      const name = pool.membershipCheck?.node
      // The first connection is not a change.
      if (name !== undefined && (pool.isDown || this.connectionChanges.has(name)))
        this.connectionChanges.set(name, this.#changedAtMs)
    }
    if (isChange || hasListChanged) this.#callbacks.onChange()
  }
}

function describeHealth(pool: NodePool): NodeHealth {
  const { name: address, isDown, isForeignNode, member } = pool
  const reason = isDown ? pool.lastFailure.reason : ''
  const details = { ...(isForeignNode && { isForeignNode }), ...(member && { member }) }
  return { address, isDown, reason, ...details }
}
