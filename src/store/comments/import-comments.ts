/**
 * Imports all of a post's comments in one batch.
 *
 *     comments ──8 concurrent──▶ comments/<post>/<id>   (one put each)
 *              └────batched────▶ threads/<post>         (written once)
 *
 * Nothing is read first for a new post.
 *
 * An imported comment's clock is its original date. A repeated import therefore produces the same bytes, and later
 * edits and decisions win even after a false "not found".
 *
 * Invariant: an existing comment is rewritten only if its import was undone, but its thread entry is always rederived.
 * The next import thus completes an interrupted one.
 */

import {
  commentClock,
  effectiveStatus,
  mergeComments,
  moderate,
  newComment,
} from '../../../buckets/comments/bucket.ts'
import { withCausalHistory } from '../../../buckets/comments/decisions.ts'
import type { CommentText, CommentValue } from '../../../buckets/comments/schema.ts'
import { isAsSubmitted } from '../../../buckets/comments/submissions.ts'
import { effectiveClock, rebaseImportedWrite, nextClock } from '../../../buckets/lattice.ts'
import type { CommentStep } from '../../../buckets/imports/bucket.ts'
import { mapConcurrent, retryWhileBusy } from '../../common/concurrency/async.ts'
import { InvalidInputError } from '../../common/errors.ts'
import { Issues } from '../../common/validation/input-issues.ts'
import { limits } from '../../common/limits.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { Clock } from '../../common/ports.ts'
import { isId } from '../../common/encoding/ids.ts'
import type { CommentImportResult, CommentToImport, RecordImportSteps } from '../blog/blog.ts'
import { checkCommentInput } from '../blog/input/comment-input.ts'
import { compareComments, type Difference } from '../blog/actions/differences.ts'
import type { EventStream } from '../objects/event-stream.ts'
import type { EmptyThreads } from '../posts/empty-threads.ts'
import type { CommentDeriver } from './comment-deriver.ts'
import type { CommentSource } from './comment-source.ts'

export interface CommentImportOptions {
  readonly clock: Clock
  readonly source: CommentSource
  readonly deriver: CommentDeriver
  readonly newThreads: EmptyThreads
  readonly events: EventStream
}

/** @throws StoreError if some comments could not be stored despite retries. */
export async function importPostComments(
  options: CommentImportOptions,
  postId: string,
  comments: readonly CommentToImport[],
  recordSteps?: RecordImportSteps,
): Promise<CommentImportResult> {
  const { values, refused } = validateComments(postId, comments)
  if (values.length === 0) return { created: 0, unchanged: 0, refused }
  const { newThreads } = options
  const isNewPost = await newThreads.takeNew(postId)
  let isThreadWritten = false
  try {
    const created = await store(options, postId, values, isNewPost, recordSteps)
    isThreadWritten = values.some((value) => effectiveStatus(value) === 'approved')
    if (created > 0) options.events.emit({ kind: 'comment', postId })
    return { created, unchanged: values.length - created, refused }
  } finally {
    if (isNewPost && !isThreadWritten) newThreads.openLater(postId)
  }
}

export async function diffImportedComments(
  { source }: CommentImportOptions,
  postId: string,
  comments: readonly CommentToImport[],
): Promise<readonly Difference[]> {
  const { values } = validateComments(postId, comments)
  const found = await mapConcurrent(values, limits.storeConcurrency, async (value) => {
    const known = await source.read(`${postId}/${value.id}`, 'expectAbsent')
    return known === undefined || isImportUndone(known) ? [] : compareComments(value, known)
  })
  return found.flat()
}

const isImportUndone = ({ moderation }: CommentValue): boolean => moderation.returnsTo === 0

function validateComments(postId: string, comments: readonly CommentToImport[]) {
  const refused: { id: string; reason: string }[] = []
  const values = comments.flatMap((comment) => {
    try {
      return [toImportedComment(postId, comment)]
    } catch (error) {
      if (!(error instanceof InvalidInputError)) throw error
      refused.push({ id: comment.id, reason: error.message })
      return []
    }
  })
  return { values, refused }
}

