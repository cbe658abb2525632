/**
 * Finds the comments that moderators have not been emailed about.
 *
 *     the change follower ─▶ candidates, in memory ─▶ read ─▶ unsent ─▶ emailed ─▶ `moderatorsEmailed` on the comment
 *
 * Only that field proves that a comment was emailed, so one that arrives late is still found. The stored checkpoint never
 * passes a candidate, so another server finds the same ones.
 *
 * Comments up to the lease's completion time predate the first poll, or were emailed but lack the field. The first
 * pass sets it for those of the last day, and older ones are never emailed.
 */

import { awaitsModeratorEmail, withModeratorsEmailed } from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { limits } from '../../common/limits.ts'
import { unique } from '../../common/encoding/text.ts'
import { dayMs } from '../../common/time/time-zone.ts'
import type { ChangeFollower, ModeratorEmails, QueuedComment } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { readIndexedObject } from '../objects/index-pagination.ts'
import type { History } from '../posts/history.ts'
import type { PostSource } from '../posts/post-source.ts'
import { openSubmissions } from '../posts/submissions.ts'
import { readTitle, toQueuedComment } from './comment-queue.ts'
import type { CommentSource } from './comment-source.ts'

const checkpointKey = 'mail/comments'
const unsentMax = 500
/** Comments from this long before the first poll are reported, because the server was already accepting them. */
const startupMs = 30_000

export interface ModeratorEmailOptions extends StoreCore {
  readonly follower: ChangeFollower
  readonly posts: PostSource
  readonly history: History
  readonly source: CommentSource
}

export function openModeratorEmails(options: ModeratorEmailOptions): ModeratorEmails {
  const { clock, cluster, queue, follower, posts, source } = options
  const lease = options.jobRunner.lease('email-moderators')
  const checkpoint = follower.storedCheckpoint(checkpointKey)
  /** Comment key → `changedMs`. */
  const candidates = new Map<string, number>()
  let enabledMs = 0
  let isFirstPass = true
  const floorMs = (): number => Math.max(1, enabledMs - dayMs)

  const subscription = follower.follow({
    types: ['comments'],
    notBeforeMs: () => Promise.resolve(floorMs()),
    checkpoint: {
      read: () => checkpoint.read(),
      async save({ throughMs }) {
        const oldestMs = [...candidates.values()].reduce((a, b) => Math.min(a, b), throughMs)
        if (!isFirstPass) await checkpoint.save({ throughMs: oldestMs })
      },
    },
    handle({ changes }) {
      for (const { key, changedMs } of changes) candidates.getOrInsert(key, changedMs)
      return Promise.resolve(true)
    },
  })

  const markSent = async (key: string): Promise<void> => {
    await source.update(key, withModeratorsEmailed)
  }

  /** Drops the candidate unless it is unsent, or the cluster is too unsettled to decide. */
  const readCandidate = async (key: string): Promise<readonly CommentValue[]> => {
    const value = await readIndexedObject(() => source.find(key, 'edit'))
    const isFound = typeof value !== 'string'
    const isUnsent = isFound && awaitsModeratorEmail(value) && value.createdAtMs > floorMs()
    if (isUnsent && (!isFirstPass || value.createdAtMs > enabledMs)) return [value]
    if ((isUnsent || !isFound) && !cluster.isSettled()) return []
    if (isUnsent) await markSent(key)
    candidates.delete(key)
    return []
  }

  const findUnsent = async (): Promise<readonly CommentValue[]> => {
    enabledMs = await lease.doneMs()
    if (enabledMs === 0) return []
    isFirstPass &&= (await checkpoint.read()).throughMs === 0
    const { isComplete } = await subscription.catchUp()
    const keys = [...candidates.keys()]
    const unsent = (await mapConcurrent(keys, limits.storeConcurrency, readCandidate)).flat()
    if (isFirstPass && isComplete && unsent.length === candidates.size)
      await checkpoint.save({ throughMs: floorMs() })
    return unsent.slice(0, unsentMax)
  }

  const withTitles = async (values: readonly CommentValue[]): Promise<readonly QueuedComment[]> => {
    const ids = unique(values.map(({ postId }) => postId))
    const titles = await mapConcurrent(ids, limits.storeConcurrency, (id) => readTitle(posts, id))
    return values.map((value) => toQueuedComment(value, titles[ids.indexOf(value.postId)]))
  }

  return {
    submissions: openSubmissions(options),

    async enable() {
      if ((await lease.doneMs()) > 0) return true
      // After a recent failure, the time may only appear to be missing.
      if (!cluster.isCaughtUp()) return false
      await lease.done(clock.nowMs() - startupMs)
      return true
    },

    unsent: async () => withTitles(await queue.run(checkpointKey, findUnsent)),

    async markSent(comments) {
      const keys = comments.map(({ postId, id }) => `${postId}/${id}`)
      await mapConcurrent(keys, limits.storeConcurrency, markSent)
    },
  }
}
