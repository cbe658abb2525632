/**
 * The import run: stores what a format gives as posts, comments and files.
 *
 *     ImportSource ──plan──▶ posts, one after another ──▶ (64 at once) files, post, comments ──▶ counts
 *                                                                      └─ 500 together ─▶ listings
 *
 * A run may be repeated, and killed at any moment: ids are derived from the source, so a post that is there already is
 * recognised and not created twice.
 *
 * Invariant: texts in memory are bounded by what the source holds and `postsAtOnce`.
 * Not here: reading a format (`markdown/`, `wordpress/`), saving a post (`store-target.ts`).
 */

import {
  fieldsOf,
  flagNames,
  normaliseFields,
  type FlagName,
  type PostFields,
} from '../../../buckets/post-fields.ts'
import { InvalidInputError, StoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock } from '../../kernel/ports.ts'
import { zoneName } from '../../kernel/time-zone.ts'
import type { Blog } from '../../store/blog/blog.ts'
import { checkPostInput } from '../../store/blog/post-input.ts'
import {
  SourceError,
  type SourceItem,
  type SourceComment,
  type SourcePost,
  type ImportSource,
  type SourceListener,
} from '../source/import-source.ts'
import { type Note, CountedNotes, type CountedKind } from '../text/notes.ts'
import { lastImported, isAboutOnePost, dryTarget, type ImportTarget } from './import-target.ts'
import { storeTarget } from './store-target.ts'

export { logEntry } from './import-target.ts'
export { undoImport, type Fate } from './undo-import.ts'

export interface ImportCounts {
  readonly created: number
  readonly updated: number
  readonly unchanged: number
  readonly failed: number
}

export interface ImportReport extends ImportCounts {
  /** Published posts whose date was taken from the path, or from the file's time. */
  readonly datesFromPath: number
  readonly datesFromFile: number
  /** Pictures and other files that were stored. */
  readonly files: number
  /** Saves that left a conflict with an edit made in the blog. */
  readonly conflicts: number
  readonly commentsCreated: number
  readonly commentsUnchanged: number
  readonly commentsRefused: number
  /** What was guessed or left out. */
  readonly noted: readonly CountedKind[]
}

export interface ImportListener {
  /** Progress of the first pass. */
  read(done: number, total: number): void
  /** Before the first post is stored: how many there are, with those that have failed already. */
  found(posts: number): void
  /** Something did not become a post; at most once each. */
  failed(origin: string, reason: string): void
  /** The post was stored, and the user should know something about it. */
  noted(origin: string, note: Note): void
  done(counts: ImportCounts): void
  /** So many comments are stored so far: those of one post may take minutes. */
  commented?(comments: number): void
}

/** The store refused, after several tries: the run ended early. */
export class ImportStoppedError extends Error {
  override readonly name = 'ImportStoppedError'
  readonly report: ImportReport
  /** Number of posts that were not tried. */
  readonly left: number

  constructor(report: ImportReport, left: number, cause: StoreError) {
    super(cause.message, { cause })
    this.report = report
    this.left = left
  }
}

export interface ImportOptions {
  readonly blog: Blog
  readonly clock: Clock
  readonly listener: ImportListener
  /** Name of the file or folder, in the list of imports. */
  readonly name?: string
  /** Reads and compares everything, and writes nothing. */
  readonly isDryRun?: boolean
}

/** Posts saved at the same time: the store writes them to its disk together. */
const postsAtOnce = 64
/** Each write of a listing costs its length, so it is written once for so many posts. */
const postsListedTogether = 500
/** Comments of one post stored together: its thread is written once for them. */
const commentsAtOnce = 500
/** An export may have nearly every post so, without its author ever having chosen it. */
const flagNotes: Readonly<Record<FlagName, Note>> = {
  commentsClosed: {
    kind: 'posts that take no comments, as in the old blog',
    text: '“Comments” in its editor opens them',
  },
  pinned: { kind: 'sticky or featured posts, which are pinned', text: 'it is pinned' },
  unlisted: { kind: 'posts that only their link opens', text: 'no list or feed has it' },
}
type Counts = { -readonly [Name in Exclude<keyof ImportReport, 'noted'>]: ImportReport[Name] }

