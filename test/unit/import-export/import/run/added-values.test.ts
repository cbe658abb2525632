/** A repeated import adds the values that an earlier one did not read, and publishes nothing that was removed. */

import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'

import { mediaPath, buildShortName } from '../../../../../buckets/media/urls.ts'
import { derivedId, sha256 } from '../../../../../src/common/encoding/ids.ts'
import { undoImport } from '../../../../../src/import-export/import/run/import-run.ts'
import type {
  ImportPlan,
  ImportSource,
  SourcePost,
  SourceProfile,
} from '../../../../../src/import-export/import/source/import-source.ts'
import type { Blog, PostInput } from '../../../../../src/store/blog/blog.ts'
import { emptyForEach, importFrom } from '../../../../support/import-into.ts'
import { partitionedBlogs } from '../../../../support/partitioned-blogs.ts'
import { realClock } from '../../../../support/real-clock.ts'
import { newBlog, runTestExport, runTestRestore } from '../../../../support/round-trip.ts'

let root: string
let blog: Blog
emptyForEach((...empty) => ([root, blog] = empty))

const id = derivedId('ferry')
const bytes = new TextEncoder().encode('a portrait')
const file = {
  hash: sha256(bytes),
  name: 'a.png',
  contentType: 'image/png',
  bytes: async () => bytes,
}
const url = mediaPath({ ...file, shortName: buildShortName(file) })
const old: SourcePost = {
  id,
  origin: 'ferry',
  title: 'Ferry',
  summary: '',
  body: 'It leaves at noon.\n\nCall 555-0100.',
  tags: ['sea'],
  slug: 'ferry',
  isSlugExplicit: true,
  status: 'published',
  kind: 'post',
  author: 'Ana, Mia Roy, MPH',
  publishedAt: '2020-02-03T00:00:00.000Z',
  dateSource: 'stated',
  aliases: [],
  notes: [],
}
const search = { metaTitle: 'Ferry times', metaDescription: 'Call 555-0100.', socialImage: url }
const added = { ...search, section: 'sea', author: 'Ana, Mia Roy,\\ MPH' }
const toProfile = (
  name: SourceProfile['name'],
  description: string,
  image = '',
): SourceProfile => ({
  name,
  fields: { description },
  resolveImage: async () => ({ url: image, files: image ? [file] : [], notes: [] }),
})
const ana = { ...toProfile('author/ana', 'Sails.', url), identities: ['Ana L', 'ana@old.test'] }
const rule = { from: '/shop', to: 'https://shop.test/', status: 302 } as const
const tables = { profiles: [ana, toProfile('tag/sea', 'Salt water.')], redirects: [rule] }

async function run(
  fields: Partial<SourcePost> = {},
  plan: Partial<ImportPlan> = {},
  isDryRun = false,
) {
  const post = { ...old, ...fields }
  const files = post.socialImage ? [file] : []
  const source: ImportSource = {
    progressUnit: 'files',
    plan: async () => ({
      total: 1,
      ...plan,
      async *posts() {
        const original = { text: post.body, syntax: 'markdown' } as const
        yield { post, original, resolveFiles: async () => ({ body: post.body, files, notes: [] }) }
      },
    }),
  }
  // Imports that share a millisecond are undone together.
  const before = Date.now()
  await vi.waitUntil(() => Date.now() > before, { interval: 1 })
  const { noted, ...counts } = await importFrom(source, blog, { isDryRun })
  const notes = noted.flatMap(({ kind, examples }) =>
    examples.map((it) => `${kind}: ${it.origin}: ${it.text}`),
  )
  return { ...counts, notes: notes.join('\n') }
}

const read = async () => (await blog.posts.read(id))!
const edit = (input: PostInput) =>
  blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'ed' })
const hasFile = async () => (await blog.media.open(file.hash)) !== undefined
const undo = async (isDryRun = false) =>
  undoImport((await blog.importLog.list())[0]!, { blog, clock: realClock(), isDryRun, onPost() {} })

