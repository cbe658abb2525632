/** Checks that edge-case HTTP requests get the same responses as from Riak 3.2, over real sockets. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  exchange,
  type HttpTestResponse,
  type HttpTestRequest,
} from '../../../support/http-exchange.ts'
import { openHttpNode, type HttpNode } from '../../../support/listening-node.ts'
import { withType } from '../../../support/open-embedded.ts'

let embedded: HttpNode

beforeAll(async () => {
  embedded = await openHttpNode()
  await withType(embedded.node, 'typed')
})

afterAll(() => embedded.close())

type Headers = HttpTestRequest['headers']

const request = (
  method: string,
  target: string,
  headers: Headers = [],
  body?: string,
): Promise<HttpTestResponse> =>
  exchange(embedded.httpPort, { method, target, headers, ...(body !== undefined && { body }) })

const plain = ['Content-Type', 'text/plain'] as const
const put = (target: string, headers: Headers = [plain]): Promise<HttpTestResponse> =>
  request('PUT', target, headers, 'x')

describe('Content-Type of a PUT', () => {
  test.each(['TEXT/HTML', 'image/png ; x=y', 'text/plain ;charset=utf-8'])(
    'returns 415 if it is not normalised (%s)',
    async (type) => {
      expect((await put('/buckets/judged/keys/type', [['Content-Type', type]])).status).toBe(415)
      expect((await request('GET', '/buckets/judged/keys/type')).status).toBe(404)
    },
  )

  test('returns 500 if empty and 400 if absent', async () => {
    const empty = await put('/buckets/judged/keys/type', [['Content-Type', '']])
    expect(empty.status).toBe(500)
    expect(empty.body).toContain('{badmatch,[]}')
    const absent = await put('/buckets/judged/keys/type', [])
    expect([absent.status, absent.body]).toEqual([400, 'Missing Content-Type request header'])
  })
})

describe('a POST', () => {
  test('to a key accepts any content type', async () => {
    for (const type of ['text', '/', 'TEXT/PLAIN']) {
      const target = '/buckets/judged/keys/post'
      expect((await request('POST', target, [['Content-Type', type]], 'x')).status).toBe(204)
      expect((await request('GET', target)).header('Content-Type')).toBe(type)
    }
  })

  test('without a key rejects an upper-case content type, but still sets Location', async () => {
    const response = await request(
      'POST',
      '/buckets/judged/keys',
      [['Content-Type', 'TEXT/PLAIN']],
      'x',
    )
    expect(response.status).toBe(415)
    expect(response.header('Location')).toMatch(/^\/buckets\/judged\/keys\/\w+$/)
  })
})

describe('object requests', () => {
  test('an object with links under a bucket type is stored, but reading it returns 500', async () => {
    const target = '/types/typed/buckets/judged/keys/linked'
    const link = ['Link', '</buckets/b/keys/k%201>; riaktag="t"'] as const
    expect((await put(target, [plain, link])).status).toBe(204)
    const response = await request('GET', target)
    expect(response.status).toBe(500)
    expect(response.header('X-Riak-Vclock')).toBeUndefined()
    expect(response.body).toContain('{riak_kv_wm_utils,format_uri,["b","k+1","riak",3],[')
    expect((await put(`${target}2?returnbody=true`, [plain, link])).status).toBe(500)
  })

  test('a PUT of an empty value with returnbody returns 204', async () => {
    const target = '/buckets/judged/keys/empty?returnbody=true'
    const response = await request('PUT', target, [plain], '')
    expect([response.status, response.header('X-Riak-Vclock') === undefined]).toEqual([204, false])
  })

  test('a GET with Accept returns 500 if the stored content type is malformed', async () => {
    const target = '/buckets/judged/keys/parts'
    await request('POST', target, [['Content-Type', 'a/b/c']], 'x')
    expect((await request('GET', target)).status).toBe(200)
    const response = await request('GET', target, [['Accept', 'text/plain']])
    expect(response.status).toBe(500)
    expect(response.body).toContain('<pre>[{webmachine_util,media_type_match,')
  })

  test('conditional writes treat an object as missing if the vtag does not match', async () => {
    const target = '/buckets/judged/keys/tag'
    await put(target)
    const match = ['If-Match', '*'] as const
    expect((await put(`${target}?vtag=other`, [plain, match])).status).toBe(412)
    expect((await put(target, [plain, match])).status).toBe(204)
    const since = ['If-Unmodified-Since', 'Fri, 01 Jan 2038 00:00:00 GMT'] as const
    expect((await request('DELETE', `${target}?vtag=other`, [since])).status).toBe(404)
    expect((await request('GET', target)).status).toBe(200)
  })
})

describe('X-Riak-Vclock', () => {
  test('returns 500 and changes nothing if empty', async () => {
    const target = '/buckets/judged/keys/clock'
    await put(target)
    for (const method of ['PUT', 'DELETE']) {
      const response = await request(method, target, [plain, ['X-Riak-Vclock', '']], 'y')
      expect(response.status).toBe(500)
      expect(response.body).toContain('data_error')
    }
    expect((await request('GET', target)).body).toBe('x')
  })
})

test('a Content-MD5 that is not base64 returns a crash page', async () => {
  const headers: Headers = [plain, ['Content-MD5', 'xxx']]
  const response = await put('/buckets/judged/keys/digest', headers)
  expect(response.status).toBe(500)
  expect(response.body).toContain('<pre>[{base64,decode_list,')
})

test('a two-digit year in a date header is read as 20xx', async () => {
  const target = '/buckets/judged/keys/year'
  await put(target)
  const response = await request('GET', target, [
    ['If-Unmodified-Since', 'Sunday, 06-Nov-94 08:49:37 GMT'],
  ])
  expect(response.status).toBe(200)
  const before = await request('GET', target, [['If-Unmodified-Since', 'Sun Nov  6 08:49:37 1994']])
  expect(before.status).toBe(412)
})

describe('a malformed Link header', () => {
  test('returns 500 under a bucket type and 400 elsewhere', async () => {
    const headers: Headers = [plain, ['Link', 'garbage']]
    const term = '{invalid_link_header,"garbage"}'
    const typed = await put('/types/typed/buckets/judged/keys/link', headers)
    expect(typed.status).toBe(500)
    expect(typed.body).toContain(`{case_clause,${term}}`)
    for (const target of ['/buckets/judged/keys/link', '/riak/judged/link']) {
      const response = await put(target, headers)
      expect(response.status).toBe(400)
      expect(response.body).toMatch(/^Invalid Link header/)
    }
  })
})

describe('a timeout', () => {
  test.each([0, -5])('of %i fails a read immediately', async (ms) => {
    const target = `/buckets/judged/keys/time${ms}`
    await put(target)
    const late = await request('GET', `${target}?timeout=${ms}`)
    expect([late.status, late.body]).toEqual([503, 'request timed out\n'])
    expect((await request('DELETE', `${target}?timeout=${ms}`)).status).toBe(204)
  })

  test('of 0 fails a put that is still stored, while a negative one prevents the write', async () => {
    expect((await put('/buckets/judged/keys/late?timeout=0')).status).toBe(503)
    await expect
      .poll(async () => (await request('GET', '/buckets/judged/keys/late')).body)
      .toBe('x')
    expect((await put('/buckets/judged/keys/never?timeout=-1')).status).toBe(503)
    expect((await request('GET', '/buckets/judged/keys/never')).status).toBe(404)
  })

  test('of 0 fails a key listing with a JSON error and a bucket listing with a crash page', async () => {
    await put('/buckets/judged/keys/listed')
    for (const mode of ['true', 'stream']) {
      const keys = await request('GET', `/buckets/judged/keys?keys=${mode}&timeout=0`)
      expect([keys.status, keys.body]).toEqual([200, '{"error":"timeout"}'])
    }
    const buckets = await request('GET', '/buckets?buckets=true&timeout=0')
    expect(buckets.status).toBe(500)
    expect(buckets.body).toContain('{badmatch,{error,timeout}}')
  })

  test('that is empty is reported as an empty Erlang list', async () => {
    const response = await request('GET', '/buckets/judged/keys/none?timeout=')
    expect([response.status, response.body]).toEqual([400, 'Bad timeout value []\n'])
  })
})

test('an invalid sync_on_write lists the valid values, wrapped as in Riak', async () => {
  const response = await put('/buckets/judged/keys/sync?sync_on_write=x')
  expect(response.status).toBe(400)
  expect(response.body).toMatch(/: \[default,\n {67}backend,\n {67}one,all\]\n$/)
})

test('a non-numeric q-value returns a crash page', async () => {
  await put('/buckets/judged/keys/weight')
  const response = await request('GET', '/buckets/judged/keys/weight', [
    ['Accept-Encoding', 'x;q=y'],
  ])
  expect(response.status).toBe(500)
  expect(response.body).toContain('<pre>[{erlang,list_to_float,["y"],[')
})

test('a DELETE with If-Modified-Since returns 500 and deletes nothing', async () => {
  const target = '/buckets/judged/keys/dated'
  await put(target)
  const since = ['If-Modified-Since', 'Sun, 06 Nov 1994 08:49:37 GMT'] as const
  const response = await request('DELETE', target, [since])
  expect(response.status).toBe(500)
  expect(response.body).toContain('<pre>[{webmachine_util,escape_quotes,')
  expect((await request('GET', target)).status).toBe(200)
})
