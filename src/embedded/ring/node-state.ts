/**
 * The node's own records on its disk: format, name, and the ring it belongs to.
 *
 *     format 1   one node that owns everything; types and properties without clocks
 *     format 2   members, and clocks everywhere                  format 1 is upgraded atomically on startup
 *
 * Source: basho/riak_core src/riak_core_ring_manager.erl (ring files).
 */

import { OperationError } from '../../common/errors.ts'
import { jsonBytes } from '../../common/encoding/json.ts'
import type { NetworkAddress, Random, Disk, DiskChange } from '../../common/ports.ts'
import type { PropValue } from './bucket-props.ts'
import { entryToJson, overwriteEntry } from './metadata-entry.ts'
import { decodeRing, encodeRing } from './ring-codec.ts'
import { recordRingChange, freshState, type RingState } from './ring-state.ts'
import { isRingSize } from './ring.ts'
import { diskFormat, metaKeys, parseRecord } from '../objects/meta-keys.ts'

const ringSizeDefault = 64

export interface NodeIdentity {
  readonly name: string
  /** The address that other nodes connect to. */
  readonly address: NetworkAddress
  /** Default 64; must be the one that the disk was first opened with. */
  readonly ringSize?: number | undefined
  /** True: a new disk starts a new cluster, even if other members know this node's name. */
  readonly isAlone?: boolean
}

export interface NodeState {
  readonly ring: RingState
  /** The latest ring received from the cluster that this node has asked to join. */
  readonly joining: RingState | undefined
}

function badRequest(message: string): OperationError {
  return new OperationError('BLOG_BAD_REQUEST', message)
}

/**
 * Loads the ring from disk, or creates a single-node ring on an empty disk.
 *
 * @throws OperationError `BLOG_BAD_REQUEST` if the node name, ring size or format does not match.
 */
export async function loadNodeState(
  disk: Disk,
  random: Random,
  identity: NodeIdentity,
): Promise<NodeState> {
  const { name, ringSize } = identity
  if (ringSize !== undefined && !isRingSize(ringSize)) {
    throw badRequest(`ring size ${ringSize} is not a power of two from 8 to 1024`)
  }
  const stored = await disk.get(metaKeys.node())
  if (stored === undefined) {
    const blank = createSingleNodeRing(random, identity, ringSize ?? ringSizeDefault)
    // A ring that has never changed is replaced by that of any cluster that lists this node.
    const ring = identity.isAlone === true ? recordRingChange(blank, name) : blank
    await disk.write([nodeRecord(name), ringRecord(ring)], { sync: true })
    return { ring, joining: undefined }
  }
  const record = parseNodeRecord(stored)
  if (record.name !== name) throw badRequest(`the data belongs to node ${record.name}, not ${name}`)
  if (record.format === 1) await upgrade(disk, random, identity, record.owners?.length ?? 0)
  const ring = await readRing(disk, metaKeys.ring())
  if (ring === undefined) throw corruptRecord('ring')
  const size = ring.owners.length
  if (ringSize !== undefined && ringSize !== size) {
    throw badRequest(
      `the data has a ring of ${size} partitions, not ${ringSize}: the ring size cannot be changed`,
    )
  }
  return { ring, joining: await readRing(disk, metaKeys.joining()) }
}

/** A new cluster with one member and an id of its own. */
export function createSingleNodeRing(
  random: Random,
  { name, address }: Omit<NodeIdentity, 'ringSize'>,
  size: number,
): RingState {
  const cluster = `${name}/${Buffer.from(random.bytes(8)).toString('hex')}`
  return freshState(name, address, cluster, size)
}

export function ringRecord(ring: RingState): DiskChange {
  return { kind: 'put', key: metaKeys.ring(), value: encodeRing(ring) }
}

/** @param ring - undefined clears the pending join. */
export function joiningRecord(ring: RingState | undefined): DiskChange {
  const key = metaKeys.joining()
  return ring === undefined ? { kind: 'del', key } : { kind: 'put', key, value: encodeRing(ring) }
}

interface NodeRecord {
  readonly format: number
  readonly name: string
  /** Only in format 1. */
  readonly owners?: readonly string[]
}

function nodeRecord(name: string): DiskChange {
  const record: NodeRecord = { format: diskFormat, name }
  return { kind: 'put', key: metaKeys.node(), value: jsonBytes(record) }
}

function parseNodeRecord(value: Uint8Array): NodeRecord {
  const record = parseRecord(value, 'node record')
  const hasFormat = typeof record === 'object' && record !== null && 'format' in record
  if (!hasFormat || typeof record.format !== 'number') throw corruptRecord('node record')
  if (record.format > diskFormat) {
    throw badRequest(
      `the data was written by a newer version (format ${record.format}, this one reads ${diskFormat})`,
    )
  }
  // Only this file writes the record.
  return record as NodeRecord
}

async function readRing(disk: Disk, key: Uint8Array): Promise<RingState | undefined> {
  const value = await disk.get(key)
  if (value === undefined) return undefined
  const ring = decodeRing(value)
  if (ring === undefined) throw corruptRecord('ring')
  return ring
}

function corruptRecord(description: string): OperationError {
  return new OperationError('BLOG_UNREADABLE_VALUE', `the disk's ${description} is damaged`)
}

/** Upgrades format 1 to 2 in a single atomic write. */
async function upgrade(
  disk: Disk,
  random: Random,
  identity: NodeIdentity,
  size: number,
): Promise<void> {
  const changes = [
    nodeRecord(identity.name),
    ringRecord(createSingleNodeRing(random, identity, size)),
  ]
  for (const range of [metaKeys.allTypes(), metaKeys.allProps()]) {
    for await (const [key, value] of disk.scan(range)) {
      // Format 1 stored the entries of a map, already validated.
      const props = parseRecord(value, 'bucket properties') as readonly [string, PropValue][]
      const entry = overwriteEntry(undefined, identity.name, new Map(props))
      changes.push({ kind: 'put', key, value: jsonBytes(entryToJson(entry)) })
    }
  }
  await disk.write(changes, { sync: true })
}
