/** The production save and merge code on a map of objects: one side of a partition, without a cluster. */

import type { Bucket } from '../../../buckets/bucket.ts'
import { KeyedQueue } from '../../../src/common/concurrency/async.ts'
import { ignoreUnsettled } from '../../../src/common/errors.ts'
import type { Posts } from '../../../src/store/blog/blog.ts'
import { unsettled, type ClusterState } from '../../../src/store/objects/cluster-state.ts'
import type { Objects } from '../../../src/store/objects/objects.ts'
import { History } from '../../../src/store/posts/history.ts'
import type { MergedPost } from '../../../src/store/posts/merged-post.ts'
import { PostSource } from '../../../src/store/posts/post-source.ts'
import { PostWriter } from '../../../src/store/posts/post-writer.ts'
import { openPosts, type PostsOptions } from '../../../src/store/posts/posts.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { realClock } from '../real-clock.ts'

interface StoredObject {
  readonly bucket: Bucket<unknown>
  readonly value: unknown
}

export type Replica = Map<string, StoredObject>

function store(replica: Replica, key: string, { bucket, value }: StoredObject): void {
  const before = replica.get(key)?.value ?? value
  replica.set(key, { bucket, value: before === value ? value : bucket.merge(before, value) })
}

/** @param type - replicates only this bucket type. */
export function replicate(from: Replica, to: Replica, type?: string): Replica {
  const merged = new Map(to)
  for (const [key, object] of from) {
    if (type === undefined || object.bucket.type === type) store(merged, key, object)
  }
  return merged
}

interface Server extends Posts {
  /** Whether the post leaves out a save whose base is unreadable. */
  hasWaitingSave(id: string): Promise<boolean>
}

/**
 * A server with empty caches, for which "not found" proves nothing. It derives no slugs or listings.
 *
 * @param isCutOff - more than one node is unreachable.
 */
export function openServer(
  replica: Replica,
  nowMs: number,
  seed: number,
  isCutOff: boolean,
): Server {
  const read = (_bucket: unknown, key: string) => {
    const value = replica.get(key)?.value
    return Promise.resolve(value && { value, isUniform: true, unreadable: [] })
  }
  const put = (bucket: Bucket<unknown>, key: string, value: unknown) => {
    store(replica, key, { bucket, value })
    return read(bucket, key)
  }
  const mayExist = () => Promise.resolve(true)
  const objects = {
    mayExist,
    read,
    readSource: read,
    find: async (bucket: unknown, key: string) => (await read(bucket, key)) ?? reject(),
    put,
    putWithoutReturn: put,
  } as unknown as Objects
  const cluster = {
    isSettled: () => false,
    mayMissWrites: () => isCutOff,
    verifySettled: () => Promise.resolve(false),
    assertSettled: reject,
    assertSteady: reject,
  } as unknown as ClusterState
  const ignore = (): void => undefined
  const log = { write: ignore }
  const history = new History(objects, log, cluster)
  const parts = {
    clock: { ...realClock(), nowMs: () => nowMs },
    random: seededRandom(seed),
    source: new PostSource({ objects, history }),
    queue: new KeyedQueue(),
    deriver: { isDue: () => false, derive: (merged: MergedPost) => Promise.resolve({ merged }) },
    absence: { assertAbsent: reject },
    events: { emit: ignore },
    objects,
    history,
    cluster,
    log,
  } as unknown as PostsOptions & ConstructorParameters<typeof PostWriter>[0]
  return {
    ...openPosts({ ...parts, writer: new PostWriter(parts) }),
    hasWaitingSave: async (id) =>
      (await parts.source.read(id, 'edit').catch(ignoreUnsettled))?.merged?.view.waiting !==
      undefined,
  }
}

const partitioned = unsettled('an object')
const reject = () => Promise.reject(partitioned)
