/** `simulator.*`: the cost of a seed on five nodes. The floor is the same seeds without faults. */

import type { Suite } from './suite.ts'
import { startProgram } from './program.ts'

const names = ['simulator.seeds', 'simulator.memory'] as const
const seedsPerRound = 4

async function measureSeeds(count: number, ...options: string[]) {
  const args = [
    'simulate',
    '--json',
    '--workers',
    '1',
    '--shrink-runs',
    '0',
    '--nodes',
    '5',
    '--seeds',
    String(count),
    ...options,
  ]
  const cli = startProgram({ args, env: {} })
  await cli.done()
  const { runs } = JSON.parse(/^\{.*/m.exec(cli.output())![0]) as {
    runs: { cpuMs: number; peakMemoryMiB: number }[]
  }
  const cpuMs = runs.map((run) => run.cpuMs).sort((a, b) => a - b)
  return {
    rate: (60_000 * count) / cpuMs.reduce((sum, ms) => sum + ms),
    memory: runs.at(-1)!.peakMemoryMiB,
    p50: cpuMs[count >> 1]!,
    p99: cpuMs.at(-1)!,
  }
}

export const simulatorSuite: Suite = {
  names,

  async run({ turn, logProgress, addResult, wants, rounds }) {
    logProgress('simulator')
    await turn()
    const { rate, memory, p50, p99 } = await measureSeeds(rounds * seedsPerRound)
    const floor = await measureSeeds(rounds * seedsPerRound, '--faults', 'none')
    if (wants(names[0]))
      addResult({ name: names[0], value: rate, unit: 'seeds/min', p50, p99, floor: floor.rate })
    if (wants(names[1]))
      addResult({ name: names[1], value: memory, unit: 'MiB', p50, p99, floor: floor.memory })
  },
}
