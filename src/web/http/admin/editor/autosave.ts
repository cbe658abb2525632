/** `POST /admin/posts/ID/typing`: stores a browser's backup of form fields (`LegacyBackup`) as a private draft. */

import type { AdminFormContext } from '../common/admin-page.tsx'
import { requireSameUser, readEditableOrNewPost } from '../common/post-access.ts'
import { readAutosaves } from './autosave-notices.tsx'
import { readForSave } from './edit-access.ts'
import { readBaseRevisions } from './post-form.ts'
import { storeAutosave } from './store-autosave.ts'

export async function autosave(context: AdminFormContext): Promise<Response> {
  const { c, form } = context
  requireSameUser(context)
  const post =
    readBaseRevisions(form).length === 0
      ? await readEditableOrNewPost(context, true)
      : (await readForSave(context)).post
  await storeAutosave(context, post, await readAutosaves(context, post))
  return c.json({})
}
