/** The node's HTTP listener and its interoperation with Protocol Buffers, over real sockets. */

import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { decodeVclock } from '../../../../src/embedded/objects/vclock.ts'
import { computeObjectEtag } from '../../../../src/embedded/listen/http/http-object-body.ts'
import type { ObjectValue } from '../../../../src/embedded/objects/riak-object.ts'
import type { Message } from '../../../../src/riak/protocol/fields.ts'
import { decodeMessage, encodeFrame } from '../../../../src/riak/protocol/messages.ts'
import { readCapture } from '../../../support/captures.ts'
import {
  exchange,
  type HttpTestResponse,
  type HttpTestRequest,
} from '../../../support/http-exchange.ts'
import { openHttpNode, type HttpNode } from '../../../support/listening-node.ts'
import { bucketId, withType } from '../../../support/open-embedded.ts'
import { pbConnect } from '../../../support/pb-socket.ts'

let embedded: HttpNode

beforeAll(async () => {
  embedded = await openHttpNode()
  await withType(embedded.node, 'sib')
})

afterAll(() => embedded.close())

const plain = ['Content-Type', 'text/plain'] as const

const request = (
  method: string,
  target: string,
  headers: HttpTestRequest['headers'] = [],
  body?: string | Uint8Array,
): Promise<HttpTestResponse> =>
  exchange(embedded.httpPort, { method, target, headers, ...(body !== undefined && { body }) })

async function pb(frame: Buffer): Promise<Buffer> {
  const socket = await pbConnect(embedded.pbPort)
  socket.send(frame)
  const [reply] = await socket.read(1)
  socket.destroy()
  return reply!.body
}

const getByPb = async (bucket: string, key: string, type = 'default') =>
  decodeMessage(
    'RpbGetResp',
    await pb(
      encodeFrame('RpbGetReq', {
        bucket: Buffer.from(bucket),
        key: Buffer.from(key),
        type: Buffer.from(type),
      }),
    ),
  )

describe('one store behind two protocols', () => {
  test('an HTTP write is readable over Protocol Buffers with its vector clock, links, metadata and indexes', async () => {
    const target = '/buckets/both/keys/h'
    await request(
      'PUT',
      target,
      [
        ['Content-Type', 'text/plain; charset=utf-8'],
        ['Content-Encoding', 'identity'],
        ['X-Riak-Meta-who', 'me'],
        ['Link', '</buckets/b/keys/one>; riaktag="a", </buckets/b/keys/t%20o>;riaktag="b c"'],
        ['X-Riak-Index-Tag_bin', 'x, y, x'],
        ['x-riak-index-n_int', '10, 9'],
      ],
      'over http',
    )
    const response = await request('GET', target)
    const { content, vclock } = await getByPb('both', 'h')
    expect(Buffer.from(vclock!).toString('base64')).toBe(response.header('X-Riak-Vclock'))
    const [only] = content!
    const texts = (pairs: Message<'RpbContent'>['usermeta']) =>
      pairs?.map(({ key, value }) => `${String(key)}=${String(value)}`)
    expect(String(only!.value)).toBe('over http')
    expect(String(only!.content_type)).toBe('text/plain')
    expect(String(only!.charset)).toBe('utf-8')
    expect(String(only!.content_encoding)).toBe('identity')
    expect(`"${String(only!.vtag)}"`).toBe(response.header('ETag'))
    expect(texts(only!.usermeta)).toEqual(['X-Riak-Meta-Who=me'])
    expect(texts(only!.indexes)).toEqual(['n_int=9', 'n_int=10', 'tag_bin=x', 'tag_bin=y'])
    // Links are stored in reverse and returned over HTTP in their original order.
    expect(only!.links?.map(({ key, tag }) => `${String(key)} ${String(tag)}`)).toEqual([
      't o b c',
      'one a',
    ])
    expect(response.header('Link')).toBe(
      '</buckets/b/keys/one>; riaktag="a", </buckets/b/keys/t+o>; riaktag="b+c", ' +
        '</buckets/both>; rel="up"',
    )
    expect(response.header('x-riak-index-n_int')).toBe('9, 10')
  })

  test('siblings written over Protocol Buffers can be resolved over HTTP', async () => {
    const put = (value: string): Promise<Buffer> =>
      pb(
        encodeFrame('RpbPutReq', {
          bucket: Buffer.from('both'),
          key: Buffer.from('p'),
          type: Buffer.from('sib'),
          content: { value: Buffer.from(value), content_type: Buffer.from('text/plain') },
        }),
      )
    await put('one')
    await put('two')
    const target = '/types/sib/buckets/both/keys/p'
    const both = await request('GET', target)
    expect(both.status).toBe(300)
    const clock = ['X-Riak-Vclock', both.header('X-Riak-Vclock')!] as const
    expect((await request('PUT', target, [plain, clock], 'merged')).status).toBe(204)
    const { content } = await getByPb('both', 'p', 'sib')
    expect(content!.map(({ value }) => String(value))).toEqual(['merged'])
  })

  test('a delete with a vector clock preserves a concurrent write', async () => {
    const target = '/types/sib/buckets/both/keys/d'
    await request('PUT', target, [plain], 'seen')
    const clock = (await request('GET', target)).header('X-Riak-Vclock')!
    await request('PUT', target, [plain], 'beside')
    expect((await request('DELETE', target, [['X-Riak-Vclock', clock]])).status).toBe(204)
    const parts = await request('GET', target, [['Accept', 'multipart/mixed']])
    expect(parts.body).toContain('\r\n\r\nbeside\r\n')
    expect(parts.body).toContain('X-Riak-Deleted: true\r\n\r\n\r\n')
    expect(parts.body).not.toContain('seen')
  })
})

