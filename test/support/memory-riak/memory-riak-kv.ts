/** The `RiakKv` used by store tests: an in-memory embedded node with fault injection. */

import { OperationError, type StoreError } from '../../../src/common/errors.ts'
import type { Location } from '../../../src/common/location.ts'
import type { Clock, Random, Disk } from '../../../src/common/ports.ts'
import type { MapFunction, RegisteredModules } from '../../../src/embedded/mapreduce/flow.ts'
import { checkTimeout } from '../../../src/riak/client/connect-riak.ts'
import { type CallKind, noCalls, callKinds } from '../../../src/riak/riak-kv.ts'
import { MemoryFaults, type CallTarget } from './memory-faults.ts'
import { cloneDisk, openMemoryNode, type MemoryNode } from './memory-node.ts'
import type * as kv from '../../../src/riak/riak-kv.ts'

export interface MemoryRiakOptions {
  /** Provides timestamps and schedules injected delays. */
  readonly clock: Clock
  readonly random?: Random
  /** Reaps tombstones immediately, as Riak does after 3 s. By default they remain. */
  readonly reaps?: boolean
  /** MapReduce modules in addition to the built-in ones. */
  readonly modules?: RegisteredModules
}

type Bucket = Pick<Location, 'type' | 'bucket'>

export class MemoryRiakKv implements kv.RiakKv {
  readonly faults: MemoryFaults = new MemoryFaults()
  readonly #options: MemoryRiakOptions
  readonly #counts = { ...noCalls }
  #node: Promise<MemoryNode> | undefined
  #health: kv.RiakHealth
  #isStopped = false

  constructor(options: MemoryRiakOptions) {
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
    this.#node = this.#open(other.#opened().then(({ disk }) => cloneDisk(disk)))
  }

  ping(options?: kv.CallOptions) {
    return this.#call({ call: 'ping' }, options, (riak) => riak.ping(options))
  }

  serverInfo(options?: kv.CallOptions) {
    return this.#call({ call: 'serverInfo' }, options, (riak) => riak.serverInfo(options))
  }

  get(at: Location, options?: kv.GetOptions) {
    return this.#call({ call: 'get', ...at }, options, async (riak, isHidden) =>
      isHidden ? undefined : riak.get(at, options),
    )
  }

  put(at: Location, content: kv.Content, options?: kv.PutOptions) {
    return this.#call({ call: 'put', ...at }, options, (riak) => riak.put(at, content, options))
  }

  delete(at: Location, options?: kv.DeleteOptions) {
    return this.#call({ call: 'delete', ...at }, options, async (riak) => {
      await riak.delete(at, options)
      if (this.#options.reaps !== true) return
      // A read that finds the tombstone on all replicas reaps it after responding, in the same event loop turn.
      await riak.get(at, { r: 'all' })
      await new Promise(setImmediate)
    })
  }

  listKeys(of: Bucket, options?: kv.CallOptions) {
    return this.#call({ call: 'listKeys', ...of }, options, (riak) => riak.listKeys(of, options))
  }

  listBuckets(type: string, options?: kv.CallOptions) {
    return this.#call({ call: 'listBuckets', type }, options, (riak) => riak.listBuckets(type))
  }

  queryIndex(query: kv.IndexQuery) {
    const { type, bucket } = query
    return this.#call({ call: 'queryIndex', type, bucket }, query, (riak) => riak.queryIndex(query))
  }

  bucketProps(of: Bucket) {
    return this.#call({ call: 'bucketProps', ...of }, {}, (riak) => riak.bucketProps(of))
  }

  setBucketProps(of: Bucket, props: kv.BucketProps) {
    const target = { call: 'setBucketProps', ...of } as const
    return this.#call(target, {}, (riak) => riak.setBucketProps(of, props))
  }

  resetBucketProps(of: Bucket) {
    return this.#call({ call: 'resetBucketProps', ...of }, {}, (riak) => riak.resetBucketProps(of))
  }

  typeProps(type: string) {
    return this.#call({ call: 'typeProps', type }, {}, (riak) => riak.typeProps(type))
  }

  setTypeProps(type: string, props: kv.BucketProps) {
    return this.#call({ call: 'setTypeProps', type }, {}, (riak) => riak.setTypeProps(type, props))
  }

  preflist(at: Location) {
    return this.#call({ call: 'preflist', ...at }, {}, (riak) => riak.preflist(at))
  }

  mapReduce(job: kv.MapReduceJob) {
    const of = 'bucket' in job.inputs ? job.inputs : job.inputs[0]
    const target = of === undefined ? {} : { type: of.type, bucket: of.bucket }
    return this.#call({ call: 'mapReduce', ...target }, job, (riak) => riak.mapReduce(job))
  }

  updateCounter(at: Location, amount: number, options?: kv.CallOptions) {
    const target = { call: 'updateCounter', ...at } as const
    return this.#call(target, options, (riak) => riak.updateCounter(at, amount))
  }

  fetchCounter(at: Location, options?: kv.CallOptions) {
    return this.#call({ call: 'fetchCounter', ...at }, options, (riak) => riak.fetchCounter(at))
  }

  health(): kv.RiakHealth {
    return this.#health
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

  #open(disk?: Promise<Disk>): Promise<MemoryNode> {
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
      disk,
    })
  }

  /** A job reads one replica per input. A fault can simulate a primary that has just recovered without data. */
  #withFaults(map: MapFunction): MapFunction {
    return (input, arg) => {
      const fault = input.values && this.faults.take({ call: 'mapReduce', ...input }, true)
      return map(fault?.kind === 'not-found' ? { ...input, values: undefined } : input, arg)
    }
  }

  /** Runs one call and applies any matching fault. */
  async #call<T>(
    target: CallTarget,
    options: kv.CallOptions | undefined,
    send: (riak: kv.RiakKv, isHidden: boolean) => Promise<T>,
  ): Promise<T> {
    this.#counts[target.call]++
    if (this.#isStopped) throw unavailable('the client was stopped')
    if (this.#health.up === 0) throw unavailable('no Riak node can be reached')
    const fault = this.faults.take(target)
    if (fault?.kind === 'fail') throw fault.error
    const execute = async (): Promise<T> =>
      send((await this.#opened()).client, fault?.kind === 'not-found')
    if (fault?.kind === 'lose-answer') {
      await Promise.allSettled([execute()])
      throw timedOut(target.call)
    }
    if (fault?.kind !== 'delay') return execute()
    const { clock } = this.#options
    const timeoutMs = checkTimeout(options?.timeoutMs)
    return new Promise((resolve, reject) => {
      if (fault.delayMs > timeoutMs) clock.after(timeoutMs, () => reject(timedOut(target.call)))
      clock.after(fault.delayMs, () => void execute().then(resolve, reject))
    })
  }
}

function unavailable(message: string): StoreError {
  return new OperationError('BLOG_UNAVAILABLE', message)
}

function timedOut(call: CallKind): StoreError {
  const outcome = callKinds[call] === 'write' ? 'indefinite' : 'definite'
  return new OperationError('BLOG_TIMEOUT', `${call}: no answer in time`, outcome)
}
