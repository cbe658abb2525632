/**
 * Probes the ring every few seconds for Riak nodes that are down or have recently recovered.
 *
 *     keys ──preflist, get pr=all──▶ RingView ──primary down, new owner──▶ ClusterState
 *                                                                           ↕ once a minute
 *                                                          other servers ◀─▶ stored failure time
 *
 * Connection state is not enough, because RIAK_NODES may list only some nodes or a load balancer. Servers also share
 * failure times, since a newly started one cannot know that a node was down a minute ago.
 *
 * Invariant: a server publishes only failures that it observed, or servers would keep each other unsettled forever.
 */

import {
  QuorumUnmetError,
  StoreError,
  ignoreStoreError,
  logStoreError,
} from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { GetOptions, PreflistEntry } from '../../riak/riak-kv.ts'
import type { Ring, RingState } from '../blog/blog.ts'
import { mapConcurrent, waitAtMost, throwLater } from '../../kernel/async.ts'
import type { Job } from '../../kernel/job-runner.ts'
import { Watermark, Watermarks } from '../objects/watermark.ts'
import { isRetryableError } from '../objects/quorums.ts'
import { DataCentres } from './data-centres.ts'
import { DiskCanaries } from './disk-canaries.ts'
import { RingView, type OwnerChange } from './ring-view.ts'
import type { ClusterState } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'

/** How long a read that finds nothing waits for a new probe. Without one, "not found" is unreliable. */
export const ringWaitMs = 500
/** How long startup waits for the first probe. */
export const ringFirstWaitMs = 1_500
/** How long an ownership change is reported. */
const moveRetentionMs = 3_600_000

/** The probe's own preflists reveal a node that has left. */
const presenceOptions: GetOptions = {
  pr: 'all',
  notFoundOk: true,
  timeoutMs: limits.ringProbeMs,
  maxTimeoutMs: limits.riakTimeoutMsDefault,
  skipsMembershipCheck: true,
}

export interface RingMonitorOptions extends Omit<StoreCore, 'objects' | 'queue'> {
  /** When any server last saw a node down. */
  readonly watermark: Watermark
  readonly disks: DiskCanaries
  readonly centres: DataCentres
}

/** For a single-node store, which cannot fail partially. */
export function unwatchedRing(cluster: ClusterState): Ring {
  return {
    start: () => Promise.resolve(),
    stop: () => undefined,
    state: () => ({ isSettled: cluster.isSettled() }),
  }
}

/** For additional blogs in a process. The first blog probes for all of them and outlives them. */
export function sharedRing(ring: Ring): Ring {
  return { start: () => Promise.resolve(), stop: () => undefined, state: () => ring.state() }
}

export class RingMonitor implements Ring {
  readonly #options: RingMonitorOptions
  readonly #view = new RingView()
  readonly #gossip: FailureGossip
  readonly #job: Job
  #isStarted = false
  /** False if Riak rejects preflist requests (2.0). They are retried later. */
  #hasPreflists = true
  #preflistRetryMs = -Infinity
  #probedMs = -Infinity
  #probing: Promise<void> | undefined
  #isFirst = true
  #isNodeDown = false
  /** The latest change of each partition, newest first, with its monotonic time. */
  #moves: readonly (OwnerChange & { readonly atMs: number })[] = []

  constructor(options: RingMonitorOptions) {
    this.#options = options
    this.#gossip = new FailureGossip(options)
    this.#job = options.jobRunner.define('probe-ring', { run: () => this.#tick() })
  }

