/** Inserts pasted blocks in either mode, unless the result would fail the checks of `paste-check.ts`. */

import { Fragment, Slice, type Node, type ResolvedPos } from 'prosemirror-model'
import { EditorState, Selection, type Transaction } from 'prosemirror-state'
import { handlePaste } from 'prosemirror-tables'
import type { EditorView } from 'prosemirror-view'

import type { TextRange } from '../../editor/body-view.ts'
import { findChange } from '../../shared/text-change.ts'
import { applyChanges, type Changes } from '../markdown/changes.ts'
import type { Definitions } from '../markdown/lex.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import {
  createSourceMap,
  toDocument,
  toOffset,
  toPosition,
  type SourceMap,
} from '../markdown/source-map.ts'
import { writeEdit } from '../markdown/write-edit.ts'
import { getAttributes, marks, nodes } from '../schema.ts'
import { escapeDocument } from './escape-document.ts'
import { insertBlocks } from './insert-blocks.ts'
import { isMarkdownDocument } from './markdown-signs.ts'
import { isFaithful, keepsSurroundings, listKeys } from './paste-check.ts'
import { isValidSource } from './pasted-text.ts'
import { isCellRange, parseCells, parsePlainText } from './plain-text.ts'

/** A definition or HTML block that affects the rest of the post is tried again as text. */
function listAlternatives(blocks: readonly Node[]): (readonly Node[])[] {
  const isSource = ({ type }: Node): boolean => type === nodes.source
  const asText = blocks.flatMap((block) =>
    isSource(block) ? parsePlainText(block.textContent) : block,
  )
  return blocks.some(isSource) ? [blocks, asText] : [blocks]
}

/** The binding discards a transaction whose `pasteCheck` fails. */
const startPaste = ({ tr }: EditorState, range: TextRange): Transaction =>
  tr
    .setMeta('uiEvent', 'paste')
    .setMeta('pasteCheck', (written: Node) => isFaithful(tr, range, written))

/**
 * For rich-text mode.
 * @returns false if nothing was inserted.
 */
export function pasteBlocks(
  view: Pick<EditorView, 'state' | 'dispatch'>,
  range: TextRange,
  blocks: readonly Node[],
): boolean {
  return listAlternatives(blocks).some((alternative) => {
    const tr = startPaste(view.state, range)
    insertBlocks(tr, range, alternative)
    view.dispatch(tr)
    return view.state.doc !== tr.before
  })
}

interface SourceEdit {
  readonly changes: Changes
  /** The end of the pasted content in the resulting text. */
  readonly end: number
}

/** A letter, so that delimiters around it work as they do around a word. */
const placeholder = '\ua66e'

/**
 * Parses the post with a placeholder instead of the range.
 * @returns undefined inside code, HTML or a URL.
 */
function locateRange(text: string, { from, to }: TextRange) {
  const head = text.slice(0, from)
  const tail = text.slice(to)
  const original = listKeys(parseMarkdown(head + tail)).join()
  // Directly before `## Title` or after a closing fence, text would turn that syntax into text too.
  const starts = /^(?:\n|$)/.test(tail) ? [head, `${head}\n\n`] : [head]
  const ends = from === 0 || head.endsWith('\n') ? [tail, `\n\n${tail}`] : [tail]
  let first
  for (const start of starts) {
    for (const end of ends) {
      const map = createSourceMap(start + placeholder + end, 'auto')
      const doc = toDocument(map)
      const { pos, parent, nodeBefore } = doc.resolve(toPosition(map, start.length + 1))
      if (parent.type.spec.code || !nodeBefore?.text?.endsWith(placeholder)) continue
      const place = { map, doc, parent, range: { from: pos - 1, to: pos } }
      if (
        listKeys(doc)
          .filter((key) => !key.startsWith(placeholder))
          .join() === original
      )
        return place
      if (start === head && end === tail) first = place
    }
  }
  return first
}

