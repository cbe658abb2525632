/** Removed text stays removed when a stored merge is merged again. */

import { expect, test } from 'vitest'

import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
import { createPost, savePost } from '../../support/save-post.ts'

const write = (...lines: string[]) => ({ body: ['Welcome.', ...lines, 'Goodbye.'].join('\n\n') })
const call = (when: string) => write(`Call Ana on 555-0100 ${when}.`)

test('a second edit of a deleted paragraph does not restore it', async () => {
  const { a, b, heal } = await partitionedBlogs(60_000)
  const post = await createPost(a, call('today'))
  await heal()
  await savePost(a, post, write())
  const edited = await savePost(b, post, call('tonight'))
  await heal()
  expect(await savePost(b, edited, call('tomorrow'))).toMatchObject(write())
})

test('a stale edit does not restore a hidden insertion that its author has deleted', async () => {
  const { a } = await partitionedBlogs()
  const post = await createPost(a, write())
  const inserted = await savePost(a, post, call('today'))
  await savePost(a, post, write('Bring food.'))
  await savePost(a, inserted, write())
  expect((await savePost(a, inserted, call('tonight'))).body).not.toContain('555')
})
