/** Nests, converts and joins lists. */

import type { Attrs, Node, ResolvedPos } from 'prosemirror-model'
import { liftListItem, sinkListItem, wrapInList } from 'prosemirror-schema-list'
import { Plugin, Selection, type Command, type Transaction } from 'prosemirror-state'

import { getAttributes, nodes } from '../schema.ts'
import { applyCommand, findAncestor, setAttributes, toCommand } from './edits.ts'

export type ListType = 'bullets' | 'numbers' | 'tasks'

const isNumbered = (list: Node): boolean => getAttributes(list).start !== null
export const isTask = (item: Node): boolean => getAttributes(item).checked !== null

/** Whether the position is in the paragraph that has the item's marker. */
export const isBesideMarker = ($position: ResolvedPos): boolean =>
  $position.depth > 1 && $position.node(-1).type === nodes.item && $position.index(-1) === 0

export function readListType($position: ResolvedPos): ListType | undefined {
  const item = findAncestor($position, nodes.item)
  if (!item) return undefined
  if (isTask(item.node)) return 'tasks'
  return isNumbered($position.doc.resolve(item.from).parent) ? 'numbers' : 'bullets'
}

/** How many lists contain the position. */
export function countLevels($position: ResolvedPos): number {
  const list = findAncestor($position, nodes.list)
  return list ? 1 + countLevels($position.doc.resolve(list.from)) : 0
}

export const outdentItem: Command = liftListItem(nodes.item)

/** A new nested list is numbered if its parent is. */
export const indentItem: Command = toCommand((tr) => {
  const outer = findAncestor(tr.selection.$from, nodes.list)
  if (!outer || !applyCommand(tr, sinkListItem(nodes.item))) return false
  const inner = findAncestor(tr.selection.$from, nodes.list)
  const isNew = inner && tr.selection.$from.index(tr.doc.resolve(inner.from).depth + 1) === 0
  if (isNew && isNumbered(outer.node)) setAttributes(tr, inner.from, { start: 1 })
  return true
})

/** Turns the selected items into paragraphs, at any level and in any number of lists. */
export function liftOutOfLists(tr: Transaction): void {
  const positions: number[] = []
  tr.doc.nodesBetween(tr.selection.from, tr.selection.to, (node, position) => {
    if (node.isTextblock) positions.push(position + 1)
    return !node.isTextblock
  })
  const firstStep = tr.steps.length
  for (const position of positions) {
    const resolve = () => tr.doc.resolve(tr.mapping.slice(firstStep).map(position))
    for (let level = countLevels(resolve()); level > 0; level--)
      applyCommand(tr, outdentItem, Selection.near(resolve()))
  }
}

/** Changes the type of the innermost list that contains the selection. */
export function setListType(tr: Transaction, type: ListType): boolean {
  const { $from, $to } = tr.selection
  const range = $from.blockRange($to, (node) => node.type === nodes.list)
  if (!range) return false
  const start = $from.start(range.depth)
  if (isNumbered(range.parent) !== (type === 'numbers'))
    tr.setNodeMarkup(start - 1, null, { start: type === 'numbers' ? 1 : null })
  range.parent.forEach((item, offset) => {
    if (isTask(item) !== (type === 'tasks'))
      setAttributes(tr, start + offset, { checked: type === 'tasks' ? false : null })
  })
  return true
}

export const toggleTask: Command = toCommand((tr) => {
  const item = findAncestor(tr.selection.$from, nodes.item)
  if (!item || !isTask(item.node)) return false
  setAttributes(tr, item.from, { checked: !getAttributes(item.node).checked })
  return true
})

/** Moves the item at the caret into a list of its own. */
function separateItem(tr: Transaction, listAttributes: Attrs): void {
  const { $from } = tr.selection
  if ($from.indexAfter(-2) < $from.node(-2).childCount) tr.split($from.after(-1))
  if ($from.index(-2) > 0) tr.split($from.before(-1))
  tr.setNodeMarkup(tr.selection.$from.before(-2), null, listAttributes)
}

/** Starts a list. In an item, the typed marker replaces the existing one, and its indentation sets the level. */
export function applyListMarker(tr: Transaction, indent: number, start: number | null): boolean {
  const { $from } = tr.selection
  if (isBesideMarker($from)) {
    const level = 1 + Math.ceil(indent / 4)
    if (level > countLevels($from)) applyCommand(tr, indentItem)
    // The first item of a nested list has just been indented on purpose.
    else if ($from.index(-2) > 0)
      for (let at = countLevels($from); at > level; at--) applyCommand(tr, outdentItem)
    if (!isBesideMarker(tr.selection.$from)) return false
    const isFirst = tr.selection.$from.index(-2) === 0
    if (isFirst || isNumbered(tr.selection.$from.node(-2)) !== (start !== null))
      separateItem(tr, { start })
  } else if (indent > 0 || !applyCommand(tr, wrapInList(nodes.list, { start }))) return false
  // Joining in a later transaction would stop Backspace from undoing the rule.
  joinLists(tr, tr.changedRange())
  return true
}

function joinLists(
  tr: Transaction,
  range: { from: number; to: number } | null,
  keepsNumbers = false,
): void {
  if (!range) return
  const boundaries: number[] = []
  const end = Math.min(range.to + 1, tr.doc.content.size)
  tr.doc.nodesBetween(range.from, end, (node, position, parent, index) => {
    const previous = parent?.maybeChild(index - 1)
    const areLists = node.type === nodes.list && previous?.type === nodes.list
    if (areLists && position >= range.from && isNumbered(node) === isNumbered(previous)) {
      const { start } = getAttributes(previous)
      const continues = start === null || start + previous.childCount === getAttributes(node).start
      if (continues || !keepsNumbers) boundaries.push(position)
    }
    return !node.isTextblock
  })
  for (const position of boundaries.toReversed()) tr.join(position)
}

/** Joins lists of one type that an edit has made adjacent, as Markdown does. A paste changes no numbers in this way. */
export const listJoining: Plugin = new Plugin({
  appendTransaction(transactions, _, { tr }) {
    const isPaste = transactions.some((each) => each.getMeta('pasteCheck') !== undefined)
    joinLists(
      tr,
      transactions.findLast(({ docChanged }) => docChanged)?.changedRange() ?? null,
      isPaste,
    )
    return tr.docChanged ? tr : null
  },
})
