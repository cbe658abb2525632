import { expect, test } from 'vitest'

import { apiToken } from '../../../../support/app-client.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { createPost, savePost } from '../../../../support/save-post.ts'
import { createBlogServer } from '../../../../support/writers.ts'

test('resolving a conflict needs the write scope and a revision that has the conflict', async () => {
  const blog = await blogOn(memoryRiak())
  const server = createBlogServer(blog)
  const base = await createPost(blog, { body: '- tea\n- milk' })
  await savePost(blog, base, { body: '- tea\n- oat milk' })
  const { id, revision, conflicts } = await savePost(blog, base, { body: '- tea' })
  const tokens = { read: await apiToken(blog, 'read'), write: await apiToken(blog, 'write') }
  const resolve = (ifMatch: string, token = tokens.write) =>
    server.request(`/api/posts/${id}/resolve`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${token}`,
        'content-type': 'application/json',
        'if-match': ifMatch,
      },
      body: JSON.stringify({ resolutions: [{ id: conflicts[0]!.id, keep: 'hidden' }] }),
    })

  expect((await resolve(revision, tokens.read)).status).toBe(403)
  expect((await resolve('*')).status).toBe(428)
  expect((await resolve('"unknown"')).status).toBe(412)
  expect((await resolve(base.revision)).status).toBe(422)
  expect(await (await resolve(revision)).json()).toMatchObject({
    body: '- tea\n- oat milk',
    conflicts: [],
  })
  expect((await resolve(revision)).headers.get('idempotent-replayed')).toBe('true')
})
