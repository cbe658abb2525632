import { expect, test } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { openTestApp } from '../../../../support/test-app.ts'

test('a partial autosave fails while its post is unreadable, and inherits the other fields on retry', async () => {
  const app = openTestApp()
  const { post } = await app.blog.posts.create({ title: 'Tides', body: 'Low.' }, { by: 'ed' })
  const sent = { fields: { body: 'High.' }, basedOn: [post.revision], replaces: [] }
  const autosave = () => app.send('PUT', `/api/posts/${post.id}/draft`, sent)
  app.blog.riak.faults.fail(
    { type: 'posts' },
    new OperationError('BLOG_UNAVAILABLE', 'no node answers'),
  )
  expect((await autosave()).status).toBe(503)
  app.blog.riak.faults.clear()
  expect(await (await autosave()).json()).toMatchObject({
    versions: [{ fields: { title: 'Tides', body: 'High.' } }],
  })
})

test('an autosave of a published post can be read back, and does not change the post', async () => {
  const app = openTestApp()
  const input = { title: 'Tides', body: 'Low.', status: 'published' } as const
  const { post } = await app.blog.posts.create(input, { by: 'ed' })
  const path = `/api/posts/${post.id}`
  await app.send('PUT', `${path}/draft`, { fields: { body: 'High.' } })
  expect(await (await app.send('GET', `${path}/draft`)).json()).toMatchObject({
    versions: [{ fields: { ...input, body: 'High.' } }],
  })
  expect(await (await app.send('GET', path)).json()).toMatchObject({
    ...input,
    revision: post.revision,
  })
})
