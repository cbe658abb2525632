/** The rows for accounts and sessions. The rules are in docs/security.md#concurrent-changes-to-an-account. */

import assert from 'node:assert/strict'

import {
  createInvitationUrl,
  createResetUrl,
} from '../../../src/web/http/admin/users/invitation.ts'
import type { AppContext } from '../../../src/web/http/context/app-context.ts'
import { changeProfile, storePasskey } from '../../support/change-account.ts'
import * as authenticator from '../../support/authenticator.ts'
import { defineSubject, type Allowed, type Operation } from '../harness/subject.ts'
import { NotOffered, type HttpRequest, type User } from '../harness/user.ts'
import { secret } from '../harness/world.ts'
import * as account from './account-fixture.ts'

const { name, email, passwords, redirectsTo, reportsDone, skipReview, viaAccount, viaUsers } =
  account

const newEmail = 'new@example.org'
const passkeyId = authenticator.encoded(authenticator.credentialId)
const opensDashboard = redirectsTo(/^\/admin$/)
const everySignInIsNew = 'docs/security.md#accounts: every sign-in creates a new session'

const readChallenge = async (user: User, page: HttpRequest | string): Promise<string> =>
  authenticator.challengeIn(new Response((await user.load(page)).text))

async function addPasskey(user: User, browser: account.Browser): Promise<HttpRequest> {
  const owner = user.withCookie(browser.cookie)
  const page = await viaAccount('name="confirm"', { confirm: passwords.old })(user, browser)
  const credential = authenticator.creation(await readChallenge(owner, page))
  return owner.fill(page, 'id="passkey"', { set: { credential } })
}

const pressRemove = viaAccount(`name="remove" value="${passkeyId}"`)
const removePasskey = (user: User, browser: account.Browser) =>
  pressRemove(user, browser).then(account.skipReview)
const changeLeakedPassword = viaAccount('name="old"', {
  old: passwords.old,
  ...account.newPassword(passwords.changed),
  leaked: 'on',
})
const endsSessions = redirectsTo(/signed=ended/)

async function createLink(user: User): Promise<string> {
  const { text } = await user.load(await viaUsers('link')(user))
  return /\/admin\/join\?key=[\w.-]+/.exec(text)?.[0] ?? ''
}

/** The link that `/admin/forgotten` emails. */
async function createResetLink({ server: { blog, clock } }: User): Promise<string> {
  const owner = await blog.authors.read(name)
  assert(owner)
  const web = { clock, config: { secret }, links: { absolute: (path: string) => path } }
  return createResetUrl(web as AppContext, owner)
}

const resetPassword = (user: User, link: string): Promise<HttpRequest> =>
  user.withCookie().fill(link, 'name="key"', { set: account.newPassword(passwords.linked) })

const invite = viaUsers('invite', { name, email, role: 'editor' })
const mayBeRejected = 'docs/accounts.md: a username needs proof that it is not taken or erased'
const reactivate = (role: string) => ({ prepare: viaUsers('reactivate', { role }), mayBeRejected })

const close = (effect: Operation['effect'] = {}): Operation => ({
  name: 'close the account',
  prepare: (user) => viaUsers('close')(user).then(skipReview),
  isAcknowledged: reportsDone,
  effect: { role: 'none', password: 'none', ...effect },
  isRetraction: true,
})

/** Even a promotion is a retraction, because it revokes sessions and links. */
const changeRole = (role: string, effect: Operation['effect']): Operation => ({
  name: `change the role to ${role}`,
  prepare: (user) => viaUsers('role', { role })(user).then(skipReview),
  isAcknowledged: reportsDone,
  effect: { role, ...effect },
  isRetraction: true,
})

const revokeAll = (effect: Operation['effect']): Operation => ({
  name: 'sign the user out everywhere',
  prepare: viaUsers('end'),
  isAcknowledged: reportsDone,
  effect,
  isRetraction: true,
})

