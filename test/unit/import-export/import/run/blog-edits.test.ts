/** What a repeated import does with a post that was edited in the blog. */

import { join } from 'node:path'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { listNotes } from '../../../../../src/import-export/import/import-report.ts'
import { idFromPath } from '../../../../../src/import-export/import/source/path-id.ts'
import { openImport } from '../../../../../src/import-export/import/open-import.ts'
import type { ImportOptions } from '../../../../../src/import-export/import/run/import-run.ts'
import type { Blog, PostInput } from '../../../../../src/store/blog/blog.ts'
import {
  anyPostAt,
  emptyForEach,
  recordingListener,
  writeInto,
} from '../../../../support/import-into.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { realClock } from '../../../../support/real-clock.ts'
import { savePost, useHiddenVersions } from '../../../../support/save-post.ts'
import { createBlogServer, openEditorSession, writerAt } from '../../../../support/writers.ts'

let root: string
let blog: Blog
emptyForEach((...empty) => ([root, blog] = empty))

const id = idFromPath('swarms.md')
const body = 'They leave the old hive in May.\n\nScouts find a tree.\n\nThe queen follows.\n'
const read = async () => (await blog.posts.read(id))!
const edit = async (input: PostInput) => savePost(blog, await read(), input)

/** @returns the notes, one on each line. */
async function runImport(options: Partial<ImportOptions> = {}, path = root): Promise<string> {
  const opened = await openImport(path, { format: undefined, html: 'markdown', media: undefined })
  const listener = recordingListener()
  const report = await opened.run({ blog, clock: realClock(), listener, ...options })
  await opened.close()
  await blog.settle()
  expect(report.failed).toBe(0)
  return listNotes(report).join('\n')
}

function importFile(fields: object = {}, text = body, isDryRun = false): Promise<string> {
  const frontMatter = JSON.stringify({ title: 'Swarms', date: '2020-01-01', ...fields })
  writeInto(root, { 'swarms.md': `---\n${frontMatter}\n---\n${text}` })
  return runImport({ isDryRun, onCollision: 'update' })
}

/** Stores the post without a log entry of this release. */
async function importWithEarlierRelease(input: PostInput = {}): Promise<void> {
  const fields = { title: 'Swarms', body, author: '', publishedAt: '2020-01-01T00:00:00Z' }
  await blog.posts.create({ ...fields, status: 'published', ...input }, { id, by: 'import' })
}

