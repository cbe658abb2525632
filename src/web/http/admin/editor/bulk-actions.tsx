/**
 * `POST /admin/posts`: bulk actions (publish, unpublish, delete, tag), tag renaming, and undo for both.
 *
 * Each post gets an ordinary save of only the changed fields, which merges with concurrent edits.
 */

import type { Child } from 'hono/jsx'

import { hasRole } from '../../../../common/blog/roles.ts'
import { tagDisplayNames, tagKey } from '../../../../../buckets/names.ts'
import { isPublic } from '../../../../../buckets/posts/fields/post-fields.ts'
import { toVersion } from '../../../../../buckets/displayed-version.ts'
import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { getHeads, isSameHeads } from '../../../../common/blog/heads.ts'
import { foundObject } from '../../../../common/cluster/lookup.ts'
import { limits } from '../../../../common/limits.ts'
import { isId } from '../../../../common/encoding/ids.ts'
import type { PostInput, PostView, SaveOptions } from '../../../../store/blog/blog.ts'
import { formatPlural } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import type { AdminFormContext, AdminContext } from '../common/admin-page.tsx'
import { Button } from '../common/field.tsx'
import { requireRole } from '../common/signed-in.ts'
import { openSealed, seal } from '../common/sealed.ts'
import type { IntendedSave } from '../publishing/consequences.ts'
import { readPlan } from '../publishing/plan.ts'
import { saveOrPublish } from '../publishing/publish.ts'
import { listPath, readListView } from './find-posts.ts'
import { parseTagList, formatTagList } from './post-form.ts'
import { readCurrentContent } from '../../queries/current-draft.ts'
import {
  planRetag,
  renameTag,
  retagWorkingCopy,
  undoTagRename,
  type Renamed,
  type RetagResult,
  type TagChange,
  type TaggedPost,
} from '../../../../store/blog/actions/retag.ts'
import { checkPostInput } from '../../../../store/blog/input/post-input.ts'
import { Form } from '../../pages/form.tsx'
import {
  readDisplayedVersion,
  reversesUnseenStatus,
  toPostsVersion,
} from '../common/displayed-version.ts'
import { readPostName } from '../common/post-name.ts'
import { buildInput } from './build-input.ts'
import { invertStatusChange, type Change } from './bulk-undo.ts'
import { findEmptyRevision } from './first-edit.ts'
import { lacksListedRevision, readBase, readChangeable } from './bulk-access.tsx'

/** The maximum number of posts on a page of the list. */
const selectedMax = 2 * limits.adminPagePosts

interface Outcome {
  readonly changed: number
  readonly failed: number
  /** The ids of the posts left unchanged because of a retraction that the user had not seen. */
  readonly skipped?: readonly string[]
  /** The ids of the posts that were not published because they have an open overlap. */
  readonly blocked?: readonly string[]
  /** The number of drafts that were not published because they have no title. */
  readonly untitled?: number
  /** The status that the bulk action set. Absent after tagging, renaming and undoing. */
  readonly status?: Change['status'] | undefined
  /** The action, if it did not set a status. */
  readonly action?: 'tagged' | 'untagged' | 'renamed' | 'undone'
  /** The number of posts that were scheduled instead of published, because their date is in the future. */
  readonly scheduled?: number
  /** The inverse change for each post. A change of status has the version that it applies to. */
  readonly undo: readonly (readonly [
    id: string,
    change: Change,
    displayedVersion?: string | undefined,
  ])[]
  /** Whether the rename, or its undo, has posts left to process. */
  readonly isMore?: boolean
  /** Where the rename of an author continues. */
  readonly cursor?: string | undefined
  /** Whether the rename's target was already in the list of tags. */
  readonly isMerge?: boolean
  /** Undo data for a rename. It may affect thousands of posts, so they are identified from their histories. */
  readonly renamed?: Renamed
}

const purpose = 'many posts 1'

export const verifyOutcome = ({ web }: AdminContext, sealed = ''): Outcome | undefined =>
  openSealed(purpose, sealed, web.config.secret) as Outcome | undefined

interface Planned {
  readonly input: PostInput
  /** The inverse change, given the saved post. */
  readonly invert: (saved: PostView) => Change
}

