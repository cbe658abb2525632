/** Hides delimiters, URLs and block markers, displays images, and moves the caret past what is hidden. */

import { syntaxTree } from '@codemirror/language'
import { EditorSelection, type EditorState, type Extension, type Range } from '@codemirror/state'
import {
  Decoration,
  Direction,
  EditorView,
  keymap,
  ViewPlugin,
  type Command,
  type DecorationSet,
  type ViewUpdate,
} from '@codemirror/view'

import { revealed, sourceMode } from './editing-state.ts'
import { findImage, readImage } from './images.ts'
import { findSpans } from './inline-model.ts'
import { findNode, isInSourceBlock, type SyntaxNode, type TextRange } from './language.ts'
import { isList, readLine, type Line } from './lines.ts'
import { hasPreview } from './syntax.ts'
import { ImageWidget, ListMarkerWidget } from './widgets.ts'

const hidden = Decoration.replace({})
/** `editor-text.css` has a class for each level. */
const listDepthMax = 4
/** Other lines have no marker and no hard break, so the syntax tree need not be read. */
const hasLineSyntax = /^[-\s\d#>*+]|(?: {2}|\\)$/

/** The page counts up from a list's first number, whatever the others are. */
function findListLabel(state: EditorState, line: Line): string {
  const item = findNode(state, line.from + line.marker.trimEnd().length, /^ListItem$/)
  const items = line.format === 'numbers' ? item?.parent?.getChildren('ListItem') : undefined
  const first = items?.[0]?.getChild('ListMark')
  if (!items || !first) return '•'
  const start = parseInt(state.sliceDoc(first.from, first.to))
  return `${start + items.findIndex(({ from }) => from === item?.from)}.`
}

function countListDepth(state: EditorState, line: Line): number {
  const position =
    line.isEmpty && line.isContinuation
      ? line.from - 1
      : line.from + state.sliceDoc(line.from, line.to).trimEnd().length
  let depth = 0
  let node: SyntaxNode | null | undefined = findNode(state, position, /^ListItem$/)
  for (; node; node = node.parent) if (node.name === 'ListItem') depth++
  return Math.min(depth, listDepthMax)
}

function decorateLine(state: EditorState, line: Line): Range<Decoration>[] {
  const { from, to, content } = line
  const ranges: Range<Decoration>[] = []
  const depth = countListDepth(state, line)
  if (depth > 0) ranges.push(Decoration.line({ class: `md-list-${depth}` }).range(from))
  if (isList(line) && !line.isContinuation) {
    const widget = new ListMarkerWidget(findListLabel(state, line))
    ranges.push(Decoration.replace({ widget }).range(from, content.from))
  } else if (from < content.from) ranges.push(hidden.range(from, content.from))
  if (content.to < to) ranges.push(hidden.range(content.to, to))
  return ranges
}

/** An escaped bracket may, unless it is in a link or encloses a number or words, as in `\[1\]`. */
function mayDelimitFormula(state: EditorState, { from, to, parent }: SyntaxNode): boolean {
  const escaped = state.sliceDoc(from + 1, to)
  if (parent?.name === 'Link' || !'()[]'.includes(escaped)) return false
  const line = state.doc.lineAt(from)
  const start = escaped === ']' ? line.text.lastIndexOf('\\[', from - line.from) : from - line.from
  return !/^\\\[(?:[\d.…]|\p{L}{2})[\p{L}\d ,.]*\\\]/u.test(line.text.slice(start))
}

function decorate({ state, viewport }: EditorView): DecorationSet {
  if (state.field(sourceMode)) return Decoration.none
  const ranges: Range<Decoration>[] = []
  const shown = state.field(revealed)
  const selection = state.selection.main
  for (let position = viewport.from; position <= viewport.to;) {
    const { from, to, text } = state.doc.lineAt(position)
    position = to + 1
    if (!hasLineSyntax.test(text) || isInSourceBlock(state, from)) continue
    ranges.push(...decorateLine(state, readLine(state, from)))
  }
  const isRevealed = ({ from, to }: TextRange): boolean =>
    shown !== undefined && shown.from <= from && to <= shown.to
  const proseLines = new Map<number, boolean>()
  const isProse = (from: number): boolean => {
    if (!proseLines.has(from)) proseLines.set(from, !isInSourceBlock(state, from))
    return proseLines.get(from) === true
  }
  const hide = (from: number, to: number, decoration = hidden): void => {
    const line = state.doc.lineAt(from)
    if (to <= line.to && !isRevealed({ from, to }) && isProse(line.from))
      ranges.push(decoration.range(from, to))
  }
  for (const { from, to, content } of findSpans(state, viewport)) {
    hide(from, content.from)
    hide(content.to, to)
  }
  syntaxTree(state).iterate({
    ...viewport,
    enter({ name, from, to, node }) {
      if (name === 'Escape' && !mayDelimitFormula(state, node)) hide(from, from + 1)
      const image = name === 'Image' ? readImage(state, node) : undefined
      if (image === undefined) return true
      const url = hasPreview(image.url) ? image.url : ''
      const widget = new ImageWidget(
        { ...image, url },
        selection.from <= from && to <= selection.to,
      )
      hide(from, to, Decoration.replace({ widget }))
      return false
    },
  })
  return Decoration.set(ranges, true)
}

const plugin = ViewPlugin.define(
  (view) => ({
    decorations: decorate(view),
    update({ state, startState, viewportChanged }: ViewUpdate) {
      if (viewportChanged || state !== startState) this.decorations = decorate(view)
    },
  }),
  { decorations: ({ decorations }) => decorations },
)

const readDecorations = (view: EditorView): DecorationSet =>
  view.plugin(plugin)?.decorations ?? Decoration.none

/** Whether the text between two positions is hidden or a marker, so that the caret should not stop after it. */
function isSkipped(view: EditorView, a: number, b: number): boolean {
  const [from, to] = [Math.min(a, b), Math.max(a, b)]
  let length = 0
  readDecorations(view).between(from, to, (start, end, { spec }) => {
    if (!((spec as { widget?: unknown }).widget instanceof ImageWidget))
      length += Math.min(end, to) - Math.max(start, from)
  })
  return from < to && length >= to - from
}

/** Moves by one displayed character. Moving onto an image selects it. */
function moveCaret(isRight: boolean, extendsSelection: boolean): Command {
  return (view) => {
    const { state } = view
    const { main } = state.selection
    if (state.field(sourceMode) || (!main.empty && !extendsSelection)) return false
    const isForward = isRight === (view.textDirectionAt(main.head) === Direction.LTR)
    let [previous, next] = [main, view.moveByChar(main, isForward)]
    // In mixed-direction text, visual order can lead back into the same hidden range.
    const visited = new Set([main.head])
    while (isSkipped(view, previous.head, next.head) && !visited.has(next.head)) {
      visited.add(next.head)
      ;[previous, next] = [next, view.moveByChar(next, isForward)]
    }
    const crossed = EditorSelection.range(previous.head, next.head)
    const image = findImage(state, crossed.from + 1)
    if (extendsSelection) next = EditorSelection.range(main.anchor, next.head)
    else if (image?.from === crossed.from && image.to === crossed.to) next = crossed
    view.dispatch({
      selection: EditorSelection.create([next]),
      userEvent: 'select',
      scrollIntoView: true,
    })
    return true
  }
}

export const hiddenSource: Extension = [
  plugin,
  EditorView.atomicRanges.of(readDecorations),
  keymap.of([
    { key: 'ArrowLeft', run: moveCaret(false, false), shift: moveCaret(false, true) },
    { key: 'ArrowRight', run: moveCaret(true, false), shift: moveCaret(true, true) },
  ]),
]
