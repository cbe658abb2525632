/** A form cannot reverse a retraction that its page did not display. The same form, reloaded, can. */

import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { createApp } from '../../../../../src/web/http/app.tsx'
import type { PostInput } from '../../../../../src/store/blog/blog.ts'
import { changeProfile } from '../../../../support/change-account.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../../support/open-blog.ts'
import { realClock } from '../../../../support/real-clock.ts'
import { bulkPublishForm, sentForm } from '../../../../support/sent-form.ts'
import { addFromLibrary, sendAs, severalSites, signIn } from '../../../../support/several-sites.ts'
import {
  plainText,
  openEditorSession,
  submitAndConfirm,
  writerAt,
} from '../../../../support/writers.ts'

type Fields = Readonly<Record<string, string>>

const skipped = 'after you opened the page'
const byBen = { ifMatch: '*', mode: 'change', by: 'ben' } as const

/** The fields of the form whose HTML contains `marker`. */
function readForm(html: string, marker: string): Fields {
  const form = html.match(/<form .*?<\/form>/gs)?.find((each) => each.includes(marker))
  return Object.fromEntries(sentForm(form ?? '', 'method="post"'))
}

async function setUp(status: 'draft' | 'published' = 'published') {
  const blog = await blogOn(memoryRiak())
  const config = {
    publicUrl: 'https://blog.example',
    trustProxy: 0,
    secret: 'secret',
    sendsMail: true,
  }
  const app = createApp({ blog, clock: realClock(), log: recordingLog(), config })
  const ana = await writerAt(app, blog, 'ana', 'admin')
  const { post } = await blog.posts.create({ title: 'Post', body: 'Text', status }, { by: 'ana' })
  /** @returns the resulting page. */
  const submit = async (path: string, fields: Fields): Promise<string> => {
    const response = await submitAndConfirm(ana, path, fields)
    const location = response.headers.get('location')
    return (location === null ? response : await ana.get(location)).text()
  }
  /** Loads a form. @returns a function that submits it. */
  const open = async (path: string, marker: string, fields: Fields) => {
    const form = readForm(await (await ana.get(path)).text(), marker)
    return () => submit(path, { ...form, ...fields })
  }
  const undo = (path: string, html: string) =>
    submit(path, { undo: /name="undo" value="([^"]*)"/.exec(html)![1]! })
  return { app, blog, ana, post, open, submit, undo }
}

test('every form that saves is a <Form>, whose values browsers do not restore after Back', () => {
  const root = 'src/web/http'
  const withOwnForm = readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.tsx?$/.test(path))
    .filter((path) => /<form\s[^>]*method=(?!"get")/.test(readFileSync(`${root}/${path}`, 'utf8')))
  // The comment form has no version, and its folder cannot import `pages`.
  expect(withOwnForm.sort()).toEqual(['comments/comment-form.tsx', 'pages/form.tsx'])
})

describe('bulk actions on posts', () => {
  const retractions: [string, PostInput[]][] = [
    ['deleted', [{ status: 'deleted' }]],
    ['withdrawn', [{ status: 'deleted', withdrawn: '2026-01-01T00:00:00.000Z' }]],
    ['published and unpublished', [{ status: 'published' }, { status: 'draft' }]],
    ['unpublished again', [{ status: 'draft' }]],
  ]

  test.each(retractions)('Publish skips a post that was %s since', async (_name, saves) => {
    const { blog, post, open } = await setUp('draft')
    const fields = { 'post[]': post.id, do: 'published' }
    const publish = await open('/admin/posts', 'post[]', fields)
    for (const input of saves) await blog.posts.save(post.id, input, byBen)
    expect(await publish()).toMatch(/1 post was skipped[^<]*<\/p><ul><li dir="auto">\w/)
    const { status } = (await blog.posts.read(post.id))!
    expect(status).toBe(saves.at(-1)!.status)
  })

  test.each(retractions)('Undo skips a post that was %s since', async (_name, saves) => {
    const { blog, post, submit, undo } = await setUp()
    const page = await submit('/admin/posts', { 'post[]': post.id, do: 'draft' })
    for (const input of saves) await blog.posts.save(post.id, input, byBen)
    expect(plainText(await undo('/admin/posts', page))).toContain('1 post was skipped')
    expect((await blog.posts.read(post.id))?.status).toBe(saves.at(-1)!.status)
  })

  test('only a list that displays a deleted post restores it', async () => {
    const { blog, post, open, submit, undo } = await setUp('draft')
    const published = await submit('/admin/posts', await bulkPublishForm(blog, post.id))
    const fields = { every: post.id, do: 'draft' }
    const unpublish = await open('/admin/posts', 'post[]', fields)
    await blog.posts.save(post.id, { status: 'deleted' }, byBen)
    await unpublish()
    await undo('/admin/posts', published)
    await submit('/admin/posts', { ...fields, do: 'published' })
    expect((await blog.posts.read(post.id))?.status).toBe('deleted')
    await (
      await open('/admin/posts?shelf=deleted', 'post[]', fields)
    )()
    expect((await blog.posts.read(post.id))?.status).toBe('draft')
  })

  test('Publish includes a draft that was only edited since', async () => {
    const { blog, post, open } = await setUp('draft')
    const publish = await open('/admin/posts', 'post[]', { every: post.id, do: 'published' })
    await blog.posts.save(post.id, { body: 'Better' }, { ...byBen, by: 'ana' })
    await publish()
    expect(await blog.posts.read(post.id)).toMatchObject({ status: 'published', body: 'Better' })
  })
})

