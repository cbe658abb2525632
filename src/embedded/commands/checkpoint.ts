/**
 * `ringpost riak checkpoint TARGET`: takes a consistent copy of the data folder while the node is running.
 *
 *     ringpost riak checkpoint ──node.json──▶ control listener ──▶ copyDisk ──▶ TARGET.partial-<pid>/
 *                                                                                   │ complete, synced
 *                                                                                   ▼ rename
 *                                                                                 TARGET/
 *                                                                                   session-secret
 *                                                                                   riak/dev1/leveldb/
 *
 * Only one process can open LevelDB, so the running node writes the copy, or this process if no node is running. The
 * search index and cached pages are omitted because the server rebuilds them.
 * Invariant: TARGET is either a complete checkpoint or unchanged.
 */

import { copyFile, mkdir, open, readdir, rename, rm, stat } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { copyDisk, type CheckpointSize } from '../node/checkpoint.ts'
import { failed, plain, type ConsoleResult } from '../console/result.ts'
import type { ControlCommand, LongRunningCommands } from '../console/control-listener.ts'
import { pluralise } from '../../common/encoding/text.ts'
import type { Disk } from '../../common/ports.ts'
import { syncFolder } from '../../common/adapters/atomic-file.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { whenFolderIsFree } from './data-folder.ts'
import type { NodeCommandContext, Tenant } from './host.ts'
import type { SystemPorts } from '../../common/adapters/system-ports.ts'
import { levelFolder, readNodeFile } from './node-file.ts'
import { isAlive } from '../../common/terminal/processes.ts'
import { sendNodeCommand } from './riak-admin.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import { errorMessage, ignoreMissing } from '../../common/errors.ts'

interface CheckpointSource {
  readonly disk: Disk
  readonly dataFolder: string
  readonly machine: Pick<SystemPorts, 'openDisk' | 'clock'>
  readonly tenant: Tenant | undefined
}

/** Handles `checkpoint TARGET ID` in a running node. TARGET is an absolute path, and ID is unique per request. */
export function createCheckpointCommand(
  source: CheckpointSource,
  longCommands: LongRunningCommands,
): ControlCommand {
  return ([, targetPath = '', id = '']) =>
    longCommands.poll(id, `a checkpoint is being written to ${targetPath}`, async () => {
      try {
        return plain(
          describeCheckpoint(targetPath, await writeCheckpoint(targetPath, source), source.tenant),
        )
      } catch (error) {
        return failed([
          error instanceof CommandError ? error.message : describeFailure(targetPath, error),
        ])
      }
    })
}

/** @throws CommandError (1) if the checkpoint cannot be written, (2) if the target exists or the store does not. */
export async function takeCheckpoint(
  targetPath: string,
  { environment, machine, terminal, tenant }: NodeCommandContext,
): Promise<void> {
  const { dataFolder, riakNodes } = environment
  if (riakNodes !== undefined) {
    throw new CommandError(
      'RIAK_NODES is set, but checkpoints require the embedded store. Use `ringpost export` to back up a blog on a cluster',
      2,
    )
  }
  const target = resolve(targetPath)
  await validateTarget(target)
  if ((await readNodeFile(dataFolder)) !== undefined) {
    const id = Buffer.from(machine.random.bytes(12)).toString('hex')
    const result = await sendNodeCommand(dataFolder, ['checkpoint', target, id])
    if (result !== undefined) {
      printResult(result, terminal)
      return
    }
  }
  const folder = levelFolder(dataFolder)
  if ((await stat(folder).catch(ignoreMissing)) === undefined) {
    throw new CommandError(`there is no embedded store in the data folder ${dataFolder}`, 2)
  }
  const disk = await whenFolderIsFree({ environment, machine, terminal }, () =>
    machine.openDisk(folder, 'command'),
  )
  try {
    const size = await writeCheckpoint(target, { disk, dataFolder, machine, tenant })
    terminal.print(describeCheckpoint(target, size, tenant))
  } catch (error) {
    if (error instanceof CommandError) throw error
    throw new CommandError(describeFailure(target, error), 1, { cause: error })
  } finally {
    await disk.close()
  }
}

