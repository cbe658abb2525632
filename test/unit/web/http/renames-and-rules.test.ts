import { describe, expect, test } from 'vitest'

import { renameTag, undoTagRename } from '../../../../src/store/blog/actions/retag.ts'
import { createPost, savePost } from '../../../support/save-post.ts'
import { addAccount, adminToken, openTestApp, type TestApp } from '../../../support/test-app.ts'

const by = 'ed'

async function visit(app: TestApp, path: string): Promise<string> {
  await app.blog.settle()
  const { status, headers } = await app.get(path)
  return `${status} ${headers.get('location') ?? ''}`.trim()
}

const setRule = ({ blog }: TestApp, from: string, to: string) =>
  blog.redirects.set([{ from, to, status: 301 }], { by })

const rename = (app: TestApp, key: string, name: string) =>
  app.send('PATCH', `/api/authors/${key}`, { name })

describe('renaming an author', () => {
  test('changes saved and unsaved bylines but no date, and redirects the pages', async () => {
    const app = openTestApp()
    const { blog } = app
    const post = await createPost(blog, { author: 'Ana and Ben' })
    const draft = await createPost(blog, { author: 'Ben', status: 'draft' })
    for (const { id, revision } of [post, draft])
      await blog.workingCopies.merge(id, by, {
        changes: { author: 'Cem, Ana' },
        basedOn: [revision],
      })
    app.clock.advance(60_000)
    expect(await (await rename(app, 'ana', 'Anna')).json()).toMatchObject({ changed: 2, failed: 0 })
    const { updatedAt } = post
    expect(await blog.posts.read(post.id)).toMatchObject({ author: 'Anna and Ben', updatedAt })
    for (const { id } of [post, draft])
      expect((await blog.workingCopies.read(id, 'UTC'))?.values.author).toBe('Cem, Anna')
    for (const rest of ['', '?page=2', '/feed.atom'])
      expect(await visit(app, `/authors/ana${rest}`)).toBe(`301 /authors/anna${rest}`)
    expect(await visit(app, '/authors/ana-and-ben')).toBe('301 /authors/anna')
  })

  test.each([
    ['Parks & Gardens', '"Parks & Gardens"'],
    ['Ana, Parks & Gardens', 'Ana, Parks \\& Gardens'],
  ])('joins the parts of a name in %s', async (author, renamed) => {
    const app = openTestApp()
    const post = await createPost(app.blog, { author })
    await rename(app, 'parks', 'Parks & Gardens')
    expect((await app.blog.posts.read(post.id))?.author).toBe(renamed)
    expect(await visit(app, '/authors/gardens')).toBe('301 /authors/parks-gardens')
  })

  test('renames the linked account, so that its new posts have the new name', async () => {
    const app = openTestApp()
    const { authors, profiles } = app.blog
    await authors.add({ name: 'zoe', role: 'author', displayName: 'Zoë Müller' }, by)
    await createPost(app.blog, { author: 'Zoë Müller' })
    await profiles.change([['author/zoë-müller', { account: 'zoe' }]], { by })
    await rename(app, 'zoë-müller', 'Zoë Berg')
    expect((await authors.read('zoe'))?.displayName).toBe('Zoë Berg')
  })

  test('does not redirect a name that only drafts had', async () => {
    const app = openTestApp()
    await createPost(app.blog, { author: 'Pen Name' })
    await createPost(app.blog, { author: 'Real Name', status: 'draft' })
    expect(await (await rename(app, 'real-name', 'Pen Name')).json()).toMatchObject({ changed: 1 })
    expect(await visit(app, '/authors/real-name')).toBe('404')
  })

  test('joins two profiles, unless that would hide a value', async () => {
    const app = openTestApp()
    const { profiles } = app.blog
    const post = await createPost(app.blog, { author: 'Ana' })
    await profiles.change([['author/ana', { description: 'Sails', image: '/a.png' }]], { by })
    await profiles.change([['author/anna', { description: 'Rows' }]], { by })
    expect((await rename(app, 'ana', 'Anna')).status).toBe(422)
    expect(await app.blog.posts.read(post.id)).toMatchObject({ author: 'Ana' })
    await profiles.change([['author/ana', { description: '' }]], { by })
    await rename(app, 'ana', 'Anna')
    expect(profiles.get('author/anna')).toMatchObject({ description: 'Rows', image: '/a.png' })
    await profiles.change([['author/anna', { image: '' }]], { by })
    expect(profiles.get('author/anna').image).toBe('')
  })
})

