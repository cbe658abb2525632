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
import { Listeners, sleep } from '../../kernel/async.ts'
import type { Timer } from '../../kernel/ports.ts'
import {
  joiningRecord,
  loadNodeState,
  ringOfOne,
  ringRecord,
  type NodeState,
} from './node-state.ts'
import type { PeerAddress } from '../peers/peers.ts'
import { StagedChanges, type ClaimantAnswer, type ClaimantRequest } from './staged-changes.ts'
import { advanceRing } from './claimant.ts'
import { ClusterMetadata } from './cluster-metadata.ts'
import {
  ClaimantAwayError,
  type DownAnswer,
  type JoinAnswer,
  type JoinRequest,
  type RingManagerOptions,
  kindFor,
  answerSurveys,
  surveyRing,
  type RingSurvey,
  type GossipKind,
  gossipService,
  claimantService,
  joinService,
} from './membership.ts'
import {
  changedBy,
  awaitedMembers,
  isReady,
  membersOf,
  mergeMembers,
  isLargerSide,
  reconcile,
  rejoined,
  statusOf,
  withMember,
  type RingState,
  type Transfer,
} from './ring-state.ts'
import { makeRing, type Ring } from './ring.ts'
import { decodeRing, encodeRing } from './ring-codec.ts'

/** Timeout for peer calls made on behalf of an admin command. */
const askMsMax = 10_000
/** How long a plan waits until every member has seen the changes that were just staged. */
const convergeMsMax = 5_000
const lookMs = 20
const nothing = (): undefined => undefined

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
  #own: RingState
  #joining: RingState | undefined
  /** `#local` in the form that requests use. */
  #ring: Ring
  #tail: Promise<unknown> = Promise.resolve()
  readonly #timers = new Map<string, Timer>()
  #isStopped = false
  /** Completed transfers, batched into one ring change. */
  readonly #arrived = new Set<number>()
  /** The recipients of the gossip scheduled for the end of this event loop turn. */
  #gossipTo: 'claimant' | 'all' | undefined
  #isDrained: () => boolean = () => true
  /** Discovered member addresses, which override those in the ring. */
  readonly #elsewhere = new Map<string, PeerAddress>()

  constructor(options: RingManagerOptions, state: NodeState, metadata: ClusterMetadata) {
    this.#options = options
    this.self = options.name
    this.metadata = metadata
    this.#own = state.ring
    this.#joining = state.joining
    this.#ring = ringFor(state.ring)
    this.#staged = new StagedChanges({
      self: this.self,
      ring: () => this.#own,
      converged: () => this.#until(() => this.#isConverged()),
      change: (next) => this.#change(next),
    })
  }

  async start(): Promise<void> {
    const { cluster } = this.#options
    if (cluster === undefined) return
    const { peers, timers } = cluster
    peers.answer(gossipService, (from, { kind, ring }) => {
      void this.#inTurn(() => this.#heard(from, kind, decodeRing(ring)))
    })
    answerSurveys(peers, () => this.state())
    peers.answer(joinService, (_from, wish) => this.#admit(wish))
    peers.answer(claimantService, (_from, request) => this.#staged.answer(request))
    peers.onChange((node, isUp) => {
      if (isUp) this.#tell(node)
      else this.#knowMembers()
    })
    this.metadata.share({ peers, others: () => this.#others() })
    await this.#change((ring) => {
      const { host, port } = peers.address
      const known = ring.members.get(this.self)?.address
      if (known?.host === host && known.port === port) return ring
      const moved = withMember(ring, this.self, this.self, { address: { host, port } })
      return changedBy(moved, this.self)
    })
    this.#knowMembers()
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
    return this.#joining ?? this.#own
  }

  /** Polls all members for reachability and agreement on ownership. */
  survey(): Promise<RingSurvey> {
    return surveyRing(this.state(), this.self, this.#options.cluster?.peers)
  }

  /** Partitions that this node has to hand over; each is listed until the ring names its new owner. */
  transfers(): readonly { readonly partition: number; readonly to: string }[] {
    return this.#own.transfers.filter(({ from }) => from === this.self)
  }

  /** Whether this node will own a partition that it does not own yet. */
  isComing(partition: number): boolean {
    return this.#own.transfers.some(
      (transfer) => transfer.partition === partition && transfer.to === this.self,
    )
  }

  /** Marks a transfer as complete, so that the claimant can change the owner. */
  transferred(partition: number): void {
    this.#arrived.add(partition)
    if (this.#arrived.size > 1) return
    this.#options.clock.afterTurn(() => {
      void this.#change((ring) => {
        const isNews = ({ partition, from, isComplete }: Transfer): boolean =>
          from === this.self && !isComplete && this.#arrived.has(partition)
        const hasNews = ring.transfers.some(isNews)
        const transfers = ring.transfers.map((transfer) =>
          isNews(transfer) ? { ...transfer, isComplete: true } : transfer,
        )
        this.#arrived.clear()
        return hasNews ? changedBy({ ...ring, transfers }, this.self) : ring
      })
    })
  }

  /** Delays a leaving node's exit until `isDrained` returns true. By default there is no delay. */
  leaveWhen(isDrained: () => boolean): void {
    this.#isDrained = isDrained
  }

  /** Stages a join to the cluster of `target`, a node name or address. */
  async join(toward: string | PeerAddress): Promise<JoinAnswer> {
    const { cluster } = this.#options
    if (toward === this.self) return 'self-join'
    if (membersOf(this.state()).length > 1) return 'not-single-node'
    const address = typeof toward === 'string' ? await cluster?.directory?.(toward) : toward
    if (cluster === undefined || address === undefined) return 'not-reachable'
    const { peers } = cluster
    const wish = { node: this.self, address: peers.address, ringSize: this.#own.owners.length }
    const reply = await peers.callAt(address, joinService, wish, askMsMax).catch(nothing)
    if (reply === undefined) return 'not-reachable'
    const { node, answer: ring } = reply
    if (ring === undefined) return 'different-ring-sizes'
    if (node === this.self) return 'self-join'
    await this.#inTurn(() => this.#heardOfCluster(ring))
    // A subsequent plan request goes to the claimant, so wait for a link to it.
    await this.#until(() => cluster.peers.isUp(this.state().claimant))
    return 'done'
  }

  /** Marks a stopped member as down, so that the others can change the ring without it. */
  async down(node: string): Promise<DownAnswer> {
    if (this.#isUp(node)) return 'is-up'
    if (statusOf(this.#own, node) === 'invalid') return 'not-member'
    if (membersOf(this.#own).length === 1) return 'only-member'
    await this.#change((ring) =>
      changedBy(withMember(ring, this.self, node, { status: 'down' }), this.self),
    )
    return 'done'
  }

  /** Routes a stage, plan, commit or clear request to the claimant. @throws ClaimantUnreachableError */
  async ask(request: ClaimantRequest): Promise<ClaimantAnswer> {
    const { claimant } = this.state()
    if (claimant === this.self) return this.#staged.answer(request)
    const { peers } = this.#options.cluster ?? {}
    const answer = await peers?.call(claimant, claimantService, request, askMsMax).catch(nothing)
    if (answer === undefined) throw new ClaimantAwayError(`${claimant} is unreachable`)
    return answer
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
    return membersOf(this.#own).filter((name) => name !== this.self)
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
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
    return this.#inTurn(async () => {
      const changed = advanceRing(next(this.#own), this.self)
      if (changed !== this.#own) await this.#keep(changed, 'all')
    })
  }

  async #keep(ring: RingState, gossipTo: 'claimant' | 'all'): Promise<void> {
    const before = this.#own
    if (gossipTo === 'all') await this.#options.disk.write([ringRecord(ring)], { sync: false })
    this.#own = ring
    const isOwned = isDeepStrictEqual(ring.owners, before.owners)
    const isLed =
      ring.claimant === before.claimant && isDeepStrictEqual(membersOf(ring), membersOf(before))
    if (!isOwned || !isLed) this.#ring = ringFor(ring)
    if (before.claimant === this.self && ring.claimant !== this.self) this.#staged.reset()
    if (gossipTo === 'all') this.#knowMembers()
    // The claimant is the first to learn that all members have seen the ring, and broadcasts that.
    const isNewlyReady = ring.claimant === this.self && isReady(ring) && !isReady(before)
    this.#tellSoon(isNewlyReady ? 'all' : gossipTo)
    this.#listeners.tell()
  }

  /** A leaving member marks itself as exiting, once it holds no more data. */
  #withExit(ring: RingState): RingState {
    const isBusy = ring.transfers.some(({ from, to }) => from === this.self || to === this.self)
    const isLeaving = statusOf(ring, this.self) === 'leaving'
    if (!isLeaving || isBusy || ring.owners.includes(this.self) || !this.#isDrained()) return ring
    return changedBy(withMember(ring, this.self, this.self, { status: 'exiting' }), this.self)
  }

  #every(name: string, ms: number, task: () => void): void {
    const timer = this.#options.clock.after(ms, () => {
      if (this.#isStopped) return
      task()
      this.#every(name, ms, task)
    })
    this.#timers.set(name, timer)
  }

  /** Links to the members, and to removed ones until they know that they were removed. */
  #knowMembers(): void {
    const { cluster } = this.#options
    if (cluster === undefined) return
    const known = [...this.#own.members, ...(this.#joining?.members ?? [])]
    const wanted = known.filter(
      ([name, { status }]) => status !== 'invalid' || cluster.peers.isUp(name),
    )
    cluster.peers.setMembers(
      new Map(wanted.map(([name, { address }]) => [name, this.#elsewhere.get(name) ?? address])),
    )
  }

  /** Sends the ring to all members; or only to the claimant, to say that this node has seen it. */
  #tellSoon(gossipTo: 'claimant' | 'all'): void {
    const isAsked = this.#gossipTo !== undefined
    if (this.#gossipTo !== 'all') this.#gossipTo = gossipTo
    if (isAsked || this.#options.cluster === undefined) return
    this.#options.clock.afterTurn(() => {
      const to = this.#gossipTo === 'all' ? [...this.#own.members.keys()] : [this.#own.claimant]
      this.#gossipTo = undefined
      for (const name of to) this.#tell(name)
    })
  }

  #tell(node: string): void {
    const { cluster } = this.#options
    if (cluster === undefined || node === this.self || this.#isStopped) return
    const ring = this.#joining?.members.has(node) === true ? this.#joining : this.#own
    if (!ring.members.has(node)) return
    const kind = kindFor(statusOf(ring, node))
    cluster.peers.send(node, gossipService, { kind, ring: encodeRing(ring) })
  }

  #gossip(): void {
    void this.#lookForMissing()
    const near = membersOf(this.state()).filter((name) => name !== this.self && this.#isUp(name))
    const node = near[this.#options.random.uint32() % near.length]
    if (node === undefined) return
    this.#tell(node)
    void this.metadata.exchange(node)
  }

  /** After a restart a member may listen on another port, and not know where this node is. */
  async #lookForMissing(): Promise<void> {
    const { cluster } = this.#options
    const away = this.#others().filter((name) => cluster?.peers.isUp(name) === false)
    for (const name of away) {
      const address = await cluster?.directory?.(name).catch(nothing)
      if (address !== undefined) this.#elsewhere.set(name, address)
    }
    if (away.length > 0) this.#knowMembers()
  }

  async #heard(from: string, kind: GossipKind, ring: RingState | undefined): Promise<void> {
    if (ring === undefined) {
      this.#options.log.write('warn', 'ignored gossip containing an invalid ring', { from })
      return
    }

    if (ring.cluster === this.#joining?.cluster) return this.#heardOfCluster(ring)
    if (ring.cluster !== this.#own.cluster) return this.#heardOfOther(from, ring)
    if (kind === 'removed') return this.#removed(from, ring)
    if (kind === 'down') return this.#cameBack(from, ring)
    const status = mergeMembers(this.#own, ring).get(from)?.status ?? 'invalid'
    if (kindFor(status) !== 'ring') {
      const answer = { kind: kindFor(status), ring: encodeRing(this.#own) }
      this.#options.cluster?.peers.send(from, gossipService, answer)
      return
    }
    const { state, change } = reconcile(this.#own, ring, this.self)
    if (change === 'none') return
    const isDown = statusOf(state, this.self) === 'down'
    const next = advanceRing(isDown ? rejoined(state, this.#own, this.self) : state, this.self)
    await this.#keep(next, change === 'seen' && next === state ? 'claimant' : 'all')
  }

  /** Rejoins another cluster if it lists this node as an owner and this node's disk is new. */
  async #heardOfOther(from: string, ring: RingState): Promise<void> {
    const isBlank = this.#own.clock.size === 1 && this.#own.clock.get(this.self) === 1
    const status = statusOf(ring, this.self)
    if (isBlank && status !== 'invalid' && ring.owners.includes(this.self)) {
      const { log } = this.#options
      log.write('info', 'node rejoined its cluster', { from })
      await this.#keep(rejoined(ring, this.#own, this.self), 'all')
      return
    }
    this.#options.log.write('debug', 'ignored a ring from another cluster', { from })
  }

  /** Rejoins after being marked down. If both sides marked each other down, the larger side's ring wins. */
  async #cameBack(from: string, ring: RingState): Promise<void> {
    if (statusOf(ring, this.self) !== 'down') return
    if (kindFor(statusOf(this.#own, from)) !== 'ring' && isLargerSide(this.#own, ring)) return
    await this.#keep(rejoined(ring, this.#own, this.self), 'all')
  }

  async #removed(from: string, ring: RingState): Promise<void> {
    if (statusOf(ring, this.self) !== 'invalid') return
    if (kindFor(statusOf(this.#own, from)) !== 'ring' && isLargerSide(this.#own, ring)) return
    const { disk, random, cluster, log } = this.#options
    const address = cluster?.peers.address ?? { host: '127.0.0.1', port: 0 }
    const blank = ringOfOne(random, { name: this.self, address }, this.#own.owners.length)
    // An unchanged ring would be replaced by gossip from another removed member that does not know of the removal yet.
    const fresh = changedBy(blank, this.self)
    log.write('info', 'node was removed from the cluster', { from })
    await disk.write([ringRecord(fresh)], { sync: true })
    await this.#keep(fresh, 'all')
    cluster?.onRemoved?.()
  }

  /** Stores the ring of the cluster that this node asked to join, until it becomes a member. */
  async #heardOfCluster(ring: RingState): Promise<void> {
    const status = statusOf(ring, this.self)
    const before = this.#joining
    const isJoined = status !== 'joining' && status !== 'invalid'
    const isCleared = status === 'invalid'
    const latest = before === undefined ? ring : reconcile(before, ring, this.self).state
    if (latest === before && !isJoined && !isCleared) return
    this.#joining = isJoined || isCleared ? undefined : latest
    const joined = isJoined ? changedBy(ring, this.self) : undefined
    // Write both records atomically, or a crash could leave the node in neither cluster.
    const records = joined === undefined ? [] : [ringRecord(joined)]
    await this.#options.disk.write([joiningRecord(this.#joining), ...records], { sync: true })
    if (joined !== undefined) {
      await this.#keep(joined, 'all')
      for (const node of this.#others()) void this.metadata.exchange(node)
      return
    }
    this.#knowMembers()
    this.#listeners.tell()
  }

  /** Handles a join request. */
  async #admit(wish: JoinRequest): Promise<RingState | undefined> {
    const { cluster } = this.#options

    if (this.#joining !== undefined && cluster !== undefined) {
      return cluster.peers.call(this.#joining.claimant, joinService, wish, askMsMax)
    }
    if (wish.ringSize !== this.#own.owners.length) return undefined
    await this.#change((ring) => {
      const status = ring.owners.includes(wish.node) ? 'valid' : 'joining'
      const { address } = wish
      return changedBy(withMember(ring, this.self, wish.node, { status, address }), this.self)
    })
    return this.#own
  }

  #isConverged(): boolean {
    return isReady(this.#own) && awaitedMembers(this.#own).every((name) => this.#isUp(name))
  }

  /** @returns false on timeout. */
  async #until(holds: () => boolean): Promise<boolean> {
    const { clock } = this.#options
    const lastMs = clock.monotonicMs() + convergeMsMax
    while (!holds()) {
      if (this.#isStopped || clock.monotonicMs() >= lastMs) return false
      await sleep(clock, lookMs)
    }
    return true
  }
}

function ringFor(state: RingState): Ring {
  const members = membersOf(state, 'valid', 'leaving', 'exiting', 'down')
  const claimant = members.includes(state.claimant) ? state.claimant : (members[0] ?? '')
  return makeRing(state.owners, claimant, members)
}
