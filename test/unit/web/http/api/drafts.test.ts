import { expect, test } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { openTestApp } from '../../../../support/test-app.ts'

test('a partial autosave fails while its post is unreadable, and inherits the other fields on retry', async () => {
  const app = openTestApp()
  app.blog.addToken('A', 'write')
  const { post } = await app.blog.posts.create({ title: 'Tides', body: 'Low.' }, { by: 'ed' })
  const sent = { fields: { body: 'High.' }, basedOn: [post.revision], replaces: [] }
  const autosave = () => app.send('PUT', `/api/posts/${post.id}/draft`, sent, { token: 'A' })
  app.blog.failing.set('posts.read', new OperationError('BLOG_UNAVAILABLE', 'no node answers'))
  expect((await autosave()).status).toBe(503)
  app.blog.failing.clear()
  expect(await (await autosave()).json()).toMatchObject({
    versions: [{ fields: { title: 'Tides', body: 'High.' } }],
  })
})
