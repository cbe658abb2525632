/**
 * Removes the parts of a post's Markdown that its page hides, in linear time: comments, hidden and dropped elements, and
 * unused link and footnote definitions. Everything else, including code, stays byte for byte.
 *
 * It does not use the renderer, so it can misread unusual Markdown. `public-markdown.ts` checks the result before the
 * API serves it.
 */

import { firstNotBelow } from '../../common/collections/binary-search.ts'
import { applyEdits, type Edit } from './fences.ts'
import { planBlockRemoval, removeUnusedFootnotes, type Removable } from './footnotes.ts'
import { findHiddenHtml, mayHaveHiddenHtml, separator, type HiddenHtml } from './hidden-html.ts'
import { countCells, htmlTagSource, splitMarkdownBlocks, type Block } from './markdown-blocks.ts'
import { findCodeInBlock, isInside, type Range } from './markdown-code.ts'

/** The markers of quotes, list items and footnotes. */
export const containerPrefix: string = String.raw`(?:[ \t>]|[-*+:] |\d{1,9}[.)] |\[\^[^\]\s]{1,64}\]:){0,40}`
export const linkGap: string = String.raw`[ \t]*(?:\n[ \t>]*)?`
export const linkTitle: string = String.raw`(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\((?:\\.|[^()\\])*\))`
/**
 * Its groups are the prefix and the label. Definitions cannot interrupt a paragraph, so they are matched only at the start
 * of a block.
 */
