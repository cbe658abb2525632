/** The configured sending rate, as a sliding window. Emails are counted in slots, so the stored state stays small. */

import type { SendingState } from '../../../store/blog/blog.ts'
import type { MailRate } from '../mailer.ts'

type Slots = NonNullable<SendingState['recent']>

const slotsPerPeriod = 60

/** A slot far in the future comes from a wrong clock. */
const inWindow = (slots: Slots, { periodMs }: MailRate, nowMs: number): Slots =>
  slots.filter(({ endMs }) => Math.abs(nowMs - endMs) < periodMs)

/** @returns 0 if an email may be sent now. */
export function rateWaitMs(slots: Slots, rate: MailRate | undefined, nowMs: number): number {
  if (rate === undefined) return 0
  const current = inWindow(slots, rate, nowMs)
  if (current.reduce((sum, { count }) => sum + count, 0) < rate.count) return 0
  return Math.min(...current.map(({ endMs }) => endMs)) + rate.periodMs - nowMs
}

export function countEmail(slots: Slots, rate: MailRate | undefined, nowMs: number): Slots {
  if (rate === undefined) return []
  const current = inWindow(slots, rate, nowMs)
  const last = current.at(-1)
  return last !== undefined && nowMs <= last.endMs
    ? current.with(-1, { ...last, count: last.count + 1 })
    : [...current, { endMs: Math.ceil(nowMs + rate.periodMs / slotsPerPeriod), count: 1 }]
}
