/** What the migration knows about particular keys. A key that is not mentioned here is still copied. */

import { authors } from '../../buckets/authors/bucket.ts'
import { resolveSiblings, type Bucket } from '../../buckets/bucket.ts'
import { copies } from '../../buckets/collaboration/copies.ts'
import { comments } from '../../buckets/comments/bucket.ts'
import { drafts } from '../../buckets/drafts/bucket.ts'
import { erasures } from '../../buckets/erasures/bucket.ts'
import { catalogs, postListings } from '../../buckets/indexes/bucket.ts'
import { media } from '../../buckets/media/bucket.ts'
import { posts } from '../../buckets/posts/bucket.ts'
import { otherSites, sites } from '../../buckets/sites/bucket.ts'
import { slugs } from '../../buckets/slugs/bucket.ts'
import { newsletters } from '../../buckets/subscribers/newsletter.ts'
import { readers } from '../../buckets/subscribers/reader.ts'
import { subscribers, subscriptionState } from '../../buckets/subscribers/subscriber.ts'
import { threads } from '../../buckets/threads/bucket.ts'
import { tokens } from '../../buckets/tokens/bucket.ts'
import { viewDays } from '../../buckets/views/bucket.ts'
import { webhookRegistry } from '../../buckets/webhooks/bucket.ts'
import type { Location } from '../kernel/location.ts'
import type { Content, Sibling } from '../riak/riak-kv.ts'

const matching =
  (pattern: RegExp) =>
  ({ type, key }: Location): boolean =>
    pattern.test(`${type}/${key}`)

type KeyTest = (at: Location) => boolean

/** Node failures, canary watermarks, heartbeats and maintenance progress describe one cluster and are not copied. */
export const isClusterLocal: KeyTest = matching(/^indexes\/(?:ring|sweep|keeper|jobs)\//)

/** Opening a checkpoint raises this watermark, so it can be ahead of the original store's. */
export const isEpoch: KeyTest = matching(/^indexes\/cache\/reset$/)

/** Never deleted: erasure replaces a post or comment with an empty value. */
export const isPermanent: KeyTest = matching(
  /^(?:posts\/|comments\/|sites\/(?:erasures\/|views\/|others$|settings$))/,
)

export const isDeletedOnlyByErasure: KeyTest = matching(/^(?:authors|revisions|tokens)\//)

/** Created only by users, never by a server that runs on an empty store. */
export const isUserData: KeyTest = matching(
  /^(?:(?:posts|revisions|drafts|comments|media|authors|tokens)\/|sites\/(?:subscribers\/|erasures\/|others$))/,
)

const isSubscriber = matching(/^sites\/subscribers\//)

/** Servers delete subscribers who have not confirmed within a month. */
export function mayExpire(at: Location, siblings: readonly Sibling[]): boolean {
  const value = isSubscriber(at) ? resolveSiblings(subscribers, siblings).value : undefined
  return value !== undefined && subscriptionState(value) === undefined
}

/** Buckets whose merge can remove data, with their keys if they share a bucket type. */
const mergeable: readonly (readonly [Bucket<unknown>, RegExp?])[] = [
  [posts],
  [comments],
  [drafts],
  [authors],
  [tokens],
  [slugs],
  [threads],
  [postListings],
  [catalogs],
  [media, /^\w{64}$/],
  [sites, /^settings$/],
  [otherSites, /^others$/],
  [newsletters, /^newsletter$/],
  [subscribers, /^subscribers\//],
  [readers, /^readers\//],
  [erasures, /^erasures\//],
  [webhookRegistry, /^webhooks$/],
  [viewDays, /^views\//],
  [copies, /^together\/\w+\/copy$/],
]

/** @returns undefined for an unknown key, or if a value is unreadable. */
export function mergeValues(at: Location, siblings: readonly Sibling[]): Content | undefined {
  for (const [bucket, keys] of mergeable) {
    if (bucket.type !== at.type || keys?.test(at.key) === false) continue
    const { value, unreadable } = resolveSiblings(bucket, siblings)
    if (value === undefined || unreadable.length > 0) continue
    return {
      value: bucket.encode(value),
      contentType: 'application/json',
      indexes: bucket.indexes(value),
    }
  }
  return undefined
}
