import { limits } from '../../src/common/limits.ts'
import { overrideLimits } from '../support/limits.ts'
import { rounds } from '../support/rounds.ts'

/** How long a fault unsettles a cluster after `shortenSettling`. */
export const settlingMs: number = rounds(60_000, limits.unsettledMs)

/** Idle virtual time is most of a test's cost. Applies to the servers that the current test starts from now on. */
export function shortenSettling(): void {
  overrideLimits({ unsettledMs: settlingMs })
}
