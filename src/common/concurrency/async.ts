/** Concurrency and retry helpers. All timing goes through the `Clock` port. */

import { OperationError, StoreError, type StoreErrorCode } from '../errors.ts'
import { limits } from '../limits.ts'
import type { Clock, Random } from '../ports.ts'

/** Maps items with bounded concurrency, preserving their order. Rejects with the first error. */
export async function mapConcurrent<T, R>(
  items: readonly T[],
  concurrencyMax: number,
  work: (item: T) => Promise<R>,
): Promise<R[]> {
  const results: R[] = []
  let next = 0
  const worker = async (): Promise<void> => {
    while (next < items.length) {
      const index = next++
      results[index] = await work(items[index] as T)
    }
  }
  await Promise.all(Array.from({ length: Math.min(concurrencyMax, items.length) }, worker))
  return results
}

/** Splits items into consecutive batches of at most `countMax`. */
export function toBatches<T>(items: readonly T[], countMax: number): readonly (readonly T[])[] {
  const batches: (readonly T[])[] = []
  for (let index = 0; index < items.length; index += countMax)
    batches.push(items.slice(index, index + countMax))
  return batches
}

/**
 * Streams the results of `read` in order, prefetching up to `depth` of them. A failed read throws when the consumer
 * reaches it.
 */
export async function* prefetch<T, R>(
  items: Iterable<T> | AsyncIterable<T>,
  depth: number,
  read: (item: T) => Promise<R>,
): AsyncGenerator<R> {
  const waiting: Promise<R>[] = []
  for await (const item of items) {
    const reading = read(item)
    // Avoid an unhandled rejection if the consumer stops early.
    reading.catch(() => undefined)
    waiting.push(reading)
    if (waiting.length >= depth) yield (await waiting.shift()) as R
  }
  for (const reading of waiting) yield await reading
}

/** Runs tasks of the same key one after another, so that reading, merging and writing are one step. */
export class KeyedQueue {
  readonly #tails = new Map<string, Promise<void>>()
  readonly #prepare: (() => Promise<unknown> | undefined) | undefined

  /** @param prepare - called before each task, which waits for the promise that it may return. */
  constructor(prepare?: () => Promise<unknown> | undefined) {
    this.#prepare = prepare
  }

