import { describe, expect, test } from 'vitest'

import { renderReport } from '../../../../src/testing/simulator/report/html-report.tsx'
import { sumCounts } from '../../../../src/testing/simulator/report/text-report.ts'
import type { ObjectHistory } from '../../../../src/testing/simulator/world/replica-log.ts'

function createObject(name: string, ...values: readonly string[][]): ObjectHistory {
  const versions = values.map((each, index) => ({
    atMs: 14_000 + 1_000 * index,
    node: 'n0',
    clock: [index + 1],
    siblings: each.length,
    values: each,
  }))
  const states = versions.map((each) => ({ atMs: each.atMs, replicas: [each] }))
  return { name, isInternal: name.startsWith('sites/'), coordinators: ['n0'], versions, states }
}

const render = (detail: string): string =>
  renderReport({
    title: 'Run',
    description: '',
    summary: {
      ...sumCounts([]),
      checksPassedMs: null,
      convergedMs: 0,
      violations: [{ invariant: 'scenario', rule: 'check() passes', cases: [detail] }],
    },
    recording: {
      hosts: ['s0', 'n0'],
      startMs: 13_000,
      recoveredAtMs: 20_000,
      faults: [],
      steps: [{ label: '#2', atMs: 17_500 }],
      attempts: [
        {
          label: '#1',
          operation: 'scenario.add',
          server: 's0',
          startMs: 14_000,
          endMs: 14_025,
          result: 'acknowledged',
          detail: 'ok',
        },
      ],
      objects: [
        createObject('sites/uncontested', ['1'], ['2']),
        createObject('sites/contested', ['1'], ['2', '3']),
        createObject('posts/list', ['"Milk\\nw1x"'], ['w1x', 'Bread'], ['<script>'], ['Tea']),
      ],
    },
  })

describe('the simulation report', () => {
  test.each([
    ['lost, written by #1', '#1', ' at 14.025 s'],
    ['w1x is lost', '#1', ' at 14.025 s'],
    ['the write at 14.000 s on s0 to list', '#1', ' at 14.025 s'],
    ['#2 read a stale page', '#2', ' at 17.500 s'],
    ['expected w1x and w2x', 'final checks', ''],
  ])('marks "%s" on the timeline at %s', (detail, label, time) => {
    const html = render(detail)
    expect(html).toContain(`<b>✖ ${label}${time}</b>`)
    expect(/<svg.*?<\/svg>/.exec(html)?.[0]).toContain(`>✖ ${label}</text>`)
  })

  test('shows the value that had a lost word and the one that replaced it, as text', () => {
    expect(render('w1x is lost')).toMatch(
      /First with w1x.*<mark>w1x<\/mark>.*Last with w1x.*Bread.*Replaced without w1x.*&lt;script&gt;.*Last version.*Tea.*All changes/,
    )
  })

  test('lists the object of the violation first, and omits uncontested internal keys', () => {
    expect(render('w1x is lost').match(/(?<=<h3>)\w+\/\w+/g)).toEqual([
      'posts/list',
      'sites/contested',
    ])
  })

  test('includes the setup in its times, as the terminal does', () => {
    expect(/class="tick"[^>]*>(.*?)</.exec(render(''))?.[1]).toBe('14 s')
    expect(render('')).toContain('<td>14.025 s</td><td>#1 scenario.add')
  })
})
