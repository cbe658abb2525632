/** Locates each case of a violation on the timeline and among the stored objects, from the steps and keys that it names. */

import { mentions } from '../model/names.ts'
import type { Outcome, Recording } from '../model/outcome.ts'
import { addExplanation, getStatement, mapCases, type Violation } from '../model/report.ts'
import { findMarkers } from '../model/text.ts'
import type { WriteAttempt } from '../model/timeline.ts'
import type { ObjectHistory } from '../world/replica-log.ts'
import { describeOverwrite, findOverwrite, hasWord, type Overwrite } from './overwrite.ts'

export interface Finding {
  readonly violation: Violation
  readonly detail: string
  /** Undefined if the case names no step, as when servers disagree in the final checks. */
  readonly step: Recording['steps'][number] | undefined
  readonly attempt: WriteAttempt | undefined
  /** The marker words to look for in the objects. */
  readonly words: readonly string[]
  readonly objects: readonly ObjectHistory[]
  readonly overwrite: Overwrite | undefined
}

function findStepLabel(detail: string, { attempts }: Recording): string | undefined {
  // A message with several words, such as a diff, does not say which one is wrong.
  const [word, ...others] = new Set(findMarkers(detail))
  // The built-in checks of a scenario name a write by its time and server.
  const [, seconds, host] = /the write at ([\d.]+) s on (\w+)/.exec(detail) ?? []
  const atMs = Math.round(1_000 * Number(seconds))
  const write = attempts
    .filter(({ server, startMs, endMs }) => server === host && startMs <= atMs && atMs <= endMs)
    .sort((a, b) => b.startMs - a.startMs)[0]
  return (
    /#\d+/.exec(detail)?.[0] ??
    write?.label ??
    (others.length === 0 ? word : undefined)?.replace(/w(\d+)x/, '#$1')
  )
}

function findObjects(
  objects: readonly ObjectHistory[],
  detail: string,
  request = '',
): readonly ObjectHistory[] {
  const words = findMarkers(detail)
  const findNamed = (text: string) =>
    objects.filter(({ name }) => mentions(text, name.replace(/.*\//, '')))
  const containing = objects.filter(({ versions }) =>
    versions.some((version) => words.some((word) => hasWord(version, word))),
  )
  const named = findNamed(detail)
  const candidates = [
    named.filter((object) => containing.includes(object)),
    containing,
    named,
    findNamed(request),
  ]
  return candidates.find(({ length }) => length > 0) ?? []
}

function locateCase(violation: Violation, detail: string, recording: Recording): Finding {
  const statement = getStatement(detail)
  const label = findStepLabel(statement, recording)
  const attempts = recording.attempts.filter((each) => each.label === label)
  const attempt = attempts.find((each) => statement.includes(each.detail)) ?? attempts[0]
  const step = attempt
    ? { label: attempt.label, atMs: attempt.endMs }
    : recording.steps.find((each) => each.label === label)
  const objects = findObjects(recording.objects, statement, attempt?.detail)
  const words = findMarkers(statement)
  // In an undone change, a word only names the record.
  const isUndone = statement.includes(' was undone')
  const mayBeLost = violation.invariant === 'durability' || violation.invariant === 'scenario'
  const word = mayBeLost && !isUndone ? words[0] : undefined
  const [overwrite] =
    label !== undefined && (isUndone || word !== undefined)
      ? objects.flatMap((object) => findOverwrite(object, label, word, recording.attempts) ?? [])
      : []
  return { violation, detail, step, attempt, words, objects, overwrite }
}

export function listFindings({ summary, recording }: Outcome): readonly Finding[] {
  return summary.violations.flatMap((violation) =>
    violation.cases.map((detail) => locateCase(violation, detail, recording)),
  )
}

/** Adds the write that replaced it to each lost change. The stored versions are better evidence than a model's explanation. */
export function explainViolations({ summary, recording }: Outcome): Outcome {
  const violations = summary.violations.map((violation) =>
    mapCases(violation, (detail) => {
      const { overwrite, words } = locateCase(violation, detail, recording)
      if (overwrite === undefined) return detail
      return addExplanation(
        getStatement(detail),
        describeOverwrite(overwrite, recording.attempts, words),
      )
    }),
  )
  return { summary: { ...summary, violations }, recording }
}
