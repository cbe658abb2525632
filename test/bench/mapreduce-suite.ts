/** `mapreduce.tags.*`: the tag job over 10,000 posts, as a registered function and as JavaScript. */

import { join } from 'node:path'
import type { JobFloor } from './job-floor.ts'
import type { JobLoad } from './job-load.ts'
import { jobPostCount } from './job-posts.ts'
import { cpuMs } from './machine.ts'
import type { Suite } from './suite.ts'
import { freshFolder, startNode } from './program.ts'
import { median, pairRounds, percentile } from './statistics.ts'
import { startWorker } from './worker.ts'

const cases = [
  // Addressed like an Erlang module on Riak 3.x. The embedded node implements it in TypeScript.
  { name: 'mapreduce.tags.ts', language: 'erlang' },
  { name: 'mapreduce.tags.js', language: 'javascript' },
] as const

export const mapReduceSuite: Suite = {
  names: cases.map(({ name }) => name),

  async run(context) {
    const { cleanUp, logProgress, addResult } = context
    const folder = freshFolder('jobs')
    cleanUp(folder.remove)
    const node = await startNode(join(folder.path, 'data'), context)
    cleanUp(node.stop)
    const load = startWorker<JobLoad>('job-load.ts')
    cleanUp(load.end)
    const floor = startWorker<JobFloor>('job-floor.ts')
    cleanUp(floor.end)
    logProgress(`mapreduce: storing ${jobPostCount} posts`)
    await load.call('fill', { address: node.address })
    await floor.call('fill', { folder: join(folder.path, 'floor') })
    for (const { name, language } of cases) {
      if (!context.wants(name)) continue
      logProgress(name)
      await load.call('run', { language })
      await floor.call('run', {})
      const runs: number[] = []
      const pages: number[] = []
      const floors: number[] = []
      const micros: number[] = []
      for (let round = 0; round < context.rounds; round++) {
        await context.turn()
        const before = cpuMs(node.pid)
        const run = await load.call('run', { language })
        const after = cpuMs(node.pid)
        if (before !== undefined && after !== undefined) micros.push((after - before) * 1_000)
        runs.push(run.ms / 1_000)
        pages.push(...run.pages)
        floors.push((await floor.call('run', {})) / 1_000)
      }
      const sorted = pages.toSorted((a, b) => a - b)
      addResult({
        name,
        ...pairRounds(runs, floors),
        unit: 's',
        p50: percentile(sorted, 0.5),
        p99: percentile(sorted, 0.99),
        cpuMicros: micros.length === 0 ? undefined : median(micros),
      })
    }
    await load.call('close', {})
    await floor.call('close', {})
  },
}
