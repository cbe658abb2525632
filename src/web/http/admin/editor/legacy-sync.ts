/**
 * `POST /admin/posts/ID/together`: polled by tabs running an older release. They are told to leave their shared
 * document, as if it were full. They keep their text, autosave it as a private draft, and can still save it.
 */

import type { AdminFormContext } from '../common/admin-page.tsx'
import { requireEditablePost, requireSameUser } from '../common/post-access.ts'

export async function syncLegacyEditor(context: AdminFormContext): Promise<Response> {
  requireSameUser(context)
  const { revision } = await requireEditablePost(context)
  const shared = { stamp: '', isFull: true, isSaved: false }
  return context.c.json({ revision, others: [], names: [], shared })
}
