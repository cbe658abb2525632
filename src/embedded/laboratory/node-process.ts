/** Starts, finds and stops a node's process. */

import { execFile, spawn, type ChildProcess } from 'node:child_process'
import { open, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { promisify } from 'node:util'
import { CommandError } from '../../common/terminal/command-error.ts'
import { readNodeFiles, riakFolder, shortName, type NodeFile } from '../commands/node-file.ts'
import { isAlive, starterVariable } from '../../common/terminal/processes.ts'
import type { LaboratorySettings } from './lab-folder.ts'
import { systemCode } from '../../common/errors.ts'

/** Long enough for crash recovery on a busy machine. */
const startMsMax = 60_000
/** Longer than a node's shutdown grace period. */
const stopMsMax = 20_000
/** Long enough for a busy machine to run `ps`, or to deliver a signal. */
const processStateMsMax = 2_000
const pollMs = 20

export interface StartSettings extends Omit<LaboratorySettings, 'nodes' | 'basePort'> {
  /** The base port, or the ports that the node last used. */
  readonly basePort: number | Pick<NodeFile, 'pb' | 'http'>
  readonly isAlone?: boolean
  /** Default: false, because a lab is open. */
  readonly requiresSecret?: boolean
}

function nodeArguments(name: string, settings: StartSettings): readonly string[] {
  const { basePort, timers, sync, javascript, cookieFile, isAlone } = settings
  return [
    ...['riak', 'start', '--name', name, '--timers', timers],
    ...(typeof basePort === 'number' ? ['--base-port', String(basePort)] : []),
    ...['--storage-sync', sync ? 'on' : 'off', '--riak-javascript', javascript ? 'on' : 'off'],
    ...(cookieFile === undefined ? [] : ['--cookie-file', cookieFile]),
    ...(isAlone === true ? ['--alone'] : []),
    ...(settings.requiresSecret === true ? [] : ['--riak-open']),
  ]
}

function portVariables({ basePort }: StartSettings): Readonly<Record<string, string>> {
  if (typeof basePort === 'number') return {}
  const { pb, http } = basePort
  const httpPort = http === undefined ? {} : { RINGPOST_RIAK_HTTP_PORT: String(http.port) }
  return { RINGPOST_PB_PORT: String(pb.port), ...httpPort }
}

export function nodeLogPath(dataFolder: string, name: string): string {
  return join(riakFolder(dataFolder), `${shortName(name)}.log`)
}

/** The node outlives this process, unless this process is `settings.starter`. */
export async function spawnNode(
  dataFolder: string,
  name: string,
  settings: StartSettings,
): Promise<ChildProcess> {
  const { starter } = settings
  const log = await open(nodeLogPath(dataFolder, name), 'a', 0o600)
  try {
    const program = process.argv[1] ?? ''
    const args = [...process.execArgv, program, ...nodeArguments(name, settings)]
    const child = spawn(process.execPath, args, {
      // Ctrl-C must reach only this process, which then stops the nodes gracefully.
      detached: true,
      env: {
        ...process.env,
        ...portVariables(settings),
        RINGPOST_DATA: dataFolder,
        RIAK_NODES: '',
        [starterVariable]: starter !== undefined && isAlive(starter) ? String(starter) : '',
      },
      stdio: ['ignore', log.fd, log.fd],
    })
    child.unref()
    return child
  } finally {
    await log.close()
  }
}

export async function findNode(dataFolder: string, name: string): Promise<NodeFile | undefined> {
  return (await readNodeFiles(dataFolder)).find((file) => file.name === name)
}

/** @throws CommandError (1) if the node exits or its startup times out. */
export async function waitForNodeStart(
  dataFolder: string,
  name: string,
  child: ChildProcess,
): Promise<NodeFile> {
  for (let waitedMs = 0; waitedMs < startMsMax; waitedMs += pollMs) {
    const file = await findNode(dataFolder, name)
    if (file !== undefined && file.pid === child.pid) return file
    if (child.exitCode !== null || child.signalCode !== null) break
    await setTimeout(pollMs)
  }
  const log = nodeLogPath(dataFolder, name)
  throw new CommandError(`${shortName(name)} did not start: see ${log}`)
}

/**
 * Resolves when the process has exited.
 * @throws CommandError (1) on timeout.
 */
export async function terminateNode(file: NodeFile, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
  // A paused process handles SIGTERM only after it is resumed.
  if (signal === 'SIGTERM') signalNode(file, 'SIGCONT')
  signalNode(file, signal)
  for (let waitedMs = 0; waitedMs < stopMsMax; waitedMs += pollMs) {
    if (!isAlive(file.pid)) return
    await setTimeout(pollMs)
  }
  throw new CommandError(`${shortName(file.name)} (process ${file.pid}) did not exit`)
}

export function signalNode(file: NodeFile, signal: NodeJS.Signals): void {
  try {
    process.kill(file.pid, signal)
  } catch (error) {
    // ESRCH means that the process has already exited.
    if (systemCode(error) !== 'ESRCH') throw error
  }
}

/** Sends SIGSTOP and waits for it to take effect, which happens only when the process is next scheduled. */
export async function suspendNode(file: NodeFile): Promise<void> {
  signalNode(file, 'SIGSTOP')
  const deadlineMs = performance.now() + processStateMsMax
  while (!(await isPaused(file)) && performance.now() < deadlineMs) await setTimeout(pollMs)
}

/** Uses `ps` on systems without /proc, such as macOS. Many Linux containers have only /proc. */
export async function isPaused({ pid }: Pick<NodeFile, 'pid'>): Promise<boolean> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => undefined)
  if (stat !== undefined) return /^\S+ \(.*\) T/s.test(stat)
  const args = ['-o', 'state=', '-p', String(pid)]
  return promisify(execFile)('ps', args, { timeout: processStateMsMax }).then(
    ({ stdout }) => stdout.trim().startsWith('T'),
    // The process has exited, or `ps` is not installed.
    () => false,
  )
}
