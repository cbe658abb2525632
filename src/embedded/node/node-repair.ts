/**
 * Repairs partitions that this node owns but never received, because its disk was wiped or it force-replaced a failed
 * node.
 *
 *     replicas missing ──▶ leave coverage ──▶ read-repair every missing key ──▶ rejoin coverage
 *
 * A coverage query reads one replica of each key, so it would otherwise silently miss keys. Riak operators do the same
 * manually (`remove_node_from_coverage`, `repair_node`, `reset_node_for_coverage`).
 *
 * Invariant: a marker stays on disk until a full scan finds no missing replicas.
 *
 * Source: basho/riak_kv src/riak_client.erl; OpenRiak/riak_kv docs/OperationsAndTroubleshootingGuide.md.
 */

import { mapConcurrent } from '../../common/concurrency/async.ts'
import { noBytes } from '../../common/encoding/bytes.ts'
import type { Clock, Disk, Log, Timer } from '../../common/ports.ts'
import type { Bkey } from '../objects/disk-keys.ts'
import { metaKeys } from '../objects/meta-keys.ts'
import { RiakError, type BucketId } from '../objects/requests.ts'
import type { Peers } from '../peers/peers.ts'
import {
  ringMembers,
  ownedPartitions,
  getMemberStatus,
  type RingState,
} from '../ring/ring-state.ts'
import {
  batchSize,
  listBuckets,
  settingsFor,
  type QueryDeps,
  inBatches,
} from '../query/coverage.ts'
import { planCoverage } from '../query/coverage-plan.ts'
import { firstPrimary, hashKey } from '../ring/preflist.ts'
import type { LocalVnodes } from '../vnode/local-vnodes.ts'

export interface NodeRepairOptions {
  readonly self: string
  readonly peers: Peers
  readonly disk: Disk
  readonly clock: Clock
  readonly log: Log
  readonly ring: () => RingState
  /**
   * Yields the keys missing from local partitions.
   * @throws RiakError if full coverage is unavailable.
   */
  readonly missing: () => AsyncGenerator<readonly Bkey[]>
  /** Reads all replicas of a key, so that read repair stores it here. */
  readonly repair: (at: Bkey) => Promise<void>
}

const retryDelayMs = 1_000
const repairConcurrency = 8

/** Whether a ring change gave `self` partitions without a handoff. */
function hasUnsentPartitions(before: RingState, after: RingState, self: string): boolean {
  if (ringMembers(after).length < 2) return false
  const owned = ownedPartitions(after, self)
  if (before.cluster !== after.cluster) return owned.length > 0
  return owned.some(
    (partition) =>
      before.owners[partition] !== self &&
      !before.transfers.some(
        (transfer) => transfer.partition === partition && transfer.to === self,
      ),
  )
}

export class NodeRepair {
  readonly #options: NodeRepairOptions
  #lastRing: RingState
  #needsRepair = false
  #isRunning = false
  #retryTimer: Timer | undefined
  #isStopped = false

  constructor(options: NodeRepairOptions) {
    this.#options = options
    this.#lastRing = options.ring()
  }

