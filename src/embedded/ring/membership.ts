/**
 * Options of the ring manager, and the messages by which nodes change the membership.
 * Source: basho/riak_core src/riak_core.erl (`join/1`, `down/1`).
 */

import { z } from 'zod'
import type { Clock, NetworkAddress, Random, Disk, Log } from '../../common/ports.ts'
import type { ChooseClaim } from './claim.ts'
import type { ClusterTimers } from './cluster-timers.ts'
import { type Peers, type Service, bytesSchema, service } from '../peers/peers.ts'
import { sortedEntries } from '../../common/encoding/text.ts'
import { hash } from 'node:crypto'
import { isReady, ringMembers, type RingState, type MemberStatus } from './ring-state.ts'
import type { ClaimantRequest, ClaimantResponse } from './staged-changes.ts'

export interface RingManagerOptions {
  readonly name: string
  readonly disk: Disk
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  /** Default 64; fixed when the disk is first opened. */
  readonly ringSize?: number | undefined
  /** If absent, the node runs standalone. */
  readonly cluster?: RingCluster | undefined
}

export interface RingCluster {
  readonly peers: Peers
  readonly timers: Pick<ClusterTimers, 'gossipMs' | 'claimantTickMs'>
  /** Replaces the claim algorithm in the simulator. All members must use the same one. */
  readonly chooseClaim?: ChooseClaim | undefined
  /** Resolves the address of a node that is not a member. */
  readonly directory?: ((name: string) => Promise<NetworkAddress | undefined>) | undefined
  /** If true, an empty disk starts a new cluster, as in Riak. By default the node rejoins its former cluster. */
  readonly isAlone?: boolean | undefined
  /** Called when the cluster has removed this node: it has a new ring of its own, and its process may end. */
  readonly onRemoved?: (() => void) | undefined
}

/** `down` and `removed` tell the receiver how the ring lists it. */
export type GossipKind = 'ring' | 'down' | 'removed'

export function gossipKindFor(status: MemberStatus): GossipKind {
  return status === 'invalid' ? 'removed' : status === 'down' ? 'down' : 'ring'
}

export const gossipService: Service<{ readonly kind: GossipKind; readonly ring: Uint8Array }> =
  service('ring-gossip', z.object({ kind: z.enum(['ring', 'down', 'removed']), ring: bytesSchema }))

export interface JoinRequest {
  readonly node: string
  readonly address: NetworkAddress
  readonly ringSize: number
}

const address = z.object({ host: z.string(), port: z.int().nonnegative() })
/** Replies with the ring listing the node as joining, or undefined if it cannot join. */
export const joinService: Service<JoinRequest, RingState | undefined> = service(
  'ring-join',
  z.object({ node: z.string(), address, ringSize: z.int() }),
)

export const claimantService: Service<ClaimantRequest, ClaimantResponse> = service(
  'ring-claimant',
  z.custom<ClaimantRequest>(),
)

export type JoinResult =
  | 'done'
  | 'self-join'
  | 'not-reachable'
  | 'not-single-node'
  | 'different-ring-sizes'

export type MarkDownResult = 'done' | 'is-up' | 'not-member' | 'only-member'

/** The claimant cannot be reached. */
export class ClaimantUnreachableError extends Error {
  override readonly name = 'ClaimantUnreachableError'
}

/*
 * Polls all members to find out which are reachable and whether they agree on ring ownership.
 *
 * Source: basho/riak_core src/riak_core_status.erl `ringready/0`, `ring_status/0`.
 */

export interface RingSurvey {
  /** Unreachable members, sorted by name. */
  readonly down: readonly string[]
  /** Ring readiness according to the claimant, or undefined if it is unreachable. */
  readonly isReady: boolean | undefined
  /** The first two members that disagree on ownership. */
  readonly differing: readonly [string, string] | undefined
}

interface RingDigest {
  readonly owners: string
  readonly isReady: boolean
}

const digestService = service('ring-look', z.undefined(), z.custom<RingDigest>())
const surveyTimeoutMs = 5_000

function digestRing(ring: RingState): RingDigest {
  return { owners: hash('sha1', ring.owners.join(), 'base64'), isReady: isReady(ring) }
}

export function serveSurveys(peers: Peers, ring: () => RingState): void {
  peers.handle(digestService, () => digestRing(ring()))
}

export async function surveyRing(
  ring: RingState,
  self: string,
  peers: Peers | undefined,
): Promise<RingSurvey> {
  const digests = new Map<string, RingDigest>([[self, digestRing(ring)]])
  const down: string[] = []
  const calls = ringMembers(ring).map(async (name) => {
    if (name === self) return
    const digest = await peers
      ?.call(name, digestService, undefined, surveyTimeoutMs)
      .catch(() => undefined)
    if (digest === undefined) down.push(name)
    else digests.set(name, digest)
  })
  await Promise.all(calls)
  const sortedDigests = sortedEntries(digests)
  const [first] = sortedDigests
  const other = sortedDigests.find(([, { owners }]) => owners !== first?.[1].owners)
  return {
    down: down.toSorted(),
    isReady: digests.get(ring.claimant)?.isReady,
    differing: first === undefined || other === undefined ? undefined : [first[0], other[0]],
  }
}
