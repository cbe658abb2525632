/**
 * "Keep both", for conflicts between saves and for overlaps in a working copy. Pure.
 *
 * Invariants: lines stay whole. Those on which the versions agree appear once, and the others in the order of the
 * versions. Code blocks, tables and lists stay valid.
 */

import {
  diffTokens,
  listIndexes,
  listSpansBetween,
  stepsMax,
  trimCommonEnds,
  type Budget,
  type Hunk,
  type IndexPair,
} from '../../../../buckets/text/hunks.ts'
import { mapBoth, mapThree, sideNames, type Three } from '../../../../buckets/text/regions.ts'
import { listSentences } from '../../../../buckets/text/removals.ts'
import { findFence, findWords } from '../../../../buckets/text/tokens.ts'
import { findMoves } from './find-moves.ts'
import { oneLine } from '../../../common/encoding/text.ts'
import { findOpener, joinLines, parseVersions, type Line } from './markdown-lines.ts'

interface DisputedPassage {
  /** The hidden version first, and the shown one last. */
  readonly versions: readonly string[]
  /** The text that they started from, if it is known. */
  readonly base?: string | undefined
  /** The rest of the field. */
  readonly before?: string
  readonly after?: string
}

export interface BothVersions {
  /** Replaces the passage. */
  readonly text: string
  /** False for a move, a table's header or a deletion, where an author has to choose one version. */
  readonly isOffered: boolean
}

type Lines = readonly Line[]

/** The lines in which the versions differ at one position, and the shared line that follows them. */
interface Difference {
  readonly earlier: Lines
  readonly later: Lines
  readonly shared: Line | undefined
  /** The shared line in the earlier version, where its list number may differ. */
  readonly sharedEarlier: Line | undefined
}

const listKeys = (lines: Lines): readonly string[] => lines.map(({ key }) => key)

function diffLines(from: Lines, to: Lines, budget: Budget): readonly Hunk[] {
  const base = listKeys(from)
  const side = listKeys(to)
  return diffTokens(base, side, budget) ?? [trimCommonEnds({ base, side })]
}

function listUnchanged(hunks: readonly Hunk[], length: number): readonly IndexPair[] {
  return [...hunks, undefined].flatMap((hunk, at) => {
    const from = hunks[at - 1]?.base[1] ?? 0
    const to = hunks[at - 1]?.side[1] ?? 0
    return listIndexes([from, hunk?.base[0] ?? length]).map((index): IndexPair => [
      index,
      index + to - from,
    ])
  })
}

/** Matches the changed lines that both versions have. Two insertions can share a line by chance, such as a closing brace. */
function matchChanged(
  { base, earlier, later }: Three<Lines>,
  budget: Budget,
): readonly IndexPair[] {
  const isInsertion = base.length === 0
  const hunks = isInsertion
    ? [trimCommonEnds({ base: listKeys(earlier), side: listKeys(later) })]
    : diffLines(earlier, later, budget)
  const pairs = listUnchanged(hunks, earlier.length)
  if (pairs.length === Math.min(earlier.length, later.length)) return pairs
  const matched = new Set(pairs.map(([at]) => earlier[at]))
  const isWholeBlock = new Set(
    listBlocks(earlier)
      .filter((block) => block.every((line) => matched.has(line)))
      .flat(),
  )
  return pairs.filter(([at]) => {
    const line = earlier[at]
    if (line?.opener === undefined || isWholeBlock.has(line)) return true
    return !isInsertion && (line.kind !== 'code' || findWords(line.text).length > 0)
  })
}

/** The code blocks and tables that start within these lines. */
function listBlocks(lines: Lines): readonly Lines[] {
  return lines
    .filter(({ kind }) => kind === 'open' || kind === 'header')
    .map((first) => {
      const block = [first]
      for (
        let line = first.next;
        line && ['code', 'close', 'row'].includes(line.kind);
        line = line.next
      )
        block.push(line)
      return block
    })
}

