/**
 * `riak-admin show | set | describe`: the settings of `riak.conf` that an embedded node has, in Riak's tables.
 *
 * A changed setting lasts until the node stops.
 *
 * Source: basho/clique src/clique_config.erl.
 */

import { ringMembers, type RingState } from '../ring/ring-state.ts'
import { usage, type ConsoleAnswer } from './answer.ts'
import { invalid, printReport, type CliqueOptions, type Row } from './clique.ts'
import { type HandoffAdmin, settingsRow } from './handoff.ts'

interface NodeFacts {
  readonly ringSize: number
  readonly backend: string
}

type Change = NonNullable<Parameters<HandoffAdmin['handoffSettings']>[0]>

const described: Readonly<Record<string, string>> = {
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
  verb: 'show' | 'set' | 'describe',
  admin: HandoffAdmin,
  ring: RingState,
  self: string,
  options: CliqueOptions & NodeFacts,
): Promise<ConsoleAnswer> {
  const { words, node = self, isAll, format } = options
  if (words.length === 0) return usage(`Usage: riak-admin ${verb} <variable>${example[verb]}`)
  if (!ringMembers(ring).includes(node)) return invalid('Invalid node name')
  const keys = words.map((word) => word.replace(/=.*$/s, ''))
  const unknown = keys.filter((key) => !(key in described))
  if (unknown.length > 0) return invalid(`Invalid config keys: ${unknown.join(' ')} `)
  if (verb === 'describe') {
    const texts = keys.map((key) => ({ text: `${key}:\n  ${described[key] ?? ''}\n` }))
    return printReport(texts, format)
  }
  if (verb === 'set') return set(admin, words, isAll ? undefined : node, options)
  const settings = await admin.handoffSettings({}, isAll ? undefined : node)
  const rows = [...settings].flatMap(([name, now]): Row[] => {
    if (now === undefined) return []
    const facts = { nodename: name, ring_size: options.ringSize, storage_backend: options.backend }
    const values: Row = { ...facts, ...settingsRow(now) }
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
): Promise<ConsoleAnswer> {
  const changes = words.map((word) => changeOf(word))
  const wrong = words.filter((_, n) => changes[n] === undefined)
  if (wrong.length > 0) {
    return invalid(
      `Cannot be set here: ${wrong.join(' ')}`,
      `Settable at runtime: ${settable.join(', ')}. The limit is a number; the others are on or off.`,
    )
  }
  const change = changes.reduce<Change>((all, one) => ({ ...all, ...one }), {})
  const done = await admin.handoffSettings(change, node)
  const result = words.map((word) => word.replace(/=(.*)$/s, ' set to "$1"')).join(', ')
  const rows = [...done].map(([name, now]): Row => ({
    Node: name,
    'Node Down/Unreachable': String(now === undefined),
    Result: now === undefined ? 'N/A' : result,
  }))
  if (node !== undefined) return printReport([{ text: result }], format)
  return printReport([{ text: 'Setting config across the cluster' }, { rows }], format)
}

function changeOf(word: string): Change | undefined {
  const [, key, value = ''] = /^([^=]+)=(.*)$/.exec(word) ?? []
  if (key === 'transfer_limit')
    return /^\d{1,6}$/.test(value) ? { limit: Number(value) } : undefined
  if (value !== 'on' && value !== 'off') return undefined
  if (key === 'handoff.inbound') return { inbound: value === 'on' }
  return key === 'handoff.outbound' ? { outbound: value === 'on' } : undefined
}
