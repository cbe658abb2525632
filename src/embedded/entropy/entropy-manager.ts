/**
 * Active anti-entropy (AAE): compares replicas in the background and repairs differences.
 *
 * Each tick either builds a missing hash tree or runs exchanges between the next local vnode and the other vnodes in
 * its preflists. Keys that differ are read from all replicas, which triggers read repair.
 *
 * Invariants: exchanges run one at a time, between primaries that are both up; an idle, converged cluster writes
 * nothing.
 *
 * Source: basho/riak_kv src/riak_kv_entropy_manager.erl, riak_kv_exchange_fsm.erl.
 */

import { z } from 'zod'
import { toBatches } from '../../common/concurrency/async.ts'
import { utf8 } from '../../common/encoding/bytes.ts'
import type { Disk, DiskChange, Log } from '../../common/ports.ts'
import { recurring, type Recurring } from '../../common/jobs/recurring.ts'
import type { ClusterTimers } from '../ring/cluster-timers.ts'
import { PeerError, type Peers, service } from '../peers/peers.ts'
import type { Ring } from '../ring/ring.ts'
import { bkeyName, type Bkey } from '../objects/disk-keys.ts'
import type { LocalVnodes } from '../vnode/local-vnodes.ts'
import { metaKeys } from '../objects/meta-keys.ts'
import {
  emptyTree,
  PartitionTrees,
  type TreeEntry,
  type TreesOptions,
  type HashTree,
} from './vnode-trees.ts'

export interface EntropyOptions extends TreesOptions {
  readonly self: string
  readonly peers: Peers
  readonly ring: () => Ring
  readonly vnodes: LocalVnodes
  readonly disk: Disk
  readonly log: Log
  readonly timers: Pick<ClusterTimers, 'exchangeTickMs' | 'treeBuildMs' | 'treeExpiryMs'>
  /** Reads all replicas of a key, so that read repair updates the stale ones. */
  readonly repair: (at: Bkey) => Promise<void>
}

/** One vnode in `aae-status`. Times are epoch ms. */
export interface EntropyReport {
  readonly partition: number
  readonly builtMs: number | undefined
  /** Time of the latest exchange. `allMs` is the time since which every other vnode has been compared. */
  readonly lastMs: number | undefined
  readonly allMs: number | undefined
  readonly repaired: Readonly<RepairStats>
}

interface RepairStats {
  last: number
  most: number
  sum: number
  exchanges: number
}

const tree = z.object({ partition: z.int(), id: z.string() })
const treeService = service('entropy.tree', tree, z.custom<HashTree>())
const entriesService = service(
  'entropy.entries',
  tree.extend({ segments: z.set(z.int()) }),
  z.custom<readonly TreeEntry[]>(),
)
const replyTimeoutMs = 60_000
/** Maximum repairs per exchange. The next exchange finds the rest. */
const repairsMax = 1_000
/** Each repair reads all replicas. */
const repairConcurrency = 8

interface ExchangeStats extends RepairStats {
  lastMs: number | undefined
  /** `first/n other partition` → time of the exchange. */
  readonly pairs: Map<string, number>
}

export class EntropyManager {
  readonly #options: EntropyOptions
  readonly #trees: PartitionTrees
  readonly #exchangeStats = new Map<number, ExchangeStats>()
  readonly #ticks: Recurring
  #isStopped = false
  #next = 0
  #builtAtMs = -Infinity

