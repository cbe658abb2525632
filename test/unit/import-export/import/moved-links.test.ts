/** Links keep their meaning when the old blog was under a path of a larger site. */

import { join } from 'node:path'
import { describe, expect, test } from 'vitest'

import { renderPost } from '../../../../src/content/markdown/markdown.ts'
import { openImport } from '../../../../src/import-export/import/open-import.ts'
import { findDestinations } from '../../../../src/import-export/import/text/links.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { isServed } from '../../../../src/web/http/urls/local-links.ts'
import { emptyForEach, postAt, recordingListener, writeInto } from '../../../support/import-into.ts'
import { realClock } from '../../../support/real-clock.ts'

let root: string
let blog: Blog
emptyForEach((folder, opened) => {
  root = folder
  blog = opened
})

const host = 'https://harbour.test'
type Files = Readonly<Record<string, string>>
type Links = readonly (readonly [old: string, moved: unknown])[]

/** @returns the targets of the links in the post `tea`, and the notes. */
async function move(files: Files, urls: { oldSite?: string; publicUrl?: string } = {}) {
  writeInto(root, files)
  const [only = '', other] = Object.keys(files)
  const options = { format: undefined, html: 'markdown', media: undefined, ...urls } as const
  const opened = await openImport(other === undefined ? join(root, only) : root, options)
  const notes: string[] = []
  await opened.run({
    ...urls,
    blog,
    clock: realClock(),
    listener: {
      ...recordingListener(),
      noted: (_origin, { kind, text }) => notes.push(`${kind}: ${text}`),
    },
    check: {
      render: async (body) => renderPost(body, { math: false, highlightsSyntax: false }),
      isServed: (path, isImported) => isServed(blog, path, isImported),
    },
  })
  await opened.close()
  await blog.settle()
  const { body } = await postAt(blog, 'tea')
  const broken = notes.filter((note) => /^(?:broken links|missing)/.test(note))
  return { targets: findDestinations(body).map(({ target }) => target), notes, broken }
}

const markdown = (links: Links): string => links.map(([url]) => `[a](${url})`).join('\n\n')
const html = (links: Links): string => links.map(([url]) => `<a href="${url}">a</a>`).join(' ')
const moved = (links: Links): readonly unknown[] => links.map(([, url]) => url)
const post = (body: string, more = ''): string =>
  `---\ntitle: A\ndate: 2020-01-03\ntags: [ferry]\n${more}---\n${body}\n`

const jekyll = (config: string, body: string): Files => ({
  '_config.yml': config,
  '_posts/2020-01-03-news.md': post('News'),
  '_posts/2020-01-03-tea.md': post(body),
  'team.md': post('Team', 'permalink: /team/\n'),
  'assets/map.svg': '<svg xmlns="http://www.w3.org/2000/svg"/>',
})
const map: unknown = expect.stringMatching(/^\/media\/map-/)

/** The same on every platform. */
const common: Links = [
  ['/blog', '/'],
  [`${host}/blog/#top`, '/#top'],
  ['/blog/page/2/', '/?page=2'],
  ['/blog/2020/01/', '/archive/2020/01'],
  [`${host}/blog/tag/ferry/`, '/tags/ferry'],
  ['/blog/rss/', '/feed.rss'],
  ['/', `${host}/`],
  ['/about/#us', `${host}/about/#us`],
  ['/?p=2', `${host}/?p=2`],
  ['/feed/', `${host}/feed/`],
  ['/assets/prices.pdf', `${host}/assets/prices.pdf`],
  ['/pricing/', '/pricing/'],
  ['/blogroll', '/blogroll'],
  [`${host}/about/`, `${host}/about/`],
  ['https://other.test/blog/', 'https://other.test/blog/'],
]

