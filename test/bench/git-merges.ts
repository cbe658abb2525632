/** Reads concurrent edits of Markdown files from Git history, and merges texts with Git. */

import { execFileSync, spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'

export type Texts = readonly [base: string, earlier: string, later: string]

export interface RealPair {
  /** The merged file, as `git show` names it. */
  readonly name: string
  readonly texts: Texts
  readonly committed: string
}

const output = { encoding: 'utf8', maxBuffer: 2 ** 28 } as const

/** Yields each distinct case in which the two parents of a merge commit changed one file differently. */
export function* readRealPairs(repository: string): Generator<RealPair> {
  const git = (...args: string[]): string =>
    execFileSync('git', ['-C', repository, ...args], { ...output, stdio: 'pipe' })
  const listChanged = (from: string, to: string, filter = 'M'): string[] =>
    git(
      'diff-tree',
      '-r',
      '-z',
      '--name-only',
      `--diff-filter=${filter}`,
      from,
      to,
      '--',
      '*.md',
      '*.markdown',
    )
      .split('\0')
      .slice(0, -1)
  const seen = new Set<string>()
  const merges = git('rev-list', '--parents', '--min-parents=2', '--max-parents=2', 'HEAD')
  for (const [, commit = '', first = '', second = ''] of merges.matchAll(/(\w+) (\w+) (\w+)/g)) {
    const [base, ...others] = git('rev-parse', `${first}...${second}`).match(/(?<=\^)\w+/g) ?? []
    if (base === undefined || others.length > 0 || base === first || base === second) continue
    const modified = new Set(listChanged(base, first))
    for (const path of listChanged(base, second).filter((each) => modified.has(each))) {
      if (listChanged(base, commit, 'D').includes(path)) continue
      const read = (id: string): string =>
        git('cat-file', 'blob', `${id}:${path}`).replace(/\r\n?/g, '\n')
      const texts = [read(base), read(first), read(second)] as const
      const key = JSON.stringify([texts[0], texts.slice(1).sort()])
      if (new Set(texts).size < 3 || seen.has(key)) continue
      seen.add(key)
      yield { name: `${commit.slice(0, 10)}:${path}`, texts, committed: read(commit) }
    }
  }
}

/** @returns undefined if Git reports a conflict. */
export function mergeWithGit(folder: string, texts: Texts): string | undefined {
  for (const [at, name] of ['base', 'earlier', 'later'].entries())
    writeFileSync(join(folder, name), texts[at]!)
  const args = ['merge-file', '--stdout', 'earlier', 'base', 'later']
  const { status, stdout, stderr, error } = spawnSync('git', args, {
    cwd: folder,
    ...output,
  })
  // An exit code up to 127 is the number of conflicts.
  if (status === null || status > 127)
    throw new Error(`git merge-file failed: ${error?.message ?? stderr}`)
  return status === 0 ? stdout : undefined
}
