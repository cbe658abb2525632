/** A simulated machine, and the process that currently runs on it. */

import type { Clock, Log, Random } from '../../../common/ports.ts'
import type { CausalClock } from './causality.ts'
import type { Scheduler } from './scheduler.ts'
import { seededRandom } from './seeded-random.ts'

/** The ports of one process. After a crash none of its timers fires. */
export interface Process {
  readonly host: Host
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly isRunning: () => boolean
  /** Called when the process crashes. */
  readonly onCrash: Set<() => void>
}

export interface HostOptions {
  readonly name: string
  readonly scheduler: Scheduler
  readonly seed: number
  readonly log: Log
  readonly causalClock: CausalClock
}

export class Host {
  readonly name: string
  skewMs = 0
  /** When the latest process started, in scheduler time. */
  startedAtMs = 0
  /** When the latest crash happened. */
  crashedAtMs: number = -Infinity
  /** Survives a crash, as the host's disk does. */
  causalClock: CausalClock
  readonly #options: HostOptions
  readonly #seeds: Random
  #process: Process | undefined
  /** The tasks that wait for `resume`. Undefined unless the process is paused. */
  #deferred: (() => void)[] | undefined

  constructor(options: HostOptions) {
    this.name = options.name
    this.causalClock = options.causalClock
    this.#options = options
    this.#seeds = seededRandom(options.seed)
  }

  get isRunning(): boolean {
    return this.#process !== undefined
  }

  get wallClockMs(): number {
    const { epochMs, nowMs } = this.#options.scheduler
    return epochMs + nowMs + this.skewMs
  }

  get isPaused(): boolean {
    return this.#deferred !== undefined
  }

  spawn(): Process {
    const { scheduler, log } = this.#options
    const isRunning = (): boolean => this.#process === spawned
    const after: Clock['after'] = (ms, task) => {
      let isCancelled = false
      const fire = (): void => {
        if (isRunning() && !isCancelled) task()
      }
      const timer = scheduler.after(ms, () => this.dispatch(fire))
      return {
        cancel() {
          isCancelled = true
          timer.cancel()
        },
      }
    }
    const spawned: Process = {
      host: this,
      clock: {
        nowMs: () => this.wallClockMs,
        monotonicMs: () => scheduler.nowMs,
        after,
        afterTurn: (task) => void after(0, task),
      },
      random: seededRandom(this.#seeds.uint32()),
      log,
      isRunning,
      onCrash: new Set(),
    }
    this.#process = spawned
    this.startedAtMs = scheduler.nowMs
    return spawned
  }

  /** Runs the task now, or when a paused process resumes. */
  dispatch(task: () => void): void {
    if (this.#deferred === undefined) task()
    else this.#deferred.push(task)
  }

  /** Like SIGSTOP: connections stay open, but timers and incoming data wait. */
  pause(): void {
    this.#deferred ??= []
  }

  resume(): void {
    const tasks = this.#deferred ?? []
    this.#deferred = undefined
    for (const task of tasks) this.#process?.clock.afterTurn(task)
  }

  crash(): void {
    if (this.isRunning) this.crashedAtMs = this.#options.scheduler.nowMs
    this.#deferred = undefined
    const listeners = this.#process?.onCrash ?? []
    this.#process = undefined
    for (const listener of listeners) listener()
  }
}
