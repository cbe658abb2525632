/**
 * Finds the posts that may have become public: changed ones through the change follower, and scheduled ones, which do
 * not change when their time comes, through their index.
 *
 * Invariant: the checkpoint is stored only while no candidate is left, so another server finds the same ones.
 */

import { oldestFirstTerm } from '../../../buckets/bucket.ts'
import {
  adminListField,
  adminListTerms,
  postClock,
  posts,
  scheduledFrom,
} from '../../../buckets/posts/bucket.ts'
import { mapPaced, pacedPages, type Pace } from '../../common/jobs/background-pace.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { ChangeBatch, ChangeFollower } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import type { MergedPost } from '../posts/merged-post.ts'

const checkpointKey = 'mail/announcements'

interface CandidateQuery {
  /** Posts dated before this are ignored. */
  readonly sinceMs: number
  readonly announced: ReadonlySet<string>
  readonly pace: Pace
}

export interface PostCandidateOptions extends StoreCore {
  readonly follower: ChangeFollower
  /** @returns undefined if the post certainly does not exist. */
  readonly readPost: (id: string) => Promise<MergedPost | undefined>
  /** Whether the post needs an announcement once its time has come. */
  readonly isEligible: (merged: MergedPost) => Promise<boolean>
}

export interface PostCandidates {
  /** @returns the ids of the eligible posts that are public and not announced, the earliest date first. */
  find(query: CandidateQuery): Promise<readonly string[]>
  /** Whether no checkpoint was stored before the last `find`. Announcements may exist without one. */
  isFirstPass(): boolean
  endFirstPass(): Promise<void>
}

export function openPostCandidates(options: PostCandidateOptions): PostCandidates {
  const { riak, site, clock, queue, follower, readPost, isEligible } = options
  const failedItems = options.jobRunner.failedItems('email-newsletter')
  const checkpoint = follower.storedCheckpoint(checkpointKey)
  const candidates = new Set<string>()
  let query: CandidateQuery
  let isFirstPass = true

  /**
   * Adds or removes a candidate.
   * @returns its date if it is one.
   */
  const update = async (id: string, merged: MergedPost | undefined) => {
    const dateMs = Date.parse(merged?.post.publishedAt ?? '')
    // A post from a faster clock is not public yet, but is not indexed as scheduled either.
    const awaitsSchedule = ({ value }: MergedPost): boolean =>
      dateMs > clock.nowMs() &&
      adminListTerms(value).includes(oldestFirstTerm('scheduled', dateMs, id))
    const isCurrent = merged !== undefined && dateMs >= query.sinceMs && !awaitsSchedule(merged)
    if (isCurrent && (await isEligible(merged))) candidates.add(id)
    else candidates.delete(id)
    return candidates.has(id) ? dateMs : undefined
  }

  const handle = async ({ changes }: ChangeBatch) => {
    const unannounced = changes.filter(({ key }) => !query.announced.has(key))
    const outcomes = await mapPaced(query.pace, unannounced, ({ key, changedMs }) =>
      failedItems.attempt(key, async () => {
        const merged = await readPost(key)
        await update(key, merged)
        return merged !== undefined && postClock(merged.value) < changedMs ? 'stale' : 'current'
      }),
    )
    const failed = unannounced.filter((_change, at) => outcomes[at] === undefined)
    return !outcomes.includes('stale') && { failedKeys: failed.map(({ key }) => key) }
  }

  const subscription = follower.follow({
    types: ['posts'],
    notBeforeMs: () => Promise.resolve(query.sinceMs),
    checkpoint: {
      read: () => checkpoint.read(),
      save: async (next) => (candidates.size === 0 ? checkpoint.save(next) : undefined),
    },
    handle,
  })

  const find = async (next: CandidateQuery): Promise<readonly string[]> => {
    query = next
    const { sinceMs, announced, pace } = query
    for (const id of announced) candidates.delete(id)
    isFirstPass &&= (await checkpoint.read()).throughMs === 0
    const range = { from: scheduledFrom(sinceMs), to: scheduledFrom(clock.nowMs() + 1) }
    const index = { type: posts.type, bucket: site, field: adminListField }
    const scheduled: string[] = []
    for await (const keys of pacedPages(pace, pageIndex(riak, { ...index, ...range })))
      scheduled.push(...keys.filter((id) => !announced.has(id)))
    await subscription.catchUp({ pace })
    const ids = [...new Set([...candidates, ...scheduled])].sort()
    const dated = await mapPaced(pace, ids, async (id) => {
      const dateMs = await failedItems.attempt(id, async () => update(id, await readPost(id)))
      return { id, dateMs: dateMs ?? Infinity }
    })
    return dated
      .filter(({ dateMs }) => dateMs <= clock.nowMs())
      .sort((a, b) => a.dateMs - b.dateMs)
      .map(({ id }) => id)
  }

  return {
    find: (next) => queue.run(checkpointKey, () => find(next)),
    isFirstPass: () => isFirstPass,
    endFirstPass: async () => (isFirstPass ? checkpoint.save({ throughMs: 1 }) : undefined),
  }
}
