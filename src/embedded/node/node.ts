/**
 * A Riak node, assembled from the ring, the vnodes, the get and put FSMs and the coverage queries.
 *
 *     get, put, delete ──▶ quorum/ ──▶ vnode/ ──▶ disk
 *     keys, buckets, index ──▶ query/ ──▶ vnode/
 *     properties, types ──▶ ring/
 *
 * The number and total size of in-flight requests are bounded. Excess requests fail with `overload`.
 *
 * Source: basho/riak_kv src/riak_kv_app.erl, riak_client.erl.
 */

import { defaultMemory } from '../../common/memory-budget.ts'
import { noBytes } from '../../common/encoding/bytes.ts'
import { decodeVclock, type Vclock } from '../objects/vclock.ts'
import { printTerm } from '../terms/print-term.ts'
import { atom, tuple } from '../terms/external-term.ts'
import { limits } from '../../common/limits.ts'
import { emptyData } from '../datatype/data-type.ts'
import type { DataOp } from '../datatype/data-values.ts'
import { createMapReduce, type MapReduce } from '../mapreduce/map-reduce.ts'
import { createPatternCompiler } from '../mapreduce/key-filters.ts'
import { ClusterVnodes } from '../vnode/cluster-vnodes.ts'
import { NodeHealing, repairingRead } from './node-healing.ts'
import { riakVersion, type NodeOptions, type ResolvedNodeOptions } from './node-options.ts'
import {
  withStreamTimeout,
  listBuckets,
  listKeys,
  listTimeoutMsDefault,
  type QueryDeps,
} from '../query/coverage.ts'
import { runIndexQuery } from '../query/index-query.ts'
import { checkConditions, runPut, type PutFsmDeps } from '../quorum/put-fsm.ts'
import { runDelete, tombstonePauseMs, type DeleteSteps } from '../quorum/delete.ts'
import { runGet, type GetFsmDeps } from '../quorum/get-fsm.ts'
import { resolvePlacement, type Cluster } from '../quorum/request.ts'
import type { BucketTypes } from '../ring/bucket-types.ts'
import { Buckets } from '../ring/buckets.ts'
import { openRingManager, type RingManager } from '../ring/ring-manager.ts'
import { ownership, type Ring } from '../ring/ring.ts'
import {
  RiakError,
  type BucketId,
  type NodeDeleteOptions,
  type NodeGetOptions,
  type NodeGetResult,
  type NodeIndexQuery,
  type NodeIndexResult,
  type NodePutOptions,
  type ListOptions,
} from '../objects/requests.ts'
import { Security } from '../security/security.ts'
import { Stamps, makeKey } from './stamps.ts'
import { NodeStats, type Fsm } from './stats.ts'
import { VnodeActors } from '../vnode/actor.ts'
import { VnodeBackend } from '../vnode/backend.ts'
import { toBkey, type Bkey } from '../objects/disk-keys.ts'
import { normaliseIndexes } from '../objects/index-entries.ts'
import { LocalVnodes } from '../vnode/local-vnodes.ts'
import type { ObjectContent, RiakObject } from '../objects/riak-object.ts'

const deleteModeDefault = 3_000
const fsmLimitDefault = 50_000

/** @throws OperationError `BLOG_BAD_REQUEST` if the disk has a different node name or ring size, or a newer format. */
export async function openRiakNode(options: NodeOptions): Promise<EmbeddedRiakNode> {
  const { disk, name, random, cluster } = options
  const membership = await openRingManager({
    ...options,
    cluster: cluster?.ring === undefined ? cluster : undefined,
  })
  const actors = new VnodeActors(disk, random, name)
  await actors.load(membership.ring().size)
  const joined = cluster && { ...cluster, ring: cluster.ring ?? membership }
  const node = new EmbeddedRiakNode({ ...options, cluster: joined }, membership, actors)
  await node.start()
  return node
}

/** One of the partitions that hold an object. */
export interface Replica {
  readonly partition: number
  readonly node: string
  readonly isPrimary: boolean
}

/** The node interface used by the protocol listeners. */
export type RiakNode = Omit<
  EmbeddedRiakNode,
  | 'bucketTypes'
  | 'buckets'
  | 'healing'
  | 'membership'
  | 'reapTombstones'
  | 'restore'
  | 'ring'
  | 'security'
  | 'start'
> & {
  readonly buckets: Pick<
    Buckets,
    'props' | 'resetProps' | 'setProps' | 'setTypeProps' | 'typeProps'
  >
  /** If absent, all requests are allowed. */
  readonly security?: Security
}

/**
 * Methods take and return bytes, so that no data is lost to a text encoding. They fail with a `RiakError` containing
 * the printed Erlang term that Riak would send.
 */
