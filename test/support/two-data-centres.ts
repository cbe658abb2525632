/**
 * Simulates Riak replication between two data centres. Each object is sent with its vector clock and merged on the
 * other side.
 *
 * Source: OpenRiak/riak_kv src/riak_client.erl `repl_push/4` (a put with `asis`).
 */

import { onTestFinished } from 'vitest'
import { KeyReader, partitionRange, type Bkey } from '../../src/embedded/objects/disk-keys.ts'
import { decodeObject } from '../../src/embedded/objects/object-codec.ts'
import { equalObjects, type RiakObject } from '../../src/embedded/objects/riak-object.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { openPbCluster } from './pb-cluster.ts'

type Cluster = Awaited<ReturnType<typeof openPbCluster>>

export interface TwoCentres {
  readonly norths: RiakKv
  readonly souths: RiakKv
  /**
   * Replicates all differing objects in both directions.
   *
   * @param shouldSend - return false to drop an object, which a later full sync delivers.
   * @returns the number of objects that changed.
   */
  replicate(shouldSend?: (type: string, key: string) => boolean): Promise<number>
}

export async function openTwoCentres(): Promise<TwoCentres> {
  const north = await openPbCluster(1, 'north@127.0.0.1')
  onTestFinished(north.close)
  const south = await openPbCluster(1, 'south@127.0.0.1')
  onTestFinished(south.close)
  return {
    norths: firstClient(north),
    souths: firstClient(south),
    async replicate(shouldSend = () => true) {
      const [northObjects, southObjects] = [await readObjects(north), await readObjects(south)]
      return (
        (await push(northObjects, south, southObjects, shouldSend)) +
        (await push(southObjects, north, northObjects, shouldSend))
      )
    },
  }
}

function firstClient({ clients: [client] }: Cluster): RiakKv {
  if (client === undefined) throw new Error('expected one client')
  return client
}

interface StoredObject {
  readonly at: Bkey
  readonly object: RiakObject
}

async function readObjects({ node, disk }: Cluster): Promise<ReadonlyMap<string, StoredObject>> {
  const found = new Map<string, StoredObject>()
  for (let partition = 0; partition < node.ring().size; partition++) {
    for await (const [diskKey, bytes] of disk.scan(partitionRange('o', partition))) {
      const reader = new KeyReader(diskKey)
      const at = { type: reader.part(), bucket: reader.part(), key: reader.rest() }
      const name = [at.type, at.bucket, at.key].map((part) => Buffer.from(part).toString('hex'))
      found.set(name.join(), { at, object: decodeObject(bytes) })
    }
  }
  return found
}

async function push(
  from: ReadonlyMap<string, StoredObject>,
  to: Cluster,
  targetObjects: ReadonlyMap<string, StoredObject>,
  shouldSend: (type: string, key: string) => boolean,
): Promise<number> {
  let pushed = 0
  for (const [name, { at, object }] of from) {
    const existing = targetObjects.get(name)?.object
    if (existing !== undefined && equalObjects(existing, object)) continue
    if (!shouldSend(Buffer.from(at.type).toString(), Buffer.from(at.key).toString())) continue
    await to.node.restore(at, object)
    pushed++
  }
  return pushed
}
