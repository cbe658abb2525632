/**
 * Starts nodes in this process, and makes them one cluster with the bucket types that were asked for.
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
import { limits } from '../../kernel/limits.ts'
import type { Log, TlsIdentity } from '../../kernel/ports.ts'
import { cryptoRandom } from '../../runtime/crypto-random.ts'
import { httpNetwork } from '../../runtime/http-network.ts'
import { MemoryDisk } from '../../runtime/memory-disk.ts'
import { systemClock } from '../../runtime/system-clock.ts'
import { tcpNetwork } from '../../runtime/tcp-network.ts'
import { workerThreads } from '../../runtime/worker-threads.ts'
import type { Certificate } from './authority.ts'
import { makeUsers, TestCertificates, type SecurityOptions } from './test-security.ts'
import { OwnNode, type NodeWorld, type TestNode } from './test-node.ts'

export interface RiakOptions {
  /** Nodes of the cluster, each on ports of its own. Default 1. */
  readonly nodes?: number
  /** Keeps what is stored, a folder for each node. Default: in memory, gone after `stop`. */
  readonly folder?: string
  /** Bucket types beside `default`, active, by name: `{ carts: { allow_mult: true } }`. */
  readonly bucketTypes?: Readonly<Record<string, BucketProps>>
  /** MapReduce jobs may have JavaScript phases, as in Riak 2. Default: they are refused, as in Riak 3. */
  readonly javascript?: boolean
  /** `riak`: Riak's own intervals and timeouts. Default: `laboratory`, seconds where Riak takes minutes. */
  readonly timers?: 'riak' | 'laboratory'
  /** Partitions, a power of two. Default 64. */
  readonly ringSize?: number
  /** Where it listens. Default 127.0.0.1. Beyond this machine, whoever reaches it can change everything. */
  readonly host?: string
  /** Ports of the first node. Default: any free ones. */
  readonly pbPort?: number
  readonly httpPort?: number
  /** Users who must sign in over TLS. Default: everybody may do everything. */
  readonly security?: SecurityOptions
  /** What the nodes log. Default: nothing. */
  readonly log?: Log
}

export type BucketProps = Readonly<Record<string, number | boolean | string>>

/** `host` and the ports are those of the first node. */
export interface Riak {
  readonly host: string
  readonly pbPort: number
  readonly httpPort: number
  readonly nodes: readonly TestNode[]
  /** Cuts connections between groups of nodes: `partition([1], [2, 3])`. Nodes that are not named are alone. */
  partition(...groups: readonly (readonly number[])[]): void
  /** A slow node: each message between it and the others comes so much later. `lag(2, 0)` ends it. */
  lag(node: number, ms: number): void
  /** Ends every partition and every lag. Resolves when the nodes reach each other. */
  heal(): Promise<void>
  /** Deletes all objects and the properties of single buckets, on all nodes. Ports, connections and bucket types stay. */
  reset(): Promise<void>
  /** PEM: the authority that clients must trust for TLS. Both ports speak it. */
  readonly ca: string
  /** PEM: with it a user signs in who has no password. Of no use if `security.tls` was given. */
  certificate(user: string): Certificate
  /**
   * A command of `riak admin`, a word each: `admin('security', 'revoke', 'riak_kv.put', 'on', 'any', 'from', 'ann')`.
   *
   * @returns what it prints. @throws Error with the same if it fails.
   */
  admin(...words: readonly string[]): Promise<string>
  stop(): Promise<void>
}

/** In one process nobody waits for a network. */
const quickTimers: ClusterTimers = {
  ...laboratoryTimers,
  redialMs: 50,
  claimantTickMs: 20,
  handoffTickMs: 20,
  handoffConcurrency: 64,
}
const lookMs = 5
/** For a cluster to form, on a busy machine. */
const formMsMax = 60_000
const anyPorts = { pb: 0, http: 0 }

/** @throws Error if a port is taken, a bucket type is refused, or another process uses the folder. */
export async function startRiak(options: RiakOptions = {}): Promise<Riak> {
  return (await openTestRiak(options)).riak
}

