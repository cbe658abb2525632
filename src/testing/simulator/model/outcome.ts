/** The result of a simulated or real run. It is plain JSON. */

import type { ObjectHistory } from '../world/replica-log.ts'
import type { Invariant, Violation } from './report.ts'
import { isSuccess, type FaultPeriod, type Timeline, type WriteAttempt } from './timeline.ts'

/** A write that was sent twice counts once. */
export interface WriteCounts {
  readonly acknowledged: number
  /** The acknowledged saves that were merged with a concurrent one. */
  readonly merged: number
  readonly rejected: number
  /** The rejected writes that got a 5xx response or none. */
  readonly unavailable: number
  /** Acknowledged changes that are missing at the end. */
  readonly lost: number
  /** Acknowledged retractions that no longer apply at the end. */
  readonly undone: number
}

export interface Counts extends WriteCounts {
  readonly faults: number
}

export interface Summary extends Counts {
  /** Present if the run ended early. `unmet` lists the checks that had not passed yet, but still could have. */
  readonly interrupted?: { readonly unmet: readonly Violation[] }
  readonly violations: readonly Violation[]
  /** The time from the recovery to the first round of checks that passed. */
  readonly checksPassedMs: number | null
  /** The time from the recovery until all replicas agreed. Only a simulation can observe it. */
  readonly convergedMs: number | null
}

export interface Recording {
  readonly hosts: readonly string[]
  /** When the first step could start, and when the faults ended. */
  readonly startMs: number
  readonly recoveredAtMs: number
  /** The time of each step's last line in the trace, or else of its start. */
  readonly steps: readonly { readonly label: string; readonly atMs: number }[]
  readonly attempts: readonly WriteAttempt[]
  readonly faults: readonly FaultPeriod[]
  readonly objects: readonly ObjectHistory[]
}

export interface Outcome {
  readonly summary: Summary
  readonly recording: Recording
}

export function countWrites(timeline: Timeline, violations: readonly Violation[]): WriteCounts {
  const results = [...timeline.results.values()]
  const acknowledged = results.filter(isSuccess).length
  const countCases = (wanted: Invariant): number =>
    violations.filter(({ invariant }) => invariant === wanted).flatMap(({ cases }) => cases).length
  return {
    acknowledged,
    merged: results.filter((result) => result === 'merged').length,
    rejected: results.length - acknowledged,
    unavailable: results.filter((result) => result === 'unavailable').length,
    lost: countCases('durability'),
    undone: countCases('retraction'),
  }
}
