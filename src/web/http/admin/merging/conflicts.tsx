/**
 * `/admin/posts/ID/conflicts`: lets a user resolve edit conflicts.
 *
 *     GET   every open conflict, with both versions
 *     POST  applies the choices in one save ─303─▶ the remaining conflicts
 *
 * Invariant: a choice changes the current body only if its lines are still as the page showed them. Input that could
 * not be saved is shown again. A choice that makes the post more public leads to the publish step.
 */

import type { Child } from 'hono/jsx'

import type { ConflictView, PostView, ConflictSide } from '../../../../store/blog/blog.ts'
import { unavailableConflictPrefix } from '../../../../store/blog/revision-views.ts'
import { requireFound } from '../../request/problem.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { postsPath, conflictsPath, comparePath, editorPath, historyPath } from '../common/paths.ts'
import { recordSeenRevision, getSeenRevisions, requireEditablePost } from '../common/post-access.ts'
import { readBaseRevisions } from '../editor/post-form.ts'
import { saveOrPublish } from '../publishing/publish.ts'
import {
  readChoices,
  applyResolutions,
  resolutionFieldName,
  canKeepBoth,
  allowsCustomText,
  isInPlace,
  customTextFieldName,
  type Resolution,
  type Choice,
} from './resolution.ts'
import { loadDisplayNames, type DisplayNames } from '../common/display-names.ts'
import { isTextField } from '../../../../../buckets/posts/fields/post-fields.ts'
import type { ContentType } from '../../../../../buckets/sites/content-types.ts'
import { diffTexts } from '../../../../../buckets/text/diff.ts'
import { splitLines } from '../../../../../buckets/text/hunks.ts'
import { useDates, useAdminMessages, formatPlural, useLocale } from '../../i18n/locale.ts'
import { Form } from '../../pages/form.tsx'
import { Pieces, SyncNotice, conflictName } from '../diff/diff-view.tsx'
import { SavedAt, linkTo, NoticeLine } from '../common/components.tsx'
import { Submit } from '../common/field.tsx'

const isUnavailable = ({ id }: ConflictView): boolean => id.startsWith(unavailableConflictPrefix)

/** A submitted form has this id if its page showed the hidden text, which may have become unavailable since. */
function withStoredId(conflict: ConflictView): ConflictView {
  return { ...conflict, id: conflict.id.replace(unavailableConflictPrefix, '') }
}

/** Reads the open conflicts, in the order of the text. */
async function readConflicts(
  { web, c }: AdminContext,
  { id }: PostView,
): Promise<readonly ConflictView[]> {
  const seen = getSeenRevisions(c.req.raw.headers, id)
  const conflicts = requireFound(await web.blog.posts.conflicts(id, { seen }))
  const position = ({ field, at }: ConflictView): number =>
    field === 'body' ? (at?.[0] ?? Infinity) : -1
  return conflicts.toSorted((a, b) => position(a) - position(b) || 0)
}

