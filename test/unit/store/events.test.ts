/* oxlint-disable typescript/no-deprecated -- The deprecated subscriptions are a subject of this test. */

import { expect, test } from 'vitest'

import type { StoreEvent } from '../../../src/store/blog/blog.ts'
import { ServerGroup } from '../../support/server-group.ts'

test('a subscriber receives only the kinds it has a listener for, until it unsubscribes', async () => {
  const group = new ServerGroup()
  const blog = await group.openBlog()
  const kinds = new Set<StoreEvent['kind']>()
  const record = ({ kind }: StoreEvent): void => void kinds.add(kind)
  const ignored = { comment: null, settings: null, many: null, crosspost: null }
  const unsubscribe = blog.events.subscribe({ ...ignored, post: record, erased: record })

  const id = await group.publish(blog, 'Boats')
  await group.run(blog.comments.add(id, { author: 'Ada', body: 'Hi.' }, { verdict: 'approved' }))
  expect([...kinds]).toEqual(['post'])

  unsubscribe()
  await group.run(blog.erasures.erase({ kind: 'post', id }, 'ann'))
  expect([...kinds]).toEqual(['post'])
})

test('the deprecated subscriptions receive their events with the earlier arguments', async () => {
  const group = new ServerGroup()
  const blog = await group.openBlog()
  const calls = new Set<string>()
  blog.postScan.onSeen(({ post }) => calls.add(`seen ${post.id}`))
  blog.erasures.onErased((postId) => calls.add(`erased ${postId}`))
  blog.changes.onMany((...args) => calls.add(`many ${args.length}`))

  const id = await group.publish(blog, 'Boats')
  await group.run(blog.erasures.erase({ kind: 'post', id }, 'ann'))
  await group.run(blog.localState.sync())
  await group.run(blog.localState.reset())
  await group.run(blog.localState.sync())
  expect([...calls]).toEqual([`seen ${id}`, `erased ${id}`, 'many 0'])
})
