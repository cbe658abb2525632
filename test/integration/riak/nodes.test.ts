/** Load balancing and failover when nodes are down, hung or restarting. */

import { spawn } from 'node:child_process'
import { createServer } from 'node:net'
import { once } from 'node:events'
import { describe, expect, onTestFinished, test } from 'vitest'
import { fakeClock } from '../../support/fake-clock.ts'
import { advanceUntil, connect, stub, timed, type LogLine } from '../../support/riak-client.ts'
import { openStubRiak } from '../../support/stub-riak.ts'

const at = { type: 'posts', bucket: 'blog', key: 'k' }
const content = { value: Uint8Array.of(1), contentType: 'text/plain' }

/** A port on which nothing listens. */
async function deadPort(): Promise<number> {
  const node = await openStubRiak()
  await node.close()
  return node.port
}

describe('node selection', () => {
  test('requests are spread evenly over the nodes (3 nodes, 300 reads in turn)', async () => {
    const nodes = [await stub(), await stub(), await stub()]
    const kv = await connect(nodes.map((node) => node.address))
    for (let i = 0; i < 300; i++) await kv.get(at)
    // A local pause can trigger a hedged request to another node.
    for (const node of nodes) {
      expect(node.received('RpbGetReq')).toBeGreaterThan(90)
      expect(node.received('RpbGetReq')).toBeLessThan(115)
    }
  })

  test('connects when one node is down', async () => {
    const clock = fakeClock()
    const node = await stub()
    const lines: LogLine[] = []
    const kv = await connect([`127.0.0.1:${await deadPort()}`, node.address], { clock, lines })
    expect(kv.health()).toMatchObject({ up: 1, of: 2 })
    const { ms } = await timed(clock, () =>
      Promise.all(Array.from({ length: 200 }, () => kv.get(at))),
    )
    expect(ms).toBeLessThan(1_500)
    expect(lines.map((line) => line.event)).toContain('a Riak node is unreachable')
  })

  test('fails to connect and lists each address when no node is reachable', async () => {
    const ports = [await deadPort(), await deadPort()]
    const attempt = connect(ports.map((port) => `127.0.0.1:${port}`))
    await expect(attempt).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE', outcome: 'definite' })
    for (const port of ports) {
      await expect(attempt).rejects.toThrow(new RegExp(`127.0.0.1:${port} .*ECONNREFUSED`))
    }
  })

  test('marks a node with an unresolvable host name as down and uses the others', async () => {
    const node = await stub()
    const kv = await connect(['no-such-node.invalid:8087', `localhost:${node.port}`])
    expect(kv.health()).toMatchObject({ up: 1, of: 2 })
    const [lost, found] = kv.health().nodes ?? []
    expect(lost).toMatchObject({ address: 'no-such-node.invalid:8087', isDown: true })
    expect(lost?.reason).toMatch(/ENOTFOUND|EAI_AGAIN|connection timed out/)
    expect(found).toMatchObject({ isDown: false, reason: '' })
    expect(await kv.get(at)).toBeUndefined()
  })

  test('accepts IPv6 addresses', async () => {
    const server = createServer((socket) => {
      socket.on('error', () => undefined)
      socket.on('data', () => socket.write(Buffer.from([0, 0, 0, 1, 2])))
    })
    server.listen(0, '::1')
    await once(server, 'listening')
    onTestFinished(() => {
      server.close()
    })
    const { port } = server.address() as { port: number }
    const kv = await connect([`[::1]:${port}`])
    await kv.ping()
    await kv.stop()
  })
})

