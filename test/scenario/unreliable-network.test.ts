/** Delayed, duplicated, reordered and dropped messages between nodes. */

import { expect, test } from 'vitest'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import type { Random } from '../../src/common/ports.ts'
import type { Attempt } from '../support/lab-history.ts'
import { expectAccounted } from '../support/lab-invariants.ts'
import { SmallCluster, siblingTexts, type SmallClusterOptions } from '../support/small-cluster.ts'

const seeds = Array.from({ length: 20 }, (_, n) => n + 1)
const nodes = ['a', 'b', 'c', 'd', 'e']
const minute = 60_000

/** Returns a random integer below `limit`. */
const randomInt = (random: Random, limit: number): number => random.uint32() % limit

/** Opens a cluster that duplicates 1/2 of its messages, delays 1/4 by up to minutes, and drops 1/16. */
async function openUnreliableCluster(
  random: Random,
  options: SmallClusterOptions,
): Promise<SmallCluster> {
  const cluster = await SmallCluster.open({ nodes, ...options })
  cluster.carry = ({ kind }, deliver) => {
    if (randomInt(random, 16) === 0) return
    // Coordination requests are not idempotent. Real links deliver each message once, so do not duplicate them.
    const times = kind === 'coordinate' ? 1 : 1 + randomInt(random, 2)
    for (let time = 0; time < times; time++) {
      const isLate = randomInt(random, 4) === 0
      cluster.clock.after(randomInt(random, isLate ? 5 * minute : 20), deliver)
    }
  }
  return cluster
}

/** Performs a read-modify-write, without a context if the read times out. */
async function writeOnce(
  cluster: SmallCluster,
  attempts: Attempt[],
  value: string,
  by: string,
): Promise<void> {
  const found = await cluster.answered(cluster.get('k', { by, timeoutMs: 1_000 }))
  const context = found?.kind === 'found' ? found.object : undefined
  const replaces = siblingTexts(context)
  const attempt: Attempt = { key: 'k', text: value, replaces, acknowledged: undefined }
  attempts.push(attempt)
  const put = cluster.put('k', value, context, { by, timeoutMs: 5_000 })
  attempt.acknowledged = await cluster.answered(put)
}

/** Delivers all in-flight messages and makes the network reliable. */
async function healNetwork(cluster: SmallCluster): Promise<void> {
  cluster.clock.advance(10 * minute)
  await cluster.settle()
  cluster.carry = (_, deliver) => deliver()
}

test(`55 duplicated, reordered and delayed messages lose no acknowledged write and resurrect none (N=3, 5 nodes, ${seeds.length} seeds)`, async () => {
  let acknowledged = 0
  for (const seed of seeds) {
    const random = seededRandom(seed)
    const cluster = await openUnreliableCluster(random, {})
    const attempts: Attempt[] = []
    const write = (value: string): Promise<void> =>
      writeOnce(cluster, attempts, value, nodes[randomInt(random, 5)] ?? 'a')
    for (let round = 0; round < 8; round++) {
      await Promise.all([write(`${round} left`), write(`${round} right`)])
    }
    await healNetwork(cluster)
    const converged = await cluster.converged('k')
    expectAccounted(`k, seed ${seed}`, attempts, converged?.values ?? [])
    expect(new Set(siblingTexts(converged)).size, 'no duplicate siblings').toBe(
      converged?.values.length,
    )
    acknowledged += attempts.filter((attempt) => attempt.acknowledged !== undefined).length
  }
  expect(acknowledged).toBeGreaterThan(seeds.length * 8)
})

test(`55 on an unreliable network, acknowledged increments apply exactly once and others at most once (${seeds.length} seeds)`, async () => {
  for (const seed of seeds) {
    const random = seededRandom(seed)
    const cluster = await openUnreliableCluster(random, {
      props: { datatype: 'counter', allow_mult: true },
    })
    const totals = { up: 0, doubtful: 0 }
    const count = async (): Promise<void> => {
      const by = nodes[randomInt(random, 5)] ?? 'a'
      const counted = cluster.count('k', 1, { by, timeoutMs: 5_000 })
      if ((await cluster.answered(counted)) === undefined) totals.doubtful++
      else totals.up++
    }
    for (let round = 0; round < 8; round++) await Promise.all([count(), count(), count()])
    await healNetwork(cluster)
    await cluster.converged('k')
    const value = Number(await cluster.count('k', 0, { dw: 3 }))
    expect(value, `seed ${seed}`).toBeGreaterThanOrEqual(totals.up)
    expect(value, `seed ${seed}`).toBeLessThanOrEqual(totals.up + totals.doubtful)
    expect(totals.up).toBeGreaterThan(0)
  }
})

test(`53 swizzle-clog: one-way links that stall and resume in random order lose no acknowledged write (${seeds.length} seeds)`, async () => {
  const links = nodes.flatMap((from) =>
    nodes.filter((to) => to !== from).map((to) => `${from} ${to}`),
  )
  for (const seed of seeds) {
    const random = seededRandom(seed)
    const shuffled = (of: readonly string[]): readonly string[] =>
      of
        .map((link) => ({ link, place: random.uint32() }))
        .toSorted((a, b) => a.place - b.place)
        .map(({ link }) => link)
    const cluster = await SmallCluster.open({ nodes })
    const held = new Map<string, (() => void)[]>()
    cluster.carry = ({ from, to }, deliver) => {
      const waiting = held.get(`${from} ${to}`)
      if (waiting === undefined) deliver()
      else waiting.push(deliver)
    }
    const attempts: Attempt[] = []
    const write = async (): Promise<void> => {
      await writeOnce(cluster, attempts, `v${attempts.length}`, nodes[randomInt(random, 5)] ?? 'a')
    }
    const clogged = shuffled(links).slice(0, 12)
    for (const link of clogged) {
      held.set(link, [])
      await write()
    }
    for (const link of shuffled(clogged)) {
      const waiting = held.get(link) ?? []
      held.delete(link)
      for (const deliver of waiting) deliver()
      await write()
    }
    await healNetwork(cluster)
    const converged = await cluster.converged('k')
    expectAccounted(`k, seed ${seed}`, attempts, converged?.values ?? [])
  }
})
