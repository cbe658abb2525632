/** Probes each address in RIAK_NODES on a separate connection. */

import { StoreError } from '../../../common/errors.ts'
import type { Log } from '../../../common/ports.ts'
import { connectRiak, type ConnectOptions } from '../../../riak/client/connect-riak.ts'
import type { RiakKv } from '../../../riak/riak-kv.ts'

export interface ReachableNode {
  readonly kind: 'answers'
  /** The address as written in RIAK_NODES. */
  readonly address: string
  /** A client connected only to this node. */
  readonly riak: RiakKv
  /** The Erlang node name, e.g. `riak@10.0.0.1`. */
  readonly node: string
  readonly version: string
  /** The fastest of a few pings. */
  readonly roundTripMs: number
}

interface UnreachableNode {
  readonly kind: 'silent'
  readonly address: string
  readonly error: StoreError
}

export type ProbedNode = ReachableNode | UnreachableNode

/** A probe result without its connection. */
export type NodeFacts = Omit<ReachableNode, 'riak'> | UnreachableNode

const pings = 3

/** Errors of these connections are reported as findings, not in the log. */
export const quietLog: Log = { write: () => undefined }

type ProbeOptions = Pick<ConnectOptions, 'clock' | 'random' | 'login' | 'findEndpoint'>

/**
 * Resolves when every node has responded or failed, which takes about 4 s on a timeout. The caller closes the
 * connections.
 */
export function probeNodes(
  addresses: readonly string[],
  options: ProbeOptions,
): Promise<ProbedNode[]> {
  return Promise.all(
    addresses.map(async (address) => {
      const node = await probeNode(address, options)
      // Retry once, because the first connection can time out on a busy machine.
      return node.kind === 'silent' ? probeNode(address, options) : node
    }),
  )
}

async function probeNode(
  address: string,
  { clock, random, login, findEndpoint }: ProbeOptions,
): Promise<ProbedNode> {
  let riak: RiakKv | undefined
  try {
    riak = await connectRiak({
      nodes: [address],
      clock,
      random,
      log: quietLog,
      login,
      findEndpoint,
    })
    const { node, version } = await riak.serverInfo()
    let roundTripMs = Infinity
    for (let attempt = 0; attempt < pings; attempt++) {
      const sentMs = clock.monotonicMs()
      await riak.ping()
      roundTripMs = Math.min(roundTripMs, clock.monotonicMs() - sentMs)
    }
    return { kind: 'answers', address, riak, node, version, roundTripMs }
  } catch (error) {
    await riak?.stop()
    if (!(error instanceof StoreError)) throw error
    return { kind: 'silent', address, error }
  }
}

/** Whether the node rejects the ping that only embedded nodes accept. */
export async function isRealRiak(
  address: string,
  { clock, random, login, findEndpoint }: ProbeOptions,
): Promise<boolean> {
  try {
    const options = { clock, random, log: quietLog, login, findEndpoint }
    const riak = await connectRiak({ ...options, nodes: [address], requiresEmbedded: true })
    await riak.stop()
    return false
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    return error.subcode === 'not-embedded'
  }
}
