/** Fences, new lines and indentation in code and source blocks. */

import type { Command, Transaction } from 'prosemirror-state'

import { getAttributes, nodes, schema } from '../schema.ts'
import {
  isAtEdge,
  openParagraph,
  placeCaret,
  readText,
  toCommand,
  type Direction,
  type Edit,
} from './edits.ts'
import { isBesideMarker } from './lists.ts'

/** A language may be followed by options, but not by a sentence, which the page would omit. */
const openingFence = /^(?:`{3,}|~{3,}) ?([^\s`~\ufffc]*(?: +(?:\w+=|[{[])[^`\n\ufffc]*)?) *$/
const openingMath = /^(?:\$\$|\\\[) *$/
const openingEnvironment = /^\\begin\{[a-zA-Z]+\*?\}$/

const isInCode = ({ selection: { $from, $to } }: Transaction): boolean =>
  $from.parent.type.spec.code === true && $from.sameParent($to)

/** Replaces the paragraph at the caret. An item must start with a paragraph, so code joins the item above. */
export function startCodeBlock(tr: Transaction, info: string, code = ''): true {
  if (isBesideMarker(tr.selection.$from) && tr.selection.$from.index(-2) > 0)
    tr.join(tr.selection.$from.before(-1))
  tr.delete(tr.selection.$from.start(), tr.selection.$from.end())
  const { $from } = tr.selection
  const from = isBesideMarker($from) ? $from.after() : $from.before()
  const block = nodes.codeBlock.create({ info }, code === '' ? null : schema.text(code))
  return placeCaret(tr.replaceWith(from, $from.after(), block), from + block.nodeSize, -1)
}

export const convertOpeningFence: Edit = (tr) => {
  const { parent } = tr.selection.$from
  if (parent.type !== nodes.paragraph) return false
  const text = readText(parent)
  if (openingEnvironment.test(text)) return startCodeBlock(tr, 'math', `${text}\n`)
  const info = openingMath.test(text) ? 'math' : openingFence.exec(text)?.[1]
  return info !== undefined && startCodeBlock(tr, info.trim())
}

/** Deletes the characters before the caret, and continues below the block. */
function leaveCode(tr: Transaction, deletedChars: number): true {
  const { from } = tr.selection
  tr.delete(from - deletedChars, from)
  return openParagraph(tr, tr.selection.$from.after())
}

export function convertClosingFence(tr: Transaction, line: string): boolean {
  const { $from } = tr.selection
  if ($from.parent.type !== nodes.codeBlock || !isAtEdge($from, 1)) return false
  if (/[`~]$/.test(line)) return leaveCode(tr, line.length)
  return getAttributes($from.parent).info === 'math' && leaveCode(tr, line.length)
}

/** Keeps the indentation. After two empty lines at the end of the block, it leaves the block instead. */
export const insertCodeLine: Command = toCommand((tr) => {
  if (!isInCode(tr)) return false
  const { $from } = tr.selection
  const before = $from.parent.textBetween(0, $from.parentOffset)
  // Python separates definitions with two empty lines.
  const isPython =
    $from.parent.type === nodes.codeBlock && /^py/i.test(getAttributes($from.parent).info)
  const [emptyLines] = (isPython ? /(?:\n[ \t]*){3}$/ : /(?:\n[ \t]*){2}$/).exec(before) ?? []
  if (emptyLines !== undefined && isAtEdge($from, 1)) return leaveCode(tr, emptyLines.length)
  const line = before.slice(before.lastIndexOf('\n') + 1)
  const indent = line.slice(0, line.length - line.trimStart().length)
  tr.insertText(`\n${indent}`)
  if (line === indent) tr.delete($from.pos - indent.length, $from.pos)
  return true
})

export const indentCode = (direction: Direction): Command =>
  toCommand((tr) => {
    if (!isInCode(tr)) return false
    const { $from, from, to, empty } = tr.selection
    const code = $from.parent.textContent
    const unit = /^\t/m.test(code) ? '\t' : '  '
    if (empty && direction > 0) return tr.insertText(unit).docChanged
    for (const { 0: line, index } of Array.from(code.matchAll(/^.+/gm)).toReversed()) {
      const start = $from.start() + index
      if (start + line.length < from || start > (empty ? to : to - 1)) continue
      if (direction > 0) tr.insert(start, schema.text(unit))
      else tr.delete(start, start + (/^(?:\t| {1,2})/.exec(line)?.[0].length ?? 0))
    }
    return true
  })
