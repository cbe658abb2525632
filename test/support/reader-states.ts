/**
 * Renders every public page in every state. All user content is Greek or digits, so any other text on a page is
 * interface text.
 */

import { pageStaleMs } from '../../src/web/http/cache/page-cache.ts'
import { previewLink } from '../../src/web/http/pages/preview-link.ts'
import { commentBurstMax, previewBurstMax } from '../../src/web/http/request/sender.ts'
import { OperationError } from '../../src/common/errors.ts'
import { limits } from '../../src/common/limits.ts'
import { SearchUnavailableError } from '../../src/search/search-thread.ts'
import type { Search, SearchResponse } from '../../src/search/search.ts'
import type { PostInput, PostView, SettingsChange } from '../../src/store/blog/blog.ts'
import { overrideLimits } from './limits.ts'
import { restoreComment } from './restore-comment.ts'
import { countSpam, scriptedCheck } from './spam-checks.ts'
import { addAccount, openTestApp, startSession, type TestApp } from './test-app.ts'

const secret = 'a secret of tests'
const unavailable = new OperationError('BLOG_UNAVAILABLE', 'ω')
const crossSite = { 'sec-fetch-site': 'cross-site', origin: 'https://evil.example' }
const commentFields = { author: 'Ζωή', email: '', url: '', body: 'Καλό' }

/** Markdown whose rendering includes translated labels. */
const labelledMarkdown =
  '> [!NOTE]\n> α\n\n> [!TIP]\n> β\n\n> [!IMPORTANT]\n> γ\n\n> [!WARNING]\n> δ\n\n> [!CAUTION]\n> ε\n\n' +
  '- [x] ζ\n- [ ] η\n'

const settings: SettingsChange = {
  title: 'Ιστολόγιο',
  tagline: 'Σημειώσεις',
  about: `Γράφω.\n\n${labelledMarkdown}`,
  colophon: `Φτιάχτηκε.\n\n${labelledMarkdown}`,
  stuff: [{ name: 'Μολύβι', url: 'https://pencil.example/' }],
  menu: [{ name: 'Σελίδα', url: '/pages/page' }],
  spamSince: 2009,
  spamBefore: 1_234,
  kinds: [
    {
      name: 'dish',
      schema: {
        type: 'object',
        title: 'Πιάτο',
        properties: {
          hot: { type: 'boolean', title: 'Ζεστό' },
          day: { type: 'string', format: 'date', title: 'Μέρα' },
          at: { type: 'string', format: 'date-time', title: 'Ώρα' },
        },
      },
    },
  ],
}

interface Fixture {
  readonly app: TestApp
  /** The next search result or error. */
  found: Partial<SearchResponse> | Error
  /** The posts, by slug. */
  readonly posts: Map<string, PostView>
  readonly pages: Map<string, string>
}

/** @returns each response body, keyed by a description of its state. */
export async function renderPublicStates(language: string): Promise<ReadonlyMap<string, string>> {
  overrideLimits({ pageComments: 20 })
  const fixture = await openFixture(language)
  await fill(fixture)
  await readPages(fixture)
  await readSearch(fixture)
  await writeComments(fixture)
  await readErrors(fixture)
  await readEmpty(fixture, language)
  return fixture.pages
}

async function openFixture(language: string): Promise<Fixture> {
  const fixture: { found: Fixture['found'] } = { found: {} }
  const response: SearchResponse = {
    results: [],
    total: 0,
    isLoose: false,
    meant: undefined,
    state: { isComplete: true, known: 0, archive: 0, unread: 0 } as SearchResponse['state'],
  }
  const search: Search = {
    start: () => undefined,
    stop: () => Promise.resolve(),
    state: () => response.state,
    find: () =>
      fixture.found instanceof Error
        ? Promise.reject(fixture.found)
        : Promise.resolve({ ...response, ...fixture.found }),
  } as Partial<Search> as Search
  const app = openTestApp({
    search: () => search,
    spam: { check: scriptedCheck(), mode: 'act' },
  })
  await app.blog.changeSettings({ ...settings, language }, 'ann')
  await countSpam(app.blog.riak, 7)
  await addAccount(app.blog, 'ann', 'editor')
  return Object.assign(fixture, { app, posts: new Map(), pages: new Map() })
}

