/**
 * Detection of nodes that are not in the cluster, using stub nodes on real sockets. A Riak node that lost its disk
 * restarts under its old name as a single-node cluster. It accepts writes, which are lost when it is replaced.
 */
import { describe, expect, test } from 'vitest'
import { connect, stub, type LogLine } from '../../support/riak-client.ts'
import type { StubRiak } from '../../support/stub-riak.ts'
import { until } from '../../support/program.ts'

const home = { bucket: 'blog', types: ['posts', 'slugs'] }
const at = { type: 'posts', bucket: 'blog', key: 'k' }
const content = { value: Buffer.from('{}'), contentType: 'application/json' }
const all = 'd1 d2 d3'

/** Sets the name and ring that a stub node reports. @param members - the partition owners, separated by spaces. */
function says(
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

const puts = (node: StubRiak): number => node.received('RpbPutReq')

describe('foreign node detection', () => {
  test('excludes a node with a different ring at startup and logs the reason', async () => {
    const one = says(await stub(), 'd1', all)
    const two = says(await stub(), 'd2', 'd2')
    const three = says(await stub(), 'd3', all)
    const lines: LogLine[] = []
    const riak = await connect([two.address, one.address, three.address], { home, lines })
    for (let n = 0; n < 30; n++) {
      await riak.put(at, content)
      await riak.get(at)
    }
    expect(puts(two) + two.received('RpbGetReq')).toBe(0)
    expect(puts(one) + puts(three)).toBe(30)
    expect(riak.health()).toMatchObject({ up: 2, of: 3 })
    const reason = expect.stringContaining('a single-node cluster') as string
    expect(riak.health().nodes).toContainEqual({
      address: two.address,
      isDown: true,
      isStranger: true,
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
    for (const name of five.split(' ')) nodes.push(says(await stub(), name, five))
    const addresses = nodes.map(({ address }) => address)
    const riak = await connect(addresses, { home })
    // `k` belongs to d4, d5 and d1.
    for (const avoid of addresses)
      for (let n = 0; n < 6; n++) await riak.put(at, content, { avoid })
    expect(nodes.map((node) => puts(node) > 0)).toEqual([true, false, false, true, true])
  })

  test('sends no write to a node that restarted empty until it has rejoined', async () => {
    const one = says(await stub(), 'd1', all)
    const two = says(await stub(), 'd2', all)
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
    await until('both nodes receive writes', 5_000, () => puts(one) > 0 && puts(two) > 0)
    await two.close()
    const back = says(await stub(two.port), 'd2', 'd2')
    await until(
      'the node is detected as foreign',
      10_000,
      () => riak.health().nodes?.[1]?.isStranger,
    )
    const before = puts(one)
    await until('writes continue', 5_000, () => puts(one) > before + 20)
    expect(puts(back)).toBe(0)
    says(back, 'd2', all)
    await until('the node receives writes again', 10_000, () => puts(back) > 0)
    isOver = true
    await Promise.all(writing)
    expect(failed).toEqual([])
  })

  test('sends no write to a starting node that cannot report its ring yet', async () => {
    const one = says(await stub(), 'd1', all)
    const two = says(await stub(), 'd2', all)
    const riak = await connect([one.address, two.address], { home })
    await two.close()
    await until('the node is marked down', 5_000, () => riak.health().up === 1)
    const back = says(await stub(two.port), 'd2', 'd2', { hasTypes: false })
    back.on('RpbGetBucketKeyPreflistReq', (request) => request.error('Unknown message code: 33'))
    back.on('RpbGetReq', (request) => request.error('Unknown message code: 9'))
    await until('the node is probed several times', 10_000, async () => {
      await riak.put(at, content)
      return back.received('RpbGetReq') > 2
    })
    back.on('RpbGetReq', undefined)
    says(back, 'd2', 'd2', { hasTypes: false })
    await until('the node is detected as foreign', 10_000, async () => {
      await riak.put(at, content)
      return riak.health().nodes?.[1]?.isStranger
    })
    expect(puts(back)).toBe(0)
  })

  test('sends no write to a restarted node while the others are too busy to compare rings', async () => {
    const one = says(await stub(), 'd1', all)
    const two = says(await stub(), 'd2', all)
    const riak = await connect([one.address, two.address], { home })
    await two.close()
    await until('the node is marked down', 5_000, () => riak.health().up === 1)
    one.on('RpbGetServerInfoReq', () => undefined)
    const back = says(await stub(two.port), 'd2', 'd2')
    await until('the node is probed several times', 20_000, async () => {
      await riak.put(at, content)
      return back.received('RpbGetServerInfoReq') > 2
    })
    expect(puts(back)).toBe(0)
  })

  test('keeps excluding a foreign node when all other nodes are down', async () => {
    const one = says(await stub(), 'd1', all)
    const two = says(await stub(), 'd2', 'd2')
    const riak = await connect([one.address, two.address], { home })
    const asked = two.received('RpbGetServerInfoReq')
    await until(
      'the node is probed twice more',
      10_000,
      () => two.received('RpbGetServerInfoReq') > asked + 1,
    )
    await one.close()
    await until('no node is up', 5_000, () => riak.health().up === 0)
    await expect(riak.put(at, content)).rejects.toMatchObject({
      code: 'BLOG_UNAVAILABLE',
      outcome: 'definite',
    })
    expect(puts(two)).toBe(0)
  })

  test('excludes a node that has lost its bucket types', async () => {
    const one = says(await stub(), 'd1', 'd1 d2', { hasTypes: false })
    const two = says(await stub(), 'd2', 'd1 d2')
    const riak = await connect([one.address, two.address], { home })
    for (let n = 0; n < 10; n++) await riak.put(at, content)
    expect(puts(one)).toBe(0)
    expect(riak.health().nodes?.[0]?.reason).toContain('lost its bucket types (posts')
  })

  test('fails over from a newly joined node that has no bucket types yet', async () => {
    const one = says(await stub(), 'd1', all)
    const two = says(await stub(), 'd2', all)
    two.on('RpbPutReq', (request) => request.error('no_type'))
    const riak = await connect([one.address, two.address], { home })
    for (let n = 0; n < 20; n++) await riak.put(at, content)
    expect(puts(two)).toBeGreaterThan(0)
    expect(puts(one)).toBe(20)
  })

  test("prefers the cluster that has the blog's data when two are equal in size", async () => {
    const empty = says(await stub(), 'x1', 'x1 x2')
    const ours = says(await stub(), 'd1', 'd1 d2', { hasData: true })
    const riak = await connect([empty.address, ours.address], { home })
    await riak.put(at, content)
    expect([puts(empty), puts(ours)]).toEqual([0, 1])
  })
})

describe('a leaving node that becomes a single-node cluster', () => {
  /** The keys of the puts that a node received, in order. */
  const keysOf = (node: StubRiak): readonly string[] =>
    node.requests.flatMap(({ name, message }) =>
      name === 'RpbPutReq'
        ? [Buffer.from((message as { readonly key: Uint8Array }).key).toString()]
        : [],
    )

  test('has the writes it acknowledges repeated on another node', async () => {
    const one = says(await stub(), 'd1', all)
    const two = says(await stub(), 'd2', all)
    const riak = await connect([one.address, two.address], { home })
    let alone: number | undefined
    two.on('RpbPutReq', (request) => {
      if (request.serial === 50) {
        alone = keysOf(two).length - 1
        says(two, 'd2', 'd2')
      }
      request.reply('RpbPutResp', {})
    })
    const taken: string[] = []
    const write = async (writer: string): Promise<void> => {
      for (let n = 0; alone === undefined || n % 20 > 0; n++) {
        const key = `${writer}-${n}`
        await riak.put({ ...at, key }, content, { isRepeatable: true })
        taken.push(key)
      }
    }
    await Promise.all(['a', 'b', 'c', 'd'].map(write))
    const kept = new Set([...keysOf(one), ...keysOf(two).slice(0, alone)])
    expect(taken.filter((key) => !kept.has(key))).toEqual([])
    expect(riak.health().nodes?.[1]?.reason).toContain('a single-node cluster')
  })

  test('has its not-found responses checked on another node', async () => {
    const found = {
      content: [{ value: Buffer.from('{}'), indexes: [], usermeta: [], links: [] }],
      vclock: Buffer.from('clock'),
    }
    const one = says(await stub(), 'd1', all)
    const two = says(await stub(), 'd2', all)
    for (const node of [one, two]) {
      node.on('RpbGetReq', (request) => request.reply('RpbGetResp', found))
    }
    const riak = await connect([one.address, two.address], { home })
    await riak.get(at)
    says(two, 'd2', 'd2')
    two.on('RpbGetReq', undefined)
    for (let n = 0; n < 20; n++) expect(await riak.get(at)).toBeDefined()
    expect(two.received('RpbGetReq')).toBeGreaterThan(0)
  })

  test('cannot complete a write even when the other nodes are unreachable', async () => {
    const one = says(await stub(), 'd1', all)
    const two = says(await stub(), 'd2', all)
    const riak = await connect([one.address, two.address], { home })
    await one.close()
    await until('the other node is marked down', 5_000, () => riak.health().up === 1)
    await riak.put(at, content, { isRepeatable: true })
    says(two, 'd2', 'd2')
    await expect(riak.put(at, content, { isRepeatable: true })).rejects.toMatchObject({
      code: 'BLOG_UNAVAILABLE',
    })
  })

  test('is excluded in favour of the last remaining member', async () => {
    const one = says(await stub(), 'd1', 'd1 d2')
    const two = says(await stub(), 'd2', 'd1 d2')
    const riak = await connect([one.address, two.address], { home })
    await riak.put(at, content, { isRepeatable: true })
    says(one, 'd1', 'd1')
    says(two, 'd2', 'd1')
    for (let n = 0; n < 20; n++) await riak.put(at, content, { isRepeatable: true })
    expect(riak.health().up).toBe(2)
    says(two, 'd2', 'd2')
    const before = puts(one)
    for (let n = 0; n < 20; n++) await riak.put(at, content, { isRepeatable: true })
    expect(puts(one)).toBe(before + 20)
  })
})

describe('a cluster member', () => {
  test('is used again as soon as it responds after an outage', async () => {
    const one = says(await stub(), 'd1', all)
    const two = says(await stub(), 'd2', all)
    const lines: LogLine[] = []
    const riak = await connect([one.address, two.address], { home, lines })
    await two.close()
    await until('the node is marked down', 5_000, () => riak.health().up === 1)
    const back = says(await stub(two.port), 'd2', all)
    await until('the node receives writes', 5_000, async () => {
      await riak.put(at, content)
      return puts(back) > 0
    })
    expect(lines.filter(({ event }) => event === 'a Riak node was excluded')).toEqual([])
  })

  test('is not excluded while its ring is briefly out of date', async () => {
    const one = says(await stub(), 'd1', 'd1 d2')
    const two = says(await stub(), 'd2', 'd1 d2')
    const lines: LogLine[] = []
    const riak = await connect([one.address, two.address], { home, lines })
    const asked = two.received('RpbGetBucketKeyPreflistReq')
    says(one, 'd1', 'd1')
    await until('the differing rings are compared', 10_000, () => {
      return two.received('RpbGetBucketKeyPreflistReq') > asked
    })
    says(two, 'd2', 'd1')
    const serial = two.received('RpbGetServerInfoReq')
    await until(
      'the nodes are probed again',
      10_000,
      () => two.received('RpbGetServerInfoReq') > serial + 1,
    )
    expect(riak.health().up).toBe(2)
    expect(lines.filter(({ level }) => level === 'warn')).toEqual([])
  })

  test('is used without comparison when it is the only reachable node', async () => {
    const only = says(await stub(), 'd1', 'd1', { hasTypes: false })
    const gone = await stub()
    await gone.close()
    const riak = await connect([only.address, gone.address], { home })
    await riak.put(at, content)
    expect(puts(only)).toBe(1)
  })

  test('does not block other nodes when its identity probe hangs', async () => {
    const one = says(await stub(), 'd1', all)
    const mute = await stub()
    mute.on('RpbGetServerInfoReq', () => undefined)
    const riak = await connect([mute.address, one.address], { home })
    await riak.put(at, content)
    expect(puts(one)).toBe(1)
  })
})
