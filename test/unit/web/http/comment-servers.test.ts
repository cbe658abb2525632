/** Comment deduplication and editing across two servers that share a store. */

import { describe, expect, test } from 'vitest'

import { createApp } from '../../../../src/web/http/app.tsx'
import { limits } from '../../../../src/common/limits.ts'
import type { RiakKv } from '../../../../src/riak/riak-kv.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { sameCommentMs } from '../../../../src/store/comments/duplicates.ts'
import { interceptRiak, lost } from '../../../support/intercept-riak.ts'
import { overrideLimits } from '../../../support/limits.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'

interface Server {
  readonly blog: Blog
  post(path: string, fields: Record<string, string>, cookie?: string): Promise<Response>
  get(path: string, cookie?: string): Promise<Response>
}

async function serverOn(riak: RiakKv, clock: FakeClock): Promise<Server> {
  const log = recordingLog()
  const blog = await blogOn(riak, { clock, log })
  const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'shared by both' }
  const app = createApp({ blog, clock, log, config })
  return {
    blog,
    post: async (path, fields, cookie = '') =>
      app.request(path, {
        method: 'POST',
        headers: { 'content-type': 'application/x-www-form-urlencoded', cookie },
        body: new URLSearchParams(fields).toString(),
      }),
    get: async (path, cookie = '') => app.request(path, { headers: { cookie } }),
  }
}

interface Fixture {
  readonly clock: FakeClock
  readonly servers: readonly [Server, Server]
  readonly postId: string
  readonly fields: Record<string, string>
  /** The next comment puts are stored, but their responses are lost. */
  dropResponses(count: number): void
  /** Makes index queries fail, as when two of three nodes are down. */
  loseIndexes(): void
  /** Makes reads of posts and slugs fail. */
  losePosts(): void
}

const path = '/posts/talk/comments'

async function setUp(): Promise<Fixture> {
  const clock = fakeClock()
  let left = 0
  let hasIndexes = true
  let hasPosts = true
  const riak = interceptRiak(memoryRiak(clock), {
    beforeQuery: () => {
      if (!hasIndexes) throw lost()
    },
    beforeGet: ({ type }) => {
      if (!hasPosts && (type === 'posts' || type === 'slugs')) throw lost()
    },
    afterPut: ({ type }) => {
      if (type === 'comments' && left-- > 0) throw lost()
    },
  })
  const servers = [await serverOn(riak, clock), await serverOn(riak, clock)] as const
  const { post } = await servers[0].blog.posts.create(
    { title: 'Talk', slug: 'talk', status: 'published' },
    { by: 'ann' },
  )
  await servers[0].blog.settle()
  // Both have shown a page before.
  const [html] = await Promise.all(
    servers.map(async (server) => (await server.get('/posts/talk')).text()),
  )
  const ticket = /name="ticket" value="([^"]*)"/.exec(html ?? '')?.[1] ?? ''
  return {
    clock,
    servers,
    postId: post.id,
    fields: { ticket, author: 'Ada', email: '', url: '', body: 'First words' },
    dropResponses(count) {
      left = count
    },
    losePosts() {
      hasPosts = false
    },
    loseIndexes() {
      hasIndexes = false
    },
  }
}

async function readStoredBodies({ servers, postId }: Fixture): Promise<readonly string[]> {
  await Promise.all(servers.map(({ blog }) => blog.settle()))
  const { comments } = await servers[0].blog.comments.ofPost(postId, { limit: 100, all: true })
  return comments.map(({ body }) => body)
}

const idIn = (response: Response): string | undefined =>
  /ringpost_own=([0-9A-Z]{26})-/.exec(response.headers.get('set-cookie') ?? '')?.[1]

