/** `store.merge`: the read-time cost of merging two concurrent saves. */

import type { MergeWork } from './merge-work.ts'
import type { Suite } from './suite.ts'
import { type Round, summarise } from './statistics.ts'
import { startWorker } from './worker.ts'

const name = 'store.merge'

export const mergeSuite: Suite = {
  names: [name],

  async run({ cleanUp, turn, logProgress, addResult, seconds, rounds }) {
    const work = startWorker<MergeWork>('merge-work.ts')
    cleanUp(work.end)
    logProgress(name)
    await work.call('prepare', {})
    await work.call('round', { seconds, isFloor: false })
    await work.call('round', { seconds: seconds / 2, isFloor: true })
    const measured: Round[] = []
    const floors: Round[] = []
    for (let round = 0; round < rounds; round++) {
      await turn()
      measured.push(await work.call('round', { seconds, isFloor: false }))
      floors.push(await work.call('round', { seconds: seconds / 2, isFloor: true }))
    }
    const { p50, p99 } = summarise(measured)
    addResult({ name, value: p50, unit: 'ms', p50, p99, floor: summarise(floors).p50 })
  },
}
