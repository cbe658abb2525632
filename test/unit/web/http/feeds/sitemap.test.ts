/** The sitemap stays complete with many posts, pages or tags. */

import { describe, expect, test, vi } from 'vitest'
import { limits } from '../../../../../src/common/limits.ts'
import { overrideLimits } from '../../../../support/limits.ts'
import { rounds } from '../../../../support/rounds.ts'
import { openTestApp, type TestApp } from '../../../../support/test-app.ts'

const origin = 'https://blog.example'

async function readUrls(app: TestApp, path: string): Promise<readonly string[]> {
  const response = await app.get(path)
  expect([path, response.status]).toEqual([path, 200])
  const found = (await response.text()).matchAll(/<loc>([^<]*)<\/loc>/g)
  return [...found].map(([, address = '']) => address.replace(origin, ''))
}

/** Returns the URLs grouped by sitemap file. */
async function readAllUrls(app: TestApp): Promise<readonly (readonly string[])[]> {
  const files = await readUrls(app, '/sitemap.xml')
  return Promise.all(files.map((file) => readUrls(app, file)))
}

test.each(['', '/blog'])('robots.txt under "%s" blocks no imported URL', async (base) => {
  const text = await (
    await openTestApp({ publicUrl: origin + base }).get(`${base}/robots.txt`)
  ).text()
  const rules = [...text.matchAll(/^Disallow: (.+)/gm)].map(
    ([, rule = '']) => new RegExp(`^${rule.replaceAll('?', '\\?').replaceAll('*', '.*')}`),
  )
  const isBlocked = (path: string): boolean => rules.some((rule) => rule.test(base + path))
  const ours = ['/admin', '/admin?a', '/admin/posts', '/api/posts', '/search', '/search?q=a']
  expect([...ours, '/posts/a?reply=1'].filter((path) => !isBlocked(path))).toEqual([])
  const old = ['/searching/', '/search/label/tea', '/admin-tips', '/apis/', '/a/?replytocom=1']
  expect(old.filter(isBlocked)).toEqual([])
})

