import assert from 'node:assert/strict'
import { describe, expect, test } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { limits } from '../../../../../src/common/limits.ts'
import type { PostInput } from '../../../../../src/store/blog/blog.ts'
import { findRemainingPreviews } from '../../../../../src/store/blog/actions/remaining-access.ts'
import { changeProfile } from '../../../../support/change-account.ts'
import { blogOn } from '../../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../../support/partitioned-blogs.ts'
import { patientClock } from '../../../../support/patient-clock.ts'
import {
  createBlogServer,
  openEditorSession,
  plainText,
  writerAt,
  type Writer,
} from '../../../../support/writers.ts'

const title = 'Salary plans'
const samWithPosts = { kind: 'person', id: 'sam', withPosts: true } as const
const outage = { kind: 'fail', error: new OperationError('BLOG_UNSETTLED', 'unreachable') } as const

const open = async (user: Writer, id: string): Promise<number> =>
  (await user.get(`/admin/posts/${id}`)).status
const readText = async (response: Promise<Response>): Promise<string> =>
  plainText(await (await response).text())

/** The administrator `owner` is displayed as "Sam", and `sam` is an author. */
async function setUp() {
  const { a: blog, b, heal } = await partitionedBlogs()
  const server = createBlogServer(blog)
  const owner = await writerAt(server, blog, 'owner', 'admin')
  const sam = await writerAt(server, blog, 'sam', 'author')
  const rename = (displayName: string) => changeProfile(blog, 'owner', { displayName })
  await rename('Sam')
  // Advances the clock.
  await heal()
  const send = async (token: string, path: string, json?: unknown) =>
    server.request(path, {
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      ...(json !== undefined && { method: 'POST', body: JSON.stringify(json) }),
    })
  return {
    ...{ blog, b, heal, owner, sam, rename },
    /** Like an earlier release, does not record where the byline came from. */
    create: async (input: PostInput = {}, by = 'owner') =>
      (await blog.posts.create({ title, author: 'Sam', ...input }, { by })).post.id,
    edit: async (fields: Record<string, string>, id = blog.posts.freshId()) => {
      const editor = await openEditorSession(owner, id)
      for (const [name, value] of Object.entries(fields)) editor.type(name, () => value)
      await editor.press('keep')
      return id
    },
    callApi: async (path: string, json: unknown): Promise<unknown> => {
      const { token } = await blog.tokens.create({ name: 'owner', scope: 'admin' })
      return (await send(token, path, json)).json()
    },
    callMicropub: async (name: string, query: string, json?: unknown) => {
      const account = await blog.authors.read(name)
      assert(account)
      const grant = await blog.apps.grant(account, { client: 'app', grants: ['draft', 'update'] })
      return send(grant?.token ?? '', `/micropub${query}`, json)
    },
  }
}

