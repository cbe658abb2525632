import { expect, test } from 'vitest'

import { openTestApp } from '../../../../support/test-app.ts'

test('GET /api/views counts by day, post and referrer', async () => {
  const app = openTestApp()
  const { post } = await app.blog.posts.create({ title: 'Boats', body: '' }, { by: 'ann' })
  app.blog.views.count('UTC', post.id, 'example.org')
  app.blog.views.count('UTC', post.id)
  app.blog.views.count('UTC')
  expect(await (await app.send('GET', '/api/views?days=2')).json()).toMatchObject({
    total: 3,
    days: [{ views: 0 }, { views: 3 }],
    posts: [{ id: post.id, views: 2 }],
    referrers: [{ host: 'example.org', views: 1 }],
  })
  expect((await app.send('GET', '/api/views?days=367')).status).toBe(400)
})
