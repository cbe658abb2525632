import { describe, expect, test } from 'vitest'
import { tokens, type TokenValue } from '../../../buckets/tokens/bucket.ts'
import { OperationError, QuorumUnmetError } from '../../../src/common/errors.ts'
import { Objects } from '../../../src/store/objects/objects.ts'
import { ClusterState } from '../../../src/store/objects/cluster-state.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'

interface Call {
  readonly name: string
  readonly options: Readonly<Record<string, unknown>>
  readonly bytes?: Uint8Array
  readonly maxTimeoutMs?: unknown
  readonly skipsMembershipCheck?: unknown
}

/** Records every Riak get and put. `fail` selects the calls that fail (1-based). */
function setUp(fail: (call: Call, n: number) => Error | undefined = () => undefined): {
  readonly objects: Objects
  readonly cluster: ClusterState
  readonly calls: Call[]
  readonly riak: ReturnType<typeof memoryRiak>
  readonly clock: FakeClock
  readonly log: ReturnType<typeof recordingLog>
} {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const calls: Call[] = []
  const record = <T>(
    next: () => T,
    name: Call['name'],
    all: object = {},
    bytes?: Uint8Array,
  ): T => {
    const { maxTimeoutMs, skipsMembershipCheck, ...options } = all as Call['options']
    const call: Call = {
      name,
      options,
      maxTimeoutMs,
      skipsMembershipCheck,
      ...(bytes && { bytes }),
    }
    calls.push(call)
    const error = fail(call, calls.length)
    if (error !== undefined) throw error
    return next()
  }
  const watched = interceptRiak(riak, {
    get: (next, _at, options) => record(next, 'get', options),
    put: (next, _at, { value }, options) => record(next, 'put', options, value),
  })
  const cluster = new ClusterState({ riak: watched, clock, isSingleNode: false })
  const log = recordingLog()
  const objects = new Objects({ riak: watched, site: 'blog', clock, log, cluster })
  return { objects, cluster, calls, riak, clock, log }
}

const value: TokenValue = {
  schema: 1,
  kind: 'token',
  name: 'x',
  scope: 'read',
  createdAtMs: 1,
}
const content = (of: TokenValue) => ({
  value: tokens.encode(of),
  contentType: 'application/json',
})
const unmet = new QuorumUnmetError({ operation: 'write', required: 2, answered: 1 })

