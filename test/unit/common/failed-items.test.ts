import { expect, test } from 'vitest'

import { OperationError, type StoreErrorCode } from '../../../src/common/errors.ts'
import { FailedItems } from '../../../src/common/jobs/failed-items.ts'
import { recordingLog } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'

const failWith = (code: StoreErrorCode) => () => Promise.reject(new OperationError(code, 'why'))

test('a failed item is logged once, and listed until it has stopped failing', async () => {
  const [clock, log] = [fakeClock(), recordingLog()]
  const failed = new FailedItems('email-replies', { clock, log })
  for (let count = 0; count < 3; count++) await failed.attempt('a', failWith('BLOG_UNSETTLED'))
  expect(log.lines).toMatchObject([{ level: 'warn', fields: { job: 'email-replies', key: 'a' } }])
  expect(failed.list()).toMatchObject([{ key: 'a', error: 'why' }])
  clock.advance(3_600_000)
  expect(failed.list()).toEqual([])
})

test('a store outage fails the job instead of an item', async () => {
  const failed = new FailedItems('email-replies', {
    clock: fakeClock(),
    log: recordingLog(),
  })
  await expect(failed.attempt('a', failWith('BLOG_UNAVAILABLE'))).rejects.toThrow('why')
  expect(failed.list()).toEqual([])
})
