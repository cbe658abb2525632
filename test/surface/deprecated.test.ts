/* oxlint-disable typescript/no-deprecated -- The deprecated names are the subject of this test. */

import { expect, onTestFinished, test } from 'vitest'

import { openBlog } from '../../src/index.ts'
import { MemoryRiakKv } from '../support/memory-riak/memory-riak-kv.ts'
import { realClock } from '../support/real-clock.ts'

test('deprecated member names of Blog call the current implementations', async () => {
  const options = { riak: new MemoryRiakKv({ clock: realClock() }), isSingleNode: true }
  const blog = await openBlog({ ...options, site: 'blog' })
  const second = await openBlog({ ...options, site: 'second', beside: blog })
  onTestFinished(() => second.stop().then(() => blog.stop()))

  const { post } = await blog.posts.create({ title: 'Hello', status: 'published' }, { by: 'ann' })
  await blog.settle()
  expect(await blog.posts.holder({ slug: 'hello' })).toBe(post.id)
  expect([...(await blog.walk.look([post.id])).keys()]).toEqual([post.id])
  expect(await blog.answers.work.take()).toBe(true)
  expect(blog.desk).toBe(blog.adminPosts)

  await second.leadToTags(new Map([['old', 'new']]))
  expect(await second.tagAddresses()).toEqual(new Map([['old', 'new']]))
})
