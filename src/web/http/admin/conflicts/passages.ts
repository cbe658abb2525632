/** Renders the versions of a passage, and marks the words in which they differ. */

import { DomUtils, parseDocument } from 'htmlparser2'

import { diffTexts } from '../../../../../buckets/text/diff.ts'
import type { Range } from '../../../../../buckets/text/hunks.ts'
import { subtract } from '../../../../../buckets/text/similarity.ts'
import { escapeHtml, oneLine, trimmedParts } from '../../../../common/text.ts'
import { parseFormattedText, type FormattedNode } from '../diff/formatted-text.ts'

type Token = { readonly markup: string } | { readonly text: string }

export interface Passage {
  readonly source: string
  readonly tokens: readonly Token[]
  /** The text that a reader sees. */
  readonly visible: string
  /** Identifies the rest of the source, such as URLs, comments and formatting. */
  readonly invisible: string
  /** For a figure: the tags that have attributes, which are the same whether its source is Markdown or HTML. */
  readonly figureTags?: string | undefined
}

/** A passage with more blocks is abridged. */
const blocksMax = 6

/** List markers and table borders. The rendering shows what they mean. */
const visibleSyntax = /^[ \t]*(?:[-*+]|\d+[.)]) |\|/gm

const figureSource = /^(?:\[?!\[.*\)|<figure[^]*<\/figure>)$/

function tokenize(node: FormattedNode): readonly Token[] {
  if (node.type === 'text') return [node]
  if (node.type === 'object') return [{ markup: node.html }]
  if (node.type === 'attribute') return []
  const { name, attributes } = node
  const children = node.children.flatMap(tokenize)
  // Otherwise, the cells of a row would be compared as one word.
  if (name === 'td' || name === 'th') children.push({ text: ' ' })
  return [{ markup: `<${name}${attributes}>` }, ...children, { markup: `</${name}>` }]
}

/** The characters of `source` that `visible` lacks, sorted and without whitespace. */
function subtractCharacters(source: string, visible: string): string {
  const counts = new Map<string, number>()
  for (const each of source.replace(/\s/g, '')) counts.set(each, (counts.get(each) ?? 0) + 1)
  for (const each of visible) counts.set(each, (counts.get(each) ?? 0) - 1)
  const repeated = Array.from(counts, ([each, count]) => each.repeat(Math.max(0, count)))
  return repeated.sort().join('')
}

/** @param html - the sanitised rendering of `source`. Omit it for plain text. */
export function parsePassage(source: string, html?: string): Passage {
  if (html === undefined)
    return { source, tokens: [{ text: source }], visible: source, invisible: '' }
  const tokens = parseFormattedText(html).flatMap(tokenize)
  const visible = tokens.map((token) => ('text' in token ? token.text : '')).join('')
  const urls = html.match(/ (?:href|src)="[^#"][^"]*/g) ?? []
  const invisible = subtractCharacters(source.replace(visibleSyntax, ''), visible) + urls.join()
  const isFigure = figureSource.test(source.trim()) && !/<!--|\n\n/.test(source)
  const figureTags = isFigure ? html.match(/<\w+ [^>]*>/g)?.join('') : undefined
  return { source, tokens, visible, invisible, figureTags }
}

const listImageUrls = (passage: Passage | undefined): readonly string[] =>
  (passage?.tokens ?? []).flatMap((token) =>
    'markup' in token ? (/^<img src="([^"]*)/.exec(token.markup)?.[1] ?? []) : [],
  )

/** Whether `combined` shows an image more often than any of the versions does. */
export function repeatsImage(
  combined: Passage | undefined,
  versions: readonly (Passage | undefined)[],
): boolean {
  const urls = listImageUrls(combined)
  const surpluses = versions.map((version) => new Set(subtract(urls, listImageUrls(version))))
  return urls.some((url) => surpluses.every((surplus) => surplus.has(url)))
}

/** The parts of `text` that `other` lacks. */
function findDifferences(text: string, other: string): Range[] {
  const ranges: Range[] = []
  let at = 0
  for (const piece of diffTexts(other, text).flatMap(({ pieces }) => pieces)) {
    if (piece.kind === 'new') ranges.push([at, at + piece.text.length])
    if (piece.kind !== 'gone') at += piece.text.length
  }
  return ranges
}

function markWords({ tokens, visible }: Passage, others: readonly string[]): string {
  const isMarked = new Uint8Array(visible.length)
  for (const range of others.flatMap((other) => findDifferences(visible, other)))
    isMarked.fill(1, ...range)
  let html = ''
  let at = 0
  for (const token of tokens) {
    if ('markup' in token) {
      html += token.markup
      continue
    }
    const end = at + token.text.length
    while (at < end) {
      const from = at
      while (at < end && isMarked[at] === isMarked[from]) at++
      const run = escapeHtml(visible.slice(from, at))
      html += isMarked[from] === 1 && run.trim() !== '' ? `<mark>${run}</mark>` : run
    }
  }
  return html
}

/** A move's passage includes all the text that it crossed. Only the blocks next to a difference or an end are needed. */
function omitCommonBlocks(html: string, others: readonly string[]): string {
  const { children } = parseDocument(html, { withStartIndices: true })
  const blocks = children.filter(DomUtils.isTag)
  if (blocks.length <= blocksMax || others.length === 0) return html
  const parts = blocks.map(({ startIndex }, at) =>
    html.slice(at === 0 ? 0 : (startIndex ?? 0), blocks[at + 1]?.startIndex ?? undefined),
  )
  const isCommon = (at: number): boolean => parts[at]?.includes('<mark>') === false
  const isOmitted = (at: number): boolean => [at - 1, at, at + 1].every(isCommon)
  return parts
    .map((part, at) => (!isOmitted(at) ? part : isOmitted(at - 1) ? '' : '<p>[…]</p>'))
    .join('')
}

/** The visible text, with a line for each paragraph or list item and other whitespace collapsed. */
function readBlocks({ tokens }: Passage): string {
  const parts = tokens.map((token) => {
    if ('text' in token) return token.text.replaceAll('\n', ' ')
    return token.markup === '</p>' || token.markup === '</li>' ? '\n' : ''
  })
  return trimmedParts(parts.join(''), /\n/).map(oneLine).join('\n')
}

function hasInvisibleDifference(a: Passage, b: Passage): boolean {
  if (a.source === b.source || b.source.trim() === '') return false
  if (a.figureTags !== undefined && a.figureTags === b.figureTags)
    return JSON.stringify(a.tokens) === JSON.stringify(b.tokens)
  return a.invisible !== b.invisible || readBlocks(a) === readBlocks(b)
}

/** @returns HTML. `source` is the Markdown, and is present only if the rendering hides a difference. */
export function markDifferences(
  passage: Passage,
  others: readonly Passage[],
): { readonly html: string; readonly source?: string } {
  const texts = others.map((each) => each.visible)
  const sources = others.map((each) => each.source)
  const html = omitCommonBlocks(markWords(passage, texts), texts)
  const needsSource =
    passage.visible.trim() === '' || others.some((other) => hasInvisibleDifference(passage, other))
  return needsSource ? { html, source: markWords(parsePassage(passage.source), sources) } : { html }
}
