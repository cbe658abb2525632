/**
 * The disk keys of the node's metadata records: format, identity, ring, vnode states, types, properties. Pure.
 *
 *     m:node                    format number, node name                        JSON
 *     m:ring                    the ring that this node belongs to              JSON
 *     m:joining                 the ring that it asked to join                  JSON
 *     m:missing                 present while the node is missing replicas
 *     m:restored                present until the tenant has handled the opening of a checkpoint
 *     m:vnode │ partition:16    vnode id, leased epoch counter                  JSON
 *     m:tree: │ partition:16    hash trees, saved when the node stopped         JSON
 *     m:type: │ name            properties of a bucket type, and their clock    JSON
 *     m:props: │ esc(type) │ bucket     those of one bucket, and their clock    JSON
 *     m:security: │ kind and names, JSON     a user, group, source or grant     JSON
 *
 * Source: basho/riak_kv src/riak_kv_vnode_status_mgr.erl; riak_core src/riak_core_metadata.erl.
 */

import { latin1 } from '../../common/encoding/bytes.ts'
import { OperationError } from '../../common/errors.ts'
import { jsonBytes, parseJsonBytes } from '../../common/encoding/json.ts'
import type { DiskRange } from '../../common/ports.ts'
import type { BucketId } from './requests.ts'
import { KeyReader, rangeUnder } from './disk-keys.ts'

/** The current disk format. Disks with a newer format are rejected. */
export const diskFormat = 2

const typePrefix = Buffer.from('m:type:')
const propsPrefix = Buffer.from('m:props:')
const securityPrefix = Buffer.from('m:security:')
const vnodePrefix = Buffer.from('m:vnode')
const treePrefix = Buffer.from('m:tree:')

export const metaKeys = {
  node: (): Uint8Array => Buffer.from('m:node'),
  ring: (): Uint8Array => Buffer.from('m:ring'),
  joining: (): Uint8Array => Buffer.from('m:joining'),
  missingCopies: (): Uint8Array => Buffer.from('m:missing'),
  restored: (): Uint8Array => Buffer.from('m:restored'),
  vnode: (partition: number): Uint8Array => partitionKey(vnodePrefix, partition),
  allVnodes: (): DiskRange => rangeUnder(vnodePrefix),
  tree: (partition: number): Uint8Array => partitionKey(treePrefix, partition),
  allTrees: (): DiskRange => rangeUnder(treePrefix),
  /** Reads the partition from the key of a vnode, or of its trees. */
  partitionOf: (key: Uint8Array): number => Buffer.from(key).readUInt16BE(key.length - 2),
  type: (name: string): Uint8Array => Buffer.concat([typePrefix, Buffer.from(name)]),
  allTypes: (): DiskRange => rangeUnder(typePrefix),
  /** Returns undefined if this is not a bucket type key. */
  typeName: (key: Uint8Array): string | undefined =>
    startsWith(key, typePrefix)
      ? Buffer.from(key.subarray(typePrefix.length)).toString()
      : undefined,
  props: (bucketId: BucketId): Uint8Array =>
    Buffer.concat([
      propsPrefix,
      Buffer.from(latin1(bucketId.type).replaceAll('\0', '\0ÿ'), 'latin1'),
      Buffer.of(0, 1),
      bucketId.bucket,
    ]),
  allProps: (): DiskRange => rangeUnder(propsPrefix),
  propsBucket: (key: Uint8Array): BucketId => {
    const reader = new KeyReader(key, propsPrefix.length)
    return { type: reader.part(), bucket: reader.rest() }
  },
  security: (names: readonly string[]): Uint8Array =>
    Buffer.concat([securityPrefix, jsonBytes(names)]),
  allSecurity: (): DiskRange => rangeUnder(securityPrefix),
  /** Returns undefined if this is not a security record key. */
  securityNames: (key: Uint8Array): readonly string[] | undefined => {
    if (!startsWith(key, securityPrefix)) return undefined
    const names: unknown = parseJsonBytes(key.subarray(securityPrefix.length))
    return Array.isArray(names) ? names.map(String) : []
  },
  /** Whether the key is cluster metadata, which is replicated to all members. */
  isShared: (key: Uint8Array): boolean =>
    [typePrefix, propsPrefix, securityPrefix].some((prefix) => startsWith(key, prefix)),
} as const

function partitionKey(prefix: Buffer, partition: number): Uint8Array {
  return Buffer.concat([prefix, Buffer.of(partition >>> 8, partition & 255)])
}

function startsWith(key: Uint8Array, prefix: Buffer): boolean {
  return prefix.equals(key.subarray(0, prefix.length))
}

/** @throws OperationError if the record is corrupt, so that the node does not start with partial state. */
export function parseRecord(value: Uint8Array, description: string): unknown {
  try {
    return parseJsonBytes(value)
  } catch (cause) {
    throw new OperationError(
      'BLOG_UNREADABLE_VALUE',
      `the disk's ${description} is damaged`,
      'definite',
      {
        cause,
      },
    )
  }
}
