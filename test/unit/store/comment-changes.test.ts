/** Only changes to publicly visible comments invalidate pages. */

import { expect, test } from 'vitest'
import type { StoreChange } from '../../../src/store/blog/blog.ts'
import { onChange } from '../../support/on-change.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'

test('a comment emits a change event when it is approved or removed, but not when it is held', async () => {
  const clock = fakeClock()
  const blog = await blogOn(memoryRiak(clock), { clock })
  const { post } = await blog.posts.create({ title: 'A', status: 'published' }, { by: 'ann' })
  const events: StoreChange[] = []
  const stop = onChange(blog, (change) => events.push(change))
  const commentEvent = { kind: 'comment', postId: post.id }

  const held = await blog.comments.add(
    post.id,
    { author: 'x', body: 'held' },
    { verdict: 'pending' },
  )
  const spam = await blog.comments.add(post.id, { author: 'y', body: 'spam' }, { verdict: 'spam' })
  await blog.settle()
  expect([held?.changed, spam?.changed, events]).toEqual([true, true, []])

  await blog.comments.moderate(held?.comment.id ?? '', 'approved', 'somebody')
  await blog.settle()
  expect(events).toContainEqual(commentEvent)
  events.length = 0
  await blog.comments.moderate(held?.comment.id ?? '', 'spam', 'somebody')
  await blog.settle()
  expect(events).toContainEqual(commentEvent)
  events.length = 0
  await blog.comments.add(post.id, { author: 'z', body: 'at once' }, { verdict: 'approved' })
  await blog.settle()
  expect(events).toContainEqual(commentEvent)
  stop()
})
