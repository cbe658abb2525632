/** Letters, and who writes them: those to readers are in the language of the blog, so `src/http` does. */

import type { PostView, PublishedComment, Subscriber } from '../store/blog/blog.ts'

export interface Letter {
  /** The same when it is sent again, so that mail programs recognise it. */
  readonly id: string
  /** Title of the blog. */
  readonly blog: string
  readonly subject: string
  readonly text: string
  /** The same for programs that show HTML. */
  readonly html?: string
  /** The address that ends such mail: mail programs offer it as a button. Mail to moderators has none. */
  readonly leave?: string
}

export interface AnswerLetters {
  /** Asks the writer of a comment to confirm the address. It has no word of theirs: they may be somebody else's. */
  question(published: PublishedComment): Promise<Letter>
  /** Shows the answer to whoever is answered. */
  answer(published: PublishedComment): Promise<Letter>
}

export interface SubscriberLetters {
  /** Asks for the confirmation. It has no word that somebody typed: the address may be a stranger's. */
  question(subscriber: Subscriber): Promise<Letter>
  /** One post in full, or a list of several. @returns what makes the letter of each reader. */
  posts(posts: readonly PostView[]): Promise<(reader: string) => Letter>
}
