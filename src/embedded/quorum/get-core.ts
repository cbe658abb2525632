/**
 * Read quorum logic: counts vnode replies and decides when to respond, with which object, and whether to read-repair or
 * reap afterwards.
 *
 * It does no I/O. `get-fsm.ts` handles messages and timeouts, and `objects/riak-object.ts` does the merging.
 *
 * Invariant: later replies never change an outcome that is no longer `pending`.
 *
 * Source: basho/riak_kv src/riak_kv_get_core.erl.
 */

import { dominates } from '../objects/vclock.ts'
import { countPrimaries, countNodes, type PreflistEntry } from '../ring/preflist.ts'
import type { NodeGetResult } from '../objects/requests.ts'
import {
  hasSameValues,
  isDeleted,
  reconcile,
  type MergeRules,
  type RiakObject,
} from '../objects/riak-object.ts'
import type { GetReply } from '../vnode/vnode-transport.ts'

/** The resolved requirements of one read, all as numbers. */
export interface ReadQuorum {
  readonly n: number
  readonly r: number
  readonly pr: number
  readonly nodeConfirms: number
  readonly basicQuorum: boolean
  readonly notFoundOk: boolean
  readonly rules: MergeRules
}

export interface VnodeReply {
  readonly from: PreflistEntry
  readonly reply: GetReply
}

export type ReadOutcome =
  | { readonly kind: 'pending' }
  | { readonly kind: 'result'; readonly result: NodeGetResult }
  /** Riak's printed term. */
  | { readonly kind: 'error'; readonly text: string }

export type FinalAction =
  | { readonly kind: 'none' }
  | {
      readonly kind: 'repair'
      readonly object: RiakObject
      readonly stale: readonly PreflistEntry[]
    }
  /** Every vnode holds the same tombstone. */
  | { readonly kind: 'reap'; readonly object: RiakObject }

interface Counts {
  /** Replies that count towards the quorum: objects, and `notfound` with `notfound_ok`. */
  readonly ok: number
  readonly primaryOk: number
  readonly nodes: number
  /** `notfound` replies that do not count. */
  readonly notFound: number
  readonly failed: number
}

function countReplies(quorum: ReadQuorum, replies: readonly VnodeReply[]): Counts {
  const failed = replies.filter(({ reply }) => reply.kind === 'failed').length
  const ok = replies
    .filter(
      ({ reply: { kind } }) => kind === 'object' || (kind === 'notfound' && quorum.notFoundOk),
    )
    .map(({ from }) => from)
  const notFound = replies.length - ok.length - failed
  return { ok: ok.length, primaryOk: countPrimaries(ok), nodes: countNodes(ok), notFound, failed }
}

function isMet(quorum: ReadQuorum, counts: Counts): boolean {
  if (counts.ok < quorum.r || counts.primaryOk < quorum.pr) return false
  return counts.nodes >= quorum.nodeConfirms
}

/** The number of unsuccessful replies after which the read stops waiting. */
export function failThreshold(quorum: ReadQuorum): number {
  const threshold = quorum.n - Math.max(quorum.r, quorum.pr) + 1
  const majority = Math.floor(quorum.n / 2) + 1
  return quorum.basicQuorum ? Math.min(threshold, majority) : threshold
}

function mergeReplies(replies: readonly VnodeReply[], rules: MergeRules): RiakObject | undefined {
  const objects: RiakObject[] = []
  for (const { reply } of replies) if (reply.kind === 'object') objects.push(reply.object)
  return objects.length === 0 ? undefined : reconcile(objects, rules)
}

function toResult(object: RiakObject | undefined): NodeGetResult {
  if (object === undefined) return { kind: 'notfound' }
  return { kind: isDeleted(object) ? 'deleted' : 'found', object }
}

/**
 * Evaluates the replies so far.
 * @param replies - non-empty, in arrival order, at most one per vnode.
 */
export function evaluateRead(quorum: ReadQuorum, replies: readonly VnodeReply[]): ReadOutcome {
  const counts = countReplies(quorum, replies)
  if (isMet(quorum, counts)) {
    return { kind: 'result', result: toResult(mergeReplies(replies, quorum.rules)) }
  }
  const cannotSucceed = counts.notFound + counts.failed >= failThreshold(quorum)
  if (!cannotSucceed && replies.length < quorum.n) return { kind: 'pending' }
  return unmetQuorumOutcome(quorum, counts, replies)
}

function unmetQuorumOutcome(
  quorum: ReadQuorum,
  counts: Counts,
  replies: readonly VnodeReply[],
): ReadOutcome {
  if (replies.some(({ reply }) => reply.kind === 'failed' && reply.reason === 'overload')) {
    return { kind: 'error', text: 'overload' }
  }
  const merged = mergeReplies(replies, quorum.rules)
  const isLive = merged !== undefined && !isDeleted(merged)
  // With no live value and no failure, the result is `notfound` whatever the quorum.
  if (!isLive && counts.failed === 0 && counts.notFound > 0) {
    return { kind: 'result', result: toResult(merged) }
  }
  if (counts.primaryOk < quorum.pr) {
    return { kind: 'error', text: `{pr_val_unsatisfied,${quorum.pr},${counts.primaryOk}}` }
  }
  if (counts.ok < quorum.r) {
    return { kind: 'error', text: `{r_val_unsatisfied,${quorum.r},${counts.ok}}` }
  }
  const { nodeConfirms } = quorum
  return { kind: 'error', text: `{insufficient_nodes,${counts.nodes},need,${nodeConfirms}}` }
}

function isStale(replica: RiakObject, merged: RiakObject): boolean {
  // Fast path: identical replicas are the same instance.
  if (replica === merged) return false
  // Clocks that were pruned differently can become equal over different siblings; Riak leaves those, too.
  return dominates(merged.vclock, replica.vclock) || !hasSameValues(merged, replica)
}

/** Decides what to do once all vnodes have replied or the request has timed out. */
export function finalAction(quorum: ReadQuorum, replies: readonly VnodeReply[]): FinalAction {
  const merged = mergeReplies(replies, quorum.rules)
  if (merged === undefined) return { kind: 'none' }
  const stale = replies.filter(({ reply }) => {
    if (reply.kind === 'notfound') return true
    return reply.kind === 'object' && isStale(reply.object, merged)
  })
  if (stale.length > 0) {
    return { kind: 'repair', object: merged, stale: stale.map(({ from }) => from) }
  }
  const primaries = replies.filter(({ reply, from }) => {
    return reply.kind === 'object' && from.role === 'primary'
  })
  const canReap = isDeleted(merged) && primaries.length === quorum.n
  return canReap ? { kind: 'reap', object: merged } : { kind: 'none' }
}
