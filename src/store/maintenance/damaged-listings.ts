import { logStoreError } from '../../common/errors.ts'
import type { Job } from '../../common/jobs/job-runner.ts'
import type { IndexJobs } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'

/** Rebuilds the listings that this server has found damaged. No other server knows of them, so it takes no lease. */
export function defineListingRebuild({
  jobRunner,
  log,
  lost,
  jobs,
}: StoreCore & { readonly lost: readonly Set<string>[]; readonly jobs: IndexJobs }): Job {
  return jobRunner.define('rebuild-listings', {
    isDue: () => lost.some((listings) => listings.size > 0),
    async run() {
      const damaged = lost.flatMap((listings) => [...listings])
      log.write('warn', 'rebuilding damaged listings', { listings: damaged })
      for (const listings of lost) listings.clear()
      await jobs.rebuild()
    },
    onError: (error) =>
      logStoreError(
        log,
        jobRunner.chooseLogLevel(error),
        'rebuilding damaged listings failed',
        error,
      ),
  })
}
