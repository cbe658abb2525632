/** Stores the progress of outgoing webmentions for each post. */

import { nextClock } from '../../../buckets/lattice.ts'
import { isPublic } from '../../../buckets/posts/fields/post-fields.ts'
import { sites } from '../../../buckets/sites/bucket.ts'
import {
  hashMentionedContent,
  mentionsDueField,
  mentionsPrefix,
  nothingSent,
  sentMentions,
  type MentionProgress,
} from '../../../buckets/webmentions/bucket.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { PostView, SentMentions } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import { readIndexedObject } from '../objects/index-pagination.ts'
import { readLatest, restoredAtKey } from '../objects/watermark.ts'
import type { PostSource } from '../posts/post-source.ts'
import { settingsKey } from '../site/sites.ts'

/** A stored completion time may miss changes from this long before it. */
const overlapMs = 120_000

export interface InternalSentMentions extends SentMentions {
  /** Records that a restored post is not announced until it is edited. The restore may enable Webmentions later. */
  skipAnnouncement(post: PostView): Promise<void>
}

export function openSentMentions(
  { riak, site, objects, clock, cluster, jobRunner }: StoreCore,
  source: PostSource,
): InternalSentMentions {
  const work = jobRunner.lease('send-webmentions')

  const sinceMs = async (): Promise<number | undefined> => {
    const setting = (await objects.read(sites, settingsKey, 'expectAbsent'))?.value?.webmentions
    // A register's clock is 1 ms later than the time of its write.
    return setting?.value === 'on' ? setting.clock - 1 : undefined
  }

  const write = async (id: string, progress: MentionProgress): Promise<void> => {
    const key = mentionsPrefix + id
    const found = await objects.read(sentMentions, key, 'edit')
    const at = nextClock(clock.nowMs(), [found?.value?.clock ?? 0])
    await objects.putUnion(sentMentions, key, { ...progress, schema: 1, clock: at }, found)
  }

  return {
    work,
    sinceMs,
    write,

    async floorMs() {
      const doneMs = await work.doneMs()
      if (doneMs > 0) return doneMs - overlapMs
      // Restored posts may be stored without being marked as skipped. Later restores must not move the floor.
      const restoredMs = await readLatest(objects, [restoredAtKey])
      if (cluster.isSettled()) await work.done(Math.max(1, restoredMs))
      return restoredMs - overlapMs
    },

    async readPost(id) {
      const read = await readIndexedObject(() => source.find(id, 'edit'))
      return typeof read === 'string' ? undefined : read.merged?.post
    },

    async skipAnnouncement(post) {
      if (isPublic(post, clock.nowMs()) && post.startedBy !== systemActors.importer)
        await write(post.id, { ...nothingSent, version: hashMentionedContent(post) })
    },

    async due() {
      const range = { field: mentionsDueField, from: '0', to: String(clock.nowMs()) }
      const ids: string[] = []
      for await (const keys of pageIndex(riak, { type: sites.type, bucket: site, ...range })) {
        ids.push(...keys.map((key) => key.slice(mentionsPrefix.length)))
      }
      return ids
    },

    async read(id) {
      const lookup = await objects.lookUp(sentMentions, mentionsPrefix + id, 'edit')
      if (lookup.status === 'found') return lookup.object.value
      // A new record would replace an unreachable one, along with its removed links and pending targets.
      if (lookup.status === 'absent' || cluster.isCaughtUp()) return undefined
      throw unsettled(`the webmention record of post ${id}`)
    },
  }
}
