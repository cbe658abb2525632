/** Scenarios 1 to 5 and 8: membership changes. */

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'

import { gossipService } from '../../src/embedded/ring/membership.ts'
import { encodeRing } from '../../src/embedded/ring/ring-codec.ts'
import { getMemberStatus } from '../../src/embedded/ring/ring-state.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { LabCluster, labBucket, waitOptions } from '../support/lab-cluster.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'

const keys = Array.from({ length: 60 }, (_, n) => `key-${n}`)
const [a, b, c, d, e] = ['a@lab', 'b@lab', 'c@lab', 'd@lab', 'e@lab'] as const

let cluster: LabCluster
let history: LabHistory
let isWriting = false
let allowsTimeouts = false
beforeEach(async () => {
  cluster = await LabCluster.alone()
  history = new LabHistory(cluster)
})
afterEach(async () => {
  isWriting = allowsTimeouts = false
  await cluster.close()
})

const getOwners = (n: number): readonly string[] => cluster.at(n).node.ring().owners
const getMembership = (n: number) => cluster.at(n).node.membership
const statusAt = (n: number, name: string) => getMemberStatus(getMembership(n).state(), name)

/** Joins the first `count` nodes into a cluster and writes the keys. */
async function formFirst(count: number): Promise<void> {
  if (count > 1) await cluster.join(0, ...Array.from({ length: count - 1 }, (_, n) => n + 1))
  await cluster.makeType()
  for (const [n, key] of keys.entries()) await history.put(n % count, key, `v${n}`)
}

/** Waits until exactly these nodes own partitions and no transfer is pending. */
async function waitForOwners(...names: readonly string[]): Promise<void> {
  const members = names.map((name) => cluster.names.indexOf(name))
  await vi.waitFor(() => {
    for (const n of members) {
      expect(getMembership(n).transfers()).toEqual([])
      expect(getOwners(n)).toEqual(getOwners(members[0] ?? 0))
      expect([...new Set(getOwners(n))].toSorted()).toEqual(names)
    }
  }, waitOptions)
}

/** Stops a node once it has been removed, as its process would exit. */
async function stopWhenRemoved(n: number): Promise<void> {
  const name = cluster.names[n]
  await vi.waitFor(() => expect(cluster.removed).toContain(name), waitOptions)
  await cluster.stop(n)
}

/** Runs one read-modify-write client per node. Returns a function that stops them. */
function startWriters(...nodes: readonly number[]): () => Promise<void> {
  isWriting = true
  const client = async (n: number): Promise<void> => {
    for (let round = 0; isWriting; round++) {
      const key = `${n}-${keys[round % 20]}`
      try {
        await history.put(n, key, `${round}`, await history.read(n, key))
      } catch (error) {
        if (!allowsTimeouts || (error as Error).message !== 'timeout') throw error
      }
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
      await waitForOwners(...cluster.names.slice(0, joining + 1))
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
    await waitForOwners(a, b, c)
    const before = getOwners(0)
    for (const n of [3, 4]) expect(await getMembership(n).join(a)).toBe('done')
    expect([getOwners(0), new Set(getOwners(3))]).toEqual([before, new Set([d])])
    expect(await getMembership(1).callClaimant({ op: 'clear' })).toEqual({ kind: 'done' })
    for (const n of [3, 4]) {
      // The node is standalone again and can rejoin.
      await vi.waitFor(() => expect(statusAt(n, cluster.names[n] ?? '')).toBe('valid'), waitOptions)
      expect(await getMembership(n).join(b)).toBe('done')
    }
    const stage = (node: string, kind: 'replace' | 'force-replace', by: string) =>
      getMembership(0).callClaimant({ op: 'stage', node, change: { kind, by } })
    expect(await stage(c, 'replace', d)).toEqual({ kind: 'done' })
    await vi.waitFor(async () => {
      expect(await getMembership(0).callClaimant({ op: 'plan' })).toMatchObject({ kind: 'planned' })
    }, waitOptions)
    expect(await stage(b, 'force-replace', e)).toEqual({ kind: 'done' })
    const commit = await getMembership(0).callClaimant({ op: 'commit' })
    expect(commit).toEqual({ kind: 'refused', reason: 'plan-changed' })
    expect(getOwners(0)).toEqual(before)
    const { transitions } = await cluster.commit(0)
    await stopWhenRemoved(1)
    await stopWhenRemoved(2)
    await waitForOwners(a, d, e)
    expect(getOwners(0)).toEqual(transitions.at(-1)?.after.owners)
    const by = new Map<string, string>([
      [c, d],
      [b, e],
    ])
    expect(getOwners(0)).toEqual(before.map((owner) => by.get(owner) ?? owner))
    await expectInvariants(cluster, history)
  })
})

describe('3: the claimant stops', () => {
  test('ownership is frozen until the claimant is marked down, and its successor keeps the role afterwards', async () => {
    await formFirst(4)
    await waitForOwners(a, b, c, d)
    // The fifth node is not needed.
    await cluster.stop(4)
    const before = getOwners(1)
    await cluster.stop(0)
    const leave = { op: 'stage', node: d, change: { kind: 'leave' } } as const
    await expect(getMembership(1).callClaimant(leave)).rejects.toThrow('a@lab is unreachable')
    expect([getOwners(1), getOwners(3)]).toEqual([before, before])
    await vi.waitFor(async () => {
      expect(await getMembership(2).down(a)).toBe('done')
    }, waitOptions)
    const stopWriters = startWriters(1, 2)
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
    expect(await getMembership(0).callClaimant(leave)).toEqual({ kind: 'done' })
    await cluster.commit(0)
    await stopWriters()
    await stopWhenRemoved(3)
    await waitForOwners(a, b, c)
    await expectInvariants(cluster, history)
  })
})

