/** Finding the endpoint of a page, on a real socket. Numbers are those of the discovery tests of webmention.rocks. */

import { createServer, type OutgoingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'

import { afterAll, beforeAll, expect, test } from 'vitest'

import { limits } from '../../src/kernel/limits.ts'
import { sendWebmention } from '../../src/mail/mentions/send-webmention.ts'
import { publicDownloads } from '../../src/runtime/public-downloads.ts'

const source = 'https://blog.example/posts/boats'
/** Stands for the address of the server. */
const at = 'http://origin'
let origin = ''
let page: { readonly headers?: OutgoingHttpHeaders; readonly html?: string } = {}
let posted: string[] = []

const server = createServer((request, response) => {
  const { method, url } = request
  if (url === '/short') response.writeHead(302, { location: '/notes/page' }).end()
  else if (url === '/moved') response.writeHead(308, { location: '/right' }).end()
  else if (method === 'POST') {
    void text(request).then((body) => {
      posted.push(`${url} ${request.headers['content-type']} ${body}`)
      response.writeHead(url === '/busy' ? 503 : 202).end()
    })
  } else {
    const { headers = {}, html = '' } = JSON.parse(
      JSON.stringify(page).replaceAll(at, origin),
    ) as typeof page
    response.writeHead(200, { 'content-type': 'text/html', ...headers }).end(html)
  }
})
beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
})
afterAll(() => new Promise((resolve) => server.close(resolve)))

const loopback = publicDownloads({ isAllowed: (address) => address === '127.0.0.1' })

function tellOf(
  served: typeof page,
  path = '/notes/page',
  web = loopback,
): ReturnType<typeof sendWebmention> {
  page = served
  posted = []
  return sendWebmention(web, { source, target: origin + path }, new AbortController().signal)
}

const link = (href: string, rel = 'webmention'): string => `<link rel="${rel}" href="${href}">`
const anchor = (href: string): string => `<a href="${href}" rel="webmention">here</a>`

test.each<[string, typeof page, string?, string?]>([
  ['1 a path in the header', { headers: { link: '</right>; rel=webmention' } }],
  ['2 an address in the header', { headers: { link: `<${at}/right>; rel=webmention` } }],
  ['3 a path in <link>', { html: link('/right') }],
  ['4 an address in <link>', { html: link(`${at}/right`) }],
  ['5 a path in <a>', { html: anchor('/right') }],
  ['6 an address in <a>', { html: anchor(`${at}/right`) }],
  ['7 a header in odd capitals', { headers: { LinK: '</right>; rel=webmention' } }],
  ['8 a quoted relation', { headers: { link: '</right>; rel="webmention"' } }],
  ['9 two relations of <link>', { html: link('/right', 'other webmention') }],
  ['10 two relations in the header', { headers: { link: '</right>; rel="other webmention"' } }],
  [
    '11 the header first',
    { headers: { link: '</right>; rel=webmention' }, html: link('/wrong') + anchor('/wrong') },
  ],
  [
    '12 no relation that only ends so',
    { html: link('/wrong', 'not-webmention') + anchor('/right') },
  ],
  ['13 nothing in a comment', { html: `<!-- ${anchor('/wrong')} -->${anchor('/right')}` }],
  [
    '14 nothing that is escaped',
    { html: anchor('/wrong').replaceAll('<', '&lt;') + anchor('/right') },
  ],
  ['15 the page itself', { html: link('') }, '/notes/page'],
  ['16 <a> before <link>', { html: anchor('/right') + link('/wrong') }],
  ['17 <link> before <a>', { html: link('/right') + anchor('/wrong') }],
  [
    '18 the second header',
    { headers: { link: ['</wrong>; rel="other"', '</right>; rel="webmention"'] } },
  ],
  [
    '19 the second of one header',
    { headers: { link: '</wrong>; rel="other", </right>; rel="webmention"' } },
  ],
  ['20 no <link> without href', { html: `<link rel="webmention">${anchor('/right')}` }],
  ['21 with its query', { html: link('/right?a=1&amp;b=2') }, '/right?a=1&b=2'],
  ['22 beside the page', { html: link('right') }, '/notes/right'],
  ['23 beside the page to which a redirect led', { html: link('right') }, '/notes/right', '/short'],
  ['behind a broken header', { headers: { link: '<<;' }, html: link('/right') }],
  [
    'of a page too long to read',
    { headers: { link: '</right>; rel=webmention' }, html: 'a'.repeat(limits.mentionBytesMax + 1) },
  ],
  ['that has moved', { html: link('/moved') }],
])('the endpoint: %s', async (_, served, endpoint = '/right', path = '/notes/page') => {
  expect(await tellOf(served, path)).toBe('told')
  const form = new URLSearchParams({ source, target: origin + path }).toString()
  expect(posted).toEqual([`${endpoint} application/x-www-form-urlencoded ${form}`])
})

test('a page without an endpoint, and an endpoint that fails, are told apart', async () => {
  expect(await tellOf({ html: '<p>Nothing.</p>' })).toBe('none')
  expect(await tellOf({ html: link('/busy') })).toMatchObject({ status: 503 })
})

test('neither a page nor an endpoint at a private address is asked', async () => {
  const guarded = publicDownloads()
  const refusal = {
    reason: '127.0.0.1 is not a public IP address',
    isUnreachable: false,
  }
  expect(await tellOf({ html: link('/right') }, '/notes/page', guarded)).toEqual(refusal)
  expect(
    await tellOf({ html: link('/right') }, '/notes/page', { ...guarded, get: loopback.get }),
  ).toEqual(refusal)
  expect(posted).toEqual([])
})
