/**
 * `/admin/preview/ID`: a post as readers will see it.
 *
 *     GET   a draft's working copy, or else the saved post
 *     POST  the form's current content, as a full page or, for scripts, as a fragment
 */

import type { Child } from 'hono/jsx'

import { normaliseFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import { ignoreUnsettled } from '../../../../common/errors.ts'
import { withPunctuation } from '../../../../content/markdown/punctuation.ts'
import { documentLanguage, renderToText } from '../../pages/layout.tsx'
import { PostText } from '../../pages/post.tsx'
import { previewPage } from '../../pages/preview.tsx'
import { wantsJson, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { requireEditablePost, getPostId } from '../common/post-access.ts'
import { toPostInput, parseFormDate, readFormValues } from './post-form.ts'
import { previewWarnings } from '../common/preview-warnings.tsx'
import { getTimeZone, readCurrentContent, renderCurrentDraft } from '../../queries/current-draft.ts'

/** Marks the notice with the user's language, because the surrounding page uses the blog's. */
function previewNotice({ web, locale }: AdminContext, message: string): Child {
  const { lang, dir = 'ltr' } = documentLanguage(locale.language)
  if (web.layoutCache.cached().settings.language === lang) return message
  return (
    <span lang={lang} dir={dir}>
      {message}
    </span>
  )
}

export async function showSaved(context: AdminContext): Promise<Response> {
  const { web, c } = context
  const post = await requireEditablePost(context)
  const { editor, workingCopy } = context.locale.admin
  const confirmed = await web.blog.workingCopies
    .readConfirmed(post.id, getTimeZone(web))
    .catch(ignoreUnsettled)
  const isConfirmed = confirmed?.post.revision === post.revision
  const copy = isConfirmed ? confirmed.copy : (await readCurrentContent(web, post)).copy
  const { fields, rendered } = await renderCurrentDraft(web, post, copy)
  const message = copy === undefined ? editor.previewSaved : editor.previewUnsaved
  const notice = previewNotice(
    context,
    isConfirmed ? message : `${message} ${workingCopy.unconfirmed}`,
  )
  const warnings = await previewWarnings(context, rendered)
  return web.pages.once(c, await previewPage(web, fields, rendered, notice, warnings))
}

/** Needs nothing from the store, so that it works during an outage. */
export async function showForm(context: AdminFormContext): Promise<Response> {
  const { web, c, form } = context
  const values = readFormValues(form)
  const { settings, locale } = web.layoutCache.cached()
  const { kinds } = settings
  const { publishedAt: _date, ...input } = toPostInput(values, kinds)
  const at = parseFormDate(values)
  const isTime = at !== null && !Number.isNaN(Date.parse(at))
  const publishedAt = isTime ? at : new Date(web.clock.nowMs()).toISOString()
  const post = normaliseFields({ ...input, publishedAt })
  const rendered = await web.rendered.preview({ ...post, id: getPostId(context) })
  const warnings = await previewWarnings(context, rendered)
  if (wantsJson(c)) {
    const html = renderToText(<PostText post={post} rendered={rendered} kinds={kinds} />, locale)
    return c.json({ html: renderToText(<>{warnings}</>, locale) + withPunctuation(html, settings) })
  }
  const notice = previewNotice(context, context.locale.admin.editor.previewUnsaved)
  return web.pages.once(c, await previewPage(web, post, rendered, notice, warnings))
}
