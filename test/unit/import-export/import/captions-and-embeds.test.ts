import { join } from 'node:path'
import { expect, test } from 'vitest'

import { leadText } from '../../../../src/content/markdown/html-fragments.ts'
import { renderPostMarkdown } from '../../../../src/content/markdown/markdown.ts'
import { htmlToMarkdown } from '../../../../src/import-export/import/html/html-to-markdown.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...empty) => ([root, blog] = empty))

type File = readonly [name: string, content: string]

const src = 'https://img.example/hive.jpg'
const image = `<img src="${src}">`
const credit = 'Taken by <a href="https://mo.example/">Mo</a>'
const markdownCredit = 'Taken by [Mo](https://mo.example/)'
const prose = '<p>Bees fly.</p>'

function ghost(fields: object, meta = {}): File {
  const posts = [
    { id: 'a', title: 'Bees', slug: 'bees', published_at: '2020-01-01', html: prose, ...fields },
  ]
  const data = { posts, posts_meta: [{ post_id: 'a', ...meta }] }
  return ['ghost.json', JSON.stringify({ db: [{ meta: { version: '5.0.0' }, data }] })]
}

function ghostCard(card: object): File {
  const children = [card, { type: 'html', html: prose }]
  return ghost({ lexical: JSON.stringify({ root: { type: 'root', children } }) })
}

const markdown = (body: string, fields = ''): File => [
  'bees.md',
  `---\ntitle: Bees\ndate: 2020-01-01\n${fields}\n---\n${body}\nBees *fly*.`,
]

const wordPress = (html: string): File => [
  'export.xml',
  `<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><wp:wxr_version>1.2</wp:wxr_version><item>
  <title>Bees</title><wp:post_id>1</wp:post_id><wp:post_type>post</wp:post_type><wp:status>publish</wp:status>
  <wp:post_date>2020-01-01 00:00:00</wp:post_date><content:encoded><![CDATA[${html}${prose}]]></content:encoded></item></channel></rss>`,
]

async function importPost([name, content]: File) {
  writeInto(root, { [name]: content })
  await importInto(blog, join(root, name))
  const { body, summary } = await postAt(blog, 'bees')
  return { html: renderPostMarkdown(body), summary }
}

test.each([
  ['a Ghost feature image', ghost({ feature_image: src }, { feature_image_caption: credit })],
  ['a Ghost image card', ghostCard({ type: 'image', src, caption: `<span>${credit}</span>` })],
  [
    'a wrapped image',
    wordPress(
      `<figure><div><picture><source>${image}</picture></div><figcaption>${credit}</figcaption></figure>`,
    ),
  ],
  [
    'a rendered WordPress caption',
    wordPress(`<div class="wp-caption">${image}<p class="wp-caption-text">${credit}</p></div>`),
  ],
  [
    'a cover in front matter',
    markdown('', `cover:\n  image: ${src}\n  caption: ${markdownCredit}`),
  ],
  ['a Hugo figure', markdown(`{{< figure src="${src}" caption="${markdownCredit}" >}}`)],
  ['a leftover shortcode', markdown(`[caption id="a"]![](${src}) ${markdownCredit}[/caption]`)],
])('the credit of %s is its caption, and is not in the excerpt', async (_name, file) => {
  const { html } = await importPost(file)
  expect(html).toContain(`<figcaption>${credit}</figcaption>`)
  expect(leadText(html)).toBe('Bees fly.')
})

test('the summary from a WordPress teaser omits captions and headings', async () => {
  const teaser = `[caption id="a"]${image} Mo[/caption]<h2>May</h2>Bring:<ul><li>veil<li>hat</ul>`
  const { summary } = await importPost(wordPress(`${teaser}<!--more-->`))
  expect(summary).toBe('Bring: veil · hat')
})

const frame = '<iframe src="https://radio.example/player/9">'
const url = 'https://radio.example/hum'
const player = `${frame}<a href="${url}">Hum &amp; buzz</a></iframe>`

test.each([
  ['Markdown', markdown(`${player}\n`)],
  ['WordPress', wordPress(player)],
  [
    'Ghost',
    ghostCard({ type: 'embed', url, html: `${frame}</iframe>`, metadata: { title: 'Hum & buzz' } }),
  ],
])('a player from %s links to its page by name', async (_name, file) => {
  const { html } = await importPost(file)
  expect(html).toContain(`href="${url}">Hum &amp; buzz</a>`)
  expect(leadText(html)).toBe('Bees fly.')
})

test.each([player, `<iframe src="${url}" title="Hum &amp; buzz"></iframe>`])(
  '%s becomes a link in a comment',
  (html) => {
    expect(htmlToMarkdown(html, 'comment')).toBe(`[Hum & buzz](${url})`)
  },
)
