import { expect, test } from 'vitest'

import { openTestApp } from '../../../../support/test-app.ts'

test('feeds, sitemaps and structured data give no time before a scheduled publication', async () => {
  const app = openTestApp()
  const publishedAt = new Date(app.clock.nowMs() + 90_000).toISOString()
  const input = { status: 'published', publishedAt, tags: ['boats'], author: 'Ann' } as const
  await app.blog.posts.create({ ...input, title: 'Regatta' }, { by: 'ann' })
  await app.blog.posts.create({ ...input, title: 'Rules', kind: 'page' }, { by: 'ann' })
  app.clock.advance(120_000)
  for (const path of [
    ...['/feed.atom', '/feed.json', '/tags/boats/feed.atom', '/authors/ann/feed.json'],
    ...['/posts/regatta', '/pages/rules', '/posts/regatta/comments.atom'],
    ...['/sitemap-site.xml', `/sitemap-${publishedAt.slice(0, 4)}.xml`],
  ]) {
    const times = (await (await app.get(path)).text()).match(/\d{4}-\d\d-\d\dT[\d:]{8}/g)
    expect([...new Set(times)], path).toEqual([publishedAt.slice(0, 19)])
  }
})