test('a list of authors keeps the pages and suffixes of those who remain', async () => {
  const app = openTestApp()
  const { id } = await createPost(app.blog, { author: 'Roy Lee, PhD' })
  const headers = { 'if-match': '*' }
  const save = async (authors: unknown[]): Promise<unknown> =>
    (await app.send('PATCH', `/api/posts/${id}`, { authors }, { headers })).json()
  expect(await save(['Roy Lee, PhD'])).toMatchObject({ author: 'Roy Lee, PhD' })
  expect(await save([{ name: 'Roy Lee' }, 'Cem'])).toMatchObject({ author: 'Roy Lee, PhD, Cem' })
  expect(await visit(app, '/authors/roy-lee')).toBe('200')
})

test('renaming a tag moves a section that is only autosaved', async () => {
  const app = openTestApp()
  const { id, revision } = await createPost(app.blog, { status: 'draft', tags: [] })
  const changes = { tags: 'wind, air', section: 'wind' }
  await app.blog.workingCopies.merge(id, by, { changes, basedOn: [revision] })
  await app.send('PATCH', '/api/tags/wind', { name: 'gale' })
  expect((await app.blog.workingCopies.read(id, 'UTC'))?.values.section).toBe('gale')
})

test('a revision that had lost the tag of its section can be restored', async () => {
  const app = openTestApp()
  const post = await createPost(app.blog, { tags: ['a', 'b'], section: 'a' })
  const path = `/api/posts/${post.id}`
  const send = (method: string, body: unknown) =>
    app.send(method, path, body, { headers: { 'if-match': '*' } })
  const { revision } = (await (await send('PATCH', { tags: ['b'] })).json()) as { revision: string }
  await send('PATCH', { section: 'b' })
  const old: unknown = await (await app.send('GET', `${path}/revisions/${revision}`)).json()
  expect(await (await send('PUT', old)).json()).toMatchObject({ tags: ['b'], section: '' })
})

test('a rule outranks the guess of a tag', async () => {
  const app = openTestApp()
  await createPost(app.blog, { tags: ['sea'] })
  const redirects = [{ from: '/tags/x/sea', to: 'https://sea.example/' }]
  await app.send('PATCH', '/api/redirects', { redirects }, { token: adminToken })
  expect(await visit(app, '/tags/x/sea')).toBe('301 https://sea.example/')
})

test('undoing a merge of tags restores both profiles and the section', async () => {
  const app = openTestApp()
  const { blog, clock } = app
  const { id } = await createPost(blog, { tags: ['air', 'wind'], section: 'wind' })
  const both = await createPost(blog, { tags: ['gale', 'wind'], section: 'wind' })
  await blog.profiles.change(
    [
      ['tag/wind', { description: 'Gusts' }],
      ['tag/gale', { image: '/g.png' }],
    ],
    { by },
  )
  await blog.settle()
  const renamed = { from: 'wind', to: 'gale', sinceMs: clock.nowMs(), untilMs: Infinity }
  await renameTag(app, { tag: 'wind', by }, 'gale')
  await blog.settle()
  await undoTagRename(app, renamed, by)
  for (const each of [id, both.id])
    expect(await blog.posts.read(each)).toMatchObject({ section: 'wind' })
  expect(blog.profiles.get('tag/wind')).toMatchObject({ description: 'Gusts', image: '' })
  expect(blog.profiles.get('tag/gale')).toMatchObject({ description: '', image: '/g.png' })
})

test('erasing a person removes their profile, portrait and former names', async () => {
  const app = openTestApp()
  const { blog } = app
  await addAccount(blog, 'ana', 'author')
  await createPost(blog, { author: 'Firstname' })
  const bytes = Buffer.from('a portrait')
  const { hash } = (await blog.media.put({ name: 'a.png', contentType: 'image/png', by, bytes }))
    .file
  await blog.profiles.change([['author/firstname', { image: `/media/${hash}/a.png` }]], { by })
  for (const [from, name] of [
    ['firstname', 'Secondname'],
    ['secondname', 'Firstname'],
    ['firstname', 'Ana'],
  ]) {
    await blog.settle()
    await rename(app, from!, name!)
  }
  await setRule(app, '/team/secondname', '/authors/secondname')
  await setRule(app, '/shop', '/')
  await blog.profiles.change([['author/ana', { description: 'Sails', account: 'ana' }]], { by })
  const target = { kind: 'person', id: 'ana' } as const
  const counts = { profiles: 1, files: 1 }
  expect(await blog.erasures.preview(target)).toMatchObject({ counts })
  expect(await blog.erasures.erase(target, by)).toMatchObject({ counts })
  for (const key of ['profiles', 'redirects']) {
    const stored = await blog.riak.get({ type: 'sites', bucket: 'blog', key })
    const text = stored!.siblings.map(({ value }) => Buffer.from(value).toString()).join()
    expect(text).not.toMatch(/name\b|ana|Sails|media/)
  }
  expect(await blog.redirects.list()).toMatchObject([{ from: '/shop' }])
  expect(await visit(app, `/media/${hash}/a.png`)).toBe('404')
})