describe('header injection', () => {
  test('control characters in stored metadata become spaces, and invalid or framing headers are dropped', async () => {
    await pb(
      encodeFrame('RpbPutReq', {
        bucket: Buffer.from('evil'),
        key: Buffer.from('k'),
        content: {
          value: Buffer.from('value'),
          content_type: Buffer.from('text/plain\r\nX-Injected: 1'),
          usermeta: [
            { key: Buffer.from('X-Riak-Meta-A'), value: Buffer.from('a\r\nX-Injected: 2\u0000') },
            { key: Buffer.from('X-Bad\r\nX-Injected'), value: Buffer.from('3') },
            { key: Buffer.from('Content-Length'), value: Buffer.from('1') },
            { key: Buffer.from('Transfer-Encoding'), value: Buffer.from('chunked') },
            { key: Buffer.from(''), value: Buffer.from('nameless') },
          ],
          links: [
            {
              bucket: Buffer.from('b\r\nX-Injected: 4'),
              key: Buffer.from('>,"'),
              tag: Buffer.from('"\r\n'),
            },
          ],
          indexes: [{ key: Buffer.from('a\r\nx_bin'), value: Buffer.from('t\r\nX-Injected: 5') }],
        },
      }),
    )
    const response = await request('GET', '/buckets/evil/keys/k')
    expect(response.status).toBe(200)
    expect(response.body).toBe('value')
    expect(response.header('X-Injected')).toBeUndefined()
    expect(response.header('X-Riak-Meta-A')).toBe('a  X-Injected: 2')
    expect(response.header('Content-Length')).toBe('5')
    await request('PUT', '/buckets/evil/props', [['Content-Type', 'application/json']], allowMult)
    await request('PUT', '/buckets/evil/keys/k', [plain], 'beside')
    const parts = await request('GET', '/buckets/evil/keys/k', [['Accept', 'multipart/mixed']])
    expect(parts.status).toBe(300)
    expect(parts.body).not.toMatch(/^X-Injected/m)
  })

  test('the Location of a generated key has the bucket name URL-encoded', async () => {
    const created = await request('POST', '/buckets/a%0d%0aX-Injected:%201/keys', [plain], 'x')
    expect(created.status).toBe(201)
    expect(created.header('Location')).toMatch(
      /^\/buckets\/a%0D%0AX-Injected%3A\+1\/keys\/\w{25,28}$/,
    )
    expect((await request('GET', created.header('Location')!)).body).toBe('x')
    const typed = await request('POST', '/types/sib/buckets/b/keys', [plain], 'y')
    expect(typed.header('Location')).toMatch(/^\/types\/sib\/buckets\/b\/keys\/\w+$/)
    const old = await request('POST', '/riak/b', [plain], 'z')
    expect(old.header('Location')).toMatch(/^\/riak\/b\/\w+$/)
    expect((await request('GET', old.header('Location')!)).body).toBe('z')
  })
})

