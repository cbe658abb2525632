/** Comment deduplication and editing across two servers that share a store. */

import { describe, expect, test } from 'vitest'

import { createApp } from '../../../src/http/app.tsx'
import { limits } from '../../../src/kernel/limits.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { sameCommentMs } from '../../../src/store/comments/duplicates.ts'
import { interceptRiak, lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { createVirtualClock, type VirtualClock } from '../../support/virtual-clock.ts'

interface Server {
  readonly blog: Blog
  post(path: string, fields: Record<string, string>, cookie?: string): Promise<Response>
  get(path: string, cookie?: string): Promise<Response>
}

async function serverOn(riak: RiakKv, clock: VirtualClock): Promise<Server> {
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

interface Stage {
  readonly clock: VirtualClock
  readonly servers: readonly [Server, Server]
  readonly postId: string
  readonly fields: Record<string, string>
  /** The next comment puts are stored, but their responses are lost. */
  dropResponses(count: number): void
  /** Makes index queries fail, as when two of three nodes are down. */
  loseIndexes(): void
}

const path = '/posts/talk/comments'

async function stage(): Promise<Stage> {
  const clock = createVirtualClock()
  let left = 0
  let hasIndexes = true
  const riak = interceptRiak(memoryRiak(clock), {
    beforeQuery: () => {
      if (!hasIndexes) throw lost()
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
    loseIndexes() {
      hasIndexes = false
    },
  }
}

async function storedOf({ servers, postId }: Stage): Promise<readonly string[]> {
  await Promise.all(servers.map(({ blog }) => blog.settle()))
  const { comments } = await servers[0].blog.comments.ofPost(postId, { limit: 100, all: true })
  return comments.map(({ body }) => body)
}

const idIn = (answer: Response): string | undefined =>
  /ringpost_own=([0-9A-Z]{26})-/.exec(answer.headers.get('set-cookie') ?? '')?.[1]

describe('comment deduplication', () => {
  test('concurrent submissions to two servers create one comment', async () => {
    const set = await stage()
    const answers = await Promise.all(set.servers.map((server) => server.post(path, set.fields)))
    expect(answers.map(({ status }) => status)).toEqual([303, 303])
    expect(new Set(answers.map(idIn)).size).toBe(1)
    expect(await storedOf(set)).toEqual(['First words'])
  })

  test('retrying a stored comment after a 503 creates no duplicate on either server', async () => {
    const set = await stage()
    set.dropResponses(10)
    const failed = await set.servers[0].post(path, set.fields)
    expect(failed.status).toBeGreaterThanOrEqual(500)
    const html = await failed.text()
    expect(html).toContain('>First words</textarea>')
    set.dropResponses(0)
    const stamp = /name="stamp" value="([^"]+)"/.exec(html)?.[1] ?? ''
    set.clock.advance(5_000)
    for (const server of set.servers) {
      expect((await server.post(path, { ...set.fields, stamp })).status).toBe(303)
    }
    expect(await storedOf(set)).toEqual(['First words'])
  })

  test('resubmitting just under ten minutes later creates no duplicate', async () => {
    const set = await stage()
    await set.servers[0].post(path, set.fields)
    set.clock.advance(sameCommentMs - 1_000)
    expect((await set.servers[1].post(path, set.fields)).status).toBe(303)
    expect(await storedOf(set)).toEqual(['First words'])
  })
})

describe('while index queries fail, a second server', () => {
  test('shows a held comment to its sender', async () => {
    const set = await stage()
    set.loseIndexes()
    const sent = await set.servers[0].post(path, set.fields)
    const cookie = sent.headers.get('set-cookie')?.split(';')[0]
    const page = await set.servers[1].get('/posts/talk?comment=held', cookie)
    expect(await page.text()).toContain('First words')
  })

  test('redirects a comment permalink to the right page of a long thread', async () => {
    const set = await stage()
    let id = ''
    for (let n = 0; n <= limits.pageComments; n++) {
      set.clock.advance(1_000)
      const input = { author: 'Ada', body: `Word ${n}` }
      const added = await set.servers[0].blog.comments.add(set.postId, input, {
        verdict: 'approved',
      })
      id = added?.comment.id ?? ''
    }
    set.loseIndexes()
    const answer = await set.servers[1].get(`${path}/${id}`)
    expect(answer.status).toBe(302)
    expect(answer.headers.get('location')).toContain('?comments=')
  })
})

describe('comment edits across servers', () => {
  const mine = async (set: Stage): Promise<{ id: string; cookie: string; edit: string }> => {
    const sent = await set.servers[0].post(path, set.fields)
    const id = idIn(sent) ?? ''
    const cookie = (sent.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
    return { id, cookie, edit: `${path}/${id}/edit` }
  }

  test('an edit concurrent with an approval is kept and stays pending', async () => {
    const set = await stage()
    const { id, cookie, edit } = await mine(set)
    const [saved] = await Promise.all([
      set.servers[0].post(edit, { body: 'Second thoughts' }, cookie),
      set.servers[1].blog.comments.moderate(id, 'approved', 'moderator'),
    ])
    expect(saved.status).toBe(303)
    await Promise.all(set.servers.map(({ blog }) => blog.settle()))
    const comment = await set.servers[1].blog.comments.read(id)
    expect(comment).toMatchObject({ body: 'Second thoughts', status: 'pending' })
    expect((await set.servers[1].blog.comments.ofPost(set.postId, { limit: 10 })).total).toBe(0)
  })

  test('a comment can be edited on a server other than the one that accepted it', async () => {
    const set = await stage()
    const { id, cookie, edit } = await mine(set)
    expect((await set.servers[1].post(edit, { body: 'Second' }, cookie)).status).toBe(303)
    expect(await set.servers[0].blog.comments.read(id)).toMatchObject({ body: 'Second' })
  })
})
