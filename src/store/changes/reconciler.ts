/** Schedules the scans that keep one feed up to date. Reads of the feed trigger them, so an unused feed needs none. */

import { throwLater, waitAtMost } from '../../common/concurrency/async.ts'
import { PaceStopped } from '../../common/jobs/background-pace.ts'
import { logStoreError, StoreError } from '../../common/errors.ts'
import { dayMs } from '../../common/time/time-zone.ts'
import type { ChangeFollower } from '../blog/blog.ts'
import type { ClusterPhase } from '../objects/cluster-phase.ts'
import type { FeedContext } from './observe.ts'
import { Scanner } from './scanner.ts'

/** How long a read waits for the scans. They continue in the background. */
const catchUpWaitMs = 2_000
/** The pause after a deep scan is this multiple of its duration, within the bounds below. */
const deepScanPauseFactor = 20
const deepScanPauseMsMin = 30_000
const deepScanPauseMsMax = 300_000
const auditRetryMs = 600_000
/** A failed attempt counts as lag for this long. After that, nobody is waiting for the feed. */
const lagExpiryMs = 300_000

/** Resolves with the error if the scan fails. */
type Scan = Promise<StoreError | undefined>

/** @returns a number that grows with each change to a post or comment, or undefined if one may be missed. */
export type ReadVersion = () => number | undefined

export class Reconciler {
  readonly #context: FeedContext
  readonly #scanner: Scanner
  readonly #readVersion: ReadVersion
  /** The last recent scan for a caller that accepts a delay. It serves such callers until `dueMs` (epoch) or a change. */
  #reusable: { readonly version: number; readonly scan: Scan; dueMs: number } | undefined
  #recentScan: Scan = Promise.resolve(undefined)
  #isRecentScanQueued = false
  #deepScan: Scan | undefined
  #hasRepeated = false
  /** This and all following times are monotonic. */
  #lastDeepScan:
    | { readonly phase: ClusterPhase; readonly endedMs: number; readonly pauseMs: number }
    | undefined
  #nextAuditMs = -Infinity
  #behindSinceMs: number | undefined
  #requestedMs = -Infinity

  constructor(context: FeedContext, follower: ChangeFollower, readVersion: ReadVersion) {
    this.#readVersion = readVersion
    this.#context = context
    this.#scanner = new Scanner(context, follower)
  }

  hint(postId: string): void {
    this.#scanner.hint(postId)
  }

  lagMs(): number {
    const nowMs = this.#context.clock.monotonicMs()
    return nowMs - this.#requestedMs > lagExpiryMs ? 0 : nowMs - (this.#behindSinceMs ?? nowMs)
  }

  /** Whether the unconfirmed records have been repeated since the last read on an unreliable cluster. */
  hasRepeated(): boolean {
    return this.#hasRepeated
  }

  /**
   * Announces the writes that precede this call.
   * @returns `running` if that takes too long.
   */
  async catchUp(acceptsDelay: boolean): Promise<'done' | 'running' | StoreError> {
    const { clock } = this.#context
    this.#behindSinceMs = clock.monotonicMs() - this.lagMs()
    this.#requestedMs = clock.monotonicMs()
    const started = [
      this.#scanDeepIfDue(),
      acceptsDelay ? (this.findReusableScan() ?? this.#scanRecentForReuse()) : this.scanRecent(),
    ]
    const scans = Promise.all(started).then(([deep, recent]) => {
      const error = deep ?? recent
      if (error === undefined) this.#behindSinceMs = undefined
      return error ?? 'done'
    })
    const result = await waitAtMost(clock, catchUpWaitMs, scans, throwLater)
    return result.kind === 'done' ? result.value : 'running'
  }

  /** A scan in progress may predate the caller's write, so concurrent callers share the next one. */
  scanRecent(): Scan {
    if (this.#isRecentScanQueued) return this.#recentScan
    this.#isRecentScanQueued = true
    this.#recentScan = this.#recentScan.then(() => {
      this.#isRecentScanQueued = false
      return this.#catchError(this.#scanner.scanRecent())
    })
    return this.#recentScan
  }

  /** The last recent scan, unless a change may have happened or become due since. */
  findReusableScan(): Scan | undefined {
    const last = this.#reusable
    const version = this.#readReliableVersion()
    if (last === undefined || last.version !== version) return undefined
    return this.#context.clock.nowMs() < last.dueMs ? last.scan : undefined
  }

