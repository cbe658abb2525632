/** Keyset pagination over the subscriber index. Imported subscribers share terms, so a cursor is a term plus an id. */

import { termRange } from '../../../buckets/bucket.ts'
import { subscriberField, subscribers } from '../../../buckets/subscribers/subscriber.ts'
import { pageEntries } from '../../riak/index-pages.ts'
import type { Subscribers } from '../blog/subscriber-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import { idOfKey, unknownCursor } from '../objects/keys.ts'

interface IndexEntry {
  readonly id: string
  /** Starts with the state, which may be out of date. */
  readonly term: string
}

export async function readIndexPage(
  { riak, site }: StoreCore,
  { state, limit, cursor }: Parameters<Subscribers['page']>[0],
): Promise<{ readonly entries: readonly IndexEntry[]; readonly next: string | null }> {
  const range = state === undefined ? { from: 'a', to: '~' } : termRange(state)
  const from = cursor === undefined ? range.from : /^([a-z]+\/\d{16}\/)\w+$/.exec(cursor)?.[1]
  if (from === undefined || from < range.from || from > range.to) throw unknownCursor(cursor ?? '')
  const query = {
    type: subscribers.type,
    bucket: site,
    field: subscriberField,
    ...range,
    from,
    returnTerms: true,
  }
  const entries: IndexEntry[] = []
  let position = cursor ?? ''
  for await (const page of pageEntries(riak, query)) {
    for (const { key, term = '' } of page) {
      const id = idOfKey(key)
      if (term + id <= position) continue
      if (entries.length === limit) return { entries, next: position }
      entries.push({ id, term })
      position = term + id
    }
  }
  return { entries, next: null }
}
