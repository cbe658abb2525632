/** The account that the rows about accounts and apps start from, its facts, and the requests that change it. */

import assert from 'node:assert/strict'

import type { Blog } from '../../../src/store/blog/blog.ts'
import type { Facts } from '../harness/subject.ts'
import {
  NotOffered,
  type Fields,
  type HttpRequest,
  type HttpResponse,
  type User,
} from '../harness/user.ts'

export const name = 'ana'
export const email = 'ana@example.org'
export const passwords = {
  old: 'the original password',
  changed: 'a changed password',
  later: 'a second changed password',
  linked: 'a password set with a link',
}

export interface Browser {
  readonly cookie: string
  readonly sessionId: string
}

/** The last write is a demotion, so a stale replica has another role and accepts other sessions. */
export async function createAccount({ authors }: Blog): Promise<void> {
  await authors.add({ name, role: 'admin', email, password: passwords.old }, 'first')
  await authors.setRole(name, 'author', 'first')
}

export async function signIn(blog: Blog, agent: string): Promise<Browser> {
  const account = await blog.authors.read(name)
  assert(account)
  const { token, id } = await blog.sessions.start(account, { agent })
  return { cookie: `ringpost_session=${token}`, sessionId: id }
}

export async function isSignedIn(blog: Blog, { cookie }: Browser): Promise<boolean> {
  return (await blog.sessions.authenticate(cookie.split('=')[1] ?? '')) !== undefined
}

/** `password` names the one that signs in. */
export async function readAccountFacts({ authors }: Blog): Promise<Facts> {
  const account = await authors.read(name)
  const valid: string[] = []
  for (const [label, password] of Object.entries(passwords))
    if (await authors.verify(name, password)) valid.push(label)
  return {
    password: valid.join() || 'none',
    role: account?.role ?? 'absent',
    displayName: account?.displayName ?? '',
    email: account?.email ?? '',
    url: account?.url ?? '',
  }
}

export const newPassword = (password: string): Fields => ({ password, again: password })

/** A request without a valid session is redirected too, so only the target shows success. */
export const redirectsTo =
  (target: RegExp) =>
  ({ headers }: HttpResponse): boolean =>
    target.test(headers.get('location') ?? '')

export const reportsDone = redirectsTo(/\?done=/)

/** The request that the confirmation page sends. */
export function skipReview(request: HttpRequest): HttpRequest {
  if (request.body instanceof URLSearchParams) request.body.delete('review')
  return request
}

/** Presses a button of the account, which is the first in the list of users. */
export const viaUsers =
  (button: string, set: Fields = {}) =>
  async (user: User): Promise<HttpRequest> => {
    const request = await user.fill('/admin/people', `value="${button}"`, {
      button: ['do', button],
      set,
    })
    if (request.body instanceof URLSearchParams && request.body.get('name') === name) return request
    throw new NotOffered(`the account has no button "${button}"`)
  }

/** Submits a form of the account's own page. */
export const viaAccount =
  (marker: string, set: Fields = {}) =>
  (user: User, { cookie }: Browser): Promise<HttpRequest> =>
    user.withCookie(cookie).fill('/admin/account', marker, { set })

export const changePassword = viaAccount('name="old"', {
  old: passwords.old,
  ...newPassword(passwords.changed),
})
