/** Compiles `examples/front-end` against the generated API types, and runs it on a blog that is under a path. */

import { spawnSync } from 'node:child_process'
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Hono } from 'hono'
import openapiTS, { astToString } from 'openapi-typescript'
import { expect, onTestFinished, test, vi } from 'vitest'

import manifest from '../../../../../package.json' with { type: 'json' }
import { OperationError } from '../../../../../src/common/errors.ts'
import type { Search } from '../../../../../src/search/search.ts'
import type { PostInput } from '../../../../../src/store/blog/blog.ts'
import { previewLink } from '../../../../../src/web/http/pages/preview-link.ts'
import { commentBurstMax } from '../../../../../src/web/http/request/sender.ts'
import { searchOn } from '../../../../support/open-search.ts'
import { freshFolder, until } from '../../../../support/program.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import { openTestApp, readToken, testSecret } from '../../../../support/test-app.ts'

const example = resolve('examples/front-end')
const blogUrl = 'https://blog.example/blog'
const markup = '<i>"x"</i>'

// The paths are computed, because the example has no types until they are generated.
const { createApi } = (await import(`${example}/client.mts`)) as {
  createApi: (url: string, send: (request: Request) => Promise<Response>) => unknown
}
const { createSite } = (await import(`${example}/site.mts`)) as {
  createSite: (api: unknown, token: string) => Hono
}

function openSite() {
  let search: Search | undefined
  const app = openTestApp({
    publicUrl: blogUrl,
    sendsMail: true,
    search: ({ blog, clock, log }) => (search = searchOn(blog, { clock, log })),
  })
  onTestFinished(() => search?.stop())
  const site = createSite(
    createApi(blogUrl, async (request) => app.fetch(request)),
    readToken,
  )
  async function visit(path: string, form?: URLSearchParams, ip = '192.0.2.1') {
    const headers = { 'sec-fetch-site': 'same-origin' }
    const response = await site.request(path, form && { method: 'POST', headers, body: form }, {
      ip,
    })
    const text = await response.text()
    expect(text).not.toContain('<i>')
    const titles = [...text.matchAll(/<h2><a [^>]*>([^<]*)/g)].map(([, title]) => title)
    return { status: response.status, ...Object.fromEntries(response.headers), text, titles }
  }
  async function publish(input: PostInput) {
    app.clock.advance(1_000)
    return (await app.blog.posts.create({ status: 'published', ...input }, { by: 'ana' })).post
  }
  const change = (id: string, input: PostInput) =>
    app.send('PATCH', `/blog/api/posts/${id}`, input, { headers: { 'if-match': '*' } })
  return { app, search: search!, visit, publish, change }
}

const page = (status: number, text: string) => ({ status, text: expect.stringContaining(text) })

test('the front end passes a strict type check with the dependencies that it declares', async () => {
  const project = freshFolder('front-end')
  onTestFinished(project.remove)
  cpSync(example, project.path, {
    recursive: true,
    filter: (path) => path !== join(example, 'node_modules'),
  })
  symlinkSync(resolve('node_modules'), join(project.path, 'node_modules'))
  const document = await (await openSite().app.get('/blog/api/openapi.json')).text()
  writeFileSync(join(project.path, 'api.d.ts'), astToString(await openapiTS(document)))
  const tsc = resolve('node_modules/typescript-7/bin/tsc')
  const { status, stdout } = spawnSync(process.execPath, [tsc], {
    cwd: project.path,
    encoding: 'utf8',
  })
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' })

  const own = JSON.parse(readFileSync(join(example, 'package.json'), 'utf8')) as typeof manifest
  expect({ ...manifest.dependencies, ...manifest.devDependencies }).toMatchObject({
    ...own.dependencies,
    ...own.devDependencies,
  })
})

