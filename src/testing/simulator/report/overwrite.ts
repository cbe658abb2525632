/** Finds the write that replaced a lost change, from the versions that the nodes stored. */

import { diffFields, listFieldLines, subtractLines } from './difference.ts'
import { descends } from '../model/replicas.ts'
import { mentions } from '../model/names.ts'
import { findMarkersInJson, markerWord } from '../model/text.ts'
import type { WriteAttempt } from '../model/timeline.ts'
import type { ObjectHistory, ObjectVersion } from '../world/replica-log.ts'
import { formatTime } from './text-report.ts'

export interface Overwrite {
  readonly object: ObjectHistory
  /** The step whose change was lost. */
  readonly label: string
  /** The first and the last version with the change. */
  readonly first: ObjectVersion
  readonly last: ObjectVersion
  readonly replacement: ObjectVersion
  /** The field lines that the change consists of. */
  readonly lines: readonly string[]
}

export const hasWord = ({ values }: ObjectVersion, word: string): boolean =>
  findMarkersInJson(values.join()).includes(word)

const getStepWord = (label: string): string => markerWord(Number(label.slice(1)))

const isDuring = ({ atMs }: ObjectVersion, { startMs, endMs }: WriteAttempt): boolean =>
  startMs <= atMs && atMs <= endMs

/** The latest version that this one supersedes. A write to an empty fallback has none, so the most similar one is used. */
export function findParent(
  versions: readonly ObjectVersion[],
  version: ObjectVersion,
): ObjectVersion | undefined {
  const earlier = versions.slice(0, versions.indexOf(version))
  const countNewLines = ({ values }: ObjectVersion): number =>
    subtractLines(version.values, values).length
  return (
    earlier.findLast((each) => descends(version, each)) ??
    earlier.sort((a, b) => countNewLines(a) - countNewLines(b))[0]
  )
}

/** Replication stores a value again under a merged clock. This is the version in which a client wrote it. */
function findOrigin({ versions }: ObjectHistory, version: ObjectVersion): ObjectVersion {
  const indexes = version.values.map((value) =>
    versions.findIndex(({ values }) => values.includes(value)),
  )
  return versions[Math.max(...indexes)] ?? version
}

/** @returns the steps that can have written a version. There are several if nothing distinguishes concurrent requests. */
function findWriters(
  object: ObjectHistory,
  origin: ObjectVersion,
  attempts: readonly WriteAttempt[],
): readonly WriteAttempt[] {
  const { name, versions } = object
  const findFirstWithWord = ({ label }: WriteAttempt) =>
    versions.find((each) => hasWord(each, getStepWord(label)))
  const byWord = attempts.filter(
    (each) => each.startMs <= origin.atMs && findFirstWithWord(each) === origin,
  )
  if (byWord.length > 0) {
    const inFlight = byWord.filter((each) => isDuring(origin, each))
    return inFlight.length > 0 ? inFlight : byWord
  }
  return attempts.filter(
    (each) =>
      each.result !== 'rejected' &&
      isDuring(origin, each) &&
      mentions(each.detail, name.replace(/.*\//, '')),
  )
}

/** @returns undefined if the step's version cannot be distinguished from those of concurrent requests. */
function findWrittenVersion(
  object: ObjectHistory,
  label: string,
  attempts: readonly WriteAttempt[],
): ObjectVersion | undefined {
  const isOwn = (attempt: WriteAttempt): boolean => attempt.label === label
  const candidates = object.versions
    .filter(
      (version) =>
        attempts.some((each) => isOwn(each) && isDuring(version, each)) &&
        findOrigin(object, version) === version,
    )
    .map((version) => ({ version, writers: findWriters(object, version, attempts) }))
    .filter(({ writers }) => writers.length === 0 || writers.some(isOwn))
  const certain = candidates.find(({ writers }) => writers.length > 0 && writers.every(isOwn))
  return (candidates.length === 1 ? candidates[0] : certain)?.version
}

/**
 * @param word - the text that the change added or removed. Otherwise the change is the fields that its step set.
 * @returns undefined if the change cannot be identified, or is still stored.
 */
export function findOverwrite(
  object: ObjectHistory,
  label: string,
  word: string | undefined,
  attempts: readonly WriteAttempt[],
): Overwrite | undefined {
  const { versions } = object
  const first =
    word === getStepWord(label)
      ? versions.find((each) => hasWord(each, word))
      : findWrittenVersion(object, label, attempts)
  if (first === undefined) return undefined
  const previous = findParent(versions, first)?.values ?? []
  const lines =
    word === undefined
      ? subtractLines(first.values, previous)
      : listFieldLines(versions.flatMap(({ values }) => values)).filter((line) =>
          line.includes(word),
        )
  const hasChange = (version: ObjectVersion): boolean =>
    word === undefined
      ? listFieldLines(version.values).some((line) => lines.includes(line))
      : hasWord(version, word) === hasWord(first, word)
  const last = versions.findLast((each) => descends(each, first) && hasChange(each))
  const replacement =
    last && versions.slice(versions.indexOf(last) + 1).find((each) => descends(each, last))
  return replacement && { object, label, first, last, replacement, lines }
}

export function describeOverwrite(
  { object, label: lostLabel, first, last, replacement, lines }: Overwrite,
  attempts: readonly WriteAttempt[],
  words: readonly string[],
): readonly string[] {
  const origin = findOrigin(object, replacement)
  const others = attempts.filter(({ label }) => label !== lostLabel)
  const steps = findWriters(object, origin, others).map(
    ({ label, operation, server }) => `${label} (${operation} on ${server})`,
  )
  const source =
    steps.length > 0
      ? [...new Set(steps)].join(' or ')
      : `a write to ${origin.node} at ${formatTime(origin.atMs)}`
  const concurrency = descends(origin, first) ? '' : ', which had not seen it'
  return [
    `At ${formatTime(replacement.atMs)}, node ${replacement.node} replaced that change with the version from ${source}${concurrency}:`,
    ...diffFields(last.values, replacement.values, lines, words),
  ]
}