/** For Markdown mode, which fits and escapes the blocks as rich-text mode does. */
export function planSourcePaste(
  text: string,
  range: TextRange,
  blocks: readonly Node[],
): SourceEdit | undefined {
  const place = locateRange(text, range)
  if (!place) return undefined
  const { map, doc } = place
  for (const alternative of listAlternatives(blocks)) {
    const tr = startPaste(EditorState.create({ doc }), place.range)
    const inserted = insertBlocks(tr, place.range, alternative, text.slice(range.from, range.to))
    const written =
      tr.docChanged && writeEdit(map, { before: doc, after: tr.doc, mapping: tr.mapping })
    if (!written || !isFaithful(tr, place.range, toDocument(written.map))) continue
    // New footnotes are separate changes, so that the text before them keeps its Yjs identity.
    const shift = text.length - map.text.length
    const later = written.changes.filter(({ from }) => from + shift > range.to)
    const limit = later[0]?.from ?? map.text.length
    const start = applyChanges(
      map.text.slice(0, limit),
      written.changes.slice(0, written.changes.length - later.length),
    )
    const changes = [
      findChange(text.slice(0, limit + shift), start),
      ...later.map(({ from, to, insert }) => ({ from: from + shift, to: to + shift, insert })),
    ]
    return { changes, end: toOffset(written.map, inserted.to) }
  }
  return undefined
}

/** For a code block in Markdown mode. Lengthens its fences, so that the pasted code cannot close it. */
export function planCodePaste(
  text: string,
  range: TextRange,
  code: string,
): SourceEdit | undefined {
  const map = createSourceMap(text, 'auto')
  const doc = toDocument(map)
  const from = toPosition(map, range.from)
  const to = toPosition(map, range.to)
  const $from = doc.resolve(from)
  if ($from.parent.type !== nodes.codeBlock || toOffset(map, to) !== range.to || to > $from.end())
    return undefined
  const tr = EditorState.create({ doc }).tr.insertText(code, from, to)
  const written = writeEdit(map, { before: doc, after: tr.doc, mapping: tr.mapping })
  return written && { changes: written.changes, end: toOffset(written.map, from + code.length) }
}

/** A spreadsheet ends each row with a newline. Lines of prose may look the same, so they overwrite nothing. */
function isColumn(text: string, $at: ResolvedPos): boolean {
  if (!/^(?:[^\t\n]+\n){2,}$/.test(text) || /^\s*(?:[-*+•]|\d+[.)]) |\|/m.test(text)) return false
  const rows = $at
    .node(-2)
    .children.slice($at.index(-2))
    .slice(0, text.split('\n').length - 1)
  const isEmpty = (row: Node): boolean =>
    row.child($at.index(-1)).children.every((node) => node.text?.trim() === placeholder)
  return !/\p{L}/u.test(text) || rows.every(isEmpty)
}

/** @returns undefined unless spreadsheet cells are pasted into a table. */
export function fillCells(state: EditorState, text: string, html: string): Transaction | undefined {
  const { $from } = state.selection
  if ($from.parent.type !== nodes.cell) return undefined
  // In a table, `1.` before a tab is a rank or a date, and not a list marker.
  const unnumbered = text.replace(/(?<=\d)\.\t/g, '\t')
  if (!isCellRange(unnumbered, html) && (html !== '' || !isColumn(text, $from))) return undefined
  let filled: Transaction | undefined
  // The handler uses nothing else of the view, and ignores the event.
  const view = {
    state,
    dispatch(tr: Transaction) {
      filled = tr
    },
  }
  handlePaste(
    view as EditorView,
    {} as ClipboardEvent,
    new Slice(Fragment.from(parseCells(text)), 0, 0),
  )
  return filled
}

/** As `fillCells`, for Markdown mode. */
export function planCellPaste(
  text: string,
  range: TextRange,
  cells: string,
  html: string,
): SourceEdit | undefined {
  const place = text.includes('|') && /[\t\n]/.test(cells) && locateRange(text, range)
  if (!place) return undefined
  const { map, doc } = place
  const selection = Selection.near(doc.resolve(place.range.to))
  const tr = fillCells(EditorState.create({ doc, selection }), cells, html)
  const written = tr && writeEdit(map, { before: doc, after: tr.doc, mapping: tr.mapping })
  return (
    written && {
      changes: [findChange(text, written.map.text)],
      end: toOffset(written.map, tr.selection.to),
    }
  )
}

