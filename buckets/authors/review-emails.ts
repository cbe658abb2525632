/**
 * Whether an account is emailed about posts that are submitted for review. Pure.
 *
 * The setting is a register (`../field-register.ts`) whose write ids hold the value. It is on only if every head is, so
 * turning it off wins over any write that has not seen that. It is off in an account that has no write.
 *
 *     "reviewEmails:off-c1": ["on-a7"], "reviewEmails:on-f3": ["on-a7"]      off
 */

import { readFieldRegister, writeFieldRegister } from '../field-register.ts'
import type { AuthorValue } from './bucket.ts'

const prefix = 'reviewEmails:'
const replacedMax = 32
const writeIdPattern = /^(?:on|off)-\w{1,32}$/

const isOptIn = (id: string): boolean => id.startsWith('on-')

export interface ReviewEmailSetting {
  readonly isOn: boolean
  /** Names the writes that were read. In a change, those that the user has seen. */
  readonly version: string
}

export function readReviewEmails(account: AuthorValue): ReviewEmailSetting {
  const { heads } = readFieldRegister(account, prefix)
  return { isOn: heads.length > 0 && heads.every(isOptIn), version: heads.join('.') }
}

export function reversesUnseenOptOut(account: AuthorValue, change: ReviewEmailSetting): boolean {
  const { heads } = readFieldRegister(account, prefix)
  return change.isOn && heads.some((id) => !isOptIn(id) && !change.version.includes(id))
}

/**
 * Replaces the setting, including any opt-out, so the caller must first check `reversesUnseenOptOut`.
 *
 * @param nonce - a fresh id.
 */
export function withReviewEmails(
  account: AuthorValue,
  { isOn, version }: ReviewEmailSetting,
  nonce: string,
): AuthorValue {
  const displayed = version.split('.', replacedMax).filter((id) => writeIdPattern.test(id))
  const id = `${isOn ? 'on' : 'off'}-${nonce}`
  return writeFieldRegister(account, prefix, { id, replacedMax, displayed })
}
