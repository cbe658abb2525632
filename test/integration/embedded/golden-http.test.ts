/**
 * Replays curl requests captured from Riak 3.2.3 over a real socket, and compares the status, reason phrase, header
 * case and order, and body bytes. Vector clocks, ETags, generated keys, boundaries and dates are compared by format
 * only.
 */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { readCrdtResult } from '../../../src/embedded/datatype/data-values.ts'
import { captureNames, readCapture } from '../../support/captures.ts'
import { GoldenHttp, compareItems } from '../../support/golden-http.ts'
import { exchange, type HttpTestResponse } from '../../support/http-exchange.ts'
import { parseResponse, readHttpExchange, type HttpExchange } from '../../support/http-captures.ts'
import { openHttpNode, type HttpNode } from '../../support/listening-node.ts'
import { withType } from '../../support/open-embedded.ts'

/** Captures without a recorded request, which are tested separately below. */
const withoutRequest = /^(255|26[0-2]|28[0-2])-/
/** Skipped captures, with the reason shown in the test title. */
const differences: readonly (readonly [pattern: RegExp, reason: string])[] = [
  [
    /^(153|158|159|17[0128])-mr-/,
    'the JSON contains a stack trace: covered by the MapReduce captures',
  ],
  [/^158b-mr-/, 'the captured node allowed Erlang source functions'],
  [/^168-mr-/, "jobs cannot time out on this test's fake clock"],
  [/^18/, 'Search was removed before Riak 3.0'],
  [/^27/, 'folds and replication between clusters'],
  [/^29/, 'another backend (bitcask)'],
]
/** Pages with an Erlang stack trace. The embedded node names the function but omits files and line numbers. */
const crashes = new Set([
  '008-riak-old',
  '034-put-badvclock',
  '035-put-badvclock2',
  '063-list-buckets-noparam',
  '076-props-unknown',
  '143-2i-bad-cont',
])
/** Compared as sets, because vnodes respond in any order and batch size. */
const unordered = /^(06[1245]|13[0125-7]|14[146]|150|152|16[5-7]|177)-/
/** Statistics are machine-specific, so only their names are compared. */
const statsCaptures = new Set(['005-stats', '006-stats-text'])

const dataTypes = [
  ['maps', 'map'],
  ['sets', 'set'],
  ['counters', 'counter'],
  ['hlls', 'hll'],
  ['gsets', 'gset'],
] as const

const all = captureNames('http', '# curl').filter((name) => !withoutRequest.test(name))
const names = all.filter((name) => !differences.some(([pattern]) => pattern.test(name)))

const golden = new GoldenHttp()

describe('golden HTTP exchanges', () => {
  let embedded: HttpNode

  beforeAll(async () => {
    embedded = await openHttpNode()
    await withType(embedded.node, 'sib')
    // The captured type was updated once, which sorts its properties.
    await embedded.node.bucketTypes.update('sib', new Map([['allow_mult', true]]))
    for (const [type, datatype] of dataTypes) await withType(embedded.node, type, { datatype })
    await withType(embedded.node, 'lww', { last_write_wins: true, dvv_enabled: false })
    await withType(embedded.node, 'nosib', { allow_mult: false })
    await withType(embedded.node, 'wonce', { write_once: true })
    await withType(embedded.node, 'sc', { consistent: true })
    await embedded.node.bucketTypes.create('plain', new Map())
  })

  afterAll(() => embedded.close())

  for (const [pattern, reason] of differences) {
    const count = all.filter((name) => pattern.test(name)).length
    test.skip(`${count} captures are not compared: ${reason}`)
  }

  for (const name of names) {
    const captured = readHttpExchange('http', name)
    test(`${name}: ${captured.method} ${captured.target}`, async () => {
      await prepare(embedded, name)
      const actual = await exchange(embedded.httpPort, golden.sendable(captured))
      compare(captured, actual)
    })
  }
})

/** Repeats the setup that happened between captures. */
async function prepare({ httpPort, clock }: HttpNode, name: string): Promise<void> {
  const put = (target: string, body: string) =>
    exchange(httpPort, { method: 'PUT', target, headers: [['Content-Type', 'text/plain']], body })
  // Reaping needs a read of all replicas and a 3 s timer, so yield to the event loop between ticks.
  if (name === '043-get-deleted-after4s') {
    for (let second = 0; second < 5; second++) {
      clock.advance(1_000)
      await new Promise((turn) => setTimeout(turn, 20))
    }
  }
  if (name === '130-2i-exact') {
    for (let i = 1; i <= 5; i++) {
      await exchange(httpPort, {
        method: 'PUT',
        target: `/buckets/idx/keys/k${i}`,
        headers: [
          ['Content-Type', 'application/json'],
          ['x-riak-index-tag_bin', `all, t${i % 2}`],
          ['x-riak-index-n_int', String(i)],
        ],
        body: JSON.stringify({ i }),
      })
    }
  }
  if (name === '117-sib-del-then-put-concurrent') {
    await put('/types/sib/buckets/s/keys/y', 'y')
    const { header } = await exchange(httpPort, { target: '/types/sib/buckets/s/keys/y' })
    const expected = 'a85hYGBgzGDKBVI83IdVQvX0ZncyMKgLZjAlMuaxMhQlVTzhywIA'
    golden.learned.set(expected, header('X-Riak-Vclock') ?? '')
  }
}

