/** Markdown mode: a plain CodeMirror editor. The Lab uses it too. */

import { indentLess, indentMore, insertNewline, standardKeymap } from '@codemirror/commands'
import { openSearchPanel, searchKeymap } from '@codemirror/search'
import { EditorState, type Extension } from '@codemirror/state'
import {
  Decoration,
  dropCursor,
  EditorView,
  keymap,
  placeholder,
  ViewPlugin,
  type DecorationSet,
  type ViewUpdate,
} from '@codemirror/view'
import { StyleModule } from 'style-mod'

import type { BodyView, ViewOptions } from '../editor/body-view.ts'
import { annotationField, showAnnotations } from './annotations.ts'
import { MarkdownBinding } from './binding.ts'
import { continueList } from './lists.ts'

interface MarkdownViewOptions extends ViewOptions {
  /** Translations for the search panel, by CodeMirror's English text. */
  readonly phrases?: Readonly<Record<string, string>>
}

// CodeMirror injects a <style> element, which `style-src 'self'` blocks. A constructed stylesheet is allowed. Its rules
// are in a cascade layer, so that our own stylesheets override them.
const baseStyles = new CSSStyleSheet()
document.adoptedStyleSheets = [baseStyles]
StyleModule.mount = (_root, modules) => {
  const rules = [modules].flat().map((module) => module.getRules())
  baseStyles.replaceSync(`@layer codemirror { ${rules.join('\n')} }`)
}

const normaliseLineBreaks = (text: string): string => text.replace(/\r\n?/g, '\n')

const autoDirection = Decoration.line({ attributes: { dir: 'auto' } })

function setLineDirections(view: EditorView): DecorationSet {
  const lines = view.viewportLineBlocks.filter(({ length }) => length > 0)
  return Decoration.set(lines.map(({ from }) => autoDirection.range(from)))
}

/** Each line takes its text direction from its first word. */
const lineDirections = ViewPlugin.define(
  (view) => ({
    decorations: setLineDirections(view),
    update({ docChanged, viewportChanged }: ViewUpdate) {
      if (docChanged || viewportChanged) this.decorations = setLineDirections(view)
    },
  }),
  { decorations: ({ decorations }) => decorations },
)

/** When Chromium replaces a selection, it turns a co-author's caret on the last line into a line break. */
const typingOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data, cancelable }, view) {
    const { state } = view
    const { empty } = state.selection.main
    if (inputType !== 'insertText' || data === null || !cancelable || empty) return false
    const replacement = state.replaceSelection(normaliseLineBreaks(data))
    view.dispatch(replacement, { userEvent: 'input.type', scrollIntoView: true })
    return true
  },
})

/** The browser's own search would miss most of a long post, because CodeMirror renders only the visible part. */
const searchKeys = searchKeymap.filter(({ key = '' }) =>
  ['Mod-f', 'Mod-g', 'F3', 'Escape'].includes(key),
)

function bindHistory({ undoManager }: ViewOptions): Extension {
  const run = (action: 'undo' | 'redo'): true => {
    undoManager[action]()
    return true
  }
  return [
    keymap.of([
      { key: 'Mod-z', run: () => run('undo'), shift: () => run('redo') },
      { key: 'Mod-y', run: () => run('redo') },
    ]),
    EditorView.domEventHandlers({
      beforeinput({ inputType }) {
        if (inputType === 'historyUndo') return run('undo')
        return inputType === 'historyRedo' && run('redo')
      },
    }),
  ]
}

function createExtensions(options: MarkdownViewOptions): Extension {
  return [
    bindHistory(options),
    keymap.of([
      ...Object.entries(options.shortcuts ?? {}).map(([key, run]) => ({ key, run })),
      { key: 'Mod-]', run: indentMore },
      { key: 'Mod-[', run: indentLess },
      { key: 'Enter', run: continueList },
      { key: 'Enter', run: insertNewline, shift: insertNewline },
      ...searchKeys,
      ...standardKeymap,
    ]),
    // Positions must match those in the Yjs document, where CRLF would be two characters.
    EditorState.lineSeparator.of('\n'),
    EditorState.phrases.of(options.phrases ?? {}),
    EditorView.clipboardInputFilter.of(normaliseLineBreaks),
    EditorView.lineWrapping,
    EditorView.perLineTextDirection.of(true),
    EditorView.scrollMargins.of(() => options.getScrollMargins?.() ?? null),
    EditorView.contentAttributes.of({
      tabindex: '0',
      spellcheck: 'true',
      autocorrect: 'on',
      autocapitalize: 'sentences',
    }),
    options.placeholder ? placeholder(options.placeholder) : [],
    dropCursor(),
    lineDirections,
    typingOverSelection,
    annotationField,
  ]
}

export function createMarkdownView(options: MarkdownViewOptions): BodyView {
  const view = new EditorView({
    parent: options.parent,
    doc: options.text.toJSON(),
    extensions: createExtensions(options),
    dispatchTransactions: (transactions) => binding.dispatch(transactions),
  })
  const binding: MarkdownBinding = new MarkdownBinding(view, options)
  const toOffset = (position: number): number => binding.toOffset(position)
  const toPosition = (offset: number): number => binding.toPosition(offset)
  return {
    element: view.contentDOM,
    toOffset,
    toPosition,
    openSearch: () => openSearchPanel(view),
    focus: () => view.focus(),
    isComposing: () => view.compositionStarted,
    undo: () => options.undoManager.undo(),
    redo: () => options.undoManager.redo(),
    getSelection() {
      const { anchor, head } = view.state.selection.main
      return { anchor: toOffset(anchor), head: toOffset(head) }
    },
    select({ anchor, head }) {
      view.dispatch({ selection: { anchor: toPosition(anchor), head: toPosition(head) } })
    },
    scrollToCaret: () => view.dispatch({ scrollIntoView: true }),
    measureCaretTop: () => view.coordsAtPos(view.state.selection.main.head)?.top,
    findOffset: (point) => toOffset(view.posAtCoords(point, false)),
    annotate(annotations) {
      if (!binding.isComposing) showAnnotations(view, annotations)
    },
    destroy() {
      binding.destroy()
      view.destroy()
    },
  }
}
