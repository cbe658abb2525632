/** A generated Markdown blog that has the URLs the browser tests request from the Node.js blog. */

import { makeText, seeded, writePosts, type BlogPost } from '../bench/blog-data.ts'
import { rounds } from '../support/rounds.ts'

export const shortPostCount: number = rounds(60, 1_000)
const dayMs = 86_400_000

function createPost(slug: string, title: string, date: string, body: string): BlogPost {
  const fields = [`title: ${title}`, `slug: ${slug}`, `date: ${date}`, 'author: Ann']
  return { slug, markdown: ['---', ...fields, 'tags: [release]', '---', '', body, ''].join('\n') }
}

export function writeGeneratedBlog(folder: string): void {
  const random = seeded(1)
  const shortPosts = Array.from({ length: shortPostCount }, (_, n) => {
    const date = new Date(Date.UTC(2020, 0, 1) - 3 * n * dayMs).toISOString()
    // The newest posts fill the front page and the feeds, whose size is checked.
    const body = n < 20 ? makeText(4_000, random) : `Release ${n} fixes *one* bug.`
    return createPost(`release-${n}`, `Release ${n}`, date, body)
  })
  writePosts(folder, [
    ...shortPosts,
    createPost('v8.0.0', 'Node.js 8.0.0', '2017-05-30', makeText(170_000, random)),
    createPost('npm-1-0-link', 'Linking packages', '2011-04-06', makeText(7_000, random)),
  ])
}
