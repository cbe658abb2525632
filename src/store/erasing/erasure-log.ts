/** Stores and lists erasure records. Everything here works while secondary index queries fail. */

import {
  erasures,
  erasuresPrefix,
  isApplied,
  recentErasures,
  recentErasuresKey,
  unverifiedIndex,
  type ErasureValue,
} from '../../../buckets/erasures/bucket.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { ignoreStoreError, collectUnread } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { StoreCore } from '../objects/core.ts'
import { keysUnder } from '../objects/remove.ts'
import { idOfKey } from '../objects/keys.ts'

const recordKey = (id: string): string => `${erasuresPrefix}/${id}`

export async function createRecord({ objects }: StoreCore, record: ErasureValue): Promise<void> {
  await objects.mergeInto(recentErasures, recentErasuresKey, { schema: 1, ids: [record.id] })
  await objects.put(erasures, recordKey(record.id), record, undefined)
}

/** Merges `progress` into the stored record. */
export async function updateRecord(
  { objects }: StoreCore,
  record: ErasureValue,
  progress: Partial<ErasureValue>,
): Promise<ErasureValue> {
  const next = erasures.merge(record, { ...record, ...progress })
  return (await objects.mergeInto(erasures, recordKey(record.id), next)).value
}

/** Newest first. */
export function listRecords(core: StoreCore, unread?: string[]): Promise<readonly ErasureValue[]> {
  return readRecords(core, () => keysUnder(core, erasures.type, erasuresPrefix), unread)
}

/** @returns a lookup of a file's latest erasure time, which lists the records again only after an erasure. */
export function openErasedFiles(core: StoreCore): (hash: string) => Promise<number | undefined> {
  let listedIds = ''
  let erasedAtMs = new Map<string, number>()
  return async (hash) => {
    const recent = await core.objects.read(recentErasures, recentErasuresKey, 'merge')
    const ids = recent?.value?.ids.join() ?? ''
    if (ids !== listedIds) {
      const records = await listRecords(core)
      erasedAtMs = mapErasedFiles(records)
      // A pending erasure may still add files.
      listedIds = records.every(isApplied) ? ids : ''
    }
    return erasedAtMs.get(hash)
  }
}

/**
 * @param records - newest first.
 * @returns the time of each file's latest erasure, by hash.
 */
export function mapErasedFiles(records: readonly ErasureValue[]): Map<string, number> {
  return new Map(
    records.toReversed().flatMap(({ atMs, files }) => files.map((hash) => [hash, atMs] as const)),
  )
}

/** The result can include verified records, for example from an outdated index entry. */
export function listUnverified(core: StoreCore): Promise<readonly ErasureValue[]> {
  const { field, value: equals } = unverifiedIndex
  const query = { type: erasures.type, bucket: core.site, field, equals }
  return readRecords(core, async () => {
    const keys: string[] = []
    for await (const page of pageIndex(core.riak, query)) keys.push(...page)
    return keys
  })
}

async function readRecords(
  { objects, cluster }: StoreCore,
  queryKeys: () => Promise<readonly string[]>,
  unread: string[] = [],
): Promise<readonly ErasureValue[]> {
  const indexed = await queryKeys().catch(ignoreStoreError)
  const keys = new Set(indexed)
  if (indexed === undefined || cluster.policy().reads !== 'any') {
    const recent = await objects.read(recentErasures, recentErasuresKey, 'edit')
    for (const id of recent?.value?.ids ?? []) keys.add(recordKey(id))
  }
  const found = await mapConcurrent([...keys], limits.storeConcurrency, (key) =>
    objects.readSource(erasures, key, 'edit').catch(collectUnread(unread, idOfKey(key))),
  )
  return found.flatMap((object) => object?.value ?? []).sort((a, b) => b.atMs - a.atMs)
}
