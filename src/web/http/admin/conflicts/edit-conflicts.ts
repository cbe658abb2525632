/**
 * Reads a post's edit conflicts. To an author, an overlap in the working copy and a conflict between saved revisions are
 * the same thing, so both get one shape.
 */

import { unquoteByline } from '../../../../../buckets/names.ts'
import { hasRole } from '../../../../common/blog/roles.ts'
import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { parseHeads } from '../../../../common/blog/heads.ts'
import { limits } from '../../../../common/limits.ts'
import { compareText } from '../../../../common/encoding/text.ts'
import type {
  ConflictView,
  Overlap,
  PostView,
  WorkingCopyView,
} from '../../../../store/blog/blog.ts'
import {
  combineSides,
  getStoredId,
  isInPlace,
  offersBoth,
  trimBlankLines,
  withLaterText,
} from '../../../../store/blog/conflicts/resolution.ts'
import { fill } from '../../i18n/messages.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { loadDisplayNames } from '../common/display-names.ts'
import { conflictName } from '../diff/diff-view.tsx'
import { isChosen, listSavedChoiceTexts, listTypedChoiceTexts } from './choice-texts.ts'
import {
  findSharedPassages,
  groupConflicts,
  joinEnds,
  omitOverlapped,
  type ConflictGroup,
} from './duplicates.ts'
import { parsePassage, passageCharsMax, repeatsImage, type Passage } from './passages.ts'
import type { ResolveAction } from './resolution-form.ts'
import { readAuthorNames } from './version-authors.ts'

/** A text that the user can choose. */
export interface ConflictOption {
  readonly title: string
  /** ISO 8601, for a saved version. */
  readonly savedAt?: string
  /** Undefined if it is temporarily unavailable. */
  readonly passage: Passage | undefined
  readonly label: string
  /** Undefined if it cannot be chosen. */
  readonly action: ResolveAction | undefined
}

export interface EditConflict {
  readonly id: string
  readonly heading: string
  /** The text before the edits, if it is known. */
  readonly original: Passage | undefined
  /** The result of choosing each author. */
  readonly versions: readonly ConflictOption[]
  /** What each author wrote. Absent unless a version also includes edits of the other author. */
  readonly sides: readonly Passage[] | undefined
  readonly both: ConflictOption | undefined
  /** The text of the working copy or the post, if it differs from every version. */
  readonly current: ConflictOption | undefined
  /** `current` has words that were typed after the overlap, and that the versions lack. */
  readonly hasLaterTyping?: boolean
  /** Absent for an overlap. */
  readonly saved?: ConflictView
  /** `saved` joins several stored conflicts, so the user can only choose a side. */
  readonly isSplitMove?: boolean
}

export interface EditConflicts {
  readonly listed: readonly EditConflict[]
  /** Includes those that are over the limit or could not be read. */
  readonly count: number
  /** Readers see one side of a saved conflict, but the working copy has joined both, so Update closes it. */
  readonly closesOnUpdate: boolean
}

/** Reads the conflicts between saved revisions, in the order of the text. */
export async function readSavedConflicts(
  { web }: AdminContext,
  post: PostView,
): Promise<readonly ConflictView[]> {
  const stored = await web.blog.posts.conflicts(post.id, { seen: parseHeads(post.revision) })
  const conflicts = (stored ?? []).map((conflict) => withLaterText(post, conflict))
  const position = ({ field, at }: ConflictView): number =>
    field === 'body' ? (at?.[0] ?? Infinity) : -1
  return conflicts.toSorted(
    (a, b) => position(a) - position(b) || (a.at?.[1] ?? 0) - (b.at?.[1] ?? 0),
  )
}

async function renderPassage(
  { web, locale }: AdminContext,
  { postId: id, values }: WorkingCopyView,
  field: ConflictView['field'],
  text: string,
): Promise<Passage> {
  const statuses: Readonly<Record<string, string>> = locale.admin.diff.status
  if (field === 'status') return { source: statuses[text] ?? text, isValue: true }
  if (field === 'publishedAt')
    return { source: text && locale.dates.exactDate(text), isValue: true }
  if (field !== 'body') return { source: field === 'author' ? unquoteByline(text) : text }
  const body = trimBlankLines(text)
  if (body.length > passageCharsMax) return { source: body }
  // Cached by content, because typing in one passage sends all of them again.
  const input = { id, revision: '', body, summary: '' }
  const { html } = await web.rendered.render(
    values.math === 'yes' ? { ...input, math: true } : input,
  )
  return parsePassage(body, html)
}