export async function show(
  context: AdminContext,
  choices: ConflictPageProps['choices'] = new Map(),
): Promise<Response> {
  const post = await requireEditablePost(context)
  const conflicts = await readConflicts(context, post)
  const saves = conflicts.flatMap(({ hidden, shown, base }) => [hidden, shown, base ?? shown])
  const count = Number(context.c.req.query('settled') ?? 0)
  const settled = Number.isInteger(count) && count > 0 ? count : 0
  const { kinds } = await context.web.layoutCache.settings()
  const kind = kinds.find(({ name }) => name === post.type)
  const props = {
    post,
    conflicts,
    choices,
    settled,
    kind,
    displayNameOf: await loadDisplayNames(context, saves),
  }
  const { locale } = context
  const messages = locale.admin.conflicts
  return adminPage(context, {
    title: post.title === '' ? messages.title : fill(messages.titleIn, { post: post.title }),
    script: context.web.assets.unsavedTextScript.path,
    children: (
      <>
        <p>
          <a href={editorPath(post.id)}>{messages.back}</a> ·{' '}
          <a href={historyPath(post.id)}>{messages.history}</a>
        </p>
        <ResolutionNotices {...props} />
        <OrphanedTexts {...props} />
        {conflicts.length === 0 && settled === 0 ? <p class="empty">{messages.none}</p> : null}
        {conflicts.length === 0 ? null : (
          <Form action={conflictsPath(post.id)}>
            <input type="hidden" name="was" value={post.revision} />
            {post.status === 'published' && <input type="hidden" name="live" value="yes" />}
            <p>{messages.intro}</p>
            {conflicts.length <= conflictsMax ? null : (
              <p>
                {formatPlural(locale, messages.truncated, conflicts.length, {
                  shown: locale.number(conflictsMax),
                })}
              </p>
            )}
            {conflicts.slice(0, conflictsMax).map((conflict) => (
              <Conflict {...props} conflict={conflict} choice={choices.get(conflict.id)} />
            ))}
            <Submit label={messages.save} />
          </Form>
        )}
      </>
    ),
  })
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { c, form } = context
  const post = await requireEditablePost(context)
  if (form.get('step') === 'back') return c.redirect(conflictsPath(post.id), 303)
  const conflicts = await readConflicts(context, post)
  const choices = readChoices(form)
  const { input, resolves } = applyResolutions(post, conflicts.map(withStoredId), choices)
  const was = readBaseRevisions(form)
  if (resolves.length > 0) {
    const options = { ifMatch: was.length === 0 ? post.revision.split('.') : was, resolves }
    // The page showed both versions, but the post may have been published since.
    const isUpdate = form.has('live') || was.join('.') === post.revision
    const result = await saveOrPublish(context, [{ id: post.id, post, input, options, isUpdate }])
    if (result instanceof Response) return result
    const [saved] = result
    if (saved !== undefined) recordSeenRevision(context, saved.post)
  }
  const remaining = new Map([...choices].filter(([id]) => !resolves.includes(id)))
  const isComplete = [...remaining.values()].every(({ resolution }) => resolution === 'later')
  if (isComplete) return c.redirect(`${conflictsPath(post.id)}?settled=${resolves.length}`, 303)
  return show(context, remaining)
}

/** `/admin/conflicts` is a shortcut to the post list, filtered by conflicts. */
export function listAll({ c }: AdminContext): Promise<Response> {
  return Promise.resolve(c.redirect(`${postsPath}?shelf=conflict`, 303))
}

interface ConflictPageProps {
  readonly post: PostView
  readonly conflicts: readonly ConflictView[]
  /** The submitted choices, when the form is shown again. */
  readonly choices: ReadonlyMap<string, Choice>
  /** The number of conflicts that were just resolved. */
  readonly settled: number
  readonly displayNameOf: DisplayNames
  /** The post's content type, if the blog defines it. */
  readonly kind: ContentType | undefined
}

/** The maximum number of conflicts on a page. The rest appear once these are resolved. */
const conflictsMax = 50

/** Lines that are shown around a conflict. */
const contextLines = 2

function isDeletion({ field, hidden }: ConflictView): boolean {
  return field === 'status' && hidden.text === 'deleted'
}

function conflictHeading(
  conflict: ConflictView,
  displayNameOf: DisplayNames,
  kind: ContentType | undefined,
): string {
  const { field, hidden, shown } = conflict
  const admin = useAdminMessages()
  const { deletedBy, changedBy, changedTwice, samePassage } = admin.conflicts
  const people = { name: displayNameOf(hidden.by), other: displayNameOf(shown.by) }
  if (isDeletion(conflict)) return fill(deletedBy, people)
  return fill(hidden.by === shown.by ? changedTwice : changedBy, {
    ...people,
    field: field === 'body' ? samePassage : conflictName(conflict, kind, admin),
  })
}

function sideText({ field }: ConflictView, { text }: ConflictSide): string {
  const statuses: Readonly<Record<string, string>> = useAdminMessages().diff.status
  if (field === 'status') return statuses[text] ?? text
  if (field === 'publishedAt') return text === '' ? '' : useDates().exactDate(text)
  return text
}

