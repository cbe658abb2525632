/** Opens an embedded node with an in-memory disk and a fake clock. */

import { openRiakNode, type EmbeddedRiakNode } from '../../src/embedded/node/node.ts'
import type { NodeOptions } from '../../src/embedded/node/node-options.ts'
import type { PropValue } from '../../src/embedded/ring/bucket-props.ts'
import type { BucketId } from '../../src/embedded/objects/requests.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'
import { fakeClock, type FakeClock } from './fake-clock.ts'

export interface OpenedNode {
  readonly node: EmbeddedRiakNode
  readonly clock: FakeClock
  readonly disk: NodeOptions['disk']
}

export async function openEmbedded(options: Partial<NodeOptions> = {}): Promise<OpenedNode> {
  const clock = fakeClock()
  const disk = options.disk ?? new MemoryDisk()
  const node = await openRiakNode({
    name: 'dev1@127.0.0.1',
    clock,
    random: seededRandom(11),
    log: { write: () => undefined },
    ...options,
    disk,
  })
  return { node, clock, disk }
}

export async function withType(
  node: EmbeddedRiakNode,
  type: string,
  props: Readonly<Record<string, PropValue>> = {},
): Promise<void> {
  await node.bucketTypes.create(type, new Map(Object.entries(props)))
  await node.bucketTypes.activate(type)
}

export function bucketId(type: string, bucket: string): BucketId {
  return { type: Buffer.from(type), bucket: Buffer.from(bucket) }
}

export const bytes = (text: string): Uint8Array => Buffer.from(text)
export const text = (of: Uint8Array): string => Buffer.from(of).toString()
