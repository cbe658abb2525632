import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { advanceRing } from '../../../../src/embedded/ring/claimant.ts'
import {
  recordRingChange,
  futureState,
  isReady,
  ringMembers,
  reconcile,
  getMemberStatus,
  withMember,
} from '../../../../src/embedded/ring/ring-state.ts'
import type { RingState } from '../../../../src/embedded/ring/ring-state.ts'
import { memberAddress, buildClusterState, devs } from '../../../support/ring-states.ts'

const [dev1 = '', dev2 = '', dev3 = '', dev4 = ''] = devs(4)
const summarise = ({ owners, transfers, claimant, members }: RingState) => ({
  owners,
  transfers,
  claimant,
  members: [...members].map(([name, { status }]) => [name, status]),
})

describe('a ring is ready', () => {
  test('once every member has seen its last change, whoever made it', () => {
    const changed = recordRingChange(
      withMember(buildClusterState(3), dev2, dev2, { place: 'rack1' }),
      dev2,
    )
    expect(isReady(buildClusterState(3))).toBe(true)
    expect(isReady(changed)).toBe(false)
    const at1 = reconcile(buildClusterState(3), changed, dev1)
    const at3 = reconcile(buildClusterState(3), changed, dev3)
    expect(at1.change).toBe('ring')
    expect(isReady(at1.state)).toBe(false)
    expect(isReady(reconcile(at1.state, at3.state, dev1).state)).toBe(true)
  })

  test('without waiting for down or joining members', () => {
    const ring = buildClusterState(3)
    const down = recordRingChange(withMember(ring, dev1, dev3, { status: 'down' }), dev1)
    const joining = recordRingChange(
      withMember(down, dev1, dev4, { status: 'joining', address: memberAddress(4) }),
      dev1,
    )
    expect(isReady(reconcile(joining, reconcile(ring, joining, dev2).state, dev1).state)).toBe(true)
  })
})

describe('reconciling concurrent rings', () => {
  const ring = buildClusterState(3)
  const down = recordRingChange(withMember(ring, dev1, dev3, { status: 'down' }), dev1)
  const relocated = recordRingChange(withMember(ring, dev2, dev2, { place: 'rack1' }), dev2)

  test('keeps the changes of both', () => {
    const { state } = reconcile(down, relocated, dev1)
    expect(getMemberStatus(state, dev3)).toBe('down')
    expect(state.members.get(dev2)?.place).toBe('rack1')
  })

  test('gives the same stable result on both sides', () => {
    const one = reconcile(down, relocated, dev1).state
    const two = reconcile(relocated, down, dev2).state
    expect(summarise(one)).toEqual(summarise(two))
    expect(summarise(reconcile(one, two, dev1).state)).toEqual(summarise(one))
  })

  test('reports no change for an equal or older ring', () => {
    expect(reconcile(ring, ring, dev1)).toEqual({ state: ring, change: 'none' })
    expect(reconcile(down, ring, dev1).change).toBe('none')
  })
})

test('futureState marks a leaving member as exiting once all its partitions are transferred', () => {
  const ring = withMember(buildClusterState(2), dev1, dev2, { status: 'leaving' })
  const transfers = [...ring.owners.keys()]
    .filter((id) => ring.owners[id] === dev2)
    .map((partition) => ({ partition, from: dev2, to: dev1, isComplete: false }))
  expect(getMemberStatus(futureState({ ...ring, transfers: transfers.slice(1) }), dev2)).toBe(
    'leaving',
  )
  const future = futureState({ ...ring, transfers })
  expect(getMemberStatus(future, dev2)).toBe('exiting')
  expect(future.transfers).toEqual([])
})

describe('ring gossip under random changes', () => {
  const nodes = devs(4)
  const place = fc.constantFrom('rack1', 'rack2')
  const step = fc.oneof(
    fc.record({ kind: fc.constant('gossip'), a: fc.nat(3), b: fc.nat(3) }),
    fc.record({ kind: fc.constant('place'), a: fc.nat(3), b: fc.nat(3), place }),
    fc.record({ kind: fc.constant('leave'), a: fc.nat(3), b: fc.nat(3) }),
    fc.record({ kind: fc.constant('down'), a: fc.nat(3), b: fc.nat(3) }),
    fc.record({ kind: fc.constant('finish'), a: fc.nat(3), b: fc.nat(63) }),
  )

  /** Applies gossip as the ring manager does. */
  const gossip = (rings: RingState[], from: number, to: number): void => {
    const [local, remote] = [rings[to]!, rings[from]!]
    rings[to] = advanceRing(reconcile(local, remote, nodes[to]!).state, nodes[to]!)
  }

  const settle = (rings: RingState[]): void => {
    for (let round = 0; round < 12; round++) {
      for (const from of rings.keys()) for (const to of rings.keys()) gossip(rings, from, to)
    }
  }

  test('converges to one ready ring whose claimant and owners are members', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const rings = nodes.map(() => buildClusterState(4, 16))
        for (const { kind, a, b, ...more } of steps) {
          const ring = rings[a]!
          const by = nodes[a]!
          const change = (name: string, to: Parameters<typeof withMember>[3]): void => {
            if (getMemberStatus(ring, name) === 'invalid') return
            rings[a] = recordRingChange(withMember(ring, by, name, to), by)
          }
          if (kind === 'gossip') gossip(rings, a, b)
          else if (kind === 'place' && 'place' in more) change(nodes[b]!, { place: more.place })
          else if (kind === 'leave' && b > 1) change(nodes[b]!, { status: 'leaving' })
          else if (kind === 'down' && b > 1) change(nodes[b]!, { status: 'down' })
          else if (kind === 'finish') {
            const transfers = ring.transfers.map((transfer) =>
              transfer.partition % 16 === b % 16 ? { ...transfer, isComplete: true } : transfer,
            )
            rings[a] = recordRingChange({ ...ring, transfers }, by)
          }
        }
        settle(rings)
        const [first] = rings
        for (const ring of rings) expect(summarise(ring)).toEqual(summarise(first!))
        expect(isReady(first!)).toBe(true)
        const members = ringMembers(first!)
        expect(members).toContain(first!.claimant)
        expect(first!.owners.every((owner) => members.includes(owner))).toBe(true)
      }),
      { numRuns: 60 },
    )
  })
})
