/**
 * Parses the moderation form and encodes its outcome.
 *
 *     one=approved ID.SEEN.POST       the button beside one comment
 *     all=spam  pick[]=ID.SEEN.POST … a bulk action on the selected comments
 *     all=spam  every-above  shown=…  a bulk action on the whole page
 *     undo=SEALED                     undoes the last decision
 */

import { limits } from '../../../../common/limits.ts'
import type {
  CommentSelection,
  CommentStatus,
  QueuedComment,
  ModerationResult,
} from '../../../../store/blog/blog.ts'
import { WebError } from '../../request/problem.ts'
import { withQuery } from '../common/paths.ts'
import { openSealed, seal } from '../common/sealed.ts'
import type { AdminMessages } from '../../i18n/messages.ts'

/** The maximum number of comments in one bulk action. */
export const queueSelectionMax = 100

/** The part of the queue that is shown, and to which the browser returns after a decision. */
export interface QueueView {
  readonly status: CommentStatus
  readonly find: string
  readonly cursor: string | undefined
}

export type QueueSelection = CommentSelection & { readonly seen: string }

export interface Decision {
  readonly to: CommentStatus
  /** The selected comments, possibly none. */
  readonly picks: readonly QueueSelection[]
}

export const queuePath = '/admin/comments'

/** @param get - reads a form field or query parameter. */
export function readView(get: (name: string) => string | null | undefined): QueueView {
  const status = get('status') ?? 'pending'
  if (!isStatus(status)) {
    throw new WebError('BLOG_BAD_PARAMETER', 'status must be pending, spam, approved or deleted.')
  }
  const find = (get('find') ?? '').trim().slice(0, limits.queueFindCharsMax)
  const cursor = get('cursor') ?? ''
  return { status, find, cursor: cursor === '' ? undefined : cursor }
}

export function viewPath(
  { status, find, cursor }: QueueView,
  more: Readonly<Record<string, string>> = {},
): string {
  const list = status === 'pending' ? undefined : status
  return withQuery(queuePath, { status: list, find: find || undefined, cursor, ...more })
}

/** The id of a comment, the hash of its text as it was shown, and the id of its post, as a form field. */
export function encodeSelection(comment: Pick<QueuedComment, 'id' | 'seen' | 'postId'>): string {
  return `${comment.id}.${comment.seen}.${comment.postId}`
}

/** @throws WebError BLOG_BAD_PARAMETER */
export function readDecision(form: URLSearchParams, view: QueueView): Decision {
  const one = form.get('one')
  if (one !== null) {
    const [to = '', pick = ''] = one.split(' ')
    return { to: parseStatus(to), picks: parseSelections([pick], view) }
  }
  // The bulk action may come from the bar above the list or the one below it.
  const isWholePage = form.has('every-above') || form.has('every-below')
  const texts = isWholePage ? (form.get('shown') ?? '').match(/\S+/g) : form.getAll('pick[]')
  return { to: parseStatus(form.get('all') ?? ''), picks: parseSelections(texts ?? [], view) }
}

function parseStatus(text: string): CommentStatus {
  if (isStatus(text)) return text
  throw new WebError('BLOG_BAD_PARAMETER', 'Choose what to do with the comments.')
}

/** @throws WebError BLOG_BAD_PARAMETER */
export function parseSelections(
  texts: readonly string[],
  { status }: QueueView,
): readonly QueueSelection[] {
  const picks = new Map<string, QueueSelection>()
  for (const text of texts) {
    const [id = '', token = '', postId = ''] = text.split('.')
    if (id === '' || token === '' || postId === '') {
      throw new WebError(
        'BLOG_BAD_PARAMETER',
        'Each selected comment needs an id, a content hash and a post id.',
      )
    }
    picks.set(id, { id, seen: token, was: status, postId })
  }
  if (picks.size > queueSelectionMax) {
    throw new WebError('BLOG_BAD_PARAMETER', `Select at most ${queueSelectionMax} comments.`)
  }
  return [...picks.values()]
}

/** The result of a decision. It is signed and passed in the redirect URL (`sealed.ts`), where "Undo" uses it. */
export interface ModerationOutcome {
  readonly from: CommentStatus
  readonly to: CommentStatus
  /** Comments that have the new status, each with its post and the last state that the moderator knows. */
  readonly done: readonly QueueSelection[]
  /** Ids of comments that someone else edited or moderated in the meantime. */
  readonly changed: readonly string[]
  readonly gone: readonly string[]
  /** Ids of comments that could not be stored. */
  readonly failed: readonly string[]
  /** Whether it undid another decision. */
  readonly isUndo: boolean
}

/** Increment the version when the shape of the outcome changes. */
const purpose = 'comments moderated 2'

export function buildOutcome(
  decided: readonly ModerationResult[],
  picks: readonly QueueSelection[],
  transition: Pick<ModerationOutcome, 'from' | 'to' | 'isUndo'>,
): ModerationOutcome {
  const ids = (outcome: ModerationResult['outcome']): readonly string[] =>
    decided.filter((each) => each.outcome === outcome).map(({ id }) => id)
  return {
    ...transition,
    done: picks.flatMap((pick) => {
      const { outcome, seen: token } = decided.find(({ id }) => id === pick.id) ?? {}
      return outcome === 'done' ? { ...pick, ...(token !== undefined && { seen: token }) } : []
    }),
    changed: ids('changed'),
    gone: ids('gone'),
    failed: ids('failed'),
  }
}

export function sealOutcome(outcome: ModerationOutcome, secret: string): string {
  return seal(purpose, outcome, secret)
}

/** @returns undefined if the signature is invalid. */
export function openOutcome(sealed: string, secret: string): ModerationOutcome | undefined {
  return openSealed(purpose, sealed, secret) as ModerationOutcome | undefined
}

export const statuses: readonly CommentStatus[] = ['pending', 'spam', 'approved', 'deleted']

export function isStatus(text: string): text is CommentStatus {
  return statuses.some((status) => status === text)
}

export interface Action {
  readonly to: CommentStatus
  /** The key of its label in `moderation.actions`. */
  readonly act: keyof AdminMessages['moderation']['actions']
  readonly variant?: 'strong' | 'danger'
}

const approve: Action = { to: 'approved', act: 'approve', variant: 'strong' }
const spam: Action = { to: 'spam', act: 'spam' }
const remove: Action = { to: 'deleted', act: 'delete', variant: 'danger' }

/** Buttons by list, the most used first. */
export const actions: Readonly<Record<CommentStatus, readonly Action[]>> = {
  pending: [approve, spam, remove],
  spam: [{ ...approve, act: 'notSpam' }, remove],
  approved: [{ to: 'pending', act: 'hold' }, spam, remove],
  deleted: [{ ...approve, act: 'restore' }, spam],
}
