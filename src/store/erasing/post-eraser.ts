/**
 * Erases comments, and posts with all their derived and dependent objects.
 *
 *     collect references ──▶ write tombstones ──▶ revisions, drafts, comments
 *                                            └──▶ slugs, listings, quarantine
 *
 * After an interruption, `purgeErasedData` finishes the work with a full scan.
 */

import { drafts as draftBucket } from '../../../buckets/drafts/bucket.ts'
import {
  comments as commentBucket,
  commentClock,
  queueField,
  erasedComment,
} from '../../../buckets/comments/bucket.ts'
import { postListings } from '../../../buckets/indexes/bucket.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { erasedPrefix, termRange } from '../../../buckets/bucket.ts'
import type { PostFields } from '../../../buckets/posts/fields/post-fields.ts'
import { posts as postBucket, adminListField } from '../../../buckets/posts/bucket.ts'
import {
  erasedPost,
  isReference,
  revisions as revisionBucket,
} from '../../../buckets/posts/schema.ts'
import { quarantine as quarantineBucket } from '../../../buckets/quarantine/bucket.ts'
import { findPostId } from '../../../buckets/registry/lookup.ts'
import { slugs as slugBucket } from '../../../buckets/slugs/bucket.ts'
import { threads as threadBucket } from '../../../buckets/threads/bucket.ts'
import { aliasKey, heldThreadName, publicThreadName } from '../../../mapreduce/rows.ts'
import { toBatches, mapConcurrent, retryWhileBusy } from '../../common/concurrency/async.ts'
import { unpaced, type Pace } from '../../common/jobs/background-pace.ts'
import { ignoreUnsettled } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { pageIndex, pageKeys } from '../../riak/index-pages.ts'
import type { ErasureCounts } from '../blog/erasure-operations.ts'
import { isPostListing, tagCatalog } from '../listings/listings.ts'
import type { Lists } from '../listings/lists.ts'
import { currentMemberships, relationsByListing } from '../listings/relations.ts'
import type { StoreCore } from '../objects/core.ts'
import { isAlreadyStored } from '../objects/merged-object.ts'
import { idOfKey, postOfKey } from '../objects/keys.ts'
import { keysUnder, removeObjects } from '../objects/remove.ts'
import type { ErasedPosts } from '../posts/erased-posts.ts'
import type { PostWriter } from '../posts/post-writer.ts'
import { removeFromListings, releaseSlugs, stripListing, type IsErased } from './erased-entries.ts'
import type { Lookups } from './lookups.ts'
import { referencedFiles } from '../media/file-usage.ts'
import { readWorkingCopyFiles, findUnreferencedFiles } from './orphaned-files.ts'

export interface PostEraserOptions extends StoreCore, Lists {
  readonly writer: PostWriter
  readonly erasedPosts: ErasedPosts
  /** Resolves when this server has derived what it wrote. */
  readonly settle: () => Promise<void>
  /** Includes the profiles. See `Profiles.text`. */
  readonly settingsText: (previewed?: readonly string[]) => Promise<string>
}

/** Where data from the posts is stored, other than under keys that begin with their ids. */
export interface PostFootprint {
  readonly ids: readonly string[]
  readonly counts: Pick<ErasureCounts, 'posts' | 'revisions' | 'drafts' | 'comments'>
  /** Keys of `<post>/<comment>`. */
  readonly comments: readonly string[]
  /** Keys in `slugs`. */
  readonly addresses: ReadonlySet<string>
  readonly listings: ReadonlySet<string>
  readonly fileReferences: readonly string[]
}

/** Reads every revision and autosave of the posts, without writing. */
export async function collectFootprint(
  options: PostEraserOptions,
  lookups: Lookups,
  ids: readonly string[],
): Promise<PostFootprint> {
  const { objects } = options
  const addresses = new Set<string>()
  const listings = new Set<string>()
  const files = new Set<string>()
  const collect = (fields: PostFields): void => {
    if (fields.slug !== '') addresses.add(fields.slug)
    for (const alias of fields.aliases) addresses.add(aliasKey(alias))
    for (const { index } of currentMemberships(fields, relationsByListing(fields, [])))
      listings.add(index)
    for (const hash of referencedFiles(fields)) files.add(hash)
  }
  const comments: string[] = []
  let posts = 0
  let revisions = 0
  let drafts = 0
  for (const id of ids) {
    const value = (await objects.read(postBucket, id, 'edit'))?.value
    if (value !== undefined && value.erased === undefined) posts += 1
    for (const { slug } of value?.slugs ?? []) addresses.add(slug)
    for (const { index } of value?.places ?? []) listings.add(index)
    for (const head of value?.heads ?? []) if (!isReference(head)) collect(head.fields)
    const revisionKeys =
      (await lookups.attempt(() => keysUnder(options, revisionBucket.type, id))) ?? []
    revisions += revisionKeys.length
    await mapConcurrent(revisionKeys, limits.storeConcurrency, async (key) => {
      const revision = (await objects.read(revisionBucket, key, 'edit'))?.value
      if (revision !== undefined) collect(revision.fields)
    })
    const draftKeys = (await lookups.attempt(() => keysUnder(options, draftBucket.type, id))) ?? []
    drafts += draftKeys.length
    await mapConcurrent(draftKeys, limits.storeConcurrency, async (key) => {
      const draft = (await objects.read(draftBucket, key, 'edit'))?.value
      for (const { fields } of draft?.heads ?? [])
        for (const hash of referencedFiles(fields)) files.add(hash)
    })
    for (const file of await readWorkingCopyFiles(options, id)) files.add(file)
    comments.push(...((await lookups.attempt(() => liveCommentKeys(options, id))) ?? []))
  }
  const counts = { posts, revisions, drafts, comments: comments.length }
  return { ids, counts, comments, addresses, listings, fileReferences: [...files] }
}

