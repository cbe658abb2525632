/** The admission queue, and the responses to reads that it sheds. */

import { describe, expect, test, vi } from 'vitest'

import { AdmissionQueue, mainLimits } from '../../../../src/web/http/request/admission-queue.ts'
import { ReadAdmission, tokenLimits } from '../../../../src/web/http/request/read-admission.ts'
import { limits } from '../../../../src/common/limits.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { openQueryBlog } from '../../../support/query-blog.ts'
import { fakeClock } from '../../../support/fake-clock.ts'
import { metricsHeaders } from '../../../support/metrics-token.ts'

const nextTurn = () => new Promise<void>((resolve) => setImmediate(resolve))

function openQueue() {
  const clock = fakeClock()
  const queue = new AdmissionQueue(clock, mainLimits)
  const started: string[] = []
  const finishes: (() => void)[] = []
  const send = (client: string, count = 1): Promise<boolean>[] =>
    Array.from({ length: count }, () =>
      queue.run(client, () => {
        started.push(client)
        return new Promise((resolve) => finishes.push(resolve))
      }),
    )
  return { clock, queue, started, finishes, send }
}

describe('the admission queue', () => {
  test('limits concurrent requests from any number of clients, and sheds at the deadline', async () => {
    const { clock, queue, started, send } = openQueue()
    const slots = mainLimits.slots + mainLimits.reservedSlots
    const requests = Array.from({ length: slots + 2 }, (_, n) => send(`client ${n}`)).flat()
    expect([started.length, queue.waitingCount]).toEqual([slots, 2])
    clock.advance(mainLimits.deadlineMs)
    expect(await Promise.all(requests.slice(slots))).toEqual([false, false])
    expect([started.length, queue.waitingCount]).toEqual([slots, 0])
  })

  test('lets waiting clients take turns', async () => {
    const { started, finishes, send } = openQueue()
    void send('flood', mainLimits.slots + 50)
    void send('browser', 3)
    for (const finish of finishes.slice(0, 5)) {
      finish()
      await nextTurn()
    }
    expect(started.slice(mainLimits.slots).join(' ')).toBe('browser flood browser flood browser')
  })

  test('admits a sequential client while a flood fills every slot and the queue', async () => {
    const { clock, queue, send } = openQueue()
    const flood = send('flood', mainLimits.slots + mainLimits.waitingMax + 1)
    expect(await flood.at(-1)).toBe(false)
    for (let n = 0; n < 3; n++) {
      const slow = async () => {
        clock.advance(2 * mainLimits.deadlineMs)
      }
      expect(await queue.run('crawler', slow)).toBe(true)
    }
  })

  test('frees the slot of a request that throws', async () => {
    const { queue } = openQueue()
    for (let n = 0; n <= mainLimits.slots; n++) {
      await expect(queue.run('a', () => Promise.reject(new Error('broken')))).rejects.toThrow(
        'broken',
      )
    }
  })
})

describe('reads with a token', () => {
  const hang = () => new Promise<never>(() => undefined)
  const valid = { key: 'valid', verify: async () => true }

  test('wait up to their own bound and deadline, and leave the main slots to readers', async () => {
    const clock = fakeClock()
    const admission = new ReadAdmission(clock)
    const first = Array.from({ length: mainLimits.slots }, () =>
      admission.run('a', nextTurn, valid),
    )
    const length = tokenLimits.slots + tokenLimits.waitingMax + 1
    const build = Array.from({ length }, () => admission.run('a', hang, valid))
    expect(await build.at(-1)).toBe(false)
    await Promise.all(first)

    const read = vi.fn<typeof hang>(hang)
    for (let n = 0; n < mainLimits.slots; n++) void admission.run('a', read)
    expect(read).toHaveBeenCalledTimes(mainLimits.slots)

    clock.advance(tokenLimits.deadlineMs - 1)
    expect(admission.waitingCount).toBe(tokenLimits.waitingMax)
    clock.advance(1)
    expect([await build.at(-2), admission.waitingCount]).toEqual([false, 0])
  })

  test('verify few unknown tokens at a time, without delaying another client', async () => {
    const admission = new ReadAdmission(fakeClock())
    const verify = vi.fn<typeof hang>(hang)
    for (let n = 0; n < 100; n++) void admission.run('a', hang, { key: String(n), verify })
    expect(verify).toHaveBeenCalledTimes(4)
    expect(await admission.run('b', async () => undefined, valid)).toBe(true)
  })
})