test('restoring a revision leaves comments closed and the post web only', async () => {
  const { blog, ana, post, submit } = await setUp()
  const flags = { commentsClosed: true, webOnly: true }
  const saved = await blog.posts.save(post.id, { body: 'Worse', ...flags }, byBen)
  await submit(`/admin/posts/${post.id}/history`, {
    was: saved!.post.revision,
    restore: post.revision,
  })
  expect(await blog.posts.read(post.id)).toMatchObject({ body: 'Worse', ...flags })
  const editor = await openEditorSession(ana, post.id)
  await editor.press('keep')
  expect(await blog.posts.read(post.id)).toMatchObject({ body: 'Text', ...flags })
})

test('a stale library page does not restore a removed crosspost', async () => {
  const sites = await severalSites(memoryRiak(), ['blog', 'other'])
  const [home, here] = [sites.site('blog'), sites.site('other')]
  const { post } = await home.blog.posts.create({ title: 'Post', status: 'published' }, byBen)
  await home.blog.settle()
  await signIn(home, 'ada')
  const cookie = await signIn(here, 'ada')
  const load = async () => readForm((await here.read('/admin/library', { cookie })).text, post.id)
  const stale = await load()
  const id = await addFromLibrary(sites, 'other', { site: 'blog', post: post.id })
  await here.blog.posts.save(id, { status: 'deleted' }, byBen)
  const response = await sendAs('ada', here, '/admin/library', stale)
  expect((await here.blog.posts.read(id))?.status).toBe('deleted')
  expect(await response.text()).toContain(skipped)
  await sendAs('ada', here, '/admin/library', await load())
  expect((await here.blog.posts.read(id))?.status).toBe('published')
  await sites.close()
})

test.each([
  ['about', 'Main Street', ['Main Stret', '']],
  ['tagline', 'Main Street', ['Main Stret', '']],
  ['about', 'I live at 1 Main Street. Hello!', ['I live at 1 Main Street. Helo!', 'Helo!']],
  ['comments', 'open', ['closed', 'open', 'closed']],
  ['commentDays', '60', [30, 7]],
  ['commentOrigins', 'https://a.example', [[], ['https://a.example'], []]],
])(
  'a stale settings form skips %s and saves its other fields',
  async (name, text, [first, ...later]) => {
    const { blog, open } = await setUp()
    await blog.changeSettings({ [name]: first }, 'ben')
    const load = () => open('/admin/settings', 'was-title', { [name]: text, title: 'New' })
    const save = await load()
    for (const value of later) await blog.changeSettings({ [name]: value }, 'ben')
    const page = await save()
    expect(await blog.settings()).toMatchObject({ [name]: later.at(-1), title: 'New' })
    expect(page).toContain(skipped)
    expect(page).toContain(`${text}</textarea>`)
    await (
      await load()
    )()
    expect(await blog.settings()).not.toMatchObject({ [name]: later.at(-1) })
  },
)

test('a stale settings form clears a field that was edited since, and can be sent twice', async () => {
  const { blog, open } = await setUp()
  await blog.changeSettings({ about: 'Main Stret' }, 'ben')
  const save = await open('/admin/settings', 'was-title', { about: '', title: 'New' })
  await blog.changeSettings({ about: 'Main Street' }, 'ben')
  expect(await save()).not.toContain(skipped)
  expect(await save()).not.toContain(skipped)
  expect(await blog.settings()).toMatchObject({ about: '', title: 'New' })
})

