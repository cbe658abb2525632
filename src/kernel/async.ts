/** Concurrency, scheduling and retry helpers. All timing goes through the `Clock` port. */

import { OperationError, StoreError, type StoreErrorCode } from './errors.ts'
import type { Clock, Random, Timer } from './ports.ts'

/** Maps items with bounded concurrency, preserving their order. Rejects with the first error. */
export async function eachBounded<T, R>(
  items: readonly T[],
  concurrencyMax: number,
  work: (item: T) => Promise<R>,
): Promise<R[]> {
  const results: R[] = []
  let next = 0
  const worker = async (): Promise<void> => {
    while (next < items.length) {
      const at = next++
      results[at] = await work(items[at] as T)
    }
  }
  await Promise.all(Array.from({ length: Math.min(concurrencyMax, items.length) }, worker))
  return results
}

/** Splits items into consecutive batches of at most `countMax`. */
export function batchesOf<T>(items: readonly T[], countMax: number): readonly (readonly T[])[] {
  const batches: (readonly T[])[] = []
  for (let at = 0; at < items.length; at += countMax) batches.push(items.slice(at, at + countMax))
  return batches
}

/**
 * Streams the results of `read` in order, prefetching up to `depth` of them. A failed read throws when the consumer
 * reaches it.
 */
export async function* ahead<T, R>(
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

  /** Runs `task` after all earlier tasks of this key have ended, successfully or not. */
  async run<T>(key: string, task: () => Promise<T>): Promise<T> {
    const before = this.#tails.get(key)
    let release = (): void => undefined
    const mine = new Promise<void>((resolve) => {
      release = resolve
    })
    this.#tails.set(key, mine)
    if (before !== undefined) await before
    try {
      return await task()
    } finally {
      if (this.#tails.get(key) === mine) this.#tails.delete(key)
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
export function atATime(
  count: number,
  waitingMax: number = Infinity,
  refusal: string = '',
): <T>(work: () => Promise<T>) => Promise<T> {
  const waiting: (() => void)[] = []
  let underway = 0
  return async (work) => {
    // defence: work-at-once
    if (underway >= count) {
      // defence: work-that-waits
      if (waiting.length >= waitingMax) throw new OperationError('BLOG_OVERLOADED', refusal)
      // A finishing task passes its slot on, so `running` does not change.
      await new Promise<void>((resolve) => waiting.push(resolve))
    } else underway += 1
    try {
      return await work()
    } finally {
      const next = waiting.shift()
      // defence: turns-handed-over
      if (next) next()
      else underway -= 1
    }
  }
}

/** A periodic background task. */
export interface Recurring {
  /** Idempotent. @param delayMs - the delay before the first run. */
  start(inMs?: number): void
  /** Runs the task immediately, unless it is already running. */
  hurry(): void
  isUnderWay(): boolean
  /** Resolves when the current run has finished. */
  stop(): Promise<void>
}

/** @param pauseMs - the delay after each run. @param work - must not reject. */
export function recurring(
  clock: Clock,
  pauseMs: () => number,
  work: () => Promise<void>,
): Recurring {
  let timer: Timer | undefined
  let underWay: Promise<void> | undefined
  let isStarted = false
  const schedule = (inMs: number): void => {
    timer?.cancel()
    timer = clock.after(inMs, () => {
      underWay = work().finally(() => {
        underWay = undefined
        if (isStarted) schedule(pauseMs())
      })
    })
  }
  return {
    start(inMs = pauseMs()) {
      if (isStarted) return
      isStarted = true
      schedule(inMs)
    },
    hurry() {
      if (isStarted && underWay === undefined) schedule(0)
    },
    isUnderWay: () => underWay !== undefined,
    async stop() {
      isStarted = false
      timer?.cancel()
      await underWay
    },
  }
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

export type Waited<T> = { readonly kind: 'done'; readonly value: T } | { readonly kind: 'trailing' }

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
  onTrouble: (error: unknown) => void,
): Promise<Waited<T>> {
  return new Promise((resolve) => {
    const timer = clock.after(budgetMs, () => resolve({ kind: 'trailing' }))
    work.then(
      (value) => {
        timer.cancel()
        resolve({ kind: 'done', value })
      },
      (error: unknown) => {
        timer.cancel()
        onTrouble(error)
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
const waitsMs = [250, 1_000, 4_000]

const passingErrors: ReadonlySet<StoreErrorCode> = new Set([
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
  ask: () => Promise<T>,
  isOver: () => boolean = () => false,
): Promise<T> {
  for (const waitMs of waitsMs) {
    try {
      return await ask()
    } catch (error) {
      if (!(error instanceof StoreError) || !passingErrors.has(error.code) || isOver()) throw error
    }
    await sleep(clock, waitMs)
  }
  return ask()
}

/**
 * Cancels pending waits.
 *
 * `Promise.race` with a long-lived promise would retain every result until that promise settles, so reading a million
 * posts in sequence would keep them all in memory.
 */
export class Interruption {
  readonly #waits = new Set<() => void>()
  #isOver = false

  get isOver(): boolean {
    return this.#isOver
  }

  /** Settles like `work`, or resolves with undefined when interrupted. */
  orSooner<T>(work: Promise<T>): Promise<T | undefined> {
    return new Promise((resolve, reject) => {
      const leave = (): void => resolve(undefined)
      if (this.#isOver) leave()
      else this.#waits.add(leave)
      work.then(resolve, reject).finally(() => this.#waits.delete(leave))
    })
  }

  /** Interrupts all current and future waits. */
  end(): void {
    this.#isOver = true
    for (const leave of this.#waits) leave()
    this.#waits.clear()
  }
}

/** A minimal event emitter. Listeners are called in registration order. */
export class Listeners<News extends readonly unknown[] = []> {
  readonly #all = new Set<(...news: News) => void>()

  /** @returns a function that removes the listener. */
  readonly add = (listener: (...news: News) => void): (() => void) => {
    this.#all.add(listener)
    return () => this.#all.delete(listener)
  }

  readonly tell = (...news: News): void => {
    for (const listener of this.#all) listener(...news)
  }
}
