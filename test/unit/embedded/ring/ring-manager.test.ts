import { describe, expect, test, vi } from 'vitest'
import { decodeRing } from '../../../../src/embedded/ring/ring-codec.ts'
import { ringMembers, getMemberStatus } from '../../../../src/embedded/ring/ring-state.ts'
import { loadNodeState } from '../../../../src/embedded/ring/node-state.ts'
import { MemoryDisk } from '../../../../src/common/adapters/memory-disk.ts'
import { seededRandom } from '../../../../src/testing/simulator/world/seeded-random.ts'
import { metaKeys } from '../../../../src/embedded/objects/meta-keys.ts'
import { RingFixture, type RingNode } from '../../../support/ring-fixture.ts'

const planAndCommit = async (world: RingFixture, { ring }: RingNode) =>
  [
    await world.soon(ring.callClaimant({ op: 'plan' })),
    await world.soon(ring.callClaimant({ op: 'commit' })),
  ] as const

describe('cluster join', () => {
  test('a joining node uses its own ring until the join is committed', async () => {
    const world = new RingFixture()
    const [a, b] = (await world.start(2)) as [RingNode, RingNode]
    expect(await world.soon(b.ring.join(a.name))).toBe('done')
    expect(b.ring.ring().members).toEqual([b.name])
    expect(getMemberStatus(b.ring.state(), b.name)).toBe('joining')
    expect(await world.soon(b.ring.join(a.name))).toBe('not-single-node')
    const [plan, commit] = await planAndCommit(world, b)
    expect(plan.kind).toBe('planned')
    expect(commit).toEqual({ kind: 'done' })
    await world.settled([a, b])
    expect(b.ring.ring()).toEqual(a.ring.ring())
    expect(a.ring.ring().owners.filter((owner) => owner === b.name)).toHaveLength(32)
  })

  test('five nodes join in one commit and persist the same ring', async () => {
    const world = new RingFixture()
    const nodes = await world.cluster(5)
    const rings = await Promise.all(nodes.map(({ disk }) => disk.get(metaKeys.ring())))
    const owners = rings.map((ring) => ring && decodeRing(ring)?.owners)
    for (const owned of owners) expect(owned).toEqual(nodes[0]!.ring.ring().owners)
  })

  test.each([0, 1, 2])(
    'a node killed after %i disk writes of its join completes it on restart',
    async (count) => {
      const world = new RingFixture()
      const [a, b] = (await world.start(2)) as [RingNode, RingNode]
      await world.soon(b.ring.join(a.name))
      const write = b.disk.write.bind(b.disk)
      let writeCount = 0
      const failingWrite = vi
        .spyOn(b.disk, 'write')
        .mockImplementation((changes) =>
          ++writeCount > count ? Promise.reject(new Error('killed')) : write(changes),
        )
      await planAndCommit(world, a)
      await world.peers.until(() => writeCount > count)
      await world.kill(b)
      failingWrite.mockRestore()
      const restarted = await world.open(b.name, b.disk)
      await world.settled([a, restarted])
    },
  )

  test('a node whose join is cleared stays standalone and can join again', async () => {
    const world = new RingFixture()
    const [a, b] = (await world.start(2)) as [RingNode, RingNode]
    await world.soon(b.ring.join(a.name))
    await world.soon(a.ring.callClaimant({ op: 'clear' }))
    await world.peers.until(() => getMemberStatus(b.ring.state(), b.name) === 'valid')
    expect(ringMembers(a.ring.state())).toEqual([a.name])
    expect(world.removed).toEqual([])
    expect(await world.soon(b.ring.join(a.name))).toBe('done')
  })

  test('a join between different ring sizes is rejected and changes neither ring', async () => {
    const world = new RingFixture()
    const [a] = (await world.start(1)) as [RingNode]
    const [name, disk] = ['dev2@127.0.0.1', new MemoryDisk()]
    const address = { host: '127.0.0.1', port: 1 }
    await loadNodeState(disk, seededRandom(1), { name, address, ringSize: 16 })
    const b = await world.open(name, disk)
    expect(await world.soon(b.ring.join(a.name))).toBe('different-ring-sizes')
    expect(await world.soon(a.ring.join(b.name))).toBe('different-ring-sizes')
    expect([a, b].map(({ ring }) => ring.ring().size)).toEqual([64, 16])
    for (const node of [a, b]) expect(ringMembers(node.ring.state())).toEqual([node.name])
  })

  test('a node cannot join itself or an unreachable node', async () => {
    const world = new RingFixture()
    const [a] = (await world.start(1)) as [RingNode]
    expect(await a.ring.join(a.name)).toBe('self-join')
    expect(await a.ring.join('dev9@127.0.0.1')).toBe('not-reachable')
    expect(await world.soon(a.ring.join({ host: '127.0.0.1', port: 1 }))).toBe('not-reachable')
  })
})

