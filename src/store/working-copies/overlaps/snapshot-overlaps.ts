/** Carries open overlaps into a snapshot, and back into the working copy that restores it. Pure. */

import type { SnapshotOverlap } from '../../../../buckets/collaboration/copies.ts'
import { wordPatches, type Patch } from '../../../../buckets/text/patches.ts'
import { textNames, type TextName } from '../../../common/collaboration/document.ts'
import { oneLine } from '../../../common/encoding/text.ts'
import type { Overlap, WorkingCopyEdit } from '../../blog/blog.ts'
import { keepBoth } from '../../blog/conflicts/keep-both.ts'
import type { Content } from '../content.ts'
import { patchText } from '../yjs-items.ts'
import type { Texts } from './merge-texts.ts'
import type { OpenOverlap } from './open-overlaps.ts'
import { createId } from './records.ts'

/** The range after the patches. It grows to include those that change it. */
function moveRange([from, to]: Overlap['range'], patches: readonly Patch[]): Overlap['range'] {
  let [start, end] = [from, to]
  for (const [first, last, inserted] of patches) {
    if (first >= to && last > from) break
    const growth = inserted.length - (last - first)
    start += last <= from && first < to ? growth : Math.min(0, first - from)
    end += growth + Math.max(0, last - to)
  }
  return [start, end]
}

/** Replaces joined text with all of its versions, so that a snapshot holds nothing that nobody wrote. */
export function expandOverlaps(
  texts: Texts,
  open: readonly OpenOverlap[],
): { readonly texts: Texts; readonly overlaps: readonly SnapshotOverlap[] } {
  const plan = (name: TextName): readonly Patch[] =>
    open.flatMap(({ field, range, text, versions, combined, isEdited }): Patch[] => {
      if (field !== name || versions.length === 0) return []
      const all = isEdited ? keepBoth({ versions: [combined, text] }).text : combined
      return [[...range, field === 'title' ? oneLine(all) : all]]
    })
  const patches = { title: plan('title'), body: plan('body') }
  return {
    texts: {
      title: patchText(texts.title, patches.title),
      body: patchText(texts.body, patches.body),
    },
    overlaps: open.map(({ field, range, versions, combined, base }) => ({
      field,
      range: moveRange(range, patches[field]),
      versions,
      combined,
      ...(base !== undefined && { base }),
    })),
  }
}

/**
 * The overlaps of a snapshot that are not open yet. They get new ids, because a resolved id stays closed.
 * @param content - the working copy, with the snapshot's text restored.
 */
export function reopenOverlaps(
  { changes, overlaps = [] }: Omit<WorkingCopyEdit, 'basedOn'>,
  content: Content,
): readonly Overlap[] {
  return textNames.flatMap((field) => {
    const stored = overlaps.filter((overlap) => overlap.field === field)
    const whole = changes[field] ?? ''
    const patches = stored.length > 0 ? wordPatches(whole, content.changes[field]) : []
    return stored.flatMap((overlap) => {
      const id = createId(content.version, overlap)
      const range = moveRange(overlap.range, patches)
      const text = whole.slice(...overlap.range)
      const isOpen = content.overlaps.some(
        (open) => open.field === field && open.joined === text && open.range[0] === range[0],
      )
      return isOpen ? [] : { ...overlap, id, range, text }
    })
  })
}
