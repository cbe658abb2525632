import { describe, expect, test } from 'vitest'
import {
  advanceRing,
  commitStaged,
  isSamePlan,
  makePlan,
  validateStagedChange,
} from '../../../../src/embedded/ring/claimant.ts'
import type { Change, Staged } from '../../../../src/embedded/ring/claimant.ts'
import {
  recordRingChange,
  isReady,
  ringMembers,
  ownedPartitions,
  getMemberStatus,
  withMember,
} from '../../../../src/embedded/ring/ring-state.ts'
import type { RingState } from '../../../../src/embedded/ring/ring-state.ts'
import { memberAddress, buildClusterState, devs, seenByAll } from '../../../support/ring-states.ts'

const [dev1 = '', dev2 = '', dev3 = '', dev4 = '', dev5 = ''] = devs(5)
const staged = (...changes: readonly (readonly [string, Change])[]): Staged => new Map(changes)

function withJoining(ring: RingState, name: string): RingState {
  return seenByAll(
    recordRingChange(
      withMember(ring, dev1, name, { status: 'joining', address: memberAddress(9) }),
      dev1,
    ),
  )
}

/** Simulates gossip, claimant steps and transfers until the ring is stable. */
function runToCompletion(ring: RingState): RingState {
  for (let state = ring; ;) {
    const transfers = state.transfers.map((transfer) => ({ ...transfer, isComplete: true }))
    const next = ringMembers(state).reduce(
      (seen, name) => {
        const advanced = advanceRing(seenByAll(seen), name)
        const isLeft =
          getMemberStatus(advanced, name) === 'leaving' && !advanced.owners.includes(name)
        return isLeft
          ? recordRingChange(withMember(advanced, name, name, { status: 'exiting' }), name)
          : advanced
      },
      transfers.length === 0 ? state : recordRingChange({ ...state, transfers }, dev1),
    )
    if (isSamePlan(next, state) && next.transfers.length === 0) return seenByAll(next)
    state = next
  }
}

describe('validateStagedChange', () => {
  const ring = withJoining(buildClusterState(3), dev4)
  const leaving = recordRingChange(withMember(ring, dev1, dev3, { status: 'leaving' }), dev1)
  test.each<readonly [string, RingState, string, Parameters<typeof validateStagedChange>[3]]>([
    ['not-member', ring, 'dev9', { kind: 'leave' }],
    ['only-member', buildClusterState(1), dev1, { kind: 'leave' }],
    ['already-leaving', leaving, dev3, { kind: 'leave' }],
    ['is-claimant', ring, dev1, { kind: 'force-remove' }],
    ['is-claimant', ring, dev1, { kind: 'force-replace', by: dev4 }],
    ['not-member', ring, 'dev9', { kind: 'force-remove' }],
    ['not-member', ring, 'dev9', { kind: 'replace', by: dev4 }],
    ['already-leaving', leaving, dev3, { kind: 'replace', by: dev4 }],
    ['invalid-replacement', ring, dev2, { kind: 'replace', by: dev3 }],
    ['invalid-replacement', ring, dev2, { kind: 'force-replace', by: 'dev9' }],
    ['not-member', ring, 'dev9', { kind: 'set-location', place: 'rack1' }],
  ])('rejects an invalid change with %s', (reason, state, node, change) => {
    expect(validateStagedChange(state, staged(), node, change)).toBe(reason)
  })

  test('rejects one node replacing two members', () => {
    const before = staged([dev3, { kind: 'replace', by: dev4 }])
    expect(validateStagedChange(ring, before, dev2, { kind: 'replace', by: dev4 })).toBe(
      'already-replacement',
    )
  })
})

