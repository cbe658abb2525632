/**
 * Merges two sides whose common ancestor is too old to find. Pure.
 *
 * It is unknown which side changed what, so the current side is kept and every difference is a conflict. The retractions
 * of both sides apply, because the other side may not have seen them.
 */

import { isSameJson } from '../canonical-json.ts'
import { sortedUnique, unionBy } from '../lattice.ts'
import { defaultFields } from './fields/post-fields.ts'
import { splitLines, type Range } from '../text/hunks.ts'
import { toConflictField } from './changed-fields.ts'
import { joinFields, splitFields } from './field-parts.ts'
import { findOrigin, type Side } from './merge-fields.ts'
import { chooseVisibility } from './merge-visibility.ts'
import { mergeRetractionTags } from './retractions.ts'
import { makeConflict, type OpenConflict } from './schema.ts'

export function mergeWithoutBase(current: Side, stale: Side): Side {
  const ours = splitFields(current.fields)
  const theirs = splitFields(stale.fields)
  const merged = new Map<string, unknown>()
  const origins = new Map<string, string>()
  const conflicts = [...stale.conflicts, ...findBodyConflicts(current, stale)]
  for (const name of sortedUnique([...ours.keys(), ...theirs.keys()])) {
    const { value, shown, hidden } = chooseVisibility(name, defaultFields, [current, stale]) ?? {
      value: ours.get(name),
      shown: current,
      hidden: isSameJson(ours.get(name), theirs.get(name)) ? undefined : stale,
    }
    merged.set(name, value)
    origins.set(name, findOrigin(shown, name))
    const field = toConflictField(name)
    if (hidden === undefined || field === undefined || name === 'body') continue
    const sides = { hidden: findOrigin(hidden, name), shown: findOrigin(shown, name) }
    conflicts.push(makeConflict({ ...field, base: null, ...sides }))
  }
  return {
    fields: mergeRetractionTags(joinFields(merged), defaultFields, [current.fields, stale.fields]),
    conflicts: unionBy(
      current.conflicts,
      conflicts,
      ({ id }) => id,
      (same) => same,
    ),
    revisions: [...stale.revisions, ...current.revisions],
    origins,
  }
}

/** One conflict over the whole body for each stale revision, because a body merged from several is not stored. */
function findBodyConflicts(current: Side, stale: Side): readonly OpenConflict[] {
  const { body } = current.fields
  const allLines = (text: string): Range => [0, splitLines(text).length]
  return stale.revisions
    .filter(({ fields }) => fields.body !== body)
    .map(({ id, fields }) =>
      makeConflict({
        field: 'body',
        base: null,
        hidden: id,
        shown: findOrigin(current, 'body'),
        range: { base: [0, 0], hidden: allLines(fields.body), shown: allLines(body) },
      }),
    )
}
