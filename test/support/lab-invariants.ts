/** What holds after every story, whatever was broken in it: read from each disk, past every quorum. */

import { expect, vi } from 'vitest'

import { descends, type Dot } from '../../src/embedded/objects/vclock.ts'
import { indexKey } from '../../src/embedded/objects/disk-keys.ts'
import { collectIndexTerms } from '../../src/embedded/objects/index-entries.ts'
import { decodeObject } from '../../src/embedded/objects/object-codec.ts'
import { isDeleted } from '../../src/embedded/objects/riak-object.ts'
import type { ObjectValue, RiakObject } from '../../src/embedded/objects/riak-object.ts'
import { patiently, type LabCluster, type LabMember } from './lab-cluster.ts'
import type { HeldObject, LabDisk } from './lab-disk.ts'
import type { Attempt, LabHistory } from './lab-history.ts'
import { text } from './open-embedded.ts'

/**
 * Waits until all nodes are at rest, then holds them to everything. All nodes of the cluster run, and nobody writes.
 *
 * @param history - without one, nothing is said of what clients were told.
 * @param patience - how long the nodes may take to come to rest.
 */
export async function expectInvariants(
  cluster: LabCluster,
  history?: LabHistory,
  patience: typeof patiently = patiently,
): Promise<void> {
  await vi.waitFor(async () => {
    expectOneRing(cluster)
    expectNothingMoves(cluster)
    await expectEqualReplicas(cluster)
  }, patience)
  if (history !== undefined) await expectHistory(cluster, history)
  if (cluster.options.deleteMode !== 'keep') await expectReaped(cluster)
  for (const { disk, peers } of cluster.running()) await expectIndexes(peers.self, disk)
  await expectNothingToHeal(cluster)
  const setBack = cluster.running().flatMap(({ disk }) => disk.setBack)
  expect(setBack, 'replicas whose clock went back').toEqual([])
}

/** Every partition has one owner, the same for all, who is a member. */
function expectOneRing(cluster: LabCluster): void {
  const { owners, members } = cluster.ring()
  for (const { node } of cluster.running()) expect(node.ring().owners).toEqual(owners)
  expect(owners.filter((owner) => !members.includes(owner))).toEqual([])
}

function expectNothingMoves(cluster: LabCluster): void {
  for (const { node } of cluster.running()) {
    expect(node.healing.handoffReport()).toEqual({ active: [], waiting: [] })
    expect(node.membership.transfers()).toEqual([])
  }
}

/** All N primaries of a key hold the same bytes, and nobody else any. */
async function expectEqualReplicas(cluster: LabCluster): Promise<void> {
  for (const [name, copies] of await copiesOf(cluster)) {
    const [first] = copies
    if (first === undefined) continue
    const { node } = first.member
    const home = node.preflist(first.at, first.at.key).map((entry) => placeName(entry))
    const found = copies.map(({ member, partition }) =>
      placeName({ node: member.peers.self, partition }),
    )
    expect({ [name]: found.toSorted() }).toEqual({ [name]: home.toSorted() })
    const different = copies.filter(({ bytes }) => Buffer.compare(bytes, first.bytes) !== 0)
    if (different.length > 0) {
      expect(different.map(shown), `replicas of ${name}`).toEqual(different.map(() => shown(first)))
    }
    expect(different, `bytes of the replicas of ${name}`).toEqual([])
  }
}

interface Copy extends HeldObject {
  readonly member: LabMember
}

/** By `type/bucket/key`. */
async function copiesOf(cluster: LabCluster): Promise<ReadonlyMap<string, readonly Copy[]>> {
  const copies = new Map<string, Copy[]>()
  for (const member of cluster.running()) {
    for (const held of await member.disk.objects()) {
      const { type, bucket, key } = held.at
      const name = [type, bucket, key].map(text).join('/')
      copies.set(name, [...(copies.get(name) ?? []), { ...held, member }])
    }
  }
  return copies
}

const placeName = (of: { readonly partition: number; readonly node: string }): string =>
  `${of.partition} ${of.node}`

function shown({ bytes }: HeldObject): unknown {
  const { vclock, values } = decodeObject(bytes)
  return { clock: vclock.map(dotName), values: values.map(textOf) }
}

const dotName = ({ actor, counter }: Dot): string =>
  `${Buffer.from(actor).toString('hex')}:${counter}`

const textOf = ({ value, isTombstone }: ObjectValue): string =>
  isTombstone ? '(deleted)' : text(value)

/** Nothing acknowledged is lost, nothing is there that nobody wrote, and no event counts for two values. */
async function expectHistory(cluster: LabCluster, { attempts }: LabHistory): Promise<void> {
  const left = new Map<string, RiakObject>()
  for (const [first] of (await copiesOf(cluster)).values()) {
    if (first !== undefined) left.set(text(first.at.key), decodeObject(first.bytes))
  }
  const mayRestart = cluster.options.deleteMode !== 'keep'
  for (const key of new Set(attempts.map((attempt) => attempt.key))) {
    const ofKey = attempts.filter((attempt) => attempt.key === key)
    const object = left.get(key)
    expectAccounted(key, ofKey, object?.values.filter((value) => !value.isTombstone) ?? [])
    expectDotsOnce(key, ofKey, object)
    // A clock begins anew once a deletion was reaped.
    const isRestarted = mayRestart && ofKey.some((attempt) => attempt.text === undefined)
    if (!isRestarted) expectClockAhead(key, ofKey, object)
  }
}

