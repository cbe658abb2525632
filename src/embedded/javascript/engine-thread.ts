/**
 * The main thread's handle on a JavaScript worker thread.
 *
 *     run ──call──▶ thread      stop(): sets one word of shared memory, which the engine reads as it runs;
 *     ◀──lines───────┘          if it does not stop within `javascriptGraceMs`, the thread is terminated
 *
 * All timers run on this side. Invariants: one call runs at a time; `run` resolves exactly once and never rejects;
 * after a `lost` result or one with `isReusable: false`, the thread must not be used again (`isTerminated`).
 *
 * Source: basho/erlang_js src/js_driver.erl (`call_driver`: the caller measures the time).
 */

import { extname } from 'node:path'
import { assert } from '../../common/errors.ts'
import type { Clock, Thread, Threads, Timer } from '../../common/ports.ts'
import type { SandboxResult, SandboxCall } from './sandbox-pool.ts'

/** Node.js heap limit of a worker, which holds a call's arguments and results. */
const javascriptThreadHeapMiB = 256
/** The stack size of a worker thread; QuickJS's own limit is smaller. */
const javascriptThreadStackMiB = 32
/** Grace period for an interrupted engine before its thread is terminated. */
export const javascriptGraceMs = 250
/** Thread startup timeout. */
export const javascriptStartMsMax = 20_000

/** The outcome of a call. `lost` means that the thread exited. */
export type ThreadResult =
  | { readonly kind: 'lines'; readonly output: SandboxResult }
  | { readonly kind: 'lost'; readonly reason: string }

/** The worker script has this file's extension: `.js` when compiled, `.ts` in the source tree. */
const workerUrl = new URL(`./javascript-worker${extname(import.meta.url)}`, import.meta.url)

const stoppedBeforeStart: SandboxResult = {
  lines: '',
  end: 'stopped',
  reason: '',
  isReusable: true,
}

export class EngineThread {
  readonly #clock: Clock
  readonly #thread: Thread
  /** Set to 1 to interrupt the call. This is the only shared memory. */
  readonly #stop: Int32Array
  /** The startup timeout or, after `stop`, the grace period. */
  #killTimer: Timer | undefined
  #isReady = false
  #isTerminated = false
  #settle: ((result: ThreadResult) => void) | undefined
  /** Sends the pending call once the thread is ready. */
  #begin: (() => void) | undefined

  constructor({ clock, threads }: { readonly clock: Clock; readonly threads: Threads }) {
    const shared = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)
    this.#clock = clock
    this.#stop = new Int32Array(shared)
    this.#thread = threads.start(workerUrl, {
      stackMiB: javascriptThreadStackMiB,
      heapMiB: javascriptThreadHeapMiB,
      data: shared,
    })
    this.#thread.onMessage((message) => this.#receive(message as SandboxResult | 'ready'))
    this.#thread.onEnd((reason) => {
      this.#isTerminated = true
      this.#finish({ kind: 'lost', reason })
    })
    this.#terminateAfter(javascriptStartMsMax, 'the engine did not start')
  }

  get isTerminated(): boolean {
    return this.#isTerminated
  }

  /** @param onStart - called when the call is sent to the engine, which is when its time limit starts. */
  run(call: SandboxCall, onStart: () => void): Promise<ThreadResult> {
    assert(this.#settle === undefined, 'an engine runs one call at a time')
    assert(!this.#isTerminated, 'a terminated thread cannot run a call')
    return new Promise((settle) => {
      this.#settle = settle
      this.#begin = () => {
        Atomics.store(this.#stop, 0, 0)
        this.#thread.post(call)
        onStart()
      }
      if (this.#isReady) this.#beginNow()
    })
  }

  /** Interrupts the current call, if any. */
  stop(): void {
    if (this.#begin) {
      this.#begin = undefined
      this.#finish({ kind: 'lines', output: stoppedBeforeStart })
    } else if (this.#settle && !this.#killTimer) {
      Atomics.store(this.#stop, 0, 1)
      this.#terminateAfter(javascriptGraceMs, 'the engine did not stop')
    }
  }

  /** Idempotent. */
  async end(reason: string): Promise<void> {
    this.#isTerminated = true
    this.#finish({ kind: 'lost', reason })
    await this.#thread.terminate()
  }

  #receive(message: SandboxResult | 'ready'): void {
    // A terminated thread may still deliver a message.
    if (this.#isTerminated) return
    this.#killTimer?.cancel()
    this.#killTimer = undefined
    if (message === 'ready') {
      this.#isReady = true
      this.#beginNow()
      return
    }
    if (!message.isReusable) {
      this.#isTerminated = true
      void this.#thread.terminate()
    }
    this.#finish({ kind: 'lines', output: message })
  }

  #beginNow(): void {
    const begin = this.#begin
    this.#begin = undefined
    begin?.()
  }

  #finish(result: ThreadResult): void {
    const settle = this.#settle
    this.#settle = undefined
    this.#begin = undefined
    // The startup timeout belongs to the thread, so it outlives the call.
    if (this.#isReady || this.#isTerminated) {
      this.#killTimer?.cancel()
      this.#killTimer = undefined
    }
    settle?.(result)
  }

  #terminateAfter(ms: number, reason: string): void {
    this.#killTimer = this.#clock.after(ms, () => {
      void this.end(reason)
    })
  }
}
