import { basename, join } from 'node:path'
import { expect, test } from 'vitest'

import { idFromPath } from '../../../../../src/import-export/import/source/path-id.ts'
import { openImport } from '../../../../../src/import-export/import/open-import.ts'
import {
  createLogEntry,
  undoImport,
  type ImportOptions,
} from '../../../../../src/import-export/import/run/import-run.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import {
  counts,
  emptyForEach,
  recordingListener,
  importInto,
  writeInto,
} from '../../../../support/import-into.ts'
import { realClock } from '../../../../support/real-clock.ts'

let root: string
let blog: Blog
emptyForEach((folder, empty) => ([root, blog] = [folder, empty]))

const created = 'created 1, updated 0, unchanged 0, failed 0'
const updated = 'created 0, updated 1, unchanged 0, failed 0'
const unchanged = 'created 0, updated 0, unchanged 1, failed 0'
const skipped = 'created 0, updated 0, unchanged 0, failed 1'

const post = (title: string, date: string, body: string): string =>
  `---\ntitle: ${title}\n${date && `date: ${date}\n`}---\n${body}\n`
const rye = post('Baking rye', '2020-02-03', 'Sour dough needs a warm night.')
const undatedRye = rye.replace(/date.*\n/, '')
const kites = post('Flying kites', '2021-07-08', 'Wind from the west is best.')

async function importFile(
  folder: string,
  name: string,
  text: string,
  more: Partial<ImportOptions> = {},
): Promise<string> {
  writeInto(join(root, folder), { [name]: text })
  const options = { format: undefined, html: 'markdown', media: undefined } as const
  const opened = await openImport(join(root, folder), options)
  const report = await opened.run({
    blog,
    clock: realClock(),
    listener: recordingListener(),
    name: basename(folder),
    ...more,
  })
  await blog.settle()
  return counts(report)
}

test.each([
  ['index.md', rye, kites],
  ['Untitled.md', 'Buy flour and salt.', 'Call the plumber.'],
  ['2024-05-06.md', 'Buy flour and salt.', 'Call the plumber.'],
  ['about.md', post('About', '', 'Ann bakes bread.'), post('About', '', 'Ben flies kites.')],
  ['note.md', rye, kites.replace('2021-07-08', '2020-02-03')],
  ['first.md', rye, kites.replace('Flying kites', 'Baking rye')],
])('an unrelated %s from another folder becomes a second post', async (name, first, second) => {
  await importFile('one', name, first)
  const before = await blog.posts.read(idFromPath(name))
  expect(await importFile('two', name, second, { isDryRun: true })).toBe(created)
  expect(await importFile('two', name, second)).toBe(created)
  expect(await importFile('two', name, second)).toBe(unchanged)
  expect(await importFile('two', name, `${second}\n\nPostscript.`)).toBe(updated)
  expect(await importFile('one', name, first)).toBe(unchanged)
  expect((await blog.posts.read(idFromPath(name)))?.revision).toBe(before?.revision)
})

test.each([
  ['title', rye.replace('Baking rye', 'Bread')],
  ['date', rye.replace('2020', '2022')],
  ['body', post('Baking rye', '2020-02-03', 'Rewritten entirely.')],
  ['title and date', rye.replace('Baking rye', 'Bread').replace('2020', '2022')],
])('a moved folder updates a post whose %s changed', async (_field, changed) => {
  await importFile('one', 'index.md', rye)
  expect(await importFile('moved', 'index.md', changed)).toBe(updated)
})

test('the same folder updates a post whose title and body were both rewritten', async () => {
  await importFile('one', 'now.md', post('Spring', '', 'Sowing beans.'))
  expect(await importFile('one', 'now.md', post('Autumn', '', 'Raking leaves.'))).toBe(updated)
})

test('a post that gains a title and a date and loses an HTML comment is updated', async () => {
  await importFile('one', 'issue.md', '<!-- editor: plain -->Sour dough needs a warm night.')
  expect(await importFile('moved', 'issue.md', rye)).toBe(updated)
})

test('the folder that all uploads share does not identify a source', async () => {
  await importFile('upload', 'Untitled.md', 'Buy flour.', { isUpload: true })
  expect(await importFile('upload', 'Untitled.md', 'Call Ben.', { isUpload: true })).toBe(skipped)
})

