import { z } from 'zod'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { laboratoryTimers, riakTimers } from '../../../../src/embedded/ring/cluster-timers.ts'
import {
  openPeers,
  type PeerOptions,
  type Peers,
  service,
  bytesSchema,
} from '../../../../src/embedded/peers/peers.ts'
import { seededRandom } from '../../../../src/testing/simulator/world/seeded-random.ts'
import { tcpNetwork } from '../../../../src/common/adapters/tcp-network.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'
import { memoryNetwork } from '../../../support/memory-network.ts'
import { realClock } from '../../../support/real-clock.ts'

const bytes = (text: string): Uint8Array => Buffer.from(text)
const text = (of: Uint8Array): string => Buffer.from(of).toString()

const opened: Peers[] = []
afterEach(async () => {
  await Promise.all(opened.splice(0).map((peers) => peers.close()))
})

interface Fixture {
  readonly clock: FakeClock
  readonly open: (self: string, options?: Partial<PeerOptions>) => Promise<Peers>
}

function createFixture(): Fixture {
  const clock = fakeClock()
  const network = memoryNetwork()
  let seed = 0
  return {
    clock,
    open: async (self, options = {}) => {
      const peers = await openPeers({
        self,
        cookie: bytes('secret'),
        network,
        clock,
        random: seededRandom(++seed),
        log: { write: () => undefined },
        host: '127.0.0.1',
        port: 0,
        timers: laboratoryTimers,
        ...options,
      })
      opened.push(peers)
      return peers
    },
  }
}

/** Makes the nodes members of one cluster. */
function introduce(...nodes: readonly Peers[]): void {
  const members = new Map(nodes.map((peers) => [peers.self, peers.address]))
  for (const peers of nodes) peers.setMembers(members)
}

/** Advances the clock until the condition holds, yielding so that the network can deliver messages. */
async function until(clock: FakeClock, condition: () => boolean): Promise<void> {
  await vi.waitFor(
    () => {
      clock.advance(10)
      if (!condition()) throw new Error('not yet')
    },
    { interval: 1, timeout: 10_000 },
  )
}

async function linkedPair(): Promise<{ clock: FakeClock; a: Peers; b: Peers }> {
  const { clock, open } = createFixture()
  const [a, b] = [await open('a'), await open('b')]
  introduce(a, b)
  await until(clock, () => a.isUp('b') && b.isUp('a'))
  return { clock, a, b }
}

const bytesService = (name: string) => service(name, bytesSchema, bytesSchema)
const news = service('news', bytesSchema)