/** @returns undefined if nothing would change. */
function plan(post: PostView, change: Change, content?: PostInput): Planned | undefined {
  const { tag: _tag, untag: _untag, ...input } = change
  const { status } = input
  if (status === undefined) return planTags(post, change)
  if (status === post.status) return undefined
  return { input, invert: (saved) => invertStatusChange(post, content, status, saved) }
}

function parseTagChange(post: TaggedPost, { tag = '', untag = '' }: Change): TagChange {
  // The field suggests existing tags without quotes, even if they contain a comma.
  const parse = (text: string): readonly string[] =>
    tagDisplayNames(post).includes(text) ? [text] : parseTagList(text).slice(0, limits.tagsMax + 1)
  return { add: parse(tag), remove: parse(untag) }
}

/**
 * Changes the tags that a draft has only autosaved.
 * @returns the inverse change, if it changed any.
 */
async function retagDraft(
  { web, signedIn }: AdminContext,
  post: PostView,
  change: Change,
): Promise<{ back?: Change }> {
  if (change.status !== undefined) return {}
  const { current } = await readCurrentContent(web, post)
  const inverse = await retagWorkingCopy(
    web.blog,
    { post, current },
    parseTagChange(current, change),
    signedIn.name,
  )
  return inverse
    ? { back: { tag: formatTagList(inverse.add), untag: formatTagList(inverse.remove) } }
    : {}
}

function planTags(post: TaggedPost, change: Change): Planned | undefined {
  const planned = planRetag(post, parseTagChange(post, change))
  if (planned === undefined) return undefined
  const { input, added, removed } = planned
  return { input, invert: () => ({ tag: formatTagList(removed), untag: formatTagList(added) }) }
}

/**
 * Plans a change against what the list displayed.
 * @returns undefined if the change needs the post.
 */
function planUnreachable(
  context: AdminFormContext,
  id: string,
  change: Change,
): IntendedSave | undefined {
  const { status } = change
  const { role } = context.signedIn
  // The post may have been published, and contributors may not change published posts.
  if (status === 'published' || !hasRole(role, 'author')) return undefined
  const base = readBase(context, id)
  const input = status === undefined ? base && planTags(base, change)?.input : change
  // Undo names no base. That suffices for a retraction, by somebody who may change every post.
  const undone = verifyOutcome(context, context.field('undo'))
  const isRetraction =
    undone !== undefined && (undone.status === 'published' || status === 'deleted')
  const ifMatch = isRetraction && hasRole(role, 'editor') ? '*' : base && getHeads(base)
  return input && ifMatch && { id, post: undefined, input, options: { ifMatch, isForm: true } }
}

/** A post, with the content of its working copy if that is to be saved too. */
interface Target extends Pick<SaveOptions, 'together' | 'isSlugImplicit'> {
  /** Undefined if the displayed revision is unreachable, and the post cannot stand in for it. */
  readonly post: PostView | undefined
  readonly content?: PostInput
  /** The change would reverse a retraction that the user has not seen. */
  readonly isSkipped: boolean
  /** It is to be published, but has no title. */
  readonly isUntitled?: boolean
  /** It is to be published, but has an open overlap. */
  readonly isBlocked?: boolean
}

async function readTarget(
  context: AdminFormContext,
  [id, { status }, displayedVersion]: Outcome['undo'][number],
): Promise<Target | undefined> {
  const post = await readChangeable(context, id)
  const isTagging = status === undefined
  if (post === 'unreachable' || (post && isTagging && (await lacksListedRevision(context, post))))
    return { post: undefined, isSkipped: false }
  if (post === undefined) return undefined
  const isSkipped =
    (await reversesUnseenStatus(context.web.blog.posts, post, status, displayedVersion)) &&
    // The list can show a draft before it has its empty first revision, which retracts nothing.
    foundObject(await findEmptyRevision(context, post)) !== post.revision
  return { post, isSkipped }
}

/**
 * @returns undefined if the post cannot be published as it stands.
 * @throws StoreError, InvalidInputError
 */
