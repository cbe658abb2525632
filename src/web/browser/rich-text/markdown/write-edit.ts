/** Turns an edit of the document into a change of the Markdown, and parses the result to check it. */

import { Fragment, type Node } from 'prosemirror-model'
import type { Mappable } from 'prosemirror-transform'

import { nodes } from '../schema.ts'
import { proposeChanges, type NodeEdit } from './candidates.ts'
import { applyChanges, type Changes } from './changes.ts'
import { areEquivalent, countUnchanged } from './compare.ts'
import { listLinkLabels } from './lex.ts'
import { createSourceBlock, listNodes } from './parse.ts'
import {
  createSourceMap,
  findRegion,
  isLocalChange,
  reparseRange,
  replaceBlocks,
  togglesMath,
  type Region,
  type SourceMap,
} from './source-map.ts'
import { getUnitEnd, getUnitStart, listUnitPositions, sumSizes, type MappedText } from './units.ts'

interface DocumentEdit {
  readonly before: Node
  readonly after: Node
  readonly mapping: Mappable
}

export interface WrittenEdit {
  readonly changes: Changes
  readonly map: SourceMap
  /** If false, the Markdown may differ from the edited document, which must then follow it. */
  readonly isExact: boolean
}

/**
 * Descends to the only text block that has changed.
 * @param start - the position of the nodes' content.
 */
function findEditedTextBlock(
  before: Node,
  after: Node,
  start = 0,
): { old: Node; edited: Node; position: number } | undefined {
  const [head, tail] = countUnchanged(before.children, after.children)
  if (before.childCount !== after.childCount || head + tail + 1 !== before.childCount)
    return undefined
  const old = before.child(head)
  const edited = after.child(head)
  const position = start + sumSizes(before.children.slice(0, head))
  if (old.isTextblock && edited.isTextblock) return { old, edited, position }
  return old.sameMarkup(edited) ? findEditedTextBlock(old, edited, position + 1) : undefined
}

/** Punctuation alone, or white space at the start, can mean something else after a list marker. */
const isProse = (node: Node): boolean =>
  node.type === nodes.paragraph && /^(?!\s)[^]*[\p{L}\d]/u.test(node.textContent)

/**
 * Writes an edit within one source block or paragraph, without reading its surroundings. A list is a single top-level
 * block, and parsing one of 100 kB for each keystroke would take about 200 ms.
 */
function writeTextBlock(
  map: SourceMap,
  { before, after, mapping }: DocumentEdit,
): WrittenEdit | undefined {
  const found = findEditedTextBlock(before, after)
  if (found === undefined) return undefined
  const { old, edited, position } = found
  const isSource =
    edited.type === nodes.source && (old.type === nodes.source || old.type === nodes.paragraph)
  const { index, offset: blockPosition } = before.childAfter(position)
  const block = map.blocks[index]
  if (block === undefined || !(isSource || (isProse(old) && isProse(edited)))) return undefined

  const first = listUnitPositions([block.node], blockPosition).indexOf(position)
  const end = first + old.nodeSize
  const start = getUnitStart(block.spans, first)
  const range = { from: block.from + start, to: block.from + getUnitEnd(block.spans, end - 1) }
  const source = {
    text: map.text.slice(range.from, range.to),
    spans: block.spans.slice(2 * first, 2 * end).map((offset) => offset - start),
  }
  const edit = {
    oldNodes: [old],
    newNodes: [edited],
    position,
    mapping,
    source,
    offset: range.from,
    isEnd: false,
  }
  const [changes = []] = proposeChanges(edit)

  if (isSource) {
    const text = applyChanges(map.text, changes)
    const pin = { from: block.from, to: block.to + text.length - map.text.length, isSource }
    // Links elsewhere in the post have lost or gained their definition.
    if (listLinkLabels(old.textContent).join() !== listLinkLabels(edited.textContent).join())
      return { changes, map: createSourceMap(text, map.math, pin), isExact: false }
    const blocks = [createSourceBlock(text, pin)]
    const isExact = old.type === nodes.source
    return { changes, map: replaceBlocks(map, index, index + 1, { text, pin, blocks }), isExact }
  }

  // A new line would need the prefix of the enclosing blocks.
  if (changes.some(({ insert }) => insert.includes('\n'))) return undefined
  const parsed = reparseRange(map, range, changes)
  if (!areEquivalent(listNodes(parsed.blocks), [edited]) || togglesMath(map, range, parsed.text))
    return undefined
  const growth = parsed.text.length - map.text.length
  const spans = block.spans.slice(0, 2 * first).concat(
    parsed.blocks[0]?.spans.map((offset) => offset + start) ?? [],
    block.spans.slice(2 * end).map((offset) => offset + growth),
  )
  const blocks = [{ node: after.child(index), spans, from: block.from, to: block.to + growth }]
  return {
    changes,
    map: replaceBlocks(map, index, index + 1, { ...parsed, blocks }),
    isExact: true,
  }
}

