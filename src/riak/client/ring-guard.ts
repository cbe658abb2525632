/**
 * Verifies that all nodes belong to one cluster: before a node's first request, after it loses a connection, and every
 * few seconds. A foreign node (one in a different cluster) gets no requests.
 *
 *     ping succeeds ──▶ query all nodes for preflists and bucket types
 *                           │ same cluster (`cluster-identity.ts`)   │ foreign
 *                           ▼                                        ▼
 *                        admitted                         rejected, rechecked soon
 *
 * All nodes are queried concurrently, because rings change as nodes join and leave. A foreign node stays excluded even
 * if no other node is reachable, because its writes would be lost when it is replaced. If active nodes are merely slow,
 * a new node waits for them.
 *
 * A node may leave between two checks. `membership-check.ts` detects that on the next write.
 *
 * Invariant: each waiting node gets one verdict, at most `ringGuardMs` after its check begins.
 */

import { assert } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock, Timer } from '../../kernel/ports.ts'
import { toStoreError } from '../to-store-error.ts'
import { hasCompany, type Company } from './company.ts'
import type { NodePool } from './node-pool.ts'
import { clustersOf, judgeNodes, membersOf, type RingReport } from '../one-cluster.ts'
import { sleep } from '../../kernel/async.ts'
import type { Ending, PbRequest } from './connection.ts'
import * as requests from './requests.ts'

/** Keys sampled per check. They cover about ten partitions, different ones each time. */
const ringGuardKeys = 4
/** Bucket types sampled per check. A node that has lost one has lost them all. */
const ringGuardTypes = 2
/** Time for a change of the ring to reach all nodes. */
const ringGossipMs = 250
/** A node that left its cluster stops within this time. One that still responds is the last remaining member. */
const ringLeftMs = 60_000
/** The timeout for collecting a node's report. */
const ringGuardMs = 2_000

/** What every node of the cluster must know. */
export interface Home {
  /** The blog's bucket, the same in each type. */
  readonly bucket: string
  /** The blog's bucket types; the first is that of its posts. */
  readonly types: readonly string[]
}

interface PoolReport extends RingReport {
  readonly pool: NodePool
  readonly company: Company | undefined
}

interface Stranger {
  readonly reason: string
  /** The number of consecutive checks that found it foreign. */
  readonly times: number
  readonly members: ReadonlySet<string>
}

/** A single check could coincide with a ring change. */
const timesUntilSure = 2

export class RingGuard {
  readonly #clock: Clock
  readonly #home: Home
  readonly #pools: readonly NodePool[]
  readonly #waiting = new Set<NodePool>()
  readonly #strangers = new Map<NodePool, Stranger>()
  readonly #aloneSinceMs = new Map<NodePool, number>()
  #isLooking = false
  #isStopped = false
  #timer: Timer | undefined
  #turn = 0

  /** @param pools - all nodes, in the order of RIAK_NODES. */
  constructor(clock: Clock, home: Home, pools: readonly NodePool[]) {
    this.#clock = clock
    this.#home = home
    this.#pools = pools
    this.#lookLater()
  }

  /** Queues a recovered node to be admitted or rejected. */
  examine(pool: NodePool): void {
    this.#waiting.add(pool)
    this.#lookNow()
  }

  stop(): void {
    this.#isStopped = true
    this.#timer?.cancel()
  }