async function readForPublishing(
  context: AdminFormContext,
  id: string,
): Promise<Target | undefined> {
  const displayedVersion = readDisplayedVersion(context.form)
  const target = await readTarget(context, [id, { status: 'published' }, displayedVersion])
  if (target?.post === undefined || target.isSkipped) return target
  const { post } = target
  const { current, copy } = await readCurrentContent(context.web, post, { isStrict: true })
  if (current.title.trim() === '') return { ...target, isUntitled: true }
  if (copy === undefined) return target
  if (copy.overlaps.length > 0) return { ...target, isBlocked: true }
  if (!isSameHeads(copy.basedOn, getHeads(post))) return undefined
  const content = await buildInput(context, id, copy.values, post)
  checkPostInput(content, 'change')
  const together = { mark: copy.version, writers: copy.writers }
  const isSlugImplicit = copy.values.slug === '' || content.slug !== copy.values.slug
  return { ...target, content, together, isSlugImplicit }
}

/**
 * @param read - reads the post of a change.
 * @returns the publish step, if the user has yet to confirm these versions of the posts.
 */
async function changeEach(
  context: AdminFormContext,
  changes: Outcome['undo'],
  read = (change: Outcome['undo'][number]) => readTarget(context, change),
): Promise<Outcome | Response> {
  const targets = await mapConcurrent(changes, limits.storeConcurrency, read)
  const saves: (IntendedSave & { readonly invert?: Planned['invert'] | undefined })[] = []
  const autosaved: Outcome['undo'][number][] = []
  let failed = 0
  const skipped: string[] = []
  let scheduled = 0
  for (const [at, [id, change, displayedVersion]] of changes.entries()) {
    const target = targets[at]
    if (target === undefined) failed++
    else if (target.isSkipped) skipped.push(id)
    if (target === undefined || target.isSkipped || target.isUntitled || target.isBlocked) continue
    const { post, content, together, isSlugImplicit = true } = target
    if (post === undefined) {
      const save = planUnreachable(context, id, change)
      if (save === undefined) failed++
      else saves.push(save)
      continue
    }
    const nowMs = context.web.clock.nowMs()
    if (change.status === 'published' && !isPublic({ ...post, ...content, ...change }, nowMs))
      scheduled++
    const isUndoOfLatest = context.form.has('undo') && toPostsVersion([post]) === displayedVersion
    // A later edit keeps its modification time.
    const { revisedAt: _revisedAt, ...others } = change
    const planned = plan(post, isUndoOfLatest ? change : others, content)
    // The post may be public on replicas that this server has not read.
    const { status = 'published' } = change
    const input = planned?.input ?? (status === 'published' ? undefined : { status })
    const draft = await retagDraft(context, post, change).catch(ignoreStoreError)
    const back = draft?.back
    if (input === undefined) {
      if (draft === undefined) failed++
      else if (back) autosaved.push([id, back])
      continue
    }
    saves.push({
      id,
      post,
      input: { ...content, ...input },
      options: { ifMatch: getHeads(post), isForm: true, together, isSlugImplicit },
      writers: together?.writers,
      isFromStore: true,
      isInWorkingCopy: together !== undefined,
      wasPublished: isUndoOfLatest,
      invert: back ? () => back : planned?.invert,
    })
  }
  const untitled = targets.filter((target) => target?.isUntitled === true).length
  const blocked = changes.flatMap(([id], at) => (targets[at]?.isBlocked === true ? id : []))
  const warnings = [
    describeUntitled(context, untitled) ?? [],
    await describeBlocked(context, blocked),
  ]
  const results = await saveOrPublish(context, saves, {
    onError: ignoreStoreError,
    warning: warnings.flat().join(' ') || undefined,
  })
  if (results instanceof Response) return results
  const undo = saves.flatMap(({ id, invert }, at): Outcome['undo'] => {
    const saved = results[at]
    if (saved === undefined || invert === undefined) return []
    const back = invert(saved.post)
    return [back.status === undefined ? [id, back] : [id, back, toVersion(saved.own)]]
  })
  undo.push(...autosaved)
  failed += results.filter((saved) => saved === undefined).length
  // The response to a repeated confirmation also counts the posts that the first one published.
  const repeated = readPlan(context).filter(({ id }) =>
    targets.some((target) => target?.post?.id === id && target.post.status === 'published'),
  )
  const deferred = saves.filter(({ post }, at) => post === undefined && results[at] !== undefined)
  const changed = undo.length + repeated.length + deferred.length
  return { changed, failed, skipped, blocked, untitled, scheduled, undo }
}

