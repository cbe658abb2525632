/** The editor's notices about the working copy: unpublished changes, edit conflicts, and text that the user can recover. */

import type { Child } from 'hono/jsx'

import type { PostView, SnapshotEntry, WorkingCopyView } from '../../../../store/blog/blog.ts'
import { useAdminMessages, type Locale } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { SavedAt } from '../common/components.tsx'
import { loadDisplayNames } from '../common/display-names.ts'
import { Button } from '../common/field.tsx'
import { changesPath } from '../common/paths.ts'
import { readConflictNotices } from '../conflicts/conflict-notices.tsx'
import { renderAutosaveNotice, readArchivedAutosaves, readAutosaves } from './autosave-notices.tsx'

/** Newest first. */
export function listOffers(
  { snapshots }: WorkingCopyView,
  account: string,
): readonly SnapshotEntry[] {
  return snapshots.filter(
    ({ offeredTo, dismissedBy, isOverlap }) =>
      isOverlap !== true && offeredTo.includes(account) && !dismissedBy.includes(account),
  )
}

export function describeUnpublished(locale: Locale, names: readonly string[]): string {
  const { unpublished, unpublishedBy } = locale.admin.workingCopy
  return names.length === 0 ? unpublished : fill(unpublishedBy, { names: locale.list(names) })
}

function Offer({ postId, offer }: { postId: string; offer: SnapshotEntry }): Child {
  const { workingCopy: messages, autosaves } = useAdminMessages()
  const isConflict = offer.reason === 'conflict'
  const time = <SavedAt at={new Date(offer.atMs).toISOString()} />
  return (
    <div class="notice ask" role="status">
      <p>{fillWith(isConflict ? messages.overlap : messages.replaced, { time })}</p>
      <p class="acts">
        <a href={changesPath(postId, offer.id)}>{autosaves.viewChanges}</a>
        {isConflict ? null : (
          <Button name="restore" value={offer.id} label={messages.restoreMine} />
        )}
        <Button name="dismiss" value={offer.id} label={messages.dismiss} />
      </p>
    </div>
  )
}

/** Offers the snapshot that a discard has just taken. `?discarded=` names the epoch that it ended. */
export async function readDiscardNotice(
  { c, web, locale, signedIn }: AdminContext,
  { postId, snapshots }: WorkingCopyView,
): Promise<Child> {
  const epoch = c.req.query('discarded')
  if (epoch === undefined) return null
  const { workingCopy: messages, autosaves } = locale.admin
  for (const { id, reason, ends = '', offeredTo } of snapshots) {
    // An offered snapshot has its own notice.
    if (reason !== 'discard' || offeredTo.includes(signedIn.name)) continue
    if (!(await web.blog.workingCopies.includes(ends, epoch))) continue
    return (
      <div class="notice ask" role="status">
        <p>{messages.discarded}</p>
        <p class="acts">
          <Button name="restore" value={id} label={messages.restoreChanges} />
          <a href={changesPath(postId, id)}>{autosaves.viewChanges}</a>
        </p>
      </div>
    )
  }
  return null
}

/**
 * For the editor's sticky bar, where it stays in view.
 * @returns null unless the post is published or scheduled.
 */
export async function readUnpublishedChanges(
  context: AdminContext,
  post: PostView | undefined,
  { postId, isChanged, writers }: WorkingCopyView,
): Promise<Child> {
  if (!isChanged || post?.status !== 'published') return null
  const { locale } = context
  const { viewChanges, discardChanges } = locale.admin.autosaves
  const displayNameOf = await loadDisplayNames(context, [{ by: '', with: writers }])
  return (
    <>
      <a href={changesPath(postId)} title={viewChanges}>
        {describeUnpublished(locale, writers.map(displayNameOf))}
      </a>{' '}
      <Button name="discard" value="yes" label={discardChanges} />
    </>
  )
}

/** Render the result inside the editor's form, which its buttons submit. */
export async function readCopyNotices(
  context: AdminContext,
  post: PostView | undefined,
  copy: WorkingCopyView,
): Promise<Child[]> {
  const { postId } = copy
  const versions = await readAutosaves(context, post)
  const [offer] = listOffers(copy, context.signedIn.name)
  const notices = await readConflictNotices(context, post, copy)
  if (offer !== undefined) notices.push(<Offer postId={postId} offer={offer} />)
  if (versions.length > 0) {
    const hasOlder = (await readArchivedAutosaves(context)).length > 0
    notices.push(await renderAutosaveNotice(context, { postId, versions, post, hasOlder }))
  }
  return notices
}
