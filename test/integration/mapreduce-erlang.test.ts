/** Compiles the Erlang module and checks it against the golden table, calling it as Riak does. */
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { ringpostModule, type MapName } from '../../mapreduce/ringpost-mapreduce.ts'
import { compileErlang, whyNoErlang, type ErlangJobs } from '../support/erlang-jobs.ts'
import { damagedObject, validObject } from '../support/mapreduce-arbitraries.ts'
import { mapCases, mapNames, reduceCases, sortedRows } from '../support/mapreduce-cases.ts'
import type { JsonValue } from '../../src/common/encoding/json.ts'

describe.skipIf(whyNoErlang !== undefined)(
  `golden table: Erlang${whyNoErlang === undefined ? '' : ` (skipped: ${whyNoErlang})`}`,
  () => {
    let erlang: ErlangJobs
    /** Results keyed by case and map function. */
    const resultsByCase = new Map<string, JsonValue>()

    beforeAll(() => {
      erlang = compileErlang()
      const cases = mapCases.flatMap(({ name, object }) =>
        mapNames.map((map) => ({ name, question: { function: map, object } })),
      )
      const results = erlang.ask(cases.map(({ question }) => question))
      for (const [index, { name, question }] of cases.entries()) {
        resultsByCase.set(resultKey(name, question.function), results[index]!)
      }
    })
    afterAll(() => {
      erlang.close()
    })

    test.each(mapCases)('$name', ({ name, rows }) => {
      for (const map of mapNames) {
        const result = resultsByCase.get(resultKey(name, map))
        expect(
          Array.isArray(result) ? sortedRows(result as readonly JsonValue[]) : result,
          map,
        ).toEqual(rows[map])
      }
    })

    test('reduce gives the same rows in the same order', () => {
      const results = erlang.ask(
        reduceCases.map(({ values }) => ({ function: 'reduce_rows' as const, values })),
      )
      expect(results).toEqual(reduceCases.map(({ rows }) => rows))
    })

    test('matches the TypeScript implementation on generated and corrupt values without throwing', async () => {
      const calls = [
        ...(await fc.sample(validObject, { numRuns: 100 })),
        ...(await fc.sample(damagedObject, { numRuns: 200 })),
      ].flatMap((object) => mapNames.map((map) => ({ function: map, object })))
      const results = erlang.ask(calls)
      for (const [index, { function: map, object }] of calls.entries()) {
        const result = results[index]!
        const rows = sortedRows(ringpostModule.map[map](object))
        expect(
          JSON.stringify(
            Array.isArray(result) ? sortedRows(result as readonly JsonValue[]) : result,
          ),
          `${map} of ${Buffer.from(object.values![0]!.value).toString('base64')}`,
        ).toBe(JSON.stringify(rows))
      }
    })

    test('identifies a missing object from the available key data and phase argument', () => {
      const object = { type: 'posts', bucket: 'blog', key: 'k', values: undefined }
      const inputs: readonly { keyData?: JsonValue; arg?: JsonValue }[] = [
        { keyData: 'k', arg: ['posts', 'blog'] },
        { keyData: 'k' },
        { arg: ['posts', 'blog'] },
        { keyData: { x: 1 }, arg: { y: 2 } },
        {},
      ]
      expect(
        erlang.ask(inputs.map((each) => ({ function: 'map_posts', object, told: each }))),
      ).toEqual([
        [['unresolved', 'posts', 'blog', 'k']],
        [['unresolved', '', '', 'k']],
        [['unresolved', 'posts', 'blog', '']],
        [['unresolved', '', '', '']],
        [['unresolved', '', '', '']],
      ])
    })
  },
)

function resultKey(name: string, map: MapName): string {
  return `${map} ${name}`
}
