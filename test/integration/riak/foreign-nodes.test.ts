/**
 * Detection of nodes that are not in the cluster, using stub nodes on real sockets. A Riak node that lost its disk
 * restarts under its old name as a single-node cluster. It accepts writes, which are lost when it is replaced.
 */
import { describe, expect, test } from 'vitest'
import { fakeClock } from '../../support/fake-clock.ts'
import { advanceUntil, connect, stub, timed, type LogLine } from '../../support/riak-client.ts'
import type { StubRiak } from '../../support/stub-riak.ts'
import { until } from '../../support/program.ts'

const home = { bucket: 'blog', types: ['posts', 'slugs'] }
const at = { type: 'posts', bucket: 'blog', key: 'k' }
const content = { value: Buffer.from('{}'), contentType: 'application/json' }
const allMembers = 'd1 d2 d3'

/** Sets the name and ring that a stub node reports. @param members - the partition owners, separated by spaces. */
function setIdentity(
  node: StubRiak,
  name: string,
  members: string,
  more: { readonly hasTypes?: boolean; readonly hasData?: boolean } = {},
): StubRiak {
  const { hasTypes = true, hasData = false } = more
  const names = members.split(' ')
  node.on('RpbGetServerInfoReq', (request) => {
    request.reply('RpbGetServerInfoResp', {
      node: Buffer.from(name),
      server_version: Buffer.from('3.2.3'),
    })
  })
  node.on('RpbGetBucketKeyPreflistReq', (request) => {
    const { key } = request.message as { readonly key?: Uint8Array }
    const first = Buffer.from(key ?? []).reduce((sum, byte) => sum + byte, 0)
    const preflist = [0, 1, 2].map((step) => {
      const partition = (first + step) % 64
      const owner = names[partition % names.length] ?? ''
      return { partition, node: Buffer.from(owner), primary: true }
    })
    request.reply('RpbGetBucketKeyPreflistResp', { preflist })
  })
  node.on('RpbGetBucketTypeReq', (request) => {
    if (hasTypes) request.reply('RpbGetBucketResp', { props: { n_val: 3, allow_mult: true } })
    else request.error('Invalid bucket type: <<"posts">>')
  })
  node.on('RpbIndexReq', (request) => {
    const keys = hasData ? [Buffer.from('one')] : []
    request.reply('RpbIndexResp', { keys, done: true })
  })
  return node
}

const countPuts = (node: StubRiak): number => node.received('RpbPutReq')

