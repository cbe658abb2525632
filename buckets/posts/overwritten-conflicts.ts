/**
 * Reports what a save has overwritten (`overwrites.ts`) as conflicts that show that save. Pure.
 *
 * The client may have removed its pending text deliberately, or edited a version that lacked it. Both requests look the
 * same, so the text is neither published nor dropped.
 */

import { isSameJson } from '../canonical-json.ts'
import { sortedUnique } from '../lattice.ts'
import { diffTokens, splitLines, stepsMax, trimCommonEnds } from '../text/hunks.ts'
import { lineMap, type TextConflict } from '../text/merge-text.ts'
import { toConflictField } from './changed-fields.ts'
import { getFieldName, splitFields } from './field-parts.ts'
import { findOrigin, toBodyConflicts, type Side } from './merge-fields.ts'
import { makeConflict, type OpenConflict } from './schema.ts'

/** A conflict for each change from `base` to `hidden` that `shown` lacks. */
export function listOverwrittenConflicts(
  fields: readonly string[],
  base: Side,
  hidden: Side,
  shown: Side,
): readonly OpenConflict[] {
  const before = splitFields(base.fields)
  const pending = splitFields(hidden.fields)
  const after = splitFields(shown.fields)
  return sortedUnique([...before.keys(), ...pending.keys()])
    .filter((part) => fields.includes(getFieldName(part)))
    .filter(
      (part) => ![before, after].some((each) => isSameJson(each.get(part), pending.get(part))),
    )
    .flatMap((part) => {
      if (part === 'body') {
        const lines = findOverwrittenLines(base.fields.body, hidden.fields.body, shown.fields.body)
        return toBodyConflicts({ base, earlier: shown, later: hidden }, lines)
      }
      const field = toConflictField(part)
      if (field === undefined) return []
      const sides = { hidden: findOrigin(hidden, part), shown: findOrigin(shown, part) }
      return makeConflict({ ...field, base: base.revisions.at(-1)?.id ?? null, ...sides })
    })
}

/** The shown side takes the place of the earlier one, because only that can be a merge of several revisions. */
function findOverwrittenLines(
  base: string,
  hidden: string,
  shown: string,
): readonly TextConflict[] {
  const before = splitLines(base)
  const pending = splitLines(hidden)
  const after = splitLines(shown)
  const hunks = diffTokens(pending, after, { steps: stepsMax })
  const toBase = lineMap(hidden, base)
  if (hunks === undefined || toBase === undefined)
    return [
      { ...trimCommonEnds({ base: before, earlier: after, later: pending }), shown: 'earlier' },
    ]
  return hunks
    .map((hunk): TextConflict => {
      return { base: toBase(hunk.base), earlier: hunk.side, later: hunk.base, shown: 'earlier' }
    })
    .filter((lines) => {
      const text = pending.slice(...lines.later).join('')
      return text !== before.slice(...lines.base).join('')
    })
}
