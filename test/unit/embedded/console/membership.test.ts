import { describe, expect, test } from 'vitest'
import { runConsole, type ConsoleNode } from '../../../../src/embedded/console/console.ts'
import type { ClaimantError } from '../../../../src/embedded/ring/staged-changes.ts'
import type { Plan } from '../../../../src/embedded/ring/claimant.ts'
import type { RingState } from '../../../../src/embedded/ring/ring-state.ts'
import { readAdminCapture, normaliseLineOrder } from '../../../support/admin-captures.ts'
import { dev, buildPlan, buildRing, transitionTo } from '../../../support/captured-rings.ts'
import { consoleNode, type MockResponses } from '../../../support/console-node.ts'

interface MockState extends Omit<MockResponses, 'transfers'> {
  readonly self?: number
  /** The number of partitions awaiting handoff per node, or `undefined` if the node is unreachable. */
  readonly waiting?: readonly (readonly [number, number | undefined])[]
}

function createMockNode(
  ring: RingState,
  { self = 1, waiting = [], ...state }: MockState,
): ConsoleNode {
  const reports = waiting.map(([id, count]) => {
    const held = Array.from({ length: count ?? 0 }, (_, partition) => ({ partition, to: '' }))
    return [dev(id), count === undefined ? undefined : { active: [], waiting: held }] as const
  })
  const transfers = new Map([[dev(self), { active: [], waiting: [] }], ...reports])
  return consoleNode(dev(self), ring, { transfers, limits: [1, 2, 3].map(dev), ...state })
}

async function replay(name: string, node: ConsoleNode): Promise<void> {
  const captured = readAdminCapture(name)
  const result = await runConsole(node, captured.argv)
  expect(normaliseLineOrder(result.stdout)).toEqual(normaliseLineOrder(captured.stdout))
  expect(result.exitCode).toBe(captured.exitCode)
}

const refused = (reason: ClaimantError): MockState => ({ ask: { kind: 'refused', reason } })
const planned = (plan: Plan): MockState => ({ ask: { kind: 'planned', plan } })
const three = buildRing({ owners: [1, 2, 3] })
const withFour = buildRing({ owners: [1, 2, 3], statuses: { 4: 'joining' } })
const five = buildRing({ owners: [1, 2, 3, 5, 4] })
const alone = buildRing({ owners: [1] })