async function fill({ app, posts }: Fixture): Promise<void> {
  const write = async (slug: string, input: PostInput = {}): Promise<void> => {
    const defaults = { title: 'Τίτλος', body: 'Κείμενο.', tags: ['γάτα'], author: 'Άννα' }
    const publishedAt = '2016-03-02T10:00:00.000Z'
    const { post } = await app.blog.posts.create(
      { ...defaults, slug, publishedAt, status: 'published', ...input },
      { by: 'ann' },
    )
    posts.set(slug, post)
  }
  const part = (place: number): PostInput => ({
    relations: [{ type: 'part of', to: 'series', properties: { place } }],
  })
  const heading = `## Κεφάλαιο\n\n${'Λόγια και άλλα λόγια. '.repeat(60)}\n\n`
  await write('series')
  await write('one', part(1))
  await write('two', {
    ...part(2),
    body:
      `${heading.repeat(4)}\`\`\`\nκώδικας\n\`\`\`\n\nΛέξη[^1].\n\n[^1]: Σημείωση.\n\n` +
      'https://youtu.be/aaaaaaaaaaa\n\nhttps://vimeo.com/123456\n\n' +
      'https://www.openstreetmap.org/#map=12/1.5/2.5\n\nhttps://www.google.com/maps?q=1\n\n' +
      `https://social.example/@zoe/123456789012345678\n\n${labelledMarkdown}`,
    type: 'dish',
    data: { hot: true, day: '2016-03-02', at: '2016-03-02T10:00:00.000Z' },
  })
  await write('three', { ...part(3), publishedAt: '2015-01-02T10:00:00.000Z' })
  await write('unplaced', { relations: [{ type: 'part of', to: 'πουθενά' }] })
  await write('german', {
    relations: [{ type: 'translation of', to: 'two', properties: { language: 'el' } }],
  })
  await write('answer', { relations: [{ type: 'answers', to: 'two' }] })
  for (let n = 0; n < limits.listingPosts; n++) {
    await write(`more-${n}`, { body: '[α](/posts/two)', summary: 'Περίληψη' })
  }
  await write('film', { body: 'https://youtu.be/aaaaaaaaaaa\n' })
  await write('page', { kind: 'page' })
  await write('draft', { status: 'draft' })
  await write('gone')
  const gone = posts.get('gone')!
  await app.blog.posts.save(
    gone.id,
    { status: 'deleted' },
    { ifMatch: '*', mode: 'change', by: 'ann' },
  )
  await addComments({ app, posts })
  await app.blog.settle()
  app.clock.advance(limits.listingLagMs)
}

/** Adds nested replies, a reply to a hidden comment, and more than one page of comments. */
async function addComments({ app, posts }: Pick<Fixture, 'app' | 'posts'>): Promise<void> {
  const { comments } = app.blog
  let count = 0
  const addComment = async (slug: string, parent: string | null, more = {}): Promise<string> => {
    const added = await comments.add(
      posts.get(slug)!.id,
      { author: 'Νίκος', body: `Λόγια ${(count += 1)}`, parent },
      { verdict: 'approved', ...more },
    )
    return added!.comment.id
  }
  let parent: string | null = null
  for (let depth = 0; depth < 8; depth++) parent = await addComment('two', parent)
  await addComment('two', null, { account: 'ann' })
  const nameless = { author: '', email: '', url: '', body: 'Λόγια' }
  await restoreComment(app.blog, { postId: posts.get('two')!.id, parent: null }, nameless)
  const hidden = await addComment('one', null)
  await addComment('one', hidden)
  await comments.moderate(hidden, 'deleted', 'ann')
  const first = await addComment('series', null)
  for (let n = 0; n < limits.pageComments; n++) await addComment('series', first)
}

const read = async ({ app, pages }: Fixture, path: string, headers = {}): Promise<string> => {
  const text = await (await app.get(path, headers)).text()
  pages.set(path, text)
  return text
}

