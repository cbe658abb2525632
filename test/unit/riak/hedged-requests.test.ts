/** Hedged requests and node selection, using fake sockets and a fake clock. */

import { describe, expect, test } from 'vitest'
import type { StoreError } from '../../../src/common/errors.ts'
import { riakLateMsMax, riakSlowMs } from '../../../src/riak/client/hedging.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { Dispatcher, riakQueueMax } from '../../../src/riak/client/dispatcher.ts'
import { riakConnectionsPerNodeMax } from '../../../src/riak/client/node-pool.ts'
import type { CallKind } from '../../../src/riak/riak-kv.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { serverInfo } from '../../../src/riak/client/requests.ts'
import { fakeRiakClient, type FakeConnection } from '../../support/fake-riak-client.ts'

const lateMs = riakLateMsMax

interface Call {
  /** The 1-based number of the attempt that returned the value, or the error. */
  ended?: number | StoreError | undefined
  tries: number
}

interface CallOverrides {
  avoid?: string
  isRepeatable?: boolean
  everywhere?: boolean
  isBulk?: boolean
  /** The first attempt that finds the object. Defaults to 1. */
  foundFrom?: number
}

interface Fixture {
  readonly clock: FakeClock
  readonly dispatcher: Dispatcher
  call(kind?: CallKind, more?: CallOverrides): Call
  /** Connections with a request on them, of one node or all. */
  busy(node?: number): readonly FakeConnection[]
  alive(): readonly FakeConnection[]
  pass(ms: number): Promise<void>
}

/** Creates nodes that connect and respond to pings immediately. The test responds to other requests. */
async function setUp(nodeCount: number): Promise<Fixture> {
  const clock = fakeClock()
  const fake = fakeRiakClient({
    connecting: (connection) => {
      queueMicrotask(() => connection.open())
    },
    executing: (connection) => {
      if (!connection.isPing) return
      queueMicrotask(() => connection.answer())
    },
  })
  const dispatcher = new Dispatcher({
    addresses: Array.from({ length: nodeCount }, (_, n) => ({ host: `riak${n}`, port: 8087 })),
    makeConnection: fake.makeConnection,
    clock,
    random: seededRandom(5),
    log: { write: () => undefined },
  })
  const started = dispatcher.nodes.start({ mayBeDown: false })
  const settle = async (): Promise<void> => {
    for (let i = 0; i < 20; i++) await Promise.resolve()
  }
  await settle()
  await started
  return {
    clock,
    dispatcher,
    call: (kind = 'get', more = {}) => {
      const { isRepeatable = kind === 'get', foundFrom = 1, ...rest } = more
      const call: Call = { tries: 0 }
      const request = () => {
        const number = ++call.tries
        return {
          ...serverInfo(),
          receive: () => ({ value: number < foundFrom ? undefined : number }),
        }
      }
      dispatcher.submit({ kind, timeoutMs: 4_000, isRepeatable, bytes: 1, request, ...rest }).then(
        (value) => (call.ended = value),
        (error: unknown) => (call.ended = error as StoreError),
      )
      return call
    },
    busy: (node) =>
      fake
        .alive()
        .filter((one) => one.command !== undefined && !one.isPing)
        .filter((one) => node === undefined || one.options.remoteAddress === `riak${node}`),
    alive: () => fake.alive(),
    pass: async (ms) => {
      await settle()
      for (let elapsed = 0; elapsed < ms; elapsed += 5) {
        clock.advance(5)
        await settle()
      }
    },
  }
}

function sendError(connection: FakeConnection, text: string): void {
  const message = { errmsg: Buffer.from(text) }
  connection.emit('responseReceived', connection, connection.command, 0, message)
}