/** Each acknowledged value is there, or was replaced by one that is; and nothing else is. */
export function expectAccounted(
  key: string,
  attempts: readonly Attempt[],
  values: readonly ObjectValue[],
): void {
  const texts = values.map(textOf)
  const isAccounted = (written: string | undefined): boolean =>
    written === undefined ||
    texts.includes(written) ||
    attempts.some((later) => later.replaces.includes(written) && isAccounted(later.text))
  const acknowledged = attempts.filter((attempt) => attempt.acknowledged !== undefined)
  const lost = acknowledged.map((attempt) => attempt.text).filter((each) => !isAccounted(each))
  expect(lost, `acknowledged values of ${key} that are lost; left: ${texts.join()}`).toEqual([])
  const unknown = texts.filter((each) => !attempts.some((attempt) => attempt.text === each))
  expect(unknown, `values of ${key} that nobody wrote`).toEqual([])
}

function expectDotsOnce(
  key: string,
  attempts: readonly Attempt[],
  object: RiakObject | undefined,
): void {
  const known = new Map<string, string>()
  const objects = [...attempts.map(({ acknowledged }) => acknowledged), object]
  for (const value of objects.flatMap((each) => each?.values ?? [])) {
    if (value.dot === undefined) continue
    const name = dotName(value.dot)
    const before = known.get(name) ?? textOf(value)
    expect(textOf(value), `the event ${name} of ${key}, counted twice`).toBe(before)
    known.set(name, before)
  }
}

function expectClockAhead(
  key: string,
  attempts: readonly Attempt[],
  object: RiakObject | undefined,
): void {
  const clocks = attempts.flatMap(({ acknowledged }) => acknowledged?.vclock ?? [])
  const unseen = clocks.filter((dot) => !descends(object?.vclock ?? [], [dot]))
  expect(unseen.map(dotName), `acknowledged events that ${key} has not seen`).toEqual([])
}

/**
 * With all replicas there a read takes the last tombstones away. Where anti-entropy compares two vnodes of which
 * one has just reaped, it brings the tombstone back, as Riak's does: until the next read.
 */
async function expectReaped(cluster: LabCluster): Promise<void> {
  const [{ node } = cluster.at(0)] = cluster.running()
  const readDead = async (): Promise<readonly string[]> => {
    const copies = [...(await copiesOf(cluster)).values()]
    const dead = copies.flatMap((ofKey) =>
      ofKey.filter(({ bytes }) => isDeleted(decodeObject(bytes))).slice(0, 1),
    )
    for (const { at } of dead) await node.get(at, at.key, { r: 'all' })
    return dead.map(({ at }) => text(at.key))
  }
  if ((await readDead()).length === 0) return
  let timesClean = 0
  await vi.waitFor(
    async () => {
      const dead = await readDead()
      timesClean = dead.length === 0 ? timesClean + 1 : 0
      expect(dead, 'tombstones').toEqual([])
      expect(timesClean, 'none is on its way back').toBe(2)
    },
    { ...patiently, interval: 250 },
  )
}

/** Index entries are those of the objects beside them. */
export async function expectIndexes(node: string, disk: LabDisk): Promise<void> {
  const expected = (await disk.objects()).flatMap(({ partition, at, bytes }) =>
    [...collectIndexTerms(decodeObject(bytes)).values()].map((term) =>
      indexKey(partition, at, term).toString('hex'),
    ),
  )
  expect(await disk.indexKeys(), `index entries of ${node}`).toEqual(expected.toSorted())
}

/** Every vnode that holds something compares itself with all others once more, and finds no difference. */
async function expectNothingToHeal(cluster: LabCluster): Promise<void> {
  if (cluster.running().length === 1) return
  const count = async () => {
    const counted = []
    for (const { node, disk } of cluster.running()) {
      const filled = new Set((await disk.objects()).map(({ partition }) => partition))
      const report = node.healing.entropyReport().filter(({ partition }) => filled.has(partition))
      for (const { repaired } of report) counted.push(repaired)
    }
    return counted
  }
  const compared = async (times: number): ReturnType<typeof count> => {
    const before = await count()
    await vi.waitFor(async () => {
      for (const [n, { exchanges }] of (await count()).entries()) {
        expect(exchanges).toBeGreaterThanOrEqual((before[n]?.exchanges ?? 0) + times)
      }
    }, patiently)
    return count()
  }
  const sums = (counts: Awaited<ReturnType<typeof count>>) => counts.map(({ sum }) => sum)
  // An exchange that began before the replicas were equal ends first.
  const before = await compared(1)
  const after = await compared(exchangesOfARound)
  expect(sums(after), 'differences that anti-entropy found').toEqual(sums(before))
}

/** With N=3 a vnode holds keys of three first primaries, each shared with two others. */
const exchangesOfARound = 6
