/**
 * `riak-admin handoff …`: transfers of each node, and their settings, in Riak's tables.
 * Source: basho/riak_core src/riak_core_handoff_cli.erl, riak_core_handoff_status.erl.
 */

import type { HandoffReport } from '../handoff/handoff-manager.ts'
import type { HandoffKind } from '../handoff/handoff.ts'
import type { HandoffSettings } from '../node/node-healing.ts'
import { membersOf, type RingState } from '../ring/ring-state.ts'
import { ok, type ConsoleAnswer } from './answer.ts'
import { invalid, printReport, type CliqueOptions, type Report, type Row } from './clique.ts'
import helpTexts from './help-texts.json' with { type: 'json' }

/** Keyed by node; `undefined` where it does not answer. */
export type SettingsOfNodes = ReadonlyMap<string, HandoffSettings | undefined>
export type HandoffReports = ReadonlyMap<string, HandoffReport | undefined>

export interface HandoffAdmin {
  transfers(): Promise<HandoffReports>
  handoffSettings(
    change?: Partial<Omit<HandoffSettings, 'port'>>,
    node?: string,
  ): Promise<SettingsOfNodes>
  nowMs(): number
}

/** @param self - the node that is meant without `--node` and `--all`. */
export async function handoff(
  admin: HandoffAdmin,
  ring: RingState,
  self: string,
  options: CliqueOptions,
): Promise<ConsoleAnswer> {
  const [verb = '', direction = '', ...more] = options.words
  const { node, isAll } = options
  if (node !== undefined && isAll) return invalid("Can't specify both --all and --node flags")
  if (node !== undefined && !membersOf(ring).includes(node)) return invalid('Invalid node name')
  const nodes = isAll ? membersOf(ring) : [node ?? self]
  switch (verb) {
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
      const isOn = verb === 'enable'
      const change = {
        ...(direction !== 'outbound' && { inbound: isOn }),
        ...(direction !== 'inbound' && { outbound: isOn }),
      }
      return changed(await admin.handoffSettings(change, isAll ? undefined : nodes[0]), verb, isAll)
    }
    default:
      return invalid(...helpTexts.handoff)
  }
}

function unreachable(nodes: ReadonlyMap<string, unknown>): Report {
  const away = [...nodes].filter(([, answer]) => answer === undefined).map(([name]) => name)
  return away.length === 0 ? [] : [{ text: `(unreachable): ${away.toSorted().join(' ')}\n` }]
}

/** Each transfer counts for its sender and its receiver. */
function summary(
  reports: HandoffReports,
  ring: RingState,
  { format }: CliqueOptions,
): ConsoleAnswer {
  const active = [...reports].flatMap(([from, report]) =>
    (report?.active ?? []).map(({ kind, to }) => ({ kind, from, to })),
  )
  const known = [
    ...ring.transfers
      .filter(({ isComplete }) => !isComplete)
      .map(({ from, to }) => ({ kind: 'ownership', from, to }) as const),
    ...[...reports].flatMap(([from, report]) =>
      (report?.waiting ?? []).map(({ to }) => ({ kind: 'hinted', from, to }) as const),
    ),
  ]
  const rows = [...reports.keys()].toSorted().flatMap((node): Row[] => {
    if (reports.get(node) === undefined) return []
    const of = (
      list: readonly { readonly kind: HandoffKind; readonly from: string; readonly to: string }[],
      kind: HandoffKind,
    ): number =>
      list.filter((each) => each.kind === kind && (each.from === node || each.to === node)).length
    const cell = (kind: HandoffKind): string => {
      const now = of(active, kind)
      const all = of(known, kind)
      if (now + all === 0) return ' '
      return `${now} (${all === 0 ? 'Unknown' : all})`
    }
    return [
      {
        Node: `  ${node}  `,
        Total: of(active, 'ownership') + of(active, 'hinted'),
        Ownership: cell('ownership'),
        Resize: ' ',
        Hinted: cell('hinted'),
        Repair: ' ',
      },
    ]
  })
  const head =
    'Each cell indicates active transfers and, in parenthesis, the number of all known transfers.\n' +
    "The 'Total' column is the sum of the active transfers."
  return printReport([{ text: head }, { rows }, ...unreachable(reports)], format)
}

const letters: Readonly<Record<HandoffKind, string>> = { ownership: 'O', hinted: 'H' }

function details(
  reports: HandoffReports,
  nodes: readonly string[],
  nowMs: number,
  { format }: CliqueOptions,
): ConsoleAnswer {
  const rows = [...reports].flatMap(([from, report]) =>
    (report?.active ?? [])
      .filter(({ to }) => nodes.includes(from) || nodes.includes(to))
      .map(({ kind, partition, to, bytes, startedMs }): Row => {
        const perSecond = (bytes * 1_000) / Math.max(1, nowMs - startedMs)
        return {
          Type: letters[kind],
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

export const onOff = (isOn: boolean): string => (isOn ? 'on' : 'off')

function config(settings: SettingsOfNodes, { format }: CliqueOptions): ConsoleAnswer {
  const rows = [...settings].flatMap(([node, now]): Row[] =>
    now === undefined
      ? []
      : [
          {
            node,
            transfer_limit: now.limit,
            'handoff.outbound': onOff(now.outbound),
            'handoff.inbound': onOff(now.inbound),
            'handoff.port': now.port,
          },
        ],
  )
  const table = rows.length === 0 ? [] : [{ rows }]
  return printReport([...table, ...unreachable(settings)], format)
}

function changed(settings: SettingsOfNodes, verb: string, isAll: boolean): ConsoleAnswer {
  const away = [...settings].filter(([, now]) => now === undefined).map(([name]) => name)
  if (away.length > 0) return invalid(`Handoff ${verb} failed on nodes: [${away.join(',')}]`)
  return ok(isAll ? 'All nodes successfully updated' : 'Handoff setting successfully updated')
}
