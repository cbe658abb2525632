/** Background jobs warn about unconfirmed lookups once per fault. */

import { expect, test } from 'vitest'

import { OperationError } from '../../../src/common/errors.ts'
import { warnOnError } from '../../../src/common/jobs/job-runner.ts'
import { fakeRing, onRing } from '../../support/fake-ring.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'

test('jobs and their items warn about the first unconfirmed lookup of a fault, and about every other error', async ({
  onTestFinished,
}) => {
  const log = recordingLog()
  const ring = fakeRing(8, ['n1', 'n2', 'n3'])
  const blog = await blogOn(onRing(memoryRiak(), ring), { log, isSingleNode: false })
  onTestFinished(() => blog.ring.stop())
  ring.down.add('n1')
  await blog.ring.start()

  for (const code of ['BLOG_UNSETTLED', 'BLOG_UNSETTLED', 'BLOG_UNREADABLE_VALUE'] as const) {
    const error = new OperationError(code, code)
    const onError = warnOnError(blog.jobRunner, log, 'a job failed and will be retried')
    await blog.jobRunner.define('flush-views', { run: () => Promise.reject(error), onError }).once()
    blog.jobRunner.failedItems('flush-views').add(code, error)
  }
  const levels = log.lines
    .filter(({ event }) => event.endsWith('retried'))
    .map(({ level }) => level)
  expect(levels).toEqual(['warn', 'debug', 'debug', 'warn', 'warn'])
})
