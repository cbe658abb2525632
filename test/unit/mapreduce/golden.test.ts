import { parse } from 'acorn'
import { afterAll, describe, expect, test } from 'vitest'
import { javascriptSource } from '../../../mapreduce/job.ts'
import { ringpostModule } from '../../../mapreduce/ringpost-mapreduce.ts'
import { parseNotFound } from '../../../mapreduce/rows.ts'
import {
  javascriptValue,
  mapCases,
  mapNames,
  notFoundResult,
  reduceCases,
  sortedRows,
  buildPhaseArgs,
} from '../../support/mapreduce-cases.ts'
import { openPhase } from '../../support/quickjs.ts'
import type { JsonValue } from '../../../src/common/encoding/json.ts'

test('golden cases have unique names', () => {
  expect(new Set(mapCases.map(({ name }) => name)).size).toBe(mapCases.length)
})

describe('golden table: TypeScript', () => {
  test.each(mapCases)('$name', ({ object, rows }) => {
    for (const name of mapNames) {
      const actual = ringpostModule.map[name](object) as readonly JsonValue[]
      expect(sortedRows(actual), name).toEqual(rows[name])
    }
  })

  test.each(reduceCases)('reduce: $name', ({ values, rows }) => {
    expect(ringpostModule.reduce.reduce_rows(values)).toEqual(rows)
  })
})

describe('golden table: JavaScript in an isolated engine', async () => {
  const phases = await Promise.all(
    mapNames.map(async (name) => ({ name, phase: await openPhase(javascriptSource(name)) })),
  )
  afterAll(() => {
    for (const { phase } of phases) phase.close()
  })

  test.each(mapCases)('$name', ({ object, rows }) => {
    const { keyData, arg } = buildPhaseArgs(object)
    for (const { name, phase } of phases) {
      const actual =
        object.values === undefined
          ? [parseNotFound(notFoundResult(object))]
          : phase.call(javascriptValue(object), keyData, arg)
      expect(sortedRows(actual as readonly JsonValue[]), name).toEqual(rows[name])
    }
  })
})

describe('JavaScript phases', () => {
  test.each(mapNames)('%s is one function in ES5', (name) => {
    const source = javascriptSource(name)
    expect(source.startsWith('function (')).toBe(true)
    expect(() => parse(`(${source})`, { ecmaVersion: 5 })).not.toThrow()
  })

  test.each(mapNames)('%s uses only globals that old engines provide', (name) => {
    const known = new Set([
      ...['Object', 'Array', 'JSON', 'Math', 'Number', 'String', 'Error', 'undefined'],
      ...['isFinite', 'unescape', 'encodeURIComponent'],
    ])
    const unknownGlobals = freeNames(javascriptSource(name)).filter((free) => !known.has(free))
    expect(unknownGlobals).toEqual([])
  })

  test('return an unresolved row for malformed input instead of throwing', async () => {
    const phase = await openPhase(javascriptSource('map_posts'))
    try {
      for (const value of [
        null,
        1,
        'x',
        [],
        {},
        { values: null },
        { values: [null] },
      ] as JsonValue[]) {
        expect(phase.call(value, 'key', ['posts', 'blog'])).toEqual([
          ['unresolved', 'posts', 'blog', 'key'],
        ])
      }
    } finally {
      phase.close()
    }
  })
})

interface Node {
  readonly type: string
  readonly [name: string]: unknown
}

/** Names that are read but neither declared in the function nor its parameters. */
function freeNames(source: string): readonly string[] {
  const declared = new Set<string>()
  const read = new Set<string>()
  const visit = (node: unknown, role: string): void => {
    if (Array.isArray(node)) for (const each of node) visit(each, role)
    if (typeof node !== 'object' || node === null || !('type' in node)) return
    const { type, ...parts } = node as Node
    if (type === 'Identifier') (role === 'declared' ? declared : read).add(String(parts['name']))
    for (const [part, child] of Object.entries(parts)) {
      const isName =
        (type === 'VariableDeclarator' && part === 'id') ||
        (type.startsWith('Function') && (part === 'id' || part === 'params')) ||
        (type === 'CatchClause' && part === 'param')
      const isMember = type === 'MemberExpression' && part === 'property' && !parts['computed']
      const isKey = type === 'Property' && part === 'key'
      if (!isMember && !isKey) visit(child, isName ? 'declared' : 'read')
    }
  }
  visit(parse(`(${source})`, { ecmaVersion: 5 }), 'read')
  return [...read].filter((name) => !declared.has(name))
}
