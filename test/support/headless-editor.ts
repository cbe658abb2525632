/** The rich-text editor's state, keys and input rules, without a browser. */

import type { Slice } from 'prosemirror-model'
import {
  NodeSelection,
  TextSelection,
  type Command,
  type EditorState,
  type Plugin,
  type Transaction,
} from 'prosemirror-state'
import type { EditorView } from 'prosemirror-view'
import * as Y from 'yjs'

import { renderPostMarkdown } from '../../src/content/markdown/markdown.ts'
import { containsTex } from '../../src/content/syntax/tex.ts'
import { RichTextBinding } from '../../src/web/browser/rich-text/binding.ts'
import { editingPlugins } from '../../src/web/browser/rich-text/editing/plugins.ts'
import { repairCaptions } from '../../src/web/browser/working-copy/caption-merges.ts'
import { DeduplicatingUndoManager } from '../../src/web/browser/working-copy/undo.ts'

const isMac = typeof navigator !== 'undefined' && /Mac/.test(navigator.platform)

export class HeadlessEditor {
  readonly doc: Y.Doc
  readonly text: Y.Text
  readonly undoManager: DeduplicatingUndoManager
  readonly binding: RichTextBinding
  readonly finishRepairs: () => void
  composing = false
  rejections = 0
  /** Plugins use only the members of a view that this class has. */
  readonly #view = this as unknown as EditorView

  /**
   * @param source - Markdown, a co-author to join, or a tab's document. `‸` marks the caret, and two of them a
   *   selection. By default, the caret is at the end.
   */
  constructor(source: string | HeadlessEditor | Y.Doc = '', plugins: readonly Plugin[] = []) {
    this.doc = source instanceof Y.Doc ? source : new Y.Doc()
    this.text = this.doc.getText('body')
    this.undoManager = new DeduplicatingUndoManager(this.text)
    // Concurrent insertions are ordered by client id.
    if (!(source instanceof Y.Doc))
      this.doc.clientID = typeof source === 'string' ? 1 : source.doc.clientID + 1
    if (typeof source === 'string') this.text.insert(0, source.replaceAll('‸', ''))
    else if (source instanceof HeadlessEditor) this.receive(source)
    this.finishRepairs = repairCaptions(this.text)
    this.undoManager.captureTimeout = Infinity
    this.binding = new RichTextBinding({
      text: this.text,
      undoManager: this.undoManager,
      plugins: [...plugins, ...editingPlugins],
      getMath: () => 'auto',
      isComposing: () => this.composing,
      onUpdate: () => undefined,
      onReject: () => this.rejections++,
    })
    const [before = '', selected = '', after] = (
      typeof source === 'string' ? source : this.markdown
    ).split('‸')
    this.#selectOffsets(before.length, before.length + (after === undefined ? 0 : selected.length))
  }

  get state(): EditorState {
    return this.binding.state
  }

  get markdown(): string {
    return this.text.toJSON()
  }

  /** The published page. */
  get html(): string {
    return renderPostMarkdown(this.markdown, {
      math: containsTex(this.markdown),
      highlightsSyntax: false,
    })
  }

  readonly dispatch = (transaction: Transaction): void => this.binding.dispatch(transaction)

  /** Assumes that lines do not wrap. */
  endOfTextblock(direction: string): boolean {
    const { parent, parentOffset } = this.state.selection.$head
    const isBackward = ['up', 'left', 'backward'].includes(direction)
    const rest = isBackward ? parent.cut(0, parentOffset) : parent.cut(parentOffset)
    return ['up', 'down'].includes(direction)
      ? !rest.textContent.includes('\n')
      : rest.childCount === 0
  }

  receive(coauthor: HeadlessEditor): this {
    Y.applyUpdate(this.doc, Y.encodeStateAsUpdate(coauthor.doc))
    return this
  }

  run(command: Command): this {
    command(this.state, this.dispatch, this.#view)
    return this
  }

  /** @param search - text in the Markdown. */
  select(search: string): this {
    const start = this.#find(search)
    return this.#selectOffsets(start, start + search.length)
  }

  placeAfter(search: string): this {
    const end = this.#find(search) + search.length
    return this.#selectOffsets(end, end)
  }

  selectPositions(anchor: number, head = anchor): this {
    const { tr, doc } = this.state
    this.dispatch(tr.setSelection(TextSelection.between(doc.resolve(anchor), doc.resolve(head))))
    return this
  }

  /** Types character by character. A newline presses Enter, and `⟨Mod-b⟩` any other key. */
  type(keys: string): this {
    for (const [character, key] of keys.replaceAll('\n', '⟨Enter⟩').matchAll(/⟨([^⟩]+)⟩|./gu)) {
      if (key) this.press(key)
      else this.#input(character)
    }
    return this
  }

  press(name: string): this {
    const parts = name.split(/-(?!$)/)
    const event = {
      key: parts.at(-1),
      shiftKey: parts.includes('Shift'),
      altKey: parts.includes('Alt'),
      [isMac ? 'metaKey' : 'ctrlKey']: parts.includes('Mod'),
    } as unknown as KeyboardEvent
    const isHandled = this.state.plugins.some((plugin) =>
      plugin.props.handleKeyDown?.call(plugin, this.#view, event),
    )
    if (!isHandled) this.#runDefaultAction(name)
    return this
  }

  /** Pastes content that was copied in an editor. */
  paste(slice: Slice): this {
    const isHandled = this.state.plugins.some((plugin) =>
      plugin.props.handlePaste?.call(plugin, this.#view, {} as ClipboardEvent, slice, false),
    )
    if (!isHandled) this.dispatch(this.state.tr.replaceSelection(slice).setMeta('uiEvent', 'paste'))
    return this
  }

  /** What a browser does within a line. */
  #runDefaultAction(key: string): void {
    const { tr, selection } = this.state
    const { $head, head } = selection
    const isBackward = key === 'Backspace' || key === 'ArrowLeft'
    const neighbour = isBackward ? $head.nodeBefore : $head.nodeAfter
    if (key === 'Home' || key === 'End')
      this.selectPositions(key === 'Home' ? $head.start() : $head.end())
    if (!neighbour?.isInline || !selection.empty) return
    const size = Array.from(neighbour.text ?? ' ').at(isBackward ? -1 : 0)!.length
    const from = isBackward ? head - size : head
    if (key === 'Backspace' || key === 'Delete') this.dispatch(tr.delete(from, from + size))
    if (key !== 'ArrowLeft' && key !== 'ArrowRight') return
    if (NodeSelection.isSelectable(neighbour))
      this.dispatch(tr.setSelection(NodeSelection.create(tr.doc, from)))
    else this.selectPositions(isBackward ? from : from + size)
  }

  #input(text: string): void {
    const { from, to } = this.state.selection
    const insert = (): Transaction => this.state.tr.insertText(text).setMeta('uiEvent', 'input')
    const isHandled = this.state.plugins.some((plugin) =>
      plugin.props.handleTextInput?.call(plugin, this.#view, from, to, text, insert),
    )
    if (!isHandled) this.dispatch(insert())
  }

  #find(search: string): number {
    const offset = this.markdown.indexOf(search)
    if (offset < 0) throw new Error(`${JSON.stringify(this.markdown)} does not contain "${search}"`)
    return offset
  }

  #selectOffsets(anchor: number, head: number): this {
    return this.selectPositions(this.binding.toPosition(anchor), this.binding.toPosition(head))
  }
}

/** Replaces the random labels of new footnotes with `new`. */
export const maskNewLabels = (markdown: string): string =>
  markdown.replace(/\[\^[\da-f]{8}\]/g, '[^new]')
