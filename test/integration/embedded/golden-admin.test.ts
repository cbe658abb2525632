/**
 * Replays riak-admin commands captured from a Riak 3.2.3 cluster on embedded nodes with the same names.
 *
 * Reports are polled because changes take time, while mutating commands run once. Only the differences listed below are
 * masked before comparing.
 */

import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { runConsole } from '../../../src/embedded/console/console.ts'
import { isReady } from '../../../src/embedded/ring/ring-state.ts'
import { readAdminCapture, normaliseLineOrder } from '../../support/admin-captures.ts'
import { dev } from '../../support/captured-rings.ts'
import { LabCluster, waitOptions } from '../../support/lab-cluster.ts'

/** Patterns removed from both outputs, with the reason. */
const differences: readonly (readonly [name: RegExp, what: RegExp, reason: string])[] = [
  [/-plan/, /^Transfers resulting[^]*?\n\n/gm, 'the claim algorithm may move different partitions'],
  [
    /partitions/,
    /^\+[-+]+\+\n|^\|.*(ary|id) *\|.*\n|\{"type":"(prim|second)ary".*?\},?/gm,
    'the claim algorithm may assign different partitions',
  ],
  [/145|146/, /dev\d@/g, 'the claim algorithm may choose a different owner'],
  [/services/, /,riak_repl/g, 'there is no replication between clusters'],
]

/** Captures that are not replayed, with the reason. */
const left: Readonly<Record<string, string>> = {
  'admin-cluster/20-aae-status': 'timings differ: see src/embedded/test/console/vnode-reports',
  'admin-cluster/26-vnode-status': 'IDs differ: see src/embedded/test/console/vnode-reports',
  'admin-membership/134c-plan-leave-while-pending': 'captured during handoff',
  'admin-membership/134d-resize-while-pending': 'ring resizing is unsupported',
  'admin-membership/137-ring-status-after': 'captured during handoff',
  'admin-membership/138-transfers-after': 'Riak keeps moved partitions for 60 s',
  'admin-membership/159-cluster-status-after': 'Riak lists a departed node for two minutes',
  'admin-membership/16c-cluster-status-after': 'Riak lists a departed node for two minutes',
  'admin-membership/178-transfers': 'Riak keeps moved partitions for 60 s',
  'admin-membership/205-resize': 'ring resizing is unsupported',
  'admin-membership/214-location-plan': 'the embedded ring already satisfies these locations',
}

let cluster: LabCluster

/** Declares a test for each capture, run in order on node number `on`. */
function typed(on: number, folder: string, ...names: readonly string[]): void {
  for (const name of names.map((each) => `${folder}/${each}`)) {
    const reason = left[name]
    if (reason !== undefined) {
      test.skip(`${name} (${reason})`)
      continue
    }
    const own = differences.filter(([pattern]) => pattern.test(name))
    const but = own.map(([, , why]) => ` (${why})`).join('')
    test(`dev${on}: ${name}${but}`, async () => {
      const captured = readAdminCapture(name)
      const plain = (text: string): readonly string[] =>
        normaliseLineOrder(own.reduce((rest, [, what]) => rest.replaceAll(what, ''), text))
      const { node } = cluster.at(on - 1)
      const ask = async (): Promise<void> => {
        const { stdout, exitCode } = await runConsole(node, captured.argv)
        expect(plain(stdout)).toEqual(plain(captured.stdout))
        expect(exitCode).toBe(captured.exitCode)
      }
      if (/status|ringready|transfers/.test(name)) {
        await vi.waitFor(ask, waitOptions)
        return
      }
      // In the capture, each change started after the previous one had finished.
      await vi.waitFor(() => {
        const states = cluster.running().map((member) => member.node.membership.state())
        expect(states.every((state) => isReady(state) && state.transfers.length === 0)).toBe(true)
      }, waitOptions)
      await ask()
    })
  }
}

const three = 'admin-cluster'
const membership = 'admin-membership'

/** Declares a test that waits for the nodes to be removed and restarts them with empty disks. */
function renewed(...nodes: readonly number[]): void {
  test(`removal completes for ${nodes.map((n) => `dev${n}`).join(' and ')}, followed by a restart with an empty disk`, async () => {
    for (const n of nodes) {
      await vi.waitFor(() => expect(cluster.removed).toContain(dev(n)), waitOptions)
      await cluster.lose(n - 1)
    }
    cluster.removed.length = 0
  })
}

