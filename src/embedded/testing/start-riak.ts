/**
 * Starts in-process nodes, joins them into a cluster and creates the requested bucket types.
 *
 *     open all ──▶ join the first ──▶ plan, commit ──▶ wait until all hold their partitions ──▶ bucket types
 */

import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { ensureBucketTypes } from '../ring/bucket-types.ts'
import { laboratoryTimers, riakTimers, type ClusterTimers } from '../ring/cluster-timers.ts'
import { openJavascriptEngine } from '../javascript/open-javascript-engine.ts'
import { runConsole } from '../console/console.ts'
import type { EmbeddedRiakNode } from '../node/node.ts'
import { limits } from '../../common/limits.ts'
import type { Log, TlsIdentity } from '../../common/ports.ts'
import { cryptoRandom } from '../../common/adapters/crypto-random.ts'
import { httpNetwork } from '../../common/adapters/http-network.ts'
import { MemoryDisk } from '../../common/adapters/memory-disk.ts'
import { systemClock } from '../../common/adapters/system-clock.ts'
import { tcpNetwork } from '../../common/adapters/tcp-network.ts'
import { workerThreads } from '../../common/adapters/worker-threads.ts'
import type { Certificate } from './authority.ts'
import { createRiakUsers, TestCertificates, type SecurityOptions } from './test-security.ts'
import type { Tenant } from '../commands/host.ts'
import { createFaultMethods, type RiakFaults } from './fault-methods.ts'
import { until, whenLinked } from './test-cluster.ts'
import { InProcessNode, type TestNodeDeps, type TestNode } from './test-node.ts'

export interface RiakOptions {
  /** The number of nodes, each with its own ports. Default 1. */
  readonly nodes?: number
  /** Persists data here, in one subfolder per node. By default, data is held in memory until `stop`. */
  readonly folder?: string
  /** Bucket types to create and activate: `{ carts: { allow_mult: true } }`. */
  readonly bucketTypes?: Readonly<Record<string, BucketProps>>
  /** Allows JavaScript MapReduce phases, as in Riak 2. By default they are rejected, as in Riak 3. */
  readonly javascript?: boolean
  /** `riak` uses Riak's intervals and timeouts. The default, `laboratory`, shortens minutes to seconds. */
  readonly timers?: 'riak' | 'laboratory'
  /** The number of partitions, a power of two. Default 64. */
  readonly ringSize?: number
  /** The listen address. Default 127.0.0.1. Without `security`, anyone who can reach it has full access. */
  readonly host?: string
  /** Ports of the first node. Default: any free ones. */
  readonly pbPort?: number
  readonly httpPort?: number
  /** Requires users to authenticate over TLS. By default, access is unrestricted. */
  readonly security?: SecurityOptions
  /** Receives the nodes' log entries. By default, they are discarded. */
  readonly log?: Log
}

export type BucketProps = Readonly<Record<string, number | boolean | string>>

/** `host` and the ports are those of the first node. */
export interface Riak extends RiakFaults {
  readonly host: string
  readonly pbPort: number
  readonly httpPort: number
  readonly nodes: readonly TestNode[]
  /** Deletes all objects and per-bucket properties on all nodes. Keeps ports, connections and bucket types. */
  reset(): Promise<void>
  /** The CA certificate (PEM) that TLS clients must trust. Both ports support TLS. */
  readonly ca: string
  /** Issues a client certificate for a user without a password. It is not trusted if `security.tls` is set. */
  certificate(user: string): Certificate
  /**
   * Runs a `riak admin` command: `admin('security', 'revoke', 'riak_kv.put', 'on', 'any', 'from', 'ann')`.
   *
   * @returns the output.
   * @throws Error containing the output if the command fails.
   */
  admin(...args: readonly string[]): Promise<string>
  stop(): Promise<void>
}

/** In-process nodes have no network latency, so intervals can be very short. */
const quickTimers: ClusterTimers = {
  ...laboratoryTimers,
  redialMs: 50,
  claimantTickMs: 20,
  handoffTickMs: 20,
  handoffConcurrency: 64,
}
const anyPorts = { pb: 0, http: 0 }

/** @throws Error if a port is in use, a bucket type is invalid, or another process has locked the folder. */
export async function startRiak(options: RiakOptions = {}): Promise<Riak> {
  return (await openTestRiak(options)).riak
}

/**
 * Like `startRiak`, but also returns the nodes' internals.
 * @param onIdentity - called when a certificate is needed.
 */