describe('quorums', () => {
  const quorum = { r: 'quorum', notFoundOk: true, timeoutMs: 1_000 }
  const everyVnode = { r: 1, notFoundOk: false, timeoutMs: 500, everywhere: true }
  const all = { r: 'all', notFoundOk: true, timeoutMs: 500, everywhere: true }
  const primaries = { r: 'all', pr: 'all', notFoundOk: true, timeoutMs: 500 }
  /** The options after a recent vnode timeout. */
  const shortened = (options: { readonly timeoutMs: number }) => ({
    ...options,
    timeoutMs: Math.min(options.timeoutMs, 400),
  })
  const timeout = new OperationError('BLOG_TIMEOUT', 'no answer in time')

  test('a page read uses r=1 and confirms "not found" with all primaries', async () => {
    const { objects, calls, riak } = setUp()
    await objects.read(tokens, 'k', 'page')
    const first = { r: 1, notFoundOk: false, basicQuorum: true }
    expect(calls.map(({ options }) => options)).toEqual([first, primaries])
    expect(calls.map((call) => call.skipsMembershipCheck)).toEqual([true, false])
    calls.length = 0
    await riak.put({ type: 'tokens', bucket: 'blog', key: 'k' }, content(value))
    expect(await objects.read(tokens, 'k', 'page')).toMatchObject({ value })
    expect(calls.map(({ options }) => options)).toEqual([first])
  })

  test('an edit read uses a quorum and confirms "not found" with all primaries', async () => {
    const { objects, calls } = setUp()
    await objects.read(tokens, 'k', 'edit')
    expect(calls.map(({ options }) => options)).toEqual([quorum, primaries])
  })

  test('"not found" is confirmed through every node if a primary is down', async () => {
    const { objects, calls, cluster } = setUp(({ options }) => (options['pr'] ? unmet : undefined))
    await objects.read(tokens, 'k', 'edit')
    expect(calls.map(({ options }) => options)).toEqual([quorum, primaries, shortened(everyVnode)])
    expect(cluster.isSettled()).toBe(false)
  })

  test('a read with the purpose "latest" waits for all primaries on a settled cluster, in one request', async () => {
    const { objects, calls } = setUp()
    await objects.put(tokens, 'k', value, undefined)
    calls.length = 0
    expect(await objects.lookUp(tokens, 'k', 'latest')).toMatchObject({ isConfirmed: true })
    expect(await objects.lookUp(tokens, 'other', 'latest')).toEqual({ status: 'absent' })
    expect(calls.map(({ options }) => options)).toEqual([primaries, primaries])
  })

  test.each(['page', 'edit', 'merge', 'expectAbsent', 'latest'] as const)(
    'a lookup for %s confirms neither a value nor absence if a primary does not respond',
    async (purpose) => {
      const { objects } = setUp(({ options }) => (options['pr'] ? timeout : undefined))
      expect(await objects.lookUp(tokens, 'k', purpose)).toEqual({ status: 'unknown' })
      await objects.put(tokens, 'k', value, undefined)
      expect(await objects.lookUp(tokens, 'k', purpose)).toMatchObject({
        object: { value },
        isConfirmed: false,
      })
    },
  )

  test('mergeInto accepts "not found" from a quorum', async () => {
    const { objects, calls } = setUp()
    await objects.mergeInto(tokens, 'k', value)
    expect(calls.map(({ name }) => name)).toEqual(['get', 'put'])
  })

  test('reads use r=all while replicas may be stale, with a shorter timeout for pages', async () => {
    for (const [use, timeoutMs] of [
      ['page', 100],
      ['edit', 500],
    ] as const) {
      const { objects, calls, cluster } = setUp()
      cluster.record({ kind: 'disks-checked', incompleteNodes: ['n1'] })
      await objects.read(tokens, 'k', use)
      cluster.record({ kind: 'disks-checked', incompleteNodes: [] })
      cluster.record({ kind: 'failed' })
      await objects.read(tokens, 'k', use)
      const sentOptions = { ...all, timeoutMs }
      expect(calls.map(({ options }) => options)).toEqual([
        { ...sentOptions, everywhere: false },
        sentOptions,
      ])
    }
  })

  test('page reads skip r=all for ten seconds after it times out, but edit reads do not', async () => {
    const { objects, calls, cluster, clock } = setUp((_call, n) => (n === 1 ? timeout : undefined))
    cluster.record({ kind: 'failed' })
    await objects.read(tokens, 'k', 'page')
    await objects.read(tokens, 'k', 'page')
    await objects.read(tokens, 'k', 'edit')
    clock.advance(10_000)
    await objects.read(tokens, 'k', 'page')
    const sentOptions = calls.map(({ options }) => options)
    const page = [shortened({ ...quorum, timeoutMs: 300 }), shortened(everyVnode)]
    expect(sentOptions).toEqual([sentOptions[0], ...page, ...page, all, sentOptions[0]])
  })

  test('page reads skip the quorum attempt for ten seconds after it times out', async () => {
    const { objects, calls, cluster, clock } = setUp(({ options }) =>
      options['r'] === 1 ? undefined : timeout,
    )
    cluster.record({ kind: 'failed' })
    await objects.read(tokens, 'k', 'page')
    calls.length = 0
    await objects.read(tokens, 'k', 'page')
    expect(calls.every(({ options }) => options['r'] === 1)).toBe(true)
    clock.advance(10_000)
    calls.length = 0
    await objects.read(tokens, 'k', 'page')
    expect(calls.map(({ options }) => options['r'])).toContain('quorum')
  })

  test('a vnode timeout returns "not found" and unsettles the cluster for ten seconds', async () => {
    for (const use of ['page', 'edit'] as const) {
      const { objects, cluster, clock } = setUp((_call, n) => (n === 2 ? timeout : undefined))
      await expect(objects.read(tokens, 'k', use)).resolves.toBeUndefined()
      expect(cluster.isSettled()).toBe(false)
      clock.advance(10_000)
      expect(cluster.isSettled()).toBe(true)
    }
  })

  test('expectAbsent uses basic_quorum unless replicas may be stale', async () => {
    const { objects, calls, cluster } = setUp((_call, n) => (n === 2 ? timeout : undefined))
    await objects.read(tokens, 'k', 'expectAbsent')
    cluster.record({ kind: 'failed' })
    await objects.read(tokens, 'k', 'expectAbsent')
    await objects.read(tokens, 'k', 'expectAbsent')
    expect(calls.map(({ options }) => options['basicQuorum'])).toEqual([
      true,
      undefined,
      true,
      true,
    ])
  })

  test('a read falls back to any vnode if the quorum is not met', async () => {
    const { objects, calls } = setUp((_call, n) =>
      n === 1 ? new QuorumUnmetError({ operation: 'read', required: 2, answered: 1 }) : undefined,
    )
    await objects.read(tokens, 'k', 'edit')
    const last = { r: 1, notFoundOk: true, everywhere: true }
    expect(calls.map(({ options }) => options)).toEqual([quorum, shortened(everyVnode), last])
  })

  test('an edit read makes a final attempt if confirming "not found" times out', async () => {
    const { objects, calls, riak } = setUp((_call, n) => (n === 2 ? timeout : undefined))
    const read = objects.read(tokens, 'k', 'edit')
    // The object was only on the other side of a partition.
    await riak.put({ type: tokens.type, bucket: 'blog', key: 'k' }, content(value))
    expect((await read)?.value).toEqual(value)
    expect(calls).toHaveLength(3)
  })

  test('a write proceeds even if every read attempt times out', async () => {
    const { objects, cluster } = setUp(({ name }) => (name === 'get' ? timeout : undefined))
    await expect(objects.read(tokens, 'k', 'edit')).resolves.toBeUndefined()
    expect(cluster.isSettled()).toBe(false)
    expect((await objects.mergeInto(tokens, 'k', value)).value).toEqual(value)
  })

  test('every type of read throws if no node is available', async () => {
    for (const use of ['page', 'expectAbsent', 'edit'] as const) {
      const gone = new OperationError('BLOG_UNAVAILABLE', 'no node')
      const { objects } = setUp(() => gone)
      await expect(objects.read(tokens, 'k', use)).rejects.toBe(gone)
    }
  })

  test('an explicit ?r= is used as given, without a fallback', async () => {
    const { objects, calls } = setUp(() => unmet)
    await expect(objects.read(tokens, 'k', 'edit', { r: 3 })).rejects.toBe(unmet)
    expect(calls.map(({ options }) => options)).toEqual([{ r: 3, notFoundOk: true }])
  })

  test('a write that misses its quorum is sent again, byte for byte, with w=dw=1 and the same context', async () => {
    const { objects, calls } = setUp(({ name }, n) =>
      name === 'put' && n === 4 ? unmet : undefined,
    )
    const first = await objects.put(tokens, 'k', value, undefined)
    const found = await objects.read(tokens, 'k', 'edit')
    expect(found?.context).toEqual(first.context)
    calls.push({ name: 'mark', options: {} })
    await objects.put(tokens, 'k', { ...value, revokedAtMs: 5 }, found)
    const [one, two] = calls.slice(3)
    expect(one?.options).toMatchObject({ w: 'quorum', timeoutMs: 1_000, returnBody: true })
    expect(two?.options).toMatchObject({ w: 1, dw: 1, returnBody: true })
    expect(two?.options['context']).toEqual(one?.options['context'])
    expect(two?.bytes).toEqual(one?.bytes)
  })

  test('a bucket type with pw=1 rejects a write without primaries only if the caller set a quorum', async () => {
    const { objects } = setUp(({ name, options }) =>
      name === 'put' && options['pw'] !== 0 ? unmet : undefined,
    )
    await expect(objects.put(tokens, 'a', value, undefined)).resolves.toMatchObject({ value })
    await expect(objects.put(tokens, 'b', value, undefined, { w: 1 })).rejects.toBe(unmet)
  })

  test('write retries are logged once a minute with their count', async () => {
    const { objects, clock, log } = setUp(({ options }) =>
      options['w'] === 'quorum' ? unmet : undefined,
    )
    for (const key of ['a', 'b', 'c']) await objects.put(tokens, key, value, undefined)
    clock.advance(60_000)
    await objects.put(tokens, 'd', value, undefined)
    expect(log.lines.map(({ fields }) => fields['writes'])).toEqual([1, 3])
  })

  test('the final write attempt keeps its long timeout after earlier timeouts', async () => {
    const late = new OperationError('BLOG_TIMEOUT', 'no answer in time', 'indefinite')
    const { objects, calls } = setUp((_call, n) => (n < 3 ? late : undefined))
    await objects.put(tokens, 'k', value, undefined)
    expect(calls.map(({ options }) => options['timeoutMs'])).toEqual([1_000, 400, 15_000])
    expect(calls.map((call) => call.maxTimeoutMs)).toEqual([15_000, 15_000, undefined])
  })

  test('read and write retries avoid the node that failed', async () => {
    const failure = new OperationError('BLOG_UNAVAILABLE', 'it broke', 'indefinite', {
      node: 'riak1:8087',
    })
    const { objects, calls } = setUp((_call, n) => (n === 1 || n === 4 ? failure : undefined))
    const found = await objects.read(tokens, 'k', 'edit')
    await objects.put(tokens, 'k', value, found)
    expect(calls.map(({ name, options }) => [name, options['avoid']])).toEqual([
      ['get', undefined],
      ['get', 'riak1:8087'],
      ['get', 'riak1:8087'],
      ['put', undefined],
      ['put', 'riak1:8087'],
    ])
    for (const { name, options } of calls.slice(3)) {
      expect([name, options['isRepeatable']]).toEqual(['put', true])
    }
  })

  test('a write stays indefinite if the first attempt may have been stored', async () => {
    const late = new OperationError('BLOG_TIMEOUT', 'too late', 'indefinite', {
      node: 'riak1:8087',
    })
    const gone = new OperationError('BLOG_UNAVAILABLE', 'no node', 'definite')
    const { objects } = setUp((_call, n) => (n === 1 ? late : gone))
    await expect(objects.put(tokens, 'k', value, undefined)).rejects.toMatchObject({
      code: 'BLOG_UNAVAILABLE',
      outcome: 'indefinite',
    })
    const { objects: others } = setUp(() => gone)
    await expect(others.put(tokens, 'k', value, undefined)).rejects.toBe(gone)
  })

  test('a retry after a lost response leaves equal siblings, which the next put resolves', async () => {
    const { objects, riak } = setUp()
    riak.faults.inject({ call: 'put' }, { kind: 'lose-answer' })
    const stored = await objects.put(tokens, 'k', value, undefined)
    expect(stored.siblings).toBe(2)
    expect(stored.isUniform).toBe(true)
    const found = await objects.read(tokens, 'k', 'edit')
    const next = await objects.put(tokens, 'k', found!.value!, found)
    expect(next.siblings).toBe(1)
  })

  test('an explicit ?w= is used as given, without a retry', async () => {
    const { objects, calls } = setUp(() => unmet)
    await expect(objects.put(tokens, 'k', value, undefined, { w: 3 })).rejects.toBe(unmet)
    expect(calls.map(({ options }) => options)).toEqual([
      { w: 3, returnBody: true, isRepeatable: true },
    ])
  })

  test('a non-retryable error is thrown immediately', async () => {
    const rejection = new OperationError('BLOG_NO_BUCKET_TYPE', 'no such type')
    const { objects, calls } = setUp(() => rejection)
    await expect(objects.put(tokens, 'k', value, undefined)).rejects.toBe(rejection)
    await expect(objects.read(tokens, 'k', 'edit')).rejects.toBe(rejection)
    expect(calls).toHaveLength(2)
  })

  test('an unparsable sibling is quarantined before a put replaces it', async () => {
    const { objects, riak, calls } = setUp()
    const at = { type: 'tokens', bucket: 'blog', key: 'k' }
    await objects.put(tokens, 'k', value, undefined)
    await riak.put(at, { value: new TextEncoder().encode('{oops'), contentType: 'text/plain' })
    const found = await objects.read(tokens, 'k', 'edit')
    expect(found?.value).toMatchObject({ name: 'x' })
    expect(found?.unreadable).toHaveLength(1)
    calls.length = 0
    await objects.put(tokens, 'k', found!.value!, found)
    expect(calls.map(({ name }) => name)).toEqual(['put', 'put'])
    expect((await objects.read(tokens, 'k', 'edit'))?.siblings).toBe(1)
    const [key] = await riak.listKeys({ type: 'quarantine', bucket: 'blog' })
    const copy = await riak.get({ type: 'quarantine', bucket: 'blog', key: key! })
    expect(new TextDecoder().decode(copy?.siblings[0]?.value)).toContain('{oops')
  })

  test('a put fails without replacing anything if quarantining fails', async () => {
    const { objects, riak } = setUp()
    const at = { type: 'tokens', bucket: 'blog', key: 'k' }
    await riak.put(at, { value: new TextEncoder().encode('{oops'), contentType: 'text/plain' })
    const found = await objects.read(tokens, 'k', 'edit')
    const failure = new OperationError('BLOG_REFUSED_BY_RIAK', 'no')
    riak.faults.inject({ call: 'put', type: 'quarantine' }, { kind: 'fail', error: failure })
    await expect(objects.put(tokens, 'k', value, found)).rejects.toBe(failure)
    expect((await riak.get(at))?.siblings).toHaveLength(1)
  })
})

