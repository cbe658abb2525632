/** A process that runs the plans it is sent. A run blocks its event loop and patches zlib, so it cannot share the CLI's process. */

import './simulator/world/synchronous-zlib.ts'

import type { WorkerResult } from './simulator/cli/worker-process.ts'
import type { Plan } from './simulator/model/plan.ts'
import { simulate, type RunOptions } from './simulator/simulation.ts'
import { loadUserScenario } from './user-scenario.ts'

async function run(plan: Plan, options: RunOptions): Promise<WorkerResult> {
  const before = process.cpuUsage()
  const custom = plan.scenario === undefined ? undefined : await loadUserScenario(plan.scenario)
  const outcome = await simulate(plan, options, custom)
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
