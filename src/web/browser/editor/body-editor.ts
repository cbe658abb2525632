/** Assembles the CodeMirror editor for the post's body. */

import { openSearchPanel, searchKeymap } from '@codemirror/search'
import { EditorState } from '@codemirror/state'
import { dropCursor, EditorView, keymap, placeholder } from '@codemirror/view'

import { selectCell } from '../markdown/commands.ts'
import { composition, replayComposition } from '../markdown/composition.ts'
import { insertLineBreak, insertParagraph, removeEmptyItem } from '../markdown/line-breaks.ts'
import { changeNesting } from '../markdown/list-nesting.ts'
import { copySelection, richInput } from '../markdown/rich-input.ts'
import { markdownStyling } from '../markdown/styling.ts'
import { replaceTextarea } from '../markdown/view.ts'
import { imageEditor } from '../markdown/widgets.ts'
import { createElement, isComposing, requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { anchorTracking } from './anchors.ts'
import { form, titleField } from './form.ts'
import {
  createFormattingToolbar,
  formattingShortcuts,
  isApple,
  wordCounter,
} from './formatting-toolbar.ts'
import { editImage } from './image-dialog.ts'
import { linkTooltip } from './link-dialog.ts'
import { pasteHandler } from './paste.ts'
import { coverPicker } from './sidebar.ts'
import { hintElement } from './status.ts'
import { fileHandlers, uploadList } from './uploads.ts'

const { find, next, previous, done } = messages.editorScript

/** The browser's own search would miss most of a long post, because CodeMirror renders only the visible part. */
const findInPost = [
  keymap.of(
    searchKeymap.filter(({ key = '' }) => ['Mod-f', 'Mod-g', 'F3', 'Escape'].includes(key)),
  ),
  EditorState.phrases.of({ Find: find, next, previous, close: done }),
]

const compositionPollMs = 60

/** Polls, because `compositionend` can precede the last change, and Chrome on Android sends it to an EditContext. */
const compositionEnd = EditorView.updateListener.of(({ view, state, startState }) => {
  if (!state.field(composition) || startState.field(composition)) return
  const timer = setInterval(() => {
    if (view.compositionStarted) return
    clearInterval(timer)
    view.dispatch(replayComposition(view.state))
  }, compositionPollMs)
})

export function createBodyEditor(): EditorView {
  const textarea = requireElement('#body', HTMLTextAreaElement)
  const bar = requireElement('.writing-bar', HTMLElement)
  const toolbar = createElement('div', { className: 'formatting' }, hintElement, uploadList)
  textarea.before(toolbar)
  const view = replaceTextarea(textarea, [
    richInput,
    compositionEnd,
    markdownStyling,
    keymap.of([
      { key: 'Enter', run: editImage },
      { key: 'Enter', run: insertParagraph, shift: insertLineBreak },
      { key: 'Mod-]', run: changeNesting(1) },
      { key: 'Mod-[', run: changeNesting(-1) },
      // Outside a table, Tab leaves the editor.
      { key: 'Tab', run: selectCell(1), shift: selectCell(-1) },
    ]),
    EditorView.clipboardOutputFilter.of(copySelection),
    imageEditor.of(editImage),
    linkTooltip,
    formattingShortcuts,
    findInPost,
    wordCounter,
    coverPicker,
    anchorTracking,
    fileHandlers,
    pasteHandler,
    dropCursor(),
    placeholder(textarea.placeholder),
    // Keep the caret clear of the sticky bars.
    EditorView.scrollMargins.of(() => ({
      top: bar.offsetHeight + toolbar.offsetHeight,
      bottom: 64,
    })),
  ])
  toolbar.prepend(createFormattingToolbar(view))
  new ResizeObserver(() => form.style.setProperty('--bar-height', `${bar.offsetHeight}px`)).observe(
    bar,
  )

  addEventListener('focusin', ({ target }) => {
    if (!(target as Element).closest('.body-field, dialog')) removeEmptyItem(view)
  })
  addEventListener('keydown', (event) => {
    if (event.key !== 'f' || !(isApple ? event.metaKey : event.ctrlKey) || event.altKey) return
    event.preventDefault()
    openSearchPanel(view)
  })
  // Enter and Tab in the title skip the formatting buttons.
  titleField.addEventListener('keydown', (event) => {
    const isForward = event.key === 'Enter' || (event.key === 'Tab' && !event.shiftKey)
    if (!isForward || isComposing(event)) return
    event.preventDefault()
    view.focus()
  })
  return view
}