export const linkDefinition: RegExp = new RegExp(
  String.raw`(${containerPrefix})\[(?!\^)((?:\\.|[^[\]\\]){1,999})\]:${linkGap}(?:<[^<>\n]*>|[^\s>]\S*)(?:(?=\s)${linkGap}${linkTitle})?[ \t]*(?:\n|$)`,
  'gy',
)
/** An inline link, or a reference with its text and label. */
const reference =
  /\\.|\[((?:\\.|[^[\]\\]){0,999})\](?:(\([^\s()]{0,999}(?:\)|\s+["'(]))|\[((?:\\.|[^[\]\\]){0,999})\])?/g
/** An escape, a tag, or any other `<`. */
const inlineHtml = new RegExp(
  String.raw`\\.|${htmlTagSource}|<(?:!--|\?(?!php\b|=)|!\[CDATA\[|![a-z]+\s)?`,
  'gi',
)
/** The first letter of an MDX component on its own line. The page shows the children of `<Title>` or `<Video>`. */
const componentName = /^( {0,3}<\/?)[A-Z](?=[a-z][^<>\n]*>[ \t]*$)/
const leadingGap = new RegExp(`^${linkGap}`)
const onlyPrefix = new RegExp(`^${containerPrefix}$`)

export const normaliseLabel = (label: string): string =>
  label.trim().replace(/\s+/g, ' ').toLowerCase()

/** False if the Markdown certainly has no hidden parts. */
export const mayHaveHiddenParts = (markdown: string): boolean =>
  /\]:|<(?:iframe|object)/i.test(markdown) || mayHaveHiddenHtml(markdown)

interface Part {
  readonly start: number
  readonly end: number
}

interface LinkDefinition extends Part {
  readonly label: string
}

/** A text's blocks and link definitions. `masked` has the same offsets, and no `<` or `[` in code or definitions. */
interface Outline {
  readonly blocks: readonly Block[]
  readonly definitions: readonly LinkDefinition[]
  readonly masked: string
}

function readDefinitions(text: string, { kind, start, end }: Block): readonly LinkDefinition[] {
  const source = kind === 'text' ? text.slice(start, end) : ''
  if (!source.includes(']:')) return []
  return Array.from(
    source.matchAll(linkDefinition),
    ({ 0: all, 1: prefix = '', 2: label = '', index }) => ({
      label: normaliseLabel(label),
      start: start + index + prefix.length,
      end: start + index + all.trimEnd().length,
    }),
  )
}

const mask = (text: string, { start, end }: Part): Edit => [
  start,
  end,
  text.slice(start, end).replace(/[<[]/g, '.'),
]

/** A comment at the end of a fence's opening line is not code, because the page does not show that line. */
function findLiterals(text: string, block: Block): readonly Part[] {
  const { kind, start, end } = block
  if (kind !== 'fenced') return findCodeInBlock(text, block)
  const [line = ''] = text.slice(start, end).split('\n', 1)
  const at = line.indexOf('<!--')
  if (at === -1 || !line.trimEnd().endsWith('-->')) return [block]
  return [
    { start, end: start + at },
    { start: start + line.length, end },
  ]
}

function readOutline(text: string): Outline {
  const blocks = splitMarkdownBlocks(text, 'post')
  const definitions = blocks.flatMap((block) => readDefinitions(text, block))
  const literals = [...definitions, ...blocks.flatMap((block) => findLiterals(text, block))]
  return {
    blocks,
    definitions,
    masked: applyEdits(
      text,
      literals.map((part) => mask(text, part)),
    ),
  }
}

/** Masks each `<` that is text, and the names of components. A comment or tag that begins within a paragraph must end there. */
function maskBrackets({ blocks, masked }: Outline): string {
  const edits = blocks.map(({ kind, start, end }): Edit => {
    const source = masked.slice(start, end)
    if (kind === 'html' || !source.includes('<')) return [start, end, undefined]
    const [comment = -1, instruction = -1, other = -1] = ['-->', '?>', '>'].map((each) =>
      source.lastIndexOf(each),
    )
    const replace = (token: string, at: number): string => {
      const last = token === '<!--' ? comment : token === '<?' ? instruction : other
      return token === '<' || token === '\\<' || at > last ? token.replace('<', '.') : token
    }
    return [start, end, source.replace(inlineHtml, replace).replace(componentName, '$1X')]
  })
  return applyEdits(masked, edits)
}

function findBlock(blocks: readonly Block[], at: number): Block | undefined {
  return blocks[firstNotBelow(blocks.length, (index) => (blocks[index]?.end ?? 0) <= at)]
}

/** Longer indentation and prefixes count as text, which keeps the time linear on one long line. */
const contextChars = 200

/** The text between the start of the line and this offset. */
function readBefore(text: string, at: number): string {
  const context = text.slice(Math.max(0, at - contextChars), at)
  return context.slice(context.lastIndexOf('\n') + 1)
}

/** Treats parts as one if nothing visible separates them. A space is visible, except at the start of a line. */
function joinAdjacent(text: string, parts: readonly Part[]): readonly Part[] {
  const runs: Part[] = []
  for (const part of parts) {
    const last = runs.at(-1)
    const isAdjacent =
      last !== undefined &&
      (last.end === part.start ||
        (/^[ \t]*(?:\n[ \t]*)?$/.test(text.slice(last.end, part.start)) &&
          onlyPrefix.test(readBefore(text, last.start))))
    if (isAdjacent) runs.splice(-1, 1, { start: last.start, end: part.end })
    else runs.push(part)
  }
  return runs
}

/** Removes these parts, and keeps what is around them apart. */
function removeParts(text: string, blocks: readonly Block[], parts: readonly Part[]): string {
  const edits: Edit[] = []
  const wholeBlocks: Removable[] = []
  for (const { start, end } of joinAdjacent(text, parts)) {
    const before = readBefore(text, start)
    const [after = ''] = text.slice(end, end + contextChars).split('\n', 1)
    const [first, last] = [findBlock(blocks, start), findBlock(blocks, end - 1)]
    const [lineStart, lineEnd] = [start - before.length, end + after.length]
    const startsLine = onlyPrefix.test(before)
    const endsLine = after.trim() === ''
    const startsBlock = startsLine && first?.start === lineStart
    if (startsBlock && endsLine && lineEnd >= (last?.end ?? 0)) {
      if (before === '') wholeBlocks.push({ start, end: lineEnd, isNested: false })
      else edits.push([start, end, separator])
    } else if (startsLine && endsLine && !startsBlock) edits.push([lineStart - 1, lineEnd, ''])
    // Without its first tag, an HTML block would be read as Markdown.
    else if (first?.kind === 'html') edits.push([start, end, startsLine ? separator : ''])
    // A separator would turn the paragraph into HTML.
    else if (startsLine)
      edits.push([start, end + (leadingGap.exec(text.slice(end))?.[0].length ?? 0), ''])
    else edits.push(planInlineRemoval({ start, end }, before, after))
  }
  const sorted = [...edits, ...planBlockRemoval(text, wholeBlocks)].sort(([a], [b]) => a - b)
  // Neighbours may both include the whitespace between them, and `applyEdits` would skip the second.
  let from = 0
  const disjoint = sorted.map(([start, end, replacement]): Edit => [
    Math.max(from, start),
    (from = Math.max(from, end)),
    replacement,
  ])
  return applyEdits(text, disjoint)
}

/** @param before - the text on the same line. */
function planInlineRemoval({ start, end }: Part, before: string, after: string): Edit {
  // Two spaces would break the line. An image that is alone in its paragraph would become a figure.
  if (/^ ?$/.test(after) && !/(?:\\|[})]) *$/.test(before))
    return [start - before.length + before.trimEnd().length, end, '']
  // Otherwise the neighbours could join into a URL or a delimiter, or a delimiter could lose its effect.
  const isBetweenWords = /^[\p{L}\p{N}.,;?]? [\p{L}\p{N} .,;?]?$|^ [\p{L}\p{N}.,;?]$/u.test(
    before.slice(-1) + after.slice(0, 1),
  )
  return [start, end, isBetweenWords ? '' : separator]
}

function findHtmlParts(outline: Outline): readonly HiddenHtml[] {
  const { blocks, masked } = outline
  const findLimit = (start: number, name: string): number => {
    const block = findBlock(blocks, start)
    const endsWithBlock = name === 'p' || (block?.kind !== 'html' && name !== 'div')
    return (endsWithBlock ? block?.end : undefined) ?? masked.length
  }
  return findHiddenHtml(maskBrackets(outline), findLimit)
}

function removeHtml(text: string): string {
  if (!mayHaveHiddenHtml(text)) return text
  const outline = readOutline(text)
  return removeParts(text, outline.blocks, findHtmlParts(outline))
}

/** The rows with more cells than their table has columns. */
function findWideRows(text: string, { kind, start, end }: Block): readonly Range[] {
  const rows = kind === 'table' ? [...text.slice(start, end).matchAll(/.+/g)] : []
  const columns = countCells(rows[1]?.[0] ?? '')
  return rows
    .slice(2)
    .filter(([row]) => countCells(row) > columns)
    .map(({ 0: row, index }) => [start + index, start + index + row.length])
}

/**
 * Empties the comments that marked would not recognise: it reads a language from a fence's line, and splits a row at every
 * pipe. In a row that fits its table, the pipes do separate cells, which show `<!--` and `-->` as text.
 */
export function emptyMisreadComments(text: string): string {
  if (!text.includes('<!--')) return text
  const outline = readOutline(text)
  const wideRows = outline.blocks.flatMap((block) => findWideRows(text, block))
  const edits = findHtmlParts(outline).flatMap(({ kind, start, end }): Edit[] => {
    if (kind !== 'comment' || text.slice(start, end).includes('\n')) return []
    if (isInside(wideRows, start)) return [[start, end, separator]]
    return findBlock(outline.blocks, start)?.kind === 'fenced' ? [[start, end, '']] : []
  })
  return applyEdits(text, edits)
}

export const hasHiddenHtml = (markdown: string): boolean => removeHtml(markdown) !== markdown

function removeUnusedLinks(text: string): string {
  if (!text.includes(']:')) return text
  const { blocks, definitions, masked } = readOutline(text)
  const labels = new Set<string>()
  for (const { kind, start, end } of definitions.length > 0 ? blocks : []) {
    if (kind !== 'text' && kind !== 'table') continue
    for (const [, linkText, target, label] of masked.slice(start, end).matchAll(reference))
      if (target === undefined) labels.add(normaliseLabel(label || (linkText ?? '')))
  }
  // Only the first definition of a label applies.
  const unused = definitions.filter(({ label }) => !labels.delete(label))
  return removeParts(text, blocks, unused)
}

export function removeHiddenParts(markdown: string): string {
  if (!mayHaveHiddenParts(markdown)) return markdown
  // A hidden element may hold the only reference to a footnote, and a footnote the only reference to a link.
  return removeUnusedLinks(removeUnusedFootnotes(removeHtml(markdown)))
}

/** As `removeHiddenParts`, for Markdown that becomes plain text, in which a separator would show. */
export const toShownText = (markdown: string): string =>
  removeHiddenParts(markdown).replaceAll(separator, '')
