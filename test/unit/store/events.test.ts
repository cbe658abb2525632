import { expect, test } from 'vitest'

import type { StoreEvent } from '../../../src/store/blog/blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { publishAndSettle } from '../../support/save-post.ts'

test('a subscriber receives only the kinds it has a listener for, until it unsubscribes', async () => {
  const clock = fakeClock()
  const blog = await blogOn(memoryRiak(clock), { clock, isSingleNode: false })
  const kinds = new Set<StoreEvent['kind']>()
  const record = ({ kind }: StoreEvent): void => void kinds.add(kind)
  const ignored = { comment: null, settings: null, many: null, crosspost: null }
  const unsubscribe = blog.events.subscribe({ ...ignored, post: record, erased: record })

  const id = await publishAndSettle(clock, blog, { title: 'Boats' })
  await clock.drive(blog.comments.add(id, { author: 'Ada', body: 'Hi.' }, { verdict: 'approved' }))
  expect([...kinds]).toEqual(['post'])

  unsubscribe()
  await clock.drive(blog.erasures.erase({ kind: 'post', id }, 'ann'))
  expect([...kinds]).toEqual(['post'])
})

test('a save, an erasure and a cache reset each emit their event', async () => {
  const clock = fakeClock()
  const blog = await blogOn(memoryRiak(clock), { clock, isSingleNode: false })
  const calls = new Set<string>()
  blog.events.on('seen', ({ update }) => calls.add(`seen ${update.post.id}`))
  blog.events.on('erased', ({ postId }) => calls.add(`erased ${postId}`))
  blog.events.on('many', () => calls.add('many'))

  const id = await publishAndSettle(clock, blog, { title: 'Boats' })
  await clock.drive(blog.erasures.erase({ kind: 'post', id }, 'ann'))
  await clock.drive(blog.localState.sync())
  await clock.drive(blog.localState.reset())
  await clock.drive(blog.localState.sync())
  expect([...calls]).toEqual([`seen ${id}`, `erased ${id}`, 'many'])
})
