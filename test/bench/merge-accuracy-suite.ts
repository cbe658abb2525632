/** `merge.*`: the outcomes of merging generated edits, beside those of `git merge-file`. */

import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

import { mergeText } from '../../buckets/text/merge-text.ts'
import { generatePair, type EditPair } from '../../src/simulator/model/merge-oracle/edits.ts'
import {
  classify,
  isAmbiguous,
  type Verdict,
} from '../../src/simulator/model/merge-oracle/oracle.ts'
import type { Suite } from './suite.ts'

const pairCount = 20_000
const verdicts: readonly Verdict[] = ['correct', 'conflict', 'wrong']

export const mergeAccuracySuite: Suite = {
  names: verdicts.map((verdict) => `merge.${verdict}`),

  async run({ cleanUp, logProgress, addResult }) {
    const folder = mkdtempSync(join(tmpdir(), 'ringpost-merge-'))
    cleanUp(() => rmSync(folder, { recursive: true }))
    const rows = Array.from({ length: pairCount }, (_, seed) => {
      const pair = generatePair(seed)
      const { text, conflicts } = mergeText(...pair.texts)
      return {
        seed,
        group: isAmbiguous(pair) ? 'ambiguous' : pair.genre.name,
        ringpost: classify(pair, conflicts.length === 0 ? text : undefined),
        git: classify(pair, mergeWithGit(folder, pair)),
      }
    })
    const count = (of: typeof rows, tool: 'ringpost' | 'git', verdict: Verdict): number =>
      of.filter((row) => row[tool] === verdict).length
    for (const group of new Set(rows.map((row) => row.group).sort())) {
      const members = rows.filter((row) => row.group === group)
      const counts = verdicts.map(
        (verdict) =>
          `${count(members, 'ringpost', verdict)} ${verdict} (git ${count(members, 'git', verdict)})`,
      )
      logProgress(`merge, ${members.length} ${group} pairs: ${counts.join(', ')}`)
    }
    const decidable = rows.filter(({ group }) => group !== 'ambiguous')
    for (const verdict of verdicts) {
      addResult({
        name: `merge.${verdict}`,
        unit: verdict === 'correct' ? 'merges' : 'pairs',
        value: count(decidable, 'ringpost', verdict),
        floor: count(decidable, 'git', verdict),
        p50: 0,
        p99: 0,
      })
    }
    const wrong = decidable.filter(({ ringpost }) => ringpost === 'wrong').map(({ seed }) => seed)
    if (wrong.length > 0) throw new Error(`Wrong merges for the seeds ${wrong.join(', ')}`)
  },
}

/** @returns undefined if Git reports a conflict. */
function mergeWithGit(folder: string, { texts }: EditPair): string | undefined {
  for (const [at, name] of ['base', 'earlier', 'later'].entries())
    writeFileSync(join(folder, name), texts[at]!)
  const args = ['merge-file', '--stdout', 'earlier', 'base', 'later']
  const { status, stdout, stderr, error } = spawnSync('git', args, {
    cwd: folder,
    encoding: 'utf8',
  })
  // An exit code up to 127 is the number of conflicts.
  if (status === null || status > 127)
    throw new Error(`git merge-file failed: ${error?.message ?? stderr}`)
  return status === 0 ? stdout : undefined
}
