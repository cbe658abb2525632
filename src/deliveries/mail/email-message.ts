/** Email messages and their templates. `src/web/http` implements the templates, because they use the blog's locale. */

import type { PostView, PublishedComment, Subscriber } from '../../store/blog/blog.ts'

export interface EmailMessage {
  /** Stable across retries, so that email clients can deduplicate. */
  readonly id: string
  /** Title of the blog. */
  readonly blog: string
  readonly subject: string
  readonly text: string
  /** The HTML alternative. */
  readonly html?: string
  /** The URL for the `List-Unsubscribe` header. Moderator emails have none. */
  readonly leave?: string
}

export interface ReplyTemplates {
  /** The confirmation email. It omits the comment, because the address may belong to someone else. */
  confirmation(published: PublishedComment): Promise<EmailMessage>
  /** The reply notification for the parent comment's author. */
  replyNotification(published: PublishedComment): Promise<EmailMessage>
}

export interface SubscriberTemplates {
  /** The confirmation email. It contains no user input, because the address may belong to someone else. */
  confirmation(subscriber: Subscriber): Promise<EmailMessage>
  /**
   * One full post or a digest.
   * @returns a function that personalises the email for a reader.
   */
  posts(posts: readonly PostView[]): Promise<(reader: string) => EmailMessage>
}

/** `mailbox_error` concerns one recipient. `failed` may affect all email: the connection, the login or a quota. */
export const emailResults = ['accepted', 'mailbox_error', 'failed'] as const
export type EmailResult = (typeof emailResults)[number]
