/**
 * Numbers that only grow, kept in the store for all servers: how far sweeps have come, when a node was last seen away.
 *
 * They are entries of a catalog that no page shows, because of two values a catalog keeps the one with the later
 * clock. A number that is not found is 0, and proves nothing.
 */

import { catalogs, type CatalogRow } from '../../../buckets/indexes/bucket.ts'
import type { Directory } from '../../../buckets/listing-schema.ts'
import { emptyDirectory, putEntries } from '../../../buckets/listing.ts'
import type { ReadUse } from './quorums.ts'
import type { Objects } from './read-merge-write.ts'

/** Key of the time when an export was last imported. Its posts keep their old times, so no query for changes finds them. */
export const restoredMark = 'import/restored'
/** Key of the time of the last cache reset (`../site/local-state.ts`). */
export const cacheResetKey = 'cache/reset'

/** Several numbers in one object, each with a name. */
export class HighMarks {
  readonly #objects: Objects
  readonly #key: string

  /** @param key - `sweep/mark`: of no listing, and of no other marks. */
  constructor(objects: Objects, key: string) {
    this.#objects = objects
    this.#key = key
  }

  /** @throws StoreError */
  async read(use: ReadUse = 'edit'): Promise<ReadonlyMap<string, number>> {
    const found = await this.#objects.read(catalogs, this.#key, use)
    return new Map((found?.value?.entries ?? []).map(({ id, clock }) => [id, clock]))
  }

  /** A number that is as high already stays. @throws StoreError */
  async raise(marks: ReadonlyMap<string, number>): Promise<void> {
    const entries = [...marks].map(([id, clock]) => {
      return { id, sort: '', clock, version: '', present: true, data: { count: 0 } }
    })
    await this.#objects.mergeInto(
      catalogs,
      this.#key,
      putEntries<Directory<CatalogRow>, CatalogRow>(emptyDirectory(), entries),
    )
  }
}

/** One time, epoch ms. */
export class HighMark {
  readonly #marks: HighMarks

  constructor(objects: Objects, key: string) {
    this.#marks = new HighMarks(objects, key)
  }

  /** @throws StoreError */
  async read(use?: ReadUse): Promise<number> {
    return (await this.#marks.read(use)).get('mark') ?? 0
  }

  /** @throws StoreError */
  raise(atMs: number): Promise<void> {
    return this.#marks.raise(new Map([['mark', atMs]]))
  }
}
