/** Process liveness checks and parent process discovery. */

import { readFileSync } from 'node:fs'
import { systemCode } from '../errors.ts'

/** Holds the PID of the process that a spawned node exits with. If empty, the node runs until stopped. */
export const starterVariable = 'RINGPOST_STARTER'

/** Whether the process is running, even under another user. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return !isZombie(pid)
  } catch (error) {
    // It belongs to another user.
    return systemCode(error) === 'EPERM'
  }
}

/**
 * Detects a zombie, which may never be reaped in a container. Its files stay locked until its other threads have
 * exited.
 */
function isZombie(pid: number): boolean {
  // After the name: the state, 16 fields, the number of threads.
  return /.*\) Z( \S+){16} [01] /s.test(readProcFile(pid, 'stat'))
}

/**
 * The parents that this process must exit with although they forward no signals: `riak start --nodes` for a Lab node,
 * or npx and any intermediate shell.
 */
export function findParentPids(): readonly number[] {
  const { npm_command: command, npm_lifecycle_script: script = '' } = process.env
  const starter = process.env[starterVariable]
  if (starter !== undefined) return starter === '' ? [] : [Number(starter)]
  if (command !== 'exec' || !script.includes('ringpost')) return []
  const parent = process.ppid
  const isShell = /^\S*sh\0-c\0/.test(readProcFile(parent, 'cmdline'))
  const grandparent = isShell
    ? /^PPid:\s*(\d+)$/m.exec(readProcFile(parent, 'status'))?.[1]
    : undefined
  return grandparent === undefined ? [parent] : [parent, Number(grandparent)]
}

/** Returns an empty string on systems without /proc. */
function readProcFile(pid: number, name: 'cmdline' | 'stat' | 'status'): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8')
  } catch {
    return ''
  }
}
