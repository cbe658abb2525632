/**
 * The interface of the store: what pages, the API, the importer and the commands may call.
 *
 * Every call returns a value or throws a `StoreError`. When a write returns, Riak has acknowledged its source
 * object (the post, the comment). Derived objects (slugs, listings, threads) are written in the same request
 * for 300 ms at most; the sweeper writes the rest.
 */

import type { Kind, KindChange } from '../../../buckets/sites/content-types.ts'
import type { Look } from '../../../buckets/sites/theme.ts'
import type { PostFields, PostKind, WrittenTogether } from '../../../buckets/posts/schema.ts'
import type { Authors, Sessions, Tokens, Apps, Passkeys } from './account-verbs.ts'
import type { Comments, SpamReports, Answers, SharedWork, SentMentions } from './comment-verbs.ts'
import type { CameIn, ConflictView, RevisionSummary, RevisionView } from './conflict-verbs.ts'
import type { Copies, ImportLog } from './copy-verbs.ts'
import type { Desk, Drafts } from './desk-verbs.ts'
import type { Erasures } from './erasure-verbs.ts'
import type { Media } from './media-verbs.ts'
import type { PostEntry, PostInput, PostView, Relations } from './post-view.ts'
import type { OtherSites, Views, ChangeFeed, LocalState } from './site-verbs.ts'
import type { Newsletter, Subscribers } from './subscriber-verbs.ts'
import type { Together } from './together-verbs.ts'
import type { OwnTuning, ReadTuning, WriteTuning } from './tuning.ts'

export type * from './account-verbs.ts'
export type * from './comment-verbs.ts'
export type * from './conflict-verbs.ts'
export type * from './copy-verbs.ts'
export type * from './desk-verbs.ts'
export type * from './erasure-verbs.ts'
export type * from './media-verbs.ts'
export type * from './post-view.ts'
export type * from './site-verbs.ts'
export type * from './subscriber-verbs.ts'
export type * from './together-verbs.ts'
export type * from './tuning.ts'

export type MergeOutcome = 'none' | 'clean' | 'conflict' | 'pending'

export interface Saved {
  readonly post: PostView
  readonly merge: MergeOutcome
  /** False where nothing was written: a repeated request, or no change. */
  readonly changed: boolean
  /** Revision ids of the text as it was sent: name them in `ifMatch` for what was typed after it. */
  readonly own: readonly string[]
  /** Some derived objects were not written yet when this was returned. */
  readonly isTrailing: boolean
  /** What others saved since the text that this save was based on, newest first; the latest 20. */
  readonly cameIn: readonly CameIn[]
}

export interface SaveOptions extends WriteTuning {
  /** Ids of the revisions that the text is based on; `*`: the latest ones. */
  readonly ifMatch: readonly string[] | '*'
  /** `replace`: PUT; `change`: PATCH. */
  readonly mode: 'replace' | 'change'
  /** Who saves it, as the revision shows it. */
  readonly by: string
  /** Ids of open conflicts that this save settles. */
  readonly resolves?: readonly string[]
  /** The input is a form, which sends every checkbox: one that is unchanged does not unlist or close comments again. */
  readonly isForm?: boolean
  /** Given where the body comes from a shared text. */
  readonly together?: WrittenTogether | undefined
  /** It takes a restored export back (`Revision.returnsTo`). */
  readonly returnsTo?: readonly string[] | undefined
}

export interface CreateOptions extends WriteTuning {
  readonly by: string
  /** The same key always means the same post id. */
  readonly idempotencyKey?: string
  /** Given by importers; absent: a new ULID. */
  readonly id?: string
  /** Awaited before a new post is stored. */
  readonly beforeNew?: () => Promise<void>
  /** For imports: the post is listed by the next `listMany`, together with others. Bring its comments before that. */
  readonly isOneOfMany?: boolean
}

/** Where a slug leads. */
export type SlugAnswer =
  | { readonly kind: 'post'; readonly post: PostView }
  /** The post has another slug now: redirect (301). */
  | { readonly kind: 'moved'; readonly slug: string; readonly kindOfPost: PostKind }
  /** `gone`: the post was deleted (410). `hidden`: it is not published, or not yet (404). */
  | { readonly kind: 'gone' }
  | { readonly kind: 'hidden' }
  | { readonly kind: 'none' }

/** A slug, or an old address without a slash at either end. */
export type PostAddress = { readonly slug: string } | { readonly alias: string }