function compare(captured: HttpExchange, actual: HttpTestResponse): void {
  const expected = golden.compareHeads(captured, actual)
  if (captured.name === '005-stats') {
    const names = (text: string) => Object.keys(JSON.parse(text) as object).toSorted()
    expect(names(actual.body)).toEqual(names(expected.body))
  }
  if (captured.name === '216-dt-kv-get') {
    const map = (body: string) =>
      readCrdtResult(
        [
          {
            value: Buffer.from(body, 'latin1'),
            dot: undefined,
            vtag: '',
            lastModified: { seconds: 0, micros: 0 },
          },
        ],
        'map',
      ).value
    // Actor IDs differ, so compare decoded values instead of bytes.
    expect(map(actual.body)).toEqual(map(expected.body))
    expect(map(actual.body)).toHaveLength(4)
    return
  }
  if (statsCaptures.has(captured.name)) return
  if (crashes.has(captured.name)) comparePage(expected.body, actual.body)
  else if (unordered.test(captured.name)) compareItems(expected.body, actual.body)
  else golden.compareBody(expected, actual)
}

function comparePage(expected: string, actual: string): void {
  const [head = '', term = ''] = expected.split('<pre>')
  const [ourHead, ourTerm = ''] = actual.split('<pre>')
  expect(ourHead).toBe(head)
  const reason = /^[^[]*\[\{\w+,\w+,/.exec(term)?.[0]
  expect(reason).toBeDefined()
  expect(ourTerm.startsWith(reason!)).toBe(true)
  // Paths were shortened in the capture, so its recorded length does not match its text.
  expect(actual.endsWith(expected.slice(expected.indexOf('</pre>')).trimEnd())).toBe(true)
  expect(actual).not.toMatch(/\.erl|\.ts|\{line,/)
  expect(actual).not.toContain(process.cwd())
}

describe('captures without a recorded request', () => {
  let embedded: HttpNode

  beforeAll(async () => {
    embedded = await openHttpNode()
    await withType(embedded.node, 'sib')
  })

  afterAll(() => embedded.close())

  const put = (
    target: string,
    body: string | Uint8Array,
    headers: readonly (readonly [string, string])[] = [],
  ): Promise<HttpTestResponse> =>
    exchange(embedded.httpPort, {
      method: 'PUT',
      target,
      headers: [['Content-Type', 'application/octet-stream'], ...headers],
      body,
    })

  test('255: a conditional put succeeds with the current vector clock, and returns 409 for a stale one or a missing key', async () => {
    const target = '/buckets/b1/keys/conditional'
    await put(target, 'first')
    const { header } = await exchange(embedded.httpPort, { target })
    const condition = [['X-Riak-If-Not-Modified', header('X-Riak-Vclock')!]] as const
    const responses = [
      await put(target, 'second', condition),
      await put(target, 'third', condition),
      await put('/buckets/b1/keys/none', 'x', condition),
    ]
    expect(responses.map(({ status }) => status)).toEqual([204, 409, 409])
    const captured = readCapture('http/255-if-not-modified-http')
    const page = /<html>.*<\/html>/.exec(captured)?.[0]
    expect(responses.slice(1).map(({ body }) => body)).toEqual([page, page])
    expect((await exchange(embedded.httpPort, { target })).body).toBe('second')
  })

  test('260, 261: a 6 MB value is stored, and one byte over 50 MB fails with too_large', async () => {
    expect((await put('/buckets/b1/keys/big', new Uint8Array(6_291_456))).status).toBe(204)
    const rejected = await put('/buckets/b1/keys/bigger', new Uint8Array(52_428_801))
    const captured = readHttpExchange('http', '261-put-52MB').answer!
    expect(`${rejected.status} ${rejected.reason}`).toBe('500 Internal Server Error')
    const size = (text: string) => text.replace(/\d+/, 'N')
    expect(size(rejected.body)).toBe(size(captured.body))
    expect(Number(/\d+/.exec(rejected.body))).toBeGreaterThan(52_428_801)
    const gone = await exchange(embedded.httpPort, { target: '/buckets/b1/keys/bigger' })
    expect(gone.status).toBe(404)
  })

  test('262: a 70,000-character key returns an empty 400 and closes the connection', async () => {
    const target = `/buckets/b1/keys/${'k'.repeat(70_000)}`
    const rejected = await put(target, 'x')
    expect(`${rejected.status} ${rejected.reason}`).toBe('400 Bad Request')
    expect(rejected.header('Connection')).toBe('close')
    expect(rejected.body).toBe('')
  })

  test('280 to 282: a hundred siblings are stored, one more is too_many_siblings', async () => {
    const target = '/types/sib/buckets/s/keys/many'
    for (let n = 1; n <= 100; n++) expect((await put(target, `value ${n}`)).status).toBe(204)
    for (const name of ['281-sibling-max-101', '282-sibling-max-102']) {
      const captured = parseResponse(readCapture(`http/${name}`).replace(/^#.*\n/, ''), false)
      const rejected = await put(target, name)
      expect(rejected.status).toBe(captured!.status)
      expect(rejected.body.trimEnd()).toBe(captured!.body.trimEnd())
    }
  })
})
