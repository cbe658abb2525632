import type { LookupFunction } from 'node:net'
import { describe, expect, test } from 'vitest'
import { sharedLookup } from '../../../src/riak/client/basho-connection.ts'

/** A resolver that the test completes manually. */
function resolver(): {
  readonly lookup: LookupFunction
  readonly asked: string[]
  readonly answer: (address: string | Error) => void
} {
  const asked: string[] = []
  const open: Parameters<LookupFunction>[2][] = []
  return {
    lookup: sharedLookup((name, _options, answer) => {
      asked.push(name)
      open.push(answer)
    }),
    asked,
    answer: (result) => {
      const answer = open.shift()!
      if (result instanceof Error) answer(result, '', 0)
      else answer(null, result, 4)
    },
  }
}

describe('sharedLookup', () => {
  test('shares one lookup among concurrent requests for a name', () => {
    const { lookup, asked, answer } = resolver()
    const results: unknown[] = []
    for (let n = 0; n < 20; n++) lookup('riak1', {}, (_error, address) => results.push(address))
    expect(asked).toEqual(['riak1'])
    answer('10.0.0.1')
    expect(results).toEqual(Array.from({ length: 20 }, () => '10.0.0.1'))
  })

  test('caches neither results nor errors', () => {
    const { lookup, asked, answer } = resolver()
    const results: unknown[] = []
    const ask = (): void => {
      lookup('riak1', {}, (error, address) => results.push(error?.message ?? address))
    }
    ask()
    answer(new Error('ENOTFOUND'))
    ask()
    answer('10.0.0.1')
    ask()
    answer('10.0.0.2')
    expect(results).toEqual(['ENOTFOUND', '10.0.0.1', '10.0.0.2'])
    expect(asked).toHaveLength(3)
  })

  test('makes separate lookups for different names or address families', () => {
    const { lookup, asked } = resolver()
    const ignore = (): void => undefined
    lookup('riak1', {}, ignore)
    lookup('riak2', {}, ignore)
    lookup('riak1', { family: 6 }, ignore)
    expect(asked).toEqual(['riak1', 'riak2', 'riak1'])
  })
})
