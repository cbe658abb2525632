/** Pinned posts, unlisted posts and author pages. */

import { beforeEach, describe, expect, test } from 'vitest'

import { limits } from '../../../../src/common/limits.ts'
import type { PostInput, PostView } from '../../../../src/store/blog/blog.ts'
import { findHtmlErrors } from '../../../support/validate-html.ts'
import { addAccount, openTestApp, startSession, type TestApp } from '../../../support/test-app.ts'

let app: TestApp
let days: number

beforeEach(() => {
  app = openTestApp()
  days = 0
})

const show = async (path: string): Promise<string> => (await app.get(path)).text()

/** Publishes a post one day after the previous one. */
async function publish(title: string, fields: PostInput = {}): Promise<PostView> {
  const publishedAt = new Date(Date.UTC(2020, 0, ++days)).toISOString()
  const input = { title, status: 'published', publishedAt, tags: ['sea'], ...fields } as const
  return (await app.blog.posts.create(input, { by: 'ed' })).post
}

async function change({ id, revision }: PostView, fields: PostInput): Promise<PostView> {
  const how = { ifMatch: [revision], mode: 'change', by: 'ed' } as const
  return (await app.blog.posts.save(id, fields, how))!.post
}

test.each(['', 'excerpts', 'list'])(
  'a pinned post appears once, labelled, at the top of the home page (%s); feeds keep their order',
  async (home) => {
    if (home !== '') await app.blog.changeSettings({ look: { home } }, 'ed')
    const old = await publish('Old')
    await publish('New')
    const order = async (path: string): Promise<string[]> =>
      Array.from(
        (await show(path)).matchAll(/Pinned|(?<=>)(?:Old|New)(?=<\/(?:a|title)>)/g),
        String,
      )
    const pinned = await change(old, { pinned: true })
    expect((await order('/')).filter((word) => word !== 'Pinned')).toEqual(['Old', 'New'])
    expect((await order('/')).slice(0, 2)).toContain('Pinned')
    expect(await order('/feed.atom')).toEqual(['New', 'Old'])
    await change(pinned, { pinned: false })
    expect(await order('/')).toEqual(['New', 'Old'])
  },
)

describe('an unlisted post', () => {
  test('is removed from all listings, feeds, sitemaps and the API', async () => {
    await publish('Before', { relations: [{ type: 'part-of', to: 'post:hush' }] })
    const fields = { slug: 'hush', body: '[See](/posts/before)', pinned: true }
    const post = await publish('Secret', { ...fields, tags: ['sea', 'secret'] })
    await publish('After')
    await publish('Secret page', { kind: 'page', unlisted: true })
    const paths = [
      ...['/', '/archive/2020', '/archive/2020/01', '/tags', '/tags/sea', '/authors/ed'],
      ...['/feed.atom', '/feed.rss', '/feed.json', '/posts/before', '/posts/after'],
      ...['/sitemap-2020.xml', '/sitemap-site.xml', '/api/posts', '/api/posts?view=summary'],
      ...['/api/tags', '/api/graph?from=post:before'],
    ]
    expect(await show('/api/graph?from=post:before')).toContain('Secret')
    await change(post, { unlisted: true })
    for (const path of paths) {
      const response = await app.get(path)
      expect(response.status, path).toBe(200)
      expect(await response.text(), path).not.toMatch(/secret|posts\/hush/i)
    }
    expect(await show('/posts/hush')).toContain('<meta name="robots" content="noindex">')
    expect(await app.blog.jobs.verify()).toEqual([])
  })

  test('stays unlisted after a concurrent edit or a PUT without the field', async () => {
    const post = await publish('Secret')
    await change(post, { unlisted: true })
    expect(await change(post, { body: 'More.' })).toMatchObject({ body: 'More.', unlisted: true })
    const whole = { title: 'Secret', body: '', status: 'published' }
    const headers = { 'if-match': '*' }
    const response = await app.send('PUT', `/api/posts/${post.id}`, whole, { headers })
    expect(await response.json()).toMatchObject({ unlisted: true })
  })

  test('stays unlisted if it is concurrently published and set to listed', async () => {
    const draft = await publish('Secret', { status: 'draft', unlisted: true })
    await change(draft, { status: 'published' })
    const merged = await change(draft, { unlisted: false })
    expect(merged).toMatchObject({ status: 'published', unlisted: true })
    expect((await change(merged, { unlisted: false })).unlisted).toBeUndefined()
  })

  test('appears once in the admin post list, also when filtered', async () => {
    await publish('Secret', { unlisted: true })
    await addAccount(app.blog, 'ed', 'admin')
    const headers = await startSession(app.blog, 'ed')
    for (const query of ['', '?tag=sea', '?find=secret']) {
      const html = await (await app.get(`/admin/posts${query}`, headers)).text()
      expect(html.match(/>Unlisted</g), query).toHaveLength(1)
    }
  })
})

describe('an author page', () => {
  test('lists the author’s posts, has a feed, and is linked from bylines and JSON-LD', async () => {
    await publish('Alone', { author: 'Ana Lund' })
    await publish('Together', { author: 'Émile Roy, Jr., Ana Lund' })
    await publish('Other', { author: 'Ben' })
    for (const path of ['/authors/ana-lund', '/authors/ana-lund/feed.atom']) {
      expect((await show(path)).match(/(?<=>)(?:Alone|Together|Other)(?=<)/g)).toEqual([
        'Together',
        'Alone',
      ])
    }
    expect(await findHtmlErrors(await show('/authors/ana-lund'))).toEqual([])
    const html = await show('/posts/together')
    expect(html).toContain('href="/authors/%C3%89mile-roy" rel="author">Émile Roy</a>, Jr., ')
    expect(html).toContain('"name":"Ana Lund","url":"https://blog.example/authors/ana-lund"')
    expect((await app.get('/authors/%C3%89mile-roy')).status).toBe(200)
    for (const path of ['/authors/Ana%20Lund', '/author/ana-lund/']) {
      expect((await app.get(path)).headers.get('location')).toBe('/authors/ana-lund')
    }
  })

  test('does not reveal the account that saved the post', async () => {
    await publish('Alone', { author: 'Ana Lund' })
    expect((await app.get('/authors/ed')).status).toBe(404)
  })

  test('is paginated', async () => {
    for (let count = 0; count <= limits.listingPosts; count++) await publish(`Post ${count}`)
    expect(await show('/authors/ed')).toContain('href="/authors/ed?page=2"')
    expect(await show('/authors/ed?page=2')).toContain('Page 2')
  })
})
