/** The editor's "Reset preview link" button: its outcome, as a redirect or as JSON for the editor's script. */

import type { Child } from 'hono/jsx'

import type { PostView } from '../../../../store/blog/blog.ts'
import { useAdminMessages } from '../../i18n/locale.ts'
import { fillWith } from '../../i18n/messages.ts'
import { renderToText } from '../../pages/layout.tsx'
import { requireFound } from '../../request/problem.ts'
import { wantsJson, type AdminContext, type AdminFormContext } from '../common/admin-page.tsx'
import { Notice } from '../common/components.tsx'
import { formatEditorPath } from './save-post.ts'
import { renderToolbarParts, toolbarProps } from './toolbar.tsx'

export function PreviewResetNotice(props: { context: AdminContext; post: PostView }): Child {
  const { previewLinkReset, newPreviewLink } = useAdminMessages().editorBar
  const { link } = toolbarProps(props.context, props.post)
  const url = link && (
    <a class="preview-link" href={link.path} dir="ltr">
      {props.context.web.links.absolute(link.path)}
    </a>
  )
  return (
    <Notice>
      {previewLinkReset} {url && fillWith(newPreviewLink, { url })}
    </Notice>
  )
}

/** @param editable - a post that the user may edit. */
export async function resetPreviewLink(
  context: AdminFormContext,
  editable: PostView,
): Promise<Response> {
  const { web, c, locale } = context
  const post = requireFound(await web.blog.posts.resetPreviewLinks(editable.id))
  if (!wantsJson(c)) return c.redirect(formatEditorPath(context, post, 'preview-reset'), 303)
  const said = renderToText(<PreviewResetNotice context={context} post={post} />, locale)
  return c.json({ parts: { ...renderToolbarParts(toolbarProps(context, post), locale), said } })
}
