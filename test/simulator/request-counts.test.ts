/**
 * The cost of an uncached HTTP request depends on neither the number of nodes nor the number of posts.
 *
 * These requests are exempt:
 *
 *     they list everything          sitemaps, exports, `index verify` and `index rebuild`, the admin post list
 *                                   and its search, API lists with a filter that no listing covers
 *     they probe the whole ring     the change feed, a miss with an explicit `r` or `pr`, a write to an unknown id,
 *                                   and a lookup of an unknown account, comment, revision or working copy
 */

import { expect, test } from 'vitest'

import { bearer } from '../../src/testing/simulator/clients/api.ts'
import { World } from '../../src/testing/simulator/world/world.ts'
import { TimeDriver } from '../../src/testing/time-driver.ts'
import { countRequests, type RequestCounts } from '../support/count-requests.ts'
import { rounds, variants } from '../support/rounds.ts'

const by = 'ann'
const [small, large] = [30, rounds(90, 300)]
/** Background work only adds requests, so the lowest of several counts is the request's own. */
const samples = 5
/** Polled so often that they would fall into most samples. No request reads them. */
const backgroundKeys = /^(?:sites\/follower\/|indexes\/(?:import\/restored|sweep\/|mail\/))/

interface Sample {
  /** A number that no other sample has. */
  readonly n: number
  /** A post that no other sample has read. */
  readonly post: { readonly id: string; readonly slug: string }
  readonly token: string
}

interface RequestKind {
  readonly status: number
  readonly send: (sample: Sample) => readonly [path: string, init?: RequestInit]
  /** An omitted counter must be 0. */
  readonly max: Partial<RequestCounts>
}

const get = (status: number, path: (sample: Sample) => string, max: RequestKind['max']) =>
  ({ status, send: (sample) => [path(sample)], max }) satisfies RequestKind

const json = (method: string, body: object, headers: Record<string, string> = {}): RequestInit => ({
  method,
  headers: { 'content-type': 'application/json', ...headers },
  body: JSON.stringify(body),
})

const kinds: Readonly<Record<string, RequestKind>> = {
  'a post': get(200, ({ post }) => `/posts/${post.slug}`, { gets: 7 }),
  'a tag page': get(200, ({ n }) => `/tags/t${n % 10}`, { gets: 1 }),
  'an unknown slug': get(404, ({ n }) => `/posts/unknown-${n}`, { gets: 4, preflists: 4 }),
  // It may be a slug, or an alias with or without `.html`.
  'an unknown path': get(404, ({ n }) => `/2001/unknown-${n}.html`, { gets: 6, preflists: 6 }),
  'an unknown tag': get(404, ({ n }) => `/tags/unknown-${n}`, { gets: 3, preflists: 2 }),
  'an unknown file': get(404, ({ n }) => `/media/${String(n).padStart(64, '0')}/a.png`, {
    gets: 2,
    preflists: 2,
  }),
  'a search': get(200, ({ n }) => `/search?q=body+${n}`, { gets: 1 }),
  'a post in the API': get(200, ({ post }) => `/api/posts/${post.id}`, { gets: 1 }),
  'an unknown id in the API': get(404, ({ n }) => `/api/posts/01HZ${String(n).padStart(22, '0')}`, {
    gets: 2,
    preflists: 3,
    coverage: 1,
  }),
  'a list in the API': get(200, ({ n }) => `/api/posts?limit=${10 + (n % samples)}`, {
    gets: 11,
  }),
  'a comment': {
    status: 201,
    send: ({ n, post, token }) => [
      `/api/posts/${post.id}/comments`,
      json('POST', { author: 'Bob', body: `Comment ${n}` }, bearer(token)),
    ],
    max: { gets: 5, puts: 2, bytes: 2_000 },
  },
  'a comment with an idempotency key': {
    status: 201,
    send: ({ n, post, token }) => [
      `/api/posts/${post.id}/comments`,
      json(
        'POST',
        { author: 'Bob', email: 'bob@example.org', body: `Comment ${n}` },
        { ...bearer(token), 'idempotency-key': `key-${n}` },
      ),
    ],
    max: { gets: 4, puts: 2, bytes: 2_000, preflists: 1 },
  },
  'a save': {
    status: 200,
    send: ({ n, post, token }) => [
      `/api/posts/${post.id}`,
      json('PATCH', { body: `Edit ${n}` }, { ...bearer(token), 'if-match': '*' }),
    ],
    // In the largest blog, every sample is in a segment of three listings.
    max: { gets: rounds(7, 12), puts: 7, bytes: rounds(60_000, 190_000) },
  },
  'a new post': {
    status: 201,
    send: ({ n, token }) => [
      '/api/posts',
      json('POST', { title: `New ${n}`, status: 'published', tags: ['all'] }, bearer(token)),
    ],
    max: { gets: 2, puts: 11, bytes: 55_000, preflists: 2 },
  },
}

