/** Restarts all nodes 200 times to check the client for leaks and prompt recovery. */

import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, onTestFinished, test } from 'vitest'
import { fakeClock } from '../../support/fake-clock.ts'
import { advanceUntil, connect, timed } from '../../support/riak-client.ts'
import { openStubRiak, type StubRiak } from '../../support/stub-riak.ts'

const at = { type: 'posts', bucket: 'blog', key: 'k' }
const content = { value: new Uint8Array(10_000), contentType: 'text/plain' }
const nodeCount = 3

/** Returns the heap usage in bytes after garbage collection. */
function heapBytes(): number {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  collect()
  collect()
  return process.memoryUsage().heapUsed
}

function countSockets(): number {
  return process.getActiveResourcesInfo().filter((kind) => kind === 'TCPSocketWrap').length
}

test('repeated outages leak no timers, sockets or memory, and the first call after each succeeds', async () => {
  const clock = fakeClock()
  let nodes: readonly StubRiak[] = []
  const open = async (ports: readonly number[]): Promise<void> => {
    nodes = await Promise.all(ports.map((port) => openStubRiak(port)))
  }
  const close = (): Promise<unknown> => Promise.all(nodes.map((node) => node.close()))
  await open(Array.from({ length: nodeCount }, () => 0))
  onTestFinished(async () => {
    await close()
  })
  const ports = nodes.map(({ port }) => port)
  const kv = await connect(
    nodes.map(({ address }) => address),
    { clock },
  )
  const round = async (): Promise<void> => {
    // Some calls are in flight when the nodes stop, and others wait for a node to return.
    const ignoreFailure = (call: Promise<unknown>): Promise<unknown> => call.catch(() => undefined)
    const calls = Array.from({ length: 10 }, (_, n) =>
      ignoreFailure(n % 2 === 0 ? kv.get(at) : kv.put(at, content, { isRepeatable: n % 3 === 0 })),
    )
    await close()
    await advanceUntil(clock, 20_000, () => kv.health().up === 0)
    calls.push(ignoreFailure(kv.get(at)))
    await open(ports)
    await timed(clock, () => Promise.all(calls))
    await advanceUntil(clock, 20_000, () => kv.health().up === nodeCount)
    expect(await kv.get(at)).toBeUndefined()
  }
  const waitUntilIdle = async (): Promise<void> => {
    // Allow one timer per connection, plus the health check and overdue request timers.
    await advanceUntil(clock, 20_000, () => clock.pending <= nodeCount + 4)
  }
  for (let n = 0; n < 40; n++) await round()
  await waitUntilIdle()
  const before = { heap: heapBytes(), sockets: countSockets() }
  for (let n = 0; n < 160; n++) await round()
  await waitUntilIdle()
  expect(heapBytes() - before.heap).toBeLessThan(4_000_000)
  // Connections from the last burst stay open for 30 s.
  expect(countSockets() - before.sockets).toBeLessThan(2 * 10 * nodeCount)
  await kv.stop()
  expect(clock.pending).toBe(0)
  await expect
    .poll(() => nodes.reduce((sum, node) => sum + node.openConnections(), 0), { timeout: 20_000 })
    .toBe(0)
})
