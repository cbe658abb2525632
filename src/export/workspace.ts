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
import { manifestAt } from './archive-reader.ts'
import { ignoreMissing } from '../kernel/errors.ts'
import { tryParseJson } from '../kernel/json.ts'

export interface Workspace {
  /** Path to write the export to; does not exist yet. */
  readonly whole: string
  /** A folder for temporary files. */
  readonly folder: string
  /** Moves the complete export to the destination. */
  publish(): Promise<void>
  /** Removes everything. Idempotent. */
  discard(): Promise<void>
}

/** The destination is in use; the message says what to do. */
export class PlaceTakenError extends Error {
  override readonly name = 'DestinationInUseError'
}

const ownerSchema = z.looseObject({ pid: z.int().min(1) })

/** @param options.replace - allows replacing an existing export. @throws DestinationInUseError or a system error. */
export async function openWorkspace(
  place: string,
  options: { readonly replace: boolean; readonly isAlive: (pid: number) => boolean },
): Promise<Workspace> {
  const target = resolve(place)
  const folder = join(dirname(target), `${basename(target)}.partial`)
  const whole = join(folder, 'whole')
  const old = join(folder, 'old')
  await clearAway(folder, target, options.isAlive)
  const isReplacing = await isToReplace(target, place, options.replace)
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
    whole,
    folder,
    discard,
    publish: async () => {
      if (isReplacing) await rename(target, old)
      await rename(whole, target)
    },
  }
}

/** Cleans up after an interrupted export. */
async function clearAway(
  folder: string,
  target: string,
  isAlive: (pid: number) => boolean,
): Promise<void> {
  const names = await readdir(folder).catch(ignoreMissing)
  if (names === undefined) return
  const mark = await readFile(join(folder, 'owner.json'), 'utf8').catch(() => '')
  const owner = ownerSchema.safeParse(tryParseJson(mark)).data?.pid
  if (names.length > 0 && !names.includes('owner.json')) {
    throw new PlaceTakenError(
      `${folder} exists but was not created by an export: move it elsewhere`,
    )
  }
  if (owner !== undefined && owner !== process.pid && isAlive(owner)) {
    throw new PlaceTakenError(`process ${owner} is writing an export there: wait for it to finish`)
  }
  const isTargetGone = (await stat(target).catch(ignoreMissing)) === undefined
  if (names.includes('old') && isTargetGone) await rename(join(folder, 'old'), target)
  await rm(folder, { recursive: true, force: true })
}

/** @returns whether an export or an empty folder exists. @throws DestinationInUseError if it must not be replaced. */
async function isToReplace(target: string, place: string, replace: boolean): Promise<boolean> {
  const facts = await stat(target).catch(ignoreMissing)
  if (facts === undefined) return false
  if (facts.isDirectory() && (await readdir(target)).length === 0) return true
  const there = await manifestAt(target).catch((error: unknown) => {
    if (!(error instanceof ArchiveError)) throw error
  })
  if (there?.kind !== 'manifest') {
    throw new PlaceTakenError(`${place} exists and is not an export: choose another destination`)
  }
  if (!replace) {
    throw new PlaceTakenError(
      `${place} contains an export from ${there.manifest.begunAt}: choose another destination, or use --replace`,
    )
  }
  return true
}
