/**
 * Runs the jobs of `job-table.ts` for one site. It owns their timers, leases, backoff, shutdown and statistics.
 *
 *     pause ─▶ due? ─▶ lease held? ─▶ run ─▶ record the outcome ─▶ pause
 *
 * Invariant: `JobRun.isOver` is true, and stays true, once the job is stopped, its lease is lost, or it needs a correct
 * clock and the clock is wrong.
 */

import { jittered } from '../concurrency/async.ts'
import { PaceStopped, proportionalPace, type Pace } from './background-pace.ts'
import { backoffMs } from '../concurrency/backoff.ts'
import { logStoreError, type StoreErrorCode } from '../errors.ts'
import { FailedItems, type FailedItem } from './failed-items.ts'
import {
  jobTable,
  type JobName,
  type JobRow,
  type LeasedJobName,
  type LeaseRule,
} from './job-table.ts'
import { LeaseKeeper, type LeasedJob, type LeaseUser } from './lease-keeper.ts'
import type { Clock, Log, LogLevel, Random, Timer } from '../ports.ts'
import { recurring, type Recurring } from './recurring.ts'
import { chooseLogLevel } from '../cluster/unsettled.ts'

/** How long a request in flight may take after its run is over. */
export const stopGraceMs = 5_000

export interface JobRun {
  /** Whether the job is stopping or has lost its lease, in which case no new work may start. */
  readonly isOver: () => boolean
  /** Aborts `stopGraceMs` after the run is over. */
  readonly signal: AbortSignal
  /** Limits the duty cycle to 50%. Throws `PaceStopped`, which the runner catches, once the run is over. */
  readonly pace: Pace
  /** Skips runs for the given time. */
  readonly rest: (ms: number) => void
}

export interface JobDefinition {
  /** Checked on every server, without the lease. `run` must not rely on it: another server may do the work first. */
  readonly isDue?: () => boolean | Promise<boolean>
  readonly run: (run: JobRun) => void | Promise<void>
  /**
   * Subscribes to new work, which starts a run unless the job is resting.
   * @returns the unsubscribe function.
   */
  readonly onDue?: (wake: () => void) => () => void
  /** Logs a failure. By default, a `StoreError` is logged at debug level, and any other error is rethrown as a bug. */
  readonly onError?: (error: unknown) => void
  /** Runs without the row's lease. For the embedded single-node store, whose disk renewals would keep busy. */
  readonly skipsLease?: boolean
  /** Replaces the period in the table. For simulations. */
  readonly everyMs?: number | undefined
  /** Schedules the job. Defaults to the store's clock; `createApp` accepts a different one for the jobs of the app. */
  readonly clock?: Clock
}

/** One or more jobs. */
export interface JobGroup {
  /** Idempotent. */
  start(): void
  /** Resolves when the current run has ended and the lease is released. */
  stop(): Promise<void>
  /** Runs now, if due. An alternative to `start`. */
  once(): Promise<void>
}

export interface Job extends JobGroup {
  /** Runs a started job now, or right after the current run. */
  wake(): void
  /** False as soon as the run is over, even if a request is still in flight. */
  isRunning(): boolean
}

/** What a job has done on this server since startup. */
export interface JobStatus {
  readonly name: JobName
  /** `standby`: work was due, but another server held the lease. `paused`: the system clock is wrong. */
  readonly state: 'stopped' | 'idle' | 'standby' | 'paused' | 'running'
  readonly lastRun?: {
    /** Epoch ms. */
    readonly endedAtMs: number
    readonly tookMs: number
    readonly outcome: JobOutcome
  }
  readonly runs: Readonly<Record<JobOutcome, number>>
  /** Absent if there are none. */
  readonly failedItems?: readonly FailedItem[]
}

/** `interrupted`: the job was stopped or lost its lease. */
export type JobOutcome = 'succeeded' | 'failed' | 'interrupted'

export interface JobRunner {
  /** A row may be defined several times, for example once for each webhook. */
  define(name: JobName, definition: JobDefinition): Job
  /** The stored lease of a job, which also records its last completion. */
  lease(name: LeasedJobName): LeasedJob
  failedItems(name: JobName): FailedItems
  /** `warn`, or `debug` if the log already explains this failure. */
  chooseLogLevel(error: unknown): LogLevel
  /** The jobs that have been defined, in the order of the table. */
  statuses(): readonly JobStatus[]
}

/** Whether the system clock agrees with the cluster. */
export interface ClockCheck {
  /**
   * Measures the clock if it has jumped.
   * @returns undefined if there is nothing to wait for.
   */
  verify(): Promise<unknown> | undefined
  isCorrect(): boolean
}

export interface JobRunnerOptions {
  readonly clock: Clock
  readonly clockCheck: ClockCheck
  readonly random: Random
  readonly log: Log
  /** Called once for each lease key. */
  readonly openLease: (rule: LeaseRule) => LeasedJob
  /** As in `Ring`. */
  readonly countFailure?: (code: StoreErrorCode) => boolean
}

