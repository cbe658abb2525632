/** The pages that end somebody's access say what would remain, and offer to revoke it. */

import { beforeEach, describe, expect, test } from 'vitest'

import { reportRemainingAccess } from '../../../../../src/cli/commands/report-remaining-access.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { storePasskey } from '../../../../support/change-account.ts'
import { overrideLimits } from '../../../../support/limits.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import { openTestApp, type TestApp } from '../../../../support/test-app.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { testPassword } from '../../../../support/watched-blog.ts'

type Browser = { readonly cookie?: string }

const timeout = new OperationError('BLOG_TIMEOUT', 'no response')
const revokedNotice = 'The selected tokens and preview links have been revoked.'
const newPassword = { password: 'a few good words', again: 'a few good words' }

let app: TestApp
let ann: Browser
let bob: Browser
beforeEach(async () => {
  app = openTestApp()
  app.blog.addAccount('ann', 'admin')
  app.blog.addAccount('bob', 'admin')
  ann = await app.blog.signIn('ann')
  bob = await app.blog.signIn('bob')
})

const load = async (browser: Browser, path: string): Promise<string> =>
  (await app.get(path, browser)).text()

const post = (browser: Browser, path: string, fields: Record<string, string> | URLSearchParams) =>
  app.form(path, fields, { 'sec-fetch-site': 'same-origin', ...browser })

/** Submits the first form of a page that contains `marker`. */
function submit(
  browser: Browser,
  html: string,
  marker: string,
  { set = {}, tick = [] }: { set?: Record<string, string>; tick?: string[] } = {},
): Promise<Response> {
  const form = html.match(/<form .*?<\/form>/gs)?.find((each) => each.includes(marker)) ?? ''
  const fields = sentForm(form, '', { tick })
  for (const [name, value] of Object.entries(set)) fields.set(name, value)
  return post(browser, /action="([^"]*)"/.exec(form)?.[1] ?? '', fields)
}

/** Presses one of Bob's buttons in the list of users. */
const manageBob = async (action: string, set = {}): Promise<Response> =>
  submit(ann, await load(ann, '/admin/people'), `value="${action}"`, {
    set: { do: action, ...set },
  })

const confirm = (browser: Browser, html: string, tick: string[] = []): Promise<Response> =>
  submit(browser, html, 'id="remaining-access"', { tick })

const follow = (browser: Browser, response: Response): Promise<string> =>
  load(browser, response.headers.get('location') ?? '')

const addToken = async (name: string, createdBy?: string): Promise<string> =>
  (await app.blog.tokens.create({ name, scope: 'write', createdBy })).id

const listTokens = async (): Promise<string[]> =>
  (await app.blog.tokens.list()).map(({ name }) => name).sort()

const readRole = async () => (await app.blog.authors.read('bob'))?.role

const addPasskey = (id: string) =>
  storePasskey(app.blog, 'bob', { id, publicKey: 'key', agent: 'w3m', counter: 0 })

/** @returns the post's id, and a function that tells whether its current preview link still works. */
async function addDraft(by: string, fields = {}) {
  const input = { title: 'Plans', body: 'Private.', status: 'draft', ...fields } as const
  const { id } = (await app.blog.posts.create(input, { by })).post
  const link = /\/preview\/\w+\?key=[\w.-]+/.exec(await load(ann, `/admin/posts/${id}`))?.[0] ?? ''
  const isLinkValid = async (): Promise<boolean> => (await app.get(link)).status === 200
  expect(await isLinkValid()).toBe(true)
  return { id, isLinkValid }
}