/** Highlights one side's changes if the base text is available. */
function SideText({ conflict, side }: { conflict: ConflictView; side: ConflictSide }): Child {
  const { base } = conflict
  const messages = useAdminMessages().conflicts
  if (side.isUnreadable) return <em>{messages.unreadable}</em>
  const text = sideText(conflict, side)
  if (base !== null && !base.isUnreadable && base !== side && base.text + text !== '') {
    const blocks = diffTexts(sideText(conflict, base), text)
    return <Pieces pieces={blocks.flatMap(({ pieces }) => pieces)} />
  }
  return text === '' ? <em>{messages.empty}</em> : text
}

function Context({ text }: { text: string }): Child {
  return text.trim() === '' ? null : (
    <div class="source context">{text.replace(/^\s*\n|\s+$/g, '')}</div>
  )
}

/** The lines before and after the conflict in the post now. */
function surroundingLines({ body }: PostView, { at }: ConflictView): readonly [string, string] {
  if (at === undefined) return ['', '']
  const lines = splitLines(body)
  return [
    lines.slice(Math.max(0, at[0] - contextLines), at[0]).join(''),
    lines.slice(at[1], at[1] + contextLines).join(''),
  ]
}

/** The available resolutions and their labels. */
function listResolutions(
  conflict: ConflictView,
  displayNameOf: DisplayNames,
): readonly (readonly [Resolution, string])[] {
  const { hidden, shown } = conflict
  const messages = useAdminMessages().conflicts
  const later = ['later', messages.decideLater] as const
  if (isUnavailable(conflict)) return [later]
  if (!isInPlace(conflict)) return [later, ['shown', messages.keepAsIs]]
  const theirs = { name: displayNameOf(hidden.by) }
  const ours = { name: displayNameOf(shown.by) }
  if (isDeletion(conflict)) {
    return [later, ['shown', messages.keepPost], ['hidden', fill(messages.deletePost, theirs)]]
  }
  const [keep, replace] =
    hidden.by === shown.by
      ? [messages.currentVersion, messages.otherVersion]
      : [fill(messages.keepVersionBy, ours), fill(messages.useVersionBy, theirs)]
  return [
    later,
    ['shown', keep],
    ...(hidden.isUnreadable ? [] : [['hidden', replace] as const]),
    ...(canKeepBoth(conflict) ? [['both', messages.keepBoth] as const] : []),
    ...(allowsCustomText(conflict) ? [['own', messages.writeNew] as const] : []),
  ]
}

function CustomTextField({ conflict, choice, kind }: ConflictProps): Child {
  const { id, field, shown } = conflict
  const text = choice?.customText ?? shown.text.trim()
  const admin = useAdminMessages()
  const label = fill(admin.conflicts.yourVersion, { field: conflictName(conflict, kind, admin) })
  return (
    <div class="own">
      <label for={customTextFieldName(id)}>{label}</label>
      {field === 'body' || isTextField(field) ? (
        // Browsers drop the first line break of a text area.
        <textarea
          id={customTextFieldName(id)}
          name={customTextFieldName(id)}
          rows={Math.min(20, text.length / 60 + 4) | 0}
        >
          {`\n${text}`}
        </textarea>
      ) : (
        <input
          id={customTextFieldName(id)}
          name={customTextFieldName(id)}
          type="text"
          value={text}
        />
      )}
    </div>
  )
}

interface ConflictProps extends Pick<ConflictPageProps, 'post' | 'displayNameOf' | 'kind'> {
  readonly conflict: ConflictView
  readonly choice: Choice | undefined
}

