/** Runs the built simulator in its own process: fixed seeds, and the shrunk plans of failures that it has found. */

import { execFile } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'

import { generatePlan } from '../../src/simulator/generate-plan.ts'
import { workloads } from '../../src/simulator/workloads/registry.ts'

const folder = 'test/simulator/regressions'
const regressions = readdirSync(folder).map((name) => `${folder}/${name}`)

/** For each workload, the first seed that has it. */
const seeds = [...workloads.keys()].map((workload) => {
  let seed = 1
  while (!generatePlan(seed).workloads.includes(workload)) seed++
  return [workload, String(seed)] as const
})
const distinctSeeds = [...new Set(seeds.map(([, seed]) => seed))]

function simulate(...args: string[]): Promise<{ code: unknown; output: string }> {
  return new Promise((resolve) => {
    execFile('npm', ['run', '--silent', 'simulate', '--', ...args], (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, output: stdout + stderr }),
    )
  })
}

/** The result line of one run, with its violations. */
const findResult = (output: string, name: string): string =>
  output.split(/^(?! )/m).find((result) => result.startsWith(`${name}: `)) ?? output

describe('the simulator', () => {
  let output = ''
  // One process for all runs, because warming up V8 costs more than a run.
  beforeAll(async () => {
    ;({ output } = await simulate(...regressions, ...distinctSeeds))
  })

  test.each(regressions)('finds no violation in %s', (file) => {
    expect(findResult(output, file)).toContain(`${file}: ok`)
  })

  test.each(seeds)('finds no violation in the %s workload (seed %s)', (_workload, seed) => {
    expect(findResult(output, `seed ${seed}`)).toContain(`seed ${seed}: ok`)
  })

  test('gives a seed the same trace hash in another process, whatever ran before it', async () => {
    const reversed = await simulate(...distinctSeeds.toReversed())
    const hashes = (text: string) =>
      distinctSeeds.map((seed) => /trace (\w+)/.exec(findResult(text, `seed ${seed}`))![1])
    expect(hashes(reversed.output)).toEqual(hashes(output))
    expect(new Set(hashes(output)).size).toBe(distinctSeeds.length)
  })

  test('rejects an invalid seed with exit code 2', async () => {
    expect(await simulate('9-1')).toEqual({
      code: 2,
      output: expect.stringContaining('"9-1" is not a seed'),
    })
  })
})
