/**
 * Opens the XML files of one blog's export: an `.xml` or `.xml.gz` file, or a folder or `.zip` of several.
 *
 * Invariant: files are only decompressed as streams, and are rejected if they exceed `compressionRatioMax`.
 */

import { pipeline } from 'node:stream'
import { createReadStream, type ReadStream } from 'node:fs'
import { open, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { createGunzip, type Gunzip } from 'node:zlib'
import { inWords } from '../../export/archive.ts'
import { openZip, type ZipReader } from '../../export/zip-reader.ts'
import { limits } from '../../kernel/limits.ts'
import { compareText } from '../../kernel/text.ts'
import { decoderOf } from './decode-text.ts'
import { SourceError, type SourceListener } from './import-source.ts'
import { XmlReader } from './xml-records.ts'
import type { XmlPart, XmlElement, XmlFormat, XmlTree } from './xml-records.ts'

/** XML compresses by a factor of about 10, and a zip bomb by about 1,000. */
const wxrPackedRatioMax = 200

export interface XmlFile {
  /** An estimate for packed files. */
  readonly byteLength: number
  /**
   * @param damaged - called if the data is truncated or fails its checksum. @throws SourceError if nothing is readable.
   */
  chunks(damaged?: () => void): AsyncIterable<Uint8Array>
}

/** Streams the records that `convert` produces from each element, along with any errors in the files. */
export async function* treesOf<T>(
  files: readonly XmlFile[],
  format: XmlFormat,
  listener: SourceListener | undefined,
  recordsOf: (tree: XmlElement, record: XmlElement) => Iterable<T> | AsyncIterable<T>,
): AsyncGenerator<XmlPart<T>> {
  const progress = progressOf(files, listener)
  async function* partsOf(file: XmlFile): AsyncGenerator<readonly XmlPart<XmlTree>[]> {
    const reader = new XmlReader(format)
    let decoder: TextDecoder | undefined
    let isDamaged = false
    for await (const piece of file.chunks(() => (isDamaged = true))) {
      yield reader.write((decoder ??= decoderOf(piece)).decode(piece, { stream: true }))
      progress(piece)
    }
    yield [...reader.write(decoder?.decode() ?? ''), ...reader.end(isDamaged)]
  }
  for (const file of files) {
    for await (const parts of partsOf(file)) {
      for (const part of parts) {
        if (part.kind === 'tree') yield* recordsOf(part.tree, part.record)
        else yield part
      }
    }
  }
}

/** @returns a function to call with each chunk that is read. */
export function progressOf(
  files: readonly Pick<XmlFile, 'byteLength'>[],
  listener: SourceListener | undefined,
): (piece: Uint8Array) => void {
  const size = files.reduce((sum, { byteLength }) => sum + byteLength, 0)
  let bytes = 0
  return ({ length }) => listener?.read((bytes += length), Math.max(bytes, size))
}

/**
 * Sorted by name, as WordPress numbers them.
 *
 * @param ending - selects the files of a folder or zip.
 * @throws SourceError; the system's error where there is no file.
 */
export async function xmlFiles(
  path: string,
  ending: RegExp = /\.xml$/i,
): Promise<readonly XmlFile[]> {
  const facts = await stat(path)
  if (facts.isDirectory()) {
    const names = (await readdir(path)).filter((name) => ending.test(name) && !name.startsWith('.'))
    const parts = names.sort().map((name) => xmlFiles(join(path, name), ending))
    return (await Promise.all(parts)).flat()
  }
  const { size } = facts
  const beginning = (await firstBytes(path, 4)).toString('latin1')
  if (beginning.startsWith('PK\x03\x04') || beginning.startsWith('PK\x05\x06'))
    return filesInZip(path, ending)
  const read = (): ReadStream => createReadStream(path, { highWaterMark: 262_144 })
  if (!beginning.startsWith('\x1f\x8b')) return [{ byteLength: size, chunks: read }]
  // Errors reach the reader of the last stream.
  const unpacked = (): Gunzip =>
    pipeline(read(), createGunzip({ chunkSize: 262_144 }), () => undefined)
  return [
    {
      byteLength: size * usualRatio,
      chunks: (damaged) => bounded(path, unpacked(), size, damaged),
    },
  ]
}

/** Typical gzip ratio of XML. */
const usualRatio = 6

/** The beginning of a file is enough to recognise it. */
export const beginningBytes = 65_536

/** The first bytes of a file, fewer where it is shorter. */
export async function firstBytes(path: string, countMax: number = beginningBytes): Promise<Buffer> {
  const handle = await open(path, 'r')
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(countMax), 0)
    return buffer.subarray(0, bytesRead)
  } finally {
    await handle.close()
  }
}

/** A corrupt stream ends at the point of corruption. Everything before it is imported. */
async function* bounded(
  name: string,
  chunks: AsyncIterable<unknown>,
  packedBytes: number,
  damaged?: () => void,
): AsyncGenerator<Uint8Array> {
  let bytes = 0
  try {
    for await (const chunk of chunks) {
      bytes += (chunk as Uint8Array).length
      if (bytes > packedBytes * wxrPackedRatioMax + limits.wxrItemCharsMax) {
        throw new SourceError(
          `${name} unpacks to more than ${wxrPackedRatioMax} times its size and may be a zip bomb`,
        )
      }
      yield chunk as Uint8Array
    }
  } catch (error) {
    if (error instanceof SourceError) throw error
    const message = error instanceof Error ? error.message : String(error)
    if (bytes === 0)
      throw new SourceError(`${name} cannot be unpacked: ${message}`, { cause: error })
    damaged?.()
  }
}

async function filesInZip(path: string, ending: RegExp): Promise<readonly XmlFile[]> {
  const zipAt = (): Promise<ZipReader> =>
    openZip(path).catch((error: unknown) => {
      throw new SourceError(`${path}: ${inWords(error).message}`, { cause: error })
    })
  const zip = await zipAt()
  await zip.close()
  const [strange] = zip.strange
  if (strange !== undefined) throw new SourceError(`${path}: ${strange}`)
  const wanted = zip.files
    .filter(({ name }) => ending.test(name) && !/(?:^|\/)(?:__MACOSX\/|\.)/.test(name))
    .sort((a, b) => compareText(a.name, b.name))
  if (wanted.length === 0) throw new SourceError(`${path} contains no .xml file`)
  return wanted.map(({ name, byteLength, packedBytes }) => ({
    byteLength,
    chunks: async function* (damaged) {
      const opened = await zipAt()
      try {
        const chunks = await opened.read(name)
        if (chunks !== undefined) yield* bounded(name, chunks, packedBytes, damaged)
      } finally {
        await opened.close()
      }
    },
  }))
}
