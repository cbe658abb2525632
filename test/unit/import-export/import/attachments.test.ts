/** Audio and links that a source stores outside the post's body. */

import { join } from 'node:path'
import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../../src/content/markdown/markdown.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((folder, empty) => ([root, blog] = [folder, empty]))

async function imported(name: string, text: string): Promise<string> {
  writeInto(root, { [name]: text, 'sounds/tides.mp3': 'ID3' })
  await importInto(blog, join(root, name))
  return renderPostMarkdown((await postAt(blog, 'tides')).body)
}

const url = 'https://cdn.example/tides.mp3'
const rss = (item: string): string =>
  `<rss><channel><item><title>Tides</title>${item}</item></channel></rss>`
const enclosure = `<enclosure url="${url}" length="900" type="audio/mpeg"/>`
const wxr = (key: string, value: string): string =>
  rss(
    `<wp:postmeta><wp:meta_key>${key}</wp:meta_key><wp:meta_value>${value}</wp:meta_value></wp:postmeta>`,
  ).replace('<rss', '<rss xmlns:wp="http://wordpress.org/export/1.2/"')
const markdown = (fields: string, body = ''): string => `---\ntitle: Tides\n${fields}\n---\n${body}`

test.each([
  ['RSS without show notes', 'a.xml', rss(enclosure)],
  ['RSS that links to the file', 'a.xml', rss(`<description>Get ${url}</description>${enclosure}`)],
  [
    'Atom',
    'a.xml',
    `<feed><entry><title>Tides</title><link rel="enclosure" href="${url}" length="900"/></entry></feed>`,
  ],
  [
    'JSON Feed with a cover image',
    'a.json',
    JSON.stringify({
      version: 'https://jsonfeed.org/version/1.1',
      items: [{ title: 'Tides', image: '/c.png', attachments: [{ url, size_in_bytes: 900 }] }],
    }),
  ],
  ['WordPress', 'a.xml', wxr('enclosure', `${url}\n900\naudio/mpeg\n`)],
  ['a PowerPress channel', 'a.xml', wxr('_talks:enclosure', `${url}\n900\naudio/mpeg\n`)],
])('an episode from %s has a player and its size', async (_format, name, text) => {
  expect(await imported(name, text)).toMatch(
    new RegExp(`<audio src="${url}"[^>]* data-bytes="900"`),
  )
})

test.each([
  ['a.xml', wxr('audio_file', url), url],
  [
    'a.xml',
    rss('<enclosure url="https://cdn.example/7" type="audio/aac"/>'),
    'https://cdn.example/7',
  ],
  ['tides.md', markdown(`podcast:\n  file: ${url}?from=feed`), url],
  ['tides.md', markdown('mp3: /sounds/tides.mp3'), '/media/tides-'],
  ['tides.md', markdown(`audio: ${url}`, `<audio src="${url}"></audio>`), url],
])('audio named in a field gets exactly one player (%#)', async (name, text, source) => {
  expect((await imported(name, text)).split(`<audio src="${source}`)).toHaveLength(2)
})

test.each(['external_url', 'link', 'redirect_to', 'bookmark-of', 'params:\n  externalUrl'])(
  'a link post keeps the URL in %j',
  async (field) => {
    const html = await imported(
      'tides.md',
      markdown(`${field}: https://news.example/moon`, 'Good.'),
    )
    expect(html).toContain('href="https://news.example/moon"')
  },
)

test('the former permalink of a converted WordPress post is not added as a link', async () => {
  const fields = 'link: https://old.example/tides/\nwordpress_id: 4'
  expect(await imported('tides.md', markdown(fields, 'Good.'))).toBe('<p>Good.</p>\n')
})

test.each(['cover-img', 'image:\n  path', 'header:\n  overlay_image'])(
  'the cover image in %j is shown',
  async (field) => {
    const html = await imported(
      'tides.md',
      markdown(`${field}: https://cdn.example/a.png`, 'Good.'),
    )
    expect(html).toContain('<img src="https://cdn.example/a.png"')
  },
)

test('a subtitle becomes the summary of a post that has none', async () => {
  await imported('tides.md', markdown('subtitle: Twice a day', 'Good.'))
  expect((await postAt(blog, 'tides')).summary).toBe('Twice a day')
})

test.each(['raw_interview', '_premium:enclosure'])(
  'audio in the field %s is not published',
  async (key) => {
    expect(await imported('a.xml', wxr(key, url))).not.toContain(url)
  },
)