export interface Posts {
  /** An unused id, for a post that is still to be written. Nothing is stored. */
  freshId(): string
  create(input: PostInput, options: CreateOptions): Promise<Saved>
  /**
   * Is never refused because others have saved meanwhile. If the input has every field, it also works while
   * the post cannot be read.
   *
   * @throws OperationError BLOG_NOT_A_REVISION; @returns undefined where there is no such post.
   */
  save(id: string, input: PostInput, options: SaveOptions): Promise<Saved | undefined>
  /** Derives everything from a stored post again: its addresses at once, its listings at the next `listMany`. */
  complete(id: string): Promise<void>
  /**
   * Lists the posts that were created with `isOneOfMany`, or completed, since the last call. If this process
   * dies before, the sweeper lists them.
   *
   * @throws StoreError: posts that were not listed are tried again by the next call.
   */
  listMany(): Promise<void>
  /** A post of any status. @throws OperationError `BLOG_UNSETTLED` where it is not found, but may exist. */
  read(id: string, options?: OwnTuning): Promise<PostView | undefined>
  bySlug(slug: string, options?: ReadTuning): Promise<SlugAnswer>
  /** An imported old path (without leading slash). */
  byAlias(path: string): Promise<SlugAnswer>
  /** Id of the post that an address leads to, or led to, even if readers cannot see that post. One read. */
  holder(address: PostAddress): Promise<string | undefined>
  revisions(
    id: string,
    page: {
      readonly limit: number
      readonly cursor?: string | undefined
      readonly seen?: readonly string[]
    },
  ): Promise<
    { readonly revisions: readonly RevisionSummary[]; readonly next: string | null } | undefined
  >
  revision(id: string, revision: string): Promise<PostFields | undefined>
  /** As `revision`, with who saved it and when. */
  revisionAt(id: string, revision: string): Promise<RevisionView | undefined>
  /** The open conflicts of a post with their texts. @returns undefined where there is no such post. */
  conflicts(id: string, options?: OwnTuning): Promise<readonly ConflictView[] | undefined>
}

export type ListingName =
  | { readonly kind: 'all' }
  | { readonly kind: 'tag'; readonly tag: string }
  /** In UTC, unless there is a time zone. */
  | { readonly kind: 'month'; readonly month: string; readonly timeZone?: string }

/** Also those that are parts of `all`, and change with it. `author`: a key of `buckets/names.ts`. */
export type AnyListing =
  | ListingName
  | { readonly kind: 'author'; readonly author: string }
  | { readonly kind: 'pinned' }

export interface ListingPage {
  /** Published, not in the future, newest first. */
  readonly entries: readonly PostEntry[]
  /** Opaque; null at the end. */
  readonly next: string | null
  /** Entries in the whole listing, by the counts in its directory. */
  readonly total: number
  /** When the next scheduled post of this listing is published, epoch ms: a cached page must end by then. */
  readonly nextPublicationMs: number | undefined
}

export interface TagCount {
  /** The tag's key, as in addresses and names of listings. */
  readonly tag: string
  /** The tag as its authors write it. */
  readonly name: string
  readonly count: number
}

export interface Listings {
  /**
   * One of `cursor`, `page` (1-based) or `olderThan` (ISO 8601). A constant number of Riak reads.
   *
   * @throws OperationError `BLOG_BAD_REQUEST` where no page gave out the cursor.
   */
  page(
    name: AnyListing,
    at: {
      readonly limit: number
      readonly cursor?: string | undefined
      readonly page?: number | undefined
      readonly olderThan?: string | undefined
      /** Leaves out posts that are at home in other sites. */
      readonly isHomeOnly?: boolean
    },
    options?: ReadTuning,
  ): Promise<ListingPage>
  tags(): Promise<readonly TagCount[]>
  /** Newest first. @param timeZone - an IANA name; default UTC. */
  months(timeZone?: string): Promise<readonly { readonly month: string; readonly count: number }[]>
}

export interface SiteSettings {
  readonly title: string
  readonly tagline: string
  readonly about: string
  /** Picture shown beside `about`: an https address, or a path of this site; empty: none. */
  readonly aboutPicture: string
  readonly colophon: string
  readonly stuff: readonly { readonly name: string; readonly url: string }[]
  /** Further links in the navigation. */
  readonly menu: readonly { readonly name: string; readonly url: string }[]
  /** Language of the blog, BCP 47. */
  readonly language: string
  /** Time zone in which dates and months are shown, an IANA name. */
  readonly timeZone: string
  /** Year shown as the beginning of the spam count; null: none is shown. */
  readonly spamSince: number | null
  /** Number of spam comments before this store began to count. */
  readonly spamBefore: number
  /** `closed`: no post takes further comments. */
  readonly comments: 'open' | 'closed'
  /** Days after its publication for which a post takes comments; null: for ever. */
  readonly commentDays: number | null
  /** `on`: pages that new posts link to are sent a webmention. */
  readonly webmentions: 'on' | 'off'
  /** `off`: views are not counted. */
  readonly views: 'on' | 'off'
  /** The theme; empty: the usual one. */
  readonly look: Look
  /** Kinds of posts with fields of their own. */
  readonly kinds: readonly Kind[]
}

