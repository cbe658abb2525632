/** Scenarios 1 to 5 and 8: membership changes. */

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'

import { getMemberStatus } from '../../src/embedded/ring/ring-state.ts'
import { seededRandom } from '../../src/simulator/world/seeded-random.ts'
import { LabCluster, labBucket, waitOptions } from '../support/lab-cluster.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'

const keys = Array.from({ length: 60 }, (_, n) => `key-${n}`)
const [a, b, c, d, e] = ['a@lab', 'b@lab', 'c@lab', 'd@lab', 'e@lab'] as const

let cluster: LabCluster
let history: LabHistory
let isWriting = false
beforeEach(async () => {
  cluster = await LabCluster.alone()
  history = new LabHistory(cluster)
})
afterEach(async () => {
  isWriting = false
  await cluster.close()
})

const ownersOf = (n: number): readonly string[] => cluster.at(n).node.ring().owners
const membershipOf = (n: number) => cluster.at(n).node.membership
const statusAt = (n: number, name: string) => getMemberStatus(membershipOf(n).state(), name)

/** Joins the first `count` nodes into a cluster and writes the keys. */
async function formFirst(count: number): Promise<void> {
  if (count > 1) await cluster.join(0, ...Array.from({ length: count - 1 }, (_, n) => n + 1))
  await cluster.makeType()
  for (const [n, key] of keys.entries()) await history.put(n % count, key, `v${n}`)
}

/** Waits until exactly these nodes own partitions and no transfer is pending. */
async function owned(...names: readonly string[]): Promise<void> {
  const members = names.map((name) => cluster.names.indexOf(name))
  await vi.waitFor(() => {
    for (const n of members) {
      expect(membershipOf(n).transfers()).toEqual([])
      expect(ownersOf(n)).toEqual(ownersOf(members[0] ?? 0))
      expect([...new Set(ownersOf(n))].toSorted()).toEqual(names)
    }
  }, waitOptions)
}

/** Stops a node once it has been removed, as its process would exit. */
async function ended(n: number): Promise<void> {
  const name = cluster.names[n]
  await vi.waitFor(() => expect(cluster.removed).toContain(name), waitOptions)
  await cluster.stop(n)
}

/** Runs one read-modify-write client per node. Returns a function that stops them. */
function writeAt(...nodes: readonly number[]): () => Promise<void> {
  isWriting = true
  const client = async (n: number): Promise<void> => {
    for (let round = 0; isWriting; round++) {
      const key = `${n}-${keys[round % 20]}`
      await history.put(n, key, `${round}`, await history.read(n, key))
    }
  }
  const clients = Promise.all(nodes.map(client))
  return async () => {
    isWriting = false
    await clients
  }
}

describe('1: one to five nodes join', () => {
  test('after each join, the ring converges and every key is readable', async () => {
    await formFirst(1)
    for (const joining of [1, 2, 3, 4]) {
      await cluster.join(0, joining)
      await owned(...cluster.names.slice(0, joining + 1))
      for (const [n, key] of keys.entries()) {
        expect((await history.read(n % (joining + 1), key)).texts).toEqual([`v${n}`])
      }
    }
    await expectInvariants(cluster, history)
  })
})

describe('2: staged changes', () => {
  test('changes apply only on commit, clear discards them, and the result matches the plan', async () => {
    await formFirst(3)
    await owned(a, b, c)
    const before = ownersOf(0)
    for (const n of [3, 4]) expect(await membershipOf(n).join(a)).toBe('done')
    expect([ownersOf(0), new Set(ownersOf(3))]).toEqual([before, new Set([d])])
    expect(await membershipOf(1).callClaimant({ op: 'clear' })).toEqual({ kind: 'done' })
    for (const n of [3, 4]) {
      // The node is standalone again and can rejoin.
      await vi.waitFor(() => expect(statusAt(n, cluster.names[n] ?? '')).toBe('valid'), waitOptions)
      expect(await membershipOf(n).join(b)).toBe('done')
    }
    const stage = (node: string, kind: 'replace' | 'force-replace', by: string) =>
      membershipOf(0).callClaimant({ op: 'stage', node, change: { kind, by } })
    expect(await stage(c, 'replace', d)).toEqual({ kind: 'done' })
    await vi.waitFor(async () => {
      expect(await membershipOf(0).callClaimant({ op: 'plan' })).toMatchObject({ kind: 'planned' })
    }, waitOptions)
    expect(await stage(b, 'force-replace', e)).toEqual({ kind: 'done' })
    const commit = await membershipOf(0).callClaimant({ op: 'commit' })
    expect(commit).toEqual({ kind: 'refused', reason: 'plan-changed' })
    expect(ownersOf(0)).toEqual(before)
    const { transitions } = await cluster.commit(0)
    await ended(1)
    await ended(2)
    await owned(a, d, e)
    expect(ownersOf(0)).toEqual(transitions.at(-1)?.after.owners)
    const by = new Map<string, string>([
      [c, d],
      [b, e],
    ])
    expect(ownersOf(0)).toEqual(before.map((owner) => by.get(owner) ?? owner))
    await expectInvariants(cluster, history)
  })
})

