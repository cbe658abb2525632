/**
 * Renders admin pages in many states. All user content is Greek or digits, so any other text on a page is interface
 * text.
 */

import { loginTries } from '../../src/web/http/admin/common/login-limit.ts'
import { adminRoutes } from '../../src/web/http/admin/routes.ts'
import type { SetupOffer } from '../../src/web/http/context/app-context.ts'
import { OperationError } from '../../src/common/errors.ts'
import { limits } from '../../src/common/limits.ts'
import type { PostInput, PostView, SettingsChange } from '../../src/store/blog/blog.ts'
import { sentForm } from './sent-form.ts'
import { addAccount, openTestApp, startSession, testPassword, type TestApp } from './test-app.ts'

const unavailable = new OperationError('BLOG_UNAVAILABLE', 'ω')
const sameOrigin = { 'sec-fetch-site': 'same-origin' }
const acceptJson = { accept: 'application/json' }

export const greekSettings: SettingsChange = {
  title: 'Ιστολόγιο',
  tagline: 'Σημειώσεις',
  about: 'Γράφω.',
  colophon: 'Φτιάχτηκε.',
  stuff: [{ name: 'Μολύβι', url: 'https://pencil.example/' }],
  menu: [{ name: 'Σελίδα', url: '/pages/page' }],
  kinds: [
    {
      name: 'dish',
      schema: {
        type: 'object',
        title: 'Πιάτο',
        properties: {
          hot: { type: 'boolean', title: 'Ζεστό' },
          at: { type: 'string', format: 'date-time', title: 'Ώρα' },
        },
      },
    },
  ],
}

type Headers = Readonly<Record<string, string>>

interface Fixture {
  readonly app: TestApp
  readonly pages: Map<string, string>
  readonly languages: Headers
  /** Signs the user in and returns their request headers. */
  readonly as: (name: string) => Promise<Record<string, string>>
}

/** @param language - the `Accept-Language` header. @returns each page's HTML, keyed by a description of its state. */
export async function renderAdminStates(language: string): Promise<ReadonlyMap<string, string>> {
  const pages = new Map<string, string>()
  const languages = { 'accept-language': language }
  await readSetup(pages, languages)
  const fixture = await openFixture(pages, languages)
  await readLogin(fixture)
  const posts = await createPosts(fixture)
  await readAll(fixture)
  await readWriting(fixture, posts)
  await readMerging(fixture, posts)
  await readAccount(fixture)
  await readRejections(fixture)
  return pages
}

async function openFixture(pages: Fixture['pages'], languages: Headers): Promise<Fixture> {
  const app = openTestApp()
  await app.blog.changeSettings({ ...greekSettings, language: 'el' }, 'ann')
  for (const [name, role] of [
    ['ann', 'admin'],
    ['ed', 'editor'],
    ['bob', 'author'],
  ] as const) {
    await addAccount(app.blog, name, role)
  }
  const as = async (name: string): Promise<Record<string, string>> => ({
    ...languages,
    ...sameOrigin,
    ...(await startSession(app.blog, name)),
  })
  return { app, pages, languages, as }
}

/** Records a page after following any redirect. For a JSON response, records the HTML that a script would display. */
async function recordPage(
  { app, pages }: Fixture,
  name: string,
  response: Response,
  headers: Record<string, string>,
): Promise<string> {
  const next = response.headers.get('location')
  const shown = next === null ? response : await app.get(next, headers)
  const text = await shown.text()
  const isJson = shown.headers.get('content-type')?.includes('json') === true
  pages.set(name, isJson ? extractDisplayedText(JSON.parse(text) as object) : text)
  return text
}

/** Extracts the HTML fragments and error messages from a JSON response. */
function extractDisplayedText(response: object): string {
  const {
    parts = {},
    errors = [],
    detail = '',
  } = response as {
    readonly parts?: Readonly<Record<string, string>>
    readonly errors?: readonly { readonly message: string }[]
    readonly detail?: string
  }
  const faults = errors.length === 0 ? [detail] : errors.map(({ message }) => message)
  return [...Object.values(parts), ...faults].join('\n')
}

async function readSetup(pages: Fixture['pages'], languages: Headers): Promise<void> {
  let state: ReturnType<SetupOffer['stateOf']> = 'open'
  const setup: SetupOffer = {
    isOpen: () => true,
    stateOf: () => state,
    use: (createAccount) => createAccount(),
  }
  const app = openTestApp({ setup })
  const read = async (name: string, response: Response): Promise<void> => {
    pages.set(name, await response.text())
  }
  const path = '/admin/setup?token=1'
  await app.blog.changeSettings(greekSettings, 'ann')
  await read('login of a new blog', await app.get('/admin/login', languages))
  await read('setup', await app.get(path, languages))
  const headers = { ...languages, ...sameOrigin }
  const fields = { token: '1', title: '', name: 'Ζωή', account: '', password: '1', again: '2' }
  await read('setup: refused', await app.form('/admin/setup', fields, headers))
  const more = {
    ...fields,
    title: 'Α',
    account: 'zoe',
    password: testPassword,
    again: testPassword,
  }
  app.blog.riak.faults.fail({ call: 'put', type: 'sites' }, unavailable)
  await read('setup: away', await app.form('/admin/setup', { ...more, name: 'zoe' }, headers))
  for (const closed of ['wrong', 'used', 'expired'] as const) {
    state = closed
    await read(`setup: ${closed}`, await app.get(path, languages))
  }
  const without = openTestApp()
  await without.blog.changeSettings(greekSettings, 'ann')
  await read('setup: none', await without.get(path, languages))
}