  #readReliableVersion(): number | undefined {
    const version = this.#readVersion()
    return ['healthy', 'one-down'].includes(this.#context.store.phase()) ? version : undefined
  }

  #scanRecentForReuse(): Scan {
    const version = this.#readReliableVersion()
    if (version === undefined) {
      this.#reusable = undefined
      return this.scanRecent()
    }
    const readDueMs = async (): Promise<void> => {
      reusable.dueMs = await this.#scanner.findNextDueMs()
    }
    const scan: Scan = this.scanRecent().then(async (scanError) => {
      const error = scanError ?? (await this.#catchError(readDueMs()))
      if (error !== undefined) reusable.dueMs = -Infinity
      return error
    })
    const reusable = { version, scan, dueMs: Infinity }
    this.#reusable = reusable
    return scan
  }

  /** Waits for the scan only if the last one is too old to rely on. */
  async #scanDeepIfDue(): Scan {
    const last = this.#lastDeepScan
    const nowMs = this.#context.clock.monotonicMs()
    const phase = this.#context.store.phase()
    this.#hasRepeated &&= phase === 'healthy'
    const isCurrent = last?.phase === phase && (phase !== 'healthy' || this.#hasRepeated)
    const pausesElapsed = isCurrent ? (nowMs - last.endedMs) / last.pauseMs : Infinity
    if (pausesElapsed < 1) return undefined
    this.#deepScan ??= this.#catchError(this.#scanDeep()).finally(() => {
      this.#deepScan = undefined
      // It may have found a scheduled post.
      this.#reusable = undefined
    })
    return pausesElapsed < 2 ? undefined : this.#deepScan
  }

  async #scanDeep(): Promise<void> {
    const { clock, store } = this.#context
    const last = this.#lastDeepScan
    const phase = store.phase()
    const startedMs = clock.monotonicMs()
    // Only a healthy cluster confirms records, so every earlier scan would repeat them all. A node can lack data for
    // days, so that phase repeats them once.
    const shouldRepeat = phase === 'healthy' || (phase === 'incomplete' && last?.phase !== phase)
    if (shouldRepeat) await this.#scanner.repeatUnconfirmed()
    // A writer that is only slow would be overtaken, and announce its records again.
    else if (store.hasFault()) await this.#scanner.releaseInterrupted()
    this.#hasRepeated = phase === 'healthy' && store.isReliable()
    // A change of phase, which one timeout can cause, is no reason to read the sources early.
    const isEarly = last !== undefined && startedMs < last.endedMs + last.pauseMs
    if (isEarly && !this.#scanner.changes.isRecheckDue()) {
      this.#lastDeepScan = { ...last, phase }
      return
    }
    await this.#scanSources(phase === 'healthy')
    const endedMs = clock.monotonicMs()
    const pauseMs = Math.max(deepScanPauseMsMin, (endedMs - startedMs) * deepScanPauseFactor)
    this.#lastDeepScan = { phase, endedMs, pauseMs: Math.min(pauseMs, deepScanPauseMsMax) }
  }

  async #scanSources(isReliable: boolean): Promise<void> {
    const { clock, clockCheck, store } = this.#context
    await clockCheck.verify()
    const nowMs = clock.nowMs()
    // A merge of concurrent saves may not change `changed_int`.
    await this.#scanner.changes.catchUp({ recheck: 'newest' })
    if (!isReliable) return
    const { auditedMs = 0 } = (await store.readHead()) ?? {}
    if (auditedMs === 0) await store.raiseHead({ auditedMs: nowMs })
    else if (Math.abs(nowMs - auditedMs) >= dayMs) void this.#catchError(this.#auditAll())
  }

  async #auditAll(): Promise<void> {
    const { clock, store } = this.#context
    if (clock.monotonicMs() < this.#nextAuditMs) return
    this.#nextAuditMs = clock.monotonicMs() + dayMs
    const auditedMs = clock.nowMs()
    try {
      await this.#scanner.changes.catchUp({ recheck: 'all' })
      await store.raiseHead({ auditedMs })
    } catch (error) {
      this.#nextAuditMs = clock.monotonicMs() + auditRetryMs
      throw error
    }
  }

  async #catchError(scan: Promise<void>): Scan {
    try {
      await scan
      return undefined
    } catch (error) {
      if (error instanceof PaceStopped) return undefined
      logStoreError(this.#context.log, 'debug', 'a scan for the change feed failed', error)
      return error instanceof StoreError ? error : undefined
    }
  }
}
