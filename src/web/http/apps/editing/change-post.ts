/**
 * Saves an app's edit.
 *
 *     text                      ─▶ saved on the inferred base revision, and merged by the store
 *     visibility, explicit tags ─▶ saved on the current post, unless that reverses an unseen retraction
 *
 * If the base is the current post, this is a single save.
 */

import {
  normaliseFields,
  type PostFields,
} from '../../../../../buckets/posts/fields/post-fields.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { formatHeads } from '../../../../common/blog/heads.ts'
import { isSameData } from '../../../../common/encoding/json.ts'
import type { PostInput, PostView, SaveResult } from '../../../../store/blog/blog.ts'
import { checkPostInput } from '../../../../store/blog/input/post-input.ts'
import {
  isServed,
  listAccesses,
  recordAccesses,
  type Access,
  type TokenContext,
} from '../common/accesses.ts'
import { AppError } from '../common/app-error.ts'
import { savePost } from '../common/app-posts.ts'
import { requirePublishGrant } from '../common/permissions.ts'
import { inferBase, type Base, type Change } from './base-revision.ts'
import {
  hasUnseenRetraction,
  restricts,
  visibilityFields,
  type VisibilityField,
} from './unseen-retractions.ts'

export interface AppEdit {
  readonly change: Change
  /** True if the request includes the post body. Other fields may have been resubmitted unchanged. */
  readonly isForm: boolean
  /** True if the request's tags apply to the current post. Otherwise they are merged like the text. */
  readonly hasExplicitTags: boolean
}

interface Plan {
  readonly base: Base
  /** Applies to the base only. */
  readonly text: PostInput
  /** Applies to the current post, and to the base too, so that the text is never stored without it. */
  readonly state: PostInput
  readonly changesText: boolean
}

const omit = (input: PostInput, names: readonly string[]): PostInput =>
  Object.fromEntries(Object.entries(input).filter(([name]) => !names.includes(name)))

const alters = (fields: PostFields, input: PostInput): boolean =>
  !isSameData(normaliseFields(input, fields), normaliseFields({}, fields))

async function planEdit(context: TokenContext, post: PostView, edit: AppEdit): Promise<Plan> {
  const nowMs = context.web.clock.nowMs()
  // Validate before comparing texts, and before the first of two saves.
  const onCurrent = checkPostInput(edit.change(post), 'change')
  const base = await inferBase(context, post, edit.change)
  const onBase = checkPostInput(edit.change(base.fields ?? post), 'change')
  // A form's unchanged date must not overwrite a newer one. A date that would publish a scheduled post is checked as a
  // status change.
  const releases =
    restricts(post, 'publishedAt', nowMs) && !restricts(onCurrent, 'publishedAt', nowMs)
  const setsDate = releases || 'publishedAt' in onBase
  const { status, unlisted, commentsClosed, publishedAt, tags } = onCurrent
  // The store keeps an edit of an unpublished revision private, unless the save says otherwise.
  const staysPublished =
    post.status === 'published' &&
    base.equivalents.some(({ fields }) => fields?.status === 'published')
  const state = {
    ...(staysPublished && { status: post.status }),
    ...(status !== undefined && { status }),
    ...(unlisted !== undefined && { unlisted }),
    ...(commentsClosed !== undefined && { commentsClosed }),
    ...(setsDate && publishedAt !== undefined && { publishedAt }),
    ...(edit.hasExplicitTags && tags !== undefined && { tags }),
  }
  const text = omit(onBase, [...visibilityFields, ...(edit.hasExplicitTags ? ['tags'] : [])])
  return { base, text, state, changesText: alters(base.fields ?? post, text) }
}

/**
 * Whether the app's form is known to show the base revision's visibility settings, rather than those of another
 * revision with the same text.
 */
function isBaseSeen({ web, holder }: TokenContext, { access, fields, equivalents }: Base): boolean {
  if (
    access === undefined ||
    fields === undefined ||
    !isServed(access) ||
    holder.mayMissAccesses === true
  )
    return false
  const nowMs = web.clock.nowMs()
  return visibilityFields
    .filter((name) => restricts(fields, name, nowMs))
    .every((name) => equivalents.every((other) => restricts(other.fields ?? {}, name, nowMs)))
}

