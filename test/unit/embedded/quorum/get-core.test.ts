import { describe, expect, test } from 'vitest'
import {
  failThreshold,
  finalAction,
  evaluateRead,
} from '../../../../src/embedded/quorum/get-core.ts'
import type { ReadQuorum, VnodeReply } from '../../../../src/embedded/quorum/get-core.ts'
import type { ObjectValue, RiakObject } from '../../../../src/embedded/objects/riak-object.ts'

const rules = { allowMult: true, lastWriteWins: false, dvvEnabled: true }
const quorum = (overrides: Partial<ReadQuorum> = {}): ReadQuorum => ({
  n: 3,
  r: 2,
  pr: 0,
  nodeConfirms: 0,
  basicQuorum: false,
  notFoundOk: true,
  rules,
  ...overrides,
})
const actor = Uint8Array.of(1, 2, 3, 4, 5, 6, 7, 8)
function object(counter: number, isTombstone = false): RiakObject {
  const dot = { actor, counter, timestamp: 1 }
  const value: ObjectValue = {
    value: Buffer.from(isTombstone ? '' : `v${counter}`),
    isTombstone,
    vtag: `t${counter}`,
    lastModified: { seconds: counter, micros: 0 },
    dot,
  }
  return { vclock: [dot], values: [value] }
}
type Kind = 'new' | 'old' | 'dead' | 'none' | 'fail' | 'overload'
function vnodeReply(
  kind: Kind,
  partition: number,
  role: 'primary' | 'fallback' = 'primary',
): VnodeReply {
  const from = { partition, node: `n${partition}`, role }
  switch (kind) {
    case 'new':
      return { from, reply: { kind: 'object', object: object(2) } }
    case 'old':
      return { from, reply: { kind: 'object', object: object(1) } }
    case 'dead':
      return { from, reply: { kind: 'object', object: object(3, true) } }
    case 'none':
      return { from, reply: { kind: 'notfound' } }
    case 'fail':
      return { from, reply: { kind: 'failed', reason: 'disk_failure' } }
    case 'overload':
      return { from, reply: { kind: 'failed', reason: 'overload' } }
  }
}
/** Feeds in replies one at a time, and returns the first outcome and the number of replies it took. */
function run(
  q: ReadQuorum,
  kinds: readonly Kind[],
  roles: readonly ('primary' | 'fallback')[] = [],
) {
  const replies = kinds.map((kind, n) => vnodeReply(kind, n, roles[n]))
  for (let count = 1; count <= replies.length; count++) {
    const outcome = evaluateRead(q, replies.slice(0, count))
    if (outcome.kind === 'pending') continue
    const label = outcome.kind === 'error' ? outcome.text : outcome.result.kind
    return `${label} after ${count}`
  }
  return 'pending'
}

