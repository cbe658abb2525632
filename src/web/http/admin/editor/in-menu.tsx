/**
 * `POST /admin/posts/ID/menu`: the "Show in menu" switch of a page.
 *
 * The menu stores the page's URL. The entry is hidden while the page is unpublished (`page-data/layout-data.ts`).
 */

import type { Child } from 'hono/jsx'

import { hasRole } from '../../../../common/blog/roles.ts'
import type { PostView } from '../../../../store/blog/blog.ts'
import { postPath } from '../../urls/links.ts'
import { pageSlug } from '../../page-data/layout-data.ts'
import type { AppContext } from '../../context/app-context.ts'
import { renderToText } from '../../pages/layout.tsx'
import { useAdminMessages } from '../../i18n/locale.ts'
import { editorPath } from '../common/paths.ts'
import { wantsJson, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { requireEditablePost } from '../common/post-access.ts'
import { storeAutosave } from './store-autosave.ts'
import { readAutosaves } from './autosave-notices.tsx'
import { Button } from '../common/field.tsx'
import { ignoreProvisionalAbsence } from '../../../../common/errors.ts'

/** @returns undefined if the user may not change the menu, or the post is not a page. */
export function isInMenu(
  { web, signedIn }: Pick<AdminContext, 'web' | 'signedIn'>,
  post: PostView | undefined,
): boolean | undefined {
  if (post?.kind !== 'page' || !hasRole(signedIn.role, 'admin')) return undefined
  const { menu, settings } = web.layoutCache.cached()
  const path = postPath(post)
  if ([...menu, ...settings.menu].some(({ url }) => url === path)) return true
  // The built-in “About” entry already links to this page, and the theme controls its visibility.
  return path === '/pages/about' ? undefined : false
}

export function MenuSwitch({ postId, isOn }: { postId: string; isOn: boolean }): Child {
  return (
    <Button
      id="in-menu"
      class="switch"
      role="switch"
      aria-checked={isOn ? 'true' : 'false'}
      formaction={`${editorPath(postId)}/menu`}
      name="menu"
      value={isOn ? 'hidden' : 'shown'}
      label={useAdminMessages().editor.showInMenu}
    />
  )
}

/** Whether the URL is a current or former URL of the post. */
async function isUrlOfPost({ blog }: AppContext, post: PostView, url: string): Promise<boolean> {
  const slug = pageSlug(url)
  return (
    slug !== undefined &&
    (await blog.posts.findOwnerId({ slug }).catch(ignoreProvisionalAbsence)) === post.id
  )
}

export async function change(context: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = context
  const post = await requireEditablePost(context)
  const { menu } = await web.blog.settings()
  const linksToPost = await Promise.all(menu.map(({ url }) => isUrlOfPost(web, post, url)))
  const others = menu.filter((_link, at) => linksToPost[at] !== true)
  const isOn = form.get('menu') === 'shown'
  if (isOn !== linksToPost.includes(true)) {
    const added = isOn ? [{ name: post.title, url: postPath(post) }] : []
    await web.blog.changeSettings({ menu: [...others, ...added] }, signedIn.name)
    await web.layoutCache.load()
  }
  if (wantsJson(c)) {
    return c.json({
      button: renderToText(<MenuSwitch postId={post.id} isOn={isOn} />, context.locale),
    })
  }
  // Without JavaScript the whole editor form is submitted, so autosave its content.
  await storeAutosave(context, post, await readAutosaves(context, post))
  return c.redirect(editorPath(post.id), 303)
}
