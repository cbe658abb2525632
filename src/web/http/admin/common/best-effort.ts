/** Store operations that a request can do without, so that an outage does not hold it up. */

import { waitAtMost } from '../../../../common/async.ts'
import { InvalidInputError, StoreError } from '../../../../common/errors.ts'
import type { Lookup } from '../../../../store/objects/replica-reader.ts'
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

export const toLookup = <T>(object: T | undefined): Lookup<T> =>
  object === undefined ? { status: 'absent' } : { status: 'found', object, isConfirmed: false }

/** For a result that decides a write. It is `unknown` after a timeout or a store failure. Other errors are thrown. */
export async function lookUp<T>(
  context: Pick<GuestContext, 'web' | 'c'>,
  work: Promise<T | undefined>,
): Promise<Lookup<T>> {
  const settling = work.then(toLookup, (error: unknown) => {
    if (error instanceof StoreError && !(error instanceof InvalidInputError)) throw error
    return { error }
  })
  const result = await attempt(context, settling)
  if (result !== undefined && 'error' in result) throw result.error
  return result ?? { status: 'unknown' }
}
