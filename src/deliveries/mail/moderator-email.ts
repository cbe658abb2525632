/** The emails about new comments and submitted posts. They are plain text, so user input cannot inject markup. */

import { sha256 } from '../../common/encoding/ids.ts'
import { pluralise, compareText, quoteForEmail } from '../../common/encoding/text.ts'
import type { QueuedComment } from '../../store/blog/blog.ts'
import type { Submission } from '../../store/blog/comment-operations.ts'
import type { EmailMessage } from './email-message.ts'

/** Longer comments are truncated. */
const mailTextCharsMax = 600
/** Further comments or posts are only counted. */
const excerptsMax = 40

export interface SiteDetails {
  readonly title: string
  /** The blog's public URL. */
  readonly url: string
}

function hashIds(items: readonly { readonly id: string }[]): string {
  const ids = items.map(({ id }) => id).sort(compareText)
  return sha256(ids.join(' ')).slice(0, 32)
}

/**
 * @param submissions - must not be empty.
 * @param displayNames - by username.
 */
export function composeReviewEmail(
  submissions: readonly Submission[],
  displayNames: ReadonlyMap<string, string>,
  site: SiteDetails,
): EmailMessage {
  const [first, second] = submissions
  const subject = first && !second ? `“${first.title}”` : pluralise(submissions.length, 'post')
  const entries = submissions
    .slice(0, excerptsMax)
    .map(
      ({ postId, title, by }) =>
        `${displayNames.get(by) ?? by} submitted “${title}” for review:\n${site.url}/admin/posts/${postId}`,
    )
  if (submissions.length > excerptsMax)
    entries.push(`… and ${pluralise(submissions.length - excerptsMax, 'more post')}.`)
  return {
    id: `review.${hashIds(submissions)}`,
    blog: site.title,
    subject: `${subject} awaiting review: ${site.title}`,
    text: `${entries.join('\n\n')}

All posts in review: ${site.url}/admin/posts?shelf=review
Turn off these emails in your account: ${site.url}/admin/account#notifications
`,
  }
}

/** @param comments - must not be empty. */
export function composeModeratorEmail(
  comments: readonly QueuedComment[],
  { title, url }: SiteDetails,
): EmailMessage {
  const waiting = comments.filter(({ status }) => status === 'pending').length
  const subject =
    waiting === 0
      ? pluralise(comments.length, 'new comment')
      : `${pluralise(waiting, 'comment', 'comments')} awaiting moderation`
  const excerpts = comments
    .toSorted(compareForEmail)
    .slice(0, excerptsMax)
    .map((comment) => formatComment(comment, url))
  if (comments.length > excerptsMax)
    excerpts.push(`… and ${pluralise(comments.length - excerptsMax, 'more comment')}.`)
  return {
    id: `comments.${hashIds(comments)}`,
    blog: title,
    subject: `${subject}: ${title}`,
    text: `${excerpts.join('\n\n')}

All comments: ${url}/admin/comments
This email was sent to the address in your account: ${url}/admin/account
`,
  }
}

/** Held comments first, then the newest first. */
function compareForEmail(a: QueuedComment, b: QueuedComment): number {
  const byStatus = Number(b.status === 'pending') - Number(a.status === 'pending')
  return byStatus || compareText(b.createdAt, a.createdAt)
}

function formatComment(comment: QueuedComment, url: string): string {
  const { id, postId, author, body, post, status } = comment
  const where = post === undefined ? '' : ` on “${post.title}”`
  const link =
    status === 'pending' ? '(awaiting moderation)' : `${url}/posts/${postId}/comments/${id}`
  return `${author}${where}:\n${quoteForEmail(body, mailTextCharsMax)}\n${link}`
}
