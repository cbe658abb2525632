import type { IndexJob } from '../../../buckets/indexes/jobs.ts'

/** Runs `index verify` or `index rebuild` in the background, with a status that every server can read. */
export interface BackgroundIndexJobs {
  /**
   * @returns the new job, or the one that is already running.
   * @throws StoreError
   */
  start(type: IndexJob['type']): Promise<{ readonly isStarted: boolean; readonly job: IndexJob }>
  /**
   * @returns undefined if no job was ever started.
   * @throws StoreError
   */
  latest(): Promise<IndexJob | undefined>
  /** Whether this server is running a job. */
  isRunning(): boolean
}