/** @throws ImportStoppedError, or SourceError of the source. */
export async function importAll(
  source: ImportSource,
  options: ImportOptions,
): Promise<ImportReport> {
  return new Run(options).toEnd(source)
}

class Run {
  readonly #blog: Blog
  readonly #target: ImportTarget
  readonly #listener: ImportListener
  readonly #clock: Clock
  readonly #noted = new CountedNotes()
  readonly #counts: Counts = {
    created: 0,
    updated: 0,
    unchanged: 0,
    failed: 0,
    datesFromPath: 0,
    datesFromFile: 0,
    files: 0,
    conflicts: 0,
    commentsCreated: 0,
    commentsUnchanged: 0,
    commentsRefused: 0,
  }
  #stoppedBy: StoreError | undefined
  /** Posts that are saved and not listed yet. */
  #unlisted = 0
  #listing: Promise<void> | undefined
  #isFetching = false

  constructor({ blog, clock, listener, name = '', isDryRun = false }: ImportOptions) {
    this.#blog = blog
    this.#listener = listener
    this.#clock = clock
    this.#target = isDryRun
      ? dryTarget(blog)
      : storeTarget(blog, clock, name, () => this.#stoppedBy !== undefined)
  }

  async toEnd(source: ImportSource): Promise<ImportReport> {
    const listener: SourceListener = {
      failed: (origin, reason) => this.#fail(origin, reason),
      noted: (origin, note) => this.#note(origin, note),
      read: (done, total) => this.#listener.read(done, total),
    }
    const plan = await source.plan(listener, {
      nowMs: this.#clock.nowMs(),
      timeZone: await this.#ofBlog('UTC', async () => (await this.#blog.settings()).timeZone),
      importedSlug: (id) =>
        this.#ofBlog(
          undefined,
          async () => (await lastImported(this.#blog.posts, id))?.fields.slug,
        ),
    })
    this.#isFetching = source.isFetching === true
    this.#listener.found(plan.total)
    await this.#useZone(plan.timeZone)
    await this.#leadToTags(plan.tagAddresses ?? new Map())
    const posts = plan.posts()
    // All workers take posts from one generator.
    await Promise.all(Array.from({ length: postsAtOnce }, () => this.#work(posts)))
    await this.#listing
    const report = { ...this.#counts, noted: this.#noted.kinds() }
    if (this.#stoppedBy === undefined) {
      await this.#target.end()
      return report
    }
    await this.#list()
    const seen = report.created + report.updated + report.unchanged + report.failed
    throw new ImportStoppedError(report, plan.total - seen, this.#stoppedBy)
  }

  /** @param otherwise - where the store is away: the first post that is saved reports it. */
  async #ofBlog<T>(otherwise: T, ask: () => Promise<T>): Promise<T> {
    try {
      return await ask()
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      return otherwise
    }
  }

  /** The blog takes the site's time zone, so that posts keep the days that readers saw. */
  async #useZone(named: string | undefined): Promise<void> {
    const zone = named === undefined ? undefined : zoneName(named)
    if (zone === undefined) return
    try {
      await this.#target.timeZone(zone)
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      this.#stoppedBy ??= error
    }
  }

  async #leadToTags(addresses: ReadonlyMap<string, string>): Promise<void> {
    if (addresses.size > limits.tagAddressesMax) {
      const text = `${addresses.size - limits.tagAddressesMax} of them lead nowhere`
      this.#note('tags', { kind: 'old addresses of tags beyond the limit', text })
    }
    if (addresses.size === 0 || this.#stoppedBy !== undefined) return
    try {
      await this.#target.tags(addresses)
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      this.#stoppedBy ??= error
    }
  }

  async #work(posts: AsyncGenerator<SourceItem, void, undefined>): Promise<void> {
    for await (const item of posts) {
      if (this.#stoppedBy !== undefined) return
      try {
        await this.#importItem(item)
      } catch (error) {
        if (error instanceof SourceError) {
          this.#fail(item.post.origin, error.message)
          continue
        }
        if (!(error instanceof StoreError)) throw error
        if (!isAboutOnePost(error)) {
          this.#stoppedBy ??= error
          return
        }
        this.#fail(item.post.origin, reasonOf(error))
      }
      this.#listener.done(this.#counts)
      this.#unlisted += 1
      if (this.#unlisted >= postsListedTogether) this.#listing ??= this.#list()
      while (this.#unlisted >= 2 * postsListedTogether) await (this.#listing ??= this.#list())
    }
  }

  /** Never rejects: a store error ends the run. */
  async #list(): Promise<void> {
    this.#unlisted = 0
    try {
      await this.#target.list()
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      this.#stoppedBy ??= error
    }
    this.#listing = undefined
  }

  async #importItem(item: SourceItem): Promise<void> {
    const { post } = item
    const there = this.#isFetching ? await this.#target.storedBody(post.id) : undefined
    const resolved = await item.resolveFiles(there)
    const wanted = wantedOf(post, resolved.body)
    const stored = await this.#target.files(resolved.files)
    this.#counts.files += stored
    const { outcome, isConflict } = await this.#target.post(post, wanted)
    const comments = item.comments?.()
    if (comments !== undefined) await this.#importComments(post, comments)
    // Counted after its comments: a post that fails there counts as failed only.
    this.#counts[outcome] += 1
    if (outcome === 'unchanged') return
    if (post.dateSource === 'path') this.#counts.datesFromPath += 1
    if (post.dateSource === 'mtime') this.#counts.datesFromFile += 1
    for (const note of [...post.notes, ...resolved.notes]) this.#note(post.origin, note)
    for (const flag of flagNames)
      if (wanted[flag] === true) this.#note(post.origin, flagNotes[flag])
    if (!isConflict) return
    this.#counts.conflicts += 1
    const text = 'the blog and the file changed the same place: a conflict'
    this.#note(post.origin, { kind: 'conflicts for an author to look at', text })
  }

  async #importComments(
    post: SourcePost,
    comments: AsyncIterable<SourceComment> | Iterable<SourceComment>,
  ): Promise<void> {
    let batch: SourceComment[] = []
    const flush = async (): Promise<void> => {
      const { created, unchanged, refused } = await this.#target.comments(post.id, batch)
      batch = []
      this.#counts.commentsCreated += created
      this.#counts.commentsUnchanged += unchanged
      this.#counts.commentsRefused += refused.length
      this.#listener.commented?.(this.#counts.commentsCreated + this.#counts.commentsUnchanged)
      for (const { id, reason } of refused) {
        const text = `comment ${id}: ${reason}`
        this.#note(post.origin, { kind: 'comments that the store does not take', text })
      }
    }
    for await (const comment of comments) {
      batch.push(comment)
      if (batch.length >= commentsAtOnce) await flush()
    }
    if (batch.length > 0) await flush()
  }

  #fail(origin: string, reason: string): void {
    this.#counts.failed += 1
    this.#listener.failed(origin, reason)
    this.#listener.done(this.#counts)
  }

  #note(origin: string, note: Note): void {
    this.#noted.add(origin, note)
    this.#listener.noted(origin, note)
  }
}

/** The fields as the store keeps them, for comparing with the stored post. */
function wantedOf(post: SourcePost, body: string): PostFields {
  const revisedAt = revisedAtOf(post)
  // Pages take no comments here, and are not on the home page.
  const ofPage = post.kind === 'page' ? { commentsClosed: false, pinned: false } : {}
  const fields = { ...fieldsOf(post), ...ofPage, body }
  return normaliseFields(
    checkPostInput(revisedAt === undefined ? fields : { ...fields, revisedAt }, 'whole'),
  )
}

/** Without a date of change a post was last changed when it was published. */
function revisedAtOf({ revisedAt, status, publishedAt }: SourcePost): string | undefined {
  if (status !== 'published' || publishedAt === null) return revisedAt
  return revisedAt === undefined || revisedAt < publishedAt ? publishedAt : revisedAt
}

function reasonOf(error: StoreError): string {
  return error instanceof InvalidInputError
    ? error.issues.map((issue) => `${issue.field}: ${issue.message}`).join('; ')
    : error.message
}
