/** Webmention endpoint discovery over a real socket. Case numbers refer to the discovery tests on webmention.rocks. */

import { createServer, type OutgoingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'

import { afterAll, beforeAll, expect, test } from 'vitest'

import { limits } from '../../src/common/limits.ts'
import { sendWebmention } from '../../src/deliveries/mail/mentions/send-webmention.ts'
import { publicDownloads } from '../../src/common/adapters/public-downloads.ts'

const source = 'https://blog.example/posts/boats'
/** Replaced with the test server's origin in responses. */
const originPlaceholder = 'http://origin'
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
      JSON.stringify(page).replaceAll(originPlaceholder, origin),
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

function sendMentionTo(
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
  ['1 relative URL in the Link header', { headers: { link: '</right>; rel=webmention' } }],
  [
    '2 absolute URL in the Link header',
    { headers: { link: `<${originPlaceholder}/right>; rel=webmention` } },
  ],
  ['3 relative URL in <link>', { html: link('/right') }],
  ['4 absolute URL in <link>', { html: link(`${originPlaceholder}/right`) }],
  ['5 relative URL in <a>', { html: anchor('/right') }],
  ['6 absolute URL in <a>', { html: anchor(`${originPlaceholder}/right`) }],
  ['7 mixed-case header name', { headers: { LinK: '</right>; rel=webmention' } }],
  ['8 quoted rel value', { headers: { link: '</right>; rel="webmention"' } }],
  ['9 multiple rel values in <link>', { html: link('/right', 'other webmention') }],
  [
    '10 multiple rel values in the header',
    { headers: { link: '</right>; rel="other webmention"' } },
  ],
  [
    '11 header takes precedence',
    { headers: { link: '</right>; rel=webmention' }, html: link('/wrong') + anchor('/wrong') },
  ],
  ['12 rel must match exactly', { html: link('/wrong', 'not-webmention') + anchor('/right') }],
  ['13 HTML comments are ignored', { html: `<!-- ${anchor('/wrong')} -->${anchor('/right')}` }],
  [
    '14 escaped HTML is ignored',
    { html: anchor('/wrong').replaceAll('<', '&lt;') + anchor('/right') },
  ],
  ['15 empty href', { html: link('') }, '/notes/page'],
  ['16 <a> before <link>', { html: anchor('/right') + link('/wrong') }],
  ['17 <link> before <a>', { html: link('/right') + anchor('/wrong') }],
  [
    '18 multiple Link headers',
    { headers: { link: ['</wrong>; rel="other"', '</right>; rel="webmention"'] } },
  ],
  [
    '19 multiple values in one header',
    { headers: { link: '</wrong>; rel="other", </right>; rel="webmention"' } },
  ],
  ['20 <link> without href is ignored', { html: `<link rel="webmention">${anchor('/right')}` }],
  ['21 query string is preserved', { html: link('/right?a=1&amp;b=2') }, '/right?a=1&b=2'],
  ['22 relative to the page path', { html: link('right') }, '/notes/right'],
  ['23 relative to the redirect target', { html: link('right') }, '/notes/right', '/short'],
  ['malformed Link header', { headers: { link: '<<;' }, html: link('/right') }],
  [
    'page exceeds the size limit',
    { headers: { link: '</right>; rel=webmention' }, html: 'a'.repeat(limits.mentionBytesMax + 1) },
  ],
  ['endpoint redirects', { html: link('/moved') }],
])(
  'discovers the Webmention endpoint: %s',
  async (_, served, endpoint = '/right', path = '/notes/page') => {
    expect(await sendMentionTo(served, path)).toBe('told')
    const form = new URLSearchParams({ source, target: origin + path }).toString()
    expect(posted).toEqual([`${endpoint} application/x-www-form-urlencoded ${form}`])
  },
)

test('distinguishes a missing endpoint from a failing one', async () => {
  expect(await sendMentionTo({ html: '<p>Nothing.</p>' })).toBe('none')
  expect(await sendMentionTo({ html: link('/busy') })).toMatchObject({ status: 503 })
})

test('does not request a page or endpoint at a private IP address', async () => {
  const guarded = publicDownloads()
  const rejection = {
    reason: '127.0.0.1 is not a public IP address',
    isUnreachable: false,
  }
  expect(await sendMentionTo({ html: link('/right') }, '/notes/page', guarded)).toEqual(rejection)
  expect(
    await sendMentionTo({ html: link('/right') }, '/notes/page', { ...guarded, get: loopback.get }),
  ).toEqual(rejection)
  expect(posted).toEqual([])
})
