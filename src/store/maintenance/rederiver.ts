/** Rederives posts and comments in batches, so that each listing is written once per batch. */

import { limits } from '../../common/limits.ts'
import type { Clock, Log } from '../../common/ports.ts'
import { logStoreError } from '../../common/errors.ts'
import type { CommentDeriver } from '../comments/comment-deriver.ts'
import type { PostDeriver, RederiveResult } from '../posts/deriver.ts'
import { mapConcurrent, sleep } from '../../common/concurrency/async.ts'

export type SourceType = 'posts' | 'comments'

export interface Rederived {
  readonly key: string
  /** Whether anything was written. Undefined if the source was not found or an error occurred. */
  readonly isWritten: boolean | undefined
  readonly isImported?: boolean | undefined
  readonly error?: unknown
}

export interface Rederiver {
  /**
   * @param shouldStop - checked before each batch.
   * @returns results in key order, truncated if the run was stopped.
   */
  run(
    type: SourceType,
    keys: readonly string[],
    shouldStop?: () => boolean,
  ): Promise<readonly Rederived[]>
}

export function openRederiver(options: {
  readonly posts: PostDeriver
  readonly comments: CommentDeriver
  readonly clock: Clock
  readonly log: Log
}): Rederiver {
  const { posts, comments, clock, log } = options

  const rederiveOne = async (type: SourceType, key: string): Promise<Rederived> => {
    try {
      const result: RederiveResult | undefined = await (type === 'posts'
        ? posts.rederive(key)
        : comments.rederive(key))
      return { key, isWritten: result?.isWritten, isImported: result?.isImported }
    } catch (error) {
      logStoreError(log, 'warn', 'failed to rederive a post or comment', error, { type, key })
      return { key, isWritten: undefined, error }
    }
  }

  return {
    async run(type, keys, shouldStop = () => false) {
      const results: Rederived[] = []
      for (let at = 0; at < keys.length && !shouldStop(); at += limits.sweepBatch) {
        const startedMs = clock.monotonicMs()
        const batch = keys.slice(at, at + limits.sweepBatch)
        results.push(
          ...(await mapConcurrent(batch, limits.sweepBatch, (key) => rederiveOne(type, key))),
        )
        // Limit the duty cycle to 50% to keep pages fast.
        const pauseMs = Math.min(clock.monotonicMs() - startedMs, limits.sweepPauseMsMax)
        const isLast = at + limits.sweepBatch >= keys.length
        if (!isLast && pauseMs >= 1) await sleep(clock, pauseMs)
      }
      return results
    },
  }
}
