/**
 * A zip that holds nothing but zips, as Notion gives an export out, or its posts as `posts.zip`, as Tumblr does: its parts
 * are read as one.
 *
 * They are unpacked into a temporary folder, as a zip can only be read where any place in it can be reached.
 */

import { createWriteStream } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, basename } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { ArchiveError } from '../../export/archive.ts'
import { openZip, type ZipReader } from '../../export/zip-reader.ts'

/** A zip does not get smaller when it is packed again. */
const packedRatioMax = 2

export type ZipFiles = Pick<ZipReader, 'files' | 'read' | 'close' | 'strange'>

/** @throws ArchiveError */
export async function openParts(path: string): Promise<ZipFiles> {
  const zip = await openZip(path)
  const files = ownFiles(zip)
  const isOfZips = files.every(({ name }) => /\.zip$/i.test(name))
  const parts = files.filter(({ name }) => isOfZips || /^(?:[^/]+\/)?posts\.zip$/.test(name))
  if (parts.length === 0) return { ...zip, files }
  const folder = await mkdtemp(join(tmpdir(), 'ringpost-parts-'))
  const opened = [{ zip, start: '' }]
  const close = async (): Promise<void> => {
    await Promise.all(opened.map((part) => part.zip.close()))
    await rm(folder, { recursive: true, force: true })
  }
  try {
    for (const { name, byteLength, packedBytes } of parts) {
      // defence: bytes-of-packed-parts
      if (byteLength > packedBytes * packedRatioMax) throw new ArchiveError(`${name} is no zip`)
      const place = join(folder, `${opened.length}.zip`)
      await pipeline((await zip.read(name)) ?? [], createWriteStream(place, { mode: 0o600 }))
      opened.push({ zip: await openZip(place), start: name.replace(/[^/]*$/, '') })
    }
  } catch (error) {
    await close()
    throw error
  }
  return {
    strange: opened.flatMap((part) => part.zip.strange),
    files: opened
      .flatMap((part) =>
        ownFiles(part.zip).map((file) => ({
          ...file,
          rawName: undefined,
          name: part.start + file.name,
        })),
      )
      .filter((file) => !parts.some(({ name }) => name === file.name)),
    async read(name) {
      for (const part of opened) {
        const isIn = name.startsWith(part.start)
        const chunks = isIn ? await part.zip.read(name.slice(part.start.length)) : undefined
        if (chunks !== undefined) return chunks
      }
      return undefined
    },
    close,
  }
}

/** Without what macOS adds to a zip. */
function ownFiles({ files }: ZipReader): ZipReader['files'] {
  return files.filter(({ name }) => !name.startsWith('__MACOSX/'))
}

/* An export that was packed alone, as people send one and as Dotclear offers it: its format is read from a file. */

export interface UnpackedFile {
  readonly path: string
  readonly close: () => Promise<void>
}

/** @returns undefined where `path` is no zip of one text or JSON alone. @throws ArchiveError where it is damaged. */
export async function unpackedAlone(path: string): Promise<UnpackedFile | undefined> {
  const zip = await openZip(path).catch(() => undefined)
  if (zip === undefined) return undefined
  try {
    const [file, ...others] = ownFiles(zip)
    if (file === undefined || others.length > 0 || !/\.(?:txt|json)$/i.test(file.name))
      return undefined
    const folder = await mkdtemp(join(tmpdir(), 'ringpost-unpacked-'))
    const close = (): Promise<void> => rm(folder, { recursive: true, force: true })
    try {
      const unpacked = join(folder, basename(file.name))
      await pipeline(
        (await zip.read(file.name)) ?? [],
        createWriteStream(unpacked, { mode: 0o600 }),
      )
      return { path: unpacked, close }
    } catch (error) {
      await close()
      throw error
    }
  } finally {
    await zip.close()
  }
}
