/**
 * A model of the ring built from probes: its nodes, partition owners and unreachable primaries.
 *
 *     key ──preflist──────▶ partitions 41 c1, 42 c2, 43 c3     the owners, up or down
 *         ──get pr=all────▶ 2 of 3 primaries                   one of the three is down
 *
 * A Protocol Buffers preflist lists owners even when they are down. Liveness is tested by reading a nonexistent key
 * with `pr=all`, which is cheap and fails immediately if a primary is down.
 *
 * A key reveals only n_val partitions. Each probe uses keys that cover every known node, plus a few to discover
 * partitions. About 60 keys map a ring of 64.
 *
 * Invariant: every probe covers each known node. If `limits.ringKeysMax` is too small for that, successive probes do.
 *
 * Source: basho/riak_core src/riak_core_apl.erl (`get_apl_ann_with_pnum` takes all members for up);
 * basho/riak_kv src/riak_kv_get_fsm.erl (`pr_val_unsatisfied` before any vnode is asked).
 */

import { limits } from '../../common/limits.ts'
import type { PreflistEntry } from '../../riak/riak-kv.ts'
import type { PartitionMove } from '../blog/blog.ts'

export type OwnerChange = Omit<PartitionMove, 'ageMs'>

export class RingView {
  /** Partition → its owner. */
  readonly #owners = new Map<number, string>()
  /** Probed key → its partitions. Empty if the cluster does not support preflists. */
  readonly #partitionsByKey = new Map<string, readonly number[]>()
  /** Key → number of primaries that were down at its last probe, if any. */
  #missing = new Map<string, number>()
  /** Owners of the keys whose primaries all responded in the current probe. */
  #present = new Set<string>()
  #nextCandidate = 0
  #round = 0

