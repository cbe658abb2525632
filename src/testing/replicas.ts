/** Inspects the nodes' disks without sending a request. */

import { bucketTypes } from '../../buckets/bucket-types.ts'
import { posts } from '../../buckets/posts/bucket.ts'
import { isReference, postSchema } from '../../buckets/posts/schema.ts'
import { objectKey } from '../embedded/objects/disk-keys.ts'
import { decodeObject } from '../embedded/objects/object-codec.ts'
import { descends } from '../embedded/objects/vclock.ts'
import { latin1 } from '../kernel/bytes.ts'
import { classifyReplica } from '../simulator/model/replicas.ts'
import { readReplicas } from '../simulator/world/storage.ts'
import type { World } from '../simulator/world/world.ts'
import type { PostHead, PostReplica } from './types.ts'

export async function readPostReplicas(world: World, id: string): Promise<readonly PostReplica[]> {
  const bucket = Buffer.from(world.server(0).blog.site)
  const at = { type: Buffer.from(posts.type), bucket, key: Buffer.from(id) }
  const found = []
  for (const { host, disk, riak } of world.cluster.members) {
    for (const [partition, owner] of riak?.ring().owners.entries() ?? []) {
      const bytes = await disk.get(objectKey(partition, at))
      if (bytes === undefined) continue
      found.push({
        node: host.name,
        partition,
        isPrimary: owner === riak?.name,
        ...decodeObject(bytes),
      })
    }
  }
  const actors = [
    ...new Set(found.flatMap(({ vclock }) => vclock.map(({ actor }) => latin1(actor)))),
  ]
  return found
    .map(({ vclock, ...replica }) => ({
      ...replica,
      clock: actors.map((name) => vclock.find(({ actor }) => latin1(actor) === name)?.counter ?? 0),
      siblings: replica.values.length,
    }))
    .map(({ values, ...replica }, _index, all) => ({
      ...replica,
      state: classifyReplica(replica, all),
      siblings: values.map(({ value, isTombstone }) => ({
        heads: isTombstone ? [] : parseHeads(value),
      })),
    }))
}

function parseHeads(value: Uint8Array): readonly PostHead[] {
  const { heads } = postSchema.parse(JSON.parse(Buffer.from(value).toString()))
  return heads.map((head) => {
    if (isReference(head)) return { revision: head.id, fields: undefined }
    const { title, body, status } = head.fields
    return { revision: head.id, fields: { title, body, status } }
  })
}

/** Names an object of the blog that does not have exactly `n_val` equal replicas, if there is one. */
export async function findUnrepairedObject({ cluster }: World): Promise<string | undefined> {
  for (const [key, replicas] of await readReplicas(cluster.members.map(({ disk }) => disk))) {
    const parts = key.split(/\0./s)
    const props = bucketTypes.find(({ type }) => type === parts[0])?.props
    if (props === undefined) continue
    const agree = replicas.every((one) =>
      replicas.every((other) => descends(one.vclock, other.vclock)),
    )
    if (!agree || replicas.length !== props.n_val) return parts.join('/')
  }
  return undefined
}