describe('links between nodes', () => {
  test('messages arrive in the order in which they were sent', async () => {
    const { clock, a, b } = await linkedPair()
    const received: string[] = []
    b.handle(news, (from, body) => void received.push(`${from}:${text(body)}`))
    const sent = Array.from({ length: 50 }, (_, n) => `${n}`.padEnd(n % 7 === 0 ? 40_000 : 3))
    for (const word of sent) expect(a.send('b', news, bytes(word))).toBe(true)
    await until(clock, () => received.length === sent.length)
    // Compare to a boolean, because a failure diff would be megabytes long.
    expect(received.join() === sent.map((word) => `a:${word}`).join()).toBe(true)
  })

  test('a call resolves with the reply or rejects with the remote error', async () => {
    const { clock, a, b } = await linkedPair()
    b.handle(bytesService('double'), (_from, request) => bytes(text(request).repeat(2)))
    b.handle(bytesService('broken'), () => Promise.reject(new Error('no luck')))
    expect(
      text(await runUntilSettled(clock, a.call('b', bytesService('double'), bytes('ab'), 500))),
    ).toBe('abab')
    await expect(
      runUntilSettled(clock, a.call('b', bytesService('broken'), bytes(''), 500)),
    ).rejects.toMatchObject({
      reason: 'no luck',
    })
    await expect(
      runUntilSettled(clock, a.call('b', bytesService('unheard'), bytes(''), 500)),
    ).rejects.toMatchObject({
      reason: 'undef unheard',
    })
  })

  test('structured values round-trip, and a request that fails the schema is rejected', async () => {
    const { a, b, clock } = await linkedPair()
    const sent = new Map([['ü', [-(2n ** 70n), bytes('k\0')]]])
    const any = service('echo', z.unknown(), z.unknown())
    b.handle(service('echo', z.map(z.string(), z.unknown()), z.unknown()), (_from, value) => value)
    expect(await runUntilSettled(clock, a.call('b', any, sent, 500))).toEqual(sent)
    await expect(runUntilSettled(clock, a.call('b', any, 'no map', 500))).rejects.toThrow(
      'expected map',
    )
  })

  test('a pending call rejects on timeout or when the link closes', async () => {
    const { clock, a, b } = await linkedPair()
    b.handle(bytesService('never'), () => new Promise(() => undefined))
    await expect(
      runUntilSettled(clock, a.call('b', bytesService('never'), bytes(''), 50)),
    ).rejects.toMatchObject({
      reason: 'timeout',
    })
    const pending = a.call('b', bytesService('never'), bytes(''), 1_000_000)
    await b.close()
    await expect(runUntilSettled(clock, pending)).rejects.toMatchObject({ reason: 'nodedown' })
  })

  test('a node with the wrong cookie cannot connect', async () => {
    const { clock, open } = createFixture()
    const a = await open('a')
    const foreignNode = await open('b', { cookie: bytes('guess') })
    const news = vi.fn()
    a.onChange(news)
    foreignNode.onChange(news)
    introduce(a, foreignNode)
    for (let n = 0; n < 50; n++) {
      clock.advance(20)
      await new Promise((resolve) => setImmediate(resolve))
    }
    expect(news).not.toHaveBeenCalled()
    await expect(
      runUntilSettled(clock, foreignNode.callAt(a.address, bytesService('x'), bytes(''), 500)),
    ).rejects.toMatchObject({ reason: 'nodedown' })
  })

  test('partitioned nodes see each other as down until the partition heals', async () => {
    const { clock, a, b } = await linkedPair()
    a.cut(['b'])
    expect(a.isUp('b')).toBe(false)
    expect(a.send('b', news, bytes('x'))).toBe(false)
    await until(clock, () => !b.isUp('a'))
    for (let n = 0; n < 30; n++) {
      clock.advance(50)
      await new Promise((resolve) => setImmediate(resolve))
    }
    expect([a.isUp('b'), b.isUp('a')]).toEqual([false, false])
    a.heal()
    await until(clock, () => a.isUp('b') && b.isUp('a'))
  })

  test('injected latency delays messages and preserves their order when it is removed', async () => {
    const { clock, a, b } = await linkedPair()
    const received: string[] = []
    b.handle(news, (_from, body) => void received.push(text(body)))
    a.lag(300)
    const beganMs = clock.monotonicMs()
    a.send('b', news, bytes('1'))
    a.lag(0)
    a.send('b', news, bytes('2'))
    await until(clock, () => received.length === 2)
    expect(received).toEqual(['1', '2'])
    expect(clock.monotonicMs() - beganMs).toBeGreaterThanOrEqual(300)
  })

  test('a member that restarts at the same address is reconnected', async () => {
    const { clock, open } = createFixture()
    const a = await open('a')
    const b = await open('b', { port: 7_001 })
    introduce(a, b)
    await until(clock, () => a.isUp('b'))
    await b.close()
    await until(clock, () => !a.isUp('b'))
    await open('b', { port: 7_001 })
    await until(clock, () => a.isUp('b'))
  })

  test('a non-member can call a node by its address', async () => {
    const { clock, open } = createFixture()
    const [a, joiner] = [await open('a'), await open('new')]
    a.handle(bytesService('ring'), (from) => bytes(`for ${from}`))
    const { node, handle } = await runUntilSettled(
      clock,
      joiner.callAt(a.address, bytesService('ring'), bytes(''), 500),
    )
    expect([node, text(handle)]).toEqual(['a', 'for new'])
    await until(clock, () => !a.isUp('new'))
  })

  test('invalid data on a TCP connection closes only that connection', async () => {
    const network = tcpNetwork()
    const { open } = createFixture()
    const options = { network, clock: realClock(), timers: riakTimers }
    const [a, b] = [await open('a', options), await open('b', options)]
    introduce(a, b)
    await vi.waitFor(() => expect([a.isUp('b'), b.isUp('a')]).toEqual([true, true]))
    for (const junk of [
      'GET / HTTP/1.0\r\n\r\n',
      '\0\0\0\u0001\u0004',
      '\0\0\0\0',
      'x'.repeat(9_000),
    ]) {
      const connection = await network.connect({ ...a.address, timeoutMs: 5_000 })
      const closed = new Promise<void>((resolve) => connection.onClose(resolve))
      connection.onData(() => undefined)
      connection.write(Buffer.from(junk, 'latin1'))
      await closed
    }
    b.handle(bytesService('echo'), (_from, request) => request)
    expect(text(await a.call('b', bytesService('echo'), bytes('still here'), 5_000))).toBe(
      'still here',
    )
  })
})

/** Advances the clock and the event loop until the promise settles. */
async function runUntilSettled<T>(clock: FakeClock, promise: Promise<T>): Promise<T> {
  let isSettled = false
  const settle = (): void => {
    isSettled = true
  }
  promise.then(settle, settle)
  await until(clock, () => isSettled)
  return promise
}
