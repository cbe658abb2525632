/**
 * Detects nodes that have lost data because their disk was replaced or restored from an old backup. Such a node looks
 * healthy, but returns stale values or none. Canary counters reveal it:
 *
 *     every 10 minutes, if the blog changed   increment each canary on all its primaries
 *     every minute                            read each from its first primary: has it regressed?
 *
 * The highest value seen for each canary is stored with normal replication. Regressed canaries are not incremented, so
 * they recover only when anti-entropy or a repair restores their partitions.
 *
 * These cause no false alarms:
 *
 *     downtime              a canary is incremented only while its first primary responds
 *     a few lost writes     tolerated, as after a power cut or a node-by-node restore
 *     joins, leaves, skew   canaries move with their partitions and are not timestamps
 *
 * Source: OpenRiak/riak_kv src/riak_kv_get_fsm.erl, riak_kv_put_fsm.erl (`n_val`, `sloppy_quorum`).
 */

import { StoreError, ignoreStoreError } from '../../common/errors.ts'
import { monitoringBucket, type Location } from '../../common/cluster/location.ts'
import { limits } from '../../common/limits.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import type { CausalContext } from '../../riak/riak-kv.ts'
import type { Watermarks } from '../objects/watermark.ts'
import type { StoreCore } from '../objects/core.ts'

/** In a ten-node cluster, each node is the first primary of some canary with 99% probability. */
const canaryCount = 48
const checkIntervalMs = 60_000
/** Applies only while the blog is changing. */
const incrementIntervalMs = 600_000
/** A disk that lacks more increments than this was restored or replaced. */
const lostIncrementsMax = 3
/** A node stops being reported after its canaries have stayed low for a week. */
const reportMsMax = 604_800_000

export interface DiskCanariesOptions extends Omit<StoreCore, 'random' | 'objects' | 'queue'> {
  /** The highest value observed for each canary on its first primary. */
  readonly watermarks: Watermarks
  /** Each data centre has separate canaries, since remote ones reveal nothing about local disks. */
  readonly centre: string | undefined
}

interface Canary {
  readonly name: string
  /** 0 if the first primary lacks the canary. */
  readonly number: number
  /** The highest number that any server has read. */
  readonly highest: number
  /** Negative if the clocks were set back after the write. */
  readonly ageMs: number
  readonly context?: CausalContext
}

interface RegressedCanary {
  readonly owner: string
  /** Monotonic. */
  readonly sinceMs: number
}

const names = Array.from({ length: canaryCount }, (_, at) => String(at))

function isLow({ number, highest, ageMs }: Canary): boolean {
  // An empty disk is detected even if the blog has hardly changed since its first canaries.
  if (number === 0) return highest > 0
  // Riak keeps the concurrent value with the later timestamp, which is the older one after clocks are set back.
  return ageMs >= 0 && number < highest - lostIncrementsMax
}

export class DiskCanaries {
  readonly #options: DiskCanariesOptions
  #checkedMs = -Infinity
  /** When the last successful read of the canaries began. */
  #readMs = -Infinity
  #hasChanged = false
  readonly #low = new Map<string, RegressedCanary>()

  constructor(options: DiskCanariesOptions) {
    this.#options = options
  }

  /** Records that this server has written something. */
  noteChange(): void {
    this.#hasChanged = true
  }

