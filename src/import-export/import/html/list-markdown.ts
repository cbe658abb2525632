/** Writes HTML lists as Markdown, with the numbers that a browser shows. */

import {
  asElement,
  attribute,
  hasContent,
  isElement,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { fitsMarkdownList, readList, writeMarkersAsText, type ListItem } from './list-markers.ts'

type RenderBlocks = (nodes: readonly HtmlNode[]) => readonly string[]

/** @param isPost - false for a comment, which has neither HTML nor checkboxes. */
export function renderList(
  list: HtmlElement,
  isPost: boolean,
  render: RenderBlocks,
): readonly string[] {
  const { before, items } = readList(list)
  const isNumbered = list.name === 'ol'
  if (isNumbered && !fitsMarkdownList(items))
    return isPost
      ? [...render(before), renderHtmlList(items, render)]
      : render(writeMarkersAsText(list))
  const output = items.flatMap(({ element, marker }) => {
    const blocks = render(element.children)
    // In a comment, "1. 1. " and "1. - 1. " start dates, so a nested list gets the other delimiter.
    const avoided = /^- \d+\. /.test(blocks[0] ?? '') ? '-' : marker
    const inner = isNumbered && !isPost ? separateLists([avoided, ...blocks]).slice(1) : blocks
    // The markers of nested empty list items would be parsed as a thematic break.
    if (inner.length === 0 && !isNumbered) return []
    return [
      {
        inner: withCheckbox(inner, isPost ? readCheckbox(element) : ''),
        mark: isNumbered ? `${marker} ` : '- ',
      },
    ]
  })
  // Only a list that has bullets or starts at 1 can follow a paragraph without a blank line.
  const isLoose = output.some(({ inner }) =>
    inner.slice(1).some((block) => !/^(?:[-*]|1[.)]) /.test(block)),
  )
  const separator = isLoose ? '\n\n' : '\n'
  const lines = output.map(
    ({ inner, mark }) =>
      prefixLines(inner.join(separator), mark, ' '.repeat(mark.length)) || mark.trimEnd(),
  )
  return [...render(before), lines.join(separator)]
}

/** The blank lines make the content of each item Markdown. */
function renderHtmlList(items: readonly ListItem[], render: RenderBlocks): string {
  const type = items[0]?.type ?? '1'
  const lines = items.map(({ element, number }, index) => {
    const value = number === (items[index - 1]?.number ?? 0) + 1 ? '' : ` value="${number}"`
    return [`<li${value}>`, ...render(element.children), '</li>'].join('\n\n')
  })
  return [type === '1' ? '<ol>' : `<ol type="${type}">`, ...lines, '</ol>'].join('\n')
}

/** The checkbox at the beginning of an item. */
function readCheckbox({ children }: HtmlElement): '' | '[x] ' | '[ ] ' {
  for (const child of children.filter(hasContent)) {
    if (!isElement(child) || asElement(child, 'ul', 'ol')) break
    if (child.name === 'input' && attribute(child, 'type').toLowerCase() === 'checkbox')
      return 'checked' in child.attribs ? '[x] ' : '[ ] '
    const box = readCheckbox(child)
    if (box !== '' || rawText([child]).trim() !== '') return box
  }
  return ''
}

function withCheckbox(inner: readonly string[], box: string): readonly string[] {
  const [first, ...rest] = inner
  if (first === undefined || /^(?:(?:[-*>|]|#+|\d+[.)]) |```)/.test(first)) return inner
  return [box + first, ...rest]
}

const otherDelimiter: Readonly<Record<string, string>> = { '-': '*', '*': '-', '.': ')', ')': '.' }
const readDelimiter = (block = ''): string | undefined =>
  /^(?:[-*]|\d{1,9}[.)])(?=[ \n]|$)/.exec(block)?.[0].at(-1)

/** Gives the second of two adjacent lists a different marker, so that Markdown does not merge them. */
export function separateLists(blocks: readonly string[]): readonly string[] {
  const output: string[] = []
  for (const block of blocks) {
    const delimiter = readDelimiter(block)
    const other = delimiter === readDelimiter(output.at(-1)) && otherDelimiter[delimiter ?? '']
    output.push(other ? block.replace(/^(\d*)[-*.)]/gm, `$1${other}`) : block)
  }
  return output
}

/**
 * @param first - the prefix for the first line.
 * @param rest - the prefix for the other lines.
 */
export function prefixLines(text: string, first: string, rest: string): string {
  if (text === '') return ''
  return text
    .split('\n')
    .map((line, at) => (line === '' ? rest.trimEnd() : (at === 0 ? first : rest) + line))
    .join('\n')
}
