import { initialClaim } from '../../src/embedded/ring/claim.ts'
import { makeRing, type Ring } from '../../src/embedded/ring/ring.ts'

/** Creates a new ring whose claimant is the first member. */
export function claimFresh(size: number, members: readonly string[]): Ring {
  return makeRing(initialClaim(size, members), members[0]!)
}
