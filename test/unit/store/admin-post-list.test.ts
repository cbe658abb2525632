import { expect, test } from 'vitest'

import { interceptRiak, type Hooks } from '../../support/intercept-riak.ts'
import { defineAuthoringSuite } from '../../integration/authoring-suite.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

defineAuthoringSuite('memory', () => {
  const riak = memoryRiak()
  return Promise.resolve({ first: riak, second: riak, close: () => Promise.resolve() })
})

test('a resolved conflict is not counted even if the index still lists it', async () => {
  const riak: Hooks = {}
  const { posts, adminPosts } = await blogOn(interceptRiak(memoryRiak(), riak))
  const { post } = await posts.create({ title: 'Tide' }, { by: 'ann' })
  const save = (title: string, ifMatch: string, resolves: readonly string[] = []) =>
    posts.save(post.id, { title }, { ifMatch: [ifMatch], mode: 'change', by: 'ann', resolves })
  await save('Ebb', post.revision)
  const both = (await save('Flood', post.revision))!.post
  expect(await adminPosts.count('conflict')).toEqual({ count: 1, isMore: false })
  riak.queryIndex = (next, { from }) =>
    from === 'conflict/'
      ? { entries: [{ key: post.id, term: `conflict/${post.id}` }], continuation: undefined }
      : next()
  await save(
    'Flood',
    both.revision,
    both.conflicts.map(({ id }) => id),
  )
  expect(await adminPosts.count('conflict')).toEqual({ count: 0, isMore: false })
})
