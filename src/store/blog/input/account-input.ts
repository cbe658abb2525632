/** Validates usernames, passwords and profiles. */

import { accountName, isAccountName } from '../../../../buckets/authors/bucket.ts'
import { reason } from '../../../common/validation/faults.ts'
import { charCount, type Issues } from '../../../common/validation/input-issues.ts'
import { limits } from '../../../common/limits.ts'
import { isReservedName } from '../../../common/blog/reserved-names.ts'
import { isEmailAddress } from '../../../common/encoding/text.ts'
import type { AuthorProfile, AuthorView } from '../blog.ts'

export const passwordCharsMax = 256

/** @returns the normalised username. */
export function checkName(issues: Issues, value: string): string {
  const name = accountName(value)
  if (name === '') issues.add('name', reason('empty'))
  else if (!isAccountName(name)) {
    issues.add('name', reason('accountName', { count: limits.accountNameCharsMax }))
  } else if (isReservedName(name)) {
    issues.add('name', reason('ownName'))
  }
  return name
}

/**
 * Normalises a password before hashing, so that composed and decomposed characters compare equal.
 *
 * Source: RFC 8265 §4.2 (OpaqueString): NFC, no case mapping, no trimming.
 */
export function normalisePassword(password: string): string {
  return password.normalize('NFC')
}

/**
 * Checks length only, not strength.
 * @returns whether the length is allowed.
 */
export function checkPasswordLength(issues: Issues, password: string): boolean {
  const count = charCount(normalisePassword(password))
  if (count < limits.passwordCharsMin) {
    issues.add('password', reason('passwordShort', { count: limits.passwordCharsMin }))
  } else if (count > passwordCharsMax) {
    issues.add('password', reason('tooLong', { count: passwordCharsMax }))
  } else return true
  return false
}

/** @throws InvalidInputError */
export function checkProfile(
  issues: Issues,
  { displayName, email, url }: Partial<AuthorProfile>,
): Partial<AuthorProfile> {
  const line = (field: keyof AuthorProfile, value: string, charsMax: number): string =>
    issues.line(field, value, { charsMax })
  const profile: Partial<AuthorView> = {
    ...(displayName !== undefined && {
      displayName: line('displayName', displayName, limits.authorCharsMax),
    }),
    ...(email !== undefined && { email: line('email', email, limits.authorCharsMax) }),
    ...(url !== undefined && { url: issues.url('url', url) }),
  }
  if (profile.email !== undefined && profile.email !== '' && !isEmailAddress(profile.email)) {
    issues.add('email', reason('email'))
  }
  return profile
}
