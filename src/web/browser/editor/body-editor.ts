/** Puts the open body on the page, with its toolbar and word count. */

import { formatPlural } from '../admin/format.ts'
import { WordCounter } from '../markdown/word-count.ts'
import { removeEmptyItem } from '../rich-text/empty-item.ts'
import { createElement, isComposing, requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { readDelta } from '../shared/text-change.ts'
import { body } from './body.ts'
import { form, titleField } from './form.ts'
import { createFormattingToolbar, isApple } from './formatting-toolbar.ts'
import { watchMathSetting } from './modes.ts'
import { setUpPaste } from './paste.ts'
import { followVisualViewport } from './scrolling.ts'
import { setUpCoverPicker } from './sidebar.ts'
import { hintElement } from './status.ts'
import { uploadList } from './uploads.ts'

function createWordCount(): HTMLElement {
  const element = createElement('span', { className: 'words' })
  let counter = new WordCounter(body.text.toJSON())
  const show = (): void => {
    element.textContent = formatPlural(messages.editorScript.words, counter.total)
  }
  body.onChange((event) => {
    const { total } = counter
    if (event) counter.apply(readDelta(event.delta))
    else counter = new WordCounter(body.text.toJSON())
    if (counter.total !== total) show()
  })
  show()
  return element
}

/** When its find bar closes, Firefox selects the match but leaves the focus on the page. */
function focusSearchMatch(): void {
  const { view } = body
  const selection = getSelection()
  if (!view.richText || selection?.type !== 'Range' || document.activeElement !== document.body)
    return
  const match = selection.getRangeAt(0)
  if (!view.element.contains(match.commonAncestorContainer)) return
  view.select({
    anchor: view.toOffset(view.richText.posAtDOM(match.startContainer, match.startOffset)),
    head: view.toOffset(view.richText.posAtDOM(match.endContainer, match.endOffset)),
  })
  view.focus()
}

function bindKeys(): void {
  addEventListener('keydown', (event) => {
    const isFind = event.key === 'f' && (isApple ? event.metaKey : event.ctrlKey) && !event.altKey
    if (!isFind || body.view.openSearch === undefined) return
    event.preventDefault()
    body.view.openSearch()
  })
  addEventListener('focus', focusSearchMatch)
  // Enter and Tab in the title skip the formatting buttons.
  titleField.addEventListener('keydown', (event) => {
    const isForward = event.key === 'Enter' || (event.key === 'Tab' && !event.shiftKey)
    if (!isForward || isComposing(event)) return
    event.preventDefault()
    body.view.focus()
  })
}

export function setUpBodyEditor(): void {
  body.replaceTextarea(requireElement('#body', HTMLTextAreaElement))
  body.container.before(
    createWordCount(),
    createElement(
      'div',
      { className: 'formatting' },
      createFormattingToolbar(),
      hintElement,
      uploadList,
    ),
  )
  const bar = requireElement('.writing-bar', HTMLElement)
  new ResizeObserver(() => form.style.setProperty('--bar-height', `${bar.offsetHeight}px`)).observe(
    bar,
  )
  addEventListener('focusin', ({ target }) => {
    if (!(target as Element).closest('.body-field, dialog')) removeEmptyItem(body.view.richText)
  })
  followVisualViewport(requireElement('.formatting', HTMLElement))
  bindKeys()
  watchMathSetting()
  setUpPaste()
  setUpCoverPicker()
}
