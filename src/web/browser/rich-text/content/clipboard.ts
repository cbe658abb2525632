/** Copies, pastes and drags the editor's own content. `editor/paste.ts` handles content from elsewhere. */

import { DOMSerializer, Fragment, Slice, type Node, type ResolvedPos } from 'prosemirror-model'
import { Plugin, Selection, type EditorState, type Transaction } from 'prosemirror-state'
import { CellSelection } from 'prosemirror-tables'
import { ReplaceStep } from 'prosemirror-transform'
import type { EditorView } from 'prosemirror-view'

import { serializeMarkdown } from '../markdown/serialize.ts'
import { getAttributes, nodes, schema } from '../schema.ts'
import { includeFootnotes, isFootnote } from './copied-footnotes.ts'
import { insertBlocks } from './insert-blocks.ts'
import { isMediaSelection } from './media-editing.ts'
import { isMediaParagraph } from './media.ts'
import { pasteBlocks } from './paste-blocks.ts'
import { isUnformatted, parsePlainText } from './plain-text.ts'

/** Other ProseMirror editors also write `data-pm-slice`, but their HTML needs conversion. */
export const isOwnHtml = (html: string): boolean => /<[^<>]+ data-ringpost=/.test(html)

class ClipboardSerializer extends DOMSerializer {
  override serializeFragment(...input: Parameters<DOMSerializer['serializeFragment']>) {
    const dom = super.serializeFragment(...input)
    if (dom instanceof DocumentFragment) dom.firstElementChild?.setAttribute('data-ringpost', '')
    return dom
  }
}

/** A partly selected item may lack its first paragraph. */
function complete(node: Node): Node {
  if (node.isTextblock || node.isLeaf) return node
  return node.type.createAndFill(node.attrs, node.children.map(complete)) ?? node
}

/** Text from within one block becomes a paragraph, without the heading, list or table around it. */
function toBlocks({ content, openStart, openEnd }: Slice): readonly Node[] {
  if (content.firstChild?.type === nodes.row) return [nodes.table.create(null, content)]
  if (content.firstChild?.type === nodes.figure) return [nodes.gallery.create(null, content)]
  let inner = content
  for (let depth = Math.min(openStart, openEnd); depth > 0 && inner.childCount === 1; depth--) {
    const { type, childCount } = inner.child(0)
    if (type.spec.code) return inner.content
    if (type === nodes.list && childCount > 1) return inner.content.map(complete)
    inner = inner.child(0).content
  }
  if (inner.firstChild?.isInline) return [nodes.paragraph.create(null, inner)]
  return content.content.map(complete)
}

/** Formatted content is copied as Markdown. Other text is copied as it is shown, without escapes. */
export function serializeSlice(slice: Slice): string {
  const blocks = toBlocks(slice)
  const startsInCode = slice.openStart > 0 && blocks[0]?.type.spec.code
  if (!startsInCode && !blocks.every(isUnformatted)) return serializeMarkdown(blocks).trimEnd()
  return slice.content.textBetween(0, slice.content.size, '\n\n')
}

const holdsMedia = (node: Node): boolean =>
  isMediaParagraph(node) || node.type === nodes.gallery || node.type === nodes.figure

/** Whether ProseMirror's own fitting would mishandle a table, list, image or footnote label. */
function needsFitting($at: ResolvedPos, blocks: readonly Node[]): boolean {
  const { parent } = $at
  if (parent.type.spec.code) return false
  if (parent.type === nodes.cell) return blocks.length > 1 || blocks[0]?.type !== nodes.table
  const isInList = $at.depth > 1 && $at.node(-1).type === nodes.item
  if (isInList && blocks.length > 1) return true
  return [parent, ...blocks].some((node) => holdsMedia(node) || isFootnote(node))
}

/**
 * Deletes what a paste replaces, which is never a selected image.
 * @returns where to paste.
 */
export function clearSelection(tr: Transaction): number {
  if (!tr.selection.empty && !isMediaSelection(tr.selection)) tr.deleteSelection()
  return tr.selection instanceof CellSelection ? tr.selection.from : tr.selection.to
}

/** Removes the block whose whole content has been moved away. */
function removeEmptiedBlock(state: EditorState, position: number): Transaction | null {
  const $at = state.doc.resolve(position)
  const { isTextblock, content, type } = $at.parent
  if (!isTextblock || content.size > 0 || type === nodes.cell || type === nodes.figure) return null
  return state.tr.deleteRange($at.before(), $at.after())
}

/** A copied image is a block of its own, and a few words do not take their heading, list or table along. */
function removeContext(slice: Slice, selection: Selection): Slice {
  const { $from, $to } = selection
  const { parent } = $from
  if (selection instanceof CellSelection || !$from.sameParent($to) || selection.empty) return slice
  if (parent.type === nodes.gallery)
    return new Slice(Fragment.from(parent.copy(slice.content)), 0, 0)
  if (!parent.isTextblock || parent.type.spec.code) return slice
  const content = parent.content.cut($from.parentOffset, $to.parentOffset)
  const paragraph = Fragment.from(nodes.paragraph.create(null, content))
  if (isMediaParagraph(parent)) return new Slice(paragraph, 0, 0)
  const isWholeBlock = content.size === parent.content.size && parent.type.isInGroup('block')
  return isWholeBlock ? slice : new Slice(paragraph, 1, 1)
}