/** What is absent stays, and so do kinds that are not named. */
export type SettingsChange = Partial<Omit<SiteSettings, 'kinds'>> & {
  readonly kinds?: readonly KindChange[]
}

/** The title and tagline of a blog that nobody has named yet. */
export const unnamedTitle = 'Ringpost'
export const unnamedTagline = 'a blog that stays up'
/** How a blog is made, until somebody says it themselves. */
export const unnamedColophon = 'Built using Ringpost, on Riak.'

/** Settings in which nothing is said. */
export const emptySettings: SiteSettings = {
  title: '',
  tagline: '',
  about: '',
  aboutPicture: '',
  colophon: '',
  stuff: [],
  menu: [],
  language: 'en',
  timeZone: 'UTC',
  spamSince: null,
  spamBefore: 0,
  comments: 'open',
  commentDays: null,
  webmentions: 'off',
  views: 'on',
  look: {},
  kinds: [],
}

export interface SettingsOptions {
  /** The values are guesses (of an import): fields that somebody has set before are left alone. */
  readonly isGuess?: boolean
}

/** A derived object that does not match its source. */
export interface IndexDifference {
  readonly kind: 'missing' | 'stale' | 'extra' | 'unreadable'
  /** E.g. `indexes/blog/tag/release`; `id` is that of the post or comment. */
  readonly object: string
  readonly id: string
  readonly detail: string
}

/** A post as it was read, and when it changed. */
export interface PostNews {
  readonly post: PostView
  /** Its index entry `changed_int`, epoch ms. */
  readonly changedMs: number
  /** Nothing of it may be kept. */
  readonly isErased?: true
}

/** Every post, for the search index. A post that is missing here may still exist. */
export interface PostWalk {
  /** In pages, the oldest change first; a post may appear more than once. */
  changedSince(
    sinceMs: number,
  ): AsyncIterable<readonly { readonly id: string; readonly changedMs: number }[]>
  /** When an export was last imported, epoch ms; 0: never. Its posts have kept their times: look at all posts again. */
  restoredAtMs(): Promise<number>
  /** Reads posts as a page does, several at once. @returns by id, without those that were not found or read. */
  look(ids: readonly string[], options?: ReadTuning): Promise<ReadonlyMap<string, PostNews>>
  /** Called with every post that this server writes or derives again. @returns a function that unsubscribes. */
  onSeen(listener: (news: PostNews) => void): () => void
}

export interface IndexJobs {
  /** Derives everything again, by merging: nothing is replaced. */
  rebuild(
    progress?: (done: number) => void,
  ): Promise<{ readonly posts: number; readonly written: number }>
  verify(progress?: (done: number) => void): Promise<readonly IndexDifference[]>
}

export interface Sweeper {
  /** Idempotent. */
  start(): void
  stop(): Promise<void>
  /** One pass over what changed since `sinceMs`; for tests and commands. */
  sweepOnce(sinceMs: number): Promise<{ readonly seen: number; readonly healed: number }>
  /** Posts and comments for which something derived was missing, since this server started. */
  healed(): number
}

/** Records when imports begin and end, to notice one that was interrupted. */
export interface ImportRuns {
  /** An import began and has not ended: it runs, or it was interrupted. */
  isOneOpen(): Promise<boolean>
  /** Before the first write. */
  begin(): Promise<void>
  /** Lists every post that the import wrote or found, then records its end. Writes nothing where no import is open. */
  end(): Promise<void>
}

/** The last verification of the listings. */
export interface KeeperState {
  readonly isRunning: boolean
  /** When any server last finished one, epoch ms; absent: not known. */
  readonly verifiedAtMs?: number
  /** This server's own last one: how long it took, how many differences it found, how many objects it wrote. */
  readonly tookMs?: number
  readonly differences?: number
  readonly healed?: number
}

/** Verifies and repairs the listings while a server runs: every night, and after nodes have returned. */
export interface Keeper {
  /** Idempotent. */
  start(): void
  /** Stops at once, also in the middle of a verification. */
  stop(): Promise<void>
  state(): KeeperState
  /** As `state().verifiedAtMs`, but read from the store now. */
  verifiedAtMs(): Promise<number | undefined>
}

/** Siblings that this server has read since it started. */
export interface SiblingState {
  /** The most that one object had. */
  readonly largest: number
  /** How often an object had more than one. */
  readonly merges: number
  /** Puts that Riak refused because of too many siblings; they were merged and sent again. */
  readonly refused: number
}

