import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  parseSandboxOutput,
  type SandboxOutput,
} from '../../../../src/embedded/javascript/javascript-engine.ts'
import {
  openSandboxPool,
  type SandboxResult,
} from '../../../../src/embedded/javascript/sandbox-pool.ts'
import {
  javascriptResultBytesMax,
  javascriptLogLinesMax,
  javascriptLogCharsMax,
} from '../../../../src/embedded/javascript/sandbox-prelude.ts'

/** Most tests share one pool, which checks that it survives all of them. */
let shared = await openSandboxPool()

interface RunOutput extends SandboxOutput, SandboxResult {}

/** @param pollsMax - the number of interrupt polls, about 10,000 steps apart, before the call is stopped. */
function run(
  source: string,
  lists: readonly string[] = ['[null]'],
  { pollsMax = 2_000, job }: { readonly pollsMax?: number; readonly job?: string | undefined } = {},
): RunOutput {
  let polls = 0
  const call = { fn: { kind: 'source' as const, source }, argumentLists: lists, job }
  const result = shared.run(call, () => ++polls > pollsMax)
  return { ...result, ...parseSandboxOutput(result.lines, source) }
}

/** Wraps `expect.stringMatching`, which returns `any`. */
const startingWith = (prefix: string): unknown =>
  expect.stringMatching(new RegExp(`^${prefix}`)) as unknown

const list = (...values: readonly unknown[]): unknown => ({
  kind: 'list',
  json: JSON.stringify(values),
})

describe('sandbox batch', () => {
  test('has one result for each list of arguments, in order', () => {
    const { results } = run('function (a, b, c) { return [a, b, c] }', [
      '[1,"two",{"c":[3]}]',
      '[null,null,null]',
      '[1,2]',
    ])
    expect(results).toEqual([list(1, 'two', { c: [3] }), list(null, null, null), list(1, 2, null)])
  })

  test('round-trips arbitrary JSON values', async () => {
    await fc.assert(
      fc.property(fc.array(fc.jsonValue(), { maxLength: 8 }), (values) => {
        const { results } = run(
          'function (a) { return [a] }',
          values.map((value) => JSON.stringify([value])),
          { job: 'law' },
        )
        // Compare as text, since JSON normalises negative zero and numbers beyond double precision.
        expect(results).toEqual(values.map((value) => list(value)))
      }),
    )
  })

  test('returns no results when it is empty', () => {
    expect(run('function (a) { return [a] }', []).results).toEqual([])
  })

  test.each([
    ['control characters and line separators', '\u0000\n\r\u0008\u2028\u2029'],
    ['non-ASCII and astral characters', 'Ünïcødé 標題 😀'],
    ['a lone surrogate', 'a\ud800b'],
    ['the key __proto__', '__proto__'],
  ])('round-trips %s', (_what, text) => {
    const { results } = run('function (a) { return [a, a.t.length] }', [
      JSON.stringify([JSON.parse(`{${JSON.stringify(text)}:1,"t":${JSON.stringify(text)}}`)]),
    ])
    const [result] = results
    if (result?.kind !== 'list') throw new Error('expected a list result')
    const [value, length] = JSON.parse(result.json) as [Record<string, unknown>, number]
    expect(Object.entries(value)).toEqual([
      [text, 1],
      ['t', text],
    ])
    expect(length).toBe(text.length)
  })

  test('stops at the first error and keeps the earlier results', () => {
    const { results } = run('function (a) { if (a === 2) throw new Error("two"); return [a] }', [
      ...['[1]', '[2]', '[3]'],
    ])
    expect(results).toEqual([
      list(1),
      { kind: 'error', fault: 'exception', message: 'two', lineno: 1, source: 'unknown' },
    ])
  })

  test('supports modern JavaScript syntax', () => {
    expect(
      run('({ t }) => [...new Set(t)].map((x) => `${x ?? 0}!`)', ['[{"t":[1,1,null]}]']),
    ).toMatchObject({
      results: [list('1!', '0!')],
    })
  })
})