describe.each(['this', 'another'])('after an import by %s release', (release) => {
  async function importOld(fields: Partial<SourcePost> = {}): Promise<void> {
    await run(fields)
    if (release === 'another') vi.spyOn(blog.importLog, 'history').mockResolvedValue([])
  }

  test.each([undefined, { pinned: true }, { tags: ['boats', 'sea'] }])(
    'a post with the edit %j gets the values and keeps its modification date',
    async (input) => {
      await importOld()
      if (input) await edit(input)
      const { updatedAt } = await read()
      expect(await run(added)).toMatchObject({ updated: 1, conflicts: 0 })
      expect(await read()).toMatchObject({ ...added, ...input, updatedAt })
      expect(await hasFile()).toBe(true)
      expect(await run(added)).toMatchObject({ unchanged: 1 })
      await undo()
      expect(await read()).toMatchObject({ author: old.author, ...input, updatedAt })
      expect((await read()).metaTitle).toBeUndefined()
    },
  )

  test('a new conversion of an unmodified source keeps the date of an edited post', async () => {
    const revisedAt = '2021-01-01T00:00:00.000Z'
    await importOld({ revisedAt })
    await edit({ title: 'Boat' })
    const { updatedAt } = await read()
    const body = `![](https://old.test/cover.png)\n\n${old.body}`
    await run({ revisedAt, body })
    expect(await read()).toMatchObject({ title: 'Boat', body, updatedAt })
    await run({ revisedAt: '2099-01-01T00:00:00.000Z', body: `${body}\n\nMore.` })
    expect((await read()).updatedAt).not.toBe(updatedAt)
  })

  test.each([{ body: 'It leaves at noon.' }, { title: 'Boat' }, { summary: 'Times.' }])(
    'after the edit %j, search fields are reported instead',
    async (input) => {
      await importOld()
      await edit(input)
      const { updatedAt } = await read()
      for (const isDryRun of [true, false, false]) {
        const { notes } = await run(added, {}, isDryRun)
        expect(notes).toContain('metaTitle, metaDescription, socialImage may')
        expect(notes).toContain(`" (${Object.keys(input).join()}): restore`)
      }
      const post = await read()
      expect(post).toMatchObject({ ...input, section: 'sea', author: added.author, updatedAt })
      expect(Object.keys(search).filter((name) => name in post)).toEqual([])
      expect(await hasFile()).toBe(false)
    },
  )

  test('a search field that somebody has set or cleared stays so', async () => {
    await importOld()
    await edit({ metaTitle: 'Mine', socialImage: '/mine.png' })
    await edit({ socialImage: '' })
    await run(added)
    expect(await read()).toMatchObject({
      metaTitle: 'Mine',
      metaDescription: search.metaDescription,
      conflicts: [],
    })
    expect((await read()).socialImage).toBeUndefined()
  })

  test('an author or tag that was renamed or removed gets no byline, section or profile', async () => {
    await importOld()
    await edit({ author: 'Anonymous', tags: ['ocean'] })
    for (const isDryRun of [true, false]) {
      const report = await run({ ...added, socialImage: '' }, tables, isDryRun)
      expect(report).toMatchObject({ profiles: 0, conflicts: 0 })
      expect(report.notes).toContain('"Ferry" (tags, author): restore')
      expect(report.notes).toMatch(/profiles: author\/ana: .*\n.*profiles: tag\/sea/)
    }
    expect(await read()).toMatchObject({ author: 'Anonymous', tags: ['ocean'], conflicts: [] })
    expect((await read()).section).toBeUndefined()
    expect(await hasFile()).toBe(false)
  })
})

test.each(['deleted', 'erased'])('a %s file becomes no social image or portrait', async (how) => {
  await run()
  await blog.media.put({ ...file, bytes, by: 'ed' })
  if (how === 'deleted') await blog.media.remove(file.hash, 'ed')
  else {
    const { post } = await blog.posts.create({ title: 'Mine', body: `![](${url})` }, { by: 'ed' })
    await blog.erasures.erase({ kind: 'post', id: post.id }, 'ed')
  }
  expect((await run(added, tables)).notes).toContain(`that stay ${how}`)
  expect((await read()).socialImage).toBeUndefined()
  expect(blog.profiles.get('author/ana')).toMatchObject({ description: 'Sails.', image: '' })
  expect(await hasFile()).toBe(false)
})

test('the files of an erased post do not return', async () => {
  const fields = { body: `![](${url})`, socialImage: url }
  await run(fields)
  await blog.erasures.erase({ kind: 'post', id }, 'ed')
  await run(fields, tables)
  expect(await hasFile()).toBe(false)
})

test.each(['ana-l', 'Ana@old.test'])(
  'the erased person %s gets no profile or rule',
  async (who) => {
    await run()
    await blog.authors.add(
      { name: 'ana-l', role: 'author', email: 'ana@old.test', password: 'ferns under a bridge' },
      'ed',
    )
    await blog.erasures.erase({ kind: 'person', id: who }, 'ed')
    const redirects = [{ from: '/authors/ana-l/*', to: '/authors/ana/*', status: 301 }] as const
    const report = await run({}, { ...tables, redirects })
    expect(report).toMatchObject({
      profiles: 1,
      rules: 0,
      notes: expect.stringContaining('erased: author/ana'),
    })
    expect(blog.profiles.get('author/ana').description).toBe('')
    expect(await hasFile()).toBe(false)
  },
)

