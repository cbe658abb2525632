/**
 * What a server knows about the cluster's failures.
 *
 *     primaryQuorum   which responses prove something about one key (`replica-reader.ts`)
 *     isSteady        coverage queries reach only replicas that have missed nothing
 *     isSettled       in addition, no write can be on an unreachable node or awaiting handoff
 *
 * The cluster is unsettled while a node is down, and for 5 minutes after one fails or recovers. A recovered node may be
 * empty and return "not found" at any quorum until hinted handoff finishes (up to 130 s on Riak 3.2.3).
 *
 * The most recent of four failure signals counts:
 *
 *     connections     a node in RIAK_NODES disconnected or reconnected
 *     responses       a quorum was not met or, for a short time, a vnode timed out
 *     ring probes     a primary is down, even on a node we do not connect to (`../ring/ring-monitor.ts`)
 *     other servers   the failure time that they stored, for servers that start later
 *
 * Invariant: the cluster is unsettled until the first ring probe completes.
 */

import { OperationError, ProvisionalAbsenceError, StoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { Location } from '../../common/location.ts'
import type { Clock } from '../../common/ports.ts'
import type { Quorum, RiakKv } from '../../riak/riak-kv.ts'
import { NodeHistory } from './node-history.ts'

/** `unknown` means that monitoring has started but the first probe has not completed. */
type RingKnowledge = 'unwatched' | 'unknown' | 'known'

/** The checks that the ring monitor makes on demand. Each gives up after a short wait. */
export interface RingChecks {
  /** Probes the ring, unless a probe has started since this monotonic time. @returns false if it gave up. */
  probeSince(atMs: number): Promise<boolean>
  /** @returns undefined if it gave up. */
  findOwners(at: Location): Promise<KeyOwners | undefined>
}

export interface KeyOwners {
  /** The node of each primary replica. Empty if the cluster does not support preflists. */
  readonly owners: readonly string[]
  /** The number of nodes in the ring. */
  readonly nodeCount: number
}

const unwatched: RingChecks = {
  probeSince: () => Promise.resolve(true),
  findOwners: () => Promise.resolve({ owners: [], nodeCount: 0 }),
}

/** How long a node's failure can still cause errors, reconnections and reports after the last probe that saw it. */
const aftermathMs = 60_000

/** While all nodes respond, the last completed probe is never older than this. */
const probeAgeMsMax = limits.ringPollMs + limits.ringProbeMs

export class ClusterState {
  readonly #riak: RiakKv
  readonly #clock: Clock
  readonly isSingleNode: boolean
  readonly nodes: NodeHistory
  /** Time of the last connection change at startup. Only later changes count as failures. */
  readonly #firstChangeMs: number
  /** Monotonic times of the last failure seen by this server and by others. */
  #localFailureMs: number | undefined
  #remoteFailureMs: number | undefined
  #timedOutAtMs = -Infinity
  #quorumUnmetAtMs = -Infinity
  #incompleteNodes: readonly string[] = []
  #ring: RingKnowledge = 'unwatched'
  #isRingOfOne = false
  /** Whether the ring once had more nodes, in which case the remaining node may lack data. */
  #hasHadOthers = false
  #checks = unwatched

  /**
   * @param options.isSingleNode - true for the embedded store, whose only node holds every replica and is settled
   *   whenever it responds.
   */
  constructor(options: {
    readonly riak: RiakKv
    readonly clock: Clock
    readonly isSingleNode: boolean
  }) {
    this.#riak = options.riak
    this.#clock = options.clock
    this.isSingleNode = options.isSingleNode
    this.nodes = new NodeHistory(options.clock)
    this.#firstChangeMs = options.riak.health().changedAtMs
  }

  /** Whether a write can go to fallbacks only, without reaching the stored value. */
  mayUseFallbacks(): boolean {
    return !this.isSingleNode && !this.#isRingOfOne
  }

  isSettled(): boolean {
    return !this.#isDegraded() && (this.isSingleNode || !this.hasRecentTimeout())
  }

  /** Whether the cluster is settled, or would be but for one node that has been down for five minutes. */
  isSteady(): boolean {
    if (this.isSettled()) return true
    const isQuiet = !this.#isRecent(this.#timedOutAtMs) && !this.#hasUnexplainedFailure()
    return isQuiet && this.#incompleteNodes.length === 0 && this.nodes.isOneDownForLong()
  }

  /** Whether all nodes are back but handoff may still be in progress. */
  isHealing(): boolean {
    // While a node is down, every ring probe records a new failure.
    return !this.isSettled() && (this.failureAgeMs() ?? 0) > 2 * limits.ringPollMs
  }

  /** Whether the first vnode to respond may be stale, so that pages should read a quorum. */
  mayReadOldValues(): boolean {
    return this.#incompleteNodes.length > 0 || !this.isSettled()
  }

  /** Whether even a quorum may be stale. */
  shouldReadAllReplicas(): boolean {
    return this.#incompleteNodes.length > 0 || this.#isDegraded()
  }

  /** Whether all reachable replicas of a key may have missed a write. One failed node cannot cause that. */
  mayMissWrites(): boolean {
    if (!this.#isDegraded()) return false
    return this.#hasUnexplainedFailure() || this.nodes.listUntrusted().length > 1
  }

  #isDegraded(): boolean {
    if (this.#isNodeMissing()) return true
    if (this.isSingleNode) return false
    if (this.#ring === 'unknown') return true
    if (this.#isRingOfOne) return false
    const age = this.failureAgeMs()
    return age !== undefined && age < limits.unsettledMs
  }

  /**
   * Once the ring is known, one connection suffices: probes detect failed members, and a dead host may have left the
   * ring.
   */
  #isNodeMissing(): boolean {
    const { up, of } = this.#riak.health()
    return up < (this.#ring === 'known' ? 1 : of)
  }

  /** Whether a vnode timed out or a quorum was not met in the last few seconds. */
  hasRecentTimeout(): boolean {
    return this.#isRecent(Math.max(this.#timedOutAtMs, this.#quorumUnmetAtMs))
  }

  #isRecent(atMs: number): boolean {
    return this.#clock.monotonicMs() - atMs < limits.suspectAfterTimeoutMs
  }

  /** Time since any server saw a failure, or undefined if none is known. */
  failureAgeMs(): number | undefined {
    const localAgeMs = this.localFailureAgeMs()
    if (this.#remoteFailureMs === undefined) return localAgeMs
    return Math.min(localAgeMs ?? Infinity, this.#clock.monotonicMs() - this.#remoteFailureMs)
  }

  /** Time since this server saw a failure. */
  localFailureAgeMs(): number | undefined {
    const { changedAtMs } = this.#riak.health()
    if (this.#isNodeMissing()) return 0
    const changed = changedAtMs === this.#firstChangeMs ? [] : [changedAtMs]
    const seen = this.#localFailureMs === undefined ? [] : [this.#localFailureMs]
    const times = [...changed, ...seen]
    return times.length === 0 ? undefined : this.#clock.monotonicMs() - Math.max(...times)
  }

  /** Records what a failed request says about the cluster, if anything. */
  recordError(error: unknown): void {
    if (!(error instanceof StoreError)) return
    if (error.code === 'BLOG_TIMEOUT') this.recordTimeout()
    if (error.code !== 'BLOG_QUORUM_UNMET') return
    this.#quorumUnmetAtMs = this.#clock.monotonicMs()
    this.recordFailure()
  }

  /** Records an unmet quorum or an unreachable node. */
  recordFailure(): void {
    this.#localFailureMs = this.#clock.monotonicMs()
  }

  /**
   * Records that a vnode timed out because it is slow or partitioned. The cluster is briefly unsettled, and the next
   * ring probe detects a lasting failure.
   */
  recordTimeout(): void {
    this.#timedOutAtMs = this.#clock.monotonicMs()
  }

  /** Records which nodes have lost data (`../ring/disk-canaries.ts`). */
  setIncompleteNodes(nodes: readonly string[]): void {
    this.#incompleteNodes = nodes
  }

  /** Records a failure reported by another server. */
  recordRemoteFailure(ageMs: number): void {
    const atMs = this.#clock.monotonicMs() - ageMs
    this.#remoteFailureMs = Math.max(this.#remoteFailureMs ?? -Infinity, atMs)
  }

  attachMonitor(checks: RingChecks): void {
    this.#ring = 'unknown'
    this.#checks = checks
  }

  detachMonitor(): void {
    this.#checks = unwatched
  }

  /** Records a completed ring probe. @param isRingOfOne - one node owns all partitions. */
  recordProbe(isRingOfOne: boolean): void {
    this.#ring = 'known'
    this.#hasHadOthers ||= !isRingOfOne
    this.#isRingOfOne = isRingOfOne && !this.#hasHadOthers
  }

  /**
   * The `pr` with which an `r=all` read of the key includes a majority of its primaries, on distinct trusted nodes. Riak
   * does not say which primaries responded, so this requires all that are not known to be down.
   *
   * @returns undefined if no read can include them.
   */
  async primaryQuorum(at: Location): Promise<Quorum | undefined> {
    const isProbed = await this.#checks.probeSince(this.#probeNeededSinceMs())
    const found = isProbed ? await this.#checks.findOwners(at) : undefined
    if (found === undefined) return undefined
    const { owners, nodeCount } = found
    if (owners.length === 0 || this.#isRingOfOne) return this.#isDegraded() ? undefined : 'all'
    if (this.#hasUnexplainedFailure()) return undefined
    const up = owners.filter((node) => !this.nodes.isDown(node))
    const isAllUp = up.length === owners.length
    // If a node has lost data, the primary that is down may hold the only remaining replica.
    const trusted = up.filter(
      (node) => this.nodes.isTrusted(node) && (isAllUp || !this.#incompleteNodes.includes(node)),
    )
    const majority = Math.min(Math.floor(owners.length / 2) + 1, nodeCount)
    if (new Set(trusted).size < majority) return undefined
    return isAllUp ? 'all' : up.length
  }

  /**
   * Probes the whole ring. Call it before destroying, finally rejecting or skipping something because an object is missing.
   *
   * @param subject - names the missing object in the error.
   * @throws OperationError `BLOG_UNSETTLED`
   */
  async assertSettled(subject: string): Promise<void> {
    if (!(await this.verifySettled())) throw unsettled(subject)
  }

  /** Like `isSettled`, after a new probe of the whole ring. */
  verifySettled(): Promise<boolean> {
    return this.#verify(() => this.isSettled())
  }

  /** Like `assertSettled`, before reporting that a coverage query found nothing. */
  async assertSteady(subject: string): Promise<void> {
    if (!(await this.#verify(() => this.isSteady()))) throw unsettled(subject)
  }

  /** Call it after a lookup found an id absent. @throws ProvisionalAbsenceError; OperationError `BLOG_UNSETTLED` */
  assertAbsenceIsFinal(kind: string, id: string): void {
    if (!this.#isDegraded()) return
    throw this.isSteady() ? new ProvisionalAbsenceError(kind, id) : unsettled(`${kind} ${id}`)
  }

  /** Like `assertAbsenceIsFinal`, for an id that an index query or an unconfirmed read did not find. */
  async assertUnused(kind: string, id: string): Promise<void> {
    await this.assertSteady(`${kind} ${id}`)
    this.assertAbsenceIsFinal(kind, id)
  }

  async #verify(holds: () => boolean): Promise<boolean> {
    return holds() && (await this.#checks.probeSince(this.#clock.monotonicMs())) && holds()
  }

  /** An earlier probe may have missed a node that has since failed or returned. */
  #probeNeededSinceMs(): number {
    const { changedAtMs } = this.#riak.health()
    return Math.max(this.#clock.monotonicMs() - probeAgeMsMax, changedAtMs, this.#quorumUnmetAtMs)
  }

  /** Whether something failed that no probe has traced to a node, so that any node may lack data. */
  #hasUnexplainedFailure(): boolean {
    if (this.#isNodeMissing() || this.#ring !== 'known') return true
    const ageMs = this.failureAgeMs() ?? Infinity
    return ageMs < limits.unsettledMs && this.nodes.failureAgeMs() > ageMs + aftermathMs
  }
}

export function unsettled(subject: string): OperationError {
  return new OperationError(
    'BLOG_UNSETTLED',
    `${subject} was not found, but may exist: nodes are down or recovering`,
  )
}