/** @returns how many were new. */
async function store(
  { clock, source, deriver }: CommentImportOptions,
  postId: string,
  values: readonly CommentValue[],
  isNewPost: boolean,
  recordSteps: RecordImportSteps | undefined,
): Promise<number> {
  const planned = await mapConcurrent(values, limits.storeConcurrency, async (value) => {
    const key = `${postId}/${value.id}`
    const read = (): Promise<CommentValue | undefined> => source.read(key, 'expectAbsent')
    const known = isNewPost ? undefined : await retryWhileBusy(clock, read)
    if (known === undefined) return { key, known, next: value }
    return {
      key,
      known,
      next: isImportUndone(known) ? withImported(known, value, clock.nowMs()) : known,
    }
  })
  // Undoing a new post removes its comments too, so they need no steps.
  if (!isNewPost)
    await recordSteps?.(planned.flatMap(({ known, next }) => commentSteps(known, next)))
  const written = await mapConcurrent(
    planned,
    limits.storeConcurrency,
    async ({ key, known, next }) => {
      if (next === known) return { value: known, isWritten: false }
      let attempts = 0
      const result = await retryWhileBusy(clock, () => {
        attempts += 1
        if (known === undefined) return source.create(key, next, { isNew: attempts === 1 })
        return source.restore(key, (current = known) => mergeComments(current, next))
      })
      // After a lost response, the comment may exist because of the first attempt.
      return { value: result.value, isWritten: result.isWritten || attempts > 1 }
    },
  )
  if (isNewPost) deriver.begin(postId)
  // In one turn of the event loop, so that the thread is written once.
  await retryWhileBusy(clock, () =>
    Promise.all(written.map(({ value }) => deriver.derive(value, 'cached', { isSeen: false }))),
  )
  return written.filter(({ isWritten }) => isWritten).length
}

/** Merges an imported comment into the stored one. */
export function withImported(
  known: CommentValue,
  value: CommentValue,
  nowMs: number,
): CommentValue {
  const { moderation } = known
  const isUndone = effectiveClock(moderation) !== moderation.clock
  // Importing again deliberately reverses the undo of an import.
  if (
    isUndone &&
    value.moderation.clock > effectiveClock(moderation) &&
    value.moderation.clock !== moderation.clock
  ) {
    return moderate(
      mergeComments(known, value),
      rebaseImportedWrite(moderation, value.moderation, nowMs),
    )
  }
  const mayReverse =
    moderation.status !== 'approved' &&
    !isAsSubmitted(known, 'moderation') &&
    value.moderation.clock > moderation.clock
  return mergeComments(known, mayReverse ? withCausalHistory(value) : value)
}

/** Returns the import log step for a status change, if there is one. */
export function commentSteps(known: CommentValue | undefined, next: CommentValue): CommentStep[] {
  const status = known?.moderation.status ?? 'deleted'
  if (status === next.moderation.status) return []
  const clock = known === undefined ? 0 : effectiveClock(known.moderation)
  const before = clock === 0 ? null : { status, clock }
  return [{ kind: 'comment', key: `${next.postId}/${next.id}`, before, after: commentClock(next) }]
}

/** @throws InvalidInputError */
function toImportedComment(postId: string, comment: CommentToImport): CommentValue {
  const issues = new Issues()
  if (!isId(comment.id)) issues.add('id', 'must be a comment id')
  if (!isId(postId)) issues.add('postId', 'must be a post id')
  const createdAt = issues.time('createdAt', comment.createdAt)
  issues.choice('status', comment.status, ['approved', 'pending', 'spam', 'deleted'])
  if (createdAt === null) issues.add('createdAt', 'is missing')
  issues.throwIfAny()
  const { parent, ...text } = checkCommentInput(comment)
  const createdAtMs = Math.max(0, Date.parse(createdAt ?? ''))
  const dated: CommentText = { ...text, clock: nextClock(createdAtMs, []) }
  return newComment({ id: comment.id, postId, parent, createdAtMs }, dated, {
    status: comment.status,
    by: systemActors.importer,
  })
}