describe('comment deduplication', () => {
  test('concurrent submissions to two servers create one comment', async () => {
    const fixture = await setUp()
    const responses = await Promise.all(
      fixture.servers.map((server) => server.post(path, fixture.fields)),
    )
    expect(responses.map(({ status }) => status)).toEqual([303, 303])
    expect(new Set(responses.map(idIn)).size).toBe(1)
    expect(await readStoredBodies(fixture)).toEqual(['First words'])
  })

  test('retrying a stored comment after a 503 creates no duplicate on either server', async () => {
    const fixture = await setUp()
    fixture.dropResponses(10)
    const failed = await fixture.servers[0].post(path, fixture.fields)
    expect(failed.status).toBeGreaterThanOrEqual(500)
    const html = await failed.text()
    expect(html).toContain('>First words</textarea>')
    fixture.dropResponses(0)
    const stamp = /name="stamp" value="([^"]+)"/.exec(html)?.[1] ?? ''
    fixture.clock.advance(5_000)
    for (const server of fixture.servers) {
      expect((await server.post(path, { ...fixture.fields, stamp })).status).toBe(303)
    }
    expect(await readStoredBodies(fixture)).toEqual(['First words'])
  })

  test('resubmitting just under ten minutes later creates no duplicate', async () => {
    const fixture = await setUp()
    await fixture.servers[0].post(path, fixture.fields)
    fixture.clock.advance(sameCommentMs - 1_000)
    expect((await fixture.servers[1].post(path, fixture.fields)).status).toBe(303)
    expect(await readStoredBodies(fixture)).toEqual(['First words'])
  })
})

describe('a comment form with an idempotency key', () => {
  const key = '1234567890-1234567890'
  const otherKey = '9876543210-9876543210'
  const send = (fixture: Fixture, server: 0 | 1, fields: Record<string, string> = {}) =>
    fixture.servers[server].post(path, { ...fixture.fields, key, ...fields })
  const readKey = async (response: Response) =>
    /name="key" value="([^"]*)"/.exec(await response.text())?.[1]

  test('stores one comment when the error page is resubmitted much later on another server', async () => {
    const fixture = await setUp()
    fixture.dropResponses(10)
    expect(await readKey(await send(fixture, 0))).toBe(key)
    fixture.dropResponses(0)
    await send(fixture, 0)
    fixture.clock.advance(3 * sameCommentMs)
    expect((await send(fixture, 1)).status).toBe(303)
    expect(await readStoredBodies(fixture)).toEqual(['First words'])
  })

  test('has the key in a preview but not in the cached page', async () => {
    const fixture = await setUp()
    expect(await readKey(await send(fixture, 0, { preview: '1' }))).toBe(key)
    expect(await readKey(await fixture.servers[0].get('/posts/talk'))).toBeUndefined()
  })

  test.each([
    { body: 'Corrected' },
    { author: 'Bea' },
    { email: 'ada@example.org' },
    { url: 'https://ada.example' },
    { parent: '0'.repeat(26) },
    { key: otherKey },
  ])('stores a second comment for %j', async (changed) => {
    const fixture = await setUp()
    const first = idIn(await send(fixture, 0))
    expect(idIn(await send(fixture, 1, changed))).not.toBe(first)
    expect(await readStoredBodies(fixture)).toHaveLength(2)
  })

  test('lets the sender edit after a retry on another server, and keeps the edit on a retry', async () => {
    const fixture = await setUp()
    const id = idIn(await send(fixture, 0)) ?? ''
    await fixture.servers[0].blog.comments.edit(id, { body: 'Edited' })
    expect(idIn(await send(fixture, 1))).toBe(id)
    expect(await readStoredBodies(fixture)).toEqual(['Edited'])
  })

  test('does not restore a deleted comment much later', async () => {
    const fixture = await setUp()
    const id = idIn(await send(fixture, 0)) ?? ''
    await fixture.servers[0].blog.comments.moderate(id, 'deleted', 'moderator')
    fixture.clock.advance(3 * sameCommentMs)
    expect((await send(fixture, 1)).status).toBe(422)
  })

  test('recognises a comment stored without a key, but grants no right to edit it', async () => {
    const fixture = await setUp()
    await send(fixture, 0, { key: '' })
    const retry = await send(fixture, 1)
    expect([retry.status, idIn(retry)]).toEqual([303, undefined])
    expect(await readStoredBodies(fixture)).toEqual(['First words'])
  })

  test('does not share keys with the API', async () => {
    const fixture = await setUp()
    await send(fixture, 0)
    expect(await fixture.servers[0].blog.comments.withKey(fixture.postId, key)).toBeUndefined()
  })

  test.each([1, 129])('ignores a key of length %i', async (length) => {
    const fixture = await setUp()
    await send(fixture, 0, { key: '1'.repeat(length) })
    await send(fixture, 1, { key: '' })
    expect(await readStoredBodies(fixture)).toEqual(['First words'])
  })
})

