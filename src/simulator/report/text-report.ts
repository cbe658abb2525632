/** Formats results for the terminal. */

import { pluralise } from '../../kernel/text.ts'
import type { Summary, WriteCounts } from '../model/outcome.ts'
import type { Plan } from '../model/plan.ts'

export const formatSeconds = (ms: number): string => `${Number((ms / 1_000).toFixed(1))} s`

export function formatTopology({ nodes, servers, steps, workloads }: Plan): string {
  return `${pluralise(nodes, 'node')}, ${pluralise(servers, 'server')}, ${pluralise(steps.length, 'step')} (${workloads.join(', ')})`
}

export function sumCounts(runs: readonly WriteCounts[]): WriteCounts {
  const sum = (field: keyof WriteCounts): number =>
    runs.reduce((total, run) => total + run[field], 0)
  return {
    acknowledged: sum('acknowledged'),
    merged: sum('merged'),
    rejected: sum('rejected'),
    unavailable: sum('unavailable'),
    lost: sum('lost'),
    undone: sum('undone'),
  }
}

export function formatCounts({
  acknowledged,
  rejected,
  unavailable,
  merged,
  lost,
  undone,
}: WriteCounts): string {
  return `acknowledged ${acknowledged}, rejected ${rejected} (${unavailable} unavailable), merged ${merged}, lost ${lost}, retractions undone ${undone}`
}

export function formatSummary(summary: Summary): string {
  const { violations, convergedMs, checksPassedMs } = summary
  const lines = [formatCounts(summary)]
  if (convergedMs !== null)
    lines.push(`replicas converged ${formatSeconds(convergedMs)} after the faults ended`)
  if (violations.length === 0)
    lines.push(`ok: every check passed ${formatSeconds(checksPassedMs ?? 0)} after the recovery`)
  for (const { invariant, rule, cases } of violations) {
    lines.push(
      `FAILED ${invariant}: expected that ${rule}`,
      ...cases.map((detail) => `  ${detail}`),
    )
  }
  return lines.join('\n')
}
