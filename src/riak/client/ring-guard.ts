/**
 * Checks that all nodes belong to one cluster: before a node gets its first request, after it lost a connection, and
 * every few seconds. A node of another cluster, a stranger, gets no requests.
 *
 *     a node answers a ping ──▶ ask it and all others: who owns these keys? do you know our bucket types?
 *                                    │ one cluster (`one-cluster.ts`)      │ a stranger
 *                                    ▼                                     ▼
 *                                 admitted                            rejected, asked again soon
 *
 * All nodes are asked at the same time, because rings change while nodes join and leave. If no other node can be reached,
 * there is nothing to compare with, and a stranger remains one: what it stores is lost when it is replaced. Where others are
 * in use and merely late, a node waits for them.
 *
 * A node may leave its cluster between two checks. `company.ts` finds that out with the next write.
 *
 * Invariant: each node that waits is judged once, at most `ringGuardMs` after its check begins.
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

/** Keys for comparing rings: some ten partitions, others each time. */
const ringGuardKeys = 4
/** Bucket types that a node is asked about: if it lost one, it lost all. */
const ringGuardTypes = 2
/** Time for a change of the ring to reach all nodes. */
const ringGossipMs = 250
/** A node that left its cluster has stopped by then. One that still answers is what is left of the cluster. */
const ringLeftMs = 60_000
/** Time to compare the ring of a node with those of the others. */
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
  /** Checks in a row that found it to be one. */
  readonly times: number
  readonly members: ReadonlySet<string>
}

/** A single check may have come while the ring changed. */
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

  /** For a node that answers again: soon it is admitted or rejected. */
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
    // An error of this program is not caught: it ends the process.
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
      // While a node leaves, rings differ for a moment: ask again once the members have told each other.
      await sleep(this.#clock, ringGossipMs)
      answers = await this.#askAll(asked)
    }
    if (this.#isStopped) return
    const { reports, verdicts } = answers
    const isAnyUp = asked.some((pool) => pool.isUp && !verdicts.has(pool))
    // If all nodes in use are too busy to answer, a node with an empty disk would be taken for one of them.
    const areCompared = reports.filter((report) => typeof report === 'object').length > 1
    const isAlone = isAnyUp && asked.every((pool, at) => !pool.isUp || reports[at] === 'silent')
    for (const [index, pool] of asked.entries()) {
      // It was lost meanwhile and is back: the next check is for it.
      if (this.#waiting.has(pool)) continue
      const reason = verdicts.get(pool)
      const report = reports[index]
      const company = typeof report === 'object' ? report.company : undefined
      if (reason !== undefined) pool.reject(reason, true)
      else if (!examined.has(pool)) {
        if (areCompared && typeof report === 'object') pool.company = company
      } else if (report === 'silent' && isAnyUp) pool.reject('it does not say who it is', false)
      else if (isAlone) pool.reject('no other node says whether it is one of them', false)
      else pool.admit(company)
    }
  }

  async #askAll(pools: readonly NodePool[]): Promise<{
    readonly reports: readonly (PoolReport | 'silent' | undefined)[]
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
      return new Map(reports.map(({ pool }) => [pool, 'it is alone, and was not a moment ago']))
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
      assert(report !== undefined, 'a verdict for each report')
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

  /** It was a stranger when others answered, and its ring has no new members since. */
  #isStillStrange(report: PoolReport): boolean {
    const before = this.#strangers.get(report.pool)
    if (before === undefined || before.times < timesUntilSure) return false
    return membersOf(report).every((member) => before.members.has(member))
  }

  /** It had company, and has none now: soon it stops, if it has left its cluster. */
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

  /** Other keys and types each time: after some checks the whole ring was compared. */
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

  /** @returns undefined if it refuses to answer; `silent`: no answer in time. */
  async #reportOf(
    pool: NodePool,
    keys: readonly string[],
    types: readonly string[],
  ): Promise<PoolReport | 'silent' | undefined> {
    return this.#inTime(async () => {
      const info = await ask(pool, requests.serverInfo())
      if (info.kind !== 'done') return isLost(info) ? 'silent' : undefined
      const { node } = info.value
      const [ring, lacks] = await Promise.all([
        this.#ringOf(pool, node, keys),
        this.#lackingOf(pool, types),
      ])
      return ring === undefined || lacks === undefined ? 'silent' : { pool, node, ...ring, lacks }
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
        // Riak 2.0 has no preflists. A node that is starting has no reads either, and is given up because of it.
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
    return page !== 'silent' && page.kind === 'done' ? page.value.entries.length > 0 : undefined
  }

  #inTime<T>(work: () => Promise<T>): Promise<T | 'silent'> {
    return new Promise((resolve, reject) => {
      const timer = this.#clock.after(ringGuardMs, () => resolve('silent'))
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
