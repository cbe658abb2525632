/**
 * Jepsen's set test on five node processes. Clients add numbers to one value by read-merge-write while nodes are
 * killed, paused and partitioned. Every acknowledged number must survive.
 *
 * Sibling merging loses nothing. Last-write-wins loses many writes, which shows that the test can detect a loss.
 *
 * Source: aphyr.com/posts/285 ("Call me maybe: Riak"); scenarios 50 and 51 of `scenario/README.md`.
 */

import { afterEach, describe, expect, test } from 'vitest'

import { StoreError } from '../../src/common/errors.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { Laboratory } from '../support/laboratory.ts'
import { stage } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'
import { connect } from '../support/riak-client.ts'

const seconds = Number(process.env['FAULT_SECONDS'] ?? 30)
const seed = Number(process.env['FAULT_SEED'] ?? 1)

const { path, remember } = stage('faults')
let lab: Laboratory | undefined
afterEach(async () => {
  await lab?.killAll()
  lab = undefined
})

const numbers = (value: Uint8Array): readonly number[] =>
  JSON.parse(Buffer.from(value).toString()) as number[]
const at = (type: string) => ({ type, bucket: 'jepsen', key: 'set' })

/** Adds numbers until `isOver` returns true. @returns the acknowledged numbers. */
async function addUntil(
  riak: RiakKv,
  type: string,
  client: number,
  isOver: () => boolean,
): Promise<readonly number[]> {
  const acknowledged: number[] = []
  for (let n = client; !isOver(); n += 100) {
    try {
      const found = await riak.get(at(type), { timeoutMs: 1_000 })
      const known = (found?.siblings ?? []).flatMap((sibling) => numbers(sibling.value))
      const value = Buffer.from(JSON.stringify([...new Set([...known, n])]))
      const context = found === undefined ? {} : { context: found.context }
      await riak.put(
        at(type),
        { value, contentType: 'application/json' },
        { ...context, timeoutMs: 1_000 },
      )
      acknowledged.push(n)
    } catch (error) {
      // The outcome is unknown, so the write does not count as acknowledged.
      if (!(error instanceof StoreError)) throw error
    }
  }
  return acknowledged
}

/** Injects seeded random faults, healing each before the next. */
async function injectFaults(laboratory: Laboratory, isOver: () => boolean): Promise<number> {
  const random = seededRandom(seed)
  const randomBetween = (from: number, to: number): number =>
    from + (random.uint32() % (to - from + 1))
  const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))
  let faults = 0
  while (!isOver()) {
    const node = randomBetween(1, 5)
    const others = [1, 2, 3, 4, 5].filter((other) => other !== node)
    const [second = 1] = others
    switch (randomBetween(1, 4)) {
      case 1:
        await laboratory.kill(node)
        await sleep(500)
        await laboratory.riak('start', String(node))
        break
      case 2:
        await laboratory.signal(node, 'SIGSTOP')
        await sleep(randomBetween(500, 3_000))
        await laboratory.signal(node, 'SIGCONT')
        break
      case 3:
        await laboratory.cut([node], others)
        await sleep(randomBetween(500, 3_000))
        await laboratory.heal()
        break
      default:
        await laboratory.cut([node, second], others.slice(1))
        await sleep(randomBetween(500, 3_000))
        await laboratory.heal()
    }
    faults++
  }
  return faults
}

// `scenario` checks the nodes under faults in one process, and the simulator compares last-write-wins.
describe.runIf(isFullRun)(
  `a set under faults, ${seconds} s, seed ${seed} (FAULT_SECONDS, FAULT_SEED)`,
  () => {
    test('sibling merging loses no acknowledged write with N=3, while last-write-wins does', async () => {
      const laboratory = await Laboratory.start(`${path()}/data`, remember)
      lab = laboratory
      for (const [type, props] of [
        ['merged', { allow_mult: true }],
        ['lww', { allow_mult: false, dvv_enabled: false, last_write_wins: true }],
      ] as const) {
        await laboratory.makeType(type, props)
      }
      const addresses = await laboratory.addresses()
      const clients = await Promise.all(addresses.map((address) => connect([address])))
      const endMs = performance.now() + seconds * 1_000
      const isOver = (): boolean => performance.now() > endMs
      const breaking = injectFaults(laboratory, isOver)
      const adding = (type: string) =>
        Promise.all(clients.map((riak, n) => addUntil(riak, type, n + 1, isOver)))
      const [merged, lww] = (await Promise.all([adding('merged'), adding('lww')])).map((all) =>
        all.flat(),
      )
      const faults = await breaking
      await laboratory.heal()
      await laboratory.settled()

      const lost = async (type: string, acknowledged: readonly number[]): Promise<number[]> => {
        const replicas = await laboratory.replicas(type, 'jepsen', 'set')
        const primaries = replicas.filter(({ isPrimary }) => isPrimary)
        expect(replicas.length, 'no fallback holds anything').toBe(primaries.length)
        const held = primaries.map(
          ({ values }) => new Set(values.flatMap((value) => numbers(Buffer.from(value ?? '[]')))),
        )
        return acknowledged.filter((n) => !held.some((all) => all.has(n)))
      }
      const lostOfMerged = await lost('merged', merged ?? [])
      const lostOfLww = await lost('lww', lww ?? [])
      console.log(
        `${faults} faults; merged: ${merged?.length} acknowledged, ${lostOfMerged.length} lost; ` +
          `last-write-wins: ${lww?.length} acknowledged, ${lostOfLww.length} lost`,
      )
      expect(merged?.length).toBeGreaterThan(10)
      expect(lostOfMerged).toEqual([])
      expect(lostOfLww.length).toBeGreaterThan(0)
    })
  },
)
