/** Pages that bypass the cache are cheap if nothing has changed, and stay up to date. */

import { beforeEach, describe, expect, test } from 'vitest'

import { createApp, type BlogApp } from '../../../../src/web/http/app.tsx'
import { limits } from '../../../../src/common/limits.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { requests } from '../../../support/filled-blog.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'

const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'a secret of tests' }

let clock: FakeClock
let riak: MemoryRiakKv
let here: Blog
let elsewhere: Blog
let app: BlogApp
let postId: string
let sendRequest: (path: string) => Promise<string>

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  const log = recordingLog()
  here = await blogOn(riak, { clock, log })
  elsewhere = await blogOn(riak, { clock, log })
  app = createApp({ blog: here, clock, log, config })
  sendRequest = async (path) => {
    const response = await app.request(path, { headers: { cookie: 'ringpost_test=1' } })
    expect(response.status).toBe(200)
    return response.text()
  }
  const input = { title: 'Talk', slug: 'talk', body: 'First text', status: 'published' } as const
  postId = (await here.posts.create(input, { by: 'ann' })).post.id
  await here.settle()
  clock.advance(limits.listingLagMs)
})

const save = (blog: Blog, body: string) =>
  blog.posts.save(postId, { body }, { ifMatch: '*', mode: 'change', by: 'ann' })

describe('a page for a visitor with a cookie', () => {
  test('takes two store reads for the home page and five for a post when repeated', async () => {
    for (const [path, most] of [
      ['/', 2],
      ['/posts/talk', 5],
    ] as const) {
      const first = await sendRequest(path)
      let again = ''
      const reads = await requests(riak, async () => {
        again = await sendRequest(path)
      })
      expect([path, reads]).toEqual([path, most])
      expect(again).toBe(first)
    }
  })

  test('immediately shows a save from any server', async () => {
    for (const blog of [here, elsewhere]) {
      for (const path of ['/', '/posts/talk']) await sendRequest(path)
      const text = blog === here ? 'Saved here' : 'Saved elsewhere'
      await save(blog, text)
      await blog.settle()
      for (const path of ['/', '/posts/talk']) expect(await sendRequest(path)).toContain(text)
      clock.advance(limits.listingLagMs)
    }
  })

  test('shows a new comment immediately and updates the count within seconds', async () => {
    for (const path of ['/', '/posts/talk']) await sendRequest(path)
    await elsewhere.comments.add(
      postId,
      { author: 'Ada', body: 'Well said' },
      { verdict: 'approved' },
    )
    await elsewhere.settle()
    expect(await sendRequest('/posts/talk')).toContain('Well said')
    clock.advance(limits.pageFreshMs)
    expect(await sendRequest('/')).toContain('1 comment')
  })

  test('finds a post whose slug changed on another server', async () => {
    await sendRequest('/posts/talk')
    await elsewhere.posts.save(
      postId,
      { slug: 'old-talk' },
      { ifMatch: '*', mode: 'change', by: 'ann' },
    )
    await elsewhere.settle()
    expect(await sendRequest('/posts/old-talk')).toContain('First text')
  })

  test('reuses its compressed body while it is unchanged', async () => {
    const headers = { cookie: 'ringpost_test=1', 'accept-encoding': 'br, gzip' }
    const encoding = async () =>
      (await app.request('/', { headers })).headers.get('content-encoding')
    // Brotli is used only after many requests for the same body.
    await expect.poll(encoding, { timeout: 10_000 }).toBe('br')
  })

  test('omits a post that another server unpublished', async () => {
    await sendRequest('/')
    await elsewhere.posts.save(
      postId,
      { status: 'draft' },
      { ifMatch: '*', mode: 'change', by: 'ann' },
    )
    await elsewhere.settle()
    expect(await sendRequest('/')).not.toContain('First text')
  })
})
