/** Finds code in Markdown, in linear time: for formulas, search, backlinks, the editor and the importers. */

import { firstNotBelow } from '../../common/collections/binary-search.ts'
import {
  htmlTagSource,
  splitMarkdownBlocks,
  type Block,
  type MarkdownDialect,
} from './markdown-blocks.ts'

export type Range = readonly [start: number, end: number]

/** @param ranges - sorted and not overlapping. */
export function isInside(ranges: readonly Range[], at: number): boolean {
  const index = firstNotBelow(ranges.length, (position) => (ranges[position]?.[1] ?? 0) <= at)
  return (ranges[index]?.[0] ?? Number.POSITIVE_INFINITY) <= at
}

export interface Code extends Readonly<Omit<Block, 'kind'>> {
  readonly kind: 'fenced' | 'indented' | 'span'
}

export const toRange = ({ start, end }: Pick<Block, 'start' | 'end'>): Range => [start, end]

/** False if the text has no code in any dialect. */
const mayContainCode = (text: string): boolean => /[`\t]|~~~| {4}/.test(text)

/** Code blocks and code spans with their delimiters, in order. */
export function findCode(text: string, dialect: MarkdownDialect = 'post'): readonly Code[] {
  if (!mayContainCode(text)) return []
  return splitMarkdownBlocks(text, dialect).flatMap((block) => findCodeInBlock(text, block))
}

export const codeRanges = (text: string, dialect?: MarkdownDialect): readonly Range[] =>
  findCode(text, dialect).map(toRange)

/** The code spans in the content of one paragraph, heading or cell. */
export const spanRanges = (inline: string): readonly Range[] =>
  findCodeSpans(inline, 0).map(toRange)

export function blockRanges(
  text: string,
  kind: Block['kind'],
  dialect: MarkdownDialect = 'post',
): readonly Range[] {
  return splitMarkdownBlocks(text, dialect)
    .filter((block) => block.kind === kind)
    .map(toRange)
}

/** Whether text that is inserted at this offset of a post becomes part of fenced code. */
export function isInFencedCode(text: string, at: number): boolean {
  const last = splitMarkdownBlocks(text.slice(0, at), 'post').at(-1)
  return last?.kind === 'fenced' && last.end === at && last.isClosed !== true
}

export function findCodeInBlock(text: string, block: Block): readonly Code[] {
  const { kind, start, end } = block
  if (kind === 'fenced' || kind === 'indented') return [{ ...block, kind }]
  const source = text.slice(start, end)
  if (kind === 'html' || !source.includes('`')) return []
  if (kind === 'text') return findCodeSpans(source, start)
  return [...source.matchAll(/(?:\\.|[^|\n])+/g)].flatMap((cell) =>
    findCodeSpans(cell[0], start + cell.index),
  )
}

/** A run of backticks, or what hides backticks: an escape, a tag, a comment or an autolink. */
const inlineToken = new RegExp(`\`+|\\\\.|${htmlTagSource}|<!--|<https?:[^\\s<>]*>`, 'gi')

/** A run of backticks opens a span, and the next run of the same length closes it. */
function findCodeSpans(paragraph: string, offset: number): readonly Code[] {
  /** The remaining runs of each length, in reverse order. The editor also runs in browsers without `Map.groupBy`. */
  const runs = new Map<string, RegExpExecArray[]>()
  for (const run of [...paragraph.matchAll(/`+/g)].reverse()) {
    if (runs.get(run[0])?.push(run) === undefined) runs.set(run[0], [run])
  }
  const spans: Code[] = []
  const lastCommentEnd = paragraph.lastIndexOf('-->')
  for (let token = inlineToken.exec(paragraph); token; token = inlineToken.exec(paragraph)) {
    if (token[0] === '<!--' && token.index < lastCommentEnd)
      inlineToken.lastIndex = paragraph.indexOf('-->', token.index)
    const later = runs.get(token[0])
    let closing = later?.pop()
    while (closing !== undefined && closing.index <= token.index) closing = later?.pop()
    if (closing === undefined) continue
    inlineToken.lastIndex = closing.index + token[0].length
    spans.push({ kind: 'span', start: offset + token.index, end: offset + inlineToken.lastIndex })
  }
  return spans
}
