/** A comment's author, and nobody else, can edit or delete it for ten minutes. */

import { beforeEach, describe, expect, test } from 'vitest'

import { commentEditMs } from '../../../../src/web/http/comments/own-comments.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

let app: TestApp
let ticket: string
let postId: string

const typed = { author: 'Ada', email: 'ada@example.org', url: '', body: 'First & *best*' }
const path = '/posts/short/comments'

interface SubmittedComment {
  readonly id: string
  readonly cookie: string
  readonly edit: string
}

beforeEach(async () => {
  app = openTestApp()
  const ids = await fillSampleBlog(app.blog)
  postId = ids.get('short') ?? ''
  const html = await (await app.get('/posts/short')).text()
  ticket = /name="ticket" value="([^"]*)"/.exec(html)?.[1] ?? ''
})

async function send(fields: Record<string, string> = {}, cookie = ''): Promise<SubmittedComment> {
  const sent = await app.form(path, { ticket, ...typed, ...fields }, { cookie })
  const set = sent.headers.get('set-cookie') ?? ''
  const ids = [...set.matchAll(/([0-9A-Z]{26})-/g)].map((match) => match[1] ?? '')
  const id = ids.at(-1) ?? ''
  return { id, cookie: set.split(';')[0] ?? '', edit: `${path}/${id}/edit` }
}

const readText = async (answer: Promise<Response>): Promise<string> => (await answer).text()
const stored = async (id: string): Promise<{ body?: string; status?: string }> =>
  (await app.blog.comments.read(id)) ?? {}

describe('within the comment edit window', () => {
  test('only the author sees the edit link and its deadline', async () => {
    const { cookie, edit } = await send()
    const own = await readText(app.get('/posts/short', { cookie }))
    expect(own).toContain(`<a href="${edit}" rel="nofollow">Edit or delete</a> (until 12:10 UTC)`)
    expect(await readText(app.get('/posts/short'))).not.toContain('/edit"')
  })

  test('an approved comment has its edit link in the thread', async () => {
    const { id, cookie, edit } = await send()
    await app.blog.comments.moderate(id, 'approved', 'moderator')
    const html = await readText(app.get('/posts/short', { cookie }))
    const list = html.slice(html.indexOf('<ol class="comments">'), html.indexOf('id="respond"'))
    expect(list).toContain(edit)
    expect(html).not.toContain('comment-notice')
  })

  test('on a deleted post, an edit returns the text and deletion still works', async () => {
    const { id, cookie, edit } = await send()
    const on = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await app.blog.posts.save(postId, { status: 'deleted' }, on)
    const sent = await app.form(edit, { body: 'On second thoughts' }, { cookie })
    expect(sent.status).toBe(410)
    expect(await sent.text()).toContain('On second thoughts</textarea>')
    expect((await app.form(edit, { delete: '1' }, { cookie })).status).toBe(303)
    expect((await stored(id)).status).toBe('deleted')
  })

  test('an edit link works if its slug belongs to another post', async () => {
    const { id, cookie } = await send()
    await app.blog.posts.create({ title: 'Successor', status: 'published' }, { by: 'ann' })
    await app.form(`/posts/successor/comments/${id}/edit`, { body: 'Second' }, { cookie })
    expect((await stored(id)).body).toBe('Second')
  })

  test('an edit is stored, held for moderation and shown to its author', async () => {
    const { id, cookie, edit } = await send()
    await app.blog.comments.moderate(id, 'approved', 'moderator')
    expect(await readText(app.get(edit, { cookie }))).toContain('>First &amp; *best*</textarea>')
    const saved = await app.form(edit, { body: 'Second\r\nthoughts' }, { cookie })
    expect([saved.status, saved.headers.get('location')]).toEqual([
      303,
      '/posts/short?comment=held#comment-notice',
    ])
    expect(await stored(id)).toMatchObject({ body: 'Second\nthoughts', status: 'pending' })
    const own = await readText(app.get('/posts/short', { cookie }))
    expect(own).toContain('held for moderation')
    expect(own).toContain('Second<br')
    expect(await readText(app.get('/posts/short'))).not.toContain('thoughts')
  })

  test('a preview shows the new text and stores nothing', async () => {
    const { id, cookie, edit } = await send()
    const html = await readText(app.form(edit, { body: 'Now *new*', preview: '1' }, { cookie }))
    expect(html).toContain('Now <em>new</em>')
    expect(html).toContain('>Now *new*</textarea>')
    expect(await stored(id)).toMatchObject({ body: typed.body })
  })

  test.each([
    [' \n', 'enter a comment'],
    ['x'.repeat(40_000), 'This comment is too long'],
  ])('an invalid edit is rejected with an error message', async (body, words) => {
    const { id, cookie, edit } = await send()
    const answer = await app.form(edit, { body }, { cookie })
    expect(answer.status).toBe(422)
    expect(await answer.text()).toContain(words)
    expect(await stored(id)).toMatchObject({ body: typed.body })
  })

  test.each(['get', 'put'] as const)(
    'the form keeps the edited text when the %s of the comment fails',
    async (call) => {
      const { id, cookie, edit } = await send()
      app.blog.riak.faults.fail(
        { call, type: 'comments' },
        new OperationError('BLOG_UNAVAILABLE', 'no node'),
      )
      const answer = await app.form(edit, { body: 'Second' }, { cookie })
      const html = await answer.text()
      expect(answer.status).toBe(503)
      expect(html).toContain('>Second</textarea>')
      expect(html).toContain(`action="${edit}"`)
      app.blog.riak.faults.clear()
      expect((await app.form(edit, { body: 'Second' }, { cookie })).status).toBe(303)
      expect(await stored(id)).toMatchObject({ body: 'Second' })
    },
  )

  test('deleting a comment keeps its replies under a placeholder', async () => {
    const { id, cookie, edit } = await send()
    await app.blog.comments.moderate(id, 'approved', 'moderator')
    const answer = { author: 'Grace', body: 'An answer', parent: id }
    await app.blog.comments.add(postId, answer, { verdict: 'approved' })
    const gone = await app.form(edit, { delete: '1' }, { cookie })
    expect(gone.headers.get('location')).toBe('/posts/short?comment=deleted#comment-notice')
    expect(gone.headers.get('set-cookie')).toMatch(/^ringpost_own=; .*Max-Age=0/)
    expect(await stored(id)).toMatchObject({ status: 'deleted' })
    const html = await readText(app.get('/posts/short?comment=deleted'))
    expect(html).toContain('Your comment has been deleted.')
    expect(html).toMatch(/This comment is not available\.<\/p><ol[^>]*>.*An answer/s)
  })

  test('a visitor can edit each of several comments', async () => {
    const first = await send()
    const second = await send({ body: 'Another' }, first.cookie)
    for (const { edit } of [first, second]) {
      expect((await app.get(edit, { cookie: second.cookie })).status).toBe(200)
    }
  })

  test('editing a comment that a moderator deleted responds with 410', async () => {
    const { id, cookie, edit } = await send()
    await app.blog.comments.moderate(id, 'deleted', 'moderator')
    const answer = await app.form(edit, { body: 'Second' }, { cookie })
    expect(answer.status).toBe(410)
    expect(await stored(id)).toMatchObject({ status: 'deleted', body: typed.body })
  })
})

