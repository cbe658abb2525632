import { brotliDecompressSync, gunzipSync } from 'node:zlib'

import { expect, test } from 'vitest'

import { openTestApp } from '../../../../support/test-app.ts'

const input = { title: 'Long', body: 'word '.repeat(500), tags: ['a'], status: 'published' }

async function openWithPost() {
  const app = openTestApp()
  const created = await app.send('POST', '/api/posts', input)
  const { id, revision } = (await created.json()) as { id: string; revision: string }
  return { app, revision, path: `/api/posts/${id}` }
}

test.each([
  ['gzip', gunzipSync],
  ['br', brotliDecompressSync],
])('compresses JSON with %s', async (encoding, decompress) => {
  const { app, path } = await openWithPost()
  for (const url of [path, '/api/posts']) {
    const response = await app.get(url, { 'accept-encoding': encoding })
    expect(response.headers.get('content-encoding')).toBe(encoding)
    expect(response.headers.get('vary')).toContain('accept-encoding')
    expect(decompress(await response.arrayBuffer()).toString()).toBe(
      await (await app.get(url)).text(),
    )
  }
})

test.each(['"REV"', 'W/"REV"', 'REV'])(
  'accepts If-Match: %s after a compressed read',
  async (form) => {
    const { app, path, revision } = await openWithPost()
    const read = await app.get(path, { 'accept-encoding': 'gzip' })
    expect(read.headers.get('etag')).toBe(`"${revision}"`)
    const headers = { 'if-match': form.replace('REV', revision) }
    await app.send('PATCH', path, { title: 'Concurrent' }, { headers })
    const saved = await app.send('PATCH', path, { body: 'Edited' }, { headers })
    expect([saved.status, saved.headers.get('ringpost-merge')]).toEqual([200, 'clean'])
  },
)

test.each(['/api/posts', '/api/tags', '/api/tags/a'])(
  '%s returns 304 until the list changes',
  async (url) => {
    const { app } = await openWithPost()
    const first = await app.get(url)
    const headers = { 'if-none-match': first.headers.get('etag')! }
    const second = await app.get(url, headers)
    expect([second.status, await second.text()]).toEqual([304, ''])
    expect(first.headers.get('vary')).toBe('authorization, accept-encoding')
    for (const name of ['etag', 'vary', 'cache-control', 'access-control-allow-origin']) {
      expect(second.headers.get(name), name).toBe(first.headers.get(name))
    }
    await app.send('POST', '/api/posts', input)
    await app.blog.settle()
    expect((await app.get(url, headers)).status).toBe(200)
  },
)

test('does not compress the response to a POST, which may hold a secret', async () => {
  const headers = { 'accept-encoding': 'gzip' }
  const response = await openTestApp().send('POST', '/api/posts', input, { headers })
  expect([response.status, response.headers.get('content-encoding')]).toEqual([201, null])
})

test('compresses and revalidates the OpenAPI document', async () => {
  const app = openTestApp()
  const { headers } = await app.get('/api/openapi.json', { 'accept-encoding': 'gzip' })
  expect(headers.get('content-encoding')).toBe('gzip')
  const second = await app.get('/api/openapi.json', { 'if-none-match': headers.get('etag')! })
  expect(second.status).toBe(304)
})