  /**
   * Checks the canaries at most once a minute, ignoring unreachable ones.
   * @throws StoreError
   */
  async check(): Promise<void> {
    const { clock, watermarks } = this.#options
    const now = clock.monotonicMs()
    if (now - this.#checkedMs < checkIntervalMs) return
    this.#checkedMs = now
    const canaries = await this.#readAll()
    const higher = canaries.filter((canary) => canary.number > canary.highest)
    if (higher.length > 0)
      await watermarks.raise(new Map(higher.map(({ name, number }) => [name, number])))
    const due = canaries.filter((canary) => {
      // A future timestamp must not freeze the canary.
      const isOld = Math.abs(canary.ageMs) >= incrementIntervalMs
      return this.#low.has(canary.name) ? this.#isLowForLong(canary) : this.#hasChanged && isOld
    })
    if (due.length > 0) this.#hasChanged = false
    await mapConcurrent(due, limits.storeConcurrency, (canary) => this.#increment(canary))
  }

  /**
   * Reads the canaries, unless that has started since this monotonic time. It writes nothing.
   * @returns false if it failed.
   */
  async readSince(atMs: number): Promise<boolean> {
    if (this.#readMs <= atMs) await this.#readAll().catch(ignoreStoreError)
    return this.#readMs >= atMs
  }

  /** Also reports the nodes that have lost data. */
  async #readAll(): Promise<readonly Canary[]> {
    const { clock, cluster, watermarks } = this.#options
    const startedMs = clock.monotonicMs()
    // Read the watermarks first, because another server may raise them while the canaries are being read.
    const highest = await watermarks.read()
    // Watermarks that could not be read would make every node look repaired.
    const isKnown = highest.size > 0 || cluster.isCaughtUp()
    const read = await mapConcurrent(names, limits.storeConcurrency, (name) =>
      this.#read(name, highest.get(name) ?? 0),
    )
    const canaries = read.filter((canary) => canary !== undefined)
    if (isKnown) {
      await this.#report(canaries.filter(isLow), canaries)
      this.#readMs = Math.max(this.#readMs, startedMs)
    }
    return canaries
  }

  /** @returns undefined if the first primary does not respond. */
  async #read(name: string, highest: number): Promise<Canary | undefined> {
    const { riak, clock } = this.#options
    const options = { r: 1, firstOwnerOnly: true, timeoutMs: limits.ringProbeMs }
    try {
      const found = await riak.get(this.#at(name), options)
      if (found === undefined) return { name, highest, number: 0, ageMs: Infinity }
      const { context, siblings } = found
      const numbers = siblings.map(({ value }) => Number(Buffer.from(value).toString()))
      const writtenMs = Math.max(...siblings.map(({ lastModifiedMs }) => lastModifiedMs))
      return {
        name,
        highest,
        number: Math.max(...numbers),
        ageMs: clock.nowMs() - writtenMs,
        context,
      }
    } catch (error) {
      ignoreStoreError(error)
      return undefined
    }
  }

  async #increment({ name, number, highest, context }: Canary): Promise<void> {
    const value = Buffer.from(String(Math.max(number, highest) + 1))
    const options = { ownersOnly: true, timeoutMs: limits.ringProbeMs }
    const content = { value, contentType: 'text/plain' }
    // After a failure, the canary stays due.
    await this.#options.riak
      .put(this.#at(name), content, { ...options, ...(context && { context }) })
      .catch(ignoreStoreError)
  }

  /**
   * After this long, anti-entropy has compared every partition, so no replica has a higher value, as after a full
   * restore.
   */
  #isLowForLong({ name }: Canary): boolean {
    const low = this.#low.get(name)
    return low !== undefined && this.#options.clock.monotonicMs() - low.sinceMs >= reportMsMax
  }

  async #report(low: readonly Canary[], read: readonly Canary[]): Promise<void> {
    const { clock, log, cluster } = this.#options
    for (const { name } of read) {
      if (!low.some((canary) => canary.name === name)) this.#low.delete(name)
    }
    for (const { name } of low) {
      const sinceMs = this.#low.get(name)?.sinceMs ?? clock.monotonicMs()
      this.#low.set(name, { sinceMs, owner: await this.#findOwner(name) })
    }
    const before = cluster.listIncompleteNodes()
    const nodes = [...new Set([...this.#low.values()].map(({ owner }) => owner))].sort()
    cluster.record({ kind: 'disks-checked', incompleteNodes: nodes })
    if (nodes.join() === before.join()) return
    if (nodes.length > 0) log.write('warn', 'Riak nodes have lost data', { nodes })
    else log.write('info', 'all Riak nodes have recovered their data', {})
  }

  async #findOwner(name: string): Promise<string> {
    try {
      const [first] = await this.#options.riak.preflist(this.#at(name))
      return first?.node ?? 'a node'
    } catch (error) {
      // Riak 2.0 does not support preflist requests.
      if (!(error instanceof StoreError)) throw error
      return this.#low.get(name)?.owner ?? 'a node'
    }
  }

  /** Uses the default bucket type, which always exists. */
  #at(name: string): Location {
    const { site, centre } = this.#options
    const prefix = centre === undefined ? site : `${site}/${centre}`
    return { type: 'default', bucket: monitoringBucket, key: `${prefix}/${name}` }
  }
}
