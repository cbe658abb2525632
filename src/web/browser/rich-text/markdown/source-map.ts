/** A Markdown text with its parsed blocks. It is immutable, and a change reparses only the blocks around it. */

import type { Node } from 'prosemirror-model'

import type { TextRange } from '../../editor/body-view.ts'
import { expandToLines } from '../../shared/lines.ts'
import { getAttributes, nodes } from '../schema.ts'
import { applyChanges, mapOffset, type Changes } from './changes.ts'
import { isEquivalent } from './compare.ts'
import { isMathOn, mayContainFormula, type Definitions, type MathSetting } from './lex.ts'
import {
  createEmptyParagraph,
  createSourceBlock,
  listNodes,
  moveBlock,
  parseRange,
  type Block,
} from './parse.ts'
import { getUnitEnd, listUnitPositions, sumSizes } from './units.ts'

/**
 * Lines that are exempt from parsing while the caret is in them: a source block, which may be invalid halfway through
 * an edit, or a blank line that stands for an empty paragraph.
 */
export interface Pin extends TextRange {
  readonly isSource: boolean
}

export interface SourceMap {
  readonly text: string
  readonly blocks: readonly Block[]
  readonly definitions: Definitions
  readonly math: MathSetting
  readonly hasMath: boolean
  readonly pin: Pin | undefined
}

/** Consecutive blocks, from index `first` up to `end`, and their text. */
export interface Region extends TextRange {
  readonly first: number
  readonly end: number
}

export function createSourceMap(text: string, math: MathSetting, pin?: Pin): SourceMap {
  const all = { from: 0, to: text.length }
  const map = { text, math, pin, hasMath: isMathOn(text, math), ...parseRange(text, all, math) }
  return pin === undefined ? map : { ...map, blocks: parseAroundPin(map, all) }
}

export const toDocument = ({ blocks }: SourceMap): Node => nodes.doc.create(null, listNodes(blocks))

function parseAroundPin({ text, math, definitions, pin }: SourceMap, range: TextRange): Block[] {
  const parse = (from: number, to: number): Block[] =>
    parseRange(text, { from, to }, math, definitions).blocks
  if (pin === undefined || pin.from < range.from || pin.to > range.to)
    return parse(range.from, range.to)
  return [
    ...(range.from < pin.from ? parse(range.from, pin.from - 1) : []),
    pin.isSource ? createSourceBlock(text, pin) : createEmptyParagraph(pin.from),
    ...(pin.to < range.to ? parse(pin.to, range.to) : []),
  ]
}

function mapPin(pin: Pin | undefined, changes: Changes, text: string): Pin | undefined {
  if (pin === undefined) return undefined
  const from = mapOffset(pin.from, changes, true)
  const lines = expandToLines(text, { from, to: Math.max(from, mapOffset(pin.to, changes)) })
  const isReplaced = changes.some((change) => change.from < pin.from && change.to >= pin.to)
  const isBlank = lines.from === lines.to
  const wasBlank = pin.from === pin.to
  return isReplaced || isBlank !== wasBlank ? undefined : { ...pin, ...lines }
}

/** Includes a neighbour on each side, because a change can join blocks. */
export function findRegion({ blocks, text }: SourceMap, first: number, end: number): Region {
  return {
    first: Math.max(0, first - 1),
    end: Math.min(blocks.length, end + 1),
    from: first > 1 ? (blocks[first - 1]?.from ?? 0) : 0,
    to: end + 1 < blocks.length ? (blocks[end]?.to ?? 0) : text.length,
  }
}

/** A region's blocks after a change of its text. */
type ParsedRegion = Pick<SourceMap, 'text' | 'pin' | 'blocks'>

export function reparseRange(
  map: SourceMap,
  { from, to }: TextRange,
  changes: Changes,
): ParsedRegion {
  const text = applyChanges(map.text, changes)
  const pin = mapPin(map.pin, changes, text)
  const range = { from, to: to + text.length - map.text.length }
  return { text, pin, blocks: parseAroundPin({ ...map, text, pin }, range) }
}

export function replaceBlocks(
  map: SourceMap,
  first: number,
  end: number,
  parsed: ParsedRegion,
): SourceMap {
  const growth = parsed.text.length - map.text.length
  const following = map.blocks.slice(end).map((block) => moveBlock(block, growth))
  return { ...map, ...parsed, blocks: map.blocks.slice(0, first).concat(parsed.blocks, following) }
}

function listDefinitions(blocks: readonly Block[]): string[] {
  return blocks.flatMap(({ node }) => {
    if (node.type === nodes.footnote) return getAttributes(node).label
    return node.type === nodes.source && node.textContent.includes(']:') ? node.textContent : []
  })
}

/** Whether a change within the range turns the Automatic math setting on or off. */
export function togglesMath(map: SourceMap, { from, to }: TextRange, text: string): boolean {
  const both = map.text.slice(from, to) + text.slice(from, to + text.length - map.text.length)
  return mayContainFormula(both) && isMathOn(text, map.math) !== map.hasMath
}

/** Whether the blocks outside the region are still valid. */
export function isLocalChange(
  map: SourceMap,
  region: Region,
  { text, blocks, pin }: ParsedRegion,
): boolean {
  // The edits of a pinned source block have not been parsed yet.
  if (map.pin?.isSource && !pin?.isSource) return false
  const old = map.blocks.slice(region.first, region.end)
  const isUnchanged = (index: number): boolean => {
    const before = old.at(index)
    const after = blocks.at(index)
    return before !== undefined && after !== undefined && isEquivalent(before.node, after.node)
  }
  return (
    (region.first === 0 || isUnchanged(0)) &&
    (region.end === map.blocks.length || isUnchanged(-1)) &&
    listDefinitions(old).join('\n') === listDefinitions(blocks).join('\n') &&
    !togglesMath(map, region, text)
  )
}

export function readChanges(map: SourceMap, changes: Changes, pin: Pin | undefined): SourceMap {
  const start = changes[0]?.from ?? 0
  const stop = changes.at(-1)?.to ?? 0
  const region = findRegion(
    map,
    map.blocks.findLastIndex(({ from }) => from <= start),
    map.blocks.findIndex(({ to }) => to >= stop) + 1 || map.blocks.length,
  )
  const parsed = reparseRange({ ...map, pin }, region, changes)
  return isLocalChange(map, region, parsed)
    ? replaceBlocks(map, region.first, region.end, parsed)
    : createSourceMap(parsed.text, map.math, parsed.pin)
}

/** A position maps to the end of the unit before it. */
export function toOffset({ blocks, text }: SourceMap, position: number): number {
  let start = 0
  for (const { node, spans, from } of blocks) {
    if (position < start + node.nodeSize) {
      const unit = listUnitPositions([node], start).findLastIndex((each) => each < position)
      return from + getUnitEnd(spans, unit)
    }
    start += node.nodeSize
  }
  return text.length
}

/** The result is in a text block, unless the offset is in a divider. */
export function toPosition({ blocks }: SourceMap, offset: number): number {
  const index = Math.max(
    0,
    blocks.findLastIndex(({ from }) => from <= offset),
  )
  const { node, spans, from } = blocks[index] ?? createEmptyParagraph(0)
  const start = sumSizes(listNodes(blocks.slice(0, index)))
  const positions = listUnitPositions([node], 0)
  const position =
    positions.findLast((_, unit) => from + getUnitEnd(spans, unit) <= offset) ?? positions[0]
  if (position === undefined) return start
  const isBlockEnd = position > node.content.size || !node.resolve(position).parent.isTextblock
  return start + position + (isBlockEnd ? 0 : 1)
}
