/** A write changes only what it names. */

import { describe, expect, test } from 'vitest'

import type { ContentTypeSchema } from '../../../../../buckets/sites/content-types.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import type { PostJson } from '../../../../../src/web/http/api/post-schemas.ts'
import { openQueryBlog, type QueryBlog } from '../../../../support/query-blog.ts'

const data = { place: 'Park', seats: 20, tips: ['Hat'] }
const properties = {
  place: { type: 'string' },
  seats: { type: 'number' },
  tips: { type: 'array' },
} as const

function send(site: QueryBlog, method: string, path: string, body: object, ifMatch?: string) {
  const headers = {
    ...site.auth,
    'content-type': 'application/json',
    ...(ifMatch && { 'if-match': ifMatch }),
  }
  return site.request(path, { method, headers, body: JSON.stringify(body) })
}

async function openEvent() {
  const site = await openQueryBlog()
  const schema = { type: 'object', title: 'Event', 'x-kind': 'page', properties } as const
  await site.blog.changeSettings({ kinds: [{ name: 'event', schema }] }, 'ann')
  const fields = { title: 'Fair', summary: 'Soon', tags: ['out'], type: 'event', data }
  const created = await send(site, 'POST', '/api/posts', { ...fields, status: 'published' })
  const post = (await created.json()) as PostJson
  const path = `/api/posts/${post.id}`
  const request = (method: string, body: object, server: QueryBlog = site) =>
    send(server, method, path, body, post.revision)
  const save = async (method: string, body: object) =>
    (await (await request(method, body)).json()) as PostJson
  return { site, post, path, request, save }
}

test('POST creates a page for a type that creates pages', async () => {
  expect((await openEvent()).post.kind).toBe('page')
})

describe('PATCH of a post', () => {
  test.each([
    [{ data: { seats: 5 } }, { ...data, seats: 5 }],
    [
      { type: 'event', data: { seats: null } },
      { place: 'Park', tips: ['Hat'] },
    ],
    [{ data: { place: '', tips: [] } }, { seats: 20 }],
    [{ data: {} }, data],
    [{ data: null }, {}],
    [{ type: 'other', data: { seats: 5, place: null } }, { seats: 5 }],
  ])('with %j leaves the custom fields %j', async (change, expected) => {
    expect((await (await openEvent()).save('PATCH', change)).data).toEqual(expected)
  })

  test('tells the removals of different fields from a retry', async () => {
    const { save } = await openEvent()
    await save('PATCH', { data: { place: null } })
    const merged = await save('PATCH', { data: { tips: null } })
    expect([merged.data, merged.conflicts]).toEqual([{ seats: 20 }, []])
  })

  test('merges into its base while that is unreachable', async () => {
    const { site, post, request } = await openEvent()
    await site.edit(post.id, { data: { ...data, place: 'Pier' } })
    const other = await openQueryBlog(site)
    const outage = new OperationError('BLOG_UNAVAILABLE', 'no node answers')
    other.hooks.get = (next, { type }) => (type === 'revisions' ? Promise.reject(outage) : next())
    const response = await request('PATCH', { data: { seats: 5, tips: null } }, other)
    expect(response.headers.get('ringpost-merge')).toBe('pending')
    await site.edit(post.id, { summary: 'Replays the save.' })
    const merged = await site.blog.posts.read(post.id)
    expect([merged?.data, merged?.conflicts]).toEqual([{ place: 'Pier', seats: 5 }, []])
  })

  test('applies the size limit to the merged fields, and to removed names', async () => {
    const { site, path, request } = await openEvent()
    const long = 'x'.repeat(20_000)
    expect((await request('PATCH', { data: { place: long } })).status).toBe(200)
    expect((await send(site, 'PATCH', path, { data: { tips: [long] } }, '*')).status).toBe(422)
    expect((await request('PATCH', { data: { [long + long]: null } })).status).toBe(422)
  })
})

