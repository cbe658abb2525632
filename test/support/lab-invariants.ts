/** Invariants that must hold after every fault scenario, checked directly on the disks. */

import { expect, vi } from 'vitest'

import { descends, type Dot } from '../../src/embedded/objects/vclock.ts'
import { indexKey } from '../../src/embedded/objects/disk-keys.ts'
import { collectIndexTerms } from '../../src/embedded/objects/index-entries.ts'
import { decodeObject } from '../../src/embedded/objects/object-codec.ts'
import { isDeleted } from '../../src/embedded/objects/riak-object.ts'
import type { ObjectValue, RiakObject } from '../../src/embedded/objects/riak-object.ts'
import { waitOptions, type LabCluster, type LabMember } from './lab-cluster.ts'
import type { StoredReplica, LabDisk } from './lab-disk.ts'
import type { Attempt, LabHistory } from './lab-history.ts'
import { text } from './open-embedded.ts'

/**
 * Waits for the cluster to converge, then checks all invariants. All nodes must be running, with no writes in progress.
 *
 * @param history - enables the checks on acknowledged writes.
 * @param wait - how long convergence may take.
 */
export async function expectInvariants(
  cluster: LabCluster,
  history?: LabHistory,
  wait: typeof waitOptions = waitOptions,
): Promise<void> {
  await vi.waitFor(async () => {
    expectOneRing(cluster)
    expectNoHandoff(cluster)
    await expectEqualReplicas(cluster)
  }, wait)
  if (history !== undefined) await expectHistory(cluster, history)
  if (cluster.options.deleteMode !== 'keep') await expectReaped(cluster)
  for (const { disk, peers } of cluster.running()) await expectIndexes(peers.self, disk)
  await expectNoRepairs(cluster)
  const setBack = cluster.running().flatMap(({ disk }) => disk.clockRegressions)
  expect(setBack, 'replicas whose vector clock regressed').toEqual([])
}

/** All nodes agree on the partition owners, and every owner is a member. */
function expectOneRing(cluster: LabCluster): void {
  const { owners, members } = cluster.ring()
  for (const { node } of cluster.running()) expect(node.ring().owners).toEqual(owners)
  expect(owners.filter((owner) => !members.includes(owner))).toEqual([])
}

function expectNoHandoff(cluster: LabCluster): void {
  for (const { node } of cluster.running()) {
    expect(node.healing.handoffReport()).toEqual({ active: [], waiting: [] })
    expect(node.membership.transfers()).toEqual([])
  }
}

/** All N primaries of a key store identical bytes, and no other vnode stores it. */
async function expectEqualReplicas(cluster: LabCluster): Promise<void> {
  for (const [name, replicas] of await collectReplicas(cluster)) {
    const [first] = replicas
    if (first === undefined) continue
    const { node } = first.member
    const primaries = node.preflist(first.at, first.at.key).map((entry) => vnodeName(entry))
    const found = replicas.map(({ member, partition }) =>
      vnodeName({ node: member.peers.self, partition }),
    )
    expect({ [name]: found.toSorted() }).toEqual({ [name]: primaries.toSorted() })
    const different = replicas.filter(({ bytes }) => Buffer.compare(bytes, first.bytes) !== 0)
    if (different.length > 0) {
      expect(different.map(describeReplica), `replicas of ${name}`).toEqual(
        different.map(() => describeReplica(first)),
      )
    }
    expect(different, `bytes of the replicas of ${name}`).toEqual([])
  }
}

interface Replica extends StoredReplica {
  readonly member: LabMember
}

/** Groups all replicas by `type/bucket/key`. */
async function collectReplicas(
  cluster: LabCluster,
): Promise<ReadonlyMap<string, readonly Replica[]>> {
  const replicas = new Map<string, Replica[]>()
  for (const member of cluster.running()) {
    for (const held of await member.disk.objects()) {
      const { type, bucket, key } = held.at
      const name = [type, bucket, key].map(text).join('/')
      replicas.set(name, [...(replicas.get(name) ?? []), { ...held, member }])
    }
  }
  return replicas
}

const vnodeName = (of: { readonly partition: number; readonly node: string }): string =>
  `${of.partition} ${of.node}`

function describeReplica({ bytes }: StoredReplica): unknown {
  const { vclock, values } = decodeObject(bytes)
  return { clock: vclock.map(dotName), values: values.map(formatValue) }
}

