/** Read-only access to the source, and the sites in it. */

import { bucketTypes } from '../../../buckets/bucket-types.ts'
import { resolveSiblings } from '../../../buckets/bucket.ts'
import { otherSites, othersKey } from '../../../buckets/sites/bucket.ts'
import { OperationError } from '../../common/errors.ts'
import { formatLocation } from '../../common/cluster/location.ts'
import { siteNamePattern } from '../../common/blog/site-names.ts'
import { callKinds, type RiakKv } from '../../riak/riak-kv.ts'
import { readObject, type RiakReader } from './raw-objects.ts'

/** Listing buckets scans every key of a bucket type. */
const listBucketsTimeoutMs = 300_000

/** Rejects all writes, including the canaries and heartbeats of a ring monitor. */
export function readOnly(riak: RiakKv): RiakKv {
  const kinds = new Map<PropertyKey, string>(Object.entries(callKinds))
  const reject = () =>
    Promise.reject(
      new OperationError('BLOG_REFUSED_BY_RIAK', 'the source of a migration is read-only'),
    )
  return new Proxy(riak, {
    get(client, name): unknown {
      if (kinds.get(name) === 'write') return reject
      const member: unknown = Reflect.get(client, name)
      return typeof member === 'function' ? member.bind(client) : member
    },
  })
}

/** The primary site and its additional sites, including removed ones. A cluster may also hold unrelated blogs. */
export async function listRegisteredSites(
  riak: RiakReader,
  primary: string,
): Promise<readonly string[]> {
  const at = { type: otherSites.type, bucket: primary, key: othersKey }
  const {
    value,
    unreadable: [corrupt],
  } = resolveSiblings(otherSites, (await readObject(riak, at)).siblings)
  if (corrupt !== undefined)
    throw new OperationError('BLOG_UNREADABLE_VALUE', `${formatLocation(at)}: ${corrupt.reason}`)
  return [primary, ...(value?.sites ?? []).map(({ name }) => name)]
}

/** Every site that has data, whether or not it is registered. */
export async function listStoredSites(riak: RiakKv): Promise<readonly string[]> {
  const names = new Set<string>()
  for (const { type } of bucketTypes) {
    for (const name of await riak.listBuckets(type, { timeoutMs: listBucketsTimeoutMs }))
      names.add(name)
  }
  return [...names].filter((name) => siteNamePattern.test(name)).sort()
}
