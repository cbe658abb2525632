/** Converts the result of a store operation to a `Lookup`, so that a failure does not look like absence. */

import { InvalidInputError, StoreError } from '../../common/errors.ts'
import type { Lookup } from './replica-reader.ts'

export const toLookup = <T>(object: T | undefined): Lookup<T> =>
  object === undefined ? { status: 'absent' } : { status: 'found', object, isConfirmed: false }

/** A store failure gives `unknown`. Invalid input and other errors are thrown. */
export function lookUp<T>(
  work: Promise<T | undefined>,
  onFailure?: (error: StoreError) => void,
): Promise<Lookup<T>> {
  return work.then(toLookup, (error: unknown) => {
    if (!(error instanceof StoreError) || error instanceof InvalidInputError) throw error
    onFailure?.(error)
    return { status: 'unknown' }
  })
}
