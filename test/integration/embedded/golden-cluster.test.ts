/**
 * Replays HTTP and Protocol Buffers requests captured from a three-node Riak 3.2.3 cluster: with all nodes up, with one
 * and two stopped, and after recovery.
 *
 * The embedded nodes use the captured ring, so each key has the same primaries: `k0`, `k36`, `k80` … span three nodes,
 * and `k1` has two on dev3. Status, headers, bodies and frames are compared. Vector clocks are compared by write count.
 */

import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { CapturedCluster } from '../../support/captured-cluster.ts'
import { captureNames } from '../../support/captures.ts'
import { replayCounts, readCounts, readRecoveryCounts } from '../../support/captured-counts.ts'
import { GoldenHttp, compareItems } from '../../support/golden-http.ts'
import { replayExchange, compareFrame, countWrites } from '../../support/golden-pb.ts'
import { readHttpExchange } from '../../support/http-captures.ts'
import type { HttpExchange } from '../../support/http-captures.ts'
import { exchange } from '../../support/http-exchange.ts'
import { withType } from '../../support/open-embedded.ts'
import { readExchanges, type CapturedExchange } from '../../support/pb-captures.ts'

/** Skipped captures, with the reason shown in the test title. */
const differences: readonly (readonly [pattern: RegExp, reason: string])[] = [
  [/timeout=1\b/, 'a 1 ms timeout is a race'],
  [/^s0.* put w=3 return_body/, 'the vector clock depends on which two replicas respond first'],
]
const findSkipReason = (name: string): string | undefined =>
  differences.find(([pattern]) => pattern.test(name))?.[1]
/** Listings are compared as sets, because vnodes respond in any order. */
const isList = (target: string): boolean => /keys=true|\/index\/|buckets=true/.test(target)

const put = (cluster: CapturedCluster, target: string, body: string, type = 'text/plain') =>
  exchange(cluster.ports(1).http, {
    method: 'PUT',
    target,
    headers: [['Content-Type', type]],
    body,
  })

async function compareHttp(
  cluster: CapturedCluster,
  golden: GoldenHttp,
  captured: HttpExchange,
): Promise<void> {
  const actual = await exchange(cluster.ports(1).http, golden.sendable(captured))
  const expected = golden.compareHeads(captured, actual)
  if (isList(captured.target) && expected.body.includes('['))
    compareItems(expected.body, actual.body)
  else golden.compareBody(expected, actual)
}

async function comparePb(cluster: CapturedCluster, captured: CapturedExchange): Promise<void> {
  const responses = await replayExchange(cluster.ports(1).pb, captured)
  expect(responses.map(({ code }) => code)).toEqual(captured.answers.map(({ code }) => code))
  for (const [at, frame] of captured.answers.entries()) {
    compareFrame(frame, responses[at]!, countWrites)
  }
}

