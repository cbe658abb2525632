/** Store operations that a request can do without, so that an outage does not hold it up. */

import { waitAtMost } from '../../../../common/concurrency/async.ts'
import { lookUp, type Lookup } from '../../../../common/cluster/lookup.ts'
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

/**
 * Like `attempt`, for a result that decides a write. A timeout gives `unknown`.
 * @throws as `lookUp` does.
 */
export async function attemptLookup<T>(
  { web, c }: Pick<GuestContext, 'web' | 'c'>,
  work: Promise<T | undefined>,
): Promise<Lookup<T>> {
  const lookup = lookUp(work, (error) => logFailure(web, c, error))
  const isSettled = (await attempt({ web, c }, Promise.allSettled([lookup]))) !== undefined
  return isSettled ? lookup : { status: 'unknown' }
}
