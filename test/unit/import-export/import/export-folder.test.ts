/** A folder or zip that has one export beside its media. */

import { join } from 'node:path'
import { expect, test } from 'vitest'

import type { Blog } from '../../../../src/store/blog/blog.ts'
import { craftedZip } from '../../../support/crafted-zip.ts'
import { png } from '../../../support/files.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...empty) => ([root, blog] = empty))

const image = '<img src="https://old.test/wp-content/uploads/cup.png">'
const wxr = `<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><link>https://old.test</link><item><title>Tea</title>
<content:encoded><![CDATA[${image}]]></content:encoded><wp:status>publish</wp:status><wp:post_type>post</wp:post_type></item></channel></rss>`
const movableType = `TITLE: Tea\nSTATUS: Publish\nDATE: 01/31/2020 03:31:05 PM\n-----\nBODY:\n${image}\n-----\n--------\n`
const media = {
  'README.md': 'A backup.',
  'wp-content/uploads/cup.png': png,
  'wp-content/uploads/sitemap.xml': '<urlset/>',
  'wp-content/plugins/a/help.md': '# A plugin',
}

test.each([
  ['blog.xml', wxr],
  ['blog.txt', movableType],
])('a folder with %s and its uploads is imported with its images', async (name, text) => {
  writeInto(root, { [name]: text, ...media })
  expect(await importInto(blog, root)).toContain('created 1,')
  expect((await postAt(blog, 'tea')).body).toContain('/media/')
  expect(await importInto(blog, join(root, name))).toContain('unchanged 1,')
})

test('a zip with an export and its uploads is imported with its images', async () => {
  const files = Object.entries({ 'blog.xml': wxr, ...media })
  writeInto(root, {
    'a.zip': craftedZip(files.map(([name, bytes]) => ({ name: `a/${name}`, bytes }))),
  })
  expect(await importInto(blog, join(root, 'a.zip'))).toContain('created 1,')
  expect((await postAt(blog, 'tea')).body).toContain('/media/')
})

test('a zip of a site with HTML posts, a feed and uploads is not an export', async () => {
  const site = { '_posts/2020-01-31-tea.html': '---\n---\nHot.', 'atom.xml': '<feed/>' }
  const files = Object.entries({ ...site, 'README.md': 'A blog.', 'uploads/cup.png': png })
  writeInto(root, { 'a.zip': craftedZip(files.map(([name, bytes]) => ({ name, bytes }))) })
  await importInto(blog, join(root, 'a.zip'))
  expect((await postAt(blog, 'tea')).body).toContain('Hot.')
})

test('the error for a folder with several exports names them', async () => {
  writeInto(root, { 'a.xml': wxr, 'b.txt': movableType, ...media })
  await expect(importInto(blog, root)).rejects.toThrow('several exports (a.xml, b.txt)')
})

test.each(['coffee.md', 'coffee/README.md'])(
  'a folder with %s is Markdown although an old export is in it',
  async (name) => {
    writeInto(root, { 'old.xml': wxr, [name]: 'Hot.' })
    await importInto(blog, root)
    expect((await postAt(blog, 'coffee')).body).toContain('Hot.')
  },
)