function describeEdit(
  map: SourceMap,
  { first, end, from, to }: Region,
  { before, after, mapping }: DocumentEdit,
): NodeEdit {
  const newNodes = after.children.slice(first, end + after.childCount - before.childCount)
  const unchanged = new Set(newNodes)
  const copies = new Map<Node, MappedText>()
  const spans: number[] = []
  map.blocks.slice(first, end).forEach((block, index) => {
    for (const offset of block.spans) spans.push(block.from - from + offset)
    const node = before.child(first + index)
    // The spelling of an empty paragraph depends on its place.
    if (unchanged.has(node) && (node.type !== nodes.paragraph || node.childCount > 0))
      copies.set(node, { text: map.text.slice(block.from, block.to), spans: block.spans })
  })
  return {
    oldNodes: before.children.slice(first, end),
    newNodes,
    position: sumSizes(before.children.slice(0, first)),
    mapping,
    source: { text: map.text.slice(from, to), spans },
    offset: from,
    isEnd: end === map.blocks.length,
    copies,
  }
}

function readText(blocks: readonly Node[]): string {
  const content = Fragment.from(blocks)
  return content.textBetween(0, content.size, '', (leaf) => leaf.textContent || '\ufffc')
}

const readVisibleText = (blocks: readonly Node[]): string => readText(blocks).replace(/\s/g, '')

/** Source is written as it is, and may parse as anything. */
function containsSource({ type, children }: Node): boolean {
  return (
    type === nodes.source ||
    type === nodes.inlineSource ||
    type === nodes.formula ||
    children.some(containsSource)
  )
}

function writeBlocks(current: SourceMap, documents: DocumentEdit): WrittenEdit | undefined {
  const { before, after } = documents
  const [head, tail] = countUnchanged(before.children, after.children)
  const region = findRegion(current, head, before.childCount - tail)
  const edit = describeEdit(current, region, documents)
  const pinned = before.maybeChild(
    current.blocks.findIndex(({ from }) => from === current.pin?.from),
  )
  const map = pinned && after.children.includes(pinned) ? current : { ...current, pin: undefined }
  const reparseAll = (changes: Changes): WrittenEdit => ({
    changes,
    map: createSourceMap(applyChanges(map.text, changes), map.math),
    isExact: false,
  })

  let plainest: Changes | undefined
  let withSameText: Changes | undefined
  for (const changes of proposeChanges(edit)) {
    const parsed = reparseRange(map, region, changes)
    const result = listNodes(parsed.blocks)
    if (areEquivalent(result, edit.newNodes)) {
      if (!isLocalChange(current, region, parsed)) return reparseAll(changes)
      return { changes, map: replaceBlocks(map, region.first, region.end, parsed), isExact: true }
    }
    plainest ??= changes
    if (readVisibleText(result) === readVisibleText(edit.newNodes)) withSameText ??= changes
  }
  const isFormatting = readText(edit.oldNodes) === readText(edit.newNodes)
  if (isFormatting && !edit.newNodes.some(containsSource)) return undefined
  return reparseAll(withSameText ?? plainest ?? [])
}

/** @returns undefined for formatting that Markdown cannot express. An edit of the text is always written. */
export function writeEdit(map: SourceMap, edit: DocumentEdit): WrittenEdit | undefined {
  return writeTextBlock(map, edit) ?? writeBlocks(map, edit)
}
