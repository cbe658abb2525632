/**
 * Converts Mobiledoc 0.3, the text format of Ghost 2 to 4: lists of markups, atoms, cards and sections, which refer to
 * each other by index.
 * Source: bustle/mobiledoc-kit MOBILEDOC.md (0.3.x).
 */

import type { Note } from '../text/notes.ts'
import { readCard, type BodyPart } from './cards.ts'
import { escapeText, escapeAttribute } from '../html/escape-html.ts'
import { asArray, asObject, asNumber, asString } from '../text/json-values.ts'
import { tryParseJson, type JsonObject } from '../../../common/encoding/json.ts'

const markupSection = 1
const imageSection = 2
const listSection = 3
const cardSection = 10
const sectionTags = /^(?:p|h[1-6]|blockquote|aside)$/
const markupTags = /^(?:a|b|code|em|i|s|strong|sub|sup|u|mark|del)$/

export function readMobiledoc(json: string, notes: Note[]): readonly BodyPart[] | undefined {
  const document = asObject(tryParseJson(json))
  if (!Array.isArray(document['sections'])) return undefined
  return asArray(document['sections']).flatMap((section) =>
    renderSection(asArray(section), document, notes),
  )
}

function renderSection(
  section: readonly unknown[],
  document: JsonObject,
  notes: Note[],
): readonly BodyPart[] {
  const [type, first, second] = section
  const html = (text: string): readonly BodyPart[] => [{ kind: 'html', text }]
  switch (type) {
    case markupSection: {
      const content = renderMarkers(asArray(second), document)
      const name = asString(first).toLowerCase()
      const tag = sectionTags.test(name) ? name.replace('aside', 'blockquote') : 'p'
      return content === '' ? [] : html(`<${tag}>${content}</${tag}>`)
    }
    case imageSection:
      return html(`<p><img src="${escapeAttribute(asString(first))}" alt=""></p>`)
    case listSection: {
      const name = first === 'ol' ? 'ol' : 'ul'
      const items = asArray(second).map(
        (item) => `<li>${renderMarkers(asArray(item), document)}</li>`,
      )
      return html(`<${name}>${items.join('')}</${name}>`)
    }
    case cardSection: {
      const [name, payload] = asArray(asArray(document['cards'])[asNumber(first)])
      return readCard(asString(name), payload, notes)
    }
    default:
      return []
  }
}

/** A Mobiledoc marker consists of the markups to open, its text, and the number of markups to close. */
function renderMarkers(markers: readonly unknown[], document: JsonObject): string {
  const open: string[] = []
  let html = ''
  for (const marker of markers) {
    const [type, opened, closed, value] = asArray(marker)
    for (const index of asArray(opened)) {
      const [start, end] = getMarkupTags(asArray(asArray(document['markups'])[asNumber(index)]))
      open.push(end)
      html += start
    }
    // A marker of type 1 is an atom: a soft return is a line break, and others give their text.
    const [atom, text] =
      type === 1 ? asArray(asArray(document['atoms'])[asNumber(value)]) : ['', value]
    html += atom === 'soft-return' ? '<br>' : escapeText(asString(text))
    for (let left = Math.min(asNumber(closed) || 0, open.length); left > 0; left--)
      html += open.pop() ?? ''
  }
  return html + open.reverse().join('')
}

/** @returns the opening and closing tags, or empty strings for an unknown markup. */
function getMarkupTags([name, attributes]: readonly unknown[]): readonly [
  start: string,
  end: string,
] {
  const tag = asString(name).toLowerCase()
  if (tag !== 'a') return markupTags.test(tag) ? [`<${tag}>`, `</${tag}>`] : ['', '']
  const at = asArray(attributes).indexOf('href')
  const url = at === -1 ? '' : asString(asArray(attributes)[at + 1])
  return url === '' ? ['', ''] : [`<a href="${escapeAttribute(url)}">`, '</a>']
}