function compareVersions(lines: Three<Lines>) {
  const { base, earlier, later } = lines
  const budget = { steps: stepsMax }
  const hunks = mapBoth((side) => diffLines(base, lines[side], budget))
  const inLater = new Map(listUnchanged(hunks.later, base.length))
  const unchanged = listUnchanged(hunks.earlier, base.length).flatMap(([at, index]) => {
    const other = inLater.get(at)
    return other === undefined ? [] : [{ base: at, earlier: index, later: other }]
  })
  const spans = [...unchanged, undefined].map((end, at) => {
    const start = mapThree((name) => (unchanged[at - 1]?.[name] ?? -1) + 1)
    return { start, end, changed: mapThree((name) => lines[name].slice(start[name], end?.[name])) }
  })
  const pairs = spans.flatMap(({ start, end, changed }): IndexPair[] => [
    ...matchChanged(changed, budget).map(([a, b]): IndexPair => [
      start.earlier + a,
      start.later + b,
    ]),
    ...(end ? [[end.earlier, end.later] as const] : []),
  ])
  const differences = listSpansBetween(pairs, [earlier.length, later.length]).map(
    (span): Difference => ({
      earlier: earlier.slice(...span.base),
      later: later.slice(...span.side),
      shared: later[span.side[1]],
      sharedEarlier: earlier[span.base[1]],
    }),
  )
  return {
    hunks,
    differences,
    changedKeys: new Set(spans.flatMap(({ changed }) => listKeys(changed.base))),
  }
}

/** The lines of the earlier version that the later one has at another position. */
function findRepeated(
  differences: readonly Difference[],
  changedKeys: ReadonlySet<string>,
): ReadonlySet<Line> {
  const positions = Map.groupBy(
    differences.flatMap(({ later }, at) => later.map(({ key }) => ({ key, at }))).reverse(),
    ({ key }) => key,
  )
  const repeated = new Set<Line>()
  for (const [at, { earlier }] of differences.entries())
    for (const line of earlier) {
      const other = positions.get(line.key)?.pop()
      if (other && (changedKeys.has(line.key) || (other.at !== at && line.opener === undefined)))
        repeated.add(line)
    }
  // What is left of a block still needs its fences or header.
  for (const block of listBlocks([...repeated]))
    if (!block.every((line) => repeated.has(line)))
      for (const line of block)
        if (line.kind !== 'row' && line.kind !== 'code') repeated.delete(line)
  return repeated
}

/** Whether a disputed line is more like one that its author removed elsewhere than like any that it replaced. */
function hasMove(
  base: Lines,
  side: Lines,
  hunks: readonly Hunk[],
  disputed: ReadonlySet<Line>,
): boolean {
  const list = (lines: Lines, name: keyof Hunk) =>
    hunks.flatMap((hunk, position) =>
      lines.slice(...hunk[name]).map((line) => ({ position, line, words: findWords(line.text) })),
    )
  return findMoves(list(side, 'side'), list(base, 'base')).some(([{ line }]) => disputed.has(line))
}

/** A sentence can move while the lines that it leaves and enters stay in place. */
function hasSentenceMove(base: Lines, side: Lines, disputed: ReadonlySet<Line>): boolean {
  const split = (line: Line): Lines =>
    line.kind === 'text' || line.kind === 'item'
      ? listSentences(line.text).map((text) => ({ ...line, text, key: oneLine(text) }))
      : [line]
  const sentences = new Map(side.map((line) => [line, split(line)]))
  const from = base.flatMap(split)
  const to = [...sentences.values()].flat()
  const inDispute = new Set([...disputed].flatMap((line) => sentences.get(line) ?? []))
  return hasMove(from, to, diffLines(from, to, { steps: stepsMax }), inDispute)
}

