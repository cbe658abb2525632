/**
 * `riak-admin cluster join | leave | force-remove | replace | force-replace | location | plan | commit |
 * clear`, and `down`: membership changes, with the same output as Riak.
 * Source: basho/riak_core src/riak_core_console.erl, basho/riak_kv src/riak_kv_console.erl.
 */

import { printAtom } from '../terms/print-term.ts'
import type { ClaimantError, StagedChange } from '../ring/staged-changes.ts'
import { ClaimantUnreachableError } from '../ring/membership.ts'
import type { RingManager } from '../ring/ring-manager.ts'
import { getMemberStatus, futureState, type RingState } from '../ring/ring-state.ts'
import { failed, ok, usage, type ConsoleResult } from './result.ts'
import { invalid, type CliqueOptions } from './clique.ts'
import { compareText } from '../../common/encoding/text.ts'
import type { Change, Plan, Transition } from '../ring/claimant.ts'
import { columns, memberTable, rule, titled } from './table.ts'
import helpTexts from './help-texts.json' with { type: 'json' }

/** The part of the membership that the console uses. */
export type Membership = Pick<
  RingManager,
  'self' | 'state' | 'survey' | 'join' | 'down' | 'callClaimant'
>

const usageError = (syntax: string): ConsoleResult => usage(`Usage: riak-admin ${syntax}`)
const notMember = (name: string): ConsoleResult =>
  failed([`Failed: ${name} is not a member of the cluster.`])
const onlyMember = (name: string): ConsoleResult => failed([`Failed: ${name} is the only member.`])

/** @returns `undefined` if `subcommand` is not a membership change. */
export async function changeCluster(
  membership: Membership,
  subcommand: string,
  args: readonly string[],
): Promise<ConsoleResult | undefined> {
  const [node, other] = args
  switch (subcommand) {
    case 'join':
      return node === undefined ? usageError('cluster join <node>') : join(membership, node)
    case 'leave':
      return stage(membership, node ?? membership.self, { kind: 'leave' })
    case 'force-remove':
      if (node === undefined) return usageError('cluster force-remove <node>')
      return stage(membership, node, { kind: 'force-remove' })
    case 'replace':
    case 'force-replace':
      if (node === undefined || other === undefined) {
        return usageError(`cluster ${subcommand} <node1> <node2>`)
      }
      return stage(membership, node, { kind: subcommand, by: other })
    case 'plan':
    case 'commit':
    case 'clear':
      return runPlanCommand(membership, subcommand)
    default:
      return undefined
  }
}

async function join(membership: Membership, target: string): Promise<ConsoleResult> {
  // `dev1` is dev1 on this node's own host, as in Riak.
  const host = membership.self.split('@')[1] ?? ''
  const result = await membership.join(target.includes('@') ? target : `${target}@${host}`)
  if (result === 'done') {
    const pair = `${printAtom(membership.self)} to ${printAtom(target)}`
    return ok(`Success: staged join request for ${pair}`)
  }
  const reasons = {
    'not-reachable': `Node ${target} is not reachable!`,
    'different-ring-sizes': `Failed: ${target} has a different ring_creation_size`,
    'not-single-node': 'Failed: This node is already a member of a cluster',
    'self-join': 'Failed: This node cannot join itself in a cluster',
  }
  return failed([reasons[result]])
}

export async function down(
  membership: Membership,
  [node]: readonly string[],
): Promise<ConsoleResult> {
  if (node === undefined) return usageError('down <node>')
  switch (await membership.down(node)) {
    case 'done':
      return ok(`Success: ${JSON.stringify(node)} marked as down`)
    case 'is-up':
      return failed([`Failed: ${node} is up`])
    case 'not-member':
      return notMember(JSON.stringify(node))
    case 'only-member':
      return onlyMember(JSON.stringify(node))
  }
}

