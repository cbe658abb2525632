/** The job runner with stored leases, on servers that share an in-memory store and a virtual clock. */

import { once } from 'node:events'
import { beforeEach, expect, test } from 'vitest'

import { OperationError } from '../../../src/common/errors.ts'
import {
  stopGraceMs,
  type JobDefinition,
  type JobRun,
} from '../../../src/common/jobs/job-runner.ts'
import { jobTable, type JobName } from '../../../src/common/jobs/job-table.ts'
import { limits } from '../../../src/common/limits.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'

const outage = new OperationError('BLOG_UNAVAILABLE', 'no node is reachable')
const takeoverMs = jobTable['send-webhook'].lease.takeoverMs ?? NaN

let clock: FakeClock
let riak: MemoryRiakKv
beforeEach(() => {
  clock = fakeClock()
  riak = memoryRiak(clock)
})

async function openServer(name: JobName, run?: JobDefinition['run'], centre?: string) {
  const network = { isDown: false }
  const client = interceptRiak(riak, {
    beforeGet() {
      if (network.isDown) throw outage
    },
  })
  const log = recordingLog()
  const { jobRunner } = await blogOn(client, { clock, log, ...(centre && { centre }) })
  const runs: JobRun[] = []
  const job = jobRunner.define(name, {
    run(context) {
      runs.push(context)
      return run?.(context)
    },
  })
  const status = () => jobRunner.statuses().find((each) => each.name === name)
  return { job, jobRunner, runs, status, network, log }
}

/** Stands for a request that ends only when it is aborted. */
async function hang({ signal }: JobRun): Promise<void> {
  await once(signal, 'abort')
}

test('a run ends before its lease expires if renewals fail', async () => {
  const { job, runs, network, status, log } = await openServer('email-replies', hang)
  const finished = job.once()
  await clock.elapse(2 * limits.leaseMs, 10_000)
  expect(runs.map((run) => run.isOver())).toEqual([false])
  network.isDown = true
  await clock.elapse(limits.leaseMs * 0.75, 10_000)
  expect(runs[0]?.isOver()).toBe(true)
  await clock.elapse(stopGraceMs, 1_000)
  await clock.drive(finished)
  expect(status()?.runs).toEqual({ succeeded: 0, failed: 0, interrupted: 1 })
  expect(log.lines.map(({ event }) => event)).toContain(
    'a background job lost its lease and is stopping',
  )
})

test('a single failed renewal does not end a run', async () => {
  const { job, runs, network } = await openServer('email-replies', hang)
  void job.once()
  await clock.elapse(1_000)
  network.isDown = true
  await clock.elapse(limits.leaseMs / 4, 10_000)
  network.isDown = false
  await clock.elapse(limits.leaseMs, 10_000)
  expect(runs.map((run) => run.isOver())).toEqual([false])
})

test('failures back off exponentially up to the limit, and a success resets the backoff', async () => {
  const { firstMs, maxMs } = jobTable['purge-unconfirmed'].backoff ?? { firstMs: 0, maxMs: 0 }
  let isFailing = true
  const { job, runs, status } = await openServer('purge-unconfirmed', () => {
    if (isFailing) throw outage
  })
  const expectPause = async (ms: number): Promise<void> => {
    const before = runs.length
    clock.advance(ms - 1)
    await job.once()
    expect(runs).toHaveLength(before)
    clock.advance(1)
    await job.once()
    expect(runs).toHaveLength(before + 1)
  }
  await job.once()
  for (let failures = 0; failures < 10; failures++) {
    await expectPause(Math.min(firstMs * 2 ** failures, maxMs))
  }
  isFailing = false
  await expectPause(maxMs)
  isFailing = true
  await job.once()
  await expectPause(firstMs)
  expect(status()?.runs).toEqual({ succeeded: 1, failed: 13, interrupted: 0 })
})

test('a server that is killed after it reports a failure leaves no lease behind', async () => {
  const { jobRunner, network } = await openServer('email-moderators')
  const other = await openServer('email-replies')
  const failing = jobRunner.define('email-replies', {
    run: () => Promise.reject(new Error('the mail server is down')),
    onError: () => (network.isDown = true),
  })
  await clock.drive(failing.once())
  await clock.drive(other.job.once())
  expect(other.runs).toHaveLength(1)
})

test('stop ends the run, aborts its request after the grace period and releases the lease', async () => {
  const first = await openServer('send-webhook', hang)
  const second = await openServer('send-webhook')
  first.job.start()
  await clock.elapse(1_000)
  const stopped = first.job.stop()
  const [run] = first.runs
  await clock.elapse(stopGraceMs - 1)
  expect([run?.isOver(), run?.signal.aborted]).toEqual([true, false])
  await clock.drive(stopped)
  expect(first.status()).toMatchObject({ state: 'stopped', lastRun: { outcome: 'interrupted' } })
  await clock.drive(second.job.once())
  await clock.elapse(takeoverMs)
  expect([first.runs.length, second.runs.length]).toEqual([1, 1])
})

test('a standby server takes over only after the holder has stopped running the job', async () => {
  const first = await openServer('send-webhook', hang)
  let wasFirstOver: boolean | undefined
  const second = await openServer('send-webhook', () => {
    wasFirstOver ??= first.runs.every((run) => run.isOver())
  })
  first.job.start()
  await clock.elapse(1_000)
  second.job.start()
  await clock.elapse(3 * takeoverMs)
  expect([first.status()?.state, second.status()?.state]).toEqual(['running', 'standby'])
  first.network.isDown = true
  await clock.elapse(1.5 * takeoverMs)
  expect(wasFirstOver).toBe(true)
})

test.each<[JobName, number[]]>([
  ['send-webhook', [1, 0, 1]],
  ['email-replies', [1, 0, 0]],
])('%s runs on %j of two servers in one data centre and one in another', async (name, expected) => {
  const counts: number[] = []
  for (const centre of ['north', 'north', 'south']) {
    const { job, runs } = await openServer(name, hang, centre)
    void job.once()
    await clock.elapse(500)
    counts.push(runs.length)
  }
  expect(counts).toEqual(expected)
})

test('a completion time over ten minutes ahead is ignored, and can be replaced', async () => {
  const lease = (await openServer('verify-indexes')).jobRunner.lease('verify-indexes')
  const storeAndRead = (ms: number) => clock.drive(lease.done(ms).then(() => lease.doneMs()))
  const nowMs = clock.nowMs()
  expect(await storeAndRead(nowMs + 540_000)).toBe(nowMs + 540_000)
  expect(await storeAndRead(nowMs + 660_000)).toBe(0)
  expect(await storeAndRead(nowMs)).toBe(nowMs)
})
