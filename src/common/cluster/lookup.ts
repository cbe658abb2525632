/** The result of a read, in which a failure does not look like absence. */

import { InvalidInputError, StoreError } from '../errors.ts'

/** What a read has established about a key. */
export type Lookup<T> =
  | {
      readonly status: 'found'
      readonly object: T
      /**
       * A majority of the key's trusted primaries responded. Otherwise the value may be stale or partial. Only `latest`
       * and `mail` reads try to confirm a value, and `mail` reads also accept weaker evidence.
       */
      readonly isConfirmed: boolean
    }
  /**
   * A majority of the key's trusted primaries lack it. It may still have been created beyond a partition, so call
   * `ClusterState.assertSettled` before destroying or finally rejecting anything.
   */
  | { readonly status: 'absent' }
  | { readonly status: 'unknown' }

/** @returns undefined if the key is absent or unknown. */
export function foundObject<T>(lookup: Lookup<T>): T | undefined {
  return lookup.status === 'found' ? lookup.object : undefined
}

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
