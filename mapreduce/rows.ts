/**
 * The rows that MapReduce jobs return. Besides listing and thread rows, there are two kinds:
 *
 *     ["slug", key, post id, since, until or null]     a post's claim to a slug
 *     ["unresolved", type, bucket, key]                the store must read this object itself
 *
 * Rows have more than two elements, because Riak turns lists of pairs into objects. The length identifies the kind: 6
 * for posts and comments, 5 for slugs and 4 for unresolved objects.
 */

import type { Location } from '../src/common/cluster/location.ts'
import { authorKeys } from '../buckets/names.ts'
import { commentClock, commentVersion, effectiveStatus } from '../buckets/comments/bucket.ts'
import type { CommentValue } from '../buckets/comments/schema.ts'
import { nextClock } from '../buckets/lattice.ts'
import { sortKey } from '../buckets/listings/listing.ts'
import { isOmitted, type PostFields } from '../buckets/posts/fields/post-fields.ts'
import { latestSlugClaims } from '../buckets/posts/bucket.ts'
import type { HeldSlug, ListingMembership } from '../buckets/posts/schema.ts'
import type { Claim } from '../buckets/slugs/bucket.ts'
import { isText } from './stored-values.ts'
import { isJsonObject } from '../src/common/encoding/json.ts'

export type ClaimRow = readonly [
  kind: 'slug',
  /** Key in the bucket `slugs`: a slug, or `alias/<path>`. */
  key: string,
  postId: string,
  sinceMs: number,
  /** When the claim ended, or null if it is still open. */
  untilMs: number | null,
]

export type UnresolvedRow = readonly [kind: 'unresolved', type: string, bucket: string, key: string]

export function aliasKey(path: string): string {
  return `alias/${path}`
}

/** All claims of a post: the latest period of each slug, and its aliases, whose claims have always ended. */
export function claimRows(post: {
  readonly id: string
  readonly slugs: readonly HeldSlug[]
  readonly fields: { readonly aliases: readonly string[] }
}): readonly ClaimRow[] {
  const rows: ClaimRow[] = latestSlugClaims(post.slugs).map(({ slug, sinceMs, untilMs }) => [
    'slug',
    slug,
    post.id,
    sinceMs,
    untilMs ?? null,
  ])
  for (const path of post.fields.aliases) rows.push(['slug', aliasKey(path), post.id, 0, 0])
  return rows
}

/** The stored claims to a slug, for comparison with `claimRows`. */
export function storedClaimRows(key: string, claims: readonly Claim[]): readonly ClaimRow[] {
  return claims.map(({ postId, sinceMs, untilMs }) => [
    'slug',
    key,
    postId,
    sinceMs,
    untilMs ?? null,
  ])
}

export function unresolved(location: Location): UnresolvedRow {
  return ['unresolved', location.type, location.bucket, location.key]
}

/**
 * Converts the `not_found` result that Riak returns instead of calling a JavaScript function. It omits the type
 * `default`.
 */
export function parseNotFound(result: unknown): UnresolvedRow | undefined {
  if (!isJsonObject(result) || !isJsonObject(result['not_found'])) return undefined
  const { bucket_type: type = 'default', bucket, key } = result['not_found']
  return isText(type) && isText(bucket) && isText(key)
    ? unresolved({ type, bucket, key })
    : undefined
}

export type PostRow = readonly [
  index: string,
  sort: string,
  id: string,
  clock: number,
  /** Head revision ids, sorted, joined by `.`. */
  version: string,
  present: 0 | 1,
]

/** The listings that a post belongs in. Pages, and posts that are unpublished or omitted, belong in none. */
export function deriveMemberships(fields: PostFields): readonly ListingMembership[] {
  if (fields.status !== 'published' || fields.kind !== 'post' || fields.publishedAt === null) {
    return []
  }
  if (isOmitted(fields)) return []
  const atMs = Date.parse(fields.publishedAt)
  const month = fields.publishedAt.slice(0, 7)
  const indexes = [
    'all',
    `month/${month}`,
    ...fields.tags.map((tag) => `tag/${tag}`),
    ...authorKeys(fields.author).map((key) => `author/${key}`),
    ...(fields.pinned === true ? ['pinned'] : []),
  ]
  return indexes.map((index) => ({ index, atMs }))
}

/**
 * The listing entries of a post. Used for every write, by `index rebuild` and by `index verify`.
 *
 *     post ──map──▶ [index, sort, post id, clock, heads, present]      one row for each listing
 *
 * Rows omit the title and summary to keep job results small. The store adds them.
 *
 * @param post.places - every listing the post has been in. Those it has left get a tombstone row.
 * @param memberships - its current listings. Jobs cannot derive relation listings, so the store reads such posts
 *   itself.
 */
export function postRows(
  post: {
    readonly id: string
    readonly places: readonly ListingMembership[]
    readonly heads: readonly { readonly id: string }[]
    readonly fields: PostFields
    readonly clock: number
  },
  memberships: readonly ListingMembership[] = deriveMemberships(post.fields),
): readonly PostRow[] {
  const current = new Set(memberships.map(membershipKey))
  const all = new Map(
    [...post.places, ...memberships].map((membership) => [membershipKey(membership), membership]),
  )
  const version = post.heads
    .map((head) => head.id)
    .sort()
    .join('.')
  return [...all].map(([name, { index, atMs }]) => [
    index,
    sortKey(atMs, post.id),
    post.id,
    post.clock,
    version,
    current.has(name) ? 1 : 0,
  ])
}

function membershipKey(membership: ListingMembership): string {
  return `${membership.atMs} ${membership.index}`
}

export type CommentRow = readonly [
  listing: string,
  sort: string,
  id: string,
  clock: number,
  version: string,
  present: 0 | 1,
]

/** Name of the thread that readers see. */
export function publicThreadName(postId: string): string {
  return postId
}

/** Name of the thread with pending comments and spam. */
export function heldThreadName(postId: string): string {
  return `${postId}/held`
}

/**
 * The thread entries of a comment. Used for every write, by `index rebuild` and by `index verify`.
 *
 *     comment ──map──▶ [listing, sort, comment id, clock, version, present]
 *
 * Approved comments are in the thread of their post, which readers see. Comments that wait for a moderator,
 * and spam, are in a second thread ("held"), so that pages neither read nor count them.
 */
export function commentRows(comment: CommentValue): readonly CommentRow[] {
  const status = effectiveStatus(comment)
  const isHeld = status === 'pending' || status === 'spam'
  const sort = sortKey(comment.createdAtMs, comment.id)
  const clock = commentClock(comment)
  const version = commentVersion(comment)
  const rows: readonly CommentRow[] = [
    [
      publicThreadName(comment.postId),
      sort,
      comment.id,
      clock,
      version,
      status === 'approved' ? 1 : 0,
    ],
    [heldThreadName(comment.postId), sort, comment.id, clock, version, isHeld ? 1 : 0],
  ]
  // A comment whose status never changed needs no tombstone in the other thread.
  const isUntouched = clock <= nextClock(comment.createdAtMs, [])
  return isUntouched ? rows.filter(([, , , , , present]) => present === 1) : rows
}
