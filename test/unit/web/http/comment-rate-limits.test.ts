/** Rate limits on the comment forms. */

import { beforeEach, describe, expect, test } from 'vitest'

import {
  previewBurstMax,
  previewRefillMs,
  commentBurstMax,
} from '../../../../src/web/http/request/sender.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

const typed = { author: 'Ada', email: '', url: '', body: 'First & *best*' }
const path = '/posts/short/comments'

let app: TestApp
let ticket: string

beforeEach(async () => {
  app = openTestApp({ trustProxy: 1 })
  await fillSampleBlog(app.blog)
  const html = await (await app.get('/posts/short')).text()
  ticket = /name="ticket" value="([^"]*)"/.exec(html)?.[1] ?? ''
})

const from = (address: string, cookie = ''): Record<string, string> => ({
  'x-forwarded-for': address,
  ...(cookie === '' ? {} : { cookie }),
})

/** A comment just sent, with the cookie that lets its author change it. */
async function sendOwn(): Promise<{ edit: string; cookie: string }> {
  const sent = await app.form(path, { ticket, ...typed }, from('192.0.2.9'))
  const cookie = (sent.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
  const id = /([0-9A-Z]{26})-/.exec(cookie)?.[1] ?? ''
  return { edit: `${path}/${id}/edit`, cookie }
}

describe('preview rate limit', () => {
  test('is shared by new and edited comments, and responds with 429, Retry-After and the text', async () => {
    const { edit, cookie } = await sendOwn()
    const preview = (address: string, where: 'edit' | 'new'): Promise<Response> =>
      where === 'edit'
        ? app.form(edit, { body: 'Now *new*', preview: '1' }, from(address, cookie))
        : app.form(path, { ticket, ...typed, preview: '1' }, from(address))
    for (let n = 0; n < previewBurstMax; n++) {
      const shown = await preview('192.0.2.1', n % 2 === 0 ? 'edit' : 'new')
      expect([n, shown.status]).toEqual([n, 200])
    }
    for (const where of ['edit', 'new'] as const) {
      const rejected = await preview('192.0.2.1', where)
      expect([where, rejected.status]).toEqual([where, 429])
      expect(rejected.headers.get('retry-after')).toBe(String(previewRefillMs / 1_000))
      const html = await rejected.text()
      expect(html).toContain('Too many previews from your IP address. Try again in 3 seconds.')
      expect(html).toContain(
        where === 'edit' ? '>Now *new*</textarea>' : '>First &amp; *best*</textarea>',
      )
      expect(html).not.toMatch(/<em>(?:new|best)<\/em>/)
    }
    expect((await preview('192.0.2.2', 'edit')).status).toBe(200)
    app.clock.advance(previewRefillMs)
    expect((await preview('192.0.2.1', 'edit')).status).toBe(200)
    // Saving has a separate limit.
    const saved = await app.form(edit, { body: 'Now *new*' }, from('192.0.2.1', cookie))
    expect(saved.status).toBe(303)
  })
})

describe('comment rate limit', () => {
  test('does not count comments on a missing post', async () => {
    for (let n = 0; n < commentBurstMax * 2; n++) {
      const lost = await app.form('/posts/nowhere/comments', typed, from('192.0.2.1'))
      expect([n, lost.status]).toEqual([n, 404])
      expect(await lost.text()).toContain('>First &amp; *best*</textarea>')
    }
    expect((await app.form(path, { ticket, ...typed }, from('192.0.2.1'))).status).toBe(303)
  })

  test('responds with 404 for a missing post even when the limit is exceeded', async () => {
    for (let n = 0; n < commentBurstMax; n++) {
      const body = `number ${n}`
      const sent = await app.form(path, { ticket, ...typed, body }, from('192.0.2.1'))
      expect(sent.status).toBe(303)
    }
    const rejected = await app.form(path, { ticket, ...typed, body: 'more' }, from('192.0.2.1'))
    expect(rejected.status).toBe(429)
    expect(rejected.headers.get('retry-after')).toMatch(/^\d+$/)
    const lost = await app.form('/posts/nowhere/comments', typed, from('192.0.2.1'))
    expect(lost.status).toBe(404)
  })
})

describe('editing a comment', () => {
  test('responds with 410 and the text if the comment was deleted', async () => {
    const { edit, cookie } = await sendOwn()
    const id = /comments\/(\w+)\/edit/.exec(edit)?.[1] ?? ''
    await app.blog.comments.moderate(id, 'deleted', 'ann')
    const rejected = await app.form(
      edit,
      { body: 'Two <hours> of work' },
      from('192.0.2.9', cookie),
    )
    expect(rejected.status).toBe(410)
    expect(await rejected.text()).toContain('Two &lt;hours&gt; of work</textarea>')
  })
})
