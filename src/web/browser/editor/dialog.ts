/** The small modal form in which a link, image, embed or formula is edited. */

import { createButton, createElement, isComposing, setText } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { body } from './body.ts'

export interface DialogOptions {
  readonly title: string
  readonly content: readonly Node[]
  /**
   * Without it, the dialog has no Done button.
   * @returns false to keep the dialog open.
   */
  readonly apply?: () => boolean
  readonly remove?: (() => void) | undefined
}

export function createField(name: string, label: string, value: string, hint?: string) {
  const id = `dialog-${name}`
  const input = createElement('input', {
    id,
    type: 'text',
    defaultValue: value,
    dir: 'auto',
    autocomplete: 'off',
  })
  input.setSelectionRange(value.length, value.length)
  const field = createElement(
    'div',
    { className: 'field' },
    createElement('label', { htmlFor: id }, label),
    input,
  )
  const description = createElement(
    'p',
    { className: 'hint', id: `${id}-hint`, ariaLive: 'polite' },
    hint ?? '',
  )
  if (hint !== undefined) {
    field.append(description)
    input.setAttribute('aria-describedby', description.id)
  }
  function describe(error?: string): void {
    input.ariaInvalid = String(error !== undefined)
    description.className = error === undefined ? 'hint' : 'error'
    setText(description, error ?? hint ?? '')
  }
  input.addEventListener('input', () => describe())
  function showError(error: string): false {
    describe(error)
    input.focus()
    return false
  }
  return { field, input, showError }
}

/** Enter submits the dialog, and Shift+Enter adds a line. */
export function createSourceField(label: string, value: string) {
  const id = 'dialog-source'
  const input = createElement('textarea', {
    id,
    value,
    rows: 3,
    required: true,
    dir: 'ltr',
    spellcheck: false,
    autocapitalize: 'none',
  })
  input.onkeydown = (event) => {
    if (event.key !== 'Enter' || event.shiftKey || isComposing(event)) return
    event.preventDefault()
    input.form?.requestSubmit()
  }
  const caption = createElement('label', { htmlFor: id }, label)
  return { field: createElement('div', { className: 'field' }, caption, input), input }
}

/**
 * The editor's selection follows co-authors' edits meanwhile, so `apply` and `remove` must read it again.
 *
 * @returns a function that closes the dialog.
 */
export function openDialog({ title, content, apply, remove }: DialogOptions): () => void {
  const { done, cancel, remove: removeLabel } = messages.editorScript
  const opener = document.activeElement?.closest<HTMLElement>('[data-restores-focus]')
  const close = (): void => {
    dialog.remove()
    body.undoManager.stopCapturing()
    if (opener) opener.focus()
    else body.view.focus()
  }
  const buttons = [
    ...(apply ? [createElement('button', { className: 'strong' }, done)] : []),
    createButton(cancel, close),
  ]
  if (remove) {
    const button = createButton(removeLabel, () => {
      remove()
      close()
    })
    buttons.push(Object.assign(button, { className: 'danger quiet' }))
  }
  const form = createElement(
    'form',
    {},
    createElement('h2', {}, title),
    ...content,
    createElement('div', { className: 'acts' }, ...buttons),
  )
  form.onsubmit = (event) => {
    event.preventDefault()
    if (apply?.()) close()
  }
  const dialog = createElement('dialog', { className: 'editor-dialog', ariaLabel: title }, form)
  dialog.oncancel = ({ target }) => {
    // A file input's `cancel` event bubbles.
    if (target === dialog) close()
  }
  // The page's shortcuts would publish the post without this change.
  dialog.onkeydown = (event) => event.stopPropagation()
  body.undoManager.stopCapturing()
  document.body.append(dialog)
  dialog.showModal()
  return close
}
