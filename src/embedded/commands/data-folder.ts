/** Waits for a data folder that another process has locked, or reports which process holds it. */

import { setTimeout } from 'node:timers/promises'
import { OperationError } from '../../common/errors.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import type { HostRuntime } from './host.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import { firstNode, readNodeFiles, type NodeFile } from './node-file.ts'

const retryIntervalMs = 50
/** How long to wait for another CLI command to finish. */
const commandTimeoutMs = 60_000
/** How long to wait for a process without a node file, which may be starting or shutting down. */
const unknownHolderTimeoutMs = 10_000

/**
 * @param node - the node whose storage is needed. Defaults to node 1.
 * @param attempt - retried while another process holds the lock.
 * @param serverTimeoutMs - how long to wait for a server; 0 fails immediately.
 * @throws CommandError that names the lock holder.
 */
export async function whenFolderIsFree<T>(
  {
    environment,
    machine,
    terminal,
    node = firstNode,
    commandWaitMs = commandTimeoutMs,
  }: {
    readonly environment: Pick<HostRuntime['environment'], 'dataFolder'>
    readonly machine: Pick<HostRuntime['machine'], 'clock'>
    readonly commandWaitMs?: number
    readonly terminal: Pick<Terminal, 'printStderr'>
    readonly node?: string
  },
  attempt: () => Promise<T>,
  serverTimeoutMs = 0,
): Promise<T> {
  /** The timeout restarts for each lock holder, because several commands may be queued. */
  let awaited: { readonly pid: number | undefined; readonly sinceMs: number } | undefined
  let hasNotified = false
  for (;;) {
    let lockError: unknown
    try {
      return await attempt()
    } catch (error) {
      const isLocked = error instanceof OperationError && error.code === 'BLOG_UNAVAILABLE'
      if (!isLocked) throw error
      lockError = error
    }
    const files = await readNodeFiles(environment.dataFolder)
    const holder = files.find(({ name }) => name === node)
    const timeoutMs =
      holder === undefined
        ? unknownHolderTimeoutMs
        : holder.lifetime === 'command'
          ? commandWaitMs
          : serverTimeoutMs
    const nowMs = machine.clock.monotonicMs()
    if (awaited === undefined || awaited.pid !== holder?.pid)
      awaited = { pid: holder?.pid, sinceMs: nowMs }
    if (nowMs - awaited.sinceMs >= timeoutMs) throw folderInUseError(environment, holder, lockError)
    if (!hasNotified && holder?.lifetime === 'command') {
      const holderName = `${holder.program} (process ${holder.pid})`
      terminal.printStderr(`Waiting for ${holderName}, which is using the data folder.`)
      hasNotified = true
    }
    await setTimeout(retryIntervalMs)
  }
}

function folderInUseError(
  { dataFolder }: { readonly dataFolder: string },
  holder: NodeFile | undefined,
  cause: unknown,
) {
  const holderName =
    holder === undefined ? 'another process' : `${holder.program} (process ${holder.pid})`
  return new CommandError(
    `the data folder ${dataFolder} is in use by ${holderName}: ` +
      'stop it, wait for it, or set RINGPOST_DATA to another folder',
    1,
    { cause },
  )
}
