/**
 * `riak-admin` reports about the ring and its members, with the same output as Riak. Pure.
 * Source: basho/riak_core src/riak_core_console.erl, riak_core_cluster_cli.erl, basho/riak_kv
 * src/riak_kv_console.erl.
 */

import { atom } from '../terms/external-term.ts'
import { prettyTerm } from '../terms/pretty-term.ts'
import { printAtom } from '../terms/print-term.ts'
import { ringIndex } from '../ring/preflist.ts'
import {
  futureState,
  ringMembers,
  ownedPartitions,
  type RingState,
  type Transfer,
} from '../ring/ring-state.ts'
import type { RingSurvey } from '../ring/membership.ts'
import { failed, ok, type ConsoleResult } from './result.ts'
import { byStatus, memberTable, rule, share, titled } from './table.ts'
import { invalid, printReport, type CliqueOptions, type Row } from './clique.ts'
import { sortedEntries } from '../../common/encoding/text.ts'
import helpTexts from './help-texts.json' with { type: 'json' }

/**
 * `['dev1@127.0.0.1','dev2@127.0.0.1']`, wrapped as Riak wraps it.
 * @param before - text on the same line.
 */
export function nodeList(before: string, names: readonly string[]): string {
  return `${before}${prettyTerm(names.map(atom), { column: before.length + 1 })}`
}

export function ringReady(ring: RingState, { down, differing }: RingSurvey): ConsoleResult {
  if (down.length > 0) {
    return failed([`${nodeList('FALSE ', down)} down.  All nodes need to be up to check.`])
  }
  if (differing !== undefined) {
    const [one, other] = differing.map(printAtom)
    return failed([`FALSE Node ${one} and ${other} list different partition owners`])
  }
  return ok(nodeList('TRUE All nodes agree on the ring ', ringMembers(ring)))
}

export function memberStatus(ring: RingState): ConsoleResult {
  return ok(...memberTable(ring))
}

export function ringStatus(ring: RingState, survey: RingSurvey): ConsoleResult {
  const isDown = survey.isReady === undefined
  const unmarked = survey.down.filter((name) => ring.members.get(name)?.status !== 'down')
  return ok(
    titled('Claimant'),
    `Claimant:  ${printAtom(ring.claimant)}`,
    `Status:     ${isDown ? 'down' : 'up'}`,
    `Ring Ready: ${isDown ? 'unknown' : String(survey.isReady)}`,
    '',
    titled('Ownership Handoff'),
    ...(ring.transfers.length === 0 ? ['No pending changes.'] : handoffLines(ring, survey.down)),
    '',
    titled('Unreachable Nodes'),
    ...unreachable(unmarked),
  )
}

function unreachable(down: readonly string[]): readonly string[] {
  if (down.length === 0) return ['All nodes are up and reachable', '']
  return [
    nodeList('The following nodes are unreachable: ', down),
    '',
    'WARNING: The cluster state will not converge until all nodes',
    'are up. Once the above nodes come back online, convergence',
    'will continue. If the outages are long-term or permanent, you',
    'can either mark the nodes as down (riak-admin down NODE) or',
    'forcibly remove the nodes from the cluster (riak-admin',
    'force-remove NODE) to allow the remaining nodes to settle.',
  ]
}

function handoffLines(ring: RingState, down: readonly string[]): string[] {
  const pairs = Map.groupBy(ring.transfers, ({ from, to }) => JSON.stringify([from, to]))
  const sorted = sortedEntries(pairs).map(([, pair]) => pair)
  return sorted.flatMap((transfers) => {
    const { from = '', to = '' } = transfers[0] ?? {}
    const downNodes = [from, to].filter((name) => down.includes(name))
    const index = ({ partition }: Transfer): string =>
      `Index: ${ringIndex(partition, ring.owners.length)}`
    const lines =
      downNodes.length === 0
        ? transfers.flatMap((transfer) => ['', index(transfer), ...waiting(transfer)])
        : ['', ...downNodes.map((name) => `!!! ${name} is DOWN !!!`), '', ...transfers.map(index)]
    return [`Owner:      ${from}`, `Next Owner: ${to}`, ...lines, '', rule]
  })
}