/** The least privileged role wins, and a closed account stays closed. */
function keepLowestRole(one: Operation, other: Operation): Allowed | undefined {
  const role = ['none', 'contributor', 'author', 'editor', 'admin'].find((each) =>
    [one, other].some(({ effect }) => effect['role'] === each),
  )
  if (role === undefined) return undefined
  return { role: [role], ...(role === 'none' && { password: ['none'] }) }
}

const role = defineSubject<account.Browser>({
  name: 'the role of an account',
  async setUp({ server: { blog } }) {
    await account.createAccount(blog)
    return account.signIn(blog, 'laptop')
  },
  read: async ({ server: { blog } }, browser) => ({
    ...(await account.readAccountFacts(blog)),
    isSignedIn: await account.isSignedIn(blog, browser),
  }),
  whenConcurrent: keepLowestRole,
  operations: [
    changeRole('editor', { isSignedIn: false }),
    changeRole('contributor', { isSignedIn: false }),
    revokeAll({ isSignedIn: false }),
    close({ isSignedIn: false }),
    {
      name: 'reactivate the account',
      follows: 'close the account',
      ...reactivate('editor'),
      effect: { role: 'editor' },
    },
  ],
})

const credentials = defineSubject<account.Browser & { readonly link: string }>({
  name: 'the profile and credentials of an account',
  async setUp(user) {
    const { blog } = user.server
    await account.createAccount(blog)
    return { ...(await account.signIn(blog, 'laptop')), link: await createResetLink(user) }
  },
  read: async ({ server: { blog } }, browser) => ({
    ...(await account.readAccountFacts(blog)),
    isSignedIn: await account.isSignedIn(blog, browser),
    passkeys: (await blog.passkeys.list(name)).length,
  }),
  whenConcurrent({ effect: one }, { effect: other }) {
    if (one['password'] === undefined) return undefined
    // Neither of two new passwords works.
    if (other['password'] !== undefined) return { password: ['none'] }
    if (one['role'] === 'none') return undefined
    // A new password ignores a passkey or email address that it has not seen.
    if (other['passkeys'] === 1) return { passkeys: [0] }
    return other['email'] === undefined ? undefined : { email: [email] }
  },
  whenOrdered({ effect: first }, { effect: second }) {
    if (first['passkeys'] === 1) return { passkeys: [second['passkeys'] ?? 1] }
    // A reset link is valid only for the email address that it was sent to.
    const isLinkRevoked = second['password'] === 'linked'
    return first['email'] === undefined
      ? undefined
      : { email: [newEmail], ...(isLinkRevoked && { password: ['old'] }) }
  },
  operations: [
    {
      name: 'change the display name and website',
      prepare: viaAccount('name="url"', { displayName: 'Ana B.', url: 'https://ana.example/' }),
      isAcknowledged: reportsDone,
      effect: { displayName: 'Ana B.', url: 'https://ana.example/' },
    },
    {
      name: 'change the email address',
      prepare: viaAccount('name="url"', { email: newEmail, current: passwords.old }),
      isAcknowledged: reportsDone,
      effect: { email: newEmail },
      // It revokes reset links.
      isRetraction: true,
    },
    {
      name: 'change the password',
      prepare: account.changePassword,
      isAcknowledged: reportsDone,
      effect: { password: 'changed', isSignedIn: false },
      isRetraction: true,
    },
    {
      name: 'sign in and change the password again',
      follows: 'change the password',
      async prepare(user) {
        const { blog } = user.server
        if (!(await blog.authors.verify(name, passwords.changed))) throw new NotOffered()
        const fields = { old: passwords.changed, ...account.newPassword(passwords.later) }
        return viaAccount('name="old"', fields)(user, await account.signIn(blog, 'phone'))
      },
      isAcknowledged: reportsDone,
      effect: { password: 'later' },
      isRetraction: true,
    },
    {
      name: 'reset the password',
      regressions: /email address" overlaps/,
      prepare: (user, { link }) => resetPassword(user, link),
      isAcknowledged: reportsDone,
      effect: { password: 'linked', isSignedIn: false, passkeys: 0 },
      isRetraction: true,
    },
    {
      name: 'add a passkey',
      prepare: addPasskey,
      isAcknowledged: reportsDone,
      effect: { passkeys: 1 },
    },
    {
      name: 'remove that passkey',
      follows: 'add a passkey',
      prepare: removePasskey,
      isAcknowledged: endsSessions,
      effect: { passkeys: 0, isSignedIn: false },
      isRetraction: true,
    },
    close({ isSignedIn: false, passkeys: 0 }),
  ],
})

