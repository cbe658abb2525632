/** Runs RIAK_TRANSFERS_COMMAND. Only `riak admin` knows the planned ownership and the transfers in progress. */

import { spawn } from 'node:child_process'

import type { Clock, CommandOutput } from '../../common/ports.ts'

/** Each `riak admin` call starts an Erlang VM. */
const timeoutMs = 10_000
const outputCharsMax = 65_536

export function runTransfersCommand(command: string, clock: Clock): Promise<CommandOutput> {
  // It gets its own process group, because killing only the shell would leave a hanging `ssh` behind.
  const child = spawn(command, { shell: true, detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
  const output = { stdout: '', stderr: '' }
  return new Promise((resolve) => {
    const finish = (hasFailed: boolean): void => {
      timer.cancel()
      const text = output.stdout + (hasFailed ? output.stderr : '')
      resolve({ text: text.slice(0, outputCharsMax).trim(), hasFailed })
    }
    const abort = (): void => {
      finish(true)
      child.stdout.destroy()
      child.stderr.destroy()
      try {
        if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL')
      } catch {
        // It has already exited, or runs as another user.
      }
    }
    const timer = clock.after(timeoutMs, abort)
    child.on('error', () => finish(true)).on('close', (code) => finish(code !== 0))
    for (const stream of ['stdout', 'stderr'] as const) {
      child[stream].setEncoding('utf8').on('data', (text: string) => {
        output[stream] += text
        if (output[stream].length > outputCharsMax) abort()
      })
    }
  })
}

interface Transfers {
  readonly waitingPartitions: number
  readonly isHandoffRunning: boolean
  readonly omitsNode: boolean
  /** Every node runs all its partitions, and reports no transfer of any kind. */
  readonly isIdle: boolean
}

/** @param text - the output of `riak admin transfers`, on Riak or on embedded nodes. */
export function parseTransfers(text: string): Transfers {
  const waiting = [...text.matchAll(/waiting to handoff (\d+) partitions/g)]
  const omitsNode = /are currently down|could not be contacted/.test(text)
  return {
    waitingPartitions: waiting.reduce((sum, [, count]) => sum + Number(count), 0),
    isHandoffRunning: /transfer type: (?:hinted|ownership)/.test(text),
    omitsNode,
    isIdle:
      !omitsNode &&
      text.includes('No transfers active') &&
      !/primary partitions running|transfer type:/.test(text),
  }
}

/**
 * Whether the output proves that a reachable node awaits data. Riak does not name the target of a waiting partition, so
 * while a node is down, only a transfer in progress does.
 */
export function showsHandoffToReachableNode({ text, hasFailed }: CommandOutput): boolean {
  if (hasFailed) return false
  const { isHandoffRunning, waitingPartitions, omitsNode } = parseTransfers(text)
  return isHandoffRunning || (waitingPartitions > 0 && !omitsNode)
}
