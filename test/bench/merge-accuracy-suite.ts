/** `merge.*`: the outcomes of merging generated and real edits, beside those of `git merge-file`. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'

import { mergeText } from '../../buckets/text/merge-text.ts'
import { generatePair } from '../../src/testing/simulator/model/merge-oracle/edits.ts'
import {
  classify,
  isAmbiguous,
  type Verdict,
} from '../../src/testing/simulator/model/merge-oracle/oracle.ts'
import { mergeWithGit, readRealPairs, type Texts } from './git-merges.ts'
import type { TableResult } from './report.ts'
import type { Suite } from './suite.ts'

const pairCount = 20_000
const verdicts: readonly Verdict[] = ['correct', 'conflict', 'wrong']
const outcomes = ['equal', 'conflict', 'different']

/** The outcome of one pair with each tool. */
type Row = Readonly<Record<'ringpost' | 'git', string>>

export const mergeAccuracySuite: Suite = {
  names: verdicts.map((verdict) => `merge.${verdict}`),

  async run({ cleanUp, logProgress, addResult }) {
    const folder = mkdtempSync(join(tmpdir(), 'ringpost-merge-'))
    cleanUp(() => rmSync(folder, { recursive: true }))
    const rows = Array.from({ length: pairCount }, (_, seed) => {
      const pair = generatePair(seed)
      return {
        seed,
        group: isAmbiguous(pair) ? 'ambiguous' : pair.genre.name,
        ringpost: classify(pair, mergeCleanly(pair.texts)),
        git: classify(pair, mergeWithGit(folder, pair.texts)),
      }
    })
    for (const group of new Set(rows.map((row) => row.group).sort())) {
      const members = rows.filter((row) => row.group === group)
      logProgress(`merge, ${members.length} ${group} pairs: ${summarise(members, verdicts)}`)
    }
    const decidable = rows.filter(({ group }) => group !== 'ambiguous')
    for (const verdict of verdicts) addResult(toResult('merge', decidable, verdict))
    const wrong = decidable.filter(({ ringpost }) => ringpost === 'wrong').map(({ seed }) => seed)
    if (wrong.length > 0) throw new Error(`Wrong merges for the seeds ${wrong.join(', ')}`)
  },
}

/** A clean merge that differs from the committed file needs reading, because people also edit while they merge. */
export const realMergeSuite: Suite = {
  names: outcomes.map((outcome) => `merge.real.${outcome}`),

  async run({ cleanUp, logProgress, addResult }) {
    const repositories = process.env['BENCH_GIT_DIRS']?.split(delimiter).filter(Boolean) ?? []
    if (repositories.length === 0) {
      logProgress(
        `merge.real: skipped. Set BENCH_GIT_DIRS to Git repositories, separated by "${delimiter}".`,
      )
      return
    }
    const folder = mkdtempSync(join(tmpdir(), 'ringpost-merge-'))
    cleanUp(() => rmSync(folder, { recursive: true }))
    const rows = repositories.flatMap((repository) => {
      const found = Array.from(readRealPairs(repository), ({ name, texts, committed }): Row => {
        const compare = (merged: string | undefined): string =>
          merged === undefined ? 'conflict' : merged === committed ? 'equal' : 'different'
        const ringpost = compare(mergeCleanly(texts))
        if (ringpost === 'different') logProgress(`merge.real: the result differs from ${name}`)
        return { ringpost, git: compare(mergeWithGit(folder, texts)) }
      })
      logProgress(
        `merge.real, ${found.length} pairs in ${repository}: ${summarise(found, outcomes)}`,
      )
      return found
    })
    for (const outcome of outcomes) addResult(toResult('merge.real', rows, outcome))
  },
}

function mergeCleanly(texts: Texts): string | undefined {
  const { text, conflicts } = mergeText(...texts)
  return conflicts.length === 0 ? text : undefined
}

const count = (rows: readonly Row[], tool: keyof Row, outcome: string): number =>
  rows.filter((row) => row[tool] === outcome).length

const summarise = (rows: readonly Row[], names: readonly string[]): string =>
  names
    .map((name) => `${count(rows, 'ringpost', name)} ${name} (git ${count(rows, 'git', name)})`)
    .join(', ')

const toResult = (prefix: string, rows: readonly Row[], outcome: string): TableResult => ({
  name: `${prefix}.${outcome}`,
  unit: outcome === 'correct' || outcome === 'equal' ? 'merges' : 'pairs',
  value: count(rows, 'ringpost', outcome),
  floor: count(rows, 'git', outcome),
  p50: 0,
  p99: 0,
})
