/** Imports RSS, Atom and JSON feeds. */

import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openImport } from '../../../../../src/import-export/import/open-import.ts'
import type { ImportListener } from '../../../../../src/import-export/import/run/import-run.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { realClock } from '../../../../support/real-clock.ts'
import {
  anyPostAt,
  emptyForEach,
  recordingListener,
  importInto,
  postAt,
  writeInto,
} from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const runImport = async (name: string, feed: string): Promise<string> => {
  writeInto(root, { [name]: feed })
  return importInto(blog, join(root, name))
}
const rss = (items: string): string => `<?xml version="1.0"?>
<!-- made by a program --><rss version="2.0" xmlns:content="http://purl.org/rss/1.0/modules/content/">
<channel><title>Bread</title><link>https://bread.example/</link>${items}</channel></rss>`

const rssFeed =
  rss(`<item><title>To Porto &amp;amp; back</title><link>https://bread.example/2011/to-porto/</link>
  <guid>https://bread.example/?p=7</guid><pubDate>Thu, 12 May 2011 00:46:00 +0200</pubDate>
  <author>ann@bread.example (Ann)</author><category>Travel</category><description>Slowly</description>
  <content:encoded><![CDATA[<p>We went by <b>train</b> [sic].</p>]]></content:encoded></item>`)

const atomFeed = `<feed xmlns="http://www.w3.org/2005/Atom"><title>Bread</title><link href="https://bread.example/"/>
  <author><name>Ann</name></author><entry><id>tag:bread.example,2011:7</id><title>To Porto &amp; back</title>
  <link href="https://bread.example/2011/to-porto/"/><published>2011-05-12T00:46:00+02:00</published>
  <category term="Travel"/><summary>Slowly</summary><content type="xhtml"><div xmlns="http://www.w3.org/1999/xhtml">
  <p>We went by <b>train</b> [sic].<br/></p></div></content></entry></feed>`

const jsonFeed = JSON.stringify({
  version: 'https://jsonfeed.org/version/1.1',
  home_page_url: 'https://bread.example/',
  authors: [{ name: 'Ann' }],
  items: [
    {
      id: '7',
      url: 'https://bread.example/2011/to-porto/',
      title: 'To Porto & back',
      content_html: '<p>We went by <b>train</b> [sic].</p>',
      summary: 'Slowly',
      date_published: '2011-05-12T00:46:00+02:00',
      tags: ['Travel'],
    },
  ],
})

test.each([
  ['feed.xml', rssFeed],
  ['atom.xml', atomFeed],
  ['feed.json', jsonFeed],
])('imports bodies, dates, tags and old URLs from a feed (%s)', async (name, feed) => {
  expect(await runImport(name, feed)).toBe('created 1, updated 0, unchanged 0, failed 0')
  const post = await postAt(blog, 'to-porto')
  expect(post).toMatchObject({
    title: 'To Porto & back',
    author: 'Ann',
    summary: 'Slowly',
    tags: ['travel'],
    publishedAt: '2011-05-11T22:46:00.000Z',
    aliases: expect.arrayContaining(['2011/to-porto']) as string[],
  })
  expect(post.body.replaceAll('\\', '').trim()).toBe('We went by **train** [sic].')
  expect(await runImport(name, feed)).toBe('created 0, updated 0, unchanged 1, failed 0')
})

test('imports a truncated feed entry as a draft that links to the full post', async () => {
  const item = (name: string, description: string): string =>
    `<item><title>${name}</title><link>https://bread.example/post/${name}</link>
     <pubDate>Thu, 12 May 2011 00:46:00 GMT</pubDate><description><![CDATA[${description}]]></description>
     <enclosure url="https://static.example/${name}.jpg" type="image/jpeg"/></item>`
  const full = '<p>All of it, and so on...</p>'
  await runImport('feed.xml', rss(item('cut', 'We went by ...') + item('whole', full)))
  expect((await postAt(blog, 'whole')).body).toBe(
    '![](https://static.example/whole.jpg)\n\nAll of it, and so on...\n',
  )
  const { status, publishedAt, body } = await anyPostAt(blog, 'cut')
  expect({ status, publishedAt }).toEqual({
    status: 'draft',
    publishedAt: '2011-05-12T00:46:00.000Z',
  })
  expect(body).toContain('We went by ...\n\n<https://bread.example/post/cut>')
})

