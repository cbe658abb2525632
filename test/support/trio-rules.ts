/**
 * The seeded fault model behind `riak-trio.ts`: how three Riak nodes respond during and after the outage of one.
 *
 *     healthy ──lost──▶ degraded ──returned──▶ degraded for `returnMs` ──▶ healthy
 *
 * While degraded, a share of the keys returns false not-founds for each kind of read, on any node, until a read repair
 * or put reaches the replicas. `captures/quorum` shows 10 of 160 keys with one node down, and 4–12 of 40 after
 * recovery.
 *
 * Source: captures/quorum of a Riak 3.2.3 (s1, s4); basho/riak_kv src/riak_kv_get_fsm.erl, riak_kv_put_fsm.erl.
 */

import { createHash } from 'node:crypto'
import { claimFresh } from './fresh-ring.ts'
import {
  firstPrimary,
  hashKey,
  activePreflist,
  primaries,
} from '../../src/embedded/ring/preflist.ts'
import type { PreflistEntry } from '../../src/embedded/ring/preflist.ts'
import type {
  BucketId,
  NodeGetOptions,
  NodePutOptions,
} from '../../src/embedded/objects/requests.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import type { Random } from '../../src/common/ports.ts'

const replicas = 3
/** Small enough that one key in eight has two primaries on the first node. */
const ringSize = 16

export interface TrioRulesOptions {
  readonly names: readonly string[]
  readonly seed: number
  /** How long a recovered node lacks the writes it missed. */
  readonly returnMs: number
  /** The share of keys that return a false not-found, for each kind of read. */
  readonly falseShare: number
  /** The share of quorum writes during an outage that are stored but report an unmet quorum. */
  readonly unmetShare: number
  /** How long a starting node listens before its KV service is available. */
  readonly startMs: number
  /** How long it takes to detect an unresponsive node (Erlang's `net_ticktime`). */
  readonly tickMs: number
  readonly nowMs: () => number
}

/** `silent absence` times out if the key is missing and succeeds otherwise. */
export type ReadOutcome = 'as it is' | 'notfound' | 'unsatisfied' | 'timeout' | 'silent absence'
export type WriteOutcome = 'as it is' | 'stored, unmet' | 'stored, timeout'

/** How often each fault occurred. */
export interface FaultCounts {
  notFound: number
  unsatisfied: number
  unmet: number
  timeouts: number
}

function countPrimaries({ pr = 0 }: NodeGetOptions): number {
  if (typeof pr === 'number') return pr
  return pr === 'all' ? replicas : pr === 'quorum' ? 2 : Number(pr === 'one')
}

export class TrioRules {
  readonly counts: FaultCounts = { notFound: 0, unsatisfied: 0, unmet: 0, timeouts: 0 }
  readonly #options: TrioRulesOptions
  readonly #ring
  readonly #random: Random
  /** When each unresponsive node stopped responding, by name. */
  readonly #unresponsive = new Map<string, number>()
  readonly #down = new Set<string>()
  readonly #returned = new Set<string>()
  #degradedUntilMs = 0
  /** Each failure and recovery selects a new set of affected keys. */
  #phase = 0
  readonly #repaired = new Set<string>()

  constructor(options: TrioRulesOptions) {
    this.#options = options
    this.#ring = claimFresh(ringSize, options.names)
    this.#random = seededRandom(options.seed)
  }

  lost(name: string): void {
    this.#down.add(name)
    this.#nextPhase()
  }

  fellSilent(name: string): void {
    this.#unresponsive.set(name, this.#options.nowMs())
  }

  returned(name: string): void {
    const wasMissed = this.#down.delete(name) || this.#isDetected(name)
    this.#unresponsive.delete(name)
    if (!wasMissed) return
    this.#returned.add(name)
    this.#degradedUntilMs = this.#options.nowMs() + this.#options.returnMs
    this.#nextPhase()
  }

