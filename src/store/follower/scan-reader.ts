/**
 * Every server's part of the shared scan: reads the key, and knows whether this server can rely on it.
 *
 * Invariant: a server relies on the key only while it has every publication since a deep scan of its own, and has
 * recently seen the publisher make progress. Both are decided without the publisher's clock.
 */

import {
  sharedScanKey,
  sharedScans,
  type PublishedScan,
  type SharedChange,
  type SharedScan,
} from '../../../buckets/changes/shared-scan.ts'
import type { FollowerContext } from './subscription.ts'

/** A publisher is presumed dead when its last known scan is this old. */
const fastTimeoutMs = 4_000
const slowTimeoutMs = 20_000
/** Scans stay fast for this long after a server has requested that. */
const demandLastsMs = 60_000
/** How long the publisher has to respond to a request for fast scans. */
const demandRetryMs = 5_000

type Report = (changes: readonly SharedChange[]) => Promise<void>

export class ScanReader {
  readonly #context: FollowerContext
  readonly #key: string
  readonly #report: Report
  #latest: SharedScan | undefined
  /** This server has reported everything up to this publication. */
  #reported: Pick<PublishedScan, 'publisher' | 'sequence'> | undefined
  /** When the last read began. This and all following times are monotonic. */
  #readMs = -Infinity
  /** The latest publication comes from a scan that began after this time. */
  #scannedMs = -Infinity
  #demandSeenMs = -Infinity
  #demandSentMs = -Infinity

  /** @param report - must be idempotent. */
  constructor(context: FollowerContext, report: Report) {
    this.#context = context
    this.#key = context.centres.localKey(sharedScanKey)
    this.#report = report
  }

  /** The monotonic time until which this server need not scan for itself. It is in the past if it must. */
  coveredUntilMs(speed: 'fast' | 'any'): number {
    const { clock, cluster } = this.#context
    const scan = this.#latest?.scan
    if (scan === undefined || !this.#isContinuous(scan) || !cluster.isCaughtUp()) return -Infinity
    // A publisher whose clock is ahead may query a range that excludes current writes.
    if (scan.fromMs > clock.nowMs()) return -Infinity
    if (scan.isFast && speed === 'fast') return this.#scannedMs + fastTimeoutMs
    return speed === 'any' ? this.#scannedMs + slowTimeoutMs : -Infinity
  }

  /** Whether this server has missed publications, or the publisher has changed. */
  hasGap(): boolean {
    return this.#latest !== undefined && !this.#isContinuous(this.#latest.scan)
  }

  /**
   * Closes a gap.
   * @param scanDeep - this server's own scan. Returns whether it was complete.
   * @throws StoreError
   */
  async resync(scanDeep: () => Promise<boolean>): Promise<void> {
    const scan = this.#latest?.scan
    if (!(await scanDeep()) || scan === undefined) return
    // An index query reads one replica, so the publisher may have found a write that this server's scan did not.
    await this.#report(scan.changes)
    this.#reported = scan
  }

  /** @throws StoreError */
  async read(): Promise<void> {
    const { objects, clock } = this.#context
    const startedMs = clock.monotonicMs()
    const value = (await objects.read(sharedScans, this.#key, 'merge'))?.value
    if (value === undefined) return
    const { scan, demand } = value
    const before = this.#latest
    const reported = this.#reported
    const previousReadMs = this.#readMs
    if (reported !== undefined && this.#isContinuous(scan)) {
      await this.#report(scan.changes.filter(({ sequence }) => sequence > reported.sequence))
      this.#reported = scan
    }
    // The previous read did not find this publication, so it was stored after that read began.
    if (scan.clock > (before?.scan.clock ?? 0)) this.#scannedMs = previousReadMs - scan.tookMs
    if (demand !== before?.demand) this.#demandSeenMs = previousReadMs
    this.#latest = value
    this.#readMs = startedMs
  }

  isFastScanDemanded(): boolean {
    return this.#context.clock.monotonicMs() - this.#demandSeenMs < demandLastsMs
  }

  /**
   * Requests fast scans, unless a server has recently done so.
   * @throws StoreError
   */
  async demandFastScans(): Promise<void> {
    const { objects, clock } = this.#context
    const nowMs = clock.monotonicMs()
    const latest = this.#latest
    if (latest === undefined || nowMs - this.#demandSentMs < demandRetryMs) return
    if (latest.scan.isFast && nowMs - this.#demandSeenMs < demandLastsMs / 2) return
    this.#demandSentMs = nowMs
    await objects.mergeInto(sharedScans, this.#key, { ...latest, demand: latest.demand + 1 })
  }

  #isContinuous({ publisher, completeAfter }: PublishedScan): boolean {
    return this.#reported?.publisher === publisher && this.#reported.sequence >= completeAfter
  }
}
