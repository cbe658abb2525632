import { describe, expect, test } from 'vitest'

import { readPreference } from '../../../../../src/web/http/request/headers.ts'
import { openTestApp, type TestApp } from '../../../../support/test-app.ts'

const strict = { prefer: 'handling=strict' }
const anyRevision = { 'if-match': '*' }
const input = { title: 'Hello', body: 'Original', status: 'published' }

async function createPost(app: TestApp): Promise<string> {
  const { id } = (await (await app.send('POST', '/api/posts', input)).json()) as { id: string }
  return `/api/posts/${id}`
}

describe('a body under another platform’s field name', () => {
  test.each([
    ['content', { content: { raw: 'New' } }],
    ['html', { html: '<p>New</p>' }],
    ['lexical', { lexical: '{}' }],
    ['mobiledoc', { mobiledoc: '{}' }],
    ['posts', { posts: [{ title: 'New', html: '<p>New</p>' }] }],
  ])('%s is rejected by POST, PUT and PATCH', async (name, fields) => {
    const app = openTestApp()
    const path = await createPost(app)
    for (const method of ['POST', 'PUT', 'PATCH']) {
      const sent = method === 'PATCH' ? fields : { ...fields, title: 'New', status: 'published' }
      const url = method === 'POST' ? '/api/posts' : path
      const response = await app.send(method, url, sent, { headers: anyRevision })
      expect(await response.json()).toMatchObject({
        status: 422,
        errors: [{ field: 'body', message: expect.stringContaining(`"${name}"`) as string }],
      })
    }
    expect(await (await app.get('/api/posts')).json()).toMatchObject({ posts: [input] })
  })

  test('is only reported if a PATCH changes other fields', async () => {
    const app = openTestApp()
    const response = await app.send(
      'PATCH',
      await createPost(app),
      { title: 'New', html: 'x' },
      { headers: anyRevision },
    )
    expect(response.headers.get('ringpost-ignored')).toBe('html')
    expect(await response.json()).toMatchObject({ title: 'New', body: input.body })
  })
})

describe('Ringpost-Ignored', () => {
  test('lists unknown and repeated parameters, and unknown and nested fields', async () => {
    const relations = [{ type: 'cites', to: 'https://example.org/', note: 'x' }]
    const sent = { ...input, content: 'x', id: 'mine', relations }
    const response = await openTestApp().send('POST', '/api/posts?source=html&w=1&w=2', sent)
    expect(response.status).toBe(201)
    expect(response.headers.get('ringpost-ignored')).toBe(
      'source, w, content, id, relations.0.note',
    )
  })

  test('percent-encodes names, including line breaks and lone surrogates', async () => {
    const sent = '{"title":"x","a\\r\\nb, é":1,"\\ud800":1,"":1,"__proto__":1}'
    const response = await openTestApp().send('POST', '/api/posts', sent)
    expect(response.headers.get('ringpost-ignored')).toBe(
      'a%0D%0Ab%2C%20%C3%A9, %EF%BF%BD, "", __proto__',
    )
  })

  test.each(['x', '語'.repeat(500)])('is bounded and counts omitted names (%#)', async (name) => {
    const fields = Object.fromEntries(Array.from({ length: 200 }, (_, n) => [`${n}${name}`, 1]))
    const response = await openTestApp().send('POST', '/api/posts', { ...input, ...fields })
    const header = response.headers.get('ringpost-ignored')!
    const names = header.split(', ')
    expect(header.length).toBeLessThan(1_100)
    expect(Number(names.pop()) + names.length).toBe(200)
  })

  test.each(['PATCH', 'DELETE'])('lists a read-only field sent alone with %s', async (method) => {
    const app = openTestApp()
    const response = await app.send(
      method,
      await createPost(app),
      { updatedAt: 'x' },
      { headers: anyRevision },
    )
    expect([response.status, response.headers.get('ringpost-ignored')]).toEqual([200, 'updatedAt'])
  })
})