async function readLogin(fixture: Fixture): Promise<void> {
  const { app, languages } = fixture
  const headers = { ...languages, ...sameOrigin }
  for (const state of ['', 'out', 'here', 'ended', 'ready']) {
    const path = `/admin/login?signed=${state}`
    await recordPage(fixture, path, await app.get(path, languages), headers)
  }
  const send = async (name: string, fields: Record<string, string>): Promise<void> => {
    await recordPage(
      fixture,
      `login: ${name}`,
      await app.form('/admin/login', fields, headers),
      headers,
    )
  }
  await send('no name', { name: 'Ζωή', password: '1' })
  app.blog.riak.faults.fail({ call: 'get', type: 'authors' }, unavailable)
  await send('away', { name: 'ann', password: '1' })
  app.blog.riak.faults.clear()
  for (let n = 0; n <= loginTries + 1; n++) await send('wrong', { name: 'ed', password: '1' })
}

interface Posts {
  readonly published: PostView
  readonly draft: PostView
  readonly scheduled: PostView
  readonly deleted: PostView
  readonly page: PostView
  readonly clash: PostView
}

async function createPosts({ app, as }: Fixture): Promise<Posts> {
  const { posts, comments, drafts } = app.blog
  const add = async (slug: string, input: PostInput = {}): Promise<PostView> => {
    const defaults = { title: 'Τίτλος', body: 'Άλφα.\n\nΒήτα.\n\nΓάμα.\n', tags: ['γάτα'] }
    return (await posts.create({ ...defaults, slug, author: 'Άννα', ...input }, { by: 'ann' })).post
  }
  const published = await add('published', { status: 'published' })
  const later = new Date(app.clock.nowMs() + 86_400_000).toISOString()
  const first = await add('clash')
  const on = { ifMatch: [first.revision], mode: 'change' } as const
  const word = (to: string): string => first.body.replace('Βήτα', to)
  await posts.save(first.id, { body: word('Δέλτα'), title: 'Ένα' }, { ...on, by: 'ann' })
  const clash = await posts.save(
    first.id,
    { body: word('Ζήτα'), title: 'Δύο' },
    { ...on, by: 'ed' },
  )
  await comments.add(published.id, { author: 'Νίκος', body: 'Λόγια' }, { verdict: 'pending' })
  const created = {
    published,
    draft: await add('draft', { type: 'dish', data: { hot: true } }),
    scheduled: await add('scheduled', { status: 'published', publishedAt: later }),
    deleted: await add('deleted', { status: 'deleted' }),
    page: await add('page', { kind: 'page', status: 'published' }),
    clash: clash!.post,
  }
  const typed = { fields: { title: '', body: 'Σκέψη' }, basedOn: [], replaces: [] }
  await drafts.save(posts.freshId(), 'ann', typed)
  await drafts.save(created.draft.id, 'ann', { ...typed, basedOn: [created.draft.revision] })
  await drafts.save(created.draft.id, 'ed', { ...typed, basedOn: [created.draft.revision] })
  await as('ann')
  await app.blog.settle()
  return created
}

/** Renders every page in the menu for each role. */
async function readAll(fixture: Fixture): Promise<void> {
  for (const name of ['ann', 'ed', 'bob']) {
    const headers = await fixture.as(name)
    for (const { path, get, menu } of adminRoutes) {
      if (get === undefined || menu === undefined) continue
      await recordPage(fixture, `${path} of ${name}`, await fixture.app.get(path, headers), headers)
    }
  }
}

