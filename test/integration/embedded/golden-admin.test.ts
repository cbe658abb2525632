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
const skipped: Readonly<Record<string, string>> = {
  'admin-cluster/20-aae-status': 'timings differ: see test/unit/embedded/console/vnode-reports',
  'admin-cluster/26-vnode-status': 'IDs differ: see test/unit/embedded/console/vnode-reports',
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
function replay(on: number, folder: string, ...names: readonly string[]): void {
  for (const name of names.map((each) => `${folder}/${each}`)) {
    const reason = skipped[name]
    if (reason !== undefined) {
      test.skip(`${name} (${reason})`)
      continue
    }
    const masks = differences.filter(([pattern]) => pattern.test(name))
    const titleSuffix = masks.map(([, , why]) => ` (${why})`).join('')
    test(`dev${on}: ${name}${titleSuffix}`, async () => {
      const captured = readAdminCapture(name)
      const normalise = (text: string): readonly string[] =>
        normaliseLineOrder(masks.reduce((rest, [, what]) => rest.replaceAll(what, ''), text))
      const { node } = cluster.at(on - 1)
      const runAndCompare = async (): Promise<void> => {
        const { stdout, exitCode } = await runConsole(node, captured.argv)
        expect(normalise(stdout)).toEqual(normalise(captured.stdout))
        expect(exitCode).toBe(captured.exitCode)
      }
      if (/status|ringready|transfers/.test(name)) {
        await vi.waitFor(runAndCompare, waitOptions)
        return
      }
      // In the capture, each change started after the previous one had finished.
      await vi.waitFor(() => {
        const states = cluster.running().map((member) => member.node.membership.state())
        expect(states.every((state) => isReady(state) && state.transfers.length === 0)).toBe(true)
      }, waitOptions)
      await runAndCompare()
    })
  }
}

const three = 'admin-cluster'
const membership = 'admin-membership'

/** Declares a test that waits for the nodes to be removed and restarts them with empty disks. */
function restartEmpty(...nodes: readonly number[]): void {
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
    replay(1, three, '00-bt-create', '00-bt-activate')
    replay(2, three, '01-join-dev2')
    replay(3, three, '02-join-dev3', '03-join-again')
    replay(1, three, '03-join-already', '04-member-status-staged', '05-cluster-status-staged')
    replay(1, three, '06-commit-before-plan', '07-plan', '08-commit', '14-ringready')
    replay(1, three, '15-member-status', '16-ring-status', '17-transfers', '18-cluster-status')
    replay(1, three, '19-handoff-summary', '20-aae-status', '22-services', '23-partitions')
    replay(1, three, '24-partition-count', '25-wait-for-service', '26-vnode-status')
    replay(1, three, '27-bt-list', '28-transfer-limit', '29-handoff-details')
    replay(3, three, '30-show')
    replay(1, three, '31-set-all', '32-show-all', '33-ensemble', '34-test')
  })

  describe('joins are staged, planned and cleared', () => {
    replay(1, membership, '100-plan-nothing', '101-commit-nothing', '102-clear-nothing')
    replay(4, membership, '103-join-unreachable', '104-join-self', '105-join-noarg')
    replay(4, membership, '106-join-noathost')
    replay(2, membership, '107-join-by-member', '108-join-toward-single')
    replay(4, membership, '110-join', '111-join-again')
    replay(1, membership, '112-member-status-staged', '113-ring-status-staged')
    replay(1, membership, '114-cluster-status-staged', '115-commit-before-plan', '116-plan')
    replay(2, membership, '117-plan-asked-of-dev2')
    replay(5, membership, '118-join-dev5-after-plan')
    replay(1, membership, '119-commit-changed-plan', '120-commit-again', '121-clear')
    replay(1, membership, '122-member-status-after-clear', '125-plan-after-clear')
    test('dev4 and dev5 restart empty (`clear` stops them in Riak, but leaves embedded nodes standalone)', async () => {
      await cluster.lose(3)
      await cluster.lose(4)
    })
  })

  describe('dev5 and dev4 join, dev4 leaves', () => {
    replay(5, membership, '131-join')
    replay(1, membership, '132-plan', '133-commit', '134-plan-while-pending')
    replay(1, membership, '134b-leave-while-pending', '134c-plan-leave-while-pending')
    replay(1, membership, '134d-resize-while-pending', '134e-clear')
    replay(4, membership, '135x-dev4-member-status-before-join', '136a-join-dev4')
    replay(1, membership, '136b-plan', '136c-commit', '136-member-status-after')
    replay(1, membership, '137-ring-status-after', '138-transfers-after')
    replay(1, membership, '139-cluster-status-after', '140-ringready', '141-partitions')
    replay(1, membership, '142-partitions-node', '143-partition-count', '144-partition-count-node')
    replay(1, membership, '145-partition-id', '146-partition-index', '147-partition-bad')
    replay(1, membership, '148-partition-badindex', '149-partition-noarg', '14a-partitions-nonode')
    replay(1, membership, '14b-partition-count-nonode', '14c-partition-abc')
    replay(1, membership, '14d-cluster-status-csv', '14e-partitions-json', '150-leave-nonmember')
    replay(1, membership, '151-leave', '152-leave-again', '153-member-status-staged', '154-plan')
    replay(1, membership, '155-commit', '158-ring-status-after', '159-cluster-status-after')
    restartEmpty(4)
  })

  describe('dev4 replaces dev5, then a new dev5 force-replaces dev4', () => {
    replay(4, membership, '160-join')
    replay(1, membership, '161-replace-bad-candidate', '162-replace-nonmember')
    replay(1, membership, '163-replace-with-unknown', '164-replace-noargs', '165-replace')
    replay(1, membership, '166-replace-again', '167-plan', '168-commit', '16b-ring-status-after')
    replay(1, membership, '16c-cluster-status-after')
    restartEmpty(5)
    replay(5, membership, '170-join')
    replay(1, membership, '171-force-replace-bad', '172-force-replace', '173-plan', '174-commit')
    replay(1, membership, '175-member-status-at-once', '176-ring-status-at-once')
    replay(1, membership, '178-transfers', '179-cluster-status')
    restartEmpty(4)
  })

  describe('dev5 stops, is marked down and is force-removed', () => {
    replay(1, membership, '180-down-running', '181-down-self', '182-down-nonmember')
    replay(1, membership, '183-down-noarg')
    test('dev5 stops', () => cluster.stop(4))
    replay(1, membership, '184-ring-status-stopped', '185-member-status-stopped')
    replay(1, membership, '186-cluster-status-stopped', '187b-ringready', '188-down-stopped')
    replay(1, membership, '189-down-again', '18a-member-status-down', '18b-ring-status-down')
    replay(1, membership, '18c-cluster-status-down', '18d-ringready-down')
    replay(1, membership, '190-force-remove-nonmember', '191-force-remove')
    replay(1, membership, '192-force-remove-again', '193-plan', '194-commit')
    replay(1, membership, '199-member-status-after', '19a-cluster-status-after')
  })

  describe('sizes and locations', () => {
    replay(1, membership, '200-resize-same', '202-resize-abc', '203-resize-abort-none')
    replay(1, membership, '204-resize-noarg', '205-resize', '210-location', '211-location-node')
    replay(1, membership, '212-location-nonode', '213-location-noarg', '214-location-plan')
    replay(1, membership, '21b-clear', '218-plan')
  })
})

describe('captured riak-admin commands on a single node', () => {
  beforeAll(async () => {
    cluster = await LabCluster.alone({ names: ['mr@127.0.0.1'] })
  })
  afterAll(() => cluster.close())

  replay(1, membership, '300-single-leave', '301-single-leave-named', '302-single-resize')
  replay(1, membership, '303-single-force-remove', '304-single-down', '305-single-plan')
  replay(1, membership, '306-single-commit', '307-single-member-status', '308-single-old-leave')
  replay(1, membership, '309-single-old-join', '310-single-old-remove', '311-single-replace')
})
