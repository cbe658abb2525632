/**
 * Rolling restarts, and power loss at every disk write. See `test/unit/embedded/crash.test.ts` for single-node crash
 * recovery.
 */

import { expect, test } from 'vitest'

import { LabCluster } from '../support/lab-cluster.ts'
import { LabHistory, type Attempt } from '../support/lab-history.ts'
import { expectAccounted, expectInvariants } from '../support/lab-invariants.ts'
import { SmallCluster, siblingTexts } from '../support/small-cluster.ts'

/**
 * Creates, updates, forks, deletes, reaps and rewrites a key, alternating between two of its primaries.
 *
 * @param at - the number of the disk write at which the first primary loses power.
 * @returns whether that write was reached.
 */
async function runKeyLifecycle(at: number, crashPoint: 'before' | 'after'): Promise<boolean> {
  const cluster = await SmallCluster.open({ nodes: ['a', 'b', 'c', 'd', 'e'] })
  const [first, second] = cluster.preflist('k').map(({ node }) => node) as [string, string]
  cluster.disk(first).crashAt(at, crashPoint, () => cluster.stop(first))
  const attempts: Attempt[] = []
  const write = async (by: string, value: string | undefined, isBlind = false): Promise<void> => {
    const entryNode = cluster.isDown(by) ? second : by
    const found = await cluster.answered(cluster.get('k', { by: entryNode }))
    const context = found?.kind === 'notfound' || isBlind ? undefined : found?.object
    const replaces = siblingTexts(context)
    const attempt: Attempt = { key: 'k', text: value, replaces, acknowledged: undefined }
    attempts.push(attempt)
    const put = cluster.put('k', value, context, { by: entryNode, timeoutMs: 10_000 })
    attempt.acknowledged = await cluster.answered(put)
  }
  await write(first, 'one')
  await write(second, 'two')
  await write(first, 'three', true)
  await write(first, 'four')
  await write(second, undefined)
  await cluster.answered(cluster.get('k', { r: 'all', by: second }))
  cluster.clock.advance(5_000)
  await write(first, 'five')
  if (!cluster.isDown(first)) return false
  await cluster.restart(first)
  const converged = await cluster.converged('k')
  const live = converged?.values.filter(({ isTombstone }) => !isTombstone) ?? []
  expectAccounted(`k, cut ${crashPoint} write ${at}`, attempts, live)
  return true
}

test.each(['before', 'after'] as const)(
  '54 no acknowledged write is lost when a coordinator loses power just %s any disk write',
  async (crashPoint) => {
    let writes = 0
    while (await runKeyLifecycle(writes + 1, crashPoint)) writes++
    expect(writes).toBeGreaterThan(5)
  },
)

test('60 rolling restart: five nodes stop and start in turn under load: no read and no write fails, nothing is lost (N=3, R=W=quorum)', async () => {
  const cluster = await LabCluster.open()
  try {
    const history = new LabHistory(cluster)
    let isOver = false
    let requests = 0
    let downNode: number | undefined
    const client = async (home: number): Promise<void> => {
      // Fail over to the next node, as client libraries do.
      const pickNode = (): number => (home === downNode ? (home + 1) % 5 : home)
      for (let round = 0; !isOver; round++) {
        const key = `${home}-${round % 10}`
        const seen = await history.read(pickNode(), key, { r: 'quorum' })
        await history.put(pickNode(), key, `v${round}`, seen, { w: 'quorum' })
        requests += 2
      }
    }
    const clients = Promise.all([0, 1, 2, 3, 4].map(client))
    for (const n of cluster.names.keys()) {
      downNode = n
      await cluster.stop(n)
      const before = requests
      await expect.poll(() => requests, { timeout: 20_000 }).toBeGreaterThan(before + 50)
      await cluster.start(n)
    }
    isOver = true
    await clients
    await expectInvariants(cluster, history)
  } finally {
    await cluster.close()
  }
})
