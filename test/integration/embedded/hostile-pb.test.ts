/** The Protocol Buffers listener's behaviour and resource use under malformed or malicious input. */

import { execFileSync } from 'node:child_process'
import { connect, type Socket } from 'node:net'
import { deflateRawSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { limits } from '../../../src/common/limits.ts'
import { messageCodes, decodeMessage, encodeFrame } from '../../../src/riak/protocol/messages.ts'
import { openListeningNode, type ListeningNode } from '../../support/listening-node.ts'
import { pbConnect, type Frame } from '../../support/pb-socket.ts'
import { until } from '../../support/program.ts'
import { rounds } from '../../support/rounds.ts'

const mebibyte = 1_048_576
const text = (value: string): Buffer => Buffer.from(value)
const ping = encodeFrame('RpbPingReq', {})

let embedded: ListeningNode

beforeAll(async () => {
  embedded = await openListeningNode()
})

afterAll(() => embedded.close())

/** Checks that the node still responds on a new connection. */
async function expectServed(): Promise<void> {
  const socket = await pbConnect(embedded.listener.port)
  socket.send(ping)
  const [pong] = await socket.read(1)
  expect(pong?.code).toBe(2)
  socket.destroy()
}

function errorText(frame: Frame | undefined): string {
  const { errmsg } = decodeMessage('RpbErrorResp', frame?.body ?? Buffer.alloc(0))
  return Buffer.from(errmsg ?? []).toString('latin1')
}

function rssBytes(): number {
  return process.memoryUsage().rss
}

describe('a hostile client', () => {
  test('a 4 GB frame length gets an error, and the next 64 MiB are discarded', async () => {
    const socket = await pbConnect(embedded.listener.port)
    socket.send(Buffer.from('ffffffff', 'hex'))
    const [response] = await socket.read(1)
    expect(errorText(response)).toBe('Invalid message packet, reason: invalid')
    const chunk = Buffer.alloc(mebibyte)
    for (let i = 0; i < 64; i++) {
      if (!socket.socket.write(chunk)) {
        await new Promise((resolve) => socket.socket.once('drain', resolve))
      }
    }
    expect(embedded.listener.heldBytes).toBe(0)
    await expectServed()
    socket.destroy()
  })

  test('1,000 partial frames that declare 60 MiB buffer only the bytes sent', async () => {
    const before = rssBytes()
    const partialFrame = Buffer.alloc(20)
    partialFrame.writeUInt32BE(60 * mebibyte, 0)
    const sockets = await Promise.all(
      Array.from({ length: 1_000 }, () => pbConnect(embedded.listener.port)),
    )
    for (const socket of sockets) socket.send(partialFrame)
    await until(
      'all partial frames are buffered',
      20_000,
      () => embedded.listener.heldBytes === 20_000,
    )
    for (const socket of sockets) socket.send(Buffer.from([1]))
    await until('one byte more of each', 20_000, () => embedded.listener.heldBytes === 21_000)
    await expectServed()
    expect(rssBytes() - before).toBeLessThan(100 * mebibyte)
    for (const socket of sockets) socket.destroy()
    await until('all connections are closed', 20_000, () => embedded.listener.connections === 0)
    expect(embedded.listener.heldBytes).toBe(0)
  })

  test('random bytes never stop the node (300 connections, seed 7)', async () => {
    const random = seededRandom(7)
    for (let i = 0; i < 300; i++) {
      const socket = await pbConnect(embedded.listener.port)
      socket.send(random.bytes(1 + (random.uint32() % 2_000)))
      socket.destroy()
    }
    await expectServed()
  })

  test('random bodies for every message code get a response or a disconnect (seed 8)', async () => {
    const random = seededRandom(8)
    const codes = [...Object.values(messageCodes), 27, 40, 70, 100, 200]
    for (const code of codes) {
      for (let i = 0; i < 8; i++) {
        const body = random.bytes(random.uint32() % 40)
        const frame = Buffer.alloc(5)
        frame.writeUInt32BE(body.length + 1, 0)
        frame[4] = code
        const socket = await pbConnect(embedded.listener.port)
        socket.send(Buffer.concat([frame, body]))
        const responded = socket.read(1).catch(() => [])
        await Promise.race([responded, socket.closed])
        socket.destroy()
      }
    }
    await expectServed()
    const faults = embedded.logged.filter(({ level }) => level === 'error')
    expect(faults).toEqual([])
  })

  test.each(['map', 'reduce'])(
    'a job runs with the maximum number of %s phases and is rejected with one more',
    async (kind) => {
      const stored = await pbConnect(embedded.listener.port)
      const content = { value: text('1'), content_type: text('application/json') }
      stored.send(encodeFrame('RpbPutReq', { bucket: text('b'), key: text('k'), content }))
      await stored.read(1)
      const phase = {
        language: 'erlang',
        module: 'riak_kv_mapreduce',
        function: `${kind}_identity`,
      }
      const run = async (count: number): Promise<Frame | undefined> => {
        const query = Array.from({ length: count }, () => ({ [kind]: phase }))
        const request = text(JSON.stringify({ inputs: [['b', 'k']], query, timeout: 20_000 }))
        stored.send(
          encodeFrame('RpbMapRedReq', { request, content_type: text('application/json') }),
        )
        const [first] = await stored.read(1)
        if (first?.code === 24) await stored.read(1)
        return first
      }
      const most = await run(limits.mapReducePhasesMax)
      expect(most?.code === 0 ? errorText(most) : '').not.toMatch(/^Error processing/)
      expect(errorText(await run(limits.mapReducePhasesMax + 1))).toContain('phases')
      stored.destroy()
      await expectServed()
      expect(embedded.logged.filter(({ level }) => level === 'error')).toEqual([])
    },
  )

  test.each(['zzz', 'AAAA', 'g2EB', '\u0000'])(
    'an invalid continuation (%j) fails only its own request and logs no error',
    async (continuation) => {
      const socket = await pbConnect(embedded.listener.port)
      const query = { bucket: text('b'), index: text('n_int'), qtype: 0, key: text('1') }
      const paged = { ...query, max_results: 2, continuation: text(continuation) }
      socket.send(encodeFrame('RpbIndexReq', paged))
      const [response] = await socket.closed
      expect(errorText(response)).toMatch(/^Error processing incoming message: error:/)
      expect(errorText(response)).toContain('{riak_index,decode_continuation,1,[]}')
      await expectServed()
      expect(embedded.logged.filter(({ level }) => level === 'error')).toEqual([])
    },
  )

  test.each([
    ['garbage', text('zzz'), /error:data_error:\[\{zlib,/],
    [
      'a term that is not a vector clock',
      deflateRawSync(Buffer.from('836101', 'hex')),
      /error:badarg:\[/,
    ],
    ['64 MiB of zeros, deflated', deflateRawSync(Buffer.alloc(64 * mebibyte)), /^Error processing/],
  ])('an invalid vector clock fails only its own request: %s', async (_, vclock, expected) => {
    const socket = await pbConnect(embedded.listener.port)
    socket.send(
      encodeFrame('RpbPutReq', {
        bucket: text('b'),
        key: text('k'),
        vclock,
        content: { value: text('v') },
      }),
    )
    const [response] = await socket.closed
    expect(errorText(response)).toMatch(expected)
    await expectServed()
  })

  test('responses are not buffered for a client that does not read (2,000 gets of 100 KB)', async () => {
    const at = { bucket: text('b'), key: text('large') }
    const writer = await pbConnect(embedded.listener.port)
    writer.send(encodeFrame('RpbPutReq', { ...at, content: { value: Buffer.alloc(100_000, 1) } }))
    await writer.read(1)
    writer.destroy()
    const before = rssBytes()
    const socket = await pbConnect(embedded.listener.port)
    socket.socket.pause()
    const get = encodeFrame('RpbGetReq', at)
    for (let i = 0; i < 2_000; i++) socket.send(get)
    await expectServed()
    expect(rssBytes() - before).toBeLessThan(64 * mebibyte)
    socket.socket.resume()
    expect(await socket.read(2_000)).toHaveLength(2_000)
    socket.destroy()
  })

  test('100,000 pipelined pings all get a response', async () => {
    const socket = await pbConnect(embedded.listener.port)
    socket.send(Buffer.concat(Array.from({ length: 100_000 }, () => ping)))
    expect(await socket.read(100_000)).toHaveLength(100_000)
    socket.destroy()
  })
})

describe('idle connections', () => {
  /** Both ends live in this process. */
  const descriptors = Number(execFileSync('sh', ['-c', 'ulimit -n']).toString()) || 1_000_000
  const wanted = rounds(1_500, 5_000)
  const count = Math.min(wanted, Math.floor((descriptors - 500) / 2))
  if (count < wanted) console.log(`only ${count} idle connections because of the open file limit`)

  test(`${count} connections use little memory, block no requests and are all released`, async () => {
    const before = rssBytes()
    const sockets: Socket[] = []
    // Connect in batches of 100 to avoid overflowing the listen backlog.
    for (let opened = 0; opened < count; opened += 100) {
      const batch = Array.from({ length: Math.min(100, count - opened) }, () =>
        connect({ host: '127.0.0.1', port: embedded.listener.port }),
      )
      sockets.push(...batch)
      await Promise.all(
        batch.map((socket) => new Promise((resolve) => socket.once('connect', resolve))),
      )
    }
    await until('all are accepted', 30_000, () => embedded.listener.connections === count)
    await expectServed()
    const bytesEach = (rssBytes() - before) / count
    // Each has two Node.js sockets and one `PbConnection`, measured at 8 to 12 KB.
    expect(bytesEach).toBeLessThan(60_000)
    console.log(`${count} idle connections: ${Math.round(bytesEach)} bytes each, both ends`)
    expect(embedded.listener.heldBytes).toBe(0)
    for (const socket of sockets) socket.destroy()
    await until('all connections are closed', 30_000, () => embedded.listener.connections === 0)
    await expectServed()
    expect(count).toBeLessThan(limits.pbConnectionsMax)
  })
})
