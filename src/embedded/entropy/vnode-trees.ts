/**
 * The hash trees of this node's vnodes: built from the disk once, then updated by every write.
 *
 *     partition ──▶ "first/n" ──▶ tree        the keys whose first primary is `first`, of buckets with N = n
 *
 * A write while a tree is being built may count twice or not at all. The tree is then wrong in one segment: an
 * exchange finds no key that differs there, and has the tree rebuilt (`entropy-manager.ts`).
 *
 * Source: basho/riak_kv src/riak_kv_index_hashtree.erl.
 */

import { nextTurn } from '../../common/concurrency/async.ts'
import type { Clock } from '../../common/ports.ts'
import { firstPrimary, hashKey } from '../ring/preflist.ts'
import type { Buckets } from '../ring/buckets.ts'
import type { VnodeBackend } from '../vnode/backend.ts'
import type { Bkey } from '../objects/disk-keys.ts'
import { tryDecodeObject } from '../objects/object-codec.ts'
import type { RiakObject } from '../objects/riak-object.ts'
import type { Vclock } from '../objects/vclock.ts'

export interface VnodeTrees {
  readonly trees: ReadonlyMap<string, HashTree>
  /** Epoch ms. */
  readonly builtMs: number
}

/** One object in an exchange. */
export interface TreeEntry {
  readonly at: Bkey
  readonly hash: number
}

interface BuiltTrees {
  readonly trees: Map<string, HashTree>
  builtMs: number | undefined
}

export interface TreesOptions {
  readonly backend: VnodeBackend
  readonly buckets: Buckets
  readonly ringSize: number
  readonly clock: Clock
}

/** Objects read between yields to the event loop. */
const sliceObjects = 500

export class PartitionTrees {
  readonly #options: TreesOptions
  readonly #byPartition = new Map<number, BuiltTrees>()

  constructor(options: TreesOptions) {
    this.#options = options
  }

  /** @returns undefined if the partition's trees have not been built. */
  get(partition: number): VnodeTrees | undefined {
    const built = this.#byPartition.get(partition)
    return built?.builtMs === undefined ? undefined : { trees: built.trees, builtMs: built.builtMs }
  }

  recordChange(
    partition: number,
    at: Bkey,
    before: RiakObject | undefined,
    after: RiakObject | undefined,
  ): void {
    const built = this.#byPartition.get(partition)
    if (built === undefined) return
    const found = this.#locate(at)
    if (found === undefined) return
    const tree = built.trees.getOrInsertComputed(found.id, emptyTree)
    if (before !== undefined) toggle(tree, found.location, before.vclock)
    if (after !== undefined) toggle(tree, found.location, after.vclock)
  }

  /** Builds a partition's trees from the disk and replaces the old ones. */
  async build(partition: number, shouldContinue: () => boolean): Promise<void> {
    const { clock } = this.#options
    const built: BuiltTrees = { trees: new Map(), builtMs: undefined }
    this.#byPartition.set(partition, built)
    for await (const { at, object } of this.#objects(partition)) {
      const found = this.#locate(at)
      if (found !== undefined)
        toggle(built.trees.getOrInsertComputed(found.id, emptyTree), found.location, object.vclock)
      if (!shouldContinue()) return
    }
    built.builtMs = clock.nowMs()
  }

  invalidate(partition: number): void {
    this.#byPartition.delete(partition)
  }

  /** The objects in some segments of one tree, read from the disk. */
  async entries(
    partition: number,
    id: string,
    segments: ReadonlySet<number>,
  ): Promise<readonly TreeEntry[]> {
    const entries: TreeEntry[] = []
    for await (const { at, object } of this.#objects(partition)) {
      const found = this.#locate(at)
      if (found === undefined || found.id !== id || !segments.has(found.location.segment)) continue
      entries.push({ at, hash: hashClock(found.location.seed, object.vclock) })
    }
    return entries
  }

