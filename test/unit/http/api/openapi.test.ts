/** Calls every documented operation against a real store, and validates the responses against the OpenAPI document. */

import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'

import type { ApiDocument } from '../../../../src/http/api/openapi.ts'
import { createApp, type BlogApp } from '../../../../src/http/app.tsx'
import type { Search } from '../../../../src/search/search.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { createApiValidator, type ApiValidator } from '../../../support/api-validator.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { searchOn } from '../../../support/open-search.ts'
import { until } from '../../../support/program.ts'
import { realClock } from '../../../support/real-clock.ts'

let app: BlogApp
let blog: Blog
let search: Search
let document: ApiDocument
let api: ApiValidator
const tokens: Record<string, string> = { none: '' }
/** `<operation> <status>` for every response seen. */
const met = new Set<string>()

beforeAll(async () => {
  blog = await blogOn(memoryRiak())
  const [clock, log] = [realClock(), recordingLog()]
  search = searchOn(blog, { log })
  search.start()
  const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'a secret of tests' }
  app = createApp({ blog, clock, log, config, search })
  for (const scope of ['read', 'write', 'admin'] as const) {
    tokens[scope] = (await blog.tokens.create({ name: `${scope} program`, scope })).token
  }
  document = (await (await app.request('/api/openapi.json')).json()) as ApiDocument
  api = createApiValidator(document)
}, 60_000)

afterAll(async () => {
  await search.stop()
  await blog.stop()
})

interface Sent {
  readonly params?: Readonly<Record<string, string>>
  readonly query?: string
  readonly headers?: Readonly<Record<string, string>>
  /** An object is sent as JSON; a string is sent unchanged. */
  readonly body?: object | string
  readonly token?: 'none' | 'read' | 'write' | 'admin'
}

/** The response fields that these tests inspect. Schema validation covers the rest. */
interface Json extends Readonly<Record<'id' | 'revision' | 'status' | 'code' | 'token', string>> {
  readonly conflicts: readonly { readonly id: string }[]
  readonly revisions: readonly unknown[]
  readonly posts: readonly unknown[]
  readonly versions: readonly unknown[]
  readonly drafts: readonly unknown[]
  readonly comments: readonly unknown[]
  readonly media: readonly unknown[]
}

