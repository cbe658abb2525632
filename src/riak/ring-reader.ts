/**
 * Reads the owner of every partition from preflists, which show three partitions each.
 *
 * The first read tries keys until it has seen every partition: about 90 for a ring of 64. Later reads need only the keys
 * that showed a new one, about half as many as the ring has partitions.
 *
 * RpbMembershipReq would be one request, but it returns each listener as configured, such as 0.0.0.0, and no node names.
 */

import { monitoringBucket, type Location } from '../common/cluster/location.ts'
import { mapConcurrent } from '../common/concurrency/async.ts'
import { limits } from '../common/limits.ts'
import type { PreflistEntry } from './riak-kv.ts'

/** The default type always exists, and no object has such a key. */
export function locateRingKey(index: number): Location {
  return { type: 'default', bucket: monitoringBucket, key: `ring-${index}` }
}

export class RingReader {
  #keys = Array.from({ length: limits.ringFirstKeys }, (_, index) => index)
  #nextKey: number = limits.ringFirstKeys
  /** From the last read, which may have failed. Undefined for a partition that it has not seen. */
  owners: readonly (string | undefined)[] = []

  /** @throws the errors of `fetchPreflist`. */
  async read(
    fetchPreflist: (at: Location) => Promise<readonly PreflistEntry[]>,
    concurrency: number,
  ): Promise<void> {
    const owners = new Map<number, string>()
    const usefulKeys: number[] = []
    const readKey = async (key: number): Promise<void> => {
      const preflist = await fetchPreflist(locateRingKey(key))
      if (preflist.some(({ partition }) => !owners.has(partition))) usefulKeys.push(key)
      for (const { partition, node, isPrimary } of preflist)
        if (isPrimary) owners.set(partition, node)
    }
    // The size of a ring is a power of two.
    const measureRing = (): number => 2 ** Math.ceil(Math.log2(Math.max(0, ...owners.keys()) + 1))
    let nextKey = this.#nextKey
    try {
      await mapConcurrent(this.#keys, concurrency, readKey)
      while (owners.size < measureRing() && nextKey < limits.ringCandidates)
        await Promise.all(Array.from({ length: concurrency }, () => readKey(nextKey++)))
    } finally {
      this.owners = Array.from({ length: measureRing() }, (_, partition) => owners.get(partition))
    }
    this.#keys = usefulKeys
    this.#nextKey = nextKey
  }
}