const signInMethods = defineSubject<account.Browser>({
  name: 'an account with a password and a passkey',
  async setUp(user) {
    await account.createAccount(user.server.blog)
    const browser = await account.signIn(user.server.blog, 'laptop')
    await user.load(await addPasskey(user, browser))
    return browser
  },
  async read({ server: { blog } }) {
    const owner = await blog.authors.read(name)
    assert(owner)
    const sessions = await blog.sessions.list(owner)
    return {
      passwordSessions: sessions.filter(({ agent }) => agent === 'password').length,
      passkeySessions: sessions.filter(({ agent }) => agent === 'passkey').length,
      passkeys: (await blog.passkeys.list(name)).length,
    }
  },
  // The password still works.
  whenOrdered: (first, { effect }) =>
    first.name === 'remove the passkey' && effect['passwordSessions'] === 1
      ? { passwordSessions: [1] }
      : undefined,
  operations: [
    {
      name: 'sign in with the password',
      prepare: (user) =>
        user
          .withCookie()
          .post('/admin/login', { name, password: passwords.old }, { 'user-agent': 'password' }),
      isAcknowledged: opensDashboard,
      effect: { passwordSessions: 1 },
      notIdempotent: everySignInIsNew,
    },
    {
      name: 'sign in with the passkey',
      async prepare(user) {
        const guest = user.withCookie()
        const credential = authenticator.signChallenge(await readChallenge(guest, '/admin/login'))
        return guest.post('/admin/login', { credential }, { 'user-agent': 'passkey' })
      },
      isAcknowledged: opensDashboard,
      effect: { passkeySessions: 1 },
      notIdempotent: 'docs/security.md#accounts: challenges are single-use',
    },
    {
      name: 'remove the passkey',
      prepare: removePasskey,
      isAcknowledged: endsSessions,
      effect: { passwordSessions: 0, passkeySessions: 0, passkeys: 0 },
      isRetraction: true,
    },
    {
      name: 'change a leaked password',
      prepare: changeLeakedPassword,
      isAcknowledged: reportsDone,
      effect: { passwordSessions: 0, passkeySessions: 0, passkeys: 0 },
      isRetraction: true,
    },
    { ...close(), effect: { passwordSessions: 0, passkeySessions: 0, passkeys: 0 } },
  ],
})

const sessions = defineSubject<account.Browser & { readonly phone: account.Browser }>({
  name: 'the sessions of an account',
  async setUp({ server: { blog } }) {
    await account.createAccount(blog)
    await storePasskey(blog, name, { id: passkeyId, publicKey: '', agent: '', counter: 0 })
    return { ...(await account.signIn(blog, 'laptop')), phone: await account.signIn(blog, 'phone') }
  },
  read: async ({ server: { blog } }, laptop) => ({
    laptop: await account.isSignedIn(blog, laptop),
    phone: await account.isSignedIn(blog, laptop.phone),
  }),
  operations: [
    {
      name: 'sign out',
      prepare: (user, { cookie }) => user.withCookie(cookie).post('/admin/logout', {}),
      isAcknowledged: redirectsTo(/signed=out/),
      effect: { laptop: false },
      isRetraction: true,
    },
    {
      name: 'revoke another session',
      prepare: (user, laptop) => viaAccount(laptop.phone.sessionId)(user, laptop),
      isAcknowledged: reportsDone,
      effect: { phone: false },
      isRetraction: true,
    },
    {
      name: 'sign out everywhere',
      prepare: (user, { phone }) => viaAccount('name="end" value="all"')(user, phone),
      isAcknowledged: endsSessions,
      effect: { laptop: false, phone: false },
      isRetraction: true,
    },
    {
      name: 'remove a passkey',
      prepare: removePasskey,
      isAcknowledged: endsSessions,
      effect: { laptop: false, phone: false },
      isRetraction: true,
    },
  ],
})

