/** The commands of the formatting toolbar. */

import { setBlockType, toggleMark } from 'prosemirror-commands'
import { GapCursor } from 'prosemirror-gapcursor'
import type { MarkType, Node } from 'prosemirror-model'
import { wrapInList } from 'prosemirror-schema-list'
import {
  AllSelection,
  TextSelection,
  type Command,
  type EditorState,
  type Transaction,
} from 'prosemirror-state'
import { liftTarget } from 'prosemirror-transform'

import { leaveMedia } from '../content/media-editing.ts'
import { isMediaParagraph } from '../content/media.ts'
import { getAttributes, marks, nodes, schema, type CalloutType } from '../schema.ts'
import { startCodeBlock } from './code-blocks.ts'
import {
  applyCommand,
  findAncestor,
  insertParagraph,
  isAtEdge,
  isEmptyParagraph,
  openParagraph,
  placeCaret,
  readText,
  setAttributes,
  toCommand,
  type Edit,
} from './edits.ts'
import { addFootnote } from './footnotes.ts'
import {
  isBesideMarker,
  liftOutOfLists,
  readListType,
  setListType,
  type ListType,
} from './lists.ts'

/** Runs an edit with both ends of the selection in the textblocks that look selected. */
function toBlockCommand(edit: Edit): Command {
  return toCommand((tr) => {
    const { $from, $to } = tr.selection
    if (tr.selection instanceof GapCursor) insertParagraph(tr, $from.pos)
    else if ($from.pos === $to.pos && $to.parent.type === nodes.figure)
      openParagraph(tr, $to.after(-1))
    else if (tr.selection.empty && $to.depth === 1) placeCaret(tr, leaveMedia(tr, $to.pos))
    else if (tr.selection instanceof AllSelection)
      tr.setSelection(TextSelection.between($from, $to))
    else if (!$from.sameParent($to) && isAtEdge($to, -1))
      tr.setSelection(TextSelection.between($from, tr.doc.resolve($to.before())))
    return edit(tr)
  })
}

/** Makes each selected line a paragraph of its own. */
function splitLines(tr: Transaction): void {
  const { $from, $to } = tr.selection
  if (!$from.parent.isTextblock || !$to.parent.isTextblock) return
  const from = $from.start() + readText($from.parent).slice(0, $from.parentOffset).lastIndexOf('\n')
  const to = $to.start() + `${readText($to.parent)}\n`.indexOf('\n', $to.parentOffset) + 1
  const breaks: number[] = []
  tr.doc.nodesBetween(from, to, (node, position, parent) => {
    if (node.type === nodes.lineBreak && parent?.type === nodes.paragraph) breaks.push(position)
  })
  for (const position of breaks.toReversed()) tr.split(position + 1).delete(position, position + 1)
}

export const toggleHeading = (level: number): Command =>
  toBlockCommand((tr) => {
    const { $from } = tr.selection
    if ($from.parent.type.spec.code) return false
    if ($from.parent.hasMarkup(nodes.heading, { level }))
      return applyCommand(tr, setBlockType(nodes.paragraph))
    if (isBesideMarker($from)) liftOutOfLists(tr)
    splitLines(tr)
    return applyCommand(tr, setBlockType(nodes.heading, { level }))
  })

export const toggleList = (type: ListType): Command =>
  toBlockCommand((tr) => {
    const { $from, $to } = tr.selection
    const isActive = readListType($from) === type && readListType($to) === type
    if (!isActive && setListType(tr, type)) return true
    liftOutOfLists(tr)
    if (isActive) return true
    tr.doc.nodesBetween(tr.selection.from, tr.selection.to, (node, position) => {
      if (node.type === nodes.heading) tr.setNodeMarkup(position, nodes.paragraph)
    })
    splitLines(tr)
    return applyCommand(tr, wrapInList(nodes.list)) && setListType(tr, type)
  })

export const toggleQuote: Command = toBlockCommand((tr) => {
  if (isEmptyParagraph(tr.selection.$from.parent) && isBesideMarker(tr.selection.$from))
    liftOutOfLists(tr)
  const { $from, $to } = tr.selection
  const quoted = $from.blockRange($to, ({ type }) => type === nodes.quote)
  if (quoted) {
    const target = liftTarget(quoted)
    return target !== null && tr.lift(quoted, target).docChanged
  }
  const range = $from.blockRange($to, ({ type }) => type === nodes.doc)
  if (!range || !nodes.quote.validContent(tr.doc.slice(range.start, range.end).content))
    return false
  return tr.wrap(range, [{ type: nodes.quote }]).docChanged
})

export const toggleInline = (type: MarkType): Command =>
  toggleMark(type, null, { removeWhenPresent: false })

/** Moves the caret to an empty top-level paragraph: the current one, or a new one beside the current block. */
function prepareBlock(tr: Transaction): true {
  if (tr.selection.empty && isEmptyParagraph(tr.selection.$to.parent)) liftOutOfLists(tr)
  const { $to } = tr.selection
  if ($to.depth === 1 && isEmptyParagraph($to.parent)) return placeCaret(tr, $to.pos)
  if ($to.depth === 1 && isAtEdge($to, -1) && !isAtEdge($to, 1))
    return insertParagraph(tr, $to.before())
  return openParagraph(tr, $to.after(1))
}