test('a stale appearance form skips cleared CSS and a hidden widget, and saves its other fields', async () => {
  const { blog, open } = await setUp()
  await blog.changeSettings({ look: { css: 'p{color:red}' } }, 'ben')
  const fields = { css: 'p{color:blue}', 'block-tags-title': 'Topics', home: 'list' }
  const load = () => open('/admin/appearance', 'id="look"', fields)
  const save = await load()
  const blocks = [{ id: 'about', isHidden: true }]
  await blog.changeSettings({ look: { blocks } }, 'ben')
  const page = await save()
  expect((await blog.settings()).look).toEqual({ blocks, home: 'list' })
  expect(page).toContain(skipped)
  expect(page).toContain(`${fields.css}</textarea>`)
  const saveReloaded = await load()
  expect(await saveReloaded()).not.toContain(skipped)
  expect((await blog.settings()).look.css).toBe(fields.css)
})

test('a stale content type form skips a removed field and a cleared template, and saves its title', async () => {
  const { blog, open } = await setUp()
  const empty = { type: 'object', title: 'Staff', properties: {} } as const
  const properties = { pay: { type: 'number', title: 'Pay' } } as const
  const schema = { ...empty, properties, 'x-template': 'Earns {{pay}}' }
  await blog.changeSettings({ kinds: [{ name: 'staff', schema }] }, 'ben')
  const fields = { do: 'save', title: 'Crew', 'title-0': 'Salary', template: 'Gets {{pay}}' }
  const save = await open('/admin/kinds?kind=staff', 'name="was"', fields)
  await blog.changeSettings({ kinds: [{ name: 'staff', schema: empty }] }, 'ben')
  const page = await save()
  expect((await blog.settings()).kinds[0]?.schema).toEqual({ ...empty, title: 'Crew' })
  expect(page).toContain(`${skipped}: Template, Salary`)
})

describe('a stale profile form', () => {
  async function withClearedProfile(fields: Fields) {
    const { blog, open, submit } = await setUp()
    await changeProfile(blog, 'ana', { url: 'https://a.example/', email: 'ana@a.example' })
    const save = await open('/admin/account', 'name="displayName"', fields)
    await changeProfile(blog, 'ana', { url: '', email: '' })
    return { page: await save(), submit, read: () => blog.authors.read('ana') }
  }
  const expected = { displayName: 'Anna', url: '', email: '' }

  test('saves only the fields that it changed', async () => {
    const { page, read } = await withClearedProfile({ displayName: 'Anna' })
    expect(await read()).toMatchObject(expected)
    expect(page).not.toContain(skipped)
  })

  test('skips a field that was cleared since', async () => {
    const fields = { displayName: 'Anna', url: 'https://a.example/ana' }
    const { page, read } = await withClearedProfile(fields)
    expect(await read()).toMatchObject(expected)
    expect(page).toContain(skipped)
  })

  test('is still stale after a validation error', async () => {
    const { page, submit, read } = await withClearedProfile({ displayName: 'A'.repeat(1000) })
    expect(page).toContain('aria-invalid')
    await submit('/admin/account', { ...readForm(page, 'name="displayName"'), displayName: 'Anna' })
    expect(await read()).toMatchObject(expected)
  })
})

describe('a form that predates a retraction', () => {
  async function expectSkipped(
    load: () => Promise<() => Promise<string>>,
    retract: () => Promise<unknown>,
    isReversed: () => Promise<boolean>,
  ): Promise<void> {
    const submit = await load()
    await retract()
    const page = await submit()
    expect(await isReversed()).toBe(false)
    expect(page).toContain(skipped)
    await (
      await load()
    )()
    expect(await isReversed()).toBe(true)
  }

  test.each([
    ['promote a demoted user', 'role'],
    ['reactivate an account that was closed again', 'reactivate'],
  ])('does not %s', async (_name, action) => {
    const {
      blog: { authors },
      open,
    } = await setUp()
    await authors.add({ name: 'cy', role: 'admin' }, 'ben')
    if (action === 'reactivate') await authors.close('cy', 'ben')
    await expectSkipped(
      () =>
        open('/admin/people', `value="${action}"`, {
          do: action,
          name: 'cy',
          role: 'editor',
          review: '',
        }),
      () =>
        action === 'role'
          ? authors.setRole('cy', 'contributor', 'ben')
          : authors.setRole('cy', 'author', 'ben').then(() => authors.close('cy', 'ben')),
      async () => (await authors.read('cy'))?.role === 'editor',
    )
  })

  test('does not turn the newsletter on', async () => {
    const {
      blog: { newsletter },
      open,
    } = await setUp()
    await expectSkipped(
      () => open('/admin/subscribers', 'value="on"', { do: 'on' }),
      () => newsletter.setEnabled(true, 'ben').then(() => newsletter.setEnabled(false, 'ben')),
      async () => (await newsletter.read()).isOn,
    )
  })

  test('does not add a removed site', async () => {
    const {
      blog: { otherSites },
      open,
    } = await setUp()
    const site = { name: 'other', url: 'https://other.example' }
    await otherSites.add(site, 'ben')
    await expectSkipped(
      () => open('/admin/sites', 'value="add"', site),
      () => otherSites.remove('other', 'ben'),
      async () => (await otherSites.list()).length > 0,
    )
  })

  test('does not add a removed content type', async () => {
    const { blog, open, submit } = await setUp()
    const fields = { do: 'make', title: 'Boat' }
    await submit('/admin/kinds', fields)
    await expectSkipped(
      () => open('/admin/kinds', 'value="make"', fields),
      () => submit('/admin/kinds', { do: 'remove', kind: 'boat' }),
      async () => (await blog.settings()).kinds.length > 0,
    )
  })
})

