import { describe, expect, test } from 'vitest'

import { Write } from '../../../../src/testing/simulator/model/history.ts'
import { countWrites } from '../../../../src/testing/simulator/model/outcome.ts'
import {
  classifyReplica,
  measureConvergence,
} from '../../../../src/testing/simulator/model/replicas.ts'
import { Report } from '../../../../src/testing/simulator/model/report.ts'
import { Timeline } from '../../../../src/testing/simulator/model/timeline.ts'
import { renderReport } from '../../../../src/testing/simulator/report/html-report.tsx'

const replica = (...clock: number[]) => ({ node: 'n0', clock, siblings: 1 })
const attempt = {
  label: '#1',
  operation: 'posts.edit',
  server: 's0',
  startMs: 0,
  endMs: 1,
  detail: '',
}

describe("the simulator's recording", () => {
  test.each([
    [[2, 1], [2], 'current'],
    [[2], [2, 1], 'stale'],
    [[3], [2, 1], 'diverged'],
  ])('classifies the vector clock %j compared with %j as %s', (clock, other, state) => {
    expect(classifyReplica(replica(...clock), [replica(...other)])).toBe(state)
  })

  test('measures convergence up to the first agreement after the recovery', () => {
    const states = [
      { atMs: 0, replicas: [replica(1), replica(1)] },
      { atMs: 10, replicas: [replica(2), replica(1, 1)] },
      { atMs: 70, replicas: [replica(2, 1), replica(2, 1)] },
      { atMs: 90, replicas: [replica(3, 1), replica(2, 1)] },
    ]
    expect([5, 50, 95].map((atMs) => measureConvergence([{ name: 'post', states }], atMs))).toEqual(
      [0, 20, null],
    )
  })

  test('counts a retried write once, and a loss once although every server reports it', () => {
    const [timeline, report, retried] = [new Timeline(), new Report(), new Write('#1')]
    for (const result of ['unavailable', 'merged', 'rejected'] as const)
      timeline.addAttempt(retried, { ...attempt, result })
    timeline.addAttempt(new Write('#2'), { ...attempt, result: 'unavailable' })
    for (const word of ['w1x', 'w3x', 'w1x'])
      report.require(false, 'durability', 'text stays', word)
    expect(countWrites(timeline, report.violations)).toEqual({
      acknowledged: 1,
      merged: 1,
      rejected: 1,
      unavailable: 1,
      lost: 2,
      undone: 0,
    })
  })

  test('joins consecutive samples of a fault into one period', () => {
    const timeline = new Timeline()
    const fault = { host: 'n0', kind: 'down', detail: 'down' } as const
    for (const [atMs, faults] of [[], [fault], [fault], []].entries())
      timeline.setFaults(faults, atMs)
    expect(timeline.faults).toEqual([{ ...fault, startMs: 1, endMs: 3 }])
  })

  test('is rendered with response text escaped, and with tooltips inside the chart', () => {
    const html = renderReport({
      title: 'Run',
      description: '',
      summary: {
        ...countWrites(new Timeline(), []),
        faults: 0,
        violations: [],
        checksPassedMs: 1,
        convergedMs: 0,
      },
      recording: {
        hosts: ['s0'],
        startMs: 0,
        recoveredAtMs: 9,
        faults: [],
        objects: [],
        steps: [],
        attempts: [{ ...attempt, result: 'rejected', detail: '<script>' }],
      },
    })
    expect(html).not.toContain('<script')
    expect(html).toMatch(/<svg.*<title>#1 posts.edit: &lt;script&gt;<\/title>.*<\/svg>/)
  })
})
