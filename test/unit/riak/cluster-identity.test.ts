import { describe, expect, test } from 'vitest'
import { classifyNodes, type RingReport } from '../../../src/riak/cluster-identity.ts'

/** The report of a node whose ring is owned by `members`, round robin. */
function report(node: string, members: string, more: Partial<RingReport> = {}): RingReport {
  const names = members.split(' ')
  const owners = new Map(
    Array.from({ length: 12 }, (_, at) => [at, names[at % names.length] ?? '']),
  )
  return { node, owners, lacks: [], ...more }
}

function excludedNodes(...reports: readonly RingReport[]): readonly string[] {
  const verdicts = classifyNodes(reports)
  return reports.flatMap(({ node }, at) => (verdicts[at] === undefined ? [] : [node]))
}

describe('classifyNodes', () => {
  test.each([
    [
      'accepts three nodes that agree',
      [report('a', 'a b c'), report('b', 'a b c'), report('c', 'a b c')],
      [],
    ],
    [
      'excludes a single-node cluster among three nodes',
      [report('a', 'a'), report('b', 'a b c'), report('c', 'a b c')],
      ['a'],
    ],
    [
      'excludes a single-node cluster among two nodes',
      [report('a', 'a'), report('b', 'a b c')],
      ['a'],
    ],
    [
      'excludes a single-node cluster that used to own half the ring',
      [report('a', 'a'), report('b', 'a b')],
      ['a'],
    ],
    [
      'excludes a node of another cluster',
      [report('x', 'x y z'), report('b', 'a b'), report('a', 'a b')],
      ['x'],
    ],
    [
      'excludes two wiped nodes',
      [report('a', 'a'), report('b', 'b'), report('c', 'a b c')],
      ['a', 'b'],
    ],
    [
      'accepts a node whose ring lacks the transfers to new members',
      [report('a', 'a b c d e'), report('b', 'a b c d e'), report('c', 'a b c')],
      [],
    ],
    [
      'accepts a node whose ring lacks the replacement of a member',
      [report('a', 'a b d'), report('b', 'a b c')],
      [],
    ],
    [
      'excludes a node that has joined another cluster under its old name',
      [report('a', 'a b c'), report('b', 'a b c'), report('c', 'x c')],
      ['c'],
    ],
    ['accepts the only node', [report('a', 'a')], []],
    [
      'accepts a member without partitions',
      [report('new', 'a b'), report('a', 'a b'), report('b', 'a b')],
      [],
    ],
    [
      'accepts nodes without preflists',
      [report('a', 'a', { owners: new Map() }), report('b', 'a b')],
      [],
    ],
  ])('%s', (_, reports, expected) => {
    expect(excludedNodes(...reports)).toEqual(expected)
  })

  test('accepts rings that differ in a few partitions', () => {
    const before = report('a', 'a b c')
    const after = report('b', 'a b c', { owners: new Map([...before.owners, [2, 'd'], [7, 'd']]) })
    expect(excludedNodes(before, after)).toEqual([])
  })

  test('accepts two members that cannot reach each other', () => {
    const without = (node: string, unreachable: string) => {
      const owners = [...report(node, 'a b c').owners].filter(([, owner]) => owner !== unreachable)
      return report(node, 'a b c', { owners: new Map(owners) })
    }
    expect(excludedNodes(without('a', 'c'), without('c', 'a'))).toEqual([])
  })

  test('prefers the cluster with the bucket types and data when there is no majority', () => {
    const staging = report('x', 'x y z')
    const ours = report('a', 'a b')
    expect(excludedNodes({ ...staging, lacks: ['posts'] }, ours)).toEqual(['x'])
    expect(excludedNodes({ ...staging, hasData: false }, { ...ours, hasData: true })).toEqual(['x'])
    expect(excludedNodes(staging, ours)).toEqual(['a'])
  })

  test('excludes a node without the bucket types only if others have them', () => {
    const lost = { lacks: ['posts'] }
    expect(excludedNodes(report('a', 'a b'), report('b', 'a b', lost))).toEqual(['b'])
    expect(excludedNodes(report('a', 'a b', lost), report('b', 'a b', lost))).toEqual([])
  })

  test('explains each exclusion and lists the members', () => {
    const [alone, other] = classifyNodes([
      report('a', 'a'),
      report('x', 'x y'),
      report('b', 'a b'),
      report('c', 'a b'),
    ])
    expect(alone).toBe(
      'it is a single-node cluster, possibly after losing its disk; the others are a, b',
    )
    expect(other).toBe('it belongs to another cluster (x, y); the others are a, b')
  })
})