describe('a rule', () => {
  test.for(['', '/blog'])('names a post only while it is public, under "%s"', async (base) => {
    const app = openTestApp({ publicUrl: `https://blog.example${base}` })
    let post = await createPost(app.blog, { slug: 'plan', status: 'draft', aliases: ['2020/plan'] })
    const targets = ['/posts/plan', `https://blog.example${base}/posts/plan/#top`, '/2020/plan']
    for (const [n, to] of targets.entries()) await setRule(app, `${base}/r${n}`, to)
    const visitAll = () => Promise.all(targets.map((_, n) => visit(app, `${base}/r${n}`)))
    expect(await visitAll()).toEqual(['404', '404', '404'])
    post = await savePost(app.blog, post, { status: 'published' })
    expect(await visit(app, `${base}/r0`)).toBe(`301 ${base}/posts/plan`)
    expect((await visitAll()).join()).not.toContain('404')
    post = await savePost(app.blog, post, { slug: 'new' })
    expect(await visit(app, `${base}/r0`)).toBe(`301 ${base}/posts/new`)
    for (const status of ['draft', 'deleted'] as const) {
      post = await savePost(app.blog, post, { status })
      expect(await visitAll()).toEqual(['404', '404', '404'])
    }
  })

  test.for([
    '/*',
    '//*',
    '/%2A',
    '/',
    'old',
    '/a?b',
    '/a/../b',
    '/a*',
    '/api/a',
    '/feed.rss',
    '/Tags',
  ])('from %s is refused', (from) =>
    expect(setRule(openTestApp(), from, '/new')).rejects.toThrow('cannot redirect'),
  )

  test.for([['/tags/Foo', '/tags/foo'], ['/media/2020/a.jpg'], ['/assets/a.pdf'], ['/posts']])(
    'from %s applies',
    async ([from = '', path = from]) => {
      const app = openTestApp()
      await setRule(app, from, '/new')
      expect(await visit(app, path)).toBe('301 /new')
    },
  )
})

test('the API protects changes that If-Match has not seen, and lists rules only for admins', async () => {
  const app = openTestApp()
  const authorization = `Bearer ${adminToken}`
  const change = async (path: string, meanwhile: () => Promise<void>, body: object) => {
    const headers = { 'if-match': (await app.get(path, { authorization })).headers.get('etag')! }
    await meanwhile()
    return (await app.send('PATCH', path, body, { token: adminToken, headers })).status
  }
  const none = () => Promise.resolve()
  const clear = () => app.blog.profiles.change([['tag/sea', { description: '' }]], { by })
  expect(await change('/api/profiles/tags/sea', none, { description: 'Salt' })).toBe(200)
  expect(await change('/api/profiles/tags/sea', clear, { description: 'Wet' })).toBe(422)
  const redirects = [{ from: '/a', to: '/b', status: 301 }]
  expect(await change('/api/redirects', none, { redirects })).toBe(204)
  expect(await change('/api/redirects', () => setRule(app, '/a', '/c'), { redirects })).toBe(412)
  expect((await app.send('GET', '/api/redirects')).status).toBe(403)
})

test('readers get a profile from the API only through a public post, without its hidden parts', async () => {
  const app = openTestApp()
  await createPost(app.blog, { title: 'Public', author: 'Ana', tags: ['sea'] })
  await createPost(app.blog, { title: 'Draft', author: 'Ben', tags: ['air'], status: 'draft' })
  const names = ['author/ana', 'tag/sea', 'author/ben', 'tag/air'] as const
  const changes = names.map((name) => [name, { description: 'Shown <!-- secret -->' }] as const)
  await app.blog.profiles.change(changes, { by: 'ed' })
  await app.blog.settle()
  const responses = await Promise.all(
    names.map(async (name) => app.get(`/api/profiles/${name.replace('/', 's/')}`)),
  )
  expect(responses.map(({ status }) => status)).toEqual([200, 200, 404, 404])
  for (const response of responses.slice(0, 2))
    expect(await response.text()).toMatch(/"description":"Shown\s*"/)
})

test('a rule passes the query to this site, but not to another', async () => {
  const app = openTestApp()
  const rules = [
    { from: '/here', to: '/archive', status: 302 },
    { from: '/away', to: 'https://other.example/', status: 302 },
  ] as const
  await app.blog.redirects.set(rules, { by: 'ed' })
  const visit = async (path: string) => (await app.get(path)).headers.get('location')
  expect(await visit('/here?key=1')).toBe('/archive?key=1')
  expect(await visit('/away?key=1')).toBe('https://other.example/')
})
