import { z } from 'zod'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { atom, tuple } from '../../../src/embedded/terms/external-term.ts'
import { encodeVclock } from '../../../src/embedded/objects/vclock.ts'
import { parseJsonJob } from '../../../src/embedded/mapreduce/parse-json-job.ts'
import type { EmbeddedRiakNode } from '../../../src/embedded/node/node.ts'
import { claimFresh } from '../../support/fresh-ring.ts'
import { objectKey } from '../../../src/embedded/objects/disk-keys.ts'
import { LabCluster, labBucket } from '../../support/lab-cluster.ts'
import { bytes, text } from '../../support/open-embedded.ts'
import { encodeObject } from '../../../src/embedded/objects/object-codec.ts'
import { service } from '../../../src/embedded/peers/peers.ts'
import { rounds } from '../../support/rounds.ts'

const keys = Array.from({ length: rounds(30, 100) }, (_, n) => `key-${n}`)
/** Each test takes a few seconds on two idle cores. */
const testTimeoutMs = 120_000
let cluster: LabCluster

beforeEach(async () => {
  cluster = await LabCluster.open()
})
afterEach(() => cluster.close())

/** Asserts that every primary, and no other vnode, holds these values. */
async function expectOnPrimaries(key: string, texts: readonly string[]): Promise<void> {
  const preflist = cluster.at(0).node.preflist(labBucket, bytes(key))
  const expected = preflist.map(({ node, partition }) => ({ node, partition, texts }))
  expect(await cluster.replicas(key)).toEqual(
    expected.toSorted((a, b) => a.partition - b.partition),
  )
}

describe('requests across the nodes of a cluster', () => {
  test('every node can read, list and query objects written through any node', async () => {
    for (const [n, key] of keys.entries()) {
      const indexes = [{ field: 'n_int', value: bytes(String(n)) }]
      const content = { value: bytes(`value of ${key}`), indexes }
      await cluster.at(n % 5).node.put(labBucket, bytes(key), content, { w: 'all', dw: 'all' })
    }
    for (const [n, key] of keys.entries()) {
      expect(await cluster.read((n + 2) % 5, key)).toEqual([`value of ${key}`])
    }
    for (const { node } of cluster.members) {
      const listed: string[] = []
      for await (const batch of node.listKeys(labBucket, {})) listed.push(...batch.map(text))
      expect(listed.toSorted()).toEqual(keys.toSorted())
      const found: string[] = []
      const match = { kind: 'range', from: bytes('10'), to: bytes('19') } as const
      const query = { of: labBucket, field: bytes('n_int'), match, returnTerms: false }
      for await (const batch of node.index(query)) found.push(...batch.map(({ key }) => text(key)))
      expect(found.toSorted()).toEqual(keys.slice(10, 20))
    }
  })

  test('a put fails over to another coordinator when the first one times out', async () => {
    const [first, second] = cluster.names
    const key = keys.find((candidate) => {
      const preflist = cluster.at(0).node.preflist(labBucket, bytes(candidate))
      return preflist.every(({ node }) => node !== first) && preflist[0]?.node === second
    })
    if (key === undefined) throw new Error('no key has the required preflist')
    cluster.at(1).peers.lag(60_000)
    await cluster.put(0, key, 'v', { timeoutMs: 5_000 })
    expect(await cluster.read(0, key)).toEqual(['v'])
  })

  test('key listing fails instead of returning partial results when too many nodes are unreachable', async () => {
    cluster.cut(1)
    const listing = async (): Promise<number> => {
      let keysFound = 0
      for await (const batch of cluster.at(0).node.listKeys(labBucket, {}))
        keysFound += batch.length
      return keysFound
    }
    await expect(listing()).rejects.toMatchObject({ text: 'insufficient_vnodes_available' })
  })

  test('bucket listing uses the reachable vnodes during a partition', async () => {
    for (const key of keys) await cluster.put(0, key, 'v', { w: 'all' })
    cluster.cut(1)
    const found: string[] = []
    for await (const batch of cluster.at(0).node.listBuckets(labBucket.type, {})) {
      found.push(...batch.map(text))
    }
    expect(found).toEqual([text(labBucket.bucket)])
  })

  test('the preflist lists primaries even when they are unreachable', () => {
    const lists = () => keys.map((key) => cluster.at(0).node.preflist(labBucket, bytes(key)))
    const before = lists()
    cluster.cut(1)
    expect(lists()).toEqual(before)
    expect(before.flat().every(({ isPrimary }) => isPrimary)).toBe(true)
  })

  test('a job fails with preflist_exhausted when all primaries of a key are unreachable', async () => {
    cluster.cut(1)
    const [first] = cluster.names
    const key = keys.find((candidate) =>
      cluster
        .at(0)
        .node.preflist(labBucket, bytes(candidate))
        .every(({ node }) => node !== first),
    )
    const inputs = [[text(labBucket.bucket), key, null, text(labBucket.type)]]
    const map = { language: 'erlang', module: 'riak_kv_mapreduce', function: 'map_object_value' }
    const { mapReduce } = cluster.at(0).node
    const body = Buffer.from(JSON.stringify({ inputs, query: [{ map }] }))
    const run = mapReduce.start(await parseJsonJob(body, mapReduce.createTimeSlicer()))
    await expect(run.next()).rejects.toMatchObject({
      failure: { kind: 'inputs', reason: tuple(atom('error'), [atom('preflist_exhausted')]) },
    })
  })
})

