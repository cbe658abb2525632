import { expect, test } from 'vitest'

import { diffValues } from '../../../../src/testing/simulator/report/difference.ts'
import {
  addExplanation,
  getExplanation,
  Report,
  type Invariant,
} from '../../../../src/testing/simulator/model/report.ts'
import {
  explainViolations,
  listFindings,
} from '../../../../src/testing/simulator/report/findings.ts'
import { sumCounts } from '../../../../src/testing/simulator/report/text-report.ts'

/** Steps #1 and #2 write concurrently at 1 s and 2 s. At 3 s, replication leaves only the `surviving` values. */
function explain(invariant: Invariant, statement: string, change: object, surviving = [1]) {
  const base = { title: 'Tea', status: 'published', body: 'Milk w9x\nBread' }
  const written = [
    { ...base, ...change },
    { ...base, title: 'Cake' },
  ]
  const history = [
    { clock: [1], values: [base] },
    { clock: [2], values: [written[0]] },
    { clock: [1, 1], values: [written[1]] },
    { clock: [2, 1], values: surviving.map((index) => written[index]) },
  ]
  const versions = history.map(({ clock, values }, index) => ({
    atMs: 1_000 * index,
    node: 'n0',
    clock,
    siblings: values.length,
    values: values.map((value) => JSON.stringify(value)),
  }))
  const [finding] = listFindings(
    explainViolations({
      summary: {
        ...sumCounts([]),
        checksPassedMs: null,
        convergedMs: 0,
        violations: [{ invariant, rule: '', cases: [statement] }],
      },
      recording: {
        ...{ hosts: [], startMs: 0, recoveredAtMs: 3_000, faults: [], steps: [] },
        attempts: [1, 2, 3].map((id) => ({
          label: `#${id}`,
          operation: 'posts.edit',
          server: 's0',
          startMs: 1_000 * id - 10,
          endMs: 1_000 * id + 10,
          result: 'acknowledged',
          detail: 'PATCH /api/posts/list',
        })),
        objects: [
          { name: 'posts/list', isInternal: false, coordinators: [], states: [], versions },
        ],
      },
    }),
  )
  return { step: finding!.step?.label, lines: getExplanation(finding!.detail) }
}

test.each([
  ['scenario', 'w1x is lost', { body: 'Milk w9x\nBread\nw1x' }, ['- body: w1x']],
  [
    'durability',
    'The text "w9x" that #1 removed is back in list.',
    { body: 'Milk\nBread' },
    ['- body: Milk', '+ body: Milk w9x'],
  ],
  [
    'retraction',
    'The change by #1 to list was undone.',
    { status: 'draft' },
    ['- status: draft', '+ status: published'],
  ],
] as const)(
  'a %s violation names the replacing write, and shows only the affected field',
  (invariant, statement, change, diff) => {
    expect(explain(invariant, statement, change)).toEqual({
      step: '#1',
      lines: [
        'At 3.000 s, node n0 replaced that change with the version from #2 (posts.edit on s0), which had not seen it:',
        ...diff,
      ],
    })
  },
)

test('a violation names no replacing write while a sibling still has the change', () => {
  expect(explain('scenario', 'w1x is lost', { body: 'w1x' }, [0, 1]).lines).toEqual([])
})

test('a loss counts once although servers explain it differently', () => {
  const report = new Report()
  for (const cause of ['a', 'b'])
    report.require(false, 'durability', 'rule', addExplanation('It is lost.', [cause]))
  expect(report.violations[0]!.cases).toHaveLength(1)
})

test('a diff omits equal fields, and shortens a long line around its first difference', () => {
  const record = (word: string) => [JSON.stringify({ id: 1, body: `${'a'.repeat(500)} ${word}` })]
  const context = `…${'a'.repeat(39)}`
  expect(diffValues(record('tea'), record('milk'))).toEqual([
    `- ${context} tea`,
    `+ ${context} milk`,
  ])
})

test('a diff shows values that differ only in type', () => {
  expect(diffValues(['{"a":1}'], ['{"a":"1"}'])).toHaveLength(2)
})
