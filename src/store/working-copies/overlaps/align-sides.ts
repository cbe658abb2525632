/**
 * Aligns two states of one Yjs text with their join, by the ids of their characters.
 *
 * The base is what both sides have received, without what both have deleted. Each of its characters is visible on at
 * least one side, so it needs no stored history.
 */

import * as Y from 'yjs'

import type { Vector } from '../versions.ts'
import { mapSides, type Pair } from './passages.ts'

/** Successive characters, with the Yjs id of the first one. */
export interface Run {
  readonly client: number
  readonly clock: number
  readonly text: string
}

/** Successive characters. Each text has all of them, or is empty. */
export interface Segment {
  readonly client: number
  readonly clock: number
  readonly length: number
  /** The offset in the joined text. */
  readonly index: number
  readonly base: string
  readonly sides: Pair<string>
  readonly joined: string
}

const readItem = ({ deleted, content }: Y.Item): string =>
  !deleted && content instanceof Y.ContentString ? content.str : ''

/** The visible characters that the state `vector` has received. */
export function listRuns(text: Y.Text, vector: Vector): readonly Run[] {
  return Y.getTypeChildren(text).flatMap((item) => {
    const { client, clock } = item.id
    const known = readItem(item).slice(0, Math.max(0, (vector.get(client) ?? 0) - clock))
    return known === '' ? [] : { client, clock, text: known }
  })
}

/** Each side is a subsequence of the joined text's items, because deleted items keep their ids and positions. */
export function alignSides(
  joined: Y.Text,
  runs: Pair<readonly Run[]>,
  vectors: Pair<Vector>,
): readonly Segment[] {
  const segments: Segment[] = []
  const cursors: [number, number] = [0, 0]
  let index = 0
  for (const item of Y.getTypeChildren(joined)) {
    const { client, clock: first } = item.id
    const shared = Math.min(...vectors.map((vector) => vector.get(client) ?? 0))
    for (let clock = first; clock < first + item.length;) {
      const next = mapSides((side) => runs[side][cursors[side]])
      const edges = next.flatMap((run) =>
        run?.client === client ? [run.clock, run.clock + run.text.length] : [],
      )
      const end = Math.min(first + item.length, ...[shared, ...edges].filter((at) => at > clock))
      const sides = mapSides((side) => {
        const run = next[side]
        if (run?.client !== client || clock < run.clock) return ''
        if (end === run.clock + run.text.length) cursors[side]++
        return run.text.slice(clock - run.clock, end - run.clock)
      })
      const base = clock < shared ? sides[0] || sides[1] : ''
      const text = readItem(item).slice(clock - first, end - first)
      segments.push({ client, clock, length: end - clock, index, base, sides, joined: text })
      index += text.length
      clock = end
    }
  }
  return segments
}

/** Compares ids rather than text, because Undo retypes the same text. */
export const listChanges = (segments: readonly Segment[], side: 0 | 1): readonly Segment[] =>
  segments.filter(({ base, sides }) => sides[side] !== base)

const isChange = ({ base, sides }: Segment): boolean => sides.some((text) => text !== base)

function sliceUnchanged(segment: Segment, from: number, to?: number): Segment {
  const text = segment.joined.slice(from, to)
  const position = { clock: segment.clock + from, index: segment.index + from, length: text.length }
  return { ...segment, ...position, base: text, sides: [text, text], joined: text }
}

/**
 * Cuts the segments at unchanged paragraph breaks, and returns the parts that both sides have changed. A break with a
 * change directly on each side is not cut, because both changes may insert the same paragraph.
 */
export function listSharedPassages(segments: readonly Segment[]): readonly (readonly Segment[])[] {
  let passage: Segment[] = []
  const passages = [passage]
  let unchanged: Segment[] = []
  const flush = (): void => {
    const text = unchanged.map(({ joined }) => joined).join('')
    const start = unchanged[0]?.index ?? 0
    const [end, next] = [start + text.indexOf('\n\n'), start + text.lastIndexOf('\n\n') + 2]
    if (end < start || text.trim() === '') for (const each of unchanged) passage.push(each)
    else {
      for (const each of unchanged.filter(({ index }) => index < end))
        passage.push(sliceUnchanged(each, 0, end - each.index))
      passage = unchanged
        .filter(({ index, joined }) => index + joined.length > next)
        .map((each) => sliceUnchanged(each, Math.max(0, next - each.index)))
      passages.push(passage)
    }
    unchanged = []
  }
  for (const segment of segments) {
    if (isChange(segment)) {
      flush()
      passage.push(segment)
    } else unchanged.push(segment)
  }
  flush()
  return passages.filter((each) => mapSides((side) => listChanges(each, side)[0]).every(Boolean))
}
