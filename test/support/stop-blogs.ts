/** Test files share a process, so a blog left open would keep polling for changes during later files. */

import { afterAll } from 'vitest'
import { openedBlogs } from './open-blog.ts'

afterAll(() => {
  // Not awaited, because a test may have blocked a store call indefinitely.
  for (const blog of openedBlogs.splice(0))
    blog
      .deref()
      ?.stop()
      .catch(() => undefined)
})
