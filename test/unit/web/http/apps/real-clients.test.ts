/** Requests in the shape that Quill, IndiePass and Open Live Writer send them. */

import { afterAll, beforeAll, expect, test } from 'vitest'

import { sniffContentType } from '../../../../../buckets/media/file-types.ts'
import { renderPostMarkdown } from '../../../../../src/content/markdown/markdown.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { apiToken, micropubClient } from '../../../../support/app-client.ts'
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

test('the same token is accepted in both the header and the body', async () => {
  const response = await micropubClient(server, token).send(
    `h=entry&access_token=${token}&content=Hello`,
  )
  expect(response.status).toBe(201)
})

test('the manifest asks Open Live Writer for plain-text titles', async () => {
  const xml = await (await server.request('/wlwmanifest.xml')).text()
  expect(xml).toContain('<manifest xmlns="http://schemas.microsoft.com/wlw/manifest/weblog">')
  expect(xml).toContain('<requiresHtmlTitles>No</requiresHtmlTitles>')
})

test.each([
  '<p>Code:</p> <pre>CODE</pre>',
  '<div>\n<PRE class="x">CODE</PRE></div>',
  '<pre>a</pre><p>b</p><pre>c\n\nd</pre>\n<pre>CODE</pre>',
  '<p>a</p><pre>b\n\nc</pre><pre><code>CODE</code></pre>',
])('a blank line does not end a pre element: %j', (source) => {
  const code = 'first\n\n# comment\n\n    *a* __b__'
  const html = renderPostMarkdown(`${source.replace('CODE', code)}\n\n*After*`)
  expect(html).toContain(code)
  expect(html).toContain('<em>After</em>')
})

test.each([
  [
    'geo:54.3,10.1,12.0;name=Fish; 100% fresh;url=https://fish.example/?a=b',
    'public',
    '[Fish; 100% fresh](<https://fish.example/?a=b>)',
  ],
  [
    'geo:-54.3,10.1;u=35',
    'public',
    '[-54.3, 10.1](<https://www.openstreetmap.org/?mlat=-54.3&mlon=10.1>)',
  ],
  ['geo:54.3,10.1;name=My%20home', 'private', 'My home'],
])('a check-in at %s with %s coordinates shows its venue', async (checkin, visibility, venue) => {
  const form = new URLSearchParams({
    checkin,
    'location-visibility': visibility,
    'post-status': 'draft',
  })
  const url = await micropubClient(server, token).create(form.toString())
  expect((await blog.posts.read(url.slice(-26)))?.body).toBe(`📍 ${venue}`)
})

test('q=source lists every post once, by cursor or by offset', async () => {
  const app = micropubClient(server, token)
  for (const more of [
    '',
    'post-status=draft',
    'published=2998-01-01',
    'published=2999-01-01',
    '',
    '',
  ]) {
    await app.create(`content=Paged&${more}`)
  }
  const list = async (query: string) =>
    (await (await app.query(`q=source&${query}`)).json()) as {
      items: unknown[]
      paging?: { after: string }
    }
  const { items } = await list('limit=100')
  const paged = []
  for (let after: string | undefined = ''; after !== undefined;) {
    const page = await list(`limit=2&after=${after}`)
    paged.push(...page.items)
    after = page.paging?.after
  }
  expect(paged).toEqual(items)
  expect((await list('limit=2&offset=3')).items).toEqual(items.slice(3, 5))
  expect((await list('offset=500')).items).toEqual([])
  for (const query of ['after=nonsense', 'offset=-1']) {
    expect((await app.query(`q=source&${query}`)).status).toBe(400)
  }
})

test.each([
  ['mp42', ['soun'], 'audio/mp4'],
  ['isom', ['text', 'soun'], 'audio/mp4'],
  ['mp42', ['soun', 'vide'], 'video/mp4'],
])('an MP4 file of brand %s with tracks %j is %s', (brand, tracks, type) => {
  const box = (name: string, content: string): string =>
    `\0\0\0${String.fromCharCode(8 + content.length)}${name}${content}`
  const movie = tracks.map((kind) => box('trak', box('mdia', box('hdlr', '\0'.repeat(8) + kind))))
  // Android writes the media data first, with a 64-bit size.
  const data = `\0\0\0\x01mdat${'\0'.repeat(7)}\x14vide`
  const file = Buffer.from(
    box('ftyp', `${brand}\0\0\0\0isom`) + data + box('moov', movie.join('')),
    'latin1',
  )
  expect(sniffContentType(file)).toBe(type)
  for (let at = 12; at < file.length; at++) {
    expect(sniffContentType(file.subarray(0, at))).toBe('video/mp4')
    for (const byte of [0, 1, 255]) expect(sniffContentType(file.with(at, byte))).toMatch(/\/mp4$/)
  }
})