describe('handoff', { timeout: testTimeoutMs }, () => {
  test('moves writes from both sides of a healed partition to the primaries and empties the fallbacks (N=3, 2 | 3 nodes)', async () => {
    cluster.cut(2)
    for (const [n, key] of keys.entries()) {
      await cluster.put(n % 2, key, 'left')
      await cluster.put(2 + (n % 3), key, 'right')
    }
    expect(await cluster.read(0, 'key-7')).toEqual(['left'])
    expect(await cluster.read(4, 'key-7')).toEqual(['right'])
    await cluster.heal()
    await vi.waitFor(
      async () => {
        for (const key of keys) {
          // Inspect the vnodes directly, since a quorum read would trigger read repair.
          await expectOnPrimaries(key, ['left', 'right'])
        }
      },
      { timeout: 60_000, interval: 200 },
    )
  })

  test('keeps every key readable while transferring partitions to two new owners', async () => {
    await cluster.close()
    cluster = await LabCluster.open({ owners: ['a@lab', 'b@lab', 'c@lab'] })
    for (const key of keys) await cluster.put(0, key, 'before')
    cluster.reown(cluster.names)
    const late = new Set<string>()
    await vi.waitFor(
      async () => {
        for (const [n, key] of keys.entries()) {
          expect(await cluster.read(n % 5, key)).not.toEqual([])
          if (n % 3 === 0 && !late.has(key)) {
            const found = await cluster.at(1).node.get(labBucket, bytes(key), {})
            const vclock = found.kind === 'found' ? found.object.vclock : []
            await cluster.put(1, key, 'meanwhile', { vclock: encodeVclock(vclock) })
            late.add(key)
          }
        }
        expect(new Set(cluster.ring().owners).size).toBe(5)
        for (const [n, key] of keys.entries()) {
          await expectOnPrimaries(key, [n % 3 === 0 ? 'meanwhile' : 'before'])
        }
      },
      { timeout: 60_000, interval: 50 },
    )
  })

  test('a future owner keeps transferred data while the ring still names the old owner', async () => {
    await cluster.close()
    cluster = await LabCluster.open({ owners: ['a@lab', 'b@lab', 'c@lab'] })
    for (const key of keys) await cluster.put(0, key, 'v', { w: 'all', dw: 'all' })
    const before = cluster.ring().owners
    cluster.reown(cluster.names, true)
    const moving = claimFresh(64, cluster.names).owners.filter((owner, id) => owner !== before[id])
    await vi.waitFor(() => expect(cluster.arrived.size).toBe(moving.length), { timeout: 60_000 })
    const countReplicas = async (): Promise<number> => {
      const found = await Promise.all(keys.map((key) => cluster.replicas(key)))
      return found.flat().length
    }
    const replicaCount = await countReplicas()
    expect(replicaCount).toBeGreaterThan(3 * keys.length)
    // Wait much longer than a fallback waits before hinted handoff.
    const seen = cluster.names.map((name) => cluster.ticks.get(name) ?? 0)
    await vi.waitFor(
      () => {
        for (const [n, name] of cluster.names.entries()) {
          expect(cluster.ticks.get(name)).toBeGreaterThan((seen[n] ?? 0) + 20)
        }
      },
      { timeout: 60_000 },
    )
    expect(await countReplicas()).toBe(replicaCount)
    cluster.settle()
    await vi.waitFor(
      async () => {
        for (const key of keys) await expectOnPrimaries(key, ['v'])
      },
      { timeout: 60_000, interval: 200 },
    )
  })
})

