/** New posts by mail: a part of `Blog` (`blog.ts`). */

import type { Announcement } from '../../../buckets/sites/newsletter.ts'
import type {
  Delivery,
  Frequency,
  LetterShelf,
  Question,
  Subscription,
} from '../../../buckets/sites/subscriber.ts'
import type { SharedWork } from './comment-verbs.ts'
import type { NoteSteps } from './copy-verbs.ts'
import type { PostView } from './post-view.ts'

export type { Announcement, Frequency, LetterShelf, Subscription }

export type SubscriberState = Subscription | 'unconfirmed'

export interface Subscriber {
  /** Stands for the address where that must not be shown, as in a link. */
  readonly reader: string
  readonly email: string
  readonly state: SubscriberState
  readonly createdMs: number
  /** No post that was announced until then is owed. */
  readonly toldMs: number
  /** When the form last named the address; 0: never. */
  readonly askedMs: number
  readonly question: Question | undefined
  readonly delivery: Delivery
}

/** A subscriber of another program. */
export interface SubscriberRow {
  readonly email: string
  readonly state: Subscription
  readonly createdMs: number | undefined
}

/** What has become of a letter. */
export interface LetterProgress {
  readonly toldMs?: number
  readonly question?: Question
  readonly delivery?: Delivery
  /** The address is refused for good. */
  readonly isDropped?: boolean
}

export interface Subscribers {
  /** @throws OperationError `BLOG_UNSETTLED` where it is not found, but may exist. */
  read(reader: string): Promise<Subscriber | undefined>
  /** Has the address asked whether it wants mail, whatever it has chosen so far: once a day, three times a month at most. */
  ask(email: string, frequency: Frequency): Promise<void>
  /** Called when this server has stored a question. @returns a function that unsubscribes. */
  onAsked(listener: () => void): () => void
  /** @returns undefined where the address is not known. */
  choose(reader: string, subscription: Subscription, by: string): Promise<Subscriber | undefined>
  /** What was chosen here stays; of two files, the one that says less mail counts. @returns whether anything changed. */
  bring(
    row: SubscriberRow,
    how?: { readonly note?: NoteSteps; readonly isDryRun?: boolean },
  ): Promise<boolean>
  count(state: SubscriberState): Promise<number>
  /** The newest first. */
  list(state: SubscriberState, part?: { skip: number; limit: number }): AsyncIterable<Subscriber>
  /** Readers on this shelf with a time until `untilMs`, the earliest first. Read each: the index may be behind. */
  due(shelf: LetterShelf, untilMs: number): AsyncIterable<string>
  /** Does nothing where the subscriber was erased meanwhile. */
  note(reader: string, progress: LetterProgress): Promise<void>
  /** Deletes addresses that nobody has confirmed within a month. */
  forgetUnconfirmed(): Promise<void>
}

export interface Newsletter {
  /** Sending posts, and sending questions: one server at a time does each. */
  readonly postWork: SharedWork
  readonly questionWork: SharedWork
  /** Posts of the last weeks, the earliest first. */
  read(): Promise<{ readonly isOn: boolean; readonly posts: readonly Announcement[] }>
  turn(isOn: boolean, by: string): Promise<void>
  /** Whether a post has appeared that is not announced yet. */
  hasNews(): Promise<boolean>
  /** Decides of each such post, once, whether it is mailed. */
  announce(): Promise<void>
  /** @returns undefined where it is withdrawn. */
  post(id: string): Promise<PostView | undefined>
  /** Whether other servers may not see what this one writes: nodes are away, or have just returned. */
  isUnsettled(): boolean
}
