/** Compiles the Erlang module and checks it against the golden table, calling it as Riak does. */
import fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { ringpostModule, type MapName } from '../../mapreduce/ringpost-mapreduce.ts'
import { compileErlang, whyNoErlang, type ErlangJobs } from '../support/erlang-jobs.ts'
import { damagedObject, validObject } from '../support/mapreduce-arbitraries.ts'
import { mapCases, mapNames, reduceCases, sortedRows } from '../support/mapreduce-cases.ts'
import type { JsonValue } from '../../src/kernel/json.ts'

describe.skipIf(whyNoErlang !== undefined)(
  `golden table: Erlang${whyNoErlang === undefined ? '' : ` (skipped: ${whyNoErlang})`}`,
  () => {
    let erlang: ErlangJobs
    /** Results keyed by case and map function. */
    const given = new Map<string, JsonValue>()

    beforeAll(() => {
      erlang = compileErlang()
      const asked = mapCases.flatMap(({ name, object }) =>
        mapNames.map((map) => ({ name, question: { function: map, object } })),
      )
      const answers = erlang.ask(asked.map(({ question }) => question))
      for (const [at, { name, question }] of asked.entries()) {
        given.set(keyOf(name, question.function), answers[at]!)
      }
    })
    afterAll(() => {
      erlang.close()
    })

    test.each(mapCases)('$name', ({ name, rows }) => {
      for (const map of mapNames) {
        const answer = given.get(keyOf(name, map))
        expect(
          Array.isArray(answer) ? sortedRows(answer as readonly JsonValue[]) : answer,
          map,
        ).toEqual(rows[map])
      }
    })

    test('reduce gives the same rows in the same order', () => {
      const answers = erlang.ask(
        reduceCases.map(({ values }) => ({ function: 'reduce_rows' as const, values })),
      )
      expect(answers).toEqual(reduceCases.map(({ rows }) => rows))
    })

    test('matches the TypeScript implementation on generated and corrupt values without throwing', () => {
      const questions = [...fc.sample(validObject, 100), ...fc.sample(damagedObject, 200)].flatMap(
        (object) => mapNames.map((map) => ({ function: map, object })),
      )
      const answers = erlang.ask(questions)
      for (const [at, { function: map, object }] of questions.entries()) {
        const answer = answers[at]!
        const rows = sortedRows(ringpostModule.map[map](object))
        expect(
          JSON.stringify(
            Array.isArray(answer) ? sortedRows(answer as readonly JsonValue[]) : answer,
          ),
          `${map} of ${Buffer.from(object.values![0]!.value).toString('base64')}`,
        ).toBe(JSON.stringify(rows))
      }
    })

    test('identifies a missing object from the available key data and phase argument', () => {
      const object = { type: 'posts', bucket: 'blog', key: 'k', values: undefined }
      const told: readonly { keyData?: JsonValue; arg?: JsonValue }[] = [
        { keyData: 'k', arg: ['posts', 'blog'] },
        { keyData: 'k' },
        { arg: ['posts', 'blog'] },
        { keyData: { x: 1 }, arg: { y: 2 } },
        {},
      ]
      expect(
        erlang.ask(told.map((each) => ({ function: 'map_posts', object, told: each }))),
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

function keyOf(name: string, map: MapName): string {
  return `${map} ${name}`
}
