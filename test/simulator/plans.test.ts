/** Runs the built `ringpost simulate` on every workload, and on the plans of failures that it has found. */

import { readdirSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { generatePlan, optionalWorkloads } from '../../src/testing/simulator/generate-plan.ts'
import { getWorkload, type Plan } from '../../src/testing/simulator/model/plan.ts'
import { workloads } from '../../src/testing/simulator/workloads/registry.ts'
import { isFullRun } from '../support/rounds.ts'
import { createTemporaryFolder, simulate } from './cli.ts'

const timeout = 1_800_000

/** One worker for all plans, because warming up V8 costs more than a run. */
async function expectPlansToPass(files: readonly string[]) {
  const { code, runs } = await simulate('--workers', '1', '--shrink-runs', '0', '--plan', ...files)
  expect(runs.filter(({ ok }) => !ok)).toEqual([])
  expect([code, runs.length]).toEqual([0, files.length])
  return runs.map(({ trace }) => trace)
}

function writePlan(plan: Plan): string {
  const file = `${createTemporaryFolder()}/${plan.seed}.json`
  writeFileSync(file, JSON.stringify(plan))
  return file
}

/** Faster tests, such as `wrong-clocks.test.ts`, cover the failures in the subfolder `long`. */
function listRegressions(): string[] {
  const folder = 'test/simulator/regressions'
  return readdirSync(folder, { recursive: isFullRun, encoding: 'utf8' })
    .filter((name) => name.endsWith('.json'))
    .map((name) => `${folder}/${name}`)
}

/** Only `--faults data-loss` adds `completeness`. */
const drawnWorkloads = [...workloads.keys()].filter((name) => name !== 'completeness')

/** The recovery is most of a run's cost, so these plans share all workloads between them. */
function generateCombinedPlans(count: number): Plan[] {
  return Array.from({ length: count }, (_, index) => {
    const share = optionalWorkloads.filter((_name, at) => at % count === index)
    const topology = { nodes: 3, servers: 2, poorRing: index === 0 }
    for (let stepCount = 120; ; stepCount += 10) {
      const plan = generatePlan(index + 1, { ...topology, stepCount, workloads: share })
      const exercised = plan.steps.map(getWorkload)
      if (share.every((workload) => exercised.includes(workload))) return plan
    }
  })
}

test(
  'the simulator finds no violation in any workload, or in the plans of earlier failures',
  { timeout },
  async () => {
    const plans = generateCombinedPlans(3)
    const exercised = plans.flatMap(({ steps }) => steps.map(getWorkload))
    expect(new Set(exercised)).toEqual(new Set(drawnWorkloads))
    await expectPlansToPass([...plans.map(writePlan), ...listRegressions()])
  },
)

// `data-loss.test.ts` covers this fault in CI.
test.runIf(isFullRun)(
  'no list or export wrongly claims to be complete while a node has lost data',
  { timeout },
  async () => {
    const plans = [1, 2, 3].map((seed) =>
      generatePlan(seed, { faults: ['data-loss'], stepCount: 40 }),
    )
    await expectPlansToPass(plans.map(writePlan))
  },
)

// `simulator.test.ts` compares the trace hashes of replayed failures.
test.runIf(isFullRun)(
  'a seed of each workload has the same trace hash whatever ran before it',
  { timeout },
  async () => {
    const seeds = drawnWorkloads.map((workload) => {
      let seed = 1
      while (!generatePlan(seed).workloads.includes(workload)) seed++
      return seed
    })
    const files = [...new Set(seeds)].map((seed) => writePlan(generatePlan(seed)))
    const hashes = await expectPlansToPass(files)
    expect(await expectPlansToPass(files.toReversed())).toEqual(hashes.toReversed())
    expect(new Set(hashes).size).toBe(files.length)
  },
)
