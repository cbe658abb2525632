import { describe, expect, test } from 'vitest'
import { classifyNodes, type RingReport } from '../../../src/riak/cluster-identity.ts'

/** The report of a node whose ring is owned by `members`, round robin. */
function word(node: string, members: string, more: Partial<RingReport> = {}): RingReport {
  const names = members.split(' ')
  const owners = new Map(
    Array.from({ length: 12 }, (_, at) => [at, names[at % names.length] ?? '']),
  )
  return { node, owners, lacks: [], ...more }
}

function strangers(...words: readonly RingReport[]): readonly string[] {
  const verdicts = classifyNodes(words)
  return words.flatMap(({ node }, at) => (verdicts[at] === undefined ? [] : [node]))
}

describe('classifyNodes', () => {
  test.each([
    [
      'accepts three nodes that agree',
      [word('a', 'a b c'), word('b', 'a b c'), word('c', 'a b c')],
      [],
    ],
    [
      'excludes a single-node cluster among three nodes',
      [word('a', 'a'), word('b', 'a b c'), word('c', 'a b c')],
      ['a'],
    ],
    ['excludes a single-node cluster among two nodes', [word('a', 'a'), word('b', 'a b c')], ['a']],
    [
      'excludes a single-node cluster that used to own half the ring',
      [word('a', 'a'), word('b', 'a b')],
      ['a'],
    ],
    [
      'excludes a node of another cluster',
      [word('x', 'x y z'), word('b', 'a b'), word('a', 'a b')],
      ['x'],
    ],
    ['excludes two wiped nodes', [word('a', 'a'), word('b', 'b'), word('c', 'a b c')], ['a', 'b']],
    ['accepts the only node', [word('a', 'a')], []],
    [
      'accepts a member without partitions',
      [word('new', 'a b'), word('a', 'a b'), word('b', 'a b')],
      [],
    ],
    [
      'accepts nodes without preflists',
      [word('a', 'a', { owners: new Map() }), word('b', 'a b')],
      [],
    ],
  ])('%s', (_, words, expected) => {
    expect(strangers(...words)).toEqual(expected)
  })

  test('accepts rings that differ in a few partitions', () => {
    const before = word('a', 'a b c')
    const after = word('b', 'a b c', { owners: new Map([...before.owners, [2, 'd'], [7, 'd']]) })
    expect(strangers(before, after)).toEqual([])
  })

  test('prefers the cluster with the bucket types and data when there is no majority', () => {
    const staging = word('x', 'x y z')
    const ours = word('a', 'a b')
    expect(strangers({ ...staging, lacks: ['posts'] }, ours)).toEqual(['x'])
    expect(strangers({ ...staging, hasData: false }, { ...ours, hasData: true })).toEqual(['x'])
    expect(strangers(staging, ours)).toEqual(['a'])
  })

  test('excludes a node without the bucket types only if others have them', () => {
    const lost = { lacks: ['posts'] }
    expect(strangers(word('a', 'a b'), word('b', 'a b', lost))).toEqual(['b'])
    expect(strangers(word('a', 'a b', lost), word('b', 'a b', lost))).toEqual([])
  })

  test('explains each exclusion and lists the members', () => {
    const [alone, other] = classifyNodes([
      word('a', 'a'),
      word('x', 'x y'),
      word('b', 'a b'),
      word('c', 'a b'),
    ])
    expect(alone).toBe(
      'it is a single-node cluster, possibly after losing its disk; the others are a, b',
    )
    expect(other).toBe('it belongs to another cluster (x, y); the others are a, b')
  })
})