function describeUntitled(
  { locale }: Pick<AdminContext, 'locale'>,
  count: number,
): string | undefined {
  return count === 0 ? undefined : formatPlural(locale, locale.admin.posts.needTitle, count)
}

async function publishEach(
  context: AdminFormContext,
  changes: Outcome['undo'],
): Promise<Outcome | Response> {
  await requireRole(context.web, context.c, 'author')
  return changeEach(context, changes, ([id]) =>
    readForPublishing(context, id).catch(ignoreStoreError),
  )
}

function toOutcome({ changed, failed, cursor }: RetagResult): Outcome {
  return { changed, failed, undo: [], isMore: cursor !== undefined }
}

export async function renameFromForm(
  context: AdminFormContext,
  from: string,
  name: string,
): Promise<ReturnType<typeof sealRename>> {
  const { clock } = context.web
  await requireRole(context.web, context.c, 'editor')
  const to = tagKey(name)
  // A rename that took several requests is undone as a whole.
  const previous = verifyOutcome(context, context.form.get('begun') ?? '')
  const { renamed } = previous ?? {}
  const begun = renamed?.from === from && renamed.to === to ? renamed : undefined
  const tags = (await context.web.blog.listings.tags().catch(ignoreStoreError)) ?? []
  const isMerge = begun
    ? previous?.isMerge === true
    : to !== from && tags.some(({ tag }) => tag === to)
  const sinceMs = begun?.sinceMs ?? clock.nowMs()
  const autosaved = [...(begun?.autosaved ?? [])]
  const onAutosave = (id: string, inverse: TagChange): void => {
    // The outcome must fit in a URL.
    if (autosaved.length < selectedMax) autosaved.push([id, inverse])
  }
  const request = { tag: from, by: context.signedIn.name, onAutosave }
  const outcome = toOutcome(await renameTag(context.web, request, name))
  const undo = { isMerge, renamed: { from, to, sinceMs, untilMs: clock.nowMs(), autosaved } }
  return sealRename(context, { ...outcome, action: 'renamed', ...(outcome.changed > 0 && undo) })
}

async function undoRename(context: AdminContext, renamed: Renamed): Promise<Outcome> {
  await requireRole(context.web, context.c, 'editor')
  const result = await undoTagRename(context.web, renamed, context.signedIn.name)
  const { cursor } = result
  return { ...toOutcome(result), ...(cursor !== undefined && { renamed: { ...renamed, cursor } }) }
}

/** @returns `done`: the signed outcome for `BulkActionNotice`. */
export function sealRename(
  context: AdminContext,
  outcome: Outcome,
): { readonly done: string; readonly isComplete: boolean } {
  const isComplete = outcome.isMore === false && outcome.failed === 0
  return { done: seal(purpose, outcome, context.web.config.secret), isComplete }
}

/** @returns the signed outcome, or undefined if the form names no rename. */
export async function undoRenameFromForm(context: AdminFormContext): Promise<string | undefined> {
  const renamed = verifyOutcome(context, context.field('undo'))?.renamed
  if (renamed === undefined) return undefined
  const outcome: Outcome = { ...(await undoRename(context, renamed)), action: 'undone' }
  return seal(purpose, outcome, context.web.config.secret)
}

function readChange(form: URLSearchParams): Change {
  const requested = form.get('do')
  if (requested === 'published' || requested === 'draft' || requested === 'deleted')
    return { status: requested }
  const tag = (form.get('tag') ?? '').trim()
  return requested === 'untag' ? { untag: tag } : { tag }
}

