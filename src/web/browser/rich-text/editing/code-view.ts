/** Code blocks with their language field. */

import type { EditorView, NodeViewConstructor } from 'prosemirror-view'

import { createElement, isComposing } from '../../shared/dom.ts'
import { messages } from '../../shared/messages.ts'
import { createFormulaPreview } from '../content/formula-preview.ts'
import { getAttributes } from '../schema.ts'
import { placeCaret, setAttributes } from './edits.ts'
import { createControls, createNodeView } from './node-view.ts'

const labels = messages.editorScript

export function createBlock(className: string, hint: string) {
  const contentDOM = createElement('pre', { dir: 'ltr', spellcheck: false, autocapitalize: 'off' })
  const dom = createElement('div', { className }, contentDOM)
  dom.dataset['hint'] = hint
  return { dom, contentDOM }
}

function createLanguageField(
  view: EditorView,
  getPosition: () => number | undefined,
): HTMLInputElement {
  const field = createElement('input', {
    ariaLabel: labels.codeLanguage,
    placeholder: labels.codeLanguage,
    autocapitalize: 'off',
    autocomplete: 'off',
    spellcheck: false,
    enterKeyHint: 'done',
    // Otherwise, Tab in any paragraph would send typing here.
    tabIndex: -1,
  })
  field.addEventListener('input', () => {
    const position = getPosition()
    const info = field.value.replaceAll('`', '').trim()
    if (position !== undefined) view.dispatch(setAttributes(view.state.tr, position, { info }))
  })
  field.addEventListener('keydown', (event) => {
    const position = getPosition()
    if (position === undefined || isComposing(event)) return
    if (!['Enter', 'Escape', 'Tab', 'ArrowDown'].includes(event.key)) return
    event.preventDefault()
    const { tr, doc, selection } = view.state
    const $code = doc.resolve(position + 1)
    if (!selection.$from.sameParent($code)) placeCaret(tr, $code.end())
    view.dispatch(tr)
    view.focus()
  })
  return field
}

export const createCodeView: NodeViewConstructor = (node, view, getPosition, decorations) => {
  const block = createBlock('code-block', `${labels.codeLanguageKey} ${labels.leaveBlockKey}`)
  const field = createLanguageField(view, getPosition)
  const preview = createFormulaPreview()
  const controls = createControls(field)
  block.dom.append(preview.element, controls)
  return createNodeView(node, decorations, {
    ...block,
    controls,
    render(code) {
      const { info } = getAttributes(code)
      if (field.value.trim() !== info) field.value = info
      preview.update(info === 'math' ? code.textContent : undefined)
    },
  })
}
