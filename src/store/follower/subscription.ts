/**
 * Decides which range of `changed_int` a consumer must see. These rules exist nowhere else.
 *
 *     always                      from the checkpoint, with an overlap; the last hour; the newest 100 objects
 *     with one node down          the same, but from a provisional position that is held in memory
 *     while objects keep failing  the same, and rechecks those objects
 *     while the cluster heals     rechecks the fault's last hour, before and after handoff, or once if a node stays down
 *     once after a fault          rechecks from the checkpoint, and the day before the fault ended
 *     after replication stalled   rechecks from the start of the outage, for some hours
 *     after an import or restore  everything, if the consumer includes imports
 *
 * Invariant: the checkpoint advances only after a complete pass over a healthy cluster, and only to the timestamp of a
 * change that was delivered. Neither a fault nor an idle period with a wrong clock can move it past a write.
 */

import { pacedPages, unpaced, type Pace } from '../../common/jobs/background-pace.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { failedItemsMax } from '../../common/jobs/failed-items.ts'
import { limits } from '../../common/limits.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { dayMs } from '../../common/time/time-zone.ts'
import { pageChanges } from '../../riak/index-pages.ts'
import type {
  CatchUpOptions,
  ChangeBatch,
  ChangeConsumer,
  ChangedKey,
  ChangeSubscription,
  Checkpoint,
  SourceType,
} from '../blog/blog.ts'
import { policies, type PhasePolicy } from '../objects/cluster-phase.ts'
import type { StoreCore } from '../objects/core.ts'
import { importEndedKey, readLatest, restoredAtKey } from '../objects/watermark.ts'
import type { DataCentres } from '../ring/data-centres.ts'
import { RecentRange, recentObjects } from './recent-range.ts'

/** Every pass covers at least this long, for writes from slow clocks. */
export const lookbackMs = 3_600_000
/** The pause after a repeated recheck is this multiple of its duration. */
const recheckPauseFactor = 10
const recheckPauseMsMin = 25_000
/** Hinted handoff usually finishes within this long after a node returns. */
const handoffMs = 150_000
/** A fault may begin this long before a server notices it. */
const detectionMs = 120_000
/** An object that never becomes readable must not repeat the recheck after a fault forever. */
const recheckAttemptsMax = 3
const rememberedMax = 10_000

export interface FollowerContext extends StoreCore {
  readonly centres: DataCentres
}

type ScanMode = PhasePolicy['scans']

interface Pass {
  readonly fromMs: number
  /** Entries from this time on are delivered as rechecks. */
  readonly recheckFromMs: number
  readonly skipsDelivered: boolean
  readonly pace: Pace
}

interface Delivered {
  readonly isHandled: boolean
  readonly newest: readonly ChangedKey[]
}

