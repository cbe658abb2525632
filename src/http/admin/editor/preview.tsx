/**
 * `/admin/preview/ID`: a post as readers will see it.
 *
 *     GET   the saved post
 *     POST  the form's current content, as a full page or, for scripts, as a fragment
 */

import type { Child } from 'hono/jsx'

import { normaliseFields } from '../../../../buckets/post-fields.ts'
import { withPunctuation } from '../../markdown/punctuation.ts'
import { documentLanguage, renderToText } from '../../pages/layout.tsx'
import { PostText } from '../../pages/post.tsx'
import { previewPage } from '../../pages/preview.tsx'
import { isAskedByScript, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { demandOwnPost, postIdOf } from '../common/own-post.ts'
import { inputOf, momentTyped, readTyped } from './post-form.ts'

/** Marks the notice with the user's language, because the surrounding page uses the blog's. */
function noticeOf(
  { web, locale: speech }: AdminContext,
  what: 'previewSaved' | 'previewTyped',
): Child {
  const phrase = speech.admin.editor[what]
  const { lang, dir = 'ltr' } = documentLanguage(speech.language)
  if (web.frames.known().settings.language === lang) return phrase
  return (
    <span lang={lang} dir={dir}>
      {phrase}
    </span>
  )
}

export async function showSaved(visit: AdminContext): Promise<Response> {
  const { web, c } = visit
  const post = await demandOwnPost(visit)
  const notice = noticeOf(visit, 'previewSaved')
  return web.pages.once(c, await previewPage(web, post, await web.rendered.render(post), notice))
}

/** Reads nothing from the store, so that it works during an outage. */
export async function showTyped(visit: AdminFormContext): Promise<Response> {
  const { web, c, form } = visit
  const typed = readTyped(form)
  const { settings, speech } = web.frames.known()
  const { kinds } = settings
  const { publishedAt: _date, ...input } = inputOf(typed, kinds)
  const at = momentTyped(typed)
  const isTime = at !== null && !Number.isNaN(Date.parse(at))
  const publishedAt = isTime ? at : new Date(web.clock.nowMs()).toISOString()
  const post = normaliseFields({ ...input, publishedAt })
  const rendered = await web.rendered.preview({ ...post, id: postIdOf(visit) })
  if (isAskedByScript(c)) {
    const html = renderToText(<PostText post={post} rendered={rendered} kinds={kinds} />, speech)
    return c.json({ html: withPunctuation(html, settings) })
  }
  const notice = noticeOf(visit, 'previewTyped')
  return web.pages.once(c, await previewPage(web, post, rendered, notice))
}
