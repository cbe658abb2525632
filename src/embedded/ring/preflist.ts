/**
 * Consistent hashing: maps a key to its partition and its preflist, the ordered list of vnodes that store it.
 *
 * The hash is part of the storage format, since changing it would relocate every key.
 *
 *     SHA-1 of 131, {Bucket, Key}              default type: the type is not hashed
 *     SHA-1 of 131, {{Type, Bucket}, Key}      other types
 *
 *     q=8, owners a b c d a b c d, first primary 0, N=3
 *     all up      0a 1b 2c
 *     a down      1b 2c │ 0d          a fallback holds the partition of the primary it replaces
 *     a, b down   2c │ 0d 1c          and may be a node that is already in the list
 *
 * Invariant: up primaries first, in ring order; at most N entries; no partition twice.
 *
 * The ring size is a power of two, so a partition is the top bits of the hash.
 *
 * Source: basho/riak_core src/chash.erl, riak_core_util.erl `chash_std_keyfun/1`, riak_core_apl.erl `get_apl_ann/3`.
 */

import { tuple, encodeTerm } from '../terms/external-term.ts'
import type { Ring } from './ring.ts'
import { hash } from 'node:crypto'
import { assert } from '../../common/errors.ts'
import type { BucketId } from '../objects/requests.ts'
import type { KeyFun } from './bucket-props.ts'

export const defaultType: Buffer = Buffer.from('default')

export function isDefaultType(type: Uint8Array): boolean {
  return defaultType.equals(type)
}

/** @returns the 20 bytes of the hash, the first byte most significant. */
export function hashKey(bucketId: BucketId, key: Uint8Array, keyFun: KeyFun): Buffer {
  const bucket = isDefaultType(bucketId.type)
    ? bucketId.bucket
    : tuple(bucketId.type, bucketId.bucket)
  const term = keyFun === 'chash_std_keyfun' ? tuple(bucket, key) : bucket
  return hash('sha1', encodeTerm(term), 'buffer')
}

/** The partition that follows the one the hash falls in: 0 ≤ id < ringSize. */
export function firstPrimary(hash: Uint8Array, ringSize: number): number {
  assert((ringSize & (ringSize - 1)) === 0, 'the ring size is a power of two')
  const top = ((hash[0] ?? 0) << 16) | ((hash[1] ?? 0) << 8) | (hash[2] ?? 0)
  return (Math.floor((top * ringSize) / 2 ** 24) + 1) % ringSize
}

/** Where a partition starts on the circle of 2^160: what Riak prints as its index. */
export function ringIndex(partition: number, ringSize: number): bigint {
  return BigInt(partition) * (2n ** 160n / BigInt(ringSize))
}

/** Identifies a vnode by its partition and node. */
export interface VnodeRef {
  readonly partition: number
  readonly node: string
}

export interface PreflistEntry extends VnodeRef {
  readonly role: 'primary' | 'fallback'
}

export function countNodes(entries: readonly PreflistEntry[]): number {
  return new Set(entries.map(({ node }) => node)).size
}

export function countPrimaries(entries: readonly PreflistEntry[]): number {
  return entries.filter(({ role }) => role === 'primary').length
}

export type IsUp = (node: string) => boolean

/** All N primaries, up or not. */
export function primaries(ring: Ring, first: number, n: number): readonly VnodeRef[] {
  return Array.from({ length: Math.min(n, ring.size) }, (_, step) => vnodeAt(ring, first + step))
}

function vnodeAt(ring: Ring, id: number): VnodeRef {
  const partition = id % ring.size
  return { partition, node: ring.owners[partition] ?? ring.claimant }
}

/** Returns the live primaries, followed by a fallback for each one that is down, if available. */
export function activePreflist(
  ring: Ring,
  first: number,
  n: number,
  isUp: IsUp,
): readonly PreflistEntry[] {
  const list: PreflistEntry[] = []
  const missing: number[] = []
  const count = Math.min(n, ring.size)
  for (let step = 0; step < count; step++) {
    const { partition, node } = vnodeAt(ring, first + step)
    if (isUp(node)) list.push({ partition, node, role: 'primary' })
    else missing.push(partition)
  }
  let step = count
  for (const partition of missing) {
    while (step < ring.size && !isUp(vnodeAt(ring, first + step).node)) step++
    if (step >= ring.size) break
    const { node } = vnodeAt(ring, first + step++)
    list.push({ partition, node, role: 'fallback' })
  }
  return list
}

/** Only primaries that are up: for requests with `sloppy_quorum=false`. */
export function activePrimaries(
  ring: Ring,
  first: number,
  n: number,
  isUp: IsUp,
): readonly PreflistEntry[] {
  return primaries(ring, first, n)
    .filter((vnode) => isUp(vnode.node))
    .map((vnode) => ({ ...vnode, role: 'primary' }))
}
