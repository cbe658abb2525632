/**
 * Reconciles several records of one passage, which a third side or a second server leaves. Pure.
 *
 * Invariant: no author is offered the joined text of one record as their version in another.
 */

import { sortedUnique } from '../../../../buckets/lattice.ts'
import { splitWords } from '../../../../buckets/text/hunks.ts'
import type { OverlapVersion } from '../../blog/blog.ts'
import { removeWhitespace, trimCommon } from './passages.ts'
import type { OverlapRecord } from './records.ts'

export interface SelectedRecord extends OverlapRecord {
  readonly selected: readonly OverlapVersion[]
}

/** When a third side arrives, one version of the new overlap is the joined text of the earlier one. */
const isJoinedText = (version: string, { text, versions }: OverlapRecord): boolean =>
  removeWhitespace(version) === removeWhitespace(text) &&
  versions.every((each) => each.text !== version)

const hasSameWriters = (a: OverlapVersion, b: OverlapVersion): boolean =>
  a.writers.length > 0 && a.writers.join() === b.writers.join()

export function hasThirdSide(records: readonly OverlapRecord[]): boolean {
  const versions = records.flatMap((record) => record.versions)
  return (
    records.some((record) => record.versions.length === 1) ||
    new Set(versions.map(({ writers }) => writers.join())).size > 2 ||
    versions.some(({ text }) => records.some((record) => isJoinedText(text, record)))
  )
}

/** The words that a join has garbled, and what each version has instead. Undefined if somebody wrote them. */
function findGarbled({ text, versions }: OverlapRecord) {
  // An outside edit's record omits a side that is joined text, and somebody on that side may have written the words.
  if (versions.length < 2) return undefined
  const texts = versions.map((each) => each.text)
  const {
    head,
    middles: [words = '', ...own],
    tail,
  } = trimCommon([text, ...texts], splitWords)
  // The adjacent characters keep "250" from matching "1250".
  const pad = (middle: string): string => head.slice(-1) + middle + tail.charAt(0)
  const isWritten = words.trim() === '' || texts.some((each) => each.includes(pad(words)))
  return isWritten ? undefined : { words: pad(words), own: own.map(pad) }
}

/** Whether the author of a version has typed on, and `other` has the result. */
const isContinuedIn = (version: OverlapVersion, other: OverlapRecord): boolean =>
  other.base === version.text && other.versions.some((each) => hasSameWriters(each, version))

/** @returns each record with its versions that are neither outdated nor garbled. The first has the original base. */
export function selectVersions(
  records: readonly OverlapRecord[],
  whole: string,
): readonly SelectedRecord[] {
  if (records.length < 2) return records.map((each) => ({ ...each, selected: each.versions }))
  const garbled = new Map(records.map((record) => [record, findGarbled(record)?.words]))
  const isCurrent = ({ text, range }: OverlapRecord): boolean => whole.slice(...range) === text
  const selected = records.map((record) => {
    const { base, range, versions } = record
    const isReplaced = (version: OverlapVersion, other: OverlapRecord): boolean => {
      if (other.text === record.text) return false
      if (isJoinedText(version.text, other) || isContinuedIn(version, other)) return true
      if (other.range[0] > range[0] || other.range[1] < range[1]) return false
      const words = garbled.get(other)
      const copies = versions.filter(({ text }) => words !== undefined && text.includes(words))
      if (copies.length === 1 && copies[0] === version) return true
      // Another server has found the same disagreement after more keystrokes.
      return (
        base !== undefined &&
        base === other.base &&
        isCurrent(other) &&
        !versions.every((each) => hasSameWriters(each, version)) &&
        !other.versions.some(({ text }) => text.includes(garbled.get(record) ?? record.text)) &&
        versions.every((each) => other.versions.some((next) => hasSameWriters(each, next)))
      )
    }
    return {
      ...record,
      selected: versions.filter((each) => !records.some((other) => isReplaced(each, other))),
    }
  })
  const texts = new Set(
    records.flatMap(({ text, versions }) => [text, ...versions.map((each) => each.text)]),
  )
  const rank = ({ base }: OverlapRecord): number =>
    base === undefined ? 2 : Number(texts.has(base))
  return selected.sort((a, b) => rank(a) - rank(b))
}

/** A version can surround another record's garbled words. It gets its author's words there, or else the shown ones. */
export function replaceGarbled(
  versions: readonly OverlapVersion[],
  other: OverlapRecord,
): readonly OverlapVersion[] {
  const garbled = findGarbled(other)
  if (garbled === undefined) return versions
  return versions.map((version) => {
    const parts = version.text.split(garbled.words)
    const own = garbled.own.at(other.versions.findIndex((each) => hasSameWriters(each, version)))
    return parts.length === 2 ? { ...version, text: parts.join(own) } : version
  })
}

/** The text before and after a record's passage in one of the versions of a wider record, such as that of a move. */
export function findSurroundings(
  { text, versions }: OverlapRecord,
  wider: readonly OverlapVersion[],
): readonly string[] | undefined {
  return [text, ...versions.map((each) => each.text)]
    .filter((passage) => passage.trim() !== '')
    .flatMap((passage) => wider.map((each) => each.text.split(passage)))
    .find((parts) => parts.length === 2)
}

/** Keeps the shortest lists of a version's authors, because a later join also names everybody else on that side. */
export function mergeAuthors(lists: readonly (readonly string[])[]): readonly string[] {
  const lengthMin = Math.min(...lists.map(({ length }) => length || Infinity))
  return sortedUnique(lists.filter(({ length }) => length === lengthMin).flat())
}
