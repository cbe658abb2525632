/** Nothing of a failure remains once it is over, and an action that succeeded is reported as such. */

import { beforeEach, expect, test, vi } from 'vitest'

import { encodeSelection } from '../../../../src/web/http/admin/moderation/moderation-form.ts'
import { pageRetryMs, pageStaleMs } from '../../../../src/web/http/cache/page-cache.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { emptySettings } from '../../../../src/store/blog/blog.ts'
import { addAccount, openTestApp, startSession, type TestApp } from '../../../support/test-app.ts'

const unavailable = new OperationError('BLOG_UNAVAILABLE', 'no node is reachable')

let app: TestApp
let id: string

beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ann', 'admin')
  id = (await app.blog.posts.create({ title: 'Boats', status: 'published' }, { by: 'ann' })).post.id
})

test('an error during the first request does not fail later requests', async () => {
  // The layout tolerates every failed read, so no Riak fault can fail it.
  vi.spyOn(app.blog, 'settings').mockResolvedValueOnce({
    ...emptySettings,
    get menu(): never {
      throw new Error('transient')
    },
  })
  expect((await app.get('/')).status).toBe(500)
  expect((await app.get('/')).status).toBe(200)
})

test('the first reader after an outage gets no outage banner', async () => {
  await app.get('/posts/boats')
  app.blog.riak.faults.fail({}, unavailable)
  app.clock.advance(pageStaleMs)
  expect((await app.get('/posts/boats')).headers.get('ringpost-stale')).toBe('1')
  app.blog.riak.faults.clear()
  app.clock.advance(pageRetryMs)
  expect((await app.get('/posts/boats')).headers.get('ringpost-stale')).toBeNull()
})

/** Submits a form while a list cannot be loaded, then presses Undo on the resulting page. */
async function submitAndUndo(path: string, fields: Record<string, string>, type: string) {
  const headers = { ...(await startSession(app.blog, 'ann')), origin: 'https://blog.example' }
  app.blog.riak.faults.fail({ call: 'queryIndex', type }, unavailable)
  const submitted = await app.form(path, fields, headers)
  const result = await app.get(submitted.headers.get('location') ?? '', headers)
  expect(result.status).toBe(200)
  const undo = /name="undo" value="([^"]+)"/.exec(await result.text())?.[1] ?? ''
  expect(undo).not.toBe('')
  await app.form(path, { undo }, headers)
  expect((await app.get(path, headers)).status).toBe(503)
}

test('a bulk action offers Undo although the post list cannot be loaded', async () => {
  await submitAndUndo('/admin/posts', { 'post[]': id, do: 'draft' }, 'drafts')
  expect((await app.blog.posts.read(id))?.status).toBe('published')
})

test('moderation offers Undo although the queue cannot be loaded', async () => {
  await app.blog.comments.add(id, { author: 'Ada', body: 'Hello' }, { verdict: 'pending' })
  const comment = (await app.blog.comments.queue({ status: 'pending', limit: 1 })).comments[0]!
  await submitAndUndo(
    '/admin/comments',
    { 'pick[]': encodeSelection(comment), all: 'spam' },
    'comments',
  )
  expect((await app.blog.comments.read(comment.id))?.status).toBe('pending')
})