const stopped = { isTokenValid: false, isDescendantValid: false, isLinkValid: false }

/** The draft is the user's own, so only the reset ends its link. */
const issuedAccess = defineSubject<
  account.Browser & Record<'token' | 'descendant' | 'link' | 'resetLink', string>
>({
  name: 'the tokens and preview links of an account',
  async setUp(user) {
    const { blog } = user.server
    await blog.authors.add({ name, role: 'editor', email, password: passwords.old }, 'first')
    const { accessId } = (await blog.authors.setRole(name, 'admin', 'first')) ?? {}
    const browser = await account.signIn(blog, 'laptop')
    const { token } = await blog.tokens.create({
      name: 'deploy',
      scope: 'admin',
      createdBy: name,
      accessId,
    })
    const request = user.api(
      'POST',
      '/api/tokens',
      { name: 'child', scope: 'read' },
      { authorization: `Bearer ${token}` },
    )
    const { token: descendant } = JSON.parse((await user.load(request)).text) as { token: string }
    // Recording the first use is the second write.
    await blog.tokens.authenticate(descendant)
    const { post } = await blog.posts.create({ title: 'Plans', status: 'draft' }, { by: name })
    const { text } = await user.withCookie(browser.cookie).load(`/admin/posts/${post.id}`)
    const link = /\/preview\/\w+\?key=[\w.-]+/.exec(text)?.[0] ?? ''
    return { ...browser, token, descendant, link, resetLink: await createResetLink(user) }
  },
  read: async ({ server }, { token, descendant, link }) => ({
    isTokenValid: (await server.blog.tokens.authenticate(token)) !== undefined,
    isDescendantValid: (await server.blog.tokens.authenticate(descendant)) !== undefined,
    isLinkValid: (await server.app.request(link)).ok,
  }),
  operations: [
    { ...close(), effect: stopped },
    { name: 'reactivate', follows: 'close the account', ...reactivate('admin'), effect: {} },
    { ...changeRole('editor', {}), effect: stopped },
    { ...changeRole('admin', {}), follows: 'change the role to editor', effect: {} },
    {
      name: 'change a leaked password',
      prepare: changeLeakedPassword,
      isAcknowledged: reportsDone,
      effect: stopped,
      isRetraction: true,
    },
    {
      name: 'reset the password',
      prepare: (user, { resetLink }) => resetPassword(user, resetLink),
      isAcknowledged: reportsDone,
      effect: stopped,
      isRetraction: true,
    },
    {
      name: 'change the password',
      prepare: account.changePassword,
      isAcknowledged: reportsDone,
      effect: {},
      isRetraction: true,
    },
  ],
})

const invitation = defineSubject<string>({
  name: 'a pending invitation',
  async setUp(user) {
    await user.load(await invite(user))
    await user.server.blog.authors.setRole(name, 'author', 'first')
    return createLink(user)
  },
  read: async ({ server }, link) => ({
    ...(await account.readAccountFacts(server.blog)),
    isLinkValid: (await server.app.request(link)).ok,
  }),
  whenConcurrent: keepLowestRole,
  operations: [
    {
      name: 'accept',
      prepare: (user, link) =>
        user.withCookie().fill(link, 'name="key"', {
          set: { displayName: 'Ana B.', email: newEmail, ...account.newPassword(passwords.linked) },
        }),
      isAcknowledged: opensDashboard,
      effect: { password: 'linked', displayName: 'Ana B.', email: newEmail, isLinkValid: false },
    },
    changeRole('contributor', { isLinkValid: false }),
    close({ isLinkValid: false }),
  ],
})

