/**
 * Slug ownership. Claims are derived from the slugs recorded in each post, and the second post to claim one gets a
 * numbered slug.
 *
 * Riak has no compare-and-set, so a new claim wins only if its put returns no other open claim. Quorums overlap, so at
 * most one of several concurrent claims wins, but they may all see each other. A claim that collides is therefore
 * withdrawn and tried again. The last post to withdraw finds the slug free, unless another has claimed it again.
 * A save's claim is tentative until a second put confirms it, so that a colliding claim never displaces the winner.
 *
 * A save never takes a slug that is in use, but both sides of a partition may assign the same one. The post that was
 * published under it first then keeps it; between drafts, the earlier claim wins (`chooseOwner`). See
 * `former-slugs.ts` for slugs that redirect.
 */

import { isPublic } from '../../../buckets/posts/fields/post-fields.ts'
import {
  fromClaims,
  openClaims,
  owner,
  withSlugSuffix,
  slugs as slugBucket,
  type Claim,
  type SlugValue,
} from '../../../buckets/slugs/bucket.ts'
import { markPartial } from '../../../buckets/partial.ts'
import { claimRows as postClaims, type ClaimRow } from '../../../mapreduce/rows.ts'
import { mapConcurrent, sleep, type KeyedQueue } from '../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'
import type { ReadTuning } from '../blog/blog.ts'
import type { SlugRequest } from '../blog/input/draft-slug.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { MergedObject } from '../objects/merged-object.ts'
import type { Objects } from '../objects/objects.ts'
import { requireKnown } from '../objects/replica-reader.ts'
import { isReserved, type Claimant } from './former-slugs.ts'
import type { MergedPost } from './merged-post.ts'
import type { PostSource } from './post-source.ts'

/** The highest numeric suffix (`slug-2`, …) tried before falling back to the post id. */
const slugNumbersMax = 50

/** The unit of the backoff after repeated collisions: about the duration of one claim. */
const backoffSlotMs = 20

/** A key of the bucket `slugs`, and the claim of one post to it. */
export interface KeyedClaim {
  readonly key: string
  readonly claim: Claim
}

/** A new claim whose put returned another post's open claim. */
export interface Collision extends KeyedClaim {
  /** The number of competing posts with a smaller id. */
  readonly rank: number
}

export interface ClaimResult {
  readonly isWritten: boolean
  /** The post's current slug belongs to another post. */
  readonly isLost: boolean
  /** Set if the other post may have lost the slug too. */
  readonly collision?: Collision
  /** Other posts that claim this post's slug and need a new one. */
  readonly losers: readonly string[]
}

export interface ClaimOptions {
  /** Claims are put without reading first; if the slug exists, it comes back as a sibling. For new posts of an import. */
  readonly isBlind: boolean
  /** The post was just saved, as opposed to being derived again. */
  readonly isSave: boolean
  /** The save did not name the slug. */
  readonly isSlugImplicit: boolean
}

interface StoredClaim extends KeyedClaim {
  readonly value: SlugValue
  readonly object: MergedObject<SlugValue> | undefined
  readonly isWritten: boolean
  /** `existing` if the claim was already stored or has ended. */
  readonly outcome: 'new' | 'skipped' | 'existing'
}

/** All claims of a post, by the same function that the index jobs use. */
export function claimRows(merged: MergedPost): readonly KeyedClaim[] {
  const { id, slugs } = merged.value
  return postClaims({ id, slugs, fields: merged.view.fields }).map(claimOfRow)
}

export function claimOfRow([, key, postId, sinceMs, untilMs]: ClaimRow): KeyedClaim {
  return { key, claim: { postId, sinceMs, ...(untilMs === null ? {} : { untilMs }) } }
}

const displacesFormerOwner = ({ post, view }: Claimant, isSlugImplicit: boolean): boolean =>
  !isSlugImplicit && isPublic(post, view.clock)

export class Slugs {
  readonly #objects: Objects
  readonly #queue: KeyedQueue
  readonly #clock: Clock

  constructor(objects: Objects, queue: KeyedQueue, clock: Clock) {
    this.#objects = objects
    this.#queue = queue
    this.#clock = clock
  }

  /** @throws OperationError `BLOG_UNSETTLED` */
  async find(key: string, tuning?: ReadTuning): Promise<SlugValue | undefined> {
    const lookup = await this.#objects.lookUp(slugBucket, key, 'page', tuning)
    return requireKnown(lookup, `the slug ${key}`)?.value
  }