  #lookLater(): void {
    this.#timer = this.#clock.after(limits.ringLookMs, () => {
      this.#lookNow()
      this.#lookLater()
    })
  }

  /** One check at a time; nodes that are added meanwhile wait for the next one. */
  #lookNow(): void {
    if (this.#isLooking || this.#isStopped) return
    this.#isLooking = true
    // Programming errors are deliberately left unhandled and crash the process.
    void this.#look().finally(() => {
      this.#isLooking = false
      if (this.#waiting.size > 0) this.#lookNow()
    })
  }

  async #look(): Promise<void> {
    const examined = new Set(this.#waiting)
    this.#waiting.clear()
    const isUsed = this.#pools.filter((pool) => pool.isUp)
    // Nodes in use come first, because the first of two clusters of equal weight wins.
    const asked = [...new Set([...isUsed, ...examined])]
    if (asked.length < 2 && examined.size === 0) return
    let answers = await this.#askAll(asked)
    if (isUsed.some((pool) => answers.verdicts.has(pool))) {
      // Rings differ briefly while a node leaves, so check again after gossip has spread.
      await sleep(this.#clock, ringGossipMs)
      answers = await this.#askAll(asked)
    }
    if (this.#isStopped) return
    const { reports, verdicts } = answers
    const isAnyUp = asked.some((pool) => pool.isUp && !verdicts.has(pool))
    // If all active nodes time out, a node with an empty disk must not be admitted unverified.
    const areCompared = reports.filter((report) => typeof report === 'object').length > 1
    const isAlone = isAnyUp && asked.every((pool, at) => !pool.isUp || reports[at] === 'timeout')
    for (const [index, pool] of asked.entries()) {
      // The node reconnected during this check, so the next check decides.
      if (this.#waiting.has(pool)) continue
      const reason = verdicts.get(pool)
      const report = reports[index]
      const company = typeof report === 'object' ? report.company : undefined
      if (reason !== undefined) pool.reject(reason, true)
      else if (!examined.has(pool)) {
        if (areCompared && typeof report === 'object') pool.company = company
      } else if (report === 'timeout' && isAnyUp)
        pool.reject('its membership check timed out', false)
      else if (isAlone) pool.reject('no other node responded to confirm its membership', false)
      else pool.admit(company)
    }
  }

  async #askAll(pools: readonly NodePool[]): Promise<{
    readonly reports: readonly (PoolReport | 'timeout' | undefined)[]
    readonly verdicts: ReadonlyMap<NodePool, string>
  }> {
    const { keys, types } = this.#nextQuestions()
    const reports = await Promise.all(pools.map((pool) => this.#reportOf(pool, keys, types)))
    return {
      reports,
      verdicts: await this.#judge(reports.filter((report) => typeof report === 'object')),
    }
  }

  async #judge(reports: readonly PoolReport[]): Promise<ReadonlyMap<NodePool, string>> {
    const areAllStrange = reports.every((report) => this.#isStillStrange(report))
    if (reports.length > 0 && areAllStrange) {
      return new Map(reports.map(({ pool }) => [pool, this.#strangers.get(pool)?.reason ?? '']))
    }
    if (reports.length > 0 && reports.every((report) => this.#hasJustLeft(report))) {
      return new Map(reports.map(({ pool }) => [pool, 'it has just become a single-node cluster']))
    }
    const isOne = clustersOf(reports).length < 2
    const whole = isOne
      ? reports
      : await Promise.all(
          reports.map(async (report) => ({ ...report, hasData: await this.#hasData(report.pool) })),
        )
    const verdicts = new Map<NodePool, string>()
    for (const [index, reason] of judgeNodes(whole).entries()) {
      const report = whole[index]
      assert(report !== undefined, 'each verdict must have a report')
      const before = this.#strangers.get(report.pool)
      if (reason === undefined) {
        this.#strangers.delete(report.pool)
        continue
      }
      verdicts.set(report.pool, reason)
      const members = new Set([...(before?.members ?? []), ...membersOf(report)])
      this.#strangers.set(report.pool, { reason, members, times: (before?.times ?? 0) + 1 })
    }
    return verdicts
  }

  /** Whether the node was confirmed as foreign and has gained no ring members since. */
  #isStillStrange(report: PoolReport): boolean {
    const before = this.#strangers.get(report.pool)
    if (before === undefined || before.times < timesUntilSure) return false
    return membersOf(report).every((member) => before.members.has(member))
  }

  /** Whether the node recently lost all its peers. If it has left the cluster, it will stop soon. */
  #hasJustLeft({ pool, company, owners }: PoolReport): boolean {
    if (pool.company === undefined || company !== undefined || owners.size === 0) {
      this.#aloneSinceMs.delete(pool)
      return false
    }
    const nowMs = this.#clock.monotonicMs()
    const sinceMs = this.#aloneSinceMs.get(pool) ?? nowMs
    this.#aloneSinceMs.set(pool, sinceMs)
    return nowMs - sinceMs < ringLeftMs
  }

  /** Rotates the sampled keys and types, so that repeated checks cover the whole ring. */
  #nextQuestions(): { readonly keys: readonly string[]; readonly types: readonly string[] } {
    const { types } = this.#home
    const turn = this.#turn++
    const some = <T>(count: number, pick: (at: number) => T): readonly T[] =>
      Array.from({ length: count }, (_, at) => pick(turn * count + at))
    return {
      keys: some(ringGuardKeys, (at) => `ring-${at % limits.ringCandidates}`),
      types: some(Math.min(ringGuardTypes, types.length), (at) => types[at % types.length] ?? ''),
    }
  }

  /** @returns undefined if the node rejects the request, or `timeout` if it does not respond. */
  async #reportOf(
    pool: NodePool,
    keys: readonly string[],
    types: readonly string[],
  ): Promise<PoolReport | 'timeout' | undefined> {
    return this.#inTime(async () => {
      const info = await ask(pool, requests.serverInfo())
      if (info.kind !== 'done') return isLost(info) ? 'timeout' : undefined
      const { node } = info.value
      const [ring, lacks] = await Promise.all([
        this.#ringOf(pool, node, keys),
        this.#lackingOf(pool, types),
      ])
      return ring === undefined || lacks === undefined ? 'timeout' : { pool, node, ...ring, lacks }
    })
  }

  async #ringOf(
    pool: NodePool,
    self: string,
    keys: readonly string[],
  ): Promise<Pick<PoolReport, 'owners' | 'company'> | undefined> {
    const owners = new Map<number, string>()
    let company: Company | undefined
    for (const key of keys) {
      const at = { type: 'default', bucket: this.#home.bucket, key }
      const told = await ask(pool, requests.preflist(at))

      if (told.kind === 'refused') {
        // Riak 2.0 has no preflist API. A starting node also fails reads, which tells the two apart.
        const read = await ask(pool, requests.get(at, {}, ringGuardMs))
        return isLost(read) ? undefined : { owners, company }
      }
      if (told.kind !== 'done') return undefined
      if (hasCompany(self, told.value)) {
        company = { node: self, question: requests.preflist(at) }
      }
      for (const { partition, node, isPrimary } of told.value) {
        if (isPrimary) owners.set(partition, node)
      }
    }
    return { owners, company }
  }

  async #lackingOf(
    pool: NodePool,
    types: readonly string[],
  ): Promise<readonly string[] | undefined> {
    const lacks: string[] = []
    for (const type of types) {
      const props = await ask(pool, requests.typeProps(type))
      if (isLost(props)) return undefined
      if (props.kind !== 'refused') continue
      if (toStoreError(props.text, 'typeProps').code === 'BLOG_NO_BUCKET_TYPE') lacks.push(type)
    }
    return lacks
  }

  async #hasData(pool: NodePool): Promise<boolean | undefined> {
    const { bucket, types } = this.#home
    const [type = 'default'] = types
    const query = { type, bucket, field: '$bucket', equals: bucket, maxResults: 1 }
    const page = await this.#inTime(() => ask(pool, requests.queryIndex(query, ringGuardMs)))
    return page !== 'timeout' && page.kind === 'done' ? page.value.entries.length > 0 : undefined
  }

  #inTime<T>(work: () => Promise<T>): Promise<T | 'timeout'> {
    return new Promise((resolve, reject) => {
      const timer = this.#clock.after(ringGuardMs, () => resolve('timeout'))
      work().then((value) => {
        timer.cancel()
        resolve(value)
      }, reject)
    })
  }
}

function ask<T>(pool: NodePool, request: PbRequest<T>): Promise<Ending<T>> {
  return new Promise((end) => pool.ask({ request, end }))
}

function isLost({ kind }: Ending): boolean {
  return kind === 'broken' || kind === 'rejected'
}
