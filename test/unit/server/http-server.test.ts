import { createServer, connect, type Socket } from 'node:net'
import { once } from 'node:events'
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'

import { CommandError } from '../../../src/terminal/command-error.ts'
import {
  startPageServer,
  httpRequestsPerTurn,
  type PageServer,
} from '../../../src/server/http-server.ts'
import { until } from '../../support/program.ts'

describe('the page server', () => {
  let server: PageServer | undefined
  afterEach(async () => {
    await server?.close()
    server = undefined
  })
  const start = async (): Promise<PageServer> => {
    server = await startPageServer({ host: '127.0.0.1', port: 0 })
    return server
  }

  test('a request that comes before the pages are ready waits for them', async () => {
    const { port, attach } = await start()
    const early = fetch(`http://127.0.0.1:${port}/x`)
    attach({ fetch: (request) => new Response(new URL(request.url).pathname) })
    expect(await (await early).text()).toBe('/x')
    expect(await (await fetch(`http://127.0.0.1:${port}/y`)).text()).toBe('/y')
  })

  test('a request that waits for pages which never come, as the server is stopped, is answered 503', async () => {
    const { port, close } = await start()
    const socket: Socket = connect(port, '127.0.0.1')
    let answer = ''
    socket.setEncoding('utf8').on('data', (text: string) => (answer += text))
    const ended = once(socket, 'close')
    // To be told when the request has arrived.
    socket.write('GET / HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\n\r\n')
    await until('it has arrived', 10_000, () => answer.includes('100 Continue'))
    await close()
    await ended
    expect(answer).toMatch(/HTTP\/1.1 503 .*retry-after: \d+/is)
  })

  test('a port in use is an error that names PORT, the number and the address', async () => {
    const other = createServer()
    other.listen(0, '127.0.0.1')
    await once(other, 'listening')
    const { port } = other.address() as { port: number }
    const refused = await startPageServer({ host: '127.0.0.1', port }).catch(
      (error: unknown) => error,
    )
    other.close()
    expect(refused).toBeInstanceOf(CommandError)
    expect((refused as CommandError).message).toBe(
      `PORT ${port} on 127.0.0.1 is in use: set PORT to a free one`,
    )
  })

  test('an address that is not of this machine is an error that names HOST', async () => {
    const refused = await startPageServer({ host: '203.0.113.7', port: 0 }).catch(
      (error: unknown) => error,
    )
    expect((refused as CommandError).message).toContain('HOST 203.0.113.7 is no address of this')
  })

  test('close lets a request under way end, and refuses new ones', async () => {
    const { port, attach, close } = await start()
    let finish: () => void = () => undefined
    const arrived = new Promise<void>((resolve) => {
      attach({
        fetch: async () => {
          resolve()
          await new Promise<void>((done) => {
            finish = done
          })
          return new Response('whole')
        },
      })
    })
    const under = fetch(`http://127.0.0.1:${port}/`)
    await arrived
    const closed = close()
    await expect(fetch(`http://127.0.0.1:${port}/`)).rejects.toThrow()
    finish()
    expect(await (await under).text()).toBe('whole')
    await closed
    await close()
  })

  test('an answer that ends while the server closes says that its connection ends, too', async () => {
    const { port, attach, close } = await start()
    let finish: (answer: Response) => void = () => undefined
    const arrived = new Promise<void>((resolve) => {
      attach({
        fetch: () => {
          resolve()
          return new Promise<Response>((done) => {
            finish = done
          })
        },
      })
    })
    const under = fetch(`http://127.0.0.1:${port}/`)
    await arrived
    const closed = close()
    finish(new Response('whole'))
    expect((await under).headers.get('connection')).toBe('close')
    await closed
  })

  test('close ends connections that are only kept alive', async () => {
    const { port, attach, close } = await start()
    attach({ fetch: () => new Response('x') })
    const socket: Socket = connect(port, '127.0.0.1')
    await once(socket, 'connect')
    socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n')
    await once(socket, 'data')
    const ended = once(socket, 'close')
    // Otherwise the shutdown timeout would close the connection, and the test could not fail.
    vi.useFakeTimers({ toFake: ['setTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    await close()
    await ended
  })

  test('a crowd of requests does not hold up what one of them waits for: only so many begin in a turn', async () => {
    const { port, attach } = await start()
    const perTurn: number[] = []
    let begun = 0
    const count = async (): Promise<void> => {
      // One turn of the event loop, as an answer of the store takes it.
      await new Promise((done) => setImmediate(done))
      perTurn.push(begun)
      begun = 0
    }
    let counting: Promise<void> | undefined
    attach({
      fetch: () => {
        begun += 1
        counting ??= count().finally(() => {
          counting = undefined
        })
        return new Response('x')
      },
    })
    const socket = connect(port, '127.0.0.1')
    await once(socket, 'connect')
    // Ahead of their answers, in one piece: all of them are there in one turn.
    const crowd = 5 * httpRequestsPerTurn
    let answered = ''
    socket.setEncoding('latin1').on('data', (chunk: string) => (answered += chunk))
    socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n'.repeat(crowd))
    await until('all are answered', 10_000, () => answered.split('HTTP/1.1 200').length > crowd)
    socket.destroy()
    await counting
    expect(perTurn.reduce((sum, each) => sum + each, 0)).toBe(crowd)
    expect(Math.max(...perTurn)).toBeLessThanOrEqual(2 * httpRequestsPerTurn)
  })

  test('heads larger than the limit are refused, the next request is served', async () => {
    const { port, attach } = await start()
    attach({ fetch: () => new Response('x') })
    const answer = await fetch(`http://127.0.0.1:${port}/`, {
      headers: { 'x-long': 'y'.repeat(20_000) },
    })
    expect(answer.status).toBe(431)
    expect((await fetch(`http://127.0.0.1:${port}/`)).status).toBe(200)
  })
})
