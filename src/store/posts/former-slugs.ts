/** A slug that was public stays with its post, unless a save explicitly gives it to another public post. */

import { byClock } from '../../../buckets/lattice.ts'
import { isPublic, type Publication } from '../../../buckets/posts/fields/post-fields.ts'
import {
  closedClaims,
  isNumberedSlug,
  type Claim,
  type SlugValue,
} from '../../../buckets/slugs/bucket.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { isId } from '../../common/encoding/ids.ts'
import { limits } from '../../common/limits.ts'
import type { PostView } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { History } from './history.ts'
import type { MergedPost } from './merged-post.ts'
import type { PostSource } from './post-source.ts'

/** Maximum number of posts that are read to find the owner of a former slug or an alias. */
export const claimantsMax = 8

/** Maximum number of revisions that are read to prove that a former slug was never public. */
const draftRevisionsMax = 100

export interface SlugLookup {
  readonly source: PostSource
  readonly slug: string
  readonly value: SlugValue
  readonly nowMs: number
}

/** The parts of a `MergedPost` that decide whether it may take a slug. */
export interface Claimant {
  readonly post: Publication & { readonly id: string }
  readonly value: Pick<MergedPost['value'], 'slugs'>
  readonly view: Pick<MergedPost['view'], 'clock'>
}

/** Unpublishing and deleting keep the publication date. */
function mayHaveBeenPublic(post: Publication, nowMs: number): boolean {
  return post.publishedAt !== null && isPublic({ ...post, status: 'published' }, nowMs)
}

/** @throws OperationError `BLOG_UNSETTLED` if the post is unreachable. */
async function readClaimant(source: PostSource, id: string): Promise<MergedPost | undefined> {
  const read = await source.read(id, 'page')
  const post = read?.merged?.post
  if (read === undefined ? !(await source.canTrustAbsence()) : post?.isUnconfirmed === true)
    throw unsettled(`post ${id}`)
  return read?.merged
}

/** The ended claims of the other posts, most recent first and rejected ones last. Every post has owned its id. */
function listFormerClaims({ slug, value }: SlugLookup, ownId: string): readonly Claim[] {
  const id = slug.toUpperCase()
  return [...closedClaims(value), ...(isId(id) ? [{ postId: id, sinceMs: 0, untilMs: 1 }] : [])]
    .filter(({ postId }) => postId !== ownId)
    .sort((a, b) => (b.untilMs ?? 0) - (a.untilMs ?? 0))
    .slice(0, claimantsMax)
}

/**
 * Finds the first claimant that has been public.
 * @param sinceMs - when the competing claim began.
 */
async function findPublicOwner(
  { source, slug, nowMs }: SlugLookup,
  claims: readonly Claim[],
  sinceMs: number,
): Promise<PostView | undefined> {
  for (const claim of claims) {
    const claimant = await readClaimant(source, claim.postId)
    if (claimant === undefined || !mayHaveBeenPublic(claimant.post, nowMs)) continue
    const { post, value } = claimant
    const periods = value.slugs.filter((held) => held.slug === slug)
    // A claim records only the latest period, so a rejected one can hide an earlier period of ownership.
    const owned = claim.untilMs === 0 ? periods.findLast(({ untilMs = 0 }) => untilMs > 0) : claim
    if (owned === undefined) continue
    // A rejected claim may be stored like a former slug, unless the post records its rejection separately.
    const wasRejected =
      !periods.some(({ untilMs }) => untilMs === 0) &&
      owned.sinceMs > sinceMs &&
      post.slug.replace(/-\d{1,2}$/, '') === slug
    if (!wasRejected) return post
  }
  return undefined
}

/**
 * Returns the id of the post that a slug resolves to. A draft can have the latest claim to another post's former slug
 * after a partition, or if it was saved unchecked. Posts are read only if several have claimed the slug.
 */
export async function resolveClaim(lookup: SlugLookup, latest: Claim): Promise<string> {
  const former = listFormerClaims(lookup, latest.postId)
  if (former.length === 0) return latest.postId
  const post = (await readClaimant(lookup.source, latest.postId))?.post
  if (post !== undefined && mayHaveBeenPublic(post, lookup.nowMs)) return post.id
  const owner = await findPublicOwner(lookup, former, latest.sinceMs)
  return owner === undefined || owner.status === 'deleted' ? latest.postId : owner.id
}

/**
 * Whether another post has been public at the slug more recently than the claimant.
 *
 * @param isNew - the claimant has not been given the slug yet.
 * @throws OperationError `BLOG_UNSETTLED`
 */
