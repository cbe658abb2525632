/** Makes an editor state a view of the Markdown in a Y.Text. It needs no DOM. */

import type { Node } from 'prosemirror-model'
import {
  EditorState,
  NodeSelection,
  Plugin,
  TextSelection,
  type Selection,
  type Transaction,
} from 'prosemirror-state'
import { Mapping, ReplaceStep } from 'prosemirror-transform'
import * as Y from 'yjs'

import { readDelta, writeChanges } from '../shared/text-change.ts'
import { wrapsCaption, writeCaptionSyntax } from '../working-copy/caption-syntax.ts'
import { clientRanges, editInRange } from '../../../common/collaboration/client-ids.ts'
import type { DeduplicatingUndoManager } from '../working-copy/undo.ts'
import { canAddCaptions, convertToFigures, isFigureSelection } from './content/figures.ts'
import { HeldChanges } from './held-changes.ts'
import {
  findChangesEnd,
  mapOffset,
  shiftChanges,
  touches,
  type Changes,
} from './markdown/changes.ts'
import type { MathSetting } from './markdown/lex.ts'
import type { Block } from './markdown/parse.ts'
import {
  createSourceMap,
  readChanges,
  toDocument,
  toOffset,
  toPosition,
  type Pin,
  type SourceMap,
} from './markdown/source-map.ts'
import { writeEdit } from './markdown/write-edit.ts'
import { deletesBlock, findMovedSelection } from './moved-selection.ts'
import { normalisation } from './normalisation.ts'
import { addEmptyTitle, moveCaption, type OpenCaption } from './open-caption.ts'
import { keepTypingFormat, patchDocument } from './patch.ts'
import { nodes } from './schema.ts'

export interface BindingOptions {
  readonly text: Y.Text
  readonly undoManager: DeduplicatingUndoManager
  readonly plugins: readonly Plugin[]
  readonly getMath: () => MathSetting
  readonly isComposing: () => boolean
  readonly onUpdate: (state: EditorState) => void
  /** Called instead of applying formatting that Markdown cannot express. */
  readonly onReject: () => void
}

/** A selection as offsets in the Markdown. */
type Offsets = readonly [anchor: number, head: number]

/** Whether a transaction makes the document follow the Markdown, for example after a co-author's edit or an undo. */
export const isRemote = (transaction: Transaction): boolean =>
  transaction.getMeta('remote') === true

/** ProseMirror sets `uiEvent` to `cut`, `paste` or `drop`, and to `input` for typing. */
export const isCutPasteOrDrop = (transaction: Transaction): boolean =>
  (transaction.getMeta('uiEvent') ?? 'input') !== 'input'

/** Whether a transaction types text or deletes a character, as opposed to running a command. */
function isTyping(transaction: Transaction, { selection }: EditorState): boolean {
  const [step] = transaction.steps
  if (isCutPasteOrDrop(transaction) || !(step instanceof ReplaceStep)) return false
  const { content } = step.slice
  if (content.size === 0) return selection.empty && transaction.steps.length === 1
  return transaction.steps.length === 1 && content.content.every(({ isText }) => isText)
}

/** Such an edit changes the end of the post, although its author is working elsewhere. */
const addsDistantFootnote = (changes: Changes): boolean =>
  changes.length > 1 && changes.at(-1)?.insert.includes('\n[^') === true

export class RichTextBinding {
  state: EditorState
  readonly #options: BindingOptions
  readonly #undoSelections = new WeakMap<object, readonly Y.RelativePosition[]>()
  #map: SourceMap
  #held: HeldChanges | undefined
  #caption: OpenCaption | undefined
  /** The selection in a block that a co-author has deleted, and may be about to paste. */
  #displaced: Selection | undefined
  #isFollowing = false
  #lastEdit: { readonly isTyping: boolean; readonly composition: unknown } | undefined