export async function location(
  membership: Membership,
  { positionals, node = membership.self }: CliqueOptions,
): Promise<ConsoleResult> {
  const [place] = positionals
  if (place === undefined) return invalid(...helpTexts.location)
  if (getMemberStatus(membership.state(), node) === 'invalid') return invalid('Invalid node name')
  return stage(membership, node, { kind: 'set-location', place })
}

const succeeded = (name: string, change: StagedChange): readonly string[] => {
  switch (change.kind) {
    case 'leave':
      return [`Success: staged leave request for ${name}`]
    case 'force-remove':
      return [`Success: staged remove request for ${name}`]
    case 'replace':
      return [`Success: staged replacement of ${name} with ${printAtom(change.by)}`]
    case 'force-replace':
      return [`Success: staged forced replacement of ${name} with ${printAtom(change.by)}`]
    case 'set-location':
      return [`Success: staged changing location of node ${name} to ${change.place}`, '']
  }
}

const failurePrefixes: Readonly<Record<StagedChange['kind'], string>> = {
  leave: 'Leave failed',
  'force-remove': 'Remove failed',
  replace: 'Node replacement failed',
  'force-replace': 'Forced node replacement failed',
  'set-location': 'Setting node location failed',
}

async function stage(
  membership: Membership,
  node: string,
  change: StagedChange,
): Promise<ConsoleResult> {
  const name = printAtom(node)
  try {
    const result = await membership.callClaimant({ op: 'stage', node, change })
    if (result.kind !== 'refused') return ok(...succeeded(name, change))
    return formatStageError(result.reason, name, change)
  } catch (error) {
    if (!(error instanceof ClaimantUnreachableError)) throw error
    return failed([`${failurePrefixes[change.kind]}: ${error.message}`])
  }
}

function formatStageError(
  reason: ClaimantError,
  name: string,
  change: StagedChange,
): ConsoleResult {
  const by = 'by' in change ? printAtom(change.by) : ''
  switch (reason) {
    case 'not-member':
      return notMember(name)
    case 'only-member':
      return onlyMember(name)
    case 'already-leaving':
      return ok(`${name} is already in the process of leaving the cluster.`)
    case 'already-replacement':
      return failed([`Failed: ${by} is already staged to replace another node.`])
    case 'invalid-replacement':
      return failed([
        `Failed: ${by} is not a valid replacement candidate.`,
        'Only newly joining nodes can be used for replacement.',
      ])
    case 'is-claimant':
      return failed([
        `Failed: ${name} is the claimant (see: riak-admin ring_status).`,
        'The claimant is the node responsible for initiating cluster changes,',
        `and cannot forcefully ${change.kind === 'force-remove' ? 'remove' : 'replace'} itself. You can use 'riak-admin down' to`,
        'mark the node as offline, which will trigger a new claimant to take',
        'over.  However, this will clear any staged changes.',
      ])
    case 'not-ready':
    case 'nothing-planned':
    case 'plan-changed':
      return failed([`${failurePrefixes[change.kind]}, see log for details`])
  }
}

async function runPlanCommand(
  membership: Membership,
  op: 'plan' | 'commit' | 'clear',
): Promise<ConsoleResult> {
  try {
    const result = await membership.callClaimant({ op })
    if (result.kind === 'planned') return printPlan(result.plan)
    if (result.kind === 'refused') return formatPlanError(result.reason, op)
    return ok(op === 'commit' ? 'Cluster changes committed' : 'Cleared staged cluster changes')
  } catch (error) {
    if (!(error instanceof ClaimantUnreachableError)) throw error
    return failed([`Cannot ${op} cluster changes: ${error.message}`])
  }
}

function formatPlanError(reason: ClaimantError, op: string): ConsoleResult {
  if (reason === 'nothing-planned') {
    return ok("You must verify the plan with 'riak-admin cluster plan' before committing")
  }
  if (reason === 'plan-changed') {
    return ok("The plan has changed. Verify with 'riak-admin cluster plan' before committing")
  }
  return ok(
    `Cannot ${op} until cluster state has converged.`,
    "Check 'Ring Ready' in 'riak-admin ring_status'",
  )
}

