/** What all pages, feeds and API routes of one app share, and what its server does for them. */

import type { ImportCounts } from '../../import/run/import-run.ts'
import type { Clock, Downloads, Log, ImageScaler } from '../../kernel/ports.ts'
import type { Search } from '../../search/search.ts'
import type { SpamClassifier } from '../../spam/classifier.ts'
import type { Blog, OtherSite } from '../../store/blog/blog.ts'
import type { PageServer } from '../cache/serve-page.ts'
import type { Assets } from '../files/assets.ts'
import type { Uploads } from '../files/uploads.ts'
import type { RenderedPosts } from '../markdown/rendered-posts.ts'
import type { Frames } from '../page-data/layout-data.ts'
import type { Crossposts, Library } from '../page-data/crossposts.ts'
import type { Links } from '../urls/links.ts'
import type { MadeLately } from '../cache/render-memo.ts'
import type { Related } from '../page-data/related-posts.ts'

/** The one-time link by which a fresh blog gets its first account (`src/bootstrap/first-account.ts`). */
export interface SetupOffer {
  isOpen(): boolean
  stateOf(token: string): 'open' | 'wrong' | 'used' | 'expired'
  /** Makes the first account once; a failure opens it again. @throws what `make` throws. */
  use<T>(make: () => Promise<T>): Promise<T | 'used'>
}

/** Somebody who writes comments with an account. */
export interface Writer {
  readonly name: string
  readonly displayName: string
}

export interface HttpConfig {
  /** Public address without a trailing slash, e.g. `https://blog.example`: every link starts here. */
  readonly publicUrl: string
  /** Proxies in front of us whose `X-Forwarded-For` is believed; 0: none. */
  readonly trustProxy: number
  /** Signs what a form, a link or a cookie carries (SESSION_SECRET). */
  readonly secret: string
  /** Absent: the first account is made at the terminal. */
  readonly setup?: SetupOffer | undefined
  /** This server sends mail: to moderators about new comments, to readers about answers. */
  readonly sendsMail?: boolean
}

export interface Web {
  /** Its pages, addresses and listings are as readers see them (`../page-data/crossposts.ts`). */
  readonly blog: Blog
  /** Posts of other sites that this one shows. */
  readonly crossposts: Crossposts
  readonly clock: Clock
  readonly log: Log
  readonly config: HttpConfig
  /** Asks the cluster about itself; absent: `/admin/cluster` says that this server cannot. */
  readonly cluster?: () => Promise<ClusterReport>
  /** Absent: files are imported on the command line only. */
  readonly imports?: Imports
  /** Absent: this server shows one site, or this is not its first. */
  readonly sites?: ServedSites
  /** What the sites of this server read of each other; absent: it can show only one. */
  readonly library?: Library
  /** False for the first site of a server. */
  readonly isFurtherSite: boolean
  /** Absent: `/search` says that there is no search just now. */
  readonly search?: Search
  /** Absent: pictures are sent as they were uploaded. */
  readonly pictures?: ImageScaler
  /** Absent: pictures of a pasted text stay where they are. */
  readonly downloads?: Downloads
  /** Sends a letter that somebody waits for. Absent: this server sends no mail. */
  readonly sendLetter?: (
    letter: Readonly<Record<'id' | 'blog' | 'subject' | 'text', string>>,
    to: string,
  ) => Promise<void>
  readonly assets: Assets
  readonly links: Links
  readonly rendered: RenderedPosts
  /** Answers with pages, from the cache where it can. */
  readonly pages: PageServer
  /** Who is signed in; undefined: nobody, or the session cannot be read now. */
  readonly writer: (headers: Headers) => Promise<Writer | undefined>
  /** What surrounds every page: settings, tags, the newest posts. */
  readonly frames: Frames
  readonly related: Related
  readonly made: MadeLately
  readonly uploads: Uploads
  /** Judges a comment; ask it before `blog.comments.add` and `edit`. */
  readonly spam: SpamClassifier
}

// Imports and exports that are begun in the browser. Run by `src/server/imports.ts`.

export interface ImportState {
  /** Name of the file as it was sent; of several, all names. */
  readonly file: string
  readonly state: 'arriving' | 'running' | 'done' | 'failed'
  /** `120 of 500 posts`; total 0: not known. */
  readonly progress?: { readonly done: number; readonly total: number; readonly what: string }
  /** What the command has printed, in English: it is shown, and never parsed. */
  readonly lines: readonly string[]
  /** One for each file that was imported. */
  readonly results?: readonly ImportResult[]
  /** Encodings that texts which are not UTF-8 may have, the likeliest first. */
  readonly encodings?: readonly string[]
  readonly undone?: UndoResult
  /** It takes an import back. */
  readonly isUndo?: true
  /** It only tells what it would do: `confirm` takes this, and does it. */
  readonly dryRun?: string
}

