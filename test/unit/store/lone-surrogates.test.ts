/** A client that truncates a string can send half of an emoji in any field. */

import { expect, test } from 'vitest'
import { systemClock } from '../../../src/common/adapters/system-clock.ts'
import { createStore } from '../../../src/library/create-store.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { searchOn } from '../../support/open-search.ts'
import { createPost } from '../../support/save-post.ts'
import { adminToken, openTestApp } from '../../support/test-app.ts'

const half = 'a\ud83d'
const replaced = 'a\ufffd'
const input = {
  title: half,
  body: half,
  status: 'published',
  type: 'recipe',
  data: { note: half, [half]: [half, '😀'] },
} as const
const stored = {
  title: 'a',
  body: replaced,
  data: { note: replaced, [replaced]: [replaced, '😀'] },
}

test('the library accepts lone surrogates in fields, field names and options', async () => {
  const blog = await blogOn(memoryRiak())
  const store = createStore(blog, {
    clock: systemClock(),
    log: recordingLog(),
    disconnect: () => blog.stop(),
    startSearch: () => Promise.resolve(searchOn(blog)),
  })
  const post = await store.posts.create(input, { by: half, idempotencyKey: half })
  expect(post).toMatchObject(stored)
  expect((await store.posts.update(post, input)).revision).toBe(post.revision)
  expect((await store.posts.list({ author: half })).posts).toMatchObject([{ id: post.id }])
  expect((await createPost(blog, { aliases: [half] })).aliases).toEqual([replaced])

  const add = () =>
    store.comments.add(post.id, { author: half, body: half }, { idempotencyKey: half })
  const comment = await add()
  expect(comment).toMatchObject({ author: 'a', body: replaced })
  expect((await add()).id).toBe(comment.id)
  expect(await store.comments.moderate(comment, 'spam', { by: half })).toMatchObject({
    status: 'spam',
  })
  await store.close()
})

test('the API accepts lone surrogates in custom fields', async () => {
  const response = await openTestApp().send('POST', '/api/posts', input)
  expect(await response.json()).toMatchObject(stored)
})

test('a choice with a lone surrogate matches the same choice in its content type', async () => {
  const app = openTestApp()
  const properties = { note: { type: 'string', enum: [half] } }
  const kinds = [{ name: 'recipe', schema: { type: 'object', title: 'Recipe', properties } }]
  const settings = await app.send(
    'PATCH',
    '/api/settings',
    { about: half, kinds },
    { token: adminToken },
  )
  expect(await settings.json()).toMatchObject({ about: replaced })
  const created = await app.send('POST', '/api/posts', { ...input, data: { note: half } })
  expect(await created.json()).toMatchObject({ data: { note: replaced } })
})
