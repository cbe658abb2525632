/**
 * Write quorum logic: counts vnode replies and decides when to respond. It does no I/O; `put-fsm.ts` handles messages
 * and timeouts.
 *
 * Invariant: later events never change an outcome that is no longer `pending`. A write that misses its quorum is not
 * rolled back.
 *
 * Source: basho/riak_kv src/riak_kv_put_core.erl `enough/1`, `response/1`.
 */

import { countPrimaries, countNodes, type PreflistEntry } from '../ring/preflist.ts'
import type { PutEvent } from '../vnode/vnode-transport.ts'

/** The resolved requirements of one write, all as numbers; dw ≥ 1. */
export interface WriteQuorum {
  readonly n: number
  readonly w: number
  readonly dw: number
  readonly pw: number
  readonly nodeConfirms: number
}

export interface VnodeEvent {
  readonly from: PreflistEntry
  readonly event: PutEvent
}

export type WriteOutcome =
  | { readonly kind: 'pending' }
  | { readonly kind: 'met' }
  /** Riak's printed term. */
  | { readonly kind: 'error'; readonly text: string }

/** @param events - in order of arrival; at most one `received` and one final event for each vnode. */
export function evaluateWrite(quorum: WriteQuorum, events: readonly VnodeEvent[]): WriteOutcome {
  const { n, w, dw, pw, nodeConfirms } = quorum
  const vnodesThat = (kind: PutEvent['kind']): PreflistEntry[] =>
    events.filter(({ event }) => event.kind === kind).map(({ from }) => from)
  const holders = vnodesThat('stored')
  const stored = holders.length
  const primaries = countPrimaries(holders)
  const nodes = countNodes(holders)
  const received = vnodesThat('received').length
  const failed = vnodesThat('failed').length
  const isStored = stored >= dw && primaries >= pw && nodes >= nodeConfirms
  if (isStored && received >= w) return { kind: 'met' }
  const hasEnded = stored + failed >= n
  if (failed > n - pw || (hasEnded && primaries < pw)) {
    return unmetQuorumOutcome(events, `{pw_val_unsatisfied,${pw},${primaries}}`)
  }
  if (failed > n - nodeConfirms || (hasEnded && nodes < nodeConfirms)) {
    return unmetQuorumOutcome(events, `{node_confirms_val_unsatisfied,${nodeConfirms},${nodes}}`)
  }
  if (failed > n - dw) return unmetQuorumOutcome(events, `{dw_val_unsatisfied,${dw},${stored}}`)
  return { kind: 'pending' }
}

function unmetQuorumOutcome(events: readonly VnodeEvent[], text: string): WriteOutcome {
  const isOverload = events.some(
    ({ event }) => event.kind === 'failed' && event.reason === 'overload',
  )
  return { kind: 'error', text: isOverload ? 'overload' : text }
}
