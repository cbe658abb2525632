/** A post belongs to its creator and to the user that it was handed over to. */

import { describe, expect, test } from 'vitest'

import { assignAuthor } from '../../../../../src/cli/commands/author.ts'
import { limits } from '../../../../../src/common/limits.ts'
import type { Blog, ErasurePreview } from '../../../../../src/store/blog/blog.ts'
import {
  callApi,
  createToken,
  cutOffSide,
  openAccountsSite,
  openPost,
  readForm,
  readPreviewLink,
  readText,
  runCommand,
  title,
  type AccountsSite,
} from '../../../../support/accounts-site.ts'
import { png } from '../../../../support/files.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import {
  createBlogServer,
  openEditorSession,
  writerAt,
  type Writer,
} from '../../../../support/writers.ts'

const entry = { type: ['h-entry'], properties: { name: [title], 'post-status': ['draft'] } }

const handedTo = async ({ posts }: Blog, id: string) => (await posts.read(id))?.handover?.to

/** Loads the form for one post. @returns a function that submits it. */
async function openHandover(editor: Writer, id: string) {
  const path = `/admin/posts/${id}/handover`
  const form = await readForm(editor.get(path), 'name="to"')
  return async (to: string) => (await editor.post(path, { ...Object.fromEntries(form), to })).status
}

const handOver = async (editor: Writer, id: string, to: string) =>
  (await openHandover(editor, id))(to)

/** @returns the status of the post's source, and the number of listed posts, for an app of `sam`. */
async function readAsApp({ blog, server }: AccountsSite, id: string): Promise<number[]> {
  const account = (await blog.authors.read('sam'))!
  const { token } = (await blog.apps.grant(account, { client: 'app', grants: ['update'] }))!
  const query = (more = '') => callApi(server, token, `GET /micropub?q=source${more}`)
  const { items } = (await (await query()).json()) as { items: unknown[] }
  return [(await query(`&url=https://blog.example/admin/posts/${id}`)).status, items.length]
}

describe.each<[string, (site: AccountsSite) => Promise<string>]>([
  ['a byline', ({ create }) => create({ author: 'sam' })],
  [
    'the name of a token in the JSON API',
    async ({ server, owner }) => {
      const token = await createToken(owner, 'sam', 'write')
      const response = await callApi(server, token, 'POST /api/posts', { title, body: '' })
      return ((await response.json()) as { id: string }).id
    },
  ],
  [
    'the name of a token in Micropub',
    async ({ server, owner }) => {
      const token = await createToken(owner, 'sam', 'write')
      const { headers } = await callApi(server, token, 'POST /micropub', entry)
      return headers.get('location')!.split('/').at(-1)!
    },
  ],
])('%s', (_, write) => {
  test('gives the user of that name no access', async () => {
    const site = await openAccountsSite()
    const { blog, sam, owner } = site
    const id = await write(site)
    const path = `/admin/posts/${id}`
    for (const page of [path, `${path}/history`, `/admin/posts/${blog.posts.freshId()}?like=${id}`])
      expect((await sam.get(page)).status, page).toBe(403)
    const form = sentForm(await (await owner.get(path)).text(), 'id="writing"')
    form.set('writer', 'sam')
    expect((await sam.post(path, form)).status).toBe(403)
    for (const page of ['/admin', '/admin/posts', '/admin/posts?find=salary'])
      expect(await readText(sam.get(page)), page).not.toContain(title)
    expect(await blog.adminPosts.count('draft', 'sam')).toMatchObject({ count: 0 })
    expect(await readAsApp(site, id)).toEqual([403, 0])
    expect(await readText(owner.get('/admin/posts?author=sam'))).toContain(title)

    await (await openEditorSession(owner, id)).press('publish')
    expect(await (await owner.get('/posts/salary-plans')).text()).toContain(path)
    expect(await (await sam.get('/posts/salary-plans')).text()).not.toContain(path)
  })
})

test('a count of more than a page of posts omits bylines', async () => {
  const { blog, create } = await openAccountsSite()
  for (let index = 0; index < limits.adminPagePosts; index++)
    await create({ title: `Post ${index}`, author: 'sam' })
  await create({}, 'sam')
  expect(await blog.adminPosts.count('draft', 'sam')).toEqual({ count: 1, isMore: false })
})

