/**
 * `/admin/posts/ID/conflicts`: lets a user resolve edit conflicts.
 *
 *     GET   every open conflict, with its versions
 *     POST  applies the choices ─303─▶ the remaining conflicts
 *
 * Invariant: custom text that could not be saved is shown again.
 */

import type { Child } from 'hono/jsx'

import { isTextField } from '../../../../../buckets/posts/fields/post-fields.ts'
import type { ConflictView, PostView } from '../../../../store/blog/blog.ts'
import { useAdminMessages, formatPlural } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { getTimeZone } from '../../queries/current-draft.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { linkTo, Notice, NoticeLine } from '../common/components.tsx'
import {
  allowsCustomText,
  isInPlace,
  trimBlankLines,
} from '../../../../store/blog/conflicts/resolution.ts'
import { getShownValues } from '../../../../store/blog/actions/current-draft.ts'
import { Button, Hidden, textAreaContent } from '../common/field.tsx'
import { postsPath, conflictsPath, comparePath, editorPath, historyPath } from '../common/paths.ts'
import { requireEditablePost } from '../common/post-access.ts'
import { SyncNotice, conflictName } from '../diff/diff-view.tsx'
import { ConflictChoices, UnlistedConflicts } from './conflict-choices.tsx'
import { describeResolution, isUnapplied } from './conflict-notices.tsx'
import { readEditConflicts, type EditConflict, type EditConflicts } from './edit-conflicts.ts'
import { resolutionFieldName, customTextFieldName } from './resolution-form.ts'
import { submitChoices, type ResolveOutcome } from './resolve.ts'

const mayResolve = ({ versions, current }: EditConflict): boolean =>
  [...versions, current].some((option) => option?.action !== undefined)

function offersCustomText(conflict: EditConflict): boolean {
  const { saved, isSplitMove } = conflict
  if (saved === undefined || isSplitMove) return false
  return mayResolve(conflict) && allowsCustomText(saved) && isInPlace(saved)
}

/** A separate form, so that Enter in its field does not choose a version. */
function CustomTextForm(props: {
  readonly post: PostView
  readonly conflict: EditConflict
  readonly saved: ConflictView
  readonly submitted: string | undefined
}): Child {
  const { post, conflict, saved, submitted } = props
  const admin = useAdminMessages()
  const { writeNew, yourVersion, save } = admin.conflicts
  const name = customTextFieldName(saved.id)
  const shown = conflict.versions.at(-1)?.passage?.source ?? ''
  const text = submitted ?? trimBlankLines(shown)
  return (
    <details class="own" open={submitted !== undefined}>
      <summary>{writeNew}</summary>
      <Form action={conflictsPath(post.id)}>
        <Hidden was={post.revision} live={post.status === 'published' ? 'yes' : undefined} />
        <div class="field">
          <label for={name}>
            {fill(yourVersion, { field: conflictName(saved, undefined, admin) })}
          </label>
          {saved.field === 'body' || isTextField(saved.field) ? (
            <textarea id={name} name={name} rows={Math.min(20, text.length / 60 + 4) | 0}>
              {textAreaContent(text)}
            </textarea>
          ) : (
            <input id={name} name={name} type="text" value={text} />
          )}
        </div>
        <Button name={resolutionFieldName(saved.id)} value="own" label={save} />
      </Form>
    </details>
  )
}

function Conflict(props: {
  readonly post: PostView
  readonly conflict: EditConflict
  readonly submitted: string | undefined
}): Child {
  const { post, conflict } = props
  const { saved, heading } = conflict
  const messages = useAdminMessages().conflicts
  const choices = <ConflictChoices postId={post.id} post={post} conflict={conflict} />
  return (
    <article class="conflict">
      {mayResolve(conflict) ? <Form action={conflictsPath(post.id)}>{choices}</Form> : choices}
      {saved && offersCustomText(conflict) && <CustomTextForm {...props} saved={saved} />}
      {saved && (
        <p class="links">
          <a href={comparePath(post.id, saved.hidden.revision, saved.shown.revision)}>
            {messages.compare}
            <span class="unseen">: {heading}</span>
          </a>
        </p>
      )}
    </article>
  )
}