describe('deactivating an account', () => {
  test('preselects the tokens that the user created, and lists others that they may have', async () => {
    await addToken('own', 'bob')
    await addToken('older')
    await addToken('Bob', 'ann')
    await addToken('unrelated', 'ann')
    const html = await (await manageBob('close')).text()
    expect(await findHtmlErrors(html)).toEqual([])
    expect(html).toContain('<strong>older</strong>, write, creator unknown')
    expect(html).toContain('<strong>Bob</strong>, write, created by ann')
    expect(html).not.toContain('unrelated')
    expect(await readRole()).toBe('admin')

    const page = await follow(ann, await confirm(ann, html))
    expect([await readRole(), await listTokens()]).toEqual(['none', ['Bob', 'older', 'unrelated']])
    expect(page).toContain('can no longer sign in')
    expect(page).toContain(revokedNotice)
    expect(page).toContain('1 API token created by or named after Bob still works')
  })

  test('reports a token that the user created after the list was shown', async () => {
    const html = await (await manageBob('close')).text()
    await addToken('late', 'bob')
    expect(await follow(ann, await confirm(ann, html))).toContain('1 API token created by')
  })

  test('revokes nothing else if the request has no selection', async () => {
    await addToken('own', 'bob')
    const draft = await addDraft('bob')
    const response = await post(ann, '/admin/people', { do: 'close', name: 'bob' })
    expect(response.headers.get('location')).toBe('/admin/people?done=close&name=bob')
    expect([await readRole(), await listTokens()]).toEqual(['none', ['own']])
    expect(await draft.isLinkValid()).toBe(true)
    expect(await follow(ann, response)).not.toContain(revokedNotice)
  })

  test.each([
    ['author', 'only their own posts', true],
    ['editor', 'all unpublished posts', false],
  ] as const)('of an %s resets the preview links of %s', async (role, _posts, isOtherValid) => {
    app.blog.addAccount('bob', role)
    const scheduled = { status: 'published', publishedAt: '2099-01-01T00:00:00Z' }
    const posts = [await addDraft('bob'), await addDraft('bob', scheduled), await addDraft('ann')]
    await confirm(ann, await (await manageBob('close')).text())
    const valid = await Promise.all(posts.map((each) => each.isLinkValid()))
    expect(valid).toEqual([false, false, isOtherValid])
  })

  test('reports failed revocations, completes the others and offers a retry', async () => {
    const failing = await addToken('failing', 'bob')
    await addToken('other', 'bob')
    const draft = await addDraft('bob')
    app.blog.failing.set(`tokens.revoke ${failing}`, timeout)
    app.blog.failing.set(`posts.resetPreviewLinks ${draft.id}`, timeout)
    const response = await confirm(ann, await (await manageBob('close')).text())
    const html = await response.text()
    expect(await findHtmlErrors(html)).toEqual([])
    expect([response.status, await readRole(), await listTokens()]).toEqual([
      503,
      'none',
      ['failing'],
    ])
    expect(html).toContain('1 API token could not be revoked')
    expect(html).toContain('Some preview links could not be reset')

    app.blog.failing.clear()
    expect((await confirm(ann, html)).status).toBe(303)
    expect([await listTokens(), await draft.isLinkValid()]).toEqual([[], false])
  })

  test('is possible while tokens and posts cannot be listed, and says so', async () => {
    app.blog.failing.set('tokens.list', timeout).set('adminPosts.page', timeout)
    const html = await (await manageBob('close')).text()
    expect(html).toContain('Some API tokens may be missing')
    expect(await (await confirm(ann, html)).text()).toContain('preview links could not be reset')
    expect(await readRole()).toBe('none')
  })

  test('says so if there are more unpublished posts than one request resets', async () => {
    overrideLimits({ previewResetPostsMax: 1 })
    await addDraft('bob')
    await addDraft('bob')
    const html = await (await manageBob('close')).text()
    const warning = 'too many unpublished posts'
    expect(html).toContain(warning)
    expect(await (await confirm(ann, html)).text()).toContain(warning)
  })
})

describe('reviewing the remaining access of a deactivated account', () => {
  const deactivate = () => post(ann, '/admin/people', { do: 'close', name: 'bob' })

  test('revokes tokens and resets preview links once they are selected', async () => {
    await addToken('own', 'bob')
    const draft = await addDraft('ann')
    await deactivate()
    const html = await (await manageBob('revoke')).text()
    expect(await findHtmlErrors(html)).toEqual([])
    expect([await listTokens(), await draft.isLinkValid()]).toEqual([['own'], true])
    expect(await follow(ann, await confirm(ann, html, ['all']))).toContain(revokedNotice)
    expect([await readRole(), await listTokens(), await draft.isLinkValid()]).toEqual([
      'none',
      [],
      false,
    ])
  })

  test('does not preselect preview links, and reports an empty selection', async () => {
    const draft = await addDraft('ann')
    await deactivate()
    const response = await confirm(ann, await (await manageBob('revoke')).text())
    expect(await response.text()).toContain('Nothing was revoked')
    expect(await draft.isLinkValid()).toBe(true)
  })

  test('says so if nothing remains', async () => {
    await deactivate()
    expect(await (await manageBob('revoke')).text()).toContain('No API tokens or unpublished posts')
  })

  test('is suggested by the CLI', async () => {
    await addDraft('bob')
    const account = await app.blog.authors.close('bob', 'ann')
    const lines: string[] = []
    const print = (line: string): void => void lines.push(line)
    const terminal = { print, printStderr: print, prompt: print, isInteractive: false }
    if (account) await reportRemainingAccess({ blog: app.blog, terminal }, account, 'admin')
    expect(lines.join('\n')).toContain('"Review remaining access" at /admin/people')
    expect(await load(ann, '/admin/people')).toContain('Review remaining access')
  })
})

test('the account page does not repeat the Passkeys heading beside the new password', async () => {
  await addPasskey('one')
  const html = await load(bob, '/admin/account')
  expect(html).toContain('<legend>Remove passkeys</legend>')
  expect(html.match(/>Passkeys</g)).toHaveLength(1)
})