export async function applyBulkAction(context: AdminFormContext): Promise<Response> {
  const { web, c, form } = context
  let view = readListView((name) => c.req.query(name))
  const name = (form.get('rename') ?? '').trim()
  if (form.get('step') === 'back') return c.redirect(listPath(view), 303)
  let outcome: Outcome
  if (form.has('undo')) {
    const { undo = [], renamed } = verifyOutcome(context, form.get('undo') ?? '') ?? {}
    const result = await (renamed ? undoRename(context, renamed) : changeEach(context, undo))
    if (result instanceof Response) return result
    outcome = { ...result, undo: [], action: 'undone' }
    if (renamed !== undefined) view = { ...view, cursor: undefined, tag: renamed.from }
  } else if (view.tag !== undefined && name !== '') {
    const { done, isComplete } = await renameFromForm(context, view.tag, name)
    const tag = isComplete ? tagKey(name) : view.tag
    return c.redirect(listPath({ ...view, cursor: undefined, tag }, done), 303)
  } else {
    const selected = form.has('every')
      ? (form.get('every') ?? '').split(' ')
      : form.getAll('post[]')
    const change = readChange(form)
    const ids = [...new Set(selected.filter(isId))].slice(0, selectedMax)
    const changes = ids.map((id) => [id, change, readDisplayedVersion(form)] as const)
    const result = await (change.status === 'published'
      ? publishEach(context, changes)
      : changeEach(context, changes))
    if (result instanceof Response) return result
    const action = change.untag === undefined ? 'tagged' : 'untagged'
    outcome = {
      ...result,
      ...(change.status === undefined ? { action } : { status: change.status }),
    }
  }
  return c.redirect(listPath(view, seal(purpose, outcome, web.config.secret)), 303)
}

/** Reports the outcome of a bulk action, with an Undo button. */
export function BulkActionNotice({
  context,
  undoPath,
  skippedTitles = [],
}: {
  context: AdminContext
  undoPath: string
  skippedTitles?: readonly string[]
}): Child {
  const sealed = context.c.req.query('done')
  const outcome = verifyOutcome(context, sealed)
  if (outcome === undefined) return null
  const { changed, failed, undo, renamed, untitled = 0, scheduled = 0, isMore = false } = outcome
  const skipped = outcome.skipped?.length ?? 0
  const notChanged = failed + skipped + untitled + (outcome.blocked?.length ?? 0)
  const { locale } = context
  const { posts: messages, moderation } = locale.admin
  // Scheduled posts are not public yet, so the notice must not call them published.
  const summary =
    outcome.status === undefined || scheduled > 0
      ? messages[outcome.isMerge ? 'changed' : (outcome.action ?? 'changed')]
      : messages.statusChanged[outcome.status]
  return (
    <div
      class={notChanged > 0 ? 'notice bad' : 'notice'}
      role={notChanged > 0 ? 'alert' : 'status'}
    >
      <p>
        {changed + notChanged + scheduled === 0 ? messages.unchanged : null}
        {outcome.isMerge && !isMore && failed === 0 ? `${locale.admin.tags.merged} ` : null}
        {changed + failed === 0 ? null : formatPlural(locale, summary, changed)}{' '}
        {scheduled === 0 ? null : `${formatPlural(locale, messages.stillScheduled, scheduled)} `}
        {untitled === 0 ? null : `${describeUntitled(context, untitled)} `}
        {skipped === 0 ? null : `${formatPlural(locale, messages.skipped, skipped)} `}
        {failed === 0 ? null : formatPlural(locale, messages.failed, failed)}{' '}
        {isMore
          ? renamed?.cursor === undefined
            ? (outcome.action ? messages : locale.admin.authors).renameIncomplete
            : messages.undoIncomplete
          : null}
      </p>
      {skippedTitles.length === 0 ? null : (
        <ul>
          {skippedTitles.map((title) => (
            <li dir="auto">{title}</li>
          ))}
        </ul>
      )}
      {undo.length === 0 && renamed === undefined ? null : (
        <Form action={undoPath} class="acts">
          <Button name="undo" value={sealed} label={moderation.undo} />
        </Form>
      )}
    </div>
  )
}

/** The titles of the skipped posts, and a message for each blocked one. */
export async function readSkippedTitles(context: AdminContext): Promise<readonly string[]> {
  const { skipped = [], blocked = [] } = verifyOutcome(context, context.c.req.query('done')) ?? {}
  return [...(await readTitles(context, skipped)), ...(await describeBlocked(context, blocked))]
}

async function describeBlocked(context: AdminContext, ids: readonly string[]): Promise<string[]> {
  const { blockedInBulk } = context.locale.admin.workingCopy
  return (await readTitles(context, ids)).map((title) => fill(blockedInBulk, { title }))
}

async function readTitles(context: AdminContext, ids: readonly string[]): Promise<string[]> {
  const names = await mapConcurrent(ids, limits.storeConcurrency, async (id) => {
    const post = await readChangeable(context, id)
    return typeof post === 'object' ? readPostName(context, post) : []
  })
  return names.flat()
}
