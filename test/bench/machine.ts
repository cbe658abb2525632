/** Describes the benchmark machine and reads its CPU counters. */

import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { cpus, totalmem } from 'node:os'

/** Returns one line for the hardware and Node.js version, and one for the commit and whether the tree is dirty. */
export function describeMachine(root: string): string {
  const processors = cpus()
  const model = processors[0]?.model.trim().replace(/\s+/g, ' ') ?? 'unknown processor'
  const memory = `${(totalmem() / 2 ** 30).toFixed(0)} GiB`
  const system = `${process.platform} ${process.arch}`
  return [
    `${model}, ${processors.length} cores, ${memory}, ${system}, Node ${process.version}`,
    `commit ${describeCommit(root)}`,
  ].join('\n')
}

function describeCommit(root: string): string {
  const git = (...args: string[]): string =>
    execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })
  try {
    const commit = git('rev-parse', '--short=12', 'HEAD').trim()
    const changed = git('status', '--porcelain', '--untracked-files=no').trim()
    return changed === '' ? commit : `${commit} with changes`
  } catch {
    return 'unknown (no git checkout)'
  }
}

/** Linux reports CPU time in hundredths of a second, regardless of the kernel's tick rate. */
const ticksPerSecond = 100

/** A process's user and system CPU time, or undefined if /proc is unavailable. */
export function cpuMs(pid: number): number | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    // The command name in parentheses may contain spaces, so count fields after it.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    const ticks = Number(fields[11]) + Number(fields[12])
    return Number.isFinite(ticks) ? (ticks * 1_000) / ticksPerSecond : undefined
  } catch {
    return undefined
  }
}

/** The VM's steal time over all cores, or 0 if /proc is unavailable. */
export function stolenMs(): number {
  if (!existsSync('/proc/stat')) return 0
  const ticks = Number(readFileSync('/proc/stat', 'utf8').split(/ +/, 9)[8])
  return (ticks * 1_000) / ticksPerSecond
}