describe('node failure and recovery', () => {
  test('reads fail over without delay, and health tracks the failure and the recovery', async () => {
    const clock = fakeClock()
    const dying = await openStubRiak()
    const other = await stub()
    const lines: LogLine[] = []
    const kv = await connect([dying.address, other.address], { clock, lines })
    const before = kv.health()
    expect(before).toMatchObject({ up: 2, of: 2 })
    clock.advance(1)
    await dying.close()
    const { ms } = await timed(clock, () =>
      Promise.all(Array.from({ length: 100 }, () => kv.get(at))),
    )
    expect(ms).toBeLessThan(1_500)
    await advanceUntil(clock, 5_000, () => kv.health().up === 1)
    expect(kv.health().changedAtMs).toBeGreaterThan(before.changedAtMs)
    const restarted = await stub(dying.port)
    await advanceUntil(clock, 10_000, () => kv.health().up === 2)
    for (let i = 0; i < 10; i++) await kv.get(at)
    expect(restarted.received('RpbGetReq')).toBeGreaterThanOrEqual(4)
    expect(lines.at(-1)).toMatchObject({ level: 'info', event: 'a Riak node is reachable' })
  })

  test('an index query is retried on another node after insufficient_vnodes_available', async () => {
    const partitioned = [await stub(), await stub()]
    const other = await stub()
    for (const node of partitioned) {
      node.on('RpbIndexReq', (request) => request.error('{error,insufficient_vnodes_available}'))
    }
    other.on('RpbIndexReq', (request) => {
      request.reply('RpbIndexResp', { keys: [Buffer.from('k')], done: true })
    })
    const kv = await connect([...partitioned, other].map(({ address }) => address))
    const query = { type: 'posts', bucket: 'blog', field: 't_bin', equals: 'x' }
    for (let n = 0; n < 6; n++) expect((await kv.queryIndex(query)).entries).toEqual([{ key: 'k' }])
  })

  test('with all nodes down, the first write fails as definite after 1 s and later ones fail fast', async () => {
    const clock = fakeClock()
    const node = await openStubRiak()
    const kv = await connect([node.address], { clock })
    await node.close()
    await advanceUntil(clock, 5_000, () => kv.health().up === 0)
    const unavailable = { code: 'BLOG_UNAVAILABLE', outcome: 'definite' }
    const first = await timed(clock, () =>
      expect(kv.put(at, content)).rejects.toMatchObject(unavailable),
    )
    expect(first.ms).toBeLessThan(2_500)
    const second = await timed(clock, () =>
      expect(kv.put(at, content)).rejects.toMatchObject(unavailable),
    )
    expect(second.ms).toBeLessThan(200)
    await stub(node.port)
    await advanceUntil(clock, 10_000, () => kv.health().up === 1)
    await kv.put(at, content)
  })

  test('a write during a restart of the only node succeeds after the restart', async () => {
    const node = await openStubRiak()
    const kv = await connect([node.address])
    await node.close()
    await expect.poll(() => kv.health().up, { timeout: 5_000 }).toBe(0)
    const put = kv.put(at, content)
    const restarted = await stub(node.port)
    await put
    expect(restarted.received('RpbPutReq')).toBe(1)
  })

  test('a client with mayStartDown works once a node starts', async () => {
    const port = await deadPort()
    const kv = await connect([`127.0.0.1:${port}`], { mayStartDown: true })
    expect(kv.health()).toMatchObject({ up: 0, of: 1 })
    await stub(port)
    await expect.poll(() => kv.health().up, { timeout: 10_000 }).toBe(1)
    expect(await kv.get(at)).toBeUndefined()
  })
})

