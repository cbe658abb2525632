/**
 * Shows the tags or the authors as chips, followed by a combobox that suggests the blog's. The plain field stays in the
 * form, hidden, and remains the value that is saved and synchronised.
 */

import { editAuthorField, readAuthorField } from '../../../../buckets/bylines.ts'
import { oneLine } from '../../../common/encoding/text.ts'
import { formatTagList, parseTagList } from '../../../common/blog/tag-list.ts'
import { createButton, createElement, isComposing, requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { form } from './form.ts'

const suggestionsMax = 6

const fold = (name: string): string => name.toLowerCase()

interface ListFormat {
  /** The id of the labelled input. */
  readonly id: string
  readonly removeLabel: string
  read(value: string): readonly string[]
  write(before: string, names: readonly string[]): string
  /** Splits typed or pasted text. */
  split(text: string): readonly string[]
  /** Whether typed text ends a name without Enter. */
  isComplete(text: string): boolean
}

const tagFormat: ListFormat = {
  id: 'tags',
  removeLabel: messages.editorScript.removeTag,
  read: parseTagList,
  write: (_, tags) => formatTagList(tags),
  split: parseTagList,
  // A comma ends a tag, except between quotes.
  isComplete: (text) =>
    !/^\s*"[^"]*$/.test(text) && /[,،、，]/.test(text.replace(/^\s*"[^"]*"/, '')),
}

const authorFormat: ListFormat = {
  id: 'authors',
  removeLabel: messages.editorScript.remove,
  read: readAuthorField,
  write: editAuthorField,
  split: (text) => text.split('\n').map(oneLine).filter(Boolean),
  isComplete: () => false,
}

class ChipField {
  readonly #field: HTMLInputElement
  readonly #format: ListFormat
  readonly #known: readonly string[]
  readonly #chips = createElement('ul', { className: 'chips', ariaLive: 'polite' })
  readonly #options = createElement('ul', { role: 'listbox', hidden: true })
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

  constructor(field: HTMLInputElement, format: ListFormat) {
    this.#field = field
    this.#format = format
    const { options } = requireElement(`#known-${format.id}`, HTMLDataListElement)
    this.#known = Array.from(options, ({ value }) => value)
  }

  /** @param replaced - contains the labelled input. */
  mount(replaced: HTMLElement): void {
    const field = this.#field
    const input = this.#input
    const labelled = requireElement(`#${this.#format.id}`, HTMLInputElement)
    const hadFocus = replaced.contains(document.activeElement)
    this.#options.id = `${this.#format.id}-options`
    this.#options.ariaLabel = labelled.labels?.[0]?.textContent ?? null
    for (const name of ['id', 'aria-describedby', 'aria-invalid']) {
      const value = labelled.getAttribute(name)
      if (value !== null) input.setAttribute(name, value)
      labelled.removeAttribute(name)
    }
    // Without a form owner, its id does not collide with the field's name in `form.elements`.
    input.setAttribute('form', '')
    input.setAttribute('aria-controls', this.#options.id)
    const box = createElement('div', { className: 'chip-field' }, this.#chips, input, this.#options)
    field.hidden = true
    // Removing an id that equals the name makes Firefox drop that name from `form.elements`. Reinsertion restores it.
    replaced.replaceWith(box, field)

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

  get #names(): readonly string[] {
    return this.#format.read(this.#field.value)
  }

  #setNames(names: readonly string[]): void {
    this.#field.value = this.#format.write(this.#field.value, names)
    this.#field.dispatchEvent(new Event('input', { bubbles: true }))
    this.#showChips()
  }

  /** Adds the names that the post does not have yet, and clears the input. */
  #commit(added = this.#format.split(this.#input.value)): void {
    const names = new Map(this.#names.map((name) => [fold(name), name]))
    const { size } = names
    for (const name of added) if (!names.has(fold(name))) names.set(fold(name), name)
    this.#input.value = ''
    this.#showSuggestions([])
    if (names.size > size) this.#setNames([...names.values()])
  }

  #onInput(): void {
    const { value } = this.#input
    if (this.#format.isComplete(value)) this.#commit()
    else if (value.trim() === '') this.#showSuggestions([])
    else this.#suggest()
  }

  /** Each pasted line or spreadsheet cell is a name. The input would join them into one. */
  #onPaste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text/plain') ?? ''
    if (!/[\t\r\n]/.test(text)) return
    event.preventDefault()
    const { value, selectionStart, selectionEnd } = this.#input
    const joined = value.slice(0, selectionStart ?? 0) + text + value.slice(selectionEnd ?? 0)
    this.#commit(this.#format.split(joined.replaceAll(/[\t\r]/g, '\n')))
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
      this.#setNames(this.#names.slice(0, -1))
    }
  }

  /** Suggests unused names that contain the typed text: those that start with it first, then by use. */
  #suggest(): void {
    const typed = fold(this.#input.value.trim())
    const used = new Set(this.#names.map(fold))
    const rank = (name: string): number => (fold(name).startsWith(typed) ? 0 : 1)
    const matches = this.#known.filter(
      (name) => fold(name).includes(typed) && !used.has(fold(name)),
    )
    this.#showSuggestions(matches.sort((a, b) => rank(a) - rank(b)).slice(0, suggestionsMax))
  }

  #showSuggestions(names: readonly string[], highlighted = -1): void {
    this.#suggestions = names
    this.#highlighted = highlighted
    const options = names.map((name, at) =>
      createElement(
        'li',
        {
          id: `${this.#options.id}-${at}`,
          role: 'option',
          dir: 'auto',
          ariaSelected: String(at === highlighted),
          onclick: () => this.#commit([name]),
        },
        name,
      ),
    )
    this.#options.replaceChildren(...options)
    this.#options.hidden = names.length === 0
    this.#input.ariaExpanded = String(names.length > 0)
    const option = options[highlighted]
    if (option) this.#input.setAttribute('aria-activedescendant', option.id)
    else this.#input.removeAttribute('aria-activedescendant')
    option?.scrollIntoView({ block: 'nearest' })
  }

  /** Leaves unchanged chips in place, so that they keep the focus and screen readers announce only new ones. */
  #showChips(): void {
    if (this.#field.value === this.#shownValue) return
    this.#shownValue = this.#field.value
    const missing = new Set(this.#names)
    const chips = new Map<string, HTMLElement>()
    for (const chip of this.#chips.querySelectorAll('li')) {
      const name = chip.dataset['name'] ?? ''
      if (missing.has(name)) chips.set(name, chip)
      else {
        if (chip.contains(document.activeElement)) this.#input.focus()
        chip.remove()
      }
    }
    for (const [at, name] of [...missing].entries()) {
      const chip = chips.get(name) ?? this.#createChip(name)
      const current = this.#chips.children[at] ?? null
      if (chip !== current) this.#chips.insertBefore(chip, current)
    }
  }

  #createChip(name: string): HTMLElement {
    const remove = createButton('×', () =>
      this.#setNames(this.#names.filter((each) => each !== name)),
    )
    remove.ariaLabel = `${this.#format.removeLabel}: ${name}`
    const chip = createElement('li', {}, createElement('bdi', {}, name), remove)
    chip.dataset['name'] = name
    return chip
  }
}

export function setUpChipFields(): void {
  const tags = requireElement('#tags', HTMLInputElement)
  new ChipField(tags, tagFormat).mount(tags)

  const author = requireElement('#writing [name=author]', HTMLInputElement)
  const list = requireElement('#author-list', HTMLElement)
  const inputs = [...list.querySelectorAll('input')]
  const [first] = inputs
  if (first?.readOnly) {
    form.addEventListener(
      'fieldswritten',
      () => (first.value = readAuthorField(author.value).join(', ')),
    )
    return
  }
  // The user may have typed before the script loaded.
  if (inputs.some(({ value, defaultValue }) => value !== defaultValue)) {
    const names = authorFormat.split(inputs.map(({ value }) => value).join('\n'))
    author.value = editAuthorField(author.value, names)
    author.dispatchEvent(new Event('input', { bubbles: true }))
  }
  form.querySelector('[name=shownAuthor]')?.remove()
  new ChipField(author, authorFormat).mount(list)
}
