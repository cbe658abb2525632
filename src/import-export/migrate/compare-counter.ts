/**
 * Adds to a target counter what its source has gained since the last pass. Increments are not idempotent, so each is
 * recorded before it is sent. After an interruption, it is sent again only if the counter has not moved.
 */

import { sleep } from '../../common/concurrency/async.ts'
import { formatLocation, type Location } from '../../common/cluster/location.ts'
import type { CompareContext, Comparison } from './compare-object.ts'
import { requestTimeoutMs } from './raw-objects.ts'
import type { CounterReceipt } from './target.ts'

export async function compareCounter(context: CompareContext, at: Location): Promise<Comparison> {
  const { source, target, clock, isUsed, warn } = context
  const receipt = await target.readCounterReceipt(at)
  const last = receipt.value ?? { copied: 0, wasInterrupted: false }
  const { pending } = last
  // The increment may still be in flight.
  if (pending !== undefined && isUsed) await sleep(clock, requestTimeoutMs)
  const [wanted, stored] = await Promise.all([
    source.fetchCounter(at),
    target.reader.fetchCounter(at),
  ])
  const count = stored ?? 0
  const wasInterrupted = last.wasInterrupted || pending !== undefined
  // If nothing else writes to the target, its count is exactly what has been copied.
  const copied =
    stored === undefined || (wasInterrupted && !isUsed) ? count : inferCopied(last, count)
  const result = { isInSource: wanted !== undefined, isChangedInTarget: count !== copied }
  if (wanted === undefined) return result
  const amount = wanted - copied
  if (amount === 0 && pending === undefined && last.copied === copied) return result

  const apply = async (): Promise<void> => {
    if (isUsed && pending && ![0, pending.amount].includes(count - pending.before)) {
      warn(
        `${formatLocation(at)} changed on the target after an interrupted increment of ${pending.amount}. ` +
          'The increment is not repeated, so the count may be off by that amount.',
      )
    }
    if (amount !== 0) {
      await receipt.write({ copied, wasInterrupted, pending: { amount, before: count } })
      await target.increment(at, amount)
    }
    await receipt.write({ copied: wanted, wasInterrupted })
  }
  return { ...result, change: { kind: 'copied', apply } }
}

/** A counter that has moved is assumed to include the pending increment. */
function inferCopied({ copied, pending }: CounterReceipt, count: number): number {
  if (pending === undefined) return copied
  return count === pending.before ? copied : copied + pending.amount
}