export class EmbeddedRiakNode {
  readonly name: string
  readonly version: string = riakVersion
  readonly bucketTypes: BucketTypes
  readonly security: Security
  /** The ring and the members of the cluster. */
  readonly membership: RingManager
  private readonly options: ResolvedNodeOptions
  readonly buckets: Buckets
  private readonly cluster: Cluster
  private readonly vnodes: LocalVnodes
  private readonly fsmDeps: GetFsmDeps & PutFsmDeps
  readonly mapReduce: MapReduce
  /** Handoff and anti-entropy. */
  readonly healing: NodeHealing
  private readonly queries: QueryDeps
  private readonly statistics: NodeStats
  private putBytes = 0
  private readonly stamps: Stamps
  private stopping: Promise<void> | undefined
  private onIdle: () => void = () => undefined

  constructor(options: ResolvedNodeOptions, membership: RingManager, actors: VnodeActors) {
    const { name, disk, clock, log } = options
    const ring = membership.ring()
    const buckets = new Buckets(membership.metadata, () => membership.state().claimant)
    this.options = options
    this.name = name
    this.stamps = new Stamps(name, clock)
    this.membership = membership
    this.buckets = buckets
    this.bucketTypes = buckets.types
    this.security = new Security(membership.metadata, options)
    const { peers, ring: gossiped } = options.cluster ?? {}
    this.cluster = {
      // The ring and the live nodes change while the node runs.
      get ring() {
        return gossiped?.ring() ?? ring
      },
      isUp: (node) => peers?.isServing(node) ?? node === name,
      buckets,
    }
    const stats = new NodeStats(clock)
    this.statistics = stats
    // Batch the writes from all sockets in one event loop turn. This saves 5% of an import's CPU time.
    const afterTurn = (task: () => void): void => clock.afterTurn(task)
    const backend = new VnodeBackend(disk, log, options.sync, afterTurn)
    this.vnodes = new LocalVnodes({
      node: name,
      backend,
      actors,
      clock,
      log,
      deleteMode: options.deleteMode ?? deleteModeDefault,
      objectCacheBytes: options.objectCacheBytes ?? defaultMemory.replicas,
      counters: {
        onGet: () => stats.add('vnode_gets'),
        onPut: (postings) => {
          stats.add('vnode_puts')
          stats.add('vnode_index_writes_postings', postings)
        },
      },
    })
    const clusterVnodes =
      peers && gossiped && new ClusterVnodes(peers, this.vnodes, backend, gossiped)
    this.fsmDeps = {
      cluster: this.cluster,
      transport: clusterVnodes ?? this.vnodes,
      clock,
      node: name,
      coordinatorMs: options.cluster?.timers.coordinatorMs,
      onRepair: () => stats.add('read_repairs'),
    }
    const isCovering = peers?.isCovering.bind(peers)
    this.queries = { cluster: this.cluster, folds: clusterVnodes ?? backend, clock, isCovering }
    const jobDeps = {
      ...this.fsmDeps,
      pattern: createPatternCompiler(clock),
      modules: options.modules ?? new Map(),
      javascript: options.javascript,
      listKeys: this.listKeys.bind(this),
      index: this.index.bind(this),
    }
    this.mapReduce = createMapReduce(jobDeps, clock, stats)
    this.healing = new NodeHealing(options, {
      vnodes: this.vnodes,
      actors,
      backend,
      buckets,
      ringSize: ring.size,
      membership,
      queries: this.queries,
      repair: async (at) => {
        await this.get(at, at.key, repairingRead).catch(() => undefined)
      },
    })
  }

  async start(): Promise<void> {
    await this.healing.start()
    this.membership.leaveWhen(() => this.healing.isDrained())
    void this.options.cluster?.peers.serve(true)
  }

  get(of: BucketId, key: Uint8Array, options: NodeGetOptions): Promise<NodeGetResult> {
    const stats = this.statistics
    return this.admit('node_get_fsm', 0, async () => {
      try {
        const result = await runGet(this.fsmDeps, toBkey(of, key), options)
        if (result.kind === 'found') stats.add('node_get_fsm_siblings', result.object.values.length)
        return result
      } catch (error) {
        stats.add('node_get_fsm_errors')
        throw error
      }
    })
  }

  /**
   * Generates a base-62 key if none is given.
   * @returns the key and, if requested, the object.
   */
  async put(
    of: BucketId,
    key: Uint8Array | undefined,
    content: ObjectContent,
    options: NodePutOptions,
  ): Promise<{ readonly key: Uint8Array; readonly object: RiakObject | undefined }> {
    const vclock = options.vclock === undefined ? [] : decodeVclock(options.vclock)
    const at = this.ensureKey(of, key)
    const isConditional = options.ifNotModified === true || options.ifNoneMatch === true
    if (isConditional)
      await checkConditions((fsmOptions) => this.get(at, at.key, fsmOptions), vclock, options)
    const object = await this.write(at, { vclock, content }, options)
    const wantsObject = options.returnBody === true || options.returnHead === true
    // Riak's write-once path has no coordinator, so it never returns the object.
    if (!wantsObject || this.buckets.props(of).get('write_once') === true) {
      return { key: at.key, object: undefined }
    }
    if (options.returnBody === true) return { key: at.key, object }
    const values = object.values.map((value) => ({ ...value, value: noBytes }))
    return { key: at.key, object: { ...object, values } }
  }

