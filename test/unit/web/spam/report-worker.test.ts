import { afterEach, beforeEach, describe, expect, test } from 'vitest'

import { visitorRetentionMs } from '../../../../src/store/comments/spam-reports.ts'
import { corruptObject } from '../../../support/corrupt-object.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { createReportWorker } from '../../../../src/web/spam/report-worker.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { until } from '../../../support/program.ts'
import { scriptedCheck, uncheckedRecord, type ScriptedCheck } from '../../../support/spam-checks.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'
import type { JobGroup } from '../../../../src/common/jobs/job-runner.ts'
import { jobTable } from '../../../../src/common/jobs/job-table.ts'

let clock: FakeClock
let riak: MemoryRiakKv
let blog: Blog
let check: ScriptedCheck
let postId: string
let workers: JobGroup[]

function startWorker(on: Blog = blog, by: ScriptedCheck = check): JobGroup {
  const worker = createReportWorker({
    reports: on.reports,
    check: by,
    clock,
    jobRunner: on.jobRunner,
    log: recordingLog(),
  })
  workers.push(worker)
  worker.start()
  return worker
}

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  blog = await blogOn(riak, { clock })
  check = scriptedCheck()
  workers = []
  const { post } = await blog.posts.create({ title: 'Talk', status: 'published' }, { by: 'ann' })
  postId = post.id
})

afterEach(async () => {
  for (const worker of workers) await worker.stop()
})

async function decide(body: string, status: 'spam' | 'approved' = 'spam'): Promise<string> {
  const added = await blog.comments.add(
    postId,
    { author: 'guest', body },
    { verdict: 'pending', check: uncheckedRecord(clock.nowMs()) },
  )
  await blog.comments.moderate(added!.comment.id, status, 'mo')
  return added!.comment.id
}

/** Advances the clock until the condition holds. */
async function advanceUntil<T>(
  what: string,
  holds: () => Promise<T | false> | T | false,
): Promise<T> {
  return until(what, 20_000, async () => {
    clock.advance(1_000)
    return holds()
  })
}

const waiting = async (): Promise<number> => (await blog.reports.waiting()).count
const bodies = (): string[] => check.asked.map(({ of }) => of.body)

describe('the Akismet report worker', () => {
  test('reports a local decision immediately, with the original comment data', async () => {
    startWorker()
    await decide('buy now')
    await advanceUntil('the report is sent', async () => (await waiting()) === 0)
    expect(check.asked).toMatchObject([
      {
        call: 'spam',
        of: {
          author: 'guest',
          body: 'buy now',
          address: '203.0.113.7',
          permalink: 'https://blog.example/posts/talk',
        },
      },
    ])
  })

  test('reports another server’s earlier decisions in order', async () => {
    await decide('one')
    clock.advance(1)
    await decide('two', 'approved')
    const other = await blogOn(riak, { clock })
    startWorker(other)
    await advanceUntil('the reports are sent', async () => (await waiting()) === 0)
    expect(check.asked.map(({ call, of }) => [call, of.body])).toEqual([
      ['spam', 'one'],
      ['ham', 'two'],
    ])
  })

  test.each(['away', 'refused', 'unset'] as const)(
    'claims nothing while the check state is %s, and resumes afterwards',
    async (state) => {
      check.is = state
      startWorker()
      await decide('one')
      for (let n = 0; n < 30; n++) {
        clock.advance(jobTable['report-spam'].everyMs)
        await new Promise((turn) => setImmediate(turn))
      }
      expect(check.asked).toEqual([])
      expect(blog.reports.counted()).toBe(1)
      check.is = 'well'
      await advanceUntil('the report is sent', async () => (await waiting()) === 0)
      expect(bodies()).toEqual(['one'])
    },
  )

  test('retries a report until it is accepted', async () => {
    check.answer = 'later'
    startWorker()
    await decide('one')
    await advanceUntil('it was tried three times', () => check.asked.length >= 3)
    expect(await waiting()).toBe(1)
    check.answer = 'accepted'
    await advanceUntil('the report is sent', async () => (await waiting()) === 0)
    expect(new Set(bodies())).toEqual(new Set(['one']))
  })

  test('sends pending reports after a store outage', async () => {
    await decide('one')
    riak.setHealth(0, 1)
    startWorker()
    clock.advance(jobTable['report-spam'].everyMs * 3)
    await new Promise((turn) => setImmediate(turn))
    expect(check.asked).toEqual([])
    riak.setHealth(1, 1)
    await advanceUntil('the report is sent', async () => (await waiting()) === 0)
    expect(bodies()).toEqual(['one'])
  })

  test('sends all of forty reports when two servers run', async () => {
    const second = scriptedCheck()
    startWorker()
    startWorker(await blogOn(riak, { clock }), second)
    for (let n = 0; n < 40; n++) await decide(`comment ${n}`)
    await advanceUntil('all reports are sent', async () => (await waiting()) === 0)
    const reported = [...check.asked, ...second.asked].map(({ of }) => of.body)
    expect(new Set(reported).size).toBe(40)
  })

  test('deletes commenter data after the retention period', async () => {
    await decide('one')
    startWorker()
    await advanceUntil('the report is sent', async () => (await waiting()) === 0)
    clock.advance(visitorRetentionMs)
    await advanceUntil('the commenter data is deleted', async () => {
      const page = await riak.queryIndex({
        type: 'comments',
        bucket: 'blog',
        field: 'visitor_int',
        from: '0',
        to: String(Number.MAX_SAFE_INTEGER),
      })
      return page.entries.length === 0
    })
  })
})

test.each([
  ['well', 1],
  ['unset', 0],
] as const)(
  'with a spam check that is %s, a store outage logs %i Akismet warnings',
  async (state, count) => {
    const log = recordingLog()
    check.is = state
    riak.setHealth(0, 1)
    await createReportWorker({
      reports: blog.reports,
      check,
      clock,
      jobRunner: blog.jobRunner,
      log,
    }).once()
    expect(log.lines.filter(({ event }) => event.includes('Akismet'))).toHaveLength(count)
  },
)

test('an unreadable comment blocks neither other Akismet reports nor the deletion of visitor data', async () => {
  await corruptObject(riak, 'comments', `${postId}/${await decide('unreadable')}`)
  clock.advance(1_000)
  await decide('buy now')
  const { reports, jobRunner } = blog
  await createReportWorker({ reports, check, clock, jobRunner, log: recordingLog() }).once()
  expect(bodies()).toEqual(['buy now'])
  clock.advance(visitorRetentionMs)
  await reports.forget()
  expect(await reports.forget()).toBe(0)
})
