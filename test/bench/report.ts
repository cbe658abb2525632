/** Results as a table for people and as JSON for programs. Pure. */

/** Units in which more is better; in all others less is. */
const rates = new Set<Unit>(['ops/s', 'requests/s', 'posts/s', 'seeds/min'])

export type Unit =
  | 'ops/s'
  | 'requests/s'
  | 'posts/s'
  | 'seeds/min'
  | 'ms'
  | 's'
  | 'MiB'
  | '%'
  | 'MiB/min'

/** One line of the report: what was measured, beside the same work without the program. */
export interface Result {
  readonly name: string
  readonly value: number
  readonly unit: Unit
  /** ms of one operation; of `MiB/min` the memory itself, MiB, and `p99` the most of it. */
  readonly p50: number
  readonly p99: number
  /** In `unit`, measured in the same run. */
  readonly floor: number
}

/** What stands beside a result for people only. */
export interface Shown extends Result {
  /** CPU time of the program for one operation, µs; undefined where the system does not tell. */
  readonly cpuMicros?: number | undefined
}

/** A part of the bench that ended with an error. */
export interface Failure {
  /** What it did not measure, or not wholly; none: nothing was measured at all. */
  readonly names: readonly string[]
  readonly reason: string
}

/** What the bench found out about one build. */
export interface Measured {
  readonly results: readonly Shown[]
  readonly failures: readonly Failure[]
}

/** How near to the floor, 1 being as fast as it. */
export function ratio(result: Pick<Result, 'value' | 'unit' | 'floor'>): number {
  return rates.has(result.unit) ? result.value / result.floor : result.floor / result.value
}

/** Three figures that count; whole numbers from 100 on, with thousands set off. */
export function showNumber(value: number): string {
  if (!Number.isFinite(value)) return '-'
  if (Math.abs(value) >= 100) return Math.round(value).toLocaleString('en')
  return String(Number(value.toPrecision(3)))
}

/** What differs by less is as fast: rounds of one build differ as much. */
const noise = 0.1

const comparedHeading = ['name', 'this', 'other', 'unit', 'CPU µs', 'other', 'speed ×', 'CPU ×']

/**
 * Two builds that were measured in turn, and in words what is slower. Above 1 this one is better.
 *
 * @param other - in any order; what only one of them has is named, and why.
 * @returns `isWhole`: each name was measured in both.
 */
export function showComparison(
  own: Measured,
  other: Measured,
  revision: string,
): { readonly text: string; readonly isWhole: boolean } {
  const pairs = own.results.map(comparable).flatMap((result) => {
    const its = other.results.map(comparable).find(({ name }) => name === result.name)
    return its === undefined ? [] : [{ own: result, its, ...gainOf(result, its) }]
  })
  const rows = pairs.map(({ own: { name, value, unit, cpuMicros }, its, speed, cpu }) => [
    name,
    showNumber(value),
    showNumber(its.value),
    unit,
    ...[cpuMicros, its.cpuMicros].map((micros) => (micros === undefined ? '' : showNumber(micros))),
    speed.toFixed(2),
    cpu === undefined ? '' : cpu.toFixed(2),
  ])
  const slower = pairs.flatMap(({ own: { name, unit }, speed, cpu }) => {
    const gain = cpu ?? speed
    if (gain >= 1 - noise) return []
    const time = cpu === undefined ? 'the time' : 'the processor time'
    const what = unit === 'MiB' ? 'the memory' : time
    return [`${name} takes ${(1 / gain).toFixed(2)} × ${what} that it takes at ${revision}.`]
  })
  const all = new Set([...own.results, ...other.results].map(({ name }) => name))
  const failed = [...own.failures, ...other.failures].flatMap(({ names }) => names)
  const missing = [
    ...own.failures.map((failure) => showFailure(failure, 'this build')),
    ...other.failures.map((failure) => showFailure(failure, revision)),
    ...[...all]
      .filter((name) => !failed.includes(name) && !pairs.some((pair) => pair.own.name === name))
      .map((name) => `${name} was measured in one of the two only.`),
  ]
  const isWhole = missing.length === 0 && pairs.length > 0
  const nothing = pairs.length === 0 ? 'Nothing was compared.' : undefined
  const verdict =
    isWhole && slower.length === 0 ? `Nothing is slower than at ${revision}.` : nothing
  const words = [...slower, ...missing, ...(verdict === undefined ? [] : [verdict])]
  const table = pairs.length === 0 ? [] : [showRows(comparedHeading, rows, new Set([0, 3])), '']
  return { text: [...table, ...words].join('\n'), isWhole }
}

/** Growth of memory may be zero or below, and has no ratio: the median of the memory stands for it. */
function comparable(result: Shown): Shown {
  return result.unit === 'MiB/min' ? { ...result, value: result.p50, unit: 'MiB' } : result
}

function showFailure({ names, reason }: Failure, build: string): string {
  const what = names.length === 0 ? 'Everything' : names.join(', ')
  return `${what}: not measured at ${build}: ${reason}`
}

/** How many times as much is done in the same time, and with the same processor time. */
function gainOf(own: Shown, other: Shown): { speed: number; cpu: number | undefined } {
  const speed = ratio({ ...own, floor: other.value })
  if (own.cpuMicros === undefined || other.cpuMicros === undefined) return { speed, cpu: undefined }
  return { speed, cpu: other.cpuMicros / own.cpuMicros }
}

const heading = ['name', 'value', 'unit', 'p50 ms', 'p99 ms', 'floor', 'ratio', 'CPU µs']

/** @returns lines of one width, names to the left and numbers to the right. */
export function showTable(results: readonly Shown[]): string {
  const rows = results.map((result) => [
    result.name,
    showNumber(result.value),
    result.unit,
    showNumber(result.p50),
    showNumber(result.p99),
    showNumber(result.floor),
    // Memory that stays as it is has no floor to be near to.
    result.floor === 0 ? '' : ratio(result).toFixed(2),
    result.cpuMicros === undefined ? '' : showNumber(result.cpuMicros),
  ])
  return showRows(heading, rows, new Set([0, 2]))
}

/** @param texts - the columns that are set to the left. */
function showRows(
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

/** The interface that other programs read: exactly these fields, in this order. */
export function showJson(results: readonly Result[]): string {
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
