/**
 * The outbox of moderation decisions to report to Akismet. Comments with an unsent report are indexed by due time.
 *
 * Claiming a report postpones its due time, so other servers skip it, and it is retried if this server crashes.
 *
 * See `buckets/comments/report.ts` for which decisions are reported, and `src/web/spam` for sending.
 */

import { comments as commentBucket, textHash } from '../../../buckets/comments/bucket.ts'
import {
  claimReport,
  withoutVisitorData,
  reportField,
  markReportAccepted,
  visitorField,
} from '../../../buckets/comments/report.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { mapConcurrent, Listeners } from '../../common/concurrency/async.ts'
import { limits } from '../../common/limits.ts'
import type { DueReport, SpamReports } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import type { CommentSource } from './comment-source.ts'

/** Batch size for counting reports and deleting visitor data. */
const batchSize = 500
/** How long a query that found no report is trusted, if nothing changes. */
const emptyRecheckMs = 300_000
/** How long a commenter's IP address and user agent are retained. */
export const visitorRetentionMs = 2_592_000_000
/** Bounds of the exponential backoff for failed reports. */
export const spamReportPauseMsMin = 15_000
export const spamReportPauseMsMax = 21_600_000

export interface InternalSpamReports extends SpamReports {
  /** Call it when a decision with a report was stored. */
  announce(): void
}

/** @param peekVersion - returns a number that grows with each change, or undefined if one may be missed. */
export function openSpamReports(
  { riak, site, clock, jobRunner }: StoreCore,
  source: CommentSource,
  peekVersion: () => number | undefined,
): InternalSpamReports {
  const listeners = new Listeners()
  let counted: number | undefined
  /** When the last query began, in monotonic ms, if it found no report. */
  let emptyAt: { readonly version: number | undefined; readonly ms: number } | undefined
  let announced = 0

  /** Ascending in time; each key once, although siblings may have several index entries. */
  const queryUntil = async (field: string, toMs: number) => {
    const page = await riak.queryIndex({
      type: commentBucket.type,
      bucket: site,
      field,
      from: '0',
      to: String(toMs),
      returnTerms: true,
      maxResults: batchSize,
    })
    const times = new Map<string, number>()
    for (const { key, term } of page.entries) times.getOrInsert(key, Number(term))
    const entries = [...times].map(([key, atMs]) => ({ key, atMs }))
    return { entries, isMore: page.continuation !== undefined }
  }

  return {
    async waiting() {
      const started = { version: peekVersion(), ms: clock.monotonicMs() }
      const announcedBefore = announced
      emptyAt = undefined
      const { entries, isMore } = await queryUntil(reportField, Number.MAX_SAFE_INTEGER)
      const nowMs = clock.nowMs()
      counted = entries.length
      if (counted === 0 && announced === announcedBefore) emptyAt = started
      const due = entries.filter(({ atMs }) => atMs <= nowMs).map(({ key }) => key)
      return { due, count: entries.length, isMore }
    },

    async claim(key) {
      const attempt = { isClaimed: false }
      const written = await source.update(key, (value, nowMs) => {
        const { report } = value
        attempt.isClaimed = report?.state === 'due' && report.dueMs <= nowMs
        if (report === undefined || !attempt.isClaimed) return value
        const nextTryMs = nowMs + backoffMs(report.tries)
        const judged = textHash(value.text)
        return { ...value, report: claimReport(value, report, { judged, nextTryMs }) }
      })
      return attempt.isClaimed && written !== undefined
        ? toDueReport(key, written.value)
        : undefined
    },

    async accepted({ key, want, clock: decidedAt }) {
      await source.update(key, (value, nowMs) => {
        const newest = nextClock(nowMs, [value.moderation.clock, value.report?.clock ?? 0])
        const sent = { want, clock: decidedAt }
        const report = markReportAccepted(value, sent, { clock: newest, nowMs })
        return report === undefined ? value : { ...value, report }
      })
    },

    async forget() {
      const { entries } = await queryUntil(visitorField, clock.nowMs() - visitorRetentionMs)
      const failedItems = jobRunner.failedItems('report-spam')
      const updated = await mapConcurrent(entries, limits.storeConcurrency, ({ key }) =>
        failedItems.attempt(key, () =>
          source.update(key, (value, nowMs) => {
            const isExpired = (value.check?.atMs ?? nowMs) <= nowMs - visitorRetentionMs
            return isExpired ? withoutVisitorData(value) : value
          }),
        ),
      )
      return updated.filter((written) => written !== undefined).length
    },

    counted: () => counted,

    mayBeWaiting: () =>
      emptyAt?.version === undefined ||
      emptyAt.version !== peekVersion() ||
      clock.monotonicMs() - emptyAt.ms >= emptyRecheckMs,

    onDue: listeners.add,
    announce() {
      announced++
      emptyAt = undefined
      listeners.emit()
    },
  }
}

/** @param tries - the number of previous attempts. */
function backoffMs(tries: number): number {
  const doubled = spamReportPauseMsMin * 2 ** Math.min(tries, 30)
  return Math.min(doubled, spamReportPauseMsMax)
}

/** @returns undefined if there is nothing to send. */
function toDueReport(key: string, value: CommentValue): DueReport | undefined {
  const { text, parent, createdAtMs, check, report } = value
  if (report?.state !== 'due' || check === undefined || check.visitor === null) return undefined
  const { author, email, url, body } = text
  return {
    key,
    want: report.want,
    clock: report.clock,
    comment: { author, email, url, body, parent },
    createdAtMs,
    permalink: check.permalink,
    visitor: check.visitor,
    said: check.said,
  }
}
