import { createServer, connect, type Socket } from 'node:net'
import { once } from 'node:events'
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'

import { CommandError } from '../../../../src/common/terminal/command-error.ts'
import {
  startPageServer,
  httpRequestsPerTurn,
  type PageServer,
} from '../../../../src/assembly/server/http-server.ts'
import { until } from '../../../support/program.ts'

describe('the HTTP server', () => {
  let server: PageServer | undefined
  afterEach(async () => {
    await server?.close()
    server = undefined
  })
  const start = async (): Promise<PageServer> => {
    server = await startPageServer({ host: '127.0.0.1', port: 0 })
    return server
  }

  test('holds requests until the app is attached', async () => {
    const { port, attach } = await start()
    const early = fetch(`http://127.0.0.1:${port}/x`)
    attach({ fetch: (request) => new Response(new URL(request.url).pathname) })
    expect(await (await early).text()).toBe('/x')
    expect(await (await fetch(`http://127.0.0.1:${port}/y`)).text()).toBe('/y')
  })

  test('responds 503 to waiting requests if it stops before the app is attached', async () => {
    const { port, close } = await start()
    const socket: Socket = connect(port, '127.0.0.1')
    let response = ''
    socket.setEncoding('utf8').on('data', (text: string) => (response += text))
    const ended = once(socket, 'close')
    // The 100 Continue response signals that the request has arrived.
    socket.write('GET / HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\n\r\n')
    await until('it has arrived', 10_000, () => response.includes('100 Continue'))
    await close()
    await ended
    expect(response).toMatch(/HTTP\/1.1 503 .*retry-after: \d+/is)
  })

  test('reports a port in use with PORT and the address', async () => {
    const other = createServer()
    other.listen(0, '127.0.0.1')
    await once(other, 'listening')
    const { port } = other.address() as { port: number }
    const failure = await startPageServer({ host: '127.0.0.1', port }).catch(
      (error: unknown) => error,
    )
    other.close()
    expect(failure).toBeInstanceOf(CommandError)
    expect((failure as CommandError).message).toBe(
      `PORT ${port} on 127.0.0.1 is in use: set PORT to a free one`,
    )
  })

  test('reports a HOST that is not a local address', async () => {
    const failure = await startPageServer({ host: '203.0.113.7', port: 0 }).catch(
      (error: unknown) => error,
    )
    expect((failure as CommandError).message).toContain(
      'HOST 203.0.113.7 is not an address of this',
    )
  })

  test('finishes requests in flight on close and refuses new ones', async () => {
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
    const inFlight = fetch(`http://127.0.0.1:${port}/`)
    await arrived
    const closed = close()
    await expect(fetch(`http://127.0.0.1:${port}/`)).rejects.toThrow()
    finish()
    expect(await (await inFlight).text()).toBe('whole')
    await closed
    await close()
  })

  test('sends Connection: close on responses during shutdown', async () => {
    const { port, attach, close } = await start()
    let finish: (response: Response) => void = () => undefined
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
    const inFlight = fetch(`http://127.0.0.1:${port}/`)
    await arrived
    const closed = close()
    finish(new Response('whole'))
    expect((await inFlight).headers.get('connection')).toBe('close')
    await closed
  })

  test('closes idle keep-alive connections on shutdown', async () => {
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

  test('limits how many requests start per event loop turn', async () => {
    const { port, attach } = await start()
    const perTurn: number[] = []
    let started = 0
    const count = async (): Promise<void> => {
      // Wait one event loop turn, as a Riak response would.
      await new Promise((done) => setImmediate(done))
      perTurn.push(started)
      started = 0
    }
    let counting: Promise<void> | undefined
    attach({
      fetch: () => {
        started += 1
        counting ??= count().finally(() => {
          counting = undefined
        })
        return new Response('x')
      },
    })
    const socket = connect(port, '127.0.0.1')
    await once(socket, 'connect')
    // Pipeline the requests in one write, so that they arrive in the same turn.
    const burstSize = 5 * httpRequestsPerTurn
    let received = ''
    socket.setEncoding('latin1').on('data', (chunk: string) => (received += chunk))
    socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n'.repeat(burstSize))
    await until('all are answered', 10_000, () => received.split('HTTP/1.1 200').length > burstSize)
    socket.destroy()
    await counting
    expect(perTurn.reduce((sum, each) => sum + each, 0)).toBe(burstSize)
    expect(Math.max(...perTurn)).toBeLessThanOrEqual(2 * httpRequestsPerTurn)
  })

  test('rejects oversized headers with 431 and serves the next request', async () => {
    const { port, attach } = await start()
    attach({ fetch: () => new Response('x') })
    const response = await fetch(`http://127.0.0.1:${port}/`, {
      headers: { 'x-long': 'y'.repeat(20_000) },
    })
    expect(response.status).toBe(431)
    expect((await fetch(`http://127.0.0.1:${port}/`)).status).toBe(200)
  })
})