describe('captured riak-admin commands on a cluster', () => {
  beforeAll(async () => {
    cluster = await LabCluster.alone({
      names: [1, 2, 3, 4, 5].map(dev),
      timers: { handoffConcurrency: 2 },
    })
  })
  afterAll(() => cluster.close())

  describe('three nodes become one cluster', () => {
    typed(1, three, '00-bt-create', '00-bt-activate')
    typed(2, three, '01-join-dev2')
    typed(3, three, '02-join-dev3', '03-join-again')
    typed(1, three, '03-join-already', '04-member-status-staged', '05-cluster-status-staged')
    typed(1, three, '06-commit-before-plan', '07-plan', '08-commit', '14-ringready')
    typed(1, three, '15-member-status', '16-ring-status', '17-transfers', '18-cluster-status')
    typed(1, three, '19-handoff-summary', '20-aae-status', '22-services', '23-partitions')
    typed(1, three, '24-partition-count', '25-wait-for-service', '26-vnode-status')
    typed(1, three, '27-bt-list', '28-transfer-limit', '29-handoff-details')
    typed(3, three, '30-show')
    typed(1, three, '31-set-all', '32-show-all', '33-ensemble', '34-test')
  })

  describe('joins are staged, planned and cleared', () => {
    typed(1, membership, '100-plan-nothing', '101-commit-nothing', '102-clear-nothing')
    typed(4, membership, '103-join-unreachable', '104-join-self', '105-join-noarg')
    typed(4, membership, '106-join-noathost')
    typed(2, membership, '107-join-by-member', '108-join-toward-single')
    typed(4, membership, '110-join', '111-join-again')
    typed(1, membership, '112-member-status-staged', '113-ring-status-staged')
    typed(1, membership, '114-cluster-status-staged', '115-commit-before-plan', '116-plan')
    typed(2, membership, '117-plan-asked-of-dev2')
    typed(5, membership, '118-join-dev5-after-plan')
    typed(1, membership, '119-commit-changed-plan', '120-commit-again', '121-clear')
    typed(1, membership, '122-member-status-after-clear', '125-plan-after-clear')
    test('dev4 and dev5 restart empty (`clear` stops them in Riak, but leaves embedded nodes standalone)', async () => {
      await cluster.lose(3)
      await cluster.lose(4)
    })
  })

  describe('dev5 and dev4 join, dev4 leaves', () => {
    typed(5, membership, '131-join')
    typed(1, membership, '132-plan', '133-commit', '134-plan-while-pending')
    typed(1, membership, '134b-leave-while-pending', '134c-plan-leave-while-pending')
    typed(1, membership, '134d-resize-while-pending', '134e-clear')
    typed(4, membership, '135x-dev4-member-status-before-join', '136a-join-dev4')
    typed(1, membership, '136b-plan', '136c-commit', '136-member-status-after')
    typed(1, membership, '137-ring-status-after', '138-transfers-after')
    typed(1, membership, '139-cluster-status-after', '140-ringready', '141-partitions')
    typed(1, membership, '142-partitions-node', '143-partition-count', '144-partition-count-node')
    typed(1, membership, '145-partition-id', '146-partition-index', '147-partition-bad')
    typed(1, membership, '148-partition-badindex', '149-partition-noarg', '14a-partitions-nonode')
    typed(1, membership, '14b-partition-count-nonode', '14c-partition-abc')
    typed(1, membership, '14d-cluster-status-csv', '14e-partitions-json', '150-leave-nonmember')
    typed(1, membership, '151-leave', '152-leave-again', '153-member-status-staged', '154-plan')
    typed(1, membership, '155-commit', '158-ring-status-after', '159-cluster-status-after')
    renewed(4)
  })

  describe('dev4 replaces dev5, then a new dev5 force-replaces dev4', () => {
    typed(4, membership, '160-join')
    typed(1, membership, '161-replace-bad-candidate', '162-replace-nonmember')
    typed(1, membership, '163-replace-with-unknown', '164-replace-noargs', '165-replace')
    typed(1, membership, '166-replace-again', '167-plan', '168-commit', '16b-ring-status-after')
    typed(1, membership, '16c-cluster-status-after')
    renewed(5)
    typed(5, membership, '170-join')
    typed(1, membership, '171-force-replace-bad', '172-force-replace', '173-plan', '174-commit')
    typed(1, membership, '175-member-status-at-once', '176-ring-status-at-once')
    typed(1, membership, '178-transfers', '179-cluster-status')
    renewed(4)
  })

  describe('dev5 stops, is marked down and is force-removed', () => {
    typed(1, membership, '180-down-running', '181-down-self', '182-down-nonmember')
    typed(1, membership, '183-down-noarg')
    test('dev5 stops', () => cluster.stop(4))
    typed(1, membership, '184-ring-status-stopped', '185-member-status-stopped')
    typed(1, membership, '186-cluster-status-stopped', '187b-ringready', '188-down-stopped')
    typed(1, membership, '189-down-again', '18a-member-status-down', '18b-ring-status-down')
    typed(1, membership, '18c-cluster-status-down', '18d-ringready-down')
    typed(1, membership, '190-force-remove-nonmember', '191-force-remove')
    typed(1, membership, '192-force-remove-again', '193-plan', '194-commit')
    typed(1, membership, '199-member-status-after', '19a-cluster-status-after')
  })

  describe('sizes and locations', () => {
    typed(1, membership, '200-resize-same', '202-resize-abc', '203-resize-abort-none')
    typed(1, membership, '204-resize-noarg', '205-resize', '210-location', '211-location-node')
    typed(1, membership, '212-location-nonode', '213-location-noarg', '214-location-plan')
    typed(1, membership, '21b-clear', '218-plan')
  })
})

describe('captured riak-admin commands on a single node', () => {
  beforeAll(async () => {
    cluster = await LabCluster.alone({ names: ['mr@127.0.0.1'] })
  })
  afterAll(() => cluster.close())

  typed(1, membership, '300-single-leave', '301-single-leave-named', '302-single-resize')
  typed(1, membership, '303-single-force-remove', '304-single-down', '305-single-plan')
  typed(1, membership, '306-single-commit', '307-single-member-status', '308-single-old-leave')
  typed(1, membership, '309-single-old-join', '310-single-old-remove', '311-single-replace')
})
