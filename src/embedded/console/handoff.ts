/**
 * `riak-admin handoff …`: transfers of each node, and their settings, in Riak's tables.
 * Source: basho/riak_core src/riak_core_handoff_cli.erl, riak_core_handoff_status.erl.
 */

import type { HandoffReport } from '../handoff/handoff-manager.ts'
import type { HandoffKind } from '../handoff/handoff.ts'
import type { HandoffSettings } from '../node/node-healing.ts'
import { ringMembers, type RingState } from '../ring/ring-state.ts'
import { ok, type ConsoleResult } from './result.ts'
import { invalid, printReport, type CliqueOptions, type Report, type Row } from './clique.ts'
import helpTexts from './help-texts.json' with { type: 'json' }

/** Keyed by node. The value is `undefined` if the node did not respond. */
export type SettingsByNode = ReadonlyMap<string, HandoffSettings | undefined>
export type HandoffReports = ReadonlyMap<string, HandoffReport | undefined>

export interface HandoffAdmin {
  transfers(): Promise<HandoffReports>
  handoffSettings(
    change?: Partial<Omit<HandoffSettings, 'port'>>,
    node?: string,
  ): Promise<SettingsByNode>
  nowMs(): number
}

/** @param self - the target node when neither `--node` nor `--all` is given. */
export async function handoff(
  admin: HandoffAdmin,
  ring: RingState,
  self: string,
  options: CliqueOptions,
): Promise<ConsoleResult> {
  const [subcommand = '', direction = '', ...more] = options.positionals
  const { node, isAll } = options
  if (node !== undefined && isAll) return invalid("Can't specify both --all and --node flags")
  if (node !== undefined && !ringMembers(ring).includes(node)) return invalid('Invalid node name')
  const nodes = isAll ? ringMembers(ring) : [node ?? self]
  switch (subcommand) {
    case 'summary':
      return summary(await admin.transfers(), ring, options)
    case 'details':
      return details(await admin.transfers(), nodes, admin.nowMs(), options)
    case 'config':
      return config(await admin.handoffSettings({}, isAll ? undefined : nodes[0]), options)
    case 'enable':
    case 'disable': {
      const isKnown = ['inbound', 'outbound', 'both'].includes(direction) && more.length === 0
      if (!isKnown) return invalid(...helpTexts.handoff)
      const isOn = subcommand === 'enable'
      const change = {
        ...(direction !== 'outbound' && { inbound: isOn }),
        ...(direction !== 'inbound' && { outbound: isOn }),
      }
      return formatUpdateResult(
        await admin.handoffSettings(change, isAll ? undefined : nodes[0]),
        subcommand,
        isAll,
      )
    }
    default:
      return invalid(...helpTexts.handoff)
  }
}

export function findUnreachableNodes(responses: ReadonlyMap<string, unknown>): readonly string[] {
  return [...responses.keys()].filter((node) => responses.get(node) === undefined)
}

function unreachable(responses: ReadonlyMap<string, unknown>): Report {
  const unreachableNodes = findUnreachableNodes(responses).toSorted()
  return unreachableNodes.length === 0
    ? []
    : [{ text: `(unreachable): ${unreachableNodes.join(' ')}\n` }]
}

type Move = Readonly<{ kind: HandoffKind; from: string; to: string }>

/** Each transfer counts for its sender and its receiver. */
function summary(
  reports: HandoffReports,
  ring: RingState,
  { format }: CliqueOptions,
): ConsoleResult {
  const collectMoves = (
    list: (report: HandoffReport) => readonly Omit<Move, 'from'>[],
  ): readonly Move[] =>
    [...reports].flatMap(([from, report]) =>
      (report ? list(report) : []).map((to) => ({ ...to, from })),
    )
  const active = collectMoves((report) => report.active)
  const known: readonly Move[] = [
    ...ring.transfers.flatMap((move) =>
      move.isComplete ? [] : [{ ...move, kind: 'ownership' } as const],
    ),
    ...collectMoves(({ waiting }) => waiting.map(({ to }) => ({ kind: 'hinted', to }))),
  ]
  const nodes = [...reports.keys()].filter((node) => reports.get(node) !== undefined)
  const rows = nodes.toSorted().map((node): Row => {
    const count = (moves: readonly Move[], wanted: HandoffKind): number =>
      moves.filter(({ kind, from, to }) => kind === wanted && [from, to].includes(node)).length
    const cell = (kind: HandoffKind): string => {
      const current = count(active, kind)
      const all = count(known, kind)
      return current + all === 0 ? ' ' : `${current} (${all === 0 ? 'Unknown' : all})`
    }
    return {
      Node: `  ${node}  `,
      Total: count(active, 'ownership') + count(active, 'hinted'),
      Ownership: cell('ownership'),
      Resize: ' ',
      Hinted: cell('hinted'),
      Repair: ' ',
    }
  })
  const head =
    'Each cell indicates active transfers and, in parenthesis, the number of all known transfers.\n' +
    "The 'Total' column is the sum of the active transfers."
  return printReport([{ text: head }, { rows }, ...unreachable(reports)], format)
}

const typeCodes: Readonly<Record<HandoffKind, string>> = { ownership: 'O', hinted: 'H' }

function details(
  reports: HandoffReports,
  nodes: readonly string[],
  nowMs: number,
  { format }: CliqueOptions,
): ConsoleResult {
  const rows = [...reports].flatMap(([from, report]) =>
    (report?.active ?? [])
      .filter(({ to }) => nodes.includes(from) || nodes.includes(to))
      .map(({ kind, partition, to, bytes, startedMs }): Row => {
        const perSecond = (bytes * 1_000) / Math.max(1, nowMs - startedMs)
        return {
          Type: typeCodes[kind],
          'Source:ID': `${from}:${partition}`,
          'Target:ID': `${to}:${partition}`,
          Size: '--',
          'Rate (KB/s)': bytes === 0 ? '--' : (perSecond / 1_024).toFixed(2),
          '%': '--',
        }
      }),
  )
  const key = 'Type Key: O = Ownership, H = Hinted, Rz = Resize, Rp = Repair'
  const report = rows.length === 0 ? [{ text: 'No ongoing transfers.' }] : [{ text: key }, { rows }]
  return printReport([...report, ...unreachable(reports)], format)
}

/** Returns the settings under their `riak.conf` names. */
export function settingsRow({ limit, outbound, inbound, port }: HandoffSettings): Row {
  return {
    transfer_limit: limit,
    'handoff.outbound': outbound ? 'on' : 'off',
    'handoff.inbound': inbound ? 'on' : 'off',
    'handoff.port': port,
  }
}

function config(settings: SettingsByNode, { format }: CliqueOptions): ConsoleResult {
  const rows = [...settings].flatMap(([node, current]) =>
    current ? [{ node, ...settingsRow(current) }] : [],
  )
  const table = rows.length === 0 ? [] : [{ rows }]
  return printReport([...table, ...unreachable(settings)], format)
}

function formatUpdateResult(
  settings: SettingsByNode,
  subcommand: string,
  isAll: boolean,
): ConsoleResult {
  const unreachableNodes = findUnreachableNodes(settings)
  if (unreachableNodes.length > 0)
    return invalid(`Handoff ${subcommand} failed on nodes: [${unreachableNodes.join(',')}]`)
  return ok(isAll ? 'All nodes successfully updated' : 'Handoff setting successfully updated')
}