  /** Serialises the trees on a clean shutdown. After a crash they are rebuilt. */
  save(): readonly { readonly partition: number; readonly text: string }[] {
    return [...this.#byPartition].flatMap(([partition, { trees, builtMs }]) => {
      if (builtMs === undefined) return []
      const saved = [...trees].map(([id, tree]) => [id, toBase64(tree)])
      return [{ partition, text: JSON.stringify({ builtMs, trees: saved }) }]
    })
  }

  load(partition: number, text: string): void {
    const { builtMs, trees } = JSON.parse(text) as { builtMs: number; trees: [string, string][] }
    const loaded = trees.map(([id, words]) => [id, fromBase64(words)] as const)
    this.#byPartition.set(partition, { trees: new Map(loaded), builtMs })
  }

  #locate(at: Bkey): { readonly id: string; readonly location: TreeLocation } | undefined {
    const { buckets, ringSize } = this.#options
    const settings = buckets.settings(at)
    if (settings === undefined) return undefined
    const hash = hashKey(at, at.key, settings.keyFun)
    const id = `${firstPrimary(hash, ringSize)}/${settings.nVal}`
    return { id, location: locateInTree(hash) }
  }

  async *#objects(partition: number): AsyncGenerator<{ at: Bkey; object: RiakObject }> {
    const { backend, clock } = this.#options
    let read = 0
    for await (const { at, bytes } of backend.objects(partition)) {
      if (++read % sliceObjects === 0) await nextTurn(clock)
      // Treat a corrupt object as missing, so that another replica repairs it.
      const object = tryDecodeObject(bytes)
      if (object !== undefined) yield { at, object }
    }
  }
}

/** Big-endian, on every machine. */
function toBase64(tree: HashTree): string {
  const bytes = Buffer.allocUnsafe(tree.length * 4)
  for (const [at, word] of tree.entries()) bytes.writeUInt32BE(word, at * 4)
  return bytes.toString('base64')
}

function fromBase64(text: string): HashTree {
  const bytes = Buffer.from(text, 'base64')
  return emptyTree().map((_, at) => (at * 4 + 4 <= bytes.length ? bytes.readUInt32BE(at * 4) : 0))
}

/*
 * A 4 KB hash tree over a vnode's objects. Vnodes compare trees to detect divergence.
 *
 *     key ──SHA-1──▶ first primary (the tree) │ segment (0–1023) │ seed
 *     segment = XOR over its objects of mix(seed, clock)
 *
 * XOR removes an object the same way it adds one, so a tree follows every write without reading the disk, and the order
 * of writes does not matter. Two clocks with the same hash (1 in 2^32) hide a difference until either changes.
 *
 * Invariant: a tree is the XOR over all objects of the vnode, whatever was written and removed before.
 *
 * Source: martinsumner/kv_index_tictactree src/leveled_tictac.erl.
 */

const segmentCount = 1_024

/** One 32-bit hash per segment. */
export type HashTree = Uint32Array

export function emptyTree(): HashTree {
  return new Uint32Array(segmentCount)
}

/** An object's location in a tree, derived from its ring hash. */
export interface TreeLocation {
  readonly segment: number
  readonly seed: number
}

/** @param hash - `hashKey`, 20 bytes; its first bytes choose the tree. */
function locateInTree(hash: Buffer): TreeLocation {
  return { segment: hash.readUInt16BE(4) % segmentCount, seed: hash.readUInt32BE(8) }
}

function scramble(word: number): number {
  let mixed = Math.imul(word ^ (word >>> 16), 0x85eb_ca6b)
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2_ae35)
  return (mixed ^ (mixed >>> 16)) >>> 0
}

/** Hashes a vector clock, ignoring timestamps and the order of its entries. */
function hashClock(seed: number, clock: Vclock): number {
  let sum = 0
  for (const { actor, counter } of clock) {
    let word = seed ^ counter
    for (const byte of actor) word = Math.imul(word ^ byte, 0x0100_0193)
    sum ^= scramble(word)
  }
  return scramble(sum ^ seed)
}

/** Adds an object to the tree, or removes it. */
function toggle(tree: HashTree, { segment, seed }: TreeLocation, clock: Vclock): void {
  tree[segment] = ((tree[segment] ?? 0) ^ hashClock(seed, clock)) >>> 0
}
