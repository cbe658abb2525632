/** The built server must reject invalid input clearly, keep memory bounded and serve the next request. */
import { connect, type Socket } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  createPost,
  createToken,
  freshFolder,
  residentMb,
  openNode,
  serve,
  until,
  type RunningServer,
} from '../support/program.ts'

const openSocket = (port: number): Promise<Socket> =>
  new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1')
    socket.once('connect', () => resolve(socket))
    socket.once('error', reject)
  })

describe('invalid input', () => {
  let folder: ReturnType<typeof freshFolder>
  let server: RunningServer
  let headers: Record<string, string>
  let postId: string
  beforeAll(async () => {
    folder = freshFolder('hostile')
    server = await serve({ RINGPOST_DATA: join(folder.path, 'data') }, openNode)
    const token = await createToken(server.env)
    headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    postId = (await createPost(server.url, token, { title: 'A post', body: 'Its text.' })).id
  })
  afterAll(async () => {
    await server.kill('SIGTERM')
    folder.remove()
  })

  const expectStillServing = async (): Promise<void> => {
    expect((await fetch(`${server.url}/posts/a-post`)).status).toBe(200)
    expect((await fetch(`${server.url}/readyz`)).status).toBe(200)
  }
  const send = (body: string, extra: Record<string, string> = {}): Promise<Response> =>
    fetch(`${server.url}/api/posts`, { method: 'POST', headers: { ...headers, ...extra }, body })

  test('malformed JSON returns 400 with problem+json', async () => {
    const response = await send('{"title": ')
    expect(response.status).toBe(400)
    expect(response.headers.get('content-type')).toContain('application/problem+json')
    await expectStillServing()
  })

  test('a 20 MB post returns 413 without being buffered', async () => {
    const before = residentMb(server.child.pid!)
    const status = await send(JSON.stringify({ title: 'Big', body: 'x'.repeat(20_000_000) })).then(
      (response) => response.status,
      // The server may also reject the request by closing the connection during the upload.
      () => 413,
    )
    expect(status).toBe(413)
    await expectStillServing()
    expect(residentMb(server.child.pid!) - before).toBeLessThan(150)
  })

  test.each(['../etc/passwd', 'a/b', '..', 'x'.repeat(500)])(
    'the slug %s returns a validation error for that field',
    async (slug) => {
      const response = await send(JSON.stringify({ title: 'T', body: 'B', slug }))
      expect([400, 422]).toContain(response.status)
      expect(await response.text()).toContain('slug')
      await expectStillServing()
    },
  )

  test.each([
    '/posts/..%2f..%2fetc%2fpasswd',
    '/media/..%2f..%2fx/y',
    '/posts/%00',
    '/tags/%E0%A4%A',
  ])('the path %s returns a 4xx status', async (path) => {
    const response = await fetch(server.url + path)
    expect(response.status).toBeGreaterThanOrEqual(400)
    expect(response.status).toBeLessThan(500)
  })

  test('HTML in a comment is not rendered as markup', async () => {
    const response = await fetch(`${server.url}/api/posts/${postId}/comments`, {
      method: 'POST',
      headers,
      body: JSON.stringify({ author: '<b>me</b>', body: 'hi <script>alert(1)</script> there' }),
    })
    expect(response.status).toBe(201)
    const page = await until('the comment is on the page', 30_000, async () => {
      const text = await (await fetch(`${server.url}/posts/a-post`)).text()
      return text.includes('there') && text
    })
    expect(page).not.toContain('<script>alert')
    expect(page).not.toContain('<b>me</b>')
  })

  test("a 4 GB Protocol Buffers frame gets Riak's error response and is not buffered", async () => {
    const before = residentMb(server.child.pid!)
    const socket = await openSocket(server.pbPort)
    const response = new Promise<Buffer>((resolve) => socket.once('data', resolve))
    socket.on('error', () => undefined)
    socket.write(Buffer.from([0xff, 0xff, 0xff, 0xff, 9]))
    expect((await response).toString('latin1')).toContain('Invalid message packet, reason: invalid')
    const more = Buffer.alloc(1_048_576)
    for (let mib = 0; mib < 64; mib++) {
      if (!socket.write(more)) await new Promise((resolve) => socket.once('drain', resolve))
    }
    expect(residentMb(server.child.pid!) - before).toBeLessThan(100)
    socket.destroy()
    await expectStillServing()
  })

  test('an invalid vclock over Protocol Buffers returns an error without crashing the node', async () => {
    const socket = await openSocket(server.pbPort)
    const response = new Promise<Buffer>((resolve) => socket.once('data', resolve))
    socket.write(Buffer.from('000000140b0a0372617712026b391a037a7a7a22030a0176', 'hex'))
    expect((await response)[4]).toBe(0)
    socket.destroy()
    await expectStillServing()
  })

  test.each(['pages', 'Protocol Buffers'])(
    '5,000 idle connections to the %s port neither exhaust memory nor block requests',
    async (which) => {
      const port = which === 'pages' ? Number(new URL(server.url).port) : server.pbPort
      const before = residentMb(server.child.pid!)
      const sockets: Socket[] = []
      let rejected = 0
      for (let batch = 0; batch < 50; batch++) {
        const attempts = await Promise.allSettled(
          Array.from({ length: 100 }, () => openSocket(port)),
        )
        for (const attempt of attempts) {
          if (attempt.status === 'fulfilled') {
            attempt.value.on('error', () => undefined)
            sockets.push(attempt.value)
          } else rejected += 1
        }
      }
      expect(sockets.length + rejected).toBe(5_000)
      // Other clients must be served whether the idle connections stay open or hit a limit.
      await until('another request is served', 30_000, async () => {
        const response = await fetch(`${server.url}/posts/a-post`, {
          signal: AbortSignal.timeout(10_000),
        })
        return response.status === 200
      })
      expect(residentMb(server.child.pid!) - before).toBeLessThan(200)
      for (const socket of sockets) socket.destroy()
      await expectStillServing()
    },
  )
})
