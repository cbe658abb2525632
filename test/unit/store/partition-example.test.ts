import { expect, test } from 'vitest'
import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
import { createPost, savePost } from '../../support/save-post.ts'

test('edits on both sides of a partition are merged', async () => {
  const { a, b, heal } = await partitionedBlogs()
  const post = await createPost(a, { body: 'One.\n\nTwo.' })
  await heal() // Both sides now have the post.

  await savePost(a, post, { body: 'One, from A.\n\nTwo.' })
  await savePost(b, post, { body: 'One.\n\nTwo, from B.' })
  await heal()

  const merged = { body: 'One, from A.\n\nTwo, from B.', conflicts: [] }
  expect(await a.posts.read(post.id)).toMatchObject(merged)
  expect(await b.posts.read(post.id)).toMatchObject(merged)
})
