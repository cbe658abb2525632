/**
 * Schedules background verification and repair of the listings.
 *
 *     nightly          at a random time between 02:00 and 04:00 UTC
 *     after recovery   once failed nodes are back and the cluster is settled; a timeout alone is not a failure
 *     overdue          after two missed nights, for machines that are off at night
 *
 *     due ──take the lease──▶ verify ──differences?──▶ rebuild ──▶ store the time, release the lease
 *
 * It runs at a 50% duty cycle to keep pages fast. A lease prevents concurrent runs, although they would be harmless.
 *
 * Invariant: it starts only while the cluster is settled (`../objects/cluster-state.ts`), and retries after errors. The
 * work itself is in `index-verify.ts` and `index-rebuild.ts`; `sweeper.ts` handles recent changes.
 */

import { logStoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type {
  IndexDifference,
  IndexScheduler,
  IndexSchedulerState,
  LeasedJob,
} from '../blog/blog.ts'
import { type Pace } from '../../common/jobs/background-pace.ts'
import { dayMs } from '../../common/time/time-zone.ts'
import type { Job } from '../../common/jobs/job-runner.ts'
import type { StoreCore } from '../objects/core.ts'

/** Start of the nightly window, as an offset from midnight UTC. */
const nightStartMs = 7_200_000
/** Random delay, so that not all servers and blogs begin at the same time. */
const nightJitterMs = 7_200_000
/** Minimum uptime before a daytime verification. */
export const firstVerifyDelayMs = 600_000

export interface IndexSchedulerOptions extends StoreCore {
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
  readonly #job: Job
  readonly #lease: LeasedJob
  #startedMs = 0
  #nightMs = Infinity
  #verifiedMs: number | undefined
  #last: Omit<IndexSchedulerState, 'isRunning' | 'verifiedAtMs'> = {}

  constructor(options: IndexSchedulerOptions) {
    const { jobRunner, log } = options
    this.#options = options
    this.#lease = jobRunner.lease('verify-indexes')
    this.#job = jobRunner.define('verify-indexes', {
      isDue: () => this.#check(),
      // Also paced as a whole, so that an interruption need not wait for a running request.
      run: ({ pace }) => pace(() => this.#run(pace)),
      onError: (error) =>
        logStoreError(
          log,
          jobRunner.chooseLogLevel(error),
          'index verification failed and will be retried',
          error,
        ),
    })
  }

  start(): void {
    const { clock } = this.#options
    this.#startedMs = clock.monotonicMs()
    this.#nightMs = this.#nextNight(clock.nowMs())
    this.#job.start()
  }

  stop(): Promise<void> {
    // Shutdown does not wait for a request to an unresponsive store.
    void this.#job.stop()
    return Promise.resolve()
  }

  async verifiedAtMs(): Promise<number | undefined> {
    const verifiedMs = await this.#lease.doneMs()
    return verifiedMs === 0 ? undefined : verifiedMs
  }

  state(): IndexSchedulerState {
    return {
      isRunning: this.#job.isRunning(),
      ...(this.#verifiedMs === undefined || this.#verifiedMs === 0
        ? {}
        : { verifiedAtMs: this.#verifiedMs }),
      ...this.#last,
    }
  }

  async #check(): Promise<boolean> {
    if (!this.#options.cluster.isSettled()) return false
    // A night that begins during the check has not been checked.
    const isNight = this.#options.clock.nowMs() >= this.#nightMs
    if (await this.#isDue()) return true
    if (isNight) this.#finishNight()
    return false
  }

  async #run(pace: Pace): Promise<void> {
    // Another server may have done it while this one waited for the lease. Its result then supersedes ours.
    this.#verifiedMs = await this.#lease.doneMs()
    if (await this.#isDue()) await this.#verifyAndRepair(pace)
    else this.#last = {}
    this.#finishNight()
  }

  /** This or another server has done tonight's verification. */
  #finishNight(): void {
    const now = this.#options.clock.nowMs()
    if (now >= this.#nightMs) this.#nightMs = this.#nextNight(now)
  }

  /** Reads the time of the last verification from the store once, then remembers it. */
  async #isDue(): Promise<boolean> {
    const { clock } = this.#options
    const now = clock.nowMs()
    // The wall clock was set back.
    if (this.#nightMs - now > 2 * dayMs) this.#nightMs = this.#nextNight(now)
    if ((this.#verifiedMs ?? 0) > now) this.#verifiedMs = undefined
    const isWarm = clock.monotonicMs() - this.#startedMs >= firstVerifyDelayMs
    const isNight = now >= this.#nightMs
    const recoveredMs = this.#recoveredMs()
    if (!isWarm && !isNight && recoveredMs === undefined) return false
    this.#verifiedMs ??= await this.#lease.doneMs()
    const verified = this.#verifiedMs
    if (recoveredMs !== undefined && verified < recoveredMs) return true
    if (isNight && verified < startOfNight(this.#nightMs)) return true
    return isWarm && now - verified >= limits.verificationOverdueMs
  }

  /**
   * The middle of the unsettled minutes after the last fault, in epoch ms. No verification ends in those minutes, so
   * servers agree on whether one followed the fault, even if their clocks and their times of the fault differ a little.
   * If a node that had lost data was repaired later, it is that time, because earlier verifications missed its keys.
   */
  #recoveredMs(): number | undefined {
    const { clock, cluster } = this.#options
    const ageMs = cluster.failureAgeMs() ?? 0
    const faultAgeMs = ageMs < cluster.unsettledMs ? Infinity : ageMs - cluster.unsettledMs / 2
    const latestAgeMs = Math.min(faultAgeMs, cluster.repairAgeMs())
    return latestAgeMs === Infinity ? undefined : Math.floor(clock.nowMs() - latestAgeMs)
  }

  async #verifyAndRepair(pace: Pace): Promise<void> {
    const { clock, log, cluster, verify, heal } = this.#options
    const startedMs = clock.monotonicMs()
    const { count, first } = await verify(pace, loggedDifferencesMax)
    // Nodes went down or were repaired during the run, and may hold whatever seems to be missing.
    const ageMs = Math.min(cluster.failureAgeMs() ?? Infinity, cluster.repairAgeMs())
    if (ageMs <= clock.monotonicMs() - startedMs) return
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
    log.write('info', 'the listings were verified', { ...this.#last })
    await this.#lease.done()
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
