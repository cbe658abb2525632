/**
 * `/admin/posts/ID/changes`: compares the saved post with its working copy, or the working copy with `?snapshot=`.
 * Also the list of snapshots on the history page.
 */

import type { Child } from 'hono/jsx'

import { defaultFields, type PostFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import type { ContentType } from '../../../../../buckets/sites/content-types.ts'
import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { limits } from '../../../../common/limits.ts'
import type { WorkingCopyView } from '../../../../store/blog/blog.ts'
import { getShownValues } from '../../../../store/blog/actions/current-draft.ts'
import { useAdminMessages } from '../../i18n/locale.ts'
import { hasNoSavedText, previewFields } from '../../queries/current-draft.ts'
import { requireFound } from '../../request/problem.ts'
import { Form } from '../../pages/form.tsx'
import { adminPage, type AdminContext } from '../common/admin-page.tsx'
import { SavedAt } from '../common/components.tsx'
import { loadDisplayNames } from '../common/display-names.ts'
import { Button, Hidden } from '../common/field.tsx'
import { changesPath, editorPath, historyPath } from '../common/paths.ts'
import { getPostId, readEditablePost } from '../common/post-access.ts'
import { ConflictVersions } from '../conflicts/conflict-choices.tsx'
import { describeOverlap, type EditConflict } from '../conflicts/edit-conflicts.ts'
import { compareBodies, type ComparisonRow } from '../diff/compare-bodies.ts'
import { FieldDifferences, InlineComparison } from '../diff/diff-view.tsx'
import { toFormValues } from '../editor/post-form.ts'
import {
  listVisibleSnapshots,
  readEditableCopy,
  requireSnapshot,
} from '../editor/working-copy-actions.ts'
import { describeUnpublished } from '../editor/working-copy-notices.tsx'
import { readSnapshotExcerpt } from './snapshot-excerpt.ts'

/** Each excerpt needs a read, so only the newest snapshots have one. */
const excerptsMax = 30

function Comparison(props: {
  readonly kinds: readonly ContentType[]
  readonly copy: WorkingCopyView
  readonly before: PostFields
  readonly after: PostFields
  readonly rows: readonly ComparisonRow[]
  readonly conflicts: readonly EditConflict[]
  readonly button: Record<'name' | 'value' | 'label', string> | undefined
  readonly hint: string
}): Child {
  const { copy, before, after, kinds, conflicts } = props
  const isTextSame =
    before.body === after.body && !copy.overlaps.some(({ field }) => field === 'body')
  const { sameContent } = useAdminMessages().compare
  return (
    <>
      {props.button && (
        <Form action={editorPath(copy.postId)} class="bring-back">
          <Hidden copy={copy.version} />
          <p>
            <Button {...props.button} />
          </p>
          <p class="hint">{props.hint}</p>
        </Form>
      )}
      <FieldDifferences
        {...{ before, after, kinds }}
        ifSame={isTextSame ? sameContent : undefined}
      />
      {isTextSame ? null : <InlineComparison rows={props.rows} />}
      {conflicts.map((conflict) => (
        <article class="conflict">
          <ConflictVersions conflict={conflict} />
        </article>
      ))}
    </>
  )
}

export async function showChanges(context: AdminContext): Promise<Response> {
  const { web, c, locale } = context
  const { workingCopy: messages, history, editorBar, autosaves } = locale.admin
  const id = getPostId(context)
  const post = await readEditablePost(context)
  const copy = await readEditableCopy(context, post)
  requireFound(post ?? copy)
  const render = (title: string, content: Child): Promise<Response> =>
    adminPage(context, {
      title,
      children: (
        <>
          <p>
            <a href={editorPath(id)}>{history.back}</a> ·{' '}
            <a href={historyPath(id)}>{editorBar.history}</a>
          </p>
          {content}
        </>
      ),
    })
  const snapshotId = c.req.query('snapshot')
  if (copy === undefined || (snapshotId === undefined && !copy.isChanged))
    return render(messages.unpublished, <p class="empty">{messages.unchanged}</p>)

  const { kinds } = web.layoutCache.cached().settings
  const saved = post ?? { ...defaultFields, author: copy.values.author }
  // The page offers to discard the changes, so it shows joined text rather than no changes.
  const current = previewFields(web, getShownValues(copy, copy.values), saved)
  // `current` has only one version of each.
  const conflicts = await mapConcurrent(copy.overlaps, limits.storeConcurrency, (overlap) =>
    describeOverlap(context, copy, overlap),
  )
  if (snapshotId === undefined) {
    const displayNameOf = await loadDisplayNames(context, [{ by: '', with: copy.writers }])
    const button = { name: 'discard', value: 'yes', label: autosaves.discardChanges }
    return render(
      describeUnpublished(locale, copy.writers.map(displayNameOf)),
      <Comparison
        copy={copy}
        conflicts={conflicts}
        kinds={kinds}
        before={saved}
        after={current}
        rows={await compareBodies(context, saved, current)}
        // Discarding would leave an empty draft.
        button={post && hasNoSavedText(post) ? undefined : button}
        hint={messages.discardHint}
      />,
    )
  }
  const { changes, reason } = await requireSnapshot(context, copy, snapshotId)
  const restored = previewFields(web, { ...toFormValues(saved), ...changes }, saved)
  const button = { name: 'revert', value: snapshotId, label: messages.restore }
  return render(
    messages.reasons[reason],
    <Comparison
      copy={copy}
      conflicts={conflicts}
      kinds={kinds}
      before={current}
      after={restored}
      rows={await compareBodies(context, current, restored)}
      button={button}
      hint={messages.restoreHint}
    />,
  )
}

/** @returns null if there are neither snapshots nor unsaved changes. */
export async function readSnapshotHistory(
  context: AdminContext,
  copy: WorkingCopyView | undefined,
): Promise<{ readonly section: Child } | null> {
  const snapshots = listVisibleSnapshots(context, copy)
  if (copy === undefined || (snapshots.length === 0 && !copy.isChanged)) return null
  const { locale } = context
  const { workingCopy: messages } = locale.admin
  const accounts = [copy, ...snapshots].flatMap(({ writers }) => writers)
  const displayNameOf = await loadDisplayNames(context, [{ by: '', with: accounts }])
  const excerpts = await mapConcurrent(
    snapshots.slice(0, excerptsMax),
    limits.storeConcurrency,
    ({ id }) => readSnapshotExcerpt(context.web, copy, id),
  )
  const section = (
    <section id="snapshots" aria-labelledby="snapshots-title">
      <h2 id="snapshots-title">{messages.snapshots}</h2>
      <ul class="posts">
        {copy.isChanged ? (
          <li>
            <h3>
              <a href={changesPath(copy.postId)}>
                {describeUnpublished(locale, copy.writers.map(displayNameOf))}
              </a>
            </h3>
          </li>
        ) : null}
        {snapshots.map(({ id, reason, atMs, writers }, at) => (
          <li>
            <h3>
              <a href={changesPath(copy.postId, id)}>{messages.reasons[reason]}</a>
            </h3>
            {excerpts[at] ? (
              <p class="excerpt" dir="auto">
                {excerpts[at]}
              </p>
            ) : null}
            <p class="about">
              <SavedAt at={new Date(atMs).toISOString()} />
              {writers.length === 0 ? null : ` · ${locale.list(writers.map(displayNameOf))}`}
            </p>
          </li>
        ))}
      </ul>
    </section>
  )
  return { section }
}