describe('Prefer: handling=strict', () => {
  test('rejects an unknown field without storing the post', async () => {
    const app = openTestApp()
    const response = await app.send(
      'POST',
      '/api/posts',
      { ...input, tag: 'x' },
      { headers: strict },
    )
    expect(await response.json()).toMatchObject({ status: 422, errors: [{ field: 'tag' }] })
    expect(await (await app.get('/api/posts')).json()).toMatchObject({ posts: [] })
  })

  test('rejects an unknown parameter even after lenient requests for the same URL', async () => {
    const app = openTestApp()
    await createPost(app)
    for (const query of ['?per_page=1', '', '?per_page=1', '']) {
      const { headers } = await app.get(`/api/posts${query}`)
      expect(headers.get('ringpost-ignored')).toBe(query === '' ? null : 'per_page')
    }
    const response = await app.get('/api/posts?per_page=1', strict)
    expect(response.status).toBe(400)
    expect(await response.text()).toMatch(/per_page.*accepts.*limit/)
  })

  test('accepts a post that is sent back as it was read', async () => {
    const app = openTestApp()
    const path = await createPost(app)
    const post = (await (await app.send('GET', path)).json()) as object
    const headers = { ...strict, ...anyRevision }
    const saved = await app.send('PUT', path, { ...post, body: 'Edited' }, { headers })
    expect([saved.status, saved.headers.get('preference-applied')]).toEqual([
      200,
      'handling=strict',
    ])
    expect((await app.send('PUT', path, { ...post, titel: 'x' }, { headers })).status).toBe(422)
  })

  test.each([
    ['respond-async, Handling = "strict"; x=1, wait=5', 'strict'],
    ['handling=lenient, handling=strict', 'lenient'],
    ['handling="str\\ict"', 'strict'],
    ['handling, handling=strict', ''],
    ['x="a\\", handling=strict"', undefined],
    ['return=minimal; handling=strict', undefined],
    ['mishandling=strict', undefined],
  ])('parses %s as %s', (header, expected) => {
    expect(readPreference(header, 'handling')).toBe(expected)
  })
})

test.each([
  ['author', null],
  ['author', { name: 'Bo' }],
  ['language', null],
  ['language', 'British English'],
  ['math', 'katex'],
  ['webOnly', null],
])('%s: %j is ignored and reported, unless handling is strict', async (name, value) => {
  const app = openTestApp()
  app.blog.addToken('W', 'write')
  const stored = { author: 'Ann', language: 'de', math: true, webOnly: true }
  const { post } = await app.blog.posts.create({ title: 'Old', ...stored }, { by: 'ann' })
  const fields = { title: 'New', body: '', [name]: value }
  const send = (method: string, path: string, body: object, prefer = '') =>
    app.send(method, `/api/posts${path}`, body, {
      token: 'W',
      headers: { 'if-match': '*', prefer },
    })
  for (const method of ['PUT', 'PATCH']) {
    const response = await send(method, `/${post.id}`, fields)
    expect(response.headers.get('ringpost-ignored')).toBe(name)
    expect(await response.json()).toMatchObject({ title: 'New', ...stored })
  }
  expect((await send('PUT', `/${post.id}/draft`, { fields })).status).toBe(200)
  expect((await send('POST', '', fields)).status).toBe(201)
  expect((await send('POST', '', fields, 'handling=strict')).status).toBe(422)
  expect((await send('POST', '', { ...fields, webOnly: 'yes' })).status).toBe(422)
})

test('unknown keys in look are stored and reported, unless handling is strict', async () => {
  const app = openTestApp()
  app.blog.addToken('A', 'admin')
  const patch = (look: object, headers = {}) =>
    app.send('PATCH', '/api/settings', { look }, { token: 'A', headers })
  const look = { preset: 'poster', blocks: [{ id: 'tags' }], menu: [{ url: '/tags' }] }
  expect((await patch(look, strict)).status).toBe(200)

  const misspelt = {
    acent: '#112233',
    blocks: [{ id: 'tags', hidden: true }],
    menu: [{ url: '/tags', name: 'Topics' }],
  }
  const fields = ['look.blocks.0.hidden', 'look.menu.0.name', 'look.acent']
  expect(await (await patch(misspelt, strict)).json()).toMatchObject({
    status: 422,
    errors: fields.map((field) => ({ field })),
  })
  expect((await app.blog.settings()).look).toEqual(look)

  expect((await patch(misspelt)).headers.get('ringpost-ignored')).toBe(fields.join(', '))
  expect((await app.blog.settings()).look).toEqual(misspelt)
})

test('a strict update accepts the unknown keys that look has already', async () => {
  const app = openTestApp()
  app.blog.addToken('A', 'admin')
  const patch = (look: object, headers = {}) =>
    app.send('PATCH', '/api/settings', { look }, { token: 'A', headers })
  const look = { name: 'Mine', blocks: [{ id: 'tags', note: 'Keep' }] }
  await patch(look)
  expect((await patch({ ...look, preset: 'poster' }, strict)).status).toBe(200)
  expect(await (await patch({ ...look, acent: '#112233' }, strict)).json()).toMatchObject({
    errors: [{ field: 'look.acent' }],
  })
})