describe('captures/quorum', () => {
  let cluster: CapturedCluster

  beforeAll(async () => {
    cluster = await CapturedCluster.open()
    for (let key = 0; key < 160; key++) {
      await put(cluster, `/buckets/q/keys/k${key}?w=3`, `v0 k${key}`)
    }
    await put(cluster, '/buckets/bench/keys/b0', 'x')
  })

  afterAll(() => cluster.close())

  const states = [
    ['s0-all-up', undefined],
    ['s1-one-down', 3],
    ['s2-two-down', 2],
  ] as const

  describe.each(states)('%s', (state, stopped) => {
    const golden = new GoldenHttp()
    const counts = stopped === undefined ? [] : readCounts(state)
    const written = counts.filter(({ moment }) => moment.startsWith('written'))

    beforeAll(async () => {
      if (stopped === undefined) return
      // In the capture, tombstones were reaped before the first node stopped.
      const isListed = async (key: string): Promise<boolean> => {
        const target = '/buckets/q/keys?keys=true'
        const { body } = await exchange(cluster.ports(1).http, { target })
        return body.includes(`"${key}"`)
      }
      if (state === 's1-one-down') {
        await vi.waitFor(async () => {
          expect(await isListed('k13')).toBe(false)
        }, 30_000)
      }
      await cluster.stop(stopped)
    })

    for (const name of captureNames(`quorum/${state}`, '# curl')) {
      const captured = readHttpExchange(`quorum/${state}`, name)
      test(`${name}: ${captured.method} ${captured.target}`, () =>
        compareHttp(cluster, golden, captured))
    }

    for (const captured of readExchanges(`quorum/${state}/pb`)) {
      const name = `${state} pb ${captured.name}`
      const reason = findSkipReason(name)
      if (reason === undefined) test(name, () => comparePb(cluster, captured))
      else test.skip(`${name} (${reason})`)
    }

    for (const line of written) {
      const { method, prefix, count, node, query, moment } = line
      test(`${moment}: ${method} ${prefix}* x${count} on dev${node}, ${query}`, async () => {
        expect(await replayCounts(cluster, line)).toEqual(line.answers)
      })
    }
  })

  describe('s4-second-return: both nodes have restarted, and only dev1 has the new writes', () => {
    const [writing] = readCounts('s4-second-return')
    const reading = readRecoveryCounts('t=23.0s')
    // The weakest and strictest of the eight captured quorum settings, with 320 keys each.
    const after = readCounts('s4-second-return').filter(
      ({ moment, query }) => moment.startsWith('170 s') && ['r=1', 'pr=2'].includes(query),
    )

    beforeAll(async () => {
      expect(await replayCounts(cluster, writing!)).toEqual(writing!.answers)
      await cluster.setTransferLimit(0)
      await cluster.start(2)
      await cluster.start(3)
      // The counts are stable only after read repair, which the first read triggers if dev1 owns a replica.
      for (const line of reading) await replayCounts(cluster, line)
    })

    for (const line of reading) {
      test(`before any handoff the same keys are "not found": ${line.query}`, async () => {
        const actual = await replayCounts(cluster, line)
        // The other statuses depend on which of two empty responses arrives first.
        if (line.query === 'notfound_ok=false') expect(actual['200']).toBe(line.answers['200'])
        else expect(actual).toEqual(line.answers)
      })
    }

    test('after handoff every acknowledged write is read on dev1 and dev3, r=1 and pr=2', async () => {
      await cluster.setTransferLimit(8)
      const [strictest] = after.filter(({ query }) => query === 'pr=2')
      await vi.waitFor(
        async () => {
          expect(await replayCounts(cluster, strictest!)).toEqual(strictest!.answers)
        },
        { timeout: 60_000, interval: 500 },
      )
      for (const line of after) expect(await replayCounts(cluster, line)).toEqual(line.answers)
    })
  })
})

describe('captures/http-cluster', () => {
  let cluster: CapturedCluster
  const golden = new GoldenHttp()
  const text = 'x'.repeat(1_000)

  beforeAll(async () => {
    cluster = await CapturedCluster.open()
    for (const { node } of cluster.lab.members) await withType(node, 'sib', { allow_mult: true })
    for (let key = 0; key < 40; key++) {
      const body = JSON.stringify({ id: `b${key}`, t: text })
      await put(cluster, `/buckets/bench/keys/b${key}?w=3`, body, 'application/json')
    }
  })

  afterAll(() => cluster.close())

  const stops: Readonly<Record<string, number>> = { '01': 3, '30': 2 }

  for (const name of captureNames('http-cluster', '# curl')) {
    const captured = readHttpExchange('http-cluster', name)
    test(`${name}: ${captured.method} ${captured.target}`, async () => {
      const stopped = stops[name.slice(0, 2)]
      if (stopped !== undefined) await cluster.stop(stopped)
      await compareHttp(cluster, golden, captured)
    })
  }
})