  /** Resolves after the first probe or after `ringFirstWaitMs`. Idempotent. */
  async start(): Promise<void> {
    if (this.#isStarted) return
    this.#isStarted = true
    const { clock, cluster } = this.#options
    cluster.attachMonitor((reuseSinceMs) => this.#refresh(reuseSinceMs))
    const first = this.#job.once().then(() => {
      if (this.#isStarted) this.#job.start()
    })
    await waitAtMost(clock, ringFirstWaitMs, first, throwLater)
  }

  /** Does not wait for a probe in progress. */
  stop(): void {
    this.#isStarted = false
    void this.#job.stop()
  }

  state(): RingState {
    const { clock, cluster, disks, centres } = this.#options
    const moves = this.#moves.map(({ atMs, ...move }) => ({
      ...move,
      ageMs: clock.monotonicMs() - atMs,
    }))
    const age = cluster.failureAgeMs()
    const incompleteNodes = disks.incompleteNodes()
    const otherCentres = centres.others()
    const lateSinceMs = centres.lateSinceMs()
    return {
      isSettled: cluster.isSettled(),
      ...(this.#probedMs === -Infinity
        ? {}
        : { nodes: this.#view.nodes(), fallbacks: this.#view.fallbacks }),
      ...(moves.length === 0 ? {} : { moves }),
      ...(age === undefined ? {} : { troubleAgeMs: age }),
      ...(incompleteNodes.length === 0 ? {} : { incompleteNodes }),
      ...(centres.own === undefined ? {} : { centre: centres.own }),
      ...(otherCentres.length === 0 ? {} : { otherCentres }),
      ...(lateSinceMs === undefined ? {} : { lateSinceMs }),
    }
  }

  async #tick(): Promise<void> {
    const { log, centres, disks } = this.#options
    await this.#probe()
    const tasks = {
      trouble: () => this.#gossip.exchange(),
      centres: () => centres.exchange(),
      disks: () => disks.check(),
    }
    for (const [of, task] of Object.entries(tasks)) {
      // The next tick retries.
      await task().catch((error: unknown) => {
        logStoreError(log, 'debug', 'cluster watermarks are unavailable', error, { of })
      })
    }
  }

  /** Checks the ring after a read found nothing, in case a node just failed. @returns whether it finished in time. */
  async #refresh(reuseSinceMs: number): Promise<boolean> {
    if (!this.#isStarted) return true
    if (this.#probedMs >= reuseSinceMs) return this.#checkOwners()
    const requestedMs = this.#options.clock.monotonicMs()
    const isProbed = (): boolean => this.#probedMs >= requestedMs
    const probe = async (): Promise<void> => {
      // The current probe may predate the read, so all waiters share the next one.
      await this.#probing
      if (!isProbed()) await this.#probe()
    }
    await waitAtMost(this.#options.clock, ringWaitMs, probe(), throwLater)
    return isProbed()
  }

  /**
   * A node that was wiped or has left is a cluster of its own, whose primaries all respond and find nothing. Behind a
   * load balancer, only its preflists reveal that.
   */
  async #checkOwners(): Promise<boolean> {
    const key = this.#view.knownKey()
    let isChecked = false
    const check = async (): Promise<void> => {
      const preflist = await this.#preflist(key)
      this.#recordMoves(preflist === undefined ? [] : this.#view.recordOwners(key, preflist))
      isChecked = true
    }
    await waitAtMost(this.#options.clock, ringWaitMs, check().catch(ignoreStoreError), throwLater)
    return isChecked
  }

  /** Single-flight: concurrent calls share one probe. */
  #probe(): Promise<void> {
    this.#probing ??= this.#probeOnce().finally(() => {
      this.#probing = undefined
    })
    return this.#probing
  }

  async #probeOnce(): Promise<void> {
    const { clock, cluster } = this.#options
    const startedMs = clock.monotonicMs()
    if (startedMs >= this.#preflistRetryMs) this.#hasPreflists = true
    // Without preflists, the mapping from keys to nodes is unknown, so probe more keys.
    const isBroad = this.#isFirst || !this.#hasPreflists
    const keys = this.#view.nextKeys(isBroad ? limits.ringFirstKeys : limits.ringExploredKeys)
    try {
      const results = await mapConcurrent(keys, limits.storeConcurrency, (key) =>
        this.#probeKey(key),
      )
      this.#applyResults(results)
      this.#isFirst = false
      this.#probedMs = startedMs
      cluster.recordProbe(this.#view.isSingleNode())
    } catch (error) {
      // No node responded, which the client's `health()` already reports.
      logStoreError(this.#options.log, 'debug', 'ring probe failed', error)
    }
  }

  async #probeKey(key: string): Promise<KeyProbe> {
    const [preflist, presence] = await Promise.all([this.#preflist(key), this.#presence(key)])
    return { key, preflist, presence }
  }

  /** @returns undefined if the cluster does not support preflists. */
  async #preflist(key: string): Promise<readonly PreflistEntry[] | undefined> {
    const { riak, site, clock, log } = this.#options
    if (!this.#hasPreflists) return undefined
    try {
      // The default type always exists; the key need not exist.
      return await riak.preflist({ type: 'default', bucket: site, key })
    } catch (error) {
      if (!(error instanceof StoreError) || isRetryableError(error)) throw error
      if (this.#preflistRetryMs === -Infinity) {
        const event = 'the cluster does not support preflists; node names are unknown'
        log.write('info', event, { error: String(error) })
      }
      this.#hasPreflists = false
      this.#preflistRetryMs = clock.monotonicMs() + limits.rejectedJobRetryMs
      return undefined
    }
  }

  /** Reads a nonexistent key, requiring all primaries to respond. */
  async #presence(key: string): Promise<Presence> {
    const { riak, site } = this.#options
    try {
      await riak.get({ type: 'default', bucket: site, key }, presenceOptions)
      return 0
    } catch (error) {
      if (error instanceof QuorumUnmetError) return Math.max(1, error.required - error.answered)
      if (error instanceof StoreError && error.code === 'BLOG_TIMEOUT') return 'timeout'
      throw error
    }
  }

  #recordMoves(changes: readonly OwnerChange[]): void {
    const { clock, cluster, log } = this.#options
    if (changes.length > 0) {
      log.write('info', 'partition ownership has changed', {})
      cluster.recordFailure()
    }
    const nowMs = clock.monotonicMs()
    const latest = new Map(changes.map((change) => [change.partition, { ...change, atMs: nowMs }]))
    const earlier = this.#moves.filter(
      ({ partition, atMs }) => !latest.has(partition) && nowMs - atMs < moveRetentionMs,
    )
    this.#moves = [...latest.values(), ...earlier]
  }

  #applyResults(results: readonly KeyProbe[]): void {
    const { cluster, log } = this.#options
    const changes: OwnerChange[] = []
    for (const { key, preflist, presence } of results) {
      if (preflist !== undefined) changes.push(...this.#view.recordOwners(key, preflist))
      if (presence === 'timeout') cluster.recordTimeout()
      else this.#view.recordPresence(key, presence)
    }
    this.#recordMoves(changes)
    const isNodeDown = this.#view.fallbacks > 0
    if (isNodeDown) cluster.recordFailure()
    if (isNodeDown !== this.#isNodeDown) {
      if (isNodeDown) {
        const suspects = this.#view.suspects()
        log.write('warn', 'a Riak node is unreachable; "not found" results are unreliable', {
          suspects,
        })
      } else {
        log.write(
          'info',
          'all Riak nodes are reachable; "not found" results will be trusted in 5 minutes',
          {},
        )
      }
    }
    this.#isNodeDown = isNodeDown
  }
}

