import { expect, test } from 'vitest'

import { ClockMonitor } from '../../../src/store/ring/clock-monitor.ts'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { patientClock } from '../../support/patient-clock.ts'
import { fakeClock } from '../../support/fake-clock.ts'

const dayMs = 86_400_000

test.each([7, -3])('a jump of %i days is ignored until a node confirms it', async (days) => {
  const time = fakeClock()
  let jumpMs = 0
  const clock = {
    ...patientClock(),
    monotonicMs: time.monotonicMs,
    nowMs: () => time.nowMs() + jumpMs,
  }
  const hooks: Hooks = {}
  const riak = memoryRiak(clock)
  const monitor = new ClockMonitor({ riak: interceptRiak(riak, hooks), clock, log: recordingLog() })
  const job = monitor.schedule((await blogOn(riak)).jobRunner)
  job.start()
  await monitor.verify()

  hooks.beforeGet = () => Promise.reject(lost())
  jumpMs = days * dayMs
  await monitor.verify()
  expect(monitor.clock.nowMs()).toBe(time.nowMs())

  hooks.beforeGet = undefined
  time.advance(60_000)
  await monitor.verify()
  expect(monitor.clock.nowMs()).toBe(time.nowMs() + jumpMs)
  await job.stop()
})
