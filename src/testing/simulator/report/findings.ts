/** Locates each case of a violation on the timeline and among the stored objects, from the steps and keys that it names. */

import type { Outcome, Recording } from '../model/outcome.ts'
import type { Violation } from '../model/report.ts'
import { findMarkers, findMarkersInJson } from '../model/text.ts'
import type { WriteAttempt } from '../model/timeline.ts'
import type { ObjectHistory } from '../world/replica-log.ts'

export interface Finding {
  readonly violation: Violation
  readonly detail: string
  /** Undefined if the case names no step, as when servers disagree in the final checks. */
  readonly step: Recording['steps'][number] | undefined
  readonly attempt: WriteAttempt | undefined
  /** The marker words to look for in the objects. */
  readonly words: readonly string[]
  readonly objects: readonly ObjectHistory[]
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
    objects.filter(({ name }) => text.split(/[^\p{L}\p{N}_-]+/u).includes(name.replace(/.*\//, '')))
  const containing = objects.filter(({ versions }) =>
    versions.some(({ values }) =>
      findMarkersInJson(values.join()).some((word) => words.includes(word)),
    ),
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

export function listFindings({ summary, recording }: Outcome): readonly Finding[] {
  return summary.violations.flatMap((violation) =>
    violation.cases.map((detail) => {
      const label = findStepLabel(detail, recording)
      const attempts = recording.attempts.filter((each) => each.label === label)
      const attempt = attempts.find((each) => detail.includes(each.detail)) ?? attempts[0]
      const step = attempt
        ? { label: attempt.label, atMs: attempt.endMs }
        : recording.steps.find((each) => each.label === label)
      const objects = findObjects(recording.objects, detail, attempt?.detail)
      return { violation, detail, step, attempt, words: findMarkers(detail), objects }
    }),
  )
}
