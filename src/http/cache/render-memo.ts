/**
 * What the last pages were made of: a page of which nothing has changed is not rendered again. Visitors whom
 * we know get their pages past the page cache, mostly the same ones: rendering and compressing each anew takes
 * five times the CPU for a front page. And a page that has grown old in the cache is only read again.
 *
 * Invariant: a page is given again only where all that it shows was read again, and is the same.
 */

import { LRUCache } from 'lru-cache'

import { isSameData } from '../../kernel/json.ts'
import type { Clock } from '../../kernel/ports.ts'
import { PageBody, type Page } from './cached-page.ts'

/** Their text, uncompressed: a thousand posts. Compressed they take a quarter, which they share with the page cache. */
const madeLatelyBytesMax = 67_108_864

export interface MadeLately {
  /**
   * @param key - the address of the page; one page is kept for each.
   * @param parts - all that it is made of, by identity.
   * @param data - more of it, by what it says: it is read anew for each page.
   */
  page(key: string, parts: readonly unknown[], data: readonly unknown[], make: () => Page): Page
}

interface MadePage {
  readonly parts: readonly unknown[]
  readonly data: readonly unknown[]
  readonly page: Page
  readonly bytes: number
}

/** Nearer to a scheduled publication a page is made anew: other caches are told to keep it for less time. */
const publicationNearMs = 120_000

/** @param share - the part of the usual memory that it may take. */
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
      // The text as long as nobody has asked for it compressed, and the parts.
      kept.set(key, { parts, data, page, bytes: Buffer.byteLength(body) + 4_096 })
      return page
    },
  }
}
