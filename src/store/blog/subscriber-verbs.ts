/** New posts by mail: a part of `Blog` (`blog.ts`). */

import type { MissedPost } from '../../../buckets/subscribers/missed-posts.ts'
import type {
  Announcement,
  NodeWait,
  SendingState,
} from '../../../buckets/subscribers/newsletter.ts'
import type {
  Delivery,
  Frequency,
  LetterShelf,
  Question,
  Subscription,
} from '../../../buckets/subscribers/subscriber.ts'
import type { BoundedCount, SharedWork } from './comment-verbs.ts'
import type { NoteSteps } from './copy-verbs.ts'
import type { PostView } from './post-view.ts'

export type {
  Announcement,
  Frequency,
  LetterShelf,
  MissedPost,
  NodeWait,
  SendingState,
  Subscription,
}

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
  readonly missed?: readonly MissedPost[]
  readonly importedMs?: number
  /** `atMs` of a post that was rejected under an older server, which recorded no missed posts. */
  readonly legacyRejectedMs?: number
  /** Dropped by this blog, as opposed to imported as undeliverable. */
  readonly isRestorable?: boolean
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
  /** Merged into the stored list. */
  readonly missed?: readonly MissedPost[]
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
  /**
   * Resubscribes one dropped subscriber, or all. An unsubscribe or an erasure wins, even a concurrent one.
   *
   * @returns how many were restored.
   */
  restore(reader?: string): Promise<number>
  /** Queues a post for the active subscribers who missed it. Call `Newsletter.renew` first. @returns their number. */
  resend(post: Announcement): Promise<number>
  /** Active subscribers who are waiting for the post or have missed it. Weekly ones count only after a failure. */
  countUndelivered(post: Announcement): Promise<BoundedCount>
  /** Deletes addresses that nobody has confirmed within a month. */
  forgetUnconfirmed(): Promise<void>
}

export interface NewsletterState {
  readonly isOn: boolean
  /** Posts of the last weeks, the earliest first. */
  readonly posts: readonly Announcement[]
  readonly sending?: SendingState
  readonly nodeWait?: NodeWait
}

export interface Newsletter {
  /** Sending posts, and sending questions: one server at a time does each. */
  readonly postWork: SharedWork
  readonly questionWork: SharedWork
  read(): Promise<NewsletterState>
  /** Replaces the given parts; null removes one. */
  saveStatus(status: {
    readonly sending?: SendingState
    readonly nodeWait?: NodeWait | null
  }): Promise<void>
  /** Restarts the five days in which an announced post is delivered. */
  renew(id: string): Promise<void>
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
