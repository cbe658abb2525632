/**
 * Durable requests to compact the nodes of a data folder. Any process can make one, whether or not a node is running.
 *
 *     <RINGPOST_DATA>/riak/compaction-requests   one byte per request, so that concurrent requests need no lock
 *     <RINGPOST_DATA>/riak/dev1/compacted        the number of requests when this node's last complete compaction began
 */

import { appendFile, readFile, stat, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { measureMissingBytes } from '../../common/adapters/compact-level.ts'
import { ignoreMissing } from '../../common/errors.ts'
import { firstNode, levelFolder, readNodeFiles, riakFolder } from './node-file.ts'

const requestsPath = (dataFolder: string): string =>
  join(riakFolder(dataFolder), 'compaction-requests')

const compactedPath = (dataFolder: string, node: string): string =>
  join(dirname(levelFolder(dataFolder, node)), 'compacted')

/** Creates the file as the node's user, who could not append to one that a command run by root has created. */
export function createRequestsFile(dataFolder: string): Promise<void> {
  return appendFile(requestsPath(dataFolder), '', { mode: 0o600 })
}

export function requestCompaction(dataFolder: string): Promise<void> {
  return appendFile(requestsPath(dataFolder), '\n', { mode: 0o600, flush: true })
}

export async function countCompactionRequests(dataFolder: string): Promise<number> {
  return (await stat(requestsPath(dataFolder)).catch(ignoreMissing))?.size ?? 0
}

export function recordCompaction(
  dataFolder: string,
  node: string,
  requests: number,
): Promise<void> {
  return writeFile(compactedPath(dataFolder, node), String(requests), { mode: 0o600 })
}

export async function isCompactionDue(dataFolder: string, node: string): Promise<boolean> {
  const compacted = await readFile(compactedPath(dataFolder, node), 'utf8').catch(() => '0')
  return Number(compacted) !== (await countCompactionRequests(dataFolder))
}

/** @returns undefined if no compaction is due. `missingBytes` is the disk space that must be freed first, or 0. */
export async function readDueCompaction(
  dataFolder: string,
): Promise<{ readonly missingBytes: number } | undefined> {
  const running = (await readNodeFiles(dataFolder)).map(({ name }) => name)
  for (const node of running.length > 0 ? running : [firstNode]) {
    if (await isCompactionDue(dataFolder, node))
      return { missingBytes: await measureMissingBytes(levelFolder(dataFolder, node)) }
  }
  return undefined
}
