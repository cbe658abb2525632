/**
 * Tracks whether the cluster is "settled", meaning that its "not found" results are reliable.
 *
 * It is unsettled while a node is down, and for 5 minutes after one fails or recovers. A recovered node may be empty
 * and return "not found" at any quorum until hinted handoff finishes (up to 130 s on Riak 3.2.3).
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

import { OperationError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock } from '../../kernel/ports.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'

/** `unknown` means that monitoring has started but the first probe has not completed. */
type RingKnowledge = 'unwatched' | 'unknown' | 'known'

/** What a caller relies on when it trusts "not found". */
export type AbsenceEvidence =
  /** Any read or query. Every node must be up, so the whole ring is probed. */
  | 'ring'
  /** A `page` or `edit` read of the missing key, which confirms "not found" with the key's primaries. */
  | 'primaries'

/**
 * Probes the ring. If the last probe started at this monotonic time or later, it only compares one preflist with the
 * known owners. Resolves to false if that does not complete in time.
 */
type RingRefresh = (reuseSinceMs: number) => Promise<boolean>

/** While all nodes respond, the last completed probe is never older than this. */
const probeAgeMsMax = limits.ringPollMs + limits.ringProbeMs

export class ClusterState {
  readonly #riak: RiakKv
  readonly #clock: Clock
  readonly isSingleNode: boolean
  /** Time of the last connection change at startup. Only later changes count as failures. */
  readonly #firstChangeMs: number
  /** Monotonic times of the last failure seen by this server and by others. */
  #localFailureMs: number | undefined
  #remoteFailureMs: number | undefined
  #timedOutAtMs = -Infinity
  #hasIncompleteNodes = false
  #ring: RingKnowledge = 'unwatched'
  #isRingOfOne = false
  /** Whether the ring once had more nodes, in which case the remaining node may lack data. */
  #hasHadOthers = false
  #unconfirmedMissMs = -Infinity
  #refresh: RingRefresh = () => Promise.resolve(true)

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
    this.#firstChangeMs = options.riak.health().changedAtMs
  }

  /** Whether a write can go to fallbacks only, without reaching the stored value. */
  mayUseFallbacks(): boolean {
    return !this.isSingleNode && !this.#isRingOfOne
  }

  isSettled(): boolean {
    return !this.#isDegraded() && (this.isSingleNode || !this.hasRecentTimeout())
  }

  /** Whether all nodes are back but handoff may still be in progress. */
  isHealing(): boolean {
    // While a node is down, every ring probe records a new failure.
    return !this.isSettled() && (this.failureAgeMs() ?? 0) > 2 * limits.ringPollMs
  }

  /** Whether the first vnode to respond may be stale, so that pages should read a quorum. */
  mayReadOldValues(): boolean {
    return this.#hasIncompleteNodes || !this.isSettled()
  }

  /** Whether even a quorum may be stale. */
  shouldReadAllReplicas(): boolean {
    return this.#hasIncompleteNodes || this.#isDegraded()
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

  /** Whether a vnode timed out in the last few seconds. */
  hasRecentTimeout(): boolean {
    return this.#clock.monotonicMs() - this.#timedOutAtMs < limits.suspectAfterTimeoutMs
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

  /** Records an unmet quorum or an unreachable node. */
  recordFailure(): void {
    this.#localFailureMs = this.#clock.monotonicMs()
  }

  /**
   * Records that a vnode timed out because it is slow or partitioned. "Not found" is briefly unreliable, and the next
   * ring probe detects a lasting failure.
   */
  recordTimeout(): void {
    this.#timedOutAtMs = this.#clock.monotonicMs()
  }

  /** Records whether any node has lost data (`../ring/disk-canaries.ts`). */
  setIncompleteNodes(hasAny: boolean): void {
    this.#hasIncompleteNodes = hasAny
  }

  /** Records a failure reported by another server. */
  recordRemoteFailure(ageMs: number): void {
    const atMs = this.#clock.monotonicMs() - ageMs
    this.#remoteFailureMs = Math.max(this.#remoteFailureMs ?? -Infinity, atMs)
  }

  /** Records that a `page` or `edit` read returned "not found" without a response from each of the key's primaries. */
  recordUnconfirmedMiss(): void {
    this.#unconfirmedMissMs = this.#clock.monotonicMs()
  }

  attachMonitor(refresh: RingRefresh): void {
    this.#ring = 'unknown'
    this.#refresh = refresh
  }

  /** Records a completed ring probe. @param isRingOfOne - one node owns all partitions. */
  recordProbe(isRingOfOne: boolean): void {
    this.#ring = 'known'
    this.#hasHadOthers ||= !isRingOfOne
    this.#isRingOfOne = isRingOfOne && !this.#hasHadOthers
  }

  /**
   * See "When "not found" is reliable" in the store's README.
   *
   * @param subject - names the object in the error.
   * @throws OperationError `BLOG_UNSETTLED` if "not found" is unreliable.
   */
  async assertAbsent(subject: string, evidence: AbsenceEvidence = 'ring'): Promise<void> {
    const isReliable = this.isSettled() && (await this.#checkRing(evidence)) && this.isSettled()
    if (!isReliable) throw unsettled(subject)
  }

  #checkRing(evidence: AbsenceEvidence): Promise<boolean> {
    const nowMs = this.#clock.monotonicMs()
    return this.#refresh(
      evidence === 'ring' ? Infinity : Math.max(nowMs - probeAgeMsMax, this.#unconfirmedMissMs),
    )
  }
}

export function unsettled(subject: string): OperationError {
  return new OperationError(
    'BLOG_UNSETTLED',
    `${subject} was not found, but may exist: nodes are down or recovering`,
  )
}
