import { expect, test } from 'vitest'
import { z } from 'zod'

import { parseArgument } from '../../../../../src/library/arguments.ts'
import { cpuMs } from '../../../../support/cpu-ms.ts'
import { adminToken, openTestApp, writeToken } from '../../../../support/test-app.ts'

const input = { title: 'Hello', body: 'Original', status: 'published' }
const nested = (depth: number): string => `${'['.repeat(depth)}1${']'.repeat(depth)}`

async function openApp() {
  const app = openTestApp()
  const send = async (method: string, path: string, body?: unknown) => {
    const options = { token: adminToken, headers: { 'if-match': '*' } }
    const response = await app.send(method, `/api${path}`, body, options)
    return { ...((await response.json()) as Record<string, unknown>), status: response.status }
  }
  const post: Record<string, unknown> = await send('POST', '/posts', input)
  return { app, send, path: `/posts/${String(post['id'])}`, id: String(post['id']) }
}

const rejection = (field: string, advice = '') => ({
  status: 422,
  errors: [{ field, message: expect.stringContaining(advice) as string }],
})

test.each([
  [{ published_at: '2090-01-01T00:00:00Z' }, 'published_at', 'did you mean publishedAt?'],
  [{ titel: 'x' }, 'titel', 'did you mean title?'],
  [{ tag: 'x' }, 'tag', 'did you mean tags?'],
  [{ content: 'x' }, 'content', 'did you mean body?'],
  [{ html: 'x' }, 'html', 'send Markdown or HTML in body'],
  [{ aliases: ['old'] }, 'aliases', 'is read-only'],
  [{ constructor: 1 }, 'constructor', 'is unknown'],
  [{ relations: [{ type: 'cites', to: 'tag:x', too: 'x' }] }, 'relations.0.too', 'mean to?'],
  [{ author: null }, 'author', 'must not be null'],
  [{ language: 'British English' }, 'language', ''],
  [{ math: 'katex' }, 'math', ''],
  [{ webOnly: null }, 'webOnly', ''],
])('a write with %j is rejected, and stores nothing', async (fields, field, advice) => {
  const { send, path } = await openApp()
  const before = await send('GET', '/posts?status=published')
  for (const method of ['POST', 'PUT', 'PATCH']) {
    const sent = { ...input, title: 'New', ...fields }
    const target = method === 'POST' ? '/posts' : path
    expect(await send(method, target, sent)).toMatchObject(rejection(field, advice))
  }
  expect(await send('GET', '/posts?status=published')).toEqual(before)
})

test('read-only fields need an id or revision, and html alone is no edit', async () => {
  const { send, path, id } = await openApp()
  const fields = { title: 'New', html: 'x' }
  expect(await send('PATCH', path, fields)).toMatchObject(rejection('html', 'read-only'))
  expect(await send('PATCH', path, { id, ...fields })).toMatchObject({ status: 200, title: 'New' })
  expect(await send('PATCH', path, { id, html: 'x' })).toMatchObject(rejection('html'))
  expect(await send('PUT', path, { id, ...fields })).toMatchObject(rejection('html'))
  expect(await send('PATCH', path, { id, titel: 'x' })).toMatchObject(rejection('titel'))
})

test.each([
  ['tags=sea', 'tags is unknown; did you mean tag?'],
  ['offset=2', 'offset is unknown; use one of slug, tag'],
  ['tag[]=sea', 'tag[] is unknown; did you mean tag?'],
  ['tag=a&tag=b', 'tag is repeated'],
  ['type=a&data.b=1&data[b]=2', 'data[b] is repeated'],
  ['toString=1', 'toString is unknown'],
])('?%s gets 400, also if the plain list is cached', async (query, detail) => {
  const { app } = await openApp()
  expect((await app.get('/api/posts?_=1&_=2')).status).toBe(200)
  const response = await app.get(`/api/posts?${query}`, { prefer: 'handling=lenient' })
  expect([response.status, await response.text()]).toEqual([400, expect.stringContaining(detail)])
  expect((await app.get('/?utm_source=a&utm_source=b')).status).toBe(200)
})

test('an error about many long names is short', async () => {
  const { send } = await openApp()
  const names = Array.from({ length: 200 }, (_, n) => [`${n}\ud800${'x'.repeat(500)}`, 1])
  const problem = await send('POST', '/posts', { ...input, ...Object.fromEntries(names) })
  expect(problem.status).toBe(422)
  expect(JSON.stringify(problem).length).toBeLessThan(15_000)
})

test('a moderation decision cannot edit the comment', async () => {
  const { send, path } = await openApp()
  const added = await send('POST', `${path}/comments`, { author: 'Bo', body: 'Hi' })
  const url = `/comments/${String(Reflect.get(added, 'id'))}`
  const decision = { ...added, status: 'spam' }
  expect(await send('PATCH', url, { ...decision, body: 'Ho' })).toMatchObject(rejection('body'))
  expect((await send('PATCH', url, decision)).status).toBe(200)
})

test('a comment from a post’s list can be sent back with a decision', async () => {
  const { send, path } = await openApp()
  await send('POST', `${path}/comments`, { author: 'Bo', body: 'Hi', email: 'bo@example.org' })
  const [listed] = Reflect.get(await send('GET', `${path}/comments`), 'comments') as [
    { id: string },
  ]
  const decide = (change: object) =>
    send('PATCH', `/comments/${listed.id}`, { ...listed, status: 'spam', ...change })
  expect(await decide({ email: 'cy@example.org' })).toMatchObject(rejection('email'))
  expect(await decide({})).toMatchObject({ status: 200, email: 'bo@example.org' })
})