test('two feeds that both number their entries from 1 do not overwrite each other', async () => {
  const feed = (title: string, year: number): string =>
    `<rss><channel><item><guid>1</guid><title>${title}</title><pubDate>${year}-01-02</pubDate>` +
    `<description>${title} explained.</description></item></channel></rss>`
  writeInto(root, { 'a.xml': feed('Rye', 2020), 'b.xml': feed('Kites', 2021) })
  await importInto(blog, join(root, 'a.xml'))
  const notes: string[] = []
  expect(await importInto(blog, join(root, 'b.xml'), notes)).toBe(created)
  expect(notes.join()).toContain('imported as separate posts')
  expect(await importInto(blog, join(root, 'b.xml'))).toBe(unchanged)
})

test('the same folder updates a completely rewritten post after 25 other imports', async () => {
  await importFile('one', 'now.md', undatedRye)
  for (let run = 0; run < 25; run++) {
    const entry = createLogEntry(blog, realClock(), 'other')
    await entry.begin()
    await entry.end()
  }
  expect(await importFile('one', 'now.md', kites)).toBe(updated)
})

test('the same folder is recognised after its last import was undone', async () => {
  await importFile('one', 'now.md', undatedRye)
  await importFile('one', 'now.md', `${undatedRye}More.`)
  await undoImport((await blog.importLog.list())[0]!, {
    blog,
    clock: realClock(),
    isDryRun: false,
    onPost: () => undefined,
  })
  expect(await importFile('one', 'now.md', kites)).toBe(updated)
})

test.each([
  ['now.md', undatedRye, kites],
  [
    'posts.csv',
    'id,title,date,body\n1,Rye,2020-01-01,Bake it.',
    'id,title,date,body\n1,Kites,2021-01-01,Fly them.',
  ],
])('importing the single file %s again updates a rewritten post', async (name, first, second) => {
  writeInto(root, { [name]: first })
  await importInto(blog, join(root, name))
  writeInto(root, { [name]: second })
  expect(await importInto(blog, join(root, name))).toBe(updated)
})

test('a folder updates its own post, although that of another folder is more similar', async () => {
  await importFile('one', 'now.md', rye)
  await importFile('two', 'now.md', kites.replace(/date.*\n/, ''))
  expect(await importFile('two', 'now.md', `${rye}More.`)).toBe(updated)
  expect(await importFile('one', 'now.md', rye)).toBe(unchanged)
})

test.each([
  ['update', updated, 'Flying kites'],
  ['create', created, 'Baking rye'],
] as const)(
  'a file from another folder of the same name is skipped until --on-collision %s',
  async (onCollision, result, title) => {
    await importFile('one/posts', 'now.md', rye)
    const messages: string[] = []
    const listener = recordingListener(messages)
    expect(await importFile('two/posts', 'now.md', kites, { listener })).toBe(skipped)
    expect(messages.join()).toMatch(/now\.md: .*"Baking rye".*--on-collision/)
    expect(await importFile('two/posts', 'now.md', kites, { onCollision })).toBe(result)
    expect(await importFile('two/posts', 'now.md', kites, { onCollision })).toBe(unchanged)
    expect((await blog.posts.read(idFromPath('now.md')))?.title).toBe(title)
    expect(await importFile('two/posts', 'now.md', post('Beans', '2021-07-08', 'Sow them.'))).toBe(
      updated,
    )
  },
)

test('a rewritten file in a renamed folder is skipped if other files match', async () => {
  for (const folder of ['one', 'renamed'])
    writeInto(join(root, folder), { 'beans.md': 'Sow them.' })
  await importFile('one', 'now.md', rye)
  expect(await importFile('renamed', 'now.md', kites)).toBe(
    'created 0, updated 0, unchanged 1, failed 1',
  )
})

test.each(['two', 'two/content'])(
  'a file in %s that shares only its title does not overwrite a post',
  async (folder) => {
    await importFile('content', 'index.md', post('Welcome', '', 'Ann bakes bread.'))
    expect(await importFile(folder, 'index.md', post('Welcome', '', 'Ben flies kites.'))).toBe(
      skipped,
    )
  },
)

test('if the log has no path, the same folder name and title identify a post', async () => {
  await importFile('one', 'now.md', post('Spring', '', 'Sowing beans.'), { isUpload: true })
  expect(await importFile('one', 'now.md', post('Autumn', '', 'Raking leaves.'))).toBe(skipped)
  expect(await importFile('one', 'now.md', post('Spring', '', 'Raking leaves.'))).toBe(updated)
})
