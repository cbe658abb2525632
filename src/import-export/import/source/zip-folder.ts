/**
 * Reads a zip as a folder, as uploaded from a browser.
 *
 * A single top-level folder is stripped from the paths, so a zip and the folder it was created from give the same post
 * ids.
 */

import { basename, join } from 'node:path'
import { sha256 } from '../../../common/encoding/ids.ts'
import { toArchiveError, ArchiveError } from '../../export/archive.ts'
import {
  toRelativeEntryName,
  openZip,
  type ZipReader,
  type ZipEntry,
} from '../../export/zip-reader.ts'
import { ImportDecoder } from './decode-text.ts'
import { SourceError } from './import-source.ts'
import { isIgnoredName, classifyFiles, isTextName } from './file-names.ts'
import {
  textBytesMax,
  decodeFile,
  tooLarge,
  openSourceFolder,
  type SourceFolder,
} from './source-folder.ts'
import { createWriteStream } from 'node:fs'
import { mkdtemp, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { pipeline } from 'node:stream/promises'

export const isZipName = (path: string): boolean => /\.zip$/i.test(path)

/** Opens a `.zip` as a folder, and any other path with `openSourceFolder`. */
export async function openFolder(
  path: string,
  decoder: ImportDecoder = new ImportDecoder(),
): Promise<SourceFolder> {
  const isZip = isZipName(path) && !(await stat(path)).isDirectory()
  return (isZip ? openZipFolder : openSourceFolder)(path, decoder)
}

/** @throws ArchiveError */
async function openZipFolder(path: string, decoder: ImportDecoder): Promise<SourceFolder> {
  const zip = await openNestedZips(path)
  const readEntry = async (file: ZipEntry): Promise<Uint8Array> =>
    Buffer.concat(await Array.fromAsync((await zip.read(file.name)) ?? []))
  const readEntryText = async (file: ZipEntry): Promise<string | undefined> =>
    decoder
      .decode(file.name, await readEntry(file).catch(() => Buffer.of(0)))
      .catch(() => undefined)
  const rawNames = zip.files.flatMap(({ rawName }) => rawName ?? [])
  const texts = zip.files.filter(({ name, byteLength }) => isTextName(name) && byteLength < 262_144)
  const samples = await Promise.all(
    texts.slice(0, rawNames.length === 0 ? 0 : sampledFilesMax).map(readEntryText),
  )
  const files = indexEntries(zip, guessNameDecoder(rawNames, samples.join('\n')))
  return {
    ...classifyFiles(
      [...files.keys()].filter((name) => !name.split('/').some(isIgnoredName)),
      zip.warnings.map((problem) => ({ path: basename(path), problem })),
    ),
    async readText(name) {
      const file = files.get(name)
      if (file === undefined) return { kind: 'unreadable', reason: 'it is not in the zip' }
      if (file.byteLength > textBytesMax) return tooLarge(file.byteLength)
      try {
        return await decodeFile(
          file.name,
          await readEntry(file),
          { changedAtMs: file.changedAtMs },
          decoder,
        )
      } catch (error) {
        return { kind: 'unreadable', reason: toArchiveError(error).message }
      }
    },
    async readData(name) {
      const file = files.get(name)
      return file === undefined || file.byteLength > textBytesMax ? undefined : readEntryText(file)
    },
    find: (name) => {
      // macOS stores file names in NFD.
      const file = files.get(name) ?? files.get(name.normalize('NFD'))
      if (file === undefined) return Promise.resolve(undefined)
      const bytes = (): Promise<Uint8Array> =>
        readEntry(file).catch((error: unknown) => {
          throw new SourceError(`${name} cannot be read: ${toArchiveError(error).message}`, {
            cause: error,
          })
        })
      const hash = async (): Promise<string> => sha256(await bytes())
      return Promise.resolve({ name: basename(name), byteLength: file.byteLength, hash, bytes })
    },
    close: () => zip.close(),
  }
}

type Decoder = (name: Uint8Array) => string

function indexEntries(
  { files }: ZipReader,
  decode: Decoder | undefined,
): ReadonlyMap<string, ZipEntry> {
  const named = files.map((file) => {
    const name = file.rawName && decode?.(file.rawName).replaceAll('\\', '/')
    return [name === undefined ? file.name : toRelativeEntryName(name), file] as const
  })
  const [top = ''] = /^[^/]+\//.exec(named[0]?.[0] ?? '') ?? []
  const hasTopFolder = named.every(([name]) => name.startsWith(top))
  const start = hasTopFolder ? top.length : 0
  return new Map(named.map(([name, file]) => [name.slice(start), file]))
}

/** Enough files to sample a language's characters. */
const sampledFilesMax = 30

/** The upper halves of code pages 850 (Western European) and 852 (Central European). */
const tables = [
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\xad±‗¾¶§÷¸°¨·¹³²■\xa0',
  'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\xad˝˛ˇ˘§÷¸°¨˙űŘř■\xa0',
]
const codePages = ['ibm866', 'shift_jis', 'gb18030', 'big5', 'euc-kr', 'windows-874']

/**
 * Guesses the encoding of file names in a zip created on Windows, which uses an undeclared code page. It picks the one
 * whose decoded names best match the characters in the files' contents.
 *
 * @returns undefined if no code page matches.
 */
function guessNameDecoder(names: readonly Uint8Array[], texts: string): Decoder | undefined {
  const contentChars = new Set(findNonAscii(texts))
  const all = Buffer.concat(names.flatMap((name) => [name, Buffer.of(10)]))
  let best: { readonly decode?: Decoder; readonly share: number } = { share: 0 }
  for (const codePage of [...tables, ...codePages]) {
    const decode: Decoder = (name) =>
      codePages.includes(codePage)
        ? new TextDecoder(codePage).decode(name)
        : Array.from(name, (byte) => codePage[byte - 128] ?? String.fromCharCode(byte)).join('')
    const read = findNonAscii(decode(all))
    const share = read.filter((letter) => contentChars.has(letter)).length / read.length
    if (share > best.share) best = { decode, share }
  }
  return best.decode
}

const findNonAscii = (text: string): readonly string[] =>
  text
    .normalize('NFC')
    .toLowerCase()
    .match(/[^\x00-\x7f]/gu) ?? []

/*
 * Nested zips are read as one archive. Notion exports a zip of zips, and Tumblr includes a `posts.zip`.
 *
 * The inner zips are extracted to a temporary folder, because reading a zip needs random access.
 */

/** A real zip barely shrinks when it is compressed again. */
const packedRatioMax = 2

/** @throws ArchiveError */
async function openNestedZips(path: string): Promise<ZipReader> {
  const zip = await openZip(path)
  const files = listContentFiles(zip)
  const hasOnlyZips = files.every(({ name }) => /\.zip$/i.test(name))
  const parts = files.filter(({ name }) => hasOnlyZips || /^(?:[^/]+\/)?posts\.zip$/.test(name))
  if (parts.length === 0) return { ...zip, files }
  const folder = await mkdtemp(join(tmpdir(), 'ringpost-parts-'))
  const opened = [{ zip, start: '' }]
  const close = async (): Promise<void> => {
    await Promise.all(opened.map((part) => part.zip.close()))
    await rm(folder, { recursive: true, force: true })
  }
  try {
    for (const { name, byteLength, packedBytes } of parts) {
      // defence: nested-zip-ratio
      if (byteLength > packedBytes * packedRatioMax)
        throw new ArchiveError(`${name} is not a valid zip`)
      const extractedPath = await unpack(zip, name, join(folder, `${opened.length}.zip`))
      opened.push({ zip: await openZip(extractedPath), start: name.replace(/[^/]*$/, '') })
    }
  } catch (error) {
    await close()
    throw error
  }
  return {
    warnings: opened.flatMap((part) => part.zip.warnings),
    files: opened
      .flatMap(({ zip: part, start }) =>
        listContentFiles(part).map((file) => ({
          ...file,
          name: start + file.name,
          rawName: undefined,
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

/** Excludes the metadata that macOS adds. */
function listContentFiles({ files }: ZipReader): ZipReader['files'] {
  return files.filter(({ name }) => !name.startsWith('__MACOSX/'))
}

/* A zip that contains a single export file, as Dotclear produces, is extracted so that its format can be detected. */

export interface UnpackedFile {
  readonly path: string
  readonly close: () => Promise<void>
}

/**
 * @returns undefined unless the zip holds exactly one `.txt` or `.json` file.
 * @throws ArchiveError if it is corrupt.
 */
export async function extractSingleFile(path: string): Promise<UnpackedFile | undefined> {
  const zip = await openZip(path).catch(() => undefined)
  if (zip === undefined) return undefined
  try {
    const [file, ...others] = listContentFiles(zip)
    if (file === undefined || others.length > 0 || !/\.(?:txt|json)$/i.test(file.name))
      return undefined
    const folder = await mkdtemp(join(tmpdir(), 'ringpost-unpacked-'))
    const close = (): Promise<void> => rm(folder, { recursive: true, force: true })
    try {
      return { path: await unpack(zip, file.name, join(folder, basename(file.name))), close }
    } catch (error) {
      await close()
      throw error
    }
  } finally {
    await zip.close()
  }
}

async function unpack(zip: ZipReader, name: string, to: string): Promise<string> {
  await pipeline((await zip.read(name)) ?? [], createWriteStream(to, { mode: 0o600 }))
  return to
}
