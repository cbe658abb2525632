/** A blog with a virtual clock and intercepted Riak requests, for tests of the post list API. */

import { expect } from 'vitest'

import type { PostPageJson } from '../../src/web/http/api/post-schemas.ts'
import { createApp, type BlogApp } from '../../src/web/http/app.tsx'
import type { Clock } from '../../src/common/ports.ts'
import type { Blog, PostInput, PostView } from '../../src/store/blog/blog.ts'
import { interceptRiak, type Hooks } from './intercept-riak.ts'
import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from './open-blog.ts'
import { realClock } from './real-clock.ts'
import { fakeClock, type FakeClock } from './fake-clock.ts'
import { metricsToken } from './metrics-token.ts'

export interface QueryBlog {
  readonly app: BlogApp
  readonly blog: Blog
  readonly riak: MemoryRiakKv
  readonly clock: FakeClock
  readonly hooks: Hooks
  readonly auth: Record<string, string>
  readonly publish: (slug: string, fields?: PostInput) => Promise<PostView>
  readonly edit: (id: string, fields: PostInput) => Promise<void>
  readonly request: (path: string, init?: RequestInit) => Promise<Response>
  /** Reads one page of `/api/posts`. By default, it sends the token only with `status`. */
  readonly list: (query: string, headers?: Record<string, string>) => Promise<PostPageJson>
  /** Returns the slugs of all pages. */
  readonly walk: (
    query: string,
    betweenPages?: (page: PostPageJson) => unknown,
  ) => Promise<string[]>
}

/** @param other - another server whose store and clock to share. */
export async function openQueryBlog(other?: QueryBlog): Promise<QueryBlog> {
  const clock = other?.clock ?? fakeClock()
  const riak = other?.riak ?? memoryRiak(clock)
  const hooks: Hooks = {}
  // The listing writer pauses between puts, and a save would wait forever for that timer.
  const after: Clock['after'] = (ms, task) => (ms < 100 ? realClock() : clock).after(ms, task)
  const blog = await blogOn(interceptRiak(riak, hooks), {
    clock: { ...clock, after },
    isSingleNode: false,
  })
  const { token } = await blog.tokens.create({ name: 'robot', scope: 'write' })
  const auth = { authorization: `Bearer ${token}` }
  const config = {
    publicUrl: 'https://blog.example',
    trustProxy: 0,
    secret: 'a secret of tests',
    metricsToken,
  }
  const app = createApp({ blog, clock, log: recordingLog(), config })
  const list: QueryBlog['list'] = async (
    query,
    headers = query.includes('status=') ? auth : {},
  ) => {
    const response = await app.request(`/api/posts?${query}`, { headers })
    const text = await response.text()
    expect(response.status, text).toBe(200)
    return JSON.parse(text) as PostPageJson
  }
  return {
    app,
    blog,
    riak,
    clock,
    hooks,
    auth,
    list,
    request: async (path, init) => app.request(path, init),
    async publish(slug, fields) {
      clock.advance(1)
      const input = { title: slug, slug, status: 'published', ...fields } as const
      const { post } = await blog.posts.create(input, { by: 'ann' })
      await blog.settle()
      return post
    },
    async edit(id, fields) {
      clock.advance(1)
      await blog.posts.save(id, fields, { by: 'ann', ifMatch: '*', mode: 'change' })
      await blog.settle()
    },
    async walk(query, betweenPages) {
      const slugs: string[] = []
      for (let cursor = ''; ;) {
        const page = await list(query + cursor)
        slugs.push(...page.posts.map(({ slug = '' }) => slug))
        if (page.next === null) return slugs
        await betweenPages?.(page)
        cursor = `&cursor=${encodeURIComponent(page.next)}`
      }
    },
  }
}

/** Midnight UTC on the nth day of 2020. */
export const day = (n: number): string => new Date(Date.UTC(2020, 0, n)).toISOString()
