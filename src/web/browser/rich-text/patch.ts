/** Changes a document into another in small steps, so that the DOM, decorations and selection elsewhere survive. */

import { diffArrays } from 'diff'
import type { Node } from 'prosemirror-model'
import type { EditorState, Transaction } from 'prosemirror-state'
import type { Transform } from 'prosemirror-transform'

import { getMarkupKey, isEquivalent, listInlineKeys } from './markdown/compare.ts'
import { sumSizes } from './markdown/units.ts'
import { getAttributes, nodes } from './schema.ts'

/** Diffing takes quadratic time in the number of differences. Above this, everything counts as different. */
const differencesMax = 200

/** The old items from `oldFrom` up to `oldTo` become the new ones from `from` up to `to`. */
interface Hunk {
  readonly oldFrom: number
  readonly from: number
  oldTo: number
  to: number
}

function findHunks<T>(
  old: readonly T[],
  next: readonly T[],
  comparator: (a: T, b: T) => boolean,
): Hunk[] {
  const parts = diffArrays([...old], [...next], { comparator, maxEditLength: differencesMax })
  if (parts === undefined) return [{ oldFrom: 0, oldTo: old.length, from: 0, to: next.length }]
  const hunks: Hunk[] = []
  let hunk: Hunk = { oldFrom: 0, oldTo: 0, from: 0, to: 0 }
  for (const { added, removed, count } of parts) {
    if (added) hunk.to += count
    else if (removed) hunk.oldTo += count
    else {
      hunks.push(hunk)
      const oldFrom = hunk.oldTo + count
      const from = hunk.to + count
      hunk = { oldFrom, oldTo: oldFrom, from, to: from }
    }
  }
  return [...hunks, hunk].filter(({ oldFrom, oldTo, from, to }) => oldFrom < oldTo || from < to)
}

/**
 * Works backwards, so that earlier positions stay valid.
 * @param start - the position of the old node's content.
 */
function patchContent(transform: Transform, old: Node, next: Node, start: number): void {
  if (old.isTextblock) {
    const hunks = findHunks(listInlineKeys(old, true), listInlineKeys(next, true), Object.is)
    for (const { oldFrom, oldTo, from, to } of hunks.reverse())
      transform.replaceWith(start + oldFrom, start + oldTo, next.content.cut(from, to))
    return
  }
  const positionAt = (index: number): number => start + sumSizes(old.children.slice(0, index))
  for (const { oldFrom, oldTo, from, to } of findHunks(
    old.children,
    next.children,
    isEquivalent,
  ).reverse()) {
    // Leading blocks of the same type were edited. The others were replaced.
    const most = Math.min(oldTo - oldFrom, to - from)
    let edited = 0
    while (edited < most && old.child(oldFrom + edited).type === next.child(from + edited).type)
      edited++
    const position = positionAt(oldFrom + edited)
    transform.replaceWith(position, positionAt(oldTo), next.children.slice(from + edited, to))
    for (let index = edited - 1, end = position; index >= 0; index--) {
      const before = old.child(oldFrom + index)
      const after = next.child(from + index)
      end -= before.nodeSize
      if (getMarkupKey(before) !== getMarkupKey(after))
        transform.setNodeMarkup(end, null, after.attrs)
      patchContent(transform, before, after, end + 1)
    }
  }
}

export function patchDocument(transform: Transform, target: Node): void {
  patchContent(transform, transform.doc, target, 0)
  // ProseMirror adds blocks if an intermediate step would be invalid, such as a list item without its paragraph.
  if (!isEquivalent(transform.doc, target))
    transform.replaceWith(0, transform.doc.content.size, target.content)
  // A caption that has become HTML stays so, because converting it back would break a co-author's concurrent edits.
  target.descendants((node, position) => {
    const shown = node.type === nodes.figure && transform.doc.nodeAt(position)
    if (shown && !shown.sameMarkup(node))
      transform.setNodeAttribute(position, 'spelling', getAttributes(node).spelling)
    return !node.isTextblock
  })
}

/** The Markdown records neither a format that was just turned on, nor that the space after a bold word is bold too. */
export function keepTypingFormat(
  patch: Transaction,
  { selection, storedMarks }: EditorState,
): void {
  const { $head, head } = patch.selection
  const space = selection.$head.nodeBefore
  if (space?.text?.endsWith(' ') && $head.nodeBefore?.text === ' ') {
    const wordMarks = patch.doc.resolve(head - 1).nodeBefore?.marks ?? []
    for (const mark of wordMarks)
      if (mark.type.isInSet(space.marks)) patch.addMark(head - 1, head, mark)
  }
  if (storedMarks) patch.setStoredMarks(storedMarks)
}
