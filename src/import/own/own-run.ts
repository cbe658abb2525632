/**
 * Restores an export by merging its records with the stored ones.
 *
 *     records ──in order──▶ at most 48 concurrently ──▶ store
 *        revision, revision ─┐
 *        post ◀──────────────┘ waits for its own revisions only
 *
 * A run is idempotent and safe to interrupt: each record is merged independently, and unchanged ones are not written.
 *
 * Invariants: the number and size of records in memory are bounded. A failed record is reported and the run continues;
 * an unreachable store stops it.
 */

import { media as mediaBucket } from '../../../buckets/media/bucket.ts'
import { subscribersPrefix } from '../../../buckets/subscribers/subscriber.ts'
import { ArchiveError } from '../../export/archive.ts'
import { readRecord, mediaName } from '../../export/format.ts'
import { bytesOf, linesOf, readSmallFile } from '../../export/lines.ts'
import { atATime, retryWhileBusy } from '../../kernel/async.ts'
import { InvalidInputError, StoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock } from '../../kernel/ports.ts'
import type { Blog, RestoreOutcome, ExportRecord, ExportRecordType } from '../../store/blog/blog.ts'
import { isAboutOnePost, logEntry, type LogEntry } from '../run/import-target.ts'
import type { OwnArchive } from './own-archive.ts'
import type { ImportOptions } from '../run/import-run.ts'
import { changedFields, readIndex } from '../../export/index-page.ts'
import { ownNames } from '../../kernel/own-names.ts'

/** The maximum number of records in flight. */
const bringAtOnce = 48
/** The maximum total size of the records in flight. */
const bringCharsMax = 16_777_216

export type RestoreCounts = Readonly<Record<RestoreOutcome | 'failed', number>>

/** The categories that the report counts separately. */
type RecordKind = ExportRecordType | 'subscribers'

const kindOf = ({ type, key }: ExportRecord): RecordKind =>
  key.startsWith(`${subscribersPrefix}/`) ? 'subscribers' : type

export interface RestoreReport {
  readonly of: Readonly<Record<RecordKind, RestoreCounts>>
  /** Edited `index.md` files. */
  readonly edited: RestoreCounts
  /** The number of lines that are not valid records. */
  readonly broken: number
  /** Messages describing missing or modified files. */
  readonly damage: readonly string[]
}

export interface RestoreListener {
  found(posts: number): void
  done(posts: number): void
  failed(what: string, reason: string): void
}

/** The run stopped early because the store kept failing after retries. */
export class RestoreStoppedError extends Error {
  override readonly name = 'RestoreStoppedError'
  readonly report: RestoreReport

  constructor(report: RestoreReport, cause: StoreError) {
    super(cause.message, { cause })
    this.report = report
  }
}

type RestoreOptions = Omit<ImportOptions, 'listener'> & { readonly listener: RestoreListener }

/** @throws RestoreStoppedError */
export async function restoreExport(
  archive: OwnArchive,
  options: RestoreOptions,
): Promise<RestoreReport> {
  return new OwnRun(archive, options).toEnd()
}

