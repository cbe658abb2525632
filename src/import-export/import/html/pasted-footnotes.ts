/** Converts the footnotes and endnotes of Word and LibreOffice, which are pairs of links within the document. */

import { attribute, createText, type HtmlElement } from './html-tree.ts'

const noteName = /^(?:_(?:ftn|edn)\d+|sd(?:foot|end)note\d+sym)$/

/** Replaces the text of both links with noncharacters around a label, because conversion would escape brackets. */
export function markFootnotes(elements: readonly HtmlElement[]): void {
  const links = elements.filter(({ name }) => name === 'a')
  const byTarget = new Map(links.map((link) => [attribute(link, 'href').split('#')[1], link]))
  let label = 0
  for (const note of links) {
    const name = attribute(note, 'name')
    const reference = noteName.test(name) && byTarget.get(name)
    if (!reference) continue
    reference.children = createText(`\ufdd1${++label}\ufdd2`)
    note.children = createText(`\ufdd1${label}\ufdd2: `)
  }
}

export const restoreFootnotes = (markdown: string): string =>
  markdown.replace(/\ufdd1(\d+)\ufdd2/g, '[^$1]')
