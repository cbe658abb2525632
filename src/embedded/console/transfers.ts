/**
 * `riak-admin transfers` and `transfer-limit`: handoffs between nodes, with the same output as Riak. Pure.
 * Source: basho/riak_core src/riak_core_console.erl `transfers/1`, `transfer_limit/1`, riak_core_format.erl.
 */

import { sortedEntries } from '../../common/encoding/text.ts'
import { printAtom } from '../terms/print-term.ts'
import type { ActiveHandoff } from '../handoff/handoff-manager.ts'
import { ringIndex } from '../ring/preflist.ts'
import { failed, ok, type ConsoleResult } from './result.ts'
import {
  type HandoffAdmin,
  type HandoffReports,
  type SettingsByNode,
  findUnreachableNodes,
} from './handoff.ts'
import { centred, humanSize, humanTime, rule, titled } from './table.ts'
import { nodeList } from './ring-reports.ts'

const nameWidth = 25
const barWidth = 43

export function transfers(reports: HandoffReports, size: number, nowMs: number): ConsoleResult {
  const nodes = sortedEntries(reports)
  const down = findUnreachableNodes(reports).toSorted()
  const waiting = nodes.toReversed().flatMap(([node, report]) => {
    const count = report?.waiting.length ?? 0
    return count === 0 ? [] : [`${printAtom(node)} waiting to handoff ${count} partitions`]
  })
  const active = nodes.flatMap(([node, report]) =>
    (report?.active ?? []).flatMap((transfer) => [
      ...formatTransfer(node, transfer, size, nowMs),
      '',
    ]),
  )
  return ok(
    ...(down.length === 0 ? [] : [`${nodeList('Nodes ', down)} are currently down.`]),
    ...(waiting.length === 0 ? ['No transfers active'] : waiting),
    '',
    'Active Transfers:',
    '',
    ...active,
    '',
    ...down.map((node) => `Node ${printAtom(node)} could not be contacted`),
  )
}

function formatTransfer(
  node: string,
  transfer: ActiveHandoff,
  size: number,
  nowMs: number,
): string[] {
  const { kind, partition, to, startedMs, objects, bytes } = transfer
  const elapsedMs = Math.max(1, nowMs - startedMs)
  const hasStarted = objects > 0
  const perSecond = (count: number): number => (count * 1_000) / elapsedMs
  const rate = hasStarted ? `${Math.round(perSecond(objects))} Objs/s` : 'unknown'
  return [
    `transfer type: ${kind}`,
    'vnode type: riak_kv_vnode',
    `partition: ${ringIndex(partition, size)}`,
    `started: ${dateTime(startedMs)} [${humanTime(elapsedMs)} ago]`,
    hasStarted ? `last update: ${dateTime(nowMs)} [0.00 us ago]` : 'last update: no updates seen',
    'total size: unknown',
    `objects transferred: ${hasStarted ? objects : 'unknown'}`,
    '',
    ...drawArrow(
      node,
      to,
      rate,
      hasStarted ? `${humanSize(perSecond(bytes))}/s` : 'unknown',
      hasStarted,
    ),
  ]
}

/** Draws the sender and receiver of a transfer. The remaining amount is unknown. */
function drawArrow(
  from: string,
  to: string,
  above: string,
  below: string,
  hasStarted: boolean,
): string[] {
  const [first = '', ...more] = wrapName(from)
  const [second = '', ...others] = wrapName(to)
  const line = `${centred(first, nameWidth)}  =======>  ${centred(second, nameWidth)}`
  const rest = Array.from({ length: Math.max(more.length, others.length) }, (_, at) =>
    [(more[at] ?? '').padEnd(nameWidth), ' '.repeat(10), (others[at] ?? '').padEnd(nameWidth)].join(
      ' ',
    ),
  )
  const bar = hasStarted ? `|${'='.repeat(barWidth)}| N/A%` : `|${' '.repeat(barWidth)}|   0%`
  const width = line.length
  return [
    centred(above, width),
    line,
    ...rest,
    centred(`     ${bar}`, width),
    centred(below, width),
  ]
}

function wrapName(name: string): string[] {
  const count = Math.max(1, Math.ceil(name.length / nameWidth))
  return Array.from({ length: count }, (_, at) => name.slice(at * nameWidth, (at + 1) * nameWidth))
}

function dateTime(ms: number): string {
  return new Date(ms).toISOString().slice(0, 19).replace('T', ' ')
}

export function transferLimits(settings: SettingsByNode): ConsoleResult {
  const nodes = sortedEntries(settings)
  const limits = nodes.flatMap(([node, current]) =>
    current === undefined ? [] : [`${String(current.limit).padStart(5)}        ${printAtom(node)}`],
  )

  return ok(
    titled('Transfer Limit'),
    'Limit        Node',
    rule,
    ...limits,
    ...findUnreachableNodes(new Map(nodes)).map((node) => `(offline)    ${printAtom(node)}`),
    rule,
    "Note: You can change transfer limits with 'riak-admin transfer_limit <limit>'",
    "      and 'riak-admin transfer_limit <node> <limit>'",
  )
}

/** @param node - the target node, or `undefined` for all nodes. */
export async function setTransferLimit(
  admin: Pick<HandoffAdmin, 'handoffSettings'>,
  text: string,
  node: string | undefined,
): Promise<ConsoleResult> {
  if (!/^\d{1,6}$/.test(text)) return failed([`Invalid limit: ${text}`])
  const limit = Number(text)
  const updated = await admin.handoffSettings({ limit }, node)
  if (node !== undefined) {
    const name = printAtom(node)
    if (updated.get(node)?.limit !== limit) return ok(`Failed to set transfer limit for ${name}`)
    return ok(`Set transfer limit for ${name} to ${limit}`)
  }
  const unreachableNodes = findUnreachableNodes(updated)
  return ok(
    `Setting transfer limit to ${limit} across the cluster`,
    ...(unreachableNodes.length === 0
      ? []
      : [nodeList('Failed to set limit for: ', unreachableNodes)]),
  )
}
