import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { isLive, mergeTokens, type TokenValue } from '../../../buckets/tokens/bucket.ts'
import { mergeLaws } from '../../support/laws.ts'

const token: TokenValue = {
  schema: 1,
  kind: 'token',
  name: 'ann',
  scope: 'write',
  createdAtMs: 1,
  app: { client: 'Desk', grants: ['create'] },
}

describe('app tokens', () => {
  const word = fc.constantFrom('a', 'b', 'c')
  const known = fc.array(fc.record({ post: word, revision: word, clock: fc.nat(3) }))
  const access = fc.record(
    {
      post: fc.constantFrom('a', 'b'),
      use: fc.constant('read'),
      revision: fc.nat(9).map(String),
      clock: fc.nat(3),
      isSuperseded: fc.constant(true as const),
    },
    { requiredKeys: ['post', 'use', 'revision', 'clock'], noNullPrototype: true },
  )
  const values = fc
    .record({ redemptions: fc.array(word), known, accesses: fc.array(access) })
    .map((part) => mergeTokens(token, { ...token, ...part }))
  mergeLaws(mergeTokens, values)

  test('redeeming a code on both sides of a partition invalidates the token', () => {
    const one = { ...token, redemptions: ['a'] }
    expect(isLive(mergeTokens(one, one), 2)).toBe(true)
    expect(isLive(mergeTokens(one, { ...token, redemptions: ['b'] }), 2)).toBe(false)
  })

  test.each([
    [1, 4],
    [600, 1_000],
  ])('the access log for %i posts is limited to %i entries', (posts, length) => {
    const accesses = Array.from({ length: 1_200 }, (_, at) => ({
      post: `${at % posts}`,
      revision: `${at}`,
      use: 'read',
      clock: at,
    }))
    expect(mergeTokens(token, { ...token, accesses }).accesses).toEqual(
      accesses.slice(-length).reverse(),
    )
  })

  test('the revisions of the latest 500 posts are kept', () => {
    const all = Array.from({ length: 600 }, (_, at) => ({
      post: `${at}`,
      revision: 'r',
      clock: at,
    }))
    expect(mergeTokens(token, { ...token, known: all }).known).toEqual(all.slice(100).reverse())
  })
})
