/** Replays the scenarios, and compares their results with those of each release. The server and CLI run from `dist`. */

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'

import * as library from '../../src/index.ts'
import { corrections } from './scenarios/corrections.ts'
import { listScenarios, readRecord } from './scenarios/records.ts'
import { startRunner, type Runner } from './scenarios/scenario.ts'

const observations = readdirSync(join(import.meta.dirname, 'releases')).flatMap((release) =>
  readRecord(release).map(([scenario, step, value]) => {
    const correction = corrections.find(
      (each) => each.release === release && each.scenario === scenario && each.steps.includes(step),
    )
    return { release, scenario, step, value, correction }
  }),
)

let runner: Runner
beforeAll(async () => {
  runner = await startRunner(join(import.meta.dirname, '../..'), library)
})
afterAll(() => runner.stop())

test.each(Object.entries(listScenarios()))(
  '%s works as in earlier releases',
  async (title, run) => {
    const actual = await runner.run(run)
    const recorded = observations.filter(({ scenario }) => scenario === title)
    const checked = new Set<string>()
    for (const { release, step, value, correction } of recorded) {
      const expectResult = (message: string) =>
        expect.soft({ value: actual[step] }, `"${step}" of ${release}: ${message}`)
      if (correction) expectResult(correction.wrongResult).not.toMatchObject({ value })
      const expected = correction ? correction.expected : value
      if (expected === undefined) continue
      // Objects may gain fields. Everything else must be equal.
      expectResult('restore this behaviour').toMatchObject({ value: expected })
      checked.add(step)
    }
    expect(checked, 'Every step needs an expected result').toEqual(new Set(Object.keys(actual)))
  },
)

test('every recorded scenario is replayed, and every correction applies to a record', () => {
  const titles = new Set(observations.map(({ scenario }) => scenario))
  expect(titles).toEqual(new Set(Object.keys(listScenarios())))
  const applied = new Set(observations.map(({ correction }) => correction))
  expect(corrections.filter((correction) => !applied.has(correction))).toEqual([])
})
