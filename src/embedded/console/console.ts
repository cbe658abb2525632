/**
 * The node's side of `riak-admin`: runs a command line and returns Riak's output with an exit code.
 *
 * See `control-listener.ts` for the transport.
 *
 * Source: basho/riak rel/files/riak-admin.
 */

import { printAtom } from '../terms/print-term.ts'
import type { EntropyReport } from '../entropy/entropy-manager.ts'
import type { EmbeddedRiakNode } from '../node/node.ts'
import { RiakError } from '../objects/requests.ts'
import { ringMembers, ownedPartitions, type RingState } from '../ring/ring-state.ts'
import type { VnodeIdentity } from '../vnode/actor.ts'
import { failed, ok, plain, usage, type ConsoleResult } from './result.ts'
import { bucketType } from './bucket-type.ts'
import { invalid, readOptions } from './clique.ts'
import { changeCluster, down, location, type Membership } from './cluster-changes.ts'
import { missingCommand, deprecatedUsage, legacyCommandAdvice, resizeAdvice } from './usage.ts'
import { handoff, type HandoffAdmin } from './handoff.ts'
import { titled } from './table.ts'
import {
  clusterStatus,
  memberStatus,
  partition,
  partitionCount,
  partitions,
  ringReady,
  ringStatus,
} from './ring-reports.ts'
import { SecurityAdmin } from '../security/security-admin.ts'
import { security } from './security.ts'
import { configuration } from './settings.ts'
import { statusReport, aaeStatus, vnodeStatus } from './vnode-reports.ts'
import { setTransferLimit, transferLimits, transfers } from './transfers.ts'
import helpTexts from './help-texts.json' with { type: 'json' }

export interface ConsoleNode extends Pick<
  EmbeddedRiakNode,
  'name' | 'bucketTypes' | 'security' | 'stats' | 'get' | 'put'
> {
  readonly membership: Membership
  readonly healing: HandoffAdmin & {
    entropyReport(): readonly EntropyReport[]
    vnodeIdentities(owners: readonly string[]): ReadonlyMap<number, VnodeIdentity>
  }
}

/** The services that a real node lists. */
const services: readonly string[] = ['riak_kv', 'riak_pipe']
/** How often `wait-for-service` polls. */
const servicePollMs = 3_000

type CommandResult = ConsoleResult | Promise<ConsoleResult>
type Command = (node: ConsoleNode, args: readonly string[]) => CommandResult

const commands: ReadonlyMap<string, Command> = new Map<string, Command>([
  ['bucket-type', ({ bucketTypes }, args) => bucketType(bucketTypes, args)],
  ['security', (node, args) => security(new SecurityAdmin(node.security), args)],
  ['wait-for-service', waitForService],
  ['cluster', cluster],
  ['down', ({ membership }, args) => down(membership, args)],
  ['transfer-limit', transferLimit],
  [
    'handoff',
    ({ name, membership, healing }, args) =>
      handoff(healing, membership.state(), name, readOptions(args)),
  ],
  ...(['show', 'set', 'describe'] as const).map((subcommand): [string, Command] => [
    subcommand,
    (node, args) => {
      const ring = node.membership.state()
      const facts = { ringSize: ring.owners.length, backend: getBackendName(node) }
      return configuration(subcommand, node.healing, ring, node.name, {
        ...readOptions(args),
        ...facts,
      })
    },
  ]),
  ...['join', 'leave', 'force-remove'].map((subcommand): [string, Command] => [
    subcommand,
    (_node, [flag]) =>
      flag === '-f'
        ? failed(legacyCommandAdvice(subcommand))
        : usage(...deprecatedUsage(subcommand)),
  ]),
])

/** Commands without arguments. */
const reports: ReadonlyMap<string, (node: ConsoleNode) => CommandResult> = new Map(
  Object.entries<(node: ConsoleNode) => CommandResult>({
    status: statusReport,
    ringready: async ({ membership }) => ringReady(membership.state(), await membership.survey()),
    'member-status': ({ membership }) => memberStatus(membership.state()),
    'ring-status': async ({ membership }) =>
      ringStatus(membership.state(), await membership.survey()),
    transfers: async ({ membership, healing }) => {
      const { length } = membership.state().owners
      return transfers(await healing.transfers(), length, healing.nowMs())
    },
    'vnode-status': (node) => {
      const { owners } = node.membership.state()
      return vnodeStatus(node.healing.vnodeIdentities(owners), owners.length, getBackendName(node))
    },
    'aae-status': ({ name, membership, healing }) => {
      const ring = membership.state()
      const owned = ownedPartitions(ring, name)
      return aaeStatus(owned, healing.entropyReport(), ring.owners.length, healing.nowMs())
    },
    'ensemble-status': async ({ membership }) =>
      ensembleStatus((await membership.survey()).isReady),
    services: () => plain(`[${services.join(',')}]`),
    test,
  }),
)

