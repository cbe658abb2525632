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
import { styles, type Style } from './escapes.ts'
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
function matchUnits({ oldNodes, newNodes, position, mapping }: NodeEdit) {
  const newPositions = listUnitPositions(newNodes, position)
  const oldUnits: number[] = []
  const newUnits: number[] = []
  let next = 0
  listUnitPositions(oldNodes, position).forEach((oldPosition, unit) => {
    const { pos, deletedAfter } = mapping.mapResult(oldPosition, 1)
    if (deletedAfter) return
    while ((newPositions[next] ?? Infinity) < pos) next++
    if (newPositions[next] !== pos) return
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
    const [start, end] = [getUnitStart(spans, unit), getUnitEnd(spans, unit)]
    segments.push(text.slice(previousEnd, start), text.slice(start, end))
    previousEnd = end
  }
  segments.push(text.slice(previousEnd))
  return segments
}

/**
 * New blocks go between the two newlines of a blank line. At the start of the next block, they could separate it from
 * what a co-author is typing there.
 */
function diffSegment(old: string, segment: string): TextChange {
  const at = old.indexOf('\n\n') + 1
  const insert = segment.slice(at, at + segment.length - old.length)
  const isBetweenBlocks = at > 0 && segment === old.slice(0, at) + insert + old.slice(at)
  return isBetweenBlocks ? { from: at, to: at, insert } : findWordChange(old, segment)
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
  const { oldUnits, newUnits } = matchUnits(edit)
  const source = splitAtUnits(edit.source, oldUnits)

  function merge(style: Style, margin: number, copies: NodeEdit['copies']): TextChange[] {
    const options = { style, copies, isEnd: edit.isEnd }
    const base = splitAtUnits(serializeBlocks(edit.oldNodes, options), oldUnits)
    const wanted = splitAtUnits(serializeBlocks(edit.newNodes, options), newUnits)
    const differs = (segment: string, index: number): boolean => segment !== base[index]
    const [first, last] = [
      wanted.findIndex(differs) - margin,
      wanted.findLastIndex(differs) + margin,
    ]
    const changes: TextChange[] = []
    let { offset } = edit
    source.forEach((old, index) => {
      const segment = wanted[index] ?? ''
      const isRewritten = margin === 0 ? differs(segment, index) : index >= first && index <= last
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
