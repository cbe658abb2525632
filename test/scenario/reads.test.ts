/** Reads and read repair with missing or stale replicas. */

import { expect, test } from 'vitest'
import { SmallCluster, siblingTexts } from '../support/small-cluster.ts'

const nodes = ['a', 'b', 'c', 'd', 'e']

test.each([0, 1, 2])(
  '18 not found: when wiped replica %i responds first, notfound_ok=false finds the value, while true misses it and repairs it',
  async (fresh) => {
    const cluster = await SmallCluster.open({ nodes })
    const empty = cluster.preflist('k')[fresh]!
    await cluster.put('k', 'v', undefined, { dw: 3 })
    await cluster.wipe(empty.node)
    const delayed: (() => void)[] = []
    cluster.carry = ({ from, kind }, deliver) => {
      if (kind === 'answer' && from !== empty.node) delayed.push(deliver)
      else deliver()
    }
    // Read through a node without a local replica, which would always respond first.
    const by = nodes.find((node) => cluster.preflist('k').every((vnode) => vnode.node !== node))!
    const read = async (notFoundOk: boolean): Promise<readonly string[]> => {
      const reading = cluster.get('k', { by, r: 1, notFoundOk })
      await cluster.settle()
      for (const deliver of delayed.splice(0)) deliver()
      const found = await reading
      await cluster.settle()
      return found.kind === 'found' ? siblingTexts(found.object) : [found.kind]
    }
    expect(await read(true)).toEqual(['notfound'])
    expect(siblingTexts(await cluster.stored(empty, 'k'))).toEqual(['v'])
    await cluster.wipe(empty.node)
    expect(await read(false)).toEqual(['v'])
    expect(await read(true)).toEqual(['v'])
    cluster.carry = (_, deliver) => deliver()
    expect(siblingTexts(await cluster.converged('k'))).toEqual(['v'])
  },
)

test.each([
  ['was lost', 0],
  ['was lost', 1],
  ['was lost', 2],
  ['is stale', 0],
  ['is stale', 1],
  ['is stale', 2],
])(
  '19 read repair: one read repairs a replica that %s (%i), and later reads write nothing',
  async (fault, replicaIndex) => {
    const cluster = await SmallCluster.open({ nodes })
    const primaries = cluster.preflist('k')
    const faulty = primaries[replicaIndex]!
    const by = primaries[(replicaIndex + 1) % 3]!.node
    const first = await cluster.put('k', 'yesterday', undefined, { by, dw: 3 })
    if (fault === 'was lost') {
      await cluster.put('k', 'today', first, { by, dw: 3 })
      await cluster.wipe(faulty.node)
    } else {
      cluster.carry = ({ to }, deliver) => {
        if (to !== faulty.node) deliver()
      }
      await cluster.put('k', 'today', first, { by, dw: 2 })
      cluster.carry = (_, deliver) => deliver()
    }
    await cluster.get('k', { by, r: 1 })
    await cluster.settle()
    const held = await Promise.all(primaries.map((vnode) => cluster.bytes(vnode, 'k')))
    expect(held).toEqual([held[0], held[0], held[0]])
    expect(siblingTexts(await cluster.stored(faulty, 'k'))).toEqual(['today'])
    expect(cluster.repaired).toBe(1)
    for (const node of nodes) await cluster.get('k', { by: node, r: 3 })
    await cluster.settle()
    expect(cluster.repaired).toBe(1)
    expect(siblingTexts(await cluster.converged('k'))).toEqual(['today'])
  },
)
