/** How logs and messages describe an unsettled cluster. */

import { StoreError } from './errors.ts'
import type { LogLevel } from './ports.ts'
import { pluralise } from './text.ts'

/** The level for a failure that is normally a warning. Unconfirmed lookups are counted, and warn once per fault. */
export function chooseLogLevel(
  ring: { countUnconfirmedLookup?(): boolean },
  error: unknown,
): LogLevel {
  const isUnconfirmed = error instanceof StoreError && error.code === 'BLOG_UNSETTLED'
  return isUnconfirmed && ring.countUnconfirmedLookup?.() === true ? 'debug' : 'warn'
}

/** How long a fault unsettles the cluster: `limits.unsettledMs`, unless a test has shortened it. */
export function formatSettleTime(testSettleMs: number | undefined): string {
  return testSettleMs === undefined ? 'five minutes' : pluralise(testSettleMs / 1_000, 'second')
}
