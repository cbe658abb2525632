/** Changes who can open a post: see `buckets/posts/preview-resets.ts` and `buckets/posts/handovers.ts`. */

import { isListed, isPublic } from '../../../buckets/posts/fields/post-fields.ts'
import { addHandover, readHandover } from '../../../buckets/posts/handovers.ts'
import { addPreviewReset, getPreviewVersion } from '../../../buckets/posts/preview-resets.ts'
import type { PostValue } from '../../../buckets/posts/schema.ts'
import { waitAtMost } from '../../common/concurrency/async.ts'
import { ErasedPostError, UnseenRetractionError } from '../../common/errors.ts'
import { derivedId, freshId, isId } from '../../common/encoding/ids.ts'
import { limits } from '../../common/limits.ts'
import type { PostView } from '../blog/blog.ts'
import type { CheckedPost } from '../blog/input/post-input.ts'
import type { StoreCore } from '../objects/core.ts'
import { postChange, type PostDeriver } from './deriver.ts'
import type { MergedPost } from './merged-post.ts'
import type { PostAbsence } from './post-absence.ts'
import type { PostSource } from './post-source.ts'
import type { PostWriter } from './post-writer.ts'

interface ResetOptions extends StoreCore {
  readonly source: PostSource
  readonly writer: PostWriter
  readonly deriver: PostDeriver
  readonly absence: PostAbsence
}

/** Adds what is needed to issue or check a preview link. The views for readers never include it. */
export function withPreviewVersion(post: PostView, value: PostValue): PostView {
  const previewVersion = getPreviewVersion(value)
  return previewVersion === undefined ? post : { ...post, previewVersion }
}

/**
 * Whether a save ends the post's preview links permanently: it deletes or publishes the post, or reverses either. The links
 * of an unlisted post redirect to it, so they end only when it is no longer public.
 */
export function endsPreviews(
  input: CheckedPost,
  { forAuthors: before }: MergedPost,
  { forAuthors: after }: MergedPost,
  nowMs: number,
): boolean {
  // A deletion counts even if it merges with an edit into a draft.
  if (input.status === 'deleted' || before.status === 'deleted') return true
  return isPublic(before, nowMs) ? !isPublic(after, nowMs) : isListed(after, nowMs)
}

/** The reset is named after the save, so a retry on another server repeats it. */
export const withPreviewsEnded = (value: PostValue): PostValue =>
  addPreviewReset(value, derivedId(...value.heads.map(({ id }) => id)))

export const resetPreviewLinks = (
  options: ResetOptions,
  id: string,
): Promise<PostView | undefined> => changeValue(options, id, addPreviewReset)

export function handOver(
  options: ResetOptions,
  id: string,
  to: string,
  seen: readonly string[],
): Promise<PostView | undefined> {
  const change = (value: PostValue, writeId: string): PostValue => {
    const stored = readHandover(value)
    const isUnseen = stored?.version.some((write) => !seen.includes(write)) === true
    // defence: handover-unseen-removal
    if (isUnseen && to !== '' && to !== stored.to) throw new UnseenRetractionError(['to'])
    return addHandover(value, writeId, to, seen)
  }
  // Cached pages and counts depend on the owners.
  return changeValue(options, id, change, (merged) => options.events.emit(postChange(merged)))
}

async function changeValue(
  { source, writer, deriver, absence, clock, random, log }: ResetOptions,
  id: string,
  change: (value: PostValue, writeId: string) => PostValue,
  onStored?: (merged: MergedPost) => void,
): Promise<PostView | undefined> {
  if (!isId(id)) return undefined
  const written = await writer
    .update(id, (current) => {
      const next = current.with(change(current.value, freshId(clock, random)))
      return { kind: 'put', next: source.complete(next), newRevisions: [], merge: 'none' }
    })
    .catch((error: unknown) => {
      if (error instanceof ErasedPostError) return 'erased' as const
      throw error
    })
  if (written === 'erased') return undefined
  if (written === undefined) {
    await absence.assertAbsent(id)
    return undefined
  }
  const { merged } = written
  onStored?.(merged)
  // The put has also merged any siblings, whose separate index entries the sweeper can no longer find.
  await waitAtMost(clock, limits.derivedInlineMsMax, deriver.derive(merged, false), (error) => {
    log.write('warn', 'slug and listing updates deferred to the sweeper', {
      id,
      error: String(error),
    })
  })
  return withPreviewVersion(merged.forAuthors, merged.value)
}
