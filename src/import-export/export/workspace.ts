/**
 * A temporary folder beside the destination, in which an export is written. At the end it is moved into place.
 *
 *     blog.zip.partial/      left behind if the export is killed
 *       owner.json           marks the folder, so that no other one is ever deleted; empty if the disk was full
 *       whole                the zip or folder that is being written
 *       old                  the previous export, while it is being replaced
 *
 * Invariant: the destination has either a complete export or what was there before. After a crash between the two
 * renames the next export first restores the old one. A previous export that is better than the new one is never
 * deleted, but renamed to a dated name.
 */

import { existsSync } from 'node:fs'
import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { z } from 'zod'

import { ArchiveError } from './archive.ts'
import { readManifestAt } from './archive-reader.ts'
import { hasAllPosts } from './compare-posts.ts'
import type { Manifest } from './format.ts'
import { ignoreMissing } from '../../common/errors.ts'
import { tryParseJson } from '../../common/encoding/json.ts'

export interface Workspace {
  /** Path to write the export to; does not exist yet. */
  readonly outputPath: string
  /** A folder for temporary files. */
  readonly folder: string
  /** Whether the destination holds an export whose manifest says `complete`. */
  readonly replacesCompleteExport: boolean
  /** Moves the finished export to the destination. */
  publish(manifest: Manifest): Promise<KeptExport | undefined>
  /** Removes everything. Idempotent. */
  discard(): Promise<void>
}

/** A previous export that was not deleted. */
export interface KeptExport {
  readonly path: string
  readonly reason: string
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
  const previous = await checkDestination(target, destination, options.replace)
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
    replacesCompleteExport: previous?.complete === true,
    publish: async (manifest) => {
      const kept = previous && (await checkPrevious(target, previous, outputPath, manifest))
      await rename(target, kept?.path ?? old).catch(ignoreMissing)
      await rename(outputPath, target)
      return kept
    },
  }
}

/** @returns undefined if the new export can replace the previous one. */
async function checkPrevious(
  target: string,
  previous: Manifest,
  outputPath: string,
  next: Manifest,
): Promise<KeptExport | undefined> {
  const isDowngrade = previous.complete && !next.complete
  if (!isDowngrade && (await hasAllPosts(outputPath, target))) return undefined
  const date = previous.begunAt.slice(0, 19).replace(/[^\dT]/g, '-')
  const withSuffix = (suffix: string): string => target.replace(/(\.zip)?$/i, `-${suffix}$1`)
  let path = withSuffix(date)
  for (let number = 2; existsSync(path); number++) path = withSuffix(`${date}-${number}`)
  return { path, reason: isDowngrade ? 'is incomplete' : 'lacks some of its posts' }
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
 * @returns the manifest of the export at the destination, if there is one.
 * @throws DestinationInUseError if it must not be replaced.
 */
async function checkDestination(
  target: string,
  destination: string,
  replace: boolean,
): Promise<Manifest | undefined> {
  const stats = await stat(target).catch(ignoreMissing)
  if (stats === undefined) return undefined
  if (stats.isDirectory() && (await readdir(target)).length === 0) return undefined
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
  return existing.manifest
}
