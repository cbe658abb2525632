/**
 * The thread pool and scheduler for JavaScript phases.
 *
 * New calls enter the `fresh` queue. A call that runs longer than `javascriptQuickMs` is slow. If a fresh call is
 * waiting and all threads run slow calls, one is preempted and moved to the `slow` queue.
 *
 * Functions are pure, so a preempted call can be restarted. Ten infinite loops each occupy a thread for a quarter of a
 * second, then share all threads but one at a lower priority. Threads start on demand, exit when idle and do not keep
 * the process alive.
 *
 * Invariants: a call settles exactly once, by its job's deadline or after running for `javascriptCallMsMax`. While
 * fresh calls wait, at most N − 1 threads run slow calls; while slow calls wait, at least one does. See also
 * `sandbox-pool.ts` and `engine-thread.ts`.
 *
 * Source: basho/riak_kv src/riak_kv_js_manager.erl (a pool of virtual machines);
 * basho/erlang_js src/js_driver.erl (5 s a call).
 */

import type { Clock, Log, Threads, Timer } from '../../common/ports.ts'
import { EngineThread, type ThreadResult } from './engine-thread.ts'
import {
  type JavascriptCall,
  type JavascriptEngine,
  type JavascriptError,
  type JavascriptResult,
  toSpiderMonkeyMessage,
  javascriptError,
  parseSandboxOutput,
  type SandboxOutput,
} from './javascript-engine.ts'

/** Number of engines, each in its own thread. */
const javascriptWorkers = 2
/** Time limit for one call. */
export const javascriptCallMsMax = 5_000
/** A call that runs longer than this may be preempted and restarted later. */
export const javascriptQuickMs = 250
/** Idle threads are terminated after this time. */
export const javascriptIdleMs = 30_000
/** Maximum queue length. Further calls fail with `overload`. */
export const javascriptCallsMax = 1_024

export interface EngineDeps {
  readonly clock: Clock
  readonly log: Log
  readonly threads: Threads
}

export interface EngineOptions {
  readonly workers?: number
  readonly callMsMax?: number
  readonly quickMs?: number
}

interface Task {
  readonly call: JavascriptCall
  /** Undefined once the call has settled. */
  settle: ((results: readonly JavascriptResult[]) => void) | undefined
  deadline: Timer | undefined
  /** Whether the call has run for longer than `javascriptQuickMs`. */
  isSlow: boolean
}

/** A thread and the call that it runs. */
interface WorkerSlot {
  readonly thread: EngineThread
  task: Task | undefined
  /** The job this thread last ran, whose sandbox it can reuse. */
  job: object | undefined
  timers: readonly Timer[]
  /** Why the call was interrupted: `preempted` requeues it as slow, `timeout` fails it. */
  stopped: 'preempted' | 'timeout' | undefined
}

const closedError = javascriptError('unavailable', 'the JavaScript engine is closed')
const jobEndedError = javascriptError('unavailable', 'the job is over')
const timeoutError = javascriptError('timeout', 'timeout')

export function openJavascriptEngine(
  deps: EngineDeps,
  options: EngineOptions = {},
): JavascriptEngine {
  return new ThreadPool(deps, options)
}

class ThreadPool implements JavascriptEngine {
  readonly #deps: EngineDeps
  readonly #workers: number
  readonly #options: EngineOptions
  readonly #fresh: Task[] = []
  readonly #slow: Task[] = []
  /** In the order in which their calls began. */
  #busy: WorkerSlot[] = []
  #free: WorkerSlot[] = []
  /** The IDs by which worker threads identify jobs. */
  readonly #names = new WeakMap<object, string>()
  #jobCount = 0
  #idle: Timer | undefined
  #isClosed = false

  constructor(deps: EngineDeps, options: EngineOptions) {
    this.#deps = deps
    this.#workers = options.workers ?? javascriptWorkers
    this.#options = options
  }