describe('hedged requests', () => {
  test('a slow read uses the response of a second node and keeps the slow connection open', async () => {
    const w = await setUp(2)
    const read = w.call()
    await w.pass(lateMs - 10)
    expect(read.tries).toBe(1)
    const [slow] = w.busy()
    await w.pass(20)
    expect(read.tries).toBe(2)
    w.busy()
      .find((one) => one !== slow)!
      .answer()
    await w.pass(5)
    expect(read.ended).toBe(2)
    expect(slow!.closed).toBe(false)
    slow!.answer()
    await w.pass(5)
    expect(slow!.closed).toBe(false)
    expect(w.busy()).toEqual([])
    w.dispatcher.stop()
    expect(w.clock.pending).toBe(0)
  })

  test('the first node wins if it responds before the second', async () => {
    const w = await setUp(2)
    const read = w.call()
    const [first] = w.busy()
    await w.pass(lateMs + 10)
    first!.answer()
    await w.pass(5)
    expect(read.ended).toBe(1)
    w.dispatcher.stop()
    expect(w.clock.pending).toBe(0)
  })

  test('a read fails only if both attempts fail, with the first error', async () => {
    const w = await setUp(2)
    const good = w.call()
    await w.pass(lateMs + 20)
    const [first, second] = w.busy()
    sendError(first!, 'overload')
    await w.pass(5)
    expect(good).toEqual({ tries: 2 })
    second!.answer()
    await w.pass(5)
    expect(good.ended).toBe(2)
    const bad = w.call()
    await w.pass(lateMs + 20)
    const [third, fourth] = w.busy()
    sendError(fourth!, 'overload')
    await w.pass(5)
    expect(bad).toEqual({ tries: 2 })
    sendError(third!, 'timeout')
    await w.pass(5)
    expect(bad.ended).toMatchObject({ code: 'BLOG_OVERLOADED' })
    w.dispatcher.stop()
  })

  test('the slow connection is closed at the deadline', async () => {
    const w = await setUp(2)
    const read = w.call()
    const [slow] = w.busy()
    await w.pass(lateMs + 10)
    w.busy()
      .find((one) => one !== slow)!
      .answer()
    await w.pass(5)
    expect(read.ended).toBe(2)
    await w.pass(4_500)
    expect(slow!.closed).toBe(true)
    w.dispatcher.stop()
    expect(w.clock.pending).toBe(0)
  })

  test('a new connection is opened for the hedge if none is free', async () => {
    const w = await setUp(2)
    const writes = [w.call('put'), w.call('put')]
    expect(writes.map(({ tries }) => tries)).toEqual([1, 1])
    const read = w.call()
    expect(read.tries).toBe(0)
    await w.pass(5)
    expect(read.tries).toBe(1)
    const more = [w.call('put'), w.call('put'), w.call('put')]
    await w.pass(5)
    expect(more.map(({ tries }) => tries)).toEqual([1, 1, 1])
    await w.pass(lateMs + 20)
    expect(read.tries).toBe(2)
    w.dispatcher.stop()
  })

  test('non-repeatable writes and long-running calls are never hedged', async () => {
    const w = await setUp(2)
    const calls = [
      w.call('put'),
      ...(['delete', 'updateCounter', 'mapReduce', 'listKeys'] as const).map((kind) =>
        w.call(kind, { isRepeatable: true }),
      ),
    ]
    await w.pass(3_900)
    for (const call of calls) expect(call.tries).toBe(1)
    w.dispatcher.stop()
  })

  test('a repeatable write is hedged after its node is unresponsive for a second', async () => {
    const w = await setUp(2)
    const write = w.call('put', { isRepeatable: true })
    const [silent] = w.busy()
    await w.pass(1_010)
    expect(write.tries).toBe(2)
    w.busy()
      .find((one) => one !== silent)!
      .answer()
    await w.pass(5)
    expect(write.ended).toBe(2)
    w.dispatcher.stop()
  })

  test('a uniformly slow cluster gets at most 5% more requests, plus a burst of 64', async () => {
    const w = await setUp(3)
    let tries = 0
    for (let round = 0; round < 20; round++) {
      const calls = Array.from({ length: 100 }, () => w.call())
      await w.pass(lateMs + 100)
      for (const connection of w.busy()) connection.answer()
      await w.pass(50)
      for (const call of calls) {
        expect(call.ended).toBeDefined()
        tries += call.tries
      }
    }
    expect(tries).toBeGreaterThan(2_000)
    expect(tries).toBeLessThanOrEqual(2_000 * 1.05 + 64)
    w.dispatcher.stop()
    expect(w.clock.pending).toBe(0)
  })
})

