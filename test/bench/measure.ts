/** Runs one benchmark, alternating with its baseline so that changes in machine speed affect both. */

import { setTimeout as rest } from 'node:timers/promises'
import { cpuMs } from './machine.ts'
import type { Context } from './part.ts'
import type { Unit } from './report.ts'
import { type Round, median, summarise } from './statistics.ts'

export interface Beside {
  readonly name: string
  readonly unit: Extract<Unit, 'ops/s' | 'requests/s'>
  /** The process that is measured. */
  readonly pid: number
  readonly program: (seconds: number) => Promise<Round>
  readonly floor: (seconds: number) => Promise<Round>
  /** A pause after each round, so that background writes do not slow the next one. Defaults to 0. */
  readonly restMs?: number
}

/** The warm-up time for the JIT and caches, as a multiple of the round length. */
const warmUpShare = 2
const floorWarmUpShare = 0.5
/** The longest wait for background work, such as building the search index after startup. */
const settleMsMax = 30_000
const lookMs = 500
const idleShare = 0.1

export async function measureBeside(context: Context, of: Beside): Promise<void> {
  const { seconds, rounds, turn, tell, done } = context
  tell(of.name)
  const { restMs = 0 } = of
  await untilIdle(of.pid)
  await turn()
  await of.program(seconds * warmUpShare)
  await of.floor(seconds * floorWarmUpShare)
  await rest(restMs)
  const measured: Round[] = []
  const floors: Round[] = []
  const micros: number[] = []
  for (let round = 0; round < rounds; round++) {
    await turn()
    const before = cpuMs(of.pid)
    const made = await of.program(seconds)
    const after = cpuMs(of.pid)
    measured.push(made)
    if (before !== undefined && after !== undefined) {
      micros.push(((after - before) * 1_000) / made.operations)
    }
    await rest(restMs)
    floors.push(await of.floor(seconds))
    await rest(restMs)
  }
  const { perSecond, p50, p99 } = summarise(measured)
  const floor = summarise(floors).perSecond
  const cpuMicros = micros.length === 0 ? undefined : median(micros)
  done({ name: of.name, value: perSecond, unit: of.unit, p50, p99, floor, cpuMicros })
}

/** Waits until the process is nearly idle or `settleMsMax` has passed. */
async function untilIdle(pid: number): Promise<void> {
  for (let waitedMs = 0; waitedMs < settleMsMax; waitedMs += lookMs) {
    const before = cpuMs(pid)
    await rest(lookMs)
    const after = cpuMs(pid)
    if (before === undefined || after === undefined || after - before < lookMs * idleShare) return
  }
}
