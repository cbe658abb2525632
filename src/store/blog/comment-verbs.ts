/** Comments, their moderation and the mail about them: a part of `Blog` (`blog.ts`). */

import type {
  CheckRecord,
  CommentReport,
  CommentVisitor,
  CommentLetter,
} from '../../../buckets/comments/schema.ts'
import type { PostFields } from '../../../buckets/posts/schema.ts'
import type { NewsProgress } from '../../../buckets/subscribers/reader.ts'
import type { NoteSteps } from './copy-verbs.ts'
import type { ReadTuning, WriteTuning } from './tuning.ts'
import type { MentionProgress } from '../../../buckets/webmentions/bucket.ts'

export type CommentStatus = 'approved' | 'pending' | 'spam' | 'deleted'

export interface CommentView {
  readonly id: string
  readonly postId: string
  readonly parent: string | null
  readonly author: string
  /** Shown to nobody but moderators. */
  readonly email: string
  readonly url: string
  readonly body: string
  readonly status: CommentStatus
  /** Times are ISO 8601 UTC. */
  readonly createdAt: string
  /** When it was last written, edited by its author, or moderated. */
  readonly updatedAt: string
  /** Written by somebody who was signed in. */
  readonly byAccount?: true
}

export interface CommentInput {
  readonly author: string
  readonly email?: string
  readonly url?: string
  readonly body: string
  readonly parent?: string | null
}

/** A comment of another blog program or store, with its date and status. */
export interface CommentToBring extends Omit<CommentView, 'postId' | 'updatedAt' | 'byAccount'> {
  /** A ULID, derived from its id in the source. */
  readonly id: string
  /** Id of the comment it answers, which may come later, or never. */
  readonly parent: string | null
}

export interface BroughtComments {
  readonly created: number
  /** Comments that were stored before: later edits and decisions are kept. */
  readonly unchanged: number
  /** Comments with invalid fields, and what is wrong with them. */
  readonly refused: readonly { readonly id: string; readonly reason: string }[]
}

export interface Comments {
  /**
   * @param options.verdict - the result of the spam check; `approved` with a write token.
   * @returns undefined where there is no such post, or it is not public.
   */
  add(
    postId: string,
    input: CommentInput,
    options: WriteTuning & {
      readonly verdict: 'approved' | 'pending' | 'spam'
      /** What the spam check found; absent with a write token. */
      readonly check?: CheckRecord
      /** Name of the account that wrote it. */
      readonly account?: string
      /** Its writer wants mail when somebody answers it; without a mail address nothing comes of it. */
      readonly wantsAnswers?: boolean
      readonly idempotencyKey?: string
      /** True: a signed form proves that the post exists, so it is not read. */
      readonly postIsKnown?: boolean
      /**
       * True: a comment that is not published enters its thread after the answer, which then comes a third sooner.
       * `read`, `queue` and this server's `ofPost` find it at once.
       */
      readonly listsHeldLater?: boolean
    },
  ): Promise<{ readonly comment: CommentView; readonly changed: boolean } | undefined>
  /**
   * The commenter's own edit. A changed text waits for a moderator again, unless the spam check (`judged`)
   * approves it and no moderator had removed the comment before.
   */
  edit(
    id: string,
    change: { readonly body: string },
    judged?: {
      readonly verdict: 'approved' | 'pending' | 'spam'
      readonly check?: CheckRecord
      /** Account that edits its own comment: it is not checked. */
      readonly account?: string
    },
  ): Promise<CommentView | undefined>
  /**
   * Imports comments of one post, with their own dates, parents and statuses; nothing is checked for spam, counted or
   * reported. A comment that is stored already is left alone: later edits and decisions are never undone.
   *
   * The post is not read, and need not exist yet. Its thread is written once for all comments.
   *
   * @throws StoreError where not all were stored: call it again with the same comments.
   */
  bring(
    postId: string,
    comments: readonly CommentToBring[],
    note?: NoteSteps,
  ): Promise<BroughtComments>
  /** Counts a comment that the spam check threw away; nothing else of it is stored. */
  discard(): void
  /**
   * @param options - the text and status that the moderator saw: where the comment has changed since, the
   *   decision is not stored, and the comment is returned as it is.
   */
  moderate(
    id: string,
    status: CommentStatus,
    by: string,
    options?: Omit<CommentPick, 'id'>,
  ): Promise<CommentView | undefined>
  /** The comment that was added with this key. */
  withKey(postId: string, idempotencyKey: string): Promise<CommentView | undefined>
  /** @param postId - its post, where that is known: then no index is asked, for which more nodes must answer. */
  read(id: string, postId?: string): Promise<CommentView | undefined>
  /**
   * Comments of a post, oldest first by default; only approved ones, unless `all`.
   *
   * @param page.all - `found`: without the others where they are not found, but may exist (nodes are away or have just
   *   returned), which `isWhole` tells; `true`: that is BLOG_UNSETTLED.
   * @param page.order - `newest first` returns approved ones only. A cursor is valid for one order.
   * @throws OperationError `BLOG_BAD_REQUEST` where no page gave out the cursor.
   */
  ofPost(
    postId: string,
    page: {
      readonly limit: number
      readonly cursor?: string | undefined
      readonly all?: boolean | 'found'
      readonly order?: 'oldest first' | 'newest first'
    },
  ): Promise<{
    readonly comments: readonly CommentView[]
    readonly next: string | null
    readonly total: number
    /** False where only approved ones were found. */
    readonly isWhole?: false
  }>
  /** The cursor of a page that begins with this comment, oldest first. */
  cursorAt(comment: Pick<CommentView, 'id' | 'createdAt'>): string
  /** Counts for listings: approved comments of each post, in one read each. */
  counts(postIds: readonly string[], options?: ReadTuning): Promise<ReadonlyMap<string, number>>
  /**
   * Comments of one status on all posts, newest first, for moderators. Following `next` shows every comment
   * once, except those whose status changes meanwhile.
   *
   * @param request.find - words that must all occur in the comment's author, mail, IP address or text, or in
   *   the title of its post. A search may return a short page before the end; `next` continues it.
   * @throws OperationError `BLOG_BAD_REQUEST` where no page of this status gave out the cursor.
   */
  queue(request: QueueRequest): Promise<QueuePage>
  /** How many comments have a status; up to a few seconds old. */
  queueCount(status: CommentStatus): Promise<BoundedCount>
  /** The same decision for many comments; one that fails does not stop the others. */
  moderateMany(
    picks: readonly CommentPick[],
    status: CommentStatus,
    by: string,
  ): Promise<readonly DecidedComment[]>
}