const dotName = ({ actor, counter }: Dot): string =>
  `${Buffer.from(actor).toString('hex')}:${counter}`

const formatValue = ({ value, isTombstone }: ObjectValue): string =>
  isTombstone ? '(deleted)' : text(value)

/** No acknowledged write is lost, no unwritten value appears, and no dot is used for two values. */
async function expectHistory(cluster: LabCluster, { attempts }: LabHistory): Promise<void> {
  const left = new Map<string, RiakObject>()
  for (const [first] of (await collectReplicas(cluster)).values()) {
    if (first !== undefined) left.set(text(first.at.key), decodeObject(first.bytes))
  }
  const mayRestart = cluster.options.deleteMode !== 'keep'
  for (const key of new Set(attempts.map((attempt) => attempt.key))) {
    const ofKey = attempts.filter((attempt) => attempt.key === key)
    const object = left.get(key)
    expectAccounted(key, ofKey, object?.values.filter((value) => !value.isTombstone) ?? [])
    expectDotsOnce(key, ofKey, object)
    // A vector clock restarts after its tombstone is reaped.
    const isRestarted = mayRestart && ofKey.some((attempt) => attempt.text === undefined)
    if (!isRestarted) expectClockAhead(key, ofKey, object)
  }
}

/** Every acknowledged value is present or was superseded, and every present value was written. */
export function expectAccounted(
  key: string,
  attempts: readonly Attempt[],
  values: readonly ObjectValue[],
): void {
  const texts = values.map(formatValue)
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
    const before = known.get(name) ?? formatValue(value)
    expect(formatValue(value), `dot ${name} of ${key} is used for two values`).toBe(before)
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
  expect(unseen.map(dotName), `acknowledged dots missing from the vector clock of ${key}`).toEqual(
    [],
  )
}

/**
 * With all replicas up, a read reaps the remaining tombstones. As in Riak, anti-entropy may restore one to a vnode that
 * has just reaped it, until the next read.
 */
async function expectReaped(cluster: LabCluster): Promise<void> {
  const [{ node } = cluster.at(0)] = cluster.running()
  const readTombstones = async (): Promise<readonly string[]> => {
    const replicas = [...(await collectReplicas(cluster)).values()]
    const dead = replicas.flatMap((ofKey) =>
      ofKey.filter(({ bytes }) => isDeleted(decodeObject(bytes))).slice(0, 1),
    )
    for (const { at } of dead) await node.get(at, at.key, { r: 'all' })
    return dead.map(({ at }) => text(at.key))
  }
  if ((await readTombstones()).length === 0) return
  let timesClean = 0
  await vi.waitFor(
    async () => {
      const dead = await readTombstones()
      timesClean = dead.length === 0 ? timesClean + 1 : 0
      expect(dead, 'tombstones').toEqual([])
      expect(timesClean, 'consecutive checks without tombstones').toBe(2)
    },
    { ...waitOptions, interval: 250 },
  )
}

/** The index entries match the objects on the same disk. */
export async function expectIndexes(node: string, disk: LabDisk): Promise<void> {
  const expected = (await disk.objects()).flatMap(({ partition, at, bytes }) =>
    [...collectIndexTerms(decodeObject(bytes)).values()].map((term) =>
      indexKey(partition, at, term).toString('hex'),
    ),
  )
  expect(await disk.indexKeys(), `index entries of ${node}`).toEqual(expected.toSorted())
}

/** Another full round of anti-entropy exchanges finds no differences on any non-empty vnode. */
async function expectNoRepairs(cluster: LabCluster): Promise<void> {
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
  const waitForExchanges = async (times: number): ReturnType<typeof count> => {
    const before = await count()
    await vi.waitFor(async () => {
      for (const [n, { exchanges }] of (await count()).entries()) {
        expect(exchanges).toBeGreaterThanOrEqual((before[n]?.exchanges ?? 0) + times)
      }
    }, waitOptions)
    return count()
  }
  const sums = (counts: Awaited<ReturnType<typeof count>>) => counts.map(({ sum }) => sum)
  // First let any exchange finish that started before the replicas converged.
  const before = await waitForExchanges(1)
  const after = await waitForExchanges(exchangesPerRound)
  expect(sums(after), 'differences that anti-entropy found').toEqual(sums(before))
}

/** With N=3, a vnode belongs to three preflists and shares each with two other vnodes. */
const exchangesPerRound = 6
