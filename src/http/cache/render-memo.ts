/**
 * Memoises rendered pages by their inputs. Visitors with a cookie bypass the page cache but mostly get identical pages,
 * and rendering and compressing the home page for each would take five times the CPU time. Expired cache entries
 * benefit too.
 *
 * Invariant: a page is reused only if all its inputs were read again and are unchanged.
 */

import { LRUCache } from 'lru-cache'

import { isSameData } from '../../kernel/json.ts'
import type { Clock } from '../../kernel/ports.ts'
import { PageBody, type Page } from './cached-page.ts'

/** About a thousand posts, uncompressed. The compressed bodies take a quarter of that, shared with the page cache. */
const madeLatelyBytesMax = 67_108_864

export interface MadeLately {
  /**
   * @param key - the page's path. One page is memoised per key.
   * @param parts - inputs that are compared by identity.
   * @param data - inputs that are compared by value.
   */
  page(key: string, parts: readonly unknown[], data: readonly unknown[], make: () => Page): Page
}

interface MadePage {
  readonly parts: readonly unknown[]
  readonly data: readonly unknown[]
  readonly page: Page
  readonly bytes: number
}

/** Pages are re-rendered this close to a scheduled publication, because their `Cache-Control` header changes. */
const publicationNearMs = 120_000

/** @param share - the fraction of the default memory limit to use. */
export function createMadeLately(clock: Clock, share = 1): MadeLately {
  const kept = new LRUCache<string, MadePage>({
    maxSize: madeLatelyBytesMax * share,
    sizeCalculation: ({ bytes }) => bytes,
  })
  return {
    page(key, parts, data, make) {
      const known = kept.get(key)
      const isSame =
        known?.parts.length === parts.length &&
        known.parts.every((part, at) => part === parts[at]) &&
        isSameData(known.data, data)
      const expiresAtMs = known?.page.expiresAtMs ?? Infinity
      if (isSame && expiresAtMs - clock.nowMs() > publicationNearMs) return known.page
      const made = make()
      const { body, freshMs, isMissing } = made
      if (freshMs !== undefined || isMissing === true || typeof body !== 'string') return made
      const page = { ...made, body: new PageBody(body) }
      // Count the uncompressed body, plus an allowance for the inputs.
      kept.set(key, { parts, data, page, bytes: Buffer.byteLength(body) + 4_096 })
      return page
    },
  }
}
