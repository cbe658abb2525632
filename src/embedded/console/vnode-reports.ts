/**
 * `riak-admin vnode-status`, `aae-status` and `status`: this node's vnodes, the results of their exchanges with other
 * vnodes, and its statistics. Pure.
 * Source: basho/riak_kv src/riak_kv_console.erl, riak_kv_vnode.erl `vnode_status`.
 */

import { atom, tuple, type Term } from '../terms/external-term.ts'
import { prettyTerm } from '../terms/pretty-term.ts'
import type { EntropyReport } from '../entropy/entropy-manager.ts'
import { ringIndex } from '../ring/preflist.ts'
import type { VnodeIdentity } from '../vnode/actor.ts'
import { ok, type ConsoleResult } from './result.ts'
import { centred, humanTime, rule, titled } from './table.ts'
import { compareText } from '../../common/encoding/text.ts'
import { printAtom, printTerm } from '../terms/print-term.ts'
import type { RiakNode } from '../node/node.ts'

/**
 * @param vnodes - keyed by partition.
 * @param size - the ring size.
 */
export function vnodeStatus(
  vnodes: ReadonlyMap<number, VnodeIdentity>,
  size: number,
  backend: string,
): ConsoleResult {
  if (vnodes.size === 0) return ok('There are no active vnodes.')
  const blocks = [...vnodes].flatMap(
    ([partition, { id, counter, lease, leaseSize, isLeasing }]) => {
      const fields: readonly (readonly [string, Term])[] = [
        ['vnodeid', id],
        ['counter', counter],
        ['counter_lease', lease],
        ['counter_lease_size', leaseSize],
        ['counter_leasing', atom(String(isLeasing))],
      ]
      const terms = [[], ...fields.map(([name, value]) => tuple(atom(name), value))]
      return [
        `VNode: ${ringIndex(partition, size)}`,
        `Backend: ${backend}`,
        ...terms.flatMap((term) => ['Status: ', prettyTerm(term)]),
        '',
      ]
    },
  )
  return ok('Vnode status information', '-'.repeat(43), '', ...blocks)
}

const indexWidth = 49

/**
 * @param partitions - the partitions that this node owns.
 * @param reports - one per vnode that has had an exchange.
 */
export function aaeStatus(
  partitions: readonly number[],
  reports: readonly EntropyReport[],
  size: number,
  nowMs: number,
): ConsoleResult {
  const byPartition = new Map(reports.map((report) => [report.partition, report]))
  const ago = (atMs: number | undefined): string =>
    atMs === undefined ? '--' : humanTime(Math.max(0, nowMs - atMs), 1)
  const row = (first: string | number, ...cells: readonly string[]): string => {
    const index = typeof first === 'number' ? String(ringIndex(first, size)) : first
    return [index.padEnd(indexWidth), ...cells].join('  ')
  }
  const wide = (...cells: readonly string[]): string[] => cells.map((cell) => cell.padEnd(12))
  const narrow = (...cells: readonly (string | number)[]): string[] =>
    cells.map((cell) => centred(String(cell), 8))
  return ok(
    titled('Exchanges'),
    row('Index', ...wide('Last (ago)', 'All (ago)')),
    rule,
    ...partitions.map((partition) => {
      const { lastMs, allMs } = byPartition.get(partition) ?? {}
      return row(partition, ...wide(ago(lastMs), ago(allMs)))
    }),
    '',
    titled('Entropy Trees'),
    row('Index', 'Built (ago)'),
    rule,
    ...partitions.map((partition) => row(partition, ago(byPartition.get(partition)?.builtMs))),
    '',
    titled('Keys Repaired'),
    row('Index', ...narrow('Last', 'Mean', 'Max')),
    rule,
    ...reports.flatMap(({ partition, repaired: { last, most, sum, exchanges } }) =>
      exchanges === 0 ? [] : [row(partition, ...narrow(last, Math.floor(sum / exchanges), most))],
    ),
  )
}

type Stat = ReturnType<RiakNode['stats']>[string]

/** String statistics that are atoms in Riak. All other strings are binaries. */
const atoms = new Set(['nodename', 'storage_backend', 'sys_heap_type'])
/** Versions are listed last. */
const isVersion = (name: string): boolean => name.endsWith('_version') && !name.startsWith('sys_')

export function statusReport(node: Pick<RiakNode, 'name' | 'stats'>): ConsoleResult {
  const stats = Object.entries(node.stats()).toSorted(
    ([a], [b]) => Number(isVersion(a)) - Number(isVersion(b)) || compareText(a, b),
  )
  return ok(
    `1-minute stats for ${printAtom(node.name)}`,
    '-'.repeat(43),
    ...stats.map(([name, value]) => `${name} : ${printStat(name, value)}`),
    '',
  )
}

function printStat(name: string, value: Stat): string {
  if (typeof value === 'number') return String(value)
  if (typeof value !== 'string') return `[${value.map(printAtom).join(',')}]`
  return atoms.has(name) ? printAtom(value) : printTerm(Buffer.from(value))
}
