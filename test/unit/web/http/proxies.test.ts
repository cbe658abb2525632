/** Responses that reverse proxies and CDNs limit or rewrite. */

import { expect, test } from 'vitest'

import { openTestApp } from '../../../support/test-app.ts'

async function publish(body: string) {
  const app = openTestApp()
  const input = { title: 'Boats', body, status: 'published' } as const
  return { app, ...(await app.blog.posts.create(input, { by: 'ann' })) }
}

test.each([
  ['https://youtu.be/jNQXAC9IV#', 'https://www.youtube-nocookie.com'],
  [`https://codepen.io/${'a'.repeat(200)}/pen/#`, 'https://codepen.io'],
  ['https://social#.example/@ann/109876543210987654', 'https:'],
  ['https://social.example;sandbox/@ann/1098765432109876#', undefined],
])('the CSP does not grow with the number of embeds (%#)', async (pattern, sources) => {
  const urls = Array.from({ length: 80 }, (_, n) => pattern.replace('#', String(10 + n)))
  const { app } = await publish(urls.join('\n\n'))
  const policy = (await app.get('/posts/boats')).headers.get('content-security-policy')!
  expect(/frame-src ([^;]+)/.exec(policy)?.[1]).toBe(sources)
  expect(policy.length).toBeLessThan(1_024)
})

test.each(['"#-gzip"', '"#-zstd"', 'W/"#-br"'])(
  'conditional requests accept an ETag that a proxy changed to %s',
  async (pattern) => {
    const { app, post } = await publish('Hello')
    const [path, etag] = [`/api/posts/${post.id}`, pattern.replace('#', post.revision)]
    const read = await app.get(path, { 'if-none-match': etag })
    const saved = await app.send('PATCH', path, { body: 'Hi' }, { headers: { 'if-match': etag } })
    expect([read.status, saved.status]).toEqual([304, 200])
  },
)

test.each(['/posts/boats', '/admin/login'])(
  '%s opts out of Cloudflare’s email obfuscation',
  async (path) => {
    const { app } = await publish('Write to ann@example.org')
    expect(await (await app.get(path)).text()).toMatch(
      /<!--email_off-->.*<main.*<!--\/email_off--><\/body>/s,
    )
  },
)