describe('after an import by an earlier release', () => {
  const preview = { og_image: 'https://old.example/preview.png' }
  const image = '![](https://blog.example/mine.png)'

  test.each([
    ['above the text', `${image}\n\n${body}`],
    ['below the text', `${body}\n${image}\n`],
  ])('og_image does not displace an image that was added %s', async (_, edited) => {
    await importWithEarlierRelease()
    await edit({ body: edited })
    for (const tags of [[], ['bees'], ['bees']]) {
      expect(await importFile({ ...preview, tags })).toContain('posts that keep edits')
      expect(await read()).toMatchObject({ body: edited, tags, conflicts: [] })
    }
    await importFile(preview, body.replace('tree', 'chimney'))
    expect((await read()).body).toBe(edited.replace('tree', 'chimney'))
  })

  test('og_image is added to an edited post that has no image', async () => {
    await importWithEarlierRelease()
    await edit({ body: body.replace('tree', 'box') })
    await importFile(preview)
    expect((await read()).body).toMatch(/preview\.png.*box/s)
  })

  test('an image that starts the source text is merged with an added image', async () => {
    await importWithEarlierRelease()
    await edit({ body: `${body}\n${image}\n` })
    await importFile({}, `![](${preview.og_image})\n\n${body}`)
    expect((await read()).body).toMatch(/preview\.png.*mine\.png/s)
  })

  test.each([
    ['title', 'Mine', 'Theirs'],
    ['summary', 'Mine', 'Theirs'],
    ['author', 'Ana', 'Ben'],
    ['slug', 'mine', 'theirs'],
    ['language', 'de', 'fr'],
    ['body', body.replace('tree', 'box'), body.replace('tree', 'chimney')],
  ] as const)('a conflict in the %s shows the edit', async (name, edited, imported) => {
    await importWithEarlierRelease()
    await edit({ [name]: edited })
    const run = () =>
      name === 'body' ? importFile({}, imported) : importFile({ [name]: imported })
    expect(await run()).toContain('edit conflicts to review')
    const merged = await read()
    expect(merged[name]).toBe(edited)
    await run()
    expect((await read()).revision).toBe(merged.revision)
    expect((await useHiddenVersions(blog, merged))[name]).toBe(imported)
  })

  test('a moved and reworded paragraph is not replaced', async () => {
    await importWithEarlierRelease()
    const moved = 'Scouts find a tree.\n\nThe queen follows.\n\nThey leave the old hive in June.\n'
    await edit({ body: moved })
    await importFile({}, body.replace('May', '*May*'))
    expect((await read()).body).toBe(moved)
  })

  test('an edited paragraph that the source lacks stays, and other changes are applied', async () => {
    await importWithEarlierRelease()
    const edited = body.replace('May', 'June')
    await edit({ body: edited })
    await importFile({}, 'Scouts find a tree.\n\nThe old queen follows.\n')
    expect(await read()).toMatchObject({
      body: edited.replace('queen', 'old queen'),
      conflicts: [{ field: 'body' }],
    })
  })

  test('an edited date is replaced only by a date in the future', async () => {
    await importWithEarlierRelease()
    const { publishedAt } = await edit({ publishedAt: '2019-06-01T00:00:00Z' })
    await importFile({ date: '2020-01-01T05:00:00Z' })
    expect((await read()).publishedAt).toBe(publishedAt)
    await importFile({ date: '2999-01-01' })
    expect((await read()).publishedAt).toMatch(/^2999/)
  })

  test('a post that was published and listed again in the blog stays so', async () => {
    await importWithEarlierRelease()
    await edit({ status: 'draft', unlisted: true })
    const { revision } = await edit({ status: 'published', unlisted: false })
    expect(await importFile({ draft: true, unlisted: true })).toContain('posts that stay published')
    expect((await read()).revision).toBe(revision)
  })

  test('a page that is now read as hidden is unpublished and reported once', async () => {
    await importWithEarlierRelease()
    await edit({ summary: 'Mine' })
    for (const isDryRun of [true, false])
      expect(await importFile({ draft: true }, body, isDryRun)).toMatch(
        /^published posts that become drafts: .*\/posts\/swarms/,
      )
    expect(await read()).toMatchObject({ status: 'draft', summary: 'Mine' })
    await edit({ status: 'published' })
    expect(await importFile({ draft: true })).toContain('posts that stay published')
    expect(await read()).toMatchObject({ status: 'published', body })
    await importFile({ draft: true }, `${body}\nPrivate.\n`)
    expect((await read()).status).toBe('draft')
  })

  describe('and another by this release', () => {
    test('draft: true unpublishes a post that an author once republished', async () => {
      await importWithEarlierRelease()
      await edit({ status: 'draft' })
      await edit({ status: 'published' })
      await importFile({ tags: ['bees'] })
      await importFile({ tags: ['bees'], draft: true })
      expect((await read()).status).toBe('draft')
    })

    test('a conflict shows the correction in the source', async () => {
      await importWithEarlierRelease()
      await importFile({ tags: ['bees'] })
      await edit({ title: 'Mine' })
      await importFile({ title: 'Theirs' })
      expect(await read()).toMatchObject({ title: 'Theirs', conflicts: [{ field: 'title' }] })
    })
  })
})