export class Subscription implements ChangeSubscription {
  readonly #context: FollowerContext
  readonly #consumer: ChangeConsumer
  readonly #countResets: () => number
  readonly #recent: Record<SourceType, RecentRange>
  /** Whether the cluster was healthy when each entry was handled. If not, the entry is delivered once more. */
  readonly #delivered = createLruCache<boolean>(rememberedMax)
  /** The objects that the consumer has reported as failed, by key. */
  readonly #failed: Record<SourceType, Map<string, ChangedKey>> = {
    posts: new Map(),
    comments: new Map(),
  }
  /** Replaces the checkpoint while one node is down or objects keep failing, so that passes do not grow meanwhile. */
  #provisional: (Checkpoint & { readonly mode: ScanMode }) | undefined
  /** When the last complete pass over a healthy cluster began. Monotonic, like the following times. */
  #healthyPassMs = -Infinity
  #seenHealthyMs = -Infinity
  #seenDegradedMs = -Infinity
  #healingRecheckMs = -Infinity
  #nextRecheckMs = -Infinity
  #unhandledPasses = 0
  #knownResets = 0

  constructor(context: FollowerContext, consumer: ChangeConsumer, countResets: () => number) {
    this.#context = context
    this.#consumer = consumer
    this.#countResets = countResets
    const nowMs = context.clock.nowMs()
    this.#recent = { posts: new RecentRange(nowMs), comments: new RecentRange(nowMs) }
  }

  isRecheckDue(): boolean {
    const hasFaultEnded = this.#uncheckedFaultAgeMs() !== undefined
    return hasFaultEnded || this.#isHealingRecheckDue() || this.#isLateRecheckDue()
  }

  async catchUpRecent(): Promise<void> {
    this.#forgetIfReset()
    const notBeforeMs = (await this.#consumer.notBeforeMs?.()) ?? 0
    for (const type of this.#consumer.types) {
      const fromMs = Math.max(notBeforeMs, this.#recent[type].fromMs)
      await this.#scan(type, {
        fromMs,
        recheckFromMs: Infinity,
        skipsDelivered: true,
        pace: unpaced,
      })
    }
  }

  async catchUp({ recheck, pace = unpaced }: CatchUpOptions = {}): Promise<{
    readonly isComplete: boolean
  }> {
    this.#forgetIfReset()
    const { clock, cluster } = this.#context
    const { types, checkpoint, comparesEntries = false } = this.#consumer
    const startedMs = clock.monotonicMs()
    const nowMs = clock.nowMs()
    const wasSteady = cluster.isSteady()
    const startMode = this.#observeMode()
    const [confirmed, importedMs, notBeforeMs = 0] = await pace(() =>
      Promise.all([checkpoint.read(), this.#readImportedMs(), this.#consumer.notBeforeMs?.()]),
    )
    const isHealingRecheck = this.#isHealingRecheckDue()
    const before = this.#provisional ?? confirmed
    const { sinceMs, recheckFromMs, isImported } = this.#plan(before, importedMs, recheck)

    let isHandled = true
    let newestMs = 0
    for (const type of types) {
      const isSmall = comparesEntries && sinceMs > 0 && (await pace(() => this.#fitsOnePage(type)))
      const fromMs = Math.max(
        isImported ? 0 : notBeforeMs,
        isSmall ? 0 : Math.min(sinceMs, this.#recent[type].fromMs),
      )
      const skipsDelivered = !comparesEntries
      const failedBefore = [...this.#failed[type].values()]
      const scanned = await this.#scan(type, { fromMs, recheckFromMs, skipsDelivered, pace })
      await this.#retry(type, failedBefore, notBeforeMs)
      isHandled &&= scanned.isHandled
      newestMs = Math.max(newestMs, scanned.newest.at(-1)?.changedMs ?? 0)
      const changes = scanned.newest.filter(({ changedMs }) => changedMs < recheckFromMs)
      if (recheck === 'newest' && changes.length > 0) {
        if (!(await this.#handle({ type, changes, isRecheck: true }))) isHandled = false
      }
    }
    if (recheckFromMs < Infinity && recheck !== 'all' && recheck !== 'day') {
      const endedMs = clock.monotonicMs()
      const pauseMs = Math.max(recheckPauseMsMin, (endedMs - startedMs) * recheckPauseFactor)
      this.#nextRecheckMs = endedMs + pauseMs
    }
    if (isHealingRecheck) this.#healingRecheckMs = startedMs
    const mode = this.#observeMode() === startMode ? startMode : undefined
    const throughMs = Math.min(newestMs, nowMs - this.#replicationLagMs())
    if (isHandled && mode === 'provisional') {
      // Repeated entries cost such a consumer no reads, and the change feed relies on them to find slow clocks' writes.
      const provisionalMs = Math.min(throughMs, comparesEntries ? nowMs - dayMs : Infinity)
      this.#provisional = {
        throughMs: Math.max(provisionalMs, before.throughMs),
        importedMs,
        mode,
      }
    }
    if (isHandled && mode === 'checkpoint') {
      const after = { throughMs: Math.max(throughMs, before.throughMs), importedMs }
      await this.#advance(confirmed, after, pace)
    }
    if (mode === 'checkpoint' && (isHandled || ++this.#unhandledPasses >= recheckAttemptsMax)) {
      this.#healthyPassMs = Math.max(this.#healthyPassMs, startedMs)
      this.#unhandledPasses = 0
    }
    return { isComplete: isHandled && wasSteady && cluster.isSteady() }
  }

  #forgetIfReset(): void {
    if (this.#knownResets === this.#countResets()) return
    this.#knownResets = this.#countResets()
    this.#delivered.clear()
    this.#provisional = undefined
  }

  /** The stored checkpoint waits for failed objects, so that another server finds them too. */
  async #advance(stored: Checkpoint, next: Checkpoint, pace: Pace): Promise<void> {
    const hasFailed = Object.values(this.#failed).some(({ size }) => size > 0)
    this.#provisional = hasFailed ? { ...next, mode: 'checkpoint' } : undefined
    const hasAdvanced =
      next.throughMs > stored.throughMs || (next.importedMs ?? 0) > (stored.importedMs ?? 0)
    if (!hasAdvanced || hasFailed) return
    // A stopped pace abandons its work, but the write must finish before the store disconnects.
    let saving: Promise<void> | undefined
    await pace(() => (saving = this.#consumer.checkpoint.save(next))).finally(() =>
      saving?.catch(ignoreStoreError),
    )
  }

  #plan(
    checkpoint: Checkpoint,
    importedMs: number,
    recheck: CatchUpOptions['recheck'],
  ): { readonly sinceMs: number; readonly recheckFromMs: number; readonly isImported: boolean } {
    const { clock, centres } = this.#context
    const nowMs = clock.nowMs()
    // A checkpoint in the future comes from a wrong clock, and says nothing about progress.
    const isFuture = checkpoint.throughMs > nowMs + limits.sweepOverlapMs
    const resumeMs = (isFuture ? nowMs - dayMs : checkpoint.throughMs) - limits.sweepOverlapMs
    const lateMs = centres.lateSinceMs() ?? Infinity
    const usualMs = Math.min(resumeMs, nowMs - lookbackMs, lateMs)

    const faultAgeMs = this.#uncheckedFaultAgeMs()
    const sinceFaultBeganMs = clock.monotonicMs() - this.#seenHealthyMs + detectionMs
    const recheckFromMs = Math.min(
      recheck === 'all' ? 0 : Infinity,
      recheck === 'day' ? nowMs - dayMs : Infinity,
      this.#isHealingRecheckDue() ? nowMs - Math.min(sinceFaultBeganMs, lookbackMs) : Infinity,
      faultAgeMs === undefined ? Infinity : Math.min(usualMs, nowMs - faultAgeMs - dayMs),
      this.#isLateRecheckDue() ? lateMs : Infinity,
    )
    const isImported = importedMs > Math.max(0, checkpoint.importedMs ?? resumeMs)
    const isComplete = isImported || (faultAgeMs !== undefined && this.#consumer.comparesEntries)
    return {
      sinceMs: isComplete === true ? 0 : Math.min(usualMs, recheckFromMs),
      recheckFromMs,
      isImported,
    }
  }

  /** Delivers one range of one type. */
  async #scan(type: SourceType, pass: Pass): Promise<Delivered> {
    const { riak, site, clock } = this.#context
    const startedMs = clock.nowMs()
    const pages = pageChanges(riak, { type, bucket: site }, Math.floor(pass.fromMs))
    let isHandled = true
    let newest: readonly ChangedKey[] = []
    for await (const page of pacedPages(pass.pace, pages)) {
      newest = [...newest, ...page].slice(-recentObjects)
      const older = page.filter(({ changedMs }) => changedMs < pass.recheckFromMs)
      const unseen = older.filter((each) => !pass.skipsDelivered || !this.#isDelivered(type, each))
      const rechecked = page.filter(({ changedMs }) => changedMs >= pass.recheckFromMs)
      if (!(await this.#deliver(type, unseen, false))) isHandled = false
      if (!(await this.#deliver(type, rechecked, true))) isHandled = false
    }
    const timestamps = newest.map(({ changedMs }) => changedMs)
    if (isHandled) this.#recent[type].update({ fromMs: pass.fromMs, startedMs, timestamps })
    return { isHandled, newest }
  }

  async #deliver(
    type: SourceType,
    changes: readonly ChangedKey[],
    isRecheck: boolean,
  ): Promise<boolean> {
    if (changes.length === 0) return true
    const wasHealthy = this.#isHealthy()
    let isHandled = false
    try {
      isHandled = await this.#handle({ type, changes, isRecheck })
      return isHandled
    } finally {
      const isHealthy = wasHealthy && this.#isHealthy()
      for (const change of changes) {
        if (isHandled) this.#delivered.set(formatEntry(type, change), isHealthy)
        else this.#delivered.delete(formatEntry(type, change))
      }
    }
  }

  /** @returns whether the batch was handled, apart from objects that are retried separately. */
  async #handle(batch: ChangeBatch): Promise<boolean> {
    const result = await this.#consumer.handle(batch)
    if (!result) return false
    const failedKeys = new Set(result === true ? [] : result.failedKeys)
    const failed = this.#failed[batch.type]
    for (const change of batch.changes) {
      if (!failedKeys.has(change.key)) {
        // Outside a recheck, such a consumer may have skipped the object.
        if (batch.isRecheck || this.#consumer.comparesEntries !== true) failed.delete(change.key)
      } else if (failed.has(change.key) || failed.size < failedItemsMax)
        failed.set(change.key, change)
      else return false
    }
    return true
  }

  /** Rechecks those of the earlier failures that this pass has not delivered again. */
  async #retry(
    type: SourceType,
    earlier: readonly ChangedKey[],
    notBeforeMs: number,
  ): Promise<void> {
    const failed = this.#failed[type]
    const changes = earlier
      .filter((change) => failed.get(change.key) === change)
      .sort((a, b) => a.changedMs - b.changedMs)
    await this.#deliver(type, changes, true)
    for (const { key, changedMs } of changes) if (changedMs < notBeforeMs) failed.delete(key)
  }

  #isDelivered(type: SourceType, change: ChangedKey): boolean {
    const wasHealthy = this.#delivered.get(formatEntry(type, change))
    return wasHealthy === true || (wasHealthy === false && !this.#isHealthy())
  }

  /** Discards the provisional position once a node fails or returns, because older writes may then appear. */
  #observeMode(): ScanMode {
    const { clock, cluster } = this.#context
    const phase = cluster.phase()
    const mode = policies[phase].scans
    if (phase === 'healthy') this.#seenHealthyMs = clock.monotonicMs()
    if (phase === 'degraded') this.#seenDegradedMs = clock.monotonicMs()
    if (mode !== this.#provisional?.mode && mode !== 'hold') this.#provisional = undefined
    return mode
  }

  #isHealthy(): boolean {
    return this.#observeMode() === 'checkpoint'
  }

  /** The age of a fault that has ended since the last pass over a healthy cluster. */
  #uncheckedFaultAgeMs(): number | undefined {
    const { clock, cluster } = this.#context
    const ageMs = cluster.failureAgeMs() ?? Infinity
    const uncheckedMs =
      this.#healthyPassMs === -Infinity ? dayMs : clock.monotonicMs() - this.#healthyPassMs
    return this.#isHealthy() && ageMs < uncheckedMs ? ageMs : undefined
  }

  #isHealingRecheckDue(): boolean {
    const { clock, cluster } = this.#context
    const nowMs = clock.monotonicMs()
    const mode = this.#observeMode()
    if (mode === 'provisional') return this.#healingRecheckMs < this.#seenDegradedMs
    if (mode !== 'recheck' || nowMs < this.#nextRecheckMs) return false
    const returnedMs = nowMs - (cluster.failureAgeMs() ?? 0)
    const dueMs = nowMs < returnedMs + handoffMs ? returnedMs : returnedMs + handoffMs
    return this.#healingRecheckMs < dueMs
  }

  #isLateRecheckDue(): boolean {
    const { clock, centres } = this.#context
    return centres.lateSinceMs() !== undefined && clock.monotonicMs() >= this.#nextRecheckMs
  }

  /** Writes in another data centre this long ago may not have arrived. Beyond a day, `lateSinceMs` covers them. */
  #replicationLagMs(): number {
    const agesMs = this.#context.centres.others().map(({ ageMs }) => Math.ceil(ageMs))
    return Math.min(Math.max(0, ...agesMs), dayMs)
  }

  /** An import stamps posts with the current time, but comments with their original dates. */
  #readImportedMs(): Promise<number> {
    const { types, includesImports = false } = this.#consumer
    if (!includesImports) return Promise.resolve(0)
    const keys = types.includes('comments') ? [importEndedKey, restoredAtKey] : [restoredAtKey]
    return readLatest(this.#context.objects, keys)
  }

  async #fitsOnePage(type: SourceType): Promise<boolean> {
    const { riak, site } = this.#context
    const first = await pageChanges(riak, { type, bucket: site }, 0).next()
    return first.done === true || first.value.length < limits.sweepPageKeys
  }
}

function formatEntry(type: SourceType, { key, changedMs }: ChangedKey): string {
  return `${type}/${key}@${changedMs}`
}
