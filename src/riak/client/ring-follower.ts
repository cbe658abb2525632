/**
 * What a client knows about the ring's members, and where to reach them. `node-list.ts` acts on it.
 *
 *     seed ──reports riak@HOST──▶ is HOST its own address? ──yes──▶ every member riak@OTHER is at OTHER:the seed's port
 *                                                          └─no───▶ a balancer, tunnel or port mapping: dial nothing
 *
 * Nothing is dialled either if members share a host, as the Lab's do, because the ring does not give their ports.
 */

import { isIP } from 'node:net'

import { throwLater, waitAtMost } from '../../common/concurrency/async.ts'
import { unique } from '../../common/encoding/text.ts'
import { errorMessage, ignoreStoreError, OperationError } from '../../common/errors.ts'
import type { AtomicFile, Clock, Log } from '../../common/ports.ts'
import { formatAddress, type NodeAddress } from '../addresses.ts'
import { describeForeignNode, ringMembers } from '../cluster-identity.ts'
import type { PreflistEntry } from '../riak-kv.ts'
import { RingReader } from '../ring-reader.ts'
import type { PbRequest } from './connection.ts'
import { readKnownRing, type KnownRing, type KnownSeed } from './known-ring.ts'
import { hasPeers } from './membership-check.ts'
import type { NodePool } from './node-pool.ts'
import * as requests from './requests.ts'
import { fetchValue, ringGuardMs, type PoolReport } from './ring-report.ts'

/** The pause between a seed's lookups. Each can block one of Node's threads for ten seconds. */
const lookupPauseMs = 30_000

export interface FollowOptions {
  /** @returns the host's IP addresses, or none if the lookup fails. */
  readonly resolve: (host: string) => Promise<readonly string[]>
  /** See `known-ring.ts`. */
  readonly file: AtomicFile
  /** Only a server writes the file, and looks for members immediately. A short command needs only its seeds. */
  readonly isServer: boolean
}

interface Seed extends KnownSeed {
  readonly address: NodeAddress
  /** It leads to a ring or to posts that are not the blog's, which a node that has merely left does not. */
  isOtherCluster?: boolean
  /** Whether it is its node's own address. Undefined until a lookup has succeeded. */
  isDirect?: boolean
  /** The node to which `isDirect` refers. */
  resolvedNode?: string
  lookup?: { readonly atMs: number; readonly done: Promise<void> }
}

const getHost = (node: string): string => node.slice(node.indexOf('@') + 1)

export class RingFollower {
  readonly #options: FollowOptions & { readonly clock: Clock; readonly log: Log }
  readonly #seeds: ReadonlyMap<NodePool, Seed>
  readonly #reader = new RingReader()
  /** The names of the nodes that own partitions. Empty until the ring or the file has been read. */
  #members: readonly string[] = []
  #rememberedPort: number | undefined
  #savedJson = ''
  /** The most seeds that have been in the ring together. */
  seedCount = 1

  constructor(
    seeds: ReadonlyMap<NodePool, NodeAddress>,
    options: FollowOptions & { readonly clock: Clock; readonly log: Log },
  ) {
    this.#options = options
    this.#seeds = new Map([...seeds].map(([pool, address]) => [pool, { address }]))
  }