/** @returns hashes of the referenced files that only the posts `ids` use. */
export async function findOrphanedFiles(
  options: PostEraserOptions,
  references: readonly string[],
  ids: readonly string[],
  previewed?: readonly string[],
): Promise<readonly string[]> {
  if (references.length === 0) return []
  return findUnreferencedFiles(
    options,
    references,
    isAmong(ids),
    await options.settingsText(previewed),
  )
}

/** Lists a post's unerased comments using only the indexes, because there may be 100,000. */
async function liveCommentKeys(core: StoreCore, postId: string): Promise<readonly string[]> {
  const keys = await keysUnder(core, commentBucket.type, postId)
  if (keys.length === 0) return keys
  const tombstoned = new Set(await tombstoneKeys(core, commentBucket.type, queueField))
  return keys.filter((key) => !tombstoned.has(key))
}

/**
 * @param onComment - called after each comment.
 * @returns how many objects were written or deleted.
 */
export async function erasePosts(
  options: PostEraserOptions,
  lookups: Lookups,
  footprint: PostFootprint,
  onComment?: () => void,
): Promise<number> {
  const { ids } = footprint
  if (ids.length === 0) return 0
  const isErased = isAmong(ids)
  let written = 0
  try {
    await mapConcurrent(ids, limits.storeConcurrency, (id) => tombstonePost(options, id))
    // Entries that are being derived from the posts are written first, so that they are removed, too.
    await options.settle()
    written += await releaseSlugs(options, [...footprint.addresses], isErased)
    written += await removeFromListings(options, [...footprint.listings], isErased)
  } finally {
    if (footprint.counts.posts > 0)
      for (const postId of ids) options.events.emit({ kind: 'erased', postId })
  }
  await lookups.attempt(async () => {
    for (const id of ids) written += await options.erasedPosts.clean(id)
    written += await eraseComments(options, footprint.comments, onComment)
    written += await emptyQuarantine(options, isErased)
  })
  return written
}

function tombstonePost({ objects, queue, clock }: PostEraserOptions, id: string): Promise<void> {
  return queue.run(`posts/${id}`, async () => {
    const found = await objects.read(postBucket, id, 'edit')
    if (found?.value?.erased !== undefined && isAlreadyStored(postBucket, found.value, found))
      return
    const heads = found?.value?.heads ?? []
    const knownClocks = heads.map((head) => head.clock)
    const erasedClock = found?.value?.erased ?? nextClock(clock.nowMs(), knownClocks)
    // Unreadable siblings would be copied to quarantine before they are replaced.
    const before = found && { ...found, unreadable: [] }
    await objects.putUnion(postBucket, id, erasedPost(id, erasedClock), before)
  })
}

/**
 * Replaces each comment with a tombstone, then removes it from its threads.
 *
 * @param keys - `<post>/<comment>`.
 * @param onComment - called after each.
 * @returns how many objects were written.
 */
export async function eraseComments(
  core: StoreCore & Pick<Lists, 'threads'>,
  keys: readonly string[],
  onComment?: () => void,
): Promise<number> {
  return (await tombstoneComments(core, keys, onComment)) + (await removeFromThreads(core, keys))
}

/** @returns how many were written. */
async function tombstoneComments(
  core: StoreCore,
  keys: readonly string[],
  onComment?: () => void,
): Promise<number> {
  const tombstoned = await mapConcurrent(keys, limits.storeConcurrency, async (key) => {
    const isWritten = await retryWhileBusy(core.clock, () => tombstoneComment(core, key))
    onComment?.()
    return isWritten
  })
  return tombstoned.filter((isWritten) => isWritten).length
}

/**
 * Scans the full threads of the affected posts.
 * @returns the number of objects written.
 */