test('a rebuild collapses the identical siblings that retried puts leave in a post and a comment', async () => {
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  for (const type of ['posts', 'comments'])
    riak.faults.inject({ call: 'put', type }, { kind: 'lose-answer' })
  const { post } = await blog.posts.create({ title: 'Twice', status: 'published' }, { by: 'ana' })
  await blog.comments.add(post.id, { author: 'bob', body: 'Hello' }, { verdict: 'approved' })
  await blog.settle()
  const countSiblings = async (type: string): Promise<number | undefined> => {
    const [key = ''] = await riak.listKeys({ type, bucket: 'blog' })
    return (await riak.get({ type, bucket: 'blog', key }))?.siblings.length
  }
  expect([await countSiblings('posts'), await countSiblings('comments')]).toEqual([2, 2])
  // Two are left alone, so add the sibling of a second retry.
  for (const type of ['posts', 'comments']) {
    const [key = ''] = await riak.listKeys({ type, bucket: 'blog' })
    const at = { type, bucket: 'blog', key }
    const { value, contentType, indexes } = (await riak.get(at))!.siblings[0]!
    await riak.put(at, { value, contentType, indexes })
  }
  await blog.jobs.rebuild()
  expect([await countSiblings('posts'), await countSiblings('comments')]).toEqual([1, 1])
  expect(await blog.jobs.rebuild()).toMatchObject({ written: 0 })
})

