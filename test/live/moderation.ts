/**
 * Tests moderation across two servers with shared forms and cookies, including during a rolling restart of the cluster.
 *
 *     visitors ──comments──▶ server 1   server 2 ◀──bulk decisions── moderator
 *                                └── cluster with one node down ──┘
 *
 * Afterwards, both servers must list each comment exactly once, under its last decision.
 */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { CommentStatus } from '../../src/store/blog/blog.ts'
import { connectTo } from './connection.ts'
import { FormBrowser } from '../support/form-browser.ts'
import { until, type RunningServer } from '../support/program.ts'
import { sentForm } from '../support/sent-form.ts'
import type { LiveCluster } from './cluster.ts'
import { ModeratedBlog } from './moderators.ts'
import { createNodeControl } from './node-control.ts'

const eventuallyMs = 60_000
const nodeTimeoutMs = 180_000
/** Long enough for hinted handoff to finish and the store to consider the cluster settled. */
const settledMsMax = 420_000
const downMs = 15_000
const backMs = 10_000
const pauseMs = 40
const retryTimeoutMs = 20_000

const lists = ['pending', 'approved', 'spam'] as const
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

export function describeModeration(live: LiveCluster): void {
  describe('moderation end to end', () => {
    let blog: ModeratedBlog
    beforeAll(async () => {
      blog = await ModeratedBlog.open(live, 'moderated')
    })
    afterAll(() => blog.close())

    test('a comment posted on one server is approved on the other, and returns to the queue when edited', async () => {
      const [one, two] = blog.servers
      expect((await blog.signIn(one)).status).toBe(303)
      expect((await blog.browser.at(two.url).get('/admin')).status).toBe(200)
      const { slug } = await blog.publish(one, 'Talk')
      await commentByForm(blog, one, slug, 'Across the ring.')
      await waitUntilPending(blog, two, 'Across the ring.')
      const outcome = await blog.decidePage(two, one, 'approved')
      expect(outcome).toMatchObject({ done: [expect.any(String)], failed: [] })
      const shows = async (server: RunningServer, text: string): Promise<boolean> =>
        (await (await fetch(`${server.url}/posts/${slug}`)).text()).includes(text)
      for (const server of blog.servers) {
        await until('readers see it', eventuallyMs, () => shows(server, 'Across the ring.'))
      }
      const [id = ''] = 'done' in outcome ? outcome.done : []
      await editByForm(blog, two, `/posts/${slug}/comments/${id}/edit`, 'Another text.')
      await waitUntilPending(blog, one, 'Another text.')
      await until('readers see neither', eventuallyMs, async () => {
        return !(await shows(one, 'Across the ring.')) && !(await shows(one, 'Another text.'))
      })
    })

    test('reports a spam decision to Akismet and counts it on both servers', async () => {
      const [one, two] = blog.servers
      const { id } = await blog.publish(two, 'Spam')
      const before = blog.akismet.callsOf('submit-spam').length
      blog.akismet.behave('fails')
      expect((await blog.comment(one, id, 'cheap watches')).status).toBe(202)
      await waitUntilPending(blog, one, 'cheap watches')
      blog.akismet.behave('well')
      const decided = await blog.decidePage(one, two, 'spam')
      expect(decided).toMatchObject({ failed: [], changed: [], gone: [] })
      await until('Akismet receives the report', 120_000, () => {
        const outcome = blog.akismet.callsOf('submit-spam').slice(before)
        return outcome.some(({ fields }) => fields['comment_content'] === 'cheap watches')
      })
      for (const server of blog.servers) {
        await until('it is counted', eventuallyMs, async () => (await blog.killed(server)) !== 0)
      }
    })

    test('signing out on one server ends the session on the other', async () => {
      const [one, two] = blog.servers
      await blog.browser.at(two.url).post('/admin/logout', {})
      for (const server of [two, one]) {
        await until('the browser is redirected to sign in', eventuallyMs, async () => {
          return (await blog.browser.at(server.url).get('/admin/comments')).status === 303
        })
      }
    })
  })

  describeRollingRestart(live)
}

async function commentByForm(
  blog: ModeratedBlog,
  server: RunningServer,
  slug: string,
  body: string,
): Promise<void> {
  const visitor = blog.visitor.at(server.url)
  const page = await (await visitor.get(`/posts/${slug}`)).text()
  const form = sentForm(page, 'class="respond"')
  form.set('author', 'Ada')
  form.set('body', body)
  expect((await visitor.post(`/posts/${slug}/comments`, form)).status).toBe(303)
}

async function editByForm(
  blog: ModeratedBlog,
  server: RunningServer,
  path: string,
  body: string,
): Promise<void> {
  const visitor = blog.visitor.at(server.url)
  const page = await visitor.get(path)
  const html = await page.text()
  expect(page.status, html).toBe(200)
  const form = sentForm(html, 'class="respond"')
  form.set('body', body)
  expect((await visitor.post(path, form)).status).toBe(303)
}

