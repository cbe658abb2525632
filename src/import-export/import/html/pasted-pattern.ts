/**
 * Describes the text that pasted HTML must show, so that the editor can check the conversion. It deliberately reads
 * the HTML without the converter's rules, except those that identify footnotes, tasks, field values, styled characters
 * and copies for screen readers.
 */

import { alignPattern, wildcard } from '../../../content/syntax/text-pattern.ts'
import {
  asElement,
  attribute,
  blockNames,
  containsElement,
  flattenElements,
  invisibleElements,
  isElement,
  isText,
  parseHtml,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { isScreenReaderCopy } from './inline-style.ts'
import { readFieldValue } from './pasted-fields.ts'
import { findPageFootnotes } from './pasted-footnotes.ts'
import { convertTaskMarker } from './pasted-lists.ts'
import { applyTextStyles } from './pasted-styles.ts'

interface Part {
  /** The pattern for the converted text. */
  readonly shown: string
  /** The pattern for the clipboard's plain text, if it differs. */
  readonly plain?: string
  /** Whether this is an inline tag, at which a stylesheet may have separated two words. */
  readonly isTag?: boolean
  readonly isField?: boolean
}

/** Enough for a list marker, a footnote label, a language name or the delimiters of a formula. */
const markup = wildcard.repeat(16)

const optionalElement =
  /^(?:button|input|img|svg|math|mjx-container|iframe|video|audio|embed|object|canvas|meter|progress|rp)$/
const optionalAttributes = Object.entries({
  role: /^(?:button|math)$/,
  class: /\bkatex|\bMathJax|mwe-math|msoDel|MsoComment|msocom/,
  'data-math': /./,
  style: /user-select:\s*none|mso-(?:element|special-character):\s*comment/i,
  // Word's tracked deletions, and the footnote marks of Word and LibreOffice.
  cite: /^mailto:/,
  href: /#(?:_ftn|_edn|sd(?:foot|end)note)/,
})
const spacingStyle =
  /display:(?!\s*inline\b(?!-))|float:\s*[lr]|position:\s*absolute|(?:margin|padding)(?:-left|-right|-inline(?:-start|-end)?)?:[^;]*[1-9]/i

function isLineNumbers(element: HtmlElement, isInCode: boolean): boolean {
  const hasClass = /line[-_]?n(?:o|um)|gutter|\blnt?\b|(?:blob|crayon)-nums?\b/i.test(
    attribute(element, 'class'),
  )
  const next = element.next && (isElement(element.next) ? element.next : element.next.next)
  const isBesideCode =
    element.name === 'td'
      ? next !== null && containsElement([next], 'pre')
      : isInCode &&
        element.prev === null &&
        element.name === 'span' &&
        (asElement(next ?? undefined, 'div') !== undefined ||
          /table-cell/.test(attribute(element, 'style')))
  return (
    (hasClass || isBesideCode) &&
    !asElement(element, 'pre', 'code') &&
    /^[\d\s]+$/.test(rawText([element]))
  )
}

/** A single word in a `<div>` above the code, which names its language. */
function findCodeHeader(pre: HtmlElement): HtmlNode | undefined {
  const elements = flattenElements(pre.children)
  const codeAt = elements.findIndex(
    (each) => each.name === 'code' || /cm-content/.test(attribute(each, 'class')),
  )
  return elements
    .slice(0, Math.max(codeAt, 0))
    .flatMap((each) => asElement(each, 'div', 'span')?.children ?? [])
    .find((node) => isText(node) && /^[\w+#-]+$/.test(node.data))
}

function isOptional(element: HtmlElement): boolean {
  const { name } = element
  if (optionalElement.test(name) || invisibleElements.has(name) || isScreenReaderCopy(element))
    return true
  if (name === 'a' && /^\s*[#¶¤§🔗]\s*$/u.test(rawText([element]))) return true
  if (attribute(element, 'role') === 'img' && /^[☐☑]$/.test(rawText([element]))) return true
  if (name === 'ins' || name === 'pre') return false
  return optionalAttributes.some(([key, pattern]) => pattern.test(attribute(element, key)))
}

/** An attribute may become text, as the URL of a frame and the TeX of a formula do. */
function maskElement(element: HtmlElement): string {
  const texts = flattenElements([element]).flatMap(({ name, attribs }) =>
    Object.entries(attribs)
      .filter(
        ([key]) => /alt|title|label|tex|math|value/.test(key) || (key === 'src' && name !== 'img'),
      )
      .map(([, value]) => value)
      .concat(name.startsWith('m') || 'data-mml-node' in attribs ? markup : ''),
  )
  return markup + wildcard.repeat(2 * (rawText([element]) + texts.join('')).length)
}

/** Markdown has only decimal numbers, so other markers may change. */
function readMarker(marker: string): Part {
  const number = /^\s*(\d+)[.)]\s*$/.exec(marker)?.[1]
  return {
    shown:
      number === undefined ? markup + wildcard.repeat(marker.length) : ` ${number}${wildcard} `,
    plain: markup,
  }
}

function numberItems(list: HtmlElement, markers: Map<HtmlNode, string>): void {
  const items = list.children.flatMap((child) => asElement(child, 'li') ?? [])
  const step = 'reversed' in list.attribs ? -1 : 1
  const isDecimal = (element: HtmlElement): boolean =>
    !/[ai]/i.test(attribute(element, 'type')) &&
    !/list-style(?:-type)?:(?![^;]*decimal(?!-))|display:(?!\s*list-item)/.test(
      attribute(element, 'style'),
    )
  const hasNumbers = isDecimal(list)
  let number = Number(attribute(list, 'start') || (step < 0 ? items.length : 1))
  for (const item of items) {
    number = Number(attribute(item, 'value') || number)
    const isShown = hasNumbers && isDecimal(item) && rawText([item]).trim() !== ''
    markers.set(item, isShown ? `${number}.` : '')
    number += step
  }
}

/** Whether the element's start and end must, may or must not separate words. */
function readEdge(element: HtmlElement, parentStyle: string, isInCode: boolean): Part {
  const style = attribute(element, 'style')
  const isItem = /display:[^;]*(?:flex|grid)/.test(parentStyle)
  const isBlock =
    element.name === 'br' || blockNames.has(element.name) || /display:\s*block/.test(style)
  const isInLine = /display:\s*inline|float:\s*[lr]/.test(style) || (isInCode && isItem)
  if (isBlock && !isInLine) return { shown: ' ' }
  const isCodeLine = isInCode && /line/.test(attribute(element, 'class'))
  const isSpaced =
    isBlock || element.name === 'marquee' || isItem || isCodeLine || spacingStyle.test(style)
  return { shown: isSpaced ? wildcard : '', isTag: true }
}

/** The HTML has a field's initial value, so the plain text must confirm it. Dates are localised there. */
function readField(field: HtmlElement, value: string): Part {
  const isDate = /date|time|month|week/.test(attribute(field, 'type'))
  const plain = isDate ? markup : value || attribute(field, 'placeholder')
  return { shown: ` ${value} `, plain, isField: true }
}

function readParts(nodes: readonly HtmlNode[]): Part[] {
  const parts: Part[] = []
  const markers = new Map<HtmlNode, string>()
  const rewritten = new Set<HtmlNode>()
  const footnotes = findPageFootnotes(flattenElements(nodes))
  const notes = new Set(footnotes.map(({ item }) => item))
  const noteLinks = new Set(footnotes.flatMap((note) => [...note.references, ...note.backlinks]))
  let codeHeader: HtmlNode | undefined
  function visit(node: HtmlNode, parentStyle: string, isInCode: boolean): void {
    if (isText(node) && rewritten.has(node))
      parts.push({ shown: node.data, plain: wildcard.repeat(node.data.length) })
    else if (isText(node)) parts.push({ shown: node === codeHeader ? markup : node.data })
    if (!isElement(node) || node.name === 'style' || node.name === 'title') return
    const { name } = node
    const style = attribute(node, 'style')
    const edge = readEdge(node, parentStyle, isInCode)
    if (name === 'pre') codeHeader = findCodeHeader(node)
    if (name === 'ol') numberItems(node, markers)
    convertTaskMarker(node)
    const value = readFieldValue(node)
    if (value !== undefined) parts.push(readField(node, value))
    else if (noteLinks.has(node) || isOptional(node) || isLineNumbers(node, isInCode))
      parts.push({ shown: maskElement(node) })
    else if (/mso-list:\s*Ignore/i.test(style)) parts.push(readMarker(rawText([node])))
    else {
      parts.push(edge)
      const marker = notes.has(node) ? '' : markers.get(node)
      if (marker !== undefined) parts.push(readMarker(marker))
      // The plain text may be Markdown, or have list markers, URLs and a default summary.
      else if (/^(?:li|pre|details)$/.test(name)) parts.push({ shown: '', plain: markup })
      const start = parts.length
      for (const child of node.children) visit(child, style, isInCode || name === 'pre')
      // The plain text lacks the content of a collapsed section.
      if (name === 'details' && !('open' in node.attribs)) {
        const shown = parts
          .splice(start)
          .map((part) => part.shown)
          .join('')
        parts.push({ shown, plain: wildcard.repeat(keepLetters(shown).length) })
      }
      const target = attribute(node, 'href') + attribute(node, 'title')
      parts.push({ shown: '', plain: wildcard.repeat(target.length) }, edge)
    }
  }
  for (const node of applyTextStyles(nodes, rewritten)) visit(node, '', false)
  return parts
}

/** Case may differ, because of CSS. */
const keepLetters = (text: string): string =>
  text
    .normalize('NFKD')
    .toUpperCase()
    .replace(/[^\p{L}\p{N}\ufdd3]/gu, '')

/**
 * Adds the word boundaries that only the plain text has.
 * @returns undefined if that has other words.
 */
function addBoundaries(parts: readonly Part[], text: string): string | undefined {
  const words = text.split(/\s+/).map(keepLetters)
  const letters = parts.map(({ shown, plain }) => keepLetters(plain ?? shown))
  const offsets = alignPattern(letters.join(''), words.join(''))?.values()
  if (offsets === undefined) return undefined
  let length = 0
  const wordEnds = new Set(words.map((word) => (length += word.length)))
  const shown = parts.map((part) => part.shown)
  let offset: number | undefined
  /** What lies between the previous letter and the next. */
  let gap = { start: -1, text: '', tag: -1 }
  for (const [index, part] of parts.entries()) {
    const own = letters[index] ?? ''
    if (own.includes(wildcard)) offset = undefined
    if (part.isTag) gap.tag = index
    else if (own === '' || own.includes(wildcard)) gap.text += part.shown
    else {
      offset ??= offsets.next().value ?? 0
      const edges = part.shown.split(/[\p{L}\p{N}]+/u)
      const isJoined = gap.start === offset && !/\s/.test(gap.text + (edges[0] ?? ''))
      if (isJoined && gap.tag >= 0 && wordEnds.has(offset)) shown[gap.tag] = ' '
      offset += own.length
      gap = { start: offset, text: edges.at(-1) ?? '', tag: -1 }
    }
  }
  return shown.join('')
}

/** @param text - the clipboard's plain text, if any. Where it disagrees with the HTML, it is the pattern. */
export function createPastedPattern(html: string, text: string): string {
  const parts = readParts(parseHtml(html) ?? [])
  if (text.trim() === '') return parts.map(({ shown }) => shown).join('')
  // Not every application includes fields in the plain text.
  const withoutFields = parts.map((part) => (part.isField ? { ...part, plain: '' } : part))
  return addBoundaries(parts, text) ?? addBoundaries(withoutFields, text) ?? text
}