describe('an overloaded server', () => {
  async function overload() {
    const site = await openQueryBlog()
    const { id } = await site.publish('a', { body: 'Expired text' })
    const add = site.blog.comments.add(
      id,
      { author: 'Ada', body: 'Libel' },
      { verdict: 'approved' },
    )
    const commentId = (await add)?.comment.id ?? ''
    await site.blog.settle()
    site.clock.advance(limits.listingLagMs)
    await site.request('/posts/a')
    site.clock.advance(120_000)
    await site.request('/archive')
    const reads = vi.spyOn(site.blog.posts, 'read').mockReturnValue(new Promise(() => undefined))
    for (let n = 0; n < mainLimits.slots; n++) void site.request(`/api/posts/${id}`)
    await vi.waitFor(() => expect(reads).toHaveBeenCalledTimes(mainLimits.slots))
    reads.mockRestore()
    async function shed(path: string, headers: Record<string, string> = {}): Promise<Response> {
      const response = site.request(path, { headers })
      await vi.waitFor(() => expect(site.app.parts.admission.waitingCount).toBe(1))
      site.clock.advance(mainLimits.deadlineMs)
      return response
    }
    return { ...site, commentId, shed }
  }

  /** @returns a function that lets the blocked and all later calls finish. */
  function blockTagList(blog: Blog): () => void {
    let release = (): void => undefined
    const tags = new Promise<[]>((resolve) => (release = () => resolve([])))
    vi.spyOn(blog.listings, 'tags').mockReturnValue(tags)
    return release
  }

  test('still serves probes, cached pages, the admin and writes', async () => {
    const { request, auth } = await overload()
    for (const path of ['/healthz', '/archive', '/admin/login']) {
      expect((await request(path)).status, path).toBe(200)
    }
    expect((await request('/metrics')).status).toBe(401)
    const headers = { ...auth, 'content-type': 'application/json' }
    const body = JSON.stringify({ title: 'New' })
    expect((await request('/api/posts', { method: 'POST', headers, body })).status).toBe(201)
  })

  test('sheds a read with its expired page, or else with 503, and counts both', async () => {
    const { shed, request } = await overload()
    const stale = await shed('/posts/a')
    expect([stale.status, stale.headers.get('ringpost-stale')]).toEqual([200, '1'])
    expect(await stale.text()).toContain('Expired text')
    const [page, api] = [await shed('/posts/b'), await shed('/api/posts')]
    for (const { status, headers } of [page, api]) {
      expect([status, headers.get('retry-after')]).toEqual([503, '5'])
    }
    expect(api.headers.get('access-control-allow-origin')).toBe('*')
    expect(await api.json()).toMatchObject({ code: 'BLOG_OVERLOADED' })
    const metrics = await (await request('/metrics', { headers: metricsHeaders })).text()
    expect(metrics).toContain('ringpost_http_shed_total{result="stale"} 1')
    expect(metrics).toContain('ringpost_http_shed_total{result="rejected"} 2')
  })

  test('does not serve a page with a deleted comment to a read that it sheds', async () => {
    const { shed, blog, commentId } = await overload()
    await blog.comments.moderate(commentId, 'deleted', 'ann')
    expect((await shed('/posts/a')).status).toBe(503)
  })

  test('serves 1,500 parallel reads with a valid token, and readers while those wait', async () => {
    const { app, blog, request, auth, clock, hooks } = await overload()
    let tokenReads = 0
    hooks.beforeGet = async ({ type }) => void (tokenReads += Number(type === 'tokens'))
    const release = blockTagList(blog)
    const build = Array.from({ length: 1_500 }, () => request('/api/tags', { headers: auth }))
    await vi.waitFor(() => expect(app.parts.admission.waitingCount).toBeGreaterThan(1_000), 20_000)
    // One read verifies the token, and one records its use.
    expect(tokenReads).toBeLessThanOrEqual(2)
    clock.advance(2 * mainLimits.deadlineMs)
    const incoming = { headers: {}, socket: { remoteAddress: '192.0.2.7' } }
    expect((await app.request('/api/posts', {}, { incoming })).status).toBe(200)
    release()
    expect((await Promise.all(build)).filter(({ ok }) => !ok).length).toBe(0)
  })

  test('sheds a read with a malformed, unknown or revoked token like an anonymous one', async () => {
    const { shed, blog } = await overload()
    const revoked = await blog.tokens.create({ name: 'revoked', scope: 'read' })
    await blog.tokens.revoke(revoked.id)
    for (const token of ['', 'x', `ringpost_${'a'.repeat(43)}`, revoked.token])
      expect((await shed('/api/tags', { authorization: `Bearer ${token}` })).status).toBe(503)
  })

  test('skips a waiting read whose client has disconnected or whose token was revoked', async () => {
    const { app, blog } = await overload()
    const { id, token } = await blog.tokens.create({ name: 'build', scope: 'read' })
    const release = blockTagList(blog)
    const init = { headers: { authorization: `Bearer ${token}` } }
    const send = async (socket = {}) =>
      app.request('/api/tags', init, { incoming: { ...init, socket } })
    for (let n = 0; n < tokenLimits.slots; n++) void send()
    const socket = { destroyed: false }
    const waiting = [send(socket), send()]
    await vi.waitFor(() => expect(app.parts.admission.waitingCount).toBe(2))
    socket.destroyed = true
    await blog.tokens.revoke(id)
    release()
    expect((await Promise.all(waiting)).map(({ status }) => status)).toEqual([503, 401])
  })

  test('admits another client', async () => {
    const { app } = await overload()
    const incoming = { headers: {}, socket: { remoteAddress: '192.0.2.7' } }
    const { status, headers } = await app.request('/posts/a', {}, { incoming })
    expect([status, headers.has('ringpost-stale')]).toEqual([200, false])
  })
})

