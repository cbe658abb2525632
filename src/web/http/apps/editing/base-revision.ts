/**
 * Infers the revision that an app's edit is based on.
 *
 * A base that is too new would silently remove another author's edit; one that is too old preserves it, at worst in a
 * conflict. So the search starts at the app's last save, or else its oldest read, and moves only on evidence in the text.
 */

import { normaliseText, type PostFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import { accessesPerUseMax } from '../../../../../buckets/tokens/accesses.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { getHeads } from '../../../../common/blog/heads.ts'
import type { PostInput, PostView, RevisionView } from '../../../../store/blog/blog.ts'
import { isEditable, listAccesses, type Access, type TokenContext } from '../common/accesses.ts'
import { walkHistory } from '../common/history.ts'
import { derivesFrom, findAddedTokens } from './text-evidence.ts'

/** The number of ancestors that are searched if the token's access record may be incomplete. */
const ancestorsMax = 20
const textNames = ['title', 'summary', 'body'] as const

/** Returns the fields that a request sets, given the revision it is applied to. */
export type Change = (base: PostFields) => PostInput

interface Candidate {
  readonly revision: string
  /** Undefined if the revision is unavailable. */
  readonly fields: PostFields | undefined
  /** Absent if the candidate comes from the post's history instead of the token's record. */
  readonly access?: Access
}

export interface Base extends Candidate {
  /** Recorded revisions with the same text, which the edit could equally be based on. */
  readonly equivalents: readonly Candidate[]
  /** The real base may be on the other side of a partition, so the edit must not replace this one. */
  readonly isDoubtful: boolean
}

const hasSameText = ({ fields: a }: Candidate, { fields: b }: Candidate): boolean =>
  a !== undefined && textNames.every((name) => a[name] === b?.[name])

function isBetterBase(
  change: Change,
  { fields }: Candidate,
  { fields: other }: Candidate,
): boolean {
  if (fields === undefined || other === undefined) return false
  const changed = change(other)
  const sent = { ...change(fields), ...changed }
  const names = textNames.filter((name) => name in sent)
  const text = (post: PostFields): string => names.map((name) => post[name]).join('\n')
  return derivesFrom(normaliseText(text({ ...other, ...changed })), text(fields), text(other))
}

/** A view of several heads has no stored text, so each head is a candidate. */
async function loadCandidates(
  { web }: TokenContext,
  post: PostView,
  access: Access,
): Promise<readonly Candidate[]> {
  if (access.revision === post.revision) return [{ revision: post.revision, fields: post, access }]
  const candidates: Candidate[] = []
  for (const revision of getHeads(access)) {
    try {
      const fields = await web.blog.posts.revision(post.id, revision)
      if (fields !== undefined) candidates.push({ revision, fields, access })
    } catch (error) {
      ignoreStoreError(error)
      candidates.push({ revision, fields: undefined, access })
    }
  }
  return candidates
}

/** The revision itself and its nearest ancestors. */
async function loadHistory(
  { web }: TokenContext,
  post: PostView,
  { revision }: Candidate,
  limit: number,
): Promise<readonly Candidate[]> {
  const history = await walkHistory(web.blog.posts, post.id, [revision], { limit })
  return Array.from(history, ([id, found]) => ({ revision: id, fields: found?.fields }))
}

export async function inferBase(
  context: TokenContext,
  post: PostView,
  change: Change,
): Promise<Base> {
  const accesses = listAccesses(context.holder, post.id)
  const loaded = await Promise.all(
    accesses.filter(isEditable).map((access) => loadCandidates(context, post, access)),
  )
  const candidates = loaded.flat()
  const start = Math.max(
    0,
    candidates.findLastIndex(({ access }) => access?.use === 'saved'),
  )
  const first: Candidate = candidates[start] ?? { revision: post.revision, fields: post }
  let base = first
  for (const next of candidates.slice(start + 1)) {
    const isReopened = next.access?.use === 'opened' && hasSameText(next, base)
    if (isReopened || isBetterBase(change, next, base)) base = next
  }
  let older: readonly Candidate[] = []
  if (base === first && start > 0) {
    // Another window of the app may hold an older version. Comparing with the parent distinguishes that case from a
    // deliberate revert.
    const [, parent = first] = await loadHistory(context, post, first, 2)
    older = candidates
      .slice(0, start)
      .filter((each) => isBetterBase(change, each, parent))
      .reverse()
  } else if (hasSameText(base, first) && mayLackBase(context, accesses, first)) {
    older = await loadHistory(context, post, first, ancestorsMax)
  }
  for (const next of older) if (isBetterBase(change, next, base)) base = next
  return {
    ...base,
    isDoubtful:
      context.holder.mayMissAccesses === true &&
      (await dropsRecentEdit(context, post, base, change)),
    equivalents: candidates.filter((each) => each === base || hasSameText(each, base)),
  }
}

/** Whether the read that the edit began with may be unrecorded, unreachable or evicted. */
function mayLackBase(
  { holder }: TokenContext,
  accesses: readonly Access[],
  { access }: Candidate,
): boolean {
  if (access === undefined) return true
  if (access.use === 'saved') return false
  const isFull = accesses.filter(({ use }) => use === access.use).length >= accessesPerUseMax
  return isFull || holder.mayMissAccesses === true
}

/** Whether the submitted body lacks any word that one of the last saves before the base has added. */
async function dropsRecentEdit(
  { web, holder }: TokenContext,
  post: PostView,
  { revision, fields }: Candidate,
  change: Change,
): Promise<boolean> {
  // An unavailable base cannot be compared, and the app may have reopened a version that lacks its text.
  if (fields === undefined) return change(post).body !== undefined
  const dropped = findAddedTokens(fields.body, normaliseText(change(fields).body ?? fields.body))
  if (dropped.size === 0) return false
  const history = await walkHistory(web.blog.posts, post.id, [revision], { limit: ancestorsMax })
  // An earlier save with an uncertain base has no parent to compare with, so it may have added any text.
  const isOwnRoot = (saved?: RevisionView): boolean =>
    saved?.parents.length === 0 && saved.by === holder.name
  if ([...history.values()].some(isOwnRoot)) {
    // A pending post shows only one of its heads.
    if (post.isPending) return true
    const merged = await walkHistory(web.blog.posts, post.id, [post.revision], {
      limit: ancestorsMax,
    })
    if ([...merged.values()].filter((saved) => (saved?.parents.length ?? 0) === 0).length > 1)
      return true
  }
  return [...history.values()].some((saved) =>
    saved?.parents.some((id) => {
      const parent = history.get(id)
      // An unavailable revision may have added anything.
      if (parent === undefined) return history.size <= ancestorsMax
      const added = [...findAddedTokens(saved.fields.body, parent.fields.body)]
      return added.some((token) => dropped.has(token))
    }),
  )
}
