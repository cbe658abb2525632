/** Runs the built `ringpost simulate`: its options, reports and scenarios. */

import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { generatePlan } from '../../src/testing/simulator/generate-plan.ts'
import { selectSteps } from '../../src/testing/simulator/model/plan.ts'
import type { Violation } from '../../src/testing/simulator/model/report.ts'
import { formatSummary, sumCounts } from '../../src/testing/simulator/report/text-report.ts'
import { isFullRun } from '../support/rounds.ts'
import { createTemporaryFolder, ringpost, simulate } from './cli.ts'

describe('ringpost simulate', () => {
  const example = /ringpost simulate (.*) --html/.exec(readFileSync('README.md', 'utf8'))![1]!
  const partitioned = ['--nodes', '3', '--workloads', 'posts', '--faults', 'partition']

  test('prints the trace hash and the counts of the README’s example, and writes a self-contained report that shows a partition', async () => {
    const file = `${createTemporaryFolder()}/report.html`
    const { code, stdout } = await ringpost(['simulate', ...example.split(' '), '--html', file])
    expect(stdout).toMatch(/ faults [1-9]/)
    expect(stdout).toMatch(/^trace [0-9a-f]{12}\nacknowledged [1-9].* merged [1-9].* lost 0,/m)
    expect(code).toBe(0)
    const html = readFileSync(file, 'utf8')
    for (const part of [
      'server s1',
      'node n2',
      'cannot reach',
      '<h3>posts/post-',
      'Vnodes: A on n',
      '<g class="network"',
      '<g class="diverged"',
      '<g class="siblings"',
    ])
      expect(html).toContain(part)
    expect(html).not.toMatch(/ (?:src|href)=|url\(|NaN/)
  })

  // The tests of `--scenario` cover `--last-write-wins`, shrinking and replaying with smaller plans.
  test.runIf(isFullRun)(
    'reports lost writes with --last-write-wins, and prints a command that replays the shrunk failure',
    async () => {
      const { code, lost, runs, failure } = await simulate(
        ...example.split(' '),
        '--last-write-wins',
        '--shrink-runs',
        '6',
      )
      expect(code).toBe(1)
      expect(lost).toBeGreaterThan(0)
      expect(failure.steps.length).toBeLessThan(runs[0]!.steps)
      const replayed = await simulate(...failure.replay.split(' simulate ')[1]!.split(' '))
      expect(replayed).toMatchObject({ code: 1, runs: [{ trace: failure.trace }] })
    },
  )

  test('counts the writes that strict quorums reject, over a range of seeds', async () => {
    const { code, unavailable, runs } = await simulate(
      '--seeds',
      '2',
      '--workers',
      '1',
      '--from',
      '12',
      '--servers',
      '2',
      ...partitioned,
      '--quorums',
      'strict',
    )
    expect(runs.map(({ seed, violations }) => [seed, violations])).toEqual([
      [12, []],
      [13, []],
    ])
    expect(unavailable).toBeGreaterThan(5)
    expect(code).toBe(0)
  })

  test.each([
    ['--seed 9-1', 'must be a number'],
    ['--seed 1 --seeds 2', 'cannot be used with'],
    ['--from 3', '--from needs --seeds'],
    ['--servers 0', '--servers 0 needs --scenario'],
    ['--nodes 33', 'from 1 to 32'],
    ['--quorums w=4', 'has 3 replicas'],
    ['--faults fire', '"fire" is unknown; choose from partition'],
    ['--plan package.json', 'package.json is not a plan'],
    ['--duration 0', 'from 5 to 1800'],
    ['--scenario missing.mjs', 'cannot load the scenario missing.mjs'],
    ['--html missing/report.html', 'cannot write missing/report.html'],
  ])('rejects "%s" with exit code 2', async (args, message) => {
    expect(await ringpost(['simulate', ...args.split(' ')])).toEqual({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining(message),
    })
  })
})

test('--faults partition gives every seed a partition', () => {
  for (let seed = 0; seed < 50; seed++) {
    const { steps } = generatePlan(seed, { faults: ['partition'] })
    expect(steps.map(({ operation }) => operation)).toContain('faults.partition')
  }
})

test('over a tenth of all seeds send requests more than five minutes into an outage', () => {
  const plans = Array.from({ length: 200 }, (_, seed) => generatePlan(seed))
  const long = plans.filter(({ steps }) =>
    steps.some(({ operation, atMs }, index) => {
      const fault = steps.slice(0, index).findLast((step) => step.operation.startsWith('faults.'))
      const isOutage = fault && /stopNode|isolateNode|partition/.test(fault.operation)
      return isOutage && operation.startsWith('absence.') && atMs - fault.atMs > 300_000
    }),
  )
  expect(long.length).toBeGreaterThan(20)
})

test('a plan that restores a checkpoint keeps the workloads that check it, also when it is shrunk', () => {
  const plan = generatePlan(1, { workloads: ['restore'] })
  const { id } = plan.steps.find(({ operation }) => operation.startsWith('restore.'))!
  for (const each of [plan, selectSteps(plan, [id])])
    expect(each.workloads).toEqual(expect.arrayContaining(['changes', 'maintenance', 'surfaces']))
})

test('the summary lists ten cases of a violation, and indents every line of a case', () => {
  const violation: Violation = {
    invariant: 'scenario',
    rule: 'check() passes',
    cases: ['not equal:\n1 !== 2', ...Array.from({ length: 11 }, (_, index) => `#${index}`)],
  }
  const text = formatSummary({
    ...sumCounts([]),
    convergedMs: null,
    checksPassedMs: null,
    violations: [violation],
  })
  expect(text).toContain('\n  not equal:\n  1 !== 2\n  #0\n')
  expect(text).toMatch(/\n {2}#8\n {2}and 2 more; --json lists all$/)
})

test.each([5, 1_800])('--duration %i spreads the steps over that time, in order', (duration) => {
  for (let seed = 0; seed < 50; seed++) {
    const times = generatePlan(seed, { duration }).steps.map(({ atMs }) => atMs)
    expect(times).toEqual(times.toSorted((a, b) => a - b))
    expect(times.at(-1)).toBe(1_000 * duration)
  }
})

describe('ringpost simulate --scenario', () => {
  const example = 'examples/shopping-list.scenario.mjs'
  const options = ['--seed', '9', '--nodes', '3', '--faults', 'partition']

  function writeScenario(source: string): string {
    const file = `${createTemporaryFolder()}/scenario.mjs`
    writeFileSync(file, source)
    return file
  }

  test('passes the example of the docs under faults, and writes a report', async () => {
    expect(readFileSync('docs/testing-failures.md', 'utf8')).toContain(
      readFileSync(example, 'utf8'),
    )
    const html = `${createTemporaryFolder()}/report.html`
    const { runs, merged, faults } = await simulate(
      '--scenario',
      example,
      ...options,
      '--html',
      html,
    )
    expect(runs[0]!.violations).toEqual([])
    expect(Math.min(merged, faults)).toBeGreaterThan(0)
    expect(readFileSync(html, 'utf8')).toMatch(/scenario\.addItem.*<h3>posts\/shopping/s)
  })

  test('fails both the scenario’s check and the built-in ones with --last-write-wins', async () => {
    const { code, lost, failure } = await simulate(
      '--scenario',
      example,
      ...options,
      '--last-write-wins',
      '--shrink-runs',
      '0',
    )
    expect(code).toBe(1)
    expect(lost).toBeGreaterThan(0)
    expect(failure.violations.map(({ invariant }) => invariant)).toEqual(
      expect.arrayContaining(['scenario', 'durability']),
    )
  })

  test('shrinks and replays a failed assertion exactly, although the module has variables', async () => {
    const file = writeScenario(`let count = 0
      export default {
        servers: 0,
        operations: { count({ random }) { if (++count === 3) throw new Error(random()) } },
      }`)
    const { failure } = await simulate(
      '--scenario',
      file,
      ...options,
      '--duration',
      '5',
      '--shrink-runs',
      '8',
      '--save-plan',
      `${file}.json`,
    )
    expect(failure.violations).toMatchObject([
      { rule: 'count() passes', cases: [expect.stringContaining('line 4: Error: 0.')] },
    ])
    expect(failure.steps.length).toBeLessThan(20)
    const command = failure.replay.split(' simulate ')[1]!.split(' ')
    for (const args of [command, ['--shrink-runs', '0', '--plan', `${file}.json`]]) {
      const { trace, violations } = failure
      expect(await simulate(...args)).toMatchObject({ code: 1, runs: [{ trace, violations }] })
    }
  })

  test('prints the violation of the shrunk run', async () => {
    const file = writeScenario(
      "export default { servers: 0, operations: { fail() { throw new Error('no') } } }",
    )
    const args = ['--scenario', file, ...options, '--duration', '5', '--shrink-runs', '2']
    const { stdout } = await ringpost(['simulate', ...args])
    expect(stdout).toMatch(/shrunk from.*\ntrace \w+\n[^]*FAILED scenario.*fail\(\) passes/)
  })

  test('explains that a scenario cannot await a real timer', async () => {
    const file = writeScenario(
      'export default { servers: 0, setUp: () => new Promise((done) => setTimeout(done)), operations: { none() {} } }',
    )
    const { failure } = await simulate('--scenario', file, ...options, '--shrink-runs', '0')
    expect(failure.violations[0]!.cases[0]).toContain('cannot await real timers or I/O')
  })
})
