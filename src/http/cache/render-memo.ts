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
const memoBytesMax = 67_108_864

export interface RenderMemo {
  /**
   * @param key - the page's path. One page is memoised per key.
   * @param parts - inputs that are compared by identity.
   * @param data - inputs that are compared by value.
   */
  page(key: string, parts: readonly unknown[], data: readonly unknown[], render: () => Page): Page
}

interface MemoEntry {
  readonly parts: readonly unknown[]
  readonly data: readonly unknown[]
  readonly page: Page
  readonly bytes: number
}

/** Pages are re-rendered this close to a scheduled publication, because their `Cache-Control` header changes. */
const publicationNearMs = 120_000

/** @param share - the fraction of the default memory limit to use. */
export function createRenderMemo(clock: Clock, share = 1): RenderMemo {
  const memo = new LRUCache<string, MemoEntry>({
    maxSize: memoBytesMax * share,
    sizeCalculation: ({ bytes }) => bytes,
  })
  return {
    page(key, parts, data, render) {
      const previous = memo.get(key)
      const isSame =
        previous?.parts.length === parts.length &&
        previous.parts.every((part, at) => part === parts[at]) &&
        isSameData(previous.data, data)
      const expiresAtMs = previous?.page.expiresAtMs ?? Infinity
      if (isSame && expiresAtMs - clock.nowMs() > publicationNearMs) return previous.page
      const rendered = render()
      const { body, freshMs, isMissing } = rendered
      if (freshMs !== undefined || isMissing === true || typeof body !== 'string') return rendered
      const page = { ...rendered, body: new PageBody(body) }
      // Count the uncompressed body, plus an allowance for the inputs.
      memo.set(key, { parts, data, page, bytes: Buffer.byteLength(body) + 4_096 })
      return page
    },
  }
}
