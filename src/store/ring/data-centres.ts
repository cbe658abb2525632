/**
 * Monitors replication between data centres with heartbeats.
 *
 *     north   every minute: `north` = 12:07 ──Riak──▶ south   heartbeat advanced: healthy
 *                                                             heartbeat stuck at 12:07: link down
 *
 * After an outage, remote writes arrive late and out of order, so the sweeper rechecks everything since its start for
 * `replicationCatchUpMs`.
 *
 * Age is the local time since a heartbeat last advanced, so remote clock skew affects only the first poll.
 */

import { limits } from '../../common/limits.ts'
import type { Clock, Log } from '../../common/ports.ts'
import { compareText } from '../../common/encoding/text.ts'
import type { RemoteDataCentre } from '../blog/blog.ts'
import type { Watermarks } from '../objects/watermark.ts'

const heartbeatIntervalMs = 60_000
/** Replication counts as stalled after this long without a heartbeat. */
const heartbeatTimeoutMs = 300_000
/** How long writes may keep arriving after an outage. Riak runs a full sync once an hour. */
export const replicationCatchUpMs = 7_200_000
/** A data centre whose heartbeat is a month old at startup is considered decommissioned. */
export const decommissionedAfterMs = 2_592_000_000

export interface DataCentresOptions {
  /** This data centre's name (RINGPOST_CENTRE), if configured. */
  readonly localName: string | undefined
  readonly clock: Clock
  readonly log: Log
  /** Heartbeat times by data centre name. */
  readonly marks: Pick<Watermarks, 'read' | 'raise'>
}

interface Heartbeat {
  readonly markMs: number
  /** Monotonic time when the heartbeat last advanced. */
  readonly movedMs: number
  readonly isSilent: boolean
  /** The last outage: the heartbeat before it, and the monotonic time when it ended. */
  readonly silence?: { readonly sinceMs: number; readonly endedMs: number }
}

export class DataCentres {
  readonly #options: DataCentresOptions
  readonly #heartbeats = new Map<string, Heartbeat>()
  #readMs = -Infinity

  constructor(options: DataCentresOptions) {
    this.#options = options
  }

  get own(): string | undefined {
    return this.#options.localName
  }

  /** Namespaces a key by data centre, because local state is replicated too. */
  localKey(key: string): string {
    return this.own === undefined ? key : `${key}/${this.own}`
  }

  others(): readonly RemoteDataCentre[] {
    const now = this.#options.clock.monotonicMs()
    return [...this.#heartbeats]
      .filter(([name]) => name !== this.own)
      .map(([name, { movedMs, isSilent }]) => ({ name, ageMs: now - movedMs, isSilent }))
      .sort((a, b) => compareText(a.name, b.name))
  }

  /**
   * Whether missing data may still be replicating from elsewhere. Also works without a configured name, as in CLI
   * commands.
   *
   * @throws StoreError
   */
  async isReplicated(): Promise<boolean> {
    if (this.own !== undefined || this.#heartbeats.size > 0) return true
    return (await this.#options.marks.read()).size > 0
  }

  /** Remote writes since this time (epoch ms) may still arrive. Undefined if replication is not lagging. */
  lateSinceMs(): number | undefined {
    const now = this.#options.clock.monotonicMs()
    const since = [...this.#heartbeats.values()].flatMap(({ silence }) =>
      silence !== undefined && now - silence.endedMs < replicationCatchUpMs
        ? [silence.sinceMs]
        : [],
    )
    return since.length === 0 ? undefined : Math.min(...since) - limits.sweepOverlapMs
  }

  /**
   * Reads and writes heartbeats, at most once a minute.
   * @throws StoreError
   */
  async exchange(): Promise<void> {
    const { localName, clock, marks } = this.#options
    if (clock.monotonicMs() - this.#readMs < heartbeatIntervalMs) return
    this.#readMs = clock.monotonicMs()
    const read = await marks.read()
    for (const [name, markMs] of read) this.#recordHeartbeat(name, markMs)
    if (localName === undefined) return
    const now = clock.monotonicMs()
    const heartbeat = this.#heartbeats.get(localName)
    // Another server in this data centre may have written the heartbeat.
    if (heartbeat !== undefined && now - heartbeat.movedMs < heartbeatIntervalMs) return
    const markMs = Math.max(clock.nowMs(), (heartbeat?.markMs ?? 0) + 1)
    await marks.raise(new Map([[localName, markMs]]))
    this.#heartbeats.set(localName, { markMs, movedMs: now, isSilent: false })
  }

  #recordHeartbeat(name: string, markMs: number): void {
    const { localName, clock, log } = this.#options
    const now = clock.monotonicMs()
    const before = this.#heartbeats.get(name)
    const firstAgeMs = Math.max(0, clock.nowMs() - markMs)
    if (before === undefined && firstAgeMs >= decommissionedAfterMs) return
    const hasMoved = before !== undefined && markMs > before.markMs
    const movedMs = hasMoved ? now : (before?.movedMs ?? now - firstAgeMs)
    const isSilent = name !== localName && now - movedMs >= heartbeatTimeoutMs
    const silence =
      hasMoved && before.isSilent ? { sinceMs: before.markMs, endedMs: now } : before?.silence
    this.#heartbeats.set(name, { markMs, movedMs, isSilent, ...(silence && { silence }) })
    const wasStalled = before?.isSilent ?? false
    if (isSilent && !wasStalled) {
      log.write('warn', 'replication from another data centre has stalled', { centre: name })
    }
    if (!isSilent && wasStalled) {
      log.write('info', 'replication from another data centre has resumed', { centre: name })
    }
  }
}
