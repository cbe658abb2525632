/**
 * Decides whether a number or sign at the start of a line is a list marker. After "3. Mai", a list would show "17. Mai"
 * as "4. Mai", so both lines become text. A number starts an item only if the list will show it, or in a list of ones.
 */

import type { Node, ResolvedPos } from 'prosemirror-model'
import { Selection, type Transaction } from 'prosemirror-state'

import { isListNumbering } from '../../../../content/syntax/list-numbers.ts'
import { getAttributes, nodes, schema } from '../schema.ts'
import { isEmptyParagraph, placeCaret, setAttributes } from './edits.ts'
import { applyListMarker, countLevels, isBesideMarker, isTask, liftOutOfLists } from './lists.ts'

/** Empty if the item was started in another way, for example with Enter. */
const getTypedMarker = (item: Node): string => getAttributes(item).spelling ?? ''

function followsText($at: ResolvedPos, pattern: RegExp): boolean {
  const previous = Selection.findFrom($at.doc.resolve($at.before()), -1)?.$from.parent
  return previous?.type === nodes.paragraph && pattern.test(previous.textContent)
}

/** Whether the paragraph would become the first item of the list below it, and give that list other numbers. */
function restartsNextList($at: ResolvedPos, number: number): boolean {
  const previous = $at.node(-1).maybeChild($at.index(-1) - 1)
  const next = $at.node(-1).maybeChild($at.index(-1) + 1)
  if (next?.type !== nodes.list || previous?.type === nodes.list) return false
  const { start } = getAttributes(next)
  return start !== null && start !== number && start !== number + 1
}

function fitsList($at: ResolvedPos, number: number): boolean {
  const list = $at.node(-2)
  const start = getAttributes(list).start ?? 1
  const earlier = list.children.slice(0, $at.index(-2)).map((item, index) => {
    const isTypedOne = start === 1 && /^1\D/.test(getTypedMarker(item))
    return `${isTypedOne ? 1 : start + index}. ${item.textContent}`
  })
  // The new item has no text yet, so the first one stands in for it.
  return isListNumbering([...earlier, `${number}. ${list.child(0).textContent}`])
}

/** Turns the list's last item into text, and also the others if the author typed all their markers. */
function convertToText(tr: Transaction, typed: string): boolean {
  const { $from } = tr.selection
  const list = $from.node(-2)
  if (countLevels($from) > 1 || $from.indexAfter(-2) < list.childCount) return false
  liftOutOfLists(tr)
  const caret = tr.selection.from
  tr.insertText(typed, caret)
  placeCaret(tr, caret + typed.length)

  const earlier = list.children.slice(0, -1)
  const isTypedLine = (item: Node): boolean =>
    getTypedMarker(item) !== '' && item.childCount === 1 && !isTask(item)
  if (earlier.length === 0 || !earlier.every(isTypedLine)) return true
  const lines = earlier.map((item) =>
    nodes.paragraph.create(null, [schema.text(getTypedMarker(item)), ...item.child(0).children]),
  )
  tr.replaceWith($from.before(-2), caret - 1, lines)
  return true
}

function applyNumber(tr: Transaction, indent: number, marker: string): boolean {
  const { $from } = tr.selection
  const number = Number.parseInt(marker, 10)
  if (followsText($from, /^\d{1,3}[.)]\s/)) return false
  if (isBesideMarker($from)) {
    const isFirstBullet = getAttributes($from.node(-2)).start === null && $from.index(-2) === 0
    if (isFirstBullet && number !== 1) return false
  } else if (restartsNextList($from, number)) return false

  if (!applyListMarker(tr, indent, number)) return false
  if (!fitsList(tr.selection.$from, number)) return convertToText(tr, marker)
  return setAttributes(tr, tr.selection.$from.before(-1), { spelling: marker }).docChanged
}

/** Bullets would hide the difference between "+ cheap" and "- loud". */
function applyBullet(tr: Transaction, indent: number, marker: string): boolean {
  const opposite = { '+ ': '- ', '- ': '+ ' }[marker]
  if (opposite && followsText(tr.selection.$from, /^[+-]\s/)) return false
  if (!applyListMarker(tr, indent, null)) return false
  const { $from } = tr.selection
  const earlier = $from.node(-2).children.slice(0, $from.index(-2))
  if (earlier.some((item) => getTypedMarker(item) === opposite)) return convertToText(tr, marker)
  return setAttributes(tr, $from.before(-1), { spelling: marker }).docChanged
}

/**
 * @param marker - such as `17. ` or `- `, which has been deleted.
 * @returns false to leave the line as it was typed.
 */
export function applyTypedMarker(tr: Transaction, indent: number, marker: string): boolean {
  const { $from } = tr.selection
  const isEmptyItem = isBesideMarker($from) && isEmptyParagraph($from.parent)
  const earlierMarker = isEmptyItem ? getTypedMarker($from.node(-1)) : ''
  // In "3. 5. 2027" and "3. - 5. Mai", the second marker must not replace the first.
  if (/^\d/.test(earlierMarker)) return convertToText(tr, earlierMarker + marker)
  return /^\d/.test(marker) ? applyNumber(tr, indent, marker) : applyBullet(tr, indent, marker)
}
