/** Handles the `resolve` buttons in the editor's form. */

import type { PostView } from '../../../../store/blog/blog.ts'
import { wantsJson, type AdminFormContext } from '../common/admin-page.tsx'
import { conflictsPath } from '../common/paths.ts'
import { getPostId } from '../common/post-access.ts'

export function resolveInEditor(
  context: AdminFormContext,
  _post: PostView | undefined,
): Promise<Response> {
  const { c } = context
  const next = conflictsPath(getPostId(context))
  return Promise.resolve(wantsJson(c) ? c.json({ next }) : c.redirect(next, 303))
}
