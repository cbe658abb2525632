/**
 * The two names of a new account: what readers see, in any script, and what its owner signs in with.
 *
 * Most people type one name for both. Who is called Лена or 山田 is asked for a second one.
 */

import type { Child } from 'hono/jsx'

import { accountName, isAccountName } from '../../../../buckets/authors/bucket.ts'
import { isReservedName } from '../../../kernel/reserved-names.ts'
import { type Speech, useAdminWords } from '../../words/speech.ts'
import { faultsOf, Field, fieldsIn, type FieldErrors } from './field.tsx'

export interface TypedNames {
  readonly name: string
  /** The name to sign in with, where `name` cannot be used. */
  readonly account: string
}

function isOnlyShown(name: string): boolean {
  const account = accountName(name)
  return account !== '' && (!isAccountName(account) || isReservedName(account))
}

/** As the store takes them. */
export function newAccount({ name, account }: TypedNames): { name: string; displayName?: string } {
  return isOnlyShown(name) ? { name: account, displayName: name } : { name }
}

/** The store's objections, each at the field where it can be mended. @throws any other error. */
export function nameFaults(error: unknown, typed: TypedNames, speech: Speech): FieldErrors {
  const { name, account } = typed
  const faults = [...faultsOf(error, speech)].map(([field, words]): [string, string] => {
    if (field === 'displayName') return ['name', words]
    if (field !== 'name' || !isOnlyShown(name)) return [field, words]
    return ['account', account === '' ? speech.admin.faults.accountLetters : words]
  })
  return new Map(faults)
}

/** The field for the second name. @param isKept - it is in the page in any case, for a script to show. */
export function AccountField(props: {
  readonly typed: TypedNames
  readonly errors: FieldErrors
  readonly isKept?: boolean
}): Child {
  const { typed, errors, isKept = false } = props
  const isAsked = isOnlyShown(typed.name)
  if (!isAsked && !isKept) return null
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
