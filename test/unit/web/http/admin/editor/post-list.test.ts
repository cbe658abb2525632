import { beforeEach, expect, test, vi } from 'vitest'

import { unescapeHtml } from '../../../../../../src/common/encoding/text.ts'
import { OperationError } from '../../../../../../src/common/errors.ts'
import { limits } from '../../../../../../src/common/limits.ts'
import type { Search } from '../../../../../../src/search/search.ts'
import type { PostInput } from '../../../../../../src/store/blog/blog.ts'
import { findHtmlErrors } from '../../../../../support/validate-html.ts'
import { searchThreads } from '../../../../../../src/testing/simulator/world/search-threads.ts'
import { searchOn } from '../../../../../support/open-search.ts'
import { until } from '../../../../../support/program.ts'
import { confirmIfAsked, sentForm } from '../../../../../support/sent-form.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../../support/test-app.ts'

let app: TestApp
let headers: Record<string, string>
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ed', 'editor')
  headers = { 'sec-fetch-site': 'same-origin', ...(await startSession(app.blog, 'ed')) }
})

const show = async (path: string): Promise<string> => (await app.get(path, headers)).text()
const titlesIn = (html: string): readonly string[] =>
  Array.from(
    html.matchAll(/<h3><a href="\/admin\/posts\/\w+"[^>]*>([^<]*)/g),
    ([, title = '']) => title,
  )
const titles = async (query = ''): Promise<readonly string[]> =>
  titlesIn(await show(`/admin/posts${query}`))

async function write(title: string, more: PostInput = {}, by = 'ed'): Promise<string> {
  app.clock.advance(1)
  return (await app.blog.posts.create({ title, status: 'published', ...more }, { by })).post.id
}
const stored = (id: string) => app.blog.posts.read(id)

/** Submits the form whose tag contains `mark`. @returns the page after the redirect. */
async function press(
  html: string,
  mark: string,
  fields: Record<string, string>,
  tick: string[] = [],
) {
  const form = sentForm(html, mark, { tick })
  for (const [name, value] of Object.entries(fields)) form.set(name, value)
  const action = new RegExp(`<form method="post" action="([^"]*)" ${mark}`).exec(html)?.[1] ?? ''
  const send = (sent: URLSearchParams) => app.form(unescapeHtml(action), sent, headers)
  const response = await confirmIfAsked(await send(form), send)
  expect(response.status).toBe(303)
  return show(response.headers.get('location') ?? '')
}
const undo = (html: string): Promise<string> =>
  press(html, 'class="acts"', { undo: /name="undo" value="([^"]*)"/.exec(html)?.[1] ?? '' })

test('the post list shows drafts, scheduled and published posts by default', async () => {
  await write('Begun', { status: 'draft' })
  await write('Out')
  await write('Soon', { publishedAt: '2099-01-01T00:00:00Z' })
  await write('Gone', { status: 'deleted' })
  expect(await titles()).toEqual(['Begun', 'Soon', 'Out'])
  expect(await titles('?shelf=draft')).toEqual(['Begun'])
})

test('paginating the post list, with or without a filter, shows every post exactly once', async () => {
  const all: string[] = []
  for (let at = 0; at < 2 * limits.adminPagePosts + 20; at++) {
    all.push(`Post ${at}`)
    await write(`Post ${at}`, {
      tags: ['sea'],
      status: at < limits.adminPagePosts ? 'draft' : 'published',
    })
  }
  for (const query of ['', '?tag=sea']) {
    const seen: string[] = []
    for (let path: string | undefined = `/admin/posts${query}`; path !== undefined;) {
      const html = await show(unescapeHtml(path))
      seen.push(...titlesIn(html))
      path = /href="([^"]*)" rel="next"/.exec(html)?.[1]
    }
    expect(seen.sort(), query).toEqual(all.toSorted())
  }
})

test('the post list filters by tag, byline, month and type, including drafts', async () => {
  await write('May', { tags: ['Sea Fish'], author: 'Ola', publishedAt: '2020-05-31T23:30:00Z' })
  await write('June', { tags: ['Sea Fish'], author: 'Mara', publishedAt: '2020-06-15T00:00:00Z' })
  await write('Begun', { tags: ['Sea Fish'], status: 'draft' })
  await write('Contact', { kind: 'page', author: 'Ola' })
  expect(await titles('?tag=Sea+Fish')).toEqual(['Begun', 'June', 'May'])
  expect(await titles('?author=ola')).toEqual(['Contact', 'May'])
  expect(await titles('?tag=sea-fish&author=Ola')).toEqual(['May'])
  expect(await titles('?kind=page')).toEqual(['Contact'])
  expect(await titles('?month=2020-06')).toEqual(['June'])
  await app.blog.changeSettings({ timeZone: 'Asia/Tokyo' }, 'ed')
  expect(await titles('?month=2020-06')).toEqual(['June', 'May'])
})

