/** Which primaries confirm a value for the newsletter, after each sequence of observations. */

import { expect, test } from 'vitest'

import { limits } from '../../../src/common/limits.ts'
import type { ClusterEvent } from '../../../src/store/objects/cluster-history.ts'
import { ClusterState } from '../../../src/store/objects/cluster-state.ts'
import { ReplicaReader } from '../../../src/store/objects/replica-reader.ts'
import { FailureGossip } from '../../../src/store/ring/failure-gossip.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { memoryRiak } from '../../support/open-blog.ts'

type Step = ClusterEvent & { readonly ageMs?: number }

const at = { type: 'sites', bucket: 'blog', key: 'newsletter' }
const probe = (...down: string[]): Step => ({
  kind: 'probed',
  isOneNode: false,
  isResponsive: true,
  down,
})
const forLong = (step: Step) => Array<Step>(limits.unsettledMs / limits.ringPollMs + 1).fill(step)
const inTurn = [probe('a'), probe(), probe('b'), probe()]
const moved: Step = { kind: 'moved', nodes: ['a', 'b', 'c'] }
const report = { nodes: ['a', 'b'], isRemote: true } as const

function observe(steps: readonly Step[], key = { owners: ['a', 'a', 'b'], nodeCount: 3 }) {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const cluster = new ClusterState({ riak, clock, isSingleNode: false })
  cluster.attachMonitor({
    probeSince: () => Promise.resolve(true),
    findOwners: () => Promise.resolve(key),
    checkDisksSince: () => Promise.resolve(true),
  })
  for (const step of [probe(), ...steps]) {
    clock.advance(limits.ringPollMs)
    if (step.kind === 'probed' && step.down.length > 0) cluster.record({ kind: 'failed' })
    cluster.record(step, step.ageMs)
  }
  return { riak, clock, cluster }
}

test.each<[string, Step[], 'all' | number]>([
  ['one node has been down for five minutes', forLong(probe('a')), 1],
  ['nodes have failed in turn', inTurn, 'all'],
  [
    'another server saw nodes fail in turn',
    [...inTurn, { kind: 'nodes-failed', ...report }],
    'all',
  ],
  ['partitions have moved', [moved], 'all'],
  ['an overlap is five minutes old', [probe('a', 'b'), ...forLong(probe()), moved], 'all'],
])('only a mail read can confirm a value if %s', async (_situation, steps, pr) => {
  const { cluster } = observe(steps)
  expect(await cluster.primaryQuorum(at, 'mail')).toBe(pr)
  expect(await cluster.primaryQuorum(at)).toBeUndefined()
})

test.each<[string, Step[]]>([
  ['an owner has just failed', [probe('a')]],
  ['two nodes have been down for five minutes', forLong(probe('a', 'c'))],
  ['two nodes were down together', [probe('a', 'b'), probe()]],
  ['no probe separates two failures', [probe('a'), probe('b'), probe()]],
  [
    'a node reconnected while another was down',
    [probe('a'), { kind: 'nodes-failed', nodes: ['b'] }, probe()],
  ],
  ['another server reports an overlap', [moved, { kind: 'overlap-reported', ...report }]],
  [
    'nodes failed before this server started',
    [moved, { kind: 'nodes-failed', ...report, ageMs: 60_000 }],
  ],
  ['a failure is not traced to a node', [{ kind: 'failed' }]],
  ['a node has lost data', [...inTurn, { kind: 'disks-checked', incompleteNodes: ['b'] }]],
])('a mail read cannot confirm a value if %s', async (_situation, steps) => {
  expect(await observe(steps).cluster.primaryQuorum(at, 'mail')).toBeUndefined()
})

test.each([
  { owners: ['a', 'a', 'b'], nodeCount: 2 },
  { owners: ['a', 'a', 'a'], nodeCount: 3 },
])('a mail read needs a majority for the owners $owners among $nodeCount nodes', async (key) => {
  for (const steps of [inTurn, forLong(probe('a'))])
    expect(await observe(steps, key).cluster.primaryQuorum(at, 'mail')).toBeUndefined()
})

test.each([
  {
    situation: 'failed together',
    agesMs: { 'node/a': 9, 'node/b': 9, 'many/a': 9, 'many/b': 9 },
    pr: undefined,
  },
  { situation: 'failed in turn', agesMs: { 'node/a': 9_000, 'node/b': 9 }, pr: 'all' },
  {
    situation: 'exchanged partitions',
    agesMs: { 'node/a': 9, 'node/b': 9, 'move/a': 9, 'move/b': 9 },
    pr: 'all',
  },
])(
  'the mail quorum is $pr if another server reports nodes that $situation',
  async ({ agesMs, pr }) => {
    const { clock, cluster } = observe([probe(), probe()])
    const marks = new Map(
      Object.entries({ mark: 9, ...agesMs }).map(([name, ageMs]) => [name, clock.nowMs() - ageMs]),
    )
    await new FailureGossip({
      clock,
      cluster,
      failures: { read: () => Promise.resolve(marks), raise: () => Promise.resolve() },
      readNodeTimeMs: () => Promise.resolve(undefined),
    }).exchange()
    expect(await cluster.primaryQuorum(at, 'mail')).toBe(pr)
  },
)

test('the weaker evidence of a mail read confirms a value, but not its absence', async () => {
  for (const steps of [inTurn, [moved], forLong(probe('a'))]) {
    const ports = observe(steps)
    const read = (purpose: 'mail' | 'latest') =>
      new ReplicaReader(ports).read(at, { purpose, provesAbsence: true })
    expect(await read('mail')).toEqual({ status: 'unknown' })
    await ports.riak.put(at, { value: Buffer.from('{}'), contentType: 'application/json' })
    expect(await read('mail')).toMatchObject({ isConfirmed: true })
    expect(await read('latest')).toMatchObject({ isConfirmed: false })
  }
})
