/**
 * Merges the field entries of a working copy with the saved post and with each other, by the rules of saved revisions
 * (`buckets/posts/merge-fields.ts`). The saved post counts as the later side, whichever change arrived first.
 */

import { isSameJson } from '../../../buckets/canonical-json.ts'
import { defaultFields, type PostFields } from '../../../buckets/posts/fields/post-fields.ts'
import { mergePostFields, type Side } from '../../../buckets/posts/merge-fields.ts'
import { statedRetractions, tagRetractions } from '../../../buckets/posts/retractions.ts'
import { trimmedParts } from '../../common/encoding/text.ts'
import { zoneName } from '../../common/time/time-zone.ts'
import {
  hashFieldValue,
  isContentField,
  readFieldBase,
  type FieldEntry,
} from '../../common/collaboration/document.ts'
import type { FieldValues } from '../../common/collaboration/protocol.ts'
import { applyFormValues, emptyFormValues, toFormValues } from '../blog/input/form-values.ts'
import { formatBase, type Base } from './base.ts'
import { findExceededLimit, isListField } from './field-limits.ts'

interface MergedValue {
  readonly value: string
  readonly hasConflict: boolean
}

export interface FieldMerge {
  readonly name: string
  readonly value: string
  /** No entry has this value and a current base. */
  readonly needsEntry: boolean
  /** The time zone of dates in the values. */
  readonly zone: string
  /** The unsaved values to offer in snapshots. Empty if there was no conflict. */
  readonly overlaps: readonly string[]
}

/**
 * @param from - the base that the document has now.
 * @param to - the base that it is about to have, which may be the same.
 * @returns the fields that were changed concurrently.
 */
export function mergeEntries(entries: readonly FieldEntry[], from: Base, to: Base): FieldMerge[] {
  const groups = Map.groupBy(entries, ([name]) => name)
  const dateZone = groups.get('zone')?.at(-1)?.[1] ?? 'UTC'
  groups.delete('zone')
  const forms = new Map<string, readonly [FieldValues, FieldValues]>()
  const formatBases = (zone: string): readonly [FieldValues, FieldValues] =>
    forms.getOrInsertComputed(zone, () => [
      formatBase(from, zoneName(zone)),
      formatBase(to, zoneName(zone)),
    ])
  const isDataChanged = !isSameJson(from.fields.data, to.fields.data)

  /** Merges an entry with the saved changes that its editor had not seen. */
  const rebase = (entry: FieldEntry): MergedValue & { isStale: boolean; saved: FieldValues } => {
    const [name, ours] = entry
    const base = readFieldBase(entry)
    const [current, saved] = formatBases(base?.zone ?? dateZone)
    const known = current[name] ?? ''
    const theirs = saved[name] ?? ''
    const wasTyped = (value: string) => base?.seen.includes(hashFieldValue(name, value)) === true
    const seen = base === undefined || wasTyped(known) ? known : base.value
    // An outside edit can take text from the working copy. A checkbox is too likely to be equal by chance.
    const old = isContentField(name) && theirs !== 'yes' && wasTyped(theirs) ? theirs : seen
    const oldKind = base?.kind ?? current['kind']
    // A change of type drops custom fields, so it overlaps the other side's changes to them.
    const isTypeContested =
      name === 'kind'
        ? isDataChanged
        : [oldKind, current['kind']].some(
            (kind) => kind !== saved['kind'] && name.startsWith(`data.${kind}.`),
          )
    const merged = isTypeContested
      ? { value: theirs, hasConflict: ours !== theirs }
      : mergeValues(name, [old, ours, theirs], saved, to.clock)
    return { ...merged, isStale: isTypeContested || old !== theirs, saved }
  }

  return [...groups].flatMap(([name, group]) => {
    const sides = group.map(rebase)
    const values = [...new Set(group.map(([, value]) => value))]
    const isStale = sides.some((side) => side.isStale)
    if (values.length === 1 && !isStale) return []
    const { value, hasConflict, saved } = sides.reduce((earlier, later) => {
      const old = later.saved[name] ?? ''
      const merged = mergeValues(name, [old, earlier.value, later.value], later.saved, to.clock)
      return {
        ...later,
        value: merged.value,
        hasConflict: [merged, earlier, later].some((each) => each.hasConflict),
      }
    })
    // A value that overrules the saved post is reported too.
    const overlaps = values.length === 1 ? values : values.filter((each) => each !== value)
    return {
      name,
      value,
      needsEntry: isStale || !values.includes(value),
      zone: saved['zone'] ?? 'UTC',
      overlaps: hasConflict ? overlaps : [],
    }
  })
}

/** @param nowMs - a date after this time is a postponement. */
function mergeValues(
  name: string,
  values: readonly [old: string, earlier: string, later: string],
  { zone = 'UTC' }: FieldValues,
  nowMs: number,
): MergedValue {
  const [old, earlier, later] = values
  if (earlier === old || earlier === later) return { value: later, hasConflict: false }
  if (later === old) return { value: earlier, hasConflict: false }
  // Other values are not parsed, because they may be incomplete. A checkbox cannot have three different values.
  const hasRule = name === 'at' || isListField(name)
  if (!hasRule || values.some((value) => findExceededLimit(name, value) !== undefined))
    return { value: later, hasConflict: true }

  const parse = (value: string): PostFields =>
    applyFormValues({ ...emptyFormValues, zone, [name]: value }, defaultFields, [])
  const base: Side = { fields: parse(old), conflicts: [], revisions: [], origins: new Map() }
  const toSide = (value: string): Side => {
    const fields = parse(value)
    const stated = statedRetractions({ publishedAt: fields.publishedAt }, nowMs)
    return { ...base, fields: tagRetractions(base.fields, fields, stated, value) }
  }
  const { fields, conflicts } = mergePostFields(base, toSide(earlier), toSide(later))
  const form: FieldValues = toFormValues(fields, zone)
  // Parsing drops an incomplete relation, which then survives only in a snapshot.
  const isIncomplete = (value: string): boolean =>
    name === 'relations' && (parse(value).relations ?? []).length < trimmedParts(value, /\n/).length
  return {
    value: form[name] ?? '',
    hasConflict: conflicts.length > 0 || [earlier, later].some(isIncomplete),
  }
}