/** Shared by all definitions of a row. */
interface Statistics {
  /** How many definitions are started, and how many are running. */
  started: number
  running: number
  /** The state between runs. */
  waiting: 'idle' | 'standby' | 'paused'
  lastRun: JobStatus['lastRun']
  readonly runs: Record<JobOutcome, number>
}

export function createJobRunner(options: JobRunnerOptions): JobRunner {
  const keepers = new Map<string, LeaseKeeper>()
  const statistics = new Map<JobName, Statistics>()
  const failedByJob = new Map<JobName, FailedItems>()
  const findKeeper = (rule: LeaseRule): LeaseKeeper =>
    keepers.getOrInsertComputed(
      rule.key,
      () => new LeaseKeeper(options.openLease(rule), rule, options.clock),
    )
  return {
    define(name, definition) {
      const lease = definition.skipsLease ? undefined : jobTable[name].lease
      const shared = statistics.getOrInsert(name, {
        started: 0,
        running: 0,
        waiting: 'idle',
        lastRun: undefined,
        runs: { succeeded: 0, failed: 0, interrupted: 0 },
      })
      return new ScheduledJob(options, name, definition, shared, lease && findKeeper(lease))
    },
    lease: (name) => findKeeper(jobTable[name].lease).lease,
    chooseLogLevel: (error) => chooseLogLevel(options, error),
    failedItems: (name) =>
      failedByJob.getOrInsertComputed(name, () => new FailedItems(name, options)),
    statuses: () =>
      (Object.keys(jobTable) as JobName[]).flatMap((name) => {
        const found = statistics.get(name)
        return found === undefined ? [] : [toStatus(name, found, failedByJob.get(name)?.list())]
      }),
  }
}

function toStatus(
  name: JobName,
  statistics: Statistics,
  failedItems: readonly FailedItem[] = [],
): JobStatus {
  const { started, running, waiting, lastRun, runs } = statistics
  const state = running > 0 ? 'running' : started > 0 ? waiting : 'stopped'
  return {
    name,
    state,
    runs: { ...runs },
    ...(lastRun && { lastRun }),
    ...(failedItems.length > 0 && { failedItems }),
  }
}

/** `once` runs the jobs in order, and starts none after `stop`. */
export function combineJobs(jobs: readonly JobGroup[]): JobGroup {
  let isStopped = false
  return {
    start() {
      isStopped = false
      for (const job of jobs) job.start()
    },
    async stop() {
      isStopped = true
      await Promise.all(jobs.map((job) => job.stop()))
    },
    async once() {
      for (const job of jobs) if (!isStopped) await job.once()
    },
  }
}

/** One check, and the run that may follow it. */
class Attempt {
  readonly #clock: Clock
  #controller: AbortController | undefined
  #stopPace: (() => void) | undefined
  #grace: Timer | undefined
  isOver = false

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get hasBegun(): boolean {
    return this.#controller !== undefined
  }

