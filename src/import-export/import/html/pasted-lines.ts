/** Keeps the stanzas and indentation of pasted verse, which Markdown conversion would treat as insignificant space. */

import {
  asElement,
  attribute,
  blockNames,
  createElement,
  createText,
  flattenElements,
  hasContent,
  isElement,
  isText,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'

/** A noncharacter that stands for one space of indentation during conversion. */
const indentPlaceholder = '\ufdd0'

const verseCharsMax = 60

/** Also turns the newlines that CSS preserves into line breaks. */
export function markIndentation(
  nodes: readonly HtmlNode[],
  preservesSpace = false,
  line: { indent: number | undefined } = { indent: 0 },
): HtmlNode[] {
  function markLine(text: string): HtmlNode[] {
    if (line.indent === undefined) return createText(text)
    const content = text.trimStart()
    const space = text.slice(0, text.length - content.length)
    line.indent += (
      preservesSpace ? space.replaceAll('\t', '    ') : space.replace(/(?<!\u00a0)[^\u00a0]/g, '')
    ).length
    if (content === '') return []
    // One space is the edge of a selection.
    const indent = indentPlaceholder.repeat(line.indent > 1 ? line.indent : 0)
    line.indent = undefined
    return createText(indent + content)
  }
  return nodes.flatMap((node) => {
    if (isText(node)) {
      return (preservesSpace ? node.data.split('\n') : [node.data]).flatMap((text, index) => {
        if (index === 0) return markLine(text)
        line.indent = 0
        return [createElement('br'), ...markLine(text)]
      })
    }
    if (!isElement(node)) return []
    const style = attribute(node, 'style')
    const breaksLine = node.name === 'br' || blockNames.has(node.name)
    if (breaksLine) line.indent = 0
    if (/^(?:pre|code|tt|img|math|table)$/.test(node.name) || /mso-list/i.test(style))
      line.indent = undefined
    else {
      const isPre = /white-space(?:-collapse)?:\s*(?:pre|break-spaces)/i.test(style)
      node.children = markIndentation(node.children, isPre || (preservesSpace && !breaksLine), line)
    }
    if (breaksLine) line.indent = 0
    return [node]
  })
}

/** Moves indentation in front of any opening delimiters, and drops it in headings, list items and captions. */
export function restoreIndentation(markdown: string): string {
  return markdown
    .replace(
      /(^[> ]*|<br>)([*~`[]*)(\ufdd0+)/gm,
      (_, prefix: string, opening: string, indent: string) =>
        prefix + '&nbsp;'.repeat(indent.length) + opening,
    )
    .replaceAll(indentPlaceholder, '')
}

function asLine(node: HtmlNode): HtmlElement | undefined {
  const line = asElement(node, 'p', 'div', 'br')
  const isInline = flattenElements(line?.children ?? []).every(
    ({ name }) => name !== 'img' && !blockNames.has(name),
  )
  return isInline ? line : undefined
}

const measure = (node: HtmlNode): number => rawText([node]).trim().length

/** Word processors write each line as a paragraph, and an empty one between stanzas. */
export function joinStanzas(nodes: HtmlNode[]): HtmlNode[] {
  const inner = nodes.filter(hasContent).slice(1, -1)
  if (!inner.some((node) => asLine(node) && measure(node) === 0)) return nodes
  let stanza: HtmlElement | undefined
  return nodes.filter((node) => {
    if (!hasContent(node)) return true
    const line = measure(node) > 0 && measure(node) <= verseCharsMax ? asLine(node) : undefined
    if (stanza && line) {
      stanza.children.push(createElement('br'), ...line.children)
      return false
    }
    stanza = line
    return true
  })
}
