/**
 * The display name and username of a new account.
 *
 * Most users enter one name for both. A name that is not a valid username, such as Лена or 山田, needs a second field.
 */

import type { Child } from 'hono/jsx'

import { accountName, isAccountName } from '../../../../buckets/authors/bucket.ts'
import { isReservedName } from '../../../kernel/reserved-names.ts'
import { type Speech, useAdminWords } from '../../words/speech.ts'
import { faultsOf, Field, fieldsIn, type FieldErrors } from './field.tsx'

export interface TypedNames {
  readonly name: string
  /** The username, if `name` is not a valid one. */
  readonly account: string
}

function isOnlyShown(name: string): boolean {
  const account = accountName(name)
  return account !== '' && (!isAccountName(account) || isReservedName(account))
}

/** Converts the form's names to the store's input. */
export function newAccount({ name, account }: TypedNames): { name: string; displayName?: string } {
  return isOnlyShown(name) ? { name: account, displayName: name } : { name }
}

/** Maps validation errors to the fields in which the user can fix them. @throws any other error. */
export function nameFaults(error: unknown, typed: TypedNames, speech: Speech): FieldErrors {
  const { name, account } = typed
  const faults = [...faultsOf(error, speech)].map(([field, words]): [string, string] => {
    if (field === 'displayName') return ['name', words]
    if (field !== 'name' || !isOnlyShown(name)) return [field, words]
    return ['account', account === '' ? speech.admin.faults.accountLetters : words]
  })
  return new Map(faults)
}

/**
 * The username field. @param isAlwaysRendered - render it hidden when it is not needed, so that a script can reveal it.
 */
export function AccountField(props: {
  readonly typed: TypedNames
  readonly errors: FieldErrors
  readonly isAlwaysRendered?: boolean
}): Child {
  const { typed, errors, isAlwaysRendered = false } = props
  const isAsked = isOnlyShown(typed.name)
  if (!isAsked && !isAlwaysRendered) return null
  const words = useAdminWords().names
  const state: Readonly<Record<string, string>> = isAsked ? {} : { hidden: 'hidden' }

  return (
    <div id="own-account" {...state}>
      <Field
        {...fieldsIn({ account: typed.account }, errors)('account')}
        label={words.account}
        hint={words.accountHint}
        autocomplete="username"
      />
    </div>
  )
}