describe.each([{}, { publicUrl: `${host}/blog/` }])('under /blog/, with %o', (urls) => {
  test('Jekyll', async () => {
    const links: Links = [
      ...common,
      ['{{ site.baseurl }}/2020/01/03/news.html#a', '/posts/news#a'],
      ['{{ "team/" | relative_url }}', '/pages/team'],
      ['{{ site.url }}{{ site.baseurl }}/feed.xml', '/feed.atom'],
      ['{{ site.baseurl }}{% link team.md %}', '/pages/team'],
      ['{{ site.baseurl }}/assets/map.svg', map],
      ['{{ BASE_PATH }}/team/', '/pages/team'],
      ['{{ site.url }}', `${host}/`],
      ['/team/', `${host}/team/`],
      ['../../../', '/'],
      ['../../../../team/', `${host}/team/`],
      ['../../../../pricing', '/pricing'],
    ]
    const files = jekyll(`url: ${host}\nbaseurl: /blog`, markdown(links))
    expect(await move(files, urls)).toMatchObject({ targets: moved(links), broken: [] })
  })

  test('WordPress', async () => {
    const links: Links = [
      ...common,
      ['/blog/?p=2', '/posts/news'],
      ['../news/', '/posts/news'],
      ['/blog/category/boats/', '/tags/ferry'],
      ['/blog/?feed=rss2', '/?feed=rss2'],
    ]
    const item = (id: number, slug: string, body: string): string =>
      `<item><title>A</title><link>${host}/blog/${slug}/</link><wp:post_id>${id}</wp:post_id><wp:post_name>${slug}</wp:post_name>
      <category domain="category" nicename="boats">Ferry</category><content:encoded><![CDATA[${body}]]></content:encoded></item>`
    const text = `<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><wp:wxr_version>1.2</wp:wxr_version>
      <link>${host}/blog</link>${item(1, 'tea', html(links))}${item(2, 'news', 'News')}</channel></rss>`
    expect(await move({ 'a.xml': text }, urls)).toMatchObject({ targets: moved(links), broken: [] })
  })

  test('Ghost', async () => {
    const links: Links = [
      ...common,
      ['__GHOST_URL__/tea/', '/posts/tea'],
      [`${host}/blog/tea/`, '/posts/tea'],
      ['__GHOST_URL__/', '/'],
      ['/tea/', `${host}/tea/`],
    ]
    const data = {
      posts: [{ id: '1', slug: 'tea', title: 'A', html: html(links) }],
      tags: [{ id: '2', slug: 'ferry', name: 'Ferry' }],
      posts_tags: [{ post_id: '1', tag_id: '2' }],
    }
    const files = { 'a.json': JSON.stringify({ db: [{ meta: { version: '5.0' }, data }] }) }
    const result = await move(files, { ...urls, oldSite: 'harbour.test/blog' })
    expect(result).toMatchObject({ targets: moved(links), broken: [] })
  })

  test('broken links within the path are reported', async () => {
    const body = `[a]({{ site.baseurl }}/gone/)\n\n[b](${host}/blog/lost/)\n\n[c](/blog/category/none/)`
    expect((await move(jekyll(`url: ${host}\nbaseurl: /blog`, body), urls)).broken).toEqual([
      'broken links: /blog/gone/',
      'broken links: /tags/none lists no posts',
      `broken links: ${host}/blog/lost/`,
    ])
  })
})

test.each([
  [`url: ${host}/blog/`, '{{ site.url }}'],
  [`url: ${host}/blog\nbaseurl: /blog`, '{{ site.baseurl }}/'],
  [`url: ${host}\nbaseurl: /blog/`, '{{ site.baseurl }}'],
  [`url: ${host}\nbaseurl: /blog/`, '{{ site.baseurl }}/'],
  [`url: ${host}\nbaseurl: blog`, '{{ site.baseurl }}/'],
])('Jekyll with %j and %s', async (config, start) => {
  const body = `[a]: ${start}team/\n\n<img src="${start}assets/map.svg"> [a]`
  expect((await move(jekyll(config, body))).targets).toEqual(['/pages/team', map])
})

test.each<[Files, string, string]>([
  [{ 'hugo.toml': `baseURL = "${host}/blog/"` }, '/posts/tea/', `${host}/posts/tea/`],
  [{ 'hugo.toml': `baseURL = "${host}/blog/"` }, '/blog/posts/index.xml', '/feed.rss'],
  [{ 'hugo.toml': `baseURL = "${host}/blog/"\ncanonifyURLs = true` }, '/posts/tea/', '/posts/tea'],
  [{ 'pelicanconf.py': `SITEURL = '${host}/blog'` }, '{tag}ferry', '/tags/ferry'],
  [{ '.vitepress/config.js': "export default {\n  base: '/blog/',\n}" }, '/x', '/blog/x'],
])('with %j, %s becomes %s', async (config, old, url) => {
  const { targets } = await move({ ...config, 'content/posts/tea.md': post(`[a](${old})`) })
  expect(targets).toEqual([url])
})

