import { once } from 'node:events'
import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { brotliCompressSync, deflateRawSync, deflateSync, gzipSync } from 'node:zlib'
import { afterEach, describe, expect, test } from 'vitest'
import {
  isPublicAddress,
  publicDownloads,
  type DownloadOptions,
} from '../../../src/common/adapters/public-downloads.ts'

const servers: Server[] = []
afterEach(() => {
  for (const server of servers.splice(0)) {
    server.closeAllConnections()
    server.close()
  }
})

/** Starts a local server that counts its connections. */
async function startServer(
  handler: RequestListener,
): Promise<{ readonly port: number; sockets: () => number }> {
  let sockets = 0
  const server = createServer(handler)
  server.on('connection', () => (sockets += 1))
  servers.push(server)
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  return { port: (server.address() as AddressInfo).port, sockets: () => sockets }
}

const allowsAll: DownloadOptions = {
  isAllowed: () => true,
  resolve: () => Promise.resolve([{ address: '127.0.0.1', family: 4 }]),
}
async function get(address: string, options: DownloadOptions = allowsAll): Promise<string> {
  const result = await publicDownloads(options).get(address, 1_000)
  return result instanceof Uint8Array ? Buffer.from(result).toString() : `not: ${result.reason}`
}

describe('isPublicAddress', () => {
  test.each([
    ...['8.8.8.8', '93.184.216.34', '172.32.0.1', '100.63.255.255', '223.255.255.255'],
    ...['2606:4700:4700::1111', '2a00:1450:4001:82a::200e'],
    // NAT64 addresses of public IPv4 servers.
    ...['64:ff9b::8.8.8.8', '64:ff9b::5db8:d822'],
  ])('accepts %s', (address) => {
    expect(isPublicAddress(address)).toBe(true)
  })

  test.each([
    ...['127.0.0.1', '127.9.9.9', '0.0.0.0', '10.1.2.3', '172.16.0.1', '172.31.255.255'],
    ...['192.168.1.1', '169.254.169.254', '100.64.0.1', '100.127.255.255', '198.18.0.1'],
    ...['224.0.0.1', '239.1.1.1', '240.0.0.1', '255.255.255.255', '192.0.0.8', '203.0.113.5'],
    ...['::', '::1', 'fe80::1', 'fe80::1%eth0', 'fc00::1', 'fd12:3456::1', 'ff02::1'],
    ...[
      '::ffff:127.0.0.1',
      '::ffff:8.8.8.8',
      '::127.0.0.1',
      '64:ff9b::7f00:1',
      '64:ff9b::10.0.0.1',
      '64:ff9b:1::8.8.8.8',
      '2002:7f00:1::',
    ],
    ...['2001::1', '2001:db8::1', '3fff::1', 'localhost', '', '1.2.3', '192.175.48.1', '0x8.8.8.8'],
  ])('rejects %s', (address) => {
    expect(isPublicAddress(address)).toBe(false)
  })
})

