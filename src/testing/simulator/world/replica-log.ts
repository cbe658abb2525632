/** Records how the replicas of each object diverge and merge, by observing writes to the nodes' disks. */

import { crc32 } from 'node:zlib'

import { KeyReader } from '../../../embedded/objects/disk-keys.ts'
import { decodeObject } from '../../../embedded/objects/object-codec.ts'
import type { RiakObject } from '../../../embedded/objects/riak-object.ts'
import { latin1 } from '../../../common/encoding/bytes.ts'
import type { DiskChange } from '../../../common/ports.ts'
import type { Scheduler } from './scheduler.ts'
import { formatValue } from './stored-values.ts'
import type { ObjectRef } from './system.ts'

/** The bucket types that users edit. Revisions and media are immutable, and the rest is derived. */
const observedTypes = new Set(['posts', 'comments', 'drafts', 'authors', 'tokens', 'sites'])

const decodeName = (bytes: string): string => Buffer.from(bytes, 'latin1').toString()

export interface Replica {
  readonly node: string
  /** One counter for each vnode that has coordinated a write, in order of their first write. */
  readonly clock: readonly number[]
  readonly siblings: number
}

/** A state of an object, with the time and node at which it was first stored. */
export interface ObjectVersion<Value = string> extends Replica {
  readonly atMs: number
  readonly values: readonly Value[]
}

export interface ObjectHistory {
  /** Bucket type and key, with the bucket between them for a custom type. */
  readonly name: string
  /** Neither a post, a comment nor an object of a custom type. */
  readonly isInternal: boolean
  /** Empty unless the run has failed. */
  readonly versions: readonly ObjectVersion[]
  /** The node of the vnode at each position of the clocks. */
  readonly coordinators: readonly string[]
  readonly states: { readonly atMs: number; readonly replicas: readonly Replica[] }[]
}

interface TrackedObject extends Omit<ObjectHistory, 'coordinators' | 'versions'> {
  /** By vector clock and checksums. With `last_write_wins`, different values can have the same clock. */
  readonly versions: Map<string, ObjectVersion<RiakObject['values'][number]>>
  /** The node of each actor. A coordinator stores its write before any other replica does. */
  readonly actors: Map<string, string>
  /** By node and partition. */
  readonly replicas: Map<string, Replica>
}

export class ReplicaLog {
  /** The bucket types of the user's own Riak code. */
  customTypes: ReadonlySet<string> = new Set()
  /** Off by default, because only a simulation has a bounded number of writes. */
  recordsValues = false
  readonly #scheduler: Scheduler
  readonly #objects = new Map<string, TrackedObject>()
  readonly #keys = new Map<string, Set<string>>()
  /** For objects of every type: the node of each vnode that has a replica. */
  readonly #holders = new Map<string, Map<string, string>>()
  #latest: TrackedObject | undefined

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler
  }

  listObjects(withValues: boolean): readonly ObjectHistory[] {
    return [...this.#objects.values()].map(({ name, isInternal, states, actors, versions }) => ({
      name,
      isInternal,
      states,
      versions: withValues
        ? [...versions.values()].map((each) => ({ ...each, values: each.values.map(formatValue) }))
        : [],
      coordinators: [...actors.values()],
    }))
  }

  /** Every key that a node has stored in a site's bucket, by bucket type. */
  get keys(): ReadonlyMap<string, ReadonlySet<string>> {
    return this.#keys
  }

  /** The nodes that hold the object that was written last. */
  get latestNodes(): readonly string[] {
    return [...new Set(this.#latest?.states.at(-1)?.replicas.map(({ node }) => node))]
  }

  /** The nodes whose disks hold the object. */
  findNodes({ type, key }: ObjectRef): readonly string[] {
    return [...(this.#holders.get(`${type}/${key}`)?.values() ?? [])]
  }

  record(node: string, change: DiskChange): void {
    if (latin1(change.key.subarray(0, 1)) !== 'o') return
    const key = new KeyReader(change.key)
    const type = latin1(key.part())
    const bucket = latin1(key.part())
    const name = latin1(key.rest())
    const isCustom = this.customTypes.has(decodeName(type)) && !bucket.startsWith('~')
    // Buckets such as `~doctor` belong to no site.
    if (!isCustom && !bucket.startsWith('~'))
      this.#keys.set(type, (this.#keys.get(type) ?? new Set()).add(name))
    const vnode = `${node} ${latin1(change.key)}`
    const holders = this.#holders.get(`${type}/${name}`) ?? new Map<string, string>()
    if (change.kind === 'del') holders.delete(vnode)
    else this.#holders.set(`${type}/${name}`, holders.set(vnode, node))
    if (!isCustom && !observedTypes.has(type)) return
    const { actors, replicas, states, versions } = this.#track(
      isCustom ? decodeName(`${type}/${bucket}/${name}`) : `${type}/${name}`,
      !isCustom && type !== 'posts' && type !== 'comments',
    )
    if (change.kind === 'del') replicas.delete(vnode)
    else {
      const { vclock, values } = decodeObject(change.value)
      const counters = new Map(vclock.map(({ actor, counter }) => [latin1(actor), counter]))
      for (const actor of counters.keys()) if (!actors.has(actor)) actors.set(actor, node)
      const clock = [...actors.keys()].map((actor) => counters.get(actor) ?? 0)
      const replica = { node, clock, siblings: values.length }
      replicas.set(vnode, replica)
      const checksums = values.map(({ value }) => crc32(value)).sort((a, b) => a - b)
      const id = `${clock.join().replace(/(,0)+$/, '')} ${checksums.join()}`
      if (this.recordsValues && !versions.has(id))
        versions.set(id, { ...replica, atMs: this.#scheduler.nowMs, values })
    }
    states.push({ atMs: this.#scheduler.nowMs, replicas: [...replicas.values()] })
  }

  #track(name: string, isInternal: boolean): TrackedObject {
    const object = this.#objects.getOrInsertComputed(name, () => ({
      name,
      isInternal,
      versions: new Map(),
      states: [],
      actors: new Map(),
      replicas: new Map(),
    }))
    this.#latest = object
    return object
  }
}