/** Puts one version's lines after the other's, within the table or code block that both continue. */
function concatenate(upper: Lines, lower: Lines): Lines {
  const last = upper.at(-1)
  const first = lower[0]
  if (last?.opener && first?.opener && findFence(last.opener) === findFence(first.opener)) {
    const closes = last.kind === 'close'
    const opens = first.kind === 'open'
    if (closes && !opens) return [...upper.slice(0, -1), ...lower]
    if (opens && !closes) return [...upper, ...lower.slice(1)]
  }
  const [above, below] = [upper, lower].map((lines) =>
    [...lines, undefined].findIndex((line) => line?.kind !== 'row'),
  )
  return [
    upper.slice(0, above),
    lower.slice(0, below),
    upper.slice(above),
    lower.slice(below),
  ].flat()
}

/** Keeping both versions removes no item, so the higher number fits. A wider one would change the item's indentation. */
function pickHigherNumber(earlier: Line | undefined, later: Line | undefined): Line | undefined {
  if (earlier === undefined || earlier.text.length !== later?.text.length) return later
  return Number.parseInt(earlier.text, 10) > Number.parseInt(later.text, 10) ? earlier : later
}

function combine(texts: Three<string>, hasBase: boolean): BothVersions {
  const lines = parseVersions(texts)
  const { hunks, differences, changedKeys } = compareVersions(lines)
  const repeated = findRepeated(differences, changedKeys)
  const kept = differences.flatMap(({ earlier, later, shared, sharedEarlier }) =>
    concatenate(
      earlier.filter((line) => !repeated.has(line)),
      later,
    ).concat((repeated.size === 0 ? pickHigherNumber(sharedEarlier, shared) : shared) ?? []),
  )
  const disputed = mapBoth((side) => new Set(differences.flatMap((each) => each[side])))
  const isMove = sideNames.some(
    (side) =>
      hasMove(lines.base, lines[side], hunks[side], disputed[side]) ||
      hasSentenceMove(lines.base, lines[side], disputed[side]),
  )
  const isHeader =
    lines.base.some(({ kind, key }) => kind === 'header' && changedKeys.has(key)) &&
    differences.some((each) =>
      sideNames.every((side) => each[side].some(({ kind }) => kind === 'header')),
    )
  // Keys ignore list numbers, but a side that has renumbered items has not only deleted.
  const isDeletion =
    sideNames.some((side) => disputed[side].size === 0 && (!hasBase || changedKeys.size > 0)) &&
    differences.every(({ shared, sharedEarlier }) => shared?.text === sharedEarlier?.text)
  const ending = kept.at(-1) === lines.later.at(-1) ? texts.later : texts.earlier
  const end = ending.slice(ending.trimEnd().length).replace(/^[^\n]+/, '')
  return {
    text: (kept[0]?.previous ? '' : (kept[0]?.gap ?? '')) + joinLines(kept) + end,
    isOffered: !isMove && !isHeader && !isDeletion,
  }
}

/** The rest of a passage's block, which shows whether it is in a table, a list or code. */
export function readSurroundings(before: string, after: string): { head: string; tail: string } {
  const start = Math.max(0, before.lastIndexOf('\n\n'))
  const [tail = ''] = after.split('\n\n', 1)
  return { head: (findOpener(before.slice(0, start)) ?? '') + before.slice(start), tail }
}

export function keepBoth({
  versions,
  base,
  before = '',
  after = '',
}: DisputedPassage): BothVersions {
  const { head, tail } = readSurroundings(before, after)
  const add = (both: BothVersions, later: string): BothVersions => {
    const texts = { base: base ?? both.text, earlier: both.text, later }
    const block = combine(
      mapThree((name) => head + texts[name] + tail),
      base !== undefined,
    )
    const rest = block.text.slice(head.length)
    const text =
      block.text.startsWith(head) && rest.endsWith(tail)
        ? rest.slice(0, rest.length - tail.length)
        : combine(texts, base !== undefined).text
    return { text, isOffered: both.isOffered && block.isOffered }
  }
  const [text = '', ...others] = versions
  return others.reduce(add, { text, isOffered: others.length > 0 })
}
