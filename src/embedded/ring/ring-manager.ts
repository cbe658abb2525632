/**
 * One node's copy of the cluster's ring: stores it, gossips it, and merges what other members send.
 *
 *     gossip ──▶ reconcile ──▶ claimant step ──▶ disk ──▶ gossip to the members
 *                                                  └───▶ listeners: requests, handoff
 *
 * A joining node serves requests from its own ring, and shows the cluster's ring in `riak-admin`. It switches when the
 * join is committed, or keeps its own ring if the join is cleared.
 *
 * Invariants: changes are serialised, and written to disk before they are gossiped. Rings from other clusters are
 * ignored. A member that was marked down adopts the other members' ring when it returns. If both sides of a partition
 * marked each other down, the larger side wins. A removed member starts a new single-node ring. See also `claimant.ts`,
 * `staged-changes.ts` and `handoff/`.
 *
 * Source: basho/riak_core src/riak_core_ring_manager.erl, riak_core_gossip.erl, riak_core.erl
 * (`standard_join/4`, `down/1`).
 */

import { isDeepStrictEqual } from 'node:util'
import { Listeners, sleep } from '../../common/concurrency/async.ts'
import type { NetworkAddress, Timer } from '../../common/ports.ts'
import {
  joiningRecord,
  loadNodeState,
  createSingleNodeRing,
  ringRecord,
  type NodeState,
} from './node-state.ts'
import { StagedChanges, type ClaimantResponse, type ClaimantRequest } from './staged-changes.ts'
import { advanceRing } from './claimant.ts'
import { ClusterMetadata } from './cluster-metadata.ts'
import { callTimeoutMs, convergeMsMax } from './cluster-timers.ts'
import {
  ClaimantUnreachableError,
  type MarkDownResult,
  type JoinResult,
  type JoinRequest,
  type RingManagerOptions,
  gossipKindFor,
  serveSurveys,
  surveyRing,
  type RingSurvey,
  type GossipKind,
  gossipService,
  claimantService,
  joinService,
} from './membership.ts'
import {
  recordRingChange,
  awaitedMembers,
  isReady,
  ringMembers,
  mergeMembers,
  isLargerSide,
  reconcile,
  rejoinRing,
  getMemberStatus,
  toRing,
  withMember,
  type RingState,
  type Transfer,
} from './ring-state.ts'
import type { Ring } from './ring.ts'
import { decodeRing, encodeRing } from './ring-codec.ts'

const pollMs = 20
const ignoreError = (): undefined => undefined

/** @throws OperationError as `loadNodeState` does. */
export async function openRingManager(options: RingManagerOptions): Promise<RingManager> {
  const { name, disk, random, ringSize, cluster } = options
  const address = cluster?.peers.address ?? { host: '127.0.0.1', port: 0 }
  const isAlone = cluster?.isAlone === true
  const state = await loadNodeState(disk, random, { name, address, ringSize, isAlone })
  const metadata = new ClusterMetadata(disk, random, name)
  await metadata.load()
  const manager = new RingManager(options, state, metadata)
  await manager.start()
  return manager
}

export class RingManager {
  /** Bucket types and properties: the same on every member. */
  readonly metadata: ClusterMetadata
  readonly self: string
  readonly #options: RingManagerOptions
  readonly #staged: StagedChanges
  readonly #listeners = new Listeners()
  /** Its listener is called after every change of `ring` or `state`. */
  readonly onChange: Listeners['add'] = this.#listeners.add
  #local: RingState
  #joining: RingState | undefined
  /** `#local` in the form that requests use. */
  #ring: Ring
  #tail: Promise<unknown> = Promise.resolve()
  readonly #timers = new Map<string, Timer>()
  #isStopped = false
  /** Completed transfers, batched into one ring change. */
  readonly #transferred = new Set<number>()
  /** The recipients of the gossip scheduled for the end of this event loop turn. */
  #gossipTo: 'claimant' | 'all' | undefined
  #isDrained: () => boolean = () => true
  /** Discovered member addresses, which override those in the ring. */
  readonly #addressOverrides = new Map<string, NetworkAddress>()

