/**
 * Opens an export of `ringpost export` and verifies its checksums.
 *
 * Invariant: only files named in its list of checksums are read, and only with a safe name.
 */

import { stat } from 'node:fs/promises'
import { ArchiveError, type ArchiveReader } from '../../export/archive.ts'
import { openArchive, manifestIn, manifestAt } from '../../export/archive-reader.ts'
import { readSumLine, sumsName, type Manifest } from '../../export/format.ts'
import { linesOf, hashed } from '../../export/lines.ts'
import { openZip } from '../../export/zip-reader.ts'
import { counted } from '../../kernel/text.ts'
import { limits } from '../../kernel/limits.ts'
import { Sha256 } from '../../kernel/ids.ts'

export interface OwnArchive extends ArchiveReader {
  readonly manifest: Manifest
  /** What is missing or changed, in sentences. */
  readonly damage: readonly string[]
  /** Names of record files, in order. */
  readonly records: readonly string[]
  /** Names of `index.md` files that somebody has edited. */
  readonly edited: readonly string[]
}

/**
 * @param path - a folder, or a zip.
 * @returns undefined where there is no export of ringpost.
 * @throws ArchiveError for an export that this version cannot read; the system's error where there is no file.
 */
export async function openOwnArchive(path: string): Promise<OwnArchive | undefined> {
  const archive = await openArchive(path)
  try {
    const read = await manifestIn(archive)
    if (read.kind === 'refused') throw new ArchiveError(read.reason)
    if (read.kind === 'manifest') {
      return { ...archive, manifest: read.manifest, ...(await checkSums(archive, read.manifest)) }
    }
  } catch (error) {
    await archive.close()
    throw error
  }
  await archive.close()
  return undefined
}

/** Whether there is an export of ringpost. A zip that cannot be opened counts as one, so that the error says why. */
export async function isOwnExport(path: string): Promise<boolean> {
  try {
    if (/\.zip$/i.test(path)) {
      const zip = (await stat(path)).isFile()
        ? await openZip(path).catch(() => undefined)
        : undefined
      await zip?.close()
      const names = zip?.files.map(({ name }) => name) ?? []
      if (names.length === 0 || names.some((name) => name.endsWith('.ndjson'))) return true
    }
    // Web apps have a file of this name as well.
    return (await manifestAt(path)).kind !== 'other'
  } catch {
    // Opening it as another format reports the error.
    return false
  }
}

/** Media are not read here, as each is verified when it is imported. */
async function checkSums(
  archive: ArchiveReader,
  manifest: Manifest,
): Promise<Pick<OwnArchive, 'damage' | 'records' | 'edited'>> {
  const damage = [...archive.strange]
  let unlisted = 0
  const tell = (what: string): void => {
    if (damage.length < limits.bringNamedMax) damage.push(what)
    else unlisted += 1
  }
  const records: string[] = []
  const edited: string[] = []
  const seen = new Set<string>()
  const sums = await archive.read(sumsName)
  if (sums === undefined) throw new ArchiveError(`its ${sumsName} is missing`)
  const hash = new Sha256()
  for await (const { number, text } of linesOf(hashed(sums, hash))) {
    const sum = readSumLine(text)
    if (sum === undefined) {
      tell(`${sumsName}, line ${number}: it names no file of an export`)
      continue
    }
    if (number > limits.exportFilesMax) {
      throw new ArchiveError(`its ${sumsName} names more files than any export has`)
    }
    const isPage = sum.name.endsWith('/index.md')
    if (!isPage && !sum.name.endsWith('.ndjson')) continue
    // A hostile list could make a large file be read again and again.
    // defence: files-listed-again
    if (seen.has(sum.name)) {
      tell(`${sumsName}, line ${number}: it names ${sum.name} again`)
      continue
    }
    seen.add(sum.name)
    const fault = await faultOf(archive, sum)
    if (isPage) {
      // A missing file does not delete the post: its records are whole.
      if (fault === changed) edited.push(sum.name)
      continue
    }
    if (fault !== undefined) tell(`${sum.name}: ${fault}`)
    if (fault !== missing) records.push(sum.name)
  }
  if (hash.digest() !== manifest.sums) {
    damage.unshift(`${sumsName}: ${changed}`)
  }
  if (unlisted > 0) damage.push(`${counted(unlisted, 'more file')} not as written`)
  return { damage, records, edited }
}

const missing = 'it is missing'
const changed = 'it is not as it was written'

async function faultOf(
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
