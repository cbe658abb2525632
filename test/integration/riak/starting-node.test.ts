/**
 * A starting Riak node responds to pings for up to a second before it registers its services, and rejects a get as an
 * unknown message. A stopping node briefly does the same, or fails because its ETS tables are gone (observed on 3.2.3).
 */
import { describe, expect, test } from 'vitest'
import { connect, stub } from '../../support/riak-client.ts'
import type { StubRiak } from '../../support/stub-riak.ts'
import { until } from '../../support/program.ts'

const at = { type: 'posts', bucket: 'b', key: 'k' }
const content = { value: Buffer.from('{}'), contentType: 'application/json' }

/** Imitates a node that has not registered its services yet. */
function simulateStarting(node: StubRiak): void {
  node.on('RpbGetReq', (request) => request.error('Unknown message code: 9'))
  node.on('RpbPutReq', (request) => request.error('Unknown message code: 11'))
}

/** Imitates Riak 3.2.3 stopping on a full disk: it drops its ETS tables before it closes connections. */
function simulateStopping(node: StubRiak): void {
  const text =
    'Error processing incoming message: error:badarg:[{ets,lookup,\n' +
    '                                                  [metadata_manager_prefixes_ets,\n'
  node.on('RpbGetReq', (request) => request.error(text))
  node.on('RpbPutReq', (request) => request.error(text))
}

function simulateReady(node: StubRiak): void {
  node.on('RpbGetReq', undefined)
  node.on('RpbPutReq', undefined)
}

describe('a node that is starting', () => {
  test('receives few requests, because reads and repeatable puts fail over', async () => {
    const [starting, other] = [await stub(), await stub()]
    const riak = await connect([starting.address, other.address])
    simulateStarting(starting)
    for (let n = 0; n < 40; n++) {
      expect(await riak.get(at)).toBeUndefined()
      await riak.put(at, content, { isRepeatable: true })
    }
    expect(other.received('RpbGetReq')).toBe(40)
    expect(starting.received('RpbGetReq') + starting.received('RpbPutReq')).toBeLessThan(10)
  })

  test('is reported as starting if it rejects even a ping, and another node is used', async () => {
    const [starting, other] = [await stub(), await stub()]
    starting.on('RpbPingReq', (request) => request.error('Unknown message code: 1'))
    await expect(connect([starting.address])).rejects.toThrow('(it is starting or stopping)')
    const riak = await connect([starting.address, other.address])
    expect(await riak.get(at)).toBeUndefined()
    starting.on('RpbPingReq', undefined)
    await until('the node is marked up', 10_000, () => riak.health().up === 2)
  })

  test('causes no error in a counter read, which fails over', async () => {
    const [starting, other] = [await stub(), await stub()]
    const riak = await connect([starting.address, other.address])
    starting.on('DtFetchReq', (request) => request.error('Unknown message code: 80'))
    other.on('DtFetchReq', (request) => request.reply('DtFetchResp', { type: 1 }))
    for (let n = 0; n < 4; n++) await riak.fetchCounter(at)
    expect([starting.received('DtFetchReq'), other.received('DtFetchReq')]).toEqual([1, 4])
  })

  test('fails a non-repeatable put as unavailable, so that the store can retry it', async () => {
    const starting = await stub()
    simulateStarting(starting)
    const riak = await connect([starting.address])
    await expect(riak.put(at, content)).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
  })

  test('serves a waiting read once it is ready, if it is the only node', async () => {
    const only = await stub()
    const riak = await connect([only.address])
    simulateStarting(only)
    const reading = riak.get(at)
    await until('the node receives the read', 5_000, () => only.received('RpbGetReq') > 0)
    simulateReady(only)
    expect(await reading).toBeUndefined()
    expect(riak.health().up).toBe(1)
  })

  test('is marked down until its services are registered', async () => {
    const [starting, other] = [await stub(), await stub()]
    const riak = await connect([starting.address, other.address])
    simulateStarting(starting)
    await until('the node is marked down', 5_000, async () => {
      await riak.get(at)
      return riak.health().up === 1
    })
    simulateReady(starting)
    await until('the node is marked up', 10_000, () => riak.health().up === 2)
    const before = starting.received('RpbGetReq')
    await until('the node receives reads again', 10_000, async () => {
      await riak.get(at)
      return starting.received('RpbGetReq') > before
    })
  })
})

describe('a node that is stopping', () => {
  test('causes no errors, because reads and repeatable puts fail over', async () => {
    const [stopping, other] = [await stub(), await stub()]
    const riak = await connect([stopping.address, other.address])
    simulateStopping(stopping)
    for (let n = 0; n < 40; n++) {
      expect(await riak.get(at)).toBeUndefined()
      await riak.put(at, content, { isRepeatable: true })
    }
    expect(other.received('RpbGetReq')).toBe(40)
    expect(stopping.received('RpbGetReq') + stopping.received('RpbPutReq')).toBeLessThan(10)
  })
})