export async function openTestRiak(
  options: RiakOptions,
  onIdentity: (identity: TlsIdentity) => Promise<void> = () => Promise.resolve(),
  tenant?: Tenant,
): Promise<{
  readonly riak: Riak
  /** Returns the node that runs `riak admin` commands. */
  readonly findConsoleNode: () => EmbeddedRiakNode
  readonly members: readonly InProcessNode[]
}> {
  const count = options.nodes ?? 1
  if (!Number.isInteger(count) || count < 1) throw new RangeError('nodes must be 1 or more')
  const nodes: InProcessNode[] = []
  const { world, certificates, close } = createEnvironment(options, onIdentity, () =>
    whenLinked(nodes),
  )
  for (let n = 1; n <= count; n++) {
    const ports = n === 1 ? { pb: options.pbPort ?? 0, http: options.httpPort ?? 0 } : anyPorts
    nodes.push(new InProcessNode(`dev${n}@127.0.0.1`, { ...world, tenant }, ports))
  }
  const [first] = nodes as [InProcessNode]
  const findConsoleNode = (): EmbeddedRiakNode => {
    const running = nodes.find(({ state }) => state === 'up')?.running
    if (running === undefined) throw new Error('no node is up: restart or resume one first')
    return running.node
  }
  const stop = async (): Promise<void> => {
    await Promise.all(nodes.map((node) => node.stop()))
    await close()
  }
  const admin = async (...args: readonly string[]): Promise<string> => {
    const { stdout, exitCode } = await runConsole(findConsoleNode(), args)
    if (exitCode !== 0) throw new Error(`riak admin ${args.join(' ')}: ${stdout.trim()}`)
    return stdout
  }
  try {
    for (const node of nodes) await node.start()
    if (count > 1) await formCluster(nodes)
    if (tenant !== undefined)
      await ensureBucketTypes(findConsoleNode().bucketTypes, tenant.bucketTypes)
    const types = Object.entries(options.bucketTypes ?? {})
    await ensureBucketTypes(
      findConsoleNode().bucketTypes,
      new Map(types.map(([type, props]) => [type, new Map(Object.entries(props))])),
    )
    if (options.security !== undefined) {
      const { security } = findConsoleNode()
      await createRiakUsers(options.security, admin, (name) => security.state.users.has(name))
    }
  } catch (error) {
    await stop()
    throw error
  }
  const riak: Riak = {
    host: first.host,
    pbPort: first.pbPort,
    httpPort: first.httpPort,
    nodes,
    ...createFaultMethods(nodes),
    reset: async () => {
      for (const node of nodes) {
        node.resume()
        node.inject(['heal'])
      }
      const running = nodes.filter((node) => node.running !== undefined)
      await Promise.all(running.map((node) => node.end()))
      await Promise.all(nodes.map((node) => node.empty({ needsRepair: false })))
      await Promise.all(running.map((node) => node.begin()))
      await whenLinked(nodes)
    },
    get ca() {
      return certificates.ca
    },
    certificate: (user) => certificates.issue(user),
    admin,
    stop,
  }
  return { riak, findConsoleNode, members: nodes }
}

function createEnvironment(
  options: RiakOptions,
  onIdentity: (identity: TlsIdentity) => Promise<void>,
  linked: () => Promise<void>,
): {
  readonly world: Omit<TestNodeDeps, 'tenant'>
  readonly certificates: TestCertificates
  readonly close: () => Promise<void>
} {
  const { folder, log = { write: () => undefined }, ringSize, timers } = options
  const clock = systemClock()
  const random = cryptoRandom()
  const engine =
    options.javascript === true
      ? openJavascriptEngine({ clock, log, threads: workerThreads() })
      : undefined
  const disks = new Map<string, MemoryDisk>()
  const host = options.host ?? '127.0.0.1'
  const certificates = new TestCertificates(random, clock.nowMs(), host, options.security?.tls)
  const world: Omit<TestNodeDeps, 'tenant'> = {
    clock,
    random,
    log,
    network: tcpNetwork(),
    httpNetwork: httpNetwork({ log }),
    host,
    tls: async () => {
      const identity = await certificates.identity()
      await onIdentity(identity)
      return identity
    },
    // Skip the brute-force delay so that tests of wrong passwords are fast.
    authFailureDelayMs: timers === 'riak' ? limits.riakAuthFailureDelayMs : 0,
    timers: timers === 'riak' ? riakTimers : quickTimers,
    cookie: (options.nodes ?? 1) > 1 ? random.bytes(24) : undefined,
    settings: {
      ...(ringSize !== undefined && { ringSize }),
      ...(engine !== undefined && { javascript: engine }),
    },
    openDisk: async (name) => {
      if (folder === undefined) return disks.getOrInsertComputed(name, () => new ReopenableDisk())
      const nodeFolder = join(folder, name.replace(/@.*/, ''))
      // Import LevelDB lazily, because most tests run in memory.
      const { openLevelDisk } = await import('../../common/adapters/level-disk.ts')
      await mkdir(nodeFolder, { recursive: true, mode: 0o700 })
      return openLevelDisk({ folder: nodeFolder, lifetime: 'server' })
    },
    whenLinked: linked,
  }
  return { world, certificates, close: () => engine?.close() ?? Promise.resolve() }
}

/** An in-memory disk whose data survives a node being killed. */
class ReopenableDisk extends MemoryDisk {
  override close(): Promise<void> {
    return Promise.resolve()
  }
}

/** Nodes restarted from an existing cluster's folders are already members and do not join again. */
async function formCluster(nodes: readonly InProcessNode[]): Promise<void> {
  const [first, ...others] = nodes.flatMap(({ running }) => running ?? [])
  if (first?.peers === undefined) return
  const { membership } = first.node
  const joining = others.filter(({ node }) => !membership.state().members.has(node.name))
  for (const { node } of joining) {
    const result = await node.membership.join(first.peers.address)
    if (result !== 'done') throw new Error(`${node.name} cannot join the cluster: ${result}`)
  }
  await until('the joins are committed', async () => {
    if (joining.length === 0) return true
    const { kind } = await membership.callClaimant({ op: 'plan' })
    return (
      kind !== 'refused' && (await membership.callClaimant({ op: 'commit' })).kind !== 'refused'
    )
  })
  await until('every node has its partitions', () => {
    const { members, transfers } = membership.state()
    const valid = [...members.values()].filter(({ status }) => status === 'valid')
    return transfers.length === 0 && valid.length === nodes.length
  })
  await whenLinked(nodes)
}
