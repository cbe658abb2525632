/** The lease holder's part of the shared scan: queries the indexes, and stores the new entries under one key. */

import {
  sharedScanKey,
  sharedScans,
  type SharedChange,
} from '../../../buckets/changes/shared-scan.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { freshId } from '../../common/encoding/ids.ts'
import { ChangeWindow } from './change-window.ts'
import type { FollowerContext } from './subscription.ts'

/** The time between two scans while no server demands fast ones. */
const slowScanMs = 8_000
/** A scan without changes is published only after this long, to show that the publisher is alive. */
const heartbeatMs = 1_500
/** A server that has not read the key for this long, or has missed this many changes, scans for itself once. */
const retentionMs = 15_000
const changesMax = 200
/** The first scan also publishes writes of this age, which may not have reached every replica. */
const firstScanMs = 60_000

export class ScanPublisher {
  readonly #context: FollowerContext
  readonly #id: string
  readonly #windows: readonly ChangeWindow[]
  /** The oldest first. This and all following times are monotonic. */
  #recent: readonly { readonly change: SharedChange; readonly foundMs: number }[] = []
  #completeAfter = 0
  #sequence = 0
  #clock = 0
  /** Undefined if the next scan must be published. */
  #published: { readonly isFast: boolean; readonly atMs: number } | undefined

  /** @param startedMs - when this server started, in epoch ms. */
  constructor(context: FollowerContext, startedMs: number) {
    this.#context = context
    this.#id = freshId(context.clock, context.random)
    const baselineMs = context.clock.nowMs() - firstScanMs
    this.#windows = (['posts', 'comments'] as const).map(
      (type) => new ChangeWindow(context, type, startedMs, baselineMs),
    )
  }

  /**
   * Scans and publishes, if that is due.
   * @returns whether it found changes.
   * @throws StoreError
   */
  async run(isFast: boolean): Promise<boolean> {
    const { clock, cluster } = this.#context
    const startedMs = clock.monotonicMs()
    const last = this.#published
    const sincePublishedMs = last?.isFast === isFast ? startedMs - last.atMs : Infinity
    if (!isFast && sincePublishedMs < slowScanMs) return false

    const fromMs = Math.max(...this.#windows.map((window) => window.fromMs))
    const scans = await Promise.all(this.#windows.map((window) => window.scan(!isFast)))
    // The queries may have been incomplete, so they must not count as progress.
    if (!cluster.isCaughtUp()) return false
    const changes = scans.flatMap(({ type, changes }) => changes.map((each) => ({ ...each, type })))
    if (changes.length > 0 || sincePublishedMs >= heartbeatMs) this.#append(changes, startedMs)
    for (const scan of scans) scan.commit()
    if (this.#published === undefined) await this.#publish(isFast, fromMs, startedMs)
    return changes.length > 0
  }

  /** A sequence number is never reused, because a put that fails may still be stored. */
  #append(changes: readonly Omit<SharedChange, 'sequence'>[], nowMs: number): void {
    const sequence = ++this.#sequence
    const added = changes.map((change) => ({ change: { ...change, sequence }, foundMs: nowMs }))
    const all = [...this.#recent, ...added]
    this.#recent = all.filter(({ foundMs }) => nowMs - foundMs < retentionMs).slice(-changesMax)
    const lastDropped = all[all.length - this.#recent.length - 1]
    this.#completeAfter = lastDropped?.change.sequence ?? this.#completeAfter
    this.#published = undefined
  }

  async #publish(isFast: boolean, fromMs: number, startedMs: number): Promise<void> {
    const { objects, centres, clock } = this.#context
    this.#clock = nextClock(clock.nowMs(), [this.#clock])
    const scan = {
      clock: this.#clock,
      publisher: this.#id,
      sequence: this.#sequence,
      completeAfter: this.#completeAfter,
      isFast,
      fromMs,
      tookMs: Math.ceil(clock.monotonicMs() - startedMs),
      changes: this.#recent.map(({ change }) => change),
    }
    const key = centres.localKey(sharedScanKey)
    const { value } = await objects.mergeInto(sharedScans, key, { schema: 1, demand: 0, scan })
    // An earlier publisher's clock may be ahead, in which case the next run publishes again.
    this.#clock = value.scan.clock
    if (value.scan.publisher === this.#id) this.#published = { isFast, atMs: startedMs }
  }
}
