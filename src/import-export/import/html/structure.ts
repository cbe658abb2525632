/**
 * Rewrites the structure that only CSS or ARIA gives a page as elements and spaces:
 *
 *     <p role="heading" aria-level="2">                 ──▶  <h2>
 *     <span style="display: block">                     ──▶  <section><span>
 *     <p style="display: flex"><b>9</b><b>30</b></p>    ──▶  <p><b>9</b> <b>30</b></p>
 */

import {
  asElement,
  attribute,
  blockNames,
  createElement,
  createText,
  flattenElements,
  invisibleElements,
  isElement,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { hasBlockStyle, readDirection, readStyle } from './inline-style.ts'

const createCheckbox = (isChecked: boolean): HtmlElement =>
  createElement('input', [], { type: 'checkbox', ...(isChecked ? { checked: '' } : {}) })

function applyRole(element: HtmlElement): void {
  const role = attribute(element, 'role')
  if (role === 'heading' && asElement(element, 'p', 'div', 'span')) {
    const level = Number.parseInt(attribute(element, 'aria-level'), 10)
    element.name = `h${level > 0 ? Math.min(level, 6) : 2}`
  } else if (role === 'checkbox') {
    // Google Docs draws the box as an image.
    const content = element.children.filter(
      (child) => asElement(child, 'img')?.attribs['aria-roledescription'] === undefined,
    )
    element.children = [createCheckbox(attribute(element, 'aria-checked') === 'true'), ...content]
  } else if (
    role === 'img' &&
    attribute(element, 'class') === 'task' &&
    /^[☐☑]/.test(rawText([element]))
  )
    // A task on one of our own pages.
    element.children = [createCheckbox(rawText([element]).startsWith('☑'))]
}

/** Whether a margin or padding on that side is about as wide as a space, or wider. */
function hasGap(node: HtmlNode, side: 'left' | 'right'): boolean {
  const element = asElement(node, 'span', 'a', 'label', 'time', 'small', 'b', 'strong')
  if (element === undefined) return false
  // The padding of other inline elements may highlight part of a word.
  const properties = /^inline-/.test(readStyle(element, 'display'))
    ? ['margin', 'padding']
    : ['margin']
  return properties.some((property) => {
    const [top = '', right = top, , left = right] = readStyle(element, property).split(/\s+/)
    const length = readStyle(element, `${property}-${side}`) || { left, right }[side]
    return Number.parseFloat(length) >= (length.endsWith('em') ? 0.2 : 3)
  })
}

const isFloating = (element: HtmlElement): boolean => /left|right/.test(readStyle(element, 'float'))

function isSetApart(node: HtmlNode): boolean {
  if (!isElement(node)) return false
  if (asElement(node, 'button', 'text', 'marquee') || readStyle(node, 'display') === 'table-cell')
    return true
  return isFloating(node) || readStyle(node, 'position') === 'absolute'
}

function needsSpace(left: HtmlNode, right: HtmlNode): boolean {
  if (!isSetApart(left) && !isSetApart(right) && !hasGap(left, 'right') && !hasGap(right, 'left'))
    return false
  // A drop cap is part of its word.
  if (isElement(left) && isFloating(left) && /^\p{P}?\p{L}$/u.test(rawText([left]))) return false
  return (
    /[^\s\p{Ps}\p{Pi}"']$/u.test(rawText([left])) && /^[\p{L}\p{N}\p{Sc}#]/u.test(rawText([right]))
  )
}

/** These lose their meaning if they contain a block. */
const lineElement = /^(?:a|h[1-6]|code|su[bp]|t[dh]|figcaption|summary)$/

export function applyStructure(
  nodes: readonly HtmlNode[],
  direction?: 'row' | 'column',
  isLine = false,
): HtmlNode[] {
  function convert(element: HtmlElement): HtmlNode[] {
    if (invisibleElements.has(element.name) || asElement(element, 'pre', 'math', 'br'))
      return [element]
    if (
      asElement(element, 'meter', 'progress') ||
      (element.name === 'svg' && flattenElements([element]).some(({ name }) => name === 'text'))
    )
      return [...createText(' '), ...applyStructure(element.children), ...createText(' ')]
    applyRole(element)
    element.children = applyStructure(
      element.children,
      readDirection(element),
      isLine || lineElement.test(element.name),
    )
    if (element.name === 'div' && !direction && readStyle(element, 'display') === 'inline')
      element.name = 'span'
    const isBlock = direction ? direction === 'column' : hasBlockStyle(element)
    if (blockNames.has(element.name) || (!isBlock && !direction)) return [element]
    // Floats are positioned beside the text, whatever their `display`.
    if (!direction && isFloating(element)) return [element]
    const hasImage = flattenElements([element]).some(({ name }) => name === 'img' || name === 'svg')
    return isBlock && !isLine && !hasImage
      ? [createElement('section', [element])]
      : [...createText(' '), element, ...createText(' ')]
  }
  let previous: HtmlNode | undefined
  return nodes.flatMap((node) => {
    const converted = isElement(node) ? convert(node) : [node]
    if (rawText([node]) === '') return converted
    const space = previous && needsSpace(previous, node) ? createText(' ') : []
    previous = node
    return [...space, ...converted]
  })
}
