/**
 * Lets a save overwrite its author's deferred saves (`deferred.ts`), which the post leaves out. Pure.
 *
 * A client adds a phone number in S, which waits for its base. It then sends the body without the number, as E. That is
 * applied to H, which never had the number, so an ordinary merge would find an addition and no removal.
 *
 *     H ◀── E             E.overwrites is { body: [S] }
 *           S ◀── M       M is the replay of S
 *
 * In the fields that E overwrites, a merge treats S and M as ancestors of E. What S changed there becomes a
 * conflict (`overwritten-conflicts.ts`). Its other fields are merged as usual.
 */

import { isSameJson } from '../canonical-json.ts'
import { unionBy, type Lineage } from '../lattice.ts'
import type { TextMerge } from '../text/merge-text.ts'
import { applyEdit, listEditedFields, type RevisionContent } from './edit.ts'
import type { EditableFields } from './fields/post-fields.ts'
import { collectAncestors, type Graph } from './graph.ts'
import { mergePostFields, type Side } from './merge-fields.ts'
import { listOverwrittenConflicts } from './overwritten-conflicts.ts'
import { isEdited, retractedFields } from './retractions.ts'
import type { Edit, Revision, RevisionFields } from './schema.ts'

/** A provisional revision, and the deferred save that it is or descends from, if that is readable. */
export interface PendingSave {
  readonly revision: Revision
  readonly deferred: Revision | undefined
}

type OverwriteRule = (pending: Revision, field: keyof EditableFields) => boolean

/**
 * The rule for a save that names its base. It overwrites only pending saves that are older than that base, because its
 * author then read a version that wrongly lacked them.
 *
 * A PATCH that changes nothing can only be meant to undo them. Any other save may be an unrelated edit, so it
 * overwrites only pure additions: overwriting a removal would keep the removed text public.
 */
export function createNamedBaseRule(
  base: RevisionContent & Pick<Revision, 'clock'>,
  edit: Edit,
  isPatch: boolean,
): OverwriteRule {
  const isUndo = isPatch && !applyEdit(base, edit, { author: '', savedAtMs: 0 }).isChanged
  return ({ clock, fields }, field) =>
    clock <= base.clock && (isUndo || isAddition(base.fields, fields, field))
}

/** Whether a field has new content, and all its former words in their order. */
function isAddition(
  before: RevisionFields,
  after: RevisionFields,
  field: keyof EditableFields,
): boolean {
  if (!isEdited(before, { ...before, [field]: after[field] })) return false
  const listFieldWords = (value: unknown = ''): readonly string[] =>
    (typeof value === 'string' ? value : JSON.stringify(value)).match(/[\p{L}\p{N}]+/gu) ?? []
  const former = listFieldWords(before[field])
  let found = 0
  for (const word of listFieldWords(after[field])) if (word === former[found]) found++
  return found === former.length
}

/** @returns `Revision.overwrites` for a save, without what its ancestors have already overwritten. */
export function listOverwrites(
  graph: Graph,
  edit: Edit,
  pending: readonly PendingSave[],
  isOverwritten: OverwriteRule,
): Revision['overwrites'] {
  const earlier = listOverwritingSaves(graph, collectAncestors(graph, edit.base))
  const entries = listEditedFields(edit)
    // Retractions decide these fields. A date can also change without one.
    .filter((field) => !retractedFields.has(field) || field === 'publishedAt')
    .map((field) => {
      const ids = pending
        .filter((save) => setsField(save, field, edit) && isOverwritten(save.revision, field))
        .map(({ revision }) => revision.id)
        .filter((id) => !earlier.some(({ overwrites }) => overwrites?.[field]?.includes(id)))
      return [field, ids] as const
    })
    .filter(([, ids]) => ids.length > 0)
  return entries.length === 0 ? undefined : Object.fromEntries(entries)
}

/** Whether a pending save sets something that `later` sets in this field. */
function setsField(
  { revision, deferred }: PendingSave,
  field: keyof EditableFields,
  later: Edit,
): boolean {
  if (deferred?.fields.deferred === undefined) return true
  const edit = deferred.fields.deferred
  const laterKeys = field === 'data' && later.dataKeys && new Set(later.dataKeys)
  const isDisjoint = laterKeys && edit.dataKeys?.every((name) => !laterKeys.has(name))
  return (
    (listEditedFields(edit).includes(field) && isDisjoint !== true) ||
    !isSameJson(revision.fields[field], deferred.fields[field])
  )
}

function listOverwritingSaves(graph: Graph, ids: Iterable<string>): readonly Lineage[] {
  return [...ids]
    .flatMap((id) => graph.known.get(id) ?? [])
    .filter(({ overwrites }) => overwrites !== undefined)
}

