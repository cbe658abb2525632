import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { layOutGraph } from '../../../../../../src/web/http/admin/merging/history-page.tsx'

/** `id<parent parent`, newest first. */
const history = (text: string): { id: string; parents: string[] }[] =>
  text.split(' ').map((each) => {
    const [id = '', parents = ''] = each.split('<')
    return { id, parents: Array.from(parents) }
  })

describe('the revision graph layout', () => {
  test('uses one rail for a linear history', () => {
    const { rows, rails } = layOutGraph(history('c<b b<a a'), false)
    expect(rails).toBe(1)
    expect(rows).toEqual([
      { rail: 0, above: [], below: [0] },
      { rail: 0, above: [[0, 0]], below: [0] },
      { rail: 0, above: [[0, 0]], below: [] },
    ])
  })

  test('forks below a merge and joins at the common ancestor', () => {
    const { rows, rails } = layOutGraph(history('m<xy x<a y<a a'), false)
    expect(rails).toBe(2)
    expect(rows.map(({ rail }) => rail)).toEqual([0, 0, 1, 0])
    expect(rows[1]?.above).toEqual([
      [0, 0],
      [0, 1],
    ])
    expect(rows[3]?.above).toEqual([
      [0, 0],
      [1, 0],
    ])
  })

  test('continues edges across pages', () => {
    const { rows } = layOutGraph(history('b<a'), true)
    expect(rows).toEqual([{ rail: 0, above: [[0, 0]], below: [0] }])
  })

  test('connects every revision to each of its parents in any graph', async () => {
    // Parents are older, so they come later in the list.
    const graphs = fc
      .array(fc.array(fc.integer({ min: 1, max: 9 }), { maxLength: 4 }), { maxLength: 20 })
      .map((steps) =>
        steps.map((each, at) => ({
          id: String(at),
          parents: [
            ...new Set(each.map((step) => at + step).filter((id) => id < steps.length)),
          ].map(String),
        })),
      )
    await fc.assert(
      fc.property(graphs, (revisions) => {
        const { rows, rails } = layOutGraph(revisions, false)
        for (const [at, { parents }] of revisions.entries()) {
          const row = rows[at]!
          expect(Math.max(row.rail, ...row.below)).toBeLessThan(rails)
          // Following the edges down from a revision must reach all of its parents.
          let reached = new Set(parents.length > 0 ? [row.rail] : [])
          const met = new Set<string>()
          for (let below = at + 1; below < rows.length; below++) {
            const here = rows[below]!
            const next = here.above.filter(([from]) => reached.has(from)).map(([, to]) => to)
            if (next.includes(here.rail)) met.add(revisions[below]!.id)
            reached = new Set(next.filter((rail) => here.below.includes(rail)))
          }
          for (const parent of parents) expect(met).toContain(parent)
        }
        for (const [at, row] of rows.entries()) {
          const above = rows[at - 1]?.below ?? []
          expect([...new Set(row.above.map(([from]) => from))].sort()).toEqual([...above].sort())
        }
      }),
    )
  })
})
