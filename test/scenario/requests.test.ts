/** Scenarios 13 and 15 to 17: requests while nodes stop and start. */

import { afterEach, describe, expect, test, vi } from 'vitest'

import { LabCluster, labBucket, waitOptions } from '../support/lab-cluster.ts'
import { LabDisk } from '../support/lab-disk.ts'
import { LabHistory } from '../support/lab-history.ts'
import { expectInvariants } from '../support/lab-invariants.ts'
import { bytes } from '../support/open-embedded.ts'

const keys = Array.from({ length: 40 }, (_, n) => `key-${n}`)

let cluster: LabCluster
let history: LabHistory
afterEach(() => cluster.close())

async function open(): Promise<void> {
  cluster = await LabCluster.open()
  history = new LabHistory(cluster)
}

describe('13: requests before vnodes are up', () => {
  test('fallbacks cover for a node that is reachable but still loading its disk', async () => {
    await open()
    await cluster.kill(2)
    const disk = new LabDisk(cluster.at(2).disk)
    let release = (): void => undefined
    disk.ready = new Promise((resolve) => {
      release = resolve
    })
    const started = cluster.start(2, disk)
    await vi.waitFor(() => expect(cluster.at(0).peers.isUp('c@lab')).toBe(true), waitOptions)
    const all = { w: 'all', dw: 'all', timeoutMs: 10_000 } as const
    for (const [n, key] of keys.entries()) await history.put(n % 2, key, `v${n}`, undefined, all)
    release()
    await started
    await expectInvariants(cluster, history)
  })

  test('a graceful stop fails no request on other nodes, even with r=all', async () => {
    await open()
    let isOver = false
    const client = async (n: number): Promise<void> => {
      for (let round = 0; !isOver; round++) {
        const key = `${n}-${keys[round % keys.length]}`
        const seen = await history.read(n, key, { r: 'all', timeoutMs: 10_000 })
        await history.put(n, key, `v${round}`, seen)
      }
    }
    const clients = Promise.all([0, 1, 3, 4].map(client))
    for (let round = 0; round < 5; round++) {
      await cluster.stop(2)
      await cluster.start(2)
    }
    isOver = true
    await clients
    await expectInvariants(cluster, history)
  })
})

/** Returns node indexes: the key's primaries in ring order, then the rest. */
function nodesByPreference(key: string): readonly number[] {
  const preferred = cluster.at(0).node.preflist(labBucket, bytes(key))
  const primaries = preferred.map(({ node }) => cluster.names.indexOf(node))
  return [...primaries, ...cluster.names.keys()].filter((n, at, all) => all.indexOf(n) === at)
}

/** Resolves to `done` or Riak's error text. */
const outcome = (request: Promise<unknown>): Promise<string> =>
  request.then(
    () => 'done',
    (error: unknown) => (error instanceof Error ? error.message : String(error)),
  )

describe('15: PR, PW, R and W while primaries stop and come back (N=3, 5 nodes)', () => {
  test("errors report the number of available primaries, and a bucket type's PR and PW apply", async () => {
    await open()
    const [first = 0, second = 0, third = 0, entryNode = 0] = nodesByPreference('k')
    const { node } = cluster.at(entryNode)
    await history.put(entryNode, 'k', 'before', undefined, { dw: 'all' })
    const tryAll = async (up: number): Promise<void> => {
      for (const required of [1, 2, 3]) {
        const isMet = required <= up
        const read = await outcome(history.read(entryNode, 'k', { pr: required }))
        expect(read).toBe(isMet ? 'done' : `{pr_val_unsatisfied,${required},${up}}`)
        const seen = await history.read(entryNode, 'k')
        const value = `${up}-${required}`
        const written = await outcome(history.put(entryNode, 'k', value, seen, { pw: required }))
        expect(written).toBe(isMet ? 'done' : `{pw_val_unsatisfied,${required},${up}}`)
        // Fallbacks count towards R and W.
        expect(await outcome(history.read(entryNode, 'k', { r: 'all' }))).toBe('done')
        const seenByAll = await history.read(entryNode, 'k')
        const all = { w: 'all', dw: 'all' } as const
        await history.put(entryNode, 'k', `${value}-all`, seenByAll, all)
      }
    }
    await tryAll(3)
    for (const [left, n] of [first, second, third].entries()) {
      await cluster.stop(n)
      await tryAll(2 - left)
    }
    await node.buckets.setTypeProps(
      labBucket.type,
      new Map([
        ['pr', 'quorum'],
        ['pw', 'quorum'],
      ]),
    )
    expect(await outcome(history.read(entryNode, 'k'))).toBe('{pr_val_unsatisfied,2,0}')
    expect(await outcome(history.put(entryNode, 'k', 'never'))).toBe('{pw_val_unsatisfied,2,0}')
    for (const n of [first, second, third]) await cluster.start(n)
    expect(await outcome(history.read(entryNode, 'k'))).toBe('done')
    await node.buckets.setTypeProps(
      labBucket.type,
      new Map([
        ['pr', 0],
        ['pw', 0],
      ]),
    )
    await expectInvariants(cluster, history)
  })
})

describe('16: PW against node_confirms, with two of three primaries down', () => {
  test('PW=2 is rejected without storing, fallbacks satisfy node_confirms=2, and node_confirms=4 exceeds N', async () => {
    await open()
    const [first = 0, second = 0, , entryNode = 0] = nodesByPreference('k')
    await cluster.stop(first)
    await cluster.stop(second)
    const put = (value: string, options: { pw?: number; nodeConfirms?: number }) =>
      outcome(history.put(entryNode, 'k', value, undefined, options))
    expect(await put('refused', { pw: 2 })).toBe('{pw_val_unsatisfied,2,1}')
    expect(await put('confirmed', { nodeConfirms: 2 })).toBe('done')
    expect(await put('too many', { nodeConfirms: 4 })).toBe('{n_val_violation,3}')
    expect((await history.read(entryNode, 'k')).texts).toEqual(['confirmed'])
    await cluster.start(first)
    await cluster.start(second)
    await expectInvariants(cluster, history)
  })
})

describe('17: nodes stop one by one until one is left (N=3, 5 nodes)', () => {
  test('writes always succeed, and a strict quorum read succeeds only while R primaries are up', async () => {
    await open()
    for (const [n, key] of keys.entries()) {
      await history.put(n % 5, key, 'v', undefined, { dw: 'all' })
    }
    const primariesByKey = new Map(keys.map((key) => [key, nodesByPreference(key).slice(0, 3)]))
    for (const stopped of [1, 2, 3, 4]) {
      await cluster.stop(stopped)
      for (const [n, [key, preferred]] of [...primariesByKey].entries()) {
        const up = preferred.filter((nodeIndex) => nodeIndex === 0 || nodeIndex > stopped).length
        const r = (n % 3) + 1
        const read = await outcome(history.read(0, key, { r, sloppyQuorum: false }))
        expect(read).toBe(up >= r ? 'done' : `{insufficient_vnodes,${up},need,${r}}`)
      }
      await history.put(0, `left-${5 - stopped}`, 'v', undefined, { w: 'all', dw: 'all' })
    }
    for (const stopped of [4, 3, 2, 1]) await cluster.start(stopped)
    await expectInvariants(cluster, history)
  })
})
