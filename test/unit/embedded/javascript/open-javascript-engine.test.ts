import { describe, expect, test } from 'vitest'
import {
  javascriptStartMsMax,
  javascriptGraceMs,
} from '../../../../src/embedded/javascript/engine-thread.ts'
import type {
  JavascriptEngine,
  JavascriptResult,
} from '../../../../src/embedded/javascript/javascript-engine.ts'
import {
  openJavascriptEngine,
  javascriptIdleMs,
  javascriptCallMsMax,
  javascriptQuickMs,
  javascriptCallsMax,
} from '../../../../src/embedded/javascript/open-javascript-engine.ts'
import type { SandboxCall } from '../../../../src/embedded/javascript/sandbox-pool.ts'
import {
  createFakeThreads,
  type FakeThread,
  type FakeThreads,
} from '../../../support/fake-threads.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'

interface Fixture {
  readonly clock: FakeClock
  readonly threads: FakeThreads
  readonly engine: JavascriptEngine
  readonly logged: string[]
  /** Submits a call. Its source serves as its name in assertions. */
  readonly submit: (source: string, options?: { timeoutMs?: number; job?: object }) => Submitted
}

interface Submitted {
  results: readonly JavascriptResult[] | undefined
}

function createFixture(workers = 2): Fixture {
  const clock = fakeClock()
  const threads = createFakeThreads()
  const logged: string[] = []
  const log = { write: (_level: string, event: string) => void logged.push(event) }
  const engine = openJavascriptEngine({ clock, threads, log }, { workers })
  return {
    clock,
    threads,
    engine,
    logged,
    submit(source, { timeoutMs = 60_000, job } = {}) {
      const submitted: Submitted = { results: undefined }
      const what = { kind: 'source' as const, source }
      const call = {
        fn: what,
        argumentLists: ['[1]'],
        timeoutMs,
        ...(job === undefined ? {} : { job }),
      }
      void engine.call(call).then((results) => (submitted.results = results))
      return submitted
    },
  }
}

/** Flushes pending promises. */
const settle = (): Promise<void> => new Promise((turn) => setImmediate(turn))

const done = { lines: 'L[1]\n', end: 'done', reason: '', isReusable: true }
const stopped = { lines: '', end: 'stopped', reason: 'interrupted', isReusable: true }

/** Returns the source of the last call sent to the thread. */
function lastSource(thread: FakeThread | undefined): string | undefined {
  const what = (thread?.posted.at(-1) as SandboxCall | undefined)?.fn
  return what?.kind === 'source' ? what.source : undefined
}

async function emit(thread: FakeThread | undefined, message: unknown): Promise<void> {
  thread?.emit(message)
  await settle()
}

const list = [{ kind: 'list', json: '[1]' }]
const failed = (fault: string): object => [{ kind: 'error', fault }]

describe('JavaScript thread pool', () => {
  test('starts a thread on the first call and reuses it', async () => {
    const { threads, submit } = createFixture()
    expect(threads.started.length).toBe(0)
    const first = submit('one')
    await emit(threads.started[0], 'ready')
    await emit(threads.started[0], done)
    const second = submit('two')
    await emit(threads.started[0], done)
    expect([first.results, second.results]).toEqual([list, list])
    expect(threads.started.length).toBe(1)
  })

  test('queues a call when all workers are busy', async () => {
    const { threads, submit } = createFixture()
    for (const source of ['one', 'two', 'three']) submit(source)
    for (const thread of threads.started) await emit(thread, 'ready')
    expect(threads.started.map(lastSource)).toEqual(['one', 'two'])
    await emit(threads.started[1], done)
    expect(threads.started.map(lastSource)).toEqual(['one', 'three'])
  })

  test('sends a call to the thread that last ran its job', async () => {
    const { threads, submit } = createFixture()
    const [a, b] = [{}, {}]
    submit('a', { job: a })
    submit('b', { job: b })
    for (const thread of threads.started) await emit(thread, 'ready')
    for (const thread of threads.started) await emit(thread, done)
    submit('a again', { job: a })
    expect(threads.started.map(lastSource)).toEqual(['a again', 'b'])
    const names = threads.started.map(({ posted }) =>
      posted.map((entry) => (entry as SandboxCall).job),
    )
    expect(names).toEqual([['job 1', 'job 1'], ['job 2']])
  })

  test('terminates idle threads and starts new ones on demand', async () => {
    const { clock, threads, submit } = createFixture()
    submit('one')
    await emit(threads.started[0], 'ready')
    await emit(threads.started[0], done)
    clock.advance(javascriptIdleMs - 1)
    expect(threads.started[0]?.isTerminated).toBe(false)
    clock.advance(1)
    expect(threads.started[0]?.isTerminated).toBe(true)
    const next = submit('two')
    await emit(threads.started[1], 'ready')
    await emit(threads.started[1], done)
    expect(next.results).toEqual(list)
  })

  test('fails the call when a thread does not start in time', async () => {
    const { clock, threads, submit, logged } = createFixture()
    const submitted = submit('one')
    clock.advance(javascriptStartMsMax)
    await settle()
    expect(submitted.results).toMatchObject(failed('unavailable'))
    expect(threads.started[0]?.isTerminated).toBe(true)
    expect(logged).toEqual(['JavaScript worker terminated'])
  })

  test('replaces a crashed thread and fails only its current call', async () => {
    const { threads, submit } = createFixture(1)
    const broken = submit('one')
    const next = submit('two')
    await emit(threads.started[0], 'ready')
    threads.started[0]?.break('no memory')
    await settle()
    expect(broken.results).toMatchObject([{ fault: 'unavailable', message: 'no memory' }])
    await emit(threads.started[1], 'ready')
    await emit(threads.started[1], done)
    expect(next.results).toEqual(list)
  })

  test('does not reuse a thread that crashed while idle', async () => {
    const { threads, submit } = createFixture(1)
    submit('one')
    await emit(threads.started[0], 'ready')
    await emit(threads.started[0], done)
    threads.started[0]?.break('no memory')
    const next = submit('two')
    await emit(threads.started[1], 'ready')
    await emit(threads.started[1], done)
    expect(next.results).toEqual(list)
  })

  test('replaces a thread that reports it is not reusable', async () => {
    const { threads, submit } = createFixture(1)
    const first = submit('one')
    await emit(threads.started[0], 'ready')
    await emit(threads.started[0], { ...done, isReusable: false })
    expect(first.results).toEqual(list)
    expect(threads.started[0]?.isTerminated).toBe(true)
    submit('two')
    await emit(threads.started[1], 'ready')
    expect(lastSource(threads.started[1])).toBe('two')
  })
})