test('a post can be saved while every Riak request takes three seconds', async () => {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const blog = await blogOn(riak, { clock, isSingleNode: false })
  const { post } = await blog.posts.create({ title: 'Slow', body: 'One.' }, { by: 'ana' })
  await blog.settle()
  riak.faults.inject({ times: Infinity }, { kind: 'delay', delayMs: 3_000 })
  let saved: string | undefined
  const options = { by: 'ana', ifMatch: '*', mode: 'change' } as const
  const saving = blog.posts.save(post.id, { body: 'Two.' }, options).then((result) => {
    saved = result?.post.body
  })
  for (let gone = 0; gone < 20_000 && saved === undefined; gone += 100) {
    clock.advance(100)
    await new Promise((later) => setImmediate(later))
  }
  expect(saved).toBe('Two.')
  await saving
})

describe('ClusterState', () => {
  const open = (isSingleNode: boolean, up = 3, of = 3) => {
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    riak.setHealth(up, of)
    return { clock, riak, cluster: new ClusterState({ riak, clock, isSingleNode }) }
  }

  test('is settled at startup only if all nodes are up', () => {
    expect(open(false).cluster.isSettled()).toBe(true)
    expect(open(false, 2).cluster.isSettled()).toBe(false)
  })

  test('is unsettled from a node failure until five minutes after recovery', () => {
    const { clock, riak, cluster } = open(false)
    clock.advance(1_000)
    riak.setHealth(2, 3)
    expect(cluster.isSettled()).toBe(false)
    clock.advance(3_600_000)
    expect(cluster.isSettled()).toBe(false)
    riak.setHealth(3, 3)
    expect(cluster.isSettled()).toBe(false)
    clock.advance(299_999)
    expect(cluster.isSettled()).toBe(false)
    clock.advance(1)
    expect(cluster.isSettled()).toBe(true)
  })

  test('settles after a node leaves the ring, even if RIAK_NODES still lists it', () => {
    const { clock, riak, cluster } = open(false)
    cluster.attachMonitor({
      checkDisksSince: () => Promise.resolve(true),
      probeSince: () => Promise.resolve(true),
      findOwners: () => Promise.resolve(undefined),
    })
    cluster.record({ kind: 'probed', isOneNode: false, isResponsive: true, down: [] })
    clock.advance(1_000)
    riak.setHealth(2, 3)
    expect(cluster.isSettled()).toBe(false)
    clock.advance(300_000)
    expect(cluster.isSettled()).toBe(true)
    riak.setHealth(0, 3)
    clock.advance(300_000)
    expect(cluster.isSettled()).toBe(false)
  })

  test('is unsettled for five minutes after an unmet quorum', () => {
    const { clock, cluster } = open(false)
    cluster.record({ kind: 'failed' })
    expect(cluster.isSettled()).toBe(false)
    clock.advance(300_000)
    expect(cluster.isSettled()).toBe(true)
  })

  test('is settled as soon as a single-node store responds', () => {
    const { clock, riak, cluster } = open(true, 1, 1)
    clock.advance(10)
    riak.setHealth(0, 1)
    expect(cluster.isSettled()).toBe(false)
    riak.setHealth(1, 1)
    expect(cluster.isSettled()).toBe(true)
  })
})

test('a new site can read its settings although the embedded node pauses for two seconds', async () => {
  const riak = memoryRiak()
  const blog = await blogOn(riak, { isSingleNode: true })
  riak.hooks.get = (next, _at, options) => {
    if ((options?.timeoutMs ?? Infinity) < 2_000) throw new OperationError('BLOG_TIMEOUT', 'paused')
    return next()
  }
  await expect(blog.settings()).resolves.toMatchObject({ comments: 'open' })
})