describe('foreign node detection', () => {
  test('excludes a node with a different ring at startup and logs the reason', async () => {
    const one = setIdentity(await stub(), 'd1', allMembers)
    const two = setIdentity(await stub(), 'd2', 'd2')
    const three = setIdentity(await stub(), 'd3', allMembers)
    const lines: LogLine[] = []
    const riak = await connect([two.address, one.address, three.address], { home, lines })
    for (let n = 0; n < 30; n++) {
      await riak.put(at, content)
      await riak.get(at)
    }
    expect(countPuts(two) + two.received('RpbGetReq')).toBe(0)
    expect(countPuts(one) + countPuts(three)).toBe(30)
    expect(riak.health()).toMatchObject({ up: 2, of: 3 })
    const reason = expect.stringContaining('a single-node cluster') as string
    expect(riak.health().nodes).toContainEqual({
      address: two.address,
      isDown: true,
      isForeignNode: true,
      reason,
    })
    expect(lines).toContainEqual({
      level: 'warn',
      event: 'a Riak node was excluded',
      fields: { node: two.address, reason },
    })
  })

  test('retries a write on a replica owner, because another node might forward it to a hung one', async () => {
    const five = 'd1 d2 d3 d4 d5'
    const nodes: StubRiak[] = []
    for (const name of five.split(' ')) nodes.push(setIdentity(await stub(), name, five))
    const addresses = nodes.map(({ address }) => address)
    const riak = await connect(addresses, { home })
    // `k` belongs to d4, d5 and d1.
    for (const avoid of addresses)
      for (let n = 0; n < 6; n++) await riak.put(at, content, { avoid })
    expect(nodes.map((node) => countPuts(node) > 0)).toEqual([true, false, false, true, true])
  })

  test('sends no write to a node that restarted empty until it has rejoined', async () => {
    const one = setIdentity(await stub(), 'd1', allMembers)
    const two = setIdentity(await stub(), 'd2', allMembers)
    const riak = await connect([one.address, two.address], { home })
    let isOver = false
    const failed: unknown[] = []
    const write = async (): Promise<void> => {
      while (!isOver) {
        await riak.put(at, content, { isRepeatable: true }).catch((error: unknown) => {
          failed.push(error)
        })
      }
    }
    const writing = [write(), write(), write()]
    await until('both nodes receive writes', 5_000, () => countPuts(one) > 0 && countPuts(two) > 0)
    await two.close()
    const restarted = setIdentity(await stub(two.port), 'd2', 'd2')
    await until(
      'the node is detected as foreign',
      10_000,
      () => riak.health().nodes?.[1]?.isForeignNode,
    )
    const before = countPuts(one)
    await until('writes continue', 5_000, () => countPuts(one) > before + 20)
    expect(countPuts(restarted)).toBe(0)
    setIdentity(restarted, 'd2', allMembers)
    await until('the node receives writes again', 10_000, () => countPuts(restarted) > 0)
    isOver = true
    await Promise.all(writing)
    expect(failed).toEqual([])
  })

  test('sends no write to a starting node that cannot report its ring yet', async () => {
    const one = setIdentity(await stub(), 'd1', allMembers)
    const two = setIdentity(await stub(), 'd2', allMembers)
    const riak = await connect([one.address, two.address], { home })
    await two.close()
    await until('the node is marked down', 5_000, () => riak.health().up === 1)
    const restarted = setIdentity(await stub(two.port), 'd2', 'd2', { hasTypes: false })
    restarted.on('RpbGetBucketKeyPreflistReq', (request) =>
      request.error('Unknown message code: 33'),
    )
    restarted.on('RpbGetReq', (request) => request.error('Unknown message code: 9'))
    await until('the node is probed several times', 10_000, async () => {
      await riak.put(at, content)
      return restarted.received('RpbGetReq') > 2
    })
    restarted.on('RpbGetReq', undefined)
    setIdentity(restarted, 'd2', 'd2', { hasTypes: false })
    await until('the node is detected as foreign', 10_000, async () => {
      await riak.put(at, content)
      return riak.health().nodes?.[1]?.isForeignNode
    })
    expect(countPuts(restarted)).toBe(0)
  })

  test('sends no write to a restarted node while the others are too busy to compare rings', async () => {
    const one = setIdentity(await stub(), 'd1', allMembers)
    const two = setIdentity(await stub(), 'd2', allMembers)
    const clock = fakeClock()
    const riak = await connect([one.address, two.address], { home, clock })
    await two.close()
    await advanceUntil(clock, 5_000, () => riak.health().up === 1)
    one.on('RpbGetServerInfoReq', () => undefined)
    const restarted = setIdentity(await stub(two.port), 'd2', 'd2')
    while (restarted.received('RpbGetServerInfoReq') <= 2) {
      expect(clock.monotonicMs(), 'the node is probed several times').toBeLessThan(25_000)
      await timed(clock, () => riak.put(at, content))
      clock.advance(25)
    }
    expect(countPuts(restarted)).toBe(0)
  })

  test('keeps excluding a foreign node when all other nodes are down', async () => {
    const one = setIdentity(await stub(), 'd1', allMembers)
    const two = setIdentity(await stub(), 'd2', 'd2')
    const clock = fakeClock()
    const riak = await connect([one.address, two.address], { home, clock })
    const probeCount = two.received('RpbGetServerInfoReq')
    await advanceUntil(clock, 10_000, () => two.received('RpbGetServerInfoReq') > probeCount + 1)
    await one.close()
    await advanceUntil(clock, 5_000, () => riak.health().up === 0)
    await expect(timed(clock, () => riak.put(at, content))).rejects.toMatchObject({
      code: 'BLOG_UNAVAILABLE',
      outcome: 'definite',
    })
    expect(countPuts(two)).toBe(0)
  })

  test('excludes a node that has lost its bucket types', async () => {
    const one = setIdentity(await stub(), 'd1', 'd1 d2', { hasTypes: false })
    const two = setIdentity(await stub(), 'd2', 'd1 d2')
    const riak = await connect([one.address, two.address], { home })
    for (let n = 0; n < 10; n++) await riak.put(at, content)
    expect(countPuts(one)).toBe(0)
    expect(riak.health().nodes?.[0]?.reason).toContain('lost its bucket types (posts')
  })

  test('fails over from a newly joined node that has no bucket types yet', async () => {
    const one = setIdentity(await stub(), 'd1', allMembers)
    const two = setIdentity(await stub(), 'd2', allMembers)
    two.on('RpbPutReq', (request) => request.error('no_type'))
    const riak = await connect([one.address, two.address], { home })
    for (let n = 0; n < 20; n++) await riak.put(at, content)
    expect(countPuts(two)).toBeGreaterThan(0)
    expect(countPuts(one)).toBe(20)
  })

  test("prefers the cluster that has the blog's data when two are equal in size", async () => {
    const empty = setIdentity(await stub(), 'x1', 'x1 x2')
    const ours = setIdentity(await stub(), 'd1', 'd1 d2', { hasData: true })
    const riak = await connect([empty.address, ours.address], { home })
    await riak.put(at, content)
    expect([countPuts(empty), countPuts(ours)]).toEqual([0, 1])
  })
})

