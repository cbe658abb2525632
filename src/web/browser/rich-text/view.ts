/** Rich-text mode: a ProseMirror view of the Markdown. */

import { chainCommands } from 'prosemirror-commands'
import { undoInputRule } from 'prosemirror-inputrules'
import { keydownHandler, keymap } from 'prosemirror-keymap'
import { Plugin, TextSelection, type EditorState } from 'prosemirror-state'
import { Decoration, DecorationSet, EditorView } from 'prosemirror-view'

import type { BodyView, ViewOptions } from '../editor/body-view.ts'
import { isComposing } from '../shared/dom.ts'
import { annotationPlugin, showAnnotations } from './annotations.ts'
import { RichTextBinding, type BindingOptions } from './binding.ts'
import { contentPlugins, contentViews } from './content/plugins.ts'
import { editingPlugins } from './editing/plugins.ts'
import { structurePlugins, structureViews } from './editing/views.ts'
import { nodes } from './schema.ts'

interface RichTextViewOptions
  extends Required<ViewOptions>, Pick<BindingOptions, 'getMath' | 'onUpdate' | 'onReject'> {
  /** These handle keys before the editor's own plugins. */
  readonly plugins: readonly Plugin[]
}

/** ProseMirror reads the last change of a composition up to 20 ms after it has ended. */
const compositionPollMs = 60

const attributes = {
  role: 'textbox',
  'aria-multiline': 'true',
  tabindex: '0',
  spellcheck: 'true',
  autocapitalize: 'sentences',
}

function showPlaceholder(text: string): Plugin {
  const decorations = ({ doc }: EditorState): DecorationSet | null => {
    const { type, childCount, nodeSize } = doc.child(0)
    if (doc.childCount > 1 || type !== nodes.paragraph || childCount > 0) return null
    return DecorationSet.create(doc, [
      Decoration.node(0, nodeSize, { 'data-body-placeholder': text }),
    ])
  }
  return new Plugin({ props: { decorations } })
}

function bindHistory(binding: RichTextBinding): Plugin {
  const run = (action: 'undo' | 'redo'): true => {
    binding[action]()
    return true
  }
  const undo = chainCommands(undoInputRule, () => run('undo'))
  const redo = () => run('redo')
  return new Plugin({
    props: {
      handleKeyDown: keydownHandler({ 'Mod-z': undo, 'Mod-Shift-z': redo, 'Mod-y': redo }),
      handleDOMEvents: {
        beforeinput({ state, dispatch }, event) {
          if (!event.inputType.startsWith('history')) return false
          event.preventDefault()
          return event.inputType === 'historyUndo' ? undo(state, dispatch) : redo()
        },
      },
    },
  })
}

/** ProseMirror would split the paragraph. On Android, where every word is composed, Enter is meant to do that. */
function confirmsComposition(event: KeyboardEvent): boolean {
  return event.key === 'Enter' && isComposing(event) && !navigator.userAgent.includes('Android')
}

/** Polls, because ProseMirror also ends a composition without an event, for example after a pause on Android. */
function refreshAfterComposition(view: EditorView, binding: RichTextBinding): void {
  const poll = (): void => {
    if (view.isDestroyed) return
    if (view.composing) setTimeout(poll, compositionPollMs)
    else binding.refresh()
  }
  view.dom.addEventListener('compositionstart', () => setTimeout(poll, compositionPollMs))
}

function createEditorView(binding: RichTextBinding, options: RichTextViewOptions): EditorView {
  const margins = { top: 0, bottom: 0, left: 0, right: 0 }
  return new EditorView(null, {
    state: binding.state,
    dispatchTransaction: (tr) => binding.dispatch(tr),
    plugins: [bindHistory(binding)],
    nodeViews: { ...structureViews, ...contentViews },
    attributes,
    handleDOMEvents: { keydown: (_view, event) => confirmsComposition(event) },
    scrollMargin: margins,
    scrollThreshold: margins,
    handleScrollToSelection() {
      Object.assign(margins, options.getScrollMargins())
      return false
    },
  })
}

function openView(options: RichTextViewOptions) {
  let view: EditorView | undefined
  const binding = new RichTextBinding({
    ...options,
    plugins: [
      ...options.plugins,
      ...contentPlugins,
      ...editingPlugins,
      ...structurePlugins,
      keymap(options.shortcuts),
      showPlaceholder(options.placeholder),
      annotationPlugin,
    ],
    isComposing: () => view?.composing ?? false,
    onUpdate(state) {
      view?.updateState(state)
      options.onUpdate(state)
    },
  })
  try {
    view = createEditorView(binding, options)
  } catch (error) {
    binding.destroy()
    throw error
  }
  options.parent.append(view.dom)
  refreshAfterComposition(view, binding)
  return { view, binding }
}

export function createRichTextView(options: RichTextViewOptions): BodyView {
  const { view, binding } = openView(options)
  const toOffset = (position: number): number => binding.toOffset(position)
  const toPosition = (offset: number): number => binding.toPosition(offset)
  const resolve = (offset: number) => view.state.doc.resolve(toPosition(offset))
  return {
    element: view.dom,
    richText: view,
    toOffset,
    toPosition,
    refresh: () => binding.refresh(),
    focus: () => view.focus(),
    isComposing: () => view.composing,
    undo: () => binding.undo(),
    redo: () => binding.redo(),
    getSelection() {
      const { anchor, head } = view.state.selection
      return { anchor: toOffset(anchor), head: toOffset(head) }
    },
    select({ anchor, head }) {
      view.dispatch(
        view.state.tr.setSelection(TextSelection.between(resolve(anchor), resolve(head))),
      )
    },
    scrollToCaret: () => view.dispatch(view.state.tr.scrollIntoView()),
    measureCaretTop: () => view.coordsAtPos(view.state.selection.head).top,
    findOffset: ({ x, y }) =>
      toOffset(view.posAtCoords({ left: x, top: y })?.pos ?? view.state.selection.head),
    annotate(annotations) {
      if (!view.composing) showAnnotations(view, annotations, toPosition)
    },
    destroy() {
      binding.destroy()
      view.destroy()
    },
  }
}
