/** Files of unit tests share a process: a blog that one leaves open would go on looking for changes while the next ones run. */

import { afterAll } from 'vitest'
import { openedBlogs } from './open-blog.ts'

afterAll(() => {
  // Not awaited: a test may hold a call of the store for ever.
  for (const blog of openedBlogs.splice(0))
    blog
      .deref()
      ?.stop()
      .catch(() => undefined)
})
