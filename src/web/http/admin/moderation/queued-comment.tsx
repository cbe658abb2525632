/** Renders a comment in the moderation queue, with its sender and spam check details. */

import type { Child } from 'hono/jsx'

import { hasRole } from '../../../../common/blog/roles.ts'
import type { CommentStatus, QueuedComment, QueuedPost } from '../../../../store/blog/blog.ts'
import {
  useDates,
  useAdminMessages,
  formatPlural,
  useLocale,
  useMessages,
} from '../../i18n/locale.ts'
import { commentAnchor, commentPath, postPath } from '../../urls/links.ts'
import { escapeHtml } from '../../../../common/encoding/text.ts'
import { renderCommentMarkdown } from '../../../../content/markdown/markdown.ts'
import { commenterName } from '../../comments/comment-list.tsx'
import { erasePath } from '../common/paths.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import type { DisplayNames } from '../common/display-names.ts'
import { encodeSelection, actions, viewPath, type QueueView } from './moderation-form.ts'
import { acceptsReplies, ReplyControls } from './reply.tsx'
import { fill, fillWith, type AdminMessages } from '../../i18n/messages.ts'
import { Prose } from '../../pages/entry.tsx'
import { systemActors } from '../../../../common/blog/reserved-names.ts'
import { Button } from '../common/field.tsx'
import { SavedAt } from '../common/components.tsx'

/** Comments that exceed either limit are collapsed to an excerpt. */
const queueTextChars = 2_000
const queueTextLines = 30
const queueBeginningChars = 300

interface EntryProps {
  readonly context: AdminContext
  readonly comment: QueuedComment
  /** The display names of the moderators. */
  readonly names: DisplayNames
  readonly view: QueueView
  /** The id of the comment whose reply form is open. */
  readonly replyingTo: string | undefined
  /** The checkbox state: `none` (omitted), `open` (unchecked) or `set` (checked). */
  readonly checkbox: 'none' | 'open' | 'set'
  /** Builds the URL of a search within this list. */
  readonly findPath: (find: string) => string
}

export const isRepliable = ({ post }: QueuedComment, status: CommentStatus): boolean =>
  post?.status === 'published' && acceptsReplies(status)

export function QueueEntry(props: EntryProps): Child {
  const { context, comment, view, checkbox, findPath, replyingTo } = props
  const isReplying = comment.id === replyingTo
  const { status } = view
  const name = commenterName(comment, useMessages())
  const messages = useAdminMessages().moderation
  const replyLabel = fill(useMessages().comments.replyTo, { name })
  const anchor = commentAnchor(comment.id)
  // These buttons discard an open reply, which is intended only when its parent is rejected.
  const offered = actions[status].filter(
    ({ to }) => replyingTo === undefined || (isReplying && to !== 'approved'),
  )
  return (
    <li>
      <article id={anchor} class="queued" aria-labelledby={`${anchor}-head`}>
        <header>
          {checkbox === 'none' ? null : (
            <input
              type="checkbox"
              id={`tick-${comment.id}`}
              name="pick[]"
              value={encodeSelection(comment)}
              checked={checkbox === 'set'}
              aria-label={fill(messages.select, { name })}
            />
          )}
          <h2 id={`${anchor}-head`} dir="auto">
            {checkbox === 'none' ? name : <label for={`tick-${comment.id}`}>{name}</label>}
          </h2>
          <p class="about">
            {fillWith(messages.on, {
              post: <PostLink post={comment.post} />,
              time: <SavedAt at={comment.createdAt} />,
            })}
          </p>
        </header>
        <CommentBody comment={comment} />
        {comment.otherBodies?.map((body) => (
          <details>
            <summary>{messages.concurrentEdit}</summary>
            <pre tabindex={0}>{body}</pre>
          </details>
        ))}
        <Sender comment={comment} findPath={findPath} />
        <ModerationNotes {...props} />
        <p class="acts">
          {offered.map(({ to, act, variant }) => (
            <Button
              name="one"
              value={`${to} ${encodeSelection(comment)}`}
              class={variant}
              aria-label={fill(messages.applyToComment, { action: messages.actions[act], name })}
              label={messages.actions[act]}
            />
          ))}
          {isRepliable(comment, status) && replyingTo === undefined ? (
            <a class="button" href={viewPath(view, { reply: comment.id })} aria-label={replyLabel}>
              {messages.reply}
            </a>
          ) : null}
          <PublicLinks comment={comment} status={status} />
          {/* Erasing is rare, so it is not offered for pending comments. */}
          {status !== 'pending' && hasRole(context.signedIn.role, 'admin') ? (
            <a
              href={erasePath('comment', comment.id)}
              aria-label={fill(messages.applyToComment, { action: messages.erase, name })}
            >
              {messages.erase}
            </a>
          ) : null}
        </p>
        {isReplying ? <ReplyControls label={replyLabel} view={view} anchor={anchor} /> : null}
      </article>
    </li>
  )
}

function PostLink({ post }: { post: QueuedPost | undefined }): Child {
  const messages = useAdminMessages().moderation
  if (post === undefined) return messages.unreadablePost
  if (post.status !== 'published') {
    const message = post.status === 'deleted' ? messages.deletedPost : messages.unpublishedPost
    return fill(message, { post: post.title })
  }
  return (
    <a href={postPath(post)} dir="auto">
      {post.title}
    </a>
  )
}