describe('read quorum', () => {
  test.each<[string, Partial<ReadQuorum>, Kind[], string]>([
    ['two equal values meet R=2', {}, ['new', 'new', 'new'], 'found after 2'],
    [
      'R=1 returns the first reply even if it is stale',
      { r: 1 },
      ['old', 'new', 'new'],
      'found after 1',
    ],
    ['R=0 still waits for one reply', { r: 0 }, ['new', 'new', 'new'], 'found after 1'],
    [
      'two notfound replies meet R=2 even if the third replica has the value',
      {},
      ['none', 'none', 'new'],
      'notfound after 2',
    ],
    [
      'R=3 finds a value that only one replica has',
      { r: 3 },
      ['none', 'none', 'new'],
      'found after 3',
    ],
    [
      'notfound_ok=false does not count a notfound reply towards R',
      { notFoundOk: false },
      ['none', 'new', 'new'],
      'found after 3',
    ],
    [
      'notfound_ok=false misses R=2 if only one replica has the value',
      { notFoundOk: false },
      ['new', 'none', 'none'],
      '{r_val_unsatisfied,2,1} after 3',
    ],
    [
      'notfound_ok=false returns notfound if no replica has the value',
      { notFoundOk: false },
      ['none', 'none', 'none'],
      'notfound after 2',
    ],
    [
      'notfound_ok=false with R=1 waits for all three notfound replies',
      { notFoundOk: false, r: 1 },
      ['none', 'none', 'none'],
      'notfound after 3',
    ],
    [
      'basic_quorum stops at a majority of notfound replies',
      { notFoundOk: false, r: 1, basicQuorum: true },
      ['none', 'none', 'new'],
      'notfound after 2',
    ],
    [
      'notfound_ok=false with R=3 stops at the first notfound reply',
      { notFoundOk: false, r: 3 },
      ['none', 'new', 'new'],
      'notfound after 1',
    ],
    ['two failed vnodes miss R=2', {}, ['fail', 'fail', 'new'], '{r_val_unsatisfied,2,0} after 2'],
    [
      'overload takes precedence over r_val_unsatisfied',
      {},
      ['new', 'overload', 'fail'],
      'overload after 3',
    ],
    ['tombstones on all replicas read as deleted', {}, ['dead', 'dead', 'dead'], 'deleted after 2'],
    [
      'a tombstone and a stale value read as deleted',
      {},
      ['old', 'dead', 'dead'],
      'deleted after 2',
    ],
    [
      'a notfound and a failure return r_val_unsatisfied instead of notfound',
      { notFoundOk: false },
      ['none', 'fail', 'new'],
      '{r_val_unsatisfied,2,0} after 2',
    ],
  ])('%s', (_, overrides, kinds, expected) => {
    expect(run(quorum(overrides), kinds)).toBe(expected)
  })

  test('PR counts only primaries and is reported before R', () => {
    const roles = ['fallback', 'fallback', 'primary'] as const
    expect(run(quorum({ pr: 1 }), ['new', 'new', 'new'], roles)).toBe('found after 3')
    expect(run(quorum({ pr: 2 }), ['new', 'new', 'new'], roles)).toBe(
      '{pr_val_unsatisfied,2,1} after 3',
    )
    expect(run(quorum({ pr: 1 }), ['none', 'none', 'fail'], roles)).toBe(
      '{pr_val_unsatisfied,1,0} after 3',
    )
  })

  test('node_confirms counts distinct nodes', () => {
    const same = (kind: Kind, partition: number): VnodeReply => {
      const { from, reply: body } = vnodeReply(kind, partition)
      return { from: { ...from, node: 'one' }, reply: body }
    }
    const q = quorum({ r: 1, nodeConfirms: 2 })
    expect(evaluateRead(q, [same('new', 0), same('new', 1)]).kind).toBe('pending')
    expect(evaluateRead(q, [same('new', 0), vnodeReply('new', 1)]).kind).toBe('result')
  })

  test('the fail threshold is N − max(R, PR) + 1, capped at a majority with basic_quorum', () => {
    expect(failThreshold(quorum({ r: 2 }))).toBe(2)
    expect(failThreshold(quorum({ r: 1, pr: 3 }))).toBe(1)
    expect(failThreshold(quorum({ r: 1, basicQuorum: true }))).toBe(2)
  })

  test('reaches the correct outcome for every combination of three replies, R, PR and flags', () => {
    const kinds: Kind[] = ['new', 'old', 'dead', 'none', 'fail']
    const choices = kinds.flatMap((a) => kinds.flatMap((b) => kinds.map((c) => [a, b, c])))
    let checked = 0
    for (const r of [1, 2, 3]) {
      for (const pr of [0, 1, 2, 3]) {
        for (const flags of [0, 1, 2, 3]) {
          const q = quorum({ r, pr, notFoundOk: flags % 2 === 0, basicQuorum: flags > 1 })
          for (const choice of choices) {
            const replies = choice.map((kind, n) => vnodeReply(kind, n))
            const outcomes = [1, 2, 3].map((count) => evaluateRead(q, replies.slice(0, count)))
            // The outcome is never pending once all vnodes have replied.
            expect(outcomes[2]?.kind).not.toBe('pending')
            for (const [at, outcome] of outcomes.entries()) {
              const ok = replies
                .slice(0, at + 1)
                .filter(
                  ({ reply: a }) => a.kind === 'object' || (a.kind === 'notfound' && q.notFoundOk),
                )
              const isMet = ok.length >= Math.max(r, pr)
              if (isMet) expect(outcome.kind).toBe('result')
              if (outcome.kind === 'result' && outcome.result.kind === 'found')
                expect(isMet).toBe(true)
              checked++
            }
          }
        }
      }
    }
    expect(checked).toBe(3 * 4 * 4 * 125 * 3)
  })
})

describe('read repair and reaping', () => {
  test('stale and absent replicas are repaired with the merged object', () => {
    const action = finalAction(quorum(), [
      vnodeReply('new', 0),
      vnodeReply('old', 1),
      vnodeReply('none', 2),
    ])
    expect(action.kind).toBe('repair')
    if (action.kind !== 'repair') return
    expect(action.stale.map(({ partition }) => partition)).toEqual([1, 2])
    expect(action.object.values[0]?.vtag).toBe('t2')
  })

  test('a replica with the same clock but a missing sibling is repaired', () => {
    const both = { vclock: object(2).vclock, values: [...object(1).values, ...object(2).values] }
    const other = vnodeReply('new', 1)
    const action = finalAction(quorum(), [
      ...[vnodeReply('new', 0), { ...other, reply: { kind: 'object', object: both } as const }],
    ])
    if (action.kind !== 'repair') throw new Error('expected a repair action')
    expect(action.stale.map(({ partition }) => partition)).toEqual([0])
    expect(action.object).toEqual(both)
  })

  test.each<[string, Kind[], string]>([
    ['equal replicas are left alone', ['new', 'new', 'new'], 'none'],
    ['an absent object is never repaired', ['none', 'none', 'none'], 'none'],
    ['a vnode that failed is not repaired', ['new', 'new', 'fail'], 'none'],
    ['a tombstone is repaired like any other object', ['dead', 'dead', 'none'], 'repair'],
    ['a tombstone on all primaries is reaped', ['dead', 'dead', 'dead'], 'reap'],
    [
      'a tombstone confirmed by only two of three primaries is not reaped',
      ['dead', 'dead', 'fail'],
      'none',
    ],
  ])('%s', (_, kinds, expected) => {
    expect(
      finalAction(
        quorum(),
        kinds.map((kind, n) => vnodeReply(kind, n)),
      ).kind,
    ).toBe(expected)
  })

  test('a tombstone on a fallback is not reaped', () => {
    const replies = [
      vnodeReply('dead', 0),
      vnodeReply('dead', 1),
      vnodeReply('dead', 2, 'fallback'),
    ]
    expect(finalAction(quorum(), replies).kind).toBe('none')
  })
})
