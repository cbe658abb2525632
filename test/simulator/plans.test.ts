/** Runs the built `ringpost simulate` on every workload, and on the plans of failures that it has found. */

import { readdirSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import {
  generatePlan,
  optionalWorkloads,
  type PlanOptions,
} from '../../src/testing/simulator/generate-plan.ts'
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

/** Faster tests cover the failures in the subfolder `long`: see its README. */
function listRegressions(): string[] {
  const folder = 'test/simulator/regressions'
  return readdirSync(folder, { recursive: isFullRun, encoding: 'utf8' })
    .filter((name) => name.endsWith('.json'))
    .map((name) => `${folder}/${name}`)
}

/** Only `--faults data-loss` adds `completeness`. */
const drawnWorkloads = [...workloads.keys()].filter((name) => name !== 'completeness')

/** Generates a plan that has a step of each of the workloads. */
function generateCombinedPlan(seed: number, share: readonly string[], options: PlanOptions): Plan {
  for (let stepCount = 120; ; stepCount += 10) {
    const plan = generatePlan(seed, {
      nodes: 3,
      servers: 2,
      ...options,
      stepCount,
      workloads: share,
    })
    const exercised = plan.steps.map(getWorkload)
    if (share.every((workload) => exercised.includes(workload))) return plan
  }
}

/** The recovery is most of a run's cost, so one plan has all workloads. Some checks apply only to a settled cluster. */
function generateCompletePlan(): Plan {
  const faults = ['partition', 'one-way', 'loss', 'crash', 'wipe', 'skew']
  const options = { poorRing: true, faults, duration: 120 }
  // This seed reaches every workload in 330 steps. After a change of any weights, it may need thousands.
  return { ...generateCombinedPlan(15, optionalWorkloads, options), runsUntilSettled: true }
}

test(
  'the simulator finds no violation in any workload or in the plans of earlier failures, and repeats a run exactly',
  { timeout },
  async () => {
    const plan = generateCompletePlan()
    expect(new Set(plan.steps.map(getWorkload))).toEqual(new Set(drawnWorkloads))
    const regressions = listRegressions()
    const repeated = regressions.findIndex((file) => file.endsWith('/only-seed-leaves.json'))
    const [, ...hashes] = await expectPlansToPass([writePlan(plan), ...regressions])
    expect(await expectPlansToPass([regressions[repeated]!])).toEqual([hashes[repeated]])
  },
)

// The test above runs every workload in CI.
test.runIf(isFullRun)(
  'the simulator finds no violation in a third of the workloads, with drawn faults and limits',
  { timeout },
  async () => {
    const plans = [0, 1, 2].map((index) => {
      const share = optionalWorkloads.filter((_name, at) => at % 3 === index)
      return generateCombinedPlan(index + 1, share, { poorRing: index === 0 })
    })
    await expectPlansToPass(plans.map(writePlan))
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

// The first test repeats one plan in CI, and `simulator.test.ts` compares the trace hashes of replayed failures.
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
