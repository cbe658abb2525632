import { afterAll, beforeAll, expect, test } from 'vitest'

import type { Blog } from '../../../../../src/store/blog/blog.ts'
import {
  apiToken,
  appToken,
  metaWeblogClient,
  micropubClient,
} from '../../../../support/app-client.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { createBlogServer, writerAt, type Server } from '../../../../support/writers.ts'

let blog: Blog
let server: Server
let token: string
beforeAll(async () => {
  blog = await blogOn(memoryRiak(), { isSingleNode: true })
  server = createBlogServer(blog)
  token = await apiToken(blog)
})
afterAll(() => blog.stop())

test('a post with a password is rejected instead of being published openly', async () => {
  const call = metaWeblogClient(server, token)
  const id = (await call('newPost', 'blog', { title: 'Open', wp_password: '' }, true)) as string
  for (const name of ['wp_password', 'post_password']) {
    const post = { title: 'Family', description: 'Private', [name]: 'sesame' }
    expect(await call('newPost', 'blog', post, true)).toMatchObject({ faultCode: 400 })
    expect(await call('editPost', id, post, true)).toMatchObject({ faultCode: 400 })
  }
  expect(
    (await micropubClient(server, token).send('content=Private&mp-password=sesame')).status,
  ).toBe(400)
  expect(await call('getRecentPosts', 'blog', 5)).toMatchObject([
    { title: 'Open', description: '' },
  ])
})

test('the update scope can edit and postpone a scheduled post, but not publish it or turn off Unlisted', async () => {
  const limited = await appToken(server, await writerAt(server, blog, 'ann'), 'update')
  const fields = {
    title: 'Embargo',
    status: 'published',
    unlisted: true,
    publishedAt: '2998-01-01T00:00:00.000Z',
  } as const
  const { post } = await blog.posts.create(fields, { by: 'ann' })
  const update = (change: object) =>
    micropubClient(server, limited).send({
      action: 'update',
      url: 'https://blog.example/posts/embargo',
      ...change,
    })
  for (const change of [
    { replace: { published: ['2001-01-01T00:00:00Z'] } },
    { replace: { published: ['2997-01-01T00:00:00Z'] } },
    { replace: { visibility: ['public'] } },
    { delete: ['published'] },
  ]) {
    expect((await update(change)).status).toBe(401)
  }
  const backdated = { dateCreated: new Date('2001-01-01') }
  expect(
    await metaWeblogClient(server, limited)('editPost', post.id, backdated, true),
  ).toMatchObject({ faultCode: 401 })
  expect(await blog.posts.read(post.id)).toMatchObject(fields)
  const publishedAt = '2999-01-01T00:00:00.000Z'
  await update({ replace: { published: [publishedAt], content: ['Later'] } })
  expect(await blog.posts.read(post.id)).toMatchObject({ publishedAt, body: 'Later' })
})
