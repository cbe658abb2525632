/**
 * `POST /admin/posts/ID/together`: an open editor sends its edits and caret position, and receives those of the other
 * editors (`assets/editor/together.js`).
 *
 * It polls instead of streaming: every request rechecks the session and role, proxies do not buffer it, and it neither
 * delays shutdown nor occupies one of the browser's six connections.
 */

import { loadCollaborationScript } from '../../files/assets.ts'
import { requireFound } from '../../request/problem.ts'
import { negotiateLocale, type AdminFormContext } from '../common/admin-page.tsx'
import { loadDisplayNames } from '../common/display-names.ts'
import { requireSameUser, getPostId } from '../common/post-access.ts'
import { requirePostAccess } from '../common/signed-in.ts'
import { readFormValues, toFormValues } from './post-form.ts'
import { readSyncRequest } from './sync-request.ts'
import { toolbarProps, renderToolbarParts } from './toolbar.tsx'

export async function syncEditor(context: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = context
  requireSameUser(context)
  const report = readSyncRequest(form, signedIn.name)
  const { post, offer, shared, others } = requireFound(
    await web.blog.collaboration.sync(getPostId(context), report, (open) =>
      requirePostAccess(signedIn, open),
    ),
  )
  // The client caches display names, so send only new ones.
  const named = (form.get('named') ?? '').split(' ')
  const unnamed = others.flatMap(({ account: by }) => (named.includes(by) ? [] : [{ by }]))
  const displayNameOf = await loadDisplayNames(context, unnamed)
  const response = {
    revision: post.revision,
    others,
    names: unnamed.map(({ by }) => [by, displayNameOf(by)]),
    offer,
    script:
      offer !== undefined || form.has('together') ? loadCollaborationScript().path : undefined,
  }
  if (shared?.basis === undefined) return c.json({ ...response, shared })
  const { zone } = readFormValues(form)
  const locale = await negotiateLocale(web, c, zone)
  const { post: saved, isIncluded } = shared.basis
  const parts = renderToolbarParts(toolbarProps(context, saved), locale)
  const basis = { was: saved.revision, saved: toFormValues(saved, zone), isIncluded, parts }
  return c.json({ ...response, shared: { ...shared, basis } })
}
