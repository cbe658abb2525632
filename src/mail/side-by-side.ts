/** Sends several letters at a time, so that a recipient for whom the mail server takes minutes holds up nobody. */

import { waitAtMost } from '../kernel/async.ts'
import type { Clock } from '../kernel/ports.ts'

/** A letter that takes longer no longer counts among those that are sent at once … */
const slowLetterMs = 3_000
/** … up to so many connections: Postfix allows a client 50. */
export const connectionsMax = 20

export interface Sending {
  readonly clock: Clock
  /** How many letters are sent at once. */
  readonly atOnce: () => number
  /** A lower limit on connections, slow emails included. */
  readonly connections?: () => number
  /** Whether no further letter is begun. */
  readonly isOver: () => boolean
  /** Keys of what is to be sent. It is asked again as long as letters go out, or one is under way. */
  readonly due: () => AsyncIterable<string> | Promise<readonly string[]> | readonly string[]
  /** Never runs twice at a time for one key. @returns whether more may be due now. */
  readonly send: (key: string) => Promise<boolean>
}

/** @throws the first error, once the letters that were under way have ended. */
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
