/** Converts footnotes. In Word and LibreOffice they are pairs of links, and on web pages links to list items. */

import {
  asElement,
  attribute,
  createElement,
  createText,
  flattenElements,
  hasContent,
  isElement,
  rawText,
  soleNode,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { prefixLines } from './list-markdown.ts'
import { readList } from './list-markers.ts'

const noteName = /^(?:_(?:ftn|edn)\d+|sd(?:foot|end)note\d+sym)$/

interface PageFootnote {
  readonly item: HtmlElement
  readonly references: readonly HtmlElement[]
  readonly backlinks: readonly HtmlElement[]
}

const readFragment = (link: HtmlElement): string => attribute(link, 'href').split('#')[1] ?? ''

const isWithin = ({ parent }: HtmlNode, test: (ancestor: HtmlNode) => boolean): boolean =>
  parent !== null && (test(parent) || isWithin(parent, test))

/** The link, or the `<sup>` that contains nothing else. */
function widenReference(link: HtmlElement): HtmlElement {
  const sup = asElement(link.parent ?? undefined, 'sup')
  return sup && sup.children.length <= 3 && soleNode(sup.children) ? sup : link
}

/** Finds the notes that were copied together with a reference. A post would not show any other. */
export function findPageFootnotes(elements: readonly HtmlElement[]): PageFootnote[] {
  const markers = elements.filter(
    (each) =>
      each.name === 'a' &&
      readFragment(each) !== '' &&
      /^\[?(?:\d+|[a-z*†])\]?$/.test(rawText([each]).trim()) &&
      !isWithin(
        each,
        (node) => asElement(node, 'pre', 'code', 'figcaption', 'template') !== undefined,
      ),
  )
  const byTarget = Map.groupBy(markers, readFragment)
  return elements.flatMap((item) => {
    const id = attribute(item, 'id')
    const links = item.name === 'li' && byTarget.get(id)
    const list = asElement(item.parent ?? undefined, 'ol')
    if (!links || !list) return []
    byTarget.delete(id)
    // A definition cannot be nested in another block.
    const isNested = isWithin(
      list,
      (node) => asElement(node, 'li', 'blockquote', 'table', 'template') !== undefined,
    )
    if (isNested || links.every((link) => isWithin(link, (node) => node === list))) return []
    const references = links.map(widenReference)
    const ids = new Set([...links, ...references].map(({ attribs }) => attribs['id']))
    const backlinks = flattenElements(item.children).filter(
      (each) =>
        attribute(each, 'class') === 'mw-cite-backlink' ||
        ids.has(readFragment(each)) ||
        /fnref/.test(readFragment(each)),
    )
    const isNote = backlinks.length > 0 || /\bfn|note/.test(id)
    return isNote && rawText([item]).trim() !== rawText(backlinks).trim()
      ? [{ item, references, backlinks }]
      : []
  })
}

function replaceWithText(element: HtmlElement, text: string): void {
  Object.assign(element, { name: 'span', attribs: {}, children: createText(text) })
}

/**
 * Items without a label keep their numbers.
 * @param labels - by the id of the item.
 */
function markDefinitions(list: HtmlElement, labels: ReadonlyMap<string, number>): void {
  const { before: output, items } = readList(list)
  for (const { element, number, type } of items) {
    const label = labels.get(attribute(element, 'id'))
    const open = asElement(output.at(-1), 'ol')
    if (label !== undefined)
      output.push(
        createElement('section', createText(`\ufdd6${label}`)),
        createElement('section', element.children),
        createElement('section', createText('\ufdd7')),
      )
    else if (open) open.children.push(element)
    else output.push(createElement('ol', [element], { start: String(number), type }))
  }
  Object.assign(list, { name: 'section', attribs: {}, children: output })
  // The page draws its own rule above the footnotes.
  const previous = list.prev && (hasContent(list.prev) ? list.prev : list.prev.prev)
  const rule = asElement(previous ?? undefined, 'hr')
  if (rule) replaceWithText(rule, '')
}

/**
 * Writes labels with noncharacters, because conversion would escape brackets.
 *
 * @returns whether there are any footnotes.
 */
export function markFootnotes(elements: readonly HtmlElement[]): boolean {
  const links = elements.filter(({ name }) => name === 'a')
  const byTarget = new Map(links.map((link) => [readFragment(link), link]))
  let label = 0
  for (const note of links) {
    const name = attribute(note, 'name')
    const reference = noteName.test(name) && byTarget.get(name)
    if (!reference) continue
    reference.children = createText(`\ufdd1${++label}\ufdd2`)
    note.children = createText(`\ufdd1${label}\ufdd2: `)
  }
  const notes = findPageFootnotes(elements)
  const labels = new Map<string, number>()
  for (const { item, references, backlinks } of notes) {
    labels.set(attribute(item, 'id'), ++label)
    for (const reference of references) replaceWithText(reference, `\ufdd1${label}\ufdd2`)
    for (const backlink of backlinks) replaceWithText(backlink, '')
  }
  for (const list of new Set(notes.map(({ item }) => item.parent)))
    if (list && isElement(list)) markDefinitions(list, labels)
  return label > 0
}

export const restoreFootnotes = (markdown: string): string =>
  markdown
    .replace(/\ufdd1(\d+)\ufdd2/g, '[^$1]')
    .replace(/\ufdd6(\d+)\n([^\ufdd6\ufdd7]*)\ufdd7/g, (_, label: string, note: string) =>
      prefixLines(note.trim(), `[^${label}]: `, '    '),
    )
