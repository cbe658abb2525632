/** Reads, lists and counts subscribers. */

import { termRange } from '../../../buckets/bucket.ts'
import { timeMsMax } from '../../../buckets/lattice.ts'
import {
  missedField,
  subscriberField,
  subscriberObjectKey,
  subscribers,
} from '../../../buckets/subscribers/subscriber.ts'
import { mapConcurrent, prefetch } from '../../common/concurrency/async.ts'
import { collectUnread } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type {
  Announcement,
  Frequency,
  Subscriber,
  Subscribers,
} from '../blog/subscriber-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import { assertReadable } from '../objects/merged-object.ts'
import { isConfirmed, requireKnown } from '../objects/replica-reader.ts'
import { readIndexPage } from './subscriber-index.ts'
import { toSubscriber } from './subscriber-view.ts'
import type { SubscriberRecords } from './subscriber-records.ts'

const undeliveredCountMax = 1_000

export interface SubscriberQueries extends Pick<
  Subscribers,
  'due' | 'lookUp' | 'read' | 'count' | 'page' | 'list' | 'countUndelivered'
> {
  /** Counts the subscribers who await the first attempt for a post, by frequency, and those who await a retry. */
  countWaiting(post: Announcement): Promise<Record<Frequency | 'retrying', number>>
}

export function openSubscriberQueries(
  core: StoreCore,
  records: SubscriberRecords,
): SubscriberQueries {
  const { objects } = core

  const lookUp: Subscribers['lookUp'] = async (reader) => {
    const key = subscriberObjectKey(reader)
    const lookup = await objects.lookUp(subscribers, key, 'mail')
    const found = requireKnown(lookup, 'a subscriber')
    if (found !== undefined) assertReadable(objects.at(subscribers.type, key), found)
    const subscriber = await records.toSubscriberIfKnown(reader, found?.value)
    return { subscriber, isConfirmed: isConfirmed(lookup) }
  }

  return {
    due: records.due,
    lookUp,
    read: async (reader) => (await lookUp(reader)).subscriber,

    count: async (state) =>
      (await collect(records.readersIn(subscriberField, termRange(state)))).size,

    async countWaiting({ id, atMs }) {
      const [each, weekly, retries, missed] = await Promise.all([
        collect(records.due('each', atMs - 1)),
        collect(records.due('weekly', atMs - 1)),
        collect(records.due('retry', timeMsMax)),
        collect(records.readersIn(missedField, { from: id, to: id })),
      ])
      // The retry index does not name the post, so a retry of another post also counts.
      const retrying = [...missed].filter((reader) => retries.has(reader)).length
      return { each: each.size, weekly: weekly.size, retrying }
    },

    async page(request, unread) {
      const { entries, next } = await readIndexPage(core, request)
      const found = await mapConcurrent(entries, limits.storeConcurrency, async ({ id, term }) => {
        const subscriber = toSubscriber(
          id,
          await records.readValue(id).catch(collectUnread(unread, id)),
        )
        return subscriber !== undefined && term.startsWith(`${subscriber.state}/`)
          ? [subscriber]
          : []
      })
      return { subscribers: found.flat(), next }
    },

    async *list(state, { skip, limit } = { skip: 0, limit: Infinity }, unread = []) {
      const readers = new Set<string>()
      for await (const reader of records.readersIn(subscriberField, termRange(state))) {
        if (readers.add(reader).size >= skip + limit) break
      }
      const read = async (reader: string): Promise<Subscriber | undefined> =>
        toSubscriber(reader, await records.readValue(reader).catch(collectUnread(unread, reader)))
      for await (const item of prefetch([...readers].slice(skip), limits.storeConcurrency, read)) {
        if (item?.state === state) yield item
      }
    },

    async countUndelivered({ id, atMs }) {
      const readers = new Set<string>()
      for (const query of [
        records.due('each', atMs - 1),
        records.readersIn(missedField, { from: id, to: id }),
      ]) {
        for await (const reader of query) {
          if (readers.add(reader).size > undeliveredCountMax)
            return { count: undeliveredCountMax, isMore: true }
        }
      }
      return { count: readers.size, isMore: false }
    },
  }
}

async function collect(readers: AsyncIterable<string>): Promise<ReadonlySet<string>> {
  const distinct = new Set<string>()
  for await (const reader of readers) distinct.add(reader)
  return distinct
}
