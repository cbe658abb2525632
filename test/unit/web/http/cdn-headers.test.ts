/** Fastly caches whatever has neither `private` nor a lifetime. CloudFront serves expired responses unless told not to. */

import { expect, test } from 'vitest'

import { png } from '../../../support/files.ts'
import { withSearch } from '../../../support/open-search.ts'
import { openTestApp } from '../../../support/test-app.ts'

test('with a shared cache, a response is private, or expires even while the origin is down', async () => {
  const app = openTestApp({ ...withSearch, sharedCacheSeconds: 5 })
  const { post } = await app.blog.posts.create(
    { title: 'Tides', status: 'published' },
    { by: 'ann' },
  )
  const { file } = await app.blog.media.put({
    bytes: png,
    name: 'a.png',
    contentType: 'image/png',
    by: 'ann',
  })
  for (const path of [
    ...['/', '/posts/tides', '/posts/tides/', '/posts/missing', '/posts/tides/comments/stamp'],
    ...[
      '/feed',
      '/feed.atom',
      '/posts/tides/comments.atom',
      '/sitemap.xml',
      '/search',
      '/no/such/path',
    ],
    ...['/api/posts', `/api/posts/${post.id}`, '/api/posts/missing', '/api/tags'],
    ...['/healthz', '/readyz', '/metrics', '/admin', `/media/${file.hash}/a.png`],
  ]) {
    expect
      .soft((await app.get(path)).headers.get('cache-control'), path)
      .toMatch(/^private|max-age=\d+.*stale-if-error=0/)
  }
})