  constructor(options: EntropyOptions) {
    this.#options = options
    this.#trees = new PartitionTrees(options)
    const intervalMs = (): number => options.timers.exchangeTickMs
    this.#ticks = recurring(options.clock, intervalMs, () =>
      this.#tick().catch((error: unknown) => {
        options.log.write('warn', 'anti-entropy was interrupted', { error })
      }),
    )
    options.vnodes.watch((partition, at, before, after) => {
      this.#trees.recordChange(partition, at, before, after)
    })
    options.peers.handle(treeService, (_from, { partition, id }) => {
      const known = this.#trees.get(partition)
      if (known === undefined) throw new PeerError(options.self, 'not_built')
      return known.trees.get(id) ?? emptyTree()
    })
    options.peers.handle(entriesService, (_from, { partition, id, segments }) =>
      this.#trees.entries(partition, id, segments),
    )
  }

  /** Loads the trees that the node saved when it stopped. */
  async start(): Promise<void> {
    const { disk } = this.#options
    const deletions: DiskChange[] = []
    for await (const [key, value] of disk.scan(metaKeys.allTrees())) {
      this.#trees.load(metaKeys.partitionOf(key), utf8(value))
      deletions.push({ kind: 'del', key })
    }
    // Delete the saved trees, because the first write makes them stale.
    if (deletions.length > 0) await disk.write(deletions, { sync: true })
    this.#ticks.start()
  }

  /** Saves the trees; call it after the last write. */
  async stop(): Promise<void> {
    this.#isStopped = true
    void this.#ticks.stop()
    const saved = this.#trees.save().map(({ partition, text }) => {
      const value = Buffer.from(text)
      return { kind: 'put', key: metaKeys.tree(partition), value } as const
    })
    if (saved.length > 0) await this.#options.disk.write(saved, { sync: true })
  }

  report(): readonly EntropyReport[] {
    return this.#ownedPartitions().map((partition) => {
      const stats = this.#exchangeStats.get(partition)
      const { last = 0, most = 0, sum = 0, exchanges = 0 } = stats ?? {}
      const pairs = [...(stats?.pairs.values() ?? [])]
      return {
        partition,
        builtMs: this.#trees.get(partition)?.builtMs,
        lastMs: stats?.lastMs,
        allMs: pairs.length === 0 ? undefined : Math.min(...pairs),
        repaired: { last, most, sum, exchanges },
      }
    })
  }

  #ownedPartitions(): readonly number[] {
    const { self, ring } = this.#options
    const { owners } = ring()
    return [...owners.keys()].filter((partition) => owners[partition] === self)
  }

  async #tick(): Promise<void> {
    const owned = this.#ownedPartitions()
    const isAlone = this.#options.ring().members.length < 2
    if (isAlone || owned.length === 0) return
    if (await this.#buildOne(owned)) return
    const partition = owned[this.#next++ % owned.length]
    if (partition !== undefined) await this.#exchange(partition)
  }

  /** @returns whether a tree was missing and has been built. */
  async #buildOne(owned: readonly number[]): Promise<boolean> {
    const { clock, timers } = this.#options
    const now = clock.monotonicMs()
    if (now - this.#builtAtMs < timers.treeBuildMs) return false
    const due = owned.find((partition) => {
      const builtMs = this.#trees.get(partition)?.builtMs
      return builtMs === undefined || clock.nowMs() - builtMs > timers.treeExpiryMs
    })
    if (due === undefined) return false
    this.#builtAtMs = now
    await this.#trees.build(due, () => !this.#isStopped)
    // Clear the object cache, so that repair reads see the same missing objects as the new tree.
    this.#options.vnodes.clearCache()
    return true
  }

  async #exchange(partition: number): Promise<void> {
    const local = this.#trees.get(partition)
    if (local === undefined) return
    const { ring, peers, self } = this.#options
    const { owners, size } = ring()
    for (const id of local.trees.keys()) {
      const [first = 0, n = 0] = id.split('/').map(Number)
      for (let step = 0; step < Math.min(n, size); step++) {
        const other = (first + step) % size
        const node = owners[other]
        const isWanted = other !== partition && node !== undefined && node !== self
        if (this.#isStopped) return
        if (isWanted && peers.isServing(node)) await this.#compare(partition, id, other, node)
      }
    }
  }

  async #compare(partition: number, id: string, other: number, node: string): Promise<void> {
    const { peers, clock } = this.#options
    const local = this.#trees.get(partition)?.trees.get(id) ?? emptyTree()
    const request = peers.call(node, treeService, { partition: other, id }, replyTimeoutMs)
    // If the remote vnode has no tree yet or is down, leave the comparison to a later exchange.
    const remote = await request.catch(() => undefined)
    if (remote === undefined) return
    const segments = new Set(
      [...local.keys()].filter((segment) => local[segment] !== remote[segment]),
    )
    const repaired =
      segments.size === 0 ? 0 : await this.#repair(partition, id, other, node, segments)
    const first = { lastMs: undefined, pairs: new Map(), last: 0, most: 0, sum: 0, exchanges: 0 }
    const stats = this.#exchangeStats.getOrInsert(partition, first)
    stats.lastMs = clock.nowMs()
    stats.pairs.set(`${id} ${other}`, stats.lastMs)
    stats.last = repaired
    stats.most = Math.max(stats.most, repaired)
    stats.sum += repaired
    stats.exchanges++
  }

  /** @returns how many keys differed. */
  async #repair(
    partition: number,
    id: string,
    other: number,
    node: string,
    segments: Set<number>,
  ): Promise<number> {
    const { peers, repair, log } = this.#options
    const [local, remote] = await Promise.all([
      this.#trees.entries(partition, id, segments),
      peers.call(node, entriesService, { partition: other, id, segments }, replyTimeoutMs),
    ])
    const differing = differingKeys(local, remote)
    if (differing.length === 0) {
      // Either a concurrent write caused the difference or a tree is wrong. Rebuild the local one.
      this.#trees.invalidate(partition)
      return 0
    }
    log.write('debug', 'repairing divergent replicas', {
      partition,
      other,
      count: differing.length,
    })
    for (const keys of toBatches(differing.slice(0, repairsMax), repairConcurrency)) {
      if (this.#isStopped) break
      await Promise.all(keys.map(repair))
    }
    return differing.length
  }
}

/** Returns the keys that are missing on one side or have different vector clocks. */
function differingKeys(a: readonly TreeEntry[], b: readonly TreeEntry[]): readonly Bkey[] {
  const unmatched = new Map(a.map((entry) => [bkeyName(entry.at), entry]))
  const differing: Bkey[] = []
  for (const entry of b) {
    const counterpart = unmatched.get(bkeyName(entry.at))
    unmatched.delete(bkeyName(entry.at))
    if (counterpart?.hash !== entry.hash) differing.push(entry.at)
  }
  return [...differing, ...[...unmatched.values()].map(({ at }) => at)]
}
