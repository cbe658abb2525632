/** Imports a Tumblr export from a zip, a nested zip, a folder or `posts.xml`. */

import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { craftedZip, type CraftedFile } from '../../../../support/crafted-zip.ts'
import { png } from '../../../../support/files.ts'
import {
  anyPostAt,
  emptyForEach,
  importInto,
  postAt,
  writeInto,
} from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const post = (id: number, slug: string, type: string, inner: string, state = 'published'): string =>
  `<post id="${id}" url="http://ann.tumblr.com/post/${id}" url-with-slug="http://ann.tumblr.com/post/${id}/${slug}"
    type="${type}" date-gmt="2015-01-03 23:00:00 GMT" date="Sun, 04 Jan 2015 05:00:00" format="html" slug="${slug}"
    state="${state}">${inner}<tag>Slow Trains</tag></post>`
const photo = (name: string): string =>
  `<photo caption="The ${name}"><photo-url max-width="1280">https://78.media.tumblr.com/a/tumblr_${name}_1280.png</photo-url>
   <photo-url max-width="75">https://78.media.tumblr.com/a/tumblr_${name}_75sq.png</photo-url></photo>`
const postsXml = `<?xml version="1.0" encoding="UTF-8"?>
  <tumblr version="1.0"><posts>${[
    post(
      1,
      'porto',
      'regular',
      '<regular-title>Porto</regular-title><regular-body>&lt;p&gt;By &lt;b&gt;train&lt;/b&gt; [sic]&lt;/p&gt;</regular-body>',
    ),
    post(
      2,
      'sea',
      'photo',
      `<photo-caption>Blue</photo-caption><photoset>${photo('sea')}${photo('pier')}</photoset>`,
    ),
    post(3, 'said', 'quote', '<quote-text>Slowly.</quote-text><quote-source>Bob</quote-source>'),
    post(
      4,
      'asked',
      'answer',
      '<question>Why?</question><answer>&lt;p&gt;Why not.&lt;/p&gt;</answer>',
    ),
    post(
      5,
      'chat',
      'conversation',
      '<conversation><line name="A" label="A:">Tea?</line><line name="B" label="B:">Yes.</line></conversation>',
    ),
    post(
      6,
      'film',
      'video',
      '<video-source>https://youtu.be/abc</video-source><video-caption>Waves</video-caption>',
    ),
    post(
      7,
      'page',
      'link',
      '<link-text>Trains</link-text><link-url>https://trains.example/</link-url>',
    ),
    post(8, 'later', 'regular', '<regular-body>Later</regular-body>', 'queued'),
    post(9, 'secret', 'regular', '<regular-body>Secret</regular-body>', 'private'),
  ].join('')}</posts></tumblr>`
const images = { 'media/2_0.png': png, 'media/2_1.png': png }
const pages = { 'posts/html/1.html': '<!DOCTYPE HTML><html><body><h1>One</h1></body></html>' }

const createZip = (files: Readonly<Record<string, CraftedFile['bytes']>>): Buffer =>
  craftedZip(Object.entries(files).map(([name, bytes]) => ({ name, bytes })))

test.each<[string, Readonly<Record<string, CraftedFile['bytes']>>]>([
  ['ann.zip', { 'ann.zip': createZip({ ...images, ...pages, 'posts/posts.xml': postsXml }) }],
  [
    'new.zip',
    {
      'new.zip': createZip({
        'ann/media/2_0.png': png,
        'ann/media/2_1.png': png,
        'ann/posts.zip': createZip({ 'posts.xml': postsXml }),
      }),
    },
  ],
  [
    'unpacked',
    {
      'unpacked/posts.zip': createZip({ 'posts.xml': postsXml }),
      'unpacked/media/2_0.png': png,
      'unpacked/media/2_1.png': png,
    },
  ],
  ['posts/posts.xml', { ...images, 'posts/posts.xml': postsXml }],
])('imports every Tumblr post type with images, tags and old URLs (%s)', async (path, files) => {
  writeInto(root, files)
  expect(await importInto(blog, join(root, path))).toBe(
    'created 9, updated 0, unchanged 0, failed 0',
  )
  expect(await postAt(blog, 'porto')).toMatchObject({
    title: 'Porto',
    tagNames: ['Slow Trains'],
    publishedAt: '2015-01-03T23:00:00.000Z',
    aliases: ['post/1', 'post/1/porto'],
  })
  const readBody = async (slug: string): Promise<string> =>
    (await postAt(blog, slug)).body.replaceAll('\\', '').trim()
  expect(await readBody('porto')).toBe('By **train** [sic]')
  expect(await readBody('sea')).toMatch(
    /^!\[\]\(\/media\/2-0-\w+\.png "The sea"\)\n\n!\[\]\(\/media\/2-\w+-\w+\.png "The pier"\)\n\nBlue$/,
  )
  expect(await readBody('said')).toBe('> Slowly.\n\nBob')
  expect(await readBody('asked')).toBe('> Why?\n\nWhy not.')
  expect(await readBody('chat')).toBe('**A:** Tea?\n\n**B:** Yes.')
  expect(await readBody('film')).toContain('https://youtu.be/abc')
  expect(await readBody('page')).toBe('[Trains](https://trains.example/)')
  for (const slug of ['later', 'secret']) expect((await anyPostAt(blog, slug)).status).toBe('draft')
})

test('rejects a Tumblr export without posts.xml, which records what was public', async () => {
  writeInto(root, pages)
  await expect(importInto(blog, root)).rejects.toThrow('posts.xml is missing')
})
