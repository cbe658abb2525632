/**
 * Verifies that a node was still a cluster member when it responded.
 *
 *     put + pipelined preflist request ──▶ stored ──▶ preflist has other nodes: accept
 *                                                └──▶ only this node: retry elsewhere
 *
 * A leaving node becomes a single-node cluster for about a second before it stops. It acknowledges every write and
 * finds nothing, and whatever it stores is lost. Polling cannot catch this reliably. But a node never rejoins without
 * an operator, so one that has peers after responding also had them before.
 *
 * Riak handles a connection's requests in order, so the check is pipelined with a write and costs no round trip. After
 * a read, it is sent only for "not found" and for list results. It cannot be pipelined with lists, because a request
 * during a stream closes the connection.
 *
 * Source: basho/riak_core src/riak_core_ring_manager.erl `refresh_my_ring`.
 */

import { type CallKind, type PreflistEntry, callKinds } from '../riak-kv.ts'
import type { Command, Exchange, ExchangeResult, PbRequest } from './connection.ts'

/** The request that checks whether a node still has peers. */
export interface MembershipCheck {
  /** The node's own name. */
  readonly node: string
  /** A reusable preflist request for a key that other nodes also own. */
  readonly preflistRequest: PbRequest<readonly PreflistEntry[]>
}

/** Fallback entries count: a partitioned node is still a member, and hands its writes off later. */
export function hasPeers(node: string, preflist: readonly PreflistEntry[]): boolean {
  return preflist.some((entry) => entry.node !== node || !entry.isPrimary)
}

/** The node handled the first request, so this error means that it is shutting down. */
const shuttingDownPattern = /^Unknown message code/

const listCalls: ReadonlySet<CallKind> = new Set<CallKind>([
  'listKeys',
  'listBuckets',
  'queryIndex',
  'mapReduce',
])

/** Whether a departed node could wrongly return this result: "not found", or an incomplete list. */
function needsMembershipCheck(call: CallKind, value: unknown): boolean {
  const isMissing = value === undefined && (call === 'get' || call === 'fetchCounter')
  return isMissing || listCalls.has(call)
}

/**
 * Wraps an exchange so that writes, misses and lists succeed only if the node still has peers afterwards.
 *
 * @param onLeft - called if the node has left its cluster.
 */
export function withMembershipCheck(
  exchange: Exchange,
  kind: CallKind,
  { node, preflistRequest }: MembershipCheck,
  onLeft: () => void,
): Exchange {
  const isWrite = callKinds[kind] === 'write'
  const checkAfter = (first: ExchangeResult): Exchange<readonly PreflistEntry[]> => ({
    request: preflistRequest,
    isSent: isWrite,
    onUnresponsive: () => exchange.onUnresponsive?.(),
    end: (second) => {
      if (first.kind === 'refused') return exchange.end(first)
      if (second.kind === 'broken' || second.kind === 'rejected') return exchange.end(second)
      // Any other error means that the check is unavailable, so accept the original response.
      const hasLeft =
        second.kind === 'done'
          ? !hasPeers(node, second.value)
          : shuttingDownPattern.test(second.text)
      if (!hasLeft) return exchange.end(first)
      onLeft()
      exchange.end({ kind: 'broken', reason: 'it has left its cluster' })
    },
  })
  if (isWrite)
    return { ...exchange, request: pipeline(exchange.request, preflistRequest), next: checkAfter }
  const next = (first: ExchangeResult): Exchange | undefined =>
    first.kind === 'done' && needsMembershipCheck(kind, first.value) ? checkAfter(first) : undefined
  return { ...exchange, next }
}

/** Two requests in one packet. */
function pipeline(first: PbRequest<unknown>, second: Command): PbRequest<unknown> {
  const header = Buffer.concat([first.getRiakMessage().header, second.getRiakMessage().header])
  return { ...first, getRiakMessage: () => ({ header }) }
}