describe('publicDownloads', () => {
  test('follows redirects', async () => {
    const { port } = await startServer((request, response) => {
      if (request.url === '/b') response.end('bytes')
      else response.writeHead(301, { Location: '/b' }).end()
    })
    expect(await get(`http://old.example:${port}/a`)).toBe('bytes')
  })

  test.each([
    ['gzip', gzipSync],
    ['deflate', deflateSync],
    ['deflate', deflateRawSync],
    ['br', brotliCompressSync],
  ])('decompresses %s and applies the size limit to the result', async (encoding, pack) => {
    const { port } = await startServer((request, response) => {
      const text = request.url === '/short' ? 'words' : 'x'.repeat(1_001)
      response.writeHead(200, { 'Content-Encoding': encoding }).end(pack(text))
    })
    expect(await get(`http://a.example:${port}/short`)).toBe('words')
    expect(await get(`http://a.example:${port}/long`)).toContain('larger than 1000 bytes')
  })

  test.each(['127.0.0.1', '0x7f.1', '2130706433', 'localhost', '[::1]', '[::ffff:127.0.0.1]'])(
    'opens no socket to the loopback host %s',
    async (host) => {
      const { port, sockets } = await startServer((_request, response) => response.end('secret'))
      expect(await get(`http://${host}:${port}/`, {})).toContain('is not a public IP address')
      expect(sockets()).toBe(0)
    },
  )

  test('rejects a redirect to a private IP address or host name', async () => {
    const { port, sockets } = await startServer((_request, response) => response.end('secret'))
    for (const host of ['127.0.0.2', 'inside.example']) {
      const outside = await startServer((_request, response) => {
        response.writeHead(302, { Location: `http://${host}:${port}/` }).end()
      })
      const options: DownloadOptions = {
        isAllowed: (address) => address === '127.0.0.1',
        resolve: (name) =>
          Promise.resolve([
            { address: name === 'inside.example' ? '127.0.0.2' : '127.0.0.1', family: 4 },
          ]),
      }
      expect(await get(`http://old.example:${outside.port}/`, options)).toBe(
        'not: 127.0.0.2 is not a public IP address',
      )
    }
    expect(sockets()).toBe(0)
  })

  test('rejects a host if any of its addresses is private', async () => {
    const resolve = () =>
      Promise.resolve([
        { address: '127.0.0.1', family: 4 },
        { address: '127.0.0.2', family: 4 },
      ])
    const { port } = await startServer((_request, response) => response.end('reached'))
    const isAllowed = (address: string) => address === '127.0.0.1'
    expect(await get(`http://both.example:${port}/`, { resolve, isAllowed })).toBe(
      'not: 127.0.0.2 is not a public IP address',
    )
  })

  test('resolves a host only once per connection, to prevent DNS rebinding', async () => {
    const { port } = await startServer((_request, response) => response.end('first'))
    let lookups = 0
    const options: DownloadOptions = {
      isAllowed: (address) => address === '127.0.0.1',
      // In a rebinding attack, the second lookup would return a private address.
      resolve: () => Promise.resolve([{ address: `127.0.0.${(lookups += 1)}`, family: 4 }]),
    }
    expect(await get(`http://rebinding.example:${port}/`, options)).toBe('first')
    expect(lookups).toBe(1)
  })

  test.each(['ftp://old.example/a', 'file:///etc/passwd', 'data:,x', 'not an address'])(
    'rejects the URL %s',
    async (address) => {
      expect(await get(address)).toMatch(/^not: the URL (?:uses|is invalid)/)
    },
  )

  test('rejects a URL with credentials', async () => {
    expect(await get('http://u:p@old.example/a')).toBe('not: the URL contains credentials')
  })

  test('enforces the size limit with and without Content-Length', async () => {
    const withLength = await startServer((_request, response) => response.end('x'.repeat(2_000)))
    const chunked = await startServer((_request, response) => {
      response.flushHeaders()
      for (let n = 0; n < 20; n++) response.write('x'.repeat(200))
      response.end()
    })
    for (const { port } of [withLength, chunked]) {
      expect(await get(`http://old.example:${port}/`)).toBe('not: it is larger than 1000 bytes')
    }
  })

  test('fails on timeouts, truncated or corrupt bodies and redirect loops', async () => {
    const silent = await startServer(() => undefined)
    expect(
      await get(`http://a.example:${silent.port}/`, { ...allowsAll, idleTimeoutMs: 50 }),
    ).toContain('no data received')
    const drip = await startServer((_request, response) => {
      const dripping = setInterval(() => response.write('x'), 10)
      response.on('close', () => clearInterval(dripping))
    })
    expect(await get(`http://a.example:${drip.port}/`, { ...allowsAll, wholeMs: 200 })).toBe(
      'not: the request timed out',
    )
    const truncated = await startServer((_request, response) => {
      response.writeHead(200, { 'Content-Length': '100' })
      response.write('x', () => response.destroy())
    })
    expect(await get(`http://a.example:${truncated.port}/`)).toBe('not: the connection was reset')
    const packed = await startServer((_request, response) => {
      response.writeHead(200, { 'Content-Encoding': 'gzip' }).end('x')
    })
    expect(await get(`http://a.example:${packed.port}/`)).toContain('cannot be decompressed')
    const redirectLoop = await startServer((_request, response) => {
      response.writeHead(302, { Location: '/' }).end()
    })
    expect(await get(`http://a.example:${redirectLoop.port}/`)).toContain('more than 5 redirects')
  })

  test('reports the HTTP status of a missing file', async () => {
    const { port } = await startServer((_request, response) => response.writeHead(404).end())
    expect(await get(`http://old.example:${port}/`)).toBe('not: the server returned 404')
  })
})
