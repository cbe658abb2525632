/** Inserts content in either mode. Ranges are positions in the current view. */

import type { Node } from 'prosemirror-model'
import type { Transaction } from 'prosemirror-state'

import { insertBlocks } from '../rich-text/content/insert-blocks.ts'
import { parseMarkdown } from '../rich-text/markdown/parse.ts'
import { separateFrom } from '../shared/lines.ts'
import type { TextRange } from './body-view.ts'
import { body } from './body.ts'

export const readSelection = (): TextRange =>
  body.view.richText?.state.selection ?? body.selectedRange

export function readText({ from, to }: TextRange): string {
  const doc = body.view.richText?.state.doc
  return doc ? doc.textBetween(from, to, '\n') : body.text.toJSON().slice(from, to)
}

/** Dispatches a transaction as an undo step of its own. Does nothing in Markdown mode. */
export function editRichText<T>(edit: (tr: Transaction) => T): T | undefined {
  const view = body.view.richText
  if (!view) return undefined
  const { tr } = view.state
  const result = edit(tr)
  body.undoManager.stopCapturing()
  view.dispatch(tr)
  body.undoManager.stopCapturing()
  return result
}

function replaceWithBlocks(range: TextRange, blocks: readonly Node[]): TextRange {
  const inserted = editRichText((tr) => {
    if (body.hasFocus && tr.selection.to === range.to) tr.scrollIntoView()
    return insertBlocks(tr, range, blocks)
  })
  return inserted ?? range
}

/** For Markdown mode. A caret at the end of the range moves to the end of the text. */
export function replaceSource({ from, to }: TextRange, insert: string): TextRange {
  const end = from + insert.length
  const movesCaret = body.selectedRange.to === to
  body.edit([{ from, to, insert }], movesCaret ? { anchor: end, head: end } : undefined)
  return { from, to: end }
}

/** An empty list item at the end of the text. An inserted block replaces it. */
const trailingEmptyItem = /(?<![^\n])[ \t]*(?:[-*+]|\d{1,3}[.)])[ \t]+$/

/** Blocks are separated from the text around them. */
export function insertMarkdown(range: TextRange, markdown: string): TextRange {
  if (body.view.richText)
    return replaceWithBlocks(range, parseMarkdown(markdown.trimEnd()).children)
  if (!/\n|^(?:#{1,6} |[-*>|] |\d+\. |\[?!\[|<figure|<div)/.test(markdown))
    return replaceSource(range, markdown)
  const text = body.text.toJSON()
  const before = text.slice(0, range.from).replace(trailingEmptyItem, '')
  const after = /^\n?[^\n]/.test(text.slice(range.to)) ? separateFrom(markdown) : ''
  return replaceSource(
    { from: before.length, to: range.to },
    separateFrom(before) + markdown + after,
  )
}
