/**
 * Whether a node still has company: whether its ring names other nodes than itself.
 *
 *     put, and right behind it: who owns this key? ──▶ stored ──▶ others: it counts
 *                                                            └──▶ only itself: ask another node
 *
 * A node that leaves becomes a cluster of its own for about a second before it stops. It acknowledges every write, finds
 * nothing, and nobody gets what it stored. No pause between two checks is short enough to prevent that, but a node
 * never comes back from it without an operator. Therefore one that has company after its answer had it before, too.
 *
 * Riak works on the requests of a connection one after the other. So a write takes the question along, which costs no
 * round trip. After a read it is asked only if nothing was found, and after a list, because a request during a stream
 * ends the connection.
 *
 * Source: basho/riak_core src/riak_core_ring_manager.erl `refresh_my_ring`.
 */

import { type CallKind, type PreflistEntry, callKinds } from '../riak-kv.ts'
import type { Command, Exchange, Ending, PbRequest } from './connection.ts'

/** How to ask a node whether it has company. */
export interface Company {
  /** The node's own name. */
  readonly node: string
  /** Asks for the preflist of a key that others own, too. Sent many times. */
  readonly question: PbRequest<readonly PreflistEntry[]>
}

/** A node that merely cannot reach the others stands in for them, and gives them later what it stored. */
export function hasCompany(node: string, preflist: readonly PreflistEntry[]): boolean {
  return preflist.some((entry) => entry.node !== node || !entry.isPrimary)
}

/** It answered the first request, so it knows this one, too. */
const isEnding = /^Unknown message code/

const lists: ReadonlySet<CallKind> = new Set<CallKind>([
  'listKeys',
  'listBuckets',
  'queryIndex',
  'mapReduce',
])

/** Whether a node that is alone gives such an answer to a read, too, but wrongly: "not found", a short list. */
function isWrongWhenAlone(call: CallKind, value: unknown): boolean {
  const isMissing = value === undefined && (call === 'get' || call === 'fetchCounter')
  return isMissing || lists.has(call)
}

/**
 * The exchange; if its answer needs company, it counts only if the node has company after it.
 *
 * @param onLeft - the node is alone.
 */
export function inCompany(
  exchange: Exchange,
  kind: CallKind,
  { node, question }: Company,
  onLeft: () => void,
): Exchange {
  const isWrite = callKinds[kind] === 'write'
  const asking = (first: Ending): Exchange<readonly PreflistEntry[]> => ({
    request: question,
    isSent: isWrite,
    silent: () => exchange.silent?.(),
    end: (second) => {
      if (first.kind === 'refused') return exchange.end(first)
      if (second.kind === 'broken' || second.kind === 'rejected') return exchange.end(second)
      // After any other refusal it may no longer be asked: its first answer is all there is.
      const hasLeft =
        second.kind === 'done' ? !hasCompany(node, second.value) : isEnding.test(second.text)
      if (!hasLeft) return exchange.end(first)
      onLeft()
      exchange.end({ kind: 'broken', reason: 'it has left its cluster' })
    },
  })
  if (isWrite) return { ...exchange, request: followedBy(exchange.request, question), next: asking }
  const next = (first: Ending): Exchange | undefined =>
    first.kind === 'done' && isWrongWhenAlone(kind, first.value) ? asking(first) : undefined
  return { ...exchange, next }
}

/** Two requests in one packet. */
function followedBy(first: PbRequest<unknown>, second: Command): PbRequest<unknown> {
  const header = Buffer.concat([first.getRiakMessage().header, second.getRiakMessage().header])
  return { ...first, getRiakMessage: () => ({ header }) }
}
