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

import { eachBounded } from '../../kernel/async.ts'
import { noBytes } from '../../kernel/bytes.ts'
import type { Clock, Disk, Log, Timer } from '../../kernel/ports.ts'
import type { Bkey } from '../objects/disk-keys.ts'
import { metaKeys } from '../objects/meta-keys.ts'
import { RiakError, type BucketId } from '../objects/requests.ts'
import type { Peers } from '../peers/peers.ts'
import { membersOf, partitionsOf, statusOf, type RingState } from '../ring/ring-state.ts'
import {
  batchSize,
  listBuckets,
  settingsFor,
  type QueryMachinery,
  inBatches,
} from '../query/coverage.ts'
import { planCoverage } from '../query/coverage-plan.ts'
import { firstPrimary, hashKey } from '../ring/preflist.ts'
import type { LocalVnodes } from '../vnode/local-vnodes.ts'

export interface MissingCopiesOptions {
  readonly self: string
  readonly peers: Peers
  readonly disk: Disk
  readonly clock: Clock
  readonly log: Log
  readonly ring: () => RingState
  /** Yields the keys missing from local partitions. @throws RiakError if full coverage is unavailable. */
  readonly missing: () => AsyncGenerator<readonly Bkey[]>
  /** Reads all replicas of a key, so that read repair stores it here. */
  readonly repair: (at: Bkey) => Promise<void>
}

const pauseMs = 1_000
const repairsTogether = 8

/** Whether a ring change gave `self` partitions without a handoff. */
export function hasUnsentPartitions(before: RingState, after: RingState, self: string): boolean {
  if (membersOf(after).length < 2) return false
  const own = partitionsOf(after, self)
  if (before.cluster !== after.cluster) return own.length > 0
  return own.some(
    (partition) =>
      before.owners[partition] !== self &&
      !before.transfers.some((each) => each.partition === partition && each.to === self),
  )
}

export class MissingCopies {
  readonly #options: MissingCopiesOptions
  #seen: RingState
  #areMissing = false
  #isRunning = false
  #pausing: Timer | undefined
  #isStopped = false

  constructor(options: MissingCopiesOptions) {
    this.#options = options
    this.#seen = options.ring()
  }

  async start(): Promise<void> {
    const { disk } = this.#options
    this.#areMissing = (await disk.get(metaKeys.missingCopies())) !== undefined
    this.#tell()
    if (this.#areMissing) this.#goOn()
  }

  stop(): void {
    this.#isStopped = true
    this.#pausing?.cancel()
  }

  /** Must be called after every ring change. */
  ringChanged(): void {
    const { self, disk, log, ring } = this.#options
    const before = this.#seen
    this.#seen = ring()
    const isNew = !this.#areMissing && hasUnsentPartitions(before, this.#seen, self)
    if (isNew) {
      this.#areMissing = true
      const mark = { kind: 'put', key: metaKeys.missingCopies(), value: Uint8Array.of(1) } as const
      disk.write([mark], { sync: true }).catch((error: unknown) => {
        log.write('error', 'could not record that this node is missing replicas', { error })
      })
      this.#goOn()
    }
    this.#tell()
  }

  /**
   * A joining node also stays out of coverage, because it may inherit a failed node's partitions when the join is
   * committed.
   */
  #tell(): void {
    const { self, peers } = this.#options
    peers.cover(!this.#areMissing && statusOf(this.#seen, self) !== 'joining')
  }

  #goOn(): void {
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
    let isWhole = false
    while (!isWhole && !this.#isStopped) {
      try {
        isWhole = (await this.#fetch()) === 0
      } catch (error) {
        // Too few nodes are up to see every key.
        if (!(error instanceof RiakError))
          log.write('warn', 'node repair failed and will be retried', { error })
      }
      if (!isWhole) await new Promise<void>((end) => (this.#pausing = clock.after(pauseMs, end)))
    }
    if (this.#isStopped) return
    this.#isRunning = false
    this.#areMissing = false
    await disk.write([{ kind: 'del', key: metaKeys.missingCopies() }], { sync: true })
    this.#tell()
    log.write('info', 'node repair completed; rejoining coverage queries')
  }

  /** @returns the number of missing keys. */
  async #fetch(): Promise<number> {
    const { missing, repair } = this.#options
    let count = 0
    for await (const keys of missing()) {
      if (this.#isStopped) break
      count += keys.length
      await eachBounded(keys, repairsTogether, repair)
    }
    return count
  }
}

interface CopySearch {
  readonly self: string
  readonly queries: QueryMachinery
  readonly vnodes: LocalVnodes
  /** The active bucket types. */
  readonly types: readonly string[]
}

/**
 * Yields the keys that other nodes hold and this node should hold but lacks. @throws RiakError
 * `insufficient_vnodes_available` if some keys may exist only on nodes that are down.
 */
export async function* findMissing(search: CopySearch): AsyncGenerator<readonly Bkey[]> {
  for (const name of search.types) {
    const type = Buffer.from(name)
    assertSeen(search.queries, { type, bucket: noBytes })
    for await (const buckets of listBuckets(search.queries, type, { timeoutMs: 0 })) {
      for (const bucket of buckets) yield* missingIn(search, { type, bucket })
    }
  }
}

function assertSeen(queries: QueryMachinery, of: BucketId): void {
  const { ring, isUp } = queries.cluster
  const { nVal } = settingsFor(queries, of)
  if (planCoverage(ring, nVal, queries.isCovering ?? isUp) !== undefined) return
  // Even without a coverage plan, scanning all members finds every surviving key.
  if (!ring.members.every(isUp)) throw new RiakError('insufficient_vnodes_available')
}

async function* missingIn(search: CopySearch, of: BucketId): AsyncGenerator<readonly Bkey[]> {
  const { self, queries } = search
  assertSeen(queries, of)
  const { ring, isUp } = queries.cluster
  // Scan every vnode rather than a coverage plan, because other nodes may be missing replicas too.
  for (const [partition, node] of ring.owners.entries()) {
    if (node === self || !isUp(node)) continue
    const keys = queries.folds.keys({ partition, node }, { of })
    for await (const batch of inBatches(keys, batchSize)) yield await lackedHere(search, of, batch)
  }
}

async function lackedHere(
  { self, queries, vnodes }: CopySearch,
  of: BucketId,
  keys: readonly Uint8Array[],
): Promise<readonly Bkey[]> {
  const { owners, size } = queries.cluster.ring
  const { nVal, keyFun } = settingsFor(queries, of)
  const reads = keys.flatMap((key) => {
    const first = firstPrimary(hashKey(of, key, keyFun), size)
    return Array.from({ length: Math.min(nVal, size) }, (_, step) => (first + step) % size)
      .filter((partition) => owners[partition] === self)
      .map((partition) => ({ vnode: { partition, node: self }, at: { ...of, key } }))
  })
  const answers = await vnodes.getMany(reads)
  const lacked = reads.filter((_, at) => answers[at]?.kind !== 'object').map(({ at }) => at)
  return [...new Map(lacked.map((at) => [at.key, at])).values()]
}