describe('the sitemap', () => {
  test('has no empty file', async () => {
    const app = openTestApp()
    expect(await readAllUrls(app)).toEqual([['/', '/about']])
    const write = (publishedAt: string, more: object) =>
      app.blog.posts.create(
        { title: 'Tea', status: 'published', publishedAt, ...more },
        { by: 'ann' },
      )
    const foreign = { canonicalUrl: 'https://other.example/a' }
    await write('2011-05-05T00:00:00Z', { status: 'draft' })
    await write('2012-05-05T00:00:00Z', { unlisted: true })
    await write('2999-05-05T00:00:00Z', {})
    const { post } = await write('2013-05-05T00:00:00Z', foreign)
    await write('2014-05-05T00:00:00Z', foreign)
    await write('2014-01-05T00:00:00Z', {})
    const files = ['/sitemap-site.xml', '/sitemap-2014.xml']
    expect(await readUrls(app, '/sitemap.xml')).toEqual(files)
    await app.blog.posts.save(
      post.id,
      { canonicalUrl: '' },
      { ifMatch: '*', mode: 'change', by: 'ann' },
    )
    expect(await readUrls(app, '/sitemap.xml')).toEqual([...files, '/sitemap-2013.xml'])
    expect(await readUrls(app, '/sitemap-2013.xml')).toHaveLength(1)
  })

  test('lists every static page and listing page, without dead links', async () => {
    overrideLimits({ apiLimitMax: 10, listingPosts: 6 })
    const app = openTestApp()
    const write = (title: string, more: object): Promise<unknown> =>
      app.blog.posts.create({ title, body: 'Text.', status: 'published', ...more }, { by: 'ann' })
    const publishedAt = '2019-04-05T00:00:00Z'
    for (let n = 0; n < 23; n++) await write(`Page ${n}`, { slug: `page-${n}`, kind: 'page' })
    await write('Hidden', { slug: 'hidden', kind: 'page', status: 'draft' })
    await write('Later', { slug: 'later', kind: 'page', publishedAt: '2999-01-01T00:00:00Z' })
    const posts = limits.listingPosts * 2 + 1
    for (let n = 0; n < posts; n++) {
      await write(`Post ${n}`, { slug: `post-${n}`, tags: ['birds'], publishedAt })
    }
    const all = (await readAllUrls(app)).flat()
    expect(new Set(all).size).toBe(all.length)
    const last = Math.ceil(posts / limits.homePosts)
    const wanted = [
      ...Array.from({ length: 23 }, (_, n) => `/pages/page-${n}`),
      ...Array.from({ length: posts }, (_, n) => `/posts/post-${n}`),
      ...['/tags/birds', '/tags/birds?page=2', '/tags/birds?page=3'],
      ...['/archive/2019', '/archive/2019/04', '/archive/2019/04?page=3', `/?page=${last}`],
    ]
    expect(wanted.filter((path) => !all.includes(path))).toEqual([])
    expect(all.filter((path) => /hidden|later/.test(path))).toEqual([])
    for (const path of all.filter((each) => !/^\/p/.test(each))) {
      expect([path, (await app.get(path.replaceAll('&amp;', '&'))).status]).toEqual([path, 200])
    }
    await write('One more', { slug: 'one-more', kind: 'page' })
    expect((await readAllUrls(app)).flat()).toContain('/pages/one-more')
  })

  test('reads no posts to find the static pages', async () => {
    const app = openTestApp()
    const write = (title: string, kind: 'post' | 'page') =>
      app.blog.posts.create({ title, kind, status: 'published' }, { by: 'ann' })
    await write('Contact', 'page')
    await write('Boats', 'post')
    const scans = [
      vi.spyOn(app.blog.postScan, 'changedSince'),
      vi.spyOn(app.blog.postScan, 'readMany'),
    ]
    expect(await readUrls(app, '/sitemap-site.xml')).toContain('/pages/contact')
    for (const scan of scans) expect(scan).not.toHaveBeenCalled()
  })

  test('lists a scheduled page as soon as it is due, even if the sitemap was cached', async () => {
    const app = openTestApp()
    await app.blog.posts.create({ title: 'Boats', status: 'published' }, { by: 'ann' })
    const dueMs = (Math.floor(app.clock.nowMs() / 1_000) + 20) * 1_000
    const publishedAt = new Date(dueMs).toISOString().replace('.000', '')
    await app.blog.posts.create(
      { title: 'Offer', kind: 'page', status: 'published', publishedAt },
      { by: 'ann' },
    )
    app.clock.advance(dueMs - app.clock.nowMs() - 1)
    expect(await readUrls(app, '/sitemap-site.xml')).not.toContain('/pages/offer')
    app.clock.advance(1)
    expect(await readUrls(app, '/sitemap-site.xml')).toContain('/pages/offer')
  })

  test('is cached only briefly if the index may lack pages', async () => {
    const app = openTestApp()
    for (const kind of ['post', 'page'] as const)
      await app.blog.posts.create({ title: 'Contact', kind, status: 'published' }, { by: 'ann' })
    app.clock.advance(60_000)
    const partial = { posts: [], next: null, unread: [], isIncomplete: true, expiresAtMs: 0 }
    const query = vi.spyOn(app.blog.listings, 'query').mockResolvedValue(partial)
    expect(String(await readUrls(app, '/sitemap-site.xml'))).not.toContain('/pages/')
    query.mockRestore()
    app.clock.advance(10_001)
    expect(String(await readUrls(app, '/sitemap-site.xml'))).toContain('/pages/')
  })

  test('splits a large year into several files without gaps or duplicates', async () => {
    const app = openTestApp()
    const large = rounds(50_010, 120_010)
    const months = [
      { month: '2021-03', count: large },
      { month: '2021-02', count: 7 },
      { month: '2020-12', count: 1 },
    ]
    const more = 40
    app.blog.listings.months = async () => months
    const usual = app.blog.listings.page.bind(app.blog.listings)
    app.blog.listings.page = async (name, at) => {
      if (name.kind !== 'month') return usual(name, at)
      // Simulate posts that were added after counting.
      const total = (months.find(({ month }) => month === name.month)?.count ?? 0) + more
      const from = ((at.page ?? 1) - 1) * at.limit
      const [post] = (await usual({ kind: 'all' }, { limit: 1 })).entries
      const entries = Array.from({ length: Math.min(at.limit, total - from) }, (_, n) => ({
        ...post!,
        slug: `${name.month}-${from + n}`,
      }))
      const next = from + at.limit < total ? 'more' : null
      return { entries, next, total, nextPublicationMs: undefined }
    }
    await app.blog.posts.create(
      { title: 'One', body: 'Text.', status: 'published', slug: 'one' },
      { by: 'ann' },
    )
    const files = await readAllUrls(app)
    expect(Math.max(...files.map((each) => each.length))).toBeLessThanOrEqual(50_000)
    const posts = files.flat().filter((path) => path.startsWith('/posts/'))
    expect(new Set(posts).size).toBe(posts.length)
    expect(posts).toHaveLength(large + 7 + 1 + 3 * more)
    expect((await app.get('/sitemap-2021-9.xml')).status).toBe(404)
    expect((await app.get('/sitemap-site-2.xml')).status).toBe(404)
  })

  test('is split if there are too many tags', async () => {
    const app = openTestApp()
    const tags = Array.from({ length: rounds(50_001, 100_001) }, (_, n) => `t${n}`)
    app.blog.listings.tags = async () => tags.map((tag) => ({ tag, name: tag, count: 1 }))
    const files = await readAllUrls(app)
    expect(files.map((each) => each.length <= 50_000)).toEqual(Array(rounds(2, 3)).fill(true))
    const all = new Set(files.flat())
    expect(tags.filter((tag) => !all.has(`/tags/${tag}`))).toEqual([])
  })
})
