import { expect, test } from 'vitest'

import { assessRingPlacement } from '../../../../../src/cli/commands/checks/ring-placement.ts'
import { initialClaim } from '../../../../../src/embedded/ring/claim.ts'
import { fakeRing, threeNodeOwners } from '../../../../support/fake-ring.ts'

const repeat = (pattern: string, size = 64) => fakeRing(size, pattern.split('')).owners

test.each([8, 16, 64, 256])('doctor notes only the poor ring of %i partitions', (size) => {
  const [poor] = assessRingPlacement(repeat('aabcabbcabcc', size))
  expect(poor?.state).toBe('note')
  expect(poor?.what).toContain(`${size / 2} of ${size} preflists have two replicas on one node`)
  for (const nodes of ['abc', 'abcd', 'abcde'])
    expect(assessRingPlacement(initialClaim(size, nodes.split('')))).toMatchObject([
      { state: 'ok' },
    ])
})

test.each([
  ['one node', repeat('a')],
  ['two nodes', repeat('aabb')],
  ['a cluster that is still forming', repeat('aaaaaabc')],
  ['a cluster without preflists', []],
])('doctor does not assess the ring of %s', (_name, owners) => {
  expect(assessRingPlacement(owners)).toEqual([])
})

test('doctor ignores preflists whose owners are unknown', () => {
  const owners = repeat('abcd').map((owner, partition) => (partition < 20 ? undefined : owner))
  expect(assessRingPlacement(owners)).toEqual([
    { state: 'ok', what: 'ring: 42 of 42 preflists are on three distinct nodes' },
  ])
})

test('doctor accepts the ring that choose_claim_v4 gives three nodes', () => {
  expect(assessRingPlacement(threeNodeOwners.v4)).toEqual([
    { state: 'ok', what: 'ring: 62 of 64 preflists are on three distinct nodes' },
  ])
})
