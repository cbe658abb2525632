/** Mail about answers, as whoever comments sees it: the box in the form, and the page behind the link in a mail. */

import { beforeEach, describe, expect, test } from 'vitest'

import { createMailKey } from '../../../src/http/comments/mail-link.ts'
import { OperationError } from '../../../src/kernel/errors.ts'
import type { MailedComment } from '../../../src/store/blog/blog.ts'
import { findHtmlErrors } from '../../support/validate-html.ts'
import { fillSampleBlog } from '../../support/sample-blog.ts'
import { sentForm } from '../../support/sent-form.ts'
import { openTestApp, testSecret, type TestApp } from '../../support/test-app.ts'

const typed = { author: 'Ana', email: 'ana@example.org', body: 'Why salt?' }

let app: TestApp
let postId: string

beforeEach(async () => {
  app = openTestApp({ sendsMail: true })
  postId = (await fillSampleBlog(app.blog)).get('short') ?? ''
})

/** What the comment form sends, with the box ticked. */
async function formWith(fields: Readonly<Record<string, string>>): Promise<URLSearchParams> {
  const page = await (await app.get('/posts/short')).text()
  const form = sentForm(page, '/comments', { tick: ['1'] })
  for (const [name, value] of Object.entries(fields)) form.set(name, value)
  return form
}

/** The comment that somebody sent with the box ticked, once it is published. */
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

describe('the box for mail about answers', () => {
  test('is there where this server sends mail, and never ticked beforehand', async () => {
    const html = await (await app.get('/posts/short')).text()
    expect(html).toContain('Email me about replies')
    expect(sentForm(html, '/comments').has('answers')).toBe(false)
    const without = openTestApp()
    await fillSampleBlog(without.blog)
    expect(await (await without.get('/posts/short')).text()).not.toContain('Email me about')
  })

  test('asks for the address where that is missing, and stays ticked', async () => {
    const sent = await app.form('/posts/short/comments', await formWith({ ...typed, email: '' }))
    expect(sent.status).toBe(422)
    const html = await sent.text()
    expect(html).toMatch(/<p class="error" id="email-error">/)
    expect(sentForm(html, '/comments').get('answers')).toBe('1')
    expect(await findHtmlErrors(html)).toEqual([])
  })

  test('is the wish of that comment alone', async () => {
    expect((await published()).wantsAnswers).toBe(true)
    const fields = await formWith({ ...typed, body: 'Quietly.' })
    fields.delete('answers')
    await app.form('/posts/short/comments', fields)
    expect((await approve('Quietly.')).wantsAnswers).toBe(false)
  })
})

describe('the link in a mail', () => {
  let path: string
  let comment: MailedComment
  const wants = async () => (await app.blog.replyNotifications.choicesOf(comment.reader)).wants
  const press = (html: string, choice: string): Promise<Response> =>
    app.form(path, sentForm(html, '/mail?', { button: ['choice', choice] }))

  beforeEach(async () => {
    comment = await published()
    path = `/mail?key=${createMailKey({ reader: comment.reader, commentId: comment.id }, testSecret)}`
  })

  test('changes nothing by being opened; its buttons do', async () => {
    const opened = await app.get(path)
    const html = await opened.text()
    expect(await findHtmlErrors(html)).toEqual([])
    expect(html).toContain('Confirm email notifications for replies to your comments')
    expect(await wants()).toBeUndefined()
    const confirmed = await (await press(html, 'mail')).text()
    expect(confirmed).toContain('You will be emailed when someone replies')
    expect(await wants()).toBe(true)
    const quiet = await (await press(confirmed, 'post')).text()
    expect(quiet).toContain('Reply notifications for “')
    const again = await (await press(quiet, 'mail')).text()
    expect(again).toContain('You will be emailed when someone replies')
    expect(await (await press(again, 'none')).text()).toContain(
      'Reply notifications are turned off.',
    )
    expect(await wants()).toBe(false)
  })

  test('stops all mail while its comment cannot be looked up, and refuses a choice about its post', async () => {
    await app.form(path, { choice: 'mail' })
    app.blog.failing.set('comments.read', new OperationError('BLOG_TIMEOUT', 'no index answers'))
    expect(await (await app.get(path)).text()).toContain('value="none"')
    expect((await app.form(path, { choice: 'post' })).status).toBe(503)
    expect((await app.form(path, { 'List-Unsubscribe': 'One-Click' })).status).toBe(200)
    expect(await wants()).toBe(false)
  })

  test('gives nobody who reads a log a hash to try addresses on', () => {
    const key = path.split('key=')[1] ?? ''
    expect(path + Buffer.from(key, 'base64url').toString()).not.toContain(comment.reader)
  })

  test('names no address, is kept by no cache and listed by no search engine', async () => {
    const opened = await app.get(path)
    const html = await opened.text()
    expect(html).not.toContain('ana@')
    expect(html).toContain('<meta name="robots" content="noindex">')
    expect(opened.headers.get('cache-control')).toBe('private, no-store')
    expect(opened.headers.get('referrer-policy')).toBe('strict-origin')
  })

  test('ends all mail by the button of a mail program, wherever that sends it from', async () => {
    const sent = await app.form(
      path,
      { 'List-Unsubscribe': 'One-Click' },
      { origin: 'https://mail.example', 'sec-fetch-site': 'cross-site' },
    )
    expect(sent.status).toBe(200)
    expect(await wants()).toBe(false)
  })

  test('works for the comment of one reader only', async () => {
    const [start = '', key = ''] = path.split('key=')
    const changed = Buffer.from(key, 'base64url')
    // Behind 28 bytes, each change of a byte changes the same one of the address's hash.
    const other = comment.reader.startsWith('f') ? 'e' : 'f'
    changed[28]! ^= comment.reader.charCodeAt(0) ^ other.charCodeAt(0)
    const forged = `${start}key=${changed.toString('base64url')}`
    for (const each of ['/mail', '/mail?key=', forged]) {
      expect((await app.get(each)).status).toBe(404)
      expect((await app.form(each, { choice: 'none' })).status).toBe(404)
    }
  })

  test('still ends all mail when the comment was erased', async () => {
    await app.blog.erasures.erase({ kind: 'comment', id: comment.id }, 'a test')
    const html = await (await app.get(path)).text()
    expect(html).not.toContain('/comments/')
    await press(html, 'none')
    expect(await wants()).toBe(false)
  })
})
