/**
 * Probes the ring every few seconds for Riak nodes that are down or have recently recovered.
 *
 *     keys ──preflist, get pr=all──▶ RingView ──primary down, new owner──▶ ClusterState
 *                                                                           ↕ once a minute
 *                                                          other servers ◀─▶ stored failure times
 *
 * Connection state is not enough, because a server may be pinned to some nodes, or use a load balancer. Servers also share
 * failure times, since a newly started one cannot know that a node was down a minute ago.
 */

import { catalogs } from '../../../buckets/indexes/bucket.ts'
import {
  QuorumUnmetError,
  StoreError,
  ignoreStoreError,
  logStoreError,
  type StoreErrorCode,
} from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { monitoringBucket, type Location } from '../../common/cluster/location.ts'
import type { GetOptions, PreflistEntry } from '../../riak/riak-kv.ts'
import type { Ring, RingState } from '../blog/blog.ts'
import { mapConcurrent, waitAtMost, throwLater } from '../../common/concurrency/async.ts'
import type { Job } from '../../common/jobs/job-runner.ts'
import { Watermarks } from '../objects/watermark.ts'
import { isRetryableError, isTimeout } from '../objects/quorums.ts'
import { DataCentres } from './data-centres.ts'
import { DiskCanaries } from './disk-canaries.ts'
import { FailureGossip, type FailureGossipOptions } from './failure-gossip.ts'
import { FailureMarks } from './failure-marks.ts'
import { FaultLog } from './fault-log.ts'
import { HandoffCheck, type HandoffCheckOptions } from './handoff-check.ts'
import { RingView, type OwnerChange } from './ring-view.ts'
import type { ClusterState } from '../objects/cluster-state.ts'
import { measureSettleWait, type KeyOwners } from '../objects/cluster-trust.ts'
import type { StoreCore } from '../objects/core.ts'

/** How long a read that finds nothing waits for a new probe. Without one, "not found" is unreliable. */
export const ringWaitMs = 500
/** How long startup waits for the first probe. */
export const ringFirstWaitMs = 1_500
/** How long an ownership change is reported. */
const moveRetentionMs = 3_600_000

/** The probe's own preflists reveal a node that has left. */
const presenceOptions: GetOptions = {
  notFoundOk: true,
  timeoutMs: limits.ringProbeMs,
  maxTimeoutMs: limits.riakTimeoutMsDefault,
  skipsMembershipCheck: true,
}

const presenceOnPrimaries: GetOptions = { ...presenceOptions, pr: 'all' }
const firstPrimary: GetOptions = { ...presenceOptions, r: 1, firstOwnerOnly: true }

export interface RingMonitorOptions
  extends Omit<StoreCore, 'queue'>, Omit<FailureGossipOptions, 'failures'>, HandoffCheckOptions {
  readonly disks: DiskCanaries
  readonly centres: DataCentres
}

/** For a single-node store, which cannot fail partially. */
function unwatchedRing(cluster: ClusterState): Ring {
  return {
    start: () => Promise.resolve(),
    stop: () => undefined,
    state: () => ({ isSettled: cluster.isSettled() }),
    isSteady: () => cluster.isSteady(),
    checkDisks: () => Promise.resolve(true),
    countFailure: () => false,
  }
}

/** For additional blogs in a process. The first blog probes for all of them and outlives them. */
export function sharedRing(ring: Ring): Ring {
  return {
    start: () => Promise.resolve(),
    stop: () => undefined,
    state: () => ring.state(),
    isSteady: () => ring.isSteady(),
    checkDisks: () => ring.checkDisks(),
    countFailure: (code, source) => ring.countFailure(code, source),
  }
}

export class RingMonitor implements Ring {
  readonly #options: RingMonitorOptions
  readonly #view = new RingView()
  readonly #gossip: FailureGossip
  readonly #handoff: HandoffCheck
  readonly #faultLog: FaultLog
  readonly #job: Job
  #isStarted = false
  /** False if Riak rejects preflist requests (2.0). They are retried later. */
  #hasPreflists = true
  #preflistRetryMs = -Infinity
  #probedMs = -Infinity
  #probing: Promise<void> | undefined
  #isFirst = true
  #isNodeDown = false
  /** Riak's message, while it denies the probes for lack of a permission. */
  #denial: string | undefined
  /** The latest change of each partition, newest first, with its monotonic time. */
  #moves: readonly (OwnerChange & { readonly atMs: number })[] = []

