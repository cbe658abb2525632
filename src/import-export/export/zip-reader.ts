/**
 * Reads the files of a zip as streams; nothing is unpacked to disk.
 *
 * `yauzl` reads the directory and checks file lengths. This module also skips and reports path traversal, rejects
 * duplicates, symlinks and encrypted files, and verifies checksums.
 *
 * Invariant: the unpacked sizes in the directory together are at most `zipUnpackedRatioMax` times the size of the zip,
 * so that a small file cannot cause unbounded work.
 *
 * Source: APPNOTE.TXT 6.3.10 (PKWARE), 4.3, 4.4 and 4.5.3.
 */

import { isUtf8 } from 'node:buffer'
import { crc32 } from 'node:zlib'
import { Entry, getFileNameLowLevel, openPromise, validateFileName, type ZipFile } from 'yauzl'

import { pluralise } from '../../common/encoding/text.ts'
import { limits } from '../../common/limits.ts'
import { ArchiveError, readArchiveChunks, toArchiveError, type ArchiveReader } from './archive.ts'

/** The uncompressed size allowed regardless of the compression ratio. */
const zipUnpackedFreeBytes = 1_073_741_824
/** The maximum compression ratio. A post with a hundred revisions reaches 100, a zip bomb 1,000 or more. */
const zipUnpackedRatioMax = 200
/** How many invalid names are reported, and their maximum length. */
export const zipWarningsMax = 10
const warningNameCharsMax = 200

export interface ZipEntry {
  readonly name: string
  readonly byteLength: number
  readonly packedBytes: number
  readonly changedAtMs: number
  /** The raw name if its encoding is unknown, in which case `name` may be garbled. */
  readonly rawName: Uint8Array | undefined
}

export interface ZipReader extends ArchiveReader {
  /** What the zip's directory lists. */
  readonly files: readonly ZipEntry[]
}

/** @throws ArchiveError */
export async function openZip(path: string): Promise<ZipReader> {
  const options = { lazyEntries: true, autoClose: false, decodeStrings: false }
  const zip = await openPromise(path, options).catch((error: unknown) => {
    throw toArchiveError(error)
  })
  try {
    const { entries, warnings } = await readDirectory(zip)
    return {
      warnings,
      files: Array.from(entries.values(), ({ file }) => file),
      read: async (name) => {
        const entry = entries.get(name)
        return entry === undefined ? undefined : readEntry(zip, name, entry)
      },
      close: () => {
        zip.close()
        return Promise.resolve()
      },
    }
  } catch (error) {
    zip.close()
    throw toArchiveError(error)
  }
}

const utf8Flag = 0x800
/** An extra field with the name in UTF-8. */
const unicodePath = 0x7075

interface EntryPosition {
  readonly file: ZipEntry
  readonly fault: 'a link' | 'twice' | undefined
  /** The fields needed to read the entry. The others can take up to 192 KiB, so they are discarded. */
  readonly fields: Partial<Entry>
}

async function readDirectory(zip: ZipFile): Promise<{
  readonly entries: ReadonlyMap<string, EntryPosition>
  readonly warnings: readonly string[]
}> {
  const entries = new Map<string, EntryPosition>()
  const warnings: string[] = []
  let invalidCount = 0
  const reportInvalidName = (name: string): void => {
    if (++invalidCount > zipWarningsMax) return
    const shown = JSON.stringify(name.slice(0, warningNameCharsMax))
    warnings.push(`${shown}: skipped because the path is outside the archive`)
  }
  // defence: zip-entry-limit
  if (zip.entryCount > limits.exportFilesMax) {
    throw new ArchiveError(`it holds ${zip.entryCount} files, which exceeds the limit`)
  }
  let unpackedBytes = 0
  const unpackedBytesMax = zip.fileSize * zipUnpackedRatioMax + zipUnpackedFreeBytes
  for await (const entry of zip.eachEntry()) {
    unpackedBytes += entry.uncompressedSize
    // defence: zip-size-limit
    if (unpackedBytes > unpackedBytesMax) {
      throw new ArchiveError(
        `it would unpack to more than ${zipUnpackedRatioMax} times its size, which exceeds the limit`,
      )
    }
    const { fileNameRaw, extraFields } = entry
    // macOS writes UTF-8 names without setting the flag.
    const flags = entry.generalPurposeBitFlag | (isUtf8(fileNameRaw) ? utf8Flag : 0)
    // Turns backslashes, which some programs write, into slashes before the check.
    const name = toRelativeEntryName(getFileNameLowLevel(flags, fileNameRaw, extraFields, false))
    if (name.endsWith('/')) continue
    // defence: zip-path-traversal
    if (validateFileName(name) !== null) reportInvalidName(name)
    else entries.set(name, entryPosition(name, entry, entries.has(name)))
  }
  const more = invalidCount - warnings.length
  if (more > 0) warnings.push(`${pluralise(more, 'more name')} of this kind`)
  return { entries, warnings }
}