/** What the looks at the cluster's ring have shown. */
export interface RingState {
  /** Whether "not found" can be believed (`src/store/README.md`). */
  readonly isSettled: boolean
  /** Names of the nodes that own partitions, up or down; absent: the ring was not looked at yet. */
  readonly nodes?: readonly string[]
  /** How many primary replicas of the keys looked at are away and replaced by fallbacks. */
  readonly fallbacks?: number
  /** How long ago this or another server last saw a node in trouble, ms; absent: never, as far as is known. */
  readonly troubleAgeMs?: number
  /** Nodes that lack what they had stored, as after an old backup was put back; absent: none is known of. */
  readonly incompleteNodes?: readonly string[]
  /** The name of this data centre (RINGPOST_CENTRE). */
  readonly centre?: string
  /** Other data centres that replicate with this one; absent: none is known of. */
  readonly otherCentres?: readonly OtherCentre[]
  /** What others wrote since then may still arrive, epoch ms; absent: nothing is late. */
  readonly lateSinceMs?: number
}

export interface OtherCentre {
  readonly name: string
  /** How long ago something last arrived from there. */
  readonly ageMs: number
  /** For longer than it may take: nothing arrives from there. */
  readonly isSilent: boolean
}

/** Looks for nodes that are away, also nodes that this server does not connect to. */
export interface Ring {
  /** Idempotent. Resolves after the first look, or after 1.5 s: until then the store is unsettled. */
  start(): Promise<void>
  stop(): void
  state(): RingState
}

export interface BlogHealth {
  readonly answers: boolean
  readonly isSettled: boolean
  /** Why nothing can be written now, with what to do: a full disk, for example. It names a folder of the server. */
  readonly refusal?: string | undefined
}

export interface Blog {
  readonly site: string
  readonly posts: Posts
  readonly desk: Desk
  readonly drafts: Drafts
  readonly listings: Listings
  readonly relations: Relations
  readonly comments: Comments
  readonly reports: SpamReports
  readonly tokens: Tokens
  readonly apps: Apps
  readonly authors: Authors
  readonly sessions: Sessions
  readonly passkeys: Passkeys
  readonly together: Together
  readonly views: Views
  readonly media: Media
  readonly jobs: IndexJobs
  readonly walk: PostWalk
  readonly copies: Copies
  readonly erasures: Erasures
  readonly importRuns: ImportRuns
  readonly importLog: ImportLog
  readonly sweeper: Sweeper
  readonly keeper: Keeper
  /** Mail to the moderators. */
  readonly mailing: SharedWork
  /** Mail to readers. */
  readonly answers: Answers
  /** Webmentions to other sites. */
  readonly mentions: SentMentions
  readonly subscribers: Subscribers
  readonly newsletter: Newsletter
  readonly ring: Ring
  readonly others: OtherSites
  siblings(): SiblingState
  /** How much spam was ever found; may miss some. @returns undefined where the store does not say. */
  spamReport(): Promise<{ readonly killed: number } | undefined>
  /** @throws OperationError `BLOG_UNSETTLED` if this server has never seen them and "not found" is unreliable. */
  settings(): Promise<SiteSettings>
  /**
   * Writes the fields that differ from what is stored. Each field is merged by itself: two people who change
   * different fields at once lose nothing.
   *
   * @returns all settings as they are now.
   * @throws InvalidInputError naming the fields.
   */
  changeSettings(
    change: SettingsChange,
    by: string,
    options?: SettingsOptions,
  ): Promise<SiteSettings>
  /** Where tags of imported blogs stood: the last part of the address, and the key of the tag. */
  tagAddresses(): Promise<ReadonlyMap<string, string>>
  /** Adds such addresses, up to `limits.tagAddressesMax`. Existing ones change only with `replace`. */
  leadToTags(
    addresses: ReadonlyMap<string, string>,
    options?: { readonly replace?: boolean },
  ): Promise<void>
  readonly changes: ChangeFeed
  readonly localState: LocalState
  /** Called after every write of this server, and when another's is heard of, so that cached pages can be dropped. */
  onChange(listener: (change: StoreChange) => void): () => void
  /** Whether the store answers now, and whether its "not found" can be believed (`src/store/README.md`). */
  health(): Promise<BlogHealth>
  /** Resolves when all derived writes that have begun are done, or left to the sweeper. */
  settle(): Promise<void>
  /** Stops the sweeper, the keeper and the looks at the ring, then does as `settle`. Idempotent. */
  stop(): Promise<void>
}

export type StoreChange =
  | {
      readonly kind: 'post'
      readonly id: string
      readonly slugs: readonly string[]
      readonly listings: readonly ListingName[]
      /** Addresses of posts to which it is or was related. */
      readonly related?: readonly string[]
    }
  | { readonly kind: 'comment'; readonly postId: string }
  | { readonly kind: 'settings' }
