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
import { isCard, readCard, type BodyPart } from './cards.ts'
import { escapeText, escapeAttribute } from '../html/escape-html.ts'
import { asArray, asObject, asNumber, asString } from '../text/json-values.ts'
import { tryParseJson, isJsonObject, type JsonObject } from '../../../common/encoding/json.ts'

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
export function readLexical(json: string, notes: Note[]): readonly BodyPart[] | undefined {
  const root = asObject(asObject(tryParseJson(json))['root'])
  if (!Array.isArray(root['children'])) return undefined
  try {
    return renderBlocks(asArray(root['children']), notes, 0)
  } catch (error) {
    if (error instanceof TooDeep) return undefined
    throw error
  }
}

/** Text and links between blocks become paragraphs. */
function renderBlocks(
  nodes: readonly unknown[],
  notes: Note[],
  depth: number,
): readonly BodyPart[] {
  if (depth > depthMax) throw new TooDeep()
  const pieces: BodyPart[] = []
  let line = ''
  const end = (): void => {
    if (line.trim() !== '') pieces.push({ kind: 'html', text: `<p>${line}</p>` })
    line = ''
  }
  for (const node of nodes) {
    const html = renderInline(node, notes, depth)
    if (html !== undefined) line += html
    else {
      end()
      pieces.push(...renderBlock(asObject(node), notes, depth))
    }
  }
  end()
  return pieces
}

function renderBlock(node: JsonObject, notes: Note[], depth: number): readonly BodyPart[] {
  const type = asString(node['type'])
  const children = asArray(node['children'])
  const wrap = (name: string): readonly BodyPart[] => [
    { kind: 'html', text: `<${name}>${renderChildren(children, notes, depth + 1)}</${name}>` },
  ]
  const plain = type.replace(/^extended-/, '')
  if (plain === 'paragraph') return children.length === 0 ? [] : wrap('p')
  if (plain === 'heading') return wrap(/^h[1-6]$/.exec(asString(node['tag']))?.[0] ?? 'h2')
  if (plain === 'quote' || plain === 'aside') return wrap('blockquote')
  if (plain === 'list') return [{ kind: 'html', text: renderList(node, notes, depth + 1) }]
  if (isCard(type)) return readCard(type, node, notes)
  return children.length > 0
    ? renderBlocks(children, notes, depth + 1)
    : readCard(type, omitCommonFields(node), notes)
}

/** Fields that every node has. */
const commonFields = new Set(['type', 'version', 'format', 'children', 'direction', 'indent'])

function omitCommonFields(node: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(node).filter(([name]) => !commonFields.has(name)))
}

function renderList(node: JsonObject, notes: Note[], depth: number): string {
  const isNumbered = node['listType'] === 'number' || node['tag'] === 'ol'
  const start = asNumber(node['start'])
  const from = isNumbered && Number.isInteger(start) && start > 1 ? ` start="${start}"` : ''
  const name = isNumbered ? 'ol' : 'ul'
  let items = ''
  for (const child of asArray(node['children'])) {
    const item = asObject(child)
    const inner = asArray(item['children'])
    // A nested list is an item that contains only that list: it belongs to the item before it.
    const isNestedList =
      inner.length > 0 && inner.every((item) => asObject(item)['type'] === 'list')
    const { type, checked } = item
    const checkbox =
      typeof checked === 'boolean'
        ? `<input type="checkbox" disabled${checked ? ' checked' : ''}> `
        : ''
    const html = renderChildren(type === 'listitem' ? inner : [child], notes, depth + 1)
    if (isNestedList && items.endsWith('</li>')) items = `${items.slice(0, -5)}${html}</li>`
    else items += `<li>${checkbox}${html}</li>`
  }
  return `<${name}${from}>${items}</${name}>`
}

/** The content of a block as HTML. */
function renderChildren(nodes: readonly unknown[], notes: Note[], depth: number): string {
  if (depth > depthMax) throw new TooDeep()
  return nodes
    .map((node) => {
      const html = renderInline(node, notes, depth)
      if (html !== undefined) return html
      const child = asObject(node)
      if (child['type'] === 'list') return renderList(child, notes, depth + 1)
      return renderBlock(child, notes, depth + 1)
        .map(({ kind, text }) => (kind === 'markdown' ? escapeText(text) : text))
        .join('')
    })
    .join('')
}

/** @returns undefined for a block. */
function renderInline(node: unknown, notes: Note[], depth: number): string | undefined {
  if (!isJsonObject(node)) return ''
  switch (asString(node['type'])) {
    case 'text':
    case 'extended-text':
    case 'tk':
      return applyFormat(asString(node['text']), asNumber(node['format']) || 0)
    case 'linebreak':
      return '<br>'
    case 'tab':
      return '\t'
    case 'link':
    case 'autolink':
    case 'at-link': {
      const html = renderChildren(asArray(node['children']), notes, depth + 1)
      const url = asString(node['url'])
      if (url === '') return html
      const title = asString(node['title'])
      const titleAttribute = title === '' ? '' : ` title="${escapeAttribute(title)}"`
      return `<a href="${escapeAttribute(url)}"${titleAttribute}>${html || escapeText(url)}</a>`
    }
    case 'zwnj':
    case 'at-link-search':
      return escapeText(asString(node['text']))
    default:
      return undefined
  }
}

function applyFormat(text: string, format: number): string {
  return formats
    .filter(([bit]) => (format & bit) !== 0)
    .reduceRight((inner, [, name]) => `<${name}>${inner}</${name}>`, escapeText(text))
}