  #nextPhase(): void {
    this.#phase++
    this.#repaired.clear()
  }

  #isDetected(name: string): boolean {
    const since = this.#unresponsive.get(name)
    return since !== undefined && this.#options.nowMs() - since >= this.#options.tickMs
  }

  readonly #isUp = (name: string): boolean => !this.#down.has(name) && !this.#isDetected(name)

  get isTroubled(): boolean {
    const areAllUp = this.#options.names.every(this.#isUp)
    return !areAllUp || this.#options.nowMs() < this.#degradedUntilMs
  }

  #first(of: BucketId, key: Uint8Array): number {
    return firstPrimary(hashKey(of, key, 'chash_std_keyfun'), ringSize)
  }

  preflist(of: BucketId, key: Uint8Array): readonly PreflistEntry[] {
    return activePreflist(this.#ring, this.#first(of, key), replicas, this.#isUp)
  }

  /** The error that riak_kv_get_fsm returns before contacting any vnode, if there is one. */
  checkPrimaries(of: BucketId, key: Uint8Array, options: NodeGetOptions): string | undefined {
    const up = this.#findUpOwners(of, key, options.nVal).length
    const pr = countPrimaries(options)
    if (up < pr) return `{pr_val_unsatisfied,${pr},${up}}`
    return up === 0 && options.sloppyQuorum === false ? '{insufficient_vnodes,0,need,1}' : undefined
  }

  #findUpOwners(of: BucketId, key: Uint8Array, nVal = replicas): readonly string[] {
    return primaries(this.#ring, this.#first(of, key), nVal)
      .map(({ node }) => node)
      .filter(this.#isUp)
  }

  /** Whether the read requires primaries on two nodes that never failed. Every other read may be a false not-found. */
  #requiresIntactNodes(of: BucketId, key: Uint8Array, options: NodeGetOptions): boolean {
    const owners = this.#findUpOwners(of, key)
    // With `r=all`, a primary that has just returned responds in addition to those that `pr` requires.
    if (options.notFoundOk === false || options.r !== 'all' || countPrimaries(options) < 2)
      return false
    return new Set(owners.filter((node) => !this.#returned.has(node))).size >= 2
  }

  /** A coverage query needs a third of all vnodes, so it fails with two nodes down and hangs on an unresponsive one. */
  coverage(): 'whole' | 'too few' | 'silent' {
    const downCount = this.#options.names.filter((name) => !this.#isUp(name)).length
    if (downCount >= 2) return 'too few'
    const isSilent = this.#options.names.some(
      (name) => this.#unresponsive.has(name) && this.#isUp(name),
    )
    return isSilent ? 'silent' : 'whole'
  }

  /** Counts the key's replicas on unresponsive nodes that have not been detected yet. */
  #countUnresponsive(of: BucketId, key: Uint8Array): number {
    if (this.#unresponsive.size === 0) return 0
    const holders = primaries(this.#ring, this.#first(of, key), replicas)
    return holders.filter(({ node }) => this.#unresponsive.has(node) && this.#isUp(node)).length
  }

  /** Whether too many replicas are unresponsive to reach a quorum. */
  #lacksQuorum(of: BucketId, key: Uint8Array): boolean {
    return this.#countUnresponsive(of, key) >= 2
  }

  #draw(...parts: readonly (string | number)[]): number {
    const text = [this.#options.seed, this.#phase, ...parts].join(' ')
    return createHash('sha256').update(text).digest().readUInt32BE(0) / 2 ** 32
  }

  static #nameOf(of: BucketId, key: Uint8Array): string {
    return [of.type, of.bucket, key].map((part) => Buffer.from(part).toString('latin1')).join('/')
  }

  read(of: BucketId, key: Uint8Array, options: NodeGetOptions): ReadOutcome {
    const isSingle = options.r === 1 || options.r === 'one'
    if (!isSingle && this.#lacksQuorum(of, key)) {
      this.counts.timeouts++
      return 'timeout'
    }
    const waitsForAll = options.notFoundOk === false && options.basicQuorum !== true
    if (waitsForAll && this.#countUnresponsive(of, key) > 0) return 'silent absence'
    if (!this.isTroubled || this.#requiresIntactNodes(of, key, options)) return 'as it is'
    const name = TrioRules.#nameOf(of, key)
    if (this.#repaired.has(name)) return 'as it is'
    const mode = options.notFoundOk === false ? 'value wanted' : 'absence counts'
    if (this.#draw(name, mode) >= this.#options.falseShare) return 'as it is'
    if (mode === 'value wanted' && this.#draw(name, 'words') < 1 / 3) {
      this.counts.unsatisfied++
      return 'unsatisfied'
    }
    this.counts.notFound++
    return 'notfound'
  }

  /** Records a successful read, which repairs the replicas that lacked the object. */
  fetched(of: BucketId, key: Uint8Array): void {
    if (this.isTroubled) this.#repaired.add(TrioRules.#nameOf(of, key))
  }

  write(of: BucketId, key: Uint8Array, options: NodePutOptions): WriteOutcome {
    const isSingle = options.w === 1 || options.w === 'one'
    if (!isSingle && this.#lacksQuorum(of, key)) {
      this.counts.timeouts++
      return 'stored, timeout'
    }
    this.fetched(of, key)
    const hasNodeDown = !this.#options.names.every(this.#isUp)
    if (isSingle || !hasNodeDown) return 'as it is'
    if (this.#random.uint32() / 2 ** 32 >= this.#options.unmetShare) return 'as it is'
    this.counts.unmet++
    return 'stored, unmet'
  }
}
