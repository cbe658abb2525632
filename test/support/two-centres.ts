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
  replicate(mayGo?: (type: string, key: string) => boolean): Promise<number>
}

export async function openTwoCentres(): Promise<TwoCentres> {
  const north = await openPbCluster(1, 'north@127.0.0.1')
  onTestFinished(north.close)
  const south = await openPbCluster(1, 'south@127.0.0.1')
  onTestFinished(south.close)
  return {
    norths: clientOf(north),
    souths: clientOf(south),
    async replicate(mayGo = () => true) {
      const [ofNorth, ofSouth] = [await objectsOf(north), await objectsOf(south)]
      return (
        (await push(ofNorth, south, ofSouth, mayGo)) + (await push(ofSouth, north, ofNorth, mayGo))
      )
    },
  }
}

function clientOf({ clients: [client] }: Cluster): RiakKv {
  if (client === undefined) throw new Error('expected one client')
  return client
}

interface Held {
  readonly at: Bkey
  readonly object: RiakObject
}

async function objectsOf({ node, disk }: Cluster): Promise<ReadonlyMap<string, Held>> {
  const found = new Map<string, Held>()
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
  from: ReadonlyMap<string, Held>,
  to: Cluster,
  there: ReadonlyMap<string, Held>,
  mayGo: (type: string, key: string) => boolean,
): Promise<number> {
  let pushed = 0
  for (const [name, { at, object }] of from) {
    const held = there.get(name)?.object
    if (held !== undefined && equalObjects(held, object)) continue
    if (!mayGo(Buffer.from(at.type).toString(), Buffer.from(at.key).toString())) continue
    await to.node.restore(at, object)
    pushed++
  }
  return pushed
}