const allowMult = '{"props":{"allow_mult":true}}'

describe('Host and Origin checks', () => {
  test.each([
    [[['Host', 'evil.example']], 'text/plain', /^Only localhost is served/],
    [[['Origin', 'https://evil.example']], 'text/html', /<h1>Forbidden<\/h1>/],
    [[['Origin', 'null']], 'text/html', /<h1>Forbidden<\/h1>/],
    [[['Referer', 'http://evil.example/page']], 'text/html', /<h1>Forbidden<\/h1>/],
  ] as const)('%j returns 403 on every path and has no effect', async (headers, type, expected) => {
    for (const [method, target] of [
      ['GET', '/ping'],
      ['GET', '/stats'],
      ['PUT', '/buckets/guard/keys/k'],
      ['DELETE', '/buckets/guard/props'],
      ['POST', '/mapred'],
      ['GET', '/nosuch'],
    ] as const) {
      const rejected = await request(method, target, [...headers, plain], 'x')
      expect(`${rejected.status} ${rejected.reason}`, target).toBe('403 Forbidden')
      expect(rejected.header('Content-Type')).toBe(type)
      expect(rejected.body).toMatch(expected)
    }
    expect((await request('GET', '/buckets/guard/keys/k')).status).toBe(404)
  })

  test('a same-origin request is accepted', async () => {
    const own = `http://127.0.0.1:${embedded.httpPort}`
    expect((await request('GET', '/ping', [['Origin', own]])).body).toBe('OK')
    expect((await request('GET', '/ping', [['Referer', `${own}/stats`]])).body).toBe('OK')
  })
})

