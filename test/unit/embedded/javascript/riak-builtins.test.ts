import { beforeAll, describe, expect, test } from 'vitest'
import { parseSandboxOutput } from '../../../../src/embedded/javascript/javascript-engine.ts'
import {
  openSandboxPool,
  type SandboxPool,
} from '../../../../src/embedded/javascript/sandbox-pool.ts'

let sandbox: SandboxPool

beforeAll(async () => {
  sandbox = await openSandboxPool()
})

/** Returns the built-in's result, or its error message. */
function call(name: string, ...args: readonly unknown[]): unknown {
  const { lines } = sandbox.run(
    { fn: { kind: 'name', name }, argumentLists: [JSON.stringify(args)] },
    () => false,
  )
  const [result] = parseSandboxOutput(lines, '').results
  return result?.kind === 'list' ? (JSON.parse(result.json) as unknown) : result?.message
}

const object = (...data: readonly unknown[]): unknown => ({
  bucket: 'posts',
  key: 'a',
  vclock: 'a85hYGBgzGDKBVIcypz/fgZ',
  values: data.map((value) => ({ metadata: {}, data: value })),
})
const missing = { not_found: { bucket: 'posts', key: 'gone', keydata: 'undefined' } }

describe('built-in map functions', () => {
  test('mapValues returns the first sibling unchanged', () => {
    expect(call('Riak.mapValues', object('{"a":1}', 'second'), null, null)).toEqual(['{"a":1}'])
  })

  test('mapValues returns the elements of an array value', () => {
    expect(call('Riak.mapValues', object(['a', 'b']), null, null)).toEqual(['a', 'b'])
  })

  test('mapValuesJson parses the first sibling as JSON', () => {
    expect(call('Riak.mapValuesJson', object('{"a":[1,"ü"]}'), null, null)).toEqual([
      { a: [1, 'ü'] },
    ])
  })

  test('mapValuesJson fails on invalid JSON', () => {
    expect(call('Riak.mapValuesJson', object('no json'), null, null)).toMatch(/^SyntaxError/)
  })

  test('a missing object passes through mapValues and mapValuesJson, and never matches fields', () => {
    expect(call('Riak.mapValues', missing, null, null)).toEqual([missing])
    expect(call('Riak.mapValuesJson', missing, null, null)).toEqual([missing])
    expect(call('Riak.mapByFields', missing, null, {})).toEqual([])
  })

  test.each([
    [{ status: 'published' }, true],
    [{ status: 'published', n: 7 }, true],
    [{ n: '7' }, true],
    [{}, true],
    [null, true],
    [{ status: 'draft' }, false],
    [{ nothing: 1 }, false],
  ])('mapByFields with %j matches: %s', (fields, isMatch) => {
    const value = { status: 'published', n: 7 }
    const given = call('Riak.mapByFields', object(JSON.stringify(value)), null, fields)
    expect(given).toEqual(isMatch ? [value] : [])
  })
})

describe('built-in reduce functions', () => {
  test.each([
    ['numbers', [1, 2, 3.5], [6.5]],
    ['strings by concatenation', ['a', 'b'], ['ab']],
    ['nothing', [], [0]],
    ['numbers and skips missing objects', [1, missing, 2], [3]],
    ['up to 0 when all objects are missing', [missing], [0]],
  ])('reduceSum adds %s', (_what, values, sum) => {
    expect(call('Riak.reduceSum', values, null)).toEqual(sum)
  })

  test('reduceMin and reduceMax return one value, or nothing for an empty list', () => {
    expect(call('Riak.reduceMin', [3, 1, 2], null)).toEqual([1])
    expect(call('Riak.reduceMax', [3, 1, 2], null)).toEqual([3])
    expect(call('Riak.reduceMin', [], null)).toEqual([])
    expect(call('Riak.reduceMax', [], null)).toEqual([])
  })

  test('reduceSort sorts lexicographically without a comparator', () => {
    expect(call('Riak.reduceSort', [10, 9, 'b', 'a'], null)).toEqual([10, 9, 'a', 'b'])
  })

  test('reduceSort takes the source of a comparator', () => {
    const source = 'function (a, b) { return b - a } // the highest first'
    expect(call('Riak.reduceSort', [10, 9, 11], source)).toEqual([11, 10, 9])
  })

  test.each(['no JavaScript (', '42', 'function () { throw new Error("no") }'])(
    'reduceSort sorts lexicographically with the invalid comparator %j',
    (source) => {
      expect(call('Riak.reduceSort', [10, 9], source)).toEqual([10, 9])
    },
  )

  test('reduceNumericSort sorts as numbers', () => {
    expect(call('Riak.reduceNumericSort', [10, 9, 100], null)).toEqual([9, 10, 100])
  })

  test('reduceLimit(n) returns n - 1 values, as in Riak', () => {
    expect(call('Riak.reduceLimit', [1, 2, 3, 4], 3)).toEqual([1, 2])
    expect(call('Riak.reduceLimit', [1, 2], 10)).toEqual([1, 2])
  })

  test('reduceSlice returns the range, or everything if the end is out of bounds', () => {
    expect(call('Riak.reduceSlice', [1, 2, 3, 4], [1, 3])).toEqual([2, 3])
    expect(call('Riak.reduceSlice', [1, 2, 3, 4], [1, 5])).toEqual([1, 2, 3, 4])
  })

  test('filterNotFound removes missing objects and keeps null', () => {
    expect(call('Riak.filterNotFound', [1, missing, null, { a: 1 }], null)).toEqual([
      1,
      null,
      { a: 1 },
    ])
  })
})

describe('built-ins inside other functions', () => {
  const run = (source: string): unknown => {
    const call = { fn: { kind: 'source' as const, source }, argumentLists: ['[null]'] }
    const [result] = parseSandboxOutput(sandbox.run(call, () => false).lines, source).results
    return result?.kind === 'list' ? (JSON.parse(result.json) as unknown) : result?.message
  }

  test('getClassName returns the constructor name', () => {
    const names = run(`function () {
      function Post() {}
      return [[], {}, 'a', 1, true, new Post(), null, undefined, ''].map(function (each) {
        return Riak.getClassName(each) || 'none'
      })
    }`)
    expect(names).toEqual([
      ...['Array', 'Object', 'String', 'Number', 'Boolean', 'Post'],
      ...['none', 'none', 'none'],
    ])
  })

  test('a source may be the name of a built-in, or call one', () => {
    expect(run('Riak.getClassName')).toBe('Expression returned undefined')
    expect(run('function () { return Riak.reduceSum([1, 2]) }')).toEqual([3])
    expect(run('function () { return [3, 1, 2].sort(RiakHelper.numericSorter) }')).toEqual([
      1, 2, 3,
    ])
  })

  test('overwriting a built-in does not affect other jobs', () => {
    expect(run('function () { Riak = { a: 1 }; return [Riak.a, typeof Riak.mapValues] }')).toEqual([
      1,
      'undefined',
    ])
    expect(run('function () { return [typeof Riak.mapValues, Riak.a === undefined] }')).toEqual([
      'function',
      true,
    ])
  })

  test('an unknown function name fails with the same message as in Riak', () => {
    expect(call('Riak.nope', 1)).toBe('uncaught exception: Riak.nope not defined')
    expect(call('Nope.mapValues', 1)).toBe('ReferenceError: Nope is not defined')
    expect(call('nope', 1)).toBe('uncaught exception: nope not defined')
  })
})