test('a definition may continue on the next line, and a footnote is not one', async () => {
  const text = '[^1]: 2020\n\n[Note]: 2020 was wet.'
  await move(jekyll(`url: ${host}\npermalink: /:title.html`, `[a]:\n${host}/news.html\n\n${text}`))
  expect((await postAt(blog, 'tea')).body).toContain(`[a]:\n/posts/news\n\n${text}`)
})

test('an old URL that is a route under the same path is reported', async () => {
  const files = { ...jekyll('baseurl: /blog', 'Tea'), 'a.md': post('A', 'permalink: /search/\n') }
  expect((await move(files)).notes.join()).toContain('/search is a built-in page')
})

test('a feed’s site is its first link, and its entries may be outside that path', async () => {
  const links: Links = [
    ['/2020/tea/', '/posts/tea'],
    ['/blog/', '/'],
    ['/', `${host}/`],
  ]
  const text = `<rss xmlns:content="c"><channel><link>${host}/blog/index.html</link><link>https://feeds.test/a</link>
    <item><title>A</title><link>${host}/2020/tea/</link><content:encoded><![CDATA[${html(links)}]]></content:encoded></item></channel></rss>`
  expect((await move({ 'a.xml': text })).targets).toEqual(moved(links))
})

test('without a host, a link that would lead to this blog is reported', async () => {
  const files = jekyll('baseurl: /blog', '[a](/about/) [b](/pricing/)')
  const { targets, notes } = await move(files)
  expect(targets).toEqual(['/about/', '/pricing/'])
  expect(notes.filter((note) => /outside.*--old-site/.test(note))).toHaveLength(1)
  expect((await move(files, { oldSite: host })).targets).toEqual([`${host}/about/`, '/pricing/'])
})

test('an import with a host-only --old-site keeps a canonical URL outside the old blog’s path', async () => {
  const xml = `<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><link>${host}/blog</link>
    <wp:wxr_version>1.2</wp:wxr_version><item><title>Tea</title><wp:post_id>1</wp:post_id><wp:post_name>tea</wp:post_name>
    <wp:status>publish</wp:status><wp:post_type>post</wp:post_type><wp:postmeta><wp:meta_key>rank_math_canonical_url</wp:meta_key>
    <wp:meta_value>${host}/shop/tea</wp:meta_value></wp:postmeta></item></channel></rss>`
  const { notes } = await move({ 'a.xml': xml }, { oldSite: host })
  expect(notes.join()).toContain("/shop/tea is outside the blog's path")
  expect((await postAt(blog, 'tea')).canonicalUrl).toBe(`${host}/shop/tea`)
})

test('at the root, only links to listings, feeds and imported items change', async () => {
  const links: Links = [
    ['/2020/01/03/news.html', '/posts/news'],
    [`${host}/`, '/'],
    ['{{ site.baseurl }}', '/'],
    ['/category/ferry/', '/tags/ferry'],
    ['/feed.xml', '/feed.atom'],
    ['/about/', '/about/'],
    [`${host}/about/`, `${host}/about/`],
    ['/2019/tea/', '/2019/tea/'],
  ]
  const files = jekyll(`url: ${host}`, markdown(links))
  expect(await move(files, { publicUrl: `${host}/blog/` })).toMatchObject({
    targets: moved(links),
    broken: ['/2019/tea/', `${host}/about/`].map(
      (url) => `broken links: ${url} is outside this blog's path`,
    ),
  })
})

test.each(['https://example.com', 'http://localhost:4000'])(
  'links to the placeholder %s in a configuration stay, unless they name a post',
  async (url) => {
    const links: Links = [
      [url, url],
      [`${url}/tag/ferry/`, `${url}/tag/ferry/`],
      [`${url}/2020/01/03/news.html`, '/posts/news'],
      ['/tag/ferry/', '/tags/ferry'],
    ]
    const { targets } = await move(jekyll(`url: ${url}`, `${markdown(links)}\n\n<${url}/>`))
    expect(targets).toEqual(moved(links))
  },
)