function printResult({ stdout, exitCode }: ConsoleResult, terminal: Terminal): void {
  const lines = stdout.trimEnd().split('\n')
  if (exitCode === 0) for (const line of lines) terminal.print(line)
  else throw new CommandError(lines.filter((line) => line !== 'error').join('\n'))
}

interface Checkpoint extends CheckpointSize {
  /** ISO 8601 UTC. */
  readonly takenAt: string
}

async function writeCheckpoint(targetPath: string, source: CheckpointSource): Promise<Checkpoint> {
  await validateTarget(targetPath)
  await removeIncomplete(targetPath)
  const partial = `${targetPath}.partial-${process.pid}`
  const folder = levelFolder(partial)
  try {
    await mkdir(partial, { mode: 0o700 })
    await mkdir(folder, { recursive: true, mode: 0o700 })
    for (const name of source.tenant?.files ?? [])
      await copyTenantFile(name, source.dataFolder, partial)
    const targetDisk = await source.machine.openDisk(folder, 'command')
    const takenAt = new Date(source.machine.clock.nowMs()).toISOString()
    const size = await copyDisk(source.disk, targetDisk).finally(() => targetDisk.close())
    await syncFolder(folder)
    await rename(partial, targetPath)
    await syncFolder(dirname(targetPath))
    return { ...size, takenAt }
  } catch (error) {
    await rm(partial, { recursive: true, force: true })
    throw error
  }
}

async function copyTenantFile(name: string, from: string, to: string): Promise<void> {
  const path = join(to, name)
  const wasCopied = await copyFile(join(from, name), path).then(() => true, ignoreMissing)
  if (wasCopied === undefined) return
  const handle = await open(path, 'r+')
  try {
    await handle.chmod(0o600)
    await handle.sync()
  } finally {
    await handle.close()
  }
}

/** @throws CommandError (2) if the target exists and is not an empty folder, or if its parent is missing. */
async function validateTarget(targetPath: string): Promise<void> {
  const stats = await stat(targetPath).catch(ignoreMissing)
  if (stats === undefined) {
    const parent = dirname(targetPath)
    if ((await stat(parent).catch(ignoreMissing))?.isDirectory() === true) return
    throw new CommandError(`the parent folder ${parent} does not exist`, 2)
  }
  if (stats.isDirectory() && (await readdir(targetPath)).length === 0) return
  throw new CommandError(`${targetPath} already exists: choose a new or empty folder`, 2)
}

/** Removes incomplete checkpoints of processes that were killed. */
async function removeIncomplete(targetPath: string): Promise<void> {
  const prefix = `${basename(targetPath)}.partial-`
  const names = (await readdir(dirname(targetPath)).catch(ignoreMissing)) ?? []
  for (const name of names) {
    const pid = name.startsWith(prefix) ? name.slice(prefix.length) : ''
    if (!/^\d+$/.test(pid) || (Number(pid) !== process.pid && isAlive(Number(pid)))) continue
    await rm(join(dirname(targetPath), name), { recursive: true, force: true })
  }
}

function describeCheckpoint(
  targetPath: string,
  { records, bytes, takenAt }: Checkpoint,
  tenant: Tenant | undefined,
): string {
  const size = `${pluralise(records, 'record')}, ${(bytes / 1e6).toFixed(1)} MB`
  const start =
    tenant === undefined
      ? `start a node from it: ringpost riak start --data ${targetPath}`
      : `start a blog from it: ${tenant.startCommand(targetPath)}`
  return `checkpoint of ${takenAt} in ${targetPath} (${size}); ${start}`
}

function describeFailure(targetPath: string, error: unknown): string {
  const reason = errorMessage(error)
  return `the checkpoint ${targetPath} could not be written, and the partial copy was removed: ${reason}`
}
