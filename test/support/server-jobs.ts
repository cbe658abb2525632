/** Runs the background jobs of `createBlogServer` on a fake clock. */

import { onTestFinished } from 'vitest'

import { jobTable } from '../../src/common/jobs/job-table.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import type { AppDeps } from '../../src/web/http/app.tsx'
import type { FakeClock } from './fake-clock.ts'
import { createBlogServer } from './writers.ts'

export type StartedServer = Awaited<ReturnType<typeof startBlogServer>>

/** The server and its blog stop when the test ends. */
export async function startBlogServer(clock: FakeClock, blog: Blog, deps: Partial<AppDeps> = {}) {
  const app = createBlogServer(blog, undefined, { clock, ...deps })
  await app.start()
  const stop = () => clock.drive(app.close().then(() => blog.stop()))
  onTestFinished(stop)
  return { blog, app, stop, read: async (path: string) => (await app.request(path)).text() }
}

/** Runs rounds of state sync and page revalidation. It waits for each, because compressing a page takes real time. */
export async function runServerJobs(clock: FakeClock, blog: Blog, ms: number): Promise<void> {
  const { everyMs } = jobTable['revalidate-pages']
  const isBusy = (): boolean =>
    blog.jobRunner
      .statuses()
      .some(
        ({ name, state }) =>
          ['revalidate-pages', 'sync-local-state'].includes(name) && state === 'running',
      )
  for (let left = ms; left > 0; left -= everyMs) {
    await clock.elapse(everyMs, everyMs)
    while (isBusy()) await new Promise(setImmediate)
  }
}
