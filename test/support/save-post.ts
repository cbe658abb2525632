/** Creates and saves posts through the store, and resolves their conflicts as the admin does. */

import { applyResolutions } from '../../src/store/blog/conflicts/resolution.ts'
import type { Blog, PostInput, PostView, SaveOptions } from '../../src/store/blog/blog.ts'
import type { FakeClock } from './fake-clock.ts'

const by = 'ana'

/** The post is published unless the input has another status. */
export async function createPost(blog: Blog, input: PostInput = {}): Promise<PostView> {
  return (await blog.posts.create({ title: 'Post', status: 'published', ...input }, { by })).post
}

export async function savePost(
  blog: Blog,
  base: PostView,
  input: PostInput,
  options: Partial<SaveOptions> = {},
): Promise<PostView> {
  const ifMatch = base.revision.split('.')
  return (await blog.posts.save(base.id, input, { by, ifMatch, mode: 'change', ...options }))!.post
}

/** Advances the blog's clock until the post and its derived objects are stored. @returns the post's id. */
export async function publishAndSettle(
  clock: FakeClock,
  blog: Blog,
  input: PostInput,
): Promise<string> {
  const { id } = await clock.drive(createPost(blog, input))
  await clock.drive(blog.settle())
  return id
}

/** Like `publishAndSettle`, for an edit of the latest version. */
export async function saveAndSettle(
  clock: FakeClock,
  blog: Blog,
  id: string,
  input: PostInput,
): Promise<void> {
  await clock.drive(blog.posts.save(id, input, { by, ifMatch: '*', mode: 'change' }))
  await clock.drive(blog.settle())
}

/** Resolves every open conflict in favour of the version that is not shown. */
export async function useHiddenVersions(blog: Blog, post: PostView): Promise<PostView> {
  const conflicts = (await blog.posts.conflicts(post.id))!
  const choice = { resolution: 'hidden', customText: '' } as const
  const choices = new Map(conflicts.map(({ id }) => [id, choice]))
  const { input, resolves } = applyResolutions(post, conflicts, choices)
  return savePost(blog, post, input, { resolves })
}
