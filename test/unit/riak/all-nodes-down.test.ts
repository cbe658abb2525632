/** Requests while all nodes are down, using fake sockets and a fake clock. */

import { describe, expect, test } from 'vitest'
import type { StoreError } from '../../../src/common/errors.ts'
import { limits } from '../../../src/common/limits.ts'
import { riakBackoffMsMin } from '../../../src/riak/client/node-pool.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { Dispatcher } from '../../../src/riak/client/dispatcher.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { serverInfo } from '../../../src/riak/client/requests.ts'
import { fakeRiakClient } from '../../support/fake-riak-client.ts'

type State = 'answers' | 'refuses' | 'is silent'

/** Creates two nodes that are initially up. */
async function setUp() {
  const clock = fakeClock()
  const nodes: [State, State] = ['answers', 'answers']
  const fake = fakeRiakClient({
    connecting: (connection) => {
      queueMicrotask(() => {
        const state = nodes[connection.options.remoteAddress === 'riak0' ? 0 : 1]
        if (state === 'answers') connection.open()
        if (state === 'refuses') connection.refuse()
      })
    },
    executing: (connection) => {
      queueMicrotask(() => connection.answer())
    },
  })
  const dispatcher = new Dispatcher({
    addresses: [0, 1].map((n) => ({ host: `riak${n}`, port: 8087 })),
    makeConnection: fake.makeConnection,
    clock,
    random: seededRandom(5),
    log: { write: () => undefined },
  })
  const settle = async (): Promise<void> => {
    for (let i = 0; i < 20; i++) await Promise.resolve()
  }
  const pass = async (ms: number): Promise<void> => {
    for (let elapsed = 0; elapsed < ms; elapsed += 10) {
      clock.advance(10)
      await settle()
    }
  }
  const started = dispatcher.nodes.start({ mayBeDown: false })
  await settle()
  await started
  return {
    dispatcher,
    pass,
    /** Connection attempts across both nodes. */
    pings: () => fake.made.length,
    become: async (...states: [State, State]): Promise<void> => {
      nodes.splice(0, 2, ...states)
      if (states.includes('answers')) return
      for (const connection of fake.alive()) connection.break()
      await settle()
    },
    put: () => {
      const call: { ended?: 'stored' | StoreError; tookMs: number } = { tookMs: 0 }
      const startMs = clock.monotonicMs()
      const end = (how: 'stored' | StoreError): void => {
        call.ended = how
        call.tookMs = clock.monotonicMs() - startMs
      }
      dispatcher
        .submit({
          kind: 'put',
          timeoutMs: 4_000,
          isRepeatable: false,
          bytes: 1,
          request: serverInfo,
        })
        .then(
          () => end('stored'),
          (error: unknown) => end(error as StoreError),
        )
      return call
    },
  }
}

describe('Dispatcher with all nodes down', () => {
  test('completes a write as soon as one node recovers, after any downtime', async () => {
    const w = await setUp()
    for (const downtimeMs of [1_500, 4_000, 60_000]) {
      await w.become('refuses', 'refuses')
      await w.pass(downtimeMs)
      await w.become('refuses', 'answers')
      await w.pass(riakBackoffMsMin)
      const put = w.put()
      await w.pass(10)
      expect(put.ended).toBe('stored')
      await w.become('answers', 'answers')
      await w.pass(3_000)
    }
    w.dispatcher.stop()
  })

  test('fails fast and reports the reason for each node', async () => {
    const w = await setUp()
    await w.become('refuses', 'refuses')
    await w.pass(10_000)
    const refused = w.put()
    await w.pass(10)
    expect(refused.ended).toMatchObject({ code: 'BLOG_UNAVAILABLE', outcome: 'definite' })
    expect(String(refused.ended)).toMatch(/riak0:8087 \(.*ECONNREFUSED.*riak1:8087 \(.*ECONNREF/u)
    w.dispatcher.stop()
  })

  test('waits at most 500 ms for an unresponsive node, and at most 1 s in total over 50 writes', async () => {
    const w = await setUp()
    await w.become('is silent', 'refuses')
    await w.pass(10_000)
    let waitedMs = 0
    for (let number = 0; number < 50; number++) {
      const silent = w.put()
      while (silent.ended === undefined) await w.pass(10)
      expect(silent.ended).toMatchObject({ code: 'BLOG_UNAVAILABLE', outcome: 'definite' })
      expect(silent.tookMs).toBeLessThanOrEqual(limits.riakReprobeWaitMs)
      waitedMs += silent.tookMs
    }
    expect(waitedMs).toBeLessThanOrEqual(2 * limits.riakReprobeWaitMs)
    w.dispatcher.stop()
  })

  test('probes each node at most every 50 ms under load', async () => {
    const w = await setUp()
    await w.become('refuses', 'refuses')
    await w.pass(10_000)
    const before = w.pings()
    const puts = Array.from({ length: 100 }, () => w.put())
    await w.pass(500)
    for (let more = 0; more < 50; more++) {
      puts.push(w.put())
      await w.pass(10)
    }
    expect(w.pings() - before).toBeLessThanOrEqual((2 * 1_100) / riakBackoffMsMin)
    w.dispatcher.stop()
  })
})