export async function isReserved(
  lookup: SlugLookup,
  { post, value }: Claimant,
  isNew: boolean,
): Promise<boolean> {
  const periods = value.slugs.filter(({ slug }) => slug === lookup.slug)
  const ownedUntilMs = Math.max(0, ...periods.map(({ untilMs = 0 }) => untilMs))
  const wasOwner = Date.parse(post.publishedAt ?? '') <= ownedUntilMs
  const former = listFormerClaims(lookup, post.id).filter(
    ({ untilMs = 0 }) => !wasOwner || untilMs > ownedUntilMs,
  )
  const sinceMs = isNew ? Infinity : Math.max(...periods.map((period) => period.sinceMs))
  const owner = await findPublicOwner(lookup, former, sinceMs)
  // A published post can replace a deleted one.
  return owner?.status === 'deleted' ? isNew && post.status !== 'published' : owner !== undefined
}

/**
 * Returns the slug that a post requested before the store gave it its numbered one.
 *
 * @returns undefined if somebody has chosen another slug since, or if the post may have been public at the numbered one.
 */
export async function findRequestedSlug(
  history: History,
  { post, value }: MergedPost,
  nowMs: number,
): Promise<string | undefined> {
  if (isPublic(post, nowMs)) return undefined
  const others = value.slugs.filter(({ slug }) => slug !== post.slug)
  const ownedSinceMs = Math.max(
    ...others.flatMap(({ sinceMs, untilMs }) => (untilMs === 0 ? [] : sinceMs)),
  )
  const [requested] = others
    .filter(({ slug, sinceMs }) => sinceMs > ownedSinceMs && isNumberedSlug(post.slug, slug))
    .sort((a, b) => a.sinceMs - b.sinceMs)
  if (requested === undefined) return undefined
  return (await wasPublic(history, { post, value }, nowMs, post.slug)) ? undefined : requested.slug
}

/**
 * Whether the post has been public, at `slug` if one is given. The revisions decide if they are available, because a
 * draft can be backdated and an unpublished post can lose its date.
 */
export async function wasPublic(
  history: History,
  { post, value }: Pick<MergedPost, 'post' | 'value'>,
  nowMs: number,
  slug?: string,
): Promise<boolean> {
  const lineage = [...value.heads, ...value.ancestors]
  if (lineage.length > draftRevisionsMax) return mayHaveBeenPublic(post, nowMs)
  const revisions = await mapConcurrent(lineage, limits.storeConcurrency, ({ id }) =>
    history.find(value, id).catch(ignoreStoreError),
  )
  return revisions.some((revision) => {
    if (revision === undefined) return mayHaveBeenPublic(post, nowMs)
    const { fields } = revision
    return (slug === undefined || fields.slug === slug) && isPublic(fields, nowMs)
  })
}

/**
 * Whether a save in the editor replaced the slug before the post was first published or scheduled. Such a slug may
 * contain a private working title. The revisions decide, because the publication date can be changed.
 *
 * @returns false if they are unavailable or too many, so that a public URL never stops working.
 */
export async function isDraftOnlySlug(
  history: History,
  { post, value }: MergedPost,
  slug: string,
): Promise<boolean> {
  if (slug === post.slug || slug === post.id.toLowerCase()) return false
  const periods = value.slugs.filter((held) => held.slug === slug)
  const endMs = Math.max(0, ...periods.map(({ untilMs = Infinity }) => untilMs))
  const lineage = [...value.heads, ...value.ancestors].sort(byClock)
  // The slug ended with this save, or with the merge that followed it.
  const rename = lineage.findLast(({ clock, parents }) => clock <= endMs && parents.length === 1)
  if (rename === undefined) return false
  const renamed = await history.find(value, rename.id).catch(ignoreStoreError)
  // API clients and publishing apps were given the draft's URL, and rely on its redirect.
  if (renamed?.together === undefined || renamed.fields.slug === slug) return false

  // Every revision that is earlier than the rename, or concurrent with it, must be unpublished.
  const descendants = new Set([rename.id])
  const others = new Set<string>()
  for (const { id, parents } of lineage) {
    if (id === rename.id || parents.some((parent) => descendants.has(parent))) descendants.add(id)
    else others.add(id)
  }
  const known = new Set(lineage.map(({ id }) => id))
  const isComplete = lineage.every(({ parents }) => parents.every((id) => known.has(id)))
  if (!isComplete || others.size > draftRevisionsMax) return false
  for (const id of [...others].toReversed()) {
    const fields = (await history.find(value, id).catch(ignoreStoreError))?.fields
    if (fields === undefined || fields.deferred !== undefined) return false
    if (fields.status === 'published') return false
    if (rename.parents.includes(id) && fields.slug !== slug) return false
  }
  return true
}
