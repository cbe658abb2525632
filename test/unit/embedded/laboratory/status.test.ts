import { describe, expect, test } from 'vitest'
import type { NodeReport, DiscoveredNode } from '../../../../src/embedded/commands/node-report.ts'
import { drawNodes } from '../../../../src/embedded/laboratory/status.ts'

const names = [1, 2, 3, 4, 5].map((id) => `dev${id}@127.0.0.1`)
const shares = [13, 13, 13, 13, 12]

function nodeAt(id: number, overrides: Partial<NodeReport> = {}): DiscoveredNode {
  const name = names[id - 1] ?? ''
  const report: NodeReport = {
    name,
    claimant: names[0] ?? '',
    isReady: true,
    cut: [],
    lagMs: 0,
    blocked: [],
    responseDelayMs: 0,
    droppedResponses: 0,
    bucketTypes: [],
    transfers: 0,
    members: names.map((member, n) => {
      const partitions = shares[n] ?? 0
      return { name: member, status: 'valid', partitions, next: partitions, isUp: true }
    }),
    owners: names.flatMap((owner, n) => Array.from({ length: shares[n] ?? 0 }, () => owner)),
    hints: 0,
    hintsFor: [],
    active: [],
    ...overrides,
  }
  const at = (port: number) => ({ host: '127.0.0.1', port })
  const file = {
    ...({ pid: 4_194_300 + id, name, lifetime: 'server', program: 'ringpost riak start' } as const),
    pb: at(8_007 + 10 * id),
    http: at(8_008 + 10 * id),
    control: { ...at(40_000), secret: 'x' },
  }
  return { name, state: 'up', file, report }
}

const unavailableNode = (state: 'down' | 'paused', id: number): DiscoveredNode => {
  const { name, file } = nodeAt(id)
  return { name, state, file: state === 'down' ? undefined : file, report: undefined }
}

const draw = (nodes: readonly DiscoveredNode[]): readonly string[] =>
  drawNodes(nodes, (args) => `ringpost riak ${args}`)

describe('riak status', () => {
  test('shows a healthy five-node cluster', () => {
    expect(draw([1, 2, 3, 4, 5].map((id) => nodeAt(id)))).toEqual([
      'node  state    ring  hints    pb  http  process',
      'dev1  up     20.3 %      0  8017  8018  4194301',
      'dev2  up     20.3 %      0  8027  8028  4194302',
      'dev3  up     20.3 %      0  8037  8038  4194303',
      'dev4  up     20.3 %      0  8047  8048  4194304',
      'dev5  up     18.8 %      0  8057  8058  4194305',
      '',
      '5 members, 5 up; all agree on the ring; claimant: dev1',
      'no ownership transfers',
      'no hints awaiting handoff',
    ])
  })

  test('fits down, paused, lagging, partitioned and joining nodes in 80 columns', () => {
    const joining = {
      members: nodeAt(1).report!.members.map((member, n) =>
        n === 4 ? { ...member, status: 'joining', partitions: 0 } : member,
      ),
      transfers: 12,
    }
    const [one = '', two = ''] = names
    const active = [{ kind: 'ownership', partition: 3, to: names[4] ?? '', objects: 9 }]
    const withHints = { hints: 24, hintsFor: [names[3] ?? '', names[2] ?? ''] }
    const lines = draw([
      nodeAt(1, { ...joining, cut: [two], lagMs: 300 }),
      nodeAt(2, { ...joining, cut: [one], ...withHints, active }),
      unavailableNode('paused', 3),
      unavailableNode('down', 4),
      nodeAt(5, joining),
    ])
    expect(lines).toEqual([
      'node  state          ring    next  hints    pb  http  process',
      'dev1  up           20.3 %  20.3 %      0  8017  8018  4194301',
      'dev2  up           20.3 %  20.3 %     24  8027  8028  4194302',
      'dev3  paused       20.3 %  20.3 %         8037  8038  4194303',
      'dev4  down         20.3 %  20.3 %',
      'dev5  up, joining   0.0 %  18.8 %      0  8057  8058  4194305',
      '',
      '5 members, 3 up; all agree on the ring; claimant: dev1',
      '12 partitions moving to a new owner (1 transfer in progress)',
      'hints: 24 partitions held for dev3, dev4',
      '',
      'Faults and how to fix them:',
      '  no connection between dev1 and dev2: ringpost riak heal',
      '  dev1 has 300 ms of lag: ringpost riak lag dev1 0',
      '  dev3 is paused: ringpost riak resume dev3',
      '  dev4 is down: ringpost riak start dev4',
    ])
    for (const line of lines) expect(line.length).toBeLessThanOrEqual(80)
  })
  test('shows a standalone node as a non-member, with the command to join', () => {
    const { members } = nodeAt(1).report!
    const three = { members: members.slice(0, 3) }
    const alone = nodeAt(4, { members: members.slice(3, 4), claimant: names[3]! })
    const lines = draw([alone, ...[1, 2, 3].map((id) => nodeAt(id, three))])
    expect(lines).toContain('dev4  up, non-member              0  8047  8048  4194304')
    expect(lines).toContain('3 members, 3 up; all agree on the ring; claimant: dev1')
    expect(lines.at(-1)).toBe(
      '  dev4 is standalone: ringpost riak admin --node dev4 cluster join dev1',
    )
  })

  test('reports a network partition once, even if some nodes do not respond', () => {
    const left = names.slice(0, 2)
    const right = names.slice(2)
    const lines = draw([
      ...[1, 2].map((id) => nodeAt(id, { cut: right })),
      nodeAt(3, { cut: left }),
      ...[4, 5].map((id) => unavailableNode('paused', id)),
    ])
    expect(lines.filter((line) => line.includes('no connection'))).toEqual([
      '  no connection between dev1, dev2 and dev3, dev4, dev5: ringpost riak heal',
    ])
  })
})
