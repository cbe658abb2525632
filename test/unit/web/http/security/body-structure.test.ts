/** Bodies within the byte limits that would be expensive to process. */

import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'

import { readMentionTitle } from '../../../../../src/web/http/comments/mention.ts'
import { limitJsonValues, parseForm } from '../../../../../src/web/http/request/parse-body.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { apiToken, micropubClient, sendXml, xmlCall } from '../../../../support/app-client.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { createBlogServer, type Server } from '../../../../support/writers.ts'

let blog: Blog
let server: Server
let token: string
beforeAll(async () => {
  blog = await blogOn(memoryRiak(), { isSingleNode: true })
  server = createBlogServer(blog)
  token = await apiToken(blog)
})
afterAll(() => blog.stop())

const form = 'application/x-www-form-urlencoded'
const json = 'application/json'
const multipart = 'multipart/form-data; boundary=x'
const post = async (path: string, type: string, body: string, headers = {}): Promise<Response> =>
  server.request(path, {
    method: 'POST',
    body,
    headers: { 'content-type': type, 'sec-fetch-site': 'same-origin', ...headers },
  })

test('parseForm agrees with URLSearchParams', async () => {
  const parts = fc.constantFrom(
    'a',
    'F',
    '4',
    'g',
    '%',
    '%C3',
    '%a9',
    '%EF%BB%BF',
    '+',
    '=',
    '&',
    '%26',
  )
  const encoded = fc
    .array(fc.tuple(fc.string({ unit: 'grapheme' }), fc.string({ unit: 'binary' })))
    .map((pairs) => new URLSearchParams(pairs).toString())
  await fc.assert(
    fc.property(fc.oneof(fc.string({ unit: parts, maxLength: 30 }), encoded), (text) => {
      expect([...parseForm(Buffer.from(text))]).toEqual([...new URLSearchParams(text)])
    }),
    { seed: 1, numRuns: 1_000 },
  )
})

test('delimiters inside JSON strings do not count as values', () => {
  const text = '",[{\\'.repeat(60_000)
  expect(() => limitJsonValues(Buffer.from(JSON.stringify([text])))).not.toThrow()
  expect(() => limitJsonValues(Buffer.from(JSON.stringify([text, text.split('"')])))).toThrow()
})

test('a large body without a valid token is rejected before it is parsed', async () => {
  const malformed = 'z'.repeat(200_000)
  for (const body of [malformed, `ringpost_${'a'.repeat(43)} ${malformed}`]) {
    expect((await post('/micropub', multipart, body)).status).toBe(401)
    expect(await sendXml(server, body)).toMatchObject({ faultCode: 403 })
  }
})

test('a long post that quotes a token is authenticated by the percent-encoded token after it', async () => {
  const body = `content=ringpost_${'a'.repeat(43)}${'+word'.repeat(30_000)}&access_token=${token.replaceAll('_', '%5F')}`
  expect((await post('/micropub', form, body)).status).toBe(201)
})

test.each([
  ['/micropub', 'fields', form, 'a&'.repeat(10_001)],
  ['/admin/pasted', 'fields', form, 'a&'.repeat(10_001)],
  ['/admin/pasted', 'characters to escape', form, `a=${'<'.repeat(500_000)}`],
  ['/micropub', 'values', json, `[${'0,'.repeat(50_001)}0]`],
  ['/api/posts', 'nested arrays', json, '['.repeat(50_001)],
])('%s responds with 413 to too many %s', async (path, _, type, body) => {
  expect((await post(path, type, body, { authorization: `Bearer ${token}` })).status).toBe(413)
})

test('a multipart body that is full of its own boundary is rejected', async () => {
  expect(await (await post('/micropub', multipart, '\r\n--xy'.repeat(2_000))).text()).toContain(
    'too many parts',
  )
})

test.each(['<!---->', '<?a?>', '<a b="" c="" d="" e=""/>'])(
  'XML-RPC counts %s towards its node limit',
  async (node) => {
    expect(
      await sendXml(server, xmlCall('any', node.repeat(Math.floor(100_000 / node.length)))),
    ).toMatchObject({ faultCode: 400 })
  },
)

test.each([
  ['content is too long', { content: [{ html: '<i></i>'.repeat(300_000) }] }],
  ['nested too deeply', { content: [{ html: '<div>'.repeat(300) }] }],
  ['links and media', { photo: [{ value: '/a.png', alt: '*'.repeat(140_000) }] }],
])('Micropub rejects oversized input with "%s"', async (message, properties) => {
  const response = await micropubClient(server, token).send({ properties })
  expect([response.status, await response.text()]).toEqual([400, expect.stringContaining(message)])
})

test('long HTML in an update is converted to Markdown', async () => {
  const app = micropubClient(server, token)
  const url = await app.create('name=Long&content=Short&post-status=draft')
  await app.send({
    action: 'update',
    url,
    replace: { content: [{ html: '<p><b>Bold</b></p>'.repeat(1_000) }] },
  })
  expect((await app.source(url))['content']).toEqual(['**Bold**\n\n'.repeat(1_000).trim()])
})

test('a webmention link is found behind deep nesting and many other links', () => {
  const target = 'https://blog.example/posts/tides'
  const html = `<title>Deep</title>${'<b><a href="/other">'.repeat(20_000)}<a href="${target}">`
  expect(
    readMentionTitle(
      { bytes: Buffer.from(html), address: 'https://other.example/', type: '' },
      target,
    ),
  ).toBe('Deep')
})
