/**
 * Sends objects to another node with their vector clocks, as handoff and replication between data centres do.
 *
 * Source: OpenRiak/riak_kv src/riak_client.erl `repl_push/4` (a put with `asis`).
 */

import { utf8 } from '../../../src/common/encoding/bytes.ts'
import type { Location } from '../../../src/common/cluster/location.ts'
import { bkeyName, KeyReader, rangeUnder } from '../../../src/embedded/objects/disk-keys.ts'
import { decodeObject } from '../../../src/embedded/objects/object-codec.ts'
import { descends } from '../../../src/embedded/objects/vclock.ts'
import type { MemoryNode } from './memory-node.ts'

export type ObjectFilter = (at: Location) => boolean

/** @returns the number of objects that changed. */
export async function replicate(
  from: MemoryNode,
  to: MemoryNode,
  filter: ObjectFilter = () => true,
): Promise<number> {
  const sent = new Set<string>()
  for await (const [diskKey, bytes] of from.disk.scan(rangeUnder(Buffer.from('o')))) {
    const reader = new KeyReader(diskKey)
    const at = { type: reader.part(), bucket: reader.part(), key: reader.rest() }
    if (!filter({ type: utf8(at.type), bucket: utf8(at.bucket), key: utf8(at.key) })) continue
    // Both rings have the same size, so a replica has the same disk key on both nodes.
    const stored = await to.disk.get(diskKey)
    const object = decodeObject(bytes)
    if (stored && descends(decodeObject(stored).vclock, object.vclock)) continue
    await to.node.restore(at, object)
    sent.add(bkeyName(at))
  }
  return sent.size
}
