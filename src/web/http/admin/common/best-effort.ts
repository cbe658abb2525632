/** Store operations that a request can do without, so that an outage does not hold it up. */

import { waitAtMost } from '../../../../common/async.ts'
import { logFailure } from '../../request/problem.ts'
import type { GuestContext } from './admin-page.tsx'

const waitMsMax = 3_000

/** @returns undefined after a timeout or an error. Errors are logged. */
export async function attempt<T>(
  { web, c }: Pick<GuestContext, 'web' | 'c'>,
  work: Promise<T>,
): Promise<T | undefined> {
  const result = await waitAtMost(web.clock, waitMsMax, work, (error) => logFailure(web, c, error))
  return result.kind === 'done' ? result.value : undefined
}
