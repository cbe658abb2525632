/** The counts and notes of a run. */

import type { StoreError } from '../../../common/errors.ts'
import type { Difference } from '../../../store/blog/actions/differences.ts'
import type { SourceListener } from '../source/import-source.ts'
import { CountedNotes, isFinding, type CountedKind, type Note } from '../text/notes.ts'
import { describeDifference } from './difference-notes.ts'

export interface ImportCounts {
  readonly created: number
  readonly updated: number
  readonly unchanged: number
  readonly failed: number
}

export interface ImportReport extends ImportCounts {
  /** The numbers of published posts dated from their path, and from their file's modification time. */
  readonly datesFromPath: number
  readonly datesFromFile: number
  /** Images and other files that were stored. */
  readonly files: number
  /** Profiles and redirect rules that were added. */
  readonly profiles: number
  readonly rules: number
  /** Saves that left a conflict with an edit made in the blog. */
  readonly conflicts: number
  readonly commentsCreated: number
  readonly commentsUnchanged: number
  readonly commentsRefused: number
  /** The number of posts with a finding of the content check. */
  readonly incomplete: number
  /** Notes on anything guessed or skipped. */
  readonly noted: readonly CountedKind[]
}

export interface ImportListener extends SourceListener {
  /** Called before the first post is stored, with the total including posts that already failed. */
  found(posts: number): void
  done(counts: ImportCounts): void
  /** Reports the number of comments stored so far. The comments of one post can take minutes. */
  commented?(comments: number): void
}

/** The run stopped early because the store kept failing after retries. */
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

/** Builds a run's report and notifies its listener. */
export class ReportBuilder implements SourceListener {
  readonly #listener: ImportListener
  readonly #notes = new CountedNotes()
  readonly #incomplete = new Set<string>()
  readonly counts: {
    -readonly [Name in Exclude<keyof ImportReport, 'noted' | 'incomplete'>]: number
  } = {
    created: 0,
    updated: 0,
    unchanged: 0,
    failed: 0,
    datesFromPath: 0,
    datesFromFile: 0,
    files: 0,
    profiles: 0,
    rules: 0,
    conflicts: 0,
    commentsCreated: 0,
    commentsUnchanged: 0,
    commentsRefused: 0,
  }

  constructor(listener: ImportListener) {
    this.#listener = listener
  }

  read(done: number, total: number): void {
    this.#listener.read(done, total)
  }

  failed(origin: string, reason: string, more?: { readonly count?: number }): void {
    this.counts.failed += more?.count ?? 1
    this.#listener.failed(origin, reason)
    this.#listener.done(this.counts)
  }

  noted(origin: string, note: Note): void {
    this.#notes.add(origin, note)
    if (isFinding(note.kind)) this.#incomplete.add(origin)
    this.#listener.noted(origin, note)
  }

  differs(origin: string, difference: Difference): void {
    this.noted(origin, describeDifference(origin, difference))
  }

  report(): ImportReport {
    return { ...this.counts, incomplete: this.#incomplete.size, noted: this.#notes.kinds() }
  }

  /** @param total - the number of items in the source. */
  stopped(total: number, cause: StoreError): ImportStoppedError {
    const { created, updated, unchanged, failed } = this.counts
    return new ImportStoppedError(
      this.report(),
      total - created - updated - unchanged - failed,
      cause,
    )
  }
}
