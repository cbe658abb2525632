/** Formats results as a table or as JSON. */

import { type Pair, median, percentile } from './statistics.ts'

/** Units for which higher is better. For all others, lower is better. */
const rates = new Set<Unit>(['ops/s', 'requests/s', 'posts/s', 'seeds/min', 'merges', 'hits'])

export type Unit =
  | 'ops/s'
  | 'requests/s'
  | 'posts/s'
  | 'seeds/min'
  | 'merges'
  | 'hits'
  | 'pairs'
  | 'requests'
  | 'ms'
  | 's'
  | 'kB'
  | 'MiB'
  | '%'
  | 'MiB/min'

/** One measurement and its baseline. */
export interface Result {
  readonly name: string
  readonly value: number
  readonly unit: Unit
  /** Latency per operation in ms. For `MiB/min`, `p50` and `p99` are the median and peak memory in MiB. */
  readonly p50: number
  readonly p99: number
  /** The baseline in `unit`, measured in the same run. */
  readonly floor: number
}

/** A result with fields that appear only in the table. */
export interface TableResult extends Result {
  /** CPU time per operation, or undefined if the OS does not report it. */
  readonly cpuMicros?: number | undefined
  /** The individual rounds. Absent for a single measurement. */
  readonly pairs?: readonly Pair[]
}

/** A suite that failed. */
export interface Failure {
  /** The benchmarks it did not complete. Empty if the entire run failed. */
  readonly names: readonly string[]
  readonly reason: string
}

/** The outcome for one build. */
export interface BuildResults {
  readonly results: readonly TableResult[]
  readonly failures: readonly Failure[]
}

/** Sorts results in the order of `names`. A benchmark can have one for each size or peer, such as `size.home@10000`. */
export function sortResults(
  results: readonly TableResult[],
  names: readonly string[],
): readonly TableResult[] {
  return names.flatMap((name) => results.filter((result) => result.name.split('@')[0] === name))
}

/** Performance relative to the baseline, where 1 is equal. */
export function ratio(result: Pick<Result, 'value' | 'unit' | 'floor'>): number {
  return rates.has(result.unit) ? result.value / result.floor : result.floor / result.value
}

/** Formats with three significant digits, or from 100 as an integer with thousands separators. */
export function formatNumber(value: number): string {
  if (!Number.isFinite(value)) return '-'
  if (Math.abs(value) >= 100) return Math.round(value).toLocaleString('en')
  return String(Number(value.toPrecision(3)))
}

/** Smaller differences are ignored, because rounds of one build vary as much. */
const noise = 0.1

const comparedHeading = [
  'name',
  'this',
  'other',
  'unit',
  'p99',
  'other',
  'CPU µs',
  'other',
  'speed ×',
  'CPU ×',
]

/**
 * Formats a comparison of two builds and lists regressions. Ratios above 1 favour this build.
 *
 * @param other - results in any order. Benchmarks missing from either build are listed with the reason.
 * @returns the report, and whether every benchmark ran in both builds.
 */
export function formatComparison(
  own: BuildResults,
  other: BuildResults,
  revision: string,
): { readonly text: string; readonly isComplete: boolean } {
  const pairs = own.results.map(comparable).flatMap((result) => {
    const its = other.results.map(comparable).find(({ name }) => name === result.name)
    return its === undefined ? [] : [{ own: result, its, ...computeSpeedup(result, its) }]
  })
  const rows = pairs.map(({ own: { name, value, unit, p99, cpuMicros }, its, speed, cpu }) => [
    name,
    formatNumber(value),
    formatNumber(its.value),
    unit,
    formatNumber(p99),
    formatNumber(its.p99),
    ...[cpuMicros, its.cpuMicros].map((micros) =>
      micros === undefined ? '' : formatNumber(micros),
    ),
    speed.toFixed(2),
    cpu === undefined ? '' : cpu.toFixed(2),
  ])
  const slower = pairs.flatMap(({ own: { name, unit }, speed, cpu }) => {
    const gain = cpu ?? speed
    if (gain >= 1 - noise) return []
    const time = cpu === undefined ? 'the time' : 'the CPU time'
    const what = unit === 'MiB' ? 'the memory' : unit === 'kB' ? 'the bytes' : time
    return [`${name} takes ${(1 / gain).toFixed(2)} × ${what} that it takes at ${revision}.`]
  })
  const all = new Set([...own.results, ...other.results].map(({ name }) => name))
  const failed = [...own.failures, ...other.failures].flatMap(({ names }) => names)
  const missing = [
    ...own.failures.map((failure) => formatFailure(failure, 'this build')),
    ...other.failures.map((failure) => formatFailure(failure, revision)),
    ...[...all]
      .filter((name) => !failed.includes(name) && !pairs.some((pair) => pair.own.name === name))
      .map((name) => `${name} was measured in only one build.`),
  ]
  const isComplete = missing.length === 0 && pairs.length > 0
  const nothing = pairs.length === 0 ? 'Nothing was compared.' : undefined
  const verdict =
    isComplete && slower.length === 0 ? `Nothing is slower than at ${revision}.` : nothing
  const notes = [...slower, ...missing, ...(verdict === undefined ? [] : [verdict])]
  const table = pairs.length === 0 ? [] : [formatRows(comparedHeading, rows, new Set([0, 3])), '']
  return { text: [...table, ...notes].join('\n'), isComplete }
}

