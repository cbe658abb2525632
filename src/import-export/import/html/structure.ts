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
  containsElement,
  createElement,
  createText,
  invisibleElements,
  isElement,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { hasBlockStyle, readDirection, readStyle } from './inline-style.ts'

export const createCheckbox = (isChecked: boolean): HtmlElement =>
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

/** Approximate widths. Letter spacing and the padding of a highlight are narrower than `wideGapPx`. */
const spacePx = 3
const wideGapPx = 6
const emPx = 16

const toPixels = (length: string): number =>
  (Number.parseFloat(length) || 0) * (/(?:em|ch|cm|in)$/.test(length) ? emPx : 1)

function readSides(element: HtmlElement, property: string): { left: number; right: number } {
  const read = (suffix: string): string => readStyle(element, property + suffix)
  const [top = '', right = top, , left = right] = read('').split(/\s+/)
  const [start = '', end = start] = read('-inline').split(/\s+/)
  return {
    left: toPixels(read('-left') || read('-inline-start') || start || left),
    right: toPixels(read('-right') || read('-inline-end') || end || right),
  }
}

/** Estimates the blank space on one side of an inline element's text, in pixels. */
function measureGap(node: HtmlNode | undefined, side: 'left' | 'right'): number {
  const element = asElement(node, 'span', 'a', 'label', 'time', 'small', 'b', 'strong', 'i', 'em')
  if (element === undefined) return 0
  const inner = measureGap(element.children.at(side === 'left' ? 0 : -1), side)
  if (!/margin|padding|width/i.test(attribute(element, 'style'))) return inner
  const isBox = /^inline-/.test(readStyle(element, 'display'))
  const padding = readSides(element, 'padding')
  const isHighlight = !isBox && padding.left === padding.right && padding.left < wideGapPx
  const width = Math.max(
    ...['width', 'min-width'].map((name) => toPixels(readStyle(element, name))),
  )
  // A narrower box holds a single character, as in an animated counter.
  const columnGap = isBox && width > (element.children.length > 0 ? emPx : spacePx) ? spacePx : 0
  return inner + readSides(element, 'margin')[side] + (isHighlight ? 0 : padding[side]) + columnGap
}

const isFloating = (element: HtmlElement): boolean => /left|right/.test(readStyle(element, 'float'))

function isSetApart(node: HtmlNode): boolean {
  if (!isElement(node)) return false
  if (asElement(node, 'button', 'text', 'marquee') || readStyle(node, 'display') === 'table-cell')
    return true
  return isFloating(node) || readStyle(node, 'position') === 'absolute'
}

const isLetter = (node: HtmlNode): boolean => /^\p{P}?\p{L}$/u.test(rawText([node]))

const isDropCap = (node: HtmlNode): boolean =>
  isElement(node) &&
  isLetter(node) &&
  (isFloating(node) ||
    /drop-?cap/i.test(attribute(node, 'class')) ||
    toPixels(readStyle(node, 'font-size')) >= 2 * emPx)

/** @param spacerPx - the gap that empty elements add between the two. */
function needsSpace(left: HtmlNode, right: HtmlNode, spacerPx: number): boolean {
  const gap = Math.max(measureGap(left, 'right'), spacerPx, measureGap(right, 'left'))
  const hasGap = gap >= wideGapPx || (gap >= spacePx && !(isLetter(left) && isLetter(right)))
  return (
    (hasGap || isSetApart(left) || isSetApart(right)) &&
    !isDropCap(left) &&
    /[^\s\p{Ps}\p{Pi}"']$/u.test(rawText([left])) &&
    /^(?:[\p{L}\p{N}\p{Sc}#]|[-−+.]\d)/u.test(rawText([right]))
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
      (element.name === 'svg' && containsElement([element], 'text'))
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
    const hasImage = containsElement([element], 'img', 'svg')
    return isBlock && !isLine && !hasImage
      ? [createElement('section', [element])]
      : [...createText(' '), element, ...createText(' ')]
  }
  let previous: HtmlNode | undefined
  let spacerPx = 0
  return nodes.flatMap((node) => {
    const converted = isElement(node) ? convert(node) : [node]
    if (rawText([node]) === '') {
      spacerPx += measureGap(node, 'left') + measureGap(node, 'right')
      return converted
    }
    const space = previous && needsSpace(previous, node, spacerPx) ? createText(' ') : []
    previous = node
    spacerPx = 0
    return [...space, ...converted]
  })
}
