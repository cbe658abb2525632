/**
 * `riak-admin backup | restore NODE COOKIE FILE [node|all]`: writes a cluster's objects to a file, and restores them.
 *
 *     RINGPOST-BACKUP-1\n │ length:32, record │ … │ 0:32        one record per object: `embedded/node/backup.ts`
 *
 * The node reads and writes the file on its own machine.
 * Invariant: FILE is either a complete backup or unchanged. Restore rejects an incomplete backup.
 */

import { open, rename, rm, type FileHandle } from 'node:fs/promises'
import { dirname } from 'node:path'
import { errorMessage } from '../../common/errors.ts'
import { backupRecords, restoreRecords } from '../node/backup.ts'
import { failed, plain, type ConsoleResult } from '../console/result.ts'
import { nodeList } from '../console/ring-reports.ts'
import type { ControlCommand, LongRunningCommands } from '../console/control-listener.ts'
import type { EmbeddedRiakNode } from '../node/node.ts'
import { pluralise } from '../../common/encoding/text.ts'
import { limits } from '../../common/limits.ts'
import { syncFolder } from '../../common/adapters/atomic-file.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { ByteWriter } from '../terms/byte-fields.ts'

const fileHeader = Buffer.from('RINGPOST-BACKUP-1\n')
const endMarker = Buffer.alloc(4)
const usages = {
  backup: 'backup requires <node> <cookie> <filename> [node|all]',
  restore: 'restore requires <node> <cookie> <filename>',
}

/** Handlers for the control port. `riak-admin` supplies the absolute path and a unique request ID. */
export function createBackupCommands(
  node: EmbeddedRiakNode,
  longCommands: LongRunningCommands,
): ReadonlyMap<string, ControlCommand> {
  const toHandler =
    (work: (file: string, owner: string | undefined) => Promise<ConsoleResult>): ControlCommand =>
    ([verb = '', file = '', scope = '', id = '']) =>
      longCommands.poll(id, `a ${verb} is in progress (${file})`, async () => {
        try {
          return await work(file, scope === 'node' ? node.name : undefined)
        } catch (error) {
          const reason = errorMessage(error)
          return failed([`The ${verb} failed: ${reason}`])
        }
      })
  return new Map([
    ['backup', toHandler((file, owner) => backUp(node, file, owner))],
    ['restore', toHandler((file) => restore(node, file))],
  ])
}

/**
 * Converts CLI arguments to a control port command.
 * @throws CommandError (1) with the usage text.
 */
export function parseBackupCommand(
  [verb, node = '', , file, scope = 'all', ...more]: readonly string[],
  absolute: (path: string) => string,
  id: string,
): { readonly node: string; readonly request: readonly string[] } | undefined {
  if (verb !== 'backup' && verb !== 'restore') return undefined
  const isKnown = scope === 'all' || (scope === 'node' && verb === 'backup')
  if (file === undefined || !isKnown || more.length > 0) throw new CommandError(usages[verb])
  return { node, request: [verb, absolute(file), scope, id] }
}

async function backUp(
  node: EmbeddedRiakNode,
  base: string,
  owner: string | undefined,
): Promise<ConsoleResult> {
  const file = owner === undefined ? base : `${base}-${owner}`
  const partial = `${file}.partial-${process.pid}`
  const handle = await open(partial, 'w', 0o600)
  let objects = 0
  let bytes = 0
  try {
    await handle.write(fileHeader)
    for await (const records of backupRecords(node, owner)) {
      const chunks = records.flatMap((record) => [
        new ByteWriter(4).uint32(record.length).done(),
        record,
      ])
      if (chunks.length > 0) await handle.writev(chunks)
      objects += records.length
      bytes += records.reduce((sum, { length }) => sum + length, 0)
    }
    await handle.write(endMarker)
    await handle.sync()
    await handle.close()
    await rename(partial, file)
    await syncFolder(dirname(file))
  } catch (error) {
    await handle.close()
    await rm(partial, { force: true })
    throw error
  }
  const from = owner === undefined ? 'all nodes' : `node ${owner}`
  return plain(
    `Backing up (${from}) to '${file}'.`,
    nodeList('...from ', owner === undefined ? node.ring().members : [owner]),
    `Backed up ${pluralise(objects, 'object')}, ${(bytes / 1e6).toFixed(1)} MB.`,
  )
}

async function restore(node: EmbeddedRiakNode, file: string): Promise<ConsoleResult> {
  // First read the whole file: nothing is restored from an incomplete backup.
  const dryRun = readRecords(file)
  while ((await dryRun.next()).done !== true) continue
  const { objects, failures } = await restoreRecords(node, readRecords(file))
  const lines = [
    `Restoring from '${file}' to cluster to which '${node.name}' belongs.`,
    `Restored ${pluralise(objects, 'record')}.`,
  ]
  if (failures.size === 0) return plain(...lines)
  const reason = [...failures].map(([reason, count]) => `${count} could not be restored: ${reason}`)
  return failed([...lines, ...reason])
}

/** @throws CommandError if the file is not a backup, or incomplete. */
async function* readRecords(file: string): AsyncGenerator<Uint8Array> {
  const handle = await open(file, 'r')
  try {
    if (!(await readExactly(handle, fileHeader.length)).equals(fileHeader)) {
      throw new CommandError(`${file} is not a Ringpost backup`)
    }
    for (;;) {
      const length = (await readExactly(handle, endMarker.length)).readUInt32BE()
      if (length === 0) return
      if (length > limits.putBytesInFlightMax) throw new CommandError(`${file} is damaged`)
      yield await readExactly(handle, length)
    }
  } finally {
    await handle.close()
  }
}

/** @throws CommandError if the file is too short. */
async function readExactly(handle: FileHandle, length: number): Promise<Buffer> {
  const bytes = Buffer.allocUnsafe(length)
  let offset = 0
  while (offset < length) {
    const { bytesRead } = await handle.read(bytes, offset, length - offset)
    if (bytesRead === 0) throw new CommandError('the backup file is truncated')
    offset += bytesRead
  }
  return bytes
}
