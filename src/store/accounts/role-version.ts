/**
 * The version of a role that a form displayed. It extends that of `buckets/displayed-version.ts`, so that a server can tell when
 * its replica is older than the form.
 *
 *     <hashes of the role's writes>.<hash of the username>-<rank>-<clock in base 36>
 */

import { roleRanks } from '../../common/blog/roles.ts'
import { readRole, type AuthorValue, type Role } from '../../../buckets/authors/bucket.ts'
import {
  joinVersions,
  reversesUnseen,
  toRegistersVersion,
  toVersion,
} from '../../../buckets/displayed-version.ts'
import { UnseenRetractionError } from '../../common/errors.ts'

export function toRoleVersion(account: AuthorValue): string {
  const { name, role } = account
  const displayed = `${toVersion([name])}-${roleRanks[readRole(account)]}-${role.clock.toString(36)}`
  return joinVersions([toRegistersVersion([role]), displayed])
}

function parseDisplayed(name: string, displayedVersion = '') {
  const [, rank, clock] =
    new RegExp(`${toVersion([name])}-(\\d)-(\\w+)`).exec(displayedVersion) ?? []
  return clock === undefined ? undefined : { rank: Number(rank), clock: Number.parseInt(clock, 36) }
}

/** Whether the user demotes the account, even if the replica has missed its promotion. */
export function lowersDisplayed(
  name: string,
  role: Role | 'none',
  displayedVersion: string | undefined,
): boolean {
  return (parseDisplayed(name, displayedVersion)?.rank ?? 0) > roleRanks[role]
}

/** Whether the write would lose the merge with a version that the form displayed and the replica lacks. */
function losesToDisplayed(
  name: string,
  stored: AuthorValue | undefined,
  role: Role | 'none',
  displayedVersion: string | undefined,
): boolean {
  const displayed = parseDisplayed(name, displayedVersion)
  if (displayed === undefined) return false
  if (stored === undefined) return true
  return stored.role.clock < displayed.clock && displayed.rank < roleRanks[role]
}

/** @throws UnseenRetractionError unless both the user and the replica have seen what `role` would reverse. */
export function assertRoleSeen(
  name: string,
  stored: AuthorValue | undefined,
  role: Role | 'none',
  displayedVersion: string | undefined,
): void {
  const isLower = (write: AuthorValue['role']): boolean =>
    stored !== undefined && roleRanks[readRole({ ...stored, role: write })] < roleRanks[role]
  if (
    reversesUnseen(stored?.role, displayedVersion, isLower) ||
    losesToDisplayed(name, stored, role, displayedVersion)
  )
    throw new UnseenRetractionError(['role'])
}
