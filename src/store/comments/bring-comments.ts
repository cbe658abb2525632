/**
 * Imports comments, all of a post at once.
 *
 *     comments of a post ──8 at once──▶ comments/<post>/<id>   (each put once)
 *                        └──together──▶ threads/<post>         (written once for all)
 *
 * For a new post nothing is read first.
 *
 * The clock of an imported comment is its own date, not the time of the import. So a repeated import makes
 * the same bytes, and later edits and decisions win over it, even if the stored comment is wrongly not found.
 *
 * Invariant: a comment that exists is not written, unless its import was taken back; but its thread entry is derived again. So an import that
 * was killed between a comment and its thread is completed by the next one.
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
import { countingClock, importedAgain, nextClock } from '../../../buckets/lattice.ts'
import type { CommentStep } from '../../../buckets/imports/bucket.ts'
import { eachBounded, retryWhileBusy } from '../../kernel/async.ts'
import { InvalidInputError } from '../../kernel/errors.ts'
import { Issues } from '../../kernel/input-issues.ts'
import { limits } from '../../kernel/limits.ts'
import { ownNames } from '../../kernel/own-names.ts'
import type { Clock } from '../../kernel/ports.ts'
import { isId } from '../../kernel/ids.ts'
import type { BroughtComments, CommentToBring, NoteSteps, StoreChange } from '../blog/blog.ts'
import { checkCommentInput } from '../blog/comment-input.ts'
import type { EmptyThreads } from '../posts/empty-threads.ts'
import type { CommentDeriver } from './comment-deriver.ts'
import type { CommentSource } from './comment-source.ts'

export interface BringOptions {
  readonly clock: Clock
  readonly source: CommentSource
  readonly deriver: CommentDeriver
  readonly newThreads: EmptyThreads
  readonly emit: (change: StoreChange) => void
}

/** @throws StoreError where some could not be stored, after several tries. */
export async function bringComments(
  options: BringOptions,
  postId: string,
  comments: readonly CommentToBring[],
  note?: NoteSteps,
): Promise<BroughtComments> {
  const refused: { id: string; reason: string }[] = []
  const values = comments.flatMap((comment) => {
    try {
      return [checkedComment(postId, comment)]
    } catch (error) {
      if (!(error instanceof InvalidInputError)) throw error
      refused.push({ id: comment.id, reason: error.message })
      return []
    }
  })
  if (values.length === 0) return { created: 0, unchanged: 0, refused }
  const { newThreads } = options
  const isNewPost = await newThreads.takeNew(postId)
  let isThreadWritten = false
  try {
    const created = await store(options, postId, values, isNewPost, note)
    isThreadWritten = values.some((value) => effectiveStatus(value) === 'approved')
    if (created > 0) options.emit({ kind: 'comment', postId })
    return { created, unchanged: values.length - created, refused }
  } finally {
    if (isNewPost && !isThreadWritten) newThreads.openLater(postId)
  }
}

/** @returns how many were new. */
async function store(
  { clock, source, deriver }: BringOptions,
  postId: string,
  values: readonly CommentValue[],
  isNewPost: boolean,
  note: NoteSteps | undefined,
): Promise<number> {
  const planned = await eachBounded(values, limits.storeConcurrency, async (value) => {
    const key = `${postId}/${value.id}`
    const read = (): Promise<CommentValue | undefined> => source.read(key, 'expectAbsent')
    const known = isNewPost ? undefined : await retryWhileBusy(clock, read)
    if (known === undefined) return { key, known, next: value }
    const isTakenBack = known.moderation.returnsTo === 0
    return { key, known, next: isTakenBack ? withImported(known, value, clock.nowMs()) : known }
  })
  // Those of a new post go with it.
  if (!isNewPost) await note?.(planned.flatMap(({ known, next }) => commentSteps(known, next)))
  const written = await eachBounded(
    planned,
    limits.storeConcurrency,
    async ({ key, known, next }) => {
      if (next === known) return { value: known, isWritten: false }
      let tries = 0
      const made = await retryWhileBusy(clock, () => {
        tries += 1
        if (known === undefined) return source.create(key, next, { isNew: tries === 1 })
        return source.bring(key, (now = known) => mergeComments(now, next))
      })
      // After a lost answer, the comment may exist because of our own first try.
      return { value: made.value, isWritten: made.isWritten || tries > 1 }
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
  const isUndone = countingClock(moderation) !== moderation.clock
  // Importing again deliberately reverses the undo of an import.
  if (
    isUndone &&
    value.moderation.clock > countingClock(moderation) &&
    value.moderation.clock !== moderation.clock
  ) {
    return moderate(mergeComments(known, value), importedAgain(moderation, value.moderation, nowMs))
  }
  const mayReverse =
    moderation.status !== 'approved' &&
    !isAsSubmitted(known, 'moderation') &&
    value.moderation.clock > moderation.clock
  return mergeComments(known, mayReverse ? withCausalHistory(value) : value)
}

/** The step from one to the other, if the status changes. */
export function commentSteps(known: CommentValue | undefined, next: CommentValue): CommentStep[] {
  const status = known?.moderation.status ?? 'deleted'
  if (status === next.moderation.status) return []
  const clock = known === undefined ? 0 : countingClock(known.moderation)
  const before = clock === 0 ? null : { status, clock }
  return [{ kind: 'comment', key: `${next.postId}/${next.id}`, before, after: commentClock(next) }]
}

/** @throws InvalidInputError */
function checkedComment(postId: string, comment: CommentToBring): CommentValue {
  const issues = new Issues()
  if (!isId(comment.id)) issues.add('id', 'not the id of a comment')
  if (!isId(postId)) issues.add('postId', 'not the id of a post')
  const createdAt = issues.time('createdAt', comment.createdAt)
  issues.choice('status', comment.status, ['approved', 'pending', 'spam', 'deleted'])
  if (createdAt === null) issues.add('createdAt', 'is missing')
  issues.throwIfAny()
  const { parent, ...text } = checkCommentInput(comment)
  const createdAtMs = Math.max(0, Date.parse(createdAt ?? ''))
  const dated: CommentText = { ...text, clock: nextClock(createdAtMs, []) }
  return newComment({ id: comment.id, postId, parent, createdAtMs }, dated, {
    status: comment.status,
    by: ownNames.importer,
  })
}