  /**
   * Updates the CRDT at this key, creating it if necessary. It is not safe to retry: an increment would count twice.
   *
   * @returns the key, and the object merged from the vnodes that replied.
   */
  async update(
    of: BucketId,
    key: Uint8Array | undefined,
    op: DataOp,
    options: NodePutOptions,
  ): Promise<{ readonly key: Uint8Array; readonly object: RiakObject }> {
    const at = this.ensureKey(of, key)
    const precision = op.form === 'hll' ? this.buckets.props(of).get('hll_precision') : undefined
    const content = emptyData(op.form, typeof precision === 'number' ? precision : undefined)
    const fsmOptions = { ...options, isDeleted: false }
    return { key: at.key, object: await this.write(at, { vclock: [], content }, fsmOptions, op) }
  }

  /** HTTP distinguishes the two outcomes; Protocol Buffers does not. */
  async delete(
    of: BucketId,
    key: Uint8Array,
    options: NodeDeleteOptions,
  ): Promise<'deleted' | 'notfound'> {
    const vclock = options.vclock === undefined ? undefined : decodeVclock(options.vclock)
    const settings = this.buckets.settings(of)
    if (settings === undefined) throw new RiakError('no_type')
    const at = toBkey(of, key)
    const steps: DeleteSteps = {
      get: (fsmOptions) => this.get(of, key, fsmOptions),
      putTombstone: async (readVclock, fsmOptions) => {
        const tombstone = { vclock: readVclock, content: { value: noBytes } }
        await this.write(at, tombstone, { ...fsmOptions, isDeleted: true })
      },
      reapSoon: (fsmOptions) => {
        this.options.clock.after(tombstonePauseMs, () => {
          // Best effort: if this fails, a later read of all replicas reaps the tombstone.
          if (this.stopping === undefined) this.get(of, key, fsmOptions).catch(() => undefined)
        })
      },
    }
    return runDelete(steps, settings, vclock, options)
  }

  /**
   * Removes the tombstones of a standalone node now, and so their keys. A process that exits soon after a delete leaves
   * the tombstone until the key is next read.
   */
  async reapTombstones(): Promise<void> {
    const { members, size } = this.ring()
    if (members.length === 1) await this.vnodes.reapAll(size, (at) => this.preflist(at, at.key))
  }

  /** Yields each key once, in batches. Call `return()` to cancel. */
  async *listKeys(of: BucketId, options: ListOptions): AsyncGenerator<readonly Uint8Array[], void> {
    const { timeoutMs = listTimeoutMsDefault } = options
    yield* this.trackQuery('list_fsm', timeoutMs, () => listKeys(this.queries, of, options))
  }

  async *listBuckets(
    type: Uint8Array,
    options: ListOptions,
  ): AsyncGenerator<readonly Uint8Array[], void> {
    const { timeoutMs = listTimeoutMsDefault } = options
    yield* this.trackQuery('list_fsm', timeoutMs, () => listBuckets(this.queries, type, options))
  }

  /** Batches of results; the continuation (external term format, base64 text) is the return value. */
  async *index(
    query: NodeIndexQuery,
  ): AsyncGenerator<readonly NodeIndexResult[], Uint8Array | undefined, undefined> {
    const { timeoutMs } = query
    return yield* this.trackQuery('index_fsm', timeoutMs, () => runIndexQuery(this.queries, query))
  }

  preflist(of: BucketId, key: Uint8Array): readonly Replica[] {
    // Like Riak, names the primaries whether they are up or not.
    const { preflist } = resolvePlacement(
      { ...this.cluster, isUp: () => true },
      toBkey(of, key),
      {},
    )
    return preflist.map(({ partition, node, role }) => ({
      partition,
      node,
      isPrimary: role === 'primary',
    }))
  }

  ring(): Ring {
    return this.cluster.ring
  }