/** Links to the comment and its parent on the public page. */
function PublicLinks({
  comment,
  status,
}: {
  comment: QueuedComment
  status: CommentStatus
}): Child {
  const { post, parent } = comment
  if (post?.status !== 'published') return null
  const path = postPath(post)
  const messages = useAdminMessages().moderation
  return (
    <>
      {status === 'approved' ? (
        <a href={commentPath(path, comment.id)}>{messages.viewOnBlog}</a>
      ) : null}
      {parent === null ? null : <a href={commentPath(path, parent)}>{messages.inReplyTo}</a>}
    </>
  )
}

/** Collapses a long comment to an excerpt. */
function CommentBody({ comment }: { comment: QueuedComment }): Child {
  const { body } = comment
  const locale = useLocale()
  const messages = useAdminMessages().moderation
  const isLong = body.length > queueTextChars || body.split('\n').length > queueTextLines
  const html = renderCommentMarkdown(body)
  // defence: moderation-sanitising
  const text = <Prose html={html} />
  const isPlain = html.trim() === `<p>${escapeHtml(body.trim())}</p>`
  return (
    <>
      {isLong ? (
        <>
          <p class="beginning" dir="auto">
            {excerptBody(body)}
          </p>
          <details>
            <summary>{formatPlural(locale, messages.fullComment, body.length)}</summary>
            {text}
          </details>
        </>
      ) : (
        text
      )}
      {isPlain ? null : (
        <details>
          <summary>{messages.original}</summary>
          <pre tabindex={0}>{body}</pre>
        </details>
      )}
    </>
  )
}

function excerptBody(body: string): string {
  const text = body.slice(0, queueBeginningChars).replace(/\s+/g, ' ').trim()
  return `${text.replace(/[\uD800-\uDBFF]$/, '')} …`
}

/** The sender's details are untrusted, so they link to searches instead of their targets. */
function Sender({ comment, findPath }: Pick<EntryProps, 'comment' | 'findPath'>): Child {
  const messages = useAdminMessages().moderation
  const details = [
    { term: messages.email, text: comment.email },
    { term: messages.website, text: comment.url },
    { term: messages.ipAddress, text: comment.check?.visitor?.address ?? '' },
  ].filter(({ text }) => text !== '')
  if (details.length === 0) return null
  return (
    <dl class="sender">
      {details.map(({ term, text }) => (
        <div>
          <dt>{term}</dt>
          <dd>
            <bdi>{text}</bdi>{' '}
            <a href={findPath(text)} aria-label={fill(messages.findOthersWith, { what: text })}>
              {messages.findOthers}
            </a>
          </dd>
        </div>
      ))}
    </dl>
  )
}

function ModerationNotes({ context: { web }, comment, names }: EntryProps): Child {
  const { hasSpamCheck } = web.layoutCache.cached()
  const report =
    hasSpamCheck || comment.report?.state !== 'due' ? describeReport(comment) : undefined
  const notes = [
    describeDecision(comment, names),
    ...describeSpamCheck(comment, hasSpamCheck),
    report,
    describeLateReport(comment, web.clock.nowMs()),
  ]
  return (
    <ul class="grounds">{notes.map((each) => (each === undefined ? null : <li>{each}</li>))}</ul>
  )
}

/** Akismet only accepts reports about comments that it checked within this time. */
const akismetLearnsMs = 864_000_000

type Messages = AdminMessages['moderation']

function moderatorName(by: string, names: DisplayNames, messages: Messages): string {
  if (by === systemActors.check) return messages.bySpamFilter
  return by === systemActors.author ? messages.byCommenter : names(by)
}

/** Describes the last decision, if any. Like the functions below, it must be called during rendering. */
function describeDecision({ decision }: QueuedComment, names: DisplayNames): string | undefined {
  const messages = useAdminMessages().moderation
  const { status, by, at, isOfThisText } = decision
  if (by === systemActors.server) return undefined
  const templates = isOfThisText ? messages.decided : messages.decidedThenChanged
  return fill(templates[status], {
    who: moderatorName(by, names, messages),
    time: useDates().exactDate(at),
  })
}

/**
 * Describes the spam check's results.
 * @param hasSpamCheck - if false, unchecked comments are not flagged.
 */
function describeSpamCheck({ check }: QueuedComment, hasSpamCheck: boolean): readonly string[] {
  const messages = useAdminMessages().moderation
  if (check === undefined) return hasSpamCheck ? [messages.unchecked] : []
  const { said, reason, would, isLogOnly, traps, isOfThisText } = check
  const { stamp } = traps
  const notes: string[] = []
  if (!isOfThisText) notes.push(messages.earlierVersionResults)
  if (traps.honeypot) notes.push(messages.honeypot)
  else if (said !== 'unknown') notes.push(messages.verdicts[said])
  else if (hasSpamCheck) notes.push(fill(messages.notCheckedByAkismet, { reason }))
  if (stamp !== 'good' && stamp !== 'exempt') notes.push(messages.timestamp[stamp])
  if (isLogOnly) notes.push(messages.logOnly[would])
  return notes
}

function describeReport({ report }: QueuedComment): string | undefined {
  if (report === undefined || report.state === 'withdrawn') return undefined
  return useAdminMessages().moderation.report[report.state][report.want === 'spam' ? 'spam' : 'ham']
}

/** Akismet learns only from decisions within ten days. */
function describeLateReport(
  { check, report, decision }: QueuedComment,
  nowMs: number,
): string | undefined {
  const isDecided = report?.state === 'due' || report?.state === 'done'
  if (check === undefined || (check.said === 'unknown' && !isDecided)) return undefined
  const decidedMs = isDecided ? Date.parse(decision.at) : nowMs
  if (decidedMs - check.atMs <= akismetLearnsMs) return undefined
  const messages = useAdminMessages().moderation
  return isDecided ? messages.reportedLate : messages.tooOldToReport
}
