/** Receiving W3C Webmentions, with mocked source pages. */

import { beforeEach, describe, expect, test, vi } from 'vitest'

import { mentionResponseMs } from '../../../../src/web/http/routes/webmention.ts'
import { commentRefillMs } from '../../../../src/web/http/request/sender.ts'
import { limits } from '../../../../src/common/limits.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

const source = 'https://other.example/notes/1'
const target = 'https://blog.example/posts/short'

let app: TestApp
let pages: Map<string, string | Uint8Array>
/** `Content-Type` of the pages. */
let type: string
/** Delays the download of a source page. */
let downloadGate: Promise<unknown>

beforeEach(async () => {
  pages = new Map()
  type = 'text/html'
  downloadGate = Promise.resolve()
  app = openTestApp({
    downloads: {
      async get(address, _bytesMax, options) {
        await downloadGate
        const page = pages.get(address)
        if (page === undefined) {
          return { reason: 'its server answers 404', isUnreachable: false, status: 404 }
        }
        options?.onAnswer?.(address, type)
        return Buffer.from(page)
      },
    },
  })
  await fillSampleBlog(app.blog)
})

const sendMention = (fields: Record<string, string> = {}): Promise<Response> =>
  app.form('/webmention', { source, target, ...fields })

const mentions = async () => {
  const page = await app.blog.comments.queue({
    status: 'pending',
    limit: 20,
    find: 'other.example',
  })
  return page.comments
}