async function ask(id: string, sent: Sent = {}): Promise<{ status: number; json: Json }> {
  const { params = {}, query = '', headers = {}, body, token = 'admin' } = sent
  const { method, path } = api.operations.get(id)!
  const address = path.replaceAll(/\{(\w+)\}/g, (_, name: string) =>
    encodeURIComponent(params[name] ?? 'nothing'),
  )
  const answer = await app.request(address + query, {
    method,
    headers: {
      ...(token === 'none' ? {} : { authorization: `Bearer ${tokens[token]!}` }),
      ...(typeof body === 'object' ? { 'content-type': 'application/json' } : {}),
      ...headers,
    },
    ...(body === undefined ? {} : { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  })
  const text = await answer.text()
  const json = (text === '' ? '' : JSON.parse(text)) as Json
  expect(api.validateResponse(id, answer, json), `${id} ${text.slice(0, 500)}`).toEqual([])
  met.add(`${id} ${answer.status}`)
  return { status: answer.status, json }
}

/** Sends a request whose body must match its schema, and expects success. */
async function tell(id: string, sent: Sent & { readonly body: object }): Promise<Json> {
  expect(api.validateRequest(id, sent.body)).toEqual([])
  const { status, json } = await ask(id, sent)
  expect(status, JSON.stringify(json)).toBeLessThan(300)
  return json
}

test('the OpenAPI document declares its version and server URL', () => {
  expect(document.openapi).toBe('3.1.0')
  expect(document.servers).toEqual([{ url: 'https://blog.example' }])
})

describe('successful responses match the OpenAPI document', () => {
  test('posts, their revisions and conflicts', async () => {
    const headers = { 'idempotency-key': 'one' }
    const input = { title: 'Hello', body: 'one\ntwo\nthree\n', tags: ['a'], status: 'published' }
    const post = await tell('createPost', { body: input, headers })
    const params = { id: post.id }
    const etag = { 'if-match': `"${post.revision}"` }
    await ask('readPost', { params, token: 'none' })
    await ask('readPost', { params, headers: { 'if-none-match': etag['if-match'] } })
    await tell('changePost', { params, headers: etag, body: { body: 'one\nTwo, I say.\nthree\n' } })
    const late = { ...post, body: 'one\nNo: second!\nthree\n' }
    const merged = await tell('replacePost', { params, headers: etag, body: late })
    expect(merged.conflicts).toHaveLength(1)
    const { json } = await ask('listConflicts', { params, token: 'read' })
    expect(json.conflicts[0]).toMatchObject({ hidden: { text: 'Two, I say.\n' }, at: [1, 2] })
    const settle = { resolves: [json.conflicts[0]!.id], body: 'one\nTwo, we say.\nthree\n' }
    const now = await tell('changePost', { params, headers: { 'if-match': '*' }, body: settle })
    expect(now.conflicts).toEqual([])
    const { revisions } = (await ask('listRevisions', { params, token: 'read' })).json
    expect(revisions).toHaveLength(5)
    await ask('readRevision', { params: { ...params, revision: post.revision }, token: 'read' })
    for (const query of ['', '?view=summary', '?status=published', '?status=draft&view=summary']) {
      const page = (await ask('listPosts', { query })).json
      expect(page.posts).toHaveLength(query.includes('draft') ? 0 : 1)
    }
    await ask('listTags', { token: 'none' })
    await ask('listPostsOfTag', { params: { tag: 'A' }, token: 'none' })
    await until('the search has read the post', 20_000, () => search.state().isWhole)
    await ask('search', { query: '?q=hello', token: 'none' })
    await ask('walkGraph', { query: '?from=tag:a&follow=tagged', token: 'none' })
    const gone = await ask('deletePost', { params, headers: { 'if-match': '*' } })
    expect(gone.json.status).toBe('deleted')
    expect((await ask('readPost', { params, token: 'none' })).status).toBe(410)
  })

  test('autosaves', async () => {
    const { id } = await tell('createPost', { body: { title: 'Text', body: '' } })
    const params = { id }
    const typed = { fields: { title: '', body: 'Once upon' } }
    const kept = await tell('keepDraft', { params, body: typed, token: 'write' })
    expect(kept.versions).toHaveLength(1)
    const more = { fields: { body: 'Once upon a time' } }
    const later = await tell('keepDraft', { params, body: more, token: 'write' })
    expect(later.versions).toMatchObject([{ fields: { body: 'Once upon a time' } }])
    expect((await ask('readDraft', { params, token: 'write' })).status).toBe(200)
    expect((await ask('listDrafts', { token: 'write' })).json.drafts).toHaveLength(1)
    const ofOthers = { params, query: '?author=write program' }
    expect((await ask('readDraft', ofOthers)).status).toBe(200)
    expect((await ask('readDraft', { params, query: '?author=x', token: 'write' })).status).toBe(
      403,
    )
    expect((await ask('settleDraft', { params, token: 'write' })).status).toBe(204)
    expect((await ask('readDraft', { params, token: 'write' })).status).toBe(404)
  })

  test('comments and their moderation', async () => {
    const body = { title: 'Talk', body: '', status: 'published' }
    const { id } = await tell('createPost', { body })
    const params = { id }
    const comment = { author: 'Ada', email: 'ada@example.com', body: 'Hi' }
    await tell('addComment', { params, body: comment, token: 'write' })
    const held = await tell('addComment', {
      params,
      body: { ...comment, body: 'Ho' },
      token: 'none',
    })
    expect((await ask('listComments', { params, token: 'none' })).json.comments).toHaveLength(1)
    expect((await ask('listQueue')).json.comments).toMatchObject([{ id: held.id }])
    const one = { params: { id: held.id } }
    await tell('decideComment', { ...one, body: { status: 'approved' }, token: 'write' })
    expect((await ask('readComment', { ...one, token: 'none' })).json).not.toHaveProperty('email')
  })

  test('files', async () => {
    const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="2" height="1"/>'
    const form = new FormData()
    form.append('file', new Blob([svg]), 'dot.svg')
    const request = new Request('https://blog.example/', { method: 'POST', body: form })
    const headers = { 'content-type': request.headers.get('content-type')! }
    const sent = { headers, body: await request.text() }
    expect((await ask('uploadFile', sent)).status).toBe(201)
    const query = '?name=dot.svg'
    expect((await ask('uploadFile', { query, body: svg })).status).toBe(200)
    expect((await ask('listFiles', { token: 'read' })).json.media).toHaveLength(1)
  })

  test('settings', async () => {
    const settings = await tell('changeSettings', { body: { title: 'Notes', spamSince: 2_020 } })
    expect((await ask('readSettings', { token: 'none' })).json).toEqual(settings)
    expect((await ask('changeSettings', { body: settings })).status).toBe(200)
    const misspelt = { tagLine: 'By the sea', title: 'Waves', colour: 'blue' }
    const refused = await ask('changeSettings', { body: misspelt })
    expect(refused.status).toBe(422)
    expect(refused.json).toMatchObject({ errors: [{ field: 'tagLine' }, { field: 'colour' }] })
    expect((await ask('readSettings', { token: 'none' })).json).toEqual(settings)
  })

  test('tokens: idempotent creation, listing without secrets, and revocation', async () => {
    const body = { name: 'guest', scope: 'read', expiresAt: '2999-01-01T00:00:00+02:00' }
    const headers = { 'idempotency-key': 'guest' }
    const made = await tell('createToken', { body, headers })
    expect(await tell('createToken', { body, headers })).toEqual(made)
    const other = await ask('createToken', { body: { ...body, scope: 'admin' }, headers })
    expect([other.status, other.json.code]).toEqual([422, 'BLOG_KEY_REUSED'])
    const listed = JSON.stringify((await ask('listTokens')).json)
    expect([listed.includes(made.id), listed.includes(made.token)]).toEqual([true, false])
    tokens['guest'] = made.token
    const guest = { token: 'guest' as 'read' }
    expect((await ask('listPosts', { ...guest, query: '?status=draft' })).status).toBe(200)
    const params = { id: made.id }
    expect((await ask('endToken', { params })).status).toBe(204)
    expect((await ask('listPosts', guest)).status).toBe(401)
    expect((await ask('endToken', { params: { id: 'nobody' } })).status).toBe(404)
  })

  test('erasures: preview, execution, and records without erased data', async () => {
    const { id } = await tell('createPost', { body: { title: 'Zebrafish', body: 'striped' } })
    const comment = { author: 'Rea', email: 'rea@example.org', body: 'Nice' }
    const target = { kind: 'post', id }
    expect(await tell('previewErasure', { body: target })).toMatchObject({ title: 'Zebrafish' })
    expect((await ask('readPost', { params: { id } })).status).toBe(200)
    expect(await tell('erase', { body: target })).toMatchObject({
      by: 'admin program',
      counts: { posts: 1, revisions: 1 },
    })
    expect((await ask('readPost', { params: { id } })).status).toBe(404)
    const person = { kind: 'person', id: comment.email }
    for (const operation of ['previewErasure', 'erase']) {
      expect((await ask(operation, { body: person })).status).toBe(404)
    }
    const talk = await tell('createPost', {
      body: { title: 'Talk', body: '', status: 'published' },
    })
    await tell('addComment', { params: { id: talk.id }, body: comment })
    expect(await tell('erase', { body: person })).toMatchObject({ counts: { comments: 1 } })
    const [record] = await blog.erasures.list()
    vi.spyOn(blog.erasures, 'begin').mockResolvedValueOnce({ record: record!, isDone: false })
    expect((await ask('erase', { body: person })).status).toBe(202)
    expect((await ask('eraseAgain')).json).toEqual({ written: 0 })
    const { json } = await ask('listErasures')
    expect(json).toMatchObject({ erasures: [{ kind: 'person' }, { kind: 'post' }] })
    expect(JSON.stringify(json)).not.toMatch(/rea@|Zebrafish/)
  })

  test('the tests cover every operation and success status', () => {
    const described = [...api.operations].flatMap(([id, { responses }]) =>
      Object.keys(responses)
        .filter((status) => Number(status) < 400)
        .map((status) => `${id} ${status}`),
    )
    expect(described.filter((each) => !met.has(each))).toEqual([])
  })
})

describe('error responses of every operation match the OpenAPI document', () => {
  const names = (): readonly string[] => [...api.operations.keys()]

  test('invalid, missing and insufficient tokens', async () => {
    tokens['wrong'] = `ringpost_${'A'.repeat(43)}`
    for (const id of names()) {
      const { security } = api.operations.get(id)!
      const [scope] = security.at(-1)!['token']!
      expect((await ask(id, { token: 'wrong' as 'read' })).status, id).toBe(401)
      if (scope === undefined) continue
      expect((await ask(id, { token: 'none' })).status, id).toBe(401)
      const lesser = { read: undefined, write: 'read', admin: 'write' }[scope] as 'read' | undefined
      if (lesser !== undefined) expect((await ask(id, { token: lesser })).status, id).toBe(403)
    }
  })

  test('unknown ids', async () => {
    const headers = { 'if-match': '*', 'content-type': 'application/json' }
    for (const id of names().filter((name) => api.operations.get(name)!.path.includes('{id}'))) {
      for (const unknown of ['nothing', '01HZ0000000000000000000000', '../x']) {
        const { method } = api.operations.get(id)!
        const body = ['GET', 'DELETE'].includes(method) ? {} : { body: '{"status":"spam"}' }
        const { status } = await ask(id, { params: { id: unknown }, headers, ...body })
        // An autosave may belong to a post that does not exist yet.
        expect([404, 422, ...(id === 'settleDraft' ? [204] : [])], id).toContain(status)
      }
    }
  })

  test('malformed parameters and bodies', async () => {
    for (const id of names()) {
      const { parameters = [], requestBody } = api.operations.get(id)!
      const isPaged = parameters.some(({ name }) => name === 'limit')
      if (isPaged) expect((await ask(id, { query: '?limit=many' })).status, id).toBe(400)
      if (requestBody?.content['application/json'] === undefined) continue
      const headers = { 'if-match': '*', 'content-type': 'application/json' }
      const { json: post } = await ask('createPost', { body: { title: 'x', body: '' } })
      const params = { id: post.id }
      for (const [body, type] of [
        ['{', 'application/json'],
        ['{}', 'text/plain'],
        ['{"title":1,"fields":1,"status":1,"author":1,"name":1}', 'application/json'],
      ] as const) {
        const answer = await ask(id, {
          params,
          headers: { ...headers, 'content-type': type },
          body,
        })
        expect([400, 415, 422], `${id} ${body}`).toContain(answer.status)
      }
    }
  })
})
