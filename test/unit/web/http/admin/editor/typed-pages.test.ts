/** An item with a content type stays a post or a page, and the type's `x-kind` applies only when an item gets the type. */

import { readFileSync, writeFileSync } from 'node:fs'
import { afterAll, beforeEach, describe, expect, test } from 'vitest'

import type { PostInput } from '../../../../../../src/store/blog/blog.ts'
import { comparePath, historyPath } from '../../../../../../src/web/http/admin/common/paths.ts'
import {
  exportsFolder,
  newBlog,
  runTestExport,
  runTestRestore,
} from '../../../../../support/round-trip.ts'
import { bulkPublishForm, confirmIfAsked, sentForm } from '../../../../../support/sent-form.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../../support/test-app.ts'

type Fields = Record<string, string>

const folder = exportsFolder()
afterAll(() => {
  folder.remove()
})

let app: TestApp
let session: Fields
let id: string

beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ann', 'admin')
  session = { 'sec-fetch-site': 'same-origin', ...(await startSession(app.blog, 'ann')) }
  id = app.blog.posts.freshId()
})

const show = async (path: string): Promise<string> => (await app.get(path, session)).text()
const readItem = async () => (await app.blog.posts.read(id))!

function declareType(name: string, kind: 'post' | 'page') {
  const properties = { town: { type: 'string' } } as const
  const keyword = kind === 'page' && { 'x-kind': kind }
  const schema = { type: 'object', title: name, properties, ...keyword } as const
  return app.blog.changeSettings({ kinds: [{ name, schema }] }, 'ann')
}

async function createEvent(fields: PostInput) {
  const event = { title: 'Fair', type: 'event', data: { town: 'Ely' } }
  const options = { by: 'ann', id }
  return (await app.blog.posts.create({ ...event, status: 'published', ...fields }, options)).post
}

async function fillEditor(fields: Fields, query = ''): Promise<Fields> {
  const form = sentForm(await show(`/admin/posts/${id}${query}`), 'id="writing"')
  return { ...Object.fromEntries(form), ...fields }
}

async function submit(form: Fields, path = `/admin/posts/${id}`): Promise<void> {
  const send = (fields: Fields | URLSearchParams) => app.form(path, fields, session)
  expect((await confirmIfAsked(await send(form), send)).status).toBe(303)
}

describe.each([
  { kind: 'page', typeKind: 'post' },
  { kind: 'post', typeKind: 'page' },
] as const)('a $kind whose content type creates $typeKind items', ({ kind, typeKind }) => {
  const path = `/${kind}s/fair`
  const kept = { kind, type: 'event', data: { town: 'Ely' }, conflicts: [] }
  beforeEach(() => declareType('event', typeKind))

  test('keeps its kind, URL and place in the feed on Update', async () => {
    await createEvent({ kind })
    await submit(await fillEditor({ body: 'Rides.' }))
    expect(await readItem()).toMatchObject({ ...kept, body: 'Rides.' })
    expect((await app.get(path)).status).toBe(200)
    expect((await show('/feed.json')).includes('Fair')).toBe(kind === 'post')
  })

  test('is labelled with its own kind in the editor', async () => {
    await createEvent({ kind })
    expect(await show(`/admin/posts/${id}`)).toContain(`a ${kind} with custom fields`)
  })

  test('keeps its kind when its working copy is published from the list', async () => {
    await createEvent({ kind, status: 'draft' })
    await submit(await fillEditor({ body: 'Rides.', store: 'yes' }))
    await submit(await bulkPublishForm(app.blog, id), '/admin/posts')
    expect(await readItem()).toMatchObject({ ...kept, body: 'Rides.', status: 'published' })
  })

  test('keeps its kind when a stale form is merged', async () => {
    const { revision } = await createEvent({ kind })
    const form = await fillEditor({ body: 'Rides.' })
    const options = { ifMatch: [revision], mode: 'change', by: 'bob' } as const
    await app.blog.posts.save(id, { summary: 'Fun' }, options)
    await submit(form)
    expect(await readItem()).toMatchObject({ ...kept, body: 'Rides.', summary: 'Fun' })
  })

  test('has a duplicate of the kind that its content type creates', async () => {
    const source = await createEvent({ kind })
    id = app.blog.posts.freshId()
    await submit(await fillEditor({ do: 'publish' }, `?new&like=${source.id}`))
    expect(await readItem()).toMatchObject({ ...kept, kind: typeKind })
  })

  test('has a byline in the preview of the form only if it is a post', async () => {
    await createEvent({ kind, author: 'Ann Onymous' })
    const headers = { ...session, accept: 'application/json' }
    const preview = await app.form(`/admin/preview/${id}`, await fillEditor({}), headers)
    expect(preview.status).toBe(200)
    expect((await preview.text()).includes('Ann Onymous')).toBe(kind === 'post')
  })

  test('keeps its kind when a revision is restored, as the comparison shows', async () => {
    const old = await createEvent({ kind: typeKind, body: 'Old.' })
    const options = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await app.blog.posts.save(id, { kind, body: 'New.' }, options)
    const comparison = await show(comparePath(id, 'now', old.revision))
    expect(comparison).toContain('class="bring-back"')
    expect(comparison).not.toContain(`<del>${kind}</del>`)
    await submit({ restore: old.revision }, historyPath(id))
    await submit(await fillEditor({}))
    expect(await readItem()).toMatchObject({ ...kept, body: 'Old.' })
  })

  test('keeps its kind when an edited Markdown export of its working copy is imported', async () => {
    await createEvent({ kind, status: 'draft' })
    await submit(await fillEditor({ body: 'Rides.', store: 'yes' }))
    await runTestExport(app.blog, folder.at(kind), { layout: 'markdown' })
    const file = `${folder.at(kind)}/drafts/fair/index.md`
    writeFileSync(file, readFileSync(file, 'utf8').replace('Rides', 'Stalls'))
    const { blog } = await newBlog()
    expect((await runTestRestore(blog, folder.at(kind))).failed).toEqual([])
    expect(await blog.posts.read(id)).toMatchObject({ ...kept, body: 'Stalls.' })
  })

  test('keeps its kind after its content type is removed', async () => {
    await createEvent({ kind })
    await app.blog.changeSettings({ kinds: [{ name: 'event', schema: null }] }, 'ann')
    await submit(await fillEditor({ body: 'Rides.' }))
    expect(await readItem()).toMatchObject({ ...kept, body: 'Rides.' })
  })
})

test('a new item is a page if its content type creates pages, and the publish step shows that URL', async () => {
  await declareType('event', 'page')
  const form = await fillEditor({ title: 'Fair', kind: 'event', do: 'publish' }, '?new')
  expect(await (await app.form(`/admin/posts/${id}`, form, session)).text()).toContain(
    '/pages/fair',
  )
  await submit(form)
  expect(await readItem()).toMatchObject({ kind: 'page', type: 'event', status: 'published' })
})

test('an item that changes its content type gets the kind of the new type', async () => {
  await declareType('event', 'page')
  await declareType('recipe', 'post')
  await createEvent({ kind: 'page' })
  await submit(await fillEditor({ kind: 'recipe' }))
  expect(await readItem()).toMatchObject({ kind: 'post', type: 'recipe' })
  await submit(await fillEditor({ kind: 'event' }))
  expect(await readItem()).toMatchObject({ kind: 'page', type: 'event' })
})
