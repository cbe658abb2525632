/**
 * `riak-admin show | set | describe`: the settings of `riak.conf` that an embedded node has, in Riak's tables.
 *
 * A changed setting lasts until the node stops.
 *
 * Source: basho/clique src/clique_config.erl.
 */

import { ringMembers, type RingState } from '../ring/ring-state.ts'
import { usage, type ConsoleResult } from './result.ts'
import { invalid, printReport, type CliqueOptions, type Row } from './clique.ts'
import { type HandoffAdmin, settingsRow } from './handoff.ts'

interface NodeInfo {
  readonly ringSize: number
  readonly backend: string
}

type Change = NonNullable<Parameters<HandoffAdmin['handoffSettings']>[0]>

const descriptions: Readonly<Record<string, string>> = {
  nodename: 'The name that identifies this node in the cluster.',
  ring_size: 'The number of partitions in the ring, fixed when the cluster is created.',
  storage_backend:
    "Specifies the storage engine used for Riak's key-value data\n  and secondary indexes (if supported).",
  transfer_limit: 'The maximum number of concurrent handoffs per node.',
  'handoff.inbound': 'Whether the node accepts new inbound handoffs (on or off).',
  'handoff.outbound': 'Whether the node starts new outbound handoffs (on or off).',
  'handoff.port': 'The port for inbound handoffs.',
}

const settable = ['transfer_limit', 'handoff.inbound', 'handoff.outbound']

export async function configuration(
  subcommand: 'show' | 'set' | 'describe',
  admin: HandoffAdmin,
  ring: RingState,
  self: string,
  options: CliqueOptions & NodeInfo,
): Promise<ConsoleResult> {
  const { positionals, node = self, isAll, format } = options
  if (positionals.length === 0)
    return usage(`Usage: riak-admin ${subcommand} <variable>${example[subcommand]}`)
  if (!ringMembers(ring).includes(node)) return invalid('Invalid node name')
  const keys = positionals.map((arg) => arg.replace(/=.*$/s, ''))
  const unknown = keys.filter((key) => !(key in descriptions))
  if (unknown.length > 0) return invalid(`Invalid config keys: ${unknown.join(' ')} `)
  if (subcommand === 'describe') {
    const texts = keys.map((key) => ({ text: `${key}:\n  ${descriptions[key] ?? ''}\n` }))
    return printReport(texts, format)
  }
  if (subcommand === 'set') return set(admin, positionals, isAll ? undefined : node, options)
  const settings = await admin.handoffSettings({}, isAll ? undefined : node)
  const rows = [...settings].flatMap(([name, current]): Row[] => {
    if (current === undefined) return []
    const facts = { nodename: name, ring_size: options.ringSize, storage_backend: options.backend }
    const values: Row = { ...facts, ...settingsRow(current) }
    return [{ node: name, ...Object.fromEntries(keys.map((key) => [key, values[key] ?? ''])) }]
  })
  return rows.length === 0 ? invalid(`Node ${node} is down`) : printReport([{ rows }], format)
}

const example = {
  show: ' [--node <node>|--all]',
  describe: '',
  set: '=<value> [--node <node>|--all]',
}

async function set(
  admin: HandoffAdmin,
  words: readonly string[],
  node: string | undefined,
  { format }: CliqueOptions,
): Promise<ConsoleResult> {
  const changes = words.map((arg) => parseAssignment(arg))
  const invalidArgs = words.filter((_, n) => changes[n] === undefined)
  if (invalidArgs.length > 0) {
    return invalid(
      `Cannot be set here: ${invalidArgs.join(' ')}`,
      `Settable at runtime: ${settable.join(', ')}. The limit is a number; the others are on or off.`,
    )
  }
  const change = changes.reduce<Change>((all, one) => ({ ...all, ...one }), {})
  const updated = await admin.handoffSettings(change, node)
  const result = words.map((arg) => arg.replace(/=(.*)$/s, ' set to "$1"')).join(', ')
  const rows = [...updated].map(([name, current]): Row => ({
    Node: name,
    'Node Down/Unreachable': String(current === undefined),
    Result: current === undefined ? 'N/A' : result,
  }))
  if (node !== undefined) return printReport([{ text: result }], format)
  return printReport([{ text: 'Setting config across the cluster' }, { rows }], format)
}

function parseAssignment(arg: string): Change | undefined {
  const [, key, value = ''] = /^([^=]+)=(.*)$/.exec(arg) ?? []
  if (key === 'transfer_limit')
    return /^\d{1,6}$/.test(value) ? { limit: Number(value) } : undefined
  if (value !== 'on' && value !== 'off') return undefined
  if (key === 'handoff.inbound') return { inbound: value === 'on' }
  return key === 'handoff.outbound' ? { outbound: value === 'on' } : undefined
}
