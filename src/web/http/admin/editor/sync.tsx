/**
 * `POST /admin/posts/ID/sync`: an open editor exchanges changes to the working copy (`src/common/collaboration`).
 *
 * It polls instead of streaming: every request rechecks the session and role, proxies do not buffer it, and it neither
 * delays shutdown nor occupies one of the browser's six connections.
 */

import { hashId } from '../../../../../buckets/canonical-json.ts'
import { sortedUnique } from '../../../../../buckets/lattice.ts'
import type { EditorSyncResponse } from '../../../../common/collaboration/protocol.ts'
import { renderToText } from '../../pages/layout.tsx'
import { getTimeZone } from '../../queries/current-draft.ts'
import type { AdminFormContext } from '../common/admin-page.tsx'
import { attempt } from '../common/best-effort.ts'
import { loadDisplayNames } from '../common/display-names.ts'
import { getPostId, requireSameUser } from '../common/post-access.ts'
import { requireCopyAccess } from './edit-access.ts'
import { createDraft } from './first-edit.ts'
import { getDisplayStatus } from './post-form.ts'
import { recordHeartbeat } from './presence.tsx'
import { parseSyncRequest } from './sync-request.ts'
import { renderToolbarParts, toolbarProps } from './toolbar.tsx'
import { listOffers, readCopyNotices, readUnpublishedChanges } from './working-copy-notices.tsx'

export async function syncWorkingCopy(context: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn, locale } = context
  requireSameUser(context)
  const id = getPostId(context)
  const request = parseSyncRequest(form.get('sync') ?? '')
  const sync = () =>
    web.blog.workingCopies.sync(id, request, {
      account: signedIn.name,
      zone: getTimeZone(web),
      authorize: (found, owner) => requireCopyAccess(context, found, owner),
    })
  const first = await sync()
  const isFirstEdit =
    first.post === undefined && first.copy?.isChanged === true && first.copy.owner === signedIn.name
  const draft = isFirstEdit && first.state ? await createDraft(context, id, first.state) : undefined
  // A sync is idempotent. Repeating it gives the editor its new base revision.
  const { state, others, post, copy } = (draft && (await attempt(context, sync()))) ?? first
  recordHeartbeat(context)
  const previous = form.get('shown') ?? ''
  const response: EditorSyncResponse = { state, others, shown: previous }
  if (state === undefined || copy === undefined) return c.json(response)
  const isUnreachable = post === undefined && copy.basedOn.length > 0
  // A new, empty post keeps its notices.
  if (post === undefined && !isUnreachable && !copy.isChanged && copy.snapshots.length === 0)
    return c.json(response)

  const accounts = sortedUnique(others.map(({ account }) => account))
  const shown = hashId([
    [post?.revision ?? '', post?.previewVersion ?? '', getDisplayStatus(post, web.clock.nowMs())],
    [copy.isChanged, copy.writers, listOffers(copy, signedIn.name)],
    [copy.basedOn, post?.conflicts.map((conflict) => conflict.id) ?? []],
    // Typing elsewhere moves an overlap without changing what is shown.
    copy.overlaps.map(({ range: _range, ...overlap }) => overlap),
    accounts,
  ])
  if (shown === previous) return c.json(response)
  const [displayNameOf, notices, unpublished] = await Promise.all([
    loadDisplayNames(context, [{ by: '', with: accounts }]),
    readCopyNotices(context, post, copy),
    readUnpublishedChanges(context, post, copy),
  ])
  const parts = {
    // An unreachable post keeps its status and buttons.
    ...(!isUnreachable && {
      ...renderToolbarParts(toolbarProps(context, post), locale),
      unpublished: renderToText(<>{unpublished}</>, locale),
    }),
    unsaved: renderToText(<>{notices}</>, locale),
  }
  const names = Object.fromEntries(accounts.map((account) => [account, displayNameOf(account)]))
  return c.json({ ...response, shown, parts, names } satisfies EditorSyncResponse)
}