describe('changing a role', () => {
  test('says what an administrator may have added, and that the selection was revoked', async () => {
    await addDraft('ann')
    const html = await (await manageBob('role', { role: 'author' })).text()
    expect(html).toContain('they may have added users')
    expect(await follow(ann, await confirm(ann, html))).toContain(revokedNotice)
  })

  test('offers to revoke tokens and the preview links that a demoted user loses', async () => {
    await addToken('own', 'bob')
    const [own, other] = [await addDraft('bob'), await addDraft('ann')]
    await confirm(ann, await (await manageBob('role', { role: 'author' })).text())
    expect([await readRole(), await listTokens()]).toEqual(['author', []])
    expect([await own.isLinkValid(), await other.isLinkValid()]).toEqual([true, false])
  })

  test('revokes nothing if the role change is rejected', async () => {
    await addToken('own', 'bob')
    const html = await (await manageBob('role', { role: 'editor' })).text()
    await app.blog.authors.setRole('bob', 'contributor', 'ann')
    expect([(await confirm(ann, html)).status, await listTokens()]).toEqual([422, ['own']])
  })

  test('needs no confirmation for a promotion, or if nothing would remain', async () => {
    app.blog.addAccount('bob', 'editor')
    expect((await manageBob('role', { role: 'author' })).status).toBe(303)
    await addToken('own', 'bob')
    expect((await manageBob('role', { role: 'admin' })).status).toBe(303)
  })
})

describe.each([
  {
    page: 'the account page',
    async change(tick: string[], fields = newPassword) {
      const set = { old: testPassword, ...fields }
      return submit(bob, await load(bob, '/admin/account'), 'name="old"', { set, tick })
    },
  },
  {
    page: 'a reset link',
    async change(tick: string[], set = newPassword) {
      const link = /\/admin\/join\?key=[\w.-]+/.exec(await (await manageBob('link')).text())
      return submit({}, await load({}, link?.[0] ?? ''), 'name="key"', { set, tick })
    },
  },
])('setting a password with $page', ({ change }) => {
  let token: string
  beforeEach(async () => {
    await addPasskey('one')
    token = await addToken('own', 'bob')
  })
  const readAccess = async () => [(await app.blog.passkeys.list('bob')).length, await listTokens()]

  test('revokes passkeys and tokens only if they are selected', async () => {
    expect((await change([])).status).toBe(303)
    expect(await readAccess()).toEqual([1, ['own']])
    await app.blog.authors.setPassword('bob', testPassword, 'ann')
    bob = await app.blog.signIn('bob')
    expect((await change(['all', token])).status).toBe(303)
    expect(await readAccess()).toEqual([0, []])
  })

  test('revokes nothing, and keeps the selection, if the password is rejected', async () => {
    const html = await (await change(['all', token], { password: 'x', again: 'x' })).text()
    expect(await findHtmlErrors(html)).toEqual([])
    expect(await readAccess()).toEqual([1, ['own']])
    expect(html).toContain(`value="${token}" checked`)
    expect(html).toContain('name="removePasskeys" value="all" checked')
  })

  test('reports a token that could not be revoked', async () => {
    app.blog.failing.set('tokens.revoke', timeout)
    const response = await change([token])
    const cookie = response.headers.getSetCookie()[0]?.split(';')[0] ?? ''
    expect(await follow({ cookie }, response)).toContain('could not be revoked')
  })
})

describe('removing a passkey', () => {
  let html: string
  beforeEach(async () => {
    await addPasskey('one')
    html = await (await submit(bob, await load(bob, '/admin/account'), 'name="remove"')).text()
  })
  const isSignedIn = async (browser: Browser) => (await app.get('/admin', browser)).status === 200

  test('offers to sign out everywhere', async () => {
    expect(await findHtmlErrors(html)).toEqual([])
    const intruder = await app.blog.signIn('bob')
    expect((await confirm(bob, html)).headers.get('location')).toBe('/admin/login?signed=ended')
    expect([await app.blog.passkeys.list('bob'), await isSignedIn(intruder)]).toEqual([[], false])
  })

  test('keeps the sessions if the request has no selection', async () => {
    await post(bob, '/admin/account/passkeys', { remove: 'one' })
    expect([await app.blog.passkeys.list('bob'), await isSignedIn(bob)]).toEqual([[], true])
  })

  test('reports that signing out failed, and offers a retry', async () => {
    app.blog.failing.set('sessions.revokeAll', timeout)
    const failure = await (await confirm(bob, html)).text()
    expect(failure).toContain('Your sessions could not be signed out')
    app.blog.failing.clear()
    await confirm(bob, failure)
    expect(await isSignedIn(bob)).toBe(false)
  })
})

test('a user who is not an administrator can neither see nor revoke API tokens or others’ preview links', async () => {
  app.blog.addAccount('bob', 'author')
  bob = await app.blog.signIn('bob')
  const selection = { 'revokeToken[]': await addToken('older'), resetPreviews: 'all' }
  const draft = await addDraft('ann')
  expect(await load(bob, '/admin/account')).not.toContain(selection['revokeToken[]'])
  await post(bob, '/admin/account/passkeys', { remove: 'one', ...selection })
  await post(bob, '/admin/account/password', { old: testPassword, ...newPassword, ...selection })
  expect([await listTokens(), await draft.isLinkValid()]).toEqual([['older'], true])
})
