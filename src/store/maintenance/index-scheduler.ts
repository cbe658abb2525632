/**
 * Schedules background verification and repair of the listings.
 *
 *     nightly          at a random time between 02:00 and 04:00 UTC
 *     after recovery   once failed nodes are back and the cluster is settled
 *     overdue          after two missed nights, for machines that are off at night
 *
 *     due ──take the lease──▶ verify ──differences?──▶ rebuild ──▶ store the time, release the lease
 *
 * It runs at a 50% duty cycle to keep pages fast. A lease prevents concurrent runs, although they would be harmless.
 *
 * Invariant: it runs only while the cluster is settled (`../objects/cluster-state.ts`), and retries after errors. The
 * work itself is in `index-verify.ts` and `index-rebuild.ts`; `sweeper.ts` handles recent changes.
 */

import { logStoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type {
  IndexDifference,
  IndexScheduler,
  IndexSchedulerState,
  LeasedJob,
} from '../blog/blog.ts'
import {
  PaceStopped,
  proportionalPace,
  type Pace,
  type StoppablePace,
} from '../../kernel/background-pace.ts'
import { jittered, recurring, type Recurring } from '../../kernel/async.ts'
import { dayMs } from '../../kernel/time-zone.ts'
import type { StoreCore } from '../objects/core.ts'

const checkIntervalMs = 60_000
/** Start of the nightly window, as an offset from midnight UTC. */
const nightStartMs = 7_200_000
/** Random delay, so that not all servers and blogs begin at the same time. */
const nightJitterMs = 7_200_000
/** Minimum uptime before a daytime verification. */
export const firstVerifyDelayMs = 600_000
/** Delay before retrying a failed verification. */
export const verifyRetryMs = 600_000

export interface IndexSchedulerOptions extends StoreCore {
  readonly lease: LeasedJob
  /** @returns the number of differences, and the first `returnedMax` of them. */
  readonly verify: (
    pace: Pace,
    returnedMax: number,
  ) => Promise<{ readonly count: number; readonly first: readonly IndexDifference[] }>
  /** @returns how many derived objects were written. */
  readonly heal: (pace: Pace) => Promise<number>
}

/** How many differences are logged; `index verify` shows all. */
const loggedDifferencesMax = 5

export class NightlyIndexScheduler implements IndexScheduler {
  readonly #options: IndexSchedulerOptions
  readonly #task: Recurring
  #pace: StoppablePace | undefined
  #startedMs = 0
  /** Whether the cluster was unsettled at the last check. */
  #wasUnsettled = false
  /** When nodes recovered (epoch ms), if the listings have not been verified since. */
  #recoveredMs: number | undefined
  #nightMs = Infinity
  #retryMs = -Infinity
  #verifiedMs: number | undefined
  #last: Omit<IndexSchedulerState, 'isRunning' | 'verifiedAtMs'> = {}

  constructor(options: IndexSchedulerOptions) {
    const { clock, random } = options
    this.#options = options
    const nextInterval = (): number => jittered(random, checkIntervalMs)
    this.#task = recurring(clock, nextInterval, () => this.#tick())
  }

  start(): void {
    const { clock } = this.#options
    this.#startedMs = clock.monotonicMs()
    this.#nightMs = this.#nextNight(clock.nowMs())
    this.#task.start()
  }

  async stop(): Promise<void> {
    this.#pace?.stop()
    await this.#task.stop()
  }

  async verifiedAtMs(): Promise<number | undefined> {
    const verifiedMs = await this.#options.lease.doneMs()
    return verifiedMs === 0 ? undefined : verifiedMs
  }

  state(): IndexSchedulerState {
    return {
      isRunning: this.#task.isRunning(),
      ...(this.#verifiedMs === undefined || this.#verifiedMs === 0
        ? {}
        : { verifiedAtMs: this.#verifiedMs }),
      ...this.#last,
    }
  }

  async #tick(): Promise<void> {
    const { clock, log, cluster } = this.#options
    if (!cluster.isSettled()) {
      this.#wasUnsettled = true
      return
    }
    if (this.#wasUnsettled) this.#recoveredMs = clock.nowMs()
    this.#wasUnsettled = false
    if (clock.monotonicMs() < this.#retryMs) return
    this.#pace = proportionalPace(clock)
    const { pace } = this.#pace
    try {
      // Also paced as a whole, so that `stop` need not wait for a running request.
      await pace(() => this.#runIfDue(pace))
    } catch (error) {
      if (error instanceof PaceStopped) return
      const event = 'index verification failed and will be retried'
      logStoreError(log, 'warn', event, error)
      this.#retryMs = clock.monotonicMs() + verifyRetryMs
    }
  }

  async #runIfDue(pace: Pace): Promise<void> {
    const { clock, lease } = this.#options
    if (await this.#isDue()) {
      if (!(await lease.acquire())) return
      // Another server may have done it while we waited for the lease.
      this.#verifiedMs = await lease.doneMs()
      if (await this.#isDue()) await this.#verifyAndRepair(this.#renewing(pace))
      else {
        // The other server's result supersedes ours.
        this.#last = {}
        await lease.release()
      }
    }
    // Done for this night, by this or another server.
    const now = clock.nowMs()
    if (now >= this.#nightMs) this.#nightMs = this.#nextNight(now)
  }

  /** Reads the time of the last verification from the store once, then remembers it. */
  async #isDue(): Promise<boolean> {
    const { clock, lease } = this.#options
    const now = clock.nowMs()
    // The wall clock was set back.
    if (this.#nightMs - now > 2 * dayMs) this.#nightMs = this.#nextNight(now)
    const isWarm = clock.monotonicMs() - this.#startedMs >= firstVerifyDelayMs
    const isNight = now >= this.#nightMs
    if (!isWarm && !isNight && this.#recoveredMs === undefined) return false
    this.#verifiedMs ??= await lease.doneMs()
    const verified = this.#verifiedMs
    if (this.#recoveredMs !== undefined && verified < this.#recoveredMs) return true
    this.#recoveredMs = undefined
    if (isNight && verified < startOfNight(this.#nightMs)) return true
    return isWarm && now - verified >= limits.verificationOverdueMs
  }

  async #verifyAndRepair(pace: Pace): Promise<void> {
    const { clock, log, lease, cluster, verify, heal } = this.#options
    const startedMs = clock.monotonicMs()
    const { count, first } = await verify(pace, loggedDifferencesMax)
    // Nodes went down during the run, and may hold whatever seems to be missing.
    if (!cluster.isSettled()) return lease.release()
    if (count > 0) {
      log.write('warn', 'listings differ from their sources; repairing', {
        count,
        first: first.map(({ kind, object, id }) => [kind, object, id]),
      })
    }
    const healed = count === 0 ? 0 : await heal(pace)
    const tookMs = Math.round(clock.monotonicMs() - startedMs)
    this.#last = { tookMs, differences: count, healed }
    this.#verifiedMs = clock.nowMs()
    this.#recoveredMs = undefined
    log.write('info', 'the listings were verified', { ...this.#last })
    await lease.done()
  }

  /** Renews the lease between pieces of work. */
  #renewing(pace: Pace): Pace {
    const { clock, lease } = this.#options
    let renewMs = clock.monotonicMs() + limits.leaseMs / 3
    return async (work) => {
      if (clock.monotonicMs() >= renewMs) {
        await lease.acquire()
        renewMs = clock.monotonicMs() + limits.leaseMs / 3
      }
      return pace(work)
    }
  }

  /** A random moment of the next night, which may still be today. */
  #nextNight(nowMs: number): number {
    const fraction = this.#options.random.uint32() / 2 ** 32
    const today = startOfNight(nowMs) + fraction * nightJitterMs
    return today > nowMs ? today : today + dayMs
  }
}

/** 02:00 UTC: a verification after it counts for this night. */
function startOfNight(atMs: number): number {
  return atMs - (atMs % dayMs) + nightStartMs
}