  async start(): Promise<void> {
    const { disk } = this.#options
    this.#needsRepair = (await disk.get(metaKeys.missingCopies())) !== undefined
    this.#announceCoverage()
    if (this.#needsRepair) this.#startRepair()
  }

  stop(): void {
    this.#isStopped = true
    this.#retryTimer?.cancel()
  }

  /** Must be called after every ring change. */
  ringChanged(): void {
    const { self, disk, log, ring } = this.#options
    const before = this.#lastRing
    this.#lastRing = ring()
    const isNew = !this.#needsRepair && hasUnsentPartitions(before, this.#lastRing, self)
    if (isNew) {
      this.#needsRepair = true
      const marker = {
        kind: 'put',
        key: metaKeys.missingCopies(),
        value: Uint8Array.of(1),
      } as const
      disk.write([marker], { sync: true }).catch((error: unknown) => {
        log.write('error', 'could not record that this node is missing replicas', { error })
      })
      this.#startRepair()
    }
    this.#announceCoverage()
  }

  /**
   * A joining node also stays out of coverage, because it may inherit a failed node's partitions when the join is
   * committed.
   */
  #announceCoverage(): void {
    const { self, peers } = this.#options
    peers.setCovering(!this.#needsRepair && getMemberStatus(this.#lastRing, self) !== 'joining')
  }

  #startRepair(): void {
    if (this.#isRunning) return
    this.#isRunning = true
    const { log } = this.#options
    log.write(
      'info',
      'node is missing replicas and is excluded from coverage queries until it is repaired',
    )
    void this.#run()
  }

  async #run(): Promise<void> {
    const { clock, disk, log } = this.#options
    let isComplete = false
    while (!isComplete && !this.#isStopped) {
      try {
        isComplete = (await this.#repairMissing()) === 0
      } catch (error) {
        // Too few nodes are up to see every key.
        if (!(error instanceof RiakError))
          log.write('warn', 'node repair failed and will be retried', { error })
      }
      if (!isComplete)
        await new Promise<void>(
          (resolve) => (this.#retryTimer = clock.after(retryDelayMs, resolve)),
        )
    }
    if (this.#isStopped) return
    this.#isRunning = false
    this.#needsRepair = false
    // If the marker stays, the next start merely repeats the repair.
    await disk
      .write([{ kind: 'del', key: metaKeys.missingCopies() }], { sync: true })
      .catch((error: unknown) =>
        log.write('warn', 'the repair marker could not be removed', { error }),
      )
    this.#announceCoverage()
    log.write('info', 'node repair completed; rejoining coverage queries')
  }

  /** @returns the number of missing keys. */
  async #repairMissing(): Promise<number> {
    const { missing, repair } = this.#options
    let count = 0
    for await (const keys of missing()) {
      if (this.#isStopped) break
      count += keys.length
      await mapConcurrent(keys, repairConcurrency, repair)
    }
    return count
  }
}

interface ReplicaSearch {
  readonly self: string
  readonly queries: QueryDeps
  readonly vnodes: LocalVnodes
  /** The active bucket types. */
  readonly types: readonly string[]
}

/**
 * Yields the keys that other nodes hold and this node should hold but lacks.
 * @throws RiakError `insufficient_vnodes_available` if some keys may exist only on nodes that are down.
 */
export async function* findMissing(search: ReplicaSearch): AsyncGenerator<readonly Bkey[]> {
  for (const name of search.types) {
    const type = Buffer.from(name)
    assertCoverage(search.queries, { type, bucket: noBytes })
    for await (const buckets of listBuckets(search.queries, type, { timeoutMs: 0 })) {
      for (const bucket of buckets) yield* missingIn(search, { type, bucket })
    }
  }
}

function assertCoverage(queries: QueryDeps, bucketId: BucketId): void {
  const { ring, isUp } = queries.cluster
  const { nVal } = settingsFor(queries, bucketId)
  if (planCoverage(ring, nVal, queries.isCovering ?? isUp) !== undefined) return
  // Even without a coverage plan, scanning all members finds every surviving key.
  if (!ring.members.every(isUp)) throw new RiakError('insufficient_vnodes_available')
}

async function* missingIn(
  search: ReplicaSearch,
  bucketId: BucketId,
): AsyncGenerator<readonly Bkey[]> {
  const { self, queries } = search
  assertCoverage(queries, bucketId)
  const { ring, isUp } = queries.cluster
  // Scan every vnode rather than a coverage plan, because other nodes may be missing replicas too.
  for (const [partition, node] of ring.owners.entries()) {
    if (node === self || !isUp(node)) continue
    const keys = queries.folds.keys({ partition, node }, { of: bucketId })
    for await (const batch of inBatches(keys, batchSize))
      yield await findMissingLocally(search, bucketId, batch)
  }
}

async function findMissingLocally(
  { self, queries, vnodes }: ReplicaSearch,
  bucketId: BucketId,
  keys: readonly Uint8Array[],
): Promise<readonly Bkey[]> {
  const { owners, size } = queries.cluster.ring
  const { nVal, keyFun } = settingsFor(queries, bucketId)
  const reads = keys.flatMap((key) => {
    const first = firstPrimary(hashKey(bucketId, key, keyFun), size)
    return Array.from({ length: Math.min(nVal, size) }, (_, step) => (first + step) % size)
      .filter((partition) => owners[partition] === self)
      .map((partition) => ({ vnode: { partition, node: self }, at: { ...bucketId, key } }))
  })
  const replies = await vnodes.getMany(reads)
  const missing = reads.filter((_, at) => replies[at]?.kind !== 'object').map(({ at }) => at)
  return [...new Map(missing.map((at) => [at.key, at])).values()]
}
