/** The email that notifies moderators of new comments. It is plain text, so comments cannot inject markup. */

import { sha256 } from '../../common/ids.ts'
import { pluralise, compareText, quoteForEmail } from '../../common/text.ts'
import type { QueuedComment } from '../../store/blog/blog.ts'
import type { EmailMessage } from './email-message.ts'

/** Longer comments are truncated. */
const mailTextCharsMax = 600
/** Further comments are only counted. */
const excerptsMax = 40

/** @param comments - must not be empty. @param url - the blog's public URL. */
export function composeModeratorEmail(
  comments: readonly QueuedComment[],
  { title, url }: { readonly title: string; readonly url: string },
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
  const ids = comments.map(({ id }) => id).sort(compareText)
  return {
    id: `comments.${sha256(ids.join(' ')).slice(0, 32)}`,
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