export interface ImportResult extends ImportCounts {
  /** `blog`: an export of Ringpost, of which only the posts are counted here. */
  readonly brings: 'posts' | 'comments' | 'blog'
  /** Posts that take no comments. */
  readonly closed?: number
  readonly missingFiles?: number
  /** Posts in which the content check found missing content or leftover template syntax. */
  readonly incomplete?: number
  /** The store refused before the end. */
  readonly isStopped: boolean
}

/** How many posts, comments, settings and subscribers an undo takes back. */
export interface UndoResult {
  readonly deleted: number
  readonly restored: number
  readonly kept: number
  /** The first of the posts that are kept. */
  readonly staying: readonly { readonly id: string; readonly title: string }[]
  readonly comments: number
  readonly settings: number
  readonly subscribers: number
}

interface SentFile {
  readonly name: string
  readonly bytes: AsyncIterable<Uint8Array>
}

export interface FileToImport extends SentFile {
  /** Files that were sent with it: each arrives when the one before it has been read. */
  readonly others?: AsyncIterable<SentFile>
  /** Pictures that are missing are downloaded from the old site. */
  readonly isFetching: boolean
  /** The address of the old site, as `--old-site` takes it. */
  readonly oldSite?: string | undefined
  /** The encoding of texts that are not UTF-8, as `--encoding` takes it. */
  readonly encoding?: string | undefined
  readonly isDryRun?: true
}

export interface Imports {
  /** The last import since this server was started. */
  last(): ImportState | undefined
  /** Stores the file and begins; the import goes on. @throws OperationError BLOG_OVERLOADED while another one runs. */
  begin(file: FileToImport): Promise<void>
  /** Begins the dry run of taking an import back. @throws as `begin`. */
  undo?(logged: { readonly id: string; readonly name: string }): void
  /** Does what a dry run has told, unless another has begun since. */
  confirm?(dryRun: string): void
  /**
   * The whole blog as a zip file.
   *
   * @param signal - aborted when nobody waits for it any more. @throws OperationError where it cannot be written.
   */
  pack?(
    signal: AbortSignal,
  ): Promise<{ readonly bytes: AsyncIterable<Uint8Array>; readonly byteLength: number }>
}

// The sites that one server shows. Run by `src/server/sites`.

export interface ServedSites {
  /** How many there are, the first one among them, and how many of them are open now. */
  counts(): { readonly listed: number; readonly awake: number }
  /** Reads the list of sites at once, after a change of it. */
  refresh(): Promise<void>
  /** Makes a site's first administrator. @returns the link that sets the password; undefined: it has accounts. */
  invite(site: OtherSite, account: string, by: string): Promise<string | undefined>
}

// The state of a cluster, for `/admin/cluster`; `src/commands/checks/cluster-report.ts` collects it.

/** As this server sees them, lately, ms. */
export interface AnswerTimes {
  readonly median: number
  /** 95 of 100 answers came within it. */
  readonly slow: number
}

/** What a node counts over the last minute, of all its clients. */
export interface NodeNumbers {
  readonly gets: number
  readonly puts: number
  readonly readRepairs: number
}

export interface ReportedNode {
  /** As RIAK_NODES has it. */
  readonly address: string
  /** Its name in the cluster; undefined: it does not answer. */
  readonly name: string | undefined
  readonly version: string
  /** It answers, and this server gives it nothing: its ring is not that of the others. Absent: it is used. */
  readonly isStranger?: boolean
  /** The best of a few pings, ms. */
  readonly roundTripMs: number
  readonly reads: AnswerTimes | undefined
  readonly writes: AnswerTimes | undefined
  /** Undefined: its `/stats` are not open to this server. */
  readonly numbers: NodeNumbers | undefined
}

export interface ReportedFinding {
  readonly isWrong: boolean
  /** A sentence without its full stop. */
  readonly what: string
  /** What to do: a command wherever there is one. */
  readonly advice: string | undefined
}

export interface ClusterReport {
  /** One node, in this very process: nobody else could be away. */
  readonly isEmbedded: boolean
  readonly nodes: readonly ReportedNode[]
  /** Who owns each partition, from the first; undefined: nobody said. Empty: the cluster does not show it. */
  readonly owners: readonly (string | undefined)[]
  /** What needs a hand first, then what is worth knowing. */
  readonly findings: readonly ReportedFinding[]
  /** How the operator calls riak-admin there. */
  readonly admin: string
}
