/** Renders a comment in the moderation queue, with its sender and spam check details. */

import type { Child } from 'hono/jsx'

import type { CommentStatus, QueuedComment, QueuedPost } from '../../../store/blog/blog.ts'
import {
  isoSeconds,
  useDates,
  useAdminWords,
  counted,
  useSpeech,
  useWords,
} from '../../words/speech.ts'
import { commentAnchor, commentPath, postPath, replyPath } from '../../urls/links.ts'
import { escapeHtml } from '../../../kernel/text.ts'
import { renderCommentMarkdown } from '../../markdown/markdown.ts'
import { commenterName } from '../../comments/comment-list.tsx'
import { erasePath } from '../common/addresses.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { reaches } from '../common/signed-in.ts'
import type { Names } from '../common/names.ts'
import { pickText, actions } from './moderation-form.ts'
import { fill, fillWith, type AdminWords } from '../../words/words.ts'
import { Prose } from '../../pages/entry.tsx'
import { systemActors } from '../../../kernel/reserved-names.ts'
import { Button } from '../common/field.tsx'

/** Comments that exceed either limit are collapsed to an excerpt. */
const queueTextChars = 2_000
const queueTextLines = 30
const queueBeginningChars = 300

interface EntryProps {
  readonly visit: AdminContext
  readonly comment: QueuedComment
  /** The display names of the moderators. */
  readonly names: Names
  /** The status of the list being shown. */
  readonly status: CommentStatus
  /** The checkbox state: `none` (omitted for a single comment), `open` (unchecked) or `set` (checked). */
  readonly tick: 'none' | 'open' | 'set'
  /** Builds the URL of a search within this list. */
  readonly findPath: (find: string) => string
}

export function QueueEntry(props: EntryProps): Child {
  const { visit, comment, status, tick, findPath } = props
  const name = commenterName(comment, useWords())
  const words = useAdminWords().moderation
  const anchor = commentAnchor(comment.id)
  return (
    <li>
      <article id={anchor} class="queued" aria-labelledby={`${anchor}-head`}>
        <header>
          {tick === 'none' ? null : (
            <input
              type="checkbox"
              id={`tick-${comment.id}`}
              name="pick[]"
              value={pickText(comment)}
              checked={tick === 'set'}
              aria-label={fill(words.tick, { name })}
            />
          )}
          <h2 id={`${anchor}-head`} dir="auto">
            {tick === 'none' ? name : <label for={`tick-${comment.id}`}>{name}</label>}
          </h2>
          <p class="about">
            {fillWith(words.on, {
              post: <PostLink post={comment.post} />,
              time: (
                <time datetime={isoSeconds(comment.createdAt)}>
                  {useDates().commentDate(comment.createdAt)}
                </time>
              ),
            })}
          </p>
        </header>
        <Text comment={comment} />
        <Sender comment={comment} findPath={findPath} />
        <Grounds {...props} />
        <p class="acts">
          {actions[status].map(({ to, act, look }) => (
            <Button
              name="one"
              value={`${to} ${pickText(comment)}`}
              class={look}
              aria-label={fill(words.toOne, { action: words.actions[act], name })}
              label={words.actions[act]}
            />
          ))}
          <InPlace comment={comment} status={status} />
          {/* Erasing is rare, so it is not offered for pending comments. */}
          {status !== 'pending' && reaches(visit.signedIn.role, 'admin') ? (
            <a
              href={erasePath('comment', comment.id)}
              aria-label={fill(words.toOne, { action: words.erase, name })}
            >
              {words.erase}
            </a>
          ) : null}
        </p>
      </article>
    </li>
  )
}

function PostLink({ post }: { post: QueuedPost | undefined }): Child {
  const words = useAdminWords().moderation
  if (post === undefined) return words.unreadPost
  if (post.status !== 'published') {
    const phrase = post.status === 'deleted' ? words.deletedPost : words.unpublishedPost
    return fill(phrase, { post: post.title })
  }
  return (
    <a href={postPath(post)} dir="auto">
      {post.title}
    </a>
  )
}

/** Links to the comment and its parent on the public page. */
function InPlace({ comment, status }: { comment: QueuedComment; status: CommentStatus }): Child {
  const { post, parent } = comment
  if (post?.status !== 'published') return null
  const path = postPath(post)
  const words = useAdminWords().moderation
  return (
    <>
      {status === 'approved' ? (
        <>
          <a href={replyPath(path, comment.id)}>{words.reply}</a>
          <a href={commentPath(path, comment.id)}>{words.viewOnBlog}</a>
        </>
      ) : null}
      {parent === null ? null : <a href={commentPath(path, parent)}>{words.inReplyTo}</a>}
    </>
  )
}

