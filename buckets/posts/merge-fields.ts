/**
 * Three-way merge of post fields. `view.ts` chooses the base.
 *
 * If one side changed a field, its value wins. If both did, the later side is shown and a conflict records the other.
 * Retractions are the exception (`merge-visibility.ts`).
 */

import { compareText } from '../../src/kernel/text.ts'
import { isSameJson } from '../canonical-json.ts'
import { sortedUnique } from '../lattice.ts'
import { normaliseData, type PostData, type PostFields } from '../post-fields.ts'
import { mergeRelations } from '../relations.ts'
import { splitLines, type Range } from '../text/hunks.ts'
import { lineMap, mergeText, type TextConflict } from '../text/merge-text.ts'
import { toConflictField, dataPart, customFieldName, getFieldValue } from './changed-fields.ts'
import { chooseVisibility, type Choice } from './merge-visibility.ts'
import { mergeTags } from './retractions.ts'
import { makeConflict, type OpenConflict, type RevisionFields } from './schema.ts'

/** A save, or several that were merged into one. */
export interface Side {
  readonly fields: RevisionFields
  readonly conflicts: readonly OpenConflict[]
  /** The revisions that it was merged from, ascending by (clock, id). */
  readonly revisions: readonly { readonly id: string; readonly fields: PostFields }[]
  /** Field → id of the revision that its value comes from. */
  readonly origins: ReadonlyMap<string, string>
}

/** @param base - the common ancestor. It has no revisions if the sides are unrelated. */
export function mergeSides(base: Side, earlier: Side, later: Side): Side {
  const newConflicts: OpenConflict[] = []
  const merged: Record<string, unknown> = {}
  const data: Record<string, unknown> = {}
  const origins = new Map<string, string>()
  const baseId = base.revisions.at(-1)?.id ?? null
  for (const name of fieldNames(base, earlier, later)) {
    const choice = chooseField(name, base, earlier, later)
    // If one side removed a field that a newer release introduced, the field stays removed.
    if (choice.value !== undefined) {
      const customName = customFieldName(name)
      if (customName === undefined) merged[name] = choice.value
      else data[customName] = choice.value
    }
    origins.set(name, findOrigin(choice.shown, name))
    const conflictField = choice.hidden && toConflictField(name)
    if (choice.hidden !== undefined && conflictField !== undefined) {
      const hidden = findOrigin(choice.hidden, name)
      const shown = findOrigin(choice.shown, name)
      newConflicts.push(makeConflict({ ...conflictField, base: baseId, hidden, shown }))
    }
  }
  if (Object.keys(data).length > 0) merged['data'] = normaliseData(data as PostData)
  const body = mergeText(base.fields.body, earlier.fields.body, later.fields.body)
  merged['body'] = body.text
  const locate = { base: createLocator(base), earlier: createLocator(earlier) }
  const ranges = body.conflicts.flatMap((conflict) =>
    bodyConflicts(conflict, locate, findOrigin(later, 'body')),
  )
  return {
    fields: mergeTags(merged as unknown as PostFields, base.fields, [earlier.fields, later.fields]),
    conflicts: collectOpenConflicts(base, earlier, later, [...newConflicts, ...ranges]),
    revisions: [...earlier.revisions, ...later.revisions],
    origins,
  }
}

function chooseField(name: string, base: Side, earlier: Side, later: Side): Choice<Side> {
  const retracted = chooseVisibility(name, base.fields, [earlier, later])
  if (retracted !== undefined) return retracted
  const ours = fieldOfSide(earlier, name)
  const old = fieldOfSide(base, name)
  const theirs = fieldOfSide(later, name)
  if (name === 'tags' || name === 'aliases' || name === 'tagNames') {
    const { [name]: before = [] } = base.fields
    const { [name]: earlierItems = [] } = earlier.fields
    const { [name]: laterItems = [] } = later.fields
    const set = mergeSets(before, earlierItems, laterItems)
    // Omit an empty list, as older releases do.
    const value = name === 'tagNames' && set.length === 0 ? undefined : set
    return { value, shown: later, hidden: undefined }
  }
  if (name === 'relations') {
    const { relations: before = [] } = base.fields
    const { relations: earlierItems = [] } = earlier.fields
    const { relations: laterItems = [] } = later.fields
    const set = mergeRelations(before, earlierItems, laterItems)
    return { value: set.length === 0 ? undefined : set, shown: later, hidden: undefined }
  }
  // A save whose base was unreadable lacks the feed id.
  if (name === 'feedId') return { value: ours ?? theirs ?? old, shown: earlier, hidden: undefined }
  if (isSameJson(ours, theirs) || isSameJson(theirs, old)) {
    return { value: ours, shown: earlier, hidden: undefined }
  }
  // Conflicts in the body are found line by line.
  const hidden = isSameJson(ours, old) || name === 'body' ? undefined : earlier
  return { value: theirs, shown: later, hidden }
}

