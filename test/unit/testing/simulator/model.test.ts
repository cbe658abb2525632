import { describe, expect, test } from 'vitest'

import { analyseFailure } from '../../../../src/testing/simulator/failure.ts'
import { History, Write, type Effect } from '../../../../src/testing/simulator/model/history.ts'
import { Names } from '../../../../src/testing/simulator/model/names.ts'
import type { Plan } from '../../../../src/testing/simulator/model/plan.ts'
import { Report } from '../../../../src/testing/simulator/model/report.ts'
import { TextModel } from '../../../../src/testing/simulator/model/text.ts'
import { shrink } from '../../../../src/testing/simulator/shrink.ts'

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

describe('a failing run', () => {
  const trace = [
    '1.000  #0 posts.edit: s0 PATCH /api/posts/post-1 → 200',
    '2.000  #1 faults.partition: n0 s0 | n1 s1',
    '3.000  #2 posts.edit: s1 PATCH /api/posts/post-10 → 200',
    '4.000  #3 site.upload: s0 ok',
    '5.000  #4 posts.reload: post-1 is 1a00',
  ]
  const steps = trace.map((line, id) => {
    return { id, operation: /(\S+):/.exec(line)![1]!, atMs: id, server: 0, seed: id }
  })
  const topology = { seed: 1, nodes: 3, servers: 2, ringSize: 8, runsUntilSettled: false }
  const plan: Plan = { ...topology, workloads: ['posts', 'site', 'faults'], steps }
  const analyse = (detail: string) =>
    analyseFailure(plan, {
      trace,
      posts: ['post-10', 'post-1'],
      summary: { violations: [{ invariant: 'durability', rule: '', cases: [detail] }] },
    })

  test.each([
    ['w0x in post-1, written by #0', 'post-1', [0, 1, 4]],
    ['upload w3x', 'site', [1, 3]],
    ['TypeError', 'the run', [0, 1, 2, 3, 4]],
  ])('with the violation "%s" has the history of %s', (detail, subject, ids) => {
    expect(analyse(detail)).toMatchObject({ subject, history: ids.map((id) => trace[id]) })
  })

  test('shrinks to the steps of its post even if they fail only with other timing', async () => {
    const fails = async (each: Plan) => each.variant === 2 && each.steps.length >= 3
    expect(await shrink(plan, fails, 6, analyse('post-1').unrelated)).toMatchObject({
      variant: 2,
      workloads: ['posts', 'faults'],
      steps: [steps[0], steps[1], steps[4]],
    })
  })
})

test('names in a report are distinct, also where one id is a prefix of another', () => {
  const names = new Names()
  names.add('host:1001', 'node')
  names.add('host:10017', 'node')
  expect(names.replaceIds('host:10017, host:1001')).toBe('node_1, node')
})
