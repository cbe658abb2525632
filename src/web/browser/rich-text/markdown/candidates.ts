/**
 * Proposes text changes for an edit, by a three-way merge. The old and the new nodes are both serialized, and where the
 * results agree, the author's source stays.
 *
 *     source      Tea &amp;⏎cake
 *     old nodes   Tea & cake
 *     new nodes   Tea & **cake**
 *     result      Tea &amp;⏎**cake**
 */

import type { Node } from 'prosemirror-model'
import type { Mappable } from 'prosemirror-transform'

import { findChange, type TextChange } from '../../shared/text-change.ts'
import { countUnchanged } from './compare.ts'
import { styles, type Style } from './escapes.ts'
import {
  carrySpellings,
  findItems,
  readSpellings,
  type Items,
  type ItemSpellings,
} from './list-items.ts'
import { serializeBlocks } from './serialize.ts'
import { getUnitEnd, getUnitStart, listUnitPositions, type MappedText } from './units.ts'

export interface NodeEdit {
  readonly oldNodes: readonly Node[]
  readonly newNodes: readonly Node[]
  /** The nodes' position in the document. */
  readonly position: number
  readonly mapping: Mappable
  /** The Markdown of the old nodes, and its offset in the post. */
  readonly source: MappedText
  readonly offset: number
  readonly isEnd: boolean
  /** The source of the blocks that the edit leaves unchanged. */
  readonly copies?: ReadonlyMap<Node, MappedText>
}

/** How many segments on each side of the edit are rewritten too. */
const margins = [0, 4, 40, Infinity]
/** A wider rewrite in Markdown is preferred to a narrow one in HTML. */
const styleGroups = [
  [styles.plain, styles.escaped],
  [styles.html, styles.references],
]

/** Pairs the units that survive the edit. Their characters stay in the text, and so keep their Yjs identity. */
function matchUnits(
  { oldNodes, newNodes, position, mapping }: NodeEdit,
  oldItems: Items,
  newItems: Items,
) {
  const newPositions = listUnitPositions(newNodes, position)
  const oldUnits: number[] = []
  const newUnits: number[] = []
  let next = 0
  listUnitPositions(oldNodes, position).forEach((oldPosition, unit) => {
    const { pos, deletedAfter } = mapping.mapResult(oldPosition, 1)
    if (deletedAfter) return
    while ((newPositions[next] ?? Infinity) < pos) next++
    if (newPositions[next] !== pos) return
    // A marker belongs to the item's text, even if ProseMirror has moved that into a neighbouring item.
    if (oldItems.has(unit - 1) && newItems.has(next - 1)) {
      const at =
        oldUnits.length - Number(oldUnits.at(-1) === unit - 1 || newUnits.at(-1) === next - 1)
      oldUnits[at] = unit - 1
      newUnits[at] = next - 1
    }
    oldUnits.push(unit)
    newUnits.push(next++)
  })
  return { oldUnits, newUnits }
}

/** Splits a text into segments: the given units, and the text before, between and after them. */
function splitAtUnits({ text, spans }: MappedText, units: readonly number[]): string[] {
  const segments: string[] = []
  let previousEnd = 0
  for (const unit of units) {
    const start = getUnitStart(spans, unit)
    const end = getUnitEnd(spans, unit)
    segments.push(text.slice(previousEnd, start), text.slice(start, end))
    previousEnd = end
  }
  segments.push(text.slice(previousEnd))
  return segments
}

/** The last line starts the next block, even if a new line above it has the same marker. */
function countUnchangedLines(before: string[], after: string[]): [head: number, tail: number] {
  const [head, tail] = countUnchanged(before, after)
  return head > 1 && tail === 0 && before.at(-1) === after.at(-1) ? [head - 1, 1] : [head, tail]
}

/** A segment reaches into the lines around an edit. They keep their source, such as a table row's padding. */
function keepUnchangedLines(source: string, base: string, wanted: string): string {
  const [lines = [], before = [], after = []] = [source, base, wanted].map((text) =>
    text.split('\n'),
  )
  let [head, tail] = countUnchangedLines(before, after)
  // Only the first and last lines are then known to correspond.
  if (lines.length !== before.length) [head, tail] = [Math.min(head, 1), Math.min(tail, 1)]
  if (head + tail > lines.length) return wanted
  const changed = after.slice(head, after.length - tail)
  return lines.toSpliced(head, lines.length - head - tail, ...changed).join('\n')
}

