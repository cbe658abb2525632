/** `store.merge`: the read-time cost of merging two concurrent saves. */

import type { MergeWork } from './merge-work.ts'
import type { Suite } from './suite.ts'
import { warmUpSeconds } from './measure.ts'
import { type Round, pairRounds, summarise } from './statistics.ts'
import { startWorker } from './worker.ts'

const name = 'store.merge'

export const mergeSuite: Suite = {
  names: [name],

  async run(context) {
    const { cleanUp, turn, logProgress, addResult, seconds, timedRounds } = context
    const work = startWorker<MergeWork>('merge-work.ts')
    cleanUp(work.end)
    logProgress(name)
    await work.call('prepare', {})
    for (const isFloor of [false, true])
      await work.call('round', { seconds: warmUpSeconds(context), isFloor })
    const measured: Round[] = []
    const floors: Round[] = []
    for (let round = 0; round < timedRounds; round++) {
      await turn()
      measured.push(await work.call('round', { seconds, isFloor: false }))
      floors.push(await work.call('round', { seconds: seconds / 2, isFloor: true }))
    }
    const { p50, p99 } = summarise(measured)
    const latency = (round: Round): number => round.p50
    addResult({
      name,
      ...pairRounds(measured.map(latency), floors.map(latency)),
      unit: 'ms',
      p50,
      p99,
    })
  },
}
