/** `library.open`: the CPU time to import the package and open a store. The floor loads the unbundled modules. */

import { execFileSync } from 'node:child_process'

import { programVariable } from './against.ts'
import { freshFolder, root } from './program.ts'
import { median, type Pair } from './statistics.ts'
import type { Suite } from './suite.ts'

const name = 'library.open'

/** Excludes the start of Node.js itself. */
const script = `
  const [, entry, data] = process.argv
  const before = process.cpuUsage()
  const store = await (await import(entry)).openStore({ data })
  const { user, system } = process.cpuUsage(before)
  await store.close()
  console.log((user + system) / 1000)`

function measureCpuMs(entry: string, data: string): number {
  const args = ['--input-type=module', '--eval', script, entry, data]
  const cwd = process.env[programVariable] ?? root
  return Number(execFileSync(process.execPath, args, { cwd, encoding: 'utf8' }))
}

export const librarySuite: Suite = {
  names: [name],

  async run({ turn, logProgress, addResult, cleanUp, rounds }) {
    logProgress('library')
    const { path, remove } = freshFolder('library')
    cleanUp(remove)
    await turn()
    // Creates the store.
    measureCpuMs('ringpost', path)
    const pairs: Pair[] = []
    for (let round = 0; round < rounds; round++) {
      await turn()
      pairs.push({
        value: measureCpuMs('ringpost', path),
        floor: measureCpuMs('./dist/src/index.js', path),
      })
    }
    const values = pairs.map(({ value }) => value)
    const [value, floor] = [median(values), median(pairs.map((pair) => pair.floor))]
    const p99 = Math.max(...values)
    addResult({ name, value, unit: 'ms', p50: value, p99, floor, pairs, cpuMicros: value * 1_000 })
  },
}
