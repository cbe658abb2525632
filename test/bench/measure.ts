/** Runs one benchmark, alternating with its baseline so that changes in machine speed affect both. */

import { setTimeout as rest } from 'node:timers/promises'
import { cpuMs } from './machine.ts'
import type { Context } from './suite.ts'
import type { Unit } from './report.ts'
import { type Round, median, pairRounds, summarise, throughput } from './statistics.ts'

export interface Benchmark {
  readonly name: string
  readonly unit: Extract<Unit, 'ops/s' | 'requests/s'>
  /** The process that is measured. */
  readonly pid: number
  readonly program: (seconds: number) => Promise<Round>
  readonly floor: (seconds: number) => Promise<Round>
  /** A pause after each round, so that background writes do not slow the next one. Defaults to 0. */
  readonly restMs?: number
}

/** The warm-up for the JIT and caches takes half as long as the measurement. */
export const warmUpSeconds = ({ seconds, timedRounds }: Context): number =>
  (seconds * timedRounds) / 2
/** The longest wait for background work, such as building the search index after startup. */
const settleMsMax = 30_000
const pollMs = 500
const idleShare = 0.1

export async function measureWithBaseline(context: Context, benchmark: Benchmark): Promise<void> {
  const { seconds, timedRounds, turn, logProgress, addResult } = context
  logProgress(benchmark.name)
  const { restMs = 0 } = benchmark
  await untilIdle(() => cpuMs(benchmark.pid))
  await turn()
  await benchmark.program(warmUpSeconds(context))
  await benchmark.floor(warmUpSeconds(context))
  await rest(restMs)
  const measured: Round[] = []
  const floors: Round[] = []
  const micros: number[] = []
  for (let round = 0; round < timedRounds; round++) {
    await turn()
    const before = cpuMs(benchmark.pid)
    const result = await benchmark.program(seconds)
    const after = cpuMs(benchmark.pid)
    measured.push(result)
    if (before !== undefined && after !== undefined) {
      micros.push(((after - before) * 1_000) / result.operations)
    }
    await rest(restMs)
    floors.push(await benchmark.floor(seconds))
    await rest(restMs)
  }
  const { p50, p99 } = summarise(measured)
  const cpuMicros = micros.length === 0 ? undefined : median(micros)
  addResult({
    name: benchmark.name,
    ...pairRounds(measured.map(throughput), floors.map(throughput)),
    unit: benchmark.unit,
    p50,
    p99,
    cpuMicros,
  })
}

/** Waits until the process is nearly idle or `settleMsMax` has passed. */
export async function untilIdle(readCpuMs: () => number | undefined): Promise<void> {
  for (let waitedMs = 0; waitedMs < settleMsMax; waitedMs += pollMs) {
    const before = readCpuMs()
    await rest(pollMs)
    const after = readCpuMs()
    if (before === undefined || after === undefined || after - before < pollMs * idleShare) return
  }
}
