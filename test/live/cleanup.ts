/**
 * Deletes all keys in the buckets of this run and of interrupted earlier runs. Nothing else on the cluster is touched.
 *
 * Hinted handoff can restore deleted keys after an outage, so deletion repeats until no keys remain.
 */

import { bucketTypes } from '../../buckets/bucket-types.ts'
import { StoreError, type StoreErrorCode } from '../../src/common/errors.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { isRemovable } from './names.ts'

/** Our types, plus `default`, which the contract suite uses to test untyped buckets. */
const types: readonly string[] = [...bucketTypes.map(({ type }) => type), 'default']
const concurrency = 64
const pageKeys = 1_000
/** A long request timeout, because listing buckets scans every key of a type. */
const timeoutMs = 60_000
/** About 150 s in total, slightly more than the slowest node recovery in the captures. */
const passesMax = 38
/** Deleted keys stay listed until Riak's `delete_mode` of 3 s has passed. */
const passDelayMs = 4_000

export interface Removed {
  readonly objects: number
  readonly buckets: number
  readonly types: number
}

interface Bucket {
  readonly type: string
  readonly bucket: string
}

/** @throws an error that lists the buckets if keys remain, with Riak's last error as its cause. */
export async function removeAll(riak: RiakKv, runPrefix: string): Promise<Removed> {
  const nowMs = Date.now()
  const seen = new Map<string, Bucket>()
  const keys = new Set<string>()
  let failure: StoreError | undefined
  for (let pass = 0; pass < passesMax; pass++) {
    if (pass > 0) await new Promise((resolve) => setTimeout(resolve, passDelayMs))
    try {
      let foundKeys = false
      for (const bucket of await listBuckets(riak, (name) => isRemovable(name, runPrefix, nowMs))) {
        seen.set(`${bucket.type}/${bucket.bucket}`, bucket)
        for (const key of await removeFrom(riak, bucket, pass > 0)) {
          foundKeys = true
          keys.add(`${bucket.type}/${bucket.bucket}/${key}`)
        }
      }
      if (foundKeys) continue
      for (const bucket of seen.values()) await resetProps(riak, bucket)
      const inTypes = new Set([...seen.values()].map(({ type }) => type))
      return { objects: keys.size, buckets: seen.size, types: inTypes.size }
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      failure = error
    }
  }
  const bucketNames = [...seen.keys()].join(', ')
  throw new Error(`could not delete all keys from ${bucketNames}`, { cause: failure })
}

async function listBuckets(
  riak: RiakKv,
  isWanted: (bucket: string) => boolean,
): Promise<readonly Bucket[]> {
  const listed: Bucket[] = []
  for (const type of types) {
    const names = await ignoreError('BLOG_NO_BUCKET_TYPE', riak.listBuckets(type, { timeoutMs }))
    listed.push(...(names ?? []).filter(isWanted).map((bucket) => ({ type, bucket })))
  }
  return listed
}

/**
 * @param isRetry - skips tombstones, because deleting them again would delay reaping.
 * @returns the deleted keys.
 * @throws StoreError if some may remain.
 */
async function removeFrom(riak: RiakKv, of: Bucket, isRetry: boolean): Promise<readonly string[]> {
  const removed: string[] = []
  const query = { ...of, field: '$bucket', equals: of.bucket, maxResults: pageKeys, timeoutMs }
  for (let continuation: Uint8Array | undefined; ;) {
    const more = continuation !== undefined && { continuation }
    const page = await ignoreError('BLOG_NO_INDEXES', riak.queryIndex({ ...query, ...more }))
    const keys = page?.entries.map(({ key }) => key) ?? (await riak.listKeys(of, { timeoutMs }))
    await forEachConcurrently(keys, async (key) => {
      const at = { ...of, key }
      if (isRetry && !(await isAlive(riak, at))) return
      // Without a context, Riak reads the object first and so deletes all siblings.
      await riak.delete(at, { timeoutMs })
      removed.push(key)
    })
    continuation = page?.continuation
    if (continuation === undefined) return removed
  }
}

/** Whether any replica has a value. Also true if the read fails. */
async function isAlive(riak: RiakKv, at: Bucket & { readonly key: string }): Promise<boolean> {
  try {
    const found = await riak.get(at, { head: true, r: 1, notFoundOk: false, deletedContext: false })
    return found !== undefined
  } catch (error) {
    if (error instanceof StoreError) return true
    throw error
  }
}

/** @returns undefined if the call fails with the given code. */
async function ignoreError<T>(code: StoreErrorCode, call: Promise<T>): Promise<T | undefined> {
  try {
    return await call
  } catch (error) {
    if (error instanceof StoreError && error.code === code) return undefined
    throw error
  }
}

/** A failed test may have left custom bucket properties. */
async function resetProps(riak: RiakKv, of: Bucket): Promise<void> {
  const [props, typeProps] = await Promise.all([riak.bucketProps(of), riak.typeProps(of.type)])
  const isCustomised = Object.entries(props).some(
    ([name, value]) => value !== (typeProps as Readonly<Record<string, unknown>>)[name],
  )
  if (isCustomised) await riak.resetBucketProps(of)
}

async function forEachConcurrently<T>(
  items: readonly T[],
  work: (item: T) => Promise<void>,
): Promise<void> {
  let next = 0
  const worker = async (): Promise<void> => {
    for (let item = items[next++]; item !== undefined; item = items[next++]) await work(item)
  }
  await Promise.all(Array.from({ length: concurrency }, worker))
}
