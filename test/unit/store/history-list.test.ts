import { expect, test } from 'vitest'

import type { RevisionSummary } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

/** The author, changed fields, and conflicts opened and resolved. */
const summarise = ({ by, changed, opened, settled }: RevisionSummary): unknown[] => [
  by,
  changed.join(),
  opened,
  settled,
]

test('the history lists the changed fields and the opened and resolved conflicts of each save', async () => {
  const blog = await blogOn(memoryRiak())
  const { post } = await blog.posts.create(
    { title: 'One', body: 'The sky is blue.' },
    { by: 'ana' },
  )
  const options = { ifMatch: [post.revision], mode: 'change' } as const
  await blog.posts.save(
    post.id,
    { body: 'The sky is red.', tags: ['sky'] },
    { ...options, by: 'ana' },
  )
  await blog.posts.save(post.id, { body: 'The sky is grey.' }, { ...options, by: 'ben' })
  const now = (await blog.posts.read(post.id))!
  await blog.posts.save(
    post.id,
    {},
    {
      ifMatch: [now.revision],
      mode: 'change',
      by: 'cleo',
      resolves: now.conflicts.map(({ id }) => id),
    },
  )
  const page = await blog.posts.revisions(post.id, { limit: 9 })
  expect(page?.revisions.map(summarise)).toEqual([
    ['cleo', '', 0, 1],
    ['merge', '', 1, 0],
    ['ben', 'body', 0, 0],
    ['ana', 'body,tags', 0, 0],
    ['ana', 'title,body,slug,author', 0, 0],
  ])
})