/** Polls, because an index query reads one replica, which may lag behind the others. */
async function waitUntilPending(
  blog: ModeratedBlog,
  server: RunningServer,
  text: string,
): Promise<void> {
  await until(`${text} is pending`, eventuallyMs, async () => {
    const waiting = await blog.list(server, 'pending')
    return !(waiting instanceof Response) && waiting.some(({ body }) => body === text)
  })
}

/** Generates visitor and moderator traffic and records violated guarantees. */
class ModerationTraffic {
  readonly acknowledged = new Set<string>()
  readonly decided = new Map<string, CommentStatus>()
  readonly broken: string[] = []
  readonly #blog: ModeratedBlog
  readonly #postId: string
  readonly #slug: string
  readonly #ms = new Map<string, number[]>()
  readonly #work: Promise<void>[] = []
  #phase = ''
  #isStopped = false
  #retries = 0
  #failed = 0

  constructor(blog: ModeratedBlog, post: { readonly id: string; readonly slug: string }) {
    this.#blog = blog
    this.#postId = post.id
    this.#slug = post.slug
  }

  start(): void {
    this.#work.push(this.#comment(), this.#decide(), this.#read(), this.#signIn())
  }

  phase(name: string): void {
    this.#phase = name
    console.log(`live  ${new Date().toISOString()} ${name}`)
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await Promise.all(this.#work)
  }

  report(): readonly string[] {
    const lines = [...this.#ms].map(([what, ms]) => {
      const sorted = ms.toSorted((a, b) => a - b)
      const at = (share: number): number => Math.round(sorted[Math.floor(share * ms.length)] ?? 0)
      return `${what.padEnd(44)} ${ms.length}×  p50 ${at(0.5)} ms, p99 ${at(0.99)} ms, max ${at(1 - 1 / ms.length)} ms`
    })
    const again = `comments retried after a 503: ${this.#retries}; failed decisions: ${this.#failed}`
    return [...lines, again]
  }

  #server(n: number): RunningServer {
    return this.#blog.servers[n % 2]!
  }

  async #timed<T>(what: string, work: Promise<T>): Promise<T> {
    const key = `${this.#phase}: ${what}`
    const began = performance.now()
    const done = await work
    const latencies = this.#ms.get(key) ?? []
    this.#ms.set(key, [...latencies, performance.now() - began])
    return done
  }

  #recordViolation(what: string): void {
    this.broken.push(`${this.#phase}: ${what}`)
  }

  async #comment(): Promise<void> {
    for (let n = 0; !this.#isStopped; n++) {
      const body = `Remark number ${n}.`
      const began = performance.now()
      for (let turn = n; ; turn++) {
        const adding = this.#blog.comment(this.#server(turn), this.#postId, body)
        const response = await this.#timed('a comment', adding)
        if (response.status === 201 || response.status === 202) {
          this.acknowledged.add(((await response.json()) as { id: string }).id)
          break
        }
        const shouldRetry = response.status === 503 && performance.now() - began < retryTimeoutMs
        if (!shouldRetry) {
          this.#recordViolation(
            `${body} ${response.status} ${(await response.text()).slice(0, 200)}`,
          )
          break
        }
        this.#retries++
        await sleep(100)
      }
      await sleep(pauseMs)
    }
  }

  /** Every second pass bypasses the cache. */
  async #read(): Promise<void> {
    const postPath = `/posts/${this.#slug}`
    const paths = [
      postPath,
      '/',
      `${postPath}/comments.atom`,
      '/archive',
      '/search?q=lossy',
      '/feed.atom',
    ]
    for (let n = 0; !this.#isStopped; n++) {
      const path = paths[n % paths.length] ?? '/'
      const bypassesCache = Math.floor(n / paths.length) % 2 === 1
      const headers = bypassesCache ? { cookie: 'ringpost_x=1' } : {}
      const reading = fetch(this.#server(n >> 2).url + path, { headers, redirect: 'manual' })
      const what = bypassesCache ? 'an uncached page' : 'a page'
      const response = await this.#timed(what, reading)
      await response.arrayBuffer()
      if (response.status !== 200) this.#recordViolation(`${path}: ${response.status}`)
      await sleep(pauseMs)
    }
  }

  /** On a second device, signs in on one server and uses the session on the other. */
  async #signIn(): Promise<void> {
    const device = new FormBrowser(this.#server(0).url)
    for (let n = 0; !this.#isStopped; n++) {
      const signingIn = this.#blog.signIn(this.#server(n), device)
      const signed = await this.#timed('signing in', signingIn)
      const shown = await device.at(this.#server(n + 1).url).get('/admin')
      if (signed.status !== 303 || shown.status !== 200) {
        this.#recordViolation(
          `signing in: ${signed.status}, then at the other server ${shown.status}`,
        )
      }
      await sleep(50 * pauseMs)
    }
  }

  /** Moderates queue pages, varying the server that renders, the server that receives, and the decision. */
  async #decide(): Promise<void> {
    for (let n = 0; !this.#isStopped; n++) {
      const to = n % 3 === 0 ? 'spam' : 'approved'
      const deciding = this.#blog.decidePage(this.#server(n), this.#server(n >> 1), to)
      const outcome = await this.#timed('moderating a queue page', deciding)
      if (outcome instanceof Response) {
        this.#recordViolation(
          `a moderator: ${outcome.status} ${(await outcome.text()).slice(0, 300)}`,
        )
      } else {
        for (const id of outcome.done) this.decided.set(id, outcome.to)
        this.#failed += outcome.failed.length
        // The page just listed this comment, so it must exist.
        for (const id of outcome.gone) this.#recordViolation(`${id} was reported missing`)
      }
      await sleep(20 * pauseMs)
    }
  }
}

