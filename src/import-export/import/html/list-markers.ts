/** Reads the markers that a browser shows for `<ol>`. A Markdown list can only count up in decimal numbers. */

import {
  asElement,
  attribute,
  createElement,
  createText,
  hasContent,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { readStyle } from './inline-style.ts'

export interface ListItem {
  readonly element: HtmlElement
  readonly number: number
  /** A value of the `type` attribute. */
  readonly type: string
  readonly marker: string
}

const romanDigits = Object.entries({
  m: 1000,
  cm: 900,
  d: 500,
  cd: 400,
  c: 100,
  xc: 90,
  l: 50,
  xl: 40,
  x: 10,
  ix: 9,
  v: 5,
  iv: 4,
  i: 1,
})

function toRoman(number: number): string {
  const digit = romanDigits.find(([, value]) => value <= number)
  return digit === undefined ? '' : digit[0] + toRoman(number - digit[1])
}

const toLetters = (number: number): string =>
  number < 1
    ? ''
    : toLetters(Math.floor((number - 1) / 26)) + String.fromCharCode(97 + ((number - 1) % 26))

function formatNumber(number: number, type: string): string {
  const isRoman = /i/i.test(type)
  if (type === '1' || number < 1 || (isRoman && number > 3999)) return String(number)
  const text = isRoman ? toRoman(number) : toLetters(number)
  return /[AI]/.test(type) ? text.toUpperCase() : text
}

function readType(element: HtmlElement): string | undefined {
  const style = readStyle(element, 'list-style-type') || readStyle(element, 'list-style')
  if (style.includes('decimal')) return '1'
  const [, letterCase, system] = /(lower|upper)-(alpha|latin|roman)/.exec(style) ?? []
  if (system === undefined) return /^[1ai]$/i.exec(attribute(element, 'type'))?.[0]
  const type = system === 'roman' ? 'i' : 'a'
  return letterCase === 'upper' ? type.toUpperCase() : type
}

function readInteger(element: HtmlElement, name: string): number | undefined {
  const number = Number.parseInt(attribute(element, name), 10)
  return Math.abs(number) < 2 ** 31 ? number : undefined
}

/**
 * Content between items has no number, and joins the item above. Google Docs nests lists in this way.
 *
 * @returns the items, and the content before the first.
 */
export function readList(list: HtmlElement): { before: HtmlNode[]; items: ListItem[] } {
  const before: HtmlNode[] = []
  const elements: HtmlElement[] = []
  let between = before
  for (const child of list.children.flatMap(unwrapItems)) {
    const item = asElement(child, 'li')
    if (item === undefined) between.push(child)
    else {
      between = []
      elements.push(
        createElement('li', [...item.children, createElement('div', between)], item.attribs),
      )
    }
  }
  const step = 'reversed' in list.attribs ? -1 : 1
  const listType = readType(list) ?? '1'
  let next = readInteger(list, 'start') ?? (step < 0 ? elements.length : 1)
  const items = elements.map((element) => {
    const number = readInteger(element, 'value') ?? next
    const type = readType(element) ?? listType
    next = number + step
    return { element, number, type, marker: `${formatNumber(number, type)}.` }
  })
  return { before, items }
}

function unwrapItems(node: HtmlNode): HtmlNode[] {
  const wrapper = asElement(node, 'div', 'span', 'font', 'a', 'b', 'strong', 'i', 'em', 'p')
  const children = wrapper?.children.flatMap(unwrapItems) ?? []
  return children.some((child) => asElement(child, 'li')) ? children : [node]
}

export const fitsMarkdownList = (items: readonly ListItem[]): boolean =>
  items.every(
    ({ number, marker }, index) =>
      /^\d{1,9}\.$/.test(marker) && number - index === items[0]?.number,
  )

/** Puts the marker at the start of the first line. */
export function prependMarker(marker: string, element: HtmlElement): HtmlElement {
  const first = asElement(
    element.children.find(hasContent),
    'p',
    'div',
    'section',
    'h1',
    'h2',
    'h3',
    'h4',
    'h5',
    'h6',
  )
  if (first) prependMarker(marker, first)
  else element.children.unshift(...createText(`${marker} `))
  return element
}

/** Turns a numbered list into paragraphs that start with their markers. */
export function writeMarkersAsText(list: HtmlElement): HtmlNode[] {
  const { before, items } = readList(list)
  return [
    createElement('section', before),
    ...items.map(({ marker, element }) =>
      prependMarker(marker, createElement('div', element.children)),
    ),
  ]
}
