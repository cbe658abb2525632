/** A seeded Riak client over real sockets that stops when the test ends. */

import { onTestFinished } from 'vitest'
import { seededRandom } from '../../src/simulator/world/seeded-random.ts'
import { connectRiak, type ConnectOptions } from '../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { systemClock } from '../../src/runtime/system-clock.ts'
import { openStubRiak, type StubRiak } from './stub-riak.ts'

export interface LogLine {
  readonly level: string
  readonly event: string
  readonly fields: Readonly<Record<string, unknown>> | undefined
}

export async function connect(
  nodes: readonly string[],
  overrides: Partial<ConnectOptions> & { readonly lines?: LogLine[] } = {},
): Promise<RiakKv> {
  const kv = await connectRiak({
    nodes,
    clock: systemClock(),
    random: seededRandom(1),
    log: {
      write: (level, event, fields) => {
        overrides.lines?.push({ level, event, fields })
      },
    },
    ...overrides,
  })
  onTestFinished(() => kv.stop())
  return kv
}

/** A stub that is closed when the test ends. */
export async function stub(port = 0): Promise<StubRiak> {
  const opened = await openStubRiak(port)
  onTestFinished(() => opened.close())
  return opened
}

/** @returns the result of `work` and its duration. */
export async function timed<T>(work: () => Promise<T>): Promise<{ value: T; ms: number }> {
  const start = performance.now()
  const value = await work()
  return { value, ms: performance.now() - start }
}