/** The fields whose requested value would reverse a retraction that the app's user has not seen. */
async function findBlocked(
  context: TokenContext,
  post: PostView,
  { base, state, changesText }: Plan,
  isForm: boolean,
): Promise<readonly VisibilityField[]> {
  const nowMs = context.web.clock.nowMs()
  const accesses = listAccesses(context.holder, post.id)
  const knownRevisions = accesses
    .filter(({ use }) => use === 'opened')
    .map(({ revision }) => revision)
  if (isBaseSeen(context, base)) knownRevisions.push(base.revision)
  if (!changesText && state.tags === undefined) {
    // A read, followed by a request that only changes the visibility, is deliberate. A retried save has no new read.
    const lastSave = accesses.findLastIndex(
      (access) => !isServed(access) || access.isSuperseded === true,
    )
    const reads = accesses.slice(lastSave + 1).filter(({ use }) => use === 'read' || !isForm)
    knownRevisions.push(...reads.map(({ revision }) => revision))
  }
  const blocked: VisibilityField[] = []
  for (const name of visibilityFields) {
    const reverses = name in state && restricts(post, name, nowMs) && !restricts(state, name, nowMs)
    if (reverses && (await hasUnseenRetraction(context, post, name, knownRevisions)))
      blocked.push(name)
  }
  return blocked
}

/** @returns the post afterwards, and the accesses to record. */
async function applyPlan(
  context: TokenContext,
  post: PostView,
  { base, text, state, changesText }: Plan,
  isForm: boolean,
): Promise<{ readonly result: PostView; readonly accesses: readonly Access[] }> {
  const nowMs = context.web.clock.nowMs()
  const accesses: Access[] = []
  const save = async (
    revision: string,
    before: PostFields,
    input: PostInput,
    submitted: PostInput,
  ): Promise<SaveResult> => {
    const saved = await savePost(context, post.id, revision, input, { submitted })
    if (
      visibilityFields.some(
        (name) => restricts(input, name, nowMs) && !restricts(before, name, nowMs),
      )
    ) {
      accesses.push({ post: post.id, revision: formatHeads(saved.own), use: 'retracted' })
    }
    return saved
  }
  const isBaseCurrent = base.revision === post.revision && !base.isDoubtful
  const changesState = alters(post, state)
  if (isForm && !changesText && !changesState) return { result: post, accesses }
  // Two saves that publish must agree on the date.
  const dated =
    state.status === 'published'
      ? { publishedAt: post.publishedAt ?? new Date(nowMs).toISOString(), ...state }
      : state
  let result = post
  const publishesBase = state.status === 'published' && base.fields?.status === 'draft'
  const savesText = changesText || ((isBaseCurrent || publishesBase) && base.access !== undefined)
  if (savesText) {
    const saved = await save(
      base.isDoubtful ? '' : base.revision,
      base.fields ?? post,
      {
        ...text,
        ...(isBaseCurrent ? state : dated),
      },
      { ...text, ...state },
    )
    const superseded = base.equivalents.flatMap(({ access }) => access ?? [])
    if (isBaseSeen(context, base))
      superseded.push({ post: post.id, revision: base.revision, use: 'opened' })
    const revision = formatHeads(saved.own)
    if (revision !== base.revision) {
      accesses.push(...superseded.map((access) => ({ ...access, isSuperseded: true as const })), {
        post: post.id,
        revision,
        use: 'saved',
      })
    }
    result = saved.post
  }
  if (!savesText || (!isBaseCurrent && alters(result, state))) {
    result = (await save(post.revision, post, savesText ? dated : state, state)).post
  }
  return { result: await resolveOwnConflicts(context, post, result, state), accesses }
}

/** Setting the visibility on an old base can conflict with the current value, which the request has replaced anyway. */
async function resolveOwnConflicts(
  context: TokenContext,
  before: PostView,
  after: PostView,
  state: PostInput,
): Promise<PostView> {
  const ids = after.conflicts
    .filter(({ id, field }) => field in state && before.conflicts.every((old) => old.id !== id))
    .map(({ id }) => id)
  if (ids.length === 0 || alters(after, state)) return after
  const saved = await savePost(context, after.id, after.revision, {}, { resolves: ids }).catch(
    ignoreStoreError,
  )
  return saved?.post ?? after
}

export async function changePost(
  context: TokenContext,
  post: PostView,
  edit: AppEdit,
): Promise<PostView> {
  if (post.status === 'deleted') throw new AppError('invalid_request', 'This post is deleted.')
  const plan = await planEdit(context, post, edit)
  const blocked = await findBlocked(context, post, plan, edit.isForm)
  const state = omit(plan.state, blocked)
  const isAllBlocked =
    blocked.length > 0 && !edit.isForm && !plan.changesText && !alters(post, state)
  requirePublishGrant(
    context.holder,
    post,
    isAllBlocked ? plan.state : state,
    context.web.clock.nowMs(),
  )
  if (isAllBlocked) {
    throw new AppError(
      'conflict',
      'This post was unpublished, unlisted or postponed since the app last read it. Reload the post and try again.',
    )
  }
  const { result, accesses } = await applyPlan(context, post, { ...plan, state }, edit.isForm)
  const marker = { post: post.id, revision: result.revision, use: 'blocked' } as const
  await recordAccesses(context, blocked.length > 0 ? [...accesses, marker] : accesses)
  return result
}