test('an upload with an empty ?name= keeps the name in its form', async () => {
  const { app } = await openApp()
  const body = new FormData()
  body.set('file', new File(['%PDF-1.4\n'], 'a.pdf'))
  const request = { method: 'POST', headers: { authorization: `Bearer ${writeToken}` }, body }
  const response = await app.fetch(new Request('https://blog.example/api/media?name=', request))
  expect(await response.json()).toMatchObject({ name: 'a.pdf' })
})

test('an upload applies ?name=, and rejects other fields', async () => {
  const { app } = await openApp()
  const body = new FormData()
  body.set('file', new File(['%PDF-1.4\n'], 'a.pdf'))
  const headers = { authorization: `Bearer ${writeToken}` }
  const upload = async (): Promise<unknown> => {
    const url = 'https://blog.example/api/media?name=b.pdf'
    return (await app.fetch(new Request(url, { method: 'POST', headers, body }))).json()
  }
  expect(await upload()).toMatchObject({ name: 'b.pdf' })
  body.set('alt', 'A boat')
  expect(await upload()).toMatchObject(rejection('alt'))
})

test.each([
  ['{"look":{"acent":"#112233"}}', 'look.acent', 'did you mean accent?'],
  ['{"look":{"blocks":[{"id":"tags","hidden":true}]}}', 'look.blocks.0.hidden', 'isHidden'],
  [`{"look":{"zz":${nested(4_000)}}}`, 'look.zz', ''],
  ['{"menu":[{"name":"A","url":"/a","icon":"x"}]}', 'menu.0.icon', ''],
  ...[
    `"$schema":${nested(4_000)},"properties":{}`,
    `"zz":${nested(4_000)},"properties":{}`,
    `"properties":{"a":{"type":"string","items":{"type":"string","zz":${nested(4_000)}}}}`,
  ].map((part) => [
    `{"kinds":[{"name":"a","schema":{"type":"object","title":"A",${part}}}]}`,
    'kinds',
    '',
  ]),
])('unknown keys in the settings are rejected (%#)', async (json, field, advice) => {
  const { send } = await openApp()
  const before = await send('GET', '/settings')
  expect(await send('PATCH', '/settings', json)).toMatchObject(rejection(field, advice))
  expect(await send('GET', '/settings')).toEqual(before)
})

test('an unknown key that look has already can be sent back or removed, but not changed', async () => {
  const { app, send } = await openApp()
  const look = { name: 'Mine', blocks: [{ id: 'tags', note: 'Keep' }] }
  const json = JSON.stringify({ schema: 1, look: { value: look, clock: 1, by: 'ann' } })
  await app.blog.backups.restore({ type: 'sites', key: 'settings', json })
  const patch = (change: object) => send('PATCH', '/settings', { look: change })
  const moved = { ...look, blocks: [{ id: 'about' }, ...look.blocks] }
  expect(await patch(moved)).toMatchObject({ look: moved })
  expect(await patch({ name: 'Yours' })).toMatchObject(rejection('look.name'))
  expect(await patch({ acent: null })).toMatchObject(rejection('look.acent'))
  expect(await patch({ name: null })).not.toHaveProperty('look.name')
})

const repeat = (count: number, item: unknown): unknown[] => Array<unknown>(count).fill(item)
const numberedKeys = (count: number, value: unknown) =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`k${at}`, value]))

test.each([
  ['/posts', { title: 'x', tags: repeat(100, 1) }],
  ['/posts', { title: 'x', ...numberedKeys(100, 1) }],
  ['/settings', { stuff: repeat(100, { name: '', url: '' }) }],
  ['/settings', { look: numberedKeys(100, 1) }],
])('an error of %s lists the first 20 problems (%#)', async (path, body) => {
  const { send } = await openApp()
  const problem = await send(path === '/posts' ? 'POST' : 'PATCH', path, body)
  expect(problem).toMatchObject({ status: 422, errors: repeat(20, {}) })
})

test('an error of the store lists the first 20 problems in its message too', async () => {
  const stuff = Array.from({ length: 100 }, () => ({ name: '', url: '/' }))
  await expect(openTestApp().blog.changeSettings({ stuff }, 'ann')).rejects.toMatchObject({
    message: expect.stringMatching(/^(?:stuff: .*?){20}$/) as string,
    issues: repeat(20, { field: 'stuff' }),
  })
})

test.each([
  ['tags.0', { tags: repeat(40_000, 1) }],
  ['relations.0.type', { relations: repeat(20_000, {}) }],
  ['data.list', { type: 'x', data: { list: repeat(40_000, 1) } }],
])('validation of a huge list stops at %s', async (field, body) => {
  const { send, path } = await openApp()
  expect(await send('PATCH', path, body)).toMatchObject(rejection(field))
})

test('a million invalid items, which only the library can be given, are rejected quickly', () => {
  const [schema, tags] = [z.object({ tags: z.array(z.string()) }), repeat(1_000_000, 1)]
  const startMs = cpuMs()
  expect(() => parseArgument('post', schema, { tags })).toThrow(/^tags\.0: [^;]+$/)
  expect(cpuMs() - startMs).toBeLessThan(500)
})
