/**
 * Converts Lexical, the text format of Ghost 5 and 6: a tree of nodes.
 *
 * Implemented here because Ghost's renderer (`@tryghost/kg-lexical-html-renderer`) needs jsdom.
 *
 * Invariant: the text of every node is kept, also within unknown nodes.
 *
 * Source: facebook/lexical (serialized nodes, format bits); TryGhost/Koenig packages/kg-default-nodes.
 */

import type { Note } from '../text/notes.ts'
import { isCard, readCard, type Piece } from './cards.ts'
import { escapeText, escapeAttribute } from '../html/escape-html.ts'
import { listOf, objectOf, numberOf, stringOf } from '../text/json-values.ts'
import { parsedJson, isJsonObject, type JsonObject } from '../../kernel/json.ts'

/** The format bits of a text node, outermost tag first. */
const formats: readonly (readonly [bit: number, name: string])[] = [
  [1, 'strong'],
  [2, 'em'],
  [4, 's'],
  [8, 'u'],
  [128, 'mark'],
  [32, 'sub'],
  [64, 'sup'],
  [16, 'code'],
]
/** Bounds the recursion. */
const depthMax = 200

/** Aborts the conversion of a document that is nested too deeply. */
class TooDeep extends Error {}

/** @returns undefined if the JSON is not a Lexical document or is nested too deeply. */
export function readLexical(json: string, notes: Note[]): readonly Piece[] | undefined {
  const root = objectOf(objectOf(parsedJson(json))['root'])
  if (!Array.isArray(root['children'])) return undefined
  try {
    return blocks(listOf(root['children']), notes, 0)
  } catch (error) {
    if (error instanceof TooDeep) return undefined
    throw error
  }
}

/** Text and links between blocks become paragraphs. */
function blocks(nodes: readonly unknown[], notes: Note[], depth: number): readonly Piece[] {
  if (depth > depthMax) throw new TooDeep()
  const pieces: Piece[] = []
  let line = ''
  const end = (): void => {
    if (line.trim() !== '') pieces.push({ kind: 'html', text: `<p>${line}</p>` })
    line = ''
  }
  for (const node of nodes) {
    const words = inline(node, notes, depth)
    if (words !== undefined) line += words
    else {
      end()
      pieces.push(...block(objectOf(node), notes, depth))
    }
  }
  end()
  return pieces
}

function block(node: JsonObject, notes: Note[], depth: number): readonly Piece[] {
  const type = stringOf(node['type'])
  const children = listOf(node['children'])
  const wrap = (name: string): readonly Piece[] => [
    { kind: 'html', text: `<${name}>${inside(children, notes, depth + 1)}</${name}>` },
  ]
  const plain = type.replace(/^extended-/, '')
  if (plain === 'paragraph') return children.length === 0 ? [] : wrap('p')
  if (plain === 'heading') return wrap(/^h[1-6]$/.exec(stringOf(node['tag']))?.[0] ?? 'h2')
  if (plain === 'quote' || plain === 'aside') return wrap('blockquote')
  if (plain === 'list') return [{ kind: 'html', text: list(node, notes, depth + 1) }]
  if (isCard(type)) return readCard(type, node, notes)
  return children.length > 0
    ? blocks(children, notes, depth + 1)
    : readCard(type, withoutShape(node), notes)
}

/** Fields that every node has. */
const shape = new Set(['type', 'version', 'format', 'children', 'direction', 'indent'])

function withoutShape(node: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(node).filter(([name]) => !shape.has(name)))
}

function list(node: JsonObject, notes: Note[], depth: number): string {
  const isNumbered = node['listType'] === 'number' || node['tag'] === 'ol'
  const start = numberOf(node['start'])
  const from = isNumbered && Number.isInteger(start) && start > 1 ? ` start="${start}"` : ''
  const name = isNumbered ? 'ol' : 'ul'
  let items = ''
  for (const child of listOf(node['children'])) {
    const item = objectOf(child)
    const inner = listOf(item['children'])
    // A nested list is an item that contains only that list: it belongs to the item before it.
    const isOfList = inner.length > 0 && inner.every((each) => objectOf(each)['type'] === 'list')
    const { type, checked } = item
    const box =
      typeof checked === 'boolean'
        ? `<input type="checkbox" disabled${checked ? ' checked' : ''}> `
        : ''
    const words = inside(type === 'listitem' ? inner : [child], notes, depth + 1)
    if (isOfList && items.endsWith('</li>')) items = `${items.slice(0, -5)}${words}</li>`
    else items += `<li>${box}${words}</li>`
  }
  return `<${name}${from}>${items}</${name}>`
}

/** The content of a block as HTML. */
function inside(nodes: readonly unknown[], notes: Note[], depth: number): string {
  if (depth > depthMax) throw new TooDeep()
  return nodes
    .map((node) => {
      const words = inline(node, notes, depth)
      if (words !== undefined) return words
      const found = objectOf(node)
      if (found['type'] === 'list') return list(found, notes, depth + 1)
      return block(found, notes, depth + 1)
        .map(({ kind, text }) => (kind === 'markdown' ? escapeText(text) : text))
        .join('')
    })
    .join('')
}

/** @returns undefined for a block. */
function inline(node: unknown, notes: Note[], depth: number): string | undefined {
  if (!isJsonObject(node)) return ''
  switch (stringOf(node['type'])) {
    case 'text':
    case 'extended-text':
    case 'tk':
      return formatted(stringOf(node['text']), numberOf(node['format']) || 0)
    case 'linebreak':
      return '<br>'
    case 'tab':
      return '\t'
    case 'link':
    case 'autolink':
    case 'at-link': {
      const words = inside(listOf(node['children']), notes, depth + 1)
      const address = stringOf(node['url'])
      if (address === '') return words
      const title = stringOf(node['title'])
      const named = title === '' ? '' : ` title="${escapeAttribute(title)}"`
      return `<a href="${escapeAttribute(address)}"${named}>${words || escapeText(address)}</a>`
    }
    case 'zwnj':
    case 'at-link-search':
      return escapeText(stringOf(node['text']))
    default:
      return undefined
  }
}

function formatted(text: string, format: number): string {
  return formats
    .filter(([bit]) => (format & bit) !== 0)
    .reduceRight((inner, [, name]) => `<${name}>${inner}</${name}>`, escapeText(text))
}
