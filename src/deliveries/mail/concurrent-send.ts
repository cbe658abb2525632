/** Sends emails concurrently, so that one slow recipient does not block the others. */

import { waitAtMost } from '../../common/concurrency/async.ts'
import type { Clock } from '../../common/ports.ts'

/** An email that takes longer than this no longer counts towards the concurrency limit. */
const slowEmailMs = 3_000
/** The hard limit, including slow emails. Postfix allows 50 connections per client. */
export const connectionsMax = 20

interface ConcurrentSendOptions {
  readonly clock: Clock
  /** How many emails are sent concurrently. */
  readonly concurrency: () => number
  /** A lower limit on connections, slow emails included. */
  readonly connections?: () => number
  /** Whether to stop starting new emails. */
  readonly isOver: () => boolean
  /** Lists the keys to send. Called repeatedly while emails are being sent or are in flight. */
  readonly due: () => AsyncIterable<string> | Promise<readonly string[]> | readonly string[]
  /**
   * Never runs twice at a time for one key.
   * @returns whether more may be due now.
   */
  readonly send: (key: string) => Promise<boolean>
}

/** @throws the first error, after all emails in flight have finished. */
export async function sendConcurrently(options: ConcurrentSendOptions): Promise<void> {
  const { clock, concurrency, due, send, connections = () => connectionsMax } = options
  const inFlight = new Map<string, Promise<void>>()
  const slots = new Set<Promise<unknown>>()
  const failures: unknown[] = []
  const isOver = (): boolean => options.isOver() || failures.length > 0
  const waitUntilSlow = (work: Promise<unknown>): Promise<unknown> =>
    waitAtMost(clock, slowEmailMs, work, () => undefined)
  let mayBeMore = true

  const begin = (key: string): void => {
    const delivery = send(key)
      .then(
        (isMore) => void (mayBeMore ||= isMore),
        (error: unknown) => void failures.push(error),
      )
      .finally(() => inFlight.delete(key))
    inFlight.set(key, delivery)
    const slot = waitUntilSlow(delivery).finally(() => slots.delete(slot))
    slots.add(slot)
  }

  try {
    while (!isOver() && (mayBeMore || inFlight.size > 0)) {
      mayBeMore = false
      for await (const key of await due()) {
        while (slots.size >= concurrency()) await Promise.race(slots)
        while (inFlight.size >= connections()) await Promise.race(inFlight.values())
        if (isOver()) break
        if (!inFlight.has(key)) begin(key)
      }
      await waitUntilSlow(Promise.all(inFlight.values()))
    }
  } finally {
    await Promise.all(inFlight.values())
  }
  if (failures.length > 0) throw failures[0]
}
