import { afterAll, expect, test } from 'vitest'

import { OperationError } from '../../../../src/common/errors.ts'
import { interceptRiak, type Hooks } from '../../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { realClock } from '../../../support/real-clock.ts'
import {
  exportsFolder,
  newBlog,
  runTestExport,
  runTestRestore,
} from '../../../support/round-trip.ts'

const folder = exportsFolder()
afterAll(() => {
  folder.remove()
})

/** The first read of the settings times out. The clock skips every wait. */
async function openSlowBlog() {
  const real = realClock()
  let elapsedMs = 0
  const after: typeof real.after = (delayMs, task) => {
    elapsedMs += delayMs
    return real.after(0, task)
  }
  const clock = { ...real, after, monotonicMs: () => elapsedMs }
  const hooks: Hooks = {
    beforeGet({ key }) {
      if (key !== 'settings') return
      hooks.beforeGet = undefined
      throw new OperationError('BLOG_TIMEOUT', 'timed out')
    },
  }
  return { clock, blog: await blogOn(interceptRiak(memoryRiak(), hooks), { clock }) }
}

test('restoring an export into a blog without settings succeeds after a timeout', async () => {
  await runTestExport((await newBlog()).blog, folder.at('source'))
  const { blog, clock } = await openSlowBlog()
  const { report } = await runTestRestore(blog, folder.at('source'), clock)
  expect(report.of.counters).toMatchObject({ unchanged: 1, failed: 0 })
})

test('exporting a blog without settings succeeds after a timeout', async () => {
  const { blog, clock } = await openSlowBlog()
  const { manifest } = await runTestExport(blog, folder.at('slow'), { clock })
  expect(manifest.complete).toBe(true)
})
