import { newComment } from '../../buckets/comments/bucket.ts'
import type { CommentText, CommentValue } from '../../buckets/comments/schema.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { fakeClock } from './fake-clock.ts'

/** Restores an approved comment from a backup, which accepts text that the comment form rejects. @returns its id. */
export async function restoreComment(
  blog: Blog,
  place: Pick<CommentValue, 'postId' | 'parent'>,
  text: Omit<CommentText, 'clock'>,
): Promise<string> {
  const [id, clock] = [blog.posts.freshId(), fakeClock().nowMs()]
  const decision = { status: 'approved', by: 'a test' } as const
  const value = newComment({ ...place, id, createdAtMs: clock }, { ...text, clock }, decision)
  const key = `${place.postId}/${id}`
  await blog.backups.restore({ type: 'comments', key, json: JSON.stringify(value) })
  return id
}
