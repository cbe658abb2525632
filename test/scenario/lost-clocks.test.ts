/**
 * When a vnode loses its vector clock, a new acknowledged write must never appear already superseded (kv679).
 *
 * Source: basho/riak_test kv679_dataloss, kv679_dataloss_fb, kv679_dataloss_fb2.
 */

import { expect, test } from 'vitest'
import type { RiakObject } from '../../src/embedded/objects/riak-object.ts'
import type { Attempt } from '../support/lab-history.ts'
import { expectAccounted } from '../support/lab-invariants.ts'
import { SmallCluster, siblingTexts } from '../support/small-cluster.ts'

const two = { nodes: ['a', 'b', 'c', 'd', 'e'], props: { n_val: 2 } }

test('22 kv679_dataloss_fb2: the last write survives a wiped primary and fallbacks returning one by one (N=2, 5 nodes)', async () => {
  const cluster = await SmallCluster.open(two)
  const [first, second] = cluster.preflist('k').map(({ node }) => node) as [string, string]
  const fallback = (): string => cluster.preflist('k').find(({ role }) => role === 'fallback')!.node

  cluster.stop(second)
  const early = fallback()
  const alice = await cluster.put('k', 'alice', undefined, { by: first, dw: 2 })
  cluster.stop(early)
  const later = fallback()
  expect(later).not.toBe(early)
  const bob = await cluster.put('k', 'bob', alice, { by: first, dw: 2 })
  await cluster.put('k', 'charlie', bob, { by: first, dw: 2 })
  cluster.stop(later)

  // Switch to the other side of the partition.
  cluster.stop(first)
  cluster.up(second)
  const other = fallback()
  await cluster.put('k', 'dave', undefined, { by: second, dw: 2 })

  await cluster.wipe(first)
  cluster.up(first)
  await cluster.handOff(other, 'k')
  cluster.up(early)
  await cluster.handOff(early, 'k')
  const found = await cluster.get('k', { r: 2 })
  await cluster.settle()
  if (found.kind !== 'found') throw new Error('expected to find dave')
  await cluster.put('k', 'emma', found.object, { by: first, dw: 2 })

  cluster.up(later)
  expect(siblingTexts(await cluster.converged('k'))).toEqual(['charlie', 'emma'])
})

/** Records a client's writes for the final check. */
function writer(cluster: SmallCluster) {
  const attempts: Attempt[] = []
  const put = async (text: string, by: string, context?: RiakObject): Promise<RiakObject> => {
    const acknowledged = await cluster.put('k', text, context, { by, dw: 2 })
    attempts.push({ key: 'k', text, replaces: siblingTexts(context), acknowledged })
    await cluster.settle()
    return acknowledged
  }
  return { attempts, put }
}

test.each([
  ['its objects', false],
  ['its objects and the ids of its vnodes', true],
])(
  '20 kv679_dataloss: when a coordinator repeatedly loses %s, writes without a context survive as siblings',
  async (_, forget) => {
    const cluster = await SmallCluster.open({ nodes: ['a', 'b', 'c', 'd', 'e'] })
    const { attempts, put } = writer(cluster)
    const by = cluster.preflist('k')[0]!.node
    const written: string[] = []
    for (let round = 0; round < 5; round++) {
      for (const text of [`early ${round}`, `late ${round}`]) {
        await put(text, by)
        written.push(text)
      }
      await cluster.wipe(by, forget)
    }
    await put('last', by)
    const converged = await cluster.converged('k')
    expect(siblingTexts(converged).toSorted()).toEqual([...written, 'last'].toSorted())
    expectAccounted('k', attempts, converged?.values ?? [])
  },
)

test.each([
  ['eventually return', false],
  ['are lost', true],
])(
  '21 kv679_dataloss_fb: writes to recovered primaries survive when the crashed fallbacks %s',
  async (_, areLost) => {
    const nodes = ['a', 'b', 'c', 'd', 'e', 'f', 'g']
    const cluster = await SmallCluster.open({ nodes, ringSize: 16 })
    const { attempts, put } = writer(cluster)
    const primaries = cluster.preflist('k').map(({ node }) => node)
    const first = await put('first', primaries[0]!)
    for (const node of primaries) cluster.stop(node)
    const fallbacks = cluster.preflist('k').map(({ node }) => node)
    expect(new Set([...primaries, ...fallbacks]).size).toBe(6)
    // The first write uses the context from before the outage, and the second uses the current one.
    const onFallbacks = await put('on fallbacks', fallbacks[0]!, first)
    await put('again', fallbacks[0]!, onFallbacks)
    for (const node of fallbacks) cluster.crash(node)
    for (const node of primaries) await cluster.restart(node)
    await put('beside', primaries[0]!)
    const found = await cluster.get('k', { r: 3 })
    if (found.kind !== 'found') throw new Error('expected the object on the primaries')
    expect(siblingTexts(found.object)).toEqual(['beside', 'first'])
    await put('after', primaries[0]!, found.object)
    for (const node of fallbacks) {
      await cluster.restart(node)
      if (areLost) await cluster.wipe(node, true)
    }
    const converged = await cluster.converged('k')
    expect(siblingTexts(converged)).toEqual(areLost ? ['after'] : ['after', 'again'])
    if (!areLost) expectAccounted('k', attempts, converged?.values ?? [])
  },
)
