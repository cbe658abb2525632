/** Displayed dates use the site's time zone. Machine-readable dates use UTC. */

import { beforeEach, describe, expect, test } from 'vitest'
import { openTestApp, type TestApp } from '../../../../support/test-app.ts'

let app: TestApp
const read = async (path: string): Promise<string> => (await app.get(path)).text()
const choose = (timeZone: string) => app.blog.changeSettings({ timeZone }, 'ann')

beforeEach(async () => {
  app = openTestApp()
  const add = (title: string, publishedAt: string) =>
    app.blog.posts.create(
      {
        title,
        slug: title.toLowerCase(),
        publishedAt,
        body: 'x',
        tags: ['t'],
        status: 'published',
      },
      { by: 'ann' },
    )
  await add('Breakfast', '2024-12-09T23:00:00.000Z')
  await add('Fireworks', '2024-12-31T15:30:00.000Z')
})

describe('the site time zone', () => {
  test('determines the displayed date of a post on every page', async () => {
    expect(await read('/')).toContain('Monday, December 9th, 2024')
    await choose('Asia/Tokyo')
    for (const path of ['/', '/posts/breakfast']) {
      const page = await read(path)
      expect(page).toContain('datetime="2024-12-09T23:00:00Z">Tuesday, December 10th, 2024</time>')
    }
    expect(await read('/tags/t')).toContain('>Dec 10, 2024</time>')
    expect(await read('/feed.atom')).toContain('2024-12-09T23:00:00Z')
  })

  test('determines the archive year of a post just after midnight', async () => {
    await choose('Asia/Tokyo')
    expect(await read('/archive')).toContain('href="/archive/2025/01"')
    expect(await read('/archive/2025/01')).toContain('>Jan 1, 2025</time>')
    expect(await read('/archive/2025')).toContain('>Fireworks</a>')
    expect(await read('/archive/2024/12')).not.toContain('Fireworks')
    expect(await read('/sitemap.xml')).toContain('/sitemap-2025.xml')
    expect(await read('/sitemap-2025.xml')).toContain('/posts/fireworks')
    expect(await read('/sitemap-2024.xml')).not.toContain('/posts/fireworks')
    await choose('UTC')
    expect((await app.get('/sitemap-2025.xml')).status).toBe(404)
    expect((await app.get('/archive/2025/01')).status).toBe(404)
    expect(await read('/archive/2024/12')).toContain('Fireworks')
  })

  test('applies to comment dates', async () => {
    const found = await app.blog.posts.bySlug('breakfast')
    if (found.kind !== 'post') throw new Error('no such post')
    const comment = { author: 'Bo', email: 'bo@example.org', body: 'Good morning' }
    await app.blog.comments.add(found.post.id, comment, { verdict: 'approved' })
    expect(await read('/posts/breakfast')).toContain('November 23rd, 2026 at 12:00')
    await choose('Pacific/Kiritimati')
    expect(await read('/posts/breakfast')).toContain('November 24th, 2026 at 02:00')
  })
})