describe('hung nodes', () => {
  /** Imitates a suspended process: the kernel accepts connections, but nothing responds. */
  async function hang(node: Awaited<ReturnType<typeof stub>>): Promise<void> {
    node.on('RpbGetReq', () => undefined)
    node.on('RpbPingReq', () => undefined)
    node.on('RpbPutReq', () => undefined)
    return Promise.resolve()
  }

  test('reads are hedged to another node before the hung node is marked down', async () => {
    const clock = fakeClock()
    const nodes = [await stub(), await stub()]
    const kv = await connect(
      nodes.map((node) => node.address),
      { clock },
    )
    await hang(nodes[0]!)
    const { value, ms } = await timed(clock, () =>
      Promise.all(Array.from({ length: 10 }, () => kv.get(at))),
    )
    expect(value).toHaveLength(10)
    // The hedge delay is 0.5 s without latency samples. The node is marked down after 2.5 s.
    expect(ms).toBeLessThan(1_500)
    expect(kv.health().up).toBe(2)
    await advanceUntil(clock, 10_000, () => kv.health().up === 1)
    const later = await timed(clock, () =>
      Promise.all(Array.from({ length: 10 }, () => kv.get(at))),
    )
    expect(later.ms).toBeLessThan(1_000)
  })

  test('with latency samples, reads do not wait for a hung or intermittently slow node', async () => {
    const clock = fakeClock()
    const nodes = [await stub(), await stub(), await stub()]
    const kv = await connect(
      nodes.map((node) => node.address),
      { clock },
    )
    const reads = async (count: number): Promise<number[]> => {
      const durations: number[] = []
      for (let n = 0; n < count; n++) durations.push((await timed(clock, () => kv.get(at))).ms)
      return durations.toSorted((a, b) => a - b)
    }
    await reads(200)
    await hang(nodes[0]!)
    const whileHung = await reads(200)
    // One or two of the 200 reads reach the node before it is overdue. Without hedging, they would take 2.5 s.
    expect(whileHung.at(-1)).toBeLessThan(1_500)
    expect(whileHung[Math.floor(whileHung.length * 0.9)]).toBeLessThan(500)
    expect(nodes[0]!.received('RpbGetReq')).toBeLessThan(100)
    // One of the other nodes delays every fifth response by 2 s.
    nodes[1]!.on('RpbGetReq', (request) => {
      const respond = (): void => request.reply('RpbGetResp', {})
      if (request.serial % 5 === 0) clock.after(2_000, respond)
      else respond()
    })
    const whileSlow = await reads(200)
    expect(whileSlow.at(-1)).toBeLessThan(1_500)
  })

  test('a node is used again once it responds', async () => {
    const node = await stub()
    const kv = await connect([node.address])
    await hang(node)
    await expect(kv.get(at, { timeoutMs: 100 })).rejects.toMatchObject({ code: 'BLOG_TIMEOUT' })
    await expect.poll(() => kv.health().up, { timeout: 10_000 }).toBe(0)
    node.on('RpbGetReq', undefined)
    node.on('RpbPingReq', undefined)
    await expect.poll(() => kv.health().up, { timeout: 10_000 }).toBe(1)
    expect(await kv.get(at)).toBeUndefined()
  })

  test('slow nodes that respond to pings stay up, and a read goes to at most two nodes', async () => {
    const clock = fakeClock()
    const nodes = [await stub(), await stub()]
    const kv = await connect(
      nodes.map((node) => node.address),
      { clock },
    )
    for (const node of nodes) {
      node.on('RpbGetReq', (request) => {
        clock.after(2_000, () => request.reply('RpbGetResp', {}))
      })
    }
    expect((await timed(clock, () => kv.get(at))).value).toBeUndefined()
    for (const node of nodes) expect(node.received('RpbGetReq')).toBe(1)
    expect(kv.health().up).toBe(2)
  })
})

describe('process lifecycle', () => {
  const program = (nodes: readonly string[]): string => `
    import { connectRiak } from './src/riak/client/connect-riak.ts'
    import { seededRandom } from './src/testing/simulator/world/seeded-random.ts'
    import { systemClock } from './src/common/adapters/system-clock.ts'
    const kv = await connectRiak({
      nodes: ${JSON.stringify(nodes)}, clock: systemClock(), random: seededRandom(1),
      log: { write: () => undefined },
    })
    await Promise.allSettled([1, 2, 3].map((n) => kv.get({ type: 't', bucket: 'b', key: 'k' + n }, { timeoutMs: 200 })))
    const open = kv.get({ type: 't', bucket: 'b', key: 'hang' }).catch((error) => error.code)
    await kv.stop()
    console.log('stopped', await open)
    // Sockets close in the next turn of the event loop.
    for (const turn of [1, 2]) await new Promise(setImmediate)
    console.log('open handles', process.getActiveResourcesInfo().filter((type) => /Timeout|TCP/.test(type)))
  `

  /** Runs `source` in a child process and waits for it to exit. */
  async function run(source: string): Promise<{ code: number | null; out: string; err: string }> {
    const child = spawn(
      process.execPath,
      ['--import', 'tsx', '--input-type=module', '--eval', source],
      { stdio: ['ignore', 'pipe', 'pipe'] },
    )
    onTestFinished(() => {
      child.kill('SIGKILL')
    })
    let out = ''
    let err = ''
    child.stdout.on('data', (chunk: Buffer) => {
      out += chunk.toString()
    })
    child.stderr.on('data', (chunk: Buffer) => {
      err += chunk.toString()
    })
    const [code] = (await once(child, 'close')) as [number | null]
    return { code, out, err }
  }

  test('the process exits after stop() with one node down and one hung', async () => {
    const hanging = await stub()
    hanging.on('RpbGetReq', () => undefined)
    const result = await run(program([`127.0.0.1:${await deadPort()}`, hanging.address]))
    expect(result).toMatchObject({ code: 0, out: 'stopped BLOG_UNAVAILABLE\nopen handles []\n' })
  })

  test('loading the client writes nothing to stderr', async () => {
    const node = await stub()
    const result = await run(program([node.address]))
    expect(result.err).toBe('')
    expect(result.code).toBe(0)
  })
})
