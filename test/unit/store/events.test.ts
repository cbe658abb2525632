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

test('a save, an erasure and a cache reset each emit their event', async () => {
  const group = new ServerGroup()
  const blog = await group.openBlog()
  const calls = new Set<string>()
  blog.events.on('seen', ({ update }) => calls.add(`seen ${update.post.id}`))
  blog.events.on('erased', ({ postId }) => calls.add(`erased ${postId}`))
  blog.events.on('many', () => calls.add('many'))

  const id = await group.publish(blog, 'Boats')
  await group.run(blog.erasures.erase({ kind: 'post', id }, 'ann'))
  await group.run(blog.localState.sync())
  await group.run(blog.localState.reset())
  await group.run(blog.localState.sync())
  expect([...calls]).toEqual([`seen ${id}`, `erased ${id}`, 'many'])
})
