/** Finds the passages in which a joined text differs from the merge of the whole texts. Pure. */

import {
  diffTokens,
  listIndexes,
  rangeSize,
  stepsMax,
  trimCommonEnds,
  type Range,
} from '../../../../buckets/text/hunks.ts'
import type { ConflictSpan, MergedSides } from '../../../../buckets/text/merge-sides.ts'
import { mapThree, versionNames, type Three } from '../../../../buckets/text/regions.ts'
import { findFirst, trimCommon, type JoinedPassage } from './passages.ts'

const names = [...versionNames, 'joined'] as const
type Name = (typeof names)[number]
type Four<T> = Three<T> & { readonly joined: T }
type Paragraphs = Four<readonly string[]>

/** Corresponding paragraphs of the texts. */
type Span = Four<Range> & { readonly conflicts?: readonly ConflictSpan[] }

const paragraphBreak = '\n\n'

const splitParagraphs = (text: string): readonly string[] => text.split(/(\n{2,}|\n$)/)

function mapFour<T>(create: (name: Name) => T): Four<T> {
  return { ...mapThree(create), joined: create('joined') }
}

/** Cuts the texts at the paragraphs that all of them share. */
function listSpans(paragraphs: Paragraphs): readonly Span[] {
  const hunks = versionNames.flatMap((name) => {
    const base = paragraphs.joined
    const side = paragraphs[name]
    const all = diffTokens(base, side, { steps: stepsMax }) ?? [trimCommonEnds({ base, side })]
    return all.map((hunk) => ({ ...hunk, name }))
  })
  const spans: Span[] = []
  const shifts = { base: 0, earlier: 0, later: 0, joined: 0 }
  for (const { base, side, name } of hunks.sort((a, b) => a.base[0] - b.base[0])) {
    const last = base[0] <= (spans.at(-1)?.joined[1] ?? -1) ? spans.pop() : undefined
    const starts = mapFour((each) => last?.[each][0] ?? base[0] + shifts[each])
    const end = Math.max(base[1], last?.joined[1] ?? 0)
    shifts[name] = side[1] - base[1]
    spans.push(mapFour((each): Range => [starts[each], end + shifts[each]]))
  }
  return spans
}

/** Separates neighbouring paragraphs, unless one was added, removed or moved. */
function splitSpan(span: Span, paragraphs: Paragraphs): readonly Span[] {
  const size = rangeSize(span.joined)
  if (size < 2 || names.some((name) => rangeSize(span[name]) !== size)) return [span]
  const texts = names.map((name) => paragraphs[name].slice(...span[name]))
  const isInPlace = texts.every((other) => {
    const present = new Set(other)
    return texts.every((all) => all.every((each, at) => each === other[at] || !present.has(each)))
  })
  if (!isInPlace) return [span]
  return listIndexes([0, size]).map((at) =>
    mapFour((name): Range => [span[name][0] + at, span[name][0] + at + 1]),
  )
}

/** Joins the spans of each conflict, so that one choice decides both ends of a move. */
function joinSpans(
  spans: readonly Span[],
  conflicts: readonly ConflictSpan[],
  offsets: Four<readonly number[]>,
): readonly Span[] {
  const starting = spans.map((): ConflictSpan[] => [])
  const ends = spans.map(() => 0)
  for (const conflict of conflicts) {
    const touched = versionNames
      .filter((name) => rangeSize(conflict[name]) > 0)
      .map((name): Range => [
        findFirst(spans, (span) => (offsets[name][span[name][1]] ?? 0) > conflict[name][0]),
        findFirst(spans, (span) => (offsets[name][span[name][0]] ?? 0) >= conflict[name][1]),
      ])
      .filter((range) => rangeSize(range) > 0)
    if (touched.length === 0) continue
    const first = Math.min(...touched.map(([from]) => from))
    starting[first]?.push(conflict)
    ends[first] = Math.max(ends[first] ?? 0, ...touched.map(([, to]) => to))
  }
  const joined: Span[] = []
  let first = 0
  let end = 0
  for (const [at, span] of spans.entries()) {
    end = Math.max(end, ends[at] ?? 0)
    if (at + 1 < end) continue
    const ranges = mapFour((name): Range => [(spans[first] ?? span)[name][0], span[name][1]])
    joined.push({ ...ranges, conflicts: starting.slice(first, at + 1).flat() })
    first = at + 1
  }
  return joined
}

/** @returns passages in the order of the text. Where the merge is clean, both sides are its result. */
export function listDifferences(joined: string, merged: MergedSides): readonly JoinedPassage[] {
  const texts = { ...merged.texts, joined }
  const paragraphs = mapFour((name) => texts[name].split(paragraphBreak))
  const offsets = mapFour((name) => {
    let end = 0
    return [0, ...paragraphs[name].map(({ length }) => (end += length + paragraphBreak.length))]
  })
  const spans = listSpans(paragraphs).flatMap((span) => splitSpan(span, paragraphs))
  return joinSpans(spans, merged.conflicts, offsets).flatMap(({ conflicts = [], ...span }) => {
    // With its neighbours, a version that lacks the passage also lacks one paragraph break.
    const [from, to] = span.joined
    const first = Math.max(0, from - 1)
    const before = paragraphs.joined.slice(first, from)
    const after = paragraphs.joined.slice(to, to + 1)
    const read = mapFour((name) =>
      before.concat(paragraphs[name].slice(...span[name]), after).join(paragraphBreak),
    )
    if (read.earlier === read.joined && read.later === read.joined) return []
    const outer = trimCommon(
      names.map((name) => read[name]),
      splitParagraphs,
    )
    const [base = '', ...others] = outer.middles
    // Two inserted paragraphs share a paragraph break that the base lacks.
    const inner = base === '' ? trimCommon(others, splitParagraphs) : { head: '', middles: others }
    const [ours = '', theirs = '', text = ''] = inner.middles
    const start = (offsets.joined[first] ?? 0) + outer.head.length + inner.head.length
    return {
      range: [start, start + text.length],
      text,
      base,
      sides: [ours, theirs],
      shown: conflicts.some(({ shown }) => shown === 'earlier') ? 0 : 1,
    }
  })
}