test('a token does not share the autosaves of the user whose name it has', async () => {
  const { blog, server, owner, create } = await openAccountsSite()
  const id = await create({}, 'sam')
  const route = `/api/posts/${id}/draft`
  const admin = await createToken(owner, 'backup')
  await callApi(server, admin, `PUT ${route}?author=sam`, { fields: { body: 'By Sam.' } })
  for (const name of ['sam', 'Sam']) {
    const token = await createToken(owner, name, 'write')
    for (const query of ['', `?author=${name}`])
      expect((await callApi(server, token, `GET ${route}${query}`)).status, name).toBe(404)
    await callApi(server, token, `PUT ${route}`, { fields: { body: 'By the token.' } })
    expect(await readText(callApi(server, token, `GET ${route}`))).toContain('By the token.')
  }
  const stored = JSON.stringify(await blog.drafts.read(id, 'sam'))
  expect(stored).toContain('By Sam.')
  expect(stored).not.toContain('By the token.')
})

test('a token can request its autosaves by the author that they name', async () => {
  const { server, owner, create } = await openAccountsSite()
  const route = `/api/posts/${await create({}, 'sam')}/draft`
  const token = await createToken(owner, 'sam', 'write')
  const saved = await callApi(server, token, `PUT ${route}`, { fields: { body: 'By the token.' } })
  const { author } = (await saved.json()) as { author: string }
  expect((await callApi(server, token, `GET ${route}?author=${author}`)).status).toBe(200)
  const other = await createToken(owner, 'other', 'write')
  expect((await callApi(server, other, `GET ${route}?author=${author}`)).status).toBe(403)
})

test('a contributor lists only their own uploads, not those of a token with their name', async () => {
  const { blog, server, owner } = await openAccountsSite()
  const cleo = await writerAt(server, blog, 'cleo', 'contributor')
  for (const by of ['cleo', 'owner'])
    await blog.media.put({
      bytes: Buffer.from(by),
      name: `${by}.txt`,
      contentType: 'text/plain',
      by,
    })
  const body = new FormData()
  body.set('file', new File([Buffer.from(png)], 'token.png'))
  const headers = { authorization: `Bearer ${await createToken(owner, 'cleo', 'write')}` }
  await server.request('/api/media', { method: 'POST', headers, body })
  const list = async (user: Writer, query = '') => {
    const text = await readText(user.get(`/admin/media${query}`))
    return ['cleo.txt', 'owner.txt', 'token.png'].filter((name) => text.includes(name))
  }
  expect(await list(owner)).toHaveLength(3)
  expect([await list(cleo), await list(cleo, '?find=owner')]).toEqual([['cleo.txt'], []])
  const again = { bytes: Buffer.from('owner'), name: 'owner.txt', contentType: 'text/plain' }
  await blog.media.put({ ...again, by: 'cleo' })
  expect(await list(cleo)).toEqual(['cleo.txt', 'owner.txt'])
})

test('erasing a user with their posts keeps those of colleagues, and the preview names both groups', async () => {
  const { blog, server, owner, create } = await openAccountsSite()
  const token = await createToken(owner, 'kim')
  const call = async <T>(route: string, json: object) =>
    (await (await callApi(server, token, route, json)).json()) as T
  const byToken = await call<{ id: string }>('POST /api/posts', { title, body: '' })
  const byNoUser = [await create({}, 'import'), byToken.id]
  const byOthers = [await create({}, 'kim'), await create({}, 'left'), await create({}, 'operator')]
  for (const id of [...byNoUser, ...byOthers]) await handOver(owner, id, 'sam')
  const erased = [await create({ title: 'By Sam' }, 'sam'), ...byNoUser]
  const kept = [
    await create({ author: 'sam' }),
    await create({ author: 'sam' }, 'import'),
    ...byOthers,
  ]
  const listIds = (posts: readonly { id: string }[] = []) => new Set(posts.map(({ id }) => id))

  const person = { kind: 'person', id: 'sam', withPosts: true }
  const preview = await call<ErasurePreview>('POST /api/erasures/preview', person)
  expect(listIds(preview.postsToErase)).toEqual(new Set(erased))
  expect(listIds(preview.postsKept)).toEqual(new Set(kept))
  const form = { do: 'with-posts', kind: 'person', id: 'sam' }
  expect(await readText(owner.post('/admin/erasing', form))).toContain('By Sam')
  expect(await call('POST /api/erasures', person)).toMatchObject({
    counts: { posts: 3 },
    postsKept: preview.postsKept,
  })
  await blog.erasures.reapply()
  const { posts } = await blog.adminPosts.page({ statusFilter: 'draft', limit: 10 })
  expect(listIds(posts)).toEqual(new Set(kept))
})

