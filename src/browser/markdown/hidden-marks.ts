/**
 * Hides Markdown marks and URLs that the selection does not touch.
 *
 * They are only shrunk by CSS. The DOM keeps the complete source, so screen readers, input methods and co-authors'
 * carets see the same text and positions as the document.
 */

import { syntaxTree } from '@codemirror/language'
import {
  EditorSelection,
  EditorState,
  type Extension,
  type SelectionRange,
} from '@codemirror/state'
import {
  Decoration,
  ViewPlugin,
  type DecorationSet,
  type EditorView,
  type ViewUpdate,
} from '@codemirror/view'

import { hasPreview } from './syntax.ts'

type SyntaxNode = ReturnType<typeof syntaxTree>['topNode']
interface Span {
  readonly from: number
  readonly to: number
}

const hidden = Decoration.mark({ class: 'md-hidden' })

/** How far back to search for the start of a formula. */
const formulaCharsMax = 1_000

/** The parser knows no TeX, so it takes `$a*b*c$` for emphasis. */
function isInFormula(state: EditorState, position: number): boolean {
  const before = state.sliceDoc(Math.max(0, position - formulaCharsMax), position)
  const paragraph = before.slice(before.lastIndexOf('\n\n') + 1)
  return (paragraph.match(/\$+/g)?.length ?? 0) % 2 === 1
}

function withSpace(state: EditorState, { from, to }: Span): Span {
  return { from, to: state.sliceDoc(to, to + 1) === ' ' ? to + 1 : to }
}

/** Everything except the label. A link stays visible if nothing else would remain of it. */
function findLinkMarks(state: EditorState, node: SyntaxNode): readonly Span[] {
  const [open, close] = node.getChildren('LinkMark')
  const url = node.getChildren('URL').find(({ from }) => close && from > close.from)
  if (!open || !close || !url) return []
  const isVisible =
    node.name === 'Image' ? hasPreview(state.sliceDoc(url.from, url.to)) : open.to < close.from
  return isVisible ? [open, { from: close.from, to: node.to }] : []
}

function findMarks(state: EditorState, node: SyntaxNode): readonly Span[] {
  const { name, firstChild, lastChild } = node
  if (name === 'QuoteMark') return [withSpace(state, node)]
  if (!firstChild || !lastChild) return []
  if (name.startsWith('ATXHeading')) {
    const mark = withSpace(state, firstChild)
    return mark.to < node.to ? [mark] : []
  }
  if (name === 'Link' || name === 'Image') return findLinkMarks(state, node)
  const isDelimited = ['Emphasis', 'StrongEmphasis', 'Strikethrough', 'InlineCode'].includes(name)
  return isDelimited && !isInFormula(state, node.from) ? [firstChild, lastChild] : []
}

interface HiddenMark extends Span {
  /** The element that the mark belongs to. */
  readonly owner: Span
  /** The side of the mark that is outside its element. For a heading or quote, it is the start of the text. */
  readonly exit: number
}

function findHidden({ state, viewport }: EditorView, active?: SelectionRange): HiddenMark[] {
  const marks: HiddenMark[] = []
  syntaxTree(state).iterate({
    from: viewport.from,
    to: viewport.to,
    enter({ name, node }) {
      // Hiding would misalign a table's columns.
      if (name === 'Table') return false
      const owner = name === 'QuoteMark' ? state.doc.lineAt(node.from) : node
      if (active && active.from <= owner.to && active.to >= owner.from) return true
      const found = findMarks(state, node)
      for (const [at, { from, to }] of found.entries()) {
        marks.push({ from, to, owner, exit: at === found.length - 1 ? to : from })
      }
      return true
    },
  })
  return marks
}

/**
 * All positions in a hidden mark have the same coordinates, so a click or End could land on any of them. A caret moves
 * out of the element. A selection includes the mark only if it also extends beyond the element.
 */
function leaveMarks(marks: readonly HiddenMark[], position: number, other: number): number {
  let result = position
  // Inner marks come first, so that the caret leaves all of `***bold italic***`.
  for (const { from, to, owner, exit } of [...marks].reverse()) {
    if (result < from || result > to) continue
    const isOpening = from === owner.from
    if (position === other) result = exit
    else if (other < owner.from || other > owner.to) result = isOpening ? from : to
    else if (from < result && result < to) result = isOpening ? to : from
  }
  return result
}

class HiddenMarks {
  marks: readonly HiddenMark[] = []
  decorations: DecorationSet = Decoration.none
  readonly #view: EditorView
  readonly #listeners = new AbortController()
  /** The selection whose marks are shown. It does not follow a drag, which would move the text under the pointer. */
  #active: SelectionRange | undefined
  #activeBeforeClick: SelectionRange | undefined
  #isDragging = false

  constructor(view: EditorView) {
    this.#view = view
    this.#decorate()
    const options = { capture: true, signal: this.#listeners.signal }
    view.contentDOM.addEventListener('mousedown', (event) => this.#startDrag(event), options)
    // A context menu can swallow the `mouseup`.
    for (const type of ['mouseup', 'dragend', 'keydown']) {
      addEventListener(type, () => this.#endDrag(), options)
    }
  }

  update({ view, state, changes }: ViewUpdate): void {
    const { main } = state.selection
    // The search panel selects its match while it has the focus itself.
    const current = view.hasFocus || !main.empty ? main : undefined
    this.#active = this.#isDragging ? this.#active?.map(changes) : current
    this.#activeBeforeClick = this.#activeBeforeClick?.map(changes)
    this.#decorate()
  }

  destroy(): void {
    this.#listeners.abort()
  }

  #decorate(): void {
    this.marks = findHidden(this.#view, this.#active)
    this.decorations = Decoration.set(
      this.marks.map(({ from, to }) => hidden.range(from, to)),
      true,
    )
  }

  #startDrag({ button, detail: clicks }: MouseEvent): void {
    this.#isDragging = button === 0
    if (clicks <= 1) this.#activeBeforeClick = this.#active
    else if (this.#isDragging) {
      // The first click of a double click showed marks and moved the text. Restore the layout that the user aimed at.
      this.#active = this.#activeBeforeClick
      this.#view.dispatch({})
    }
  }

  #endDrag(): void {
    if (!this.#isDragging) return
    this.#isDragging = false
    // CodeMirror must first finish the selection in the current layout.
    requestAnimationFrame(() => this.#view.dispatch({}))
  }
}

/** Creates the extension for one editor. */
export function hideMarks(): Extension {
  let plugin: HiddenMarks | undefined
  return [
    ViewPlugin.define((view) => (plugin = new HiddenMarks(view)), {
      decorations: ({ decorations }) => decorations,
    }),
    EditorState.transactionFilter.of((transaction) => {
      const isMove = transaction.isUserEvent('select') && !transaction.isUserEvent('select.search')
      if (!plugin || !isMove || transaction.docChanged) return transaction
      const { main } = transaction.newSelection
      const anchor = leaveMarks(plugin.marks, main.anchor, main.head)
      const head = leaveMarks(plugin.marks, main.head, main.anchor)
      if (anchor === main.anchor && head === main.head) return transaction
      const range = EditorSelection.range(anchor, head, main.goalColumn)
      return [transaction, { selection: EditorSelection.create([range]) }]
    }),
  ]
}
