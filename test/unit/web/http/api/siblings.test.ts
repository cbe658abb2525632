import { expect, test } from 'vitest'

import { apiToken } from '../../../../support/app-client.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { createBlogServer } from '../../../../support/writers.ts'

async function openWithPost() {
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  const { post } = await blog.posts.create({ title: 'Zebrafish', body: '' }, { by: 'ann' })
  const at = { type: 'posts', bucket: 'blog', key: post.id }
  const stored = (await riak.get(at))!.siblings[0]!
  const read = async (scope: 'read' | 'write') =>
    createBlogServer(blog).request(`/api/posts/${post.id}/siblings`, {
      headers: { authorization: `Bearer ${await apiToken(blog, scope)}` },
    })
  return { riak, blog, at, stored, read }
}

test('siblings are hidden from a read-only token', async () => {
  const { read } = await openWithPost()
  expect((await read('read')).status).toBe(403)
})

test('lists an unreadable sibling next to the stored JSON of a readable one', async () => {
  const { riak, at, stored, read } = await openWithPost()
  await riak.put(at, { value: Buffer.from('{'), contentType: 'application/json' })
  const { siblings } = (await (await read('write')).json()) as { siblings: object[] }
  const value: unknown = JSON.parse(Buffer.from(stored.value).toString())
  expect(siblings).toContainEqual(expect.objectContaining({ value }))
  expect(siblings).toContainEqual(
    expect.objectContaining({ value: null, error: expect.any(String) as string }),
  )
})

test('an erased post returns 404 even if a sibling still holds its content', async () => {
  const { riak, blog, at, stored, read } = await openWithPost()
  await blog.erasures.erase({ kind: 'post', id: at.key }, 'ann')
  await riak.put(at, stored)
  expect((await read('write')).status).toBe(404)
  expect((await riak.get(at))!.siblings).toHaveLength(2)
})
