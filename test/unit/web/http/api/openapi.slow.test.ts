/** Calls every documented operation against a real store, and validates the responses against the OpenAPI document. */

import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'

import type { ApiDocument } from '../../../../../src/web/http/api/openapi.ts'
import { createApp, type BlogApp } from '../../../../../src/web/http/app.tsx'
import { previewLink } from '../../../../../src/web/http/pages/preview-link.ts'
import type { Search } from '../../../../../src/search/search.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { createApiValidator, type ApiValidator } from '../../../../support/api-validator.ts'
import { createFakeReceiver } from '../../../../support/fake-receiver.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../../support/open-blog.ts'
import { searchOn } from '../../../../support/open-search.ts'
import { until } from '../../../../support/program.ts'
import { realClock } from '../../../../support/real-clock.ts'

const secret = 'a secret of tests'
let app: BlogApp
let blog: Blog
let search: Search
let document: ApiDocument
let api: ApiValidator
const tokens: Record<string, string> = { none: '' }
/** `<operation> <status>` for every response seen. */
const covered = new Set<string>()

beforeAll(async () => {
  blog = await blogOn(memoryRiak())
  const [clock, log] = [realClock(), recordingLog()]
  search = searchOn(blog, { log })
  search.start()
  const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret, sendsMail: true }
  app = createApp({ blog, clock, log, config, search, webhookClient: createFakeReceiver() })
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

interface RequestOptions {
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

/** OpenAPI describes the first two elsewhere. HTTP clients and proxies set the others themselves. */
const transportHeaders =
  /^(?:authorization|content-(?:type|length)|accept-encoding|cookie|user-agent|referer|x-forwarded-for)$/

async function call(
  id: string,
  sent: RequestOptions = {},
): Promise<{ status: number; json: Json }> {
  const { params = {}, query = '', headers = {}, body, token = 'admin' } = sent
  const { method, path, parameters = [] } = api.operations.get(id)!
  const url = path.replaceAll(/\{(\w+)\}/g, (_, name: string) =>
    encodeURIComponent(params[name] ?? 'nothing'),
  )
  const request = new Request(`http://localhost${url}${query}`, {
    method,
    headers: {
      ...(token === 'none' ? {} : { authorization: `Bearer ${tokens[token]!}` }),
      ...(typeof body === 'object' ? { 'content-type': 'application/json' } : {}),
      ...headers,
    },
    ...(body === undefined ? {} : { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  })
  const spies = [vi.spyOn(request.headers, 'get'), vi.spyOn(request.headers, 'has')]
  const response = await app.request(request)
  const declared = parameters.flatMap((each) =>
    each.in === 'header' ? each.name.toLowerCase() : [],
  )
  const undeclared = spies
    .flatMap(({ mock }) => mock.calls.map(([name]) => name.toLowerCase()))
    .filter((name) => !declared.includes(name) && !transportHeaders.test(name))
  // The page cache sees a request before its token is checked.
  if (response.status !== 401)
    expect(undeclared, `${id} reads headers that its endpoint does not declare`).toEqual([])
  const text = await response.text()
  const json = (text === '' ? '' : JSON.parse(text)) as Json
  expect(api.validateResponse(id, response, json), `${id} ${text.slice(0, 500)}`).toEqual([])
  covered.add(`${id} ${response.status}`)
  if (method === 'GET' && response.status === 200 && !('if-none-match' in headers)) {
    await call(id, { ...sent, headers: { ...headers, 'if-none-match': '*' } })
  }
  return { status: response.status, json }
}

/** Sends a request whose body must match its schema, and expects success. */
async function callValid(
  id: string,
  sent: RequestOptions & { readonly body: object },
): Promise<Json> {
  expect(api.validateRequest(id, sent.body)).toEqual([])
  const { status, json } = await call(id, sent)
  expect(status, JSON.stringify(json)).toBeLessThan(300)
  return json
}

test('the OpenAPI document declares its version and server URL', () => {
  expect(document.openapi).toBe('3.1.0')
  expect(document.servers).toEqual([{ url: 'https://blog.example' }])
})

test('If-Match is required for posts, and optional for comments and settings', () => {
  const isRequired = (id: string) =>
    api.operations.get(id)!.parameters!.find(({ name }) => name === 'If-Match')?.required
  const ids = ['changePost', 'resolveConflicts', 'decideComment', 'changeSettings']
  expect(ids.map(isRequired)).toEqual([true, true, false, false])
})

describe('successful responses match the OpenAPI document', () => {
  test('posts, their revisions and conflicts', async () => {
    const headers = { 'idempotency-key': 'one' }
    const input = { title: 'Hello', body: 'one\ntwo\nthree\n', tags: ['a'], status: 'published' }
    const post = await callValid('createPost', { body: input, headers })
    const params = { id: post.id }
    const etag = { 'if-match': `"${post.revision}"` }
    await call('readPost', { params, token: 'none' })
    await call('readPost', { params, headers: { 'if-none-match': etag['if-match'] } })
    await callValid('changePost', {
      params,
      headers: etag,
      body: { body: 'one\nTwo, I say.\nthree\n' },
    })
    const late = { ...post, body: 'one\nNo: second!\nthree\n' }
    const merged = await callValid('replacePost', { params, headers: etag, body: late })
    expect(merged.conflicts).toHaveLength(1)
    await call('listChanges')
    await call('readWorkingCopy', { params, token: 'read' })
    await call('readDelivery', { params, token: 'read' })
    const { json } = await call('listConflicts', { params, token: 'read' })
    expect(json.conflicts[0]).toMatchObject({ hidden: { text: 'Two, I say.\n' }, at: [1, 2] })
    const settle = { resolves: [json.conflicts[0]!.id], body: 'one\nTwo, we say.\nthree\n' }
    const now = await callValid('changePost', {
      params,
      headers: { 'if-match': '*' },
      body: settle,
    })
    expect(now.conflicts).toEqual([])
    const { revisions } = (await call('listRevisions', { params, token: 'read' })).json
    expect(revisions).toHaveLength(5)
    const again = await callValid('changePost', {
      params,
      headers: etag,
      body: { body: 'one\nZwei.\nthree\n' },
    })
    await callValid('resolveConflicts', {
      params,
      headers: { 'if-match': again.revision },
      body: { resolutions: [{ id: again.conflicts[0]!.id, keep: 'shown' }] },
    })
    await call('readRevision', { params: { ...params, revision: post.revision }, token: 'read' })
    for (const query of ['', '?view=summary', '?status=published', '?status=draft&view=summary']) {
      const page = (await call('listPosts', { query })).json
      expect(page.posts).toHaveLength(query.includes('draft') ? 0 : 1)
    }
    await call('listTags', { token: 'none' })
    await call('listAuthors', { token: 'none' })
    await call('readPost', { params, query: '?include=previous,next,related', token: 'none' })
    await call('listPostsOfTag', { params: { tag: 'A' }, token: 'none' })
    await until('the search has read the post', 20_000, () => search.state().isComplete)
    await call('search', { query: '?q=hello', token: 'none' })
    await call('search', { query: '?q=hello&tag=a&fields=html&page=1', token: 'none' })
    await call('walkGraph', { query: '?from=tag:a&follow=tagged', token: 'none' })
    const gone = await call('deletePost', { params, headers: { 'if-match': '*' } })
    expect(gone.json.status).toBe('deleted')
    expect((await call('readPost', { params, token: 'none' })).status).toBe(410)
  })

  test('previews', async () => {
    const { post } = await blog.posts.create({ title: 'Soon' }, { by: 'ed' })
    const issuer = await blog.authors.add({ name: 'ed', role: 'editor' }, 'owner')
    const query = previewLink(post, issuer, Date.now(), secret).path.replace(/^[^?]*/, '')
    const sent = { params: { id: post.id }, query, token: 'none' } as const
    expect((await call('readPreview', sent)).json).toMatchObject({ isPublic: false })
  })

  test('autosaves', async () => {
    const { id } = await callValid('createPost', { body: { title: 'Text', body: '' } })
    const params = { id }
    const typed = { fields: { title: '', body: 'Once upon' } }
    const autosaved = await callValid('keepDraft', { params, body: typed, token: 'write' })
    expect(autosaved.versions).toHaveLength(1)
    const more = { fields: { body: 'Once upon a time' } }
    const later = await callValid('keepDraft', { params, body: more, token: 'write' })
    expect(later.versions).toMatchObject([{ fields: { body: 'Once upon a time' } }])
    expect((await call('readDraft', { params, token: 'write' })).status).toBe(200)
    expect((await call('listDrafts', { token: 'write' })).json.drafts).toHaveLength(1)
    const otherAuthor = { params, query: '?author=write program' }
    expect((await call('readDraft', otherAuthor)).status).toBe(200)
    expect((await call('readDraft', { params, query: '?author=x', token: 'write' })).status).toBe(
      403,
    )
    expect((await call('settleDraft', { params, token: 'write' })).status).toBe(204)
    expect((await call('readDraft', { params, token: 'write' })).status).toBe(404)
  })

  test('comments and their moderation', async () => {
    const body = { title: 'Talk', body: '', status: 'published' }
    const { id } = await callValid('createPost', { body })
    const params = { id }
    const comment = { author: 'Ada', email: 'ada@example.com', body: 'Hi' }
    await callValid('addComment', { params, body: comment, token: 'write' })
    const held = await callValid('addComment', {
      params,
      body: { ...comment, body: 'Ho' },
      token: 'none',
    })
    expect((await call('listComments', { params, token: 'none' })).json.comments).toHaveLength(1)
    expect((await call('listQueue')).json.comments).toMatchObject([{ id: held.id }])
    const one = { params: { id: held.id } }
    await callValid('decideComment', { ...one, body: { status: 'approved' }, token: 'write' })
    expect((await call('readComment', { ...one, token: 'none' })).json).not.toHaveProperty('email')
  })

  test('files', async () => {
    const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="2" height="1"/>'
    const form = new FormData()
    form.append('file', new Blob([svg]), 'dot.svg')
    const request = new Request('https://blog.example/', { method: 'POST', body: form })
    const headers = { 'content-type': request.headers.get('content-type')! }
    const sent = { headers, body: await request.text() }
    expect((await call('uploadFile', sent)).status).toBe(201)
    const query = '?name=dot.svg'
    expect((await call('uploadFile', { query, body: svg })).status).toBe(200)
    expect((await call('listFiles', { token: 'read' })).json.media).toHaveLength(1)
    const params = { name: (await blog.media.page({ limit: 1 })).files[0]!.hash }
    expect((await call('readFileUsage', { params, token: 'read' })).status).toBe(200)
    expect((await call('deleteFile', { params, token: 'write' })).status).toBe(204)
  })

  test('subscribers, views and tag renaming', async () => {
    const { id } = await callValid('addSubscriber', {
      body: { email: 'reader@example.org', confirmed: true },
    })
    const params = { subscriber: id }
    for (const operation of ['listSubscribers', 'readSubscriber', 'readViews'])
      expect((await call(operation, { params })).status).toBe(200)
    expect((await call('unsubscribe', { params })).status).toBe(204)
    await blog.newsletter.setEnabled(true, 'ed')
    await callValid('signUp', { body: { email: 'own@example.org' }, token: 'none' })
    await callValid('signUp', { body: { email: 'new@example.org', visitor: { ip: '192.0.2.1' } } })
    await callValid('renameTag', { params: { tag: 'old' }, body: { name: 'New' } })
  })

  test('profiles, renamed authors and redirects', async () => {
    const params = { kind: 'authors', key: 'old' }
    await callValid('changeProfile', { params, body: { description: 'Sails' } })
    expect((await call('readProfile', { params })).json).toMatchObject({ description: 'Sails' })
    await callValid('renameAuthor', { params, body: { name: 'New' } })
    const redirects = [{ from: '/a', to: '/b', status: 301 }]
    await callValid('setRedirects', { body: { redirects } })
    expect((await call('listRedirects')).json).toEqual({ redirects })
    expect((await call('removeRedirect', { query: '?from=/a' })).status).toBe(204)
  })

  test('settings', async () => {
    const settings = await callValid('changeSettings', {
      body: { title: 'Notes', spamSince: 2_020 },
    })
    expect((await call('readSettings', { token: 'none' })).json).toEqual(settings)
    expect((await call('changeSettings', { body: settings })).status).toBe(200)
    const misspelt = { tagLine: 'By the sea', title: 'Waves', colour: 'blue' }
    const rejected = await call('changeSettings', { body: misspelt })
    expect(rejected.status).toBe(422)
    expect(rejected.json).toMatchObject({ errors: [{ field: 'tagLine' }, { field: 'colour' }] })
    expect((await call('readSettings', { token: 'none' })).json).toEqual(settings)
  })

  test('webhooks and their deliveries', async () => {
    const { id } = await callValid('createWebhook', { body: { url: 'https://receiver.example/' } })
    for (const operation of [
      'listWebhooks',
      'readWebhook',
      'testWebhook',
      'listWebhookDeliveries',
    ]) {
      expect((await call(operation, { params: { id } })).status).toBe(200)
    }
    expect((await call('deleteWebhook', { params: { id } })).status).toBe(204)
  })

  test('tokens: idempotent creation, listing without secrets, and revocation', async () => {
    const body = { name: 'guest', scope: 'read', expiresAt: '2999-01-01T00:00:00+02:00' }
    const headers = { 'idempotency-key': 'guest' }
    const created = await callValid('createToken', { body, headers })
    expect(await callValid('createToken', { body, headers })).toEqual(created)
    const other = await call('createToken', { body: { ...body, scope: 'admin' }, headers })
    expect([other.status, other.json.code]).toEqual([422, 'BLOG_KEY_REUSED'])
    const listed = JSON.stringify((await call('listTokens')).json)
    expect([listed.includes(created.id), listed.includes(created.token)]).toEqual([true, false])
    tokens['guest'] = created.token
    const guest = { token: 'guest' as 'read' }
    expect((await call('listPosts', { ...guest, query: '?status=draft' })).status).toBe(200)
    const params = { id: created.id }
    expect((await call('endToken', { params })).status).toBe(204)
    expect((await call('listPosts', guest)).status).toBe(401)
    expect((await call('endToken', { params: { id: 'nobody' } })).status).toBe(404)
  })

  test('siblings', async () => {
    const { id } = await callValid('createPost', { body: { title: 'Stored' } })
    expect((await call('listSiblings', { params: { id } })).json).toMatchObject({
      siblings: [{ value: { id } }],
      merged: { id },
    })
  })

  test('erasures: preview, execution, and records without erased data', async () => {
    const { id } = await callValid('createPost', { body: { title: 'Zebrafish', body: 'striped' } })
    const comment = { author: 'Rea', email: 'rea@example.org', body: 'Nice' }
    const target = { kind: 'post', id }
    expect(await callValid('previewErasure', { body: target })).toMatchObject({
      title: 'Zebrafish',
    })
    expect((await call('readPost', { params: { id } })).status).toBe(200)
    expect(await callValid('erase', { body: target })).toMatchObject({
      by: 'admin program',
      counts: { posts: 1, revisions: 1 },
    })
    expect((await call('readPost', { params: { id } })).status).toBe(404)
    const person = { kind: 'person', id: comment.email }
    for (const operation of ['previewErasure', 'erase']) {
      expect((await call(operation, { body: person })).status).toBe(404)
    }
    const talk = await callValid('createPost', {
      body: { title: 'Talk', body: '', status: 'published' },
    })
    await callValid('addComment', { params: { id: talk.id }, body: comment })
    expect(await callValid('erase', { body: person })).toMatchObject({ counts: { comments: 1 } })
    const [record] = await blog.erasures.list()
    vi.spyOn(blog.erasures, 'begin').mockResolvedValueOnce({ record: record!, isDone: false })
    expect((await call('erase', { body: person })).status).toBe(202)
    expect((await call('eraseAgain')).json).toMatchObject({
      written: 0,
      oldValues: { state: 'retained' },
    })
    const { json } = await call('listErasures')
    expect(json).toMatchObject({ erasures: [{ kind: 'person' }, { kind: 'post' }] })
    expect(JSON.stringify(json)).not.toMatch(/rea@|Zebrafish/)
  })

  test.each(['verifyIndexes', 'rebuildIndexes'])(
    '%s and the status of its job',
    async (id) => {
      expect((await call(id)).status).toBe(202)
      await expect
        .poll(async () => (await call('readIndexJob')).json, { timeout: 30_000 })
        .toMatchObject({ state: 'completed' })
    },
    60_000,
  )

  test('the tests cover every operation and success status', () => {
    const described = [...api.operations].flatMap(([id, { responses }]) =>
      Object.keys(responses)
        .filter((status) => Number(status) < 400)
        .map((status) => `${id} ${status}`),
    )
    expect(described.filter((each) => !covered.has(each))).toEqual([])
  })
})

describe('error responses of every operation match the OpenAPI document', () => {
  const names = (): readonly string[] => [...api.operations.keys()]

  test('invalid, missing and insufficient tokens', async () => {
    tokens['wrong'] = `ringpost_${'A'.repeat(43)}`
    for (const id of names()) {
      const { security } = api.operations.get(id)!
      const [scope] = security.at(-1)!['token']!
      expect((await call(id, { token: 'wrong' as 'read' })).status, id).toBe(401)
      if (scope === undefined) continue
      expect((await call(id, { token: 'none' })).status, id).toBe(401)
      const lesser = { read: undefined, write: 'read', admin: 'write' }[scope] as 'read' | undefined
      if (lesser !== undefined) expect((await call(id, { token: lesser })).status, id).toBe(403)
    }
  })

  test('unknown ids', async () => {
    const headers = { 'if-match': '*', 'content-type': 'application/json' }
    for (const id of names().filter((name) => api.operations.get(name)!.path.includes('{id}'))) {
      for (const unknown of ['nothing', '01HZ0000000000000000000000', '../x']) {
        const { method } = api.operations.get(id)!
        const body = ['GET', 'DELETE'].includes(method) ? {} : { body: '{"status":"spam"}' }
        const query = id === 'readPreview' ? '?key=a' : ''
        const { status } = await call(id, { params: { id: unknown }, query, headers, ...body })
        // An autosave may belong to a post that does not exist yet.
        expect([404, 422, ...(id === 'settleDraft' ? [204] : [])], id).toContain(status)
      }
    }
  })

  test('malformed parameters and bodies', async () => {
    for (const id of names()) {
      const { parameters = [], requestBody } = api.operations.get(id)!
      const isPaged = parameters.some(({ name }) => name === 'limit')
      if (isPaged) expect((await call(id, { query: '?limit=many' })).status, id).toBe(400)
      if (requestBody?.content['application/json'] === undefined) continue
      const headers = { 'if-match': '*', 'content-type': 'application/json' }
      const { json: post } = await call('createPost', { body: { title: 'x', body: '' } })
      const params = { id: post.id }
      for (const [body, type] of [
        ['{', 'application/json'],
        ['{}', 'text/plain'],
        ['{"title":1,"fields":1,"status":1,"author":1,"name":1}', 'application/json'],
      ] as const) {
        const response = await call(id, {
          params,
          headers: { ...headers, 'content-type': type },
          body,
        })
        expect([400, 415, 422], `${id} ${body}`).toContain(response.status)
      }
    }
  })

  test('unknown parameters and fields', async () => {
    const { json: post } = await call('createPost', { body: { title: 'x' } })
    const sent = { params: { id: post.id }, headers: { 'if-match': '*' } }
    for (const id of names()) {
      expect((await call(id, { ...sent, query: '?stray=1' })).json, id).toMatchObject({
        status: 400,
        detail: expect.stringContaining('stray is unknown') as string,
      })
      // An upload's body is the file.
      if (api.operations.get(id)!.method === 'GET' || id === 'uploadFile') continue
      const query = id === 'removeRedirect' ? '?from=/a' : ''
      expect((await call(id, { ...sent, query, body: { stray: 1 } })).json, id).toMatchObject({
        status: 422,
        errors: [{ field: 'stray' }],
      })
    }
  })
})

test('each resource can be sent back as it was read, which changes nothing', async () => {
  const relations = [{ type: 'cites', to: 'https://example.org/' }]
  const fields = { title: 'Quay', body: 'Boats.', tags: ['Sea'], status: 'published', relations }
  const post = await callValid('createPost', { body: { ...fields, type: 'x', data: { a: 1 } } })
  const params = { id: post.id, revision: post.revision }
  const headers = { 'if-match': post.revision }
  const comment = await callValid('addComment', { params, body: { author: 'Bo', body: 'Hi' } })
  const read = async (id: string, sent: RequestOptions = { params }) => (await call(id, sent)).json
  const [version] = (await callValid('keepDraft', { params, body: { fields } })).versions
  await search.flush?.(10_000)
  const copies = [
    await read('readPost', { params, query: '?include=commentCount' }),
    await read('readPost', { params, token: 'none' }),
    await read('readRevision'),
    Reflect.get(await read('readWorkingCopy'), 'fields'),
    (await read('listPosts', { query: '?slug=quay&view=summary' })).posts[0]!,
    (await read('search', { query: '?q=quay' })).posts[0]!,
  ]
  const ofComment = { params: { id: comment.id } }
  const ofProfile = { params: { kind: 'tags', key: 'sea' } }
  await callValid('changeProfile', { ...ofProfile, body: { description: 'Salt' } })
  await callValid('setRedirects', { body: { redirects: [{ from: '/a', to: '/b', status: 302 }] } })
  const author = { name: 'Nobody', slug: 'nobody', url: 'https://example.org/', count: 1 }
  const cases: Readonly<Record<string, readonly [string, RequestOptions, readonly unknown[]]>> = {
    replacePost: ['readPost', { params, headers }, copies],
    changePost: ['readPost', { params, headers }, copies],
    keepDraft: ['readDraft', { params }, [version]],
    decideComment: ['readComment', ofComment, [await read('readComment', ofComment)]],
    renameTag: ['listTags', { params: { tag: 'sea' } }, [{ tag: 'sea', name: 'Sea', count: 1 }]],
    changeProfile: ['readProfile', ofProfile, [await read('readProfile', ofProfile)]],
    renameAuthor: ['readPost', { params: { ...params, key: 'nobody' } }, [author]],
    setRedirects: ['listRedirects', {}, [await read('listRedirects')]],
    changeSettings: ['readSettings', {}, [await read('readSettings')]],
  }
  const updates = [...api.operations].filter(([, { method }]) => /PUT|PATCH/.test(method))
  expect(Object.keys(cases).sort()).toEqual(updates.map(([id]) => id).sort())
  for (const [id, [readId, sent, bodies]] of Object.entries(cases)) {
    const before = await read(readId, sent)
    for (const body of bodies) await callValid(id, { ...sent, body: body as object })
    expect(await read(readId, sent), id).toEqual(before)
  }
})
