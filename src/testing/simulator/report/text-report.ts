/** Formats results for the terminal. */

import { pluralise } from '../../../common/encoding/text.ts'
import type { Counts, Summary } from '../model/outcome.ts'
import { countClientHosts, type Plan } from '../model/plan.ts'
import type { Violation } from '../model/report.ts'

/** A typo in a scenario fails every step in the same way. */
const casesMax = 10

export const formatSeconds = (ms: number): string => `${Number((ms / 1_000).toFixed(1))} s`

/** A point in time, as the trace prints it. */
export const formatTime = (atMs: number): string => `${(atMs / 1_000).toFixed(3)} s`

export function formatTopology({ nodes, servers, steps, workloads }: Plan): string {
  const hosts = pluralise(countClientHosts(servers), servers > 0 ? 'server' : 'client')
  return `${pluralise(nodes, 'node')}, ${hosts}, ${pluralise(steps.length, 'step')} (${workloads.join(', ')})`
}

export function sumCounts(runs: readonly Counts[]): Counts {
  const sum = (field: keyof Counts): number => runs.reduce((total, run) => total + run[field], 0)
  return {
    acknowledged: sum('acknowledged'),
    merged: sum('merged'),
    rejected: sum('rejected'),
    unavailable: sum('unavailable'),
    lost: sum('lost'),
    undone: sum('undone'),
    faults: sum('faults'),
  }
}

/** @param hasBlog - without a blog, nothing counts merges, losses and retractions. */
export function formatCounts(
  { acknowledged, rejected, unavailable, merged, lost, undone, faults }: Counts,
  hasBlog = true,
): string {
  const blog = hasBlog ? `merged ${merged}, lost ${lost}, retractions undone ${undone}, ` : ''
  return `acknowledged ${acknowledged}, rejected ${rejected} (${unavailable} unavailable), ${blog}faults ${faults}`
}

export function formatInterruption(unmet: readonly Violation[]): readonly string[] {
  return [
    'incomplete: the checks did not finish, so lost writes and undone retractions may be uncounted',
    ...unmet.map(({ rule, cases }) => `not met yet: ${rule}: ${cases[0]}`),
  ]
}

export function formatSummary(summary: Summary, hasBlog = true): string {
  const { violations, convergedMs, checksPassedMs, interrupted } = summary
  const lines = [formatCounts(summary, hasBlog)]
  if (convergedMs !== null)
    lines.push(`replicas converged ${formatSeconds(convergedMs)} after the faults ended`)
  if (interrupted) lines.push(...formatInterruption(interrupted.unmet))
  else if (violations.length === 0)
    lines.push(`ok: every check passed ${formatSeconds(checksPassedMs ?? 0)} after the recovery`)
  for (const { invariant, rule, cases } of violations) {
    lines.push(
      `FAILED ${invariant}: expected that ${rule}`,
      ...cases.slice(0, casesMax).map((detail) => detail.replace(/^/gm, '  ')),
    )
    if (cases.length > casesMax)
      lines.push(`  and ${cases.length - casesMax} more; --json lists all`)
  }
  return lines.join('\n')
}