describe('moderation', () => {
  async function withComment() {
    const fixture = await setUp()
    const { app, blog, post, open } = fixture
    const input = { author: 'Cy', body: 'Hello' }
    const { id } = (await blog.comments.add(post.id, input, { verdict: 'approved' }))!.comment
    const { token } = await blog.tokens.create({ name: 'script', scope: 'write' })
    const request = async (headers: Fields, status?: string) =>
      app.request(`/api/comments/${id}`, {
        headers: {
          authorization: `Bearer ${token}`,
          'content-type': 'application/json',
          ...headers,
        },
        ...(status && { method: 'PATCH', body: JSON.stringify({ status }) }),
      })
    return {
      ...fixture,
      id,
      request,
      readEtag: async () => (await request({})).headers.get('etag')!,
      readStatus: async () => (await blog.comments.read(id))?.status,
      remove: await open('/admin/comments?status=approved', 'name="shown"', {
        all: 'deleted',
        'every-above': 'yes',
      }),
    }
  }

  test.each([
    ['restored and deleted it since', [], ['approved', 'deleted']],
    ['also deleted it since', [], ['deleted']],
    ['had deleted it first', ['deleted'], []],
  ] as const)(
    'Undo leaves a comment deleted if another moderator %s',
    async (_name, before, after) => {
      const { blog, id, remove, undo, readStatus } = await withComment()
      for (const status of before) await blog.comments.moderate(id, status, 'ben')
      const page = await remove()
      for (const status of after) await blog.comments.moderate(id, status, 'ben')
      await undo('/admin/comments', page)
      expect(await readStatus()).toBe('deleted')
    },
  )

  test('Undo reverses a deletion that was submitted twice', async () => {
    const { remove, undo, readStatus } = await withComment()
    await remove()
    await undo('/admin/comments', await remove())
    expect(await readStatus()).toBe('approved')
  })

  test('an approval with a stale If-Match gets 412, although the status is the same', async () => {
    const { request, readEtag, readStatus } = await withComment()
    await request({}, 'deleted')
    const stale = await readEtag()
    expect((await request({ 'if-none-match': stale })).status).toBe(304)
    expect((await request({ 'if-match': '*' }, 'approved')).status).toBe(200)
    await request({}, 'deleted')
    expect((await request({ 'if-match': stale }, 'approved')).status).toBe(412)
    expect(await readStatus()).toBe('deleted')
    await request({ 'if-match': await readEtag() }, 'approved')
    expect(await readStatus()).toBe('approved')
  })

  test('an If-Match from before an edit can delete the comment but not approve it', async () => {
    const { blog, id, request, readEtag, readStatus } = await withComment()
    const headers = { 'if-match': await readEtag() }
    await blog.comments.edit(id, { body: 'Edited' })
    expect((await request(headers, 'approved')).status).toBe(412)
    await request(headers, 'deleted')
    expect(await readStatus()).toBe('deleted')
  })
})

test('only moderators see the edit that a stale comment form replaced', async () => {
  const { app, blog, ana } = await setUp()
  await ana.post('/posts/post/comments', { body: 'Hello' })
  const [comment] = (await blog.comments.queue({ status: 'approved', limit: 1 })).comments
  const path = `/posts/post/comments/${comment!.id}/edit`
  const form = readForm(await (await ana.get(path)).text(), 'name="body"')
  await ana.post(path, { ...form, body: 'First tab' })
  const preview = await ana.post(path, { ...form, body: 'Second tab', preview: '1' })
  await ana.post(path, readForm(await preview.text(), 'name="body"'))
  expect(await (await ana.get('/admin/comments?status=approved')).text()).toContain('First tab')
  for (const publicPath of ['/posts/post', `/api/comments/${comment!.id}`]) {
    const text = await (await app.request(publicPath)).text()
    expect(text).toContain('Second tab')
    expect(text).not.toContain('First tab')
  }
})
