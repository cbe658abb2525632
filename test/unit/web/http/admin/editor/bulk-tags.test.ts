import { beforeEach, describe, expect, test } from 'vitest'

import { pickPostFields } from '../../../../../../buckets/posts/fields/post-fields.ts'
import type { PostInput } from '../../../../../../src/store/blog/blog.ts'
import { bulkPublishForm, confirmIfAsked } from '../../../../../support/sent-form.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../../support/test-app.ts'

let app: TestApp
let headers: Record<string, string>
let id: string
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ed', 'editor')
  await addAccount(app.blog, 'al', 'author')
  headers = { 'sec-fetch-site': 'same-origin', ...(await startSession(app.blog, 'ed')) }
  id = (
    await app.blog.posts.create(
      { title: 'Sail', status: 'published', tags: ['raft'] },
      { by: 'al' },
    )
  ).post.id
})

async function submit(fields: Record<string, string>, query = ''): Promise<Response> {
  app.clock.advance(1_000)
  const send = (form: URLSearchParams) => app.form(`/admin/posts${query}`, form, headers)
  return confirmIfAsked(await send(new URLSearchParams(fields)), send)
}
const location = (response: Response): string => response.headers.get('location') ?? ''
const rename = (from: string, to: string) => submit({ rename: to }, `?tag=${from}`)
const undo = (done: Response) =>
  submit({ undo: new URL(location(done), 'https://blog.example').searchParams.get('done') ?? '' })
const redirect = async (path: string): Promise<string> => location(await app.get(path))
const stored = async () => (await app.blog.posts.read(id))!

test('every former URL of a tag redirects to its latest name', async () => {
  const names = ['raft', 'yacht', 'raft', 'dinghy', 'boat']
  for (let at = 1; at < names.length; at++) await rename(names[at - 1]!, names[at]!)
  for (const name of ['raft', 'yacht', 'dinghy']) {
    expect(await redirect(`/tags/${name}`)).toBe('/tags/boat')
    expect(await redirect(`/tags/${name}/feed.atom`)).toBe('/tags/boat/feed.atom')
  }
})

test('tag redirects follow an undo and a second rename', async () => {
  await undo(await rename('raft', 'yacht'))
  expect(await redirect('/tags/yacht')).toBe('/tags/raft')
  expect(await redirect('/category/raft')).toBe('/tags/raft')
  await rename('raft', 'boat')
  expect(await redirect('/tags/raft')).toBe('/tags/boat')
})

test('a cycle of redirects between unused tags is a 404', async () => {
  await app.blog.addTagRedirects(new Map(Object.entries({ a: 'b', b: 'a' })))
  expect((await app.get('/tags/a')).status).toBe(404)
})

test('an author cannot rename a tag or undo a rename', async () => {
  const done = await rename('raft', 'boat')
  headers = { ...headers, ...(await startSession(app.blog, 'al')) }
  expect((await rename('boat', 'mine')).status).toBe(403)
  expect((await undo(done)).status).toBe(403)
  expect([...(await app.blog.tagRedirects())]).toEqual([['raft', 'boat']])
})

test('renaming a tag leaves the modification date of its posts unchanged', async () => {
  const { updatedAt } = await stored()
  await rename('raft', 'boat')
  expect(await stored()).toMatchObject({ tags: ['boat'], updatedAt })
})

test('bulk actions add, remove and restore comma-separated tags', async () => {
  await submit({ every: id, do: 'tag', tag: 'sea, wind, raft' })
  expect((await stored()).tags).toEqual(['raft', 'sea', 'wind'])
  const done = await submit({ every: id, do: 'untag', tag: 'raft, sea, fog' })
  expect((await stored()).tags).toEqual(['wind'])
  await undo(done)
  expect((await stored()).tags).toEqual(['raft', 'sea', 'wind'])
})

test.each(['draft', 'published'] as const)(
  'bulk publishing reports a future-dated %s post as scheduled',
  async (status) => {
    const { post } = await app.blog.posts.create(
      { title: 'Next', status, publishedAt: '2999-01-01' },
      { by: 'ed' },
    )
    const done = await submit(await bulkPublishForm(app.blog, post.id))
    const html = await (await app.get(location(done), headers)).text()
    expect(html).toContain('1 post is scheduled')
    expect(html).not.toContain('No posts were updated')
  },
)

describe('undoing a bulk change of status', () => {
  const past = '2020-01-01T00:00:00.000Z'
  async function change(input: PostInput, status: string): Promise<Response> {
    id = (await app.blog.posts.create({ title: 'Oars', ...input }, { by: 'al' })).post.id
    return submit({ ...(await bulkPublishForm(app.blog, id)), do: status })
  }

  test.each<[string, PostInput]>([
    ['deleted', { status: 'draft', inReview: true }],
    ['published', { status: 'draft', inReview: true }],
    ['deleted', { status: 'draft', isDoubtful: true, revisedAt: past }],
    [
      'published',
      { status: 'draft', publishedAt: '2999-01-01T00:00:00.000Z', slugSource: 'title' },
    ],
    ['published', { status: 'draft', slugSource: 'user' }],
    ['draft', { status: 'published', publishedAt: past, revisedAt: past }],
    ['draft', { status: 'deleted', withdrawn: past }],
  ])('to %s restores %j', async (status, input) => {
    const done = await change(input, status)
    expect((await stored()).status).toBe(status)
    const { revisions } = (await app.blog.posts.revisions(id, { limit: 5 }))!
    const { fields } = (await app.blog.posts.revisionAt(id, revisions.at(-1)!.id))!
    expect(fields).toMatchObject(input)
    await undo(done)
    expect(pickPostFields(await stored())).toEqual(pickPostFields(fields))
  })

  test('keeps a later edit and its modification time', async () => {
    const done = await change({ status: 'draft', inReview: true, revisedAt: past }, 'published')
    await app.blog.posts.save(id, { body: 'Row' }, { ifMatch: '*', mode: 'change', by: 'al' })
    await undo(done)
    expect(await stored()).toMatchObject({ status: 'draft', inReview: true, body: 'Row' })
    expect((await stored()).updatedAt).not.toBe(past)
  })
})
