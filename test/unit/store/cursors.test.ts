import { beforeAll, describe, expect, test } from 'vitest'
import { createApp } from '../../../src/web/http/app.tsx'
import type { Blog, PostView } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'

const invalidCursors = [
  'zzz',
  '',
  '0',
  '\u0000',
  '17280000000000000:',
  '17280000000000000:0',
  `1728000000000000:${'0'.repeat(26)}`,
  `17280000000000000:${'U'.repeat(26)}`,
  `17280000000000000:${'0'.repeat(26)}!`,
  `${'0'.repeat(63)}.${'0'.repeat(64)}`,
  'z'.repeat(2_000),
]
const quote = (cursor: string): string => JSON.stringify(cursor.slice(0, 100))

let blog: Blog
let post: PostView
let token: string
let get: (path: string) => Promise<Response>

beforeAll(async () => {
  const clock = fakeClock()
  blog = await blogOn(memoryRiak(clock), { clock })
  token = (await blog.tokens.create({ name: 'me', scope: 'write' })).token
  for (let n = 0; n < 5; n++) {
    clock.advance(1_000)
    const input = {
      title: `Post ${n}`,
      slug: `post-${n}`,
      status: 'published',
      tags: ['t'],
    } as const
    post = (await blog.posts.create(input, { by: 'ann' })).post
  }
  for (let n = 0; n < 5; n++) {
    clock.advance(1_000)
    await blog.comments.add(post.id, { author: 'guest', body: `c${n}` }, { verdict: 'approved' })
    const saved = await blog.posts.save(
      post.id,
      { body: `Body ${n}` },
      { by: 'ann', mode: 'change', ifMatch: [post.revision] },
    )
    post = saved!.post
  }
  await blog.settle()
  const config = { publicUrl: 'http://blog.example', trustProxy: 0, secret: 'a secret of tests' }
  const app = createApp({ blog, clock, log: { write: () => undefined }, config })
  const headers = { authorization: `Bearer ${token}` }
  get = async (path) => app.request(path, { headers })
})

describe('an invalid cursor', () => {
  test.each(invalidCursors)(
    'is rejected by every listing with an error that quotes it: %j',
    async (cursor) => {
      const at = { limit: 2, cursor }
      const queries = [
        () => blog.listings.page({ kind: 'all' }, at),
        () => blog.listings.page({ kind: 'tag', tag: 'none' }, at),
        () => blog.comments.ofPost(post.id, at),
        () => blog.comments.ofPost(post.id, { ...at, all: true }),
        () => blog.posts.revisions(post.id, at),
      ]
      for (const query of queries) {
        const rejection = expect(query()).rejects
        await rejection.toMatchObject({ code: 'BLOG_BAD_REQUEST', outcome: 'definite' })
        await expect(query()).rejects.toThrow(quote(cursor))
      }
    },
  )

  test('returns 400 problem+json from the API', async () => {
    for (const path of [
      '/api/posts',
      '/api/tags/t',
      `/api/posts/${post.id}/comments`,
      `/api/posts/${post.id}/revisions`,
    ]) {
      const response = await get(`${path}?cursor=zzz`)
      expect([path, response.status]).toEqual([path, 400])
      expect(response.headers.get('content-type')).toBe('application/problem+json')
      const problem = (await response.json()) as { code: string; detail: string }
      expect(problem.code).toBe('BLOG_BAD_REQUEST')
      expect(problem.detail).toContain('"zzz"')
    }
  })

  test('returns a 400 HTML page when paginating comments', async () => {
    const response = await get('/posts/post-4?comments=zzz')
    expect(response.status).toBe(400)
    expect(response.headers.get('content-type')).toContain('text/html')
    expect(await response.text()).toContain('Invalid URL')
  })
})

test.each([
  ['posts', (): string => '/api/posts', 'posts', 5],
  ['comments', (): string => `/api/posts/${post.id}/comments`, 'comments', 5],
  ['revisions', (): string => `/api/posts/${post.id}/revisions`, 'revisions', 6],
] as const)('every cursor returned by a page of %s is accepted', async (_, path, name, count) => {
  const seenIds = new Set<string>()
  let next: string | null = null
  do {
    const cursor: string = next === null ? '' : `&cursor=${encodeURIComponent(next)}`
    const response: Response = await get(`${path()}?limit=2${cursor}`)
    expect(response.status).toBe(200)
    const page = (await response.json()) as Record<string, unknown>
    for (const { id } of page[name] as { id: string }[]) seenIds.add(id)
    next = page['next'] as string | null
  } while (next !== null)
  expect(seenIds.size).toBe(count)
})
