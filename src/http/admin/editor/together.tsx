/**
 * `POST /admin/posts/ID/together`: an open editor sends its edits and caret position, and receives those of the other
 * editors (`assets/editor/together.js`).
 *
 * It polls instead of streaming: every request rechecks the session and role, proxies do not buffer it, and it neither
 * delays shutdown nor occupies one of the browser's six connections.
 */

import { loadCollaborationScript } from '../../files/assets.ts'
import { existing } from '../../request/problem.ts'
import { speechOf, type AdminFormContext } from '../common/admin-page.tsx'
import { namesOf } from '../common/names.ts'
import { demandWriter, postIdOf } from '../common/own-post.ts'
import { demandPost } from '../common/signed-in.ts'
import { readTyped, typedOf } from './post-form.ts'
import { readReport } from './window-report.ts'
import { barProps, barParts } from './writing-bar.tsx'

export async function meet(visit: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = visit
  demandWriter(visit)
  const report = readReport(form, signedIn.name)
  const { post, offer, shared, others } = existing(
    await web.blog.together.meet(postIdOf(visit), report, (open) => demandPost(signedIn, open)),
  )
  // The client caches display names, so send only new ones.
  const named = (form.get('named') ?? '').split(' ')
  const unnamed = others.flatMap(({ account: by }) => (named.includes(by) ? [] : [{ by }]))
  const whose = await namesOf(visit, unnamed)
  const answer = {
    revision: post.revision,
    others,
    names: unnamed.map(({ by }) => [by, whose(by)]),
    offer,
    script:
      offer !== undefined || form.has('together') ? loadCollaborationScript().path : undefined,
  }
  if (shared?.basis === undefined) return c.json({ ...answer, shared })
  const { zone } = readTyped(form)
  const speech = await speechOf(web, c, zone)
  const { post: saved, isIncluded } = shared.basis
  const parts = barParts(barProps(visit, saved), speech)
  const basis = { was: saved.revision, saved: typedOf(saved, zone), isIncluded, parts }
  return c.json({ ...answer, shared: { ...shared, basis } })
}