test('feed entries with fragment URLs get no alias, and a slug from their title', async () => {
  const item = (name: string): string => `<item><title>${name}</title>
    <guid>https://bread.example/index.html#${name}</guid><description>&lt;p&gt;Rye&lt;/p&gt;</description></item>`
  await runImport('rss.xml', rss(item('one') + item('two')))
  expect((await postAt(blog, 'two')).aliases).toEqual([])
})

test('selects images on the old site and its media host for download, but no others', async () => {
  const images = ['https://bread.example/oven.jpg', 'https://static.wixstatic.com/media/a~mv2.png']
  const other = 'https://elsewhere.example/b.png'
  const html = [...images, other].map((src) => `&lt;img src="${src}"&gt;`).join(' ')
  writeInto(root, {
    'feed.xml': rss(`<item><title>One</title><description>${html}</description></item>`),
  })
  const options = { format: undefined, html: 'markdown', media: undefined } as const
  const opened = await openImport(join(root, 'feed.xml'), { ...options, fetchMedia: 'list-only' })
  const fetched: string[] = []
  const listener: ImportListener = {
    ...recordingListener(),
    noted: (_origin, { kind, text }) => {
      if (kind.includes('would be downloaded')) fetched.push(text)
    },
  }
  await opened.run({ blog, clock: realClock(), listener })
  await opened.close()
  expect(fetched).toEqual(images)
})

test('removes feed footers and tracking pixels', async () => {
  const link = 'https://bread.example/2011/to-porto/'
  const trackingPixel =
    '<img src="https://medium.example/_/stat?event=seen" width="1" height="1" alt="">'
  const footer = `<p>The post <a rel="nofollow" href="${link}">To Porto</a> appeared first on <a href="https://bread.example">Bread</a>.</p>`
  const body = `<p>See <a href="${link}">above</a> and <a href="https://oven.example/">ovens</a>.</p>`
  await runImport(
    'feed.xml',
    rss(`<item><title>To Porto</title><link>${link}</link>
      <content:encoded><![CDATA[${body}${trackingPixel}\n${footer}]]></content:encoded></item>`),
  )
  expect((await postAt(blog, 'to-porto')).body).toBe(
    'See [above](/posts/to-porto) and [ovens](https://oven.example/).\n',
  )
})

test('removes footers and "read more" links from summaries', async () => {
  const url = 'https://bread.example/rye/'
  const added = `<p>The post <a href="${url}?utm_source=rss">Rye</a> first appeared on <a href="https://bread.example">Bread</a>.</p>`
  const item = (name: string, summary: string): string =>
    `<item><title>${name}</title><link>${url}</link><guid>${name}</guid><description><![CDATA[${summary}]]></description>
<content:encoded><![CDATA[<p>Rye and water.</p>]]></content:encoded></item>`
  const more = `<p>Rye and… <a href="${url}#more-4" class="more-link">Read on <span>Rye</span></a></p>`
  await runImport(
    'feed.xml',
    rss(item('One', `<p>Rye and [&#8230;]</p>${added}`) + item('Two', more)),
  )
  const { entries } = await blog.listings.page({ kind: 'all' }, { limit: 9 })
  expect(entries.map(({ summary }) => summary).sort()).toEqual(['Rye and …', 'Rye and…'])
})

test("resolves relative URLs against the entry's URL", async () => {
  const html = '<p><img src="crust.png"> <a href="../rye/">Rye</a> <a href="#top">Up</a></p>'
  const item = (name: string, text: string): string =>
    `<item><title>${name}</title><link>/baked/${name}/</link><description><![CDATA[${text}]]></description></item>`
  await runImport('index.xml', rss(item('spelt', html) + item('rye', '<p>Dark.</p>')))
  expect((await postAt(blog, 'spelt')).body).toBe(
    '![](https://bread.example/baked/spelt/crust.png) [Rye](/posts/rye) [Up](#top)\n',
  )
})

test('resolves relative URLs in Atom against xml:base', async () => {
  await runImport(
    'feed.xml',
    `<feed xmlns="http://www.w3.org/2005/Atom"><entry><title>Oats</title><link href="https://bread.example/oats"/>
    <content type="html" xml:base="https://files.example/7/">&lt;img src='a.png?w=1&amp;amp;h=2'></content></entry></feed>`,
  )
  expect((await postAt(blog, 'oats')).body).toBe('![](https://files.example/7/a.png?w=1&h=2)\n')
})
