/** Inspects the nodes' disks without sending a request. */

import { bucketTypes } from '../../buckets/bucket-types.ts'
import { posts } from '../../buckets/posts/bucket.ts'
import { isReference, postSchema } from '../../buckets/posts/schema.ts'
import { objectKey } from '../embedded/objects/disk-keys.ts'
import { decodeObject } from '../embedded/objects/object-codec.ts'
import { descends } from '../embedded/objects/vclock.ts'
import { latin1 } from '../common/encoding/bytes.ts'
import { classifyReplica } from './simulator/model/replicas.ts'
import { readReplicas } from './simulator/world/storage.ts'
import type { World } from './simulator/world/world.ts'
import type { PostHead, PostReplica } from './types.ts'

function locatePost(world: World, id: string) {
  if (world.servers.length === 0)
    throw new Error(
      'a cluster with servers: 0 has no posts: use the get() or preflist() of a client',
    )
  const bucket = Buffer.from(world.server(0).blog.site)
  return { type: Buffer.from(posts.type), bucket, key: Buffer.from(id) }
}

/** The nodes that own a post's primary partitions, or hold a replica as a fallback. */
export async function findReplicaNodes(world: World, id: string): Promise<readonly string[]> {
  const { members } = world.cluster
  const holders = (await readPostReplicas(world, id)).map(({ node }) => node)
  const [claimant] = members
  if (claimant?.riak === undefined || holders.length === 0)
    throw new Error(`no node has a post with the id ${id}`)
  const owners = world.cluster.findOwners(claimant, world.server(0).blog.site, {
    type: 'posts',
    key: id,
  })
  return members
    .filter((node) => holders.includes(node.host.name) || owners.includes(node))
    .map(({ host }) => host.name)
}

export async function readPostReplicas(world: World, id: string): Promise<readonly PostReplica[]> {
  const at = locatePost(world, id)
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
  ].sort()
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

/** Names an object that awaits handoff or anti-entropy, because it does not have exactly `n_val` equal replicas. */
export async function findUnrepairedObject({ cluster }: World): Promise<string | undefined> {
  // Both run only between nodes. On a single node, an object written with `n_val=1` keeps one replica until it is read.
  if (cluster.members.length === 1) return undefined
  for (const [key, replicas] of await readReplicas(cluster.members.map(({ disk }) => disk))) {
    const parts = key.split(/\0./s)
    const [type = Buffer.of(), bucket = Buffer.of()] = parts.map((part) =>
      Buffer.from(part, 'latin1'),
    )
    const count = cluster.replicaLog.customTypes.has(type.toString())
      ? cluster.members[0]?.riak?.buckets.props({ type, bucket }).get('n_val')
      : bucketTypes.find((each) => each.type === parts[0])?.props.n_val
    if (count === undefined) continue
    const agree = replicas.every((one) =>
      replicas.every((other) => descends(one.vclock, other.vclock)),
    )
    if (!agree || replicas.length !== count) return parts.join('/')
  }
  return undefined
}