export interface QueueRequest {
  readonly status: CommentStatus
  readonly limit: number
  readonly cursor?: string | undefined
  readonly find?: string | undefined
  /** Only comments written at this time or later, epoch ms: older ones are not even read. */
  readonly sinceMs?: number
}

export interface QueuePage {
  readonly comments: readonly QueuedComment[]
  /** Opaque; null at the end. */
  readonly next: string | null
  /** How many comments were read for this page. */
  readonly searched: number
  /** Ids of comments that could not be read just now. */
  readonly unread: readonly string[]
}

export type QueuedPost = Pick<PostFields, 'title' | 'slug' | 'kind' | 'status'>

export interface QueuedComment extends CommentView {
  /** Identifies what was shown: a decision with it applies to this text only, and reverses no newer retraction. */
  readonly seen: string
  /** The last decision. If the text was edited since, it does not count, and the comment waits. */
  readonly decision: {
    readonly status: CommentStatus
    /** An account, a token's name, `check` (the spam check), or `server` where nobody decided. */
    readonly by: string
    /** ISO 8601 UTC. */
    readonly at: string
    readonly isOfThisText: boolean
  }
  /** Undefined where it could not be read just now. */
  readonly post: QueuedPost | undefined
  /** Undefined: it was not checked, because it came with a token or by an import. */
  readonly check: QueuedCheck | undefined
  /** The report of the decision to Akismet. */
  readonly report: Pick<CommentReport, 'want' | 'state'> | undefined
}

/** What moderators see of the spam check. */
export interface QueuedCheck extends Omit<CheckRecord, 'permalink'> {
  readonly isOfThisText: boolean
}

export interface BoundedCount {
  readonly count: number
  /** Counting stopped at `count`: there are more. */
  readonly isMore: boolean
}

/** A comment to decide about. */
export interface CommentPick {
  readonly id: string
  /** Its post, where that is known: then no index is asked, for which more nodes must answer. */
  readonly postId?: string
  readonly seen?: string
  /** The status that the moderator saw: if somebody else has decided since, this decision is dropped. */
  readonly was?: CommentStatus
}

/**
 * `done`: it has the status now. `changed`: the comment was edited or decided by somebody else, so this
 * decision was dropped. `gone`: there is no such comment. `failed`: the store reported an error; the decision
 * may be stored all the same, and can be sent again.
 */
export interface DecidedComment {
  readonly id: string
  readonly outcome: 'done' | 'changed' | 'gone' | 'failed'
}

/** A moderator's decision to report to Akismet, with the comment as it was checked. */
export interface DueReport {
  /** `<post>/<comment>` */
  readonly key: string
  readonly want: 'spam' | 'ham'
  /** Clock of the decision, which identifies it. */
  readonly clock: number
  readonly comment: Required<CommentInput>
  readonly createdAtMs: number
  readonly permalink: string
  readonly visitor: CommentVisitor
  /** Akismet's answer when the comment came. */
  readonly said: CheckRecord['said']
}

