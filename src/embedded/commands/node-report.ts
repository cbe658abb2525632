/**
 * Control port commands for the lab: status reports and network fault injection.
 *
 *     laboratory report                        NodeReport as JSON
 *     laboratory replicas TYPE BUCKET KEY      this node's replicas of an object
 *     laboratory join NODE | commit            as `riak-admin cluster …`
 *     laboratory cut NODE… | heal | …          an `Injection`
 */

import { failed, plain, usage, type ConsoleResult } from '../console/result.ts'
import { futureState, isReady, ringMembers, getMemberStatus } from '../ring/ring-state.ts'
import type { ControlCommand } from '../console/control-listener.ts'
import type { FaultReport, InjectedFaults } from '../node/injected-faults.ts'
import type { EmbeddedRiakNode } from '../node/node.ts'
import type { Peers } from '../peers/peers.ts'
import type { NodeFile } from './node-file.ts'
import { sendNodeCommand } from './riak-admin.ts'

export interface NodeReport extends FaultReport {
  readonly name: string
  readonly claimant: string
  /** Whether every member has seen the same ring. */
  readonly isReady: boolean
  readonly members: readonly {
    readonly name: string
    readonly status: string
    /** The number of partitions owned now, and (`next`) after all transfers. */
    readonly partitions: number
    readonly next: number
    readonly isUp: boolean
  }[]
  readonly bucketTypes: readonly string[]
  /** Partition → node. */
  readonly owners: readonly string[]
  /** Partitions that are being moved to a new owner. */
  readonly transfers: number
  /** The number of partitions held as a fallback for other nodes. */
  readonly hints: number
  /** The nodes that own these partitions. */
  readonly hintsFor: readonly string[]
  readonly active: readonly {
    readonly kind: string
    readonly partition: number
    readonly to: string
    readonly objects: number
  }[]
}

/** A running or stopped node. */
export interface NodeState {
  readonly name: string
  readonly state: 'up' | 'paused' | 'silent' | 'down'
  /** Undefined if the node is not running. */
  readonly file: Pick<NodeFile, 'pid' | 'pb' | 'http'> | undefined
  readonly report: NodeReport | undefined
}

/** A node in a data folder. */
export interface DiscoveredNode extends NodeState {
  readonly file: NodeFile | undefined
}

export interface NodeReplica {
  readonly partition: number
  /** The vector clock; actors in hex. */
  readonly clock: readonly (readonly [actor: string, counter: number])[]
  /** Each value as base64, or null for a tombstone. */
  readonly values: readonly (string | null)[]
}

/** @returns undefined if the node does not respond. */
export async function fetchNodeReport(
  dataFolder: string,
  name: string,
  timeoutMs?: number,
): Promise<NodeReport | undefined> {
  const result = await sendNodeCommand(
    dataFolder,
    ['laboratory', 'report'],
    undefined,
    name,
    timeoutMs,
  )
  // The JSON comes from `buildReport` below.
  return result?.exitCode === 0 ? (JSON.parse(result.stdout) as NodeReport) : undefined
}

/** @returns undefined if the node does not respond. */
export async function fetchNodeReplicas(
  dataFolder: string,
  name: string,
  location: readonly [type: string, bucket: string, key: string],
  timeoutMs?: number,
): Promise<readonly NodeReplica[] | undefined> {
  const result = await sendNodeCommand(
    dataFolder,
    ['laboratory', 'replicas', ...location],
    undefined,
    name,
    timeoutMs,
  )
  // The JSON comes from `readReplicas` below.
  return result?.exitCode === 0 ? (JSON.parse(result.stdout) as readonly NodeReplica[]) : undefined
}

export function createLabCommand(
  node: EmbeddedRiakNode,
  peers: Peers,
  faults: InjectedFaults,
): ControlCommand {
  return async ([, subcommand = '', ...args]) => {
    switch (subcommand) {
      case 'replicas':
        return plain(JSON.stringify(await readReplicas(node, args)))
      case 'report':
        return plain(JSON.stringify(buildReport(node, peers, faults)))
      case 'join':
        return doneOrFailed(await node.membership.join(args[0] ?? ''))
      case 'commit':
        return doneOrFailed(await commitAll(node))
      default:
        return faults.inject([subcommand, ...args])
          ? plain()
          : usage('laboratory report | replicas TYPE BUCKET KEY | cut NODE… | heal | lag MS')
    }
  }
}

function doneOrFailed(result: string): ConsoleResult {
  return result === 'done' ? plain(result) : failed([result])
}

/**
 * Plans and commits all staged changes.
 * @returns `done`, or the reason for failure.
 */
async function commitAll(node: EmbeddedRiakNode): Promise<string> {
  for (const op of ['plan', 'commit'] as const) {
    const result = await node.membership.callClaimant({ op })
    if (result.kind === 'refused') return result.reason
  }
  return 'done'
}

async function readReplicas(
  node: EmbeddedRiakNode,
  [type = '', bucket = '', key = '']: readonly string[],
): Promise<readonly NodeReplica[]> {
  const bucketId = { type: Buffer.from(type), bucket: Buffer.from(bucket) }
  const replicas = await node.healing.copies(bucketId, Buffer.from(key))
  return replicas.map(({ partition, object }) => ({
    partition,
    clock: object.vclock.map(({ actor, counter }) => [Buffer.from(actor).toString('hex'), counter]),
    values: object.values.map(({ value, isTombstone }) =>
      isTombstone ? null : Buffer.from(value).toString('base64'),
    ),
  }))
}

export function buildReport(
  node: EmbeddedRiakNode,
  peers: Peers | undefined,
  faults: InjectedFaults,
): NodeReport {
  const { active, waiting } = node.healing.handoffReport()
  const state = node.membership.state()
  const { owners } = futureState(state)
  const owned = (by: readonly string[], name: string): number =>
    by.filter((owner) => owner === name).length
  return {
    name: node.name,
    claimant: state.claimant,
    isReady: isReady(state),
    members: ringMembers(state).map((name) => ({
      name,
      status: getMemberStatus(state, name),
      partitions: owned(state.owners, name),
      next: owned(owners, name),
      isUp: peers?.isServing(name) ?? name === node.name,
    })),
    ...faults.report(),
    bucketTypes: node.bucketTypes.list().map(({ type }) => type),
    owners: [...state.owners],
    transfers: state.transfers.length,
    hints: waiting.length,
    hintsFor: [...new Set(waiting.map(({ to }) => to))],
    active: active.map(({ kind, partition, to, objects }) => ({ kind, partition, to, objects })),
  }
}