describe('a source that may be hidden', () => {
  const stillPublic = /^posts that are still public and unchanged.*\/swarms is still public/m
  const configure = (code: string): void => {
    writeInto(root, { '.eleventy.js': `module.exports = (config) => { ${code} }` })
  }
  const addDoubt = (): void => {
    configure('config.ignores.add(require("unlisted-files").glob)')
  }
  const corrected = body.replace('tree', 'chimney')
  beforeEach(() => {
    configure('')
  })

  test('makes a new post a draft, and the report gives the remedy', async () => {
    addDoubt()
    const notes = await importFile()
    expect(notes).toMatch(/^posts that the old site may not have published.*literal value/m)
    expect(notes).not.toContain('not published on the old site')
    expect((await read()).status).toBe('draft')
    configure('')
    await importFile()
    expect((await read()).status).toBe('published')
  })

  test.each([{}, { date: undefined }])(
    'leaves a post with %j public, and withholds its new text until the doubt is removed',
    async (fields) => {
      await importFile(fields)
      const { revision, publishedAt } = await read()
      addDoubt()
      for (const isDryRun of [true, false]) {
        const notes = await importFile(fields, body, isDryRun)
        expect(notes).toMatch(stillPublic)
        expect(notes).not.toContain('drafts')
      }
      expect((await read()).revision).toBe(revision)
      for (const isDryRun of [true, false])
        expect(await importFile(fields, corrected, isDryRun)).toMatch(stillPublic)
      expect((await read()).revision).toBe(revision)
      configure('')
      await importFile(fields, corrected)
      expect(await read()).toMatchObject({ status: 'published', publishedAt, body: corrected })
    },
  )

  test.each([{}, { date: undefined }])(
    'keeps updating a draft with %j that an author has published',
    async (fields) => {
      addDoubt()
      await importFile(fields)
      await edit({ status: 'published' })
      const { publishedAt } = await read()
      for (const text of [corrected, body]) {
        expect(await importFile(fields, text)).toMatch(/still public, and show changes.*\/swarms/)
        const expected = { status: 'published', publishedAt, body: text, conflicts: [] }
        expect(await read()).toMatchObject(expected)
      }
    },
  )

  test.each([false, true])(
    'keeps the links between public posts (a read fails: %s)',
    async (fails) => {
      const files = {
        CNAME: 'bees.example',
        'hives.md': '---\ntitle: Hives\n---\nSee [swarms](https://bees.example/swarms/).',
      }
      writeInto(root, files)
      await importFile()
      const before = await blog.posts.read(idFromPath('hives.md'))
      expect(before?.body).toMatch(/\]\(\/\w+\/swarms\)/)
      addDoubt()
      if (fails) {
        const error = new OperationError('BLOG_NO_BUCKET_TYPE', 'the read failed')
        vi.spyOn(blog.postScan, 'readMany')
          .mockRejectedValueOnce(error)
          .mockRejectedValueOnce(error)
        await expect(importFile()).rejects.toThrow('the read failed')
      } else await importFile()
      expect(await blog.posts.read(idFromPath('hives.md'))).toEqual(before)
    },
  )

  test.each([
    ['published', {}, 'draft'],
    ['unpublished', { draft: true }, 'published'],
  ] as const)(
    'keeps the status that an author gave a post that an import %s',
    async (_, fields, status) => {
      await importFile()
      await importFile(fields)
      await edit({ status })
      addDoubt()
      for (const text of [body, corrected, corrected]) {
        expect(await importFile({}, text)).not.toContain('posts that stay')
        expect(await read()).toMatchObject({ status, body: text, conflicts: [] })
      }
    },
  )

  test.each([
    [{ draft: true }, ''],
    [{ private: true }, ''],
    [{ password: 'wax' }, ''],
    [{ visibility: 'members' }, ''],
    [{ expires: '2021-01-01' }, ''],
    [{}, 'module.exports = { eleventyComputed: { permalink: () => false } }'],
  ])('still unpublishes a post that is known to be hidden by %j %s', async (fields, data) => {
    await importFile()
    addDoubt()
    writeInto(root, { 'swarms.11tydata.js': data })
    expect(await importFile(fields)).toContain('published posts that become drafts')
    expect((await read()).status).toBe('draft')
  })

  describe.each([
    ['the same text', body],
    ['a private note', `${body}\nThe neighbour was stung.\n`],
  ])('and then is known to be hidden, with %s', (_, text) => {
    test.each([
      ['draft: true', { draft: true }, undefined],
      ['a password', { password: 'wax' }, ''],
      ['a literal setting', {}, 'config.ignores.add("swarms.md")'],
    ])('unpublishes by %s a draft that an author has published', async (_, fields, code) => {
      addDoubt()
      await importFile()
      await edit({ status: 'published' })
      if (code !== undefined) configure(code)
      for (const isDryRun of [true, false])
        expect(await importFile(fields, text, isDryRun)).toMatch(
          /^(?![^]*stay published)published posts that become drafts: .*\/swarms/,
        )
      expect(await read()).toMatchObject({ status: 'draft', body: text, conflicts: [] })
      await edit({ status: 'published' })
      expect(await importFile(fields, text)).toContain('posts that stay published')
      expect((await read()).status).toBe('published')
    })

    test.each(['an import', 'an author'])('postpones a post that %s published', async (who) => {
      if (who === 'an author') addDoubt()
      await importFile()
      if (who === 'an author') await edit({ status: 'published' })
      addDoubt()
      for (const isDryRun of [true, false, false])
        expect(await importFile({ date: '2999-01-01' }, text, isDryRun)).not.toContain('still')
      expect(await read()).toMatchObject({
        status: 'published',
        publishedAt: '2999-01-01T00:00:00.000Z',
        body: who === 'an author' ? text : body,
      })
    })
  })

  test('unpublishes an undated draft that an author has edited and published', async () => {
    addDoubt()
    await importFile({ date: undefined })
    await edit({ status: 'published', summary: 'Mine' })
    await importFile({ date: undefined, draft: true })
    expect(await read()).toMatchObject({ status: 'draft', summary: 'Mine', conflicts: [] })
    configure('')
    await edit({ status: 'published' })
    await importFile({ date: undefined }, corrected)
    expect(await read()).toMatchObject({ status: 'published', summary: 'Mine', body: corrected })
  })

  test('does not update an earlier release’s draft that an author has edited and published', async () => {
    await importWithEarlierRelease({ status: 'draft', aliases: ['swarms'] })
    const { revision } = await edit({ status: 'published', publishedAt: '2021-01-01T00:00:00Z' })
    addDoubt()
    const notes = await importFile()
    expect(await read()).toMatchObject({ revision, publishedAt: '2021-01-01T00:00:00.000Z' })
    expect(notes).toMatch(stillPublic)
  })

  test('leaves a post public that an author published after its source became hidden', async () => {
    addDoubt()
    await importFile()
    await importFile({ draft: true })
    await edit({ status: 'published' })
    expect(await importFile({ draft: true })).toContain('posts that stay published')
    expect((await read()).status).toBe('published')
  })

  test('leaves a public post unchanged if its front matter is unreadable', async () => {
    await importFile()
    const before = await read()
    writeInto(root, { 'swarms.md': `+++\ntitle = "Swarms\npassword = "wax"\n+++\n${body}` })
    expect(await runImport()).toMatch(stillPublic)
    expect(await read()).toEqual(before)
  })

  test('leaves a public post unchanged if its feed entry is truncated', async () => {
    const importFeed = (content: string) => {
      const item = `<title>Swarms</title><link>https://bees.example/swarms</link><guid>urn:bees:1</guid>${content}`
      writeInto(root, {
        'feed.xml': `<rss version="2.0"><channel><item>${item}</item></channel></rss>`,
      })
      return runImport({}, join(root, 'feed.xml'))
    }
    await importFeed('<description>They leave the old hive in May.</description>')
    expect(await importFeed('<description>They leave […]</description>')).toMatch(stillPublic)
    expect(await anyPostAt(blog, 'swarms')).toMatchObject({
      status: 'published',
      body: expect.stringContaining('hive in May') as string,
    })
  })
})

