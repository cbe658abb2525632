/**
 * Converts Mobiledoc 0.3, the text format of Ghost 2 to 4: lists of markups, atoms, cards and sections, which refer to
 * each other by index.
 * Source: bustle/mobiledoc-kit MOBILEDOC.md (0.3.x).
 */

import type { Note } from '../text/notes.ts'
import { readCard, type Piece } from './cards.ts'
import { escapeText, escapeAttribute } from '../html/escape-html.ts'
import { listOf, objectOf, numberOf, stringOf } from '../text/json-values.ts'
import { parsedJson, type JsonObject } from '../../kernel/json.ts'

const markupSection = 1
const imageSection = 2
const listSection = 3
const cardSection = 10
const sectionTags = /^(?:p|h[1-6]|blockquote|aside)$/
const markupTags = /^(?:a|b|code|em|i|s|strong|sub|sup|u|mark|del)$/

export function readMobiledoc(json: string, notes: Note[]): readonly Piece[] | undefined {
  const document = objectOf(parsedJson(json))
  if (!Array.isArray(document['sections'])) return undefined
  return listOf(document['sections']).flatMap((section) => read(listOf(section), document, notes))
}

function read(section: readonly unknown[], document: JsonObject, notes: Note[]): readonly Piece[] {
  const [type, first, second] = section
  const html = (text: string): readonly Piece[] => [{ kind: 'html', text }]
  switch (type) {
    case markupSection: {
      const words = line(listOf(second), document)
      const name = stringOf(first).toLowerCase()
      const tag = sectionTags.test(name) ? name.replace('aside', 'blockquote') : 'p'
      return words === '' ? [] : html(`<${tag}>${words}</${tag}>`)
    }
    case imageSection:
      return html(`<p><img src="${escapeAttribute(stringOf(first))}" alt=""></p>`)
    case listSection: {
      const name = first === 'ol' ? 'ol' : 'ul'
      const items = listOf(second).map((item) => `<li>${line(listOf(item), document)}</li>`)
      return html(`<${name}>${items.join('')}</${name}>`)
    }
    case cardSection: {
      const [name, payload] = listOf(listOf(document['cards'])[numberOf(first)])
      return readCard(stringOf(name), payload, notes)
    }
    default:
      return []
  }
}

/** Each marker opens some markups, has a text, and closes some open markups. */
function line(markers: readonly unknown[], document: JsonObject): string {
  const open: string[] = []
  let html = ''
  for (const marker of markers) {
    const [type, opened, closed, value] = listOf(marker)
    for (const index of listOf(opened)) {
      const [start, end] = markup(listOf(listOf(document['markups'])[numberOf(index)]))
      open.push(end)
      html += start
    }
    // A marker of type 1 is an atom: a soft return is a line break, and others give their text.
    const [atom, text] =
      type === 1 ? listOf(listOf(document['atoms'])[numberOf(value)]) : ['', value]
    html += atom === 'soft-return' ? '<br>' : escapeText(stringOf(text))
    for (let left = Math.min(numberOf(closed) || 0, open.length); left > 0; left--)
      html += open.pop() ?? ''
  }
  return html + open.reverse().join('')
}

/** @returns the opening and closing tags, or empty strings for an unknown markup. */
function markup([name, attributes]: readonly unknown[]): readonly [start: string, end: string] {
  const tag = stringOf(name).toLowerCase()
  if (tag !== 'a') return markupTags.test(tag) ? [`<${tag}>`, `</${tag}>`] : ['', '']
  const at = listOf(attributes).indexOf('href')
  const address = at === -1 ? '' : stringOf(listOf(attributes)[at + 1])
  return address === '' ? ['', ''] : [`<a href="${escapeAttribute(address)}">`, '</a>']
}
