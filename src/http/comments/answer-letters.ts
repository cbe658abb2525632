/** Emails that notify commenters of replies. They are plain text, so user content cannot inject markup. */

import { quoteForEmail } from '../../kernel/text.ts'
import type { ReplyTemplates } from '../../mail/email-message.ts'
import type { Blog, MailedComment } from '../../store/blog/blog.ts'
import { commentPath } from '../urls/links.ts'
import { speechFor } from '../words/speech.ts'
import { fill, type Words } from '../words/words.ts'
import { commenterName } from './comment-list.tsx'
import { mailKeyOf, mailPath } from './mail-link.ts'

/** The maximum length of the quoted reply. */
const answerTextCharsMax = 2_000

export function createAnswerLetters(options: {
  readonly blog: Pick<Blog, 'settings'>
  /** The blog's public URL. */
  readonly url: string
  /** Signs the links. */
  readonly secret: string
}): ReplyTemplates {
  const { blog, url, secret } = options

  const blogWords = async (): Promise<{ readonly title: string; readonly words: Words }> => {
    const { title, language, timeZone } = await blog.settings()
    return { title, words: (await speechFor(language, timeZone)).words }
  }
  const commentLink = ({ postId, id }: MailedComment): string =>
    url + commentPath(`/posts/${postId}`, id)
  const choicesLink = ({ reader, id }: MailedComment): string =>
    `${url}${mailPath}?key=${mailKeyOf({ reader, commentId: id }, secret)}`

  return {
    async question({ comment, postTitle: post }) {
      const { title, words } = await blogWords()
      const { mail } = words
      const leave = choicesLink(comment)
      const lines = [
        `${fill(mail.published, { post })}\n${commentLink(comment)}`,
        `${mail.confirm}\n${leave}`,
        mail.notAsked,
      ]
      const subject = mail.question
      return { id: `question.${comment.id}`, blog: title, subject, text: letterText(lines), leave }
    },

    async answer({ comment, answered = comment, postTitle: post }) {
      const { title, words } = await blogWords()
      const { mail } = words
      const leave = choicesLink(answered)
      const subject = fill(mail.answered, { name: commenterName(comment, words), post })
      const lines = [
        subject,
        quoteForEmail(comment.body, answerTextCharsMax),
        commentLink(comment),
        `${mail.leave}\n${leave}`,
      ]
      return { id: `answer.${comment.id}`, blog: title, subject, text: letterText(lines), leave }
    },
  }
}

/** Links go on their own lines, because a right-to-left sentence would wrap them in bidi control characters. */
function letterText(paragraphs: readonly string[]): string {
  return `${paragraphs.join('\n\n')}\n`
}