function formatHeading({ locale }: AdminContext, names: readonly string[], field: string): string {
  const { changedBy, changedTwice } = locale.admin.conflicts
  const [name = locale.admin.actors.somebody, ...others] = new Set(names.toSorted(compareText))
  return fill(others.length === 0 ? changedTwice : changedBy, {
    name,
    other: locale.list(others),
    field,
  })
}

/** "Keep both" keeps whole lines, so two captions of one image would become two images. */
function omitRepeatingOption(conflict: EditConflict): EditConflict {
  const versions = conflict.versions.map(({ passage }) => passage)
  return repeatsImage(conflict.both?.passage, versions)
    ? { ...conflict, both: undefined }
    : conflict
}

export async function describeOverlap(
  context: AdminContext,
  copy: WorkingCopyView,
  overlap: Overlap,
): Promise<EditConflict> {
  const { id, field, text: from, base, versions, combined, canCombine } = overlap
  const { conflicts: messages, diff } = context.locale.admin
  const names = await Promise.all(
    versions.map((version) => readAuthorNames(context, copy.postId, overlap, version)),
  )
  const render = (text: string) => renderPassage(context, copy, field, text)
  const offer = async (title: string, label: string, to?: string): Promise<ConflictOption> => ({
    title,
    label,
    passage: await render(to ?? from),
    action: to === undefined ? { id } : { id, edit: { from, to } },
  })
  const useVersion = new Set(names).size < names.length ? messages.useThis : messages.useVersionBy
  const subject = field === 'body' ? messages.samePassage : diff.fields.title
  const { choices, hasLaterTyping } = listTypedChoiceTexts(overlap)
  const written = versions.map(({ text }) => text)
  const texts = choices ?? written
  return omitRepeatingOption({
    id,
    hasLaterTyping,
    sides: choices && (await Promise.all(written.map(render))),
    heading: versions.length < 2 ? diff.titles[field] : formatHeading(context, names, subject),
    original: base === undefined ? undefined : await render(base),
    versions: await Promise.all(
      names.map((name, at) => offer(name, fill(useVersion, { name }), texts[at])),
    ),
    both:
      canCombine && !overlap.isEdited
        ? await offer(messages.bothVersions, messages.keepBoth, combined)
        : undefined,
    current: texts.includes(from)
      ? undefined
      : await offer(messages.currentText, messages.keepCurrent),
  })
}

/** Whether the shown side is no longer the text that its author saved. */
function isEditedSince(saved: ConflictView, { values }: WorkingCopyView): boolean {
  const { field, shown } = saved
  if (!isInPlace(saved) || (shown.by === '' && !shown.isUnreadable)) return true
  return (field === 'body' || field === 'title') && !values[field].includes(shown.text.trim())
}

/** @returns undefined if the user cannot make this choice. */
function createAction(
  { signedIn }: AdminContext,
  post: PostView,
  saved: ConflictView,
  resolution: 'hidden' | 'shown' | 'both',
  text?: string,
): ResolveAction | undefined {
  const { id, hidden } = saved
  const isLive = post.status === 'published'
  if (id !== getStoredId(saved) || (isLive && !hasRole(signedIn.role, 'author'))) return undefined
  if (resolution !== 'shown' && (!isInPlace(saved) || hidden.isUnreadable)) return undefined
  const action = { id, was: post.revision, isLive, resolution }
  return text === undefined ? action : { ...action, resolution: 'own', text }
}