/** Keeps what either side added, and drops what either removed; adding wins over removing. */
function mergeSets(
  base: readonly string[],
  earlier: readonly string[],
  later: readonly string[],
): readonly string[] {
  const added = [...earlier, ...later].filter((element) => !base.includes(element))
  const kept = base.filter((element) => earlier.includes(element) && later.includes(element))
  return sortedUnique([...kept, ...added])
}

/** Lines of the body of a stored revision. */
interface Excerpt {
  readonly id: string
  readonly range: Range
  readonly text: string
}

/** Returns lines of a side's body, and the corresponding lines of each of its revisions, latest first. */
type Locator = (range: Range) => { readonly text: string; readonly excerpts: readonly Excerpt[] }

/** Compares each body at most once: a merge may have hundreds of conflicts. */
function createLocator({ fields: { body }, revisions }: Side): Locator {
  const compare = () => ({
    merged: splitLines(body),
    sources: revisions.toReversed().map(({ id, fields }) => {
      return { id, lines: splitLines(fields.body), map: lineMap(body, fields.body) }
    }),
  })
  let compared: ReturnType<typeof compare> | undefined
  return (wanted) => {
    const { merged, sources } = (compared ??= compare())
    const excerpts = sources.map(({ id, lines, map }) => {
      const range: Range = map?.(wanted) ?? [0, lines.length]
      return { id, range, text: lines.slice(...range).join('') }
    })
    return { text: merged.slice(...wanted).join(''), excerpts }
  }
}

/**
 * A conflict refers to stored revisions, and a side that was merged from several has no stored body. So the conflict
 * names the revision that contains the hidden lines. If no single revision does, each revision that differs from the
 * base gets its own conflict.
 */
function bodyConflicts(
  conflict: TextConflict,
  locate: { readonly base: Locator; readonly earlier: Locator },
  shown: string,
): readonly OpenConflict[] {
  const before = locate.base(conflict.base)
  const base = before.excerpts.find(({ text }) => text === before.text) ?? before.excerpts[0]
  const lost = locate.earlier(conflict.earlier)
  const exact = lost.excerpts.find(({ text }) => text === lost.text)
  const changed = lost.excerpts.filter(({ text }) => text !== before.text)
  const hidden = exact
    ? [exact]
    : [...new Map(changed.map((excerpt) => [excerpt.text, excerpt])).values()]
  return hidden.map(({ id, range }) =>
    makeConflict({
      field: 'body',
      base: base?.id ?? null,
      hidden: id,
      shown,
      range: { base: base?.range ?? conflict.base, hidden: range, shown: conflict.later },
    }),
  )
}

/** The new conflicts, plus existing ones that neither side has resolved. */
function collectOpenConflicts(
  base: Side,
  earlier: Side,
  later: Side,
  newConflicts: readonly OpenConflict[],
): readonly OpenConflict[] {
  const isIn = (side: Side, id: string): boolean => side.conflicts.some((open) => open.id === id)
  const open = new Map<string, OpenConflict>()
  for (const conflict of [...earlier.conflicts, ...later.conflicts]) {
    const isOnBoth = isIn(earlier, conflict.id) && isIn(later, conflict.id)
    if (isOnBoth || !isIn(base, conflict.id)) open.set(conflict.id, conflict)
  }
  for (const conflict of newConflicts) open.set(conflict.id, conflict)
  return [...open.values()].sort((a, b) => compareText(a.id, b.id))
}

function findOrigin(side: Side, name: string): string {
  return side.origins.get(name) ?? side.revisions.at(-1)?.id ?? ''
}

/** All field names, including custom fields and those added by a newer version. */
function fieldNames(...sides: readonly Side[]): readonly string[] {
  const names = sides.flatMap(({ fields: { data = {}, ...fields } }) => [
    ...Object.keys(fields),
    ...Object.keys(data).map(dataPart),
  ])
  return sortedUnique(names)
}

function fieldOfSide(side: Side, name: string): unknown {
  return getFieldValue(side.fields, name)
}