/*
 * `riak-admin cluster plan`: the staged changes, and the transfers after a commit.
 * Source: basho/riak_core src/riak_core_console.erl `print_plan/3`.
 */

/** Riak checks a ring against the default `n_val`, regardless of bucket properties. */
const replicas = 3
const hashes = '#'.repeat(columns)

function printPlan({ changes, transitions }: Plan): ConsoleResult {
  if (changes.length === 0) return ok('There are no staged changes')
  const count = transitions.length
  const removals = changes.filter(
    ([, { kind }]) => kind === 'force-remove' || kind === 'force-replace',
  )
  return ok(
    titled('Staged Changes'),
    'Action         Details(s)',
    rule,
    ...changes.map(([node, change]) => printChange(node, change)),
    rule,
    '',
    ...removals.map(([node]) => `WARNING: All of ${printAtom(node)} replicas will be lost`),
    '',
    `NOTE: Applying these changes will result in ${count} cluster transition${count === 1 ? '' : 's'}`,
    '',
    ...transitions.flatMap((transition, at) => [
      hashes,
      `${' '.repeat(24)} After cluster transition ${at + 1}/${count}`,
      hashes,
      '',
      ...printTransition(transition),
    ]),
  )
}

function printChange(node: string, change: Change): string {
  const name = printAtom(node)
  if (change.kind === 'set-location') return `set-location  ${name} to ${change.place}`
  return `${change.kind.padEnd(14)} ${name}${'by' in change ? ` with ${printAtom(change.by)}` : ''}`
}

type Move = readonly [from: string, to: string]

function printTransition({ before, after }: Transition): string[] {
  const future = futureState(after)
  const reassigned = before.owners.flatMap((from, id): Move[] => {
    const to = after.owners[id]
    return to === undefined || to === from ? [] : [[from, to]]
  })
  const moved = after.transfers.map(({ from, to }): Move => [from, to])
  return [
    ...memberTable(after),
    '',
    ...warning(hasAdjacentDuplicates(future.owners), 'nodes'),
    ...warning(hasAdjacentDuplicates(getOwnerLocations(future)), 'locations'),
    ...tally('Partitions reassigned', 'reassigned', reassigned),
    ...tally('Transfers resulting', 'transfers', moved),
  ]
}

function warning(applies: boolean, description: string): readonly string[] {
  return applies ? [`WARNING: Not all replicas will be on distinct ${description}`, ''] : []
}

/** Whether any three partitions in a row have fewer than three owners. */
function hasAdjacentDuplicates(owners: readonly string[]): boolean {
  const around = [...owners, ...owners]
  return owners.some((_, from) => new Set(around.slice(from, from + replicas)).size < replicas)
}

/** The location of each partition's owner. Members without one share a location. */
function getOwnerLocations(ring: RingState): readonly string[] {
  const hasLocations = [...ring.members.values()].some(({ place }) => place !== undefined)
  return hasLocations ? ring.owners.map((owner) => ring.members.get(owner)?.place ?? '') : []
}

/** Counts moves per pair of nodes, sorted by receiver descending, which usually matches Riak's order. */
function tally(title: string, verb: string, moves: readonly Move[]): readonly string[] {
  if (moves.length === 0) return []
  const lines = [...Map.groupBy(moves, (move) => move.join(' ')).values()]
    .map((group) => ({ move: group[0] ?? ['', ''], count: group.length }))
    .toSorted(({ move: a }, { move: b }) => compareText(b[1], a[1]) || compareText(a[0], b[0]))
    .map(
      ({ move: [from, to], count }) =>
        `  ${count} ${verb} from ${printAtom(from)} to ${printAtom(to)}`,
    )
  return [`${title} from cluster changes: ${moves.length}`, ...lines, '']
}
