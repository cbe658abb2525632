/**
 * A temporary folder beside the destination, in which an export is written. At the end it is moved into place.
 *
 *     blog.zip.partial/      left behind if the export is killed
 *       owner.json           marks the folder, so that no other one is ever deleted; empty if the disk was full
 *       whole                the zip or folder that is being written
 *       old                  the previous export, while it is being replaced
 *
 * Invariant: the destination has either a complete export or what was there before. After a crash between the two
 * renames the next export first restores the old one.
 */

import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { z } from 'zod'

import { ArchiveError } from './archive.ts'
import { readManifestAt } from './archive-reader.ts'
import { ignoreMissing } from '../../common/errors.ts'
import { tryParseJson } from '../../common/json.ts'

export interface Workspace {
  /** Path to write the export to; does not exist yet. */
  readonly outputPath: string
  /** A folder for temporary files. */
  readonly folder: string
  /** Whether the destination holds an export whose manifest says `complete`. */
  readonly replacesCompleteExport: boolean
  /** Moves the complete export to the destination. */
  publish(): Promise<void>
  /** Removes everything. Idempotent. */
  discard(): Promise<void>
}

/** The destination is in use; the message says what to do. */
export class DestinationInUseError extends Error {
  override readonly name = 'DestinationInUseError'
}

const ownerSchema = z.looseObject({ pid: z.int().min(1) })

/**
 * @param options.replace - allows replacing an existing export.
 * @throws DestinationInUseError or a system error.
 */
export async function openWorkspace(
  destination: string,
  options: { readonly replace: boolean; readonly isAlive: (pid: number) => boolean },
): Promise<Workspace> {
  const target = resolve(destination)
  const folder = join(dirname(target), `${basename(target)}.partial`)
  const outputPath = join(folder, 'whole')
  const old = join(folder, 'old')
  await removeStaleWorkspace(folder, target, options.isAlive)
  const existing = await checkDestination(target, destination, options.replace)
  await mkdir(dirname(target), { recursive: true })
  await mkdir(folder, { mode: 0o700 })
  const discard = (): Promise<void> => rm(folder, { recursive: true, force: true })
  try {
    await writeFile(join(folder, 'owner.json'), `${JSON.stringify({ pid: process.pid })}\n`)
  } catch (error) {
    await discard()
    throw error
  }
  return {
    outputPath,
    folder,
    discard,
    replacesCompleteExport: existing === 'complete',
    publish: async () => {
      if (existing !== 'nothing') await rename(target, old)
      await rename(outputPath, target)
    },
  }
}

/** Cleans up after an interrupted export. */
async function removeStaleWorkspace(
  folder: string,
  target: string,
  isAlive: (pid: number) => boolean,
): Promise<void> {
  const names = await readdir(folder).catch(ignoreMissing)
  if (names === undefined) return
  const ownerJson = await readFile(join(folder, 'owner.json'), 'utf8').catch(() => '')
  const owner = ownerSchema.safeParse(tryParseJson(ownerJson)).data?.pid
  if (names.length > 0 && !names.includes('owner.json')) {
    throw new DestinationInUseError(
      `${folder} exists but was not created by an export: move it elsewhere`,
    )
  }
  if (owner !== undefined && owner !== process.pid && isAlive(owner)) {
    throw new DestinationInUseError(
      `process ${owner} is writing an export there: wait for it to finish`,
    )
  }
  const isTargetGone = (await stat(target).catch(ignoreMissing)) === undefined
  if (names.includes('old') && isTargetGone) await rename(join(folder, 'old'), target)
  await rm(folder, { recursive: true, force: true })
}

/**
 * @returns what the destination holds.
 * @throws DestinationInUseError if it must not be replaced.
 */
async function checkDestination(
  target: string,
  destination: string,
  replace: boolean,
): Promise<'nothing' | 'empty' | 'incomplete' | 'complete'> {
  const stats = await stat(target).catch(ignoreMissing)
  if (stats === undefined) return 'nothing'
  if (stats.isDirectory() && (await readdir(target)).length === 0) return 'empty'
  const existing = await readManifestAt(target).catch((error: unknown) => {
    if (!(error instanceof ArchiveError)) throw error
  })
  if (existing?.kind !== 'manifest') {
    throw new DestinationInUseError(
      `${destination} exists and is not an export: choose another destination`,
    )
  }
  if (!replace) {
    throw new DestinationInUseError(
      `${destination} contains an export from ${existing.manifest.begunAt}: choose another destination, or use --replace`,
    )
  }
  return existing.manifest.complete ? 'complete' : 'incomplete'
}