describe('while the post is unreachable, the comment form', () => {
  test('responds with 422 to a retry of a deleted comment', async () => {
    const fixture = await setUp()
    const [server] = fixture.servers
    const id = idIn(await server.post(path, fixture.fields)) ?? ''
    await server.blog.comments.moderate(id, 'deleted', 'moderator')
    fixture.losePosts()
    const response = await server.post(path, fixture.fields)
    expect([response.status, response.headers.get('retry-after')]).toEqual([422, null])
    const html = await response.text()
    expect(html).toContain('it was deleted')
    expect(html).toContain('>First words</textarea>')
    expect(html).not.toContain('Try again')
  })

  test('responds with 422 to an invalid field', async () => {
    const fixture = await setUp()
    fixture.losePosts()
    const response = await fixture.servers[0].post(path, { ...fixture.fields, author: '' })
    expect(response.status).toBe(422)
  })

  test('responds with 429 and Retry-After over the rate limit', async () => {
    const fixture = await setUp()
    for (let n = 0; n < 5; n++) await fixture.servers[0].post(path, fixture.fields)
    fixture.losePosts()
    const response = await fixture.servers[0].post(path, fixture.fields)
    expect([response.status, response.headers.get('retry-after')]).toEqual([429, '20'])
  })
})

describe('while index queries fail, a second server', () => {
  test('shows a held comment to its sender', async () => {
    const fixture = await setUp()
    fixture.loseIndexes()
    const sent = await fixture.servers[0].post(path, fixture.fields)
    const cookie = sent.headers.get('set-cookie')?.split(';')[0]
    const page = await fixture.servers[1].get('/posts/talk?comment=held', cookie)
    expect(await page.text()).toContain('First words')
  })

  test('redirects a comment permalink to the right page of a long thread', async () => {
    const fixture = await setUp()
    let id = ''
    overrideLimits({ pageComments: 20 })
    for (let n = 0; n <= limits.pageComments; n++) {
      fixture.clock.advance(1_000)
      const input = { author: 'Ada', body: `Word ${n}` }
      const added = await fixture.servers[0].blog.comments.add(fixture.postId, input, {
        verdict: 'approved',
      })
      id = added?.comment.id ?? ''
    }
    fixture.loseIndexes()
    const response = await fixture.servers[1].get(`${path}/${id}`)
    expect(response.status).toBe(302)
    expect(response.headers.get('location')).toContain('?comments=')
  })
})

describe('comment edits across servers', () => {
  const submitComment = async (
    fixture: Fixture,
  ): Promise<{ id: string; cookie: string; edit: string }> => {
    const sent = await fixture.servers[0].post(path, fixture.fields)
    const id = idIn(sent) ?? ''
    const cookie = (sent.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
    return { id, cookie, edit: `${path}/${id}/edit` }
  }

  test('an edit concurrent with an approval is kept and stays pending', async () => {
    const fixture = await setUp()
    const { id, cookie, edit } = await submitComment(fixture)
    const [saved] = await Promise.all([
      fixture.servers[0].post(edit, { body: 'Second thoughts' }, cookie),
      fixture.servers[1].blog.comments.moderate(id, 'approved', 'moderator'),
    ])
    expect(saved.status).toBe(303)
    await Promise.all(fixture.servers.map(({ blog }) => blog.settle()))
    const comment = await fixture.servers[1].blog.comments.read(id)
    expect(comment).toMatchObject({ body: 'Second thoughts', status: 'pending' })
    expect(
      (await fixture.servers[1].blog.comments.ofPost(fixture.postId, { limit: 10 })).total,
    ).toBe(0)
  })

  test('a comment can be edited on a server other than the one that accepted it', async () => {
    const fixture = await setUp()
    const { id, cookie, edit } = await submitComment(fixture)
    expect((await fixture.servers[1].post(edit, { body: 'Second' }, cookie)).status).toBe(303)
    expect(await fixture.servers[0].blog.comments.read(id)).toMatchObject({ body: 'Second' })
  })
})