describe('node selection', () => {
  test('skips a node with overdue responses while others are free', async () => {
    const w = await setUp(3)
    w.call('put')
    const [slow] = w.busy()
    const node = Number(slow!.options.remoteAddress.at(-1))
    await w.pass(lateMs + 20)
    for (let n = 0; n < 30; n++) {
      const read = w.call()
      await w.pass(5)
      expect(w.busy(node)).toEqual([slow])
      for (const one of w.busy()) if (one !== slow) one.answer()
      await w.pass(5)
      expect(read.ended).toBe(1)
    }
    slow!.answer()
    await w.pass(5)
    const reads = [w.call(), w.call(), w.call()]
    await w.pass(5)
    expect(w.busy(node)).toHaveLength(1)
    expect(reads.map(({ tries }) => tries)).toEqual([1, 1, 1])
    w.dispatcher.stop()
  })

  test('sends reads but no writes for five seconds to a node with repeatedly slow writes', async () => {
    const w = await setUp(3)
    const write = async (slowMs: number): Promise<string> => {
      w.call('put')
      const [asked] = w.busy()
      const node = asked!.options.remoteAddress
      await w.pass(node === 'riak0' ? slowMs : 5)
      asked!.answer()
      await w.pass(5)
      return node
    }
    const nodesUsed = async (count: number): Promise<ReadonlySet<string>> => {
      const nodes = new Set<string>()
      for (let n = 0; n < count; n++) nodes.add(await write(200))
      return nodes
    }
    await nodesUsed(100)
    expect([...(await nodesUsed(30))].toSorted()).toEqual(['riak1', 'riak2'])
    const reads = [w.call(), w.call(), w.call()]
    expect(reads.map(({ tries }) => tries)).toEqual([1, 1, 1])
    expect(w.busy(0)).toHaveLength(1)
    for (const one of w.busy()) one.answer()
    await w.pass(riakSlowMs)
    expect(await nodesUsed(3)).toContain('riak0')
    w.dispatcher.stop()
  })

  test('skips an avoided node if another has a connection within 100 ms', async () => {
    const w = await setUp(2)
    for (let n = 0; n < 6; n++) w.call('put', { avoid: 'riak0:8087' })
    await w.pass(20)
    expect(w.busy(0)).toEqual([])
    expect(w.busy(1)).toHaveLength(6)
    w.dispatcher.stop()
    expect(w.clock.pending).toBe(0)
  })

  test('uses an avoided node if it is the only one', async () => {
    const w = await setUp(1)
    const read = w.call('get', { avoid: 'riak0:8087' })
    await w.pass(5)
    expect(read.tries).toBe(1)
    w.dispatcher.stop()
  })

  test('names the node in errors, unless nothing was sent', async () => {
    const w = await setUp(1)
    const [refused, broken, timedOut] = [w.call('put'), w.call('put'), w.call('put')]
    await w.pass(20)
    const [one, two] = w.busy()
    sendError(one!, 'overload')
    two!.break()
    await w.pass(4_600)
    for (const { ended } of [refused, broken, timedOut]) {
      expect(ended).toMatchObject({ node: 'riak0:8087', outcome: 'indefinite' })
    }
    w.dispatcher.stop()
    const never = w.call('put')
    await w.pass(5)
    expect(never.ended).toMatchObject({ node: undefined, outcome: 'definite' })
  })

  test('reports a rejected retry of a write as indefinite', async () => {
    const w = await setUp(2)
    const write = w.call('put', { isRepeatable: true })
    w.busy()[0]!.break()
    await w.pass(20)
    expect(write.tries).toBe(2)
    sendError(w.busy()[0]!, 'all_nodes_down')
    await w.pass(5)
    expect(write.ended).toMatchObject({ code: 'BLOG_UNAVAILABLE', outcome: 'indefinite' })
    w.dispatcher.stop()
  })
})

describe('a read with the everywhere option', () => {
  async function readEverywhere(foundFrom: number): Promise<readonly [Call, readonly string[]]> {
    const w = await setUp(4)
    const read = w.call('get', { everywhere: true, foundFrom })
    const nodes: string[] = []
    for (let [one] = w.busy(); one !== undefined; [one] = w.busy()) {
      nodes.push(one.options.remoteAddress)
      one.answer()
      await w.pass(5)
    }
    w.dispatcher.stop()
    expect(w.clock.pending).toBe(0)
    return [read, nodes.toSorted()]
  }

  test('tries further nodes until one has the object', async () => {
    const [read, nodes] = await readEverywhere(3)
    expect(read.ended).toBe(3)
    expect(new Set(nodes).size).toBe(3)
  })

  test('returns undefined only after trying each node once', async () => {
    const [read, nodes] = await readEverywhere(Infinity)
    expect(read).toEqual({ tries: 4, ended: undefined })
    expect(nodes).toEqual(['riak0', 'riak1', 'riak2', 'riak3'])
  })
})

describe('bulk reads', () => {
  async function saturate(waiting: number) {
    const w = await setUp(1)
    const send = (length: number) => Array.from({ length }, () => w.call('get', { isBulk: true }))
    send(riakConnectionsPerNodeMax)
    await w.pass(5)
    const reads = send(waiting)
    expect(w.busy()).toHaveLength(riakConnectionsPerNodeMax)
    async function respondToAll(): Promise<void> {
      for (const connection of w.busy()) connection.answer()
      await w.pass(5)
    }
    return { ...w, reads, respondToAll }
  }

  test('a put and a single read overtake a backlog of bulk reads, which then completes', async () => {
    const w = await saturate(5 * riakConnectionsPerNodeMax)
    const others = [w.call('put'), w.call('get')]
    await w.respondToAll()
    expect(others.map(({ tries }) => tries)).toEqual([1, 1])
    for (let round = 0; round < 6; round++) await w.respondToAll()
    expect(w.reads.filter(({ ended }) => ended !== 1)).toEqual([])
  })

  test('a queue that is full of bulk reads rejects further ones, but not a put', async () => {
    const w = await saturate(riakQueueMax)
    const [read, put] = [w.call('get', { isBulk: true }), w.call('put')]
    await w.respondToAll()
    await w.respondToAll()
    expect(read.ended).toMatchObject({ code: 'BLOG_OVERLOADED' })
    expect(put.ended).toBe(1)
  })
})
