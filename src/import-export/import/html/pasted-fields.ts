/** Reads the values of form fields, such as the number of servings in a recipe. */

import { attribute, flattenElements, rawText, type HtmlElement } from './html-tree.ts'
import { readStyle } from './inline-style.ts'

const typeWithoutText =
  /^(?:hidden|password|checkbox|radio|range|color|file|image|submit|reset|button)$/i

/** @returns undefined unless the element is a field that shows its value as text. */
export function readFieldValue(element: HtmlElement): string | undefined {
  const { name } = element
  if (!/^(?:input|select|textarea)$/.test(name)) return undefined
  // Code viewers lay an invisible copy over the code.
  if (readStyle(element, 'opacity') === '0' || readStyle(element, 'position') === 'absolute')
    return undefined
  if (name === 'textarea') return rawText([element])
  if (name === 'input')
    return typeWithoutText.test(attribute(element, 'type'))
      ? undefined
      : attribute(element, 'value')
  const options = flattenElements(element.children).filter((each) => each.name === 'option')
  const selected = options.filter(({ attribs }) => 'selected' in attribs)
  return (selected.length > 0 ? selected : options.slice(0, 1))
    .map((option) => rawText([option]))
    .join(' ')
}
