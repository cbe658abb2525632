/** Separates two sides' words that a join has run together. */

import type * as Y from 'yjs'

import { splitWords } from '../../../../buckets/text/hunks.ts'
import type { TextName } from '../../../common/collaboration/document.ts'
import { deriveClient, writeAs } from '../yjs-items.ts'
import { isInsertion, readTexts, type Segment } from './align-sides.ts'

/** The most spaces to insert into one passage. Each adds a client to the state vector. */
const spacesMax = 10

const isOneWord = (left: string, right: string): boolean =>
  /^\S\S$/.test(left + right) && splitWords(left + right).length === 1

/** Finds where one side's word runs into the other's, as in "67". Each result lists the segments from one to the other. */
function findFusedWords(segments: readonly Segment[]): readonly (readonly Segment[])[] {
  const { sides } = readTexts(segments)
  const offsets: [number, number] = [0, 0]
  const fused = []
  let last: { readonly at: number; readonly side: number; readonly char: string } | undefined
  for (const [at, segment] of segments.entries()) {
    const { joined } = segment
    const side = segment.sides[0] === '' ? 1 : 0
    const isBoundary = (offset: number): boolean =>
      isInsertion(segment) && !isOneWord(sides[side].charAt(offset - 1), sides[side].charAt(offset))
    if (
      last?.side === 1 - side &&
      isBoundary(offsets[side]) &&
      isOneWord(last.char, joined.charAt(0))
    )
      fused.push(segments.slice(last.at, at + 1))
    for (const each of [0, 1] as const) offsets[each] += segment.sides[each].length
    if (joined !== '')
      last = isBoundary(offsets[side]) ? { at, side, char: joined.slice(-1) } : undefined
  }
  return fused
}

/**
 * Each client id is a hash of the neighbouring characters' ids, so that every server inserts the very same space.
 *
 * @param shift - how far the segments have moved since they were aligned.
 * @returns their joined text with the spaces.
 */
export function separateWords(
  doc: Y.Doc,
  field: TextName,
  segments: readonly Segment[],
  shift: number,
): string {
  const separated = new Set<Segment | undefined>()
  for (const fused of findFusedWords(segments).slice(0, spacesMax)) {
    const ends = fused.slice(0, -1).map(({ client, clock, length }) => [client, clock + length])
    const starts = fused.slice(1).map(({ client, clock }) => [client, clock])
    const client = deriveClient(['space', ...[ends, starts].flatMap((ids) => [ids[0], ids.at(-1)])])
    const index = (fused.at(-1)?.index ?? 0) + shift + separated.size
    writeAs(doc, client, () => doc.getText(field).insert(index, ' '))
    separated.add(fused.at(-1))
  }
  return segments.map((each) => (separated.has(each) ? ' ' : '') + each.joined).join('')
}