/** Adds or deletes whole lines with the newline before them, as Enter does, so that no item takes another's marker. */
function findLineChange(old: string, segment: string): TextChange | undefined {
  // The next line has no marker.
  if (old.endsWith('\n')) return undefined
  const [before = [], after = []] = [old, segment].map((text) => text.split(/(?=\n)/))
  const [tail, head] = countUnchanged(before.toReversed(), after.toReversed())
  if (head + tail < Math.min(before.length, after.length)) return undefined
  const from = before.slice(0, head).join('').length
  const to = from + before.slice(head, before.length - tail).join('').length
  return { from, to, insert: after.slice(head, after.length - tail).join('') }
}

/**
 * New blocks go between the two newlines of a blank line. At the start of the next block, they could separate it from
 * what a co-author is typing there.
 */
function diffSegment(old: string, segment: string): TextChange {
  const at = old.indexOf('\n\n') + 1
  const insert = segment.slice(at, at + segment.length - old.length)
  const isBetweenBlocks = at > 0 && segment === old.slice(0, at) + insert + old.slice(at)
  if (isBetweenBlocks) return { from: at, to: at, insert }
  // Starting a caption only inserts, so that two people who do so cannot repeat the end of the URL or a tag.
  if (segment === `</figcaption>${old}`) return { from: 0, to: 0, insert: '</figcaption>' }
  const change = findChange(old, segment)
  if (/^ ""?$/.test(old.slice(change.from, change.to) + change.insert)) return change
  return findLineChange(old, segment) ?? findWordChange(old, segment)
}

/** Typing "n" over "dawn" must not reuse the old "n", which a co-author may be deleting. */
function findWordChange(old: string, segment: string): TextChange {
  const isInWord = (offset: number): boolean => /[\p{L}\d]/u.test(old.charAt(offset))
  let { from, to } = findChange(old, segment)
  while (isInWord(from - 1)) from--
  while (isInWord(to)) to++
  return { from, to, insert: segment.slice(from, to + segment.length - old.length) }
}

/** Yields alternatives, from the smallest and plainest to the most cautious. */
export function* proposeChanges(edit: NodeEdit): Generator<TextChange[], undefined> {
  const oldItems = findItems(edit.oldNodes)
  const newItems = findItems(edit.newNodes)
  const { oldUnits, newUnits } = matchUnits(edit, oldItems, newItems)
  const oldSpellings = readSpellings(oldItems, edit.source)
  const survivors = new Map(
    oldUnits.flatMap((unit, at) =>
      oldItems.has(unit) ? [[newUnits[at], oldItems.get(unit)]] : [],
    ),
  )
  const newSpellings = carrySpellings(oldSpellings, newItems, (unit) => survivors.get(unit))
  const source = splitAtUnits(edit.source, oldUnits)

  function merge(style: Style, margin: number, copies: NodeEdit['copies']): TextChange[] {
    const serialize = (blocks: readonly Node[], spellings: ItemSpellings): MappedText =>
      serializeBlocks(blocks, { style, copies, spellings, isEnd: edit.isEnd })
    const base = splitAtUnits(serialize(edit.oldNodes, oldSpellings), oldUnits)
    const wanted = splitAtUnits(serialize(edit.newNodes, newSpellings), newUnits)
    const differs = (segment: string, index: number): boolean => segment !== base[index]
    const first = wanted.findIndex(differs) - margin
    const last = wanted.findLastIndex(differs) + margin
    const changes: TextChange[] = []
    let { offset } = edit
    source.forEach((old, index) => {
      let segment = wanted[index] ?? ''
      const isRewritten = margin === 0 ? differs(segment, index) : index >= first && index <= last
      if (isRewritten && margin === 0) segment = keepUnchangedLines(old, base[index] ?? '', segment)
      if (isRewritten && segment !== old) {
        const { from, to, insert } = diffSegment(old, segment)
        changes.push({ from: offset + from, to: offset + to, insert })
      }
      offset += old.length
    })
    return changes
  }

  for (const group of styleGroups) {
    for (const margin of margins) for (const style of group) yield merge(style, margin, edit.copies)
  }
  // A neighbour may have to change, such as indented code that now follows a list.
  for (const style of styleGroups.flat()) yield merge(style, Infinity, undefined)
}