describe('sandbox errors use the Riak format', () => {
  const error = (source: string): unknown => run(source).results[0]

  test.each([
    ['throw new Error("boom")', { message: 'boom', lineno: 2 }],
    ['throw new TypeError("boom")', { message: 'TypeError: boom', lineno: 2 }],
    ['return [missing]', { message: 'ReferenceError: missing is not defined', lineno: 2 }],
    ['return [JSON.parse("{")]', { message: startingWith('SyntaxError'), lineno: 2 }],
    ['throw "a text"', { message: 'uncaught exception: a text', lineno: 0 }],
    ['throw null', { message: 'uncaught exception: null', lineno: 0 }],
    ['throw Object.create(null)', { message: 'undefined error', lineno: 0 }],
    ['throw new Error(new Array(1e5).join("x"))', { message: 'x'.repeat(1_000), lineno: 2 }],
    [
      'return (function f() { return f() + 1 })()',
      { message: 'InternalError: too much recursion', lineno: 2 },
    ],
    ['return [new Array(1e9).fill(0)]', { message: 'out of memory', lineno: 2 }],
  ])('%s', (statement, shape) => {
    expect(error(`function (a) {\n  ${statement}\n}`)).toEqual({
      kind: 'error',
      fault: 'exception',
      source: 'unknown',
      ...shape,
    })
  })

  test('a syntax error includes the line number and source line', () => {
    expect(error('function (a) {\n  return [a;\n}')).toMatchObject({
      fault: 'exception',
      message: startingWith('SyntaxError'),
      lineno: 2,
      source: '  return [a;',
    })
  })

  test('truncated source is reported at its last line', () => {
    expect(error('function (a) {\n  return [a]')).toMatchObject({
      lineno: 2,
      source: '  return [a]',
    })
  })

  test('source that is not a function throws a TypeError', () => {
    expect(error('42')).toMatchObject({ message: 'TypeError: not a function', lineno: 0 })
  })

  test.each([
    ['nothing', 'function () {}', 'undefined', 'Expression returned undefined'],
    ['a number', 'function () { return 1 }', 'not-a-list', 'non_list_result'],
    ['an object', 'function () { return { lineno: 1 } }', 'not-a-list', 'non_list_result'],
    ['a promise', 'async function () { return [1] }', 'not-a-list', 'non_list_result'],
    ['null', 'function () { return null }', 'not-a-list', 'non_list_result'],
  ])('returning %s is reported with a specific fault', (_what, source, fault, message) => {
    expect(error(source)).toEqual({ kind: 'error', fault, message, lineno: 0, source: 'unknown' })
  })

  test('a circular result throws a TypeError', () => {
    expect(error('function () { var a = []; a.push(a); return a }')).toMatchObject({
      fault: 'exception',
      message: startingWith('TypeError: circular'),
    })
  })

  test('a result over the size limit fails with too-large', () => {
    const chars = javascriptResultBytesMax
    expect(error(`function () { return ["x".repeat(${chars - 10})] }`)).toMatchObject({
      kind: 'list',
    })
    expect(error(`function () { return ["x".repeat(${chars + 8})] }`)).toMatchObject({
      fault: 'too-large',
    })
  })
})