/** The number of unreachable primaries, or `timeout` if one did not respond in time. */
type Presence = number | 'timeout'

interface KeyProbe {
  readonly key: string
  readonly preflist: readonly PreflistEntry[] | undefined
  readonly presence: Presence
}

// Shares the time of the last node failure between servers through a stored watermark.
//
// At startup, a server computes the failure's age from it. Afterwards it watches for changes, which is independent of
// clock skew. It never republishes a time that it read.

const gossipIntervalMs = 60_000

type FailureGossipOptions = Pick<StoreCore, 'clock' | 'cluster'> & { readonly watermark: Watermark }

class FailureGossip {
  readonly #options: FailureGossipOptions
  /** The last watermark read or written, if any. */
  #knownMs: number | undefined
  /** Monotonic. */
  #readMs = -Infinity
  #writtenMs = -Infinity
  /** Monotonic time of the last failure published. */
  #publishedMs = -Infinity

  constructor(options: FailureGossipOptions) {
    this.#options = options
  }

  /** At most one read and one write a minute. @throws StoreError */
  async exchange(): Promise<void> {
    await this.#receive()
    await this.#publish()
  }

  async #receive(): Promise<void> {
    const now = this.#options.clock.monotonicMs()
    const sinceMs = now - this.#readMs
    if (sinceMs < gossipIntervalMs) return
    const markMs = await this.#options.watermark.read()
    this.#readMs = now
    const isFirst = this.#knownMs === undefined
    const hasMoved = markMs > (this.#knownMs ?? 0)
    this.#knownMs = Math.max(this.#knownMs ?? 0, markMs)
    if (!hasMoved) return
    const age = Math.max(0, this.#options.clock.nowMs() - markMs)
    // The watermark advanced since the last read, which bounds the age regardless of the other server's clock.
    this.#options.cluster.recordRemoteFailure(
      isFirst ? age : Math.min(age, sinceMs + gossipIntervalMs),
    )
  }

  async #publish(): Promise<void> {
    const age = this.#options.cluster.localFailureAgeMs()
    if (age === undefined) return
    const now = this.#options.clock.monotonicMs()
    const atMs = now - age
    if (atMs <= this.#publishedMs || now - this.#writtenMs < gossipIntervalMs) return
    // A failed write counts too, so a degraded store gets at most one attempt a minute.
    this.#writtenMs = now
    // The watermark must move even if a fast clock has left it in the future.
    const nowMs = this.#options.clock.nowMs()
    const knownMs = this.#knownMs ?? 0
    const markMs = knownMs > nowMs ? knownMs + 1 : nowMs - Math.round(age)
    await this.#options.watermark.raise(markMs)
    this.#publishedMs = atMs
    this.#knownMs = Math.max(this.#knownMs ?? 0, markMs)
  }
}

/** A server's view of the Riak nodes, their disks and the other data centres. */
export interface OpenedRing {
  readonly ring: Ring
  readonly centres: DataCentres
  /** Called after each write of this server. */
  readonly noteChange: () => void
}

export function openRing(
  core: StoreCore,
  options: { readonly centre: string | undefined; readonly isSingleNode: boolean },
): OpenedRing {
  const { objects, cluster } = core
  const { centre, isSingleNode } = options
  const centres = new DataCentres({
    ...core,
    localName: centre,
    marks: new Watermarks(objects, 'ring/centres'),
  })
  const disks = new DiskCanaries({
    ...core,
    seen: new Watermarks(objects, centres.localKey('ring/disks')),
    centre,
  })
  const ring = isSingleNode
    ? unwatchedRing(cluster)
    : new RingMonitor({
        ...core,
        watermark: new Watermark(objects, centres.localKey('ring/trouble')),
        disks,
        centres,
      })
  return {
    ring,
    centres,
    noteChange: () => disks.noteChange(),
  }
}
