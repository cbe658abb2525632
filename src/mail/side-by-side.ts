/** Sends emails concurrently, so that one slow recipient does not block the others. */

import { waitAtMost } from '../kernel/async.ts'
import type { Clock } from '../kernel/ports.ts'

/** An email that takes longer than this no longer counts towards the concurrency limit. */
const slowLetterMs = 3_000
/** The hard limit, including slow emails. Postfix allows 50 connections per client. */
export const connectionsMax = 20

export interface Sending {
  readonly clock: Clock
  /** How many emails are sent concurrently. */
  readonly atOnce: () => number
  /** A lower limit on connections, slow emails included. */
  readonly connections?: () => number
  /** Whether to stop starting new emails. */
  readonly isOver: () => boolean
  /** Lists the keys to send. Called repeatedly while emails are being sent or are in flight. */
  readonly due: () => AsyncIterable<string> | Promise<readonly string[]> | readonly string[]
  /** Never runs twice at a time for one key. @returns whether more may be due now. */
  readonly send: (key: string) => Promise<boolean>
}

/** @throws the first error, after all emails in flight have finished. */
export async function sendSideBySide(sending: Sending): Promise<void> {
  const { clock, atOnce, due, send, connections = () => connectionsMax } = sending
  const underWay = new Map<string, Promise<void>>()
  const young = new Set<Promise<unknown>>()
  const failures: unknown[] = []
  const isOver = (): boolean => sending.isOver() || failures.length > 0
  const briefly = (work: Promise<unknown>): Promise<unknown> =>
    waitAtMost(clock, slowLetterMs, work, () => undefined)
  let mayBeMore = true

  const begin = (key: string): void => {
    const letter = send(key)
      .then(
        (isMore) => void (mayBeMore ||= isMore),
        (error: unknown) => void failures.push(error),
      )
      .finally(() => underWay.delete(key))
    underWay.set(key, letter)
    const youth = briefly(letter).finally(() => young.delete(youth))
    young.add(youth)
  }

  try {
    while (!isOver() && (mayBeMore || underWay.size > 0)) {
      mayBeMore = false
      for await (const key of await due()) {
        while (young.size >= atOnce()) await Promise.race(young)
        while (underWay.size >= connections()) await Promise.race(underWay.values())
        if (isOver()) break
        if (!underWay.has(key)) begin(key)
      }
      await briefly(Promise.all(underWay.values()))
    }
  } finally {
    await Promise.all(underWay.values())
  }
  if (failures.length > 0) throw failures[0]
}