async function readWriting(fixture: Fixture, posts: Posts): Promise<void> {
  const { app } = fixture
  const headers = await fixture.as('ann')
  const visit = async (path: string): Promise<string> =>
    recordPage(fixture, path, await app.get(path, headers), headers)
  for (const filter of ['draft', 'scheduled', 'published', 'deleted', 'conflict']) {
    await visit(`/admin/posts?shelf=${filter}`)
    await visit(`/admin/posts?shelf=${filter}&find=${encodeURIComponent('ω')}`)
  }
  await visit(`/admin/posts?thrown=${posts.draft.id}`)
  await visit('/admin/posts/new')
  await visit('/admin/posts/new?first')
  for (const { id } of Object.values(posts)) {
    await visit(`/admin/posts/${id}`)
    await visit(`/admin/preview/${id}`)
  }
  const { id } = posts.published
  const path = `/admin/posts/${id}`
  await visit(`${path}/handover?done`)
  await visit('/admin/handover')
  await visit(`/admin/handover?byline=${encodeURIComponent(posts.published.author)}`)
  const press = async (
    action: string,
    typed: Record<string, string> = {},
    more: Headers = {},
  ): Promise<void> => {
    const form = sentForm(await (await app.get(path, headers)).text(), 'id="writing"')
    for (const [name, text] of Object.entries({ do: action, ...typed })) form.set(name, text)
    const all = { ...headers, ...more }
    const how = `${action} ${JSON.stringify(typed).slice(0, 60)} ${more['accept'] ?? ''}`
    await recordPage(fixture, `pressed: ${how}`, await app.form(path, form, all), headers)
  }
  const wrong = { title: '', relations: 'ω', slug: '...', aliases: '../ω' }
  for (const more of [{}, acceptJson]) {
    for (const action of ['keep', 'draft', 'publish', 'delete', 'restore'])
      await press(action, {}, more)
    await press('keep', wrong, more)
    await press('keep', { title: 'ω'.repeat(limits.titleCharsMax + 1) }, more)
    await press('keep', { writer: 'bob' }, more)
    await press('keep', { slug: 'page' }, more)
  }
  const outdated = sentForm(await (await app.get(path, headers)).text(), 'id="writing"')
  for (const more of [{}, acceptJson]) {
    const response = await app.form(`${path}/removed`, outdated, { ...headers, ...more })
    await recordPage(fixture, `outdated ${JSON.stringify(more)}`, response, headers)
  }
  await visit(path)
}

async function readMerging(fixture: Fixture, { clash, published }: Posts): Promise<void> {
  const { app } = fixture
  const headers = await fixture.as('ann')
  const path = `/admin/posts/${clash.id}`
  const visit = async (at: string): Promise<string> =>
    recordPage(fixture, at, await app.get(at, headers), headers)
  await visit(`/admin/posts/${published.id}/history`)
  const history = await visit(`${path}/history`)
  await visit(`${path}?restored&outdated`)
  const revisions = [...history.matchAll(/name="a" value="([0-9a-f]{64})"/g)].map(([, id]) => id)
  for (const view of ['one', 'two']) {
    await visit(`${path}/compare?a=now&b=${revisions.at(-1)}&view=${view}`)
    await visit(`${path}/compare?a=${revisions.at(-1)}&b=${revisions.at(1)}&view=${view}`)
  }
  const page = await visit(`${path}/conflicts`)
  const ids = [...new Set([...page.matchAll(/id="resolve-([0-9a-f]{64})-/g)].map(([, id]) => id))]
  const decide = async (name: string, fields: Record<string, string>): Promise<void> => {
    const response = await app.form(`${path}/conflicts`, fields, headers)
    await recordPage(fixture, `conflicts: ${name}`, response, headers)
  }
  await decide('one of them', { [`answer-${ids[0]}`]: 'hidden' })
  await decide('all', Object.fromEntries(ids.map((id) => [`answer-${id}`, 'shown'])))
  await decide('too late', { [`answer-${ids[0]}`]: 'own', [`own-${ids[0]}`]: 'ω' })
  await visit(`${path}/history`)
}

async function readAccount(fixture: Fixture): Promise<void> {
  const { app } = fixture
  const headers = await fixture.as('bob')
  for (const done of ['profile', 'password', 'session']) {
    const path = `/admin/account?done=${done}`
    await recordPage(fixture, path, await app.get(path, headers), headers)
  }
  const send = async (
    name: string,
    path: string,
    fields: Record<string, string>,
  ): Promise<void> => {
    await recordPage(fixture, `account: ${name}`, await app.form(path, fields, headers), headers)
  }
  const password = '/admin/account/password'
  await send('wrong', '/admin/account', { displayName: '', email: 'ω', url: 'ω ω' })
  await send('differing', password, { old: '1', password: '1', again: '2' })
  await send('short', password, { old: testPassword, password: '1', again: '1' })
  for (let n = 0; n <= loginTries; n++) {
    await send('not theirs', password, { old: '1', password: '1', again: '1' })
  }
}

/** Renders rejected forms and forbidden pages. */
async function readRejections(fixture: Fixture): Promise<void> {
  const { app, languages } = fixture
  const headers = await fixture.as('bob')
  const other = await app.blog.posts.bySlug('page')
  const id = other.kind === 'post' ? other.post.id : ''
  for (const path of ['/admin/settings', `/admin/posts/${id}`]) {
    await recordPage(fixture, `forbidden: ${path}`, await app.get(path, headers), headers)
  }
  const signedOut = { ...languages, ...sameOrigin }
  const send = async (name: string, path: string, as: Record<string, string>): Promise<void> => {
    await recordPage(fixture, name, await app.form(path, { email: '', old: '' }, as), as)
  }
  await send('signed out', '/admin/posts/new', signedOut)
  await send('signed out: form', '/admin/account', signedOut)
  await send('signed out: files', '/admin/media', signedOut)
  const unreadSession = await fixture.as('bob')
  app.blog.riak.faults.fail({ call: 'get', type: 'tokens' }, unavailable)
  await send('away: form', '/admin/account', unreadSession)
  app.blog.riak.faults.clear()
}
