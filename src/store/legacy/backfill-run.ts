/** Finds the objects saved since a backfill's last complete run, which lack index entries after a rollback. */

import type { Pace } from '../../common/jobs/background-pace.ts'
import { readFullyDerivedMs } from '../backups/import-runs.ts'
import type { ChangeConsumer, ChangeFollower } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'

interface BackfillRun {
  /** Whether no run has stored a checkpoint yet. */
  readonly isFirst: boolean
  /**
   * Delivers the objects saved since the checkpoint, or all of them after a restore.
   *
   * @param range.skipsOverlap - omits the follower's search for late writes before the checkpoint.
   * @returns whether the run is complete.
   */
  scan(
    consumer: Pick<ChangeConsumer, 'types' | 'handle'>,
    range?: { readonly skipsOverlap: boolean },
  ): Promise<boolean>
}

export async function openBackfillRun(
  options: StoreCore & { readonly follower: ChangeFollower },
  checkpointKey: string,
  pace: Pace,
): Promise<BackfillRun> {
  const { follower } = options
  const checkpoint = follower.storedCheckpoint(checkpointKey, 'site')
  const { throughMs } = await pace(() => checkpoint.read())
  return {
    isFirst: throughMs === 0,
    async scan(consumer, range) {
      // A checkpoint in the future comes from a wrong clock.
      const startsAtCheckpoint = range?.skipsOverlap === true && throughMs <= options.clock.nowMs()
      const changes = follower.follow({
        ...consumer,
        checkpoint,
        includesImports: true,
        // An exclusive import writes the entries itself.
        notBeforeMs: async () =>
          startsAtCheckpoint ? throughMs : Math.min(throughMs, await readFullyDerivedMs(options)),
      })
      return (await changes.catchUp({ pace })).isComplete
    },
  }
}