test('post search uses the index instead of scanning published posts, and ranks titles first', async () => {
  let search: Search | undefined
  app = openTestApp({
    search: ({ blog, clock, log }) =>
      (search = searchOn(blog, { clock, log, threads: searchThreads(clock) })),
  })
  await addAccount(app.blog, 'ed', 'editor')
  headers = await startSession(app.blog, 'ed')
  await write('Old harbour')
  await write('Begun', { status: 'draft', body: 'At the old harbour.' })
  await write('Other')
  search?.start()
  await until('the index is complete', 30_000, () =>
    Promise.resolve(search?.state().isComplete === true),
  )
  const walked = vi.spyOn(app.blog.adminPosts, 'page')
  expect(await titles('?find=old+harbour')).toEqual(['Old harbour', 'Begun'])
  expect(walked.mock.calls.map(([{ statusFilter }]) => statusFilter)).toEqual([
    'draft',
    'scheduled',
    'unlisted',
  ])
  expect(await titles('?find=arbou'), 'a part of a word').toEqual(['Old harbour', 'Begun'])
  await search?.stop()
})

test('undoing a bulk publish restores undated drafts and preserves later edits', async () => {
  const [one, two, other] = [
    await write('One', { status: 'draft' }),
    await write('Two', { status: 'draft' }),
    await write('Other', { status: 'draft' }),
  ]
  const done = await press(await show('/admin/posts'), 'class="many"', { do: 'published' }, [
    one,
    two,
  ])
  expect(done).toContain('2 posts published.')
  expect(await findHtmlErrors(done)).toEqual([])
  expect((await app.get('/posts/two')).status).toBe(200)
  expect(await stored(other)).toMatchObject({ status: 'draft' })
  await app.blog.posts.save(one, { body: 'Since.' }, { ifMatch: '*', mode: 'change', by: 'ed' })
  await undo(done)
  expect(await stored(one)).toMatchObject({ status: 'draft', publishedAt: null, body: 'Since.' })
  expect((await app.get('/posts/two')).status).toBe(404)
})

test('bulk tagging and deleting can be undone, preserving pre-existing tags', async () => {
  const [had, got] = [
    await write('Had', { tags: ['Sea Fish'] }),
    await write('Got', { tags: ['A B'] }),
  ]
  const every = `${had} ${got}`
  const tagged = await press(await show('/admin/posts'), 'class="many"', {
    do: 'tag',
    tag: 'Sea Fish',
    every,
  })
  expect(await stored(got)).toMatchObject({ tagNames: ['A B', 'Sea Fish'] })
  await undo(tagged)
  expect([(await stored(had))?.tags, (await stored(got))?.tags]).toEqual([['sea-fish'], ['a-b']])
  const deleted = await press(tagged, 'class="many"', { do: 'deleted', every })
  expect(titlesIn(deleted)).toEqual([])
  expect(deleted).toContain('2 posts deleted.')
  expect(titlesIn(await undo(deleted))).toHaveLength(2)
})

test('authors can list and bulk-edit only their own posts, and a forged undo is ignored', async () => {
  const [mine, theirs] = [
    await write('Mine', { tags: ['sea'] }, 'ann'),
    await write('Theirs', { tags: ['sea'] }),
  ]
  await addAccount(app.blog, 'ann', 'author')
  headers = { ...headers, ...(await startSession(app.blog, 'ann')) }
  expect(await titles('?tag=sea')).toEqual(['Mine'])
  const done = await press(await show('/admin/posts'), 'class="many"', {
    do: 'deleted',
    every: `${mine} ${theirs}`,
  })
  expect(done).toContain('1 post deleted. 1 post could not be updated')
  const forged = Buffer.from(JSON.stringify({ undo: [[mine, { status: 'published' }]] }))
  await press(done, 'class="acts"', { undo: `${forged.toString('base64url')}.x` })
  expect([(await stored(mine))?.status, (await stored(theirs))?.status]).toEqual([
    'deleted',
    'published',
  ])
})

