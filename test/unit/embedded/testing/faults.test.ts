/** The fault table, through `startRiak`. `e2e/lab-scripting.test.ts` covers its commands. */

import { setTimeout } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { startRiak } from '../../../../src/embedded/testing/index.ts'
import { encodeFrame } from '../../../../src/riak/protocol/messages.ts'
import { pbConnect } from '../../../support/pb-socket.ts'
import { connect } from '../../../support/riak-client.ts'

async function start(nodes = 1) {
  const bucketTypes = { counters: { datatype: 'counter' } }
  const riak = await startRiak({ nodes, ringSize: 8, bucketTypes })
  onTestFinished(() => riak.stop())
  const send = async (node: number, path: string, init: RequestInit = {}) => {
    const url = `http://127.0.0.1:${riak.nodes[node - 1]!.httpPort}/buckets/${path}`
    const response = await fetch(url, init).catch(() => undefined)
    return response?.status === 200 ? response.text() : (response?.status ?? 'no response')
  }
  const put = (node: number, path: string) => send(node, path, { method: 'PUT', body: 'tea' })
  return { riak, send, put }
}

const isPending = (promise: Promise<unknown>): Promise<boolean> =>
  Promise.race([promise.then(() => false), setTimeout(100, true)])
const patiently = { timeout: 20_000 }

test('dropResponses stores the next matching writes without responding, and affects no other request', async () => {
  const { riak, send, put } = await start()
  await riak.dropResponses('all', { type: 'default', bucket: 'b', key: 'k', count: 2 })
  expect([await put(1, 'b/keys/other'), await put(1, 'other/keys/k')]).toEqual([204, 204])
  expect(await put(1, 'b/keys/k?w=9')).toBe(400)
  expect([await put(1, 'b/keys/k'), await send(1, 'b/keys/k')]).toEqual(['no response', 'tea'])
  expect(riak.status().nodes).toMatchObject([{ dropping: { count: 1 }, droppedResponses: 1 }])
  expect(await send(1, 'b/keys/k', { method: 'DELETE' })).toBe('no response')
  expect([await send(1, 'b/keys/k'), await put(1, 'b/keys/k')]).toEqual([404, 204])
  expect(riak.status().nodes).toMatchObject([{ dropping: null, droppedResponses: 2 }])
})

test('retrying an increment whose Protocol Buffers response was dropped counts twice', async () => {
  const { riak, put } = await start()
  const client = await connect([`127.0.0.1:${riak.pbPort}`])
  const counter = { type: 'counters', bucket: 'b', key: 'k' }
  await riak.dropResponses(1, { type: 'counters' })
  expect(await put(1, 'b/keys/k')).toBe(204)
  await expect(client.updateCounter(counter, 1)).rejects.toMatchObject({ outcome: 'indefinite' })
  await riak.heal()
  await client.updateCounter(counter, 1)
  expect(Number(await client.fetchCounter(counter))).toBe(2)
})

test('a write whose response is delayed is visible on another node, and heal releases the response', async () => {
  const { riak, send, put } = await start(2)
  await riak.delayResponses(1, 600_000)
  const write = put(1, 'b/keys/k')
  await expect.poll(() => send(2, 'b/keys/k'), patiently).toBe('tea')
  expect(await isPending(write)).toBe(true)
  await riak.heal()
  expect(await write).toBe(204)
})

test('a paused node responds after resume but not after heal, and a restart discards its requests', async () => {
  const { riak, send, put } = await start()
  const socket = await pbConnect(riak.pbPort)
  await riak.pause(1)
  socket.send(encodeFrame('RpbPingReq', {}))
  const responses = [socket.read(1), put(1, 'b/keys/k')]
  await riak.heal()
  expect(await isPending(Promise.race(responses))).toBe(true)
  expect(riak.status().waitingFor).toEqual(['dev1 is paused'])
  await riak.resume(1)
  expect(await Promise.all(responses)).toMatchObject([[{ code: 2 }], 204])

  await riak.pause(1)
  socket.send(encodeFrame('RpbDelReq', { bucket: Buffer.from('b'), key: Buffer.from('k') }))
  const deletion = send(1, 'b/keys/k', { method: 'DELETE' })
  expect(await isPending(deletion)).toBe(true)
  await riak.restart(1)
  expect([await deletion, await send(1, 'b/keys/k')]).toEqual(['no response', 'tea'])
})

test('a one-way partition delivers a write but not its acknowledgement, until the heartbeat times out', async () => {
  const { riak, send, put } = await start(2)
  await riak.partitionOneWay([2], [1])
  expect(riak.status()).toMatchObject({
    settled: false,
    nodes: [{ blockedTo: [] }, { blockedTo: ['dev1@127.0.0.1'] }],
  })
  expect(await put(1, 'b/keys/k?w=3&timeout=200')).toBe(503)
  const listLinks = () => riak.status().nodes.flatMap(({ connectedNodes }) => connectedNodes)
  await expect.poll(listLinks, patiently).toEqual([])
  expect(await send(2, 'b/keys/k?r=3')).toBe('tea')
  await riak.heal()
  expect(await put(1, 'b/keys/k?pw=3')).toBe(204)
})

test('a partition outlasts restarts, and a wiped node fetches its replicas after heal', async () => {
  const { riak, send, put } = await start(2)
  await put(1, 'b/keys/k?w=3')
  riak.partition([1], [2])
  await riak.restart(1)
  await riak.wipe(2)
  expect([await send(1, 'b/keys/k?r=3'), await send(2, 'b/keys/k?r=3')]).toEqual(['tea', 404])
  await riak.heal()
  await expect.poll(() => send(2, 'b/keys/k?r=3'), patiently).toBe('tea')
})

test('the other nodes know of a kill when it resolves, and run admin commands', async () => {
  const { riak } = await start(2)
  await riak.kill(1)
  expect(riak.status().waitingFor).toEqual(['dev1 is down', 'dev2 cannot reach dev1'])
  expect(await riak.admin('member-status')).toContain('dev2')
  await riak.kill(2)
  expect(riak.status().settled).toBe(false)
})

test('reset ends pauses, partitions and dropped responses', async () => {
  const { riak, put } = await start(2)
  riak.partition([1], [2])
  await riak.dropResponses('all')
  await riak.pause(2)
  await riak.reset()
  expect(await put(1, 'b/keys/k?pw=3')).toBe(204)
})

test('an invalid fault is rejected with its reason, and changes nothing', async () => {
  const { riak, put } = await start()
  await expect(riak.dropResponses([1, 2])).rejects.toThrow('there is no node dev2')
  await expect(riak.dropResponses(1, { count: 0 })).rejects.toThrow('positive integer')
  await expect(riak.dropResponses(1, 50 as never)).rejects.toThrow('expected options')
  await expect(riak.dropResponses(1, { type: 'counter' })).rejects.toThrow(
    'there is no bucket type "counter": use one of counters, default',
  )
  await expect(riak.delayResponses(1, -1)).rejects.toThrow('from 0 to 600000')
  await expect(riak.partitionOneWay([1], [2])).rejects.toThrow('only one node')
  expect(await put(1, 'b/keys/k')).toBe(204)
  await riak.kill(1)
  await expect(riak.pause(1)).rejects.toThrow('dev1 is not running. To start it: restart dev1')
  await expect(riak.kill(1)).rejects.toThrow('dev1 is already down')
})