  call(call: JavascriptCall): Promise<readonly JavascriptResult[]> {
    if (this.#isClosed) return Promise.resolve([closedError])
    if (this.#fresh.length + this.#slow.length >= javascriptCallsMax) {
      return Promise.resolve([javascriptError('overload', 'too many queued calls')])
    }
    return new Promise((settle) => {
      const task: Task = { call, settle, deadline: undefined, isSlow: false }
      task.deadline = this.#deps.clock.after(Math.max(0, call.timeoutMs), () => {
        this.#end(task, timeoutError)
      })
      this.#fresh.push(task)
      this.#dispatch()
    })
  }

  endJob(job: object): void {
    const running = this.#busy.flatMap(({ task }) => task ?? [])
    for (const task of [...this.#fresh, ...this.#slow, ...running]) {
      if (task.call.job === job) this.#end(task, jobEndedError)
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#idle?.cancel()
    for (const task of [...this.#fresh.splice(0), ...this.#slow.splice(0)]) {
      finish(task, [closedError])
    }
    const threads = [...this.#busy, ...this.#free].map((slot) => slot.thread)
    await Promise.all(threads.map((thread) => thread.end(closedError.message)))
  }

  /** Gives each free thread its next call, and starts or frees threads for the rest. */
  #dispatch(): void {
    if (this.#isClosed) return
    this.#idle?.cancel()
    while (this.#busy.length < this.#workers) {
      const task = this.#next()
      if (!task) break
      void this.#run(this.#takeFreeSlot(task.call.job) ?? this.#createSlot(), task)
    }
    this.#preemptSlowCall()
    if (this.#busy.length > 0) return
    this.#idle = this.#deps.clock.after(javascriptIdleMs, () => {
      for (const slot of this.#free.splice(0)) void slot.thread.end('idle')
    })
  }

  #next(): Task | undefined {
    const isSlowRunning = this.#busy.some((slot) => slot.task?.isSlow)
    const isSlowDue = this.#workers > 1 && !isSlowRunning
    const first = isSlowDue ? this.#slow.shift() : undefined
    return first ?? this.#fresh.shift() ?? this.#slow.shift()
  }

  /** If fresh calls are waiting and only slow calls are running, preempts the most recently started one. */
  #preemptSlowCall(): void {
    if (this.#fresh.length === 0 || this.#busy.length < this.#workers) return
    const willFreeSlot = this.#busy.some((slot) => !slot.task?.isSlow || slot.stopped)
    const latest = this.#busy.at(-1)
    if (willFreeSlot || !latest) return
    latest.stopped = 'preempted'
    latest.thread.stop()
  }

  #takeFreeSlot(job: object | undefined): WorkerSlot | undefined {
    // A thread may have ended while it was idle.
    this.#free = this.#free.filter((slot) => !slot.thread.isTerminated)
    const slot = this.#free.find((candidate) => candidate.job === job) ?? this.#free.at(-1)
    this.#free = this.#free.filter((candidate) => candidate !== slot)
    return slot
  }

  #createSlot(): WorkerSlot {
    const thread = new EngineThread(this.#deps)
    return { thread, task: undefined, job: undefined, timers: [], stopped: undefined }
  }

  #jobName(job: object | undefined): string | undefined {
    if (!job) return undefined
    return this.#names.getOrInsertComputed(job, () => `job ${++this.#jobCount}`)
  }

  async #run(slot: WorkerSlot, task: Task): Promise<void> {
    const { clock } = this.#deps
    const { quickMs = javascriptQuickMs, callMsMax = javascriptCallMsMax } = this.#options
    slot.task = task
    slot.stopped = undefined
    this.#busy.push(slot)
    const { fn, argumentLists, job } = task.call
    slot.job = job
    const call = { fn, argumentLists, job: this.#jobName(job) }
    const result = await slot.thread.run(call, () => {
      const quick = clock.after(quickMs, () => {
        task.isSlow = true
        this.#preemptSlowCall()
      })
      const limit = clock.after(callMsMax, () => this.#stop(slot))
      slot.timers = [quick, limit]
    })
    for (const timer of slot.timers) timer.cancel()
    slot.timers = []
    slot.task = undefined
    this.#busy = this.#busy.filter((candidate) => candidate !== slot)
    if (!slot.thread.isTerminated) this.#free.push(slot)
    this.#handleResult(task, result, slot.stopped)
    this.#dispatch()
  }

  #handleResult(task: Task, result: ThreadResult, stopped: WorkerSlot['stopped']): void {
    const hasEnded = result.kind === 'lines' && result.output.end !== 'stopped'
    if (task.settle && !hasEnded && stopped === 'preempted' && !this.#isClosed) {
      this.#slow.push(task)
      return
    }
    const output = parseThreadResult(task.call, result, stopped)
    for (const line of output.logged)
      this.#deps.log.write('info', 'log message from a JavaScript phase', {
        file: line.file,
        words: line.message,
      })
    if (result.kind === 'lost' && !this.#isClosed) {
      this.#deps.log.write('warn', 'JavaScript worker terminated', { reason: result.reason })
    }
    finish(task, output.results)
  }

  /** Fails a queued or running call. */
  #end(task: Task, error: JavascriptError): void {
    for (const queue of [this.#fresh, this.#slow]) {
      const index = queue.indexOf(task)
      if (index >= 0) queue.splice(index, 1)
    }
    finish(task, [error])
    const slot = this.#busy.find((candidate) => candidate.task === task)
    if (slot) this.#stop(slot)
  }

  #stop(slot: WorkerSlot): void {
    slot.stopped = 'timeout'
    slot.thread.stop()
  }
}

function finish(task: Task, results: readonly JavascriptResult[]): void {
  task.deadline?.cancel()
  task.settle?.(results)
  task.settle = undefined
}

/** Returns the results produced so far, followed by the error if the call failed. */
function parseThreadResult(
  { fn, argumentLists }: JavascriptCall,
  result: ThreadResult,
  stopped: WorkerSlot['stopped'],
): SandboxOutput {
  if (result.kind === 'lost') {
    const error = stopped ? timeoutError : javascriptError('unavailable', result.reason)
    return { results: [error], logged: [] }
  }
  const { lines, end, reason } = result.output
  const output = parseSandboxOutput(lines, fn.kind === 'source' ? fn.source : '')
  const isComplete =
    output.results.length === argumentLists.length || output.results.at(-1)?.kind === 'error'
  if (end === 'done' && isComplete) return output
  const error =
    end === 'stopped' ? timeoutError : javascriptError('exception', toSpiderMonkeyMessage(reason))
  return { ...output, results: [...output.results, error] }
}