describe('a leaving node that becomes a single-node cluster', () => {
  /** The keys of the puts that a node received, in order. */
  const listPutKeys = (node: StubRiak): readonly string[] =>
    node.requests.flatMap(({ name, message }) =>
      name === 'RpbPutReq'
        ? [Buffer.from((message as { readonly key: Uint8Array }).key).toString()]
        : [],
    )

  test('has the writes it acknowledges repeated on another node', async () => {
    const one = setIdentity(await stub(), 'd1', allMembers)
    const two = setIdentity(await stub(), 'd2', allMembers)
    const riak = await connect([one.address, two.address], { home })
    let putsBeforeLeaving: number | undefined
    two.on('RpbPutReq', (request) => {
      if (request.serial === 50) {
        putsBeforeLeaving = listPutKeys(two).length - 1
        setIdentity(two, 'd2', 'd2')
      }
      request.reply('RpbPutResp', {})
    })
    const acknowledged: string[] = []
    const write = async (writer: string): Promise<void> => {
      for (let n = 0; putsBeforeLeaving === undefined || n % 20 > 0; n++) {
        const key = `${writer}-${n}`
        await riak.put({ ...at, key }, content, { isRepeatable: true })
        acknowledged.push(key)
      }
    }
    await Promise.all(['a', 'b', 'c', 'd'].map(write))
    const stored = new Set([...listPutKeys(one), ...listPutKeys(two).slice(0, putsBeforeLeaving)])
    expect(acknowledged.filter((key) => !stored.has(key))).toEqual([])
    expect(riak.health().nodes?.[1]?.reason).toContain('a single-node cluster')
  })

  test('has its not-found responses checked on another node', async () => {
    const found = {
      content: [{ value: Buffer.from('{}'), indexes: [], usermeta: [], links: [] }],
      vclock: Buffer.from('clock'),
    }
    const one = setIdentity(await stub(), 'd1', allMembers)
    const two = setIdentity(await stub(), 'd2', allMembers)
    for (const node of [one, two]) {
      node.on('RpbGetReq', (request) => request.reply('RpbGetResp', found))
    }
    const riak = await connect([one.address, two.address], { home })
    await riak.get(at)
    setIdentity(two, 'd2', 'd2')
    two.on('RpbGetReq', undefined)
    for (let n = 0; n < 20; n++) expect(await riak.get(at)).toBeDefined()
    expect(two.received('RpbGetReq')).toBeGreaterThan(0)
  })

  test('cannot complete a write even when the other nodes are unreachable', async () => {
    const one = setIdentity(await stub(), 'd1', allMembers)
    const two = setIdentity(await stub(), 'd2', allMembers)
    const riak = await connect([one.address, two.address], { home })
    await one.close()
    await until('the other node is marked down', 5_000, () => riak.health().up === 1)
    await riak.put(at, content, { isRepeatable: true })
    setIdentity(two, 'd2', 'd2')
    await expect(riak.put(at, content, { isRepeatable: true })).rejects.toMatchObject({
      code: 'BLOG_UNAVAILABLE',
    })
  })

  test('is excluded in favour of the last remaining member', async () => {
    const one = setIdentity(await stub(), 'd1', 'd1 d2')
    const two = setIdentity(await stub(), 'd2', 'd1 d2')
    const riak = await connect([one.address, two.address], { home })
    await riak.put(at, content, { isRepeatable: true })
    setIdentity(one, 'd1', 'd1')
    setIdentity(two, 'd2', 'd1')
    for (let n = 0; n < 20; n++) await riak.put(at, content, { isRepeatable: true })
    expect(riak.health().up).toBe(2)
    setIdentity(two, 'd2', 'd2')
    const before = countPuts(one)
    for (let n = 0; n < 20; n++) await riak.put(at, content, { isRepeatable: true })
    expect(countPuts(one)).toBe(before + 20)
  })
})

