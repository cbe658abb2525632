/**
 * Runs an embedded Riak node in this process: opens the disk, sets up the tenant, starts the listeners and writes the
 * node file that other commands use for discovery.
 *
 *     <RINGPOST_DATA>/riak/node.json          process ID, ports and secret (0600)
 *     <RINGPOST_DATA>/riak/dev1/leveldb/      stored data, locked to one process by LevelDB
 *
 * The node file exists only while the node accepts requests. Each start generates a new secret, which clients need on
 * every port but the peers', where they need the cookie.
 */

import { existsSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import {
  startControlListener,
  type ControlCommand,
  LongRunningCommands,
} from '../console/control-listener.ts'
import { openJavascriptEngine } from '../javascript/open-javascript-engine.ts'
import { startHttpListener } from '../listen/http/http-listener.ts'
import { startPbListener } from '../listen/pb/pb-listener.ts'
import { beginRestore, finishRestore } from '../node/checkpoint.ts'
import { openRiakNode, type EmbeddedRiakNode, type RiakNode } from '../node/node.ts'
import { InjectedFaults } from '../node/injected-faults.ts'
import type { NodeCluster } from '../node/node-options.ts'
import { openPeers, type Peers } from '../peers/peers.ts'
import { ensureBucketTypes } from '../ring/bucket-types.ts'
import { riakTimers, type ClusterTimers } from '../ring/cluster-timers.ts'
import { StoreError } from '../../common/errors.ts'
import { createBackupCommands } from './backup.ts'
import { createCheckpointCommand } from './checkpoint.ts'
import { createCompactCommand } from './compact.ts'
import { Compactor } from './compactor.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { explainFolderError } from '../../common/terminal/folder-errors.ts'
import type { Tenant } from './host.ts'
import { formatCliCommand, quoteShellArgument, shortPath } from '../../common/terminal/terminal.ts'
import type { SystemPorts } from '../../common/adapters/system-ports.ts'
import { createLabCommand } from './node-report.ts'
import {
  firstNode,
  levelFolder,
  readNodeFiles,
  removeNodeFile,
  writeNodeFile,
  type NodeFile,
} from './node-file.ts'
import type { Listening, NetworkAddress } from '../../common/ports.ts'

export interface EmbeddedNodeOptions {
  readonly machine: SystemPorts
  readonly dataFolder: string
  readonly tenant?: Tenant | undefined
  /** Use 0 for any free port. */
  readonly pbPort: number
  /** Use 0 for any free port. If omitted, HTTP is disabled. */
  readonly httpPort?: number
  /** The option that set the ports, such as `--base-port 8000`, for error messages. */
  readonly portsFrom?: string
  /** `storage.sync`: acknowledged writes survive a power cut. */
  readonly sync: boolean
  /** `riak.javascript`: whether to run JavaScript MapReduce phases or reject them as Riak 3 does. */
  readonly javascript: boolean
  /** `--riak-open`: Protocol Buffers and HTTP need no secret. */
  readonly isOpen?: boolean
  readonly lifetime: NodeFile['lifetime']
  readonly program: string
  /** Default: node 1. */
  readonly name?: string
  /** Required for joining other nodes. */
  readonly cluster?: ClusterOptions
}

export interface ClusterOptions {
  readonly cookie: Uint8Array
  readonly host: string
  /** Use 0 for any free port. */
  readonly port: number
  readonly timers: ClusterTimers
  /** With an empty disk, stay standalone as Riak does, even if other nodes list this one as a member. */
  readonly isAlone?: boolean
  /** Called when the node has been removed from the cluster. */
  readonly onRemoved: () => void
}

export interface RunningNode extends Pick<NodeFile, 'control' | 'requiresSecret'> {
  readonly name: string
  /** Whether this start created the store. */
  readonly isNew: boolean
  readonly pb: NetworkAddress
  readonly http: NetworkAddress | undefined
  /** Carries out a requested compaction now. Logs a failure instead of throwing. */
  compactIfDue(): Promise<void>
  stop(): Promise<void>
}

const loopback = '127.0.0.1'

/**
 * @throws CommandError if a port is in use or the data folder cannot be written.
 * @throws OperationError if another process has the disk open, or it is damaged.
 */
export async function startEmbeddedNode(options: EmbeddedNodeOptions): Promise<RunningNode> {
  const { machine, dataFolder, tenant, name = firstNode } = options
  const closers: (() => Promise<void>)[] = []
  const stop = async (): Promise<void> => {
    for (let close = closers.pop(); close !== undefined; close = closers.pop()) await close()
  }
  try {
    const { clock, random, log, network } = machine
    const folder = levelFolder(dataFolder, name)
    const isNew = !existsSync(folder)
    if (isNew) await tenant?.onNewStore(dataFolder)
    await mkdir(folder, { recursive: true, mode: 0o700 })
    const disk = await machine.openDisk(folder, options.lifetime)
    closers.push(() => disk.close())
    const isRestored = await beginRestore(disk)
    const engine = options.javascript
      ? openJavascriptEngine({ clock, log, threads: machine.threads })
      : undefined
    if (engine !== undefined) closers.unshift(() => engine.close())
    const peers = await openNodePeers(options, name)
    // The connections to other nodes are closed before the disk.
    if (peers !== undefined) closers.unshift(() => peers.close())
    const node = await openRiakNode({
      // A CLI command rarely reads an object twice, so disable the cache.
      objectCacheBytes: options.lifetime === 'command' ? 0 : machine.memory.replicas,
      name,
      disk,
      clock,
      random,
      log,
      sync: options.sync,
      ...(tenant !== undefined && { modules: tenant.modules({ name, sync: options.sync }) }),
      ...(engine !== undefined && { javascript: engine }),
      ...(peers !== undefined && { cluster: buildClusterConfig(options, peers) }),
    })
    // The node closes its disk itself.
    closers[closers.length - 1] = () => node.stop()
    assertHoldsAllData(node, options)
    if (tenant !== undefined) await ensureBucketTypes(node.bucketTypes, tenant.bucketTypes)
    const faults = new InjectedFaults(clock, peers)
    const served = peers === undefined ? node : faults.wrap(node)
    const secret = Buffer.from(random.bytes(24)).toString('base64url')
    const requiresSecret = options.isOpen !== true
    const clientSecret = requiresSecret ? secret : undefined
    const pb = await startPbListener({
      node: served,
      network,
      clock,
      log,
      host: loopback,
      port: options.pbPort,
      guard: requiresSecret ? { secret, random } : undefined,
    }).catch((error: unknown) => {
      throw portInUse(error, options.portsFrom ?? 'RINGPOST_PB_PORT', options.pbPort)
    })
    closers.push(() => pb.close())
    if (isRestored && node.ring().members.length === 1) {
      await tenant
        ?.onRestore?.({ host: pb.host, port: pb.port, secret: clientSecret }, machine)
        .then(() => finishRestore(disk))
        .catch((error: unknown) => {
          // A node with a full disk still serves reads.
          const message =
            'the restore from a checkpoint could not be recorded; restart to try again'
          log.write('warn', message, { dataFolder, error: String(error) })
        })
    }
    const http = await listenHttp(options, served, clientSecret)
    if (http !== undefined) closers.push(() => http.close())
    // defence: reaped-keys
    const compact = () => disk.compact(() => node.reapTombstones())
    const compactor = new Compactor({ compact, dataFolder, node: name, clock, log })
    closers.push(() => {
      compactor.stop()
      return Promise.resolve()
    })
    if (options.lifetime === 'server') await compactor.start()
    const longCommands = new LongRunningCommands()
    const customCommands = new Map<string, ControlCommand>([
      ['checkpoint', createCheckpointCommand({ disk, dataFolder, machine, tenant }, longCommands)],
      ['compact', createCompactCommand(compactor, longCommands)],
      ...createBackupCommands(node, longCommands),
    ])
    if (peers !== undefined) customCommands.set('laboratory', createLabCommand(node, peers, faults))
    const control = await startControlListener({
      node,
      network,
      clock,
      log,
      secret,
      extraCommands: customCommands,
    })
    closers.push(() => control.close())
    const endpoint = {
      pb: { host: pb.host, port: pb.port },
      http: http && { host: http.host, port: http.port },
      control: { host: control.host, port: control.port, secret },
      requiresSecret,
    }
    await writeNodeFile(dataFolder, {
      pid: process.pid,
      name: node.name,
      lifetime: options.lifetime,
      program: options.program,
      pb: endpoint.pb,
      ...(endpoint.http !== undefined && { http: endpoint.http }),
      control: endpoint.control,
      requiresSecret,
      ...(peers !== undefined && { peers: peers.address }),
    })
    closers.push(() => removeNodeFile(dataFolder, process.pid, name))
    return {
      name: node.name,
      isNew,
      ...endpoint,
      compactIfDue: () => compactor.compactIfDue(),
      stop,
    }
  } catch (error) {
    await stop()
    throw explainFolderError(dataFolder, error)
  }
}

async function openNodePeers(
  { machine, cluster, portsFrom }: EmbeddedNodeOptions,
  self: string,
): Promise<Peers | undefined> {
  if (cluster === undefined) return undefined
  const { clock, random, log, network } = machine
  const { cookie, host, port, timers } = cluster
  const endpoint = { host, port, timers }
  return openPeers({ self, cookie, network, clock, random, log, ...endpoint }).catch(
    (error: unknown) => {
      throw portInUse(error, portsFrom ?? '--listen', port)
    },
  )
}

function buildClusterConfig(
  { dataFolder, cluster }: EmbeddedNodeOptions,
  peers: Peers,
): NodeCluster {
  return {
    peers,
    timers: cluster?.timers ?? riakTimers,
    directory: async (name) =>
      (await readNodeFiles(dataFolder)).find((file) => file.name === name)?.peers,
    isAlone: cluster?.isAlone,
    onRemoved: () => cluster?.onRemoved(),
  }
}

/** @throws CommandError (1) if a cluster member is started standalone, because it holds only part of the data. */
function assertHoldsAllData(
  node: EmbeddedRiakNode,
  { cluster, dataFolder }: EmbeddedNodeOptions,
): void {
  const { members } = node.ring()
  if (cluster !== undefined || members.length < 2) return
  throw new CommandError(
    `the data folder ${dataFolder} holds a cluster of ${members.length} nodes, created by \`riak start --nodes\`. ` +
      `To move all data to one node, run ${formatCliCommand(`riak start --nodes 1 --data ${quoteShellArgument(shortPath(dataFolder))}`)} ` +
      'and stop it when it is ready. Then try again',
  )
}

function listenHttp(
  { machine, httpPort, portsFrom }: EmbeddedNodeOptions,
  node: RiakNode,
  secret: string | undefined,
): Promise<Listening | undefined> {
  if (httpPort === undefined) return Promise.resolve(undefined)
  const { clock, random, log, httpNetwork: network } = machine
  const endpoint = { host: loopback, port: httpPort, secret }
  return startHttpListener({ node, network, clock, random, log, ...endpoint }).catch(
    (error: unknown) => {
      throw portInUse(error, portsFrom ?? 'RINGPOST_RIAK_HTTP_PORT', httpPort)
    },
  )
}

/** @param settingName - the variable or option that sets the port. */
function portInUse(error: unknown, settingName: string, port: number): unknown {
  if (!(error instanceof StoreError) || error.code !== 'BLOG_UNAVAILABLE') return error
  const isOption = settingName.startsWith('--')
  const subject = isOption ? `port ${port} (of ${settingName})` : `${settingName} ${port}`
  const advice = isOption ? 'choose another' : `set ${settingName} to a free one`
  const message = `${subject} on ${loopback} is in use: ${advice}`
  return new CommandError(message, 1, { cause: error })
}