  constructor(options: RingManagerOptions, state: NodeState, metadata: ClusterMetadata) {
    this.#options = options
    this.self = options.name
    this.metadata = metadata
    this.#local = state.ring
    this.#joining = state.joining
    this.#ring = toRing(state.ring)
    this.#staged = new StagedChanges({
      self: this.self,
      chooseClaim: options.cluster?.chooseClaim,
      ring: () => this.#local,
      converged: () => this.#until(() => this.#isConverged()),
      change: (next) => this.#change(next),
    })
  }

  async start(): Promise<void> {
    if (this.#options.cluster === undefined) return
    const { peers, timers } = this.#options.cluster
    peers.handle(gossipService, (from, { kind, ring }) => {
      void this.#enqueue(() => this.#onGossip(from, kind, decodeRing(ring)))
    })
    serveSurveys(peers, () => this.state())
    peers.handle(joinService, (_from, request) => this.#admit(request))
    peers.handle(claimantService, (_from, request) => this.#staged.handle(request))
    peers.onChange((node, isUp) => {
      if (isUp) this.#sendRing(node)
      else this.#syncPeers()
    })
    this.metadata.share({ peers, others: () => this.#others() })
    await this.#change((ring) => {
      const { host, port } = peers.address
      const known = ring.members.get(this.self)?.address
      if (known?.host === host && known.port === port) return ring
      const moved = withMember(ring, this.self, this.self, { address: { host, port } })
      return recordRingChange(moved, this.self)
    })
    this.#syncPeers()
    this.#every('gossip', timers.gossipMs, () => this.#gossip())
    this.#every('duties', timers.claimantTickMs, () => {
      void this.#change((ring) => this.#withExit(ring))
    })
  }

  /** Returns the current ownership. The object is replaced on every change. */
  ring(): Ring {
    return this.#ring
  }

  /** For the console: the ring of this node's cluster, or of the one that it has asked to join. */
  state(): RingState {
    return this.#joining ?? this.#local
  }

  /** Polls all members for reachability and agreement on ownership. */
  survey(): Promise<RingSurvey> {
    return surveyRing(this.state(), this.self, this.#options.cluster?.peers)
  }

  /** Partitions that this node has to hand over; each is listed until the ring names its new owner. */
  transfers(): readonly { readonly partition: number; readonly to: string }[] {
    return this.#local.transfers.filter(({ from }) => from === this.self)
  }

  /** Whether this node will own a partition that it does not own yet. */
  isIncomingPartition(partition: number): boolean {
    return this.#local.transfers.some(
      (transfer) => transfer.partition === partition && transfer.to === this.self,
    )
  }

  /** Marks a transfer as complete, so that the claimant can change the owner. */
  transferred(partition: number): void {
    this.#transferred.add(partition)
    if (this.#transferred.size > 1) return
    this.#options.clock.afterTurn(() => {
      void this.#change((ring) => {
        const isNewlyDone = ({ partition, from, isComplete }: Transfer): boolean =>
          from === this.self && !isComplete && this.#transferred.has(partition)
        const hasChanges = ring.transfers.some(isNewlyDone)
        const transfers = ring.transfers.map((transfer) =>
          isNewlyDone(transfer) ? { ...transfer, isComplete: true } : transfer,
        )
        this.#transferred.clear()
        return hasChanges ? recordRingChange({ ...ring, transfers }, this.self) : ring
      })
    })
  }

  /** Delays a leaving node's exit until `isDrained` returns true. By default there is no delay. */
  leaveWhen(isDrained: () => boolean): void {
    this.#isDrained = isDrained
  }

  /** Stages a join to the cluster of `target`, a node name or address. */
  async join(target: string | NetworkAddress): Promise<JoinResult> {
    const { cluster } = this.#options
    if (target === this.self) return 'self-join'
    if (ringMembers(this.state()).length > 1) return 'not-single-node'
    const address = typeof target === 'string' ? await cluster?.directory?.(target) : target
    if (cluster === undefined || address === undefined) return 'not-reachable'
    const { peers } = cluster
    const request = { node: this.self, address: peers.address, ringSize: this.#local.owners.length }
    const reply = await peers
      .callAt(address, joinService, request, callTimeoutMs)
      .catch(ignoreError)
    if (reply === undefined) return 'not-reachable'
    const { node, handle: ring } = reply
    if (ring === undefined) return 'different-ring-sizes'
    if (node === this.self) return 'self-join'
    await this.#enqueue(() => this.#onJoiningRing(ring))
    // A subsequent plan request goes to the claimant, so wait for a link to it.
    await this.#until(() => cluster.peers.isUp(this.state().claimant))
    return 'done'
  }

  /** Marks a stopped member as down, so that the others can change the ring without it. */
  async down(node: string): Promise<MarkDownResult> {
    if (this.#isUp(node)) return 'is-up'
    if (getMemberStatus(this.#local, node) === 'invalid') return 'not-member'
    if (ringMembers(this.#local).length === 1) return 'only-member'
    await this.#change((ring) =>
      recordRingChange(withMember(ring, this.self, node, { status: 'down' }), this.self),
    )
    return 'done'
  }

  /**
   * Routes a stage, plan, commit or clear request to the claimant.
   * @throws ClaimantUnreachableError
   */
  async callClaimant(request: ClaimantRequest): Promise<ClaimantResponse> {
    const { claimant } = this.state()
    if (claimant === this.self) return this.#staged.handle(request)
    const { peers } = this.#options.cluster ?? {}
    const response = await peers
      ?.call(claimant, claimantService, request, callTimeoutMs)
      .catch(ignoreError)
    if (response === undefined) throw new ClaimantUnreachableError(`${claimant} is unreachable`)
    return response
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    for (const timer of this.#timers.values()) timer.cancel()
    await this.#tail
  }

  #isUp(node: string): boolean {
    return node === this.self || this.#options.cluster?.peers.isUp(node) === true
  }

  #others(): readonly string[] {
    return ringMembers(this.#local).filter((name) => name !== this.self)
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const run = this.#tail.then(async () => {
      if (!this.#isStopped) await work()
    })
    this.#tail = run.catch((error: unknown) => {
      this.#options.log.write('error', 'ring update failed', { error })
    })
    return run
  }

  /** Applies a change to the local ring, followed by any claimant step. */
  #change(next: (ring: RingState) => RingState): Promise<void> {
    return this.#enqueue(async () => {
      const changed = advanceRing(next(this.#local), this.self, this.#options.cluster?.chooseClaim)
      if (changed !== this.#local) await this.#installRing(changed, 'all')
    })
  }

  async #installRing(ring: RingState, gossipTo: 'claimant' | 'all'): Promise<void> {
    const before = this.#local
    if (gossipTo === 'all') await this.#options.disk.write([ringRecord(ring)], { sync: false })
    this.#local = ring
    const sameOwners = isDeepStrictEqual(ring.owners, before.owners)
    const sameMembers =
      ring.claimant === before.claimant && isDeepStrictEqual(ringMembers(ring), ringMembers(before))
    if (!sameOwners || !sameMembers) this.#ring = toRing(ring)
    if (before.claimant === this.self && ring.claimant !== this.self) this.#staged.reset()
    if (gossipTo === 'all') this.#syncPeers()
    // The claimant is the first to learn that all members have seen the ring, and broadcasts that.
    const isNewlyReady = ring.claimant === this.self && isReady(ring) && !isReady(before)
    this.#scheduleGossip(isNewlyReady ? 'all' : gossipTo)
    this.#listeners.emit()
  }

  /** A leaving member marks itself as exiting, once it holds no more data. */
  #withExit(ring: RingState): RingState {
    const isBusy = ring.transfers.some(({ from, to }) => from === this.self || to === this.self)
    const isLeaving = getMemberStatus(ring, this.self) === 'leaving'
    if (!isLeaving || isBusy || ring.owners.includes(this.self) || !this.#isDrained()) return ring
    return recordRingChange(
      withMember(ring, this.self, this.self, { status: 'exiting' }),
      this.self,
    )
  }

  #every(name: string, ms: number, task: () => void): void {
    const timer = this.#options.clock.after(ms, () => {
      if (this.#isStopped) return
      task()
      this.#every(name, ms, task)
    })
    this.#timers.set(name, timer)
  }

  /** Connects to all members, including removed ones that have not been notified that they were removed. */
  #syncPeers(): void {
    const { cluster } = this.#options
    if (cluster === undefined) return
    const known = [...this.#local.members, ...(this.#joining?.members ?? [])]
    const wanted = known.filter(
      ([name, { status }]) => status !== 'invalid' || cluster.peers.isUp(name),
    )
    cluster.peers.setMembers(
      new Map(
        wanted.map(([name, { address }]) => [name, this.#addressOverrides.get(name) ?? address]),
      ),
    )
  }

  /** Sends the ring to all members; or only to the claimant, to say that this node has seen it. */
  #scheduleGossip(gossipTo: 'claimant' | 'all'): void {
    const isScheduled = this.#gossipTo !== undefined
    if (this.#gossipTo !== 'all') this.#gossipTo = gossipTo
    if (isScheduled || this.#options.cluster === undefined) return
    this.#options.clock.afterTurn(() => {
      const to = this.#gossipTo === 'all' ? [...this.#local.members.keys()] : [this.#local.claimant]
      this.#gossipTo = undefined
      for (const name of to) this.#sendRing(name)
    })
  }

  #sendRing(node: string): void {
    const { cluster } = this.#options
    if (cluster === undefined || node === this.self || this.#isStopped) return
    const ring = this.#joining?.members.has(node) === true ? this.#joining : this.#local
    if (!ring.members.has(node)) return
    const kind = gossipKindFor(getMemberStatus(ring, node))
    cluster.peers.send(node, gossipService, { kind, ring: encodeRing(ring) })
  }

  #gossip(): void {
    void this.#discoverAddresses()
    const reachable = ringMembers(this.state()).filter(
      (name) => name !== this.self && this.#isUp(name),
    )
    const node = reachable[this.#options.random.uint32() % reachable.length]
    if (node === undefined) return
    this.#sendRing(node)
    void this.metadata.exchange(node)
  }

  /** After a restart a member may listen on another port, and not know where this node is. */
  async #discoverAddresses(): Promise<void> {
    const { cluster } = this.#options
    const unreachable = this.#others().filter((name) => cluster?.peers.isUp(name) === false)
    for (const name of unreachable) {
      const address = await cluster?.directory?.(name).catch(ignoreError)
      if (address !== undefined) this.#addressOverrides.set(name, address)
    }
    if (unreachable.length > 0) this.#syncPeers()
  }

  async #onGossip(from: string, kind: GossipKind, ring: RingState | undefined): Promise<void> {
    if (ring === undefined) {
      this.#options.log.write('warn', 'ignored gossip containing an invalid ring', { from })
      return
    }

    if (ring.cluster === this.#joining?.cluster) return this.#onJoiningRing(ring)
    if (ring.cluster !== this.#local.cluster) return this.#onForeignRing(from, ring)
    if (kind === 'removed') return this.#onRemoved(from, ring)
    if (kind === 'down') return this.#onMarkedDown(from, ring)
    const status = mergeMembers(this.#local, ring).get(from)?.status ?? 'invalid'
    if (gossipKindFor(status) !== 'ring') {
      const response = { kind: gossipKindFor(status), ring: encodeRing(this.#local) }
      this.#options.cluster?.peers.send(from, gossipService, response)
      return
    }
    const { state, change } = reconcile(this.#local, ring, this.self)
    if (change === 'none') return
    const isDown = getMemberStatus(state, this.self) === 'down'
    const rejoined = isDown ? rejoinRing(state, this.#local, this.self) : state
    const next = advanceRing(rejoined, this.self, this.#options.cluster?.chooseClaim)
    await this.#installRing(next, change === 'seen' && next === state ? 'claimant' : 'all')
  }

  /** Rejoins another cluster if it lists this node as an owner and this node's disk is new. */
  async #onForeignRing(from: string, ring: RingState): Promise<void> {
    const isBlank = this.#local.clock.size === 1 && this.#local.clock.get(this.self) === 1
    const status = getMemberStatus(ring, this.self)
    if (isBlank && status !== 'invalid' && ring.owners.includes(this.self)) {
      const { log } = this.#options
      log.write('info', 'node rejoined its cluster', { from })
      await this.#installRing(rejoinRing(ring, this.#local, this.self), 'all')
      return
    }
    this.#options.log.write('debug', 'ignored a ring from another cluster', { from })
  }

  /** Rejoins after being marked down. If both sides marked each other down, the larger side's ring wins. */
  async #onMarkedDown(from: string, ring: RingState): Promise<void> {
    if (getMemberStatus(ring, this.self) !== 'down') return
    if (
      gossipKindFor(getMemberStatus(this.#local, from)) !== 'ring' &&
      isLargerSide(this.#local, ring)
    )
      return
    await this.#installRing(rejoinRing(ring, this.#local, this.self), 'all')
  }

  async #onRemoved(from: string, ring: RingState): Promise<void> {
    // The sender may not have seen yet that this node has joined again.
    if (mergeMembers(this.#local, ring).get(this.self)?.status !== 'invalid') return
    if (
      gossipKindFor(getMemberStatus(this.#local, from)) !== 'ring' &&
      isLargerSide(this.#local, ring)
    )
      return
    const { disk, random, cluster, log } = this.#options
    const address = cluster?.peers.address ?? { host: '127.0.0.1', port: 0 }
    const blank = createSingleNodeRing(
      random,
      { name: this.self, address },
      this.#local.owners.length,
    )
    // An unchanged ring would be replaced by gossip from another removed member that does not know of the removal yet.
    const fresh = recordRingChange(blank, this.self)
    log.write('info', 'node was removed from the cluster', { from })
    await disk.write([ringRecord(fresh)], { sync: true })
    await this.#installRing(fresh, 'all')
    cluster?.onRemoved?.()
  }

  /** Stores the ring of the cluster that this node asked to join, until it becomes a member. */
  async #onJoiningRing(ring: RingState): Promise<void> {
    const before = this.#joining
    const latest = before === undefined ? ring : reconcile(before, ring, this.self).state
    // Not from `ring`: if this node was a member before, a sender that has missed the new join lists it as removed.
    const status = getMemberStatus(latest, this.self)
    if (latest === before && status === 'joining') return
    this.#joining = status === 'joining' ? latest : undefined
    const isJoined = status !== 'joining' && status !== 'invalid'
    const joined = isJoined ? recordRingChange(latest, this.self) : undefined
    // Write both records atomically, or a crash could leave the node in neither cluster.
    const records = joined === undefined ? [] : [ringRecord(joined)]
    await this.#options.disk.write([joiningRecord(this.#joining), ...records], { sync: true })
    if (joined !== undefined) {
      await this.#installRing(joined, 'all')
      for (const node of this.#others()) void this.metadata.exchange(node)
      return
    }
    this.#syncPeers()
    this.#listeners.emit()
  }

  /** Handles a join request. */
  async #admit(request: JoinRequest): Promise<RingState | undefined> {
    const { cluster } = this.#options

    if (this.#joining !== undefined && cluster !== undefined) {
      return cluster.peers.call(this.#joining.claimant, joinService, request, callTimeoutMs)
    }
    if (request.ringSize !== this.#local.owners.length) return undefined
    await this.#change((ring) => {
      const status = ring.owners.includes(request.node) ? 'valid' : 'joining'
      const { address } = request
      return recordRingChange(
        withMember(ring, this.self, request.node, { status, address }),
        this.self,
      )
    })
    return this.#local
  }

  #isConverged(): boolean {
    return isReady(this.#local) && awaitedMembers(this.#local).every((name) => this.#isUp(name))
  }

  /** @returns false on timeout. */
  async #until(condition: () => boolean): Promise<boolean> {
    const { clock } = this.#options
    const deadlineMs = clock.monotonicMs() + convergeMsMax
    while (!condition()) {
      if (this.#isStopped || clock.monotonicMs() >= deadlineMs) return false
      await sleep(clock, pollMs)
    }
    return true
  }
}
