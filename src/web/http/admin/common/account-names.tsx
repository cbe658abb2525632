/**
 * The display name, username and email address of a new account.
 *
 * Most users enter one name for both. A name that is not a valid username, such as Лена or 山田, needs a second field.
 */

import type { Child } from 'hono/jsx'

import { accountName, isAccountName } from '../../../../../buckets/authors/bucket.ts'
import { isReservedName } from '../../../../common/blog/reserved-names.ts'
import type { AppContext } from '../../context/app-context.ts'
import { type Locale, useAdminMessages } from '../../i18n/locale.ts'
import { toFieldErrors, Field, createFieldProps, type FieldErrors } from './field.tsx'

export interface AccountNames {
  readonly name: string
  /** The username, if `name` is not a valid one. */
  readonly account: string
}

function needsUsername(name: string): boolean {
  const account = accountName(name)
  return account !== '' && (!isAccountName(account) || isReservedName(account))
}

/** Converts the form's names to the store's input. */
export function newAccount({ name, account }: AccountNames): {
  name: string
  displayName?: string
} {
  return needsUsername(name) ? { name: account, displayName: name } : { name }
}

/**
 * Maps validation errors to the fields in which the user can fix them.
 * @throws any other error.
 */
export function toNameErrors(error: unknown, submitted: AccountNames, locale: Locale): FieldErrors {
  const { name, account } = submitted
  const errors = [...toFieldErrors(error, locale)].map(([field, messages]): [string, string] => {
    if (field === 'displayName') return ['name', messages]
    if (field !== 'name' || !needsUsername(name)) return [field, messages]
    return ['account', account === '' ? locale.admin.faults.accountLetters : messages]
  })
  return new Map(errors)
}

/**
 * The username field.
 * @param isAlwaysRendered - render it hidden when it is not needed, so that a script can reveal it.
 */
export function AccountField(props: {
  readonly submitted: AccountNames
  readonly errors: FieldErrors
  readonly isAlwaysRendered?: boolean
}): Child {
  const { submitted, errors, isAlwaysRendered = false } = props
  const isNeeded = needsUsername(submitted.name)
  if (!isNeeded && !isAlwaysRendered) return null
  const messages = useAdminMessages().accountFields
  const state: Readonly<Record<string, string>> = isNeeded ? {} : { hidden: 'hidden' }

  return (
    <div id="own-account" {...state}>
      <Field
        {...createFieldProps({ account: submitted.account }, errors)('account')}
        label={messages.username}
        hint={messages.usernameHint}
        autocomplete="username"
      />
    </div>
  )
}

/** The user's own email address. It is required if the server can send a password reset link. */
export function EmailField(props: {
  readonly web: AppContext
  readonly email: string
  readonly errors: FieldErrors
}): Child {
  const { web, email, errors } = props
  const { account, accountFields } = useAdminMessages()
  return (
    <Field
      {...createFieldProps({ email }, errors)('email')}
      label={account.email}
      hint={`${accountFields.emailHint} ${account.emailHint}`}
      type="email"
      autocomplete="email"
      isRequired={web.sendEmail !== undefined}
    />
  )
}
