/** The CodeMirror setup that the post editor and the Lab share. */

import { insertNewline, standardKeymap } from '@codemirror/commands'
import { EditorState, type Extension } from '@codemirror/state'
import {
  Decoration,
  EditorView,
  keymap,
  ViewPlugin,
  type DecorationSet,
  type ViewUpdate,
} from '@codemirror/view'
import { StyleModule } from 'style-mod'

// CodeMirror injects a <style> element, which `style-src 'self'` blocks. A constructed stylesheet is allowed. Its rules
// are in a cascade layer, so that our own stylesheets override them.
const baseStyles = new CSSStyleSheet()
document.adoptedStyleSheets = [baseStyles]
StyleModule.mount = (_root, modules) => {
  const rules = [modules].flat().map((module) => module.getRules())
  baseStyles.replaceSync(`@layer codemirror { ${rules.join('\n')} }`)
}

export const normaliseLineBreaks = (text: string): string => text.replace(/\r\n?/g, '\n')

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

/**
 * Handles typing over a selection itself. Chromium mishandles the widgets in one: hidden delimiters come back as typed
 * text, and a co-author's caret on the last line becomes a line break.
 */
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

/** Replaces a textarea with an editor, which takes over its text, selection, focus, id and label. */
export function replaceTextarea(textarea: HTMLTextAreaElement, extensions: Extension): EditorView {
  const hadFocus = document.activeElement === textarea
  const [label] = textarea.labels
  if (label) label.id = `${textarea.id}-label`
  const view = new EditorView({
    doc: textarea.value,
    selection: { anchor: textarea.selectionStart, head: textarea.selectionEnd },
    extensions: [
      extensions,
      keymap.of([{ key: 'Enter', run: insertNewline, shift: insertNewline }, ...standardKeymap]),
      // Positions must match those in the Yjs document, where CRLF would be two characters.
      EditorState.lineSeparator.of('\n'),
      EditorView.clipboardInputFilter.of(normaliseLineBreaks),
      EditorView.lineWrapping,
      EditorView.perLineTextDirection.of(true),
      lineDirections,
      typingOverSelection,
      EditorView.contentAttributes.of({
        'aria-labelledby': label?.id ?? '',
        tabindex: '0',
        spellcheck: String(textarea.getAttribute('spellcheck') !== 'false'),
        autocorrect: 'on',
        autocapitalize: 'sentences',
      }),
    ],
  })
  for (const name of ['id', 'lang', 'aria-describedby', 'aria-invalid']) {
    const value = textarea.getAttribute(name)
    if (value !== null) view.contentDOM.setAttribute(name, value)
  }
  textarea.replaceWith(view.dom)
  if (hadFocus) view.focus()
  return view
}