describe('cluster commit', () => {
  test('requires the staged changes to match the last plan', async () => {
    const world = new RingFixture()
    const [a, b, c] = (await world.cluster(3)) as [RingNode, RingNode, RingNode]
    const request = (op: 'plan' | 'commit') => world.soon(b.ring.callClaimant({ op }))
    const leave = (node: string) =>
      world.soon(c.ring.callClaimant({ op: 'stage', node, change: { kind: 'leave' } }))
    expect(await request('commit')).toEqual({ kind: 'refused', reason: 'nothing-planned' })
    await leave(c.name)
    expect((await request('plan')).kind).toBe('planned')
    await leave(b.name)
    expect(await request('commit')).toEqual({ kind: 'refused', reason: 'plan-changed' })
    expect(await request('commit')).toEqual({ kind: 'refused', reason: 'plan-changed' })
    expect((await request('plan')).kind).toBe('planned')
    expect(await request('commit')).toEqual({ kind: 'done' })
    await world.peers.until(() => world.removed.length === 2)
    await world.settled([a])
  })

  test('requires every member to be reachable or marked down', async () => {
    const world = new RingFixture()
    const [a, b, c] = (await world.cluster(3)) as [RingNode, RingNode, RingNode]
    await a.ring.callClaimant({ op: 'stage', node: b.name, change: { kind: 'leave' } })
    await world.soon(a.ring.callClaimant({ op: 'plan' }))
    await world.kill(c)
    await world.peers.until(() => !a.peers.isUp(c.name))
    expect(await world.soon(a.ring.callClaimant({ op: 'commit' }))).toEqual({
      kind: 'refused',
      reason: 'not-ready',
    })
  })
})

describe('cluster leave', () => {
  test('a member exits once it is drained, and starts a new single-node ring', async () => {
    const world = new RingFixture()
    const [a, b, c] = (await world.cluster(3)) as [RingNode, RingNode, RingNode]
    let isDrained = false
    c.ring.leaveWhen(() => isDrained)
    await a.ring.callClaimant({ op: 'stage', node: c.name, change: { kind: 'leave' } })
    await planAndCommit(world, a)
    await world.peers.until(() => !a.ring.ring().owners.includes(c.name))
    expect(getMemberStatus(a.ring.state(), c.name)).toBe('leaving')
    isDrained = true
    await world.peers.until(() => world.removed.includes(c.name))
    await world.settled([a, b])
    expect(c.ring.ring().members).toEqual([c.name])
    expect(c.ring.state().cluster).not.toBe(a.ring.state().cluster)
  })

  test('the next member becomes claimant when the claimant leaves', async () => {
    const world = new RingFixture()
    const [a, b, c] = (await world.cluster(3)) as [RingNode, RingNode, RingNode]
    await c.ring
      .callClaimant({ op: 'stage', node: a.name, change: { kind: 'leave' } })
      .catch(() => undefined)
    await world.soon(c.ring.callClaimant({ op: 'stage', node: a.name, change: { kind: 'leave' } }))
    await planAndCommit(world, b)
    await world.peers.until(() => world.removed.includes(a.name))
    await world.settled([b, c])
    expect(c.ring.ring().claimant).toBe(b.name)
  })
})

describe('an unreachable member', () => {
  test('remains claimant until marked down, then rejoins as an ordinary member', async () => {
    const world = new RingFixture()
    const [a, b, c] = (await world.cluster(3)) as [RingNode, RingNode, RingNode]
    const { owners } = b.ring.ring()
    expect(await b.ring.down(a.name)).toBe('is-up')
    await world.kill(a)
    await world.peers.until(() => !b.peers.isUp(a.name) && !c.peers.isUp(a.name))
    expect(b.ring.ring()).toMatchObject({ owners, claimant: a.name })
    await expect(b.ring.callClaimant({ op: 'plan' })).rejects.toThrow('is unreachable')
    expect(await world.soon(b.ring.down(a.name))).toBe('done')
    await world.peers.until(() => c.ring.ring().claimant === b.name)
    const restarted = await world.open(a.name, a.disk)
    await world.settled([restarted, b, c])
    expect(restarted.ring.ring()).toMatchObject({ owners, claimant: b.name })
  })

  test('rejoins its cluster when restarted with an empty disk', async () => {
    const world = new RingFixture()
    const [a, b, c] = (await world.cluster(3)) as [RingNode, RingNode, RingNode]
    await a.ring.metadata.put(metaKeys.type('posts'), new Map([['n_val', 2]]))
    await world.kill(c)
    await world.peers.until(() => !a.peers.isUp(c.name))
    const blank = await world.open(c.name)
    await world.settled([a, b, blank])
    await world.peers.until(() => blank.ring.metadata.get(metaKeys.type('posts')) !== undefined)
  })

  test('forms its own cluster when restarted with an empty disk and isAlone, as in Riak', async () => {
    const world = new RingFixture()
    const [a, b, c] = (await world.cluster(3)) as [RingNode, RingNode, RingNode]
    await world.kill(c)
    await world.peers.until(() => !a.peers.isUp(c.name))
    const alone = await world.open(c.name, undefined, true)
    await world.peers.until(() => a.peers.isUp(c.name) && b.peers.isUp(c.name))
    // Wait as long as a rejoin would take.
    for (let poll = 0; poll < 20; poll++) await world.peers.until(() => true)
    expect(alone.ring.ring().members).toEqual([c.name])
    expect(a.ring.ring().members).toContain(c.name)
    await alone.peers.serve(true)
    expect(a.peers.isServing(c.name)).toBe(false)
    const restarted = await world.open(c.name, alone.disk)
    expect(restarted.ring.ring().members).toEqual([c.name])
  })

  test('becomes standalone when it returns after being force-removed', async () => {
    const world = new RingFixture()
    const [a, b, c] = (await world.cluster(3)) as [RingNode, RingNode, RingNode]
    await world.kill(c)
    await world.peers.until(() => !a.peers.isUp(c.name) && !b.peers.isUp(c.name))
    await world.soon(a.ring.down(c.name))
    await a.ring.callClaimant({ op: 'stage', node: c.name, change: { kind: 'force-remove' } })
    expect((await planAndCommit(world, a))[1]).toEqual({ kind: 'done' })
    await world.settled([a, b])
    const restarted = await world.open(c.name, c.disk)
    await world.peers.until(() => world.removed.includes(c.name))
    expect(restarted.ring.ring().members).toEqual([c.name])
    await world.settled([a, b])
  })
})