test('the front end lists posts by page, tag, author, search terms and event date', async () => {
  const { app, search, visit, publish } = openSite()
  expect(await visit('/events')).toMatchObject(page(200, 'Nothing found'))
  for (const number of [1, 2, 3, 4, 5, 6])
    await publish({ title: `Boat ${number}`, author: 'Ana Lund', tags: ['Sea'] })
  await publish({ title: 'Boat shed', body: `\`${markup}\``, author: markup, tags: ['Land'] })
  const startDate = { type: 'string', title: 'Starts', format: 'date-time' } as const
  const schema = { type: 'object', title: 'Event', properties: { startDate } } as const
  await app.blog.changeSettings({ kinds: [{ name: 'event', schema }] }, 'ana')
  for (const year of ['2999', '2001', '2998'])
    await publish({
      title: year,
      kind: 'page',
      type: 'event',
      data: { startDate: `${year}-05-01T10:00:00Z` },
    })

  expect(await visit('/')).toMatchObject(page(200, 'href="?page=2"'))
  expect((await visit('/?page=2')).titles).toEqual(['Boat 2', 'Boat 1'])
  expect((await visit('/tags/sea?page=2')).titles).toEqual(['Boat 1'])
  expect((await visit('/authors')).text).toContain('"/authors/ana-lund">Ana Lund</a> (6)')
  expect((await visit('/authors/ana-lund?page=2')).titles).toEqual(['Boat 1'])
  expect((await visit('/events')).titles).toEqual(['2998', '2999'])
  expect((await visit('/pages/2998')).text).toContain('1 May 2998')
  for (const path of ['/?page=3', '/tags/none', '/authors/none', '/none'])
    expect(await visit(path), path).toMatchObject(page(404, 'Page not found'))
  expect(await visit('/?page=x')).toMatchObject(page(400, 'page must be'))

  search.start()
  await until('the index is built', 10_000, () => search.state().isComplete)
  expect((await visit('/search?q=boat&tag=land')).titles).toEqual(['Boat shed'])
  expect((await visit('/search?q=boat&tag=sea')).text).toContain('?q=boat&amp;tag=sea&amp;page=2')
  expect((await visit('/search?q=boat&page=2')).text).not.toContain('page=3')
  expect((await visit('/search?q=boat&page=3')).status).toBe(404)
  expect((await visit(`/search?q=${markup}`)).status).toBe(200)
})

test('the front end shows a post with its cover and links, and follows a renamed slug', async () => {
  const { visit, publish, change } = openSite()
  await publish({ title: 'Older', tags: ['sea'] })
  const body = '![A boat](/media/boat.png)\n\nSee [this](/posts/older) ![map](/media/map.png).'
  const post = await publish({ title: markup, slug: 'boat', body })
  await publish({ title: 'Newer' })

  const { text } = await visit('/posts/boat')
  expect(text.match(/(?<=(?:src|href)=")https:[^"]*/g)).toEqual(
    ['/media/boat.png', '/media/map.png'].map((path) => blogUrl + path),
  )
  expect(text).toContain('<a href="/posts/older">this</a>')
  expect(text).toMatch(/Previous <a href="\/posts\/older"[^]*Next <a href="\/posts\/newer"/)
  await change(post.id, { slug: 'båt' })
  expect(await visit('/posts/boat')).toMatchObject({ status: 301, location: '/posts/b%C3%A5t' })
  expect((await visit('/posts/b%C3%A5t')).status).toBe(200)
  expect(await visit('/pages/older')).toMatchObject({ status: 301, location: '/posts/older' })
})

test('the front end shows pinned posts, sections, profiles and search fields', async () => {
  const { app, visit, publish } = openSite()
  const search = { metaTitle: 'Boats for all', metaDescription: markup, socialImage: '/card.png' }
  const tagged = { tags: ['Sea', 'Wood'], section: 'wood' }
  await publish({ title: 'Boat', author: 'Ana', pinned: true, ...tagged, ...search })
  await publish({ title: 'Shed', author: 'Bo' })
  const profiles = [
    ['author/ana', { description: 'Builds *boats*.' }],
    ['tag/wood', { description: 'Oak and larch.' }],
  ] as const
  await app.blog.profiles.change(profiles, { by: 'ana' })

  expect((await visit('/')).titles).toEqual(['Boat', 'Shed'])
  expect((await visit('/authors/ana')).text).toContain('Builds <em>boats</em>.')
  expect((await visit('/tag/wood')).text).toMatch(/Oak and larch[^]*On other topics[^]*Shed/)
  const { text } = await visit('/posts/boat')
  expect(text).toContain('<title>Boats for all</title>')
  expect(text).toContain(`content="${blogUrl}/card.png"`)
  expect(text).toMatch(/>Wood<[^]*1 min read[^]*>Sea<[^]*Builds <em>/)
})

