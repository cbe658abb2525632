/**
 * Turns pasted lists into ones that the editor can show. Word writes each item as a paragraph that starts with its
 * marker, and Word for the web as a list of its own.
 */

import {
  asElement,
  attribute,
  containsElement,
  createElement,
  flattenElements,
  hasContent,
  isElement,
  isText,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { readStyle } from './inline-style.ts'
import { fitsMarkdownList, prependMarker, readList, writeMarkersAsText } from './list-markers.ts'
import { createCheckbox } from './structure.ts'

interface Item {
  readonly level: number
  /** Empty for a bullet. */
  readonly marker: string
  readonly content: HtmlElement
}

interface OpenList {
  readonly level: number
  readonly list: HtmlElement
}

/** The last number at each level of each list, for markers such as "2.1". */
type Counters = Map<string, string>

/** In the Symbol and Wingdings fonts, single letters are bullets. */
const bullet = /^(?:[^\p{L}\p{N}]*|[a-z\u00a1-\u017f])$/u

function readWordItem(content: HtmlElement): Item[] | undefined {
  if (!/^(?:p|h[1-6])$/.test(content.name)) return undefined
  const level = /level([1-9])/.exec(readStyle(content, 'mso-list'))?.[1]
  const label = flattenElements(content.children).find(
    (each) => readStyle(each, 'mso-list') === 'ignore',
  )
  if (level === undefined && label === undefined) return undefined
  const marker = rawText(label?.children.splice(0) ?? []).trim()
  const isEmpty = rawText([content]).trim() === '' && !containsElement([content], 'img')
  const isBullet = bullet.test(marker)
  return isEmpty && isBullet
    ? []
    : [{ level: Number(level ?? 1), marker: isBullet ? '' : marker, content }]
}

function isWebList(node: HtmlNode): boolean {
  const children = asElement(node, 'div', 'ul', 'ol')?.children.filter(hasContent) ?? []
  const isItem = (child: HtmlNode): boolean =>
    asElement(child, 'li')?.attribs['data-aria-level'] !== undefined
  return children.length > 0 && children.every(asElement(node, 'div') ? isWebList : isItem)
}

function readWebItems(list: HtmlElement, counters: Counters): Item[] {
  if (list.name === 'div')
    return list.children.filter(isElement).flatMap((child) => readWebItems(child, counters))
  return readList(list).items.map(({ element, marker }) => {
    const level = Math.min(Number.parseInt(attribute(element, 'data-aria-level'), 10) || 1, 9)
    const id = attribute(element, 'data-listid')
    counters.set(`${id}%${level}`, marker.slice(0, -1))
    const format = attribute(element, 'data-leveltext')
    const text = format.replace(/%\d/g, (key) => counters.get(id + key) ?? key)
    const shown = text === format || text.includes('%') ? marker : text
    return {
      level,
      marker: list.name === 'ol' ? shown : '',
      content: createElement('div', element.children),
    }
  })
}

/** @param open - the open lists, innermost last. */
function addItem(output: HtmlNode[], open: OpenList[], { level, marker, content }: Item): void {
  const start = /^([1-9]\d*)[.)]$/.exec(marker)?.[1]
  const name = marker === '' ? 'ul' : start === undefined ? 'div' : 'ol'
  const continues = ({ list }: OpenList): boolean =>
    list.name === name &&
    (name !== 'ol' || Number(attribute(list, 'start')) + list.children.length === Number(start))
  open.length =
    open.findLastIndex((each) => each.level < level || (each.level === level && continues(each))) +
    1
  if (open.at(-1)?.level !== level) {
    const list = createElement(name, [], start === undefined ? {} : { start })
    const siblings = open.at(-1)?.list.children.findLast(isElement)?.children ?? output
    siblings.push(list)
    open.push({ level, list })
  }
  open
    .at(-1)
    ?.list.children.push(
      name === 'div'
        ? createElement('div', [prependMarker(marker, content)])
        : createElement('li', [content]),
    )
}

/** @returns undefined if the node shows nothing. */
function startsWithParagraph(node: HtmlNode): boolean | undefined {
  if (!isElement(node)) return hasContent(node) || undefined
  if (/^(?:h[1-6r]|[uo]l|pre|table|blockquote|figure|video|audio)$/.test(node.name)) return false
  return (
    node.name === 'img' || node.children.map(startsWithParagraph).find((each) => each !== undefined)
  )
}

/** In the editor, a list counts up and each item starts with a paragraph. It would show any other list as source. */
export function simplifyList(list: HtmlElement): HtmlNode[] {
  const { before, items } = readList(list)
  const isEditable = items.every(({ element }) => startsWithParagraph(element) !== false)
  if (list.name === 'ol')
    return isEditable && fitsMarkdownList(items) ? [list] : writeMarkersAsText(list)
  const output = [createElement('section', before)]
  for (const { element } of items) {
    const open = asElement(output.at(-1), 'ul')
    if (startsWithParagraph(element) === false) output.push(createElement('div', element.children))
    else if (open) open.children.push(element)
    else output.push(createElement('ul', [element]))
  }
  return isEditable ? [list] : output
}

export function buildWordLists(
  nodes: readonly HtmlNode[],
  counters: Counters = new Map(),
): HtmlNode[] {
  const output: HtmlNode[] = []
  let open: OpenList[] = []
  for (const node of nodes) {
    const items =
      isElement(node) && (isWebList(node) ? readWebItems(node, counters) : readWordItem(node))
    for (const item of items || []) {
      if (flattenElements([item.content]).some(({ name }) => /^h[1-6]$/.test(name))) {
        open = []
        output.push(prependMarker(item.marker, item.content))
      } else addItem(output, open, item)
    }
    if (items) continue
    if (isElement(node)) node.children = buildWordLists(node.children, counters)
    if (hasContent(node) && !asElement(node, 'o:p', 'meta', 'link')) open = []
    output.push(node)
  }
  return output
}

const isInTable = ({ parent }: HtmlNode): boolean =>
  parent !== null && (asElement(parent, 'table') !== undefined || isInTable(parent))

/** Notion writes a task as `<li>[x] Text</li>`. A table cell cannot have tasks, so it keeps the brackets. */
export function convertTaskMarker(item: HtmlElement): void {
  if (item.name !== 'li' || !asElement(item.parent ?? undefined, 'ul')) return
  const { children } = asElement(item.children.find(hasContent), 'p') ?? item
  const first = children.find(hasContent)
  if (first === undefined || !isText(first)) return
  const [marker] = /^\s*\[[x\s]\]\s/i.exec(first.data) ?? []
  if (marker === undefined || isInTable(item) || rawText(children).trim() === marker.trim()) return
  first.data = first.data.slice(marker.length)
  children.unshift(createCheckbox(/x/i.test(marker)))
}