describe('membership during a network partition', () => {
  const partition = async (
    world: RingFixture,
    left: readonly RingNode[],
    right: readonly RingNode[],
  ) => {
    const names = (nodes: readonly RingNode[]) => nodes.map(({ name }) => name)
    for (const { peers } of left) peers.cut(names(right))
    for (const { peers } of right) peers.cut(names(left))
    await world.peers.until(() => left.every(({ peers }) => !peers.isUp(right[0]!.name)))
  }
  const heal = (nodes: readonly RingNode[]) => {
    for (const { peers } of nodes) peers.heal()
  }

  test('the minority claimant cannot commit, and the majority proceeds after marking it down', async () => {
    const world = new RingFixture()
    const nodes = await world.cluster(5)
    const [a, b, c, d, e] = nodes as [RingNode, RingNode, RingNode, RingNode, RingNode]
    await a.ring.callClaimant({ op: 'stage', node: b.name, change: { kind: 'leave' } })
    await world.soon(a.ring.callClaimant({ op: 'plan' }))
    await partition(world, [a, b], [c, d, e])
    expect(await world.soon(a.ring.callClaimant({ op: 'commit' }))).toMatchObject({
      reason: 'not-ready',
    })
    for (const unreachable of [a, b]) await world.soon(c.ring.down(unreachable.name))
    await world.peers.until(() => d.ring.ring().claimant === c.name)
    await world.soon(c.ring.callClaimant({ op: 'stage', node: e.name, change: { kind: 'leave' } }))
    expect((await planAndCommit(world, d))[1]).toEqual({ kind: 'done' })
    await world.peers.until(() => world.removed.includes(e.name))
    heal(nodes)
    await world.settled([a, b, c, d])
    for (const { ring } of [a, b, d]) expect(ring.ring()).toEqual(c.ring.ring())
    expect(a.ring.ring().claimant).toBe(c.name)
  })

  test('the majority ring wins if both sides marked each other down', async () => {
    const world = new RingFixture()
    const nodes = await world.cluster(5)
    const [a, b, c, d, e] = nodes as [RingNode, RingNode, RingNode, RingNode, RingNode]
    await partition(world, [a, b], [c, d, e])
    for (const unreachable of [c, d, e]) await world.soon(a.ring.down(unreachable.name))
    for (const unreachable of [a, b]) await world.soon(c.ring.down(unreachable.name))
    await world.peers.until(() => d.ring.ring().claimant === c.name)
    await world.soon(
      a.ring.callClaimant({
        op: 'stage',
        node: b.name,
        change: { kind: 'set-location', place: 'left' },
      }),
    )
    await planAndCommit(world, a)
    await world.soon(
      d.ring.callClaimant({
        op: 'stage',
        node: d.name,
        change: { kind: 'set-location', place: 'right' },
      }),
    )
    await planAndCommit(world, d)
    heal(nodes)
    await world.settled(nodes)
    for (const { ring } of nodes) {
      expect(ring.ring().claimant).toBe(c.name)
      expect(ring.state().members.get(d.name)?.place).toBe('right')
    }
    expect(world.removed).toEqual([])
    expect(e.ring.ring()).toEqual(a.ring.ring())
  })
})

test('the cluster re-forms after all members restart in a different order', async () => {
  const world = new RingFixture()
  const nodes = await world.cluster(4)
  const { owners } = nodes[0]!.ring.ring()
  for (const node of nodes) await world.kill(node)
  const restarted: RingNode[] = []
  for (const id of [2, 0, 3, 1]) restarted.push(await world.open(nodes[id]!.name, nodes[id]!.disk))
  await world.settled(restarted)
  expect(restarted[0]!.ring.ring().owners).toEqual(owners)
})