const issuedLink = defineSubject<string>({
  name: 'a link that an administrator has issued',
  async setUp({ server: { blog, clock } }) {
    await blog.authors.add({ name, role: 'admin', email, password: passwords.old }, 'first')
    const issuer = await changeProfile(blog, name, { url: 'https://ana.example/' })
    const invitee = await blog.authors.add({ name: 'zoe', role: 'admin' }, name)
    const web = { clock, config: { secret }, links: { absolute: (path: string) => path } }
    return createInvitationUrl(web as AppContext, invitee, issuer)
  },
  read: async ({ server }, link) => ({
    ...(await account.readAccountFacts(server.blog)),
    isLinkValid: (await server.app.request(link)).ok,
  }),
  whenConcurrent: keepLowestRole,
  operations: [
    changeRole('editor', { isLinkValid: false }),
    close({ isLinkValid: false }),
    {
      name: 'reactivate the administrator',
      follows: 'close the account',
      ...reactivate('admin'),
      effect: { role: 'admin' },
    },
  ],
})

const switchReviewEmails = (isOn: boolean) => async (user: User, browser: account.Browser) => {
  const request = await viaAccount('name="reviewEmails"', { reviewEmails: 'on' })(user, browser)
  if (!isOn && request.body instanceof URLSearchParams) request.body.delete('reviewEmails')
  return request
}

const reviewEmails = defineSubject<account.Browser>({
  name: 'the review emails of an account',
  async setUp({ server: { blog } }) {
    await blog.authors.add({ name, role: 'editor', email, password: passwords.old }, 'first')
    return account.signIn(blog, 'laptop')
  },
  async read({ server: { blog } }) {
    const stored = await blog.authors.read(name)
    return { isOn: stored?.reviewEmails?.isOn === true, url: stored?.url ?? '' }
  },
  operations: [
    {
      name: 'turn off',
      prepare: switchReviewEmails(false),
      isAcknowledged: reportsDone,
      effect: { isOn: false },
      isRetraction: true,
    },
    {
      name: 'turn on again',
      follows: 'turn off',
      prepare: switchReviewEmails(true),
      isAcknowledged: reportsDone,
      effect: { isOn: true },
    },
    {
      name: 'change the website',
      prepare: viaAccount('name="url"', { url: 'https://ana.example/' }),
      isAcknowledged: reportsDone,
      effect: { url: 'https://ana.example/' },
    },
  ],
})

const defineInvitee = (
  title: string,
  opening: Pick<Operation, 'prepare' | 'mayBeRejected'>,
  setUp: (user: User) => Promise<unknown>,
) =>
  defineSubject({
    name: title,
    setUp,
    read: ({ server }) => account.readAccountFacts(server.blog),
    operations: [
      { name: 'invite', ...opening, effect: { role: 'editor', displayName: name, email } },
      { ...changeRole('contributor', {}), follows: 'invite' },
      { ...close(), follows: 'invite' },
    ],
  })

export const accountSubjects = [
  role,
  credentials,
  signInMethods,
  sessions,
  issuedAccess,
  invitation,
  issuedLink,
  reviewEmails,
  defineInvitee('an unused username', { prepare: invite, mayBeRejected }, () => Promise.resolve()),
  defineInvitee('a closed account', reactivate('editor'), async ({ server: { blog } }) => {
    await account.createAccount(blog)
    await blog.authors.close(name, 'first')
  }),
  defineInvitee('a username that a restore reserved', reactivate('editor'), async ({ server }) => {
    const json = JSON.stringify({ schema: 1, createdAtMs: 1 })
    await server.blog.backups.restore({ type: 'authors', key: name, json })
    // The subject expects an email address, which a restore does not provide.
    await changeProfile(server.blog, name, { email })
  }),
]
