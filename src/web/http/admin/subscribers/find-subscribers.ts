/** Searches the subscribers of every state. No index has their email addresses, so a search reads the records. */

import { hashEmail } from '../../../../../buckets/subscribers/reader.ts'
import { containsAll, parseSearchTerms } from '../../../../common/encoding/text.ts'
import { collectUnread } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import type { Subscriber } from '../../../../store/blog/blog.ts'
import type { AppContext } from '../../context/app-context.ts'

/** The number of records that are read at a time. A search pauses once it has found as many. */
const batchLength = 200

export interface SubscriberList {
  readonly people: readonly Subscriber[]
  readonly unread: readonly string[]
  /** The cursor that continues a search, or null if it has read every record. */
  readonly next: string | null
}

/** A complete address is looked up directly, so that it is on the first page however long the list is. */
export async function findSubscribers(
  { blog: { subscribers }, clock }: Pick<AppContext, 'blog' | 'clock'>,
  find: string,
  cursor: string | undefined,
): Promise<SubscriberList> {
  const untilMs = clock.monotonicMs() + limits.queueSearchMs
  const terms = parseSearchTerms(find)
  const unread: string[] = []
  const id = hashEmail(find)
  const exact =
    cursor === undefined && (await subscribers.read(id).catch(collectUnread(unread, id)))
  const people = new Map(exact ? [[id, exact]] : [])
  let next = cursor ?? null
  do {
    const page = await subscribers.page(
      { limit: batchLength, ...(next !== null && { cursor: next }) },
      unread,
    )
    for (const each of page.subscribers)
      if (containsAll([each.email], terms)) people.set(each.reader, each)
    next = page.next
  } while (next !== null && people.size < batchLength && clock.monotonicMs() < untilMs)
  return { people: [...people.values()], unread: [...new Set(unread)], next }
}
