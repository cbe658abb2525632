/** Markdown folders without a recognised site generator. */

import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { listNotes } from '../../../../../src/import-export/import/import-report.ts'
import { openImport } from '../../../../../src/import-export/import/open-import.ts'
import type { Note } from '../../../../../src/import-export/import/text/notes.ts'
import { realClock } from '../../../../support/real-clock.ts'
import {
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

const dated = (date: string): string => `---\ntitle: A day\ndate: ${date}\n---\nText\n`

test.each([
  ['27-11-2022', '2022-12-02T00:00:00.000Z'],
  ['11-27-2022', '2022-02-12T00:00:00.000Z'],
])('infers the day/month order from another date in the folder (%s)', async (clear, day) => {
  writeInto(root, { 'a.md': dated(clear), 'b.md': dated('02-12-2022') })
  await importInto(blog, root)
  expect((await postAt(blog, 'b')).publishedAt).toBe(day)
})

test('skips the navigation files of GitBook, mdBook, Docsify and wikis', async () => {
  writeInto(root, {
    'SUMMARY.md':
      '# Summary\n\n* [Porto](porto.md)\n  - [The sea](sea.md)\n\n---\n\n[Bread](bread.md)\n',
    '_sidebar.md': '- [Porto](porto.md)\n',
    '_navbar.md': '- [Home](/)\n',
    '_Footer.md': 'Written slowly\n',
    'porto.md': '# Porto\n\nBy train.\n',
    'year/SUMMARY.md': '# The year\n\nIt was long. See [Porto](../porto.md).\n',
  })
  expect(await importInto(blog, root)).toBe('created 2, updated 0, unchanged 0, failed 0')
})

test('still reads front matter when one file has a Notion-style name', async () => {
  writeInto(root, {
    'posts/Porto 0f1e2d3c4b5a69788796a5b4c3d2e1f0.md':
      '---\ntitle: To Porto\ntags: [trains]\n---\nSlow\n',
    'posts/bread.md': '---\ntitle: Rye bread\ndate: 2020-02-03\n---\nSlow\n',
  })
  await importInto(blog, root)
  expect(await postAt(blog, 'porto')).toMatchObject({ title: 'To Porto', tags: ['trains'] })
  expect((await postAt(blog, 'bread')).publishedAt).toBe('2020-02-03T00:00:00.000Z')
})

test('suggests importing the feed when a site stores its posts in SQLite', async () => {
  writeInto(root, { 'input/db.sqlite': 'SQLite format 3', 'input/media/posts/1/a.txt': 'a' })
  const notes: string[] = []
  const options = { format: undefined, html: 'markdown', media: undefined } as const
  const opened = await openImport(root, options)
  const noted = (_origin: string, note: Note): number => notes.push(note.text)
  await opened.run({ blog, clock: realClock(), listener: { ...recordingListener(), noted } })
  expect(notes.join()).toContain("import the site's feed")
})

test('counts the comment files of Staticman in one note', async () => {
  writeInto(root, {
    'a.md': dated('2020-01-01'),
    '_data/comments/a/1.yml': 'name: Ana',
    '_data/comments/b/2.json': '{}',
    '_data/comments.yml': 'enabled: true',
    'metadata/comments/3.yml': 'name: Ben',
  })
  const opened = await openImport(root, { format: undefined, html: 'markdown', media: undefined })
  const report = await opened.run({ blog, clock: realClock(), listener: recordingListener() })
  expect(listNotes(report)).toEqual([
    'skipped: comment folders: _data/comments: 2 files not imported',
  ])
})

test("skips a README in a site's source code", async () => {
  writeInto(root, {
    'package.json': '{}',
    'content/posts/porto.md': '---\ntitle: Porto\n---\nSlow\n',
    'src/components/README.md': 'Add components here.\n',
  })
  expect(await importInto(blog, root)).toBe('created 1, updated 0, unchanged 0, failed 0')
})

test('skips repository boilerplate unless it is imported on its own', async () => {
  writeInto(root, {
    ...{ 'LICENSE.md': 'All mine\n', 'TODO.md': 'Write more\n', 'HISTORY.rst': 'First\n=====\n' },
    'bread.md': 'Rye\n',
  })
  expect(await importInto(blog, root)).toBe('created 1, updated 0, unchanged 0, failed 0')
  expect(await importInto(blog, join(root, 'TODO.md'))).toBe(
    'created 1, updated 0, unchanged 0, failed 0',
  )
})

test('skips feed and stylesheet templates', async () => {
  writeInto(root, {
    'feed.xml.njk': '---\ntitle: All\n---\n<feed>{{ posts }}</feed>\n',
    'og/card.css.liquid': '---\ntitle: Card\n---\nmain { color: red }\n',
    'bread.md': '# Bread\n\nRye\n',
  })
  expect(await importInto(blog, root)).toMatch('created 1')
})