/** Memory growth can be zero or negative, so compare median memory instead. */
function comparable(result: TableResult): TableResult {
  return result.unit === 'MiB/min' ? { ...result, value: result.p50, unit: 'MiB' } : result
}

function formatFailure({ names, reason }: Failure, build: string): string {
  const what = names.length === 0 ? 'Everything' : names.join(', ')
  return `${what}: not measured at ${build}: ${reason}`
}

/** Computes the speedup in wall-clock time and in CPU time. */
function computeSpeedup(
  own: TableResult,
  other: TableResult,
): { speed: number; cpu: number | undefined } {
  const speed = ratio({ ...own, floor: other.value })
  if (own.cpuMicros === undefined || other.cpuMicros === undefined) return { speed, cpu: undefined }
  return { speed, cpu: other.cpuMicros / own.cpuMicros }
}

/** The median and the quartiles of the rounds' ratios. Unlike a ratio of medians, they ignore drift in machine speed. */
function formatRatio(result: TableResult): readonly [ratio: string, spread: string] {
  const { pairs = [result], unit } = result
  const ratios = pairs.map((pair) => ratio({ ...pair, unit })).sort((a, b) => a - b)
  const quartiles = [0.25, 0.75].map((share) => percentile(ratios, share).toFixed(2))
  return [median(ratios).toFixed(2), pairs.length < 2 ? '1 run' : quartiles.join('–')]
}

const heading = ['name', 'value', 'unit', 'p50 ms', 'p99 ms', 'floor', 'ratio', 'spread', 'CPU µs']

/** @returns a table with text aligned left and numbers aligned right. */
export function formatTable(results: readonly TableResult[]): string {
  const rows = results.map((result) => [
    result.name,
    formatNumber(result.value),
    result.unit,
    formatNumber(result.p50),
    formatNumber(result.p99),
    formatNumber(result.floor),
    // The baseline for memory growth is 0, so it has no ratio.
    ...(result.floor === 0 ? ['', ''] : formatRatio(result)),
    result.cpuMicros === undefined ? '' : formatNumber(result.cpuMicros),
  ])
  return formatRows(heading, rows, new Set([0, 2]))
}

/** @param texts - the indexes of the left-aligned columns. */
function formatRows(
  titles: readonly string[],
  rows: readonly (readonly string[])[],
  texts: ReadonlySet<number>,
): string {
  const widths = titles.map((title, at) =>
    Math.max(title.length, ...rows.map((row) => row[at]?.length ?? 0)),
  )
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, at) => {
        const width = widths[at] ?? 0
        return texts.has(at) ? cell.padEnd(width) : cell.padStart(width)
      })
      .join('  ')
      .trimEnd()
  return [titles, ...rows].map(line).join('\n')
}

function rounded(value: number): number {
  return Number(value.toPrecision(6))
}

/** Scripts parse this output, so its fields and their order must not change. */
export function formatJson(results: readonly Result[]): string {
  return JSON.stringify({
    results: results.map(({ name, value, unit, p50, p99, floor }) => ({
      name,
      value: rounded(value),
      unit,
      p50: rounded(p50),
      p99: rounded(p99),
      floor: rounded(floor),
    })),
  })
}