describe('statistics', () => {
  test("report this node's values under Riak's names", async () => {
    // Run the deferred reads of earlier deletes first.
    embedded.clock.advance(10_000)
    const before = JSON.parse((await request('GET', '/stats')).body) as Record<string, unknown>
    await request('GET', '/buckets/stats/keys/none')
    embedded.clock.advance(1_500)
    const after = JSON.parse((await request('GET', '/stats')).body) as Record<string, unknown>
    expect(Number(after['node_gets_total'])).toBe(Number(before['node_gets_total']) + 1)
    expect(after['nodename']).toBe('single@127.0.0.1')
    expect(after['ring_members']).toEqual(['single@127.0.0.1'])
    expect(Object.keys(after)).toEqual(Object.keys(after).toSorted())
  })

  test("have the same names and types as Riak's", async () => {
    const known = readCapture('http/stats-keys').trim().replaceAll(': float', ': int').split('\n')
    const ours = JSON.parse((await request('GET', '/stats')).body) as Record<string, unknown>
    const kinds = Object.entries(ours).map(([name, value]) => {
      if (Array.isArray(value)) return `${name}: list`
      return `${name}: ${{ string: 'str', boolean: 'bool' }[typeof value as string] ?? 'int'}`
    })
    expect(kinds.toSorted()).toEqual(known.toSorted())
  })

  test('are indented for text/plain, as Riak indents', async () => {
    const json = (await request('GET', '/stats')).body
    const pretty = await request('GET', '/stats', [['Accept', 'text/plain']])
    expect(pretty.header('Content-Type')).toBe('text/plain')
    expect(JSON.parse(pretty.body)).toEqual(JSON.parse(json))
    expect(pretty.body).toMatch(/^\{\n {4}"/)
    expect(pretty.body).toContain('\n    "connected_nodes": [\n        \n    ],\n')
    expect(pretty.body).toContain('"ring_members": [\n        "single@127.0.0.1"\n    ],')
  })
})

describe('object request parameters and headers', () => {
  test('all invalid parameters are reported together', async () => {
    const rejected = await request(
      'GET',
      '/buckets/q/keys/k?r=x&pr=1.5&notfound_ok=maybe&sync_on_write=2',
    )
    expect(rejected.status).toBe(400)
    expect(rejected.body.replace(/,\n +/g, ',').trimEnd().split('\n')).toEqual([
      "r query parameter must be an integer or one of the following words: 'one', 'quorum' or 'all'",
      "pr query parameter must be an integer or one of the following words: 'one', 'quorum' or 'all'",
      'sync_on_write query parameter must be one of the following words: [default,backend,one,all]',
      'notfound_ok query parameter must be true or false',
    ])
  })

  test('symbolic and numeric quorums reach the node, and its errors are returned', async () => {
    await request(
      'PUT',
      '/buckets/q/keys/k?w=all&dw=one&pw=quorum&timeout=5000&asis=false',
      [plain],
      'x',
    )
    for (const query of [
      'r=one',
      'r=all&pr=3',
      'r=default',
      'basic_quorum=TRUE',
      'timeout=99999999999',
    ]) {
      expect((await request('GET', `/buckets/q/keys/k?${query}`)).status, query).toBe(200)
    }
    const apart = await request('GET', '/buckets/q/keys/k?node_confirms=2')
    expect(`${apart.status} ${apart.body}`).toBe('500 Error:\n{insufficient_nodes,1,need,2}\n')
    const many = await request('DELETE', '/buckets/q/keys/k?rw=9')
    expect(`${many.status} ${many.body}`).toBe(
      '400 Specified w/dw/pw/node_confirms values invalid for bucket n value of 3\n',
    )
    for (const odd of ['r=-1', 'r=+2', 'w=-9999999', 'pr=0']) {
      const { status } = await request('GET', `/buckets/q/keys/k?${odd}`)
      expect([200, 400, 500, 503], odd).toContain(status)
    }
  })

  test.each([
    ['/buckets/l/keys/k', 'nonsense', '</buckets/BUCKET/keys/KEY>'],
    ['/buckets/l/keys/k', '</riak/b/k>; riaktag="t"', '</buckets/BUCKET/keys/KEY>'],
    ['/buckets/l/keys/k', '</buckets/other>; rel="up"', '</buckets/BUCKET/keys/KEY>'],
    ['/riak/l/k', '</buckets/b/keys/k>; riaktag="t"', '</riak/BUCKET/KEY>'],
  ])('%s rejects the link %s and shows the expected format', async (target, link, form) => {
    const rejected = await request('PUT', target, [plain, ['Link', link]], 'x')
    expect(rejected.status).toBe(400)
    expect(rejected.body).toBe(
      `Invalid Link header. Links must be of the form\n${form}; riaktag="TAG"\n`,
    )
  })

  test("a link to the object's own bucket is accepted, and links follow the request's URL style", async () => {
    const link = '</riak/l>; rel="up", </riak/b/k>; riaktag="t"'
    expect((await request('PUT', '/riak/l/k', [plain, ['Link', link]], 'x')).status).toBe(204)
    expect((await request('GET', '/riak/l/k')).header('Link')).toBe(
      '</riak/b/k>; riaktag="t", </riak/l>; rel="up"',
    )
    expect((await request('GET', '/buckets/l/keys/k')).header('Link')).toBe(
      '</buckets/b/keys/k>; riaktag="t", </buckets/l>; rel="up"',
    )
  })

  test('all invalid indexes are reported in sorted order, and nothing is stored', async () => {
    const rejected = await request(
      'PUT',
      '/buckets/i/keys/k',
      [plain, ['x-riak-index-n_int', '1, x'], ['x-riak-index-Odd', 'y']],
      'x',
    )
    expect(rejected.body).toBe(
      "Could not parse field 'n_int', value 'x'.\nUnknown field type for field: 'odd'.\n",
    )
    expect((await request('GET', '/buckets/i/keys/k')).status).toBe(404)
  })

  test('a content type without a slash returns 415, regardless of header name case', async () => {
    const rejected = await request(
      'PUT',
      '/buckets/t/keys/k',
      [['content-TYPE', 'nonsense; x=y']],
      'x',
    )
    expect(rejected.status).toBe(415)
    expect(rejected.body).toBe(
      '"nonsense" is not a valid media type for the Content-type header.\n',
    )
  })

  test('a value stored with Content-Encoding is never re-encoded', async () => {
    const compressed = gzipSync('packed')
    await request('PUT', '/buckets/e/keys/k', [plain, ['Content-Encoding', 'gzip']], compressed)
    for (const headers of [[], [['Accept-Encoding', 'gzip']]] as const) {
      const response = await request('GET', '/buckets/e/keys/k', headers)
      expect(response.header('Content-Encoding')).toBe('gzip')
      expect(response.header('Vary')).toBeUndefined()
      expect(response.bytes.equals(compressed)).toBe(true)
    }
    const not = await request('GET', '/buckets/e/keys/k', [['Accept-Encoding', 'identity']])
    expect(not.status).toBe(406)
  })

  test('metadata names of up to 50 characters are capitalised, and longer ones are unchanged', async () => {
    const long = `x-riak-meta-${'l'.repeat(39)}`
    await request(
      'PUT',
      '/buckets/m/keys/k',
      [plain, ['x-riak-meta-some-WORD', '1'], [long, '2']],
      'x',
    )
    const names = (await request('GET', '/buckets/m/keys/k')).headers.map(([name]) => name)
    expect(names).toEqual(expect.arrayContaining(['X-Riak-Meta-Some-Word', long]))
  })
})

describe('conditional requests', () => {
  const target = '/buckets/c/keys/k'
  const later = 'Mon, 23 Nov 2099 00:00:00 GMT'
  const before = 'Mon, 23 Nov 1998 00:00:00 GMT'

  test.each([
    ['GET', [['If-Match', '*']], 200],
    ['GET', [['If-Match', '"no", "ETAG"']], 200],
    ['GET', [['If-Match', '"no"']], 412],
    ['GET', [['If-None-Match', '"no", "ETAG"']], 304],
    ['HEAD', [['If-None-Match', '*']], 304],
    ['PUT', [['If-None-Match', '"ETAG"']], 412],
    ['GET', [['If-Unmodified-Since', before]], 412],
    ['GET', [['If-Unmodified-Since', later]], 200],
    ['GET', [['If-Unmodified-Since', 'yesterday']], 200],
    ['GET', [['If-Modified-Since', before]], 200],
    // A future date is ignored.
    ['GET', [['If-Modified-Since', later]], 200],
    ['DELETE', [['If-Match', '"no"']], 412],
    ['DELETE', [['If-Match', '"ETAG"']], 204],
  ] as const)('%s with %j on an existing object returns %i', async (method, headers, status) => {
    await request('PUT', target, [plain], 'there')
    const etag = (await request('GET', target)).header('ETag')!.slice(1, -1)
    const own = headers.map(([name, value]) => [name, value.replace('ETAG', etag)] as const)
    expect((await request(method, target, [plain, ...own], 'new')).status).toBe(status)
  })

  test.each([
    ['PUT', [['If-Match', '*']], 412],
    ['PUT', [['If-None-Match', '*']], 204],
    ['DELETE', [['If-Match', '*']], 412],
    ['DELETE', [['If-Unmodified-Since', later]], 404],
  ] as const)('%s with %j on a missing object returns %i', async (method, headers, status) => {
    const missing = `/buckets/c/keys/missing-${method}-${status}`
    expect((await request(method, missing, [plain, ...headers], 'new')).status).toBe(status)
  })

  test('a wrong Content-MD5 returns 400, and a correct one is accepted', async () => {
    const sent = (sum: string) => request('PUT', target, [plain, ['Content-MD5', sum]], 'abc')
    expect((await sent('AAAAAAAAAAAAAAAAAAAAAA==')).status).toBe(400)
    expect((await sent('kAFQmDzST7DWlj99KOF/cg==')).status).toBe(204)
  })

  test('the ETag of siblings is derived from the vector clock as in Riak (captures/http/102)', () => {
    const bytes = Buffer.from('a85hYGBgzGDKBVI83IdVQvWM2F0ZGNSFM5gSmfJYGYqSKp7wZQEA', 'base64')
    const vclock = decodeVclock(bytes)
    const values = [{} as ObjectValue, {} as ObjectValue]
    expect(computeObjectEtag({ vclock, values })).toBe('3pTOw2WXAVlh6UQODSB4Jq')
  })
})

describe('bucket properties', () => {
  const json = ['Content-Type', 'application/json'] as const

  test('can be set, read and reset, and take effect', async () => {
    const target = '/buckets/props/props'
    const props = {
      n_val: 1,
      allow_mult: 'true',
      precommit: [{ mod: 'm', fun: 'f' }, { name: 'js' }],
    }
    expect((await request('PUT', target, [json], JSON.stringify({ props }))).status).toBe(204)
    const response = JSON.parse((await request('GET', target)).body) as {
      props: Record<string, unknown>
    }
    expect(response.props).toMatchObject({
      n_val: 1,
      allow_mult: true,
      precommit: [{ mod: 'm', fun: 'f' }, 'js'],
    })
    expect((await request('GET', '/buckets/props/keys/k?r=2')).body).toContain('n value of 1')
    expect((await request('DELETE', target)).status).toBe(204)
    expect(embedded.node.buckets.props(bucketId('default', 'props')).get('n_val')).toBe(3)
    expect((await request('GET', '/riak/props')).body).toBe((await request('GET', target)).body)
    expect((await request('DELETE', '/riak/props')).status).toBe(405)
  })

  test.each([
    ['[]', 400],
    ['{"props":[]}', 400],
    ['{"props":{"linkfun":{"jsfun":"x"}}}', 500],
    ['{"props":{"n_val":null}}', 400],
    ['{"props":{"__proto__":1}}', 500],
    ['\u00ff\u00fe', 400],
  ])('a PUT of %j returns %i', async (body, status) => {
    expect((await request('PUT', '/buckets/odd/props', [json], body)).status).toBe(status)
  })

  test('a rejected bucket type update returns the reason', async () => {
    const put = (type: string) => request('PUT', `/types/${type}/props`, [json], allowMult)
    expect(await put('default')).toMatchObject({ status: 400, body: '"no_default_update"' })
    expect(await put('nosuch')).toMatchObject({ status: 400, body: '"undefined"' })
    const rejected = await request(
      'PUT',
      '/types/sib/props',
      [json],
      '{"props":{"n_val":0,"last_write_wins":true}}',
    )
    expect(JSON.parse(rejected.body)).toMatchObject({ n_val: 'not_integer' })
  })

  test('non-ASCII bucket names are escaped', async () => {
    const response = await request('GET', '/buckets/%C3%A9t%C3%A9/props')
    expect(response.body).toContain('"name":"\\u00e9t\\u00e9"')
  })
})

describe('paths', () => {
  test.each([
    ['GET', '/', 200],
    ['GET', '//ping//', 200],
    ['GET', '/ping/x', 404],
    ['POST', '/ping', 405],
    ['GET', '/buckets', 500],
    ['GET', '/riak?buckets=true', 200],
    ['GET', '/buckets/b', 404],
    ['PUT', '/buckets/b/keys', 405],
    ['GET', '/buckets/b/keys', 200],
    ['GET', '/types/sib', 404],
    ['GET', '/types/sib/buckets/b', 404],
    ['GET', '/buckets/b/keys/k/_,_,_', 404],
    ['GET', '/buckets/b/keys/k/l', 400],
    ['PUT', '/buckets/b/keys/k/l', 405],
    ['GET', '/buckets/b/counters/k', 404],
    ['TRACE', '/ping', 405],
  ])('%s %s returns %i', async (method, target, status) => {
    expect((await request(method, target, [plain])).status).toBe(status)
  })

  test('keys may contain slashes, percent signs, NUL and invalid UTF-8', async () => {
    for (const key of [
      'a%2Fb',
      'a%252Fb',
      '%00',
      '%ff%fe',
      '%',
      '%zz',
      '+',
      '%20',
      '...',
      '%2e%2e',
    ]) {
      const target = `/buckets/paths/keys/${key}`
      expect((await request('PUT', target, [plain], key)).status, key).toBe(204)
    }
    expect((await request('GET', '/buckets/paths/keys/%2b')).status).toBe(404)
    expect((await request('GET', '/buckets/paths/keys/%20')).body).toBe('%20')
    expect((await request('GET', '/buckets/paths/keys/%25zz')).body).toBe('%zz')
    const twice = await request('GET', '/buckets/paths/keys/a%252Fb', [
      ['X-Riak-URL-Encoding', 'on'],
    ])
    expect(twice.body).toBe('a%2Fb')
  })
})

describe('rarely used HTTP features', () => {
  test('Range returns partial content, or the full value if unsatisfiable', async () => {
    const target = '/buckets/parts/keys/k'
    await request('PUT', target, [plain], '0123456789')
    const part = async (range: string) => {
      const { status, body, header } = await request('GET', target, [['Range', range]])
      return [status, header('Content-Range'), body]
    }
    expect(await part('bytes=2-4')).toEqual([206, 'bytes 2-4/10', '234'])
    expect(await part('bytes=-3')).toEqual([206, 'bytes 7-9/10', '789'])
    expect(await part('bytes=8-99')).toEqual([206, 'bytes 8-9/10', '89'])
    for (const none of ['bytes=10-', 'bytes=4-2', 'lines=1-2', 'bytes=x-']) {
      expect(await part(none)).toEqual([200, undefined, '0123456789'])
    }
    const several = await request('GET', target, [['Range', 'bytes=0-0,-1']])
    expect(several.status).toBe(206)
    expect(several.body).toMatch(
      /0-0\/10\r\n\r\n0\r\n--\w+\r\n.*\r\n.* 9-9\/10\r\n\r\n9\r\n--\w+--/,
    )
  })

  test('link walking returns the steps marked to keep and the last step', async () => {
    const link = (key: string, tag: string) =>
      ['Link', `</buckets/walk/keys/${key}>; riaktag="${tag}"`] as const
    await request('PUT', '/buckets/walk/keys/a', [plain, link('b', 'next')], 'first')
    await request('PUT', '/buckets/walk/keys/b', [plain, link('c', 'next')], 'second')
    await request('PUT', '/buckets/walk/keys/c', [plain, link('a', 'other')], 'third')
    const walked = async (steps: string): Promise<string[]> => {
      const { body } = await request('GET', `/buckets/walk/keys/a/${steps}`)
      return body.match(/first|second|third/g) ?? []
    }
    expect(await walked('walk,next,0/_,_,0')).toEqual(['third'])
    expect(await walked('_,next,1/_,next,1/_,_,1')).toEqual(['second', 'third', 'first'])
    expect(await walked('_,other,1')).toEqual([])
    expect((await request('GET', '/types/sib/buckets/b/keys/k/_,_,1')).status).toBe(403)
  })

  test("a put is rejected if its precommit hook's module does not exist", async () => {
    const hook = { props: { precommit: [{ mod: 'nope', fun: 'check' }] } }
    const json = ['Content-Type', 'application/json'] as const
    await request('PUT', '/buckets/hooked/props', [json], JSON.stringify(hook))
    const rejected = await request('PUT', '/buckets/hooked/keys/k', [plain], 'x')
    expect(rejected).toMatchObject({ status: 403, body: '{hook_crashed,{nope,check,error,undef}}' })
    expect((await request('GET', '/buckets/hooked/keys/k')).status).toBe(404)
  })

  test('an index query without a value finds nothing', async () => {
    await request('PUT', '/buckets/b/keys/k', [plain, ['x-riak-index-f_bin', 'v']], 'x')
    const found = await request('GET', '/buckets/b/index/f_bin')
    expect(found).toMatchObject({ status: 200, body: '{"keys":[]}' })
  })
})
