import type { Blog, StoreChange } from '../../src/store/blog/blog.ts'

/**
 * Subscribes to the changes of posts, comments and settings.
 * @returns the unsubscribe function.
 */
export function onChange(blog: Blog, listener: (change: StoreChange) => void): () => void {
  const ignored = { erased: null, many: null, crosspost: null }
  return blog.events.subscribe({
    ...ignored,
    post: listener,
    comment: listener,
    settings: listener,
  })
}
