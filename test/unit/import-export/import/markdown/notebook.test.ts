import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { notebookToMarkdown } from '../../../../../src/import-export/import/markdown/notebook.ts'
import { png } from '../../../../support/files.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const code = (source: string, ...outputs: readonly object[]): object => ({
  cell_type: 'code',
  source: source.split(/(?<=\n)/),
  outputs,
})
const convert = (...cells: readonly object[]): string | undefined =>
  notebookToMarkdown(JSON.stringify({ cells }))?.trim()

test("imports a notebook's text, code and output images", async () => {
  const image = {
    data: { 'image/png': Buffer.from(png).toString('base64'), 'text/plain': ['x'] },
  }
  const cells = [
    { cell_type: 'markdown', source: ['# My oven\n', '\n', 'It is *hot*.'] },
    code('draw(1)\ndraw(2)', { output_type: 'stream', text: ['done\n'] }, image),
  ]
  writeInto(root, { '2021-02-03-oven.ipynb': JSON.stringify({ cells }), 'odd.ipynb': '{}' })
  expect(await importInto(blog, root)).toMatch('created 1, updated 0, unchanged 0, failed 1')
  const post = await postAt(blog, 'oven')
  expect(post).toMatchObject({ title: 'My oven', publishedAt: '2021-02-03T00:00:00.000Z' })
  expect(post.body).toMatch(
    /^It is \*hot\*\.\n\n```python\ndraw\(1\)\ndraw\(2\)\n```\n\n```\ndone\n```\n\n!\[\]\(<?\/media\//,
  )
})

test('omits hidden notebook cells and converts HTML tables', () => {
  const table = '<table><tr><th>a</th></tr><tr><td>1</td></tr></table>'
  expect(convert(code('#hide\nsecret()'), code('#| include: false\nsecret()'))).toBe('')
  expect(convert(code('#| echo: false\nshow()', { data: { 'text/html': [table] } }))).toBe(
    '| a |\n| --- |\n| 1 |',
  )
})

test('converts a version 3 notebook', () => {
  const cells = [
    { cell_type: 'heading', level: 2, source: 'One' },
    { cell_type: 'code', input: '1', outputs: [{ text: ['1'] }] },
  ]
  expect(notebookToMarkdown(JSON.stringify({ worksheets: [{ cells }] }))).toBe(
    '## One\n\n```python\n1\n```\n\n```\n1\n```\n',
  )
})

test('inlines a range of notebook cells in a Pelican post', async () => {
  const cells = ['One', 'Two', 'Three'].map((source) => ({ cell_type: 'markdown', source }))
  writeInto(root, {
    'pelicanconf.py': "SITENAME = 'Trips'\nPATH = 'content'\n",
    'content/a.md':
      'Title: A\nDate: 2020-02-03\n\nSo:\n\n{% notebook nb/x.ipynb cells[1:2] %}\n\nEnd\n',
    'content/nb/x.ipynb': JSON.stringify({ cells }),
  })
  await importInto(blog, root)
  expect((await postAt(blog, 'a')).body.replace(/\n{2,}/g, ' ').trim()).toBe('So: Two End')
})
