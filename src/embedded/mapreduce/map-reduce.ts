/**
 * The MapReduce interface of a node: accepts jobs, runs them within limits, returns their results.
 *
 *     start(job) ──▶ JobRun ──next()──▶ results of kept phases, as they are made
 *                        └──abort()─▶ stops the job
 *
 * Invariants: at most `mapReduceJobsMax` jobs run; each ends by its timeout, whatever it waits for, and then
 * frees its memory.
 *
 * Source: basho/riak_kv src/riak_kv_mrc_pipe.erl `mapred_stream_sink/3`, riak_kv_mrc_sink.erl.
 */

import { asError } from '../../common/errors.ts'
import type { Clock, Timer } from '../../common/ports.ts'
import { RiakError } from '../objects/requests.ts'
import {
  type RowStream,
  type JobContext,
  type JobResults,
  type JobDeps,
  MemoryBudget,
  type BufferedTotal,
  TurnQueue,
  TimeSlicer,
} from './flow.ts'
import { streamInputs } from './inputs.ts'
import { JobFailedError } from './job-errors.ts'
import type { Job } from './job.ts'
import { runMap } from './map-phase.ts'
import { resolvePhases, wantsPrereduce, type PhaseCall } from './phase-functions.ts'
import { runPrereduce, runReduce } from './reduce-phase.ts'

/** Maximum concurrent jobs per node. Further jobs fail with `overload`. */
export const mapReduceJobsMax = 64

/** Statistics for `riak-admin status`, which calls jobs pipelines. */
export interface JobStats {
  readonly active: { pipeline: number }
  add(measure: 'pipeline_create' | 'pipeline_create_error'): void
}

export interface MapReduce {
  /** Returns a time slicer for parsing a job before it starts. */
  createTimeSlicer(): TimeSlicer
  /** @throws JobFailedError `refused`, `overload`; ErlangError */
  start(job: Job): JobRun
  /** Aborts all jobs. */
  stop(): void
}

interface SharedJobState {
  readonly deps: JobDeps
  readonly clock: Clock
  readonly queue: TurnQueue
  readonly total: BufferedTotal
}

export function createMapReduce(deps: JobDeps, clock: Clock, stats: JobStats): MapReduce {
  const shared: SharedJobState = { deps, clock, queue: new TurnQueue(clock), total: { bytes: 0 } }
  const running = new Set<JobRun>()
  let isStopped = false
  const admit = (job: Job): readonly PhaseCall[] => {
    try {
      const isFull = isStopped || running.size >= mapReduceJobsMax
      if (isFull) throw new JobFailedError({ kind: 'overload' })
      return resolvePhases(deps, job.phases)
    } catch (error) {
      stats.add('pipeline_create_error')
      throw error
    }
  }
  return {
    createTimeSlicer: () => new TimeSlicer(shared.queue),
    start: (job) => {
      const run = new JobRun(shared, job, admit(job), (ended) => {
        if (running.delete(ended)) stats.active.pipeline--
      })
      running.add(run)
      stats.add('pipeline_create')
      stats.active.pipeline++
      return run
    },
    stop: () => {
      isStopped = true
      for (const run of running) run.abort()
    },
  }
}

/** Results waiting for the client, with callbacks for the phase that is blocked on them. */
interface PendingResults {
  readonly results: JobResults
  readonly resume: () => void
  readonly stop: (reason: Error) => void
}

/** A running job. The caller must consume all its results or abort it. */
export class JobRun {
  /** Lets the caller serialise large results within the job's time slices. */
  readonly timeSlicer: TimeSlicer
  readonly memory: MemoryBudget
  /** The number of phases with `keep`. */
  readonly keeps: number
  /** Without phases the inputs are the results. */
  readonly hasPhases: boolean
  readonly #context: JobContext
  readonly #flow: RowStream
  readonly #onEnd: (run: JobRun) => void
  readonly #timer: Timer
  /** The client is consuming the first entry. There are more if a phase reads ahead. */
  readonly #pending: PendingResults[] = []
  #hasBegun = false
  /** undefined while the job runs. */
  #end: { readonly error: Error | undefined } | undefined
  /** Wakes the caller that waits for results. */
  #wake: (() => void) | undefined