describe('JavaScript call timeouts', () => {
  test('a call that exceeds its limit returns its partial results and a timeout', async () => {
    const { clock, threads, submit } = createFixture()
    const submitted = submit('loop')
    await emit(threads.started[0], 'ready')
    clock.advance(javascriptCallMsMax)
    await emit(threads.started[0], { ...stopped, lines: 'L[0]\n' })
    expect(submitted.results).toMatchObject([{ json: '[0]' }, { fault: 'timeout' }])
    expect(threads.started[0]?.isTerminated).toBe(false)
  })

  test('thread startup does not count towards the call limit', async () => {
    const { clock, threads, submit } = createFixture()
    const submitted = submit('one')
    clock.advance(javascriptCallMsMax + javascriptGraceMs)
    await emit(threads.started[0], 'ready')
    await emit(threads.started[0], done)
    expect(submitted.results).toEqual(list)
  })

  test('a thread that ignores an interrupt is terminated and its call times out', async () => {
    const { clock, threads, submit } = createFixture()
    const submitted = submit('deaf')
    await emit(threads.started[0], 'ready')
    clock.advance(javascriptCallMsMax)
    clock.advance(javascriptGraceMs - 1)
    expect(threads.started[0]?.isTerminated).toBe(false)
    clock.advance(1)
    await settle()
    expect(threads.started[0]?.isTerminated).toBe(true)
    expect(submitted.results).toMatchObject(failed('timeout'))
  })

  test('the job deadline fails a call that is running, queued or waiting for a thread to start', async () => {
    const { clock, threads, submit } = createFixture(1)
    const starting = submit('starting', { timeoutMs: 10 })
    clock.advance(10)
    await settle()
    expect(starting.results).toMatchObject(failed('timeout'))
    const running = submit('running', { timeoutMs: 10 })
    const waiting = submit('waiting', { timeoutMs: 10 })
    await emit(threads.started[0], 'ready')
    clock.advance(10)
    await settle()
    expect([running.results, waiting.results]).toMatchObject([failed('timeout'), failed('timeout')])
    await emit(threads.started[0], stopped)
    const next = submit('next')
    await emit(threads.started[0], done)
    expect(next.results).toEqual(list)
  })

  test('endJob cancels the running and queued calls of that job only', async () => {
    const { threads, engine, submit } = createFixture(1)
    const [endedJob, other] = [{}, {}]
    const ended = [submit('running', { job: endedJob }), submit('waiting', { job: endedJob })]
    const next = submit('next', { job: other })
    await emit(threads.started[0], 'ready')
    engine.endJob(endedJob)
    engine.endJob({})
    await settle()
    for (const { results } of ended) expect(results).toMatchObject(failed('unavailable'))
    await emit(threads.started[0], stopped)
    expect(lastSource(threads.started[0])).toBe('next')
    await emit(threads.started[0], done)
    expect(next.results).toEqual(list)
  })

  test('a result that arrives after the deadline is ignored', async () => {
    const { clock, threads, submit } = createFixture()
    const submitted = submit('late', { timeoutMs: 10 })
    await emit(threads.started[0], 'ready')
    clock.advance(10)
    await settle()
    await emit(threads.started[0], done)
    expect(submitted.results).toMatchObject(failed('timeout'))
  })
})