  constructor(options: RingMonitorOptions) {
    this.#options = options
    const failures = new FailureMarks({
      ...options,
      key: options.centres.localKey('ring/trouble'),
      countNodes: () => this.#view.nodes().length,
      listOwners: async (key) =>
        this.#toOwners(await this.#preflist(options.objects.at(catalogs.type, key))),
    })
    this.#gossip = new FailureGossip({ ...options, failures })
    this.#handoff = new HandoffCheck(options)
    this.#faultLog = new FaultLog(options)
    this.#job = options.jobRunner.define('probe-ring', { run: () => this.#tick() })
  }

  /** Resolves after the first probe or after `ringFirstWaitMs`. Idempotent. */
  async start(): Promise<void> {
    if (this.#isStarted) return
    this.#isStarted = true
    const { clock, cluster, disks } = this.#options
    cluster.attachMonitor({
      probeSince: (atMs, waitMs) => this.#probeSince(atMs, waitMs),
      findOwners: (at) => this.#findOwners(at),
      checkDisksSince: (atMs) => disks.readSince(atMs),
    })
    const first = this.#job.once().then(() => {
      if (this.#isStarted) this.#job.start()
    })
    await waitAtMost(clock, ringFirstWaitMs, first, throwLater)
  }

  /** Does not wait for a probe in progress. */
  stop(): void {
    this.#isStarted = false
    this.#options.cluster.detachMonitor()
    void this.#job.stop()
  }

