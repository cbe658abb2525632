/** Runs the built `ringpost simulate`: fixed seeds, the shrunk plans of failures that it has found, and its options. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { generatePlan } from '../../src/simulator/generate-plan.ts'
import type { Summary } from '../../src/simulator/model/outcome.ts'
import { workloads } from '../../src/simulator/workloads/registry.ts'
import { createTemporaryFolder, ringpost } from './cli.ts'

type Run = Summary & { name: string; seed: number; ok: boolean; trace: string; replay: string }

async function simulate(...args: string[]) {
  const { code, stdout, stderr } = await ringpost(['simulate', '--json', ...args])
  expect(stdout, stderr).not.toBe('')
  return {
    code,
    ...(JSON.parse(stdout) as Summary & {
      runs: (Run & { steps: number })[]
      failure: Run & { steps: unknown[] }
    }),
  }
}

/** One worker for all plans, because warming up V8 costs more than a run. */
async function expectPlansToPass(files: readonly string[]) {
  const { code, runs } = await simulate('--workers', '1', '--shrink-runs', '0', '--plan', ...files)
  expect(runs.filter(({ ok }) => !ok)).toEqual([])
  expect([code, runs.length]).toEqual([0, files.length])
  return runs.map(({ trace }) => trace)
}

describe('ringpost simulate', () => {
  const partitioned = [
    '--seed',
    '2',
    '--nodes',
    '3',
    '--workloads',
    'posts',
    '--faults',
    'partition',
  ]

  test('finds no violation in the plans of earlier failures', async () => {
    const folder = 'test/simulator/regressions'
    await expectPlansToPass(readdirSync(folder).map((name) => `${folder}/${name}`))
  })

  test('finds no violation in any workload, and gives a seed the same trace hash whatever ran before it', async () => {
    const folder = createTemporaryFolder()
    const seeds = [...workloads.keys()].map((workload) => {
      let seed = 1
      while (!generatePlan(seed).workloads.includes(workload)) seed++
      return seed
    })
    const files = [...new Set(seeds)].map((seed) => {
      writeFileSync(`${folder}/${seed}.json`, JSON.stringify(generatePlan(seed)))
      return `${folder}/${seed}.json`
    })
    const hashes = await expectPlansToPass(files)
    expect(await expectPlansToPass(files.toReversed())).toEqual(hashes.toReversed())
    expect(new Set(hashes).size).toBe(files.length)
  })

  test('prints the trace hash and the counts of a seed, and writes a self-contained report', async () => {
    const file = `${createTemporaryFolder()}/report.html`
    const { code, stdout } = await ringpost(['simulate', ...partitioned, '--html', file])
    expect(stdout).toMatch(/^trace [0-9a-f]{12}\nacknowledged [1-9].* merged [1-9].* lost 0,/m)
    expect(code).toBe(0)
    const html = readFileSync(file, 'utf8')
    for (const part of [
      'server s1',
      'node n2',
      '<g class="network"',
      '<g class="diverged"',
      '<g class="siblings"',
    ])
      expect(html).toContain(part)
    expect(html).not.toMatch(/ (?:src|href)=|url\(|NaN/)
  })

  test('reports lost writes with --last-write-wins, and prints a command that replays the shrunk failure', async () => {
    const { code, lost, runs, failure } = await simulate(
      ...partitioned,
      '--last-write-wins',
      '--shrink-runs',
      '6',
    )
    expect(code).toBe(1)
    expect(lost).toBeGreaterThan(0)
    expect(failure.steps.length).toBeLessThan(runs[0]!.steps)
    const replayed = await simulate(...failure.replay.split(' simulate ')[1]!.split(' '))
    expect(replayed).toMatchObject({ code: 1, runs: [{ trace: failure.trace }] })
  })

  test('counts the writes that strict quorums reject, over a range of seeds', async () => {
    const { code, unavailable, runs } = await simulate(
      '--seeds',
      '2',
      '--from',
      '5',
      ...partitioned.slice(2),
      '--quorums',
      'strict',
    )
    expect(runs.map(({ seed, violations }) => [seed, violations])).toEqual([
      [5, []],
      [6, []],
    ])
    expect(unavailable).toBeGreaterThan(10)
    expect(code).toBe(0)
  })

  test.each([
    ['--seed 9-1', 'must be a number'],
    ['--seed 1 --seeds 2', 'cannot be used with'],
    ['--from 3', '--from needs --seeds'],
    ['--nodes 33', 'from 1 to 32'],
    ['--quorums w=4', 'has 3 replicas'],
    ['--faults fire', '"fire" is unknown; choose from partition'],
    ['--plan package.json', 'package.json is not a plan'],
    ['--html missing/report.html', 'cannot write missing/report.html'],
  ])('rejects "%s" with exit code 2', async (args, message) => {
    expect(await ringpost(['simulate', ...args.split(' ')])).toEqual({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining(message),
    })
  })
})
