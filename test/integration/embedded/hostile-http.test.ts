/** The HTTP listener's behaviour and resource use under malformed or malicious input. */

import { connect, type Socket } from 'node:net'
import { deflateRawSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { riakHttpBodyBytesMax } from '../../../src/embedded/listen/http/http-listener.ts'
import { riakHttpHeaderBytesMax } from '../../../src/common/adapters/http-network.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import type { Random } from '../../../src/common/ports.ts'
import { exchange } from '../../support/http-exchange.ts'
import { openHttpNode, type HttpNode } from '../../support/listening-node.ts'
import { withType } from '../../support/open-embedded.ts'
import { until } from '../../support/program.ts'

const mebibyte = 1_048_576

let embedded: HttpNode

beforeAll(async () => {
  embedded = await openHttpNode()
  await withType(embedded.node, 'sib')
})

afterAll(() => embedded.close())

async function expectServed(): Promise<void> {
  const pong = await exchange(embedded.httpPort, { target: '/ping' })
  expect(pong.body).toBe('OK')
}

function loggedErrors(): readonly string[] {
  return embedded.logged.filter(({ level }) => level === 'error').map(({ event }) => event)
}

/** Sends bytes, half-closes the socket, and reads until the node closes it. */
function send(bytes: Uint8Array): Promise<string> {
  return new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port: embedded.httpPort })
    let received = ''
    socket.setEncoding('latin1').on('data', (chunk: string) => (received += chunk))
    socket.on('error', () => undefined)
    socket.on('close', () => resolve(received))
    socket.end(bytes)
  })
}

const pick = <T>(random: Random, from: readonly T[]): T => from[random.uint32() % from.length]!

const methods = ['GET', 'HEAD', 'PUT', 'POST', 'DELETE', 'OPTIONS', 'PATCH', 'TRACE', 'PROPFIND']
const segments = [
  'buckets',
  'types',
  'sib',
  'riak',
  'keys',
  'props',
  'index',
  'mapred',
  'stats',
  'ping',
  'b',
  'k',
  '%00',
  '%ff',
  '%',
  '+',
  '..',
  '_,_,1',
  'n_int',
  'nosuch',
  '',
]
const paths = [
  'buckets/b/keys/k',
  'buckets/b/keys/k',
  'types/sib/buckets/b/keys/k',
  'types/nosuch/buckets/b/keys/k',
  'riak/b/k',
  'riak/b',
  'buckets/b/keys',
  'buckets/b/props',
  'types/sib/props',
  'mapred',
  'stats',
]
const values = [
  '',
  '*',
  '*/*',
  '0',
  '-1',
  '1e9',
  '99999999999999999999',
  'true',
  'all',
  'application/json',
  'multipart/mixed',
  'text/plain; charset=x',
  ';;;',
  '=',
  '"',
  '"a", "b',
  ',,,',
  'gzip;q=2.5',
  'a85hYGBgzGDKBVI83IdVQvWM2F0ZGNSFM5gSmfJYGYqSKp7wZQEA',
  'AAAA',
  '====',
  '</buckets/b>; rel="up"',
  '</buckets/b/keys/k>; riaktag="t"',
  'Mon, 23 Nov 2026 07:08:28 GMT',
  'null',
  'http://[',
  '\u00e9\u00ff',
  'x'.repeat(5_000),
]
const names = [
  'Accept',
  'Accept-Charset',
  'Accept-Encoding',
  'Content-Type',
  'Content-MD5',
  'Content-Encoding',
  'Expect',
  'If-Match',
  'If-None-Match',
  'If-Modified-Since',
  'If-Unmodified-Since',
  'Link',
  'Origin',
  'Referer',
  'Transfer-Encoding',
  'Upgrade',
  'Connection',
  'X-Riak-Vclock',
  'X-Riak-If-Not-Modified',
  'X-Riak-Index-n_int',
  'X-Riak-Index-odd',
  'X-Riak-Meta-a',
  'X-Riak-URL-Encoding',
]
const parameters = [
  'r',
  'w',
  'dw',
  'rw',
  'pw',
  'pr',
  'timeout',
  'vtag',
  'returnbody',
  'asis',
  'keys',
]
const bodies = ['', '{', '{"props":{}}', '{"props":{"n_val":-1}}', '{"inputs":"b","query":[]}', 'x']

/** Generates a mostly well-formed request. */
function request(random: Random): Buffer {
  const some = <T>(most: number, make: () => T): readonly T[] =>
    Array.from({ length: random.uint32() % (most + 1) }, make)
  const isKnown = random.uint32() % 3 > 0
  const path = isKnown ? pick(random, paths) : some(7, () => pick(random, segments)).join('/')
  const query = some(
    3,
    () => `${pick(random, parameters)}=${encodeURIComponent(pick(random, values))}`,
  )
  const body = pick(random, bodies)
  const headers = some(4, () => `${pick(random, names)}: ${pick(random, values)}\r\n`)
  const head =
    `${pick(random, methods)} /${path}?${query.join('&')} HTTP/1.${random.uint32() % 2}\r\n` +
    `Host: 127.0.0.1\r\nContent-Length: ${body.length}\r\n${headers.join('')}${isKnown ? 'Content-Type: text/plain\r\n' : ''}\r\n`
  return Buffer.from(head + body, 'latin1')
}