/** Whether pasted items continue the list above them with other numbers. A list of ones is meant to count up. */
function isRenumbered(map: SourceMap, { from, to }: TextRange): boolean {
  const pasted = map.text.slice(from, to)
  const [marker, number] = /^\s*(\d+)[.)]\s+/.exec(pasted) ?? []
  if (!marker || !/^ *(?!1\D)\d+[.)]\s/m.test(pasted)) return false
  const $at = toDocument(map).resolve(toPosition(map, from + marker.length))
  const start = $at.depth > 2 ? (getAttributes($at.node(-2)).start ?? null) : null
  return (
    start !== null &&
    start + $at.index(-2) !== Number(number) &&
    ($at.parentOffset === 0 || pasted.includes('\n'))
  )
}

/** Whether pasted lines end the footnote that they are in, or move the rest of the line out of its list or quote. */
function leavesContainer($at: ResolvedPos, map: SourceMap, { from, to }: TextRange): boolean {
  const pasted = map.text.slice(from, to)
  if ($at.depth < 2 || !pasted.includes('\n') || map.text[from - 1] === '\n') return false
  const { type } = $at.node(1)
  const hasTextAfter = /^.*\S/.test(map.text.slice(to))
  if (!hasTextAfter && (type !== nodes.footnote || pasted.startsWith('\n'))) return false
  const doc = toDocument(map)
  const end = toPosition(map, hasTextAfter ? to : from + pasted.trimEnd().length)
  return doc.childAfter(end).node?.type !== type
}

/**
 * Whether source that was pasted into the range in Markdown mode can stay as it is.
 *
 * @param isOwn - it was copied from a post, so only its effect on other text is checked.
 */
export function canStaySource(text: string, range: TextRange, isOwn = false): boolean {
  const pasted = text.slice(range.from, range.to)
  const place = locateRange(text, range)
  if (!place) return true
  const splitsRow =
    place.parent.type === nodes.cell &&
    /(?<!\\)\||\n/.test(pasted) &&
    /^.*\|/.test(text.slice(range.to))
  if (splitsRow || redefinesLink(pasted, place.map.definitions.links)) return false
  // A lone delimiter, tag or list of definitions is meant to affect the text around it.
  const isSyntax = /^(?:[^\p{L}\d\s]*|```\w*|<[^<>]+>|(?:\*?\[[^\]\n]+\]:.*(?:\n+|$))+)$/u.test(
    pasted.trim(),
  )
  if (isSyntax) return true
  const map = createSourceMap(text, 'auto')
  if (isRenumbered(map, range) || !keepsSurroundings(place.doc, place.range, toDocument(map)))
    return false
  if (leavesContainer(place.doc.resolve(place.range.from), map, range)) return false
  const isInCode = place.doc.rangeHasMark(place.range.from, place.range.to, marks.code)
  if (isOwn || isInCode || /^<[a-z!][^]*>$/i.test(pasted.trim())) return true
  return isMarkdownDocument(pasted) ? escapeDocument(pasted) === pasted : isValidSource(pasted)
}

/**
 * For a Markdown document that cannot stay as it is.
 * @returns undefined if backslashes are not enough.
 */
export function planEscapes(text: string, { from, to }: TextRange): SourceEdit | undefined {
  const pasted = text.slice(from, to)
  if (!isMarkdownDocument(pasted)) return undefined
  const insert = escapeDocument(pasted)
  const changes = [{ from, to, insert }]
  const end = from + insert.length
  const isEnough =
    insert !== pasted && canStaySource(applyChanges(text, changes), { from, to: end })
  return isEnough ? { changes, end } : undefined
}

/** Whether the pasted Markdown gives one of the post's link labels another URL. */
function redefinesLink(pasted: string, links: Definitions['links']): boolean {
  const own = Object.entries(createSourceMap(pasted, false).definitions.links)
  return own.some(([label, { href }]) => (links[label]?.href ?? href) !== href)
}
