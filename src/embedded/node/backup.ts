/**
 * Logical backup and restore. A backup reads each object in the cluster once, with its vector clock and all siblings,
 * and can be restored into any cluster.
 *
 *     buckets of each active type ──▶ keys ──▶ a read of all replicas ──▶ a record each
 *     a record ──▶ the object, merged with the stored one
 *
 * A restore merges by vector clock, so newer data is preserved. Objects deleted since the backup reappear once their
 * tombstones have been reaped. Bucket types, properties and tombstones are not included. `commands/backup.ts` handles
 * the files.
 *
 * Source: basho/riak_kv src/riak_kv_backup.erl.
 */

import { prefetch, toBatches } from '../../common/concurrency/async.ts'
import { utf8 } from '../../common/encoding/bytes.ts'
import type { EmbeddedRiakNode } from './node.ts'
import { ByteReader, ByteWriter } from '../terms/byte-fields.ts'
import { RiakError, type BucketId } from '../objects/requests.ts'
import { decodeObject, encodeObject } from '../objects/object-codec.ts'

type BackedUpNode = Pick<
  EmbeddedRiakNode,
  'bucketTypes' | 'listBuckets' | 'listKeys' | 'get' | 'preflist' | 'restore'
>

const concurrency = 32
/** Listing a large cluster takes minutes. */
const listTimeoutMs = 600_000

/**
 * @param owner - limits the backup to objects with a replica on this node.
 * @returns batches of records.
 * @throws RiakError if listing fails or an object cannot be read.
 */
export async function* backupRecords(
  node: BackedUpNode,
  owner?: string,
): AsyncGenerator<readonly Uint8Array[]> {
  for (const { type, active } of node.bucketTypes.list()) {
    if (!active) continue
    const typeBytes = Buffer.from(type)
    for await (const buckets of node.listBuckets(typeBytes, { timeoutMs: listTimeoutMs })) {
      for (const bucket of buckets) yield* bucketRecords(node, { type: typeBytes, bucket }, owner)
    }
  }
}

async function* bucketRecords(
  node: BackedUpNode,
  bucketId: BucketId,
  owner: string | undefined,
): AsyncGenerator<readonly Uint8Array[]> {
  const isWanted = (key: Uint8Array): boolean =>
    owner === undefined || node.preflist(bucketId, key).some((entry) => entry.node === owner)
  for await (const listed of node.listKeys(bucketId, { timeoutMs: listTimeoutMs })) {
    for (const keys of toBatches(listed.filter(isWanted), concurrency)) {
      const records = keys.map(async (key) => {
        const found = await node.get(bucketId, key, { r: 'all' })
        // Deleted since the keys were listed.
        if (found.kind !== 'found') return []
        const object = encodeObject(found.object)
        return [
          new ByteWriter()
            .block(bucketId.type)
            .block(bucketId.bucket)
            .block(key)
            .block(object)
            .done(),
        ]
      })
      yield (await Promise.all(records)).flat()
    }
  }
}

export interface RestoreResult {
  readonly objects: number
  /** Reason → how many objects could not be restored. */
  readonly failures: ReadonlyMap<string, number>
}

/** @throws ByteFieldsError, ObjectCodecError if a record is corrupt. */
export async function restoreRecords(
  node: BackedUpNode,
  records: AsyncIterable<Uint8Array>,
): Promise<RestoreResult> {
  let objects = 0
  const failures = new Map<string, number>()
  /** @returns the failure reason, or undefined on success. */
  const restore = async (record: Uint8Array): Promise<string | undefined> => {
    const reader = new ByteReader(record)
    const at = { type: reader.block(), bucket: reader.block(), key: reader.block() }
    try {
      await node.restore(at, decodeObject(reader.block()))
      return undefined
    } catch (error) {
      if (!(error instanceof RiakError)) throw error
      const type = utf8(at.type)
      return error.text === 'no_type' ? `the bucket type ${type} is not active` : error.text
    }
  }
  for await (const reason of prefetch(records, concurrency, restore)) {
    if (reason === undefined) objects++
    else failures.set(reason, (failures.get(reason) ?? 0) + 1)
  }
  return { objects, failures }
}