describe('cluster plan', () => {
  test.each<readonly [string, RingState, Staged, number]>([
    ['a join', withJoining(buildClusterState(3), dev4), staged(), 1],
    ['a leave', buildClusterState(5), staged([dev4, { kind: 'leave' }]), 2],
    ['a leave of the claimant', buildClusterState(5), staged([dev1, { kind: 'leave' }]), 2],
    ['a forced removal', buildClusterState(4), staged([dev3, { kind: 'force-remove' }]), 1],
    [
      'a replacement',
      withJoining(buildClusterState(4), dev5),
      staged([dev3, { kind: 'replace', by: dev5 }]),
      2,
    ],
    [
      'a forced replacement',
      withJoining(buildClusterState(4), dev5),
      staged([dev3, { kind: 'force-replace', by: dev5 }]),
      1,
    ],
    [
      'a location change',
      buildClusterState(3),
      staged([dev1, { kind: 'set-location', place: 'rack1' }]),
      0,
    ],
  ])(
    '%s has as many transitions as in Riak and produces the planned ring',
    (_, ring, changes, count) => {
      const { transitions } = makePlan(ring, changes)
      expect(transitions).toHaveLength(count)
      const end = runToCompletion(recordRingChange(commitStaged(ring, changes), dev1))
      const last = transitions.at(-1)
      if (last === undefined) return
      const owners = [...last.after.owners]
      for (const { partition, to } of last.after.transfers) owners[partition] = to
      expect(end.owners).toEqual(owners)
      expect(ringMembers(end)).toEqual(
        ringMembers(last.after).filter((name) => getMemberStatus(last.after, name) !== 'exiting'),
      )
    },
  )

  test('is empty when nothing is staged', () => {
    expect(makePlan(buildClusterState(3), staged())).toEqual({ changes: [], transitions: [] })
  })

  test('replace transfers all partitions of the member to its replacement', () => {
    const ring = withJoining(buildClusterState(4), dev5)
    const after = commitStaged(ring, staged([dev3, { kind: 'replace', by: dev5 }]))
    expect(after.transfers.map(({ partition }) => partition)).toEqual(ownedPartitions(ring, dev3))
    expect(new Set(after.transfers.map(({ to }) => to))).toEqual(new Set([dev5]))
  })

  test('force-replace reassigns partitions immediately without transfers', () => {
    const ring = withJoining(buildClusterState(4), dev5)
    const after = commitStaged(ring, staged([dev3, { kind: 'force-replace', by: dev5 }]))
    expect(after.transfers).toEqual([])
    expect(ownedPartitions(after, dev5)).toEqual(ownedPartitions(ring, dev3))
    expect(getMemberStatus(after, dev3)).toBe('invalid')
  })
})

describe('the claimant', () => {
  const gone = (status: 'down' | 'invalid') =>
    seenByAll(recordRingChange(withMember(buildClusterState(3), dev2, dev1, { status }), dev2))

  test('does not change unless it is marked down', () => {
    expect(advanceRing(buildClusterState(3), dev2).claimant).toBe(dev1)
  })

  test.each(['down', 'invalid'] as const)(
    'is succeeded by the next member when marked %s',
    (status) => {
      expect(advanceRing(gone(status), dev3).claimant).toBe(dev1)
      expect(advanceRing(gone(status), dev2).claimant).toBe(dev2)
    },
  )

  test('does not revert when the previous claimant returns', () => {
    const takenOver = seenByAll(advanceRing(gone('down'), dev2))
    const returned = seenByAll(
      recordRingChange(withMember(takenOver, dev1, dev1, { status: 'valid' }), dev1),
    )
    expect(advanceRing(returned, dev1).claimant).toBe(dev2)
  })

  test('waits until every member has seen the ring', () => {
    const ring = recordRingChange(
      withMember(buildClusterState(3), dev1, dev3, { status: 'leaving' }),
      dev1,
    )
    expect(isReady(ring)).toBe(false)
    expect(advanceRing(ring, dev1)).toBe(ring)
    expect(advanceRing(seenByAll(ring), dev1).transfers.length).toBeGreaterThan(0)
  })

  test('installs completed transfers and starts no new ones while others are pending', () => {
    const ring = seenByAll(
      recordRingChange(commitStaged(buildClusterState(5), staged([dev4, { kind: 'leave' }])), dev1),
    )
    const [first, ...rest] = ring.transfers
    const arrived = { ...ring, transfers: [{ ...first!, isComplete: true }, ...rest] }
    const after = advanceRing(seenByAll(recordRingChange(arrived, dev4)), dev1)
    expect(after.owners[first!.partition]).toBe(first!.to)
    expect(after.transfers).toEqual(rest)
  })

  test('transfers nothing to or from a member that is down', () => {
    const ring = seenByAll(
      recordRingChange(withMember(buildClusterState(5), dev1, dev3, { status: 'down' }), dev1),
    )
    const after = commitStaged(ring, staged([dev4, { kind: 'force-remove' }]))
    expect(ownedPartitions(after, dev3)).toEqual(ownedPartitions(ring, dev3))
    expect(after.transfers.filter(({ from, to }) => from === dev3 || to === dev3)).toEqual([])
    expect(ownedPartitions(after, dev4)).toEqual([])
  })
})
