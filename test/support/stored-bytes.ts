/** Searches the keys, values and index entries of every bucket type. */

import { bucketTypes } from '../../buckets/bucket-types.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'

/** @returns the objects that contain the word, ignoring case. */
export async function findObjectsContaining(
  riak: RiakKv,
  word: string,
): Promise<readonly string[]> {
  const found: string[] = []
  const wanted = word.toLowerCase()
  for (const { type, props } of bucketTypes) {
    for (const bucket of await riak.listBuckets(type)) {
      for (const key of await riak.listKeys({ type, bucket })) {
        const fetched = props.datatype ? undefined : await riak.get({ type, bucket, key })
        const siblings = fetched?.siblings ?? []
        const contents = siblings.map(({ value, indexes, userMeta, isTombstone }) => {
          const text = Buffer.from(value).toString('latin1')
          return JSON.stringify([text, indexes, userMeta, isTombstone])
        })
        const all = [key, ...contents].join('\n')
        if (all.toLowerCase().includes(wanted)) found.push(`${type}/${bucket}/${key}: ${all}`)
      }
    }
  }
  return found
}
