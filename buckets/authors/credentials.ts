/**
 * Decides which credentials of an account are valid after concurrent changes. Pure.
 *
 * The password authorises three changes: a new password, a new passkey and a new email address (which can reset the
 * password). None of them may give access to somebody who used a password that another server had already replaced.
 * So a password change records the passkeys and email address it has seen, and those record the password they were set
 * under. A credential is valid if every current password has seen it or authorised it.
 */

import { z } from 'zod'

import { registerSchema } from '../bucket.ts'
import { hashId } from '../canonical-json.ts'
import type { Register } from '../lattice.ts'
import type { Merge } from '../merge-rules.ts'
import {
  mergeRetractable,
  readHeads,
  retractable,
  retractableSchema,
  writeRetractable,
  type Retractable,
} from '../retractable.ts'
import type { Passkey, PasskeySet } from './passkeys.ts'

interface KnownCredentials {
  readonly email: string
  readonly passkeys: readonly string[]
}

interface PasswordWrite extends Register<string> {
  /** The credentials that were valid when the password was changed. Stored values may lack it. */
  readonly seen?: KnownCredentials
  /** Set by an administrator or the operator, so it does not depend on the previous password. */
  readonly isImposed?: true
}

type EmailWrite = Register<string> & Pick<Passkey, 'passwordIds'>
type Generation = Retractable<Register<string>>

export interface Credentials {
  /** The password hash with its parameters, or empty if there is no password. Read it with `passwordHashes`. */
  readonly password: Retractable<PasswordWrite>
  /** Read it with `validEmail`. */
  readonly email: Retractable<EmailWrite>
  /** The generation stored in sessions, app tokens, invitations and reset links: a new value revokes them all. */
  readonly sessions?: Generation
  readonly passkeys?: PasskeySet
}

const text = registerSchema(z.string())
const ids = z.array(z.string())

export const passwordSchema: z.ZodType<Credentials['password']> = retractableSchema<PasswordWrite>(
  text.and(
    z.looseObject({
      seen: z.looseObject({ email: z.string(), passkeys: ids }).exactOptional(),
      isImposed: z.literal(true).exactOptional(),
    }),
  ),
)

export const emailSchema: z.ZodType<Credentials['email']> = retractableSchema<EmailWrite>(
  text.and(z.looseObject({ passwordIds: ids.exactOptional() })),
)

export const mergePasswords: Merge<Credentials['password']> = retractable<PasswordWrite>(
  ({ isImposed }) => (isImposed === true ? 2 : 1),
)

export const mergeEmails: Merge<Credentials['email']> = retractable<EmailWrite>(() => 1)

/** Concurrent generations revoke each other: they merge into one that neither side has issued. */
export function mergeGenerations(a: Generation, b: Generation): Generation {
  const merged = mergeRetractable(a, b, () => 1)
  const values = readHeads<Register<string>>(merged).map(({ write }) => write.value)
  return values.length === 1 ? merged : { ...merged, value: hashId(values) }
}

/** @param write - its value is a fresh id. */
export function withGeneration<A extends Credentials>(account: A, write: Register<string>): A {
  return { ...account, sessions: writeRetractable(account.sessions, write, write.value) }
}

export function withPassword<A extends Credentials & { readonly name: string }>(
  account: A,
  write: Register<string>,
  nonce: string,
): A {
  const knownCredentials = {
    email: validEmail(account),
    passkeys: validPasskeys(account).map(({ id }) => id),
  }
  const next: PasswordWrite = {
    ...write,
    seen: knownCredentials,
    ...(write.by === account.name ? {} : { isImposed: true }),
  }
  return { ...account, password: writeRetractable(account.password, next, nonce) }
}

export function withEmail<A extends Credentials>(
  account: A,
  write: Register<string>,
  nonce: string,
): A {
  const next: EmailWrite = { ...write, passwordIds: passwordIds(account) }
  return { ...account, email: writeRetractable(account.email, next, nonce) }
}

function currentPasswords({ password }: Credentials) {
  return readHeads<PasswordWrite>(password).filter(
    ({ write }) => write.isImposed === password.isImposed,
  )
}

export function passwordIds(account: Credentials): readonly string[] {
  return currentPasswords(account).map(({ id }) => id)
}

/**
 * Returns the account's password hashes, all of which a password must match. There are several after concurrent
 * changes: if both set the same password, it works. If they set different passwords, neither works, because either may
 * have come from somebody who stole the old one.
 */
export function passwordHashes(account: Credentials): readonly string[] {
  return currentPasswords(account).map(({ write }) => write.value)
}

function isValid(
  account: Credentials,
  setUnder: readonly string[] | undefined,
  isAmong: (knownCredentials: KnownCredentials) => boolean,
): boolean {
  if (setUnder === undefined) return true
  return currentPasswords(account).every(
    ({ id, write: { seen: knownCredentials } }) =>
      knownCredentials === undefined || setUnder.includes(id) || isAmong(knownCredentials),
  )
}

export function validPasskeys(account: Credentials): readonly Passkey[] {
  return (account.passkeys?.live ?? []).filter((passkey) =>
    isValid(account, passkey.passwordIds, ({ passkeys }) => passkeys.includes(passkey.id)),
  )
}

/**
 * Returns the latest valid email address, or else the one recorded by the last password change. Empty if concurrent
 * changes disagree.
 */
export function validEmail(account: Credentials): string {
  const previous = { value: account.password.seen?.email ?? '', passwordIds: [] }
  const candidates = [previous, ...readHeads<EmailWrite>(account.email).map(({ write }) => write)]
  const valid = candidates.findLast((candidate) =>
    isValid(account, candidate.passwordIds, ({ email }) => email === candidate.value),
  )
  return valid?.value ?? ''
}