  begin(): Pick<JobRun, 'signal' | 'pace'> {
    const { pace, stop } = proportionalPace(this.#clock)
    this.#stopPace = stop
    this.#controller = new AbortController()
    return { pace, signal: this.#controller.signal }
  }

  interrupt(): void {
    this.isOver = true
    this.#stopPace?.()
    if (this.hasBegun)
      this.#grace ??= this.#clock.after(stopGraceMs, () => this.#controller?.abort())
  }

  end(): void {
    this.#grace?.cancel()
    this.#controller = undefined
  }
}

class ScheduledJob implements Job {
  readonly #ports: JobRunnerOptions
  readonly #clock: Clock
  readonly #name: JobName
  readonly #row: JobRow
  readonly #definition: JobDefinition
  readonly #statistics: Statistics
  readonly #keeper: LeaseKeeper | undefined
  readonly #schedule: Recurring
  /** More than one only if `once` overlaps another run. */
  readonly #attempts = new Map<Attempt, Promise<void>>()
  readonly #leaseUser: LeaseUser
  #isStarted = false
  #unsubscribe: (() => void) | undefined
  /** Whether `wake` was called since the last attempt began. */
  #isWoken = false
  #wasDue = true
  /** Monotonic. */
  #restUntilMs = -Infinity
  #failuresInRow = 0

  constructor(
    ports: JobRunnerOptions,
    name: JobName,
    definition: JobDefinition,
    statistics: Statistics,
    keeper: LeaseKeeper | undefined,
  ) {
    this.#ports = ports
    this.#clock = definition.clock ?? ports.clock
    this.#name = name
    this.#row = jobTable[name]
    this.#definition = definition
    this.#statistics = statistics
    this.#keeper = keeper
    this.#leaseUser = { onAcquired: () => this.wake(), onLost: () => this.#onLeaseLost() }
    this.#schedule = recurring(
      this.#clock,
      () => this.#pauseMs(),
      () => this.once(),
    )
  }

  start(): void {
    if (this.#isStarted) return
    this.#isStarted = true
    this.#statistics.started++
    this.#unsubscribe = this.#definition.onDue?.(() => this.wake())
    this.#schedule.start(this.#jitter(this.#row.firstMs ?? this.#row.everyMs))
  }

  async stop(): Promise<void> {
    if (this.#isStarted) this.#statistics.started--
    this.#isStarted = false
    this.#unsubscribe?.()
    this.#unsubscribe = undefined
    for (const attempt of this.#attempts.keys()) attempt.interrupt()
    await Promise.all([this.#schedule.stop(), ...this.#attempts.values()])
    await this.#keeper?.leave(this.#leaseUser)
  }

  once(): Promise<void> {
    this.#isWoken = false
    const clock = this.#clock
    if (clock.monotonicMs() < this.#restUntilMs) return Promise.resolve()
    const attempt = new Attempt(clock)
    const finished = this.#attempt(attempt).finally(() => this.#attempts.delete(attempt))
    this.#attempts.set(attempt, finished)
    return finished
  }

  wake(): void {
    this.#isWoken = true
    this.#schedule.runNow()
  }

  isRunning(): boolean {
    return [...this.#attempts.keys()].some(({ isOver }) => !isOver)
  }

  #pauseMs(): number {
    if (this.#isWoken) return 0
    const everyMs = this.#definition.everyMs ?? this.#row.everyMs
    return this.#jitter(this.#wasDue ? everyMs : (this.#row.idleMs ?? everyMs))
  }

  #jitter(ms: number): number {
    return this.#row.isExact || ms === 0 ? ms : jittered(this.#ports.random, ms)
  }

  async #attempt(attempt: Attempt): Promise<void> {
    const clock = this.#clock
    const startedMs = clock.monotonicMs()
    let outcome: JobOutcome | undefined
    let failure: unknown
    try {
      outcome = await this.#runIfDue(attempt)
      this.#failuresInRow = 0
    } catch (error) {
      outcome = error instanceof PaceStopped ? 'interrupted' : 'failed'
      failure = error
    }
    if (outcome !== undefined) {
      const tookMs = clock.monotonicMs() - startedMs
      this.#statistics.runs[outcome]++
      this.#statistics.lastRun = { endedAtMs: this.#ports.clock.nowMs(), tookMs, outcome }
    }
    const isKept = this.#row.lease?.isKept === true && this.#isStarted && this.#wasDue
    if (this.#keeper && !isKept && this.#attempts.size <= 1)
      await this.#keeper.leave(this.#leaseUser)
    // Reported last: a server that is restarted because of the failure must not leave the lease behind.
    if (outcome === 'failed') this.#onFailure(failure)
  }

  /** @returns undefined if the job did not run. */
  async #runIfDue(attempt: Attempt): Promise<JobOutcome | undefined> {
    const { isDue, run } = this.#definition
    const keeper = this.#keeper
    const clockCheck = this.#row.needsCorrectClock && this.#ports.clockCheck
    const isPaused = (): boolean => clockCheck?.isCorrect() === false
    const isOver = (): boolean => (attempt.isOver ||= keeper?.isHeld() === false || isPaused())
    if (clockCheck) await clockCheck.verify()
    this.#wasDue = !isPaused() && (isDue === undefined || (await isDue()))
    if (!this.#wasDue || !keeper) this.#statistics.waiting = isPaused() ? 'paused' : 'idle'
    if (!this.#wasDue || attempt.isOver) return undefined
    if (keeper) {
      await keeper.join(this.#leaseUser)
      this.#statistics.waiting = keeper.isHeld() ? 'idle' : 'standby'
      if (isOver()) return undefined
    }
    this.#statistics.running++
    try {
      await run({ ...attempt.begin(), isOver, rest: (ms) => this.#rest(ms) })
    } finally {
      attempt.end()
      this.#statistics.running--
    }
    return isOver() ? 'interrupted' : 'succeeded'
  }

  #rest(ms: number): void {
    this.#restUntilMs = this.#clock.monotonicMs() + ms
  }

  #onFailure(error: unknown): void {
    const { backoff } = this.#row
    if (backoff) this.#rest(backoffMs(backoff, ++this.#failuresInRow))
    const { onError } = this.#definition
    const fields = { job: this.#name }
    if (onError) onError(error)
    else logStoreError(this.#ports.log, 'debug', 'a background job failed', error, fields)
  }

  #onLeaseLost(): void {
    const running = [...this.#attempts.keys()].filter(({ hasBegun }) => hasBegun)
    if (running.length === 0) return
    this.#ports.log.write('warn', 'a background job lost its lease and is stopping', {
      job: this.#name,
    })
    for (const attempt of running) attempt.interrupt()
  }
}

/** An `onError` handler for a job that calls other services, so that any error is expected. */
export function warnOnError(runner: JobRunner, log: Log, event: string): (error: unknown) => void {
  return (error) => log.write(runner.chooseLogLevel(error), event, { error: String(error) })
}