/** @param isShared - another conflict is about the same lines, and could not be resolved after they have changed. */
async function describeSavedConflict(
  context: AdminContext,
  post: PostView,
  copy: WorkingCopyView,
  ends: ConflictGroup,
  isShared: boolean,
): Promise<EditConflict> {
  const saved = joinEnds(ends, post.body)
  const isSplitMove = ends.length > 1
  const { id, field, base, hidden, shown } = saved
  const { admin } = context.locale
  const messages = admin.conflicts
  const displayNameOf = await loadDisplayNames(context, [hidden, shown])
  const name = displayNameOf(hidden.by)
  const other = displayNameOf(shown.by)
  const isEdited = isEditedSince(saved, copy)
  const choices = isEdited || isSplitMove || isShared ? undefined : listSavedChoiceTexts(saved)
  const [hiddenText = hidden.text, shownText = shown.text] = choices ?? []
  const isShownCurrent = shownText === shown.text
  const render = (text: string) => renderPassage(context, copy, field, text)
  const choose = createAction.bind(undefined, context, post, saved)
  const describeSide = async (side: 'hidden' | 'shown', text: string, label: string) => {
    const { by, savedAt, isUnreadable, text: written } = saved[side]
    const role = side === 'shown' ? messages.currentVersion : messages.otherVersion
    return {
      title: name === other && isShownCurrent ? role : displayNameOf(by),
      label: fill(label, { name: displayNameOf(by) }),
      savedAt,
      passage: isUnreadable ? undefined : await render(text),
      action: choose(side, text === written ? undefined : text),
    }
  }
  const offer = async (choice: 'shown' | 'both', title: string, label: string, text: string) => ({
    title,
    label,
    passage: await render(text),
    action: choose(choice),
  })
  const isDeletion = field === 'status' && hidden.text === 'deleted'
  const replace = name === other ? messages.useThis : messages.useVersionBy
  const keep = isEdited || name === other ? messages.keepCurrent : messages.keepVersionBy
  const { kinds } = await context.web.layoutCache.settings()
  const kind = kinds.find((each) => each.name === post.type)
  const subject = field === 'body' ? messages.samePassage : conflictName(saved, kind, admin)
  return omitRepeatingOption({
    id,
    saved,
    isSplitMove,
    sides: choices && (await Promise.all([hidden.text, shown.text].map(render))),
    heading: isDeletion
      ? fill(messages.deletedBy, { name, other })
      : formatHeading(context, [name, other], subject),
    original: base?.isUnreadable === false ? await render(base.text) : undefined,
    versions: [
      await describeSide('hidden', hiddenText, isDeletion ? messages.deletePost : replace),
      await describeSide(
        'shown',
        shownText,
        isDeletion ? messages.keepPost : isShownCurrent ? keep : replace,
      ),
    ],
    current: isShownCurrent
      ? undefined
      : await offer('shown', messages.currentText, messages.keepCurrent, shown.text),
    both:
      choose('both') && !isSplitMove && offersBoth(saved, post.body)
        ? await offer(
            'both',
            messages.bothVersions,
            messages.keepBoth,
            combineSides(saved, post.body).text,
          )
        : undefined,
  })
}

interface ListOptions {
  /** The rest appear once these are resolved. */
  readonly limit: number
  /** Whether to list the saved conflicts that the working copy has joined into a text of neither side. */
  readonly listsJoined: boolean
}

/** Lists overlaps first, because they prevent publishing. A saved conflict that an overlap represents is omitted. */
export async function readEditConflicts(
  context: AdminContext,
  post: PostView | undefined,
  copy: WorkingCopyView,
  { limit, listsJoined }: ListOptions,
): Promise<EditConflicts> {
  const { overlaps } = copy
  const listed = await mapConcurrent(overlaps.slice(0, limit), limits.storeConcurrency, (overlap) =>
    describeOverlap(context, copy, overlap),
  )
  if (post === undefined || post.conflicts.length === 0)
    return { listed, count: overlaps.length, closesOnUpdate: false }
  const [conflicts, joined = []] = await Promise.all([
    readSavedConflicts(context, post).catch(ignoreStoreError),
    context.web.blog.workingCopies.listJoinedConflicts(post.id).catch(ignoreStoreError),
  ])
  const groups = groupConflicts(conflicts ?? [])
  const shared = findSharedPassages(groups)
  // A stored working copy may have joined both sides without a record of the overlap.
  const open =
    conflicts &&
    omitOverlapped(groups, post, copy).filter((ends) =>
      ends.some(
        (conflict) =>
          !joined.includes(getStoredId(conflict)) ||
          (listsJoined && overlaps.length === 0 && !isChosen(conflict, post.body, copy.values)),
      ),
    )
  const saved = await mapConcurrent(
    open?.slice(0, limit - listed.length) ?? [],
    limits.storeConcurrency,
    (ends) => describeSavedConflict(context, post, copy, ends, shared.has(ends)),
  )
  return {
    listed: [...listed, ...saved],
    count: overlaps.length + (open ?? post.conflicts).length,
    closesOnUpdate: post.status === 'published' && joined.length > 0 && overlaps.length === 0,
  }
}