describe('handing over one post', () => {
  test('lets one user edit it besides its creator, and changes neither revision nor byline', async () => {
    const site = await openAccountsSite()
    const { blog, server, owner, sam, kim, create } = site
    const id = await create({ author: 'A guest' }, 'kim')
    const { revision } = (await blog.posts.read(id))!
    const countDrafts = async () => (await blog.adminPosts.count('draft', 'sam')).count
    expect(await countDrafts()).toBe(0)
    expect(await handOver(owner, id, 'sam')).toBe(303)
    expect(await blog.posts.read(id)).toMatchObject({ revision, author: 'A guest' })
    expect([await openPost(sam, id), await openPost(kim, id), await countDrafts()]).toEqual([
      200, 200, 1,
    ])
    expect(await readAsApp(site, id)).toEqual([200, 1])
    expect(await readText(sam.get('/admin/posts'))).toContain(title)
    expect(await readText(owner.get('/admin/posts?owner=sam'))).toContain(title)
    await (await openEditorSession(sam, id)).press('keep')
    const link = await readPreviewLink(sam, id)

    await handOver(owner, id, '')
    expect([await openPost(sam, id), await openPost(kim, id), await countDrafts()]).toEqual([
      403, 200, 0,
    ])
    expect(await readAsApp(site, id)).toEqual([403, 0])
    expect((await server.request(link)).status).toBe(404)
  })

  test('again does not bring back the preview links of the recipient', async () => {
    const { blog, server, sam, create } = await openAccountsSite()
    const id = await create()
    await blog.posts.handOver(id, 'sam', [])
    const link = await readPreviewLink(sam, id)
    expect((await server.request(link)).status).toBe(200)
    const { handover } = (await blog.posts.handOver(id, '', []))!
    await blog.posts.handOver(id, 'sam', handover!.version)
    expect((await server.request(link)).status).toBe(404)
    expect((await server.request(await readPreviewLink(sam, id))).status).toBe(200)
  })

  test('needs an editor and an existing user, and is not visible to readers', async () => {
    const { blog, server, owner, sam, create } = await openAccountsSite()
    const id = await create({ status: 'published', author: 'A guest' }, 'sam')
    expect((await sam.post(`/admin/posts/${id}/handover`, { to: 'kim' })).status).toBe(403)
    expect((await sam.post('/admin/handover', { to: 'kim', 'post[]': id })).status).toBe(403)
    expect(await handOver(owner, id, 'future')).toBe(404)
    expect(await handedTo(blog, id)).toBeUndefined()
    await handOver(owner, id, 'KIM')
    expect(await handedTo(blog, id)).toBe('kim')
    for (const path of [`/api/posts/${id}`, '/api/posts', '/posts/salary-plans'])
      expect(await (await server.request(path)).text(), path).not.toMatch(/\bkim\b|handover/)
  })

  test('with a stale form cannot undo a removal, but can remove', async () => {
    const { blog, owner, create } = await openAccountsSite()
    const id = await create()
    await handOver(owner, id, 'sam')
    const submitStale = await openHandover(owner, id)
    await handOver(owner, id, '')
    expect([await submitStale('sam'), await handedTo(blog, id)]).toEqual([409, ''])
    await handOver(owner, id, 'kim')
    expect([await submitStale(''), await handedTo(blog, id)]).toEqual([303, ''])
  })

  test.each([
    ['', 'sam', ''],
    ['kim', 'sam', ''],
    ['kim', 'kim', 'kim'],
  ])('to "%s" and "%s" in a partition gives it to "%s"', async (onA, onB, merged) => {
    const { blog, b, heal, owner, create } = await openAccountsSite(60_000)
    const id = await create()
    await handOver(owner, id, 'sam')
    await heal()
    await handOver(owner, id, onA)
    await handOver(owner.at(createBlogServer(b)), id, onB)
    await heal()
    expect([await handedTo(blog, id), await handedTo(b, id)]).toEqual([merged, merged])
  })

  test('lets the user save it while it is unreachable, if their browser has opened it', async () => {
    const { blog, b, heal, owner, sam, kim, create } = await openAccountsSite()
    const cutOff = await cutOffSide(b)
    const id = await create()
    await handOver(owner, id, 'sam')
    const path = `/admin/posts/${id}`
    const form = sentForm(await (await sam.get(path)).text(), 'id="writing"')
    const save = async (user: Writer, body: string) => {
      const fields = { ...Object.fromEntries(form), writer: user.name, body }
      return (await user.at(createBlogServer(cutOff)).post(path, fields)).status
    }
    expect([await save(kim, 'By Kim.'), await save(sam, 'Once.')]).toEqual([503, 303])
    // That save has rebuilt the post without its owners.
    expect(await save(kim, 'By Kim.')).toBeGreaterThanOrEqual(400)
    expect(await save(sam, 'Once. Twice.')).toBe(303)

    await handOver(owner, id, '')
    b.store.setHealth(3, 3)
    await heal()
    expect(await blog.posts.read(id)).toMatchObject({ body: 'Once. Twice.', handover: { to: '' } })
    expect(await save(sam, 'After the removal.')).toBe(403)
  })
})

