/** A post as its readers will see it, with a line above that says so. */

import type { Child } from 'hono/jsx'

import { withHeaders, type Page } from '../cache/cached-page.ts'
import { descriptionIn } from '../markdown/localize-html.ts'
import type { RenderedPost } from '../markdown/rendered-posts.ts'
import type { Web } from '../context/app-context.ts'
import { htmlPage } from './layout.tsx'
import { codeScript, PostText, type ShownPost } from './post.tsx'

/** Never cached or indexed, and links on it do not send its address. */
export async function previewPage(
  web: Web,
  post: ShownPost,
  rendered: RenderedPost,
  notice: Child,
): Promise<Page> {
  const frame = await web.frames.load()
  const page = htmlPage(
    web,
    frame,
    {
      title: post.title,
      description: descriptionIn(frame.speech, rendered),
      isUnlisted: true,
      ...codeScript(web, rendered.html),
    },
    <>
      <p class="notice" role="status">
        {notice}
      </p>
      <PostText post={post} rendered={rendered} kinds={frame.settings.kinds} />
    </>,
    { dependsOn: [], isKept: false },
  )
  const headers = { 'referrer-policy': 'no-referrer', 'x-robots-tag': 'noindex' }
  return withHeaders(page, headers)
}