describe.each<[string, (site: Awaited<ReturnType<typeof setUp>>) => Promise<string>]>([
  ['the editor', ({ edit }) => edit({ title })],
  ['an earlier release', ({ create }) => create()],
  [
    'an app',
    async ({ callMicropub }) => {
      const { headers } = await callMicropub('owner', '', {
        type: ['h-entry'],
        properties: { name: [title] },
      })
      return headers.get('location')?.split('/').at(-1) ?? ''
    },
  ],
])('a byline that %s filled in from a display name', (_, write) => {
  test('grants no access to the user with that username', async () => {
    const site = await setUp()
    const { blog, sam, owner, edit, callMicropub } = site
    const id = await edit({ body: 'Edited.', tags: 'plans' }, await write(site))
    const path = `/admin/posts/${id}`
    for (const page of [path, `${path}/history`, `/admin/posts/${blog.posts.freshId()}?like=${id}`])
      expect((await sam.get(page)).status).toBe(403)
    const form = await openEditorSession(
      {
        ...owner,
        post: (to, fields) =>
          sam.post(to, { ...Object.fromEntries(new URLSearchParams(fields)), writer: 'sam' }),
      },
      id,
    )
    await expect(form.press('keep')).rejects.toThrow('403')
    for (const page of [
      '/admin',
      '/admin/posts',
      '/admin/posts?find=salary',
      `/admin/posts/${blog.posts.freshId()}?new`,
    ])
      expect(await readText(sam.get(page))).not.toContain(title)
    expect(await blog.adminPosts.count('draft', 'sam')).toMatchObject({ count: 0 })
    expect((await callMicropub('sam', `?q=source&url=https://blog.example${path}`)).status).toBe(
      403,
    )
    expect(await (await callMicropub('sam', '?q=source')).json()).toMatchObject({ items: [] })
    expect(
      await findRemainingPreviews(blog, { name: 'sam', displayName: 'sam' }, 'others'),
    ).toMatchObject({ postIds: [id] })
    expect(await readText(owner.get('/admin/posts?author=sam'))).toContain(title)

    await (await openEditorSession(owner, id)).press('publish')
    expect(await readText(sam.get('/admin/posts?tag=plans'))).not.toContain(title)
    expect(await (await owner.get('/posts/salary-plans')).text()).toContain(path)
    expect(await (await sam.get('/posts/salary-plans')).text()).not.toContain(path)
  })

  test('grants nothing after the creator is renamed or erased', async () => {
    const site = await setUp()
    const id = await write(site)
    await site.rename('Samuel')
    await site.rename('Samuel Lund')
    expect(await open(site.sam, id)).toBe(403)
    await site.blog.erasures.erase({ kind: 'person', id: 'owner' }, 'operator')
    expect(await open(site.sam, id)).toBe(403)
  })

  test('grants access once an editor changes it to the username', async () => {
    const site = await setUp()
    const id = await write(site)
    expect(await readText(site.sam.get(`/admin/posts/${id}`))).toContain(
      'an editor must change its byline to your username, “sam”',
    )
    for (const [author, status] of [
      ['sam', 200],
      ['"Sam"', 403],
      ['SAM', 200],
    ] as const) {
      await site.edit({ author }, id)
      expect(await open(site.sam, id)).toBe(status)
    }
    expect(await readText(site.sam.get('/admin/posts'))).toContain(title)
  })

  test('does not erase the post with that user', async () => {
    const site = await setUp()
    const id = await write(site)
    await site.blog.erasures.erase(samWithPosts, 'owner')
    await site.blog.erasures.reapply()
    expect(await site.blog.posts.read(id)).toMatchObject({ title })
  })
})

test('changing a byline back to the default one revokes the handover', async () => {
  const { sam, edit } = await setUp()
  const id = await edit({ author: 'sam' }, await edit({ title }))
  await edit({ author: 'Sam' }, id)
  expect(await open(sam, id)).toBe(403)
})

test('an editor can list exactly the posts that a user owns, and an author cannot', async () => {
  const { owner, sam, create } = await setUp()
  await create()
  await create({ title: 'Handed over', author: 'sam' })
  const preview = await owner.post('/admin/erasing', { do: 'find', who: 'sam' })
  expect(await preview.text()).toContain('href="/admin/posts?owner=sam"')
  for (const list of [owner.get('/admin/posts?owner=sam'), sam.get('/admin/posts?owner=owner')]) {
    const text = await readText(list)
    expect(text).toContain('Handed over')
    expect(text).not.toContain(title)
  }
})

test('a first byline that an editor, an import or the API chose grants access', async () => {
  const { sam, create, edit, callApi } = await setUp()
  const { id } = (await callApi('/api/posts', { title, body: '', author: 'Sam' })) as { id: string }
  const ids = [
    id,
    await edit({ title, author: 'sam' }),
    await create({ author: 'sam' }),
    await create({}, 'import'),
    await create({}, 'deploy'),
  ]
  for (const each of ids) expect(await readText(sam.get(`/admin/posts/${each}`))).toContain(title)
})

test('a default byline grants nothing if the editor was opened before its user was renamed', async () => {
  const { blog, owner, sam, rename } = await setUp()
  const id = blog.posts.freshId()
  const editor = await openEditorSession(owner, id)
  await rename('Samuel')
  editor.type('title', () => title)
  await editor.press('keep')
  expect(await open(sam, id)).toBe(403)
})

test('the byline of an empty first revision or a crosspost grants nothing', async () => {
  const { blog, sam, create } = await setUp()
  const { post } = await blog.posts.create({ author: 'SAM' }, { by: 'owner', isEmpty: true })
  const crosspost = await create({
    author: 'sam',
    carries: { site: 'other', post: post.id, title },
  })
  expect([await open(sam, post.id), await open(sam, crosspost)]).toEqual([403, 403])
})

