/** Imports complete WordPress sites in all three WXR versions, and checks their content and redirects. */

import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'

import { createApp } from '../../../../../src/web/http/app.tsx'
import type { ImportReport } from '../../../../../src/import-export/import/run/import-run.ts'
import type { Blog, PostView } from '../../../../../src/store/blog/blog.ts'
import { recordingLog } from '../../../../support/open-blog.ts'
import { realClock } from '../../../../support/real-clock.ts'
import {
  oldSite,
  wordpressSite,
  type WordpressItem,
  type WxrVersion,
} from '../../../../support/wordpress-site.ts'
import type { FormatOptions } from '../../../../../src/import-export/import/source/resolve-files.ts'
import { emptyForEach, importFrom, postAt } from '../../../../support/import-into.ts'
import { openWxr } from '../../../../../src/import-export/import/wordpress/wxr-source.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

async function runImport(
  version: WxrVersion,
  items: readonly WordpressItem[],
  options: Partial<FormatOptions> = {},
): Promise<ImportReport> {
  const path = join(root, 'export.xml')
  writeFileSync(path, wordpressSite(version, items))
  const source = await openWxr(path, { html: 'markdown', media: undefined, ...options })
  return importFrom(source, blog)
}

const countNotes = (report: ImportReport): Record<string, number> =>
  Object.fromEntries(report.noted.map(({ kind, count }) => [kind, count]))
const post = (slug: string): Promise<PostView> => postAt(blog, slug)

/** Returns a function that requests a public page. */
function pages(): (path: string) => Promise<{ status: string; text: string }> {
  const config = { publicUrl: 'https://new.example', trustProxy: 0, secret: 'a secret of tests' }
  const app = createApp({ blog, clock: realClock(), log: recordingLog(), config })
  return async (path) => {
    const response = await app.request(path)
    const status = `${response.status} ${response.headers.get('location') ?? ''}`.trim()
    return { status, text: await response.text() }
  }
}

const news = ['category', 'news', 'News'] as const
const riak = ['post_tag', 'riak', 'Riak'] as const
const site: readonly WordpressItem[] = [
  {
    id: 1,
    title: 'Hello & welcome',
    slug: 'hello',
    terms: [news, riak, ['post_format', 'post-format-aside', 'Aside']],
    content: 'First words.',
    comments: [
      { id: 1, text: 'One' },
      { id: 2, parent: 1, text: 'Two', author: 'Di' },
      { id: 3, parent: 2, text: 'Three' },
      { id: 4, text: 'Waits', approved: '0' },
      { id: 5, text: 'Buy', approved: 'spam' },
      { id: 6, text: 'Gone', approved: 'trash' },
      { id: 7, text: 'A site links here', type: 'pingback' },
      { id: 8, text: 'Order shipped', type: 'order_note' },
    ],
  },
  { id: 2, title: 'By Bob', slug: 'by-bob', author: 'bob', terms: [news], content: 'His.' },
  {
    id: 3,
    title: 'About',
    slug: 'about-us',
    type: 'page',
    link: '/team/about-us/',
    content: 'We.',
  },
  { id: 4, title: 'Secret', slug: 'secret', password: 'x', content: 'Not for all.' },
  { id: 5, title: 'Later', slug: 'later', status: 'future', date: '2040-01-01 09:00:00' },
  { id: 6, title: 'Mine', slug: 'mine', status: 'private' },
  { id: 7, title: 'Begun', slug: '', link: '/?p=7', status: 'draft', content: 'Half a' },
  { id: 8, title: 'Thrown away', slug: 'thrown__trashed', status: 'trash' },
  {
    id: 20,
    title: 'Pen',
    slug: 'pen',
    type: 'product',
    link: '/product/pen/',
    content: 'Blue.',
    terms: [['product_cat', 'blue', 'Blue']],
  },
  { id: 21, title: 'Pen, red', type: 'product_variation', parent: 20 },
  { id: 22, title: 'Order – February 3', type: 'shop_order', status: 'wc-completed' },
  { id: 23, title: 'Home', type: 'nav_menu_item', terms: [['nav_menu', 'top', 'Top']] },
  { id: 24, title: 'Custom Styles', type: 'wp_global_styles' },
]

