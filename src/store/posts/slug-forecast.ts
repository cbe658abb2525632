/** Predicts the slug that publishing gives a post, by the rules that `deriver.ts` applies after the save. */

import type { PostFields } from '../../../buckets/posts/fields/post-fields.ts'
import type { SlugRequest } from '../blog/input/draft-slug.ts'
import { findRequestedSlug } from './former-slugs.ts'
import type { PostReadsOptions } from './post-reads.ts'

export async function forecastSlug(
  { source, history, slugs, clock }: PostReadsOptions,
  next: PostFields & { readonly id: string },
  options: SlugRequest,
): Promise<string> {
  const nowMs = clock.nowMs()
  const stored = (await source.read(next.id, 'edit'))?.merged
  const claimant = { post: next, value: stored?.value ?? { slugs: [] }, view: { clock: nowMs } }
  if (stored?.post.slug !== next.slug) return slugs.forecast(next.slug, claimant, source, options)
  const requested = await findRequestedSlug(history, stored, nowMs)
  const isFree =
    requested !== undefined &&
    !options.taken.includes(requested) &&
    (await slugs.hasBecomeFree(requested, claimant, source))
  return isFree ? requested : next.slug
}
