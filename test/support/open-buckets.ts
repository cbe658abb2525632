/** Bucket types and properties over a disk, without a node. */

import { Buckets } from '../../src/embedded/ring/buckets.ts'
import { ClusterMetadata } from '../../src/embedded/ring/cluster-metadata.ts'
import type { Disk } from '../../src/common/ports.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'

export async function openBuckets(disk: Disk = new MemoryDisk(), node = 'a'): Promise<Buckets> {
  const metadata = new ClusterMetadata(disk, seededRandom(3), node)
  await metadata.load()
  return new Buckets(metadata, () => node)
}
