/**
 * When the files of a folder were first and last committed: the dates of texts that state none.
 *
 * Git runs programs that a repository's configuration names, and the folder is a stranger's: all such settings are
 * switched off, and so is the network.
 */

import { spawn } from 'node:child_process'

export interface CommitTimes {
  /** Epoch ms. */
  readonly firstMs: number
  readonly lastMs: number
}

/** What is known of a file besides its text. */
export interface FileTimes {
  /** Epoch ms. */
  readonly changedAtMs: number
  readonly createdAtMs?: number
  /** Undefined: not asked for, or not known. */
  readonly commits?: CommitTimes | undefined
}

/** `git log` over 100,000 commits takes less. */
const timeoutMs = 120_000

const harmless = {
  GIT_CONFIG_NOSYSTEM: '1',
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_TERMINAL_PROMPT: '0',
  GIT_OPTIONAL_LOCKS: '0',
  GIT_NO_LAZY_FETCH: '1',
  GIT_ALLOW_PROTOCOL: '',
  GIT_PAGER: 'cat',
}
const settings = ['core.fsmonitor=false', 'core.hooksPath=/dev/null', 'log.showSignature=false']

/** @param root - absolute. @returns times by path in the folder; empty where git or a repository is missing. */
export async function commitTimes(root: string): Promise<ReadonlyMap<string, CommitTimes>> {
  const log = ['log', '--relative', '--name-only', '--no-renames', '--no-merges', '-z']
  const git = spawn(
    'git',
    [...settings.flatMap((each) => ['-c', each]), ...log, '--format=%x01%ct', '--', '.'],
    { cwd: root, env: harmless, stdio: ['ignore', 'pipe', 'ignore'], timeout: timeoutMs },
  )
  // Without git the output is empty.
  git.on('error', () => undefined)
  const times = new Map<string, CommitTimes>()
  let atMs = 0
  let rest = ''
  for await (const chunk of git.stdout.setEncoding('utf8')) {
    // Each part ends with a zero byte, and may begin with a line feed.
    const parts = (rest + String(chunk)).split('\0')
    rest = parts.pop() ?? ''
    for (const word of parts.map((part) => part.replace(/^\n/, ''))) {
      if (word.startsWith('\x01')) atMs = Number(word.slice(1)) * 1_000
      // The newest commit comes first.
      else times.set(word, { firstMs: atMs, lastMs: times.get(word)?.lastMs ?? atMs })
    }
  }
  return times
}
