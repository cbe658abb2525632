/** The small modal form in which a link or an image is edited. */

import type { EditorView } from '@codemirror/view'

import { createButton, createElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'

interface DialogOptions {
  readonly title: string
  readonly content: readonly Node[]
  /** @returns false to keep the dialog open. */
  readonly apply: () => boolean
  readonly remove: (() => void) | undefined
}

export function createField(name: string, label: string, value: string, hint?: string) {
  const id = `dialog-${name}`
  const input = createElement('input', { id, type: 'text', value, autocomplete: 'off' })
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
  return { field, input, description }
}

/** The editor's selection follows co-authors' edits meanwhile, so `apply` and `remove` must read it again. */
export function openDialog(
  view: EditorView,
  { title, content, apply, remove }: DialogOptions,
): void {
  const { done, cancel, remove: removeLabel } = messages.editorScript
  const close = (): void => {
    dialog.remove()
    view.focus()
  }
  const buttons = [
    createElement('button', { className: 'strong' }, done),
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
    if (apply()) close()
  }
  const dialog = createElement(
    'dialog',
    { className: 'editor-dialog', ariaLabel: title, oncancel: close },
    form,
  )
  // The page's shortcuts would publish the post without this change.
  dialog.onkeydown = (event) => event.stopPropagation()
  document.body.append(dialog)
  dialog.showModal()
}
