/**
 * Worker that generates part of the data that importing `size-posts.ts` would store. It builds values with the store's
 * own functions, reads nothing and writes each object once.
 */

import type { Bucket } from '../../buckets/bucket.ts'
import { catalogs, conditionalDates, postListings } from '../../buckets/indexes/bucket.ts'
import type { CatalogRow, PostRow } from '../../buckets/indexes/bucket.ts'
import { nextClock } from '../../buckets/lattice.ts'
import { emptyDirectory, sortTime } from '../../buckets/listings/listing.ts'
import { pickPostFields, normaliseFields } from '../../buckets/posts/fields/post-fields.ts'
import { newPost, posts as postBucket } from '../../buckets/posts/bucket.ts'
import { makeRevision } from '../../buckets/posts/schema.ts'
import { fromClaims, slugs } from '../../buckets/slugs/bucket.ts'
import { threads } from '../../buckets/threads/bucket.ts'
import { publicThreadName } from '../../mapreduce/rows.ts'
import type { SourcePost } from '../../src/import-export/import/source/import-source.ts'
import { systemActors } from '../../src/common/blog/reserved-names.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { countEntries, locateInCatalog } from '../../src/store/listings/catalog-counts.ts'
import { ClusterState } from '../../src/store/objects/cluster-state.ts'
import { Objects } from '../../src/store/objects/objects.ts'
import { postEntries } from '../../src/store/posts/deriver.ts'
import { History } from '../../src/store/posts/history.ts'
import type { MergedPost } from '../../src/store/posts/merged-post.ts'
import { PostSource } from '../../src/store/posts/post-source.ts'
import { claimRows } from '../../src/store/posts/slugs.ts'
import { MemoryRiakKv } from '../support/memory-riak/memory-riak-kv.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { ListingBuilder } from './listing-builder.ts'
import { NodeObjects } from './node-objects.ts'
import { type PostLength, sizePosts } from './size-posts.ts'
import { exposeToParent } from './worker.ts'

export interface FillOptions {
  readonly dataFolder: string
  readonly posts: number
  readonly length: PostLength
  /** Either the listings of all posts, or the other objects of the even or odd posts. */
  readonly part: 'listings' | 'even' | 'odd'
  /** The actor id of each vnode. */
  readonly actors: readonly string[]
  /** The save time of all objects. */
  readonly nowMs: number
}

export type StoreWriter = {
  fill: (of: FillOptions) => Promise<void>
}

exposeToParent({
  async fill({ dataFolder, posts, length, part, actors, nowMs }) {
    const objects = new NodeObjects(dataFolder, part, actors, nowMs)
    const buildPost = createPostBuilder(nowMs)
    const listings = new Listings(objects, nowMs)
    let n = 0
    for (const post of sizePosts(posts, length)) {
      const isEven = n++ % 2 === 0
      if (part === 'listings') listings.add(await buildPost(post))
      else if (isEven === (part === 'even')) putSources(objects, await buildPost(post))
    }
    if (part === 'listings') listings.end()
    objects.close()
  },
} satisfies StoreWriter)

/** @returns a function that builds a post as the store would first save it. */
function createPostBuilder(nowMs: number): (post: SourcePost) => Promise<MergedPost> {
  const clock = systemClock()
  const log = { write: (): void => undefined }
  const riak = new MemoryRiakKv({ clock, random: seededRandom(2) })
  const cluster = new ClusterState({ riak, clock, isSingleNode: true })
  const objects = new Objects({ riak, site: 'blog', clock, log, cluster })
  const source = new PostSource({ objects, history: new History(objects, log, cluster) })
  return async (post) => {
    const revision = makeRevision({
      parents: [],
      // As in an import, the revision date defaults to the publication date.
      fields: normaliseFields({
        ...pickPostFields(post),
        ...(post.publishedAt === null ? {} : { revisedAt: post.publishedAt }),
      }),
      author: systemActors.importer,
      conflicts: [],
      clock: nextClock(nowMs, []),
      savedAtMs: nowMs,
    })
    return source.complete(
      await source.merged({ ...newPost(post.id, revision), isStartedByToken: false }),
    )
  }
}

const emptyThread = threads.encode(emptyDirectory())

function putSources(objects: NodeObjects, merged: MergedPost): void {
  const { id } = merged.value
  const put = <T>(bucket: Bucket<T>, key: string, value: T): void => {
    const at = { type: bucket.type, bucket: 'blog', key }
    objects.put(at, bucket.encode(value), bucket.indexes(value))
  }
  put(postBucket, id, merged.value)
  for (const { key, claim } of claimRows(merged)) put(slugs, key, fromClaims([claim]))
  objects.put({ type: threads.type, bucket: 'blog', key: publicThreadName(id) }, emptyThread)
}

class Listings {
  readonly #objects: NodeObjects
  readonly #nowMs: number
  readonly #all = new Map<string, { builder: ListingBuilder<PostRow>; times: number[] }>()

  constructor(objects: NodeObjects, nowMs: number) {
    this.#objects = objects
    this.#nowMs = nowMs
  }

  add(merged: MergedPost): void {
    for (const [name, entry] of postEntries(merged)) {
      const existing = this.#all.get(name)
      const listing = existing ?? { builder: this.#begin(name, postListings), times: [] }
      if (existing === undefined) this.#all.set(name, listing)
      listing.times.push(sortTime(entry.sort))
      listing.builder.add(entry)
    }
  }

  /** Flushes the listings and writes their post counts to the catalogs. */
  end(): void {
    const counts = new Map<string, ListingBuilder<CatalogRow>>()
    for (const [name, { builder, times }] of [...this.#all].sort(([a], [b]) => (a < b ? -1 : 1))) {
      const count = countEntries(builder.end())
      const counted = locateInCatalog(name)
      if (counted === undefined) continue
      const { catalog, id, month } = counted
      const into = counts.get(catalog) ?? this.#begin(catalog, catalogs)
      counts.set(catalog, into)
      const dates = times.map((ms): readonly [number, number] => [ms, 1])
      const moments = conditionalDates(dates, { month, nowMs: this.#nowMs })
      const clock = nextClock(this.#nowMs, [])
      into.add({ id, sort: id, clock, version: '', present: true, data: { count, moments } })
    }
    for (const catalog of counts.values()) catalog.end()
  }

  #begin<D>(
    name: string,
    bucket: ConstructorParameters<typeof ListingBuilder<D>>[1],
  ): ListingBuilder<D> {
    const put = (key: string, bytes: Uint8Array): void => {
      this.#objects.put({ type: bucket.type, bucket: 'blog', key }, bytes)
    }
    return new ListingBuilder<D>(name, bucket, put, this.#nowMs)
  }
}
