/** Emails that notify commenters of replies. They are plain text, so user content cannot inject markup. */

import { quoteForEmail } from '../../../common/encoding/text.ts'
import type { ReplyTemplates } from '../../../deliveries/mail/email-message.ts'
import type { Blog, MailedComment } from '../../../store/blog/blog.ts'
import { commentPath } from '../urls/links.ts'
import { loadLocale } from '../i18n/locale.ts'
import { fill, type Messages } from '../i18n/messages.ts'
import { commenterName } from './comment-list.tsx'
import { createMailKey, mailPath } from './mail-link.ts'

/** The maximum length of the quoted reply. */
const quoteCharsMax = 2_000

export function createReplyEmails(options: {
  readonly blog: Pick<Blog, 'settings'>
  /** The blog's public URL. */
  readonly url: string
  /** Signs the links. */
  readonly secret: string
}): ReplyTemplates {
  const { blog, url, secret } = options

  const loadMessages = async (): Promise<{
    readonly title: string
    readonly messages: Messages
  }> => {
    const { title, language, timeZone } = await blog.settings()
    return { title, messages: (await loadLocale(language, timeZone)).messages }
  }
  const commentLink = ({ postId, id }: MailedComment): string =>
    url + commentPath(`/posts/${postId}`, id)
  const preferencesLink = ({ reader, id }: MailedComment): string =>
    `${url}${mailPath}?key=${createMailKey({ reader, commentId: id }, secret)}`

  return {
    async confirmation({ comment, postTitle: post }) {
      const { title, messages } = await loadMessages()
      const { replyNotifications } = messages
      const unsubscribeUrl = preferencesLink(comment)
      const lines = [
        `${fill(replyNotifications.published, { post })}\n${commentLink(comment)}`,
        `${replyNotifications.confirm}\n${unsubscribeUrl}`,
        replyNotifications.notRequested,
      ]
      const subject = replyNotifications.confirmSubject
      return {
        id: `question.${comment.id}`,
        blog: title,
        subject,
        text: joinParagraphs(lines),
        leave: unsubscribeUrl,
      }
    },

    async replyNotification({ comment, answered = comment, postTitle: post }) {
      const { title, messages } = await loadMessages()
      const { replyNotifications } = messages
      const unsubscribeUrl = preferencesLink(answered)
      const subject = fill(replyNotifications.replied, {
        name: commenterName(comment, messages),
        post,
      })
      const lines = [
        subject,
        quoteForEmail(comment.body, quoteCharsMax),
        commentLink(comment),
        `${replyNotifications.unsubscribe}\n${unsubscribeUrl}`,
      ]
      return {
        id: `answer.${comment.id}`,
        blog: title,
        subject,
        text: joinParagraphs(lines),
        leave: unsubscribeUrl,
      }
    },
  }
}

/** Links go on their own lines, because a right-to-left sentence would wrap them in bidi control characters. */
function joinParagraphs(paragraphs: readonly string[]): string {
  return `${paragraphs.join('\n\n')}\n`
}
