import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { claim } from '../../../../src/embedded/ring/claim.ts'
import { claimFresh } from '../../../support/fresh-ring.ts'
import { rounds } from '../../../support/rounds.ts'

type Owners = readonly string[]

const names = (count: number): string[] => Array.from({ length: count }, (_, id) => `n${id}`)
const movedFrom = (before: Owners, after: Owners): number =>
  after.filter((owner, id) => owner !== before[id]).length
const countOwned = (owners: Owners, name: string): number =>
  owners.filter((owner) => owner === name).length

function spread(owners: Owners, members: readonly string[]): number {
  const counts = members.map((name) => countOwned(owners, name))
  return Math.max(...counts) - Math.min(...counts)
}

/** Counts the preflists of length `n` that repeat a member, including those that wrap around. */
function repeats(owners: Owners, n: number): number {
  return [...owners.keys()].filter((from) => {
    const list = Array.from({ length: n }, (_, step) => owners[(from + step) % owners.length])
    return new Set(list).size < n
  }).length
}

/** Yields the ownership after each random join or leave. */
function* history(size: number, steps: readonly number[]) {
  let members = ['n0']
  let owners: Owners = claimFresh(size, members).owners
  for (const [at, random] of steps.entries()) {
    const isJoin = members.length === 1 || (members.length < 10 && random % 5 < 3)
    const before = owners
    members = isJoin ? [...members, `n${at + 1}`] : members.toSpliced(random % members.length, 1)
    owners = claim({ owners, members })
    yield { isJoin, before, owners, members }
  }
}

const ringSizes = fc.constantFrom(8, 16, 32, 64, 128, 256)
const anySteps = fc.array(fc.nat(999), { minLength: 1, maxLength: 12 })

test('claim keeps its invariants under random joins and leaves (8 to 256 partitions, up to 10 members)', async () => {
  await fc.assert(
    fc.property(ringSizes, anySteps, (size, steps) => {
      for (const { isJoin, before, owners, members } of history(size, steps)) {
        expect(owners).toHaveLength(size)
        expect(owners.every((owner) => members.includes(owner))).toBe(true)
        expect(spread(owners, members), 'the counts are balanced').toBeLessThanOrEqual(1)

        if (members.length >= 5) expect(repeats(owners, 4)).toBe(0)
        if (members.length === 4) expect(repeats(owners, 3)).toBe(0)
        if (members.length === 3) expect(repeats(owners, 3)).toBeLessThanOrEqual(2)

        expect(claim({ owners, members }), 'a second claim changes nothing').toBe(owners)

        if (!isJoin || members.length <= 5) continue
        const share = countOwned(owners, members.at(-1) ?? '')
        expect([Math.floor(size / members.length), Math.ceil(size / members.length)]).toContain(
          share,
        )
        expect(movedFrom(before, owners), 'only the share of the new member moves').toBe(share)
      }
    }),
    { numRuns: rounds(30, 120) },
  )
})

describe('claim with 64 partitions', () => {
  const grown = (from: number, to: number) => {
    const before = claimFresh(64, names(from)).owners
    const after = claim({ owners: before, members: names(to) })
    return { moved: movedFrom(before, after), repeats: repeats(after, 4) }
  }

  test('divides the ring evenly when one node grows to three, four or five', () => {
    expect(grown(1, 3).moved).toBe(42)
    expect(grown(1, 4)).toEqual({ moved: 48, repeats: 0 })
    expect(grown(1, 5)).toEqual({ moved: 51, repeats: 0 })
  })

  test('moves 16 partitions for a fourth member and 12 for a fifth', () => {
    expect(grown(3, 4).moved).toBe(16)
    expect(grown(4, 5)).toEqual({ moved: 12, repeats: 0 })
  })

  test('moves only the partitions of the leaving member with five or more members', () => {
    for (const count of [5, 6, 7, 8]) {
      const owners = claimFresh(64, names(count)).owners
      const after = claim({ owners, members: names(count - 1) })
      expect(movedFrom(owners, after)).toBe(countOwned(owners, `n${count - 1}`))
    }
  })

  test('leaves down members unchanged and redistributes the partitions of removed ones', () => {
    const owners = claimFresh(64, names(5)).owners
    const after = claim({ owners, members: ['n0', 'n1', 'n9'], down: ['n2', 'n3'] })
    const ownedBefore = (name: string) => [...owners.keys()].filter((id) => owners[id] === name)
    for (const name of ['n2', 'n3']) {
      expect(ownedBefore(name).map((id) => after[id])).toEqual(ownedBefore(name).map(() => name))
      expect(countOwned(after, name)).toBe(ownedBefore(name).length)
    }
    expect(countOwned(after, 'n4')).toBe(0)
    expect(spread(after, ['n0', 'n1', 'n9'])).toBeLessThanOrEqual(1)
  })

  test('spreads nearly all preflists across distinct locations', () => {
    const members = names(6)
    const locations = new Map(members.map((name, id) => [name, `rack${id % 3}`]))
    const owners = claim({ owners: claimFresh(64, members).owners, members, locations })
    const racks = owners.map((owner) => locations.get(owner) ?? '')
    expect(repeats(racks, 3)).toBeLessThanOrEqual(4)
    expect(repeats(owners, 4)).toBe(0)
  })
})
