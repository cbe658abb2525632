/** Pages say the days and months of the site's time zone; what machines read stays UTC. */

import { beforeEach, describe, expect, test } from 'vitest'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

let app: TestApp
const read = async (path: string): Promise<string> => (await app.get(path)).text()
const choose = (timeZone: string): void => {
  app.blog.site_settings = { ...app.blog.site_settings, timeZone }
  app.blog.change({ kind: 'settings' })
}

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

describe('a blog in Tokyo', () => {
  test('a post of 10 December, 08:00 is of the 10th wherever it stands', async () => {
    expect(await read('/')).toContain('Monday, December 9th, 2024')
    choose('Asia/Tokyo')
    for (const path of ['/', '/posts/breakfast']) {
      const page = await read(path)
      expect(page).toContain('datetime="2024-12-09T23:00:00Z">Tuesday, December 10th, 2024</time>')
    }
    expect(await read('/tags/t')).toContain('>Dec 10, 2024</time>')
    expect(await read('/feed.atom')).toContain('2024-12-09T23:00:00Z')
  })

  test('half an hour into the new year is in the archive of that year', async () => {
    choose('Asia/Tokyo')
    expect(await read('/archive')).toContain('href="/archive/2025/01"')
    expect(await read('/archive/2025/01')).toContain('>Jan 1, 2025</time>')
    expect(await read('/archive/2025')).toContain('>Fireworks</a>')
    expect(await read('/archive/2024/12')).not.toContain('Fireworks')
    expect(await read('/sitemap.xml')).toContain('/sitemap-2025.xml')
    expect(await read('/sitemap-2025.xml')).toContain('/posts/fireworks')
    expect(await read('/sitemap-2024.xml')).not.toContain('/posts/fireworks')
    choose('UTC')
    expect((await app.get('/sitemap-2025.xml')).status).toBe(404)
    expect((await app.get('/archive/2025/01')).status).toBe(404)
    expect(await read('/archive/2024/12')).toContain('Fireworks')
  })

  test('a comment is of its day there as well', async () => {
    const found = await app.blog.posts.bySlug('breakfast')
    if (found.kind !== 'post') throw new Error('no such post')
    const comment = { author: 'Bo', email: 'bo@example.org', body: 'Good morning' }
    await app.blog.comments.add(found.post.id, comment, { verdict: 'approved' })
    expect(await read('/posts/breakfast')).toContain('November 23rd, 2026 at 12:00')
    choose('Pacific/Kiritimati')
    expect(await read('/posts/breakfast')).toContain('November 24th, 2026 at 02:00')
  })
})
