/** A seeded Riak client over real sockets that stops when the test ends. */

import { onTestFinished } from 'vitest'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { connectRiak, type ConnectOptions } from '../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import type { FakeClock } from './fake-clock.ts'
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

const stepMs = 5
/** Enough event loop turns for a round trip to a stub in this process. */
const turnsPerStep = 8

/** Advances the clock until the condition holds. A busy machine slows the clock as much as the sockets. */
export async function advanceUntil(
  clock: FakeClock,
  timeoutMs: number,
  holds: () => boolean,
): Promise<void> {
  const deadlineMs = clock.monotonicMs() + timeoutMs
  for (let turn = 1; !holds(); turn++) {
    if (clock.monotonicMs() >= deadlineMs)
      throw new Error(`timed out after ${timeoutMs} virtual ms: ${String(holds)}`)
    if (turn % turnsPerStep === 0) clock.advance(stepMs)
    await new Promise(setImmediate)
  }
}

/** Advances the clock until `work` has finished. @returns its result and its virtual duration. */
export async function timed<T>(
  clock: FakeClock,
  work: () => Promise<T>,
): Promise<{ value: T; ms: number }> {
  const startMs = clock.monotonicMs()
  let isDone = false
  const [value] = await Promise.all([
    work().finally(() => (isDone = true)),
    advanceUntil(clock, 60_000, () => isDone),
  ])
  return { value, ms: clock.monotonicMs() - startMs }
}
