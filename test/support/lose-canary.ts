/** Makes a node look as if it had lost data, on a store whose objects stay intact. */

import { catalogs } from '../../buckets/indexes/bucket.ts'
import { encodeWatermarks } from '../../buckets/indexes/coordination.ts'
import { monitoringBucket } from '../../src/common/cluster/location.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'

/** Records a value that one disk canary does not have. @returns a function that repairs the canary. */
export async function loseCanary(riak: RiakKv): Promise<() => Promise<unknown>> {
  const value = catalogs.encode(encodeWatermarks(new Map([['0', 100]])))
  await riak.put(
    { type: catalogs.type, bucket: 'blog', key: 'ring/disks' },
    { value, contentType: 'application/json' },
  )
  return () =>
    riak.put(
      { type: 'default', bucket: monitoringBucket, key: 'blog/0' },
      { value: Buffer.from('100'), contentType: 'text/plain' },
    )
}