function waiting({ isComplete }: Transfer): readonly string[] {
  return isComplete
    ? ['  All transfers complete. Waiting for claimant to change ownership.']
    : ['  Waiting on: [riak_kv_vnode,riak_pipe_vnode]']
}

export function clusterStatus(
  ring: RingState,
  survey: RingSurvey,
  { format }: CliqueOptions,
): ConsoleResult {
  const hasLocations = [...ring.members.values()].some(({ place }) => place !== undefined)
  const future = futureState(ring).owners
  const rows = byStatus(ring).map(([name, status]): Row => {
    const isUnreachable = survey.down.includes(name)
    const isMarked = status === 'down'
    return {
      node: ` ${name === ring.claimant ? '(C)' : '   '} ${name} `,
      status,
      avail: isUnreachable ? (isMarked ? ' down  ' : ' down! ') : isMarked ? '  up!  ' : '  up   ',
      ring: share(ring.owners, name),
      pending: ring.transfers.length === 0 ? '--' : share(future, name),
      ...(hasLocations && { location: ring.members.get(name)?.place ?? 'undefined' }),
    }
  })
  const isReady = survey.isReady ?? 'undefined'
  const report = [
    { text: '---- Cluster Status ----' },
    { text: `Ring ready: ${isReady}\n` },
    { rows },
    { text: "Key: (C) = Claimant; availability marked with '!' is unexpected" },
  ]
  return printReport(report, format)
}

/** @param fallbacks - the partitions that the node holds on behalf of other owners. */
export function partitions(
  ring: RingState,
  node: string,
  fallbacks: readonly number[],
  { format }: CliqueOptions,
): ConsoleResult {
  const size = ring.owners.length
  const toRows = (type: string, ids: readonly number[]): Row[] =>
    ids.length === 0
      ? [{ type, index: '--', id: '--' }]
      : ids.map((id) => ({ type, index: ringIndex(id, size), id }))
  const rows = [
    ...toRows('primary', ownedPartitions(ring, node)),
    ...toRows('secondary', fallbacks),
    ...toRows('stopped', []),
  ]
  return printReport([{ text: `Partitions owned by ${printAtom(node)}:` }, { rows }], format)
}

export function partitionCount(ring: RingState, { node, format }: CliqueOptions): ConsoleResult {
  const size = ring.owners.length
  if (node === undefined) {
    return printReport([{ text: `Cluster-wide partition-count: ${size}` }], format)
  }
  const row = {
    node,
    partitions: ownedPartitions(ring, node).length,
    pct: share(ring.owners, node),
  }
  return printReport([{ rows: [row] }], format)
}

/** `id=3` or `index=6850…`. */
export function partition(ring: RingState, { positionals, format }: CliqueOptions): ConsoleResult {
  const [arg] = positionals
  if (arg === undefined) return ok(...helpTexts.partition)
  const [, name, value = ''] = /^(id|index)=(.*)$/.exec(arg) ?? []
  if (name === undefined) return invalid(`Invalid argument: ${arg}`)
  if (!/^-?\d+$/.test(value)) return invalid(`Invalid argument: {${name},${JSON.stringify(value)}}`)
  const number = BigInt(value)
  const size = ring.owners.length
  if (number < 0n) return ok(`ERROR: The given value ${value} for ${name} is invalid.`)
  const step = ringIndex(1, size)
  const id = name === 'id' ? number : number / step
  if (name === 'index' && number % step !== 0n) {
    return ok(`ERROR: Index ${value} isn't a partition boundary value.`)
  }
  const owner = ring.owners[Number(id)]
  if (owner === undefined) return ok(`ERROR: Id ${id} is invalid.`)
  const row = { index: ringIndex(Number(id), size), id, node: owner }
  return printReport([{ rows: [row] }], format)
}