describe('a webmention', () => {
  test('creates one pending comment with a link, even if it is sent twice', async () => {
    pages.set(
      source,
      `<title>On [bread]\n& *salt*</title><p><a href="${target}/#comments">Read</a>`,
    )
    expect((await sendMention()).status).toBe(200)
    expect((await sendMention()).status).toBe(200)
    const [mention, ...others] = await mentions()
    expect(others).toEqual([])
    expect(mention).toMatchObject({ author: 'other.example', url: source, status: 'pending' })
    await app.blog.comments.moderate(mention!.id, 'approved', 'a test')
    expect(await (await app.get('/posts/short')).text()).toMatch(
      /Mentioned in: <a href="https:\/\/other\.example\/notes\/1"[^>]*>On \[bread\] &amp; \*salt\*<\/a>/,
    )
  })

  test.each([
    ['has no link to target', '<a href="https://blog.example/posts/other">Read</a>'],
    ['has no link to target', `Only words: ${target}`],
    ['cannot be read: its server answers 404', undefined],
  ])('is rejected if the source %s', async (why, page) => {
    if (page !== undefined) pages.set(source, page)
    const response = await sendMention()
    expect(response.status).toBe(400)
    expect(await response.text()).toContain(why)
    expect(await mentions()).toEqual([])
  })

  test.each([
    ['http', 'http://blog.example/posts/short'],
    ['www', 'https://www.blog.example/posts/short'],
    ['its id', 'https://blog.example/posts/ID'],
    ['an imported alias', 'http://blog.example/2011/04/short.html'],
    ['an imported WordPress id', 'http://blog.example/?p=77'],
    ['a former slug', 'https://blog.example/posts/brief'],
  ])('accepts any target URL that redirects to the post: %s', async (_name, address) => {
    const { posts } = app.blog
    const found = await posts.bySlug('short')
    const id = found.kind === 'post' ? found.post.id : ''
    const to = address.replace('ID', id)
    const former = { slug: 'brief', aliases: ['2011/04/short.html', '?p=77'] }
    const save = { by: 'a test', ifMatch: '*', mode: 'change' } as const
    await posts.save(id, former, save)
    await posts.save(id, { slug: 'short' }, save)
    pages.set(source, `<a href="${to}">Read</a>`)
    expect(await (await sendMention({ target: to })).text()).toContain('Thank you')
    expect((await mentions()).map(({ postId }) => postId)).toEqual([id])
  })

  test('accepts lower-case percent-encoding, as WordPress sends it', async () => {
    const { post } = await app.blog.posts.create(
      { title: 'Хлеб', body: 'Rye.', status: 'published', aliases: ['2011/хлеб'] },
      { by: 'a test' },
    )
    const to = encodeURI('https://blog.example/2011/хлеб')
    pages.set(source, `<a href="${to.toLowerCase()}">Read</a>`)
    expect(await (await sendMention({ target: to })).text()).toContain('Thank you')
    expect((await mentions()).map(({ postId }) => postId)).toEqual([post.id])
  })

  test('is moderated again if the source changes, and deleted if it disappears', async () => {
    const link = `<a href="${target}">Read</a>`
    pages.set(source, `<title>Bread</title>${link}`)
    await sendMention()
    const [{ id } = { id: '' }] = await mentions()
    await app.blog.comments.moderate(id, 'approved', 'a test')
    await sendMention()
    expect(await app.blog.comments.read(id)).toMatchObject({ status: 'approved' })
    pages.set(source, `<title>Rye bread</title>${link}`)
    await sendMention()
    const changed = await app.blog.comments.read(id)
    expect(changed).toMatchObject({ status: 'pending' })
    expect(changed?.body).toContain('Rye bread')
    pages.delete(source)
    const response = await sendMention()
    expect([response.status, await response.text()]).toEqual([
      200,
      expect.stringContaining('removed'),
    ])
    expect(await app.blog.comments.read(id)).toMatchObject({ status: 'deleted' })
    app.clock.advance(commentRefillMs)
    pages.set(source, `<title>Rye bread</title>${link}`)
    await sendMention()
    expect(await app.blog.comments.read(id)).toMatchObject({ status: 'pending' })
  })

  test.each([
    [
      'text/html; charset=iso-8859-2',
      Buffer.from(`<title>\xa3\xf3d\xbc</title><a href="${target}">`, 'latin1'),
    ],
    [
      'text/html',
      Buffer.from(
        `<meta charset=iso-8859-2><title>\xa3\xf3d\xbc</title><a href="${target}">`,
        'latin1',
      ),
    ],
    ['text/html', `\ufeff<title>Łódź</title><a href="${target}">`],
  ])('is decoded with the source’s charset: %s', async (named, page) => {
    type = named
    pages.set(source, page)
    await sendMention()
    expect((await mentions())[0]?.body).toContain('[Łódź]')
  })

  test('keeps the quotes and dashes of a Windows-1252 title', async () => {
    type = 'text/html; charset=windows-1252'
    pages.set(
      source,
      Buffer.from(`<title>\x93Tea\x94 \x96 5 \x80</title><a href="${target}">`, 'latin1'),
    )
    await sendMention()
    expect((await mentions())[0]?.body).toContain('[“Tea” – 5 €]')
  })

  test.each([
    ['application/json', JSON.stringify({ replies: [{ to: target }] })],
    ['text/plain', `I read ${target} today.`],
  ])('accepts a source of type %s', async (named, page) => {
    type = named
    pages.set(source, page)
    expect((await sendMention()).status).toBe(200)
    expect(await mentions()).toHaveLength(1)
  })

  test('gets a 202 for a slow source and is processed later', async () => {
    let release = (): void => undefined
    downloadGate = new Promise<void>((resolve) => (release = resolve))
    const statuses: number[] = []
    for (let at = 0; at <= limits.mentionConcurrency; at++) {
      void sendMention({ source: `${source}?${at}` }).then(({ status }) => statuses.push(status))
      pages.set(`${source}?${at}`, `<a href="${target}">Read</a>`)
    }
    await vi.waitFor(() => {
      app.clock.advance(mentionResponseMs)
      expect(statuses).toEqual([202, 202, 202, 202, 202])
    })
    release()
    await vi.waitFor(async () => expect(await mentions()).toHaveLength(5))
  })

  test('is rejected for an invalid target or source', async () => {
    for (const fields of [
      { target: 'https://elsewhere.example/posts/short' },
      { target: 'https://blog.example/posts/no-such-post' },
      { target: 'https://blog.example/' },
      { source: 'https://blog.example/posts/other' },
      { source: 'file:///etc/passwd' },
      { source: '' },
    ]) {
      expect((await sendMention(fields)).status).toBe(400)
    }
  })

  test('is rate-limited by IP address', async () => {
    const responses: number[] = []
    for (let count = 0; count < 8; count++) responses.push((await sendMention()).status)
    expect(responses.at(-1)).toBe(429)
  })
})

test('only posts advertise the webmention endpoint, and only if downloads are enabled', async () => {
  const link = '<link rel="webmention" href="/webmention">'
  const post = await app.get('/posts/short')
  expect(await post.text()).toContain(link)
  expect(post.headers.get('link')).toBe('</webmention>; rel="webmention"')
  expect(await (await app.get('/')).text()).not.toContain(link)
  const without = openTestApp()
  await fillSampleBlog(without.blog)
  expect(await (await without.get('/posts/short')).text()).not.toContain(link)
  expect((await without.form('/webmention', { source, target })).status).toBe(404)
})
