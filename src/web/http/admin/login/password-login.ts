/**
 * Checks a password for a username or an email address.
 *
 * The login page rate-limits the identifier as submitted. If a username and an email address shared that limit, a 429 would
 * reveal that they belong to one account. A second, identical limit therefore counts attempts per account. Attempts
 * beyond it fail like a wrong password, so an email address gives no additional guesses.
 *
 * Invariant: a known and an unknown email address cost the same reads and one password hash.
 */

import { accountName, isAccountName } from '../../../../../buckets/authors/bucket.ts'
import { PromiseCache } from '../../../../common/concurrency/promise-cache.ts'
import { compareText, normaliseEmail } from '../../../../common/encoding/text.ts'
import type { AuthorView } from '../../../../store/blog/blog.ts'
import type { AppContext } from '../../context/app-context.ts'
import { createLoginLimit, type LoginAttempt } from '../common/login-limit.ts'

/** The lookup precedes the rate limit, so all requests share one listing of the accounts for this long. */
const accountListMs = 5_000

interface Identity {
  /** The normalised username or email address, or '' if it is invalid. */
  readonly identifier: string
  /** Empty if no account has the email address. */
  readonly username: string
  /** @returns the account if the password is correct. */
  verify(password: string, attempt: LoginAttempt): Promise<AuthorView | undefined>
}

/** @throws StoreError if the accounts cannot be listed. */
export type Identify = (submitted: string) => Promise<Identity>

export const isEmailLogin = (submitted: string): boolean => submitted.includes('@')

export function createIdentify({ blog, clock }: AppContext): Identify {
  const perAccount = createLoginLimit({ clock })
  const lists = new PromiseCache<readonly AuthorView[]>(clock, { max: 1, ms: accountListMs })

  /** Fails after the same work as a real check. */
  const reject = (name: string): Promise<undefined> =>
    blog.authors.verify(name, '').then(() => undefined)

  async function verify(password: string, attempt: LoginAttempt): Promise<AuthorView | undefined> {
    if (perAccount.take(attempt) > 0) return reject(attempt.name)
    const account = await blog.authors.verify(attempt.name, password).catch((error: unknown) => {
      perAccount.refund(attempt)
      throw error
    })
    if (account !== undefined) perAccount.recordSuccess(attempt)
    return account
  }

  return async (submitted) => {
    if (!isEmailLogin(submitted)) {
      const name = accountName(submitted)
      const username = isAccountName(name) ? name : ''
      return { identifier: username, username, verify }
    }
    const identifier = normaliseEmail(submitted)
    const accounts = await lists.getOrLoad('', () => blog.authors.list([]))
    const matches = ({ email, role, hasPassword }: AuthorView): boolean =>
      normaliseEmail(email) === identifier && role !== 'none' && hasPassword
    // Addresses are neither verified nor unique. The oldest account wins, so nobody can displace the blog's owner.
    const [owner] = accounts.filter(matches).sort((a, b) => compareText(a.createdAt, b.createdAt))
    return {
      identifier,
      username: owner?.name ?? '',
      async verify(password, attempt) {
        if (owner === undefined) return reject(accounts[0]?.name ?? '')
        const account = await verify(password, { ...attempt, name: owner.name })
        // The address may have changed since the list was cached.
        return account !== undefined && matches(account) ? account : undefined
      },
    }
  }
}
