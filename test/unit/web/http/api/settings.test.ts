/** Conditional changes of the settings, and `logoUrl`. */

import { describe, expect, test } from 'vitest'

import type { Blog, SiteSettings } from '../../../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../../support/partitioned-blogs.ts'
import { createBlogServer } from '../../../../support/writers.ts'

const noted = 'Hello.\n\n<!-- SECRET -->'
const origin = 'https://www.example.com'
const book = { name: 'book', schema: { type: 'object', title: 'Book', properties: {} } } as const

async function connect<B extends Blog>(blog: B, publicUrl?: string) {
  const server = createBlogServer(blog, publicUrl)
  const { token } = await blog.tokens.create({ name: 'root', scope: 'admin' })
  const auth = { authorization: `Bearer ${token}` }
  const send = async (init: RequestInit) => {
    const response = await server.request('/api/settings', init)
    const json = JSON.parse((await response.text()) || '{}') as SiteSettings
    return { status: response.status, etag: response.headers.get('etag') ?? '', json }
  }
  return {
    blog,
    read: (headers = {}) => send({ headers: { ...auth, ...headers } }),
    readAnonymously: (headers = {}) => send({ headers }),
    change: (body: object, etag?: string) =>
      send({
        method: 'PATCH',
        headers: { ...auth, 'content-type': 'application/json', ...(etag && { 'if-match': etag }) },
        body: JSON.stringify(body),
      }),
  }
}

const openSite = async (publicUrl?: string) => connect(await blogOn(memoryRiak()), publicUrl)