test('a default byline grants nothing on a server that has not received the display name', async () => {
  const { blog, b, sam, edit, rename } = await setUp()
  await rename('SAM')
  const id = await edit({ title })
  await blog.store.replicateTo(b.store, ({ type }) => type !== 'authors')
  expect(await open(sam.at(createBlogServer(b)), id)).toBe(403)
})

test.each([
  [{ summary: 'From B.' }, 403],
  [{ author: 'sam' }, 200],
])('after a partition with the edit %j, the namesake gets %i', async (change, status) => {
  const { b, heal, sam, create, edit } = await setUp()
  const id = await create()
  await heal()
  await b.posts.save(id, change, { by: 'owner', ifMatch: '*', mode: 'change' })
  await edit({ body: 'From A.' }, id)
  await heal()
  expect(await open(sam, id)).toBe(status)
})

test('while the history is unreachable, an assigned byline grants access and a default one returns 503', async () => {
  const { blog, sam, create, edit } = await setUp()
  const assigned = await edit({ author: 'sam' }, await create())
  const unchanged = await edit({ body: 'Edited.' }, await create())
  const restarted = sam.at(
    createBlogServer(
      await blogOn(blog.store, {
        clock: { ...patientClock(), nowMs: () => Date.parse('2026-03-10T13:00:00Z') },
      }),
    ),
  )
  blog.store.faults.inject({ call: 'get', type: 'revisions', times: Infinity }, outage)
  expect([await open(restarted, assigned), await open(restarted, unchanged)]).toEqual([200, 503])
})

test('an open editor can save while the creator’s account is unreachable', async () => {
  const { blog, sam, create } = await setUp()
  const id = await create({ author: 'sam' })
  const editor = await openEditorSession(sam, id)
  blog.store.faults.inject({ type: 'authors', key: 'owner', times: Infinity }, outage)
  editor.type('body', () => 'Saved.')
  await editor.press('keep')
  expect(await blog.posts.read(id)).toMatchObject({ body: 'Saved.' })
})

test('a count of more than a page of posts omits default bylines', async () => {
  const { blog, create } = await setUp()
  for (let index = 0; index < limits.adminPagePosts; index++)
    await create({ title: `Post ${index}` })
  await create({}, 'sam')
  expect(await blog.adminPosts.count('draft', 'sam')).toEqual({ count: 1, isMore: false })
})

test('erasing a user keeps and names the posts that may be somebody else’s', async () => {
  const { blog, heal, owner, create, edit, rename, callApi } = await setUp()
  await create({}, 'sam')
  await create({ author: 'sam' }, 'import')
  await edit({ author: 'sam' }, await create())
  const kept = [await create({ title: 'Imported' }, 'import'), await create({ author: 'SAM' })]
  await heal()
  await rename('Samuel')
  expect(await readText(owner.post('/admin/erasing', { do: 'find', who: 'sam' }))).toContain(
    'Imported',
  )
  expect(await callApi('/api/erasures', samWithPosts)).toMatchObject({
    counts: { posts: 3 },
    postsKept: kept.toSorted().map((id) => ({ id })),
  })
  const { posts } = await blog.adminPosts.page({ statusFilter: 'draft', limit: 10 })
  expect(posts.map(({ id }) => id).sort()).toEqual(kept.toSorted())
})

test('an invitation says how many existing posts the user will own, or that this is unknown', async () => {
  const { blog, owner, create, rename } = await setUp()
  const invite = (name: string) =>
    readText(owner.post('/admin/people', { do: 'invite', name, role: 'author' }))
  await rename('Kim')
  await create({ author: 'Kim' })
  await create({ author: 'Lee' }, 'import')
  await create({ author: 'lee', status: 'published' })
  expect(await invite('Kim')).not.toContain('become theirs')
  expect(await invite('Lee')).toContain('2 existing posts will become theirs')
  blog.store.faults.inject({ call: 'queryIndex', type: 'posts', times: Infinity }, outage)
  expect(await invite('Max')).toContain('Existing posts could not be checked')
})
