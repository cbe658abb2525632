/** The section below a post: approved comments, the visitor's pending comments, and the form. */

import type { Child } from 'hono/jsx'

import { isUnsettledError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import { chooseLogLevel } from '../../../common/cluster/unsettled.ts'
import type { CommentView, PostView } from '../../../store/blog/blog.ts'
import { reuseOrCreateStamp, signPostId } from './admission.ts'
import { commentAnchor, postPath } from '../urls/links.ts'
import { isStoreOutage } from '../request/problem.ts'
import type { AppContext } from '../context/app-context.ts'
import { formatPlural, useLocale, useMessages } from '../i18n/locale.ts'
import { fillWith, type Messages } from '../i18n/messages.ts'
import { CommentForm, emptyDraft, type CommentDraft } from './comment-form.tsx'
import { CommentBody, CommentList, EditLink, commenterName } from './comment-list.tsx'

/** A comment that this visitor wrote, and until when it may be changed. */
export interface EditableComment {
  readonly comment: CommentView
  readonly untilMs: number
}

/** What happened to the comment that the visitor has just sent. */
export type CommentOutcome = 'held' | 'shown' | 'deleted'

/** The visitor-specific state of a post's page. Such a page is never cached. */
export interface VisitorState {
  readonly draft?: CommentDraft
  readonly errors?: ReadonlyMap<string, string>
  readonly preview?: CommentView | undefined
  readonly own?: readonly EditableComment[]
  readonly sent?: CommentOutcome | undefined
  /** The signed-in user's name. */
  readonly writer?: string | undefined
  /** The id of the comment being replied to. */
  readonly replyTo?: string | undefined
  readonly status?: number
  /** Cursor of a later page of a long thread. */
  readonly commentsAfter?: string | undefined
}

export interface Thread {
  readonly comments: readonly CommentView[]
  readonly next: string | null
  readonly total: number
}

/** @returns undefined during a store outage, so that the page does not claim there are no comments. */
export async function readThread(
  web: AppContext,
  post: PostView,
  after: string | undefined,
): Promise<Thread | undefined> {
  try {
    return await web.blog.comments.ofPost(post.id, { limit: limits.pageComments, cursor: after })
  } catch (error) {
    if (!isStoreOutage(error)) throw error
    // For minutes after a node recovers, the store cannot confirm that a post has no comments, and most posts have
    // none.
    const isExpected = isUnsettledError(error)
    web.log.write(
      isExpected ? 'debug' : chooseLogLevel(web.blog.ring, error),
      'comments could not be read',
      {
        post: post.id,
        error: String(error),
      },
    )
    return undefined
  }
}

/** Whether to show the comment as awaiting moderation. Spam is shown that way too, so spammers learn nothing. */
function isHeld({ comment }: EditableComment): boolean {
  return comment.status === 'pending' || comment.status === 'spam'
}

function OwnComments({ own, path }: { own: readonly EditableComment[]; path: string }): Child {
  return own.map(({ comment, untilMs }) => (
    <article id={commentAnchor(comment.id)} class="comment">
      <CommentBody comment={comment} />
      <p class="reply">
        <EditLink comment={comment} path={path} untilMs={untilMs} />
      </p>
    </article>
  ))
}

interface SectionProps {
  readonly thread: Thread | undefined
  /** The path of the post. */
  readonly path: string
  readonly visitor: VisitorState
  readonly isClosed: boolean
}

/** Shows the status of the visitor's comments, including those not yet in the thread. */
export function SubmissionNotice({
  visitor,
  thread,
  path,
}: Pick<SectionProps, 'visitor' | 'thread' | 'path'>): Child {
  const listed = new Set(thread?.comments.map(({ id }) => id))
  const waiting = (visitor.own ?? []).filter(({ comment }) => !listed.has(comment.id))
  const held = waiting.filter(isHeld)
  const isHeldShown = held.length > 0 || visitor.sent === 'held'
  const messages = useMessages().comments
  const thanks = (text: string): Child => <b>{text}</b>
  if (visitor.sent !== 'deleted' && !isHeldShown && waiting.length === 0) return null
  return (
    <div class="notice held" id="comment-notice" role="status">
      {visitor.sent === 'deleted' ? <p>{messages.deleted}</p> : null}
      {isHeldShown ? <p>{fillWith(messages.held, { thanks })}</p> : null}
      <OwnComments own={held} path={path} />
      {waiting.length > held.length ? <p>{fillWith(messages.published, { thanks })}</p> : null}
      <OwnComments own={waiting.filter((each) => !isHeld(each))} path={path} />
    </div>
  )
}

function PaginatedComments({
  thread,
  path,
  visitor,
  isClosed,
}: SectionProps & { thread: Thread }): Child {
  const { next, comments } = thread
  const after = visitor.commentsAfter
  const messages = useMessages().comments
  return (
    <>
      {after === undefined ? null : (
        <p class="more">
          <a href={`${path}#comments`}>{messages.first}</a>
        </p>
      )}
      <CommentList
        comments={comments}
        isComplete={after === undefined && next === null}
        path={path}
        after={after}
        isClosed={isClosed}
        editableUntil={
          new Map((visitor.own ?? []).map(({ comment, untilMs }) => [comment.id, untilMs]))
        }
      />
      {next === null ? null : (
        <p class="more">
          <a href={`${path}?comments=${encodeURIComponent(next)}#comments`}>{messages.more}</a>
        </p>
      )}
    </>
  )
}

function Comments(props: SectionProps): Child {
  const { thread, visitor } = props
  const isEmpty =
    thread?.total === 0 && (visitor.own ?? []).length === 0 && visitor.sent === undefined
  const locale = useLocale()
  const messages = locale.messages.comments
  // Links to the comments lead to the form below.
  if (isEmpty) return <section id="comments"></section>
  return (
    <section id="comments" aria-labelledby="comments-title">
      <h2 id="comments-title">
        {thread && thread.total > 0
          ? formatPlural(locale, locale.messages.list.comments, thread.total)
          : messages.title}
      </h2>
      {thread ? null : (
        <p class="notice" role="status">
          {messages.loadFailed}
        </p>
      )}
      {thread ? <PaginatedComments {...props} thread={thread} /> : null}
      <SubmissionNotice {...props} />
      {props.isClosed ? <p class="meta">{messages.closed}</p> : null}
    </section>
  )
}

/** Returns the parent comment's author, if this visitor can see that comment. */
function findParentAuthor(
  { thread, visitor }: Pick<SectionProps, 'thread' | 'visitor'>,
  parent: string,
  messages: Messages,
): string | undefined {
  const shown = [...(thread?.comments ?? []), ...(visitor.own ?? []).map(({ comment }) => comment)]
  const parentComment = shown.find((comment) => comment.id === parent)
  return parentComment === undefined ? undefined : commenterName(parentComment, messages)
}

/** The personalised form, with the submitted values and a signed timestamp. */
function PersonalisedForm(props: {
  readonly web: AppContext
  readonly post: PostView
  readonly thread: Thread | undefined
  readonly visitor: VisitorState
}): Child {
  const { web, post, visitor } = props
  const path = postPath(post)
  const messages = useMessages()
  const replyTo = findParentAuthor(props, visitor.replyTo ?? '', messages)
  const draft = visitor.draft ?? {
    ...emptyDraft,
    parent: replyTo === undefined ? '' : (visitor.replyTo ?? ''),
  }
  const { secret, sendsMail = false } = web.config
  return (
    <CommentForm
      action={`${path}/comments`}
      ticket={signPostId(post.id, secret)}
      draft={{
        ...draft,
        stamp: reuseOrCreateStamp(draft.stamp, post.id, web.clock.nowMs(), secret),
      }}
      errors={visitor.errors}
      preview={visitor.preview}
      sendsMail={sendsMail}
      writer={visitor.writer}
      replyingTo={findParentAuthor(props, draft.parent, messages)}
      cancel={path}
    />
  )
}

/** @param props.visitor - undefined for the cached public page, whose form has no timestamp. */
export function CommentSection(props: {
  readonly web: AppContext
  readonly post: PostView
  readonly thread: Thread | undefined
  readonly visitor: VisitorState | undefined
  readonly commentsAfter: string | undefined
  readonly isClosed: boolean
}): Child {
  const { web, post, thread, visitor, commentsAfter, isClosed } = props
  const path = postPath(post)
  const form =
    visitor === undefined ? (
      <CommentForm
        action={`${path}/comments`}
        ticket={signPostId(post.id, web.config.secret)}
        draft={emptyDraft}
        sendsMail={web.config.sendsMail === true}
        cancel={path}
      />
    ) : (
      <PersonalisedForm {...props} visitor={visitor} />
    )
  return (
    <>
      <Comments
        thread={thread}
        path={path}
        visitor={visitor ?? { commentsAfter }}
        isClosed={isClosed}
      />
      {/* Keep a submitted draft visible even if comments are closed. Submitting it shows the error. */}
      {isClosed && visitor?.draft === undefined ? null : form}
    </>
  )
}
