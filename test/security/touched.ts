/** Uses git to find the defences that a change affects. */

import { spawnSync } from 'node:child_process'

import type { Defence } from './defences.ts'

function git(...args: readonly string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: 2 ** 28 })
  return status === 0 ? stdout.trim() : undefined
}

/**
 * @returns the merge base with `main`. On `main` itself, where several commits may land together, returns the commit
 *   from an hour earlier.
 */
function findBaseCommit(): string | undefined {
  const head = git('rev-parse', 'HEAD')
  const mergeBase = git('merge-base', 'HEAD', 'origin/main') ?? git('merge-base', 'HEAD', 'main')
  if (mergeBase !== head) return mergeBase
  const hourBefore = Number(git('log', '-1', '--format=%ct')) - 60 * 60
  return git('rev-list', '-1', `--before=${hourBefore}`, 'HEAD') || undefined
}

/**
 * @returns a predicate for whether a defence's function or tests changed. It is always true without history, as in a
 *   shallow clone.
 */
export function readTouched(): (name: string, defence: Defence) => boolean {
  const since = findBaseCommit()
  if (since === undefined) return () => true
  const diff = (...args: readonly string[]): string => git('diff', '--find-renames', ...args) ?? ''
  // Include the whole function around each change, and ignore changes to markers alone.
  const functions = ['--function-context', '--ignore-matching-lines=// defence: ']
  const code = diff(...functions, since, '--', 'src', 'buckets', 'mapreduce')
  const changed = diff('--diff-filter=AM', '--name-only', since, '--', 'test').split('\n')
  return (name, { test }) =>
    code.includes(`// defence: ${name}\n`) ||
    test.split(' ').some((testPath) => changed.some((file) => file.startsWith(testPath)))
}