describe('cluster command output matches a captured riak-admin', () => {
  const rack = { 1: 'rack1', 2: 'rack2' }
  const captures: readonly (readonly [string, RingState, MockState?])[] = [
    ['admin-cluster/01-join-dev2', alone, { self: 2 }],
    ['admin-cluster/03-join-again', three, { join: 'not-single-node' }],
    ['admin-cluster/03-join-already', three, { join: 'self-join' }],
    [
      'admin-cluster/04-member-status-staged',
      buildRing({ owners: [1], statuses: { 2: 'joining', 3: 'joining' } }),
    ],
    [
      'admin-cluster/05-cluster-status-staged',
      buildRing({ owners: [1], statuses: { 2: 'joining', 3: 'joining' } }),
    ],
    ['admin-cluster/06-commit-before-plan', three, refused('nothing-planned')],
    ['admin-cluster/08-commit', three],
    [
      'admin-cluster/09-member-status-during',
      buildRing({
        owners: [1, 2, 3],
        moves: [
          [1, 2, 21],
          [1, 3, 21],
        ],
      }),
    ],
    [
      'admin-cluster/13-cluster-status-during',
      buildRing({
        owners: [1, 2, 3],
        moves: [
          [1, 2, 21],
          [1, 3, 21],
        ],
      }),
    ],
    [
      'admin-cluster/11-transfers-during',
      three,
      {
        waiting: [
          [1, 0],
          [2, 64],
          [3, 64],
        ],
      },
    ],
    ['admin-cluster/14-ringready', three],
    ['admin-cluster/15-member-status', three],
    ['admin-cluster/16-ring-status', three],
    ['admin-cluster/17-transfers', three],
    ['admin-cluster/18-cluster-status', three],
    ['admin-cluster/24-partition-count', three],
    ['admin-cluster/19-handoff-summary', three, { waiting: [2, 3].map((id) => [id, 0]) }],
    ['admin-cluster/28-transfer-limit', three],
    ['admin-cluster/29-handoff-details', three],
    ['admin-cluster/30-show', three, { self: 3, limits: [dev(3)] }],
    ['admin-cluster/31-set-all', three],
    ['admin-cluster/33-ensemble', three],
    ['admin-down/01-member-status', three],
    ['admin-down/02-ring-status', three, { survey: { down: [dev(3)] } }],
    ['admin-down/03-ringready', three, { survey: { down: [dev(3)] } }],
    ['admin-down/04-cluster-status', three, { survey: { down: [dev(3)] } }],
    [
      'admin-down/05-transfers',
      three,
      {
        waiting: [
          [1, 5],
          [2, 3],
          [3, undefined],
        ],
      },
    ],
    ['admin-down/07-mark-down', three],
    ['admin-down/08-member-status-down', buildRing({ owners: [1, 2, 3], statuses: { 3: 'down' } })],
    [
      'admin-down/09-ring-status-down',
      buildRing({ owners: [1, 2, 3], statuses: { 3: 'down' } }),
      { survey: { down: [dev(3)] } },
    ],
    [
      'admin-down/10b-cluster-status-down',
      buildRing({ owners: [1, 2, 3], statuses: { 3: 'down' } }),
      { survey: { down: [dev(3)] } },
    ],
    ['admin-membership/100-plan-nothing', three, planned(buildPlan([]))],
    ['admin-membership/102-clear-nothing', three],
    ['admin-membership/103-join-unreachable', three, { join: 'not-reachable' }],
    ['admin-membership/105-join-noarg', three],
    ['admin-membership/106-join-noathost', three, { self: 4 }],
    ['admin-membership/112-member-status-staged', withFour],
    ['admin-membership/113-ring-status-staged', withFour],
    ['admin-membership/114-cluster-status-staged', withFour],
    ['admin-membership/119-commit-changed-plan', three, refused('plan-changed')],
    ['admin-membership/136-member-status-after', five],
    ['admin-membership/140-ringready', five],
    ['admin-membership/144-partition-count-node', five],
    ['admin-membership/147-partition-bad', five],
    ['admin-membership/148-partition-badindex', five],
    ['admin-membership/149-partition-noarg', five],
    ['admin-membership/14a-partitions-nonode', five],
    ['admin-membership/14b-partition-count-nonode', five],
    ['admin-membership/14c-partition-abc', five],
    ['admin-membership/14d-cluster-status-csv', five],
    ['admin-membership/150-leave-nonmember', five, refused('not-member')],
    ['admin-membership/151-leave', five],
    [
      'admin-membership/157-member-status-after',
      buildRing({ owners: [1, 2, 3, 5], statuses: { 4: 'leaving' } }),
    ],
    [
      'admin-membership/159-cluster-status-after',
      buildRing({ owners: [1, 2, 3, 5], statuses: { 4: 'leaving' } }),
    ],
    ['admin-membership/161-replace-bad-candidate', five, refused('invalid-replacement')],
    ['admin-membership/164-replace-noargs', five],
    ['admin-membership/165-replace', five],
    ['admin-membership/166-replace-again', five, refused('already-replacement')],
    ['admin-membership/172-force-replace', five],
    ['admin-membership/180-down-running', five, { down: 'is-up' }],
    ['admin-membership/182-down-nonmember', five, { down: 'not-member' }],
    ['admin-membership/183-down-noarg', five],
    ['admin-membership/190-force-remove-nonmember', five, refused('not-member')],
    ['admin-membership/191-force-remove', five],
    ['admin-membership/200-resize-same', three],
    ['admin-membership/202-resize-abc', three],
    ['admin-membership/203-resize-abort-none', three],
    ['admin-membership/204-resize-noarg', three],
    ['admin-membership/210-location', five],
    ['admin-membership/211-location-node', five],
    ['admin-membership/212-location-nonode', five],
    ['admin-membership/213-location-noarg', five],
    [
      'admin-membership/216-member-status',
      buildRing({
        owners: [3, 1, 2],
        moves: [
          [3, 1, 21],
          [1, 3, 22],
        ],
        places: rack,
        claimant: 1,
      }),
    ],
    ['admin-membership/21a-location-plan-again', five, refused('not-ready')],
    [
      'admin-membership/22b-cluster-status-end',
      buildRing({ owners: [3, 1, 2], places: rack, claimant: 1 }),
    ],
    ['admin-membership/227d-leave-while-leaving', five, { self: 4, ...refused('already-leaving') }],
    ['admin-membership/302-single-resize', alone],
    ['admin-membership/308-single-old-leave', five],
    ['admin-membership/309-single-old-join', five],
    ['admin-membership/310-single-old-remove', five],
  ]
  const cases = captures.map(
    ([name, ring, state = {}]) => [name, createMockNode(ring, state)] as const,
  )
  test.each(cases)('%s', replay)

  test.each<readonly [string, Plan]>([
    [
      'admin-cluster/07-plan',
      buildPlan(
        [
          [2, { kind: 'join' }],
          [3, { kind: 'join' }],
        ],
        transitionTo({
          owners: [1, 2, 3],
          moves: [
            [1, 3, 21],
            [1, 2, 21],
          ],
        }),
      ),
    ],
    [
      'admin-membership/116-plan',
      buildPlan(
        [[4, { kind: 'join' }]],
        transitionTo({
          owners: [1, 2, 3, 4],
          moves: [
            [1, 4, 6],
            [3, 4, 10],
            [2, 3, 5],
          ],
        }),
      ),
    ],
    [
      'admin-membership/154-plan',
      buildPlan(
        [[4, { kind: 'leave' }]],
        transitionTo({
          owners: [1, 2, 3, 5],
          moves: [
            [4, 1, 3],
            [4, 2, 3],
            [4, 3, 3],
            [4, 5, 3],
          ],
          statuses: { 4: 'leaving' },
        }),
        transitionTo({ owners: [1, 2, 3, 5] }),
      ),
    ],
    [
      'admin-membership/167-plan',
      buildPlan(
        [
          [4, { kind: 'join' }],
          [5, { kind: 'replace', by: dev(4) }],
        ],
        transitionTo({ owners: [1, 2, 3, 4], moves: [[5, 4, 16]], statuses: { 5: 'leaving' } }),
        transitionTo({ owners: [1, 2, 3, 4] }),
      ),
    ],
    [
      'admin-membership/173-plan',
      buildPlan(
        [
          [4, { kind: 'force-replace', by: dev(5) }],
          [5, { kind: 'join' }],
        ],
        transitionTo({ owners: [1, 2, 3, 5] }, [[4, 5, 16]]),
      ),
    ],
    [
      'admin-membership/193-plan',
      buildPlan(
        [[5, { kind: 'force-remove' }]],
        transitionTo(
          {
            owners: [1, 2, 3],
            moves: [
              [3, 2, 5],
              [2, 1, 5],
              [1, 3, 5],
              [3, 1, 5],
              [2, 3, 5],
              [1, 2, 5],
            ],
          },
          [
            [5, 3, 5],
            [5, 2, 5],
            [5, 1, 6],
          ],
        ),
      ),
    ],
    [
      'admin-membership/214-location-plan',
      buildPlan(
        [
          [1, { kind: 'set-location', place: 'rack1' }],
          [2, { kind: 'set-location', place: 'rack2' }],
        ],
        transitionTo({
          owners: [3, 1, 2],
          moves: [
            [3, 1, 21],
            [1, 3, 22],
          ],
          places: rack,
          claimant: 1,
        }),
      ),
    ],
    ['admin-membership/231-plan', buildPlan([[1, { kind: 'set-location', place: '' }]])],
  ])('%s', (name, plan) => replay(name, createMockNode(three, planned(plan))))

  test("for a node's partitions, as a table and as JSON", async () => {
    const name = 'admin-membership/141-partitions'
    const { stdout: captured } = readAdminCapture(name)
    const ids = (type: string): number[] =>
      [...captured.matchAll(new RegExp(`\\| ?${type} ?\\|.*\\|(\\d+) *\\|`, 'g'))].map(([, id]) =>
        Number(id),
      )
    const owners = five.owners.map((owner, id) =>
      ids('primary').includes(id) ? dev(1) : owner === dev(1) ? dev(2) : owner,
    )
    const ring = { ...five, owners }
    const waiting = ids('secondary').map((partition) => ({ partition, to: '' }))
    const transfers = new Map([[dev(1), { active: [], waiting }]])
    const node = consoleNode(dev(1), ring, { transfers })
    await replay(name, node)
    await replay('admin-membership/14e-partitions-json', node)
  })

  test('for ring-status during ownership handoff', async () => {
    const name = 'admin-cluster/10-ring-status-during'
    const { stdout: captured } = readAdminCapture(name)
    const [, second = '', third = ''] = captured.split('Next Owner: ')
    const step = 2n ** 160n / 64n
    const ids = (text: string) =>
      [...text.matchAll(/Index: (\d+)/g)].map(([, index = '0']) => Number(BigInt(index) / step))
    const transfers = [
      ...ids(second).map((id) => [id, 2] as const),
      ...ids(third).map((id) => [id, 3] as const),
    ]
      .toSorted(([a], [b]) => a - b)
      .map(([partition, to]) => ({ partition, from: dev(1), to: dev(to), isComplete: false }))
    const owners = three.owners.map(() => dev(1))
    await replay(name, createMockNode({ ...three, owners, transfers }, {}))
  })

  test('for force-removing the claimant', async () => {
    const node = createMockNode(alone, refused('is-claimant'))
    const { stdout, exitCode } = await runConsole(node, ['cluster', 'force-remove', 'mr@127.0.0.1'])
    const captured = readAdminCapture('admin-membership/303-single-force-remove').stdout
    expect(stdout).toBe(captured)
    expect(exitCode).toBe(1)
  })

  test('for a transfer that has just started', async () => {
    const captured = readAdminCapture('admin-membership/135-join-during-t003-transfers').stdout
    const partition = Number(981946412581700398168100746981252653831329677312n / (2n ** 160n / 64n))
    const startedMs = Date.parse('2026-11-23T08:20:44Z')
    const transfer = {
      kind: 'ownership',
      partition,
      to: dev(5),
      startedMs,
      objects: 0,
      bytes: 0,
    } as const
    const node = consoleNode(dev(1), five, {
      transfers: new Map([[dev(1), { active: [transfer], waiting: [] }]]),
    })
    const healing = { ...node.healing, nowMs: () => startedMs + 2_560 }
    const { stdout } = await runConsole({ ...node, healing }, ['transfers'])
    const block = captured.slice(
      captured.indexOf('transfer type'),
      captured.indexOf('transfer type', 400),
    )
    expect(stdout).toContain(block)
  })
})

test('a single node reports no transfers and validates the transfer limit', async () => {
  const node = createMockNode(alone, {})
  expect((await runConsole(node, ['transfers'])).stdout).toContain('No transfers active\n')
  expect(await runConsole(node, ['transfer-limit', 'x'])).toEqual({
    stdout: 'Invalid limit: x\nerror\n',
    exitCode: 1,
  })
  expect((await runConsole(node, ['transfer-limit', '4'])).stdout).toBe(
    'Setting transfer limit to 4 across the cluster\nok\n',
  )
})