  /** Reads from a quorum, before a claim. */
  async readFresh(key: string): Promise<SlugValue | undefined> {
    return (await this.#objects.read(slugBucket, key, 'edit'))?.value
  }

  async claimAll(
    merged: MergedPost,
    source: PostSource,
    { isBlind, isSave, isSlugImplicit }: ClaimOptions,
  ): Promise<ClaimResult> {
    const { id, slugs } = merged.value
    const { fields, clock } = merged.view
    const isNewSlug =
      isSave && slugs.some(({ slug, sinceMs }) => slug === fields.slug && sinceMs >= clock)
    // The claim of a published post may only be missing because its replicas have not caught up after a partition.
    const yields = isNewSlug || fields.status !== 'published'
    const yieldsToFormerOwner = isNewSlug
      ? !displacesFormerOwner(merged, isSlugImplicit)
      : fields.publishedAt === null
    const hasFormerOwner = async (value: SlugValue): Promise<boolean> =>
      yieldsToFormerOwner &&
      this.#isReserved(source, { key: fields.slug, value }, merged, isNewSlug)
    // A claim that cannot win is not written, because it would turn away a concurrent one that can.
    const isUnavailable = async (value: SlugValue): Promise<boolean> =>
      (yields && isTaken(value, id)) || hasFormerOwner(value)
    // An import saves the second put.
    const isTentative = isNewSlug && !isBlind
    const results = await mapConcurrent(claimRows(merged), limits.storeConcurrency, (row) =>
      this.#claim(
        isTentative && row.key === fields.slug
          ? { ...row, claim: { ...row.claim, isTentative } }
          : row,
        isBlind,
        isUnavailable,
      ),
    )
    const isWritten = results.some((result) => result.isWritten)
    const current = results.find(({ key }) => key === fields.slug)
    if (current === undefined) return { isWritten, isLost: false, losers: [] }
    const { key, claim, value, outcome } = current
    if (outcome === 'skipped') return { isWritten, isLost: true, losers: [] }
    const claimants = openClaims(value).map(({ postId }) => postId)
    // Even the earliest claim yields, because the other post's author may have been given the URL.
    if (outcome === 'new' && yields && isTaken(value, id)) {
      const rank = claimants.filter((other) => other < id).length
      return { isWritten, isLost: true, losers: [], collision: { key, claim, rank } }
    }
    if (!claimants.includes(id)) return { isWritten, isLost: false, losers: [] }
    const isLost =
      (await hasFormerOwner(value)) || (await chooseOwner(source, key, value))?.postId !== id
    if (isLost) return { isWritten, isLost, losers: [] }
    // A tentative claim is withdrawn by its own save, or by the sweeper after a crash.
    const losers = listConfirmed(value).flatMap(({ postId }) => (postId === id ? [] : postId))
    const tentative = findTentative(value, id)
    if (tentative !== undefined) await this.#confirm(current)
    return { isWritten: isWritten || tentative !== undefined, isLost, losers }
  }