test('a conflict shows the changed source if this release imported the post', async () => {
  await importFile()
  await edit({ title: 'Mine' })
  await importFile({ title: 'Theirs' })
  expect(await read()).toMatchObject({ title: 'Theirs', conflicts: [{ field: 'title' }] })
})

test.each([
  ['this', () => importFile({ draft: true })],
  ['an earlier', () => importWithEarlierRelease({ status: 'draft' })],
])('a hidden source does not update a published draft from %s release', async (_, importDraft) => {
  await importDraft()
  const { revision } = await edit({ status: 'published' })
  for (const text of [body, `${body}\nThe neighbour was stung.\n`])
    expect(await importFile({ draft: true }, text)).toContain('posts that stay published')
  expect(await read()).toMatchObject({ revision, body })
})

test('a hidden source with a future date postpones a published draft, without its new text', async () => {
  await importFile({ draft: true })
  await edit({ status: 'published' })
  const fields = { draft: true, date: '2999-01-01' }
  for (const isDryRun of [true, false])
    expect(await importFile(fields, `${body}\nA note.\n`, isDryRun)).not.toContain('become drafts')
  expect(await read()).toMatchObject({
    body,
    publishedAt: '2999-01-01T00:00:00.000Z',
    conflicts: [],
  })
})

describe('a draft whose source is now published', () => {
  test.each<[string, PostInput]>([
    ['published', { pinned: true }],
    ['published', { commentsClosed: true, unlisted: true, math: true }],
    ['published', { slug: 'bees', aliases: ['old'], language: 'de', kind: 'page' }],
    ['published', { publishedAt: '2019-01-01T00:00:00.000Z' }],
    ['published', { tags: [], summary: '', body: 'The queen follows.\n' }],
    ['published', { author: 'Ben' }],
    ['draft', { author: 'A secret guest' }],
    ['draft', { title: 'Secret' }],
    ['draft', { summary: 'Secret' }],
    ['draft', { tags: ['secret'] }],
    ['draft', { pinned: true, body: `${body}\nSecret.\n` }],
  ])('has the status %s after the edit %j', async (status, input) => {
    const fields = { tags: ['bees'], summary: 'In May' }
    await importFile({ ...fields, draft: true })
    await edit(input)
    await importFile({ ...fields, draft: false, ...(input.author === 'Ben' && input) })
    expect(await read()).toMatchObject({ ...input, status, conflicts: [] })
  })

  test('is published after its settings were saved in the editor', async () => {
    await importFile({ draft: true })
    const editor = await openEditorSession(await writerAt(createBlogServer(blog), blog, 'ed'), id)
    editor.type('slug', () => 'bees')
    await editor.press('draft')
    for (const title of ['Swarms', 'Swarms in May']) {
      expect(await importFile({ title })).not.toContain('conflict')
      expect(await read()).toMatchObject({
        title,
        status: 'published',
        slug: 'bees',
        conflicts: [],
      })
    }
  })

  test('stays a draft if it is saved as a draft during the import', async () => {
    await importFile({ draft: true })
    await edit({ status: 'draft', pinned: true })
    vi.spyOn(blog.posts, 'save').mockImplementationOnce(async (...args) => {
      await edit({ status: 'draft', summary: 'Secret' })
      return blog.posts.save(...args)
    })
    await importFile()
    expect(await read()).toMatchObject({ status: 'draft', summary: 'Secret' })
  })

  test('stays a draft if it was unpublished in the blog', async () => {
    await importFile({ draft: true })
    await edit({ status: 'published' })
    await edit({ status: 'draft' })
    expect(await importFile()).toContain('posts that stay unpublished')
    expect(await read()).toMatchObject({ status: 'draft', conflicts: [] })
  })

  test('stays a draft if it was unpublished in the blog before its source was hidden', async () => {
    await importFile()
    await edit({ status: 'draft' })
    await importFile({ draft: true })
    expect(await importFile()).toContain('posts that stay unpublished')
    expect((await read()).status).toBe('draft')
  })

  test('stays a draft if an edit removed the markup that hides some text', async () => {
    const text = `${body}\n<!--\nSecret.\n-->\n`
    await importFile({ draft: true }, text)
    await edit({ body: `${body}\nSecret.\n` })
    await importFile({}, text)
    expect((await read()).status).toBe('draft')
  })
})

test.each([
  ['BLOG_UNAVAILABLE', '/pages/footer is still public'],
  ['BLOG_UNREADABLE_VALUE', 'may still be public'],
] as const)('%s drops no warning about a skipped file that is public', async (code, warning) => {
  const riak = memoryRiak()
  blog = await blogOn(riak)
  onTestFinished(() => blog.stop())
  const pages = { 'shell/footer.md': '# Footer\n\nText', 'shell/header.md': '# Header\n\nText' }
  writeInto(root, { ...pages, '.eleventy.js': 'module.exports = () => ({})' })
  await runImport()
  writeInto(root, { '.eleventy.js': 'module.exports = () => ({ dir: { layouts: "shell" } })' })
  const outageMs = code === 'BLOG_UNAVAILABLE' ? 200 : Infinity
  let sinceMs: number | undefined
  riak.hooks.beforeGet = ({ key }) => {
    if (key !== idFromPath('shell/footer.md')) return
    if (Date.now() - (sinceMs ??= Date.now()) < outageMs)
      throw new OperationError(code, 'the read failed')
  }
  const notes = await runImport()
  expect(notes).toMatch(new RegExp(`footer.md: .*${warning}`))
  expect(notes).toContain('/pages/header is still public')
})