test('the front end shows a draft only with its preview key', async () => {
  const { app, visit, publish, change } = openSite()
  const draft = await publish({ title: 'Draft', body: 'Not yet.', status: 'draft' })
  const issuer = await app.blog.authors.add({ name: 'ed', role: 'editor' }, 'ana')
  const { path } = previewLink(draft, issuer, app.clock.nowMs(), testSecret)

  expect(await visit(path)).toMatchObject({
    ...page(200, 'Not yet.'),
    'cache-control': 'private, no-store',
  })
  for (const other of ['/posts/draft', `/preview/${draft.id}`, `${path}x`])
    expect((await visit(other)).status, other).toBe(404)
  await change(draft.id, { status: 'published' })
  expect(await visit(path)).toMatchObject({ status: 302, location: '/posts/draft' })
  await change(draft.id, { status: 'deleted' })
  expect(await visit(path)).toMatchObject(page(410, 'has been deleted'))
})

test('the front end relays comments, and keeps the text of one that fails', async () => {
  const { app, visit, publish, change } = openSite()
  const post = await publish({ title: 'Boat' })
  const form = sentForm((await visit('/posts/boat')).text, 'action="/posts/boat/comments"')
  const send = (ip?: string) => visit('/posts/boat/comments', form, ip)
  form.set('body', 'Fair winds')
  expect(await send()).toMatchObject({
    status: 422,
    text: expect.stringMatching(/Name: must not be empty\.[^]*Fair winds/),
  })

  form.set('author', markup)
  for (let count = 1; count < commentBurstMax; count++) expect((await send()).status).toBe(303)
  expect(await send()).toMatchObject({ ...page(429, 'Fair winds'), 'retry-after': '20' })
  const { comments } = await app.blog.comments.ofPost(post.id, { limit: 10, all: true })
  expect(comments).toHaveLength(1)
  await app.blog.comments.moderate(comments[0]!.id, 'pending', 'ana')
  const readHeld = async () => (await visit(`/posts/boat?held=${comments[0]!.id}`)).text
  expect(await readHeld()).not.toContain('Fair winds')
  expect(await readHeld()).toContain('awaiting moderation')
  await app.blog.comments.moderate(comments[0]!.id, 'approved', 'ana')
  expect(await readHeld()).toContain('Fair winds')
  expect(await readHeld()).not.toContain('awaiting moderation')
  const reply = { author: 'Bo', body: 'Thanks', parent: comments[0]!.id }
  await app.send('POST', `/blog/api/posts/${post.id}/comments`, reply)
  expect(await readHeld()).toMatch(/Fair winds<\/p>\s*<article[^]*Thanks/)

  await change(post.id, { commentsClosed: true })
  expect((await visit('/posts/boat')).text).not.toContain('<textarea')
  expect(await send('192.0.2.2')).toMatchObject(page(403, 'Comments are closed'))

  const log = vi.spyOn(console, 'error').mockReturnValue()
  onTestFinished(() => log.mockRestore())
  app.blog.riak.faults.fail({}, new OperationError('BLOG_UNSETTLED', 'some nodes are unreachable'))
  expect(await send('192.0.2.2')).toMatchObject(page(503, 'Fair winds'))
  expect(await visit('/posts/other')).toMatchObject(page(503, 'temporarily unavailable'))
})

test('the front end relays sign-ups', async () => {
  const { app, visit } = openSite()
  const send = (email: string) => visit('/subscribe', new URLSearchParams({ email }))
  expect(await send('ana@example.org')).toMatchObject(page(404, 'turned off'))
  await app.blog.newsletter.setEnabled(true, 'ana')
  expect(await send(markup)).toMatchObject(page(422, 'Email: is not an email address.'))
  expect(await send('ana@example.org')).toMatchObject({
    status: 303,
    location: '/subscribe?sent=1',
  })
  expect(await app.blog.subscribers.count('unconfirmed')).toBe(1)
})