describe('the sandbox interrupts non-terminating code', () => {
  test.each([
    ['a loop', 'function () { while (1); }'],
    [
      'a loop that catches everything',
      'function () { for (;;) try { throw 1 } catch (e) {} finally { continue } }',
    ],
    ['a loop in a getter of the result', 'function () { return [{ get a() { while (1); } }] }'],
    ['a loop in toJSON', 'function () { return [{ toJSON: function () { while (1); } }] }'],
    [
      'a loop in the message of an error',
      'function () { var e = new Error(); Object.defineProperty(e, "message", { get: function () { while (1); } }); throw e }',
    ],
    ['a loop during evaluation of the source', '(function () { while (1); })()'],
    [
      'a loop in an overwritten built-in',
      'function () { Array.isArray = null; JSON = { stringify: function () { while (1); } }; return JSON.stringify(1) }',
    ],
    ['a generator', 'function () { function* g() { while (1) yield 1 } for (var x of g()); }'],
    [
      'a regular expression',
      'function () { return [/^(a+)+$/.test(new Array(60).join("a") + "b")] }',
    ],
    ['a comparator', 'function () { return [1, 2].sort(function () { while (1); }) }'],
  ])('%s', (_what, source) => {
    const { end, results } = run(source, ['[null]'], { pollsMax: 3 })
    expect(end).toBe('stopped')
    expect(results).toEqual([])
  })

  test('results produced before the interrupt are kept', () => {
    const source = 'function (a) { while (a > 2); return [a] }'
    const { end, results } = run(source, ['[1]', '[2]', '[3]'], { pollsMax: 3 })
    expect(end).toBe('stopped')
    expect(results).toEqual([list(1), list(2)])
  })

  test('pending promise callbacks are not run', () => {
    const source = 'function () { Promise.resolve().then(function () { while (1); }); return [1] }'
    expect(run(source)).toMatchObject({ end: 'done', results: [list(1)] })
  })
})

describe('the sandbox enforces memory and stack limits', () => {
  test.each([
    ['a gigabyte string', 'var s = "x"; while (1) s += s'],
    ['String.repeat', 'return ["x".repeat(1e9)]'],
    ['an ever-growing array', 'var a = []; while (1) a.push(new Array(1000).fill(1.5))'],
    ['a huge ArrayBuffer', 'return [new ArrayBuffer(1e9).byteLength]'],
    ['functions bound to functions', 'var f = function () {}; while (1) f = f.bind(null)'],
    ['deeply nested arrays', 'var a = []; while (1) a = [a]'],
    ['deeply nested parentheses in eval', 'return eval("(".repeat(1e6))'],
    ['deeply nested template literals', 'return eval("`${".repeat(1e5))'],
    ['deeply nested JSON', 'return JSON.parse("[".repeat(1e6))'],
    [
      'deeply nested regular expression groups',
      'return [new RegExp("(".repeat(1e5) + ")".repeat(1e5))]',
    ],
    ['a deep result', 'var a = []; for (var i = 0; i < 1e5; i++) a = [a]; return a'],
    [
      'proxies of proxies',
      'var p = {}; for (var i = 0; i < 1e5; i++) p = new Proxy(p, {}); return [p.x]',
    ],
    ['an ever-growing bigint', 'var n = 3n; while (1) n = n * n'],
    ['recursion through a callback', 'return (function f() { return "a".replace(/a/, f) })()'],
    ['many arguments', 'return [Math.max.apply(null, new Array(1e7))]'],
  ])('%s', async (_what, body) => {
    const { results, isReusable, end } = run(`function () { ${body} }`, ['[null]'], {
      pollsMax: 20_000,
    })
    expect(end).not.toBe('stopped')
    const [result] = results
    // The engine may lack the memory even to format the error, in which case it reports `broken`.
    if (end === 'broken') expect(results).toEqual([])
    else expect(result).toMatchObject({ kind: 'error', fault: 'exception' })
    if (!isReusable) shared = await openSandboxPool()
    expect(run('function () { return [1] }').results).toEqual([list(1)])
  })

  test('an engine whose memory has grown is marked as not reusable', async () => {
    const grown = await openSandboxPool()
    const call = (source: string): SandboxResult =>
      grown.run({ fn: { kind: 'source', source }, argumentLists: ['[1]'] }, () => false)
    expect(call('function () { return [1] }').isReusable).toBe(true)
    expect(call('function () { return [new Array(1e7).fill(1).length] }').isReusable).toBe(false)
  })
})