/** For some fields, the revisions of the other side that each side of a merge has overwritten. */
export interface OverwrittenFields {
  readonly fields: readonly string[]
  readonly left: readonly string[]
  readonly right: readonly string[]
}

/** @param heads - all heads of the view. A replay may be in one that is merged later. */
export function findOverwrittenFields(
  graph: Graph,
  heads: readonly string[],
  left: readonly string[],
  right: readonly string[],
): readonly OverwrittenFields[] {
  const fromLeft = findOverwritten(graph, heads, left, right)
  const fromRight = findOverwritten(graph, heads, right, left)
  const pick = (field: string): Omit<OverwrittenFields, 'fields'> => ({
    left: fromLeft.get(field) ?? [],
    right: fromRight.get(field) ?? [],
  })
  const names = [...new Set([...fromLeft.keys(), ...fromRight.keys()])]
  const groups = Map.groupBy(names, (field) => JSON.stringify(pick(field)))
  return [...groups.values()].map((fields) => ({ fields, ...pick(fields[0] ?? '') }))
}

/** By field, the revisions that `side` has overwritten in saves that `other` lacks. */
function findOverwritten(
  graph: Graph,
  heads: readonly string[],
  side: readonly string[],
  other: readonly string[],
): ReadonlyMap<string, readonly string[]> {
  const overwritten = new Map<string, readonly string[]>()
  const inSide = collectAncestors(graph, side)
  const inOther = collectAncestors(graph, other)
  for (const save of listOverwritingSaves(graph, inSide)) {
    if (inOther.has(save.id)) continue
    // A replay on top of the save already has its values, and perhaps later edits that it has not overwritten.
    const replays = listReplays(graph, heads).filter(
      ({ id }) => !collectAncestors(graph, [id]).has(save.id),
    )
    for (const [field, ids] of Object.entries(save.overwrites ?? {})) {
      const seen = collectWithReplays(graph, [save.id, ...ids], replays)
      const found = [...seen].filter((id) => inOther.has(id) && !inSide.has(id))
      if (found.length > 0) overwritten.set(field, [...(overwritten.get(field) ?? []), ...found])
    }
  }
  return overwritten
}

interface Replay {
  readonly id: string
  /** The id of the deferred save. */
  readonly save: string
}

/** Among revisions without parents, only a deferred save has a request. Only its replay merges it directly. */
function listReplays(graph: Graph, heads: readonly string[]): readonly Replay[] {
  const isDeferred = (id: string): boolean => {
    const revision = graph.known.get(id)
    return revision?.parents.length === 0 && revision.request !== undefined
  }
  return [...collectAncestors(graph, heads)].flatMap((id) => {
    const { parents = [], request } = graph.known.get(id) ?? {}
    const save = parents.length > 1 && request === undefined ? parents.find(isDeferred) : undefined
    return save === undefined ? [] : { id, save }
  })
}

/** Like `collectAncestors`, but a deferred save also leads to its replay. */
function collectWithReplays(
  graph: Graph,
  ids: readonly string[],
  replays: readonly Replay[],
): ReadonlySet<string> {
  const reached = collectAncestors(graph, ids)
  const next = replays.filter(({ id, save }) => reached.has(save) && !reached.has(id))
  return next.length === 0
    ? reached
    : collectWithReplays(graph, [...ids, ...next.map(({ id }) => id)], replays)
}

export interface OverwrittenBase extends OverwrittenFields {
  /** The merge base if the overwritten revisions count as common ancestors. */
  readonly base: Side
}

/** Like `mergePostFields`, with other bases for the overwritten fields. */
export function mergeWithOverwrites(
  common: Side,
  overwritten: readonly OverwrittenBase[],
  [earlier, later]: readonly [Side, Side],
  mergeBody: TextMerge,
): Side {
  const base = overwritten.reduce((all, each) => replaceFields(all, each.base, each.fields), common)
  const merged = mergePostFields(base, earlier, later, mergeBody)
  if (overwritten.length === 0) return merged
  const reported = overwritten.flatMap((each) =>
    [...(each.left.length > 0 ? [earlier] : []), ...(each.right.length > 0 ? [later] : [])].flatMap(
      (shown) => listOverwrittenConflicts(each.fields, common, each.base, shown),
    ),
  )
  const conflicts = unionBy(
    merged.conflicts,
    reported,
    ({ id }) => id,
    (same) => same,
  )
  return { ...merged, conflicts }
}

function replaceFields(base: Side, source: Side, names: readonly string[]): Side {
  const fields = Object.fromEntries([
    ...Object.entries(base.fields).filter(([name]) => !names.includes(name)),
    ...Object.entries(source.fields).filter(([name]) => names.includes(name)),
  ]) as unknown as RevisionFields
  // A conflict in the body names lines of the base's revisions.
  const { revisions } = names.includes('body') ? source : base
  return { ...base, fields, revisions }
}