describe('handoff receiver', { timeout: testTimeoutMs }, () => {
  const begin = (from: number, partition: number): Promise<void> => {
    const [, receiver = ''] = cluster.names
    const { peers } = cluster.at(from)
    return peers.call(receiver, service('handoff.begin', z.int()), partition, 30_000)
  }

  test('releases the slot of a failed sender immediately', async () => {
    await cluster.close()
    cluster = await LabCluster.open({ nodes: 3, timers: { handoffConcurrency: 1 } })
    await begin(0, 5)
    await expect(begin(2, 6)).rejects.toThrow('max_concurrency')
    await cluster.kill(0)
    await begin(2, 6)
  })

  test('accepts an object whose bucket type it does not know', async () => {
    const [, holder = '', owner = ''] = cluster.names
    const partition = cluster.ring().owners.indexOf(owner)
    const at = { type: bytes('unheard'), bucket: bytes('b'), key: bytes('k') }
    await cluster.put(0, 'key', 'v')
    const found = await cluster.at(0).node.get(labBucket, bytes('key'), {})
    if (found.kind !== 'found') throw new Error('the stored object was not found')
    const settings = {
      allowMult: true,
      lastWriteWins: false,
      dvvEnabled: true,
      prune: { small: 50, big: 50, young: 20, old: 86_400 },
    }
    const put = {
      at,
      object: encodeObject(found.object),
      settings,
      startedAt: 63_962_765_518,
      isRepair: true,
    }
    const request = { id: 1, partitions: [partition], isCoordinated: false, put }
    cluster.at(0).peers.send(holder, service('vnode.put', z.unknown()), request)
    await vi.waitFor(
      async () => {
        const isStored = async (n: number) =>
          (await cluster.at(n).disk.kept.get(objectKey(partition, at))) !== undefined
        expect([await isStored(1), await isStored(2)]).toEqual([false, true])
      },
      { timeout: 60_000, interval: 50 },
    )
  })
})

describe('anti-entropy', { timeout: testTimeoutMs }, () => {
  test('restores every object on a wiped node without client reads (N=3, 5 nodes)', async () => {
    for (const key of keys) await cluster.put(0, key, 'v', { w: 'all', dw: 'all' })
    await cluster.lose(2)
    await vi.waitFor(
      async () => {
        for (const key of keys) await expectOnPrimaries(key, ['v'])
      },
      { timeout: 60_000, interval: 200 },
    )
  })

  test('writes nothing on an idle, converged cluster', async () => {
    for (const key of keys) await cluster.put(0, key, 'v', { w: 'all', dw: 'all' })
    await vi.waitFor(
      () => {
        for (const { node } of cluster.members) expect(countExchanges(node)).toBeGreaterThan(50)
      },
      { timeout: 60_000, interval: 200 },
    )
    const written = cluster.members.map(({ node }) => node.stats()['vnode_puts_total'])
    const seen = cluster.members.map(({ node }) => countExchanges(node))
    await vi.waitFor(
      () => {
        for (const [n, { node }] of cluster.members.entries()) {
          expect(countExchanges(node)).toBeGreaterThan((seen[n] ?? 0) + 20)
        }
      },
      { timeout: 60_000, interval: 200 },
    )
    expect(cluster.members.map(({ node }) => node.stats()['vnode_puts_total'])).toEqual(written)
  })
})

function countExchanges(node: EmbeddedRiakNode): number {
  return node.healing.entropyReport().reduce((sum, { repaired }) => sum + repaired.exchanges, 0)
}
