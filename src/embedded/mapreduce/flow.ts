/**
 * A running job: each phase is a stream that pulls from the one before.
 *
 *     inputs ◀─pull─ phase 0 ◀─pull─ phase 1 ◀─pull─ client
 *
 * Nothing is computed before it is asked for: a slow client slows the job, and an aborted job stops at once.
 * A kept phase also hands its results to the client, and waits until it asks for more.
 *
 * Source: basho/riak_pipe (fittings and their queues); basho/riak_kv src/riak_kv_mrc_sink.erl.
 */

import type { Cluster } from '../quorum/request.ts'
import type { BucketId, ListOptions, NodeIndexQuery, NodeIndexResult } from '../objects/requests.ts'
import type { JavascriptEngine } from '../javascript/javascript-engine.ts'
import type { VnodeTransport } from '../vnode/vnode-transport.ts'
import type { Rows } from './rows.ts'
import type { MakePattern } from './key-filters.ts'
import { JobFailedError } from './job-errors.ts'
import type { Location } from '../../kernel/location.ts'
import type { JsonValue } from '../../kernel/json.ts'
import type { Clock } from '../../kernel/ports.ts'

export interface JobResults {
  readonly phase: number
  readonly rows: Rows
}

export type Flow = AsyncGenerator<Rows, void>

/** The parts of the node that a job uses. */
export interface JobWorld {
  readonly cluster: Cluster
  readonly transport: Pick<VnodeTransport, 'getMany'>
  readonly modules: RegisteredModules
  /** Absent: JavaScript is off. */
  readonly javascript: JavascriptEngine | undefined
  readonly pattern: MakePattern
  listKeys(of: BucketId, options: ListOptions): AsyncIterable<readonly Uint8Array[]>
  index(
    query: NodeIndexQuery,
  ): AsyncGenerator<readonly NodeIndexResult[], Uint8Array | undefined, undefined>
}

/** Shared by the phases of one job. */
export interface JobContext {
  readonly world: JobWorld
  readonly turns: Turns
  readonly held: HeldBytes
  /** Milliseconds until the job's timeout. */
  leftMs(): number
  /** Hands results to the client. Resolves when it asks for more; rejects when the job is over. */
  keep(results: JobResults): Promise<void>
}

/*
 * Counts and limits the memory of results that wait for the next phase or for the client.
 *
 * Pure. Invariant: a job that exceeds its own limit, or that of all jobs, fails; no result is dropped.
 */

/** Results of a job that its client has not read yet, and values between two phases. */
const mapReduceHeldBytesMax = 67_108_864
/** The same for all jobs together. */
const mapReduceHeldBytesTotal = 268_435_456

export interface HeldTotal {
  bytes: number
}

/** The bytes of one job. */
export class HeldBytes {
  readonly #total: HeldTotal
  #bytes = 0

  constructor(total: HeldTotal) {
    this.#total = total
  }

  /** @throws JobFailedError `overload` */
  take(bytes: number): void {
    const isTooMuch =
      this.#bytes + bytes > mapReduceHeldBytesMax ||
      this.#total.bytes + bytes > mapReduceHeldBytesTotal
    if (isTooMuch) throw new JobFailedError({ kind: 'overload' })
    this.#bytes += bytes
    this.#total.bytes += bytes
  }

  give(bytes: number): void {
    const given = Math.min(bytes, this.#bytes)
    this.#bytes -= given
    this.#total.bytes -= given
  }

  /** Frees everything: the job is over. */
  giveAll(): void {
    this.give(this.#bytes)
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

/** One value of a stored object; a tombstone's is empty. */
export interface MapValue {
  readonly value: Uint8Array
  readonly isTombstone: boolean
}

/** The argument of a map function: an object, or a key that was not found. */
export interface MapInput extends Location {
  /** Siblings, at least one; undefined: not found. */
  readonly values: readonly MapValue[] | undefined
  readonly keyData: JsonValue | undefined
}

/** @param arg - the phase's argument, if any. May throw: the job then fails in Riak's form. */
export type MapFunction = (input: MapInput, arg: JsonValue | undefined) => readonly JsonValue[]

/** Called again with its own output and further inputs, in any order. */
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
 * Divides the thread's time between requests and jobs.
 *
 *     turn of the event loop:  requests … │ one job, `mapReduceSliceMs` at most │ requests … │ next job
 *
 * When a job's turn is over it waits for the next one, behind the other jobs. It also asks for a turn after every
 * wait for the disk, a timer or another thread.
 *
 * Invariant: one job runs in each turn, whatever the number of jobs.
 *
 * Erlang's scheduler interrupts a process after some reductions; here a job has to pause by itself.
 */

/** After so much work on the main thread, other requests get a turn. */
const mapReduceSliceMs = 5

/** After so many short steps the time is checked. */
export const stepsBetweenLooks = 1_000

/** Gives one turn in each round of the event loop, in the order of requests. */
export class TurnQueue {
  readonly clock: Clock
  readonly #waiting: (() => void)[] = []

  constructor(clock: Clock) {
    this.clock = clock
  }

  turn(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve)
      if (this.#waiting.length === 1) this.#handOutSoon()
    })
  }

  #handOutSoon(): void {
    this.clock.afterTurn(() => {
      this.#waiting.shift()?.()
      if (this.#waiting.length > 0) this.#handOutSoon()
    })
  }
}

/** The turns of one job. */
export class Turns {
  readonly #queue: TurnQueue
  #endsAtMs = 0

  constructor(queue: TurnQueue) {
    this.#queue = queue
  }

  /** The turn has used up its time: call `await next()`. */
  isOver(): boolean {
    return this.#queue.clock.monotonicMs() >= this.#endsAtMs
  }

  /** Runs work that yields wherever it may pause. */
  async run<T>(work: Generator<void, T>): Promise<T> {
    for (let step = work.next(); ; step = work.next()) {
      if (step.done === true) return step.value
      if (this.isOver()) await this.next()
    }
  }

  /** For a long list of short steps. */
  async each<T>(list: readonly T[], step: (element: T) => void): Promise<void> {
    for (const [at, element] of list.entries()) {
      if (at > 0 && at % stepsBetweenLooks === 0 && this.isOver()) await this.next()
      step(element)
    }
  }

  /** Waits for the next turn; call it after any other wait, too. */
  async next(): Promise<void> {
    await this.#queue.turn()
    this.#endsAtMs = this.#queue.clock.monotonicMs() + mapReduceSliceMs
  }
}
