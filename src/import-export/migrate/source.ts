/** Read-only access to the source, and the sites in it. */

import { bucketTypes } from '../../../buckets/bucket-types.ts'
import { resolveSiblings } from '../../../buckets/bucket.ts'
import { otherSites, othersKey, sites, storedSettings } from '../../../buckets/sites/bucket.ts'
import { OperationError } from '../../common/errors.ts'
import { formatLocation, type Location } from '../../common/cluster/location.ts'
import { siteNamePattern } from '../../common/blog/site-names.ts'
import type { Clock } from '../../common/ports.ts'
import { callKinds, type GetOptions, type RiakKv } from '../../riak/riak-kv.ts'
import { isUserData } from './key-rules.ts'
import { listKeys, readObject, type RiakReader } from './raw-objects.ts'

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

/** Finds an object that somebody created in this site, as opposed to what a server or command stores by itself. */
export async function findUserData(
  riak: RiakReader,
  bucket: string,
  clock: Clock,
  quorums?: GetOptions,
): Promise<Location | undefined> {
  for (const { type } of bucketTypes) {
    for await (const key of listKeys(riak, { type, bucket }, clock)) {
      const at = { type, bucket, key }
      if (isUserData(at) && (await readObject(riak, at, quorums)).siblings.length > 0) return at
    }
  }
  // A server stores empty settings when it first starts.
  const at = { type: sites.type, bucket, key: 'settings' }
  const { value } = resolveSiblings(sites, (await readObject(riak, at, quorums)).siblings)
  return storedSettings.some((name) => value?.[name] !== undefined) ? at : undefined
}