describe.each(['1.0', '1.1', '1.2'] as const)('a site exported as WXR %s', (version) => {
  test('imports posts, authors, terms, threads and dates, and counts skipped items', async () => {
    const report = await runImport(version, site)
    expect(report).toMatchObject({ created: 8, failed: 0, commentsCreated: 5 })
    const hello = await post('hello')
    expect(hello).toMatchObject({
      title: 'Hello & welcome',
      author: version === '1.0' ? 'ann' : 'Ann Author',
      tags: ['news', 'riak'],
      publishedAt: '2020-02-03T11:00:00.000Z',
    })
    expect((await post('by-bob')).author).toBe(version === '1.0' ? 'bob' : '"Bob & Sons"')
    expect((await post('about-us')).kind).toBe('page')
    const { comments } = await blog.comments.ofPost(hello.id, { limit: 10 })
    const ids = comments.map(({ id }) => id)
    expect(comments.map(({ body, author, parent }) => [body, author, parent])).toEqual([
      ['One', 'Cy', null],
      ['Two', 'Di', ids[0]],
      ['Three', 'Cy', ids[1]],
    ])
    expect((await blog.comments.queue({ status: 'pending', limit: 10 })).comments).toHaveLength(1)
    const listed = await blog.listings.page({ kind: 'all' }, { limit: 20 })
    expect(listed.entries.map(({ slug }) => slug).sort()).toEqual(['by-bob', 'hello', 'pen'])
    expect(countNotes(report)).toMatchObject({
      'password-protected posts, imported as drafts': 1,
      'scheduled posts (their date is kept), imported as drafts': 1,
      'private posts, imported as drafts': 1,
      'skipped: posts in the trash': 1,
      'skipped: comments in the trash': 1,
      'skipped: pingbacks and trackbacks': 1,
      'skipped: unsupported comment types: order_note': 1,
      'custom post types imported as posts: product': 1,
      'skipped: items that are not posts: shop_order': 1,
      'skipped: items that are not posts: nav_menu_item': 1,
    })
  })
})

test('every old WordPress URL redirects to its new equivalent', async () => {
  const image = `${oldSite}/wp-content/uploads/2020/02/map.png`
  await runImport('1.2', [
    ...site,
    { id: 9, title: 'Map', slug: 'map', type: 'attachment', parent: 1, file: image },
  ])
  const page = pages()
  const getStatus = async (path: string): Promise<string> => (await page(path)).status
  for (const [path, to] of [
    ['/?p=1', '/posts/hello'],
    ['/?page_id=3', '/pages/about-us'],
    ['/2020/02/03/hello/', '/posts/hello'],
    ['/2020/02/03/hello/feed/', '/posts/hello/comments.atom'],
    ['/team/about-us/', '/pages/about-us'],
    ['/product/pen/', '/posts/pen'],
    ['/2020/02/', '/archive/2020/02'],
    ['/2020/', '/archive/2020'],
    ['/category/news/', '/tags/news'],
    ['/category/news/feed/', '/tags/news/feed.rss'],
    ['/tag/riak/', '/tags/riak'],
    ['/feed/', '/feed.rss'],
    ['/feed/atom/', '/feed.atom'],
  ] as const) {
    expect(await getStatus(path), path).toBe(`301 ${to}`)
    expect(await getStatus(to), to).toBe('200')
  }
  expect(await getStatus('/2020/02/03/hello/map/')).toBe('302 /posts/hello')
  for (const path of ['/?p=4', '/2020/02/03/secret/', '/?p=8']) {
    expect(await getStatus(path), path).toBe('404')
  }
})

test('imports old URLs and lazy-loaded images from a Squarespace export', async () => {
  const path = join(root, 'squarespace.xml')
  const image = 'https://pictures.example/boat.jpg'
  writeFileSync(
    path,
    `<?xml version="1.0"?><rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><link>https://old.example</link>
<item><title>Boats</title><link>/blog/2023/4/5/boats.html</link><content:encoded><![CDATA[<p>One</p>
<div><noscript><img src="${image}" /></noscript><img class="thumb"
  data-src="${image}"
  alt="A boat" /></div>]]></content:encoded>
<wp:post_name>2023/4/5/boats.html</wp:post_name><wp:post_type>post</wp:post_type><wp:post_id>4</wp:post_id>
<wp:status>publish</wp:status><pubDate>Wed, 05 Apr 2023 14:42:38 +0000</pubDate>
<dc:creator>ann@example.com</dc:creator></item></channel></rss>`,
  )
  await importFrom(await openWxr(path, { html: 'markdown', media: undefined }), blog)
  expect(await post('boats')).toMatchObject({
    author: 'ann',
    aliases: ['?p=4', 'blog/2023/4/5/boats.html'],
    body: `One\n\n![A boat](${image})\n`,
  })
})