async function removeFromThreads(
  core: StoreCore & Pick<Lists, 'threads'>,
  keys: readonly string[],
): Promise<number> {
  let written = 0
  core.threads.writer.clearCache()
  for (const [postId, postKeys] of Map.groupBy(keys, postOfKey)) {
    const ids = new Set(postKeys.map(idOfKey))
    for (const name of [publicThreadName(postId), heldThreadName(postId)]) {
      const stripped = await retryWhileBusy(core.clock, () =>
        stripListing(core, threadBucket, name, (id) => ids.has(id)),
      )
      written += stripped.written
    }
  }
  core.threads.writer.clearCache()
  return written
}

/** @returns false if the tombstone was already in place. */
function tombstoneComment(core: StoreCore, key: string): Promise<boolean> {
  const { objects, queue, clock } = core
  return queue.run(`comments/${key}`, async () => {
    const found = await objects.read(commentBucket, key, 'edit')
    if (found === undefined && core.cluster.isSettled()) return false
    const value = found?.value
    const identity = {
      id: idOfKey(key),
      postId: postOfKey(key),
      createdAtMs: value?.createdAtMs ?? 0,
    }
    const knownClocks = value === undefined ? [] : [commentClock(value), value.report?.clock ?? 0]
    const next = erasedComment(identity, value?.erased ?? nextClock(clock.nowMs(), knownClocks))
    if (found !== undefined && isAlreadyStored(commentBucket, next, found)) return false
    // Unreadable siblings would be copied to quarantine before they are replaced.
    await objects.putUnion(commentBucket, key, next, found && { ...found, unreadable: [] })
    return true
  })
}

/**
 * Deletes the posts' quarantined values.
 * @returns how many were deleted.
 */
async function emptyQuarantine(core: StoreCore, isErased: IsErased): Promise<number> {
  const { riak, site, objects } = core
  let removed = 0
  for await (const keys of pageKeys(riak, { type: quarantineBucket.type, bucket: site })) {
    const matches = await mapConcurrent(keys, limits.storeConcurrency, async (key) => {
      const copy = (await objects.read(quarantineBucket, key, 'edit'))?.value
      const postId = copy && findPostId(copy)
      return postId !== undefined && isErased(postId)
    })
    const erasedKeys = keys.filter((_, at) => matches[at])
    await removeObjects(core, quarantineBucket.type, erasedKeys)
    removed += erasedKeys.length
  }
  return removed
}

function isAmong(ids: readonly string[]): IsErased {
  const all = new Set(ids)
  return (id) => all.has(id)
}

/**
 * Removes erased data that a recovered node or a backup has reintroduced. Post and comment tombstones win over stale
 * values, but deleted dependent objects can reappear.
 *
 * Finds the tombstones by secondary index, then scans all slugs and listings for their ids.
 *
 * @returns how many objects had to be written or deleted.
 */
export async function purgeErasedData(
  options: PostEraserOptions,
  pace: Pace = unpaced,
): Promise<number> {
  const { riak, site, writer } = options
  const posts = await listErasedPosts(options)
  const comments = new Set(await tombstoneKeys(options, commentBucket.type, queueField))
  let written = 0
  for (const id of posts) {
    const settled = await pace(() => writer.reconcile(id))
    if (settled !== undefined && 'isErased' in settled && settled.isWritten) written += 1
    for (const key of await keysUnder(options, commentBucket.type, id)) comments.add(key)
  }
  for (const keys of toBatches([...comments], limits.sweepPageKeys)) {
    written += await pace(() => tombstoneComments(options, keys))
  }
  for (const [postId, keys] of Map.groupBy([...comments], postOfKey)) {
    const stripped = await pace(() => removeFromThreads(options, keys))
    if (stripped > 0) options.events.emit({ kind: 'erased', postId })
    written += stripped
  }
  if (posts.length === 0) return written
  const isErased = isAmong(posts)
  for await (const keys of pageKeys(riak, { type: slugBucket.type, bucket: site })) {
    written += await pace(() => releaseSlugs(options, keys, isErased))
  }
  // A count that another server wrote during the erasure may have outlived the listing of its tag.
  const tags = await options.catalogs.reader.all(tagCatalog, 'edit').catch(ignoreUnsettled)
  const names = (tags ?? []).map(({ id }) => `tag/${id}`)
  for await (const keys of pageKeys(riak, { type: postListings.type, bucket: site })) {
    names.push(...keys.filter(isPostListing))
  }
  for (const batch of toBatches([...new Set(names)], limits.sweepBatch)) {
    written += await pace(() => removeFromListings(options, batch, isErased))
  }
  return written + (await pace(() => emptyQuarantine(options, isErased)))
}

export function listErasedPosts(core: StoreCore): Promise<readonly string[]> {
  return tombstoneKeys(core, postBucket.type, adminListField)
}

async function tombstoneKeys(
  { riak, site }: StoreCore,
  type: string,
  field: string,
): Promise<readonly string[]> {
  const found = new Set<string>()
  const query = { type, bucket: site, field, ...termRange(erasedPrefix) }
  for await (const keys of pageIndex(riak, query)) for (const key of keys) found.add(key)
  return [...found]
}