describe('custom fields that the type does not accept', () => {
  const redeclare = (site: QueryBlog, fields: ContentTypeSchema['properties']) => {
    const schema = { type: 'object', title: 'Event', properties: fields } as const
    return site.blog.changeSettings({ kinds: [{ name: 'event', schema }] }, 'ann')
  }

  test.each([5, null])('a misspelt one with the value %j is rejected', async (seets) => {
    const { site, post, save } = await openEvent()
    const errors = [{ field: 'data.seets', message: 'is unknown; did you mean seats?' }]
    expect(await save('PATCH', { title: 'New', data: { seets } })).toMatchObject({ errors })
    expect((await site.blog.posts.read(post.id))?.revision).toBe(post.revision)
    const fields = { title: 'New', type: 'event', data: { seets: 5 } }
    expect(await (await send(site, 'POST', '/api/posts', fields)).json()).toMatchObject({ errors })
  })

  test('stored values can be sent back or removed, also from an earlier revision', async () => {
    const { site, post, path, request, save } = await openEvent()
    await redeclare(site, { place: { type: 'boolean' } })
    expect((await save('PUT', post)).revision).toBe(post.revision)
    for (const change of [{ seats: 21 }, { place: 'Pier' }])
      expect((await request('PATCH', { data: change })).status).toBe(422)
    const changed = await save('PATCH', { data: { seats: null, place: true } })
    expect(changed.data).toEqual({ place: true, tips: ['Hat'] })
    const restored = await send(site, 'PUT', path, post, changed.revision)
    expect(await restored.json()).toMatchObject({ data })
  })

  test('a field that another server has just declared is accepted', async () => {
    const { site, save } = await openEvent()
    await redeclare(await openQueryBlog(site), { ...properties, fee: { type: 'number' } })
    expect((await save('PATCH', { data: { fee: 3 } })).data).toEqual({ ...data, fee: 3 })
  })

  test('an unknown one is stored while the type cannot be read', async () => {
    const { site, save } = await openEvent()
    const outage = new OperationError('BLOG_UNAVAILABLE', 'no node answers')
    site.hooks.get = (next, { type }) => (type === 'sites' ? Promise.reject(outage) : next())
    expect((await save('PATCH', { data: { fee: 3 } })).data).toEqual({ ...data, fee: 3 })
  })
})

describe('PUT of a post', () => {
  const text = { title: 'Fair', body: 'At noon.' }

  test('keeps every field that it omits', async () => {
    const { post, save } = await openEvent()
    const { status, kind, type, summary, tags } = post
    expect(await save('PUT', text)).toMatchObject({
      ...text,
      status,
      kind,
      type,
      summary,
      tags,
      data,
    })
  })

  test('keeps an omitted title and body, but rejects an empty title', async () => {
    const { post, request, save } = await openEvent()
    const { title, body } = post
    expect(await save('PUT', { summary: 'Now' })).toMatchObject({ title, body, summary: 'Now' })
    expect((await request('PUT', { title: '' })).status).toBe(422)
  })

  test('validates data against the type of the post, and replaces it', async () => {
    const { request, save } = await openEvent()
    expect((await request('PUT', { ...text, data: { seats: 'few' } })).status).toBe(422)
    expect((await save('PUT', { ...text, data: { seats: 5 } })).data).toEqual({ seats: 5 })
  })
})

test.each([
  [{ accent: '#112233' }, { preset: 'poster', css: 'p{}', accent: '#112233' }],
  [{ css: null, blocks: null }, { preset: 'poster' }],
  [{}, { preset: 'poster', css: 'p{}' }],
  [null, {}],
])('PATCH of the settings with the look %j leaves %j', async (look, expected) => {
  const site = await openQueryBlog()
  await site.blog.changeSettings({ look: { preset: 'poster', css: 'p{}' } }, 'ann')
  const { token } = await site.blog.tokens.create({ name: 'root', scope: 'admin' })
  const headers = { authorization: `Bearer ${token}` }
  expect((await send({ ...site, auth: headers }, 'PATCH', '/api/settings', { look })).status).toBe(
    200,
  )
  expect((await site.blog.settings()).look).toEqual(expected)
})
