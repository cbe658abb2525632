/** The change watcher reports writes whose timestamps are old: clock skew, or late replication. */

import { beforeEach, expect, test } from 'vitest'

import type { Blog, StoreChange } from '../../../src/store/blog/blog.ts'
import { onChange } from '../../support/on-change.ts'
import { ServerGroup } from '../../support/server-group.ts'

let group: ServerGroup
let follower: Blog
let events: StoreChange[]

beforeEach(async () => {
  group = new ServerGroup()
  follower = await group.openBlog()
  events = []
  onChange(follower, (change) => events.push(change))
})

async function follow(ms: number): Promise<readonly StoreChange[]> {
  follower.changes.isCurrent()
  await group.advance(ms, 200)
  return events.splice(0)
}

const addComment = (blog: Blog, id: string, body: string) =>
  group.run(blog.comments.add(id, { author: 'Ada', body }, { verdict: 'approved' }))

test.each([30_000, 600_000, 36_000_000])(
  'reports writes stamped %i ms ago within a second',
  async (ageMs) => {
    const late = await group.openBlog(-ageMs)
    const id = await group.publish(late, 'Boats')
    await follow(12_000)
    await addComment(late, id, 'Well said.')
    await group.save(late, id, { status: 'draft' })
    const kinds = (await follow(1_000)).map(({ kind }) => kind)
    expect(new Set(kinds)).toEqual(new Set(['post', 'comment']))
  },
)

test('reports a late write behind more than 100 newer ones within 15 seconds, and then nothing', async () => {
  const [late, writer] = [await group.openBlog(-600_000), await group.openBlog()]
  const [quiet, busy] = [await group.publish(late, 'Quiet'), await group.publish(writer, 'Busy')]
  for (let n = 0; n < 110; n++) await addComment(writer, busy, `Comment ${n}`)
  await follow(20_000)
  await addComment(late, quiet, 'Well said.')
  expect(await follow(15_000)).toContainEqual({ kind: 'comment', postId: quiet })
  await follow(20_000)
  expect(await follow(20_000)).toEqual([])
})

test('does not report writes from before the server started', async () => {
  await group.publish(await group.openBlog(-600_000), 'Boats')
  expect(await follow(20_000)).toEqual([])
})
