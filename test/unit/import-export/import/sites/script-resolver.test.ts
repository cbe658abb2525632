import { runInThisContext } from 'node:vm'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { parseScript } from '../../../../../src/import-export/import/sites/scripts/script-modules.ts'
import { translatePermalink } from '../../../../../src/import-export/import/sites/scripts/script-permalinks.ts'
import { Resolver } from '../../../../../src/import-export/import/sites/scripts/script-resolver.ts'
import {
  readExported,
  toMetadata,
} from '../../../../../src/import-export/import/sites/scripts/script-settings.ts'
import {
  isExactly,
  isTruthy,
} from '../../../../../src/import-export/import/sites/scripts/script-values.ts'
import { rounds } from '../../../../support/rounds.ts'

const runs = { seed: 1, numRuns: rounds(150, 400) }
const parseBody = (body: string) =>
  parseScript({ path: 'a.ts', text: `export default (input) => { ${body} }` })

/** Fills each `#` of a form with an expression, and each `@` with a statement. */
function generateBody(choices: readonly number[]): string {
  const leaves = [
    'false',
    'true',
    '0',
    '1',
    '""',
    '"x"',
    'null',
    'undefined',
    'a',
    'o.p',
    'o.q',
    'input',
    'list.length',
  ]
  const expressions = [
    ...leaves,
    ...['&&', '||', '??', '===', '!=', '<', '+'].map((operator) => `(# ${operator} #)`),
    ...[
      '!#',
      '(# ? # : #)',
      '`${#}`',
      '(typeof #)',
      'get()',
      '("q" in o)',
      '((v = #) => v)(#)',
      '({ q: #, ...o }).q',
      'list.includes(#)',
    ],
  ]
  const simple = [
    'a = #;',
    'a ||= #;',
    'o.p = #;',
    'o.q = #;',
    'list.push(#);',
    'return #;',
    'set(o);',
    'delete o.p;',
  ]
  const statements = [
    ...simple,
    ...[
      'if (#) { @ } else { @ }',
      'if (#) { @ @ }',
      'for (const n of [1, 2]) { @ @ }',
      'try { @ } finally { @ }',
      '(() => { @ })();',
    ],
    ...[
      'switch (#) { case 1: @ case "x": @ break; default: @ }',
      '{ const alias = o; alias.p = #; }',
    ],
  ]
  let at = 0
  const fill = (form: string, depth: number): string =>
    form.replace(/[#@]/g, (slot) => {
      const forms =
        slot === '#' ? (depth > 2 ? leaves : expressions) : depth > 1 ? simple : statements
      return fill(forms[(choices[at++] ?? 0) % forms.length] ?? '', depth + 1)
    })
  return fill(
    'let a = false; const o = { p: 1 }, list = [], get = () => a, set = (it) => { it.p = false }; @ @ @ return #',
    0,
  )
}

const bodies = fc
  .array(fc.noBias(fc.nat(1_000)), { minLength: 60, maxLength: 60 })
  .map(generateBody)

test('whatever the resolver decides about a generated function agrees with its real result', async () => {
  let decided = 0
  await fc.assert(
    fc.property(bodies, (body) => {
      const values = readExported(parseBody(body))
      const run = runInThisContext(`(input) => { ${body} }`) as (input: unknown) => unknown
      for (const result of [undefined, false, 1, 'x'].map(run)) {
        expect([undefined, result === false]).toContain(isExactly(values, false))
        expect([undefined, Boolean(result)]).toContain(isTruthy(values))
      }
      if (isTruthy(values) !== undefined) decided += 1
    }),
    runs,
  )
  expect(decided).toBeGreaterThan(runs.numRuns / 2)
})

test('a script with a random part removed is read without an exception', async () => {
  await fc.assert(
    fc.property(bodies, fc.nat(250), fc.nat(12), (body, at, length) => {
      const script = parseBody(body.slice(0, at) + body.slice(at + length))
      expect(() => translatePermalink(new Resolver().readDefaultExport(script.tree))).not.toThrow()
      expect(toMetadata(readExported(script)).isComplete && script.tree === undefined).toBe(false)
    }),
    runs,
  )
})

test.each([
  ['endless recursion', 'const f = (n) => f([...n, ...n]) && f(n); return f([1])'],
  ['cyclic variables', 'var a = b, b = a; a.c = 1; return a'],
  ['deep nesting', `return ${'['.repeat(5_000)}${']'.repeat(5_000)}`],
  ['ambiguous TypeScript', `return ${'<T>(a = '.repeat(40)}input${')'.repeat(40)}.b`],
  ['a backtracking regular expression', `return /(a+)+b/.test("${'a'.repeat(60)}")`],
  ['a call into Node', 'return require("node:os").tmpdir()'],
])('the result of %s is unknown', (_, body) => {
  expect(isTruthy(readExported(parseBody(body)))).toBeUndefined()
})
