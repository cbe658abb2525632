/** `import.wordpress`: imports the WordPress export of an old, busy blog. */

import { createWriteStream } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { wordpressExport } from '../support/large-blog.ts'
import { measureImport } from './import-posts.ts'
import type { Suite } from './suite.ts'
import { freshFolder } from './program.ts'

const postsDefault = 1_000
const commentsPerPost = 3

export const wordpressSuite: Suite = {
  names: ['import.wordpress'],

  async run(context) {
    const folder = freshFolder('wordpress')
    context.cleanUp(folder.remove)
    const posts = context.posts ?? postsDefault
    const blog = join(folder.path, 'export.xml')
    const chunks = wordpressExport({ posts, comments: commentsPerPost * posts })
    await pipeline(Readable.from(chunks), createWriteStream(blog))
    await measureImport(context, { name: 'import.wordpress', folder: folder.path, blog, posts })
  },
}
