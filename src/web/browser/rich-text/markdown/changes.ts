/** Lists of text changes. They are in text order, and all refer to offsets in the old text. */

import { applyEdits } from '../../../../content/syntax/fences.ts'
import type { TextChange } from '../../shared/text-change.ts'

export type Changes = readonly TextChange[]

export function applyChanges(text: string, changes: Changes): string {
  return applyEdits(
    text,
    changes.map(({ from, to, insert }) => [from, to, insert]),
  )
}

export function touches(changes: Changes, range: Pick<TextChange, 'from' | 'to'>): boolean {
  return changes.some(({ from, to }) => from <= range.to && to >= range.from)
}

/** @param isBlockStart - the offset then moves past blocks that are inserted exactly there. */
export function mapOffset(offset: number, changes: Changes, isBlockStart = false): number {
  let mapped = offset
  for (const { from, to, insert } of changes) {
    if (from < offset) mapped += insert.length - (Math.min(to, offset) - from)
    else if (isBlockStart && to === offset && insert.indexOf('\n') > 0) mapped += insert.length
  }
  return mapped
}

/** Moves changes past another change of the same text, which they must not overlap. */
export function shiftChanges(changes: Changes, other: TextChange): Changes {
  return changes.map(({ from, to, insert }) => ({
    from: mapOffset(from, [other]),
    to: mapOffset(to, [other]),
    insert,
  }))
}

/** Returns the offset in the new text at which the last change ends. */
export function findChangesEnd(changes: Changes): number {
  return mapOffset((changes.at(-1)?.to ?? 0) + 1, changes) - 1
}