/** Collapses a long comment to an excerpt. */
function Text({ comment }: { comment: QueuedComment }): Child {
  const { body } = comment
  const speech = useSpeech()
  const words = useAdminWords().moderation
  const isLong = body.length > queueTextChars || body.split('\n').length > queueTextLines
  const html = renderCommentMarkdown(body)
  // defence: words-in-the-queue
  const text = <Prose html={html} />
  const isPlain = html.trim() === `<p>${escapeHtml(body.trim())}</p>`
  return (
    <>
      {isLong ? (
        <>
          <p class="beginning" dir="auto">
            {beginningOf(body)}
          </p>
          <details>
            <summary>{counted(speech, words.whole, body.length)}</summary>
            {text}
          </details>
        </>
      ) : (
        text
      )}
      {isPlain ? null : (
        <details>
          <summary>{words.original}</summary>
          <pre tabindex={0}>{body}</pre>
        </details>
      )}
    </>
  )
}

function beginningOf(body: string): string {
  const words = body.slice(0, queueBeginningChars).replace(/\s+/g, ' ').trim()
  return `${words.replace(/[\uD800-\uDBFF]$/, '')} …`
}

/** The sender's details are untrusted, so they link to searches instead of their targets. */
function Sender({ comment, findPath }: Pick<EntryProps, 'comment' | 'findPath'>): Child {
  const words = useAdminWords().moderation
  const facts = [
    { term: words.email, text: comment.email },
    { term: words.website, text: comment.url },
    { term: words.ipAddress, text: comment.check?.visitor?.address ?? '' },
  ].filter(({ text }) => text !== '')
  if (facts.length === 0) return null
  return (
    <dl class="sender">
      {facts.map(({ term, text }) => (
        <div>
          <dt>{term}</dt>
          <dd>
            <bdi>{text}</bdi>{' '}
            <a href={findPath(text)} aria-label={fill(words.findOthersWith, { what: text })}>
              {words.findOthers}
            </a>
          </dd>
        </div>
      ))}
    </dl>
  )
}

function Grounds({ visit: { web }, comment, names }: EntryProps): Child {
  const { hasSpamCheck } = web.frames.known()
  const report = hasSpamCheck || comment.report?.state !== 'due' ? reportWord(comment) : undefined
  const grounds = [
    decisionWords(comment, names),
    ...checkWords(comment, hasSpamCheck),
    report,
    lateWord(comment, web.clock.nowMs()),
  ]
  return (
    <ul class="grounds">{grounds.map((each) => (each === undefined ? null : <li>{each}</li>))}</ul>
  )
}

/** Akismet only accepts reports about comments that it checked within this time. */
const akismetLearnsMs = 864_000_000

type Words = AdminWords['moderation']

function byWhom(by: string, names: Names, words: Words): string {
  if (by === systemActors.check) return words.byCheck
  return by === systemActors.author ? words.byAuthor : names(by)
}

/** Describes the last decision, if any. Like the functions below, it must be called during rendering. */
function decisionWords({ decision }: QueuedComment, names: Names): string | undefined {
  const words = useAdminWords().moderation
  const { status, by, at, isOfThisText } = decision
  if (by === systemActors.server) return undefined
  const phrases = isOfThisText ? words.decided : words.decidedThenChanged
  return fill(phrases[status], { who: byWhom(by, names, words), time: useDates().exactDate(at) })
}

/** Describes the spam check's results. @param hasSpamCheck - if false, unchecked comments are not flagged. */
function checkWords({ check }: QueuedComment, hasSpamCheck: boolean): readonly string[] {
  const words = useAdminWords().moderation
  if (check === undefined) return hasSpamCheck ? [words.unchecked] : []
  const { said, reason, would, isLogOnly, traps, isOfThisText } = check
  const { stamp } = traps
  const told: string[] = []
  if (!isOfThisText) told.push(words.ofOlderText)
  if (traps.honeypot) told.push(words.honeypot)
  else if (said !== 'unknown') told.push(words.said[said])
  else if (hasSpamCheck) told.push(fill(words.notJudged, { reason }))
  if (stamp !== 'good' && stamp !== 'exempt') told.push(words.stamp[stamp])
  if (isLogOnly) told.push(words.onlyLogged[would])
  return told
}

function reportWord({ report }: QueuedComment): string | undefined {
  if (report === undefined || report.state === 'withdrawn') return undefined
  return useAdminWords().moderation.report[report.state][report.want === 'spam' ? 'spam' : 'ham']
}

/** Akismet learns only from decisions within ten days. */
function lateWord({ check, report, decision }: QueuedComment, nowMs: number): string | undefined {
  const isDecided = report?.state === 'due' || report?.state === 'done'
  if (check === undefined || (check.said === 'unknown' && !isDecided)) return undefined
  const decidedMs = isDecided ? Date.parse(decision.at) : nowMs
  if (decidedMs - check.atMs <= akismetLearnsMs) return undefined
  const words = useAdminWords().moderation
  return isDecided ? words.toldLate : words.late
}
