/**
 * What curl and a Protocol Buffers client got from three nodes of a real Riak 3.2.3, all up, with one and
 * with two of them stopped, and after their return: asked of three embedded nodes on the same ring.
 *
 * The ring is the captured one, so that every key has the primaries that it had there: `k0`, `k36`, `k80` …
 * on three nodes, `k1` two of them on dev3. Status, headers, bodies and frames are compared; of a clock, how
 * many writes it counts.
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

/** What is not compared, each with its reason, which is printed. */
const differences: readonly (readonly [pattern: RegExp, reason: string])[] = [
  [/timeout=1\b/, 'a time-out of one millisecond: whoever is faster, here as there'],
  [/^s0.* put w=3 return_body/, 'the clock is that of whichever two replicas answered first'],
]
const differenceOf = (name: string): string | undefined =>
  differences.find(([pattern]) => pattern.test(name))?.[1]
/** Compared as sets: vnodes answer in an order of their own. */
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
  const ours = await exchange(cluster.ports(1).http, golden.sendable(captured))
  const theirs = golden.compareHeads(captured, ours)
  if (isList(captured.target) && theirs.body.includes('[')) compareItems(theirs.body, ours.body)
  else golden.compareBody(theirs, ours)
}

async function comparePb(cluster: CapturedCluster, captured: CapturedExchange): Promise<void> {
  const answers = await replayExchange(cluster.ports(1).pb, captured)
  expect(answers.map(({ code }) => code)).toEqual(captured.answers.map(({ code }) => code))
  for (const [at, frame] of captured.answers.entries()) {
    compareFrame(frame, answers[at]!, countWrites)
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
      // What was deleted with all nodes up was reaped there before one stopped.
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
      const reason = differenceOf(name)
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

  describe('s4-second-return: both nodes back, what was written meanwhile is on dev1 alone', () => {
    const [writing] = readCounts('s4-second-return')
    const reading = readRecoveryCounts('t=23.0s')
    // The most forgiving and the strictest of eight: 320 keys each.
    const after = readCounts('s4-second-return').filter(
      ({ moment, query }) => moment.startsWith('170 s') && ['r=1', 'pr=2'].includes(query),
    )

    beforeAll(async () => {
      expect(await replayCounts(cluster, writing!)).toEqual(writing!.answers)
      await cluster.setTransferLimit(0)
      await cluster.start(2)
      await cluster.start(3)
      // The first read of a key repairs it, where dev1 owns a replica: only then are the numbers steady.
      for (const line of reading) await replayCounts(cluster, line)
    })

    for (const line of reading) {
      test(`before any handoff the same keys are "not found": ${line.query}`, async () => {
        const ours = await replayCounts(cluster, line)
        // Which of two answers without a value came first decides between the others.
        if (line.query === 'notfound_ok=false') expect(ours['200']).toBe(line.answers['200'])
        else expect(ours).toEqual(line.answers)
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