describe.each(['read', 'readAnonymously'] as const)('the ETag of %s', (read) => {
  test.each([
    { title: 'Theirs' },
    { look: { menu: [{ url: '/archive' }] } },
    { kinds: [book] },
    { commentOrigins: [origin] },
  ])('is stale after the change %j', async (theirs) => {
    const site = await openSite()
    const { etag } = await site[read]()
    expect((await site[read]({ 'if-none-match': etag })).status).toBe(304)
    const changed = await site.change(theirs)
    expect((await site[read]({ 'if-none-match': etag })).status).toBe(200)
    const ours = { look: { menu: [{ url: '/tags' }] } }
    const rejection = { status: 412, json: { code: 'BLOG_SETTINGS_CHANGED' } }
    expect(await site.change(ours, etag)).toMatchObject(rejection)
    expect(await site.read()).toEqual(changed)
    expect((await site.change(ours, changed.etag)).status).toBe(200)
  })

  test('is accepted as proxies rewrite it, and after writes that changed no value', async () => {
    const site = await openSite()
    await site.change({ about: noted, commentOrigins: [origin], kinds: [book] })
    const stored = await site.read()
    const { etag, json } = await site[read]()
    const strong = etag.slice(2)
    for (const sent of [etag, strong, strong.replace(/"$/, '-gzip"'), `${etag}, "other"`, '*'])
      expect((await site.change(json, sent)).status).toBe(200)
    expect((await site.read()).json).toEqual(stored.json)
  })
})

test('an unknown ETag is rejected, even before the first change', async () => {
  expect((await (await openSite()).change({ title: 'Ours' }, '"other"')).status).toBe(412)
})

test('only one of two simultaneous changes with the same ETag is stored', async () => {
  const site = await openSite()
  const { etag } = await site.read()
  const results = await Promise.all(['A', 'B'].map((title) => site.change({ title }, etag)))
  expect(results.map(({ status }) => status).sort((a, b) => a - b)).toEqual([200, 412])
})

test('a repeated retraction is not reversed by a client that saw only the first', async () => {
  const site = await openSite()
  const { etag } = await site.change({ comments: 'closed' })
  await site.change({ comments: 'open' })
  const latest = await site.change({ comments: 'closed' })
  expect((await site.change({ comments: 'open' }, etag)).status).toBe(412)
  expect((await site.change({ comments: 'open' }, latest.etag)).json.comments).toBe('open')
})

test('an ETag fits in a proxy’s header buffer, however long the lists are', async () => {
  const site = await openSite()
  const kinds = Array.from({ length: 50 }, (_, at) => ({ ...book, name: `book${at}` }))
  const commentOrigins = Array.from({ length: 20 }, (_, at) => `https://${at}.example.com`)
  const { etag } = await site.change({ kinds, commentOrigins })
  expect(etag.length).toBeLessThan(150)
})

describe('hidden parts', () => {
  const withText = (text: string) => ({
    about: text,
    colophon: text,
    kinds: [{ ...book, schema: { ...book.schema, 'x-template': text } }],
  })

  test('are deleted only with the ETag of a token', async () => {
    const site = await openSite()
    await site.change(withText(noted))
    const { json, etag } = await site.readAnonymously()
    const continued = await site.change(json, etag)
    expect(continued.json).toEqual(json)
    for (const sent of [continued.etag, undefined, '*']) {
      expect((await site.change(json, sent)).status).toBe(200)
      expect((await site.read()).json).toMatchObject(withText(noted))
    }
    const saved = await site.change(json, (await site.read()).etag)
    expect(saved.status).toBe(200)
    expect(JSON.stringify(saved.json)).not.toContain('SECRET')
  })

  test('survive a change that is based on a read from before they were added', async () => {
    const site = await openSite()
    await site.change({ about: 'Hello.' })
    const reads = [await site.read(), await site.readAnonymously()]
    await site.change({ about: noted })
    for (const { json, etag } of reads) await site.change(json, etag)
    expect((await site.read()).json.about).toBe(noted)
  })

  test('do not affect the anonymous ETag', async () => {
    const { a, b } = await partitionedBlogs()
    const etags = []
    for (const [at, side] of [a, b].entries()) {
      const site = await connect(side)
      await site.change({ colophon: `Hello.\n\n<!-- ${at} -->` })
      etags.push((await site.readAnonymously()).etag)
    }
    expect(etags[0]).toBe(etags[1])
  })
})

describe.each([60_000, -60_000])('in a partition with a clock skew of %i ms', (skewMs) => {
  async function openSides() {
    const { a, b, heal } = await partitionedBlogs(skewMs)
    await a.changeSettings(
      { title: 'Old', tagline: '', views: 'off', about: 'Old.', look: { accent: '#000000' } },
      'ann',
    )
    await heal()
    return { a: await connect(a), b: await connect(b), heal }
  }

  test.each([
    [{ title: 'First' }, { title: 'Second' }],
    [{ title: 'First' }, { title: 'Old' }],
    [{ title: 'First' }, { tagline: 'Second' }],
    [{ tagline: 'First' }, { tagline: 'Second' }],
    [{ title: 'First' }, { about: 'Second.', comments: 'closed' }],
    [{ look: { accent: '#111111' } }, { look: { accent: '#000000' } }],
  ])('%j on one side is followed by %j on the other', async (first, second) => {
    const { a, b, heal } = await openSides()
    const { etag } = await a.change(first)
    expect((await b.change(second, etag)).status).toBe(200)
    await heal()
    const healed = await a.read()
    expect(healed.json).toMatchObject({ ...first, ...second })
    expect(await b.read()).toEqual(healed)
  })

  test.each([
    [{ title: 'First' }, { menu: [{ name: 'Shop', url: '/shop' }] }],
    [{ comments: 'open', title: 'First' }, { comments: 'closed' }],
  ])('a client that wrote %j cannot overwrite the unseen %j', async (first, theirs) => {
    const { a, b, heal } = await openSides()
    await b.change(theirs)
    const { etag, json } = await a.change(first)
    expect((await b.change(json, etag)).status).toBe(412)
    await heal()
    expect((await a.change(json, etag)).status).toBe(412)
  })

  test.each([
    [{ views: 'on' }, { views: 'on' }],
    [{ comments: 'closed' }, { comments: 'open' }],
    [{ colophon: noted }, { colophon: 'Hello.' }],
    [{ about: noted }, { about: 'Hello.' }],
    [{ kinds: [book] }, { kinds: [{ name: 'book', schema: null }] }],
    [{ commentOrigins: [origin] }, { commentOrigins: [] }],
  ])('a change that depends on the unreachable %j waits for it', async (first, second) => {
    const { a, b, heal } = await openSides()
    await a.change(first)
    const { etag } = await a.readAnonymously()
    expect((await b.change(second, etag)).status).toBe(503)
    await heal()
    expect((await b.change(second, etag)).status).toBe(200)
  })
})

describe('logoUrl', () => {
  test.each([
    ['https://example.com', '/media/logo.png', 'https://example.com/media/logo.png'],
    ['https://example.com/blog', '/media/logo.png', 'https://example.com/blog/media/logo.png'],
    ['https://example.com/blog', '/blog/media/logo.png', 'https://example.com/blog/media/logo.png'],
    ['https://example.com/blog', '/brand/logo.png', 'https://example.com/brand/logo.png'],
    ['https://example.com/blog', null, null],
  ])('on %s, %s is %s, and can be sent back', async (publicUrl, logo, logoUrl) => {
    const site = await openSite(publicUrl)
    await site.change({ look: { logo } })
    const { json } = await site.readAnonymously()
    expect(json).toMatchObject({ logoUrl })
    expect(json.look.logo ?? null).toBe(logo)
    const { look: _look, ...others } = json
    for (const sent of [json, others]) expect((await site.change(sent)).json).toEqual(json)
  })

  test('cannot be set', async () => {
    const { json } = await (await openSite()).change({ logoUrl: `${origin}/logo.png` })
    expect(json).toMatchObject({ status: 422, errors: [{ field: 'logoUrl' }] })
  })
})