/** Starts each partly copied list at the number of its first copied item. */
function keepNumbers({ content, openStart, openEnd }: Slice, $from: ResolvedPos): Slice {
  function renumber(fragment: Fragment, depth: number): Fragment {
    const node = fragment.firstChild
    if (!node || depth > Math.min(openStart, $from.depth) || !node.sameMarkup($from.node(depth)))
      return fragment
    const start = getAttributes(node).start ?? null
    const attributes =
      start === null ? node.attrs : { ...node.attrs, start: start + $from.index(depth) }
    return fragment.replaceChild(0, node.type.create(attributes, renumber(node.content, depth + 1)))
  }
  return new Slice(renumber(content, 1), openStart, openEnd)
}

/** The text that was last copied here. Definitions that are moved within a post must apply to it again. */
let copiedText: string | undefined

const readSlice = ({ content }: Slice): string =>
  content.textBetween(0, content.size).replace(/\s/g, '')

const mayAffectPost = (node: Node): boolean =>
  [nodes.source, nodes.inlineSource, nodes.formula, nodes.footnote].includes(node.type) ||
  typeof getAttributes(node).start === 'number' ||
  node.children.some(mayAffectPost)

/** @returns false if the content needs no check. */
function pasteFromOtherPost(view: EditorView, slice: Slice, selection: Selection): boolean {
  const blocks = toBlocks(slice)
  const { type } = selection.$from.parent
  const fillsCells = type === nodes.cell && !needsFitting(selection.$from, blocks)
  if (
    readSlice(slice) === copiedText ||
    type.spec.code ||
    fillsCells ||
    !blocks.some(mayAffectPost)
  )
    return false
  const tr = view.state.tr.setSelection(selection)
  const position = clearSelection(tr)
  const text = parsePlainText(serializeSlice(slice))
  const range = insertBlocks(tr, { from: position, to: position }, text)
  view.dispatch(tr.setMeta('uiEvent', 'paste'))
  pasteBlocks(view, range, blocks)
  view.dispatch(view.state.tr.scrollIntoView())
  return true
}

let lastMouseDown: MouseEvent | undefined

export const clipboard = new Plugin({
  props: {
    // ProseMirror leaves a press on the selection to the browser, but starts a new selection if the pointer moves 8 px
    // before `dragstart`.
    handleDOMEvents: {
      mousedown: (_view, event) => void (lastMouseDown = event),
      mousemove(_view, event) {
        if (event.buttons === 1 && lastMouseDown?.defaultPrevented === false)
          event.stopPropagation()
      },
    },
    // In WebKit, the selection shrinks during a drag, so the drop would delete only part of the text.
    createSelectionBetween: ({ dragging, state }, $anchor) =>
      dragging && $anchor.doc === state.doc ? state.selection : null,
    clipboardSerializer: new ClipboardSerializer(
      DOMSerializer.nodesFromSchema(schema),
      DOMSerializer.marksFromSchema(schema),
    ),
    clipboardTextSerializer: serializeSlice,
    transformCopied(slice, { state }) {
      const numbered = keepNumbers(slice, state.selection.$from)
      const copied = includeFootnotes(removeContext(numbered, state.selection), state.doc)
      copiedText = readSlice(copied)
      return copied
    },
    handlePaste(view, _event, slice) {
      const { selection, tr } = view.state
      if (pasteFromOtherPost(view, slice, selection)) return true
      const blocks = toBlocks(slice)
      if (!needsFitting(selection.$from, blocks)) return false
      const position = clearSelection(tr)
      insertBlocks(tr, { from: position, to: position }, blocks)
      view.dispatch(tr.scrollIntoView().setMeta('uiEvent', 'paste'))
      return true
    },
    handleDrop(view, { x, y }, slice, isMove) {
      const { doc, tr } = view.state
      const target = view.posAtCoords({ left: x, top: y })?.pos
      if (target === undefined) return false
      if (pasteFromOtherPost(view, slice, Selection.near(doc.resolve(target)))) return true
      const { parent } = doc.resolve(target)
      const hasFootnotes = slice.content.content.some(isFootnote)
      if (parent.type !== nodes.cell && !holdsMedia(parent) && !hasFootnotes) return false
      if (isMove) tr.deleteSelection()
      const position = tr.mapping.map(target)
      tr.setSelection(Selection.near(tr.doc.resolve(position)))
      insertBlocks(tr, { from: position, to: position }, toBlocks(slice))
      view.dispatch(tr.setMeta('uiEvent', 'drop'))
      return true
    },
  },
  appendTransaction([first], { selection }, state) {
    const event: unknown = first?.getMeta('uiEvent')
    if (event === 'cut' && isMediaSelection(selection))
      return removeEmptiedBlock(state, state.selection.from)
    const [step] = first?.steps ?? []
    const isMove = event === 'drop' && step instanceof ReplaceStep && step.to > step.from
    if (!isMove || first?.doc !== state.doc) return null
    return removeEmptiedBlock(state, first.mapping.map(step.from, -1))
  },
})
