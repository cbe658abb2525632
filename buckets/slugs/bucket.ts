/**
 * Slug claims, derived from posts.
 *
 *     slugs/<site>/<slug>           SlugValue
 *     slugs/<site>/alias/<path>     SlugValue for an imported URL; its claims are closed
 */

import { z } from 'zod'

import { limits } from '../../src/common/limits.ts'
import { compareText } from '../../src/common/encoding/text.ts'
import { slugType } from '../bucket-types.ts'
import { jsonCodec, timeMsSchema, type Bucket } from '../bucket.ts'
import { largerJson } from '../lattice.ts'
import { keyed, same, struct, type Merge } from '../merge-rules.ts'
import { firstCharacters } from '../names.ts'
import { clearPartial, isPartialSchema, partialIfBoth, type MaybePartial } from '../partial.ts'

export interface Claim {
  readonly postId: string
  /** When the post got the slug, ms. */
  readonly sinceMs: number
  /** When the post changed to another slug. From then on, this one redirects. 0 if the post never owned the slug. */
  readonly untilMs?: number
  /** The post has not been given the slug yet, so every other open claim takes precedence. */
  readonly isTentative?: true
}

export interface SlugValue extends MaybePartial {
  /** Ascending by post id, one for each post. */
  readonly claims: readonly Claim[]
}

const slugSchema: z.ZodType<SlugValue> = z.looseObject({
  schema: z.literal(1),
  isPartial: isPartialSchema,
  claims: z.array(
    z.looseObject({
      postId: z.string().min(1),
      sinceMs: timeMsSchema,
      untilMs: timeMsSchema.exactOptional(),
      isTentative: z.literal(true).exactOptional(),
    }),
  ),
})

/** Merges the claims to one slug, keeping one per post. */
export const mergeSlugs: Merge<SlugValue> = struct<SlugValue>({
  schema: same,
  isPartial: partialIfBoth,
  claims: keyed('postId', joinClaims),
})

export function fromClaims(claims: readonly Claim[]): SlugValue {
  const none: SlugValue = { schema: 1, claims: [] }
  return claims.reduce((value, claim) => mergeSlugs(value, { schema: 1, claims: [claim] }), none)
}

/** The claims that have not ended, earliest first. */
export function openClaims(value: SlugValue): readonly Claim[] {
  return value.claims.filter(isOpen).sort(byAge)
}

/** The earliest open claim. Ties go to the smaller post id. */
export function owner(value: SlugValue): Claim | undefined {
  return openClaims(value)[0]
}

/** The later open claims. If there are any, the store decides which post keeps the slug. */
export function laterOpenClaims(value: SlugValue): readonly Claim[] {
  return openClaims(value).slice(1)
}

/** The claims that have ended, most recent first. */
export function closedClaims(value: SlugValue): readonly Claim[] {
  const byEndTime = (a: Claim, b: Claim): number =>
    (b.untilMs ?? 0) - (a.untilMs ?? 0) || compareText(a.postId, b.postId)
  return value.claims.filter((claim) => !isOpen(claim)).sort(byEndTime)
}

/** Returns `<slug>-<end>`, truncating the slug to fit the length limit. */
export function withSlugSuffix(slug: string, end: string | number): string {
  const suffix = `-${end}`
  return firstCharacters(slug, limits.slugCharsMax - suffix.length) + suffix
}

/** Whether `slug` is `base` with the number or post id that the store adds if a slug is taken. */
export function isNumberedSlug(slug: string, base: string): boolean {
  const suffix = /-(\d{1,2}|\w{26})$/.exec(slug)?.[1]
  return suffix !== undefined && slug === withSlugSuffix(base, suffix)
}

const isOpen = (claim: Claim): boolean => claim.untilMs === undefined
const byAge = (a: Claim, b: Claim): number =>
  a.sinceMs - b.sinceMs || compareText(a.postId, b.postId)

/**
 * Merges two claims of one post: the later period wins. If it is the same period, an end wins over no end, and of two
 * ends the earlier. A post that takes its old slug back begins a new period, so an old copy cannot end it.
 * A confirmed claim has the larger JSON, so it replaces the tentative one.
 */
function joinClaims(a: Claim, b: Claim): Claim {
  if (a.sinceMs !== b.sinceMs) return a.sinceMs > b.sinceMs ? a : b
  if (a.untilMs === b.untilMs) return largerJson(a, b)
  if (a.untilMs === undefined) return b
  if (b.untilMs === undefined) return a
  return a.untilMs < b.untilMs ? a : b
}

export const slugs: Bucket<SlugValue> = {
  ...slugType,
  ...jsonCodec('slug', slugSchema),
  merge: mergeSlugs,
  clearPartial,
  indexes: () => [],
}