/** Shows custom text entered for a conflict that someone else has since resolved or edited. */
function OrphanedText({ postId, id, text }: Record<'postId' | 'id' | 'text', string>): Child {
  const messages = useAdminMessages().conflicts
  return (
    <div class="notice bad" role="alert">
      <p>{fillWith(messages.alreadyResolved, { text: linkTo(editorPath(postId)) })}</p>
      <label for={customTextFieldName(id)}>{messages.submittedText}</label>
      <textarea id={customTextFieldName(id)} readonly>
        {textAreaContent(text)}
      </textarea>
    </div>
  )
}

/** Reports the outcome of a choice, and what is left to do. */
function describeProgress(
  { c, locale }: AdminContext,
  { count, closesOnUpdate }: EditConflicts,
): string | undefined {
  const messages = locale.admin.conflicts
  if (closesOnUpdate) return messages.closesOnUpdate
  if (c.req.query('unpublished') !== undefined) return messages.needsUpdate
  const settled = Number(c.req.query('settled'))
  if (!Number.isInteger(settled) || settled <= 0) return undefined
  const resolved = formatPlural(locale, messages.resolved, settled)
  return count === 0 ? `${resolved} ${messages.allResolved}` : resolved
}

export async function show(context: AdminContext, failure?: ResolveOutcome): Promise<Response> {
  const { web, locale } = context
  const post = await requireEditablePost(context)
  const { copy, isConfirmed } = await web.blog.workingCopies.open(post.id, post, getTimeZone(web))
  const conflicts = await readEditConflicts(context, post, copy, { limit: 50, listsJoined: true })
  const customTexts = new Map(
    [...(failure?.unapplied ?? [])]
      .filter(([, { resolution }]) => resolution === 'own')
      .map(([id, { customText }]) => [id, customText]),
  )
  const editable = new Set(conflicts.listed.filter(offersCustomText).map(({ id }) => id))
  const progress = describeProgress(context, conflicts)
  const messages = locale.admin.conflicts
  const title = post.title || getShownValues(copy).title
  return adminPage(context, {
    title: title === '' ? messages.title : fill(messages.titleIn, { post: title }),
    script: web.assets.unsavedTextScript.path,
    children: (
      <>
        <p>
          <a href={editorPath(post.id)}>{messages.back}</a> ·{' '}
          <a href={historyPath(post.id)}>{messages.history}</a>
        </p>
        <NoticeLine>{progress}</NoticeLine>
        <NoticeLine isBad>{failure && describeResolution(locale, failure.status)}</NoticeLine>
        <SyncNotice post={post} />
        {!isConfirmed && <Notice isNeutral>{locale.admin.workingCopy.unconfirmed}</Notice>}
        {[...customTexts].map(([id, text]) =>
          editable.has(id) ? null : <OrphanedText postId={post.id} id={id} text={text} />,
        )}
        {conflicts.count === 0 && progress === undefined && <p class="empty">{messages.none}</p>}
        <UnlistedConflicts {...conflicts} />
        {conflicts.listed.map((conflict) => (
          <Conflict post={post} conflict={conflict} submitted={customTexts.get(conflict.id)} />
        ))}
      </>
    ),
  })
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { c, form } = context
  const post = await requireEditablePost(context)
  if (form.get('step') === 'back') return c.redirect(conflictsPath(post.id), 303)
  const outcome = await submitChoices(context, post)
  if (outcome instanceof Response) return outcome
  if (isUnapplied(outcome.status)) return show(context, outcome)
  const query = outcome.status === 'unpublished' ? 'unpublished' : `settled=${outcome.count}`
  return c.redirect(`${conflictsPath(post.id)}?${query}`, 303)
}

/** `/admin/conflicts` is a shortcut to the post list, filtered by conflicts. */
export function listAll({ c }: AdminContext): Promise<Response> {
  return Promise.resolve(c.redirect(`${postsPath}?shelf=conflict`, 303))
}