  async #confirm({ key, claim, value, object }: StoredClaim): Promise<void> {
    const delta = markPartial(fromClaims([toConfirmed(claim)]), true)
    await this.#objects.putUnion(slugBucket, key, slugBucket.merge(value, delta), object)
  }

  /**
   * Ends a claim that collided. After repeated collisions, each post then waits for a different time.
   *
   * @param attempt - the number of earlier collisions.
   */
  async withdraw({ key, claim, rank }: Collision, attempt: number): Promise<void> {
    await this.#claim({ key, claim: { ...toConfirmed(claim), untilMs: 0 } }, false)
    const backoffMs = rank * backoffSlotMs * (2 ** attempt - 1)
    if (backoffMs > 0) await sleep(this.#clock, backoffMs)
  }

  /** Whether a slug that the post once lost is now known to be free for it. */
  async hasBecomeFree(key: string, { post, view }: Claimant, source: PostSource): Promise<boolean> {
    const value = await this.readFresh(key).catch(ignoreStoreError)
    if (value === undefined || value.isPartial === true || isTaken(value, post.id)) return false
    // The post has lost the slug, so an earlier period in which it held it gives it no precedence.
    const claimant = { post, view, value: { slugs: [] } }
    return !(await this.#isReserved(source, { key, value }, claimant, true))
  }

  /** The slug that a save which requests `key` would get, if no other post claims one in the meantime. */
  async forecast(
    key: string,
    claimant: Claimant,
    source: PostSource,
    { isSlugImplicit, taken }: SlugRequest,
  ): Promise<string> {
    if (taken.includes(key)) return this.numbered(key, claimant, source, taken)
    const value = await this.readFresh(key)
    if (value === undefined) return key
    const isUnavailable =
      isTaken(value, claimant.post.id) ||
      (!displacesFormerOwner(claimant, isSlugImplicit) &&
        (await this.#isReserved(source, { key, value }, claimant, true)))
    return isUnavailable ? this.numbered(key, claimant, source, taken) : key
  }

  /** Finds the first free `<slug>-<n>`. If two servers pick the same one, the second post gets the next number. */
  async numbered(
    slug: string,
    claimant: Claimant,
    source: PostSource,
    taken: readonly string[] = [],
  ): Promise<string> {
    const postId = claimant.post.id
    for (let n = 2; n <= slugNumbersMax; n++) {
      const candidate = withSlugSuffix(slug, n)
      if (taken.includes(candidate)) continue
      const value = await this.readFresh(candidate)
      if (value === undefined) return candidate
      // Skip even a later competing claim, because its author may already have seen the URL.
      if (isTaken(value, postId)) continue
      if (!(await this.#isReserved(source, { key: candidate, value }, claimant, true)))
        return candidate
    }
    return uniqueSlug(slug, postId)
  }

  /** While a former owner is unreachable, a new claim is rejected and an existing one is kept. */
  async #isReserved(
    source: PostSource,
    { key, value }: { readonly key: string; readonly value: SlugValue },
    claimant: Claimant,
    isNew: boolean,
  ): Promise<boolean> {
    const lookup = { source, slug: key, value, nowMs: claimant.view.clock }
    return (await isReserved(lookup, claimant, isNew).catch(ignoreStoreError)) ?? isNew
  }

  /** @param isUnavailable - returns true to skip an open claim that is not stored yet. */
  #claim(
    { key, claim }: KeyedClaim,
    isBlind: boolean,
    isUnavailable?: (stored: SlugValue) => Promise<boolean>,
  ): Promise<StoredClaim> {
    const isNew = (stored: SlugValue | undefined): boolean =>
      claim.untilMs === undefined && stored?.claims.some(isSame) !== true
    const isSame = (other: Claim): boolean =>
      other.postId === claim.postId && other.untilMs === undefined
    // Merging the claim again would confirm it before it has won.
    const awaitsConfirmation = (stored: SlugValue): boolean =>
      claim.untilMs === undefined && findTentative(stored, claim.postId) !== undefined
    return this.#queue.run(`slugs/${key}`, async () => {
      // One claim says nothing about the others, so merging it must not complete a partial value.
      const delta = markPartial(fromClaims([claim]), true)
      const initial = async () =>
        markPartial(delta, await this.#objects.mayExist(slugBucket, key, 1))
      if (isBlind) {
        const object = await this.#objects.putUnion(slugBucket, key, await initial(), undefined)
        return {
          key,
          claim,
          value: object.value,
          object,
          isWritten: true,
          outcome: isNew(undefined) ? 'new' : 'existing',
        }
      }
      const { value, isWritten, isSkipped, before, after } = await this.#objects.mergeInto(
        slugBucket,
        key,
        delta,
        async (stored) =>
          isNew(stored) ? (await isUnavailable?.(stored)) === true : awaitsConfirmation(stored),
        initial,
      )
      const ifNew = isSkipped ? 'skipped' : 'new'
      const outcome = isNew(before?.value) ? ifNew : 'existing'
      return { key, claim, value, object: after ?? before, isWritten, outcome }
    })
  }
}

/** A slug that no other post can claim: it ends in the post's id. */
export function uniqueSlug(slug: string, postId: string): string {
  return withSlugSuffix(slug, postId.toLowerCase())
}

const toConfirmed = ({ isTentative: _isTentative, ...claim }: Claim): Claim => claim

const listConfirmed = (value: SlugValue): readonly Claim[] =>
  openClaims(value).filter(({ isTentative }) => !isTentative)

const findTentative = (value: SlugValue, postId: string): Claim | undefined =>
  openClaims(value).find((claim) => claim.postId === postId && claim.isTentative)

/** Whether another post currently claims the slug. */
function isTaken({ claims }: SlugValue, postId: string): boolean {
  return claims.some((other) => other.postId !== postId && other.untilMs === undefined)
}

/**
 * Picks the claim that owns a slug. Posts are read only if several claim it.
 *
 * @throws OperationError `BLOG_UNSETTLED` if a claimant is unreachable.
 */
export async function chooseOwner(
  source: PostSource,
  slug: string,
  value: SlugValue,
): Promise<Claim | undefined> {
  const confirmed = listConfirmed(value)
  const claims = confirmed.length > 0 ? confirmed : openClaims(value)
  if (claims.length < 2) return confirmed[0] ?? owner(value)
  const publicSinceMs = await mapConcurrent(
    claims,
    limits.storeConcurrency,
    async ({ postId, sinceMs }) => {
      const read = await source.read(postId, 'edit')
      if (read === undefined && !(await source.canTrustAbsence())) throw unsettled(`post ${postId}`)
      const post = read?.merged?.post
      if (post?.status !== 'published' || post.slug !== slug) return Infinity
      return Math.max(sinceMs, post.publishedAt === null ? 0 : Date.parse(post.publishedAt))
    },
  )
  return claims[publicSinceMs.indexOf(Math.min(...publicSinceMs))]
}