  /** Statistics for `status` and `/stats`, by Riak's names. */
  stats(): Readonly<Record<string, number | string | readonly string[]>> {
    const { ring } = this.cluster
    const owned = ownership(ring).map(([node, count]) => tuple(atom(node), count))
    return {
      ...this.statistics.report(),
      connected_nodes: ring.members.filter(
        (member) => member !== this.name && this.options.cluster?.peers.isUp(member),
      ),
      nodename: this.name,
      riak_kv_vnodes_running: ring.owners.filter((owner) => owner === this.name).length,
      ring_creation_size: ring.size,
      ring_members: ring.members,
      ring_num_partitions: ring.size,
      ring_ownership: printTerm(owned),
      storage_backend: 'riak_kv_eleveldb_backend',
      // A real node shows its Erlang version here; scripts can recognise this program by it.
      sys_system_version: `Ringpost, embedded node, as Riak ${this.version}`,
    }
  }

  stop(): Promise<void> {
    this.stopping ??= this.shutDown()
    return this.stopping
  }

  private async shutDown(): Promise<void> {
    // Tell other nodes to stop sending requests. In-flight requests still complete.
    await this.options.cluster?.peers.serve(false)
    if (this.inFlightCount() > 0) {
      await new Promise<void>((resolve) => {
        const timer = this.options.clock.after(5_000, resolve)
        this.onIdle = () => {
          timer.cancel()
          resolve()
        }
      })
    }
    this.healing.stopHandoffs()
    await this.membership.stop()
    this.mapReduce.stop()
    await this.vnodes.stop()
    await this.healing.stop()
    await this.options.disk.close()
  }

  /**
   * Runs a request under admission control and records its statistics.
   * @throws RiakError `overload`
   */
  private async admit<T>(fsm: Fsm, bytes: number, run: () => Promise<T>): Promise<T> {
    if (this.stopping !== undefined) throw new RiakError('all_nodes_down')
    const stats = this.statistics
    const fits = this.putBytes === 0 || this.putBytes + bytes <= limits.putBytesInFlightMax
    if (!fits || this.inFlightCount() >= (this.options.fsmLimit ?? fsmLimitDefault)) {
      stats.add(`${fsm}_rejected`)
      throw new RiakError('overload')
    }
    const startMs = this.options.clock.monotonicMs()
    stats.active[fsm]++
    this.putBytes += bytes
    try {
      return await run()
    } finally {
      stats.active[fsm]--
      this.putBytes -= bytes
      stats.recordDuration(fsm, startMs)
      if (this.inFlightCount() === 0) this.onIdle()
    }
  }

  private inFlightCount(): number {
    return this.statistics.active.node_get_fsm + this.statistics.active.node_put_fsm
  }

  private ensureKey({ type, bucket }: BucketId, key: Uint8Array | undefined): Bkey {
    return { type, bucket, key: key ?? makeKey(this.options.random.bytes(20)) }
  }

  /**
   * Merges an object from a backup with the stored one: newer data stays.
   * @throws RiakError
   */
  async restore(at: Bkey, object: RiakObject): Promise<void> {
    await this.write(at, object, { asis: true })
  }

  /**
   * The shared path of all puts, updates and deletes.
   * @param input - a complete object, or client content with its vector clock.
   */
  private write(
    at: Bkey,
    input: RiakObject | { readonly vclock: Vclock; readonly content: ObjectContent },
    options: NodePutOptions,
    dataOp?: DataOp,
  ): Promise<RiakObject> {
    const contents = 'content' in input ? [input.content] : input.values
    const bytes = contents.reduce((sum, { value }) => sum + value.length, 0)
    const makeObject = (): RiakObject => {
      if (!('content' in input)) return input
      const value = this.stamps.value(this.withIndexes(input.content), options.isDeleted === true)
      return { vclock: input.vclock, values: [value] }
    }
    return this.admit('node_put_fsm', bytes, () =>
      runPut(this.fsmDeps, at, makeObject, options, dataOp),
    )
  }

  /** @throws RiakError `{precommit_fail,…}`. */
  private withIndexes(content: ObjectContent): ObjectContent {
    const { indexes } = content
    if (indexes === undefined) return content
    const normalised = normaliseIndexes(indexes)
    if (normalised.kind === 'ok') return { ...content, indexes: normalised.indexes }
    this.statistics.add('precommit_fail')
    throw new RiakError(printTerm(tuple(atom('precommit_fail'), normalised.reasons)))
  }

  private async *trackQuery<T, R>(
    fsm: 'list_fsm' | 'index_fsm',
    timeoutMs: number | undefined,
    query: () => AsyncGenerator<T, R, undefined>,
  ): AsyncGenerator<T, R, undefined> {
    if (this.stopping !== undefined) throw new RiakError('all_nodes_down')
    const stats = this.statistics
    const startMs = this.options.clock.monotonicMs()
    if (fsm === 'list_fsm') stats.add('list_fsm_create')
    stats.active[fsm]++
    try {
      return yield* withStreamTimeout(this.options.clock, timeoutMs, query())
    } finally {
      stats.active[fsm]--
      if (fsm === 'index_fsm') stats.recordDuration(fsm, startMs)
    }
  }
}