  /** Runs `task` after all earlier tasks of this key have ended, successfully or not. */
  async run<T>(key: string, task: () => Promise<T>): Promise<T> {
    const before = this.#tails.get(key)
    const { promise: tail, resolve: release }: PromiseWithResolvers<void> = Promise.withResolvers()
    this.#tails.set(key, tail)
    if (before !== undefined) await before
    try {
      const preparing = this.#prepare?.()
      if (preparing !== undefined) await preparing
      return await task()
    } finally {
      if (this.#tails.get(key) === tail) this.#tails.delete(key)
      release()
    }
  }

  /** Resolves when nothing runs or waits. */
  async idle(): Promise<void> {
    while (this.#tails.size > 0) await Promise.all(this.#tails.values())
  }
}

/** A stream with one element of lookahead. */
export interface Peekable<T> {
  /** @returns undefined at the end. */
  peek(): Promise<T | undefined>
  take(): void
  /** Closes the underlying stream. */
  end(): Promise<void>
}

export function peekable<T>(stream: AsyncGenerator<T>): Peekable<T> {
  let next: Promise<T | undefined> | undefined
  const pull = async (): Promise<T | undefined> => {
    const next = await stream.next()
    return next.done === true ? undefined : next.value
  }
  return {
    peek: () => (next ??= pull()),
    take: () => {
      next = undefined
    },
    end: async () => {
      await stream.return(undefined)
    },
  }
}

/**
 * A FIFO semaphore that runs at most `count` tasks concurrently.
 *
 * @param waitingMax - the queue limit. Further tasks are rejected with BLOG_OVERLOADED and `overloadMessage`.
 */
export function limitConcurrency(
  count: number,
  waitingMax: number = Infinity,
  overloadMessage: string = '',
): <T>(work: () => Promise<T>) => Promise<T> {
  const waiting: (() => void)[] = []
  let running = 0
  return async (work) => {
    // defence: concurrency-limit
    if (running >= count) {
      // defence: queue-limit
      if (waiting.length >= waitingMax) throw new OperationError('BLOG_OVERLOADED', overloadMessage)
      // A finishing task passes its slot on, so `running` does not change.
      await new Promise<void>((resolve) => waiting.push(resolve))
    } else running += 1
    try {
      return await work()
    } finally {
      const next = waiting.shift()
      // defence: slot-release
      if (next) next()
      else running -= 1
    }
  }
}

/** Lets waiting I/O and timers run, between the steps of a long computation. */
export function nextTurn(clock: Pick<Clock, 'afterTurn'>): Promise<void> {
  return new Promise((resolve) => clock.afterTurn(resolve))
}

export function sleep(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => {
    clock.after(ms, resolve)
  })
}

/** A random 75–100% of `ms`, so that servers started together do not run in lockstep. */
export function jittered(random: Random, ms: number): number {
  return ms * (0.75 + (random.uint32() / 2 ** 32) * 0.25)
}

export type WaitResult<T> =
  | { readonly kind: 'done'; readonly value: T }
  | { readonly kind: 'trailing' }

/**
 * Waits up to `budgetMs` for a promise, without cancelling the work.
 *
 * @param onError - called if the work fails, even after the timeout.
 * @returns `trailing` if the work timed out or failed.
 */
export function waitAtMost<T>(
  clock: Clock,
  budgetMs: number,
  work: Promise<T>,
  onError: (error: unknown) => void,
): Promise<WaitResult<T>> {
  return new Promise((resolve) => {
    const timer = clock.after(budgetMs, () => resolve({ kind: 'trailing' }))
    work.then(
      (value) => {
        timer.cancel()
        resolve({ kind: 'done', value })
      },
      (error: unknown) => {
        timer.cancel()
        onError(error)
        resolve({ kind: 'trailing' })
      },
    )
  })
}

/** Raises an unexpected error as an uncaught exception when no caller is left to handle it. */
export function throwLater(error: unknown): void {
  queueMicrotask(() => {
    throw error
  })
}

/** The backoff delays of `retryWhileBusy`, long enough in total for a node to restart. */
const retryDelaysMs = [250, 1_000, 4_000]

const transientErrors: ReadonlySet<StoreErrorCode> = new Set([
  'BLOG_QUORUM_UNMET',
  'BLOG_TIMEOUT',
  'BLOG_UNAVAILABLE',
  'BLOG_OVERLOADED',
  'BLOG_UNSETTLED',
])

/**
 * Retries transient store errors with backoff. Intended for long operations such as imports.
 *
 * @param operation - must be idempotent.
 * @param isCancelled - if it returns true, the next failure is final.
 * @throws the error of the last attempt.
 */
export async function retryWhileBusy<T>(
  clock: Clock,
  operation: () => Promise<T>,
  isCancelled: () => boolean = () => false,
): Promise<T> {
  for (const waitMs of retryDelaysMs) {
    try {
      return await operation()
    } catch (error) {
      if (!(error instanceof StoreError) || !transientErrors.has(error.code) || isCancelled())
        throw error
    }
    await sleep(clock, waitMs)
  }
  try {
    return await operation()
  } catch (error) {
    if (!(error instanceof StoreError) || error.code !== 'BLOG_UNSETTLED' || isCancelled())
      throw error
  }
  // One slow request makes "not found" unreliable for longer than the delays above.
  await sleep(clock, limits.suspectAfterTimeoutMs)
  return operation()
}

/**
 * Cancels pending waits.
 *
 * `Promise.race` with a long-lived promise would retain every result until that promise settles, so reading a million
 * posts in sequence would keep them all in memory.
 */
export class Interruption {
  readonly #waits = new Set<() => void>()
  #isInterrupted = false

  get isInterrupted(): boolean {
    return this.#isInterrupted
  }

  /** Settles like `work`, or resolves with undefined when interrupted. */
  race<T>(work: Promise<T>): Promise<T | undefined> {
    return new Promise((resolve, reject) => {
      const interrupt = (): void => resolve(undefined)
      if (this.#isInterrupted) interrupt()
      else this.#waits.add(interrupt)
      work.then(resolve, reject).finally(() => this.#waits.delete(interrupt))
    })
  }

  /** Interrupts all current and future waits. */
  end(): void {
    this.#isInterrupted = true
    for (const interrupt of this.#waits) interrupt()
    this.#waits.clear()
  }
}

/** A minimal event emitter. Listeners are called in registration order. */
export class Listeners<Args extends readonly unknown[] = []> {
  readonly #listeners = new Set<(...args: Args) => void>()

  /** @returns a function that removes the listener. */
  readonly add = (listener: (...args: Args) => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  readonly emit = (...args: Args): void => {
    for (const listener of this.#listeners) listener(...args)
  }
}
