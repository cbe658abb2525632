import { describe, expect, test } from 'vitest'

import { History, Write, type Effect } from '../../../src/simulator/model/history.ts'
import type { Plan } from '../../../src/simulator/model/plan.ts'
import { Report } from '../../../src/simulator/model/report.ts'
import { TextModel } from '../../../src/simulator/model/text.ts'
import { shrink } from '../../../src/simulator/shrink.ts'

describe("the simulator's retraction check", () => {
  /** Server 0 retracts with its first request; then server 1 handles `later`. */
  function violations(later: Effect<'public'>, serverClock: number[], isAcknowledged = true) {
    const history = new History<'public'>()
    const retraction = history.add('#1', { retracts: ['public'] })
    retraction.requests.push({ server: 0, sequence: 1 })
    retraction.isAcknowledged = isAcknowledged
    history.add('#2', later).serverClock = serverClock
    const report = new Report()
    report.requireAspect({ name: 'post', history }, 'public', true)
    return report.violations.map(({ invariant }) => invariant)
  }

  test('reports a reversal by a server that cannot have seen the retraction', () => {
    expect(violations({ restores: ['public'] }, [0, 1])).toEqual(['retraction'])
  })

  test('reports a reversal from a stale base, even if its server has seen the retraction', () => {
    expect(violations({ restores: ['public'], base: [0, 0] }, [1, 1])).toEqual(['retraction'])
  })

  test('reports a retraction that an ordinary edit undoes', () => {
    expect(violations({}, [1, 1])).toEqual(['retraction'])
  })

  test('allows a reversal that may have seen the retraction', () => {
    expect(violations({ restores: ['public'] }, [1, 1])).toEqual([])
  })

  test('allows an unacknowledged retraction to have no effect', () => {
    expect(violations({}, [0, 1], false)).toEqual([])
  })
})

describe("the simulator's text check", () => {
  test.each([
    ['w2x', '', []],
    ['w1x', 'w1x | w2x', []],
    ['', '', ['saved text is in the post or a conflict']],
    ['w2x w2x', '', ['saved text appears once']],
    ['w1x w2x', '', ['removed text returns only in a conflict']],
  ])(
    'after w2x replaced w1x, the text "%s" with the conflict "%s" violates %j',
    (text, conflict, rules) => {
      const model = new TextModel()
      const write = Object.assign(new Write('#1'), { isAcknowledged: true })
      model.edit(write, '', 'w1x')
      model.edit(write, 'w1x', 'w2x')
      const report = new Report()
      model.check(report, 'post', text, conflict)
      expect(report.violations.map(({ rule }) => rule)).toEqual(rules)
    },
  )
})

test('shrinking a plan leaves only the steps and workloads that the failure needs', async () => {
  const repeat = { afterMs: 1, server: 0 }
  const steps = Array.from({ length: 50 }, (_, id) => {
    const operation = id % 2 === 0 ? 'posts.edit' : 'site.upload'
    return { id, operation, atMs: id, server: 0, seed: id, repeat }
  })
  const topology = { seed: 1, nodes: 3, servers: 2, ringSize: 8 }
  const plan: Plan = { ...topology, workloads: ['posts', 'site'], runsUntilSettled: true, steps }
  const shrunk = await shrink(
    plan,
    async (each) =>
      each.steps.some(({ id }) => id === 4) &&
      each.steps.some((step) => step.id === 38 && step.repeat),
    100,
  )
  expect(shrunk).toEqual({ ...plan, workloads: ['posts'], steps: [steps[4], steps[38]] })

  let runs = 0
  expect(await shrink(plan, async () => ++runs < 0, 5)).toBe(plan)
  expect(runs).toBe(5)
})
