/**
 * What every format gives to the import run: a plan, then its posts one after another.
 *
 *     a format ──plan()──▶ ImportPlan ──posts()──▶ SourceItem, SourceItem, … ──▶ import-run ──▶ store
 *       (first pass: ids, slugs,         (second pass: texts)
 *        dates of all posts)
 *
 * A format never writes, and the run knows no format. Ids are hashes of what the source calls its posts, so that the
 * same source always gives the same ids.
 *
 * Invariant: texts are held one post at a time; what a plan holds grows by some hundred bytes a post.
 */

import type { Flags, PostKind, PostStatus, TextFields } from '../../../buckets/post-fields.ts'
import type { CommentToImport } from '../../store/blog/blog.ts'
import type { SourceField } from '../text/attachments.ts'
import type { Note } from '../text/notes.ts'

export const importFormats = [
  'markdown',
  'wxr',
  'blogger',
  'movabletype',
  'ghost',
  'disqus',
  'tumblr',
  'livejournal',
  'writefreely',
  'dotclear',
  'feed',
  'csv',
  'database',
] as const
export type ImportFormat = (typeof importFormats)[number]

/** Where a post's date comes from. A copy of a file has another `mtime`: a post that is there keeps its first one. */
export type DateSource = 'stated' | 'path' | 'mtime' | 'none'

export interface SourcePost extends TextFields, Flags {
  readonly id: string
  /** The path or number that `id` is derived from, if another source may use the same one (`run/post-identity.ts`). */
  readonly localKey?: string
  /** How a person finds the post in the source: a path, or a title with a number. */
  readonly origin: string
  readonly title: string
  /** Markdown, LF line ends. */
  readonly body: string
  /** `importTags` gives keys, and the tags as the source writes them. */
  readonly tags: readonly string[]
  readonly tagNames?: readonly string[]
  /** Unique within the run. */
  readonly slug: string
  /** The source gives the slug. Otherwise it was made of a title or a file's name, and a post that is there keeps its number. */
  readonly isSlugStated: boolean
  readonly status: PostStatus
  readonly kind: PostKind
  readonly author: string
  /** The post names no author: it is that of the whole site. */
  readonly isAuthorOfSite?: true
  /** ISO 8601 UTC. */
  readonly publishedAt: string | null
  readonly dateSource: DateSource
  /** What the old site's feeds called it. Absent: not known. */
  readonly feedId?: string
  /** When it was last changed there, ISO 8601 UTC. Absent: not known. */
  readonly revisedAt?: string
  /** Old addresses without a slash at either end; `?p=42` for one that is a query. */
  readonly aliases: readonly string[]
  readonly notes: readonly Note[]
}

/** Its id and its parent's are hashes of the source's own ids. */
export type SourceComment = CommentToImport

/** A picture or another file that a text links to. */
export interface ImportedFile {
  /** SHA-256 of the bytes, hex. */
  readonly hash: string
  readonly name: string
  readonly contentType: string
  /** Paths of it on the old site, without a slash at either end. */
  readonly formerly?: readonly string[]
  /** Read when the file is stored: memory holds one at a time. @throws SourceError where it is gone or has changed. */
  bytes(): Promise<Uint8Array>
}

/** A text whose links lead to imported files, and these files. */
export interface TextWithFiles {
  readonly body: string
  readonly files: readonly ImportedFile[]
  readonly notes: readonly Note[]
}

/** A post before its conversion, for the content check (`../check/`). */
export interface OriginalPost {
  readonly text: string
  readonly syntax: 'markdown' | 'html' | 'rest'
  /** Front matter or custom fields. */
  readonly fields: readonly SourceField[]
  /** Hosts of the old site, without `www.`: links to them may have been rewritten. */
  readonly hosts?: ReadonlySet<string>
}

export interface SourceItem {
  readonly post: SourcePost
  readonly original: OriginalPost
  /**
   * Finds the files that the text links to. Called once; several posts at the same time.
   *
   * @param there - the text of the post in the blog: files that it shows already are not fetched again.
   */
  resolveFiles(there?: string): Promise<TextWithFiles>
  /** Gives them in any order. Absent: the format has no comments. */
  comments?(postId: string): AsyncIterable<SourceComment> | Iterable<SourceComment>
}

/** Kinds of notes that `/admin/import` counts, too. */
export const closedPosts = 'posts that take no comments, as in the old blog'
export const incompletePosts = 'posts with missing content or leftover template syntax'
export const missingFiles = {
  absent: 'pictures that are not there',
  outside: 'pictures outside the folder',
  largePictures: 'pictures too large',
  largeFiles: 'files that are too large',
  notFetched: 'files that could not be fetched: their links stay',
} as const

export interface Undecoded {
  /** Encodings that a text which is not UTF-8 may have, the likeliest first. */
  readonly encodings?: readonly string[]
}

/** Receives what a format reports while it reads. */
export interface SourceListener {
  /** Something that should have been a post and cannot be imported; once each. */
  failed(origin: string, reason: string, more?: Undecoded): void
  noted(origin: string, note: Note): void
  /** Progress of the first pass, in the units of `ImportSource.readsIn`. */
  read(done: number, total: number): void
}

export interface ImportPlan {
  /** Number of posts, with those that have failed already. */
  readonly total: number
  /** IANA name of the site's time zone; absent: not known. */
  readonly timeZone?: string | undefined
  /** The last part of old addresses of tags → the key of the tag. */
  readonly tagAddresses?: ReadonlyMap<string, string>
  /** Oldest first where the format allows it, which is the cheapest order to store. Called once. */
  posts(): AsyncGenerator<SourceItem, void, undefined>
}

/** What a source has to know of the blog that it is imported into. */
export interface TargetBlog {
  /** Wall clock, epoch ms: tells scheduled and expired texts. */
  readonly nowMs: number
  /** The blog's own, for dates without a zone. Default UTC. */
  readonly timeZone?: string
  /** The slug that the last import gave a post; undefined where there was none. */
  readonly importedSlug: (id: string) => Promise<string | undefined>
}

export interface ImportSource {
  /** Absolute path, if the source is a folder on disk. */
  readonly folder?: string | undefined
  /** Files may be fetched from another server: the run passes the present text to `resolveFiles`. */
  readonly isFetching?: boolean
  /** Unit of the first pass's progress. */
  readonly readsIn: 'files' | 'bytes'
  /** The first pass: reads all once, and reports what cannot be imported. @throws SourceError where nothing can. */
  plan(listener: SourceListener, blog: TargetBlog): Promise<ImportPlan>
  /** Closes open files. */
  close?(): Promise<void>
}

/** The source, or one file of it, cannot be read: another format, another version, damaged. */
export class SourceError extends Error {
  override readonly name = 'SourceError'
  readonly encodings: readonly string[]

  constructor(message: string, options: ErrorOptions & Undecoded = {}) {
    super(message, options)
    this.encodings = options.encodings ?? []
  }
}

/** What readers of the old feeds know of a post. @param feedId - empty: not known. */
export function knownToFeeds(
  feedId: string,
  revisedAt: string | undefined,
): Pick<SourcePost, 'feedId' | 'revisedAt'> {
  return { ...(feedId !== '' && { feedId }), ...(revisedAt !== undefined && { revisedAt }) }
}