describe('preemption of slow JavaScript calls', () => {
  test('the most recently started slow call is preempted for a new call', async () => {
    const { clock, threads, submit } = createFixture()
    submit('slow 1')
    await emit(threads.started[0], 'ready')
    clock.advance(1)
    const second = submit('slow 2')
    await emit(threads.started[1], 'ready')
    clock.advance(javascriptQuickMs)
    const fresh = submit('fresh')
    await emit(threads.started[1], stopped)
    expect(threads.started.map(lastSource)).toEqual(['slow 1', 'fresh'])
    await emit(threads.started[1], done)
    expect(fresh.results).toEqual(list)
    expect(threads.started.map(lastSource)).toEqual(['slow 1', 'slow 2'])
    await emit(threads.started[1], done)
    expect(second.results).toEqual(list)
  })

  test('ten infinite loops leave one thread available for other calls', async () => {
    const { clock, threads, submit } = createFixture()
    const endless = Array.from({ length: 10 }, (_each, n) => submit(`endless ${n}`))
    for (const thread of threads.started) await emit(thread, 'ready')
    const fresh = submit('fresh')
    // Each loop is classified as slow after a quarter of a second on the thread that serves new calls.
    for (let n = 0; n < 10 && lastSource(threads.started[1]) !== 'fresh'; n++) {
      clock.advance(javascriptQuickMs)
      await emit(threads.started[1], stopped)
    }
    await emit(threads.started[1], done)
    expect(fresh.results).toEqual(list)
    expect(endless.every((entry) => entry.results === undefined)).toBe(true)
    const next = submit('next')
    await emit(threads.started[1], stopped)
    await emit(threads.started[1], done)
    expect(next.results).toEqual(list)
  })

  test('a stream of new calls does not starve a slow call', async () => {
    const { clock, threads, submit } = createFixture()
    const slow = submit('slow')
    submit('other')
    for (const thread of threads.started) await emit(thread, 'ready')
    clock.advance(javascriptQuickMs)
    for (let n = 0; n < 5; n++) {
      submit(`fresh ${n}`)
      await emit(threads.started[1], n === 0 ? stopped : done)
    }
    expect(lastSource(threads.started[0])).toBe('slow')
    await emit(threads.started[0], done)
    expect(slow.results).toEqual(list)
    expect(lastSource(threads.started[0])).toBe('other')
  })

  test('a call that completes while being preempted is not restarted', async () => {
    const { clock, threads, submit } = createFixture(1)
    const slow = submit('slow')
    await emit(threads.started[0], 'ready')
    clock.advance(javascriptQuickMs)
    submit('fresh')
    await emit(threads.started[0], done)
    expect(slow.results).toEqual(list)
    expect(lastSource(threads.started[0])).toBe('fresh')
  })

  test('a call that ignores preemption is restarted on a new thread', async () => {
    const { clock, threads, submit } = createFixture(1)
    const slow = submit('deaf')
    await emit(threads.started[0], 'ready')
    clock.advance(javascriptQuickMs)
    submit('fresh')
    clock.advance(javascriptGraceMs)
    await settle()
    expect(threads.started[0]?.isTerminated).toBe(true)
    await emit(threads.started[1], 'ready')
    expect(lastSource(threads.started[1])).toBe('fresh')
    await emit(threads.started[1], done)
    expect(lastSource(threads.started[1])).toBe('deaf')
    await emit(threads.started[1], done)
    expect(slow.results).toEqual(list)
  })
})

describe('JavaScript engine limits and shutdown', () => {
  test('rejects calls with overload when the queue is full', async () => {
    const { submit } = createFixture(1)
    for (let n = 0; n <= javascriptCallsMax; n++) submit('wait')
    const rejected = submit('too many')
    await settle()
    expect(rejected.results).toMatchObject(failed('overload'))
  })

  test('close fails running, queued and later calls, and is idempotent', async () => {
    const { threads, engine, submit, clock, logged } = createFixture(1)
    const submitted = [submit('running'), submit('waiting')]
    await emit(threads.started[0], 'ready')
    await Promise.all([engine.close(), engine.close()])
    submitted.push(submit('late'))
    await settle()
    for (const { results } of submitted) expect(results).toMatchObject(failed('unavailable'))
    expect(threads.started[0]?.isTerminated).toBe(true)
    clock.advance(100_000)
    expect(threads.started.length).toBe(1)
    expect(logged).toEqual([])
  })
})
