import { beforeEach, describe, expect, test } from 'vitest'

import type { Blog, PostInput, PostView } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { createPost, savePost } from '../../support/save-post.ts'

let blog: Blog
beforeEach(async () => {
  blog = await blogOn(memoryRiak())
})

const put = (base: PostView, change: PostInput): Promise<PostView> =>
  savePost(blog, base, { ...base, ...change }, { mode: 'replace' })

describe.each<[PostInput, PostInput]>([
  [{ status: 'draft' }, { status: 'published' }],
  [{ status: 'deleted' }, { status: 'published' }],
  [{ unlisted: true }, { unlisted: false }],
  [{ commentsClosed: true }, { commentsClosed: false }],
  [{ webOnly: true }, { webOnly: false }],
  [{ publishedAt: '2100-01-01T00:00:00.000Z' }, { publishedAt: '2020-01-01T00:00:00.000Z' }],
])('the retraction %j', (retraction, reversal) => {
  test.each(['created', 'saved'])(
    'is not repeated by a stale PUT whose base was %s with it',
    async (how) => {
      const base =
        how === 'created'
          ? await createPost(blog, retraction)
          : await savePost(blog, await createPost(blog), retraction)
      await savePost(blog, base, reversal)
      const post = await put(base, { body: 'Fixed.' })
      expect(post).not.toMatchObject(retraction)
      expect(post).toMatchObject({ status: 'published', body: 'Fixed.', conflicts: [] })
    },
  )

  test('is repeated by a stale PATCH that states it', async () => {
    const base = await createPost(blog, retraction)
    await savePost(blog, base, reversal)
    expect(await savePost(blog, base, retraction)).toMatchObject(retraction)
  })

  test('is applied by a stale PUT whose base lacks it', async () => {
    const base = await createPost(blog)
    await savePost(blog, await savePost(blog, base, retraction), reversal)
    expect(await put(base, retraction)).toMatchObject(retraction)
  })
})

test('a PUT of a draft without a base revision wins over a concurrent publication', async () => {
  const base = await createPost(blog, { status: 'draft' })
  await savePost(blog, base, { ...base, body: 'Notes' }, { mode: 'replace', ifMatch: '*' })
  expect((await savePost(blog, base, { status: 'published' })).status).toBe('draft')
})