/** Some bytes changed, dropped or doubled. */
function mutated(random: Random, bytes: Buffer): Buffer {
  const copy = Buffer.from(bytes)
  for (let n = 1 + (random.uint32() % 4); n > 0; n--) {
    copy[random.uint32() % copy.length] = random.uint32() % 256
  }
  const cut = random.uint32() % copy.length
  const choice = random.uint32() % 3
  if (choice === 0) return copy
  if (choice === 1) return copy.subarray(0, cut)
  return Buffer.concat([copy.subarray(0, cut), copy])
}

describe('a hostile client', () => {
  test.each([
    ['generated from a grammar', request, 9],
    ['with bytes changed', (random: Random) => mutated(random, request(random)), 5],
    [
      'of random bytes',
      (random: Random) => Buffer.from(random.bytes(1 + (random.uint32() % 300))),
      1,
    ],
  ])(
    '600 requests %s get a valid response or a disconnect, and the node stays up',
    async (_, make, minStatuses) => {
      const seed = 20_261_123
      const random = seededRandom(seed)
      const statuses = new Set<string>()
      for (let round = 0; round < 20; round++) {
        const sent = Array.from({ length: 30 }, () => make(random))
        const responses = await Promise.all(sent.map(send))
        for (const [at, response] of responses.entries()) {
          // Output must start with a status line, or the client could mistake a body for a response.
          const isValid = response === '' || /^HTTP\/1\.1 [1-5]\d\d /.test(response)
          expect(isValid, JSON.stringify(sent[at]!.toString('latin1'))).toBe(true)
          expect(response).not.toMatch(/\.ts:\d|node_modules|at Object\./)
          statuses.add(response.slice(9, 12))
        }
        await expectServed()
      }
      expect(loggedErrors(), `seed ${seed}`).toEqual([])
      // A variety of statuses shows that requests got past the parser.
      expect(statuses.size, [...statuses].join(' ')).toBeGreaterThanOrEqual(minStatuses)
    },
  )

  test('200 declared but unsent 50 MiB bodies allocate little memory', async () => {
    const before = process.memoryUsage().rss
    const head =
      'PUT /buckets/b/keys/k HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/plain\r\n' +
      `Content-Length: ${50 * mebibyte}\r\n\r\nx`
    const sockets: Socket[] = []
    for (let n = 0; n < 200; n++) {
      const socket = connect({ host: '127.0.0.1', port: embedded.httpPort })
      socket.on('error', () => undefined)
      socket.write(head)
      sockets.push(socket)
    }
    await until('all clients have sent their headers', 20_000, () =>
      sockets.every(({ bytesWritten }) => bytesWritten === head.length),
    )
    await expectServed()
    expect(process.memoryUsage().rss - before).toBeLessThan(100 * mebibyte)
    for (const socket of sockets) socket.destroy()
  })

  test('an oversized body returns 413, whether chunked or not', async () => {
    const target = '/buckets/b/keys/k'
    const headers = [['Content-Type', 'text/plain']] as const
    const body = new Uint8Array(riakHttpBodyBytesMax + 1)
    const declared = await exchange(embedded.httpPort, { method: 'PUT', target, headers, body })
    expect(declared.status).toBe(413)
    const chunked = await exchange(embedded.httpPort, {
      method: 'PUT',
      target,
      headers: [...headers, ['Transfer-Encoding', 'chunked']],
      body,
    })
    expect(chunked.status).toBe(413)
    await expectServed()
  })

  test('the node survives 100,000 empty lines, 20,000 headers and a flood of pings', async () => {
    await send(Buffer.from('\r\n'.repeat(100_000)))
    await send(Buffer.from(`GET /ping HTTP/1.1\r\nHost: x\r\n${'A: b\r\n'.repeat(20_000)}\r\n`))
    await send(Buffer.from('GET /ping HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(5_000)))
    await expectServed()
    expect(loggedErrors()).toEqual([])
  })

  test('a vector clock that inflates to 36 MB is rejected', async () => {
    const bomb = deflateRawSync(Buffer.alloc(36 * mebibyte)).toString('base64')
    expect(bomb.length).toBeLessThan(riakHttpHeaderBytesMax)
    const rejected = await exchange(embedded.httpPort, {
      method: 'PUT',
      target: '/buckets/b/keys/k',
      headers: [
        ['Content-Type', 'text/plain'],
        ['X-Riak-Vclock', bomb],
      ],
      body: 'x',
    })
    expect(rejected.status).toBe(500)
    await expectServed()
  })
})
