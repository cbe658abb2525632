/** Work on a whole mailing list, which can outlast its request. */

import { waitAtMost } from '../../../../common/concurrency/async.ts'
import type { AdminContext } from '../common/admin-page.tsx'

/** Proxies commonly wait a minute for a response. */
const responseMsMax = 20_000

/**
 * @param failure - logged if the work fails.
 * @returns undefined if the work continues in the background.
 */
export async function awaitOrDetach<T>(
  { clock, log }: AdminContext['web'],
  work: Promise<T>,
  failure: string,
): Promise<T | undefined> {
  const errors: unknown[] = []
  const waited = await waitAtMost(clock, responseMsMax, work, (error) => {
    errors.push(error)
    log.write('error', failure, { error })
  })
  if (errors.length > 0) throw errors[0]
  return waited.kind === 'done' ? waited.value : undefined
}