/** @param argv - the arguments after `riak-admin`. As in Riak, command names may use `_` instead of `-`. */
export async function runConsole(
  node: ConsoleNode,
  [commandName = '', ...args]: readonly string[],
): Promise<ConsoleResult> {
  const name = commandName.replaceAll('_', '-')
  const command = commands.get(name) ?? (args.length === 0 ? reports.get(name) : undefined)
  return command?.(node, args) ?? missingCommand(commandName, args) ?? usage(...helpTexts.admin)
}

const getBackendName = (node: ConsoleNode): string => String(node.stats()['storage_backend'])

async function cluster(
  { membership, healing }: ConsoleNode,
  [subcommand = '', ...args]: readonly string[],
): Promise<ConsoleResult> {
  const options = readOptions(args)
  const { node = membership.self } = options
  const ring = membership.state()
  const isUnknownNode = !ringMembers(ring).includes(node)
  switch (subcommand.replaceAll('_', '-')) {
    case 'status':
      return clusterStatus(ring, await membership.survey(), options)
    case 'partitions': {
      if (isUnknownNode) return invalid('Invalid node name')
      const fallbacks = (await healing.transfers()).get(node)?.waiting ?? []
      return partitions(
        ring,
        node,
        fallbacks.map((fallback) => fallback.partition),
        options,
      )
    }
    case 'partition-count':
      return isUnknownNode ? invalid('Invalid node name') : partitionCount(ring, options)
    case 'partition':
      return partition(ring, options)
    case 'location':
      return location(membership, options)
    default:
      if (subcommand === 'resize-ring') return resizeRing(ring, args)
      return (await changeCluster(membership, subcommand, args)) ?? usage(...helpTexts.cluster)
  }
}

/** Resizing is unsupported. Invalid requests get Riak's error messages, and valid ones get a workaround. */
function resizeRing(ring: RingState, [size]: readonly string[]): ConsoleResult {
  if (size === undefined) return usage(...helpTexts.resize)
  if (size === 'abort') return failed(['Failed: ring is not resizing or resize has completed'])
  if (!/^\d+$/.test(size)) return ok('Failed: Ring size must be an integer.')
  if (ringMembers(ring).length < 2) return failed(['Failed: cannot resize single node'])
  const { length } = ring.owners
  if (Number(size) === length) return failed([`Failed: current ring size is already ${length}`])
  return failed(resizeAdvice)
}

/** Matches the output of a real node with strong consistency disabled. */
function ensembleStatus(isReady: boolean | undefined): ConsoleResult {
  return ok(
    titled('Consensus System'),
    'Enabled:     false',
    'Active:      false',
    `Ring Ready:  ${isReady ?? 'undefined'}`,
    'Validation:  strong (trusted majority required)',
    'Metadata:    best-effort replication (asynchronous)',
    '',
    'Note: The consensus subsystem is not enabled.',
    '',
    titled('Ensembles'),
    'There are no active ensembles.',
  )
}

async function transferLimit(
  { healing }: ConsoleNode,
  args: readonly string[],
): Promise<ConsoleResult> {
  const limit = args.at(-1)
  if (limit === undefined) return transferLimits(await healing.handoffSettings())
  if (args.length > 2) return usage(...helpTexts.admin)
  return setTransferLimit(healing, limit, args.length === 2 ? args[0] : undefined)
}

async function waitForService(
  { membership }: ConsoleNode,
  args: readonly string[],
): Promise<ConsoleResult> {
  const [service, target = membership.self] = args
  if (service === undefined || args.length > 2) return usage(...helpTexts.waitForService)
  const isMember = ringMembers(membership.state()).includes(target)
  const isUp = target === membership.self || !(await membership.survey()).down.includes(target)
  const runningServices = isMember && isUp ? services : []
  if (runningServices.includes(service)) return plain(`${service} is up`)
  return {
    ...plain(`${service} is not up: [${runningServices.join(',')}]`),
    retryAfterMs: servicePollMs,
  }
}

/** Writes and reads a test key, as a client would. */
async function test(node: ConsoleNode): Promise<ConsoleResult> {
  const bucketId = { type: Buffer.from('default'), bucket: Buffer.from('__riak_client_test__') }
  const key = Buffer.from('key1')
  try {
    await node.put(bucketId, key, { value: Buffer.from('value') }, {})
    const found = await node.get(bucketId, key, {})
    if (found.kind === 'found') {
      return plain(`Successfully completed 1 read/write cycle to ${printAtom(node.name)}`)
    }
    return failed(['Failed to read test value: notfound'])
  } catch (error) {
    if (!(error instanceof RiakError)) throw error
    return failed([`Failed to write test value: ${error.text}`])
  }
}
