/**
 * Runs MapReduce jobs over pages of keys. Keys that a job cannot resolve are returned as `unread`, for the store to
 * read directly.
 *
 * Erlang is tried first (Riak 3.x with our module loaded, and the embedded node), then JavaScript (Riak 2.x). If both
 * are rejected, or Riak blocks MapReduce, every key is unread. A rejected language is retried later. A failed page is
 * retried in halves, and the page size recovers gradually.
 *
 * Invariant: every key is either resolved, possibly with no rows, or returned as unread. A job sees one possibly stale
 * replica, so its rows are only hints and never cause a write by themselves.
 */

import { comments as commentBucket } from '../../../buckets/comments/bucket.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import { slugs as slugBucket } from '../../../buckets/slugs/bucket.ts'
import {
  jobInputs,
  jobPhases,
  parsePostRows,
  parseSlugRows,
  parseThreadRows,
  type JobLanguage,
  type ParsedRows,
} from '../../../mapreduce/job.ts'
import type { MapName } from '../../../mapreduce/ringpost-mapreduce.ts'
import type { ClaimRow, CommentRow, PostRow } from '../../../mapreduce/rows.ts'
import { JobRefusedError, StoreError } from '../../common/errors.ts'
import type { JsonValue } from '../../common/encoding/json.ts'
import { limits } from '../../common/limits.ts'
import type { Clock, Log } from '../../common/ports.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import { toBatches } from '../../common/concurrency/async.ts'
import type { JobTotals } from '../blog/maintenance-operations.ts'
import type { StoreCore } from '../objects/core.ts'

/** The smallest page size. If such a page fails, its objects are read directly. */
export const jobKeysMin = 100

/** A job over objects of one bucket type. */
export interface RowJob<R> {
  readonly type: string
  readonly map: MapName
  readonly parse: (results: readonly JsonValue[]) => ParsedRows<R>
}

export interface PageOfRows<R> {
  readonly rows: readonly R[]
  readonly unread: readonly string[]
}

/** In the order in which they are tried. */
const languages: readonly JobLanguage[] = ['erlang', 'javascript']

/** A language is disabled after this many consecutive failures at the smallest page size. */
const failuresMax = 3

export class RowJobs {
  readonly totals: JobTotals[] = []
  readonly #riak: RiakKv
  readonly #site: string
  readonly #clock: Clock
  readonly #log: Log
  /** Until when a language is not tried, monotonic ms. */
  readonly #disabledUntilMs = new Map<JobLanguage, number>()
  #keysMax: number = limits.sweepPageKeys
  #failures = 0
  #isBlocked = false

  constructor(options: Pick<StoreCore, 'riak' | 'site' | 'clock' | 'log'>) {
    this.#riak = options.riak
    this.#site = options.site
    this.#clock = options.clock
    this.#log = options.log
  }

  /** Whether Riak has blocked a job since the last one that succeeded. */
  get isBlocked(): boolean {
    return this.#isBlocked
  }

  /** Never throws because of a failed job: its keys are returned as unread. */
  async page<R>(job: RowJob<R>, keys: readonly string[]): Promise<PageOfRows<R>> {
    const rows: R[] = []
    const unread: string[] = []
    const waiting = [...toBatches(keys, this.#keysMax)]
    for (let part = waiting.shift(); part !== undefined; part = waiting.shift()) {
      const language = this.#language()
      if (language === undefined) {
        unread.push(...part)
        continue
      }
      try {
        const result = job.parse(await this.#submit(job, language, part))
        const [unknownRow] = result.unknown
        if (unknownRow !== undefined) throw unknownRowError(unknownRow)
        for (const row of result.rows) rows.push(row)
        for (const [, , , key] of result.unresolved) unread.push(key)
        this.#recordSuccess(job.map, language, part.length, result.rows.length)
      } catch (error) {
        if (!(error instanceof StoreError)) throw error
        if (error instanceof JobRefusedError && error.reason !== 'failed') {
          if (error.reason === 'blocked') this.#recordBlock()
          else this.#disable(language, error)
          waiting.unshift(part)
        } else if (part.length > jobKeysMin) {
          this.#keysMax = Math.max(jobKeysMin, Math.ceil(part.length / 2))
          waiting.unshift(...toBatches(part, this.#keysMax))
        } else {
          unread.push(...part)
          this.#recordFailure(language, error)
        }
      }
    }
    return { rows, unread }
  }

  #submit(
    { type, map }: RowJob<unknown>,
    language: JobLanguage,
    keys: readonly string[],
  ): Promise<readonly JsonValue[]> {
    const location = { type, bucket: this.#site }
    return this.#riak.mapReduce({
      inputs: jobInputs(location, keys),
      query: jobPhases(language, map, location),
    })
  }

  #language(): JobLanguage | undefined {
    const now = this.#clock.monotonicMs()
    return languages.find((language) => (this.#disabledUntilMs.get(language) ?? -1) < now)
  }

  #recordSuccess(map: MapName, language: JobLanguage, objects: number, rows: number): void {
    let total = this.totals.find((each) => each.map === map && each.language === language)
    if (total === undefined) {
      total = { map, language, jobs: 0, objects: 0, rows: 0 }
      this.totals.push(total)
    }
    total.jobs++
    total.objects += objects
    total.rows += rows
    this.#isBlocked = false
    this.#failures = 0
    this.#keysMax = Math.min(limits.sweepPageKeys, this.#keysMax * 2)
  }

  #recordFailure(language: JobLanguage, error: StoreError): void {
    this.#failures++
    if (this.#failures >= failuresMax) this.#disable(language, error)
    else {
      this.#log.write('warn', 'a MapReduce job failed: its objects are read one by one', {
        language,
        error: String(error),
      })
    }
  }

  /** The block applies to every language. It is Riak's default, so it is not a warning. */
  #recordBlock(): void {
    const untilMs = this.#clock.monotonicMs() + limits.rejectedJobRetryMs
    for (const language of languages) this.#disabledUntilMs.set(language, untilMs)
    if (!this.#isBlocked)
      this.#log.write('info', 'Riak blocks MapReduce: objects are read one by one')
    this.#isBlocked = true
  }

  #disable(language: JobLanguage, error: StoreError): void {
    this.#failures = 0
    this.#disabledUntilMs.set(language, this.#clock.monotonicMs() + limits.rejectedJobRetryMs)
    const isUnsupported = error instanceof JobRefusedError && error.reason !== 'failed'
    const event = isUnsupported
      ? 'the cluster does not support index jobs in this language'
      : 'the index jobs keep failing in this language'
    const next = this.#language() ?? 'objects are read one by one'
    this.#log.write('warn', event, { language, next, error: String(error) })
  }
}

/** An unknown row format means that the cluster has a different or newer module with this name. */
function unknownRowError(row: string): JobRefusedError {
  return new JobRefusedError('unknown-function', `unexpected row from an index job: ${row}`)
}

/** Yields a post's listing entries and slug claims. */
export const postJob: RowJob<PostRow | ClaimRow> = {
  type: postBucket.type,
  map: 'map_posts',
  parse: (results) => {
    const { rows, claims, unresolved, unknown } = parsePostRows(results)
    return { rows: [...rows, ...claims], unresolved, unknown }
  },
}

export const commentJob: RowJob<CommentRow> = {
  type: commentBucket.type,
  map: 'map_threads',
  parse: parseThreadRows,
}

/** Yields the stored claims on a slug. */
export const slugJob: RowJob<ClaimRow> = {
  type: slugBucket.type,
  map: 'map_slugs',
  parse: parseSlugRows,
}
