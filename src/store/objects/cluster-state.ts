/**
 * Whether the cluster's "not found" can be believed: "settled".
 *
 * It cannot while a node is away, nor for 5 minutes after a node was lost or has returned: a returned node may be empty
 * and answer "not found", at any quorum, until hinted handoff has ended (up to 130 s on Riak 3.2.3).
 *
 * Four signs of trouble, the latest of which counts:
 *
 *     connections     a node of RIAK_NODES was lost, or has come back
 *     answers         a quorum was not met; for a moment also: a vnode did not answer
 *     the ring        a primary replica is away, also on a node that we do not connect to (`../ring/ring-monitor.ts`)
 *     other servers   the time of trouble that they stored, for servers that start later
 *
 * Invariant: not settled until the first look at the ring has ended.
 */

import { OperationError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock } from '../../kernel/ports.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'

/** `unknown`: the ring is watched, but the first look has not ended. */
type RingKnowledge = 'unwatched' | 'unknown' | 'known'

export class ClusterState {
  readonly #riak: RiakKv
  readonly #clock: Clock
  readonly #isSingleNode: boolean
  /** When the connections last changed at the start: only later changes are trouble. */
  readonly #firstChangeMs: number
  /** When trouble was last seen by this server, and by others; monotonic ms. */
  #seenMs: number | undefined
  #toldMs: number | undefined
  #doubtMs = -Infinity
  #hasIncompleteNodes = false
  #ring: RingKnowledge = 'unwatched'
  #isRingOfOne = false
  /** Other nodes owned partitions before: the one that is left may have lost them, or its disk. */
  #hasHadOthers = false
  #refresh: () => Promise<boolean> = () => Promise.resolve(true)

  /**
   * @param options.isSingleNode - the embedded store: its only node has every replica, so it is settled
   *   whenever it answers.
   */
  constructor(options: {
    readonly riak: RiakKv
    readonly clock: Clock
    readonly isSingleNode: boolean
  }) {
    this.#riak = options.riak
    this.#clock = options.clock
    this.#isSingleNode = options.isSingleNode
    this.#firstChangeMs = options.riak.health().changedAtMs
  }

  isSettled(): boolean {
    return !this.#isTroubled() && (this.#isSingleNode || !this.isInDoubt())
  }

  /** Whether all nodes are back, and may still hand over what was written while they were apart. */
  isHealing(): boolean {
    // While a node is away, each look at the ring notes trouble anew.
    return !this.isSettled() && (this.troubleAgeMs() ?? 0) > 2 * limits.ringLookMs
  }

  /** Whether the first vnode that answers may have an old value, so that pages should read a quorum. */
  mayReadOldValues(): boolean {
    return this.#hasIncompleteNodes || !this.isSettled()
  }

  /** Whether even a quorum may have old values. */
  shouldAskAll(): boolean {
    return this.#hasIncompleteNodes || this.#isTroubled()
  }

  #isTroubled(): boolean {
    if (this.#isNodeMissing()) return true
    if (this.#isSingleNode) return false
    if (this.#ring === 'unknown') return true
    if (this.#isRingOfOne) return false
    const age = this.troubleAgeMs()
    return age !== undefined && age < limits.unsettledMs
  }

  /** The ring shows whether a member is away. An address that does not answer may be of a node that has left it. */
  #isNodeMissing(): boolean {
    const { up, of } = this.#riak.health()
    return up < (this.#ring === 'known' ? 1 : of)
  }

  /** Whether a vnode did not answer a moment ago. */
  isInDoubt(): boolean {
    return this.#clock.monotonicMs() - this.#doubtMs < limits.doubtMs
  }

  /** How long ago this or another server saw trouble, ms; undefined: never, as far as is known. */
  troubleAgeMs(): number | undefined {
    const own = this.ownTroubleAgeMs()
    if (this.#toldMs === undefined) return own
    return Math.min(own ?? Infinity, this.#clock.monotonicMs() - this.#toldMs)
  }

  /** How long ago this server saw trouble, ms. */
  ownTroubleAgeMs(): number | undefined {
    const { changedAtMs } = this.#riak.health()
    if (this.#isNodeMissing()) return 0
    const changed = changedAtMs === this.#firstChangeMs ? [] : [changedAtMs]
    const seen = this.#seenMs === undefined ? [] : [this.#seenMs]
    const times = [...changed, ...seen]
    return times.length === 0 ? undefined : this.#clock.monotonicMs() - Math.max(...times)
  }

  /** Call it when a quorum was not met, or a node is away. */
  noteTrouble(): void {
    this.#seenMs = this.#clock.monotonicMs()
  }

  /**
   * Call it when a vnode did not answer: it may be slow, or cut off from the cluster. "Not found" is in doubt
   * for `doubtMs`; if the node stays away, the next look at the ring finds out.
   */
  noteDoubt(): void {
    this.#doubtMs = this.#clock.monotonicMs()
  }

  /** Call it with whether a node lacks data that it had stored (`../ring/disk-canaries.ts`). */
  noteIncompleteNodes(areThere: boolean): void {
    this.#hasIncompleteNodes = areThere
  }

  /** Call it when another server has seen trouble. */
  noteToldTrouble(ageMs: number): void {
    const atMs = this.#clock.monotonicMs() - ageMs
    this.#toldMs = Math.max(this.#toldMs ?? -Infinity, atMs)
  }

  /** Call it when the ring begins to be watched. @param refresh - looks at it; resolves to false if it could not. */
  watchedBy(refresh: () => Promise<boolean>): void {
    this.#ring = 'unknown'
    this.#refresh = refresh
  }

  /** Call it after each look at the ring. @param isRingOfOne - one node owns all partitions. */
  noteRing(isRingOfOne: boolean): void {
    this.#ring = 'known'
    this.#hasHadOthers ||= !isRingOfOne
    this.#isRingOfOne = isRingOfOne && !this.#hasHadOthers
  }

  /** @throws OperationError `BLOG_UNSETTLED` unless "not found" can be believed now. @param what - for the message. */
  async assertAbsent(what: string): Promise<void> {
    if (!this.isSettled() || !(await this.#refresh()) || !this.isSettled()) throw unsettled(what)
  }
}

export function unsettled(what: string): OperationError {
  return new OperationError(
    'BLOG_UNSETTLED',
    `${what} was not found, but may exist: nodes are away or have just returned`,
  )
}