/** Decisions to report to Akismet. They are stored with their comments: none is lost, and any server can send them. */
export interface SpamReports {
  /** `due`: keys of reports to send now, the oldest first. `count`: all unsent reports. */
  waiting(): Promise<{
    readonly due: readonly string[]
    readonly count: number
    /** Counting stopped at `count`: there are more. */
    readonly isMore: boolean
  }>
  /**
   * Reserves a report for this server to send. It becomes due again after a pause, which grows with every
   * try, in case this server dies. Two servers may both send a report; that does no harm.
   *
   * @returns undefined where there is nothing left to send.
   */
  claim(key: string): Promise<DueReport | undefined>
  /** Akismet has accepted the report. If the decision has changed since, the newer one stays due. */
  accepted(report: Pick<DueReport, 'key' | 'want' | 'clock'> & Partial<DueReport>): Promise<void>
  /**
   * Deletes IP address, browser and referrer of comments that were checked more than `visitorKeptMs` ago, and
   * gives up their unsent reports.
   *
   * @returns how many comments were changed: call it again until 0.
   */
  forget(): Promise<number>
  /** The last `count` of `waiting` on this server. */
  counted(): number | undefined
  /** Called at once when a decision on this server has to be reported. @returns a function that unsubscribes. */
  onDue(listener: () => void): () => void
}

// Mail that one server sends for all, and that to readers about answers.

/** Work that one server does for all others. If they cannot reach each other, each does it. */
export interface SharedWork {
  /** When it was last done, epoch ms; 0: never. */
  doneMs(): Promise<number>
  /** Begins or goes on. @returns whether this server may do it now. */
  take(): Promise<boolean>
  /** @param atMs - default: now. */
  done(atMs?: number): Promise<void>
  /** Ends without having done it. */
  release(): Promise<void>
}

/** A comment with what decides who is told of it. */
export interface MailedComment extends CommentView {
  readonly wantsAnswers: boolean
  /** Stands for the mail address where that must not be shown, as in a link; empty where there is none. */
  readonly reader: string
  /** The entry of `ReaderChoices.stopped` for its post when it was written, or 0. Absent on older comments. */
  readonly seenOptOut?: number | undefined
}

/** A published comment that somebody may have to be told of. */
export interface PublishedComment {
  readonly comment: MailedComment
  /** Epoch ms. */
  readonly publishedMs: number
  /** What it answers; undefined: nothing that is there. */
  readonly answered: MailedComment | undefined
  readonly postTitle: string
  /** The one of its two letters that needs not be sent any more. */
  readonly mailed: CommentLetter | undefined
}

/** When the letters about a comment are looked at again. */
export interface LaterLetters {
  /** Epoch ms. */
  readonly atMs: number
  /** The letter that needs not be sent then. */
  readonly mailed: CommentLetter | undefined
}

/** What the owner of a mail address has chosen. */
export interface ReaderChoices {
  /** Undefined: they have not answered yet. */
  readonly wants: boolean | undefined
  /** When they were last asked, epoch ms; 0: never. */
  readonly askedMs: number
  /** Post id → since when they want no mail about it, epoch ms. */
  readonly stopped: ReadonlyMap<string, number>
}

/** `post`: no more about this post. `none`: no more at all. */
export type ReaderChoice = 'mail' | 'post' | 'none'

/** Mail to those who wrote comments, about answers to them; and how far moderators were told of new ones. */
export interface Answers {
  readonly work: SharedWork
  /** Keys of published comments that somebody may have to be told of now, the earliest first; some dozen at most. */
  due(): Promise<readonly string[]>
  /** @returns undefined where nobody needs to be told any more: the comment or its post is not public. */
  read(key: string): Promise<PublishedComment | undefined>
  /** @param later - a number is the time of the next attempt, epoch ms. Absent: nobody needs to be told of it any more. */
  told(key: string, later?: LaterLetters | number): Promise<void>
  choicesOf(reader: string): Promise<ReaderChoices>
  /** Notes that they were asked now. */
  asked(reader: string): Promise<void>
  /** @param postId - undefined: the post is not there any more. @returns all choices as they are now. */
  choose(reader: string, choice: ReaderChoice, postId: string | undefined): Promise<ReaderChoices>
  /** @param email - the address of a moderator. */
  newsOf(email: string): Promise<NewsProgress>
  noteNews(email: string, progress: NewsProgress): Promise<void>
  /** Called when such a comment was published on this server. @returns a function that unsubscribes. */
  onDue(listener: () => void): () => void
}

/** What the sender of webmentions (`src/mail/mentions`) stores. */
export type { MentionProgress } from '../../../buckets/webmentions/bucket.ts'

export interface SentMentions {
  /** It is done up to the time until which changes of posts were followed. */
  readonly work: SharedWork
  /** When sending was switched on, epoch ms; undefined: it is off. */
  sinceMs(): Promise<number | undefined>
  /** Ids of posts whose `dueMs` has come. */
  due(): Promise<readonly string[]>
  read(postId: string): Promise<MentionProgress | undefined>
  write(postId: string, progress: MentionProgress): Promise<void>
}
