/** Resident memory of a process over time, and how fast it grows. */

import { readFileSync } from 'node:fs'

export interface MemorySample {
  /** Time since the first sample. */
  readonly minutes: number
  readonly mib: number
}

/** Samples until stopped. Records nothing if /proc is unavailable. */
export function watchMemory(
  pid: number,
  everyMs: number,
): {
  readonly samples: () => readonly MemorySample[]
  readonly stop: () => readonly MemorySample[]
} {
  const samples: MemorySample[] = []
  const beganMs = performance.now()
  const takeSample = (): void => {
    const mib = residentMib(pid)
    if (mib !== undefined) samples.push({ minutes: (performance.now() - beganMs) / 60_000, mib })
  }
  takeSample()
  const timer = setInterval(takeSample, everyMs)
  return {
    samples: () => samples,
    stop: () => {
      clearInterval(timer)
      takeSample()
      return samples
    },
  }
}

/** Returns undefined if /proc is unavailable. @param field - `RssAnon` leaves out mapped files. */
export function residentMib(pid: number, field: 'VmRSS' | 'RssAnon' = 'VmRSS'): number | undefined {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8')
    const kib = new RegExp(`${field}:\\s+(\\d+) kB`).exec(status)?.[1]
    return kib === undefined ? undefined : Number(kib) / 1_024
  } catch {
    return undefined
  }
}

/** The initial share of the run that is ignored while caches and the heap fill. */
const warmUpShare = 1 / 3

/**
 * The least-squares growth in MiB per minute, ignoring the first third. @param samples - at least three, in time order.
 */
export function memorySlope(samples: readonly MemorySample[]): number {
  const last = samples.at(-1)?.minutes ?? 0
  const late = samples.filter(({ minutes }) => minutes >= last * warmUpShare)
  const mean = (of: (sample: MemorySample) => number): number =>
    late.reduce((sum, sample) => sum + of(sample), 0) / late.length
  const meanMinutes = mean(({ minutes }) => minutes)
  const meanMib = mean(({ mib }) => mib)
  const rise = mean(({ minutes, mib }) => (minutes - meanMinutes) * (mib - meanMib))
  const run = mean(({ minutes }) => (minutes - meanMinutes) ** 2)
  return run === 0 ? 0 : rise / run
}
