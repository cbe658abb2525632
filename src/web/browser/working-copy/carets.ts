/** Draws another editor's caret, in either mode. */

import { createElement } from '../shared/dom.ts'

/** A stable colour for a person, dark enough for white text. */
export function personColour(name: string): string {
  const hue = Array.from(name).reduce(
    (sum, character) => (sum * 131 + character.charCodeAt(0)) % 360,
    0,
  )
  return `hsl(${hue} 60% 28%)`
}

export function createCaretElement(name: string): HTMLElement {
  const caret = createElement('span', { className: 'remote-caret', ariaHidden: 'true' })
  caret.dataset['name'] = name
  caret.style.setProperty('--colour', personColour(name))
  return caret
}