  /** Loads what an earlier process knew. */
  async recall(): Promise<void> {
    const addresses = [...this.#seeds.keys()].map(({ name }) => name)
    const ring = await readKnownRing(this.#options.file, addresses)
    if (ring === undefined) return
    for (const [{ name }, seed] of this.#seeds) Object.assign(seed, ring.seeds[name])
    this.#members = ring.members
    this.#rememberedPort = ring.port
  }

  /** The port of the members. Undefined unless a seed is known to be a node's own address. */
  get port(): number | undefined {
    const seeds = [...this.#seeds.values()]
    if (seeds.every(({ isDirect }) => isDirect === false)) return undefined
    return seeds.find(({ isDirect }) => isDirect)?.address.port ?? this.#rememberedPort
  }

  /** Each member's address. Empty if the members cannot be dialled. */
  #locateMembers(): ReadonlyMap<string, NodeAddress> {
    const { port } = this
    const hosts = new Set(this.#members.map(getHost))
    if (port === undefined || hosts.size < this.#members.length) return new Map()
    return new Map(this.#members.map((member) => [member, { host: getHost(member), port }]))
  }

  /** The members that have no seed, with their addresses. */
  listUnseeded(): ReadonlyMap<string, NodeAddress> {
    return new Map([...this.#locateMembers()].filter(([member]) => !this.#hasSeed(member)))
  }

  #hasSeed(member: string): boolean {
    return [...this.#seeds.values()].some((seed) => this.#identify(seed) === member)
  }

  #isMember(seed: Seed): boolean {
    return this.#members.includes(this.#identify(seed) ?? '')
  }

  /** A seed that has not responded yet may have a member's very address. */
  #identify({ node, address }: Seed): string | undefined {
    const isAt = (member: string): boolean =>
      formatAddress({ host: getHost(member), port: this.port ?? 0 }) === formatAddress(address)
    return node ?? this.#members.find(isAt)
  }

  /** Whether the pool is not a member's, and every member can be reached without it. */
  isUnused(pool: NodePool): boolean {
    const seed = this.#seeds.get(pool)
    if (seed === undefined) return !this.listUnseeded().has(pool.member ?? '')
    if (this.#members.length === 0 || this.#isMember(seed)) return false
    if (seed.isOtherCluster === true && seed.hasLeft !== true) return false
    return this.#locateMembers().size > 0 || this.#members.every((member) => this.#hasSeed(member))
  }

  /** Whether the node is a cluster of its own, although the ring that is being followed has other members. */
  isUnexpectedlyAlone({ node, owners, membershipCheck }: PoolReport): boolean {
    if (membershipCheck !== undefined || owners.size === 0) return false
    return this.#locateMembers()
      .keys()
      .some((member) => member !== node)
  }

  /**
   * Compares a node with the known members, which also works when it is the only one that responds.
   * @returns the reason for its exclusion, if any.
   */
  findMismatch(report: PoolReport): string | undefined {
    const { pool, node, owners, hasData } = report
    if (pool.member !== undefined && pool.member !== node)
      return `it is ${node}, not ${pool.member}`
    if (pool.isUp) return undefined
    if (pool.member !== undefined && owners.size === 0) return 'it does not report its ring'
    const peers = ringMembers(report).filter((peer) => peer !== node)
    const hasLeft = this.#seeds.get(pool)?.hasLeft === true
    // Any other seed is left to the vote, and a node with posts may be the last member of a cluster that has shrunk.
    const isForeign =
      hasLeft || (pool.member !== undefined && peers.length > 0)
        ? !peers.some((peer) => this.#members.includes(peer))
        : this.isUnexpectedlyAlone(report) && hasData !== true
    return isForeign ? describeForeignNode(report, this.#members) : undefined
  }

  /** Learns from a check of the ring guard which nodes the seeds are. */
  observe(reports: readonly PoolReport[], verdicts: ReadonlyMap<NodePool, string>): void {
    const inRing = new Set<string>()
    for (const { pool, node, membershipCheck, hasData } of reports) {
      const seed = this.#seeds.get(pool)
      if (seed === undefined) continue
      seed.node = node
      seed.isOtherCluster =
        verdicts.has(pool) && (membershipCheck !== undefined || hasData === true)
      if (verdicts.has(pool) || membershipCheck === undefined) continue
      inRing.add(node)
      void this.#lookUp(seed, node).then(() => {
        // The guard sets this only for nodes that it has compared with others.
        if (seed.isDirect === true) pool.membershipCheck ??= membershipCheck
      })
    }
    this.seedCount = Math.max(this.seedCount, inRing.size)
  }

  /** Finds out whether the seed is the node's own address. One that has once led elsewhere is a balancer. */
  async #lookUp(seed: Seed, node: string): Promise<void> {
    const { clock, resolve } = this.#options
    const compare = async (): Promise<void> => {
      const [dialled, own] = await Promise.all([resolve(seed.address.host), resolve(getHost(node))])
      // A seed's name may have an IPv6 address too, although the node's name has none.
      const comparable = dialled.filter((ip) => own.some((other) => isIP(other) === isIP(ip)))
      if (dialled.length === 0 || own.length === 0) return
      seed.isDirect = comparable.length > 0 && comparable.every((ip) => own.includes(ip))
      seed.resolvedNode = node
    }
    const isKnown = seed.isDirect === false || seed.resolvedNode === node
    const atMs = clock.monotonicMs()
    if (!isKnown && atMs - (seed.lookup?.atMs ?? -Infinity) >= lookupPauseMs)
      seed.lookup = { atMs, done: compare() }
    await seed.lookup?.done
  }

  /** Reads the members from the first of these nodes that has peers. If that fails, they stay as they were. */
  async readRing(pools: readonly NodePool[]): Promise<void> {
    const { clock } = this.#options
    const lookups = [...this.#seeds.values()].flatMap(({ lookup }) => lookup?.done ?? [])
    await waitAtMost(clock, ringGuardMs, Promise.all(lookups), throwLater)
    const pool = pools.find(({ isUp, membershipCheck }) => isUp && membershipCheck !== undefined)
    if (pool?.membershipCheck === undefined) return
    const { node, preflistRequest } = pool.membershipCheck
    const send = async (request: PbRequest<readonly PreflistEntry[]>) => {
      const preflist = await fetchValue(clock, pool, request)
      if (preflist === undefined) throw new OperationError('BLOG_UNAVAILABLE', 'no preflist')
      return preflist
    }
    const read = async (): Promise<void> => {
      await this.#reader.read((at) => send(requests.preflist(at)), 1)
      // A node that has left meanwhile has claimed every partition.
      if (!hasPeers(node, await send(preflistRequest))) return
      this.#setMembers(unique(this.#reader.owners.filter((owner) => owner !== undefined)))
    }
    await read().catch(ignoreStoreError)
  }

  #setMembers(members: readonly string[]): void {
    const seeds = [...this.#seeds.values()].filter(
      (seed) => seed.hasLeft === true || (this.#isMember(seed) && seed.isOtherCluster !== true),
    )
    this.#members = members.toSorted()
    for (const seed of seeds) seed.hasLeft = !this.#isMember(seed)
    this.#save()
  }

  #save(): void {
    const { file, isServer, log } = this.#options
    const { port } = this
    if (!isServer || port === undefined || this.#locateMembers().size === 0) return
    const seeds = [...this.#seeds].map(
      ([{ name }, { node, hasLeft }]) => [name, { node, hasLeft }] as const,
    )
    const ring: KnownRing = { seeds: Object.fromEntries(seeds), port, members: this.#members }
    const json = JSON.stringify(ring)
    if (json === this.#savedJson) return
    this.#savedJson = json
    file.replace(Buffer.from(json)).catch((error: unknown) => {
      this.#savedJson = ''
      log.write('warn', 'the Riak members could not be saved', { error: errorMessage(error) })
    })
  }
}