class OwnRun {
  readonly #archive: OwnArchive
  readonly #blog: Blog
  readonly #clock: Clock
  readonly #listener: RestoreListener
  readonly #isDryRun: boolean
  readonly #entry: LogEntry
  readonly #counts = {
    posts: none(),
    revisions: none(),
    drafts: none(),
    comments: none(),
    media: none(),
    sites: none(),
    subscribers: none(),
    counters: none(),
    quarantine: none(),
  }
  readonly #damage: string[]
  readonly #edited = none()
  #broken = 0
  readonly #running = new Set<Promise<void>>()
  /** Media files may be large: one is in memory at a time. */
  readonly #inTurn = atATime(1)
  #heldChars = 0
  #stoppedBy: Error | undefined

  constructor(archive: OwnArchive, { blog, clock, listener, name, isDryRun }: RestoreOptions) {
    this.#isDryRun = isDryRun === true
    this.#entry = logEntry(blog, clock, name)
    this.#archive = archive
    this.#blog = blog
    this.#clock = clock
    this.#listener = listener
    this.#damage = [...archive.damage]
  }

  async toEnd(): Promise<RestoreReport> {
    this.#listener.found(this.#archive.manifest.counts.posts)
    for (const name of this.#archive.records) {
      await this.#file(name)
      if (this.#stoppedBy !== undefined) break
    }
    await Promise.all(this.#running)
    if (this.#stoppedBy === undefined) this.#compare()
    for (const name of this.#archive.edited) await this.#edit(name)
    if (this.#stoppedBy === undefined) await this.#entry.end()
    if (this.#stoppedBy === undefined && !this.#isDryRun) await this.#announce()
    const report = {
      of: this.#counts,
      edited: this.#edited,
      broken: this.#broken,
      damage: this.#damage,
    }
    if (this.#stoppedBy === undefined) return report
    if (!(this.#stoppedBy instanceof StoreError)) throw this.#stoppedBy
    throw new RestoreStoppedError(report, this.#stoppedBy)
  }

  async #file(name: string): Promise<void> {
    let before: Promise<void>[] = []
    try {
      const chunks = await this.#archive.read(name)
      if (chunks === undefined) return
      for await (const { number, text } of linesOf(chunks)) {
        const copy = readRecord(text)
        if (typeof copy === 'string') {
          this.#broken += 1
          this.#listener.failed(`${name}, line ${number}`, copy)
          continue
        }
        // A post's revisions immediately precede it in the file.
        const waitsFor = copy.type === 'posts' ? before : []
        if (copy.type !== 'revisions') before = []
        const task = this.#start(copy, waitsFor)
        if (copy.type === 'revisions') before.push(task)
        await this.#waitForRoom()
        if (this.#stoppedBy !== undefined) return
      }
    } catch (error) {
      if (!(error instanceof ArchiveError)) throw error
      // Reported already if its checksum was wrong. The lines before the damage have been imported.
      if (!this.#damage.some((what) => what.startsWith(`${name}:`))) {
        this.#damage.push(`${name}: ${error.message}`)
      }
    }
  }

  #start(copy: ExportRecord, waitsFor: readonly Promise<void>[]): Promise<void> {
    this.#heldChars += copy.json.length
    const task = Promise.all(waitsFor)
      .then(() => this.#restore(copy))
      .finally(() => {
        this.#heldChars -= copy.json.length
        this.#running.delete(task)
      })
    this.#running.add(task)
    return task
  }

  async #waitForRoom(): Promise<void> {
    const isFull = (): boolean =>
      this.#running.size >= bringAtOnce || this.#heldChars >= bringCharsMax
    while (isFull()) await Promise.race(this.#running)
  }

  /** Never rejects. */
  async #restore(copy: ExportRecord): Promise<void> {
    if (this.#stoppedBy !== undefined) return
    try {
      const outcome = await this.#bring(copy)
      this.#counts[kindOf(copy)][outcome] += 1
    } catch (error) {
      this.#fail(`${copy.type}/${copy.key}`, error, this.#counts[kindOf(copy)])
    }
    if (copy.type === 'posts') this.#listener.done(total(this.#counts.posts))
  }

  #bring(copy: ExportRecord): Promise<RestoreOutcome> {
    const { copies } = this.#blog
    if (this.#isDryRun) return retryWhileBusy(this.#clock, () => copies.compare(copy))
    if (copy.type === 'media') return this.#inTurn(() => this.#media(copy))
    return retryWhileBusy(this.#clock, () => copies.bring(copy, this.#entry.note))
  }

  async #media(copy: ExportRecord): Promise<RestoreOutcome> {
    const parsed = mediaBucket.parse(new TextEncoder().encode(copy.json))
    if (parsed.kind === 'unreadable') throw new ArchiveError(parsed.reason)
    const name = mediaName(parsed.value, this.#archive.manifest.layout)
    const chunks = await this.#archive.read(name)
    if (chunks === undefined) throw new ArchiveError(`${name} is missing`)
    const bytes = await bytesOf(chunks, limits.mediaBytesMax)
    return retryWhileBusy(this.#clock, () => this.#blog.copies.bringMedia(copy, bytes))
  }

  /**
   * Checks the import log rather than this run's counts, because an earlier run may have been killed before this step.
   */
  async #announce(): Promise<void> {
    const { importLog, walk, copies } = this.#blog
    await retryWhileBusy(this.#clock, async () => {
      const [last] = await importLog.list()
      if ((last?.untilMs ?? 0) > (await walk.restoredAtMs())) await copies.noteRestored()
    }).catch((error: unknown) => this.#fail('finishing the import', error, this.#edited))
  }

  async #edit(name: string): Promise<void> {
    if (this.#stoppedBy !== undefined) return
    try {
      const chunks = await this.#archive.read(name)
      const text = chunks === undefined ? '' : await readSmallFile(chunks)
      const bring = (): Promise<RestoreOutcome> => saveEditedPage(this.#blog, this.#entry, text)
      this.#edited[this.#isDryRun ? 'updated' : await retryWhileBusy(this.#clock, bring)] += 1
    } catch (error) {
      this.#fail(name, error, this.#edited)
    }
  }

  /** An error that is not specific to this record stops the run. */
  #fail(what: string, error: unknown, counts: { failed: number }): void {
    if (error instanceof ArchiveError || isAboutOnePost(error)) {
      counts.failed += 1
      const issues = error instanceof InvalidInputError ? error.issues : [error]
      this.#listener.failed(what, issues.map(({ message }) => message).join('; '))
    } else this.#stoppedBy ??= error instanceof Error ? error : new Error(String(error))
  }

  /** Compares the number of records with the manifest. */
  #compare(): void {
    const { counts } = this.#archive.manifest
    for (const type of ['posts', 'revisions', 'drafts', 'comments', 'media'] as const) {
      const found = total(this.#counts[type])
      if (found >= counts[type]) continue
      this.#damage.push(`${type}: expected ${counts[type]}, found ${found}`)
    }
  }
}

const total = (counts: RestoreCounts): number => Object.values(counts).reduce((a, b) => a + b)

function none(): Record<keyof RestoreCounts, number> {
  return { created: 0, updated: 0, unchanged: 0, failed: 0 }
}

/**
 * Saves the changes that somebody made in a file of a Markdown export. The exported revision is the parent, and only
 * changed fields are saved, so that edits made in the blog since are merged.
 *
 * @param text - an `index.md`. @throws ArchiveError where it cannot be read; InvalidInputError; OperationError.
 */
async function saveEditedPage(
  { posts, copies }: Blog,
  entry: LogEntry,
  text: string,
): Promise<RestoreOutcome> {
  const read = readIndex(text)
  if (typeof read === 'string') throw new ArchiveError(read)
  const { id, revision } = read
  const fields = await copies.fieldsAt(id, revision.split('.'))
  if (fields === undefined) throw new ArchiveError('the post it refers to is not among the records')
  const changed = changedFields(read, { ...fields, id, revision })
  if (Object.keys(changed).length === 0) return 'unchanged'
  await entry.begin()
  const saved = await posts.save(id, changed, {
    ifMatch: revision.split('.'),
    mode: 'change',
    by: ownNames.importer,
  })
  return saved?.changed === true ? 'updated' : 'unchanged'
}