describe('3: the claimant stops', () => {
  test('ownership is frozen until the claimant is marked down, and its successor keeps the role afterwards', async () => {
    await formFirst(4)
    await owned(a, b, c, d)
    // The fifth node is not needed.
    await cluster.stop(4)
    const before = ownersOf(1)
    await cluster.stop(0)
    const leave = { op: 'stage', node: d, change: { kind: 'leave' } } as const
    await expect(membershipOf(1).callClaimant(leave)).rejects.toThrow('a@lab does not answer')
    expect([ownersOf(1), ownersOf(3)]).toEqual([before, before])
    await vi.waitFor(async () => {
      expect(await membershipOf(2).down(a)).toBe('done')
    }, waitOptions)
    const endWrites = writeAt(1, 2)
    await vi.waitFor(() => {
      for (const n of [1, 2, 3]) expect(cluster.at(n).node.ring().claimant).toBe(b)
    }, waitOptions)
    await cluster.start(0)
    await vi.waitFor(() => {
      for (const n of [0, 1, 2, 3]) {
        expect(statusAt(n, a)).toBe('valid')
        expect(cluster.at(n).node.ring().claimant).toBe(b)
      }
    }, waitOptions)
    expect(await membershipOf(0).callClaimant(leave)).toEqual({ kind: 'done' })
    await cluster.commit(0)
    await endWrites()
    await ended(3)
    await owned(a, b, c)
    await expectInvariants(cluster, history)
  })
})

describe('4: a member is down while another joins', () => {
  test('the join waits until the member is marked down, and the ring converges when it returns', async () => {
    await formFirst(4)
    await owned(a, b, c, d)
    await cluster.stop(2)
    expect(await membershipOf(4).join(a)).toBe('done')
    expect(await membershipOf(0).callClaimant({ op: 'plan' })).toEqual({
      kind: 'refused',
      reason: 'not-ready',
    })
    expect([statusAt(0, e), statusAt(4, e)]).toEqual(['joining', 'joining'])
    expect(await membershipOf(0).down(c)).toBe('done')
    await cluster.commit(0)
    for (const [n, key] of keys.entries()) {
      await history.put(n % 2, key, `w${n}`, await history.read(n % 2, key))
    }
    await cluster.start(2)
    await owned(a, b, c, d, e)
    await expectInvariants(cluster, history)
  })
})

describe('5: leave, force-remove and rejoin while clients write', () => {
  test('nothing acknowledged is missing, and after a leave anti-entropy has nothing to repair', async () => {
    await formFirst(5)
    await owned(a, b, c, d, e)
    const endWrites = writeAt(0, 1, 2)
    const change = async (node: string, kind: 'leave' | 'force-remove'): Promise<void> => {
      const staged = await membershipOf(0).callClaimant({ op: 'stage', node, change: { kind } })
      expect(staged).toEqual({ kind: 'done' })
      await cluster.commit(0)
      await ended(cluster.names.indexOf(node))
    }
    await change(e, 'leave')
    await owned(a, b, c, d)
    await cluster.start(4)
    await cluster.join(0, 4)
    await change(d, 'force-remove')
    await cluster.lose(3)
    await cluster.join(0, 3)
    await endWrites()
    await owned(a, b, c, d, e)
    await expectInvariants(cluster, history)
  })

  test('a force-removed node that restarts does not affect a node that has already left', async () => {
    await formFirst(5)
    await owned(a, b, c, d, e)
    await cluster.kill(3)
    expect(await membershipOf(0).down(d)).toBe('done')
    await membershipOf(0).callClaimant({ op: 'stage', node: d, change: { kind: 'force-remove' } })
    await membershipOf(0).callClaimant({ op: 'stage', node: e, change: { kind: 'leave' } })
    await cluster.commit(0)
    await ended(4)
    await cluster.start(4)
    // Make it contact the departed node first.
    for (const n of [0, 1, 2]) cluster.at(n).peers.cut([d])
    await cluster.start(3)
    await vi.waitFor(() => expect(cluster.at(3).peers.isUp(e)).toBe(true), waitOptions)
    await membershipOf(3).survey()
    for (const n of [0, 1, 2]) cluster.at(n).peers.heal()
    await vi.waitFor(() => expect(cluster.removed).toContain(d), waitOptions)
    expect([...new Set(ownersOf(4))]).toEqual([e])
    expect(cluster.removed).toEqual([e, d])
  })
})

describe('8: members stop while they gossip', () => {
  test('the ring and bucket properties converge regardless of which node was updated', async () => {
    await formFirst(5)
    const random = seededRandom(8)
    const values = [1, 2, 3]
    for (let round = 0; round < 6; round++) {
      const away = random.uint32() % 5
      const changing = cluster.at((away + 1 + (random.uint32() % 4)) % 5).node
      const changed = changing.buckets.setProps(labBucket, new Map([['small_vclock', 50 + round]]))
      const isKilled = random.uint32() % 2 === 0
      await (isKilled ? cluster.kill(away) : cluster.stop(away))
      await changed
      const place = `rack-${values[round % 3]}`
      const change = { kind: 'set-location', place } as const
      const claimant = cluster.names.indexOf(changing.ring().claimant)
      if (claimant !== away)
        await membershipOf(claimant).callClaimant({ op: 'stage', node: a, change })
      await cluster.start(away)
    }
    await cluster.commit(0)
    await vi.waitFor(() => {
      for (const { node } of cluster.running()) {
        expect(node.buckets.props(labBucket).get('small_vclock')).toBe(55)
        expect(node.membership.state().members.get(a)?.place).toBe('rack-3')
      }
    }, waitOptions)
    await expectInvariants(cluster, history)
  })
})
