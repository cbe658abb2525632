/** The public API of `ringpost/riak`. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { encodeFrame } from '../../../../src/riak/protocol/messages.ts'
import { startRiak, type Riak, type RiakOptions } from '../../../../src/embedded/testing/index.ts'
import { pbConnect } from '../../../support/pb-socket.ts'

async function start(options: RiakOptions = {}): Promise<Riak> {
  const riak = await startRiak({ ringSize: 8, ...options })
  onTestFinished(() => riak.stop())
  return riak
}

const toUrl = (port: number, path: string): string => `http://127.0.0.1:${port}${path}`

async function put(port: number, path: string, body: string): Promise<number> {
  const headers = { 'content-type': 'text/plain' }
  return (await fetch(toUrl(port, path), { method: 'PUT', headers, body })).status
}

async function get(port: number, path: string): Promise<string | number> {
  const response = await fetch(toUrl(port, path))
  return response.ok ? response.text() : response.status
}

const key = '/buckets/b/keys/k'

describe('startRiak with one node', () => {
  test('serves HTTP and Protocol Buffers, is isolated from other instances, and has only the default type', async () => {
    const [one, other] = await Promise.all([start(), start()])
    expect(await put(one.httpPort, key, 'x')).toBe(204)
    expect([await get(one.httpPort, key), await get(other.httpPort, key)]).toEqual(['x', 404])
    expect(await get(one.httpPort, '/types/posts/buckets/b/keys/k')).toBe(404)
    const socket = await pbConnect(one.pbPort)
    socket.send(encodeFrame('RpbPingReq', {}))
    expect(await socket.read(1)).toMatchObject([{ code: 2 }])
    socket.destroy()
  })

  test('reset deletes objects but keeps connections and bucket types', async () => {
    const riak = await start({ bucketTypes: { carts: { allow_mult: false } } })
    const inCarts = '/types/carts/buckets/b/keys/k'
    const socket = await pbConnect(riak.pbPort)
    await put(riak.httpPort, inCarts, 'x')
    await riak.reset()
    expect(await get(riak.httpPort, inCarts)).toBe(404)
    expect(await put(riak.httpPort, inCarts, 'y')).toBe(204)
    socket.send(encodeFrame('RpbPingReq', {}))
    expect(await socket.read(1)).toMatchObject([{ code: 2 }])
    socket.destroy()
  })

  test('reset clears bucket properties but keeps bucket type properties', async () => {
    const riak = await start({ bucketTypes: { carts: { n_val: 2 } }, nodes: 2 })
    const shop = toUrl(riak.httpPort, '/types/carts/buckets/shop/props')
    const count = async (): Promise<unknown> =>
      ((await (await fetch(shop)).json()) as { props: { n_val: unknown } }).props.n_val
    const headers = { 'content-type': 'application/json' }
    await fetch(shop, { method: 'PUT', headers, body: '{"props":{"n_val":1}}' })
    expect(await count()).toBe(1)
    await riak.reset()
    expect(await count()).toBe(2)
  })

  test('a put to a write_once type returns no body, even with returnbody', async () => {
    const riak = await start({ bucketTypes: { events: { write_once: true } } })
    const event = toUrl(riak.httpPort, '/types/events/buckets/doors/keys/1')
    const headers = { 'content-type': 'text/plain' }
    const init = { method: 'PUT', headers, body: 'opened' }
    const response = await fetch(`${event}?returnbody=true`, init)
    expect([response.status, await response.text()]).toEqual([204, ''])
    expect(await (await fetch(event)).text()).toBe('opened')
  })

  test('an application/x-erlang-binary body must be a valid Erlang term', async () => {
    const riak = await start()
    const send = async (...body: number[]): Promise<number> => {
      const headers = { 'content-type': 'application/x-erlang-binary' }
      const init = { method: 'PUT', headers, body: Uint8Array.from(body) }
      return (await fetch(toUrl(riak.httpPort, key), init)).status
    }
    const stored = async (): Promise<number[]> => [
      ...new Uint8Array(await (await fetch(toUrl(riak.httpPort, key))).arrayBuffer()),
    ]
    const [version, small, binary, pid] = [131, 97, 109, 88]
    expect(await send(version, small, 7)).toBe(204)
    expect(await stored()).toEqual([version, small, 7])
    expect(await send(7)).toBe(500)
    expect(await send(version, small)).toBe(500)
    // A binary is returned without its framing.
    expect(await send(version, binary, 0, 0, 0, 2, 1, 2)).toBe(204)
    expect(await stored()).toEqual([1, 2])
    // The contents of a pid are not validated.
    expect(await send(version, pid, 1)).toBe(204)
  })

  test('JavaScript jobs are rejected, as in Riak 3, unless enabled', async () => {
    const job = JSON.stringify({
      inputs: [['b', 'k']],
      query: [{ map: { language: 'javascript', source: 'function() { return [1] }' } }],
    })
    const run = async ({ httpPort }: Riak): Promise<number> => {
      await put(httpPort, key, 'x')
      const headers = { 'content-type': 'application/json' }
      return (await fetch(toUrl(httpPort, '/mapred'), { method: 'POST', headers, body: job }))
        .status
    }
    expect(await run(await start())).toBe(400)
    expect(await run(await start({ javascript: true }))).toBe(200)
  })

  test('data persists across restarts when a folder is set', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'ringpost-riak-'))
    onTestFinished(() => rm(folder, { recursive: true }))
    const first = await startRiak({ folder, ringSize: 8 })
    await put(first.httpPort, key, 'x')
    await first.stop()
    expect(await get((await start({ folder })).httpPort, key)).toBe('x')
  })

  test('startup fails with an error that names an invalid bucket type', async () => {
    const wrong = startRiak({ bucketTypes: { carts: { n_val: 'three' } } })
    await expect(wrong).rejects.toThrow(/bucket type carts.*n_val/)
  })
})

describe('startRiak with three nodes', () => {
  let riak: Riak
  beforeAll(async () => {
    riak = await startRiak({ nodes: 3, ringSize: 8 })
  })
  afterAll(() => riak.stop())

  test('a killed node restarts with the same data and ports', async () => {
    const [one, , three] = riak.nodes as [Riak['nodes'][0], Riak['nodes'][0], Riak['nodes'][0]]
    await put(one.httpPort, key, 'before')
    await three.kill()
    await expect(get(three.httpPort, key)).rejects.toThrow()
    expect(await put(one.httpPort, key, 'meanwhile')).toBe(204)
    await three.start()
    expect(await get(three.httpPort, key)).toBe('meanwhile')
  })

  test('lag delays replicated writes until healed, and unknown node numbers throw', async () => {
    const slow = riak.nodes[2]!
    const tookMs = async (): Promise<number> => {
      const startedMs = performance.now()
      await put(slow.httpPort, '/buckets/s/keys/slow', 'x')
      return performance.now() - startedMs
    }
    riak.lag(3, 300)
    expect(await tookMs()).toBeGreaterThan(500)
    await riak.heal()
    expect(await tookMs()).toBeLessThan(500)
    expect(() => riak.lag(4, 1)).toThrow('there is no node 4')
    expect(() => riak.partition([1, 2], [4])).toThrow('there is no node 4')
  })

  test('writes on both sides of a partition become siblings after healing', async () => {
    const [one, , three] = riak.nodes as [Riak['nodes'][0], Riak['nodes'][0], Riak['nodes'][0]]
    const props = JSON.stringify({ props: { allow_mult: true } })
    const headers = { 'content-type': 'application/json' }
    await fetch(toUrl(one.httpPort, '/buckets/s/props'), { method: 'PUT', headers, body: props })
    riak.partition([1, 2], [3])
    await put(one.httpPort, '/buckets/s/keys/k', 'left')
    await put(three.httpPort, '/buckets/s/keys/k', 'right')
    await riak.heal()
    await expect.poll(() => get(one.httpPort, '/buckets/s/keys/k'), { timeout: 15_000 }).toBe(300)
    await riak.reset()
    expect(await get(three.httpPort, '/buckets/s/keys/k')).toBe(404)
  })
})
