/**
 * Watermarks: monotonic numbers shared through the store, such as sweep progress or the last node failure.
 *
 * A missing watermark reads as 0, which does not prove that it was never set.
 */

import { catalogs } from '../../../buckets/indexes/bucket.ts'
import {
  encodeWatermarks,
  parseWatermarks,
  type WatermarkValues,
} from '../../../buckets/indexes/coordination.ts'
import type { ReadPurpose } from './quorums.ts'
import type { Objects } from './objects.ts'

/** Key of the last restore time. Restored posts keep their timestamps, so change queries miss them. */
export const restoredAtKey = 'import/restored'
/** Key of the time when the last completed import began (`../backups/import-runs.ts`). */
export const importEndedKey = 'import/ended'
/** Key of the time up to which all saved posts are in the content index. */
export const contentIndexedKey = 'sweep/content-index'
/** The same for the index's `fields` terms. */
export const fieldsIndexedKey = 'sweep/field-index'
/** Key of the time of the last cache reset (`../site/local-state.ts`). */
export const cacheResetKey = 'cache/reset'

/** The name under which `Watermark` stores its value. */
export const singleMarkName = 'mark'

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
  async read(use: ReadPurpose = 'edit'): Promise<WatermarkValues> {
    const found = await this.#objects.read(catalogs, this.#key, use)
    return parseWatermarks(found?.value)
  }

  /**
   * Raises each watermark unless it is already as high.
   * @throws StoreError
   */
  async raise(marks: WatermarkValues): Promise<void> {
    await this.#objects.mergeInto(catalogs, this.#key, encodeWatermarks(marks))
  }
}

/**
 * The highest of several single watermarks.
 * @throws StoreError
 */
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
    return (await this.#marks.read(use)).get(singleMarkName) ?? 0
  }

  /** @throws StoreError */
  raise(atMs: number): Promise<void> {
    return this.#marks.raise(new Map([[singleMarkName, atMs]]))
  }
}
