/** Stores the progress of outgoing webmentions for each post. */

import { nextClock } from '../../../buckets/lattice.ts'
import { sites } from '../../../buckets/sites/bucket.ts'
import {
  mentionsDueField,
  mentionsPrefix,
  sentMentions,
} from '../../../buckets/webmentions/bucket.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { SentMentions } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { settingsKey } from './sites.ts'

export function openSentMentions({
  riak,
  site,
  objects,
  clock,
  jobRunner,
}: StoreCore): SentMentions {
  return {
    work: jobRunner.lease('send-webmentions'),

    async sinceMs() {
      const setting = (await objects.read(sites, settingsKey, 'expectAbsent'))?.value?.webmentions
      // A register's clock is 1 ms later than the time of its write.
      return setting?.value === 'on' ? setting.clock - 1 : undefined
    },

    async due() {
      const range = { field: mentionsDueField, from: '0', to: String(clock.nowMs()) }
      const ids: string[] = []
      for await (const keys of pageIndex(riak, { type: sites.type, bucket: site, ...range })) {
        ids.push(...keys.map((key) => key.slice(mentionsPrefix.length)))
      }
      return ids
    },

    read: async (id) => (await objects.read(sentMentions, mentionsPrefix + id, 'edit'))?.value,

    async write(id, progress) {
      const key = mentionsPrefix + id
      const found = await objects.read(sentMentions, key, 'edit')
      const at = nextClock(clock.nowMs(), [found?.value?.clock ?? 0])
      await objects.putUnion(sentMentions, key, { ...progress, schema: 1, clock: at }, found)
    },
  }
}