describe('4: a member is down while another joins', () => {
  test('the join waits until the member is marked down, and the ring converges when it returns', async () => {
    await formFirst(4)
    await waitForOwners(a, b, c, d)
    await cluster.stop(2)
    expect(await getMembership(4).join(a)).toBe('done')
    expect(await getMembership(0).callClaimant({ op: 'plan' })).toEqual({
      kind: 'refused',
      reason: 'not-ready',
    })
    expect([statusAt(0, e), statusAt(4, e)]).toEqual(['joining', 'joining'])
    expect(await getMembership(0).down(c)).toBe('done')
    await cluster.commit(0)
    for (const [n, key] of keys.entries()) {
      await history.put(n % 2, key, `w${n}`, await history.read(n % 2, key))
    }
    await cluster.start(2)
    await waitForOwners(a, b, c, d, e)
    await expectInvariants(cluster, history)
  })
})

describe('5: leave, force-remove and rejoin while clients write', () => {
  test('nothing acknowledged is missing, and after a leave anti-entropy has nothing to repair', async () => {
    await formFirst(5)
    await waitForOwners(a, b, c, d, e)
    const stopWriters = startWriters(0, 1, 2)
    const change = async (node: string, kind: 'leave' | 'force-remove'): Promise<void> => {
      const staged = await getMembership(0).callClaimant({ op: 'stage', node, change: { kind } })
      expect(staged).toEqual({ kind: 'done' })
      await cluster.commit(0)
      await stopWhenRemoved(cluster.names.indexOf(node))
    }
    await change(e, 'leave')
    await waitForOwners(a, b, c, d)
    await cluster.start(4)
    await cluster.join(0, 4)
    // As in Riak, a put times out if its coordinator accepts it and is then disconnected.
    allowsTimeouts = true
    await change(d, 'force-remove')
    await cluster.lose(3)
    await cluster.join(0, 3)
    await stopWriters()
    await waitForOwners(a, b, c, d, e)
    await expectInvariants(cluster, history)
  })

  test('a former member rejoins despite stale gossip that lists it as removed', async () => {
    await cluster.join(0, 1)
    await getMembership(0).callClaimant({ op: 'stage', node: b, change: { kind: 'leave' } })
    await cluster.commit(0)
    await stopWhenRemoved(1)
    const stale = { kind: 'removed', ring: encodeRing(getMembership(0).state()) } as const
    await cluster.start(1)
    expect(await getMembership(1).join(a)).toBe('done')
    const sendStale = () => cluster.at(0).peers.send(b, gossipService, stale)
    await vi.waitFor(() => expect(sendStale()).toBe(true), waitOptions)
    await cluster.commit(0)
    await vi.waitFor(() => expect(statusAt(1, b)).toBe('valid'), waitOptions)
    expect(sendStale()).toBe(true)
    await waitForOwners(a, b)
    expect(cluster.removed).toEqual([b])
  })

  test('a force-removed node that restarts does not affect a node that has already left', async () => {
    await formFirst(5)
    await waitForOwners(a, b, c, d, e)
    await cluster.kill(3)
    expect(await getMembership(0).down(d)).toBe('done')
    await getMembership(0).callClaimant({ op: 'stage', node: d, change: { kind: 'force-remove' } })
    await getMembership(0).callClaimant({ op: 'stage', node: e, change: { kind: 'leave' } })
    await cluster.commit(0)
    await stopWhenRemoved(4)
    await cluster.start(4)
    // Make it contact the departed node first.
    for (const n of [0, 1, 2]) cluster.at(n).peers.cut([d])
    await cluster.start(3)
    await vi.waitFor(() => expect(cluster.at(3).peers.isUp(e)).toBe(true), waitOptions)
    await getMembership(3).survey()
    for (const n of [0, 1, 2]) cluster.at(n).peers.heal()
    await vi.waitFor(() => expect(cluster.removed).toContain(d), waitOptions)
    expect([...new Set(getOwners(4))]).toEqual([e])
    expect(cluster.removed).toEqual([e, d])
  })
})

describe('8: members stop while they gossip', () => {
  test('the ring and bucket properties converge regardless of which node was updated', async () => {
    await formFirst(5)
    const random = seededRandom(8)
    const values = [1, 2, 3]
    for (let round = 0; round < 6; round++) {
      const downNode = random.uint32() % 5
      const changing = cluster.at((downNode + 1 + (random.uint32() % 4)) % 5).node
      const changed = changing.buckets.setProps(labBucket, new Map([['small_vclock', 50 + round]]))
      const isKilled = random.uint32() % 2 === 0
      await (isKilled ? cluster.kill(downNode) : cluster.stop(downNode))
      await changed
      const place = `rack-${values[round % 3]}`
      const change = { kind: 'set-location', place } as const
      const claimant = cluster.names.indexOf(changing.ring().claimant)
      if (claimant !== downNode)
        await getMembership(claimant).callClaimant({ op: 'stage', node: a, change })
      await cluster.start(downNode)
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