test('renaming a tag updates all its posts, merges with an existing tag and redirects', async () => {
  for (let at = 0; at <= limits.adminPagePosts; at++) await write(`Post ${at}`, { tags: ['js'] })
  const both = await write('Both', { tags: ['js', 'JavaScript'], status: 'draft' })
  const done = await press(await show('/admin/posts?tag=js'), 'class="find rename"', {
    rename: 'JavaScript',
  })
  expect(done).toContain(`Tag renamed in ${limits.adminPagePosts + 2} posts.`)
  expect(await stored(both)).toMatchObject({ tags: ['javascript'], tagNames: ['JavaScript'] })
  expect(await titles('?tag=js')).toEqual([])
  expect((await app.get('/tags/js/feed.atom')).headers.get('location')).toBe(
    '/tags/javascript/feed.atom',
  )
})

test('undoing a tag merge restores each post’s tags and preserves later edits', async () => {
  const old = await write('Old', { tags: ['JS'], unlisted: true })
  const both = await write('Both', { tags: ['JS', 'web'] })
  const other = await write('Other', { tags: ['web'] })
  app.clock.advance(1)
  const done = await press(await show('/admin/posts?tag=js'), 'class="find rename"', {
    rename: 'web',
  })
  app.clock.advance(1)
  await app.blog.posts.save(old, { body: 'Since.' }, { ifMatch: '*', mode: 'change', by: 'ed' })
  expect(await undo(done)).toContain('Changes to 2 posts undone.')
  expect(await stored(old)).toMatchObject({ tags: ['js'], tagNames: ['JS'], body: 'Since.' })
  expect((await stored(both))?.tags).toEqual(['js', 'web'])
  expect((await stored(other))?.tags).toEqual(['web'])
})

test('duplicating a post copies its content but not its URLs or date', async () => {
  const id = await write('Weekly', { body: 'News.', tags: ['week'], aliases: ['old'] })
  const link = /href="([^"]*)">Duplicate/.exec(await show(`/admin/posts/${id}`))?.[1] ?? ''
  const path = (await app.get(link, headers)).headers.get('location') ?? ''
  const form = sentForm(await show(path), 'id="writing"', { button: ['do', 'draft'] })
  await app.form(path, form, headers)
  expect(await stored(/\w{26}/.exec(path)?.[0] ?? '')).toMatchObject({
    title: 'Weekly',
    body: 'News.',
    tags: ['week'],
    status: 'draft',
    aliases: [],
    publishedAt: null,
  })
  expect(await stored(id)).toMatchObject({ slug: 'weekly', status: 'published' })
})

test('the post list shows the display name of another user who saved a post', async () => {
  await addAccount(app.blog, 'ann', 'author')
  await app.blog.posts.create({ title: 'Mine' }, { by: 'ed' })
  await app.blog.posts.create({ title: 'Hers' }, { by: 'ann' })
  const html = await (await app.get('/admin/posts', headers)).text()
  expect(html.match(/ by [\w ]+/g)).toEqual([' by Ann'])
})

test('shows each post’s author and email status, and no status that cannot be read', async () => {
  app = openTestApp({ sendsMail: true })
  await addAccount(app.blog, 'ed', 'editor')
  headers = await startSession(app.blog, 'ed')
  await write('Quiet', { author: 'Mara' })
  await app.blog.deliveries.add(await write('Sent'), { attempted: 12, sent: 10 })
  expect(await show('/admin/posts'), 'before it can be queued').not.toContain('Not emailed')
  app.clock.advance(120_000)
  const html = await show('/admin/posts')
  expect(html).toContain('<bdi>Mara</bdi> <span>Not emailed</span>')
  expect(html).toMatch(/\/delivery">Emails sent: 10<.*not received it: 2/)
  const outage = new OperationError('BLOG_TIMEOUT', 'no answer')
  vi.spyOn(app.blog.deliveries, 'readCounts').mockRejectedValue(outage)
  expect(await titles()).toEqual(['Sent', 'Quiet'])
  expect(await show('/admin/posts')).not.toMatch(/Not emailed|Emails sent/)
})

test('marks a web-only post as soon as it is published', async () => {
  app = openTestApp({ sendsMail: true })
  await addAccount(app.blog, 'ed', 'editor')
  headers = await startSession(app.blog, 'ed')
  await write('Quiet', { author: 'Mara', webOnly: true })
  expect(await show('/admin/posts')).toContain('<bdi>Mara</bdi> <span>Web only</span>')
})