  state(): RingState {
    const { clock, cluster, centres } = this.#options
    const moves = this.#moves.map(({ atMs, ...move }) => ({
      ...move,
      ageMs: clock.monotonicMs() - atMs,
    }))
    const age = cluster.failureAgeMs()
    const downNodes = cluster.listDownNodes()
    const settlesInMs = this.#view.fallbacks > 0 ? undefined : measureSettleWait(cluster.snapshot())
    const incompleteNodes = cluster.listIncompleteNodes()
    const otherCentres = centres.others()
    const lateSinceMs = centres.lateSinceMs()
    return {
      isSettled: cluster.isSettled(),
      ...(this.#probedMs === -Infinity
        ? {}
        : { nodes: this.#view.nodes(), fallbacks: this.#view.fallbacks }),
      ...(this.#denial === undefined ? {} : { denial: this.#denial }),
      ...(moves.length === 0 ? {} : { moves }),
      ...(age === undefined ? {} : { troubleAgeMs: age }),
      ...(downNodes.length === 0 ? {} : { downNodes }),
      ...(settlesInMs === undefined ? {} : { settlesInMs }),
      ...(incompleteNodes.length === 0 ? {} : { incompleteNodes }),
      ...(centres.own === undefined ? {} : { centre: centres.own }),
      ...(otherCentres.length === 0 ? {} : { otherCentres }),
      ...(lateSinceMs === undefined ? {} : { lateSinceMs }),
    }
  }

  isSteady(): boolean {
    return this.#options.cluster.isSteady()
  }

  checkDisks(): Promise<boolean> {
    return this.#options.cluster.checkDisks(0)
  }

  countFailure(code: StoreErrorCode, source?: 'request'): boolean {
    return this.#faultLog.countFailure(code, source)
  }

  async #tick(): Promise<void> {
    const { cluster, log, centres, disks } = this.#options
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
    this.#faultLog.update()
    cluster.notifyIfPhaseChanged()
    // It runs a command, which must not delay the next probe.
    this.#handoff.runIfDue().catch(throwLater)
  }

  /** @returns whether the error is a denial. */
  #recordDenial(error: unknown): boolean {
    if (!(error instanceof StoreError) || error.code !== 'BLOG_SECURITY_ON') return false
    if (this.#denial === undefined)
      this.#options.log.write('warn', 'Riak denies the ring probes', { error: error.message })
    this.#denial = error.message
    return true
  }

  async #probeSince(atMs: number, waitMs = ringWaitMs): Promise<boolean> {
    const isProbed = (): boolean => this.#probedMs >= atMs
    if (isProbed()) return true
    const probe = async (): Promise<void> => {
      // The current probe may have started too early, so all waiters share the next one.
      await this.#probing
      if (!isProbed()) await this.#probe()
    }
    await waitAtMost(this.#options.clock, waitMs, probe(), throwLater)
    return isProbed()
  }

  /**
   * Asks Riak instead of the view. A node that was wiped or has left is a cluster of its own, whose primaries all respond
   * and find nothing. Behind a load balancer, only its preflists reveal that.
   */
  async #findOwners(at: Location): Promise<KeyOwners | undefined> {
    const request = this.#preflist(at).catch(ignoreStoreError)
    const result = await waitAtMost(this.#options.clock, ringWaitMs, request, throwLater)
    if (result.kind !== 'done' || result.value === undefined) return undefined
    this.#recordMoves(this.#view.updateOwners(result.value))
    return { owners: this.#toOwners(result.value), nodeCount: this.#view.nodes().length }
  }

  #toOwners(preflist: readonly PreflistEntry[]): readonly string[] {
    return preflist.map(({ partition, node }) => this.#view.owner(partition) ?? node)
  }

  /** Single-flight: concurrent calls share one probe. */
  #probe(): Promise<void> {
    this.#probing ??= this.#probeOnce().finally(() => {
      this.#probing = undefined
    })
    return this.#probing
  }

  async #probeOnce(): Promise<void> {
    const { riak, clock, cluster } = this.#options
    const startedMs = clock.monotonicMs()
    if (startedMs >= this.#preflistRetryMs) this.#hasPreflists = true
    // Without preflists, the mapping from keys to nodes is unknown, so probe more keys.
    const isBroad = this.#isFirst || !this.#hasPreflists
    const keys = this.#view.nextKeys(isBroad ? limits.ringFirstKeys : limits.ringExploredKeys)
    try {
      const results = await mapConcurrent(keys, limits.storeConcurrency, (key) =>
        this.#probeKey(key),
      )
      await this.#applyResults(results)
      if (this.#hasPreflists) this.#denial = undefined
      this.#isFirst = false
      this.#probedMs = startedMs
    } catch (error) {
      this.#recordDenial(error)
      // Any node may fail and return while this server reaches none.
      if (riak.health().up === 0)
        cluster.record({ kind: 'nodes-failed', nodes: this.#view.nodes() })
      logStoreError(this.#options.log, 'debug', 'ring probe failed', error)
    }
  }

  async #probeKey(key: string): Promise<KeyProbe> {
    const [preflist, presence] = await Promise.all([
      this.#preflist(this.#at(key)),
      this.#presence(key, presenceOnPrimaries),
    ])
    return { key, preflist, presence }
  }

  /** The default type always exists; the key need not exist. */
  #at(key: string): Location {
    return { type: 'default', bucket: monitoringBucket, key }
  }

  /** @returns an empty list if the cluster does not support preflists. */
  async #preflist(at: Location): Promise<readonly PreflistEntry[]> {
    const { riak, clock, log } = this.#options
    if (!this.#hasPreflists) return []
    try {
      return await riak.preflist(at)
    } catch (error) {
      if (!(error instanceof StoreError) || isRetryableError(error)) throw error
      if (!this.#recordDenial(error) && this.#preflistRetryMs === -Infinity) {
        const event = 'the cluster does not support preflists; node names are unknown'
        log.write('info', event, { error: String(error) })
      }
      this.#hasPreflists = false
      this.#preflistRetryMs = clock.monotonicMs() + limits.rejectedJobRetryMs
      return []
    }
  }

  /** Reads a nonexistent key, to see whether its primaries respond. */
  async #presence(key: string, options: GetOptions): Promise<Presence> {
    try {
      await this.#options.riak.get(this.#at(key), options)
      return 0
    } catch (error) {
      if (error instanceof QuorumUnmetError) return Math.max(1, error.required - error.answered)
      if (isTimeout(error)) return 'timeout'
      throw error
    }
  }

  #recordMoves(changes: readonly OwnerChange[]): void {
    const { clock, cluster } = this.#options
    if (changes.length > 0)
      cluster.record({ kind: 'moved', nodes: changes.flatMap(({ from, to }) => [from, to]) })
    const nowMs = clock.monotonicMs()
    const latest = new Map(changes.map((change) => [change.partition, { ...change, atMs: nowMs }]))
    const earlier = this.#moves.filter(
      ({ partition, atMs }) => !latest.has(partition) && nowMs - atMs < moveRetentionMs,
    )
    this.#moves = [...latest.values(), ...earlier]
  }

  async #applyResults(results: readonly KeyProbe[]): Promise<void> {
    const { cluster, log } = this.#options
    const changes: OwnerChange[] = []
    for (const { key, preflist, presence } of results) {
      changes.push(...this.#view.recordOwners(key, preflist))
      if (presence === 'timeout') cluster.record({ kind: 'timed-out' })
      else this.#view.recordPresence(key, presence)
    }
    this.#recordMoves(changes)
    const isNodeDown = this.#view.fallbacks > 0
    if (isNodeDown) cluster.record({ kind: 'failed' })
    const down = await this.#findDownNodes()
    const isResponsive = results.every(({ presence }) => presence !== 'timeout')
    cluster.record({ kind: 'probed', isOneNode: this.#view.isSingleNode(), isResponsive, down })
    cluster.record({ kind: 'nodes-failed', nodes: this.#view.findCutOff(down) })
    cluster.record({ kind: 'nodes-failed', nodes: this.#findReconnected() })
    if (isNodeDown === this.#isNodeDown) return
    this.#isNodeDown = isNodeDown
    if (isNodeDown) log.write('warn', 'a Riak node is down or cut off', { suspects: down })
    else log.write('info', 'all Riak nodes are reachable', {})
  }

  /** Nodes whose connection changed since the previous probe began. They may have restarted between the two. */
  #findReconnected(): readonly string[] {
    const changes = [...(this.#options.riak.connectionChanges?.() ?? [])]
    return changes.filter(([, atMs]) => atMs >= this.#probedMs).map(([node]) => node)
  }

  /** Tests the suspects one by one, unless only one can be the cause. */
  async #findDownNodes(): Promise<readonly string[]> {
    const suspects = this.#view.suspects()
    if (suspects.length <= 1) return suspects
    const isUp = await mapConcurrent(suspects, limits.storeConcurrency, async (node) => {
      const key = this.#view.keyStartingAt(node)
      return key === undefined ? undefined : (await this.#presence(key, firstPrimary)) === 0
    })
    const failed = suspects.filter((_, index) => isUp[index] === false)
    // Just after startup, a node may have no key of its own yet. It counts as down unless the others explain everything.
    const isExplained = this.#view.findCutOff(failed).length === 0
    return isExplained ? failed : suspects.filter((_, index) => isUp[index] !== true)
  }
}

/** The number of unreachable primaries, or `timeout` if one did not respond in time. */
type Presence = number | 'timeout'

interface KeyProbe {
  readonly key: string
  readonly preflist: readonly PreflistEntry[]
  readonly presence: Presence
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
  options: Pick<RingMonitorOptions, 'readNodeTimeMs' | 'isHandoffPending'> & {
    readonly centre: string | undefined
    readonly isSingleNode: boolean
  },
): OpenedRing {
  const { objects, cluster } = core
  const { centre, isSingleNode, ...checks } = options
  const centres = new DataCentres({
    ...core,
    localName: centre,
    marks: new Watermarks(objects, 'ring/centres'),
  })
  const disks = new DiskCanaries({
    ...core,
    watermarks: new Watermarks(objects, centres.localKey('ring/disks')),
    centre,
  })
  const ring = isSingleNode
    ? unwatchedRing(cluster)
    : new RingMonitor({
        ...core,
        ...checks,
        disks,
        centres,
      })
  return {
    ring,
    centres,
    noteChange: () => disks.noteChange(),
  }
}
