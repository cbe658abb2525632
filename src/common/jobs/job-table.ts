/** The periodic jobs of a server. `job-runner.ts` runs them, and `src/assembly/server/site-jobs.ts` starts them. */

import type { Backoff } from '../concurrency/backoff.ts'
import { limits } from '../limits.ts'

export interface LeaseRule {
  /** The key of the stored lease and its last completion. Rows with one key run on one server. */
  readonly key: string
  /** Whether one server runs the job for the whole site, or one in each data centre. */
  readonly per: 'site' | 'centre'
  /** Whether the holder keeps the lease between runs, for as long as work is due. By default it is taken for each run. */
  readonly isKept?: true
  /** Another server takes over after this long without a renewal. By default a lease expires after `limits.leaseMs`. */
  readonly takeoverMs?: number | undefined
}

export interface JobRow {
  /** Without a lease, each server runs the job. */
  readonly lease?: LeaseRule
  /** The pause between runs. */
  readonly everyMs: number
  /** The delay before the first run. Defaults to `everyMs`. */
  readonly firstMs?: number
  /** The pause after a check that found nothing due. Defaults to `everyMs`. */
  readonly idleMs?: number
  /** Disables jitter, which shortens pauses by up to a quarter so that servers do not run in lockstep. */
  readonly isExact?: true
  /** Skips runs after a failure. Without it, the next run is on schedule. */
  readonly backoff?: Backoff
  /** Pauses the job and gives up its lease while the system clock is wrong, because it might send something early. */
  readonly needsCorrectClock?: true
}

const perSite = (key: string): LeaseRule => ({ key, per: 'site' })
const perCentre = (key: string): LeaseRule => ({ key, per: 'centre' })
const kept = (lease: LeaseRule, takeoverMs?: number): LeaseRule => ({
  ...lease,
  isKept: true,
  takeoverMs,
})
const minute = 60_000
const soon = limits.sweepFirstMs

// Comments written before the very first poll are not reported, so it is early.
const mail = {
  everyMs: limits.mailPollMs,
  firstMs: soon,
  backoff: { firstMs: limits.mailRetryMs, maxMs: limits.mailBackoffMsMax },
  needsCorrectClock: true,
} as const
const keptForMail = (key: string): LeaseRule => kept(perSite(key), 4 * minute)
const webhook = { firstMs: 0, backoff: { firstMs: 1_000, maxMs: 15_000 } }
const webhookLease = kept(perCentre('webhooks/lease'), 10_000)
const changesLease = kept(perCentre('sweep/lease'), 20_000)
// The key is versioned: a completion stored under the old key covers fewer checks, so it must not delay a run.
const verifyLease = perCentre('keeper/lease-2')
const search = {
  lease: kept(perCentre('search/lease'), 20_000),
  backoff: { firstMs: 1_000, maxMs: 8_000 },
}
const tenMinutes = { firstMs: 10 * minute, maxMs: 10 * minute }

export const jobTable: JobTable = {
  // Repair
  'repair-changes': { everyMs: minute, firstMs: soon, lease: changesLease },
  'rebuild-listings': { everyMs: minute },
  'verify-indexes': { everyMs: minute, lease: verifyLease, backoff: tenMinutes },
  'report-index-job': { everyMs: 1_000, isExact: true },
  'resume-erasures': { everyMs: minute, firstMs: 0, isExact: true },
  'drop-legacy-documents': { everyMs: minute, isExact: true },
  'backfill-content-index': { everyMs: 10 * minute, firstMs: 0, isExact: true },
  'update-crossposts': {
    everyMs: 10_000,
    firstMs: 0,
    lease: kept(perCentre('crossposts/lease'), 20_000),
    needsCorrectClock: true,
  },
  // Caches
  'poll-changes': { everyMs: 800, firstMs: 0, isExact: true },
  'poll-changes-idle': { everyMs: 4_000, isExact: true },
  'read-shared-scan': { everyMs: 250, idleMs: 2_000, isExact: true },
  'publish-shared-scan': { everyMs: 750, lease: changesLease, isExact: true },
  'revalidate-pages': { everyMs: 15_000, firstMs: 0, isExact: true },
  'save-page-snapshots': { everyMs: minute, firstMs: 5_000, isExact: true },
  'sync-local-state': { everyMs: 15_000, firstMs: 0, isExact: true },
  'poll-sites': { everyMs: 5_000, isExact: true },
  // Built-in search
  'update-search-index': {
    everyMs: 1_000,
    firstMs: 0,
    idleMs: minute,
    isExact: true,
    backoff: { firstMs: 1_000, maxMs: 4_000 },
  },
  // OpenSearch
  'sync-search-index': { ...search, everyMs: 4_000, firstMs: 0 },
  'index-recent-posts': { ...search, everyMs: 500 },
  'read-search-status': { everyMs: 15_000, firstMs: 0 },
  // Deliveries
  'email-moderators': { ...mail, lease: keptForMail('mail/lease') },
  'email-replies': { ...mail, lease: perSite('mail/answers') },
  'email-confirmations': { ...mail, lease: perSite('mail/questions') },
  'email-newsletter': { ...mail, lease: keptForMail('mail/posts') },
  'purge-unconfirmed': { ...mail, everyMs: 60 * minute },
  'send-webmentions': { ...mail, lease: keptForMail('mentions/lease') },
  'poll-webhooks': { ...webhook, everyMs: 2_500, idleMs: minute },
  'send-webhook': { ...webhook, everyMs: 1_000, lease: webhookLease },
  'report-spam': { everyMs: 10_000, firstMs: soon },
  // Statistics
  'flush-views': { everyMs: 10_000 },
  // Monitoring
  'probe-ring': { everyMs: limits.ringPollMs },
  'check-clock': { everyMs: minute, firstMs: 0 },
  'write-heartbeat': { everyMs: minute, firstMs: 0 },
  'check-reachability': { everyMs: 5_000, isExact: true },
  'read-verification-time': { everyMs: minute, isExact: true },
  'count-backlog': { everyMs: minute },
}

type JobTable = Readonly<
  Record<LocalJobName, JobRow & { readonly lease?: never }> &
    Record<LeasedJobName, JobRow & { readonly lease: LeaseRule }>
>

export type JobName = LocalJobName | LeasedJobName

export type LeasedJobName =
  | 'repair-changes'
  | 'verify-indexes'
  | 'update-crossposts'
  | 'publish-shared-scan'
  | 'sync-search-index'
  | 'index-recent-posts'
  | 'email-moderators'
  | 'email-replies'
  | 'email-confirmations'
  | 'email-newsletter'
  | 'send-webmentions'
  | 'send-webhook'

type LocalJobName =
  | 'rebuild-listings'
  | 'report-index-job'
  | 'resume-erasures'
  | 'drop-legacy-documents'
  | 'backfill-content-index'
  | 'poll-changes'
  | 'poll-changes-idle'
  | 'read-shared-scan'
  | 'revalidate-pages'
  | 'save-page-snapshots'
  | 'sync-local-state'
  | 'poll-sites'
  | 'update-search-index'
  | 'read-search-status'
  | 'purge-unconfirmed'
  | 'poll-webhooks'
  | 'report-spam'
  | 'flush-views'
  | 'probe-ring'
  | 'check-clock'
  | 'write-heartbeat'
  | 'check-reachability'
  | 'read-verification-time'
  | 'count-backlog'
