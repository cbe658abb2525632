/** Finds the conflicts that describe the same disagreement, so that the admin asks about it once. */

import { splitLines } from '../../../../../buckets/text/hunks.ts'
import { lineMap } from '../../../../../buckets/text/merge-text.ts'
import { groupBy } from '../../../../common/group-by.ts'
import { isBlank } from '../../../../common/text.ts'
import type {
  ConflictView,
  Overlap,
  PostView,
  WorkingCopyView,
} from '../../../../store/blog/blog.ts'
import { isInPlace } from '../../../../store/blog/resolution.ts'

/** Different pairs of revisions can have the same two texts for one passage. */
function groupIdentical(conflicts: readonly ConflictView[]): (readonly ConflictView[])[] {
  const groups = groupBy(conflicts, (conflict) => {
    const { id, field, part, at, hidden, shown } = conflict
    if (hidden.isUnreadable || shown.isUnreadable || !isInPlace(conflict)) return id
    return JSON.stringify([field, part, at, hidden.text, hidden.value, shown.text])
  })
  return [...groups.values()]
}

/** A choice also closes the identical conflicts, which were not listed. */
export function addIdentical(ids: readonly string[], conflicts: readonly ConflictView[]): string[] {
  const chosen = groupIdentical(conflicts).filter((group) =>
    group.some(({ id }) => ids.includes(id)),
  )
  return [...new Set([...ids, ...chosen.flat().map(({ id }) => id)])]
}

export const omitIdentical = (conflicts: readonly ConflictView[]): readonly ConflictView[] =>
  groupIdentical(conflicts).flatMap((group) => group.slice(0, 1))

/** Omits the saved conflicts whose passage also has an overlap. Two choices for one passage would undo each other. */
export function omitOverlapped(
  conflicts: readonly ConflictView[],
  post: PostView,
  { overlaps, values }: WorkingCopyView,
): readonly ConflictView[] {
  if (overlaps.length === 0) return conflicts
  const toCopyLines = lineMap(post.body, values.body)
  let length = 0
  const offsets = [0, ...splitLines(values.body).map((line) => (length += line.length))]
  return conflicts.filter(({ field, part, at, hidden }) => {
    const [from = 0, to = 0] = (at && toCopyLines?.(at))?.map((line) => offsets[line]) ?? []
    const isSamePassage = ({ range, versions }: Overlap): boolean =>
      field === 'title' ||
      (from < to
        ? from <= range[1] && range[0] < to
        : !isBlank(hidden.text) && versions.some(({ text }) => text.includes(hidden.text.trim())))
    return !overlaps.some(
      (overlap) =>
        overlap.field === (part ?? field) && overlap.versions.length > 0 && isSamePassage(overlap),
    )
  })
}
