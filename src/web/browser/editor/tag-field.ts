/**
 * Shows the tags as chips, followed by a combobox that suggests the blog's tags. The plain field stays in the form,
 * hidden, and remains the value that is saved and synchronised.
 */

import { formatTagList, parseTagList } from '../../../common/blog/tag-list.ts'
import { createButton, createElement, isComposing, requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { form } from './form.ts'

const suggestionsMax = 6

const fold = (tag: string): string => tag.toLowerCase()

class TagField {
  readonly #field = requireElement('#tags', HTMLInputElement)
  readonly #known = Array.from(
    requireElement('#known-tags', HTMLDataListElement).options,
    ({ value }) => value,
  )
  readonly #chips = createElement('ul', { className: 'chips', ariaLive: 'polite' })
  readonly #options = createElement('ul', { id: 'tag-options', role: 'listbox', hidden: true })
  readonly #input = createElement('input', {
    type: 'text',
    role: 'combobox',
    autocomplete: 'off',
    enterKeyHint: 'enter',
    ariaAutoComplete: 'list',
    ariaExpanded: 'false',
  })
  #suggestions: readonly string[] = []
  /** The index of the highlighted suggestion, or -1. */
  #highlighted = -1
  #shownValue: string | undefined

  mount(): void {
    const field = this.#field
    const input = this.#input
    const hadFocus = document.activeElement === field
    this.#options.ariaLabel = field.labels?.[0]?.textContent ?? null
    for (const name of ['id', 'aria-describedby', 'aria-invalid']) {
      const value = field.getAttribute(name)
      if (value !== null) input.setAttribute(name, value)
      field.removeAttribute(name)
    }
    // Without a form owner, its id does not collide with the field's name in `form.elements`.
    input.setAttribute('form', '')
    input.setAttribute('aria-controls', this.#options.id)
    const box = createElement('div', { className: 'tag-field' }, this.#chips, input, this.#options)
    field.hidden = true
    // Removing an id that equals the name makes Firefox drop that name from `form.elements`. Reinsertion restores it.
    field.replaceWith(box, field)

    // Keep the focus in the input: losing it would add the typed text, and move what is being clicked.
    box.addEventListener('mousedown', (event) => {
      if (event.target === input) return
      event.preventDefault()
      input.focus()
    })
    input.addEventListener('keydown', (event) => this.#onKey(event))
    input.addEventListener('input', (event) => {
      if (event instanceof InputEvent && event.isComposing) this.#suggest()
      else this.#onInput()
    })
    input.addEventListener('compositionend', () => this.#onInput())
    input.addEventListener('paste', (event) => this.#onPaste(event))
    input.addEventListener('click', () => this.#suggest())
    input.addEventListener('blur', () => this.#commit())
    addEventListener('beforeunload', () => this.#commit())
    form.addEventListener('fieldswritten', () => this.#showChips())
    this.#showChips()
    if (hadFocus) input.focus()
  }

  get #tags(): readonly string[] {
    return parseTagList(this.#field.value)
  }

  #setTags(tags: readonly string[]): void {
    this.#field.value = formatTagList(tags)
    this.#field.dispatchEvent(new Event('input', { bubbles: true }))
    this.#showChips()
  }

  /** Adds the tags that the post does not have yet, and clears the input. */
  #commit(added = parseTagList(this.#input.value)): void {
    const tags = new Map(this.#tags.map((tag) => [fold(tag), tag]))
    const { size } = tags
    for (const tag of added) if (!tags.has(fold(tag))) tags.set(fold(tag), tag)
    this.#input.value = ''
    this.#showSuggestions([])
    if (tags.size > size) this.#setTags([...tags.values()])
  }

  /** A comma ends a tag, except between quotes. */
  #onInput(): void {
    const { value } = this.#input
    const isQuoteOpen = /^\s*"[^"]*$/.test(value)
    if (!isQuoteOpen && /[,،、，]/.test(value.replace(/^\s*"[^"]*"/, ''))) this.#commit()
    else if (value.trim() === '') this.#showSuggestions([])
    else this.#suggest()
  }

  /** Each pasted line or spreadsheet cell is a tag. The input would join them into one. */
  #onPaste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text/plain') ?? ''
    if (!/[\t\r\n]/.test(text)) return
    event.preventDefault()
    const { value, selectionStart, selectionEnd } = this.#input
    const joined = value.slice(0, selectionStart ?? 0) + text + value.slice(selectionEnd ?? 0)
    this.#commit(parseTagList(joined.replaceAll(/[\t\r]/g, '\n')))
  }

  #onKey(event: KeyboardEvent): void {
    if (isComposing(event)) return
    const { key } = event
    const chosen = this.#suggestions[this.#highlighted]
    if (key === 'Enter') {
      event.preventDefault()
      this.#commit(chosen === undefined ? undefined : [chosen])
    } else if ((event.ctrlKey || event.metaKey) && (key === 's' || event.code === 'KeyS')) {
      this.#commit()
    } else if (key === 'ArrowDown' || key === 'ArrowUp') {
      event.preventDefault()
      if (this.#options.hidden) this.#suggest()
      const { length } = this.#suggestions
      const next = key === 'ArrowDown' ? this.#highlighted + 1 : Math.max(0, this.#highlighted) - 1
      if (length > 0) this.#showSuggestions(this.#suggestions, (next + length) % length)
    } else if (key === 'Escape') {
      this.#showSuggestions([])
    } else if (key === 'Backspace' && this.#input.value === '' && !event.repeat) {
      this.#setTags(this.#tags.slice(0, -1))
    }
  }

  /** Suggests unused tags that contain the typed text: those that start with it first, then by use. */
  #suggest(): void {
    const typed = fold(this.#input.value.trim())
    const used = new Set(this.#tags.map(fold))
    const rank = (tag: string): number => (fold(tag).startsWith(typed) ? 0 : 1)
    const matches = this.#known.filter((tag) => fold(tag).includes(typed) && !used.has(fold(tag)))
    this.#showSuggestions(matches.sort((a, b) => rank(a) - rank(b)).slice(0, suggestionsMax))
  }

  #showSuggestions(tags: readonly string[], highlighted = -1): void {
    this.#suggestions = tags
    this.#highlighted = highlighted
    const options = tags.map((tag, at) =>
      createElement(
        'li',
        {
          id: `tag-option-${at}`,
          role: 'option',
          dir: 'auto',
          ariaSelected: String(at === highlighted),
          onclick: () => this.#commit([tag]),
        },
        tag,
      ),
    )
    this.#options.replaceChildren(...options)
    this.#options.hidden = tags.length === 0
    this.#input.ariaExpanded = String(tags.length > 0)
    const option = options[highlighted]
    if (option) this.#input.setAttribute('aria-activedescendant', option.id)
    else this.#input.removeAttribute('aria-activedescendant')
    option?.scrollIntoView({ block: 'nearest' })
  }

  /** Leaves unchanged chips in place, so that they keep the focus and screen readers announce only new ones. */
  #showChips(): void {
    if (this.#field.value === this.#shownValue) return
    this.#shownValue = this.#field.value
    const missing = new Set(this.#tags)
    for (const chip of this.#chips.querySelectorAll('li')) {
      if (missing.delete(chip.dataset['tag'] ?? '')) continue
      if (chip.contains(document.activeElement)) this.#input.focus()
      chip.remove()
    }
    this.#chips.append(...Array.from(missing, (tag) => this.#createChip(tag)))
  }

  #createChip(tag: string): HTMLElement {
    const remove = createButton('×', () => this.#setTags(this.#tags.filter((each) => each !== tag)))
    remove.ariaLabel = `${messages.editorScript.removeTag}: ${tag}`
    const chip = createElement('li', {}, createElement('bdi', {}, tag), remove)
    chip.dataset['tag'] = tag
    return chip
  }
}

export const setUpTagField = (): void => new TagField().mount()
