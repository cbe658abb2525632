/** A server can derive listing entries from a merge that the post never receives, because another save arrives first. */

import { expect, test } from 'vitest'

import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
import { createPost, savePost } from '../../support/save-post.ts'

const [boats, nets, gulls] = [
  'The boats leave the harbour at dawn.',
  'The nets are mended on the quay.',
  'The gulls wait on the roof of the market.',
]
const paragraphs = (...texts: string[]) => texts.join('\n\n')

// The saved and the unsaved merge have the same clock, so their revision ids decide whose listing entry wins.
// The ids are content hashes, so several titles are needed to get both orders.
const changes = ['One', 'Two', 'Three', 'Four'].flatMap((title) => [
  { title, status: 'published' as const },
  { title, status: 'draft' as const },
])

test.each(changes)(
  'a sweep replaces the entry of an unsaved merge after a concurrent change to %o',
  async (change) => {
    const { a, b, heal } = await partitionedBlogs(-60_000)
    const post = await createPost(b, { body: paragraphs(boats, nets, gulls) })
    await heal()
    // Only the current text merge follows a move, so the result gets a revision of its own.
    const move = { body: paragraphs(nets, gulls, boats) }
    await savePost(a, post, move)
    const edited = await savePost(b, post, {
      body: paragraphs(boats.replace('dawn', 'noon'), nets, gulls),
    })
    await b.store.replicateTo(a.store)
    const retried = await savePost(a, post, move)
    expect(retried.body).toBe(paragraphs(nets, gulls, boats.replace('dawn', 'noon')))
    await savePost(b, edited, change)

    await heal()
    await heal()

    const { revision } = (await a.posts.read(post.id))!
    const expected = change.status === 'published' ? [{ title: change.title, revision }] : []
    for (const side of [a, b])
      expect((await side.listings.page({ kind: 'all' }, { limit: 10 })).entries).toMatchObject(
        expected,
      )
  },
)