describe('handing over by byline', () => {
  async function setUp() {
    const site = await openAccountsSite()
    const { owner, create } = site
    const ids = [
      await create({ author: 'Sam Lund' }, 'import'),
      await create({ author: 'sam lund', status: 'published' }, 'import'),
      await create({ author: 'Sam Lund' }, 'import'),
      await create({ author: 'Sam Lund and Kim' }, 'import'),
    ] as const
    await handOver(owner, ids[2], 'kim')
    return { ...site, ids, recipients: () => Promise.all(ids.map((id) => handedTo(site.blog, id))) }
  }
  const page = '/admin/handover?byline=Sam+Lund&to=sam'

  test('preselects the posts with the whole byline that have never been handed over', async () => {
    const { owner, recipients } = await setUp()
    expect(await findHtmlErrors(await (await owner.get(page)).text())).toEqual([])
    const form = await readForm(owner.get(page), 'name="post[]"')
    expect(await readText(owner.post('/admin/handover', form))).toContain('2 posts updated')
    expect(await recipients()).toEqual(['sam', 'sam', 'kim', undefined])
  })

  test('asks for a user if none is chosen', async () => {
    const { owner, recipients } = await setUp()
    const form = await readForm(owner.get('/admin/handover?byline=Sam+Lund'), 'name="post[]"')
    expect(await readText(owner.post('/admin/handover', form))).toContain('Choose a user.')
    expect(await recipients()).toEqual([undefined, undefined, 'kim', undefined])
  })

  test('skips a post that was taken back after the form was loaded', async () => {
    const { owner, ids, recipients } = await setUp()
    const form = await readForm(owner.get(page), 'name="post[]"')
    await handOver(owner, ids[0], 'sam')
    await handOver(owner, ids[0], '')
    const text = await readText(owner.post('/admin/handover', form))
    expect(text).toMatch(/1 post updated.*after you opened the page/)
    expect(await recipients()).toEqual(['', 'sam', 'kim', undefined])
  })

  test('works with `author assign --byline`, which can be previewed and repeated', async () => {
    const { blog, ids, recipients } = await setUp()
    const assign = (name: string, dryRun = false) =>
      runCommand(blog, (command) => assignAuthor(command, name, { byline: 'Sam Lund', dryRun }))
    const { stdout, stderr } = await assign('Sam', true)
    expect(stdout).toEqual([`sam\t${ids[0]}\t${title}`, `sam\t${ids[1]}\t${title}`])
    expect(stderr).toEqual([
      expect.stringContaining(`Skipped ${ids[2]}`),
      'Would hand over 2 posts.',
    ])
    expect(await recipients()).toEqual([undefined, undefined, 'kim', undefined])
    expect((await assign('sam')).stdout).toEqual(stdout)
    expect(await recipients()).toEqual(['sam', 'sam', 'kim', undefined])
    expect((await assign('sam')).stdout).toEqual([])
    await expect(assign('future')).rejects.toThrow('no account "future"')
    await blog.authors.close('kim', 'owner')
    await expect(assign('kim')).rejects.toThrow('is closed')
  })
})
