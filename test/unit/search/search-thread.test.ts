import { describe, expect, test } from 'vitest'
import { limits } from '../../../src/common/limits.ts'
import {
  startSearchThread,
  searchInFlightMax,
  searchQueueMax,
  searchQueueWaitMsMax,
  searchHangTimeoutMs,
} from '../../../src/search/search-thread.ts'
import { createFakeThreads, type FakeThread } from '../../support/fake-threads.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import type { ThreadRequest } from '../../../src/search/engine.ts'

function setUp() {
  const clock = fakeClock()
  const threads = createFakeThreads()
  const program = new URL('about:blank')
  const thread = startSearchThread({ clock, threads, program }, { site: 'blog' })
  const [fake] = threads.started
  if (fake === undefined) throw new Error('no thread was started')
  const question = { query: 'otter', nowMs: 0, offset: 0, limit: 10 }
  return { clock, thread, fake, question, ask: () => thread.request('find', question) }
}

const sentIds = ({ posted }: FakeThread): readonly number[] =>
  posted.map((message) => (message as ThreadRequest).id)

/** The ids of the requests that are sent without queueing. */
const initialIds = Array.from({ length: searchInFlightMax }, (_, at) => at + 1)

describe('the search thread client', () => {
  test('matches out-of-order replies to their requests', async () => {
    const { fake, ask } = setUp()
    const [first, second] = [ask(), ask()]
    fake.emit({ id: 2, value: 'second' })
    fake.emit({ id: 1, value: 'first' })
    expect(await Promise.all([first, second])).toEqual(['first', 'second'])
  })

  test('times out a slow search and ignores its late reply', async () => {
    const { clock, fake, ask } = setUp()
    const pending = ask()
    clock.advance(limits.searchTimeoutMs)
    await expect(pending).rejects.toMatchObject({ code: 'BLOG_TIMEOUT' })
    fake.emit({ id: 1, value: 'late' })
    const next = ask()
    fake.emit({ id: 2, value: 'in time' })
    expect(await next).toBe('in time')
    expect(fake.isTerminated).toBe(false)
  })

  test('lets an index update wait for a long compaction', async () => {
    const { clock, fake, thread } = setUp()
    const pending = thread.request('put', { posts: [] })
    for (let step = 0; step < 6; step++) {
      fake.emit('busy')
      clock.advance(searchHangTimeoutMs / 2)
    }
    fake.emit({ id: 1, value: 'done' })
    expect([await pending, fake.isTerminated]).toEqual(['done', false])
  })

  test('limits requests in flight and sends the next after each reply', async () => {
    const { fake, ask } = setUp()
    const all = Array.from({ length: searchInFlightMax + 2 }, ask)
    expect(sentIds(fake)).toEqual(initialIds)
    fake.emit({ id: 1, value: 'one' })
    expect(await all[0]).toBe('one')
    expect(sentIds(fake)).toEqual([...initialIds, searchInFlightMax + 1])
    fake.break('the end')
    await Promise.allSettled(all)
  })

  test('never sends a search that expired in the queue', async () => {
    const { clock, fake, ask } = setUp()
    const all = Array.from({ length: searchInFlightMax + 2 }, ask)
    clock.advance(limits.searchTimeoutMs)
    for (const each of await Promise.allSettled(all)) expect(each.status).toBe('rejected')
    fake.emit({ id: 1, value: 'late' })
    const next = ask()
    fake.emit({ id: 2, value: 'late' })
    expect(sentIds(fake)).toEqual([...initialIds, searchInFlightMax + 3])
    fake.emit({ id: searchInFlightMax + 3, value: 'in time' })
    expect(await next).toBe('in time')
  })

  test('never sends a cancelled search', async () => {
    const { thread, fake, ask, question } = setUp()
    const before = Array.from({ length: searchInFlightMax }, ask)
    const controller = new AbortController()
    const cancelled = thread.request('find', question, controller.signal)
    const stays = ask()
    controller.abort()
    await expect(cancelled).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
    await expect(thread.request('find', question, controller.signal)).rejects.toThrow(
      'was cancelled',
    )
    fake.emit({ id: 1, value: 'one' })
    expect(sentIds(fake)).toEqual([...initialIds, searchInFlightMax + 2])
    fake.emit({ id: searchInFlightMax + 2, value: 'last' })
    expect(await stays).toBe('last')
    fake.break('the end')
    await Promise.allSettled(before)
  })

  test('sends excerpt requests before queued searches', async () => {
    const { thread, fake, ask } = setUp()
    const all = Array.from({ length: searchInFlightMax + 1 }, ask)
    const nothing = { words: [], phrases: [] }
    const excerpts = thread.request('excerpts', { highlightTerms: nothing, texts: [] })
    fake.emit({ id: 1, value: 'one' })
    expect(sentIds(fake)).toEqual([...initialIds, searchInFlightMax + 2])
    fake.break('the end')
    await Promise.allSettled([...all, excerpts])
  })

  test('rejects a search immediately when the queue is full', async () => {
    const { fake, ask } = setUp()
    const most = searchQueueMax + searchInFlightMax
    const waiting = Array.from({ length: most }, ask)
    await expect(ask()).rejects.toMatchObject({ code: 'BLOG_OVERLOADED' })
    fake.emit({ id: 1, value: 'one' })
    expect(await waiting[0]).toBe('one')
    const queued = ask()
    expect(fake.isTerminated).toBe(false)
    fake.break('the end')
    await expect(queued).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
    await Promise.allSettled(waiting)
  })

  test('rejects a search immediately when the oldest has waited too long', async () => {
    const { clock, fake, ask } = setUp()
    const waiting = Array.from({ length: searchInFlightMax + 1 }, ask)
    clock.advance(searchQueueWaitMsMax)
    await expect(ask()).rejects.toMatchObject({ code: 'BLOG_OVERLOADED' })
    fake.emit({ id: 1, value: 'one' })
    const queued = ask()
    fake.break('the end')
    await expect(queued).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
    await Promise.allSettled(waiting)
  })

  test('does not apply the search timeout to index updates', async () => {
    const { clock, thread, fake } = setUp()
    const pending = thread.request('put', { posts: [] })
    clock.advance(limits.searchTimeoutMs * 2)
    fake.emit({ id: 1, value: 'done' })
    expect(await pending).toBe('done')
  })

  test('terminates a hung thread even while new searches arrive', async () => {
    const { clock, thread, fake, ask } = setUp()
    for (let ms = 0; ms < searchHangTimeoutMs; ms += limits.searchTimeoutMs) {
      const pending = ask()
      clock.advance(limits.searchTimeoutMs)
      await expect(pending).rejects.toMatchObject({ code: 'BLOG_TIMEOUT' })
    }
    expect(await thread.over).toContain('no response for')
    expect(fake.isTerminated).toBe(true)
    await expect(ask()).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
  })

  test('rejects pending requests when the thread exits', async () => {
    const { fake, thread, ask } = setUp()
    const pending = ask()
    fake.break('out of memory')
    await expect(pending).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
    expect(await thread.over).toBe('out of memory')
  })

  test('propagates an error from the thread', async () => {
    const { fake, ask } = setUp()
    const pending = ask()
    fake.emit({ id: 1, error: 'a fault' })
    await expect(pending).rejects.toThrow('a fault')
  })
})