/** @returns the counts of each kind of request, first for the small blog and then for the large one. */
function measure(nodes: number): Promise<ReadonlyMap<string, RequestCounts>[]> {
  const world = new World({ seed: 1, nodes, servers: 1, ringSize: 32 }, () => ({
    write: () => undefined,
  }))
  const count = countRequests(world, (request) => !backgroundKeys.test(request))
  const posts: Sample['post'][] = []
  let n = 0

  const fill = async (size: number): Promise<void> => {
    const { blog } = world.server(0)
    const create = async (at: number): Promise<Sample['post']> => {
      const publishedAt = new Date(Date.parse('2001-01-01') + at * 36_000_000).toISOString()
      const fields = { title: `Post ${at}`, body: `Body ${at}`, tags: ['all', `t${at % 10}`] }
      return (await blog.posts.create({ ...fields, status: 'published', publishedAt }, { by })).post
    }
    const numbers = Array.from({ length: size - posts.length }, (_, at) => posts.length + at)
    posts.push(...(await Promise.all(numbers.map(create))))
    await blog.settle()
    await world.scheduler.sleep(10_000)
  }

  const sample = async (name: string, kind: RequestKind, token: string): Promise<RequestCounts> => {
    const counts: RequestCounts[] = []
    for (let at = 1; at <= samples; at++) {
      const post = posts[Math.floor((at * posts.length) / (samples + 1))]!
      const [path, init = {}] = kind.send({ n: n++, post, token })
      // The change watcher must not read the posts of earlier saves during this one.
      if (init.method === 'PATCH') await world.server(0).blog.changes.poll()
      counts.push(
        await count(async () => {
          const [response] = await world.server(0).fetch(path, init)
          expect.soft(response.status, name).toBe(kind.status)
          await world.server(0).blog.settle()
        }),
      )
    }
    const lowest = (counter: keyof RequestCounts) => Math.min(...counts.map((one) => one[counter]))
    return {
      gets: lowest('gets'),
      puts: lowest('puts'),
      bytes: lowest('bytes'),
      preflists: lowest('preflists'),
      coverage: lowest('coverage'),
    }
  }

  const run = async (): Promise<ReadonlyMap<string, RequestCounts>[]> => {
    await world.start()
    const { blog } = world.server(0)
    await blog.changeSettings({ title: 'Harbour' }, by)
    const { token } = await blog.tokens.create({ name: by, scope: 'admin' })
    const results = []
    for (const size of [small, large]) {
      await fill(size)
      expect(blog.ring.state().isSettled).toBe(true)
      const counts = new Map<string, RequestCounts>()
      for (const [name, kind] of Object.entries(kinds))
        counts.set(name, await sample(name, kind, token))
      results.push(counts)
    }
    return results
  }
  const time = new TimeDriver(world.scheduler)
  return time.call(() => 'the measurement', run).finally(() => time.stop(new Error('finished')))
}

test.each(variants(1, [12, 3]))(
  `each kind of request stays within its bounds on %i nodes, with ${small} and ${large} posts`,
  async (nodes) => {
    for (const counts of await measure(nodes)) {
      for (const [name, { max }] of Object.entries(kinds)) {
        for (const counter of ['gets', 'puts', 'bytes', 'preflists', 'coverage'] as const) {
          const count = counts.get(name)?.[counter]
          expect.soft(count, `${counter} for ${name}`).toBeLessThanOrEqual(max[counter] ?? 0)
        }
      }
    }
  },
)
