/**
 * `/admin/preview/ID`: a post as readers will see it.
 *
 *     GET   what was saved last
 *     POST  what is in the form just now: a page; for the script the text alone
 */

import type { Child } from 'hono/jsx'

import { normaliseFields } from '../../../../buckets/post-fields.ts'
import { withPunctuation } from '../../markdown/punctuation.ts'
import { documentLanguage, renderToText } from '../../pages/layout.tsx'
import { PostText } from '../../pages/post.tsx'
import { previewPage } from '../../pages/preview.tsx'
import { isAskedByScript, type AdminForm, type AdminVisit } from '../common/admin-page.tsx'
import { demandOwnPost, postIdOf } from '../common/own-post.ts'
import { inputOf, momentTyped, readTyped } from './post-form.ts'

/** The page around it is in the language of the blog. */
function noticeOf({ web, speech }: AdminVisit, what: 'previewSaved' | 'previewTyped'): Child {
  const phrase = speech.admin.editor[what]
  const { lang, dir = 'ltr' } = documentLanguage(speech.language)
  if (web.frames.known().settings.language === lang) return phrase
  return (
    <span lang={lang} dir={dir}>
      {phrase}
    </span>
  )
}

export async function showSaved(visit: AdminVisit): Promise<Response> {
  const { web, c } = visit
  const post = await demandOwnPost(visit)
  const notice = noticeOf(visit, 'previewSaved')
  return web.pages.once(c, await previewPage(web, post, await web.rendered.render(post), notice))
}

/** Reads nothing, so that it works while the store is away. */
export async function showTyped(visit: AdminForm): Promise<Response> {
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
