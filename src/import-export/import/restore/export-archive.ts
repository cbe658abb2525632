/**
 * Opens an archive written by `ringpost export` and verifies its checksums.
 *
 * Invariant: only files that are in the checksum list and have a safe name are read.
 */

import { stat } from 'node:fs/promises'
import { ArchiveError, type ArchiveReader } from '../../export/archive.ts'
import { openArchive, readArchiveManifest, readManifestAt } from '../../export/archive-reader.ts'
import { parseChecksumLine, sumsName, type Manifest } from '../../export/format.ts'
import { decodeLines, hashChunks } from '../../export/lines.ts'
import { openZip } from '../../export/zip-reader.ts'
import { pluralise } from '../../../common/encoding/text.ts'
import { limits } from '../../../common/limits.ts'
import { Sha256 } from '../../../common/encoding/ids.ts'

export interface ExportArchive extends ArchiveReader {
  readonly manifest: Manifest
  /** Messages describing missing or modified files. */
  readonly damage: readonly string[]
  /** Names of record files, in order. */
  readonly records: readonly string[]
  /** Names of `index.md` files that somebody has edited. */
  readonly edited: readonly string[]
}

/**
 * @param path - a folder or a zip.
 * @returns undefined if it is not a Ringpost export.
 * @throws ArchiveError if this version cannot read the export, or a system error if the path does not exist.
 */
export async function openExportArchive(path: string): Promise<ExportArchive | undefined> {
  const archive = await openArchive(path)
  try {
    const read = await readArchiveManifest(archive)
    if (read.kind === 'refused') throw new ArchiveError(read.reason)
    if (read.kind === 'manifest') {
      return {
        ...archive,
        manifest: read.manifest,
        ...(await verifyChecksums(archive, read.manifest)),
      }
    }
  } catch (error) {
    await archive.close()
    throw error
  }
  await archive.close()
  return undefined
}

/** Whether the path is a Ringpost export. An unreadable zip counts as one, so that the error explains the problem. */
export async function isRingpostExport(path: string): Promise<boolean> {
  try {
    if (/\.zip$/i.test(path)) {
      const zip = (await stat(path)).isFile()
        ? await openZip(path).catch(() => undefined)
        : undefined
      await zip?.close()
      const names = zip?.files.map(({ name }) => name) ?? []
      if (names.length === 0 || names.some((name) => name.endsWith('.ndjson'))) return true
    }
    // Check the manifest's content, because web apps use the same file name.
    return (await readManifestAt(path)).kind !== 'other'
  } catch {
    // Opening it as another format reports the error.
    return false
  }
}

/** Media are not read here, as each is verified when it is imported. */
async function verifyChecksums(
  archive: ArchiveReader,
  manifest: Manifest,
): Promise<Pick<ExportArchive, 'damage' | 'records' | 'edited'>> {
  const damage = [...archive.warnings]
  let unlisted = 0
  const report = (message: string): void => {
    if (damage.length < limits.corruptItemsListedMax) damage.push(message)
    else unlisted += 1
  }
  const records: string[] = []
  const edited: string[] = []
  const visited = new Set<string>()
  const sums = await archive.read(sumsName)
  if (sums === undefined) throw new ArchiveError(`its ${sumsName} is missing`)
  const hash = new Sha256()
  for await (const { number, text } of decodeLines(hashChunks(sums, hash))) {
    const sum = parseChecksumLine(text)
    if (sum === undefined) {
      report(`${sumsName}, line ${number}: not a valid checksum entry`)
      continue
    }
    if (number > limits.exportFilesMax) {
      throw new ArchiveError(`its ${sumsName} lists too many files`)
    }
    const isPage = sum.name.endsWith('/index.md')
    if (!isPage && !sum.name.endsWith('.ndjson')) continue
    // A hostile list could make a large file be read again and again.
    // defence: files-listed-again
    if (visited.has(sum.name)) {
      report(`${sumsName}, line ${number}: duplicate entry for ${sum.name}`)
      continue
    }
    visited.add(sum.name)
    const fault = await verifyFile(archive, sum)
    if (isPage) {
      // A missing `index.md` does not delete the post, whose records are complete.
      if (fault === changed) edited.push(sum.name)
      continue
    }
    if (fault !== undefined) report(`${sum.name}: ${fault}`)
    if (fault !== missing) records.push(sum.name)
  }
  if (hash.digest() !== manifest.sums) {
    damage.unshift(`${sumsName}: ${changed}`)
  }
  if (unlisted > 0) damage.push(`${pluralise(unlisted, 'more file')} missing or modified`)
  return { damage, records, edited }
}

const missing = 'it is missing'
const changed = 'checksum mismatch'

async function verifyFile(
  archive: ArchiveReader,
  sum: { readonly hash: string; readonly name: string },
): Promise<string | undefined> {
  try {
    const chunks = await archive.read(sum.name)
    if (chunks === undefined) return missing
    const hash = new Sha256()
    for await (const chunk of chunks) hash.update(chunk)
    return hash.digest() === sum.hash ? undefined : changed
  } catch (error) {
    if (error instanceof ArchiveError) return error.message
    throw error
  }
}
