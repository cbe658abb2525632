/**
 * A running job: each phase is a stream that pulls from the one before.
 *
 *     inputs ◀─pull─ phase 0 ◀─pull─ phase 1 ◀─pull─ client
 *
 * Evaluation is lazy, so a slow client applies backpressure and an aborted job stops immediately. A phase with `keep`
 * also sends its results to the client, and waits until the client requests more.
 *
 * Source: basho/riak_pipe (fittings and their queues); basho/riak_kv src/riak_kv_mrc_sink.erl.
 */

import type { Cluster } from '../quorum/request.ts'
import type { BucketId, ListOptions, NodeIndexQuery, NodeIndexResult } from '../objects/requests.ts'
import type { JavascriptEngine } from '../javascript/javascript-engine.ts'
import type { VnodeTransport } from '../vnode/vnode-transport.ts'
import type { Rows } from './rows.ts'
import type { CompilePattern } from './key-filters.ts'
import { JobFailedError } from './job-errors.ts'
import type { Location } from '../../common/cluster/location.ts'
import type { JsonValue } from '../../common/encoding/json.ts'
import type { Clock } from '../../common/ports.ts'

export interface JobResults {
  readonly phase: number
  readonly rows: Rows
}

export type RowStream = AsyncGenerator<Rows, void>

/** The parts of the node that a job uses. */
export interface JobDeps {
  readonly cluster: Cluster
  readonly transport: Pick<VnodeTransport, 'getMany'>
  readonly modules: RegisteredModules
  /** Undefined if JavaScript is disabled. */
  readonly javascript: JavascriptEngine | undefined
  readonly pattern: CompilePattern
  listKeys(bucket: BucketId, options: ListOptions): AsyncIterable<readonly Uint8Array[]>
  index(
    query: NodeIndexQuery,
  ): AsyncGenerator<readonly NodeIndexResult[], Uint8Array | undefined, undefined>
}

/** Shared by the phases of one job. */
export interface JobContext {
  readonly deps: JobDeps
  readonly timeSlicer: TimeSlicer
  readonly memory: MemoryBudget
  /** Milliseconds until the job's timeout. */
  remainingMs(): number
  /** Sends results to the client. Resolves when it requests more, and rejects if the job has ended. */
  keep(results: JobResults): Promise<void>
}

/*
 * Memory accounting for buffered results. A job that exceeds the per-job or node-wide limit fails; results are never
 * dropped.
 */

/** Per-job limit on results buffered for the client or between phases. */
const jobBufferBytesMax = 67_108_864
/** The corresponding limit across all jobs. */
const totalBufferBytesMax = 268_435_456

export interface BufferedTotal {
  bytes: number
}

/** Tracks one job's buffered bytes. */
export class MemoryBudget {
  readonly #total: BufferedTotal
  #bytes = 0

  constructor(total: BufferedTotal) {
    this.#total = total
  }

  /** @throws JobFailedError `overload` */
  reserve(bytes: number): void {
    const exceedsLimit =
      this.#bytes + bytes > jobBufferBytesMax || this.#total.bytes + bytes > totalBufferBytesMax
    if (exceedsLimit) throw new JobFailedError({ kind: 'overload' })
    this.#bytes += bytes
    this.#total.bytes += bytes
  }

  release(bytes: number): void {
    const released = Math.min(bytes, this.#bytes)
    this.#bytes -= released
    this.#total.bytes -= released
  }

  /** Called when the job ends. */
  releaseAll(): void {
    this.release(this.#bytes)
  }
}

/*
 * Functions that a phase names by module and function, like functions of Erlang modules in a real Riak.
 *
 * Riak's own (`riak_kv_mapreduce`) are built in; others are registered when the node is opened. They are pure,
 * take and return JSON, and never see an Erlang term.
 *
 * Source: basho/riak_kv src/riak_kv_mapreduce.erl (arities 3 and 2).
 */

/** One sibling of a stored object. A tombstone has an empty value. */
export interface MapValue {
  readonly value: Uint8Array
  readonly isTombstone: boolean
}

/** The argument of a map function: an object, or a key that was not found. */
export interface MapInput extends Location {
  /** The object's siblings, or undefined if it was not found. */
  readonly values: readonly MapValue[] | undefined
  readonly keyData: JsonValue | undefined
}

/**
 * An exception fails the job with a Riak-style error.
 * @param arg - the phase's argument, if any.
 */
export type MapFunction = (input: MapInput, arg: JsonValue | undefined) => readonly JsonValue[]

/** Must support re-reduce: it is called again with its own output and further inputs, in any order. */
export type ReduceFunction = (
  values: readonly JsonValue[],
  arg: JsonValue | undefined,
) => readonly JsonValue[]

export interface RegisteredModule {
  readonly map: Readonly<Record<string, MapFunction>>
  readonly reduce: Readonly<Record<string, ReduceFunction>>
}

export type RegisteredModules = ReadonlyMap<string, RegisteredModule>

/*
 * Cooperative scheduling of jobs on the main thread, in place of Erlang's preemptive scheduler.
 *
 *     turn of the event loop:  requests … │ one job, `mapReduceSliceMs` at most │ requests … │ next job
 *
 * A turn is one time slice. A job rejoins the back of the queue when its slice expires, and after waiting for the disk,
 * a timer or another thread. Only one job runs per event loop iteration.
 */

/** The length of a time slice. */
const mapReduceSliceMs = 5

export const stepsPerClockCheck = 1_000

/** Grants one time slice per event loop iteration, in FIFO order. */
export class TurnQueue {
  readonly clock: Clock
  readonly #waiting: (() => void)[] = []

  constructor(clock: Clock) {
    this.clock = clock
  }

  turn(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve)
      if (this.#waiting.length === 1) this.#scheduleNext()
    })
  }

  #scheduleNext(): void {
    this.clock.afterTurn(() => {
      this.#waiting.shift()?.()
      if (this.#waiting.length > 0) this.#scheduleNext()
    })
  }
}

/** Divides one job's work into time slices. */
export class TimeSlicer {
  readonly #queue: TurnQueue
  #endsAtMs = 0

  constructor(queue: TurnQueue) {
    this.#queue = queue
  }

  /** Whether the current slice has expired. If so, call `await next()`. */
  isExpired(): boolean {
    return this.#queue.clock.monotonicMs() >= this.#endsAtMs
  }

  /** Runs work that yields wherever it may pause. */
  async run<T>(work: Generator<void, T>): Promise<T> {
    for (let step = work.next(); ; step = work.next()) {
      if (step.done === true) return step.value
      if (this.isExpired()) await this.next()
    }
  }

  /** Runs a short step for each element, yielding whenever the slice expires. */
  async each<T>(list: readonly T[], step: (element: T) => void): Promise<void> {
    for (const [index, element] of list.entries()) {
      if (index > 0 && index % stepsPerClockCheck === 0 && this.isExpired()) await this.next()
      step(element)
    }
  }

  /** Waits for the next time slice. Call this after any other wait, too. */
  async next(): Promise<void> {
    await this.#queue.turn()
    this.#endsAtMs = this.#queue.clock.monotonicMs() + mapReduceSliceMs
  }
}