  constructor(
    { deps, clock, queue, total }: SharedJobState,
    job: Job,
    calls: readonly PhaseCall[],
    onEnd: (run: JobRun) => void,
  ) {
    this.timeSlicer = new TimeSlicer(queue)
    this.memory = new MemoryBudget(total)
    this.keeps = calls.filter(({ isKept }) => isKept).length
    this.hasPhases = calls.length > 0
    this.#onEnd = onEnd
    const endsAtMs = clock.monotonicMs() + job.timeoutMs
    const { timeSlicer, memory } = this
    const remainingMs = (): number => Math.max(1, Math.ceil(endsAtMs - clock.monotonicMs()))
    this.#context = {
      deps,
      timeSlicer,
      memory,
      remainingMs,
      keep: (results) => this.#keep(results),
    }
    this.#flow = buildPipeline(this.#context, job, calls)
    this.#timer = clock.after(job.timeoutMs, () => {
      this.#finish(new JobFailedError({ kind: 'timeout' }))
    })
  }

  /**
   * The next results, `undefined` at the end.
   * @throws JobFailedError, ErlangError; the job is then over, as after `abort`.
   */
  async next(): Promise<JobResults | undefined> {
    this.#pending.shift()?.resume()
    if (!this.#hasBegun) void this.#run()
    if (this.#end === undefined && this.#pending.length === 0) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
    }
    if (this.#end?.error !== undefined) throw this.#end.error
    return this.#end === undefined ? this.#pending[0]?.results : undefined
  }

  /** Idempotent. */
  abort(): void {
    this.#finish(undefined)
  }

  #keep(results: JobResults): Promise<void> {
    return new Promise((resume, stop) => {
      this.#pending.push({ results, resume, stop })
      if (this.#end === undefined) this.#wake?.()
      else stop(jobEndedError())
    })
  }

  /** Drains the pipeline. The rows are discarded, since `keep` has already sent any that the client requested. */
  async #run(): Promise<void> {
    this.#hasBegun = true
    try {
      for await (const _ of this.#flow) if (this.#end !== undefined) break
      this.#finish(undefined)
    } catch (error) {
      this.#finish(jobError(error))
    }
  }

  #finish(error: Error | undefined): void {
    if (this.#end !== undefined) return
    this.#end = { error }
    this.#timer.cancel()
    this.memory.releaseAll()
    this.#context.deps.javascript?.endJob(this.#context)
    // A phase that is blocked on something else stops when it resumes.
    for (const { stop } of this.#pending) stop(jobEndedError())
    this.#wake?.()
    this.#onEnd(this)
  }
}

function jobEndedError(): Error {
  return new Error('the job is over')
}

/** Key listing uses the job's timeout, and may time out before the job's own timer fires. */
function jobError(error: unknown): Error {
  const isTimeout = error instanceof RiakError && error.text === 'timeout'
  if (isTimeout) return new JobFailedError({ kind: 'timeout' })
  return asError(error)
}

function buildPipeline(context: JobContext, job: Job, calls: readonly PhaseCall[]): RowStream {
  let flow = streamInputs(context, job.inputs)
  for (const [number, phase] of calls.entries()) {
    const next = calls[number + 1]
    const feedsMap = next?.kind === 'map'
    if (phase.kind === 'reduce') {
      flow = runReduce(context, number, phase, flow, feedsMap)
      continue
    }
    flow = runMap(context, { number, phase, feedsMap }, flow)
    const isPrereduced = next?.kind === 'reduce' && wantsPrereduce(phase.arg)
    if (isPrereduced) flow = runPrereduce(context, number, next, flow)
  }
  return calls.length === 0 ? inputsAsResults(context, flow) : flow
}

async function* inputsAsResults(context: JobContext, flow: RowStream): RowStream {
  for await (const rows of flow) {
    await context.keep({ phase: 0, rows })
    yield rows
  }
}
