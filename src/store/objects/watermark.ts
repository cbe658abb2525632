/**
 * Watermarks: monotonic numbers shared through the store, such as sweep progress or the last node failure.
 *
 * Each is the clock of an entry in an internal catalog, whose merge keeps the higher clock. A missing watermark reads
 * as 0, which does not prove that it was never set.
 */

import { catalogs, type CatalogRow } from '../../../buckets/indexes/bucket.ts'
import type { Directory } from '../../../buckets/listing-schema.ts'
import { emptyDirectory, putEntries } from '../../../buckets/listing.ts'
import type { ReadPurpose } from './quorums.ts'
import type { Objects } from './read-merge-write.ts'

/** Key of the last restore time. Restored posts keep their timestamps, so change queries miss them. */
export const restoredAtKey = 'import/restored'
/** Key of the time when the last completed import began (`../backups/import-runs.ts`). */
export const importEndedKey = 'import/ended'
/** Key of the time up to which all saved posts are in the content index. */
export const contentIndexedKey = 'sweep/content-index'
/** Key of the time of the last cache reset (`../site/local-state.ts`). */
export const cacheResetKey = 'cache/reset'

/** Several named watermarks in one object. */
export class Watermarks {
  readonly #objects: Objects
  readonly #key: string

  /** @param key - such as `sweep/mark`. Must not collide with a listing or another watermark. */
  constructor(objects: Objects, key: string) {
    this.#objects = objects
    this.#key = key
  }

  /** @throws StoreError */
  async read(use: ReadPurpose = 'edit'): Promise<ReadonlyMap<string, number>> {
    const found = await this.#objects.read(catalogs, this.#key, use)
    return new Map((found?.value?.entries ?? []).map(({ id, clock }) => [id, clock]))
  }

  /** Raises each watermark unless it is already as high. @throws StoreError */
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

/** The highest of several single watermarks. @throws StoreError */
export async function readLatest(objects: Objects, keys: readonly string[]): Promise<number> {
  const times = await Promise.all(keys.map((key) => new Watermark(objects, key).read('merge')))
  return Math.max(...times)
}

/** A single watermark in epoch ms. */
export class Watermark {
  readonly #marks: Watermarks

  constructor(objects: Objects, key: string) {
    this.#marks = new Watermarks(objects, key)
  }

  /** @throws StoreError */
  async read(use?: ReadPurpose): Promise<number> {
    return (await this.#marks.read(use)).get('mark') ?? 0
  }

  /** @throws StoreError */
  raise(atMs: number): Promise<void> {
    return this.#marks.raise(new Map([['mark', atMs]]))
  }
}