test('profiles and rules are counted, also in a dry run, and what was removed stays so', async () => {
  const plan = { ...tables, redirects: [rule, { ...rule, from: '/admin' }] }
  const refused = expect.stringMatching(/^redirect rules that were not imported: \/admin: [^\n]*$/)
  expect(await run({}, plan, true)).toMatchObject({ profiles: 2, rules: 1, notes: refused })
  expect([await blog.redirects.list(), await blog.importLog.list(), await hasFile()]).toEqual([
    [],
    [],
    false,
  ])
  expect(await run({}, plan)).toMatchObject({ profiles: 2, rules: 1, files: 1 })
  expect(await run({}, tables)).toMatchObject({ profiles: 0, rules: 0, notes: '' })
  await blog.profiles.change([['author/ana', { description: '' }]], { by: 'ed' })
  await blog.redirects.remove(rule.from, 'ed')
  expect((await run({}, tables)).notes).toMatch(/author\/ana: description: .*\n.*\/shop: /)
  expect(blog.profiles.get('author/ana')).toMatchObject({ description: '', image: url })
  expect(await blog.redirects.list()).toEqual([])
})

test('the pages of names that a new byline joins redirect, unlike those of a replaced author', async () => {
  await run({ author: 'Ana, Parks & Gardens' })
  await run({ author: 'Ana Lund, Parks \\& Gardens' })
  expect((await blog.redirects.list()).map(({ from, to }) => `${from} ${to}`).sort()).toEqual([
    '/authors/gardens/* /authors/parks-gardens/*',
    '/authors/parks/* /authors/parks-gardens/*',
  ])
})

test('a full table takes what fits, and the rest is reported', async () => {
  const to = `https://shop.test/${'a'.repeat(1_500)}`
  const redirects = Array.from({ length: 800 }, (_, at) => ({ ...rule, from: `/${at}`, to }))
  const preview = await run({}, { redirects }, true)
  const report = await run({}, { redirects })
  expect(report).toMatchObject({ created: 1, notes: expect.stringContaining('the table is full') })
  expect(await blog.redirects.list()).toHaveLength(report.rules)
  expect(Math.min(preview.rules, report.rules)).toBeGreaterThan(500)
  expect(Math.max(preview.rules, report.rules)).toBeLessThan(800)
})

test('undo removes the profiles and rules that are unedited, and a later import adds them again', async () => {
  const earlier = { ...rule, from: '/earlier' }
  const edited = { ...rule, from: '/edited' }
  const plan = { ...tables, redirects: [earlier, edited, rule] }
  await run({}, { redirects: [earlier] })
  await blog.profiles.change([['tag/sea', { image: '/mine.png' }]], { by: 'ed' })
  await run({}, plan)
  await blog.redirects.set([{ ...edited, status: 301 }], { by: 'ed' })
  await blog.profiles.change([['author/ana', { description: 'Rows.' }]], { by: 'ed' })
  for (const isDryRun of [true, false])
    expect(await undo(isDryRun)).toMatchObject({ profiles: 1, rules: 1 })
  expect(await blog.redirects.list()).toEqual([earlier, { ...edited, status: 301 }])
  expect(blog.profiles.get('author/ana')).toMatchObject({ description: 'Rows.', image: url })
  expect(blog.profiles.get('tag/sea')).toMatchObject({ description: '', image: '/mine.png' })
  expect(await run({}, plan)).toMatchObject({ profiles: 1, rules: 1 })
  expect(blog.profiles.get('tag/sea').description).toBe('Salt water.')
  expect(await blog.redirects.list()).toContainEqual(rule)
})

test('undoing a restore removes its profiles and rules, and the next restore adds them again', async () => {
  const { blog: source } = await newBlog()
  await source.profiles.change([['tag/sea', { description: 'Salt water.' }]], { by: 'ed' })
  await source.redirects.set([rule], { by: 'ed' })
  await runTestExport(source, join(root, 'export'))
  const own = { ...rule, from: '/own' }
  await blog.redirects.set([own], { by: 'ed' })
  for (let round = 0; round < 2; round++) {
    await runTestRestore(blog, join(root, 'export'))
    expect(await blog.redirects.list()).toEqual([own, rule])
    expect(await undo()).toMatchObject({ profiles: 1, rules: 1 })
    expect([await blog.redirects.list(), blog.profiles.get('tag/sea').description]).toEqual([
      [own],
      '',
    ])
  }
})

test('an edit and a removal that are concurrent with an undo and a new import are kept', async () => {
  const { a, b, heal } = await partitionedBlogs()
  blog = a
  // The log must have the times of this side's clock.
  vi.spyOn(a.importLog, 'list').mockResolvedValue([
    { id: '', name: '', sinceMs: 0, untilMs: Date.now() },
  ])
  await run({}, tables)
  await heal()
  await b.profiles.change([['tag/sea', { description: 'Mine.' }]], { by: 'ed' })
  await b.redirects.remove(rule.from, 'ed')
  await undo()
  await run({}, { redirects: [rule] })
  await heal()
  await a.profiles.load(true)
  expect([a.profiles.get('tag/sea').description, a.profiles.get('author/ana').description]).toEqual(
    ['Mine.', ''],
  )
  expect(await a.redirects.list()).toEqual([])
})
