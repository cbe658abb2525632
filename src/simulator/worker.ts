/** A process that runs the plans it is sent. A run blocks its event loop and patches zlib, so it cannot share the CLI's process. */

import type { Plan } from './model/plan.ts'
import { simulate, type RunOptions, type SimulationOutcome } from './simulation.ts'

export interface WorkerResult extends SimulationOutcome {
  readonly cpuMs: number
  /** The worker's peak resident memory so far. */
  readonly peakMemoryMiB: number
}

async function run(plan: Plan, options: RunOptions): Promise<WorkerResult> {
  const before = process.cpuUsage()
  const outcome = await simulate(plan, options)
  const { user, system } = process.cpuUsage(before)
  return {
    ...outcome,
    cpuMs: Math.round((user + system) / 1_000),
    peakMemoryMiB: Math.round(process.resourceUsage().maxRSS / 1_024),
  }
}

process.on('message', ([plan, options]: Parameters<typeof run>) => {
  // The callback ignores the error of sending to a CLI that was killed.
  void run(plan, options).then((result) => process.send?.(result, () => undefined))
})
