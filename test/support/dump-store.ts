/** Reads a whole store through list-keys, independently of the migration's own comparison. */

import { bucketTypes } from '../../buckets/bucket-types.ts'
import { sha256 } from '../../src/common/encoding/ids.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'

/** @param mode - `content` omits what differs between equivalent clusters. `exact` detects every write. */
export async function dumpStore(
  riak: RiakKv,
  mode: 'content' | 'exact' = 'content',
): Promise<Record<string, unknown>> {
  const dump: Record<string, unknown> = {}
  for (const type of ['default', ...bucketTypes.map(({ type }) => type)]) {
    for (const bucket of await riak.listBuckets(type)) {
      if (mode === 'content' && bucket.startsWith('~')) continue
      for (const key of await riak.listKeys({ type, bucket })) {
        if (mode === 'content' && /^(?:ring|sweep|keeper|jobs|follower)\//.test(key)) continue
        const name = `${type}/${bucket}/${key}`
        if (type === 'counters') {
          const count = await riak.fetchCounter({ type, bucket, key })
          if (count !== 0) dump[name] = count
          continue
        }
        const found = await riak.get({ type, bucket, key }, { r: 'all' })
        const values = (found?.siblings ?? [])
          .filter(({ isTombstone }) => !isTombstone)
          .map(({ value, contentType, indexes, vtag }) => {
            const entries = indexes.map((entry) => `${entry.field}=${entry.value}`).sort()
            return [sha256(value), contentType, ...entries, mode === 'exact' ? vtag : ''].join(' ')
          })
        if (values.length > 0) dump[name] = [...new Set(values)].sort()
      }
    }
  }
  return dump
}
