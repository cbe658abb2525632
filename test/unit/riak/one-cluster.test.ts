import { describe, expect, test } from 'vitest'
import { classifyNodes, type RingReport } from '../../../src/riak/cluster-identity.ts'

/** A node called `node`, for whom these own the partitions in turn. */
function word(node: string, members: string, more: Partial<RingReport> = {}): RingReport {
  const names = members.split(' ')
  const owners = new Map(
    Array.from({ length: 12 }, (_, at) => [at, names[at % names.length] ?? '']),
  )
  return { node, owners, lacks: [], ...more }
}

/** Who is kept out. */
function strangers(...words: readonly RingReport[]): readonly string[] {
  const verdicts = classifyNodes(words)
  return words.flatMap(({ node }, at) => (verdicts[at] === undefined ? [] : [node]))
}

describe('which nodes are of one cluster', () => {
  test.each([
    ['three that agree', [word('a', 'a b c'), word('b', 'a b c'), word('c', 'a b c')], []],
    ['one that knows only itself', [word('a', 'a'), word('b', 'a b c'), word('c', 'a b c')], ['a']],
    ['of two, the one that knows only itself', [word('a', 'a'), word('b', 'a b c')], ['a']],
    ['the same, where it owned half of everything', [word('a', 'a'), word('b', 'a b')], ['a']],
    ['one of another cluster', [word('x', 'x y z'), word('b', 'a b'), word('a', 'a b')], ['x']],
    [
      'two emptied ones, each alone',
      [word('a', 'a'), word('b', 'b'), word('c', 'a b c')],
      ['a', 'b'],
    ],
    ['one alone: there is nothing to compare', [word('a', 'a')], []],
    [
      'a member without partitions yet',
      [word('new', 'a b'), word('a', 'a b'), word('b', 'a b')],
      [],
    ],
    ['nodes that show no preflists', [word('a', 'a', { owners: new Map() }), word('b', 'a b')], []],
  ])('%s', (_, words, expected) => {
    expect(strangers(...words)).toEqual(expected)
  })

  test('a ring that has just changed in a few partitions is the same cluster’s: who joins or leaves is used', () => {
    const before = word('a', 'a b c')
    const after = word('b', 'a b c', { owners: new Map([...before.owners, [2, 'd'], [7, 'd']]) })
    expect(strangers(before, after)).toEqual([])
  })

  test('without a majority the one with our bucket types and data is ours, however large the other', () => {
    const staging = word('x', 'x y z')
    const ours = word('a', 'a b')
    expect(strangers({ ...staging, lacks: ['posts'] }, ours)).toEqual(['x'])
    expect(strangers({ ...staging, hasData: false }, { ...ours, hasData: true })).toEqual(['x'])
    expect(strangers(staging, ours)).toEqual(['a'])
  })

  test('one that lost its bucket types is kept out though its ring is whole; where nobody has them, nobody is', () => {
    const lost = { lacks: ['posts'] }
    expect(strangers(word('a', 'a b'), word('b', 'a b', lost))).toEqual(['b'])
    expect(strangers(word('a', 'a b', lost), word('b', 'a b', lost))).toEqual([])
  })

  test('the reason says what it is, and who the others are', () => {
    const [alone, other] = classifyNodes([
      word('a', 'a'),
      word('x', 'x y'),
      word('b', 'a b'),
      word('c', 'a b'),
    ])
    expect(alone).toBe(
      'it is a cluster of its own, as a node is whose disk was emptied; the others are a, b',
    )
    expect(other).toBe('it is of another cluster (x, y); the others are a, b')
  })
})
