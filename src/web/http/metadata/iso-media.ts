/**
 * AVIF, HEIC, MP4 and M4A consist of nested boxes, each with a length and a type.
 *
 *     ftyp  meta{ iinf: item list   iloc: item locations   idat: inline item data }  mdat: other data
 *           moov{ udta: location and camera  meta  trak{ udta  meta } }              uuid: XMP
 *
 * Orientation is a separate property (`irot`), so Exif can be removed entirely.
 *
 * Source: ISO 14496-12 §4.2, §8.10, §8.11; ISO 23008-12 §A.2.1 (Exif in an item).
 */

import { isLocationTag } from './location-tags.ts'
import { patch, type FileWindow, type Patch } from './patch.ts'
import { buildOrientationTiff } from './tiff.ts'

interface Box {
  readonly name: string
  readonly at: number
  /** First byte after its length and name. */
  readonly body: number
  readonly end: number
}

/** In a truncated or corrupt file, the remainder is yielded as one unnamed box. */
async function* readBoxes(file: FileWindow, from: number, end: number): AsyncGenerator<Box> {
  let at = from
  while (at + 8 <= end) {
    const head = await file.read(at, 16)
    const short = head.readUInt32BE(0)
    const isLong = short === 1 && head.length === 16
    const length = isLong ? Number(head.readBigUInt64BE(8)) : short === 0 ? end - at : short
    const body = at + (isLong ? 16 : 8)
    const name = head.toString('latin1', 4, 8)
    if (at + length > end || at + length < body) {
      yield { name: '', at, body: at, end }
      return
    }
    yield { name, at, body, end: at + length }
    at += length
  }
}

/** How much of a tag's name is checked. */
const tagNameBytesMax = 256
/** Bounds the memory for a file's keyed tags. Later ones are stripped. */
const keysMax = 1_000

const strippedBoxes: ReadonlySet<string> = new Set(['', 'uuid', 'udta', 'free', 'skip'])

function stripBox({ name, at, body, end }: Box): readonly Patch[] {
  if (name === '') return [patch(at, end)]
  return [patch(at + 4, at + 8, Buffer.from('free')), patch(body, end)]
}

/** @throws Error if the metadata cannot be located. */
export async function* isoPatches(file: FileWindow, isAudio: boolean): AsyncGenerator<Patch> {
  let hasMovie = false
  for await (const box of readBoxes(file, 0, file.byteLength)) {
    hasMovie ||= box.name === 'moov'
    // A recording that is truncated within its samples still plays.
    const isLast = isAudio && hasMovie && box.end === file.byteLength
    if (isLast && (await file.read(box.at + 4, 4)).toString() === 'mdat') return
    if (strippedBoxes.has(box.name)) yield* stripBox(box)
    else if (box.name === 'meta') yield* itemPatches(file, box)
    else if (box.name === 'moov') yield* moviePatches(file, box, isAudio)
  }
}

async function* moviePatches(
  file: FileWindow,
  movie: Box,
  keepsTags: boolean,
): AsyncGenerator<Patch> {
  for await (const box of readBoxes(file, movie.body, movie.end)) {
    if (keepsTags && box.name === 'udta') yield* userDataPatches(file, box.body, box.end)
    else if (keepsTags && box.name === 'meta') yield* tagListPatches(file, box)
    else if (strippedBoxes.has(box.name) || box.name === 'meta') yield* stripBox(box)
    else if (box.name === 'trak') yield* moviePatches(file, box, false)
  }
}

/** Keeps only chapters and tags: `udta{ chpl meta }`. */
async function* userDataPatches(
  file: FileWindow,
  from: number,
  end: number,
): AsyncGenerator<Patch> {
  for await (const box of readBoxes(file, from, end)) {
    if (box.name === 'meta') yield* tagListPatches(file, box)
    else if (box.name !== 'chpl') yield* stripBox(box)
  }
}

/** Keeps iTunes tags and QuickTime's keyed tags, except locations: `meta{ hdlr keys ilst }`. */
async function* tagListPatches(file: FileWindow, meta: Box): AsyncGenerator<Patch> {
  // QuickTime omits the version and flags.
  const hasVersion = (await file.read(meta.body, 4)).every((byte) => byte === 0)
  let keptKeys: ReadonlySet<number> | undefined
  for await (const box of readBoxes(file, meta.body + (hasVersion ? 4 : 0), meta.end)) {
    if (box.name === 'ilst') yield* tagPatches(file, box, keptKeys)
    else if (box.name === 'keys' && keptKeys === undefined) keptKeys = yield* keyPatches(file, box)
    else if (box.name !== 'hdlr') yield* stripBox(box)
  }
}

