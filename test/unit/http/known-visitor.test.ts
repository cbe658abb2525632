/** Pages past the cache, for visitors whom we know: cheap where nothing has changed, and never older than they may be. */

import { beforeEach, describe, expect, test } from 'vitest'

import { createApp, type BlogApp } from '../../../src/http/app.tsx'
import { limits } from '../../../src/kernel/limits.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { requests } from '../../support/filled-blog.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { createVirtualClock, type VirtualClock } from '../../support/virtual-clock.ts'

const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'a secret of tests' }

let clock: VirtualClock
let riak: MemoryRiakKv
let here: Blog
let elsewhere: Blog
let app: BlogApp
let postId: string
let ask: (path: string) => Promise<string>

beforeEach(async () => {
  clock = createVirtualClock()
  riak = memoryRiak(clock)
  const log = recordingLog()
  here = await blogOn(riak, { clock, log })
  elsewhere = await blogOn(riak, { clock, log })
  app = createApp({ blog: here, clock, log, config })
  ask = async (path) => {
    const answer = await app.request(path, { headers: { cookie: 'ringpost_test=1' } })
    expect(answer.status).toBe(200)
    return answer.text()
  }
  const input = { title: 'Talk', slug: 'talk', body: 'First text', status: 'published' } as const
  postId = (await here.posts.create(input, { by: 'ann' })).post.id
  await here.settle()
  clock.advance(limits.listingLagMs)
})

const save = (blog: Blog, body: string) =>
  blog.posts.save(postId, { body }, { ifMatch: '*', mode: 'change', by: 'ann' })

describe('a page for a visitor whom we know', () => {
  test('asked for again reads two listings, or the address of a post, the post, its relations and its comments', async () => {
    for (const [path, most] of [
      ['/', 2],
      ['/posts/talk', 5],
    ] as const) {
      const first = await ask(path)
      let again = ''
      const reads = await requests(riak, async () => {
        again = await ask(path)
      })
      expect([path, reads]).toEqual([path, most])
      expect(again).toBe(first)
    }
  })

  test('shows at once what was saved, on this server and on another', async () => {
    for (const blog of [here, elsewhere]) {
      for (const path of ['/', '/posts/talk']) await ask(path)
      const text = blog === here ? 'Saved here' : 'Saved elsewhere'
      await save(blog, text)
      await blog.settle()
      for (const path of ['/', '/posts/talk']) expect(await ask(path)).toContain(text)
      clock.advance(limits.listingLagMs)
    }
  })

  test('shows a comment at once below its post, and counts it in time', async () => {
    for (const path of ['/', '/posts/talk']) await ask(path)
    await elsewhere.comments.add(
      postId,
      { author: 'Ada', body: 'Well said' },
      { verdict: 'approved' },
    )
    await elsewhere.settle()
    expect(await ask('/posts/talk')).toContain('Well said')
    clock.advance(limits.pageFreshMs)
    expect(await ask('/')).toContain('1 comment')
  })

  test('follows an address that another post has got', async () => {
    await ask('/posts/talk')
    await elsewhere.posts.save(
      postId,
      { slug: 'old-talk' },
      { ifMatch: '*', mode: 'change', by: 'ann' },
    )
    await elsewhere.settle()
    expect(await ask('/posts/old-talk')).toContain('First text')
  })

  test('is compressed once while it says the same', async () => {
    const headers = { cookie: 'ringpost_test=1', 'accept-encoding': 'br, gzip' }
    const encoding = async () =>
      (await app.request('/', { headers })).headers.get('content-encoding')
    // Brotli is made only of a body that has had many readers.
    await expect.poll(encoding, { timeout: 10_000 }).toBe('br')
  })

  test('is gone with a post that was taken back elsewhere', async () => {
    await ask('/')
    await elsewhere.posts.save(
      postId,
      { status: 'draft' },
      { ifMatch: '*', mode: 'change', by: 'ann' },
    )
    await elsewhere.settle()
    expect(await ask('/')).not.toContain('First text')
  })
})
