/** The rows for API tokens, app tokens and IndieAuth. */

import type { Blog, TokenView } from '../../../src/store/blog/blog.ts'
import { defineSubject, type Operation } from '../harness/subject.ts'
import type { Fields, HttpRequest, User } from '../harness/user.ts'
import * as account from './account-fixture.ts'

const { reportsDone } = account

/** The valid tokens with this name, or of this app. */
const listTokens = async ({ tokens }: Blog, label: string): Promise<TokenView[]> =>
  (await tokens.list()).filter(({ name, app = name }) => app === label)

const countTokens = async (blog: Blog, label: string): Promise<number> =>
  (await listTokens(blog, label)).length

async function revokeInList(user: User, path: string, label: string): Promise<HttpRequest> {
  const [token] = await listTokens(user.server.blog, label)
  return user.fill(path, `name="id" value="${token?.id ?? ''}"`, { button: ['do', 'end'] })
}

const revokeAsAdmin = (label: string): Operation => ({
  name: `revoke the token "${label}" in the admin`,
  prepare: (user) => revokeInList(user, '/admin/tokens', label),
  isAcknowledged: reportsDone,
  effect: { [label]: 0 },
  isRetraction: true,
})

const apiTokens = defineSubject<{ readonly id: string; readonly token: string }>({
  name: 'API tokens',
  async setUp({ server: { blog } }) {
    const created = await blog.tokens.create({ name: 'old', scope: 'write' })
    // Recording the first use is the second write.
    await blog.tokens.authenticate(created.token)
    return created
  },
  read: async ({ server: { blog } }, { token }) => ({
    old: Number((await blog.tokens.authenticate(token)) !== undefined),
    form: await countTokens(blog, 'form'),
    keyed: await countTokens(blog, 'keyed'),
  }),
  operations: [
    {
      name: 'create in the admin',
      prepare: (user) =>
        user.fill('/admin/tokens', 'value="create"', {
          button: ['do', 'create'],
          set: { name: 'form', days: '30' },
        }),
      isAcknowledged: ({ status }) => status === 200,
      effect: { form: 1 },
    },
    { ...revokeAsAdmin('form'), follows: 'create in the admin' },
    {
      name: 'create with POST',
      prepare: (user) =>
        user.api(
          'POST',
          '/api/tokens',
          { name: 'keyed', scope: 'read' },
          { 'idempotency-key': 'new-token' },
        ),
      effect: { keyed: 1 },
    },
    { ...revokeAsAdmin('keyed'), follows: 'create with POST' },
    revokeAsAdmin('old'),
    {
      name: 'revoke with DELETE',
      prepare: (user, { id }) => user.api('DELETE', `/api/tokens/${id}`),
      effect: { old: 0 },
      isRetraction: true,
    },
  ],
})

const clients = {
  old: 'https://old.example/',
  authorized: 'https://new.example/',
  identified: 'https://site.example/',
}
const codesAreSingleUse = 'docs/apps.md#indieauth: an authorization code can be used once'

/** Presses Allow on the consent page. @returns the fields that redeem the code. */
async function authorize(user: User, { cookie }: account.Browser, client: string): Promise<Fields> {
  const app = { client_id: client, redirect_uri: client }
  const page = `/admin/apps?${new URLSearchParams({ ...app, scope: 'create' }).toString()}`
  const form = await user
    .withCookie(cookie)
    .fill(page, 'value="allow"', { button: ['do', 'allow'] })
  const callback = new URL((await user.load(form)).headers.get('location') ?? '')
  return { ...app, code: callback.searchParams.get('code') ?? '' }
}

const postAsApp = (user: User, endpoint: string, fields: Fields): HttpRequest =>
  user.withCookie().post(`/indieauth/${endpoint}`, fields)

async function setUpOwner({ server: { blog } }: User): Promise<account.Browser> {
  await account.createAccount(blog)
  return account.signIn(blog, 'laptop')
}

const newAppTokens = defineSubject<account.Browser>({
  name: 'new app tokens',
  setUp: setUpOwner,
  read: async ({ server: { blog } }) => ({
    manual: await countTokens(blog, 'manual'),
    authorized: await countTokens(blog, clients.authorized),
    identified: await countTokens(blog, clients.identified),
  }),
  operations: [
    {
      name: 'create in the admin',
      prepare: (user, { cookie }) =>
        user.withCookie(cookie).fill('/admin/apps', 'value="create"', {
          button: ['do', 'create'],
          set: { name: 'manual' },
        }),
      isAcknowledged: ({ text }) => text.includes('ringpost_app_'),
      effect: { manual: 1 },
    },
    { ...revokeAsAdmin('manual'), follows: 'create in the admin' },
    {
      name: 'redeem a code for a token',
      prepare: async (user, browser) =>
        postAsApp(user, 'token', await authorize(user, browser, clients.authorized)),
      effect: { authorized: 1 },
      notIdempotent: codesAreSingleUse,
    },
    {
      name: 'redeem a code for the profile URL',
      prepare: async (user, browser) =>
        postAsApp(user, 'authorize', await authorize(user, browser, clients.identified)),
      effect: { identified: 0 },
      notIdempotent: codesAreSingleUse,
    },
    {
      name: 'change the password',
      prepare: account.changePassword,
      isAcknowledged: reportsDone,
      effect: { manual: 0, authorized: 0 },
      isRetraction: true,
    },
  ],
})

const revocation = { effect: { isValid: false }, isRetraction: true } as const

const appToken = defineSubject({
  name: 'an app token',
  async setUp(user) {
    const browser = await setUpOwner(user)
    const code = await authorize(user, browser, clients.old)
    const { text } = await user.load(postAsApp(user, 'token', code))
    const { access_token: token } = JSON.parse(text) as { access_token: string }
    // Recording the first use is the second write.
    await user.server.blog.apps.holder(token)
    return { ...browser, code, token }
  },
  read: async ({ server: { blog } }, { token }) => ({
    isValid: (await blog.apps.holder(token)) !== undefined,
  }),
  operations: [
    {
      name: 'revoke in the list of apps',
      prepare: (user, { cookie }) =>
        revokeInList(user.withCookie(cookie), '/admin/apps', clients.old),
      isAcknowledged: account.redirectsTo(/^\/admin\/apps/),
      ...revocation,
    },
    {
      name: 'revoke at the revocation endpoint',
      prepare: (user, { token }) => postAsApp(user, 'revoke', { token }),
      ...revocation,
    },
    {
      name: 'revoke at the token endpoint',
      prepare: (user, { token }) => postAsApp(user, 'token', { action: 'revoke', token }),
      ...revocation,
    },
    {
      name: 'reuse its code',
      prepare: (user, { code }) => postAsApp(user, 'token', code),
      isAcknowledged: ({ status }) => status === 400,
      ...revocation,
    },
  ],
})

export const tokenSubjects = [apiTokens, newAppTokens, appToken]