describe('the Riak requests of a list', () => {
  async function openLongBlog() {
    const site = await openQueryBlog()
    for (let n = 0; n < 2 * limits.storeConcurrency; n++) await site.publish(`post-${n}`)
    site.clock.advance(120_000)
    return site
  }

  test.each(['/api/posts', '/feed.atom'])('%s reads a few posts at a time', async (path) => {
    const { hooks, request } = await openLongBlog()
    let [running, peak] = [0, 0]
    hooks.beforeGet = async ({ type }) => {
      if (type !== 'posts') return
      peak = Math.max(peak, ++running)
      await nextTurn()
      running--
    }
    expect((await request(path)).status).toBe(200)
    expect(peak).toBe(limits.storeConcurrency)
  })

  test('lists read posts in bulk, and a comment does not', async () => {
    const { riak, request, auth, publish } = await openLongBlog()
    const { id } = await publish('commented')
    const gets = vi.spyOn(riak, 'get')
    async function listBulkFlags(path: string, init?: RequestInit): Promise<boolean[]> {
      gets.mockClear()
      expect((await request(path, init)).ok, path).toBe(true)
      const ofPosts = gets.mock.calls.filter(([{ type }]) => type === 'posts')
      return [...new Set(ofPosts.map(([, options]) => options?.isBulk === true))]
    }
    for (const path of ['/api/posts', '/api/posts?status=published', '/feed.atom']) {
      const headers = path.includes('status') ? auth : {}
      expect(await listBulkFlags(path, { headers }), path).toEqual([true])
    }
    const headers = { ...auth, 'content-type': 'application/json' }
    const comment = { method: 'POST', headers, body: '{"author": "Ada", "body": "Hello"}' }
    expect(await listBulkFlags(`/api/posts/${id}/comments`, comment)).toEqual([false])
  })
})