/** @returns the numbers, from 1, of the keys that name no location. */
async function* keyPatches(file: FileWindow, keys: Box): AsyncGenerator<Patch, Set<number>> {
  const kept = new Set<number>()
  let number = 0
  // The version, flags and count come first.
  for await (const key of readBoxes(file, keys.body + 8, keys.end)) {
    number += 1
    const name = await file.read(key.body, Math.min(key.end - key.body, tagNameBytesMax))
    if (key.name === '') yield* stripBox(key)
    else if (number <= keysMax && !isLocationTag(name.toString('latin1'))) kept.add(number)
  }
  return kept
}

async function* tagPatches(
  file: FileWindow,
  list: Box,
  keptKeys: ReadonlySet<number> | undefined,
): AsyncGenerator<Patch> {
  for await (const tag of readBoxes(file, list.body, list.end)) {
    // A keyed tag has its key's number in place of a name.
    if (tag.name !== '' && keptKeys?.has(Buffer.from(tag.name, 'latin1').readUInt32BE())) continue
    // A free-form tag has its name before its data.
    const start = await file.read(
      tag.body,
      tag.name === '----' ? Math.min(tag.end - tag.body, tagNameBytesMax) : 0,
    )
    const [freeName = ''] = start.toString('latin1').split('data\0', 1)
    if (
      !/^[ -\xff]{4}$/.test(tag.name) ||
      tag.name === 'uuid' ||
      isLocationTag(tag.name + freeName)
    )
      yield* stripBox(tag)
  }
}

/** Reads one number after another, of one, two, four or eight bytes. */
class NumberReader {
  readonly #bytes: Buffer
  at = 0
  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }
  next(byteLength: number): number {
    const from = this.at
    this.at += byteLength
    if (byteLength === 0) return 0
    if (byteLength === 8) return Number(this.#bytes.readBigUInt64BE(from))
    return this.#bytes.readUIntBE(from, byteLength)
  }
}

/** Whether an item holds Exif or XMP. */
const isMetadata = (type: string): boolean => type === 'Exif' || type === 'mime' || type === 'uri '

async function* itemPatches(file: FileWindow, meta: Box): AsyncGenerator<Patch> {
  const metadata = new Map<number, string>()
  let locations: Buffer | undefined
  let idatAt = 0
  for await (const box of readBoxes(file, meta.body + 4, meta.end)) {
    if (box.name === 'iinf') {
      const [version = 0] = await file.read(box.body, 1)
      const first = box.body + (version === 0 ? 6 : 8)
      for await (const item of readBoxes(file, first, box.end)) {
        const entry = new NumberReader(await file.read(item.body, 16))
        const idBytes = entry.next(1) === 3 ? 4 : 2
        entry.at = 4
        const id = entry.next(idBytes)
        const type = (await file.read(item.body + 6 + idBytes, 4)).toString('latin1')
        if (isMetadata(type)) metadata.set(id, type)
      }
    } else if (box.name === 'iloc') {
      locations = await file.read(box.body, box.end - box.body)
    } else if (box.name === 'idat') idatAt = box.body
    else if (strippedBoxes.has(box.name)) yield* stripBox(box)
  }
  if (metadata.size === 0) return
  if (locations === undefined) throw new Error('the iloc box is missing')
  for (const { id, from, end } of readExtents(locations, idatAt)) {
    const type = metadata.get(id)
    // The first four bytes are the TIFF header's offset, here 0.
    const bare = Buffer.concat([Buffer.alloc(4), buildOrientationTiff(1)])
    if (type !== undefined) yield patch(from, end, type === 'Exif' ? bare : undefined)
  }
}

/** @param idatAt - offset of the box `idat`, for items that are stored there. */
function* readExtents(
  locations: Buffer,
  idatAt: number,
): Generator<{ readonly id: number; readonly from: number; readonly end: number }> {
  const numbers = new NumberReader(locations)
  const version = numbers.next(1)
  if (version > 2) throw new Error(`unsupported iloc box version ${version}`)
  numbers.at = 4
  const sizes = numbers.next(1)
  const more = numbers.next(1)
  const offsetBytes = sizes >> 4
  const lengthBytes = sizes & 15
  const baseBytes = more >> 4
  const indexBytes = version === 0 ? 0 : more & 15
  const idBytes = version === 2 ? 4 : 2
  for (let left = numbers.next(idBytes); left > 0; left--) {
    const id = numbers.next(idBytes)
    const isInside = version > 0 && (numbers.next(2) & 15) === 1
    numbers.next(2)
    const base = numbers.next(baseBytes) + (isInside ? idatAt : 0)
    for (let extents = numbers.next(2); extents > 0; extents--) {
      numbers.next(indexBytes)
      const from = base + numbers.next(offsetBytes)
      // A length of 0 extends to the end of the file.
      const length = numbers.next(lengthBytes)
      yield { id, from, end: length === 0 ? Number.MAX_SAFE_INTEGER : from + length }
    }
  }
}