/** Normalises `/blog/a.md`, `C:\\blog\\a.md` and `./blog/a.md` to `blog/a.md`. Nothing is written to these paths. */
export const toRelativeEntryName = (name: string): string =>
  name.replace(/^(?:[a-z]:)?(?:\.?\/)+/i, '').replace(/\/(?:\.?\/)+/g, '/')

function entryPosition(name: string, entry: Entry, isDuplicate: boolean): EntryPosition {
  const { compressedSize, uncompressedSize, compressionMethod, crc32 } = entry
  const { generalPurposeBitFlag, relativeOffsetOfLocalHeader } = entry
  return {
    file: {
      name,
      byteLength: uncompressedSize,
      packedBytes: compressedSize,
      changedAtMs: entry.getLastModDate().getTime(),
      rawName: hasUnknownEncoding(entry) ? Buffer.from(entry.fileNameRaw) : undefined,
    },
    fault: isDuplicate ? 'twice' : isRegular(entry) ? undefined : 'a link',
    fields: {
      compressedSize,
      uncompressedSize,
      compressionMethod,
      crc32,
      generalPurposeBitFlag,
      relativeOffsetOfLocalHeader,
    },
  }
}

/** Windows writes names in the local code page, unless a flag or an extra field specifies UTF-8. */
function hasUnknownEncoding({ fileNameRaw, generalPurposeBitFlag, extraFields }: Entry): boolean {
  const isMarked = (generalPurposeBitFlag & utf8Flag) !== 0
  return !isMarked && !isUtf8(fileNameRaw) && extraFields.every(({ id }) => id !== unicodePath)
}

/** Only zips made on Unix contain the type of a file. */
function isRegular({ versionMadeBy, externalFileAttributes }: Entry): boolean {
  const kind = (externalFileAttributes >>> 16) & 0o170_000
  return versionMadeBy >>> 8 !== 3 || kind === 0 || kind === 0o100_000
}

async function readEntry(
  zip: ZipFile,
  name: string,
  { fault, fields }: EntryPosition,
): Promise<AsyncIterable<Uint8Array>> {
  // Zip tools disagree about which duplicate to read.
  // defence: zip-duplicate-names
  if (fault === 'twice') throw new ArchiveError(`${name} appears more than once`)
  // defence: zip-symlinks
  if (fault === 'a link') throw new ArchiveError(`${name} is not a regular file`)
  const entry = Object.assign(new Entry(), fields)
  if (entry.isEncrypted()) throw new ArchiveError(`${name} is encrypted`)
  try {
    return verifyChecksum(
      name,
      entry.crc32,
      readArchiveChunks(await zip.openReadStreamPromise(entry)),
    )
  } catch (error) {
    throw toArchiveError(error)
  }
}

async function* verifyChecksum(
  name: string,
  expectedCrc: number,
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  let sum = 0
  for await (const chunk of chunks) {
    sum = crc32(chunk, sum)
    yield chunk
  }
  // defence: zip-checksums
  if (sum !== expectedCrc) throw new ArchiveError(`${name} is damaged: CRC mismatch`)
}
