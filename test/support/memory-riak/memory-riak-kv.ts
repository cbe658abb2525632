/** The `RiakKv` used by store tests: an in-memory embedded node with fault injection. */

import type { MemoryDisk } from '../../../src/common/adapters/memory-disk.ts'
import { OperationError, type StoreError } from '../../../src/common/errors.ts'
import type { Location } from '../../../src/common/cluster/location.ts'
import type { Clock, Random } from '../../../src/common/ports.ts'
import type { MapFunction, RegisteredModules } from '../../../src/embedded/mapreduce/flow.ts'
import { type CallKind, noCalls } from '../../../src/riak/riak-kv.ts'
import { cloneDisk, openMemoryNode, type MemoryNode } from './memory-node.ts'
import type * as kv from '../../../src/riak/riak-kv.ts'
import { RiakInterceptor } from '../intercept-riak.ts'
import { replicate, type ObjectFilter } from './replicate.ts'

export interface MemoryRiakOptions {
  /** Provides timestamps and schedules injected delays. */
  readonly clock: Clock
  readonly random?: Random
  /** Stores with different node names are different clusters. */
  readonly name?: string
  /** Reaps tombstones immediately, as Riak does after 3 s. By default they remain. */
  readonly reaps?: boolean
  /** MapReduce modules in addition to the built-in ones. */
  readonly modules?: RegisteredModules
}

export class MemoryRiakKv extends RiakInterceptor {
  readonly #options: MemoryRiakOptions
  readonly #counts = { ...noCalls }
  #node: Promise<MemoryNode> | undefined
  /** The disk on which the node opens at the first call. */
  #copy: Promise<MemoryDisk> | undefined
  #health: kv.RiakHealth
  #isStopped = false

  constructor(options: MemoryRiakOptions) {
    super(options.clock)
    this.#options = options
    this.#health = { up: 1, of: 1, changedAtMs: options.clock.monotonicMs() }
  }

  /**
   * Sets how many nodes are up. With none, every call fails with `BLOG_UNAVAILABLE`. Otherwise calls succeed (use
   * `faults` for false not-founds), and `health()` reports when the state changed.
   */
  setHealth(up: number, of: number): void {
    this.#health = { up, of, changedAtMs: this.#options.clock.monotonicMs() }
  }

  /** Replaces all data with a copy of another store's. */
  copyFrom(other: MemoryRiakKv): void {
    this.#node = undefined
    this.#copy = other.#opened().then(({ disk }) => cloneDisk(disk))
  }

  /**
   * Merges this store's objects into another by vector clock: newer values replace older ones, and concurrent values
   * become siblings. Hooks and faults do not apply. @returns the number of objects that changed.
   */
  async replicateTo(other: MemoryRiakKv, filter?: ObjectFilter): Promise<number> {
    return replicate(await this.#opened(), await other.#opened(), filter)
  }

  /** Replicates in both directions. */
  async exchangeWith(other: MemoryRiakKv, filter?: ObjectFilter): Promise<number> {
    return (await this.replicateTo(other, filter)) + (await other.replicateTo(this, filter))
  }

  override async delete(at: Location, options?: kv.DeleteOptions): Promise<void> {
    await super.delete(at, options)
    if (this.#options.reaps !== true) return
    // A read that finds the tombstone on all replicas reaps it after responding, in the same event loop turn.
    await (await this.#opened()).client.get(at, { r: 'all' })
    await new Promise(setImmediate)
  }

  health(): kv.RiakHealth {
    return this.hooks.health?.() ?? this.#health
  }

  counts(): Readonly<Record<string, number>> {
    return { ...this.#counts }
  }

  stop(): Promise<void> {
    this.#isStopped = true
    return Promise.resolve()
  }

  #opened(): Promise<MemoryNode> {
    return (this.#node ??= this.#open())
  }

  #open(): Promise<MemoryNode> {
    const { clock, random, reaps = false, modules = [] } = this.#options
    const withFaults = [...modules].map(([name, { map, reduce }]) => {
      const maps = Object.entries(map).map(([key, run]) => [key, this.#withFaults(run)] as const)
      return [name, { map: Object.fromEntries(maps), reduce }] as const
    })
    return openMemoryNode({
      nowMs: () => clock.nowMs(),
      seed: random?.uint32() ?? 1,
      modules: new Map(withFaults),
      deleteMode: reaps ? 'immediate' : 'keep',
      name: this.#options.name,
      disk: this.#copy,
    })
  }

  /** A job reads one replica per input. A fault can simulate a primary that has just recovered without data. */
  #withFaults(map: MapFunction): MapFunction {
    return (input, arg) => {
      const fault = input.values && this.faults.take({ call: 'mapReduce', ...input }, true)
      return map(fault?.kind === 'not-found' ? { ...input, values: undefined } : input, arg)
    }
  }

  protected accept(call: CallKind): Promise<kv.RiakKv> {
    this.#counts[call]++
    if (this.#isStopped) throw unavailable('the client was stopped')
    if (this.#health.up === 0) throw unavailable('no Riak node can be reached')
    return this.#opened().then(({ client }) => client)
  }
}

function unavailable(message: string): StoreError {
  return new OperationError('BLOG_UNAVAILABLE', message)
}
