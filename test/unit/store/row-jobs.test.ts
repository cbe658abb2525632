/** Fallbacks when the cluster rejects or fails a MapReduce job. */

import { describe, expect, test } from 'vitest'

import { JobRefusedError, OperationError, type StoreError } from '../../../src/common/errors.ts'
import type { JsonValue } from '../../../src/common/encoding/json.ts'
import { limits } from '../../../src/common/limits.ts'
import type { MapReduceJob, RiakKv } from '../../../src/riak/riak-kv.ts'
import { RowJobs, postJob, jobKeysMin } from '../../../src/store/maintenance/row-jobs.ts'
import { memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'

const sort = '00000000000000001:id'
const listingRow = (key: string): JsonValue => ['all', sort, key, 1, 'v', 1]

interface SubmittedJob {
  readonly language: string
  readonly keys: readonly string[]
}

/** A mock cluster that responds to jobs with `respond`. */
function setUp(respond: (submitted: SubmittedJob) => readonly JsonValue[] | StoreError): {
  readonly jobs: RowJobs
  readonly submitted: SubmittedJob[]
  readonly log: ReturnType<typeof recordingLog>
  readonly clock: ReturnType<typeof fakeClock>
} {
  const submitted: SubmittedJob[] = []
  const clock = fakeClock()
  const log = recordingLog()
  const mapReduce = async ({ inputs, query }: MapReduceJob): Promise<readonly JsonValue[]> => {
    const [phase] = query
    const keys = 'bucket' in inputs ? [] : inputs.map(({ key }) => key)
    const language = phase !== undefined && 'map' in phase ? phase.map.language : ''
    submitted.push({ language, keys })
    await Promise.resolve()
    const response = respond({ language, keys })
    if (response instanceof Error) throw response
    return response
  }
  const riak: RiakKv = Object.assign(memoryRiak(clock), { mapReduce })
  return { jobs: new RowJobs({ riak, site: 'blog', clock, log }), submitted, log, clock }
}

const buildKeys = (count: number): string[] => Array.from({ length: count }, (_, n) => `k${n}`)
const buildRows = ({ keys }: SubmittedJob): readonly JsonValue[] => keys.map(listingRow)
const moduleMissing = (): JobRefusedError => new JobRefusedError('unknown-function', 'not loaded')
const scriptless = (): JobRefusedError => new JobRefusedError('no-javascript', 'gone')
const timeout = (): OperationError => new OperationError('BLOG_TIMEOUT', 'no answer in time')

describe('RowJobs.page', () => {
  test('returns the rows and unresolved keys of a page in one request', async () => {
    const { jobs, submitted } = setUp(({ keys }) => [
      ...keys.slice(1).map(listingRow),
      ['unresolved', 'posts', 'blog', 'k0'],
      ['slug', 's', 'k1', 5, null],
    ])
    const { rows, unread } = await jobs.page(postJob, buildKeys(1_000))
    expect(rows).toHaveLength(1_000)
    expect(rows).toContainEqual(['slug', 's', 'k1', 5, null])
    expect(unread).toEqual(['k0'])
    expect(submitted).toHaveLength(1)
    expect(submitted[0]!.language).toBe('erlang')
  })

  test('counts only the jobs that succeeded, by function and language', async () => {
    const { jobs } = setUp((job) => (job.language === 'erlang' ? moduleMissing() : buildRows(job)))
    await jobs.page(postJob, buildKeys(3))
    await jobs.page(postJob, buildKeys(2))
    expect(jobs.totals).toEqual([
      { map: 'map_posts', language: 'javascript', jobs: 2, objects: 5, rows: 5 },
    ])
  })

  test('switches to JavaScript and logs once if the Erlang module is not loaded', async () => {
    const { jobs, submitted, log } = setUp((job) =>
      job.language === 'erlang' ? moduleMissing() : buildRows(job),
    )
    for (let page = 0; page < 3; page++) {
      const { rows, unread } = await jobs.page(postJob, buildKeys(10))
      expect([rows.length, unread.length]).toEqual([10, 0])
    }
    expect(submitted.map(({ language }) => language)).toEqual([
      'erlang',
      'javascript',
      'javascript',
      'javascript',
    ])
    expect(log.lines).toHaveLength(1)
  })

  test('returns all keys as unread if both languages are rejected, and retries after an hour', async () => {
    let isLoaded = false
    const { jobs, submitted, log, clock } = setUp((job) => {
      if (isLoaded && job.language === 'erlang') return buildRows(job)
      return job.language === 'erlang' ? moduleMissing() : scriptless()
    })
    expect((await jobs.page(postJob, buildKeys(10))).unread).toEqual(buildKeys(10))
    expect((await jobs.page(postJob, buildKeys(10))).unread).toEqual(buildKeys(10))
    expect(submitted).toHaveLength(2)
    expect(log.lines).toHaveLength(2)
    isLoaded = true
    clock.advance(limits.rejectedJobRetryMs + 1)
    expect((await jobs.page(postJob, buildKeys(10))).rows).toHaveLength(10)
  })

  test('reports blocked MapReduce once, without a warning, and retries every hour', async () => {
    let isBlocked = true
    const { jobs, submitted, log, clock } = setUp((job) =>
      isBlocked ? new JobRefusedError('blocked', 'api_block_list') : buildRows(job),
    )
    for (let hour = 0; hour < 3; hour++) {
      expect((await jobs.page(postJob, buildKeys(10))).unread).toEqual(buildKeys(10))
      clock.advance(limits.rejectedJobRetryMs + 1)
    }
    expect([submitted.length, jobs.isBlocked]).toEqual([3, true])
    expect(log.lines).toMatchObject([{ level: 'info' }])
    isBlocked = false
    expect((await jobs.page(postJob, buildKeys(10))).rows).toHaveLength(10)
    expect(jobs.isBlocked).toBe(false)
  })

  test('halves a page that times out, without losing or duplicating rows', async () => {
    const { jobs, submitted } = setUp((job) => (job.keys.length > 300 ? timeout() : buildRows(job)))
    const { rows, unread } = await jobs.page(postJob, buildKeys(1_000))
    expect(unread).toEqual([])
    expect(rows.map(([, , id]) => id).sort()).toEqual(buildKeys(1_000).sort())
    expect(submitted.length).toBeLessThanOrEqual(8)
  })

  test('returns only a small batch as unread when one key fails every job', async () => {
    const { jobs } = setUp((job) =>
      job.keys.includes('k777') ? new JobRefusedError('failed', 'badmatch') : buildRows(job),
    )
    const { rows, unread } = await jobs.page(postJob, buildKeys(1_000))
    expect(unread).toContain('k777')
    expect(unread.length).toBeLessThanOrEqual(2 * jobKeysMin)
    expect(rows.length + unread.length).toBe(1_000)
  })

  test('disables a language after repeated failures on small pages', async () => {
    const { jobs, submitted } = setUp((job) =>
      job.language === 'erlang' ? timeout() : new JobRefusedError('failed', 'out of memory'),
    )
    const { unread } = await jobs.page(postJob, buildKeys(1_000))
    expect([...unread].sort()).toEqual(buildKeys(1_000).sort())
    expect(submitted.length).toBeLessThanOrEqual(20)
    const before = submitted.length
    await jobs.page(postJob, buildKeys(1_000))
    expect(submitted.length).toBe(before)
  })

  test('disables a language that returns rows in an unknown format', async () => {
    const { jobs, submitted } = setUp((job) =>
      job.language === 'erlang' ? [...buildRows(job), ['what', 'is', 'this']] : scriptless(),
    )
    const { rows, unread } = await jobs.page(postJob, buildKeys(5))
    expect([rows.length, unread.length]).toEqual([0, 5])
    await jobs.page(postJob, buildKeys(5))
    expect(submitted.map(({ language }) => language)).toEqual(['erlang', 'javascript'])
  })
})
