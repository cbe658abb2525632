/** Two servers with separate stores and clocks. `heal` exchanges all objects as siblings, as the end of a partition does. */

import { pageKeys } from '../../src/riak/index-pages.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import {
  cheapPasswords,
  type CheapPasswords,
} from '../../src/testing/simulator/world/cheap-passwords.ts'
import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from './open-blog.ts'
import { patientClock } from './patient-clock.ts'

interface Side extends Blog {
  readonly store: MemoryRiakKv
  readonly passwords: CheapPasswords
}

export interface PartitionedBlogs {
  readonly a: Side
  readonly b: Side
  /** Also runs one sweep on each side. */
  readonly heal: () => Promise<void>
}

const types = ['posts', 'revisions', 'slugs', 'indexes', 'comments', 'threads', 'authors', 'tokens']

/** Wall clocks stand still, that of `a` at 12:05. @param skewMs - how far the clock of `b` is ahead. */
export async function partitionedBlogs(skewMs: number): Promise<PartitionedBlogs> {
  const [a, b] = [await openSide(0), await openSide(skewMs)]
  return {
    a,
    b,
    async heal() {
      await Promise.all([a.settle(), b.settle()])
      await replicate(a.store, b.store)
      await replicate(b.store, a.store)
      for (const side of [a, b]) await side.sweeper.sweepOnce(0)
    },
  }
}

async function openSide(skewMs: number): Promise<Side> {
  const clock = { ...patientClock(), nowMs: () => Date.parse('2026-03-10T12:05:00Z') + skewMs }
  const [store, passwords] = [memoryRiak(), cheapPasswords()]
  return { ...(await blogOn(store, { clock, passwords })), store, passwords }
}

export async function replicate(
  from: RiakKv,
  to: RiakKv,
  bucketTypes: readonly string[] = types,
): Promise<void> {
  for (const type of bucketTypes) {
    for await (const keys of pageKeys(from, { type, bucket: 'blog' })) {
      for (const key of keys) {
        const at = { type, bucket: 'blog', key }
        const known = (await to.get(at))?.siblings ?? []
        for (const { value, contentType, indexes } of (await from.get(at))?.siblings ?? []) {
          if (known.some((sibling) => Buffer.compare(sibling.value, value) === 0)) continue
          await to.put(at, { value, contentType, indexes })
        }
      }
    }
  }
}
