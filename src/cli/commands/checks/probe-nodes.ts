/** Probes each seed and each member that the client has found, on a separate connection. */

import { OperationError, StoreError } from '../../../common/errors.ts'
import type { Log } from '../../../common/ports.ts'
import { connectRiak, type ConnectOptions } from '../../../riak/client/connect-riak.ts'
import type { RiakKv } from '../../../riak/riak-kv.ts'

export interface ReachableNode {
  readonly kind: 'answers'
  readonly address: string
  /** A client connected only to this node. */
  readonly riak: RiakKv
  /** The Erlang node name, e.g. `riak@10.0.0.1`. */
  readonly node: string
  readonly version: string
  /** The fastest of a few pings. */
  readonly roundTripMs: number
}

export interface UnreachableNode {
  readonly kind: 'silent'
  readonly address: string
  readonly error: StoreError
  /** The ring member whose name led to this address. Undefined for a seed. */
  readonly member?: string | undefined
  /** Something responds there, but not as a member. */
  readonly isForeignNode?: boolean | undefined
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
export async function probeNodes(
  seeds: readonly string[],
  client: RiakKv,
  options: ProbeOptions,
): Promise<ProbedNode[]> {
  await client.followRing?.()
  const { nodes = [], unusedSeeds = [] } = client.health()
  const addresses = [
    ...seeds.filter(
      (seed) => !unusedSeeds.some(({ address, isDown }) => address === seed && isDown),
    ),
    ...nodes.flatMap(({ address, member }) => (member === undefined ? [] : address)),
  ]
  return Promise.all(
    [...new Set(addresses)].map(async (address) => {
      const node = await probeNode(address, options)
      // Retry once, because the first connection can time out on a busy machine.
      return applyVerdict(node.kind === 'silent' ? await probeNode(address, options) : node, client)
    }),
  )
}

/**
 * The checks write to every reachable node, so a member counts only if the client has verified it. They compare a seed
 * with the other nodes themselves, unless there are none.
 */
async function applyVerdict(node: ProbedNode, client: RiakKv): Promise<ProbedNode> {
  const { address } = node
  const { nodes = [], up } = client.health()
  const health = nodes.find((candidate) => candidate.address === address)
  if (health?.isDown !== true) return node
  const { member, isForeignNode, reason } = health
  if (node.kind === 'silent') return { ...node, member }
  if (member === undefined && !(isForeignNode === true && up === 0)) return node
  await node.riak.stop()
  const error = new OperationError('BLOG_UNAVAILABLE', reason)
  return { kind: 'silent', address, error, member, isForeignNode }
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