describe.each(['markdown', 'keep'] as const)('WXR import with --html %s', (html) => {
  const upload = (name: string): string => `${oldSite}/wp-content/uploads/2020/02/${name}`
  const files = ['a.png', 'b.png', 'talk.mp3']

  /** Imports a post and returns its rendered body. */
  async function importAndRender(
    content: string,
    more: readonly WordpressItem[] = [],
  ): Promise<string> {
    for (const name of files) {
      const path = join(root, 'wp-content/uploads/2020/02', name)
      mkdirSync(dirname(path), { recursive: true })
      writeFileSync(path, name)
    }
    const attached = files.map((name, at) => ({
      id: 50 + at,
      type: 'attachment',
      title: name,
      slug: name.replace('.', '-'),
      link: `/2020/02/03/text/${name.replace('.', '-')}/`,
      parent: 40,
      file: upload(name),
      excerpt: name === 'a.png' ? 'A & co' : '',
      meta: { _wp_attachment_image_alt: `Alt ${name}` },
    }))
    await runImport(
      '1.2',
      [{ id: 40, title: 'Text', slug: 'text', content }, ...attached, ...more],
      {
        html,
      },
    )
    const { text } = await pages()('/posts/text')
    return (
      /<div class="prose e-content" dir="auto">([\s\S]*?)<\/div>\s*<footer/
        .exec(text)?.[1]
        ?.trim() ?? text
    )
  }

  test('renders classic and block galleries with their captions', async () => {
    const block =
      '<!-- wp:gallery {"linkTo":"none"} --><figure class="wp-block-gallery has-nested-images columns-2">' +
      `<!-- wp:image --><figure class="wp-block-image"><img src="${upload('a.png')}" alt="Alt a.png"/><figcaption>A &amp; co</figcaption></figure><!-- /wp:image -->` +
      `<!-- wp:image --><figure class="wp-block-image"><img src="${upload('b.png')}" alt="Alt b.png"/></figure><!-- /wp:image -->` +
      '</figure><!-- /wp:gallery -->'
    const page = await importAndRender(`[gallery]\n\n[gallery ids="51,50"]\n\n${block}`)
    const galleries = [...page.matchAll(/class="gallery">([\s\S]*?)<\/(?:div|figure)>\s*(?=<|$)/g)]
    expect(galleries.length, page).toBeGreaterThanOrEqual(3)
    expect(page.match(/<img src="\/media\/a-[0-9a-v]{12}\.png"/g)).toHaveLength(3)
    expect(page.match(/<figcaption>A &amp; co<\/figcaption>/g)).toHaveLength(3)
    expect(page).not.toContain('old.example')
  })

  test('renders captions, embeds, players, page breaks and patterns without leftover markup', async () => {
    const page = await importAndRender(
      `[caption id="x" width="300"]<img src="${upload('a.png')}" alt="A" /> Under it[/caption]\n\n` +
        '[embed width="1"]https://films.example/1[/embed]\n\nBefore<!--more-->\n\nAfter\n\n<!--nextpage-->\n\n' +
        `[audio mp3="${upload('talk.mp3')}"][/audio]\n\n<!-- wp:block {"ref":70} /-->\n\n` +
        `<a href="${oldSite}/2020/02/03/text/b-png/">the other</a>\n\n[form id="7"]`,
      [
        {
          id: 70,
          type: 'wp_block',
          title: 'Sign',
          content: '<!-- wp:paragraph --><p>Shared words</p><!-- /wp:paragraph -->',
        },
      ],
    )
    expect(page).toMatch(/<figure><img[^>]*><figcaption>Under it<\/figcaption><\/figure>/)
    expect(page).toMatch(/<a href="https:\/\/films\.example\/1"/)
    expect(page).toMatch(/<audio src="\/media\/talk-[0-9a-v]{12}\.mp3" controls/)
    expect(page).toMatch(/<a href="\/media\/b-[0-9a-v]{12}\.png"[^>]*>the other<\/a>/)
    expect(page).toMatch(/<hr ?>/)
    expect(page).toContain('<p>Shared words</p>')
    expect(page).not.toContain('[form')
    expect(page).not.toMatch(/<!--|wp:|\[\/?(?:caption|embed|audio)/)
    expect((await post('text')).summary).toContain('Before')
  })
})