describe('the sandbox isolates jobs from each other', () => {
  const probe = `function () {
    return [typeof leak, typeof Array.prototype.leak, typeof JSON.parse, [1].map(String)[0], typeof Riak.mapValues]
  }`
  const untouched = list('undefined', 'undefined', 'function', '1', 'function')

  test.each([
    ['setting a global', 'leak = 1'],
    ['modifying a prototype', 'Array.prototype.leak = 1; Array.prototype.map = null'],
    [
      'overwriting globals that the prelude uses',
      'JSON.parse = JSON.stringify = Reflect.apply = String = Error = null; Array.isArray = function () { return true }',
    ],
    [
      'deleting all globals',
      'Object.getOwnPropertyNames(this).forEach(function (n) { try { delete this[n] } catch (e) {} }, this)',
    ],
    ['frozen prototypes', 'Object.freeze(Array.prototype); Object.freeze(Object.prototype)'],
    [
      'adding toJSON to prototypes',
      'Object.prototype.toJSON = function () { return "\\n[1]\\n" }; String.prototype.toJSON = Object.prototype.toJSON',
    ],
    [
      'adding a setter to Object.prototype',
      'Object.defineProperty(Object.prototype, "0", { set: function () { throw 1 } })',
    ],
    ['overwriting the Riak built-ins', 'Riak.mapValues = null; RiakHelper = 1'],
    ['setting a global and throwing', 'leak = 1; throw 1'],
    ['setting a global and looping', 'leak = 1; while (1);'],
  ])('%s', (_what, tampering) => {
    for (const job of [undefined, 'one']) {
      run(`function () { ${tampering}; return [1] }`, ['[null]'], { pollsMax: 3, job })
      expect(run(probe).results, job).toEqual([untouched])
      expect(run(probe, ['[null]'], { job: 'other' }).results).toEqual([untouched])
    }
  })

  test('a job cannot forge output lines by overriding toJSON', () => {
    const { results } = run(
      `function (a) {
        Array.prototype.toJSON = function () { return '\\nL["forged"]\\n' }
        String.prototype.toJSON = function () { return 1 }
        return [a]
      }`,
      ['[1]', '[2]'],
    )
    expect(results).toMatchObject([{ kind: 'error', fault: 'not-a-list' }])
  })

  test('calls with the same job and function share globals until one fails', () => {
    const source =
      'function (fails) { n = (typeof n === "number" ? n : 0) + 1; if (fails) throw 1; return [n] }'
    const count = (fails: boolean): unknown =>
      run(source, [JSON.stringify([fails])], { job: 'mine' }).results[0]
    expect([count(false), count(false)]).toEqual([list(1), list(2)])
    expect(run(source, ['[false]'], { job: 'yours' }).results).toEqual([list(1)])
    for (let n = 0; n < 2; n++) expect(run(source, ['[false]']).results).toEqual([list(1)])
    expect(count(false)).toEqual(list(3))
    expect(count(true)).toMatchObject({ kind: 'error' })
    expect(count(false)).toEqual(list(1))
  })

  test('host APIs, files, timers and modules are unavailable', () => {
    const { results } = run(
      `function () {
        return ['process', 'require', 'console', 'setTimeout', 'fetch', 'std', 'os', 'WebAssembly', 'Atomics']
          .filter(function (name) { return typeof globalThis[name] !== 'undefined' })
      }`,
    )
    expect(results).toEqual([list()])
    expect(run('function () { return [import("fs")] }').results).toMatchObject([{}])
  })
})

describe('ejsLog', () => {
  test('logs the file name and message, and returns true', () => {
    const { logged, results } = run('function (a) { return [ejsLog("/tmp/x.log", "got " + a)] }', [
      ...['[1]', '[2]'],
    ])
    expect(results).toEqual([list(true), list(true)])
    expect(logged).toEqual([
      { file: '/tmp/x.log', message: 'got 1' },
      { file: '/tmp/x.log', message: 'got 2' },
    ])
  })

  test('logs nothing and returns false unless given two arguments', () => {
    const { logged, results } = run(
      'function () { return [ejsLog(), ejsLog("x"), ejsLog(1, 2, 3)] }',
    )
    expect(results).toEqual([list(false, false, false)])
    expect(logged).toEqual([])
  })

  test('limits the number and length of lines', () => {
    const source = `function () {
      for (var i = 0; i < 150; i++) ejsLog('f', new Array(5000).join('x'))
      return []
    }`
    const { logged } = run(source)
    expect(logged.length).toBe(javascriptLogLinesMax)
    expect(logged[0]?.message.length).toBe(javascriptLogCharsMax)
  })
})
