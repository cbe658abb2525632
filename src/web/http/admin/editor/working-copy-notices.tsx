/** The editor's notices about the working copy: unpublished changes, edit conflicts, and text that the user can recover. */

import type { Child } from 'hono/jsx'

import type { FieldValues } from '../../../../common/collaboration/protocol.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { excerpt } from '../../../../content/markdown/html-fragments.ts'
import type { PostView, SnapshotEntry, WorkingCopyView } from '../../../../store/blog/blog.ts'
import { useAdminMessages, useLocale, type Locale } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { previewFields } from '../../queries/current-draft.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { SavedAt } from '../common/components.tsx'
import { loadDisplayNames } from '../common/display-names.ts'
import { Button } from '../common/field.tsx'
import { changesPath } from '../common/paths.ts'
import { readConflictNotices } from '../conflicts/conflict-notices.tsx'
import { listFieldChanges, type ComparedFields } from '../diff/diff-view.tsx'
import { renderAutosaveNotice, readArchivedAutosaves, readAutosaves } from './autosave-notices.tsx'
import { toFormValues } from './post-form.ts'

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

/** A value that has lost in the working copy can still win as a save, and its author then has nothing to recover. */
export async function dismissSavedOffers(
  { web, signedIn }: AdminContext,
  copy: WorkingCopyView,
  post: PostView,
): Promise<void> {
  const { workingCopies } = web.blog
  const saved: FieldValues = toFormValues(post, copy.values.zone)
  for (const { id, reason } of listOffers(copy, signedIn.name)) {
    const snapshot =
      reason === 'conflict' ? await workingCopies.readSnapshot(post.id, id) : undefined
    const names = Object.keys(snapshot?.replacedBy ?? {})
    const isSaved = (name: string): boolean =>
      snapshot?.changes[name]?.trim() === (saved[name] ?? '')
    if (names.length > 0 && names.every(isSaved))
      await workingCopies.dismiss(post.id, signedIn.name, id)
  }
}

export function describeUnpublished(locale: Locale, names: readonly string[]): string {
  const { unpublished, unpublishedBy } = locale.admin.workingCopy
  return names.length === 0 ? unpublished : fill(unpublishedBy, { names: locale.list(names) })
}

/** The snapshot has the whole value. */
const valueCharsMax = 300

function LostValues(compared: ComparedFields): Child {
  const { lostValue } = useAdminMessages().workingCopy
  const { comma } = useLocale()
  const format = (value: string | readonly string[]): Child => (
    <bdi>{excerpt([value].flat().join(comma).replaceAll('\n', comma), valueCharsMax)}</bdi>
  )
  return listFieldChanges(compared).map(({ label, old, now }) => (
    <p>
      {fillWith(lostValue, {
        field: <strong>{label}</strong>,
        yours: format(old),
        kept: format(now),
      })}
    </p>
  ))
}

/** Names the fields in which the snapshot's values lost a merge, with both values. */
async function readLostValues(
  { web }: AdminContext,
  post: PostView | undefined,
  { postId, values }: WorkingCopyView,
  { id, reason }: SnapshotEntry,
): Promise<Child> {
  if (reason !== 'conflict') return null
  const snapshot = await web.blog.workingCopies.readSnapshot(postId, id).catch(ignoreStoreError)
  if (snapshot?.replacedBy === undefined) return null
  const lost = { ...values, ...snapshot.changes }
  return (
    <LostValues
      before={previewFields(web, lost, post)}
      after={previewFields(web, { ...lost, ...snapshot.replacedBy }, post)}
      kinds={web.layoutCache.cached().settings.kinds}
    />
  )
}

function Offer({
  postId,
  offer,
  details,
}: {
  postId: string
  offer: SnapshotEntry
  details: Child
}): Child {
  const { workingCopy: messages, autosaves } = useAdminMessages()
  const isConflict = offer.reason === 'conflict'
  const time = <SavedAt at={new Date(offer.atMs).toISOString()} />
  return (
    <div class="notice ask" role="status">
      <p>{fillWith(isConflict ? messages.overlap : messages.replaced, { time })}</p>
      {details}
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
  if (offer !== undefined) {
    const details = await readLostValues(context, post, copy, offer)
    notices.push(<Offer postId={postId} offer={offer} details={details} />)
  }
  if (versions.length > 0) {
    const hasOlder = (await readArchivedAutosaves(context)).length > 0
    notices.push(await renderAutosaveNotice(context, { postId, versions, post, hasOlder }))
  }
  return notices
}
