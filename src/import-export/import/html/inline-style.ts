/** Reads `style` attributes. On copying, browsers write the rules of a page's stylesheets into them. */

import {
  attribute,
  containsElement,
  hasContent,
  isElement,
  rawText,
  type HtmlElement,
} from './html-tree.ts'

/** The property's last value in lower case, or an empty string. `mso-bidi-font-weight` is not `font-weight`. */
export function readStyle(element: HtmlElement, property: string): string {
  const style = attribute(element, 'style').toLowerCase()
  if (!style.includes(property)) return ''
  const declaration = style
    .split(';')
    .findLast((each) => each.split(':', 1)[0]?.trim() === property)
  return declaration?.split(/[:!]/)[1]?.trim() ?? ''
}

export const hasBlockStyle = (element: HtmlElement): boolean =>
  /^(?:block|flex|grid|flow-root|list-item|table|table-row|-webkit-box)$/.test(
    readStyle(element, 'display'),
  )

export const hasMonospaceFont = (element: HtmlElement): boolean =>
  /courier|consolas|monospace|roboto mono/.test(readStyle(element, 'font-family'))

/** How a flex or grid container arranges its children. */
export function readDirection(element: HtmlElement): 'row' | 'column' | undefined {
  const display = readStyle(element, 'display')
  if (!/flex|grid/.test(display)) return undefined
  const isColumn =
    display === 'grid'
      ? readStyle(element, 'grid-template-columns') === ''
      : display === 'flex' &&
        /column/.test(readStyle(element, 'flex-direction') + readStyle(element, 'flex-flow'))
  return isColumn ? 'column' : 'row'
}

const clippingStyle =
  /clip:\s*rect\((?:[01](?:px)?[, ]*){4}\)|clip-path:\s*inset\((?:50|100)%|left:\s*-\d{4}/i

/** Whether the element is invisible, and stands in for adjacent text that is hidden from screen readers. */
export function isScreenReaderCopy(element: HtmlElement): boolean {
  if (!clippingStyle.test(attribute(element, 'style'))) return false
  // Formulas are read from this copy.
  if (containsElement([element], 'math')) return false
  return (['prev', 'next'] as const).some((side) => {
    const adjacent = element[side]
    const sibling = adjacent && (hasContent(adjacent) ? adjacent : adjacent[side])
    return (
      sibling !== null &&
      isElement(sibling) &&
      sibling.name !== 'template' &&
      attribute(sibling, 'aria-hidden') === 'true' &&
      /[\p{L}\p{N}]/u.test(rawText([sibling]))
    )
  })
}
