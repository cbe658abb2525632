/**
 * Mocks the ring as seen over Protocol Buffers. Preflists name a key's owners even if they are down, and a read
 * fails if fewer primaries are up than it requires. The hash function differs from Riak's.
 *
 * Observed on Riak 3.2.3 with one and two of three nodes stopped.
 */

import { OperationError, QuorumUnmetError } from '../../src/common/errors.ts'
import type { PreflistEntry, RiakKv } from '../../src/riak/riak-kv.ts'
import { interceptRiak, type Hooks } from './intercept-riak.ts'

export interface FakeRing {
  readonly down: Set<string>
  /** Nodes that are considered up but never respond. */
  readonly silent: Set<string>
  /** The owner of each partition. Tests may modify it. */
  readonly owners: string[]
  preflist(key: string): readonly PreflistEntry[]
  /** Counts the key's primaries that are down. */
  missing(key: string): number
}

export function fakeRing(size: number, nodes: readonly string[]): FakeRing {
  const owners = Array.from({ length: size }, (_, partition) => nodes[partition % nodes.length]!)
  const down = new Set<string>()
  const preflist = (key: string): readonly PreflistEntry[] => {
    const first = hash(key) % size
    return [0, 1, 2].map((step) => {
      const partition = (first + step) % size
      return { partition, node: owners[partition]!, isPrimary: true }
    })
  }
  return {
    down,
    silent: new Set<string>(),
    owners,
    preflist,
    missing: (key) => preflist(key).filter(({ node }) => down.has(node)).length,
  }
}

/** Wraps a store so that it uses this ring. Keys of preflist requests are appended to `requestedKeys`. */
export function onRing(riak: RiakKv, ring: FakeRing, requestedKeys: string[] = []): RiakKv {
  const preflist: Hooks['preflist'] = async (next, at) => {
    // Propagate any fault injected into the store.
    await next()
    requestedKeys.push(at.key)
    return ring.preflist(at.key)
  }
  const get: Hooks['get'] = async (next, at, options) => {
    const found = await next()
    const pr = options?.firstOwnerOnly === true ? 1 : options?.pr
    if (pr === undefined) return found
    const required = typeof pr === 'number' ? pr : pr === 'all' ? 3 : 2
    const primaries = ring.preflist(at.key).slice(0, options?.firstOwnerOnly === true ? 1 : 3)
    const up = primaries.filter(({ node }) => !ring.down.has(node))
    if (up.length < required) {
      throw new QuorumUnmetError({ operation: 'read', required, answered: up.length })
    }
    if (up.filter(({ node }) => !ring.silent.has(node)).length < required) {
      throw new OperationError('BLOG_TIMEOUT', 'get: no answer in time')
    }
    return found
  }
  return interceptRiak(riak, { preflist, get })
}

function hash(text: string): number {
  let value = 0x811c9dc5
  for (const byte of new TextEncoder().encode(text)) {
    value = Math.imul(value ^ byte, 0x01000193) >>> 0
  }
  return value
}

/** The owners that Riak 3.2.4 chooses for 64 partitions on three nodes, by claim algorithm. */
export const threeNodeOwners: Readonly<Record<'v2' | 'v4', readonly string[]>> = {
  v2: '1223122312231223122312331233123312331233123112311231123112311231'.split(''),
  v4: '1123123123123123123123123123123123123123123123123123123123123123'.split(''),
}
