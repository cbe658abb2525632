import { copyText, createCopyButton } from '../shared/copy-buttons.ts'
import { createElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'

/** Adds a copy button to each code block. The wrapper has the size of the block, which avoids a layout shift. */
export function addCodeCopyButtons(): void {
  for (const block of document.querySelectorAll('.prose pre')) {
    const wrapper = createElement('div', { className: 'code' })
    const copy = () => copyText(block.textContent, () => getSelection()?.selectAllChildren(block))
    block.replaceWith(wrapper)
    wrapper.append(block, createCopyButton(copy, messages.selected))
  }
}
