/** Formats the notes of an import: losses first, identical findings once, and no longer than a screen. */

import type { ImportReport } from './run/import-run.ts'
import {
  conflictKind,
  differenceKinds,
  movedKind,
  visibilityKinds,
} from './run/difference-notes.ts'
import { skipReasons } from './sites/site.ts'
import { lostUrls, missingFiles } from './source/import-source.ts'
import {
  findings,
  isFinding,
  replacedBytes,
  templateNotes,
  unusedFields,
  type CountedKind,
  type Note,
} from './text/notes.ts'
import { truncate } from './text/plain-text.ts'
import { compareText, oneLine } from '../../common/encoding/text.ts'
import { limits } from '../../common/limits.ts'

export { differenceKinds, movedKind } from './run/difference-notes.ts'
export { CountedNotes } from './text/notes.ts'

/** The command adds up to 7 lines of totals. Only the counts of very many kinds exceed this limit. */
const summaryLinesMax = 23
const kindsMax = 30
const examplesMax = 3
const namesMax = 40

const losses: readonly string[] = [
  visibilityKinds,
  [replacedBytes],
  findings,
  missingFiles,
  lostUrls,
  [unusedFields],
  // Unlike the differences, conflicts cannot be listed by a later dry run.
  [conflictKind],
  differenceKinds,
].flatMap((kinds) => Object.values<string>(kinds))
/** Themes and repository files, which a site has by the dozen. Each moved file is printed when it is found. */
const countedOnly = new Set([
  movedKind,
  ...[skipReasons.outside, skipReasons.layouts, skipReasons.noFrontMatter].map(
    (reason) => `skipped: ${reason}`,
  ),
])

function rank({ kind }: CountedKind): number {
  if (losses.includes(kind)) return losses.indexOf(kind)
  if (countedOnly.has(kind)) return losses.length + 2
  return losses.length + (/^skipped|draft|conflict|rejected|not |nothing/.test(kind) ? 0 : 1)
}

/** One line for each distinct finding, the most frequent first. */
function listExamples({ kind, examples }: CountedKind): readonly string[] {
  const groups = new Map<string, { line: string; count: number }>()
  for (const { origin, text } of examples) {
    const line = `    ${origin}: ${text}`
    const key = isFinding(kind) ? text : line
    groups.getOrInsert(key, { line, count: 0 }).count += 1
  }
  return [...groups.values()]
    .sort((a, b) => b.count - a.count)
    .map(({ line, count }) => (count > 1 ? `${line} (${count} times)` : line))
}

/** Names with their counts, the most frequent first. */
function formatNames(names: ReadonlyMap<string, number>, shownMax: number): string {
  const shown = [...names]
    .sort(([a, m], [b, n]) => n - m || compareText(a, b))
    .slice(0, shownMax)
    .map(([name, count]) => `${truncate(oneLine(name), 60)} (${count})`)
  return shown.join(', ') + (names.size > shownMax ? ` and ${names.size - shownMax} more` : '')
}

/** @returns the lines, and whether they mention every note. */
export function summariseNotes({ noted, incomplete }: Pick<ImportReport, 'noted' | 'incomplete'>): {
  readonly lines: readonly string[]
  readonly isComplete: boolean
} {
  // Omit the conversion's notes on template tags if the content check has listed the same tags.
  const repeated: readonly string[] = noted.some(({ kind }) => kind === findings.tags)
    ? Object.values(templateNotes)
    : []
  const kinds = noted
    .filter(({ kind }) => !repeated.includes(kind))
    .sort((a, b) => rank(a) - rank(b))
  const sections = kinds.slice(0, kindsMax).map((counted) => ({
    ...counted,
    available: countedOnly.has(counted.kind) || counted.names ? [] : listExamples(counted),
    shown: 0,
  }))
  // Every kind gets its first example before any gets a second.
  // Lost URLs go first, because only their examples say what to do.
  const isLostUrl = ({ kind }: CountedKind): number =>
    Number(Object.values<string>(lostUrls).includes(kind))
  const byNeed = sections.toSorted((a, b) => isLostUrl(b) - isLostUrl(a))
  let linesLeft = summaryLinesMax - sections.length
  for (let round = 0; round < examplesMax; round++)
    for (const section of byNeed)
      if (round < section.available.length && linesLeft-- > 0) section.shown += 1
  const lines = sections.flatMap(({ kind, count, names, available, shown }) => [
    `${kind}: ${names ? formatNames(names, namesMax) : count}`,
    ...available.slice(0, shown),
  ])
  if (incomplete > 0)
    lines.unshift(`posts with missing content or leftover template syntax: ${incomplete}`)
  const isComplete =
    kinds.length === sections.length &&
    sections.every(({ kind, count, names, shown }) =>
      names ? names.size <= namesMax : count === shown || kind === movedKind,
    )
  return { lines, isComplete }
}

/** The notes, one on each line as with `--verbose`, losses first. */
export function listNotes({ noted }: Pick<ImportReport, 'noted'>): readonly string[] {
  const lines = noted
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap(({ kind, examples, names }) =>
      names
        ? `${kind}: ${formatNames(names, Infinity)}`
        : examples.map(({ origin, text }) => formatNote(origin, { kind, text })),
    )
  const more =
    noted.reduce((sum, { count, names }) => sum + (names ? 1 : count), 0) -
    Math.min(lines.length, limits.importNotesMax)
  return [
    ...lines.slice(0, limits.importNotesMax),
    ...(more > 0
      ? [`… and ${more} more: to list them, run ringpost import --dry-run --verbose`]
      : []),
  ]
}

/**
 * The summary, followed by the remaining notes or the way to list them.
 * @param all - for a report in the admin.
 */
export function formatNotes(
  report: Pick<ImportReport, 'noted' | 'incomplete'>,
  isVerbose: boolean,
  all: readonly CountedKind[] | undefined,
): readonly string[] {
  const { lines, isComplete } = summariseNotes(report)
  if (isComplete || isVerbose) return lines
  return all === undefined
    ? [...lines, 'to list every note, repeat the command with --dry-run --verbose']
    : [...lines, '', 'details:', ...listNotes({ noted: all }), '']
}

export const formatNote = (origin: string, { kind, text }: Note): string =>
  `${kind}: ${origin}: ${text}`
