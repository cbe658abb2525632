import { expect, test } from 'vitest'

import { catalogs } from '../../../buckets/indexes/bucket.ts'
import { latestJobKey } from '../../../buckets/indexes/jobs.ts'
import { jobTimeoutMs } from '../../../src/store/maintenance/background-jobs.ts'
import { barrier, interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'

/** Two servers on one store. The hooks apply to the first. */
async function setUp() {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const hooks: Hooks = {}
  const first = await blogOn(interceptRiak(riak, hooks), { clock })
  const second = await blogOn(riak, { clock })
  const advance = async (ms: number): Promise<void> => {
    for (let at = 0; at < ms; at += 100) {
      for (let turn = 0; turn < 10; turn++) await new Promise((next) => setImmediate(next))
      clock.advance(100)
    }
  }
  const run = async <T>(work: Promise<T>): Promise<T> =>
    (await Promise.all([work, advance(10_000)]))[0]
  const latest = () => run(second.backgroundJobs.latest())
  await run(second.posts.create({ title: 'Boats', status: 'published' }, { by: 'ann' }))
  return { riak, hooks, first, second, advance, run, latest }
}

function fail(): never {
  throw lost()
}

test('another server reads the differences and repairs of a job', async () => {
  const { riak, first, run, latest } = await setUp()
  expect(await latest()).toBeUndefined()
  const at = { type: 'indexes', bucket: 'blog', key: 'all' }
  await riak.delete(at, { context: (await riak.get(at))!.context })
  for (const [type, differences, repairs] of [
    ['verify', 1, 0],
    ['rebuild', 0, 1],
    ['verify', 0, 0],
  ] as const) {
    const { job } = await run(first.backgroundJobs.start(type))
    expect(await latest()).toMatchObject({
      id: job.id,
      state: 'completed',
      keysMapped: 1,
      differences,
      repairs,
    })
  }
  // Older versions parse every internal object of this bucket type as a catalog.
  const { value } = (await riak.get({ ...at, key: latestJobKey }))!.siblings[0]!
  expect(catalogs.parse(value)).toHaveProperty('value.kind', 'directory')
})

test('only one of two simultaneous starts runs a job', async () => {
  const { first, second, run } = await setUp()
  const results = await run(
    Promise.all([first, second].map((blog) => blog.backgroundJobs.start('verify'))),
  )
  expect(results.filter(({ isStarted }) => isStarted)).toHaveLength(1)
  expect(results[0]?.job.id).toBe(results[1]?.job.id)
})

test('a slow job blocks others until its server stops reporting, and cannot overwrite its successor', async () => {
  const { hooks, first, second, advance, run, latest } = await setUp()
  hooks.beforeQuery = barrier(Infinity)
  const { job } = await run(first.backgroundJobs.start('verify'))
  await advance(jobTimeoutMs)
  expect(await run(second.backgroundJobs.start('rebuild'))).toMatchObject({ isStarted: false })
  hooks.beforePut = fail
  await advance(jobTimeoutMs + 2_000)
  expect(await latest()).toMatchObject({ id: job.id, state: 'interrupted' })
  await run(second.backgroundJobs.start('rebuild'))
  hooks.beforePut = undefined
  await advance(3_000)
  expect(await latest()).toMatchObject({ type: 'rebuild', state: 'completed' })
  expect(first.backgroundJobs.isRunning()).toBe(false)
})

test('a shutdown marks the job as interrupted immediately', async () => {
  const { hooks, first, run, latest } = await setUp()
  hooks.beforeQuery = barrier(Infinity)
  await run(first.backgroundJobs.start('rebuild'))
  await run(first.stop())
  expect(await latest()).toMatchObject({ state: 'interrupted' })
})

test('a job that fails in an outage stores its error when the store returns', async () => {
  const { hooks, first, advance, run, latest } = await setUp()
  hooks.beforeQuery = () => {
    hooks.beforePut = fail
    fail()
  }
  await run(first.backgroundJobs.start('verify'))
  hooks.beforePut = undefined
  await advance(3_000)
  expect(await latest()).toMatchObject({ state: 'failed', error: 'BLOG_REFUSED_BY_RIAK' })
})
