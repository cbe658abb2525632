/** What the editor displays in place of an image or a list marker. */

import { Facet } from '@codemirror/state'
import { WidgetType, type EditorView } from '@codemirror/view'

import { createButton, createElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { findImage, type ImageFields } from './images.ts'

/** Opens the dialog for the selected image. */
export const imageEditor = Facet.define<(view: EditorView) => void>()

export class ImageWidget extends WidgetType {
  readonly #image: ImageFields
  readonly #isSelected: boolean

  constructor(image: ImageFields, isSelected: boolean) {
    super()
    this.#image = image
    this.#isSelected = isSelected
  }

  override eq(other: ImageWidget): boolean {
    const isSame = (['url', 'alt', 'caption'] as const).every(
      (key) => other.#image[key] === this.#image[key],
    )
    return isSame && other.#isSelected === this.#isSelected
  }

  override toDOM(view: EditorView): HTMLElement {
    const image = createElement('img', {
      referrerPolicy: 'no-referrer',
      draggable: false,
      src: this.#image.url,
    })
    image.onload = () => view.requestMeasure()
    const select = (): void => {
      const position = view.posAtDOM(figure)
      const found = findImage(view.state, position + 1) ?? findImage(view.state, position)
      if (found) view.dispatch({ selection: { anchor: found.from, head: found.to } })
      view.focus()
    }
    const edit = (): void => {
      select()
      view.state.facet(imageEditor)[0]?.(view)
    }
    const button = createButton(messages.editorScript.edit, edit)
    // The keyboard selects an image with the arrow keys, and edits it with Enter.
    Object.assign(button, { className: 'compact', tabIndex: -1 })
    const caption = createElement('span', { className: 'md-caption', dir: 'auto', onclick: edit })
    const figure = createElement('span', { className: 'md-image' }, image, button, caption)
    figure.onmousedown = (event) => event.preventDefault()
    image.onclick = select
    image.ondblclick = edit
    this.updateDOM(figure)
    return figure
  }

  /** Keeps the loaded image, so that the text below it does not jump. */
  override updateDOM(figure: HTMLElement): boolean {
    const image = figure.querySelector('img')
    if (image?.getAttribute('src') !== this.#image.url) return false
    image.alt = this.#image.alt
    figure.querySelector('.md-caption')?.replaceChildren(this.#image.caption)
    figure.classList.toggle('selected', this.#isSelected)
    return true
  }
}

export class ListMarkerWidget extends WidgetType {
  readonly #label: string

  constructor(label: string) {
    super()
    this.#label = label
  }

  override eq(other: ListMarkerWidget): boolean {
    return other.#label === this.#label
  }

  override toDOM(): HTMLElement {
    return createElement('span', { className: 'md-bullet' }, this.#label)
  }

  override ignoreEvent(): boolean {
    return false
  }
}
