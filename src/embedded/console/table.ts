/**
 * Formatting helpers for reports: tables with borders, the table of members, times and sizes.
 * Source: basho/riak_core src/riak_core_console_table.erl; basho/clique src/clique_table.erl.
 */
import { compareText } from '../../common/encoding/text.ts'
import {
  futureState,
  ringMembers,
  getMemberStatus,
  type MemberStatus,
  type RingState,
} from '../ring/ring-state.ts'

export type Column = readonly [title: string, width: number]

/**
 * @param rows - cells may span several lines.
 * @returns an empty list if there are no rows.
 */
export function table(
  columns: readonly Column[],
  rows: readonly (readonly string[])[],
): readonly string[] {
  if (rows.length === 0) return []
  const lines = rows.flatMap((row) => {
    const cells = row.map((cell) => cell.split('\n'))
    const height = Math.max(...cells.map((cell) => cell.length))
    return Array.from({ length: height }, (_, n) => cells.map((cell) => cell[n] ?? ''))
  })
  const widths = columns.map(([, minWidth], index) =>
    Math.max(minWidth, ...lines.map((line) => line[index]?.length ?? 0)),
  )
  const line = (cells: readonly string[]): string =>
    `|${cells.map((cell, index) => `${centred(cell, widths[index] ?? 0)}|`).join('')}`
  const border = `+${widths.map((width) => `${'-'.repeat(width)}+`).join('')}`
  return [border, line(columns.map(([title]) => title)), border, ...lines.map(line), border]
}

export function centred(text: string, width: number): string {
  return text.padStart(text.length + Math.floor((width - text.length) / 2)).padEnd(width)
}

/**
 * Wraps a comma-separated list to fit a column. Riak reverses the names on each line.
 * @param names - sorted.
 */
export function wrapNames(names: readonly string[], width: number): string {
  const lines: string[][] = []
  for (const name of names) {
    const last = lines.at(-1)
    const length = last?.reduce((sum, each) => sum + each.length + 2, name.length + 2) ?? Infinity
    if (length > width) lines.push([name])
    else last?.unshift(name)
  }
  return lines.map((line) => line.join(', ')).join(',\n')
}

// Times and sizes as Riak's reports print them. Source: basho/riak_core src/riak_core_format.erl.

/** @example humanTime(72_000) // '1.20 min' */
export function humanTime(ms: number, digits = 2): string {
  return inUnits(ms, digits, { ms: 1, s: 1_000, min: 60_000, hr: 3_600_000, d: 86_400_000 })
}

/** @example humanSize(2_048) // '2.00 KB' */
export function humanSize(bytes: number): string {
  return inUnits(bytes, 2, { B: 1, KB: 2 ** 10, MB: 2 ** 20, GB: 2 ** 30, TB: 2 ** 40 })
}

/** @param units - ascending from 1. */
function inUnits(value: number, digits: number, units: Readonly<Record<string, number>>): string {
  const [unit, size = 1] =
    Object.entries(units).findLast(([, size]) => Math.max(1, value) >= size) ?? []
  return `${(value / size).toFixed(digits)} ${unit}`
}

/*
 * The members of a ring with their shares now and after the transfers.
 * Source: basho/riak_core src/riak_core_console.erl `print_member_status/2`.
 */

export const columns = 79
export const rule: string = '-'.repeat(columns)

/** A title centred in a line of `=`. */
export function titled(title: string): string {
  const bars = columns - title.length - 2
  const left = Math.floor(bars / 2)
  return `${'='.repeat(left)} ${title} ${'='.repeat(bars - left)}`
}

/** Formats a member's percentage of the ring with one decimal place, five characters wide. */
export function share(owners: readonly string[], member: string): string {
  const owned = owners.filter((owner) => owner === member).length
  return ((owned * 100) / owners.length).toFixed(1).padStart(5)
}

/** As Riak sorts them: by status, so that joining and leaving members come first, then by name. */
export function byStatus(ring: RingState): readonly (readonly [string, MemberStatus])[] {
  return ringMembers(ring)
    .map((name) => [name, getMemberStatus(ring, name)] as const)
    .toSorted(([a, one], [b, two]) => compareText(one, two) || compareText(a, b))
}

export function memberTable(ring: RingState): readonly string[] {
  const members = byStatus(ring)
  const future = futureState(ring).owners
  const rows = members.map(([name, status]) => {
    const place = ring.members.get(name)?.place
    const label = place === undefined ? name : `${name} (${place})`
    const pending = ring.transfers.length === 0 ? '  --  ' : `${share(future, name)}%`
    return `${status.padEnd(8)}  ${share(ring.owners, name)}%    ${pending}    ${label}`
  })
  const count = (status: MemberStatus): number =>
    members.filter(([, other]) => other === status).length
  return [
    titled('Membership'),
    'Status     Ring    Pending    Node',
    rule,
    ...rows,
    rule,
    `Valid:${count('valid')} / Leaving:${count('leaving')} / Exiting:${count('exiting')} / ` +
      `Joining:${count('joining')} / Down:${count('down')}`,
  ]
}