/** Both texts, with the lines around them. */
function Sides({ post, conflict, displayNameOf }: ConflictProps): Child {
  const { base, hidden, shown } = conflict
  const [before, after] = surroundingLines(post, conflict)
  const messages = useAdminMessages().conflicts
  const side = (label: string, text: ConflictSide): Child => (
    <section class="side">
      <h3>{label}</h3>
      <p class="when">
        {text.savedAt === '' ? null : (
          <>
            {displayNameOf(text.by)}, <SavedAt at={text.savedAt} />
          </>
        )}
      </p>
      <div class="source">
        <SideText conflict={conflict} side={text} />
      </div>
    </section>
  )
  return (
    <>
      <Context text={before} />
      <div class="sides">
        {base === null ? null : side(messages.before, base)}
        {side(messages.otherVersion, hidden)}
        {side(messages.currentVersion, shown)}
      </div>
      <Context text={after} />
    </>
  )
}

function Conflict(props: ConflictProps): Child {
  const { post, conflict, choice, displayNameOf, kind } = props
  const { id, hidden, shown } = conflict
  const resolutions = listResolutions(conflict, displayNameOf)
  const chosen = choice?.resolution ?? 'later'
  const messages = useAdminMessages().conflicts
  return (
    <article class="conflict">
      <h2>{conflictHeading(conflict, displayNameOf, kind)}</h2>
      {isInPlace(conflict) ? null : (
        <p>{fillWith(messages.edited, { text: linkTo(editorPath(post.id)) })}</p>
      )}
      {isDeletion(conflict) ? (
        <p>
          {fillWith(messages.deleted, {
            name: displayNameOf(hidden.by),
            other: displayNameOf(shown.by),
            time: <SavedAt at={hidden.savedAt} />,
          })}
        </p>
      ) : (
        <Sides {...props} />
      )}
      <fieldset class="answers">
        <legend>{messages.chooseVersion}</legend>
        {resolutions.map(([resolution, label]) => (
          <p>
            <input
              type="radio"
              id={`answer-${resolution}-${id}`}
              name={resolutionFieldName(id)}
              value={resolution}
              checked={resolution === chosen}
            />
            <label for={`answer-${resolution}-${id}`}>{label}</label>
          </p>
        ))}
        {resolutions.some(([each]) => each === 'own') ? <CustomTextField {...props} /> : null}
      </fieldset>
      <p class="links">
        <a href={comparePath(post.id, hidden.revision, shown.revision)}>
          {messages.compare}
          <span class="unseen">: {conflictHeading(conflict, displayNameOf, kind)}</span>
        </a>
      </p>
    </article>
  )
}

/** Reports how many conflicts were resolved, and whether any choices could not be applied. */
function ResolutionNotices({ post, conflicts, settled, choices }: ConflictPageProps): Child {
  const hasUnapplied = conflicts
    .map(withStoredId)
    .some(({ id }) => choices.has(id) && choices.get(id)?.resolution !== 'later')
  const locale = useLocale()
  const messages = useAdminMessages().conflicts
  return (
    <>
      {settled === 0 ? null : (
        <NoticeLine>
          {formatPlural(locale, messages.resolved, settled)}
          {conflicts.length === 0 ? ` ${messages.allResolved}` : null}
        </NoticeLine>
      )}
      <NoticeLine isBad>{hasUnapplied ? messages.notApplied : undefined}</NoticeLine>
      <SyncNotice post={post} />
    </>
  )
}

/** Shows custom text entered for a conflict that someone else has since resolved or edited. */
function OrphanedTexts({ conflicts, choices, post }: ConflictPageProps): Child {
  const open = new Set(conflicts.filter(isInPlace).map(({ id }) => id))
  const messages = useAdminMessages().conflicts
  const orphans = [...choices].filter(
    ([id, choice]) => choice.resolution === 'own' && !open.has(id),
  )
  return (
    <>
      {orphans.map(([id, { customText }]) => (
        <div class="notice bad" role="alert">
          <p>{fillWith(messages.alreadyResolved, { text: linkTo(editorPath(post.id)) })}</p>
          <label for={customTextFieldName(id)}>{messages.submittedText}</label>
          <textarea id={customTextFieldName(id)} readonly>
            {`\n${customText}`}
          </textarea>
        </div>
      ))}
    </>
  )
}