async function readPages(fixture: Fixture): Promise<void> {
  const { posts, app, pages } = fixture
  const paths = [
    ...['/', '/?page=2', '/?page=3', '/about', '/pages/page', '/subscribe', '/tags/γάτα/subscribe'],
    ...[
      '/archive',
      '/archive/2016',
      '/archive/2015',
      '/archive/2016/03',
      '/archive/2016/03?page=2',
    ],
    ...['/tags', '/tags/γάτα', '/tags/γάτα?page=2', '/nowhere', '/posts/gone', '/posts/draft'],
    ...[
      '/posts/series',
      '/posts/one',
      '/posts/two',
      '/posts/three',
      '/posts/unplaced',
      '/posts/german',
      '/posts/film',
    ],
    ...['/feed.atom', '/feed.rss', '/posts/two/comments.atom', '/opensearch.xml'],
  ]
  for (const path of paths) await read(fixture, encodeURI(path))
  const more = /\?comments=([^#"]+)#/.exec(pages.get('/posts/series') ?? '')?.[1] ?? 'none'
  await read(fixture, `/posts/series?comments=${more}`)
  const reply = /\?reply=([^#"]+)/.exec(pages.get('/posts/two') ?? '')?.[1] ?? 'none'
  await read(fixture, `/posts/two?reply=${reply}`)
  const issuer = await app.blog.authors.add({ name: 'issuer', role: 'editor' }, 'operator')
  await read(fixture, previewLink(posts.get('draft')!, issuer, app.clock.nowMs(), secret).path)
}

async function readSearch(fixture: Fixture): Promise<void> {
  const post = fixture.posts.get('two')!
  const piece = [{ text: 'Λέξη', isMatch: true }]
  const results = [{ post, title: piece, text: piece }] as unknown as SearchResponse['results']
  const state = (more: object) =>
    ({ isComplete: false, known: 3, unread: 0, ...more }) as SearchResponse['state']
  const responses: Record<string, Fixture['found']> = {
    nothing: {},
    one: { results, total: 1 },
    loose: { results, total: 1_234, isLoose: true, meant: 'λέξη' },
    beyond: { total: 3 },
    unread: { state: state({ unread: 2 }) },
    reading: { state: state({ archive: 2 }) },
    'reading-of': { state: state({ archive: 20 }) },
    starting: new SearchUnavailableError('BLOG_UNAVAILABLE', 'ω'),
    busy: new SearchUnavailableError('BLOG_OVERLOADED', 'ω'),
    away: unavailable,
  }
  await read(fixture, '/search')
  await read(fixture, `/search?q=${encodeURIComponent('ω'.repeat(limits.searchQueryCharsMax + 1))}`)
  for (const [name, found] of Object.entries(responses)) {
    fixture.found = found
    const page = name === 'loose' ? '&page=2' : ''
    const path = `/search?q=${encodeURIComponent(`λ${Object.keys(responses).indexOf(name)}`)}${page}`
    fixture.pages.set(`search: ${name}`, await (await fixture.app.get(path)).text())
  }
}

async function writeComments({ app, pages }: Fixture): Promise<void> {
  const { faults } = app.blog.riak
  const path = '/posts/two/comments'
  const ticket = /name="ticket" value="([^"]*)"/.exec(pages.get('/posts/two') ?? '')?.[1] ?? ''
  const send = async (
    name: string,
    fields: Record<string, string>,
    headers = {},
  ): Promise<Response> => {
    const response = await app.form(path, { ticket, ...commentFields, ...fields }, headers)
    pages.set(`comment: ${name}`, await response.clone().text())
    return response
  }
  const long = '1'.repeat(5_000)
  await send('empty', { author: '', body: '' })
  await send('wrong', { email: 'ω', url: 'ω ω' })
  await send('long', { author: long, email: long, url: long, body: long.repeat(20) })
  await send('answers nothing', { parent: 'ω' })
  await send('preview', { preview: '1' })
  await send('foreign', {}, crossSite)
  await send('too large', { body: 'ω'.repeat(limits.formBytesMax) })
  for (const failure of [unavailable, new OperationError('BLOG_TOO_LARGE', 'ω')]) {
    faults.fail({ call: 'put', type: 'comments' }, failure)
    await send(`not stored: ${failure.code}`, {})
    faults.clear()
  }
  const sent = await send('held', {})
  const cookie = (sent.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
  const id = /ringpost_own=([0-9A-Z]{26})/.exec(cookie)?.[1] ?? ''
  const visit = async (name: string, at: string, headers: Record<string, string> = { cookie }) => {
    pages.set(`comment: ${name}`, await (await app.get(at, headers)).text())
  }
  await visit('held, seen', '/posts/two?comment=held')
  await visit('signed in', '/posts/two', await startSession(app.blog, 'ann'))
  const edit = `${path}/${id}/edit`
  await visit('edit', edit)
  await visit('edit of another', edit, {})
  const save = async (name: string, fields: Record<string, string>): Promise<void> => {
    pages.set(`edit: ${name}`, await (await app.form(edit, fields, { cookie })).text())
  }
  await save('empty', { body: '' })
  await save('preview', { body: 'Νέο', preview: '1' })
  faults.fail({ call: 'put', type: 'comments' }, unavailable)
  await save('not stored', { body: 'Νέο' })
  faults.clear()
  await app.blog.comments.moderate(id, 'approved', 'ann')
  await visit('shown', `/posts/two?comment=shown`)
  faults.fail({ type: 'threads' }, unavailable)
  await visit('thread away', `/posts/two?comment=shown&x=1`)
  faults.clear()
  await save('deleted', { delete: '1' })
  await visit('deleted, seen', '/posts/two?comment=deleted')
  await save('gone', { body: 'Νέο' })
  const other = await send('another', { body: 'Άλλο' })
  await send('sent again after it was deleted', {})
  for (let n = 0; n < commentBurstMax; n++) await send('too many', { body: `Καλό ${n}` })
  const otherCookie = (other.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
  const otherId = /([0-9A-Z]{26})-\w+\.[\w-]+$/.exec(otherCookie)?.[1] ?? ''
  const again = await app.form(`${path}/${otherId}/edit`, { body: 'Νέο' }, { cookie: otherCookie })
  pages.set('edit: too many', await again.text())
  for (let n = 0; n <= previewBurstMax; n++) await send('too many previews', { preview: '1' })
  await visit('to nowhere', `/posts/two/comments/${'0'.repeat(26)}`)
}

async function readErrors(fixture: Fixture): Promise<void> {
  const { app, pages } = fixture
  const { riak } = app.blog
  await app.blog.changeSettings({ look: { home: 'excerpts' }, spamSince: null }, 'ann')
  pages.set('excerpts', await (await app.get('/?page=4')).text())
  pages.set('400', await (await app.get('/posts/two?comments=1')).text())
  pages.set('405', await (await app.send('DELETE', '/archive', undefined, { token: '' })).text())
  pages.set('404 of a form', await (await app.form('/nowhere', {})).text())
  riak.faults.fail({}, unavailable)
  app.clock.advance(pageStaleMs)
  pages.set('a copy', await (await app.get('/')).text())
  pages.set('503', await (await app.get('/archive/2014')).text())
  riak.faults.clear()
  riak.faults.fail({}, new OperationError('BLOG_REFUSED_BY_RIAK', 'ω'))
  pages.set('502', await (await app.get('/archive/2012')).text())
  riak.faults.clear()
  riak.hooks.get = () => Promise.reject(new Error('ω'))
  pages.set('500', await (await app.get('/archive/2013')).text())
}

/** Reads the pages of an empty blog, before and after its set-up. */
async function readEmpty({ pages }: Fixture, language: string): Promise<void> {
  for (const isOpen of [true, false]) {
    const setup = {
      isOpen: () => isOpen,
      stateOf: () => 'open' as const,
      use: () => Promise.resolve('used' as const),
    }
    const app = openTestApp({ setup })
    const spamSince = isOpen ? null : 2009
    await app.blog.changeSettings(
      { ...settings, about: '', colophon: '', language, spamSince },
      'ann',
    )
    for (const path of ['/', '/archive', '/tags', '/about']) {
      pages.set(`empty: ${path} ${isOpen}`, await (await app.get(path)).text())
    }
    app.blog.riak.faults.fail({}, unavailable)
    app.clock.advance(3_600_000)
    pages.set(
      `front page away ${isOpen}`,
      await (await app.get('/?x=1', { cookie: 'ringpost_x=1' })).text(),
    )
  }
}
