/** Renders a newsletter email without sending it. */

import { hashEmail } from '../../buckets/subscribers/reader.ts'
import { createRenderedPosts } from '../../src/web/http/rendering/rendered-posts.ts'
import { createSubscriberEmails } from '../../src/web/http/subscribers/emails.ts'
import { sharpImageScaler } from '../../src/common/adapters/sharp-images.ts'
import type { Blog, PostInput } from '../../src/store/blog/blog.ts'
import { recordingLog } from './open-blog.ts'
import { realClock } from './real-clock.ts'

export const wideTable = `| Language | Fixed in | Time (ns) | Function | Notes |
| --- | --- | --: | --- | --- |
| Java | 2006 | 41.2 | \`Arrays.binarySearch\` | Broken for nine years |
| Go | always | 38.0 | \`sort.Search\` | Unsigned shift |`

/** Publishes a post and returns its email. */
export async function renderNewsletter(
  blog: Blog,
  input: PostInput,
  url = 'https://blog.example',
): Promise<{ html: string; text: string }> {
  const { post } = await blog.posts.create(
    { title: 'Binary search', status: 'published', ...input },
    { by: 'ann' },
  )
  const log = recordingLog()
  const rendered = createRenderedPosts({
    blog,
    clock: realClock(),
    log,
    imageScaler: sharpImageScaler(log),
  })
  const emailFor = await createSubscriberEmails({ blog, rendered, url, secret: 'secret' }).posts([
    post,
  ])
  const { html = '', text } = emailFor(hashEmail('ana@example.org'))
  return { html, text }
}
