/** How logs and messages describe an unsettled cluster. */

import { isUnreachable, StoreError, type StoreErrorCode } from '../errors.ts'
import type { LogLevel } from '../ports.ts'
import { pluralise } from '../encoding/text.ts'

/** The level for a failure that is normally a warning. Each code of an outage warns once per fault. */
export function chooseLogLevel(
  ring: { countFailure?(code: StoreErrorCode, source?: 'request'): boolean },
  error: unknown,
  source?: 'request',
): LogLevel {
  const isOutage = error instanceof StoreError && isUnreachable(error)
  return isOutage && ring.countFailure?.(error.code, source) === true ? 'debug' : 'warn'
}

/** How long a fault unsettles the cluster: `limits.unsettledMs`, unless a test has shortened it. */
export function formatSettleTime(testSettleMs: number | undefined): string {
  return testSettleMs === undefined ? 'five minutes' : pluralise(testSettleMs / 1_000, 'second')
}
