/** Reply notifications: the checkbox in the comment form, and the preferences page. */

import { beforeEach, describe, expect, test } from 'vitest'

import { createMailKey } from '../../../../src/web/http/comments/mail-link.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import type { MailedComment } from '../../../../src/store/blog/blog.ts'
import { findHtmlErrors } from '../../../support/validate-html.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { sentForm } from '../../../support/sent-form.ts'
import { openTestApp, testSecret, type TestApp } from '../../../support/test-app.ts'

const typed = { author: 'Ana', email: 'ana@example.org', body: 'Why salt?' }

let app: TestApp
let postId: string

beforeEach(async () => {
  app = openTestApp({ sendsMail: true })
  postId = (await fillSampleBlog(app.blog)).get('short') ?? ''
})

/** The comment form's fields, with the checkbox checked. */
async function formWith(fields: Readonly<Record<string, string>>): Promise<URLSearchParams> {
  const page = await (await app.get('/posts/short')).text()
  const form = sentForm(page, '/comments', { tick: ['1'] })
  for (const [name, value] of Object.entries(fields)) form.set(name, value)
  return form
}

/** Submits and approves a comment with notifications enabled. */
async function published(): Promise<MailedComment> {
  await app.form('/posts/short/comments', await formWith(typed))
  return approve(typed.body)
}

async function approve(body: string): Promise<MailedComment> {
  const { comments } = await app.blog.comments.queue({ status: 'pending', limit: 1, find: body })
  const { id } = comments[0]!
  await app.blog.comments.moderate(id, 'approved', 'a test')
  return (await app.blog.replyNotifications.read(`${postId}/${id}`))!.comment
}

describe('the reply notification checkbox', () => {
  test('appears only if email is configured, and is unchecked by default', async () => {
    const html = await (await app.get('/posts/short')).text()
    expect(html).toContain('Email me about replies')
    expect(sentForm(html, '/comments').has('answers')).toBe(false)
    const without = openTestApp()
    await fillSampleBlog(without.blog)
    expect(await (await without.get('/posts/short')).text()).not.toContain('Email me about')
  })

  test('requires an email address and stays checked after the error', async () => {
    const sent = await app.form('/posts/short/comments', await formWith({ ...typed, email: '' }))
    expect(sent.status).toBe(422)
    const html = await sent.text()
    expect(html).toMatch(/<p class="error" id="email-error">/)
    expect(sentForm(html, '/comments').get('answers')).toBe('1')
    expect(await findHtmlErrors(html)).toEqual([])
  })

  test('applies only to the submitted comment', async () => {
    expect((await published()).wantsAnswers).toBe(true)
    const fields = await formWith({ ...typed, body: 'Quietly.' })
    fields.delete('answers')
    await app.form('/posts/short/comments', fields)
    expect((await approve('Quietly.')).wantsAnswers).toBe(false)
  })
})

describe('the email preferences link', () => {
  let path: string
  let comment: MailedComment
  const wants = async () => (await app.blog.replyNotifications.readChoices(comment.reader)).wants
  const press = async (choice: string): Promise<Response> =>
    app.form(
      path,
      sentForm(await (await app.get(path)).text(), '/mail?', { button: ['choice', choice] }),
    )

  beforeEach(async () => {
    comment = await published()
    path = `/mail?key=${createMailKey({ reader: comment.reader, commentId: comment.id }, testSecret)}`
  })

  test('changes preferences only on POST', async () => {
    const opened = await app.get(path)
    const html = await opened.text()
    expect(await findHtmlErrors(html)).toEqual([])
    expect(html).toContain('Confirm email notifications for replies to your comments')
    expect(await wants()).toBeUndefined()
    const confirmed = await (await press('mail')).text()
    expect(confirmed).toContain('You will be emailed when someone replies')
    expect(await wants()).toBe(true)
    const quiet = await (await press('post')).text()
    expect(quiet).toContain('Reply notifications for “')
    const again = await (await press('mail')).text()
    expect(again).toContain('You will be emailed when someone replies')
    expect(await (await press('none')).text()).toContain('Reply notifications are turned off.')
    expect(await wants()).toBe(false)
  })

  test.each(['BLOG_UNAVAILABLE', 'BLOG_TIMEOUT'] as const)(
    'can unsubscribe from everything, but not one post, while the comment fails with %s',
    async (code) => {
      await app.form(path, { choice: 'mail' })
      app.blog.riak.faults.fail({ type: 'comments' }, new OperationError(code, 'no node answers'))
      expect(await (await app.get(path)).text()).toContain('value="none"')
      expect((await app.form(path, { choice: 'post' })).status).toBe(503)
      expect((await app.form(path, { 'List-Unsubscribe': 'One-Click' })).status).toBe(200)
      expect(await wants()).toBe(false)
    },
  )

  test.each(['post', 'none'])(
    'does not reverse the opt-out "%s" from a stale page',
    async (choice) => {
      const read = () => app.blog.replyNotifications.readChoices(comment.reader)
      const optIn = sentForm(await (await app.get(path)).text(), '/mail?', {
        button: ['choice', 'mail'],
      })
      await app.form(path, optIn)
      await press(choice)
      const optedOut = await read()
      expect((await app.form(path, optIn)).status).toBe(409)
      expect(await read()).toEqual(optedOut)
    },
  )

  test('does not expose the email hash', () => {
    const key = path.split('key=')[1] ?? ''
    expect(path + Buffer.from(key, 'base64url').toString()).not.toContain(comment.reader)
  })

  test('opens an uncached, noindex page that does not show the email address', async () => {
    const opened = await app.get(path)
    const html = await opened.text()
    expect(html).not.toContain('ana@')
    expect(html).toContain('<meta name="robots" content="noindex">')
    expect(opened.headers.get('cache-control')).toBe('private, no-store')
    expect(opened.headers.get('referrer-policy')).toBe('strict-origin')
  })

  test('supports one-click unsubscribe from any origin', async () => {
    const sent = await app.form(
      path,
      { 'List-Unsubscribe': 'One-Click' },
      { origin: 'https://mail.example', 'sec-fetch-site': 'cross-site' },
    )
    expect(sent.status).toBe(200)
    expect(await wants()).toBe(false)
  })

  test('rejects a missing or modified key', async () => {
    const [start = '', key = ''] = path.split('key=')
    const changed = Buffer.from(key, 'base64url')
    // After the 28 bytes of IV and tag, flipping a ciphertext bit flips the same bit of the email hash.
    const other = comment.reader.startsWith('f') ? 'e' : 'f'
    changed[28]! ^= comment.reader.charCodeAt(0) ^ other.charCodeAt(0)
    const forged = `${start}key=${changed.toString('base64url')}`
    for (const each of ['/mail', '/mail?key=', forged]) {
      expect((await app.get(each)).status).toBe(404)
      expect((await app.form(each, { choice: 'none' })).status).toBe(404)
    }
  })

  test('can still unsubscribe after the comment is erased', async () => {
    await app.blog.erasures.erase({ kind: 'comment', id: comment.id }, 'a test')
    const html = await (await app.get(path)).text()
    expect(html).not.toContain('/comments/')
    await press('none')
    expect(await wants()).toBe(false)
  })
})