function describeRollingRestart(live: LiveCluster): void {
  const isPossible = typeof live.power !== 'string' && live.members.length > 1
  describe.skipIf(!isPossible || live.nodes.length < 2)(
    'moderation during a rolling restart',
    () => {
      let blog: ModeratedBlog
      beforeAll(async () => {
        blog = await ModeratedBlog.open(live, 'lossy')
      })
      afterAll(() => blog.close())

      test('keeps comments, decisions, pages and sessions working, and lists and spam counts converge afterwards', async () => {
        await blog.signIn(blog.servers[0])
        // With Akismet failing, every comment is held for moderation.
        blog.akismet.behave('fails')
        const traffic = new ModerationTraffic(blog, await publishAndWait(blog))
        traffic.phase('healthy')
        traffic.start()
        await sleep(downMs)
        await stopInTurn(live, traffic)
        await traffic.stop()
        for (const line of traffic.report()) console.log(`live  ${line}`)
        expect(traffic.broken).toEqual([])
        expect(traffic.decided.size).toBeGreaterThan(0)
        await expectAllListed(blog, traffic)
        await expectOneCount(live, traffic)
      })
    },
  )
}

/** Publishes a post and waits until both servers list it and find it in search. */
async function publishAndWait(
  blog: ModeratedBlog,
): Promise<{ readonly id: string; readonly slug: string }> {
  const post = await blog.publish(blog.servers[0], 'Lossy')
  for (const { url } of blog.servers) {
    for (const path of ['/', '/search?q=lossy', '/feed.atom']) {
      await until(`${url}${path} has it`, eventuallyMs, async () => {
        const response = await fetch(url + path)
        return response.ok && (await response.text()).includes(`/posts/${post.slug}`)
      })
    }
  }
  return post
}

async function stopInTurn(live: LiveCluster, traffic: ModerationTraffic): Promise<void> {
  const control = createNodeControl(live)
  for (let node = live.nodes.length - 1; node >= 0; node--) {
    traffic.phase(`node ${node + 1} stops`)
    await control.stop(node)
    traffic.phase(`node ${node + 1} is down`)
    await sleep(downMs)
    traffic.phase(`node ${node + 1} starts`)
    await control.start(node)
    await control.isServing(node, nodeTimeoutMs)
    traffic.phase(`node ${node + 1} is back`)
    await sleep(backMs)
  }
}

async function expectAllListed(blog: ModeratedBlog, traffic: ModerationTraffic): Promise<void> {
  const began = performance.now()
  for (const server of blog.servers) {
    await until('every comment is in its list', settledMsMax, async () => {
      const at = new Map<string, CommentStatus[]>()
      for (const status of lists) {
        const listed = await blog.list(server, status)
        if (listed instanceof Response) throw new Error(`${status}: ${listed.status}`)
        for (const comment of listed) {
          at.set(comment.id, [...(at.get(comment.id) ?? []), status])
        }
      }
      const wrong = [...traffic.acknowledged].flatMap((id) => {
        const wanted = traffic.decided.get(id)
        const found = at.get(id) ?? []
        const isRight = found.length === 1 && (wanted === undefined || found[0] === wanted)
        return isRight ? [] : [`${id}: ${found.join('+')}, not ${wanted ?? 'in a list'}`]
      })
      if (wrong.length > 0) throw new Error(`${wrong.length}: ${wrong.slice(0, 10).join('; ')}`)
      return true
    })
  }
  console.log(
    `live  ${traffic.acknowledged.size} comments acknowledged, ${traffic.decided.size} decided, ` +
      `in their lists ${Math.round(performance.now() - began)} ms after the end`,
  )
}

/** The count is approximate in both directions (`spam-counter.ts`), but the same on all nodes. */
async function expectOneCount(live: LiveCluster, traffic: ModerationTraffic): Promise<void> {
  const spam = [...traffic.decided.values()].filter((status) => status === 'spam').length
  const at = { type: 'counters', bucket: `${live.names}lossy`, key: 'spam-killed' }
  const counts = await until('all nodes report the same count', settledMsMax, async () => {
    const values = await Promise.all(
      live.nodes.map(async (node) => {
        const riak = await connectTo([node])
        return riak.fetchCounter(at).finally(() => riak.stop())
      }),
    )
    return new Set(values).size === 1 && values
  })
  console.log(`live  ${spam} marked as spam, counter is ${String(counts[0])} on every node`)
  expect(counts[0]).toBeGreaterThan(spam * 0.9)
  expect(counts[0]).toBeLessThan(spam * 1.1)
}
