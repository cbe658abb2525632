import { z } from 'zod'
import { describe, expect, test } from 'vitest'
import { type Peers, service } from '../../../../src/embedded/peers/peers.ts'
import type { PropValue } from '../../../../src/embedded/ring/bucket-props.ts'
import { Buckets } from '../../../../src/embedded/ring/buckets.ts'
import { ClusterMetadata } from '../../../../src/embedded/ring/cluster-metadata.ts'
import { seededRandom } from '../../../../src/testing/simulator/world/seeded-random.ts'
import { MemoryDisk } from '../../../../src/common/adapters/memory-disk.ts'
import { createPeerFixture, type PeerFixture } from '../../../support/peer-fixture.ts'

const names = ['a', 'b', 'c']
const blog = { type: Buffer.from('default'), bucket: Buffer.from('blog') }
const props = (entries: Readonly<Record<string, PropValue>>) => new Map(Object.entries(entries))

interface Member {
  readonly name: string
  readonly disk: MemoryDisk
  readonly buckets: Buckets
  readonly peers: Peers
}

let starts = 0

async function start(world: PeerFixture, name: string, disk = new MemoryDisk()): Promise<Member> {
  const metadata = new ClusterMetadata(disk, seededRandom(++starts), name)
  await metadata.load()
  const peers = await world.open(name, 9_001 + names.indexOf(name))
  const others = names.filter((other) => other !== name)
  metadata.share({ peers, others: () => others })
  peers.setMembers(
    new Map(names.map((other, id) => [other, { host: '127.0.0.1', port: 9_001 + id }] as const)),
  )
  return { name, disk, buckets: new Buckets(metadata, () => 'a'), peers }
}

async function startAll(): Promise<{ world: PeerFixture; members: readonly Member[] }> {
  const world = createPeerFixture()
  const members: Member[] = []
  for (const name of names) members.push(await start(world, name))
  await world.until(() => members.every(({ peers }) => names.every((name) => peers.isUp(name))))
  return { world, members }
}

const nVal = ({ buckets }: Member) => buckets.settings(blog)?.nVal

describe('cluster metadata', () => {
  test('an acknowledged change is visible on every member', async () => {
    const { members } = await startAll()
    const [a, b, c] = members as [Member, Member, Member]
    await b.buckets.setProps(blog, props({ n_val: 2 }))
    expect(members.map(nVal)).toEqual([2, 2, 2])
    await c.buckets.resetProps(blog)
    expect(members.map(nVal)).toEqual([3, 3, 3])
    await a.buckets.types.create('posts', props({}))
    expect(await c.buckets.types.activate('posts')).toEqual({ kind: 'done' })
    expect(members.map(({ buckets }) => buckets.types.anyActivated())).toEqual([true, true, true])
  })

  test('a bucket type cannot be activated until it has reached a member that was down', async () => {
    const { world, members } = await startAll()
    const [a, b, c] = members as [Member, Member, Member]
    await c.peers.close()
    await world.until(() => !a.peers.isUp('c') && !b.peers.isUp('c'))
    await a.buckets.types.create('posts', props({ n_val: 2 }))
    expect((await b.buckets.types.status('posts')).kind).toBe('created')
    expect(await b.buckets.types.activate('posts')).toEqual({
      kind: 'refused',
      reason: 'not_ready',
    })
    const restarted = await start(world, 'c', c.disk)
    await world.until(() => restarted.buckets.types.list().length === 2)
    expect((await b.buckets.types.status('posts')).kind).toBe('ready')
    expect(await b.buckets.types.activate('posts')).toEqual({ kind: 'done' })
    expect(restarted.buckets.settings({ ...blog, type: Buffer.from('posts') })?.nVal).toBe(2)
  })

  test('changes propagate between members that are up at different times', async () => {
    const { world, members } = await startAll()
    const [a, b, c] = members as [Member, Member, Member]
    await c.peers.close()
    await world.until(() => !a.peers.isUp('c'))
    await a.buckets.setProps(blog, props({ n_val: 5 }))
    await a.peers.close()
    await world.until(() => !b.peers.isUp('a'))
    const restarted = await start(world, 'c', c.disk)
    await world.until(() => nVal(restarted) === 5)
    await restarted.buckets.setProps(blog, props({ r: 1 }))
    const last = await start(world, 'a', a.disk)
    await world.until(() => last.buckets.settings(blog)?.quorums.r === 1)
    expect(nVal(last)).toBe(5)
  })

  test('conflicting properties resolve to the safer value after a partition heals', async () => {
    const { world, members } = await startAll()
    const [a, b, c] = members as [Member, Member, Member]
    c.peers.cut(['a', 'b'])
    await world.until(() => !a.peers.isUp('c') && !b.peers.isUp('c'))
    await a.buckets.setProps(blog, props({ n_val: 5, r: 1 }))
    await c.buckets.setProps(blog, props({ n_val: 2, allow_mult: true }))
    expect([nVal(a), nVal(b), nVal(c)]).toEqual([5, 5, 2])
    c.peers.heal()
    await world.until(() => members.every((member) => nVal(member) === 5))
    await world.until(() =>
      members.every(({ buckets }) => buckets.settings(blog)?.allowMult === true),
    )
    const all = members.map(({ buckets }) => buckets.props(blog))
    expect(all[1]).toEqual(all[0])
    expect(all[2]).toEqual(all[0])
  })

  test('a wiped member recovers the metadata without losing its own next change', async () => {
    const { world, members } = await startAll()
    const [a, b] = members as [Member, Member, Member]
    for (const n_val of [2, 3, 4]) await a.buckets.setProps(blog, props({ n_val }))
    await a.peers.close()
    await world.until(() => !b.peers.isUp('a'))
    const fresh = await start(world, 'a')
    await fresh.buckets.setProps(blog, props({ r: 1 }))
    await world.until(() => nVal(fresh) === 4 && b.buckets.settings(blog)?.quorums.r === 1)
  })

  test('requests from a non-member are rejected', async () => {
    const { world, members } = await startAll()
    const [a] = members as [Member, Member, Member]
    const nonMember = await world.open('x')
    const request = nonMember.callAt(
      a.peers.address,
      service('metadata.hashes', z.unknown()),
      { hashes: new Map(), isAll: true },
      1_000,
    )
    await expect(request).rejects.toThrow('not_member')
  })
})
