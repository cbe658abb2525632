/** A blog on the two sides of a partition: two stores, whose objects become siblings when the partition heals. */

import { bucketTypes } from '../../buckets/bucket-types.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from './open-blog.ts'
import { patientClock } from './patient-clock.ts'

export interface OtherSide {
  readonly other: Blog
  readonly store: MemoryRiakKv
  /** Hands everything on the other side over to the original store. */
  readonly heal: () => Promise<void>
}

/** Starts a server on a copy of `riak`, with a clock that is ahead. */
export async function splitOff(riak: MemoryRiakKv, aheadMs = 3_600_000): Promise<OtherSide> {
  const base = patientClock()
  const copy = memoryRiak()
  await handOver(riak, copy)
  const other = await blogOn(copy, { clock: { ...base, nowMs: () => base.nowMs() + aheadMs } })
  return { other, store: copy, heal: () => other.settle().then(() => handOver(copy, riak)) }
}

async function handOver(from: MemoryRiakKv, to: MemoryRiakKv): Promise<void> {
  for (const { type } of bucketTypes.filter(({ props }) => props.datatype === undefined)) {
    for (const key of await from.listKeys({ type, bucket: 'blog' })) {
      const at = { type, bucket: 'blog', key }
      for (const sibling of (await from.get(at))?.siblings ?? []) await to.put(at, sibling)
    }
  }
}