const insertBlock = (block: Node): Command =>
  toBlockCommand((tr) => {
    prepareBlock(tr)
    const { $from } = tr.selection
    if (block.isLeaf) return tr.insert($from.before(), block).docChanged
    return placeCaret(tr.replaceWith($from.before(), $from.after(), block), $from.before())
  })

/** Converts the current quote or the selected blocks, or else adds an empty callout. */
export const insertCallout = (callout: CalloutType): Command =>
  toBlockCommand((tr) => {
    const findQuote = () => findAncestor(tr.selection.$from, nodes.quote)
    if (!findQuote()) {
      if (tr.selection.empty) prepareBlock(tr)
      applyCommand(tr, toggleQuote)
    }
    const quote = findQuote()
    return quote !== undefined && setAttributes(tr, quote.from, { callout }).docChanged
  })

const createRow = (): Node => nodes.row.create(null, [nodes.cell.create(), nodes.cell.create()])

export const insertTable: Command = (state, dispatch) =>
  insertBlock(nodes.table.create(null, [createRow(), createRow()]))(state, dispatch)

export const insertDivider: Command = (state, dispatch) =>
  insertBlock(nodes.divider.create())(state, dispatch)

export const insertFootnote: Command = (state, dispatch) =>
  state.selection.$to.parent.type !== nodes.figure && toBlockCommand(addFootnote)(state, dispatch)

/** An empty source block has no Markdown, so the binding must first store the empty paragraph that it replaces. */
export const insertSource: Command = (state, dispatch, view) => {
  toBlockCommand(prepareBlock)(state, dispatch)
  return view !== undefined && setBlockType(nodes.source)(view.state, dispatch)
}

export const insertCodeBlock = (info: string): Command =>
  toBlockCommand((tr) => {
    if (info === '' && !tr.selection.empty && applyCommand(tr, convertToCode)) return true
    if (!tr.selection.empty || !isEmptyParagraph(tr.selection.$from.parent)) prepareBlock(tr)
    return startCodeBlock(tr, info)
  })

/** Joins the selected lines into one code block, unless that would drop something other than text. */
const convertToCode = toBlockCommand((tr) => {
  if (findAncestor(tr.selection.$from, nodes.cell, nodes.gallery)) return false
  liftOutOfLists(tr)
  splitLines(tr)
  const range = tr.selection.$from.blockRange(tr.selection.$to)
  const blocks = range?.parent.children.slice(range.startIndex, range.endIndex) ?? []
  const isText = blocks.every((block) => block.isTextblock && !readText(block).includes('\ufffc'))
  if (!range || !isText) return false
  tr.setBlockType(range.start, range.end, nodes.codeBlock)
  for (let count = blocks.length; count > 1; count--) {
    const end = tr.doc.resolve(range.start + 1).end()
    tr.replaceWith(end, end + 2, schema.text('\n'))
  }
  return true
})

const convertToParagraph = toCommand((tr) => {
  const { $from } = tr.selection
  for (const { index } of Array.from($from.parent.textContent.matchAll(/\t/g)).toReversed())
    tr.insertText('    ', $from.start() + index, $from.start() + index + 1)
  return applyCommand(tr, setBlockType(nodes.paragraph))
})

/** Toggles a code block on an empty line or around several lines, and inline code otherwise. */
export const toggleCode: Command = (state, dispatch) => {
  const { $from, from, to, empty } = state.selection
  const { parent } = $from
  if (parent.type === nodes.codeBlock) return convertToParagraph(state, dispatch)
  const isOnEmptyLine =
    !parent.isTextblock ||
    isMediaParagraph(parent) ||
    (isEmptyParagraph(parent) && !isBesideMarker($from))
  if (empty && isOnEmptyLine) return insertCodeBlock('')(state, dispatch)
  const hasLines = state.doc.textBetween(from, to, '\n').includes('\n')
  return (hasLines && convertToCode(state, dispatch)) || toggleInline(marks.code)(state, dispatch)
}

/** The marks that all selected text has, or that typed text would get. */
function readActiveMarks({ doc, selection, storedMarks }: EditorState): readonly MarkType[] {
  if (selection.empty) return (storedMarks ?? selection.$from.marks()).map(({ type }) => type)
  let common: MarkType[] | undefined
  doc.nodesBetween(selection.from, selection.to, (node, position) => {
    const text = node.text?.slice(Math.max(0, selection.from - position), selection.to - position)
    if (text?.trim())
      common = (common ?? Object.values(marks)).filter((type) => type.isInSet(node.marks))
    return common?.length !== 0
  })
  return common ?? []
}

/** The names of the active marks, the list type, `quote`, `table`, and `heading` with and without its level. */
export function readActiveFormats(state: EditorState): ReadonlySet<string> {
  const { $from } = TextSelection.between(state.selection.$from, state.selection.$to)
  const { parent } = $from
  const containers = [nodes.quote, nodes.table].filter((type) => findAncestor($from, type))
  const formats = new Set([...readActiveMarks(state), ...containers].map(({ name }) => name))
  const listType = readListType($from)
  if (listType) formats.add(listType)
  if (parent.type === nodes.codeBlock) formats.add('code')
  if (parent.type === nodes.heading)
    formats.add('heading').add(`heading${getAttributes(parent).level}`)
  return formats
}