/** @param onIdentity - called when a certificate is needed. @returns also the first node, for `riak-admin`. */
export async function openTestRiak(
  options: RiakOptions,
  onIdentity: (identity: TlsIdentity) => Promise<void> = () => Promise.resolve(),
): Promise<{ readonly riak: Riak; readonly node: EmbeddedRiakNode }> {
  const count = options.nodes ?? 1
  if (!Number.isInteger(count) || count < 1) throw new RangeError('nodes must be 1 or more')
  const nodes: OwnNode[] = []
  const { world, certificates, close } = worldOf(options, onIdentity, () => whenLinked(nodes))
  for (let n = 1; n <= count; n++) {
    const ports = n === 1 ? { pb: options.pbPort ?? 0, http: options.httpPort ?? 0 } : anyPorts
    nodes.push(new OwnNode(`dev${n}@127.0.0.1`, world, ports))
  }
  const [first] = nodes as [OwnNode]
  const numbered = (n: number): OwnNode => {
    const node = nodes[n - 1]
    if (node === undefined)
      throw new RangeError(`there is no node ${n}: they count from 1 to ${count}`)
    return node
  }
  const stop = async (): Promise<void> => {
    await Promise.all(nodes.map((node) => node.stop()))
    await close()
  }
  const admin = async (...words: readonly string[]): Promise<string> => {
    const { stdout, exitCode } = await runConsole(first.anyNode(), words)
    if (exitCode !== 0) throw new Error(`riak admin ${words.join(' ')}: ${stdout.trim()}`)
    return stdout
  }
  try {
    for (const node of nodes) await node.start()
    if (count > 1) await formCluster(nodes)
    const types = Object.entries(options.bucketTypes ?? {})
    await ensureBucketTypes(
      first.anyNode().bucketTypes,
      new Map(types.map(([type, props]) => [type, new Map(Object.entries(props))])),
    )
    if (options.security !== undefined) {
      const { security } = first.anyNode()
      await makeUsers(options.security, admin, (name) => security.state.users.has(name))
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
    partition: (...groups) => {
      for (const n of groups.flat()) numbered(n)
      for (const [n, node] of nodes.entries()) {
        const own = groups.find((group) => group.includes(n + 1)) ?? [n + 1]
        const others = nodes.filter((_, other) => !own.includes(other + 1))
        node.running?.peers?.cut(others.map(({ name }) => name))
      }
    },
    lag: (n, ms) => numbered(n).running?.peers?.lag(ms),
    heal: async () => {
      for (const node of nodes) node.running?.peers?.heal()
      await whenLinked(nodes)
    },
    reset: async () => {
      const running = nodes.filter((node) => node.running !== undefined)
      await Promise.all(running.map((node) => node.end()))
      await Promise.all(nodes.map((node) => node.empty()))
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
  return { riak, node: first.anyNode() }
}

function worldOf(
  options: RiakOptions,
  onIdentity: (identity: TlsIdentity) => Promise<void>,
  linked: () => Promise<void>,
): {
  readonly world: NodeWorld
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
  const world: NodeWorld = {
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
    // A test of a wrong password need not wait as long as an attacker.
    refusalMs: timers === 'riak' ? limits.riakAuthFailureDelayMs : 0,
    timers: timers === 'riak' ? riakTimers : quickTimers,
    cookie: (options.nodes ?? 1) > 1 ? random.bytes(24) : undefined,
    settings: {
      ...(ringSize !== undefined && { ringSize }),
      ...(engine !== undefined && { javascript: engine }),
    },
    openDisk: async (name) => {
      if (folder === undefined) {
        const disk = disks.get(name) ?? new LastingDisk()
        disks.set(name, disk)
        return disk
      }
      const own = join(folder, name.replace(/@.*/, ''))
      // Most tests keep nothing: they do not load LevelDB.
      const { openLevelDisk } = await import('../../runtime/level-disk.ts')
      await mkdir(own, { recursive: true, mode: 0o700 })
      return openLevelDisk({ folder: own, lifetime: 'server' })
    },
    whenLinked: linked,
  }
  return { world, certificates, close: () => engine?.close() ?? Promise.resolve() }
}

/** What is in memory outlives the node that is killed. */
class LastingDisk extends MemoryDisk {
  override close(): Promise<void> {
    return Promise.resolve()
  }
}

/** On folders of an earlier cluster the nodes know each other. */
async function formCluster(nodes: readonly OwnNode[]): Promise<void> {
  const [first, ...others] = nodes.flatMap(({ running }) => running ?? [])
  if (first?.peers === undefined) return
  const { membership } = first.node
  const joining = others.filter(({ node }) => !membership.state().members.has(node.name))
  for (const { node } of joining) {
    const answer = await node.membership.join(first.peers.address)
    if (answer !== 'done') throw new Error(`${node.name} cannot join the cluster: ${answer}`)
  }
  await until('the cluster takes the new nodes', async () => {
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

/** Nodes of one cluster serve each other, unless a partition is between them. */
async function whenLinked(nodes: readonly OwnNode[]): Promise<void> {
  const isLinked = (one: OwnNode, other: OwnNode): boolean => {
    const here = one.running
    const there = other.running
    if (here?.peers === undefined || there?.peers === undefined) return true
    const isMember = here.node.ring().members.includes(other.name)
    const isCut =
      here.peers.faults().cut.includes(other.name) || there.peers.faults().cut.includes(one.name)
    return !isMember || isCut || here.peers.isServing(other.name)
  }
  await until('the nodes reach each other', () =>
    nodes.every((one) => nodes.every((other) => isLinked(one, other))),
  )
}

async function until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
  const end = performance.now() + formMsMax
  while (!(await isSo())) {
    if (performance.now() > end) throw new Error(`not so after ${formMsMax / 1_000} s: ${what}`)
    await new Promise((resolve) => setTimeout(resolve, lookMs))
  }
}