  /**
   * Keys for the next probe.
   * @param explored - how many to use for discovering partitions.
   */
  nextKeys(explored: number): readonly string[] {
    this.#present = new Set()
    // One failing key is enough to follow an outage, which then costs no more probes than a healthy ring.
    this.#missing = new Map([...this.#missing].slice(0, 1))
    const keys = new Set([...this.#missing.keys(), ...this.#cover()])
    for (let left = explored; left > 0; left--) keys.add(this.#exploringKey())
    return [...keys].slice(0, limits.ringKeysMax)
  }

  /** A probed key whose first primary is on this node. */
  keyStartingAt(node: string): string | undefined {
    for (const [key, [first]] of this.#partitionsByKey)
      if (first !== undefined && this.owner(first) === node) return key
    return undefined
  }

  /** Like `updateOwners`, for a key that later probes can use. */
  recordOwners(key: string, preflist: readonly PreflistEntry[]): readonly OwnerChange[] {
    const partitions = preflist.map(({ partition }) => partition)
    this.#partitionsByKey.set(key, partitions)
    return this.updateOwners(preflist)
  }

  /** @returns the partitions with a new owner, which may not have all their data yet. */
  updateOwners(preflist: readonly PreflistEntry[]): readonly OwnerChange[] {
    const changes: OwnerChange[] = []
    for (const { partition, node, isPrimary } of preflist) {
      // Fallbacks are not owners.
      if (!isPrimary) continue
      const owner = this.#owners.get(partition)
      this.#owners.set(partition, node)
      if (owner !== undefined && owner !== node) changes.push({ partition, from: owner, to: node })
    }
    return changes
  }

  /** @param missing - how many of the key's primaries are down. */
  recordPresence(key: string, missing: number): void {
    if (missing > 0) {
      this.#missing.set(key, missing)
      return
    }
    this.#missing.delete(key)
    for (const node of this.#findOwners(key)) this.#present.add(node)
  }

  owner(partition: number): string | undefined {
    return this.#owners.get(partition)
  }

  /** All known nodes that own partitions, up or not. */
  nodes(): readonly string[] {
    return [...new Set(this.#owners.values())].sort()
  }

  /** Nodes that may be down, because each of their keys lacked a primary in the last probe. */
  suspects(): readonly string[] {
    const owners = [...this.#missing.keys()].flatMap((key) => this.#findOwners(key))
    return [...new Set(owners)].filter((node) => !this.#present.has(node)).sort()
  }

  /**
   * Nodes that may be missing writes although they respond: all of them if they are no majority, and otherwise the owners
   * of keys that lack more primaries than are down, as when the probe has reached both sides of a partition.
   */
  findCutOff(down: readonly string[]): readonly string[] {
    if (2 * down.length >= this.nodes().length) return this.nodes()
    return [...this.#missing].flatMap(([key, missing]) => {
      const owners = this.#findReplicaOwners(key)
      return owners.filter((node) => down.includes(node)).length < missing ? owners : []
    })
  }

  /** Number of primaries of the last probe's keys that are replaced by fallbacks. */
  get fallbacks(): number {
    return [...this.#missing.values()].reduce((sum, missing) => sum + missing, 0)
  }

  /** Whether enough keys were probed to conclude that one node owns all partitions. */
  isSingleNode(): boolean {
    return this.#partitionsByKey.size >= limits.ringFirstKeys && this.nodes().length === 1
  }

  /** A greedy set cover of the known nodes, starting with the key that lacked a primary. */
  #cover(): readonly string[] {
    // Rotate the keys to reach different partitions of each node.
    const round = this.#round++
    const keys = rotated([...this.#partitionsByKey.keys()], round)
    const cover = new Set(this.#missing.keys())
    const uncovered = new Set(this.nodes())
    for (const key of cover) for (const owner of this.#findOwners(key)) uncovered.delete(owner)
    while (uncovered.size > 0) {
      let best: { readonly key: string; readonly met: readonly string[] } | undefined
      for (const key of keys) {
        const met = this.#findOwners(key).filter((owner) => uncovered.has(owner))
        if (met.length > (best?.met.length ?? 0)) best = { key, met }
      }
      if (best === undefined) break
      cover.add(best.key)
      for (const owner of best.met) uncovered.delete(owner)
    }
    const max = limits.ringKeysMax - limits.ringExploredKeys
    return cover.size <= max ? [...cover] : rotated([...cover], round * max).slice(0, max)
  }

  #findOwners(key: string): readonly string[] {
    return [...new Set(this.#findReplicaOwners(key))]
  }

  /** A node appears once for each replica that it holds. */
  #findReplicaOwners(key: string): readonly string[] {
    return (this.#partitionsByKey.get(key) ?? []).flatMap(
      (partition) => this.owner(partition) ?? [],
    )
  }

  /** Returns a new key until all partitions are known and a key starts at each node, then cycles through the known keys. */
  #exploringKey(): string {
    const isFullyMapped = this.#isFullyMapped()
    const at =
      this.#nextCandidate++ % (isFullyMapped ? this.#partitionsByKey.size : limits.ringCandidates)
    return isFullyMapped ? ([...this.#partitionsByKey.keys()][at] ?? candidate(at)) : candidate(at)
  }

  /** The ring size is a power of two, with partitions numbered from 0. */
  #isFullyMapped(): boolean {
    const last = Math.max(0, ...this.#owners.keys())
    if (this.#owners.size < 2 || this.#owners.size < 2 ** Math.ceil(Math.log2(last + 1)))
      return false
    const starts = new Set(
      [...this.#partitionsByKey.values()].map(([first = -1]) => this.owner(first)),
    )
    return this.nodes().every((node) => starts.has(node))
  }
}

/** No object has such a key. */
function candidate(at: number): string {
  return `ring-${at}`
}

function rotated<T>(items: readonly T[], by: number): readonly T[] {
  const at = items.length === 0 ? 0 : by % items.length
  return [...items.slice(at), ...items.slice(0, at)]
}
