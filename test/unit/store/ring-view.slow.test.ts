import { describe, expect, test } from 'vitest'
import { limits } from '../../../src/common/limits.ts'
import { RingView } from '../../../src/store/ring/ring-view.ts'
import { fakeRing, type FakeRing } from '../../support/fake-ring.ts'

function probe(view: RingView, ring: FakeRing, explored: number = limits.ringExploredKeys) {
  const keys = view.nextKeys(explored)
  let hasMoved = false
  let isNodeDown = false
  for (const key of keys) {
    hasMoved = view.recordOwners(key, ring.preflist(key)).length > 0 || hasMoved
    const missing = ring.missing(key)
    view.recordPresence(key, missing)
    isNodeDown ||= missing > 0
  }
  return { keys, hasMoved, isNodeDown }
}

const nodeNames = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`)

describe('RingView', () => {
  test.each([
    [3, 64],
    [5, 64],
    [10, 128],
    [20, 256],
  ])(
    'discovers %i nodes on %i partitions within three probes, then covers each in every probe',
    (count, size) => {
      const nodes = nodeNames(count)
      const ring = fakeRing(size, nodes)
      const view = new RingView()
      probe(view, ring, limits.ringFirstKeys)
      probe(view, ring)
      probe(view, ring)
      expect(view.nodes()).toEqual([...nodes].sort())
      for (const node of nodes) {
        ring.down.add(node)
        expect(probe(view, ring).isNodeDown).toBe(true)
        if (count > 3) expect(view.suspects()).toContain(node)
        ring.down.delete(node)
        // Recovery is detected too.
        for (let probes = 0; view.fallbacks > 0; probes++) {
          probe(view, ring)
          expect(probes).toBeLessThan(3)
        }
      }
    },
  )

  test('detects a node that was down from the start', () => {
    const ring = fakeRing(64, nodeNames(3))
    ring.down.add('n3')
    const view = new RingView()
    expect(probe(view, ring, limits.ringFirstKeys).isNodeDown).toBe(true)
    expect(view.nodes()).toEqual(['n1', 'n2', 'n3'])
    expect(view.fallbacks).toBeGreaterThan(10)
    ring.down.clear()
    for (let probes = 0; probes < 2; probes++) probe(view, ring)
    expect(view.fallbacks).toBe(0)
    expect(view.suspects()).toEqual([])
  })

  test('identifies the failed node among five', () => {
    const ring = fakeRing(64, nodeNames(5))
    const view = new RingView()
    probe(view, ring, limits.ringFirstKeys)
    ring.down.add('n4')
    probe(view, ring, limits.ringFirstKeys)
    expect(view.suspects()).toEqual(['n4'])
  })

  test('keeps exploring a known ring until a key starts at each node', () => {
    const nodes = nodeNames(8)
    const ring = fakeRing(8, nodes)
    const view = new RingView()
    for (let at = 0; at < 40; at++) probe(view, ring, 1)
    expect(nodes.map((node) => ring.preflist(view.keyStartingAt(node) ?? '')[0]?.node)).toEqual(
      nodes,
    )
  })

  test('detects failure and recovery without preflists', () => {
    const ring = fakeRing(64, nodeNames(3))
    const view = new RingView()
    const probeWithoutPreflists = (): void => {
      for (const key of view.nextKeys(limits.ringFirstKeys))
        view.recordPresence(key, ring.missing(key))
    }
    probeWithoutPreflists()
    expect([view.nodes(), view.fallbacks, view.isSingleNode()]).toEqual([[], 0, false])
    ring.down.add('n2')
    probeWithoutPreflists()
    expect(view.fallbacks).toBeGreaterThan(0)
    ring.down.clear()
    for (let probes = 0; probes < 3; probes++) probeWithoutPreflists()
    expect(view.fallbacks).toBe(0)
  })

  test('uses at most eight keys per probe and eventually covers every partition', () => {
    const ring = fakeRing(64, nodeNames(5))
    const view = new RingView()
    const covered = new Set<number>()
    probe(view, ring, limits.ringFirstKeys)
    for (let at = 0; at < 60; at++) {
      const { keys } = probe(view, ring)
      expect(keys.length).toBeLessThanOrEqual(8)
      for (const key of keys) {
        for (const { partition } of ring.preflist(key)) {
          covered.add(partition)
        }
      }
    }
    expect(covered.size).toBe(64)
  })

  test('respects the key limit with 200 nodes and detects a failure within five probes', () => {
    const nodes = nodeNames(200)
    const ring = fakeRing(1_024, nodes)
    const view = new RingView()
    for (let at = 0; at < 100; at++) {
      expect(probe(view, ring).keys.length).toBeLessThanOrEqual(limits.ringKeysMax)
    }
    expect(view.nodes().length).toBeGreaterThan(190)
    ring.down.add(view.nodes()[77]!)
    const seen = [1, 2, 3, 4, 5].some(() => probe(view, ring).isNodeDown)
    expect(seen).toBe(true)
  })

  test('reports a change of partition owner as a move, not a failure', () => {
    const ring = fakeRing(64, nodeNames(3))
    const view = new RingView()
    for (let at = 0; at < 40; at++) probe(view, ring)
    for (let partition = 0; partition < 64; partition += 4) ring.owners[partition] = 'n4'
    const probes = [probe(view, ring), probe(view, ring)]
    expect(probes.some(({ hasMoved }) => hasMoved)).toBe(true)
    expect(probes.some(({ isNodeDown }) => isNodeDown)).toBe(false)
    expect(view.nodes()).toContain('n4')
  })
})

describe('RingView.isSingleNode', () => {
  test('is true after the first full probe of a one-node ring', () => {
    const ring = fakeRing(64, ['n1'])
    const view = new RingView()
    probe(view, ring, 8)
    expect(view.isSingleNode()).toBe(false)
    probe(view, ring, limits.ringFirstKeys)
    expect(view.isSingleNode()).toBe(true)
  })

  test('is false when two of three nodes are down', () => {
    const ring = fakeRing(64, nodeNames(3))
    ring.down.add('n2').add('n3')
    const view = new RingView()
    probe(view, ring, limits.ringFirstKeys)
    expect(view.nodes()).toEqual(nodeNames(3))
    expect(view.isSingleNode()).toBe(false)
  })

  test('becomes false when a second node joins', () => {
    const ring = fakeRing(64, ['n1'])
    const view = new RingView()
    probe(view, ring, limits.ringFirstKeys)
    for (let partition = 0; partition < 64; partition += 2) ring.owners[partition] = 'n2'
    probe(view, ring)
    expect(view.isSingleNode()).toBe(false)
  })
})