  constructor(options: BindingOptions) {
    const { text, undoManager, plugins, getMath } = options
    this.#options = options
    this.#map = createSourceMap(text.toJSON(), getMath())
    // If plugins could react to a co-author's edit, every open editor would write the same repair.
    const followOnly = new Plugin({
      filterTransaction: (transaction) =>
        !this.#isFollowing || !transaction.docChanged || isRemote(transaction),
    })
    this.state = EditorState.create({
      doc: toDocument(this.#map),
      plugins: [...plugins, normalisation, followOnly],
    })
    undoManager.addTrackedOrigin(this)
    text.observe(this.#observe)
  }

  destroy(): void {
    this.#options.undoManager.removeTrackedOrigin(this)
    this.#options.text.unobserve(this.#observe)
  }

  readonly dispatch = (transaction: Transaction): void => {
    const { state, transactions } = this.state.applyTransaction(transaction)
    if (transaction.docChanged || !state.selection.eq(this.state.selection))
      this.#displaced = undefined
    if (state.doc === this.state.doc) {
      if (!state.selection.eq(this.state.selection) && !this.#options.isComposing())
        this.#lastEdit = undefined
      this.state = state
    } else
      this.#write(
        transaction,
        state,
        new Mapping(transactions.flatMap(({ mapping }) => mapping.maps)),
      )
    if (this.#caption && !this.#isInGallery(this.#caption.close)) this.#closeCaption()
    const { pin } = this.#map
    if (pin && pin.from !== this.#findCaretBlock()?.from) this.#reparse()
    this.#options.onUpdate(this.state)
  }

  /** Call this when a composition has ended or the math setting has changed. */
  refresh(): void {
    const { state } = this
    if (this.#options.isComposing()) return
    this.#release()
    if (this.#options.getMath() !== this.#map.math) this.#reparse()
    if (this.state !== state) this.#options.onUpdate(this.state)
  }

  undo(): void {
    this.#release()
    this.#options.undoManager.undo()
  }

  redo(): void {
    this.#release()
    this.#options.undoManager.redo()
  }

  toOffset(position: number): number {
    const offset = mapOffset(
      toOffset(this.#map, position),
      this.#caption ? [this.#caption.close] : [],
    )
    return this.#held?.toShared(offset) ?? offset
  }

  toPosition(offset: number): number {
    const shown = this.#held?.toShown(offset) ?? offset
    return toPosition(this.#map, mapOffset(shown, this.#caption ? [this.#caption.open] : []))
  }

  #findCaretBlock(): Block | undefined {
    return this.#map.blocks[this.state.selection.$head.index(0)]
  }

  #write(transaction: Transaction, state: EditorState, mapping: Mapping): void {
    const { undoManager, onReject } = this.#options
    const imageEnd = transaction.getMeta('opensCaption') as number | undefined
    const titled = imageEnd ? addEmptyTitle(this.#map, imageEnd, state.doc) : undefined
    const written =
      titled ?? writeEdit(this.#map, { before: this.state.doc, after: state.doc, mapping })
    const check = transaction.getMeta('pasteCheck') as ((written: Node) => boolean) | undefined
    if (written === undefined || check?.(toDocument(written.map)) === false) {
      onReject()
      return
    }
    const { changes, map, isExact } = written
    const selection = this.#groupUndoSteps(transaction) ? this.#anchorSelection() : undefined
    const before = this.#map.text
    this.state = state
    this.#map = map
    if (!isExact || wrapsCaption(changes)) {
      const patch = this.#createPatch()
      const end = findChangesEnd(changes)
      if (patch.mapping.mapResult(state.selection.head).deletedAcross)
        this.#select(patch, [end, end])
      this.#follow(patch)
    }
    const [open, other] = changes
    const caption = this.#caption
    if (imageEnd && open && !other && !caption) {
      const { from, to, insert } = open
      const close = { from, to: from + insert.length, insert: before.slice(from, to) }
      this.#caption = { open, close }
      return
    }
    if (caption && !touches(changes, caption.close)) {
      const shifted = shiftChanges(changes, caption.close)
      this.#caption = moveCaption(caption, shifted)
      this.#share(shifted)
    } else {
      this.#caption = undefined
      if (caption) this.#share([caption.open])
      this.#share(changes)
    }
    const step = undoManager.undoStack.at(-1)
    if (step && selection && changes.length > 0) this.#undoSelections.set(step, selection)
  }

  #share(changes: Changes): void {
    const { text, undoManager } = this.#options
    const shared = this.#held?.rebase(changes) ?? changes
    const range = addsDistantFootnote(changes) ? clientRanges.footnote : 0
    if (wrapsCaption(changes))
      undoManager.captionSyntax.add(writeCaptionSyntax(text, undoManager.doc, shared, this))
    else editInRange(undoManager.doc, range, () => writeChanges(text, shared, this))
  }

  /** Whether the selection is in the gallery that a change belongs to. */
  #isInGallery(change: Changes[number]): boolean {
    const block = this.#findCaretBlock()
    const { type } = this.state.selection.$head.parent
    return (type === nodes.figure || type === nodes.gallery) && !!block && touches([change], block)
  }

  #closeCaption(): void {
    const close = this.#caption?.close
    this.#caption = undefined
    if (!close) return
    const wasInCaption = this.state.selection.$head.parent.type === nodes.figure
    this.#read([close], false)
    this.#displaced = undefined
    // An offset within an image maps to the position before it.
    const { selection, tr, doc } = this.state
    if (wasInCaption && selection.$head.nodeAfter?.type === nodes.image)
      this.#follow(tr.setSelection(TextSelection.create(doc, selection.head + 1)))
  }

  /**
   * Makes each command and paste a separate undo step, and a composition a single one however long it takes.
   *
   * @returns whether the transaction starts a step.
   */
  #groupUndoSteps(transaction: Transaction): boolean {
    const { undoManager } = this.#options
    const last = this.#lastEdit
    const composition: unknown = transaction.getMeta('composition')
    this.#lastEdit = { isTyping: isTyping(transaction, this.state), composition }
    if (composition !== undefined && composition === last?.composition)
      undoManager.lastChange = Infinity
    else if (!this.#lastEdit.isTyping || !last?.isTyping) undoManager.stopCapturing()
    return undoManager.lastChange === 0
  }

  #anchorSelection(): Y.RelativePosition[] {
    const { anchor, head } = this.state.selection
    return [anchor, head].map((position) =>
      Y.createRelativePositionFromTypeIndex(this.#options.text, this.toOffset(position), -1),
    )
  }

  /** The selection before the step that is being undone, or else the end of its changes. */
  #findUndoSelection(changes: Changes): Offsets {
    const { currStackItem, doc } = this.#options.undoManager
    const stored = (currStackItem && this.#undoSelections.get(currStackItem)) ?? []
    const [anchor = findChangesEnd(changes), head = anchor] = stored.map(
      (position) => Y.createAbsolutePositionFromRelativePosition(position, doc)?.index,
    )
    return [anchor, head]
  }

  readonly #observe = (event: Y.YTextEvent, { origin }: Y.Transaction): void => {
    if (origin === this) return
    const { isComposing, undoManager, onUpdate } = this.#options
    const changes = readDelta(event.delta)
    if (changes.length === 0) return
    const isUndo = origin === undoManager
    const block = this.#findCaretBlock()
    if (block && touches(changes, block) && !isUndo && isComposing())
      this.#held ??= new HeldChanges(
        mapOffset(this.#map.text.length, this.#caption ? [this.#caption.close] : []),
      )
    if (this.#held) {
      this.#held.hold(changes)
      this.refresh()
      return
    }
    this.#read(changes, isUndo)
    onUpdate(this.state)
  }

  #release(): void {
    const changes = this.#held?.release(this.#options.text.toJSON()) ?? []
    this.#held = undefined
    if (changes.length > 0) this.#read(changes, false)
  }

  #read(shared: Changes, isUndo: boolean): void {
    const wasOpen = this.#caption !== undefined
    if (this.#caption && (isUndo || touches(shared, this.#caption.open))) this.#closeCaption()
    const changes = this.#caption ? shiftChanges(shared, this.#caption.open) : shared
    this.#caption &&= moveCaption(this.#caption, shared)
    if (isUndo) this.#displaced = undefined
    else if (deletesBlock(this.#map, changes, this.state.selection))
      this.#displaced ??= this.state.selection
    const offsets = this.#mapSelection(changes)
    const pin = isUndo ? this.#map.pin : this.#choosePin(changes)
    this.#map = readChanges(this.#map, changes, pin)
    const patch = this.#createPatch()
    if (isUndo) this.#select(patch.scrollIntoView(), this.#findUndoSelection(changes))
    else this.#restoreSelection(patch, offsets)
    const moved =
      this.#displaced && findMovedSelection(this.#map, changes, patch.doc, this.#displaced)
    if (moved) {
      patch.setSelection(moved)
      this.#displaced = undefined
    }
    this.#follow(patch)
    // A co-author has moved or replaced the image whose caption was open.
    const { $head } = this.state.selection
    if (wasOpen && !this.#caption && !isUndo && !this.#displaced && canAddCaptions($head)) {
      const { tr } = this.state
      convertToFigures(tr, $head)
      this.dispatch(tr)
    }
  }

  #choosePin(changes: Changes): Pin | undefined {
    const { pin } = this.#map
    // The co-author may have closed an HTML comment that had turned this author's paragraph into source.
    if (pin?.isSource) return touches(changes, pin) ? undefined : pin
    // The empty last paragraph is only a blank line, which would disappear if a co-author added text below it.
    const { from, to } = this.#findCaretBlock() ?? {}
    return from !== undefined && from === to ? { from, to, isSource: false } : undefined
  }

  #reparse(): void {
    const offsets = this.#mapSelection([])
    this.#map = createSourceMap(this.#map.text, this.#options.getMath())
    const patch = this.#createPatch()
    this.#restoreSelection(patch, offsets)
    this.#follow(patch)
  }

  #mapSelection(changes: Changes): Offsets {
    const { $anchor, $head } = this.state.selection
    const [anchor = 0, head = 0] = [$anchor, $head].map(({ pos, parentOffset }) =>
      mapOffset(toOffset(this.#map, pos), changes, parentOffset === 0),
    )
    return [anchor, head]
  }

  #createPatch(): Transaction {
    const patch = this.state.tr.setMeta('remote', true)
    patchDocument(patch, toDocument(this.#map))
    return patch
  }

  #select(patch: Transaction, [anchor, head]: Offsets): void {
    const resolve = (offset: number) => patch.doc.resolve(toPosition(this.#map, offset))
    const selection = TextSelection.between(resolve(anchor), resolve(head))
    if (!selection.eq(patch.selection)) patch.setSelection(selection)
  }

  /** The patch is only a diff, whereas offsets follow the characters themselves. */
  #restoreSelection(patch: Transaction, offsets: Offsets): void {
    const { selection } = this.state
    if (selection instanceof TextSelection) this.#select(patch, offsets)
    else if (selection instanceof NodeSelection && selection.node.isInline) {
      const end = patch.doc.resolve(toPosition(this.#map, offsets[1]))
      const isSameLeaf = offsets[0] < offsets[1] && end.nodeBefore?.type === selection.node.type
      if (isSameLeaf) patch.setSelection(NodeSelection.create(patch.doc, end.pos - 1))
    } else if (isFigureSelection(selection)) {
      // A change of its attributes replaces the node's boundaries, but not its caption.
      const { pos, deletedAcross } = patch.mapping.mapResult(selection.from + 1, -1)
      if (!deletedAcross && patch.doc.resolve(pos).parent.type === selection.node.type)
        patch.setSelection(NodeSelection.create(patch.doc, patch.doc.resolve(pos).before()))
    }
  }

  #follow(patch: Transaction): void {
    keepTypingFormat(patch, this.state)
    this.#isFollowing = true
    try {
      this.state = this.state.apply(patch)
    } finally {
      this.#isFollowing = false
    }
  }
}