describe('a cluster member', () => {
  test('is used again as soon as it responds after an outage', async () => {
    const one = setIdentity(await stub(), 'd1', allMembers)
    const two = setIdentity(await stub(), 'd2', allMembers)
    const lines: LogLine[] = []
    const riak = await connect([one.address, two.address], { home, lines })
    await two.close()
    await until('the node is marked down', 5_000, () => riak.health().up === 1)
    const restarted = setIdentity(await stub(two.port), 'd2', allMembers)
    await until('the node receives writes', 5_000, async () => {
      await riak.put(at, content)
      return countPuts(restarted) > 0
    })
    expect(lines.filter(({ event }) => event === 'a Riak node was excluded')).toEqual([])
  })

  test('is not excluded while its ring is briefly out of date', async () => {
    const one = setIdentity(await stub(), 'd1', 'd1 d2')
    const two = setIdentity(await stub(), 'd2', 'd1 d2')
    const lines: LogLine[] = []
    const clock = fakeClock()
    const riak = await connect([one.address, two.address], { home, lines, clock })
    const probeCount = two.received('RpbGetBucketKeyPreflistReq')
    setIdentity(one, 'd1', 'd1')
    await advanceUntil(clock, 10_000, () => two.received('RpbGetBucketKeyPreflistReq') > probeCount)
    setIdentity(two, 'd2', 'd1')
    const serial = two.received('RpbGetServerInfoReq')
    await advanceUntil(clock, 10_000, () => two.received('RpbGetServerInfoReq') > serial + 1)
    expect(riak.health().up).toBe(2)
    expect(lines.filter(({ level }) => level === 'warn')).toEqual([])
  })

  test('is used without comparison when it is the only reachable node', async () => {
    const only = setIdentity(await stub(), 'd1', 'd1', { hasTypes: false })
    const gone = await stub()
    await gone.close()
    const riak = await connect([only.address, gone.address], { home })
    await riak.put(at, content)
    expect(countPuts(only)).toBe(1)
  })

  test('does not block other nodes when its identity probe hangs', async () => {
    const one = setIdentity(await stub(), 'd1', allMembers)
    const hung = await stub()
    hung.on('RpbGetServerInfoReq', () => undefined)
    const riak = await connect([hung.address, one.address], { home })
    await riak.put(at, content)
    expect(countPuts(one)).toBe(1)
  })
})