describe('comment editing is denied', () => {
  test('after the edit window, with an explanation and the submitted text', async () => {
    const { id, cookie, edit } = await send()
    app.clock.advance(commentEditMs)
    const answer = await app.form(edit, { body: 'Too late' }, { cookie })
    const html = await answer.text()
    expect(answer.status).toBe(403)
    expect(html).toContain('for ten minutes, in the browser')
    expect(html).toContain('>Too late</textarea>')
    expect(await stored(id)).toMatchObject({ body: typed.body })
    expect(await readText(app.get('/posts/short', { cookie }))).not.toContain('/edit"')
  })

  test('without the cookie, or with the cookie of another comment', async () => {
    const mine = await send()
    const other = await send({ body: 'Another' })
    for (const cookie of ['', 'ringpost_own=x', other.cookie]) {
      for (const fields of [{ body: 'Changed' }, { delete: '1' }]) {
        expect((await app.form(mine.edit, fields, { cookie })).status).toBe(403)
      }
      expect((await app.get(mine.edit, { cookie })).status).toBe(403)
    }
    expect(await stored(mine.id)).toMatchObject({ body: typed.body, status: 'pending' })
  })

  test('to someone who resubmits the same comment from another browser', async () => {
    const { id } = await send()
    await app.blog.comments.moderate(id, 'approved', 'moderator')
    const again = await app.form(path, { ticket, ...typed }, { 'user-agent': 'another browser' })
    expect(again.status).toBe(303)
    expect(again.headers.get('set-cookie')).toBeNull()
  })

  test('for a cross-site request', async () => {
    const { id, cookie, edit } = await send()
    const from = { cookie, 'sec-fetch-site': 'cross-site', origin: 'https://evil.example' }
    expect((await app.form(edit, { delete: '1' }, from)).status).toBe(403)
    expect(await stored(id)).toMatchObject({ status: 'pending' })
  })
})

describe('a comment submitted twice', () => {
  test('is stored once, and both responses allow its author to edit it', async () => {
    const sent = await Promise.all([send(), send()])
    expect(new Set(sent.map(({ id }) => id)).size).toBe(1)
    for (const { edit, cookie } of sent) expect((await app.get(edit, { cookie })).status).toBe(200)
  })

  test('does not extend the edit window', async () => {
    await send()
    app.clock.advance(commentEditMs - 60_000)
    const { cookie, edit } = await send()
    expect((await app.get(edit, { cookie })).status).toBe(200)
    app.clock.advance(60_000)
    expect((await app.get(edit, { cookie })).status).toBe(403)
  })

  test('is rejected with an explanation if its author deleted the first', async () => {
    const { cookie, edit } = await send()
    await app.form(edit, { delete: '1' }, { cookie })
    const again = await app.form(path, { ticket, ...typed })
    expect(again.status).toBe(422)
    const html = await again.text()
    expect(html).toContain('it was deleted')
    expect(html).toContain('>First &amp; *best*</textarea>')
  })
})
