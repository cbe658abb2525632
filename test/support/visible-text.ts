/** Extracts the visible text of HTML, collapsing whitespace as browsers do. */

import { DomHandler, Parser } from 'htmlparser2'

type Node = DomHandler['root']['children'][number]

/** These elements add no whitespace around their content. */
const inlineElements = new Set([
  ...[
    'a',
    'abbr',
    'b',
    'bdi',
    'bdo',
    'cite',
    'code',
    'del',
    'dfn',
    'em',
    'font',
    'i',
    'img',
    'ins',
  ],
  ...['kbd', 'mark', 'q', 's', 'samp', 'small', 'span', 'strong', 'sub', 'sup', 'tt', 'u', 'var'],
  ...['wbr', 'time', 'ruby', 'rt', 'rp', 'acronym', 'big', 'strike', 'label'],
])

/** @returns the text as a single line. */
export function extractVisibleText(html: string): string {
  const handler = new DomHandler()
  new Parser(handler, { decodeEntities: true }).end(html)
  const text = collectText(handler.root.children)
  // The zero-width space between adjacent code spans is invisible.
  return text.replaceAll('\u200b', '').replace(/\s+/g, ' ').trim()
}

function collectText(nodes: readonly Node[]): string {
  return nodes
    .map((node) => {
      if (node.nodeType === 3) return 'data' in node ? node.data : ''
      if (!('attribs' in node)) return ''
      const inner = collectText(node.children)
      return inlineElements.has(node.name) ? inner : ` ${inner} `
    })
    .join('')
}
