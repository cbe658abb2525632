/** Runs RIAK_TRANSFERS_COMMAND. Only `riak admin` knows the planned ownership and the transfers in progress. */

import { exec } from 'node:child_process'

import type { CommandOutput } from '../../http/app.tsx'

/** Each `riak admin` call starts an Erlang VM. */
const defaultTimeoutMs = 10_000
const outputBytesMax = 65_536

export function runTransfersCommand(
  command: string,
  timeoutMs: number = defaultTimeoutMs,
): Promise<CommandOutput> {
  const options = { timeout: timeoutMs, maxBuffer: outputBytesMax, killSignal: 'SIGKILL' } as const
  return new Promise((resolve) => {
    const child = exec(command, options, (error, stdout, stderr) => {
      // The error's message is not shown, because it repeats the command, which may contain credentials.
      resolve({
        text: `${stdout}${error === null ? '' : stderr}`.trim(),
        hasFailed: error !== null,
      })
    })
    child.stdin?.end()
  })
}
