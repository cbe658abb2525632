/** What a site derives from its crossposts follows their originals. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest'

import { derivedId } from '../../../../src/common/encoding/ids.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import type { PostInput, PostView } from '../../../../src/store/blog/blog.ts'
import { interceptRiak, type Hooks } from '../../../support/intercept-riak.ts'
import { memoryRiak } from '../../../support/open-blog.ts'
import { patientClock } from '../../../support/patient-clock.ts'
import { addFromLibrary, sendAs, severalSites } from '../../../support/several-sites.ts'
import type { SeveralSites, TestSite } from '../../../support/several-sites.ts'

let server: SeveralSites
let home: TestSite
let garden: TestSite
let original: string
let id: string
let hooks: Hooks
let skippedMs: number

const first = { title: 'Quince', author: 'Ada Lind', tags: ['Fruit'], status: 'published' } as const
const corrected = { title: 'Medlar', author: 'Bea Holm', tags: ['Old Trees'] }

const save = (site: TestSite, post: string, input: PostInput, base?: string) =>
  site.blog.posts.save(post, input, { ifMatch: base ? [base] : '*', mode: 'change', by: 'ada' })
const stored = async (): Promise<PostView> => (await garden.blog.posts.read(id))!
const submit = (form: Record<string, string>) =>
  sendAs('ada', garden, `/admin/library/${id}`, { tags: 'Fruit', do: 'keep', ...form })

async function changeOriginal(input: PostInput): Promise<void> {
  await save(home, original, input)
  await garden.followOriginals()
}

async function readChanges(since = ''): Promise<{ changes: object[]; next: string }> {
  const { text } = await garden.read(`/api/changes${since && `?since=${since}`}`)
  return JSON.parse(text) as { changes: object[]; next: string }
}

async function expectListed(isListed: boolean): Promise<void> {
  const tags = await garden.blog.listings.tags()
  expect(tags.length).toBe(Number(isListed))
  const graph = await garden.read(`/api/graph?from=post:${id}`)
  expect(graph.status).toBe(isListed ? 200 : 404)
  expect(await garden.blog.jobs.verify()).toEqual([])
}

beforeEach(async () => {
  hooks = {}
  skippedMs = 0
  const patient = patientClock()
  const clock = { ...patient, nowMs: () => patient.nowMs() + skippedMs }
  const riak = interceptRiak(memoryRiak(), hooks)
  server = await severalSites(riak, ['home', 'garden'], { clock, isSearched: true })
  home = server.site('home')
  garden = server.site('garden')
  original = (await home.blog.posts.create(first, { by: 'ada' })).post.id
  id = await addFromLibrary(server, 'garden', { site: 'home', post: original })
})
afterEach(() => server.close())

test('writes nothing while the original is unchanged', async () => {
  const { revision } = await stored()
  await garden.followOriginals()
  expect((await stored()).revision).toBe(revision)
})

test('links and the author list omit a crosspost as soon as its original is hidden', async () => {
  const own = { title: 'Own', author: 'Cy', tags: ['Fruit'], status: 'published' } as const
  const { post } = await garden.blog.posts.create(
    { ...own, publishedAt: '2020-01-01T00:00:00Z' },
    { by: 'ada' },
  )
  await garden.blog.settle()
  const read = async (path: string): Promise<unknown> => JSON.parse((await garden.read(path)).text)
  const linked = `/api/posts/${post.id}?include=next,related`
  expect(await read(linked)).toMatchObject({ next: { id }, related: [{ id }] })
  expect(await read('/api/authors')).toMatchObject({
    authors: [{ name: 'Ada Lind', count: 1 }, { name: 'Cy' }],
  })
  await save(home, original, { status: 'draft' })
  await home.blog.settle()
  expect(await read(linked)).toMatchObject({ next: null, related: [] })
  expect(await read('/api/authors')).toMatchObject({ authors: [{ name: 'Cy' }] })
  for (const page of [1, 2])
    expect(await read(`/api/posts?limit=1&page=${page}`)).not.toHaveProperty('total', 2)
})

test('a correction reaches search, author pages and tags, and grants no access', async () => {
  await changeOriginal(corrected)
  const statuses = []
  for (const path of ['authors/bea-holm', 'tags/old-trees', 'authors/ada-lind', 'tags/fruit'])
    statuses.push((await garden.read(`/${path}`)).status)
  expect(statuses).toEqual([200, 200, 404, 404])
  await vi.waitFor(async () => {
    expect((await garden.read('/api/search?q=medlar')).text).toContain(id)
  }, 5_000)
  expect((await garden.read('/api/search?q=quince')).text).not.toContain(id)
})

test('the change feed reports an edit of the body, but none of a hidden original', async () => {
  const start = await readChanges()
  await changeOriginal({ body: 'More.' })
  expect((await readChanges(start.next)).changes).toMatchObject([{ id, action: 'updated' }])
  await changeOriginal({ status: 'draft', title: 'Secret' })
  const { revision } = await stored()
  await changeOriginal({ body: 'Secret.' })
  expect(await stored()).toMatchObject({ revision, title: 'Quince' })
})

test.each<PostInput>([
  { status: 'draft' },
  { status: 'deleted' },
  { unlisted: true },
  { publishedAt: '2099-01-01T00:00:00Z' },
])('leaves with its original (%o), and returns with it', async (retraction) => {
  const start = await readChanges()
  await changeOriginal(retraction)
  await expectListed(false)
  const hidden = await readChanges(start.next)
  expect(hidden.changes).toMatchObject([{ id, action: 'deleted' }])
  expect((await garden.read(`/api/posts/${id}/comments`)).status).toBeGreaterThanOrEqual(404)

  await changeOriginal({
    status: 'published',
    unlisted: false,
    publishedAt: '2020-01-01T00:00:00Z',
  })
  await expectListed(true)
  expect((await readChanges(hidden.next)).changes).toMatchObject([{ id, action: 'created' }])
})

test('returns when a scheduled original is due', async () => {
  await changeOriginal({ publishedAt: new Date(Date.now() + 600_000).toISOString() })
  await expectListed(false)
  skippedMs = 700_000
  await garden.followOriginals()
  await expectListed(true)
})

test('leaves while the source site is removed', async () => {
  await garden.followOriginals()
  server.remove('home')
  await garden.followOriginals()
  await expectListed(false)
  server.add('home')
  await garden.followOriginals()
  await expectListed(true)
})

test.each(['published', 'deleted'] as const)(
  'is erased with its original while %s',
  async (status) => {
    await save(garden, id, { status })
    await garden.followOriginals()
    await home.blog.erasures.erase({ kind: 'post', id: original }, 'root')
    await garden.followOriginals()
    expect((await garden.blog.postScan.readMany([id])).get(id)?.isErased).toBe(true)
    await expectListed(false)
  },
)

test('is erased with the owner of its original', async () => {
  await home.blog.erasures.erase({ kind: 'person', id: 'ada', withPosts: true }, 'root')
  await garden.followOriginals()
  expect(await garden.blog.posts.read(id)).toBeUndefined()
})

test('keeps its overrides, even if the original has had the same value', async () => {
  await save(garden, id, { title: 'Medlar', summary: 'Ours.', tags: ['own'] })
  await changeOriginal(corrected)
  await changeOriginal({ title: 'Pear' })
  const own = { title: 'Medlar', summary: 'Ours.', tags: ['own'] }
  expect(await stored()).toMatchObject({ ...own, author: 'Bea Holm' })
  await submit({ title: '', was: (await stored()).revision })
  await garden.followOriginals()
  expect((await stored()).title).toBe('Pear')
})

test.each([
  ['Ours', 'Ours'],
  ['', 'Pear'],
])('merges a form with the title "%s" that was opened before a correction', async (title, last) => {
  const { revision: was } = await stored()
  await changeOriginal(corrected)
  expect((await submit({ title, was })).status).toBe(303)
  await changeOriginal({ title: 'Pear' })
  expect(await stored()).toMatchObject({ title: last, tags: ['old-trees'], conflicts: [] })
})

test.each(['draft', 'deleted'] as const)('stays %s when its original returns', async (status) => {
  await changeOriginal({ status: 'draft' })
  const { revision } = await stored()
  await changeOriginal({ status: 'published' })
  await save(garden, id, { status }, revision)
  await changeOriginal(corrected)
  expect((await stored()).status).toBe(status)
  await save(garden, id, { status: 'published' })
  await garden.followOriginals()
  expect((await stored()).title).toBe('Medlar')
})

test('catches up after an outage and a restart', async () => {
  await garden.followOriginals()
  await save(home, original, { status: 'draft' })
  hooks.beforeGet = ({ type, bucket }) => {
    if (type === 'posts' && bucket === 'home') throw new OperationError('BLOG_UNSETTLED', 'away')
  }
  await garden.followOriginals()
  await expectListed(true)
  hooks.beforeGet = undefined
  skippedMs = 7_200_000
  garden = await server.restarted('garden')
  await garden.followOriginals()
  await expectListed(false)
})

test.each([
  [['Fruit'], ['old-trees']],
  [['own'], ['own']],
])('catches up if it recorded only the title, and has the tags %o', async (tags, expected) => {
  original = (await home.blog.posts.create({ ...first, ...corrected }, { by: 'ada' })).post.id
  id = derivedId('garden', 'carries', 'home', original)
  const carries = { site: 'home', post: original, title: first.title }
  await garden.blog.posts.create({ ...first, carries }, { by: 'ada', id })
  await save(garden, id, { tags })
  const { updatedAt } = await stored()
  skippedMs = 7 * 86_400_000
  await garden.followOriginals()
  expect(await stored()).toMatchObject({ ...corrected, tags: expected, updatedAt })
})
