/**
 * An MP3 file begins with ID3v2 tags, which consist of frames and end with zero padding.
 *
 *     "ID3" version revision flags size   [extended header]   { id size flags body }…   padding
 *
 * Source: ID3v2.2.0, ID3v2.3.0 and ID3v2.4.0 (structure), §3 and §4.
 */

import { isLocationTag } from './location-tags.ts'
import { patch, type FileWindow, type Patch } from './patch.ts'

const headerBytes = 10
const nameBytesMax = 256

/** Reads a number with seven bits in each byte. */
const readSyncSafe = (bytes: Buffer): number => bytes.reduce((sum, byte) => sum * 128 + byte, 0)

export async function* id3Patches(file: FileWindow): AsyncGenerator<Patch> {
  for (let at = 0; ;) {
    const head = await file.read(at, headerBytes)
    if (head.length < headerBytes || head.toString('latin1', 0, 3) !== 'ID3') return
    const [version = 0, , flags = 0] = head.subarray(3)
    const body = at + headerBytes
    const end = body + readSyncSafe(head.subarray(6))
    if (version > 4 || end > file.byteLength) return
    const extended = await file.read(body, 4)
    let first = body
    if (flags & 0x40 && extended.length === 4)
      first += version === 4 ? readSyncSafe(extended) : 4 + extended.readUInt32BE()
    yield* framePatches(file, version, first, end)
    // Version 4 may repeat the header as a footer.
    at = end + (flags & 0x10 ? headerBytes : 0)
  }
}

async function* framePatches(
  file: FileWindow,
  version: number,
  first: number,
  end: number,
): AsyncGenerator<Patch> {
  const [idBytes, frameHeaderBytes] = version === 2 ? [3, 6] : [4, 10]
  let at = first
  while (at + frameHeaderBytes <= end) {
    const head = await file.read(at, frameHeaderBytes)
    const id = head.toString('latin1', 0, idBytes)
    const size = head.subarray(idBytes, 2 * idBytes)
    const body = at + frameHeaderBytes
    const next = body + (version === 4 ? readSyncSafe(size) : size.readUIntBE(0, idBytes))
    if (!/^[A-Z\d]{3}[A-Z\d ]?$/.test(id) || next > end) break
    const start = await file.read(body, Math.min(next - body, nameBytesMax))
    // With a format flag, such as compression, the name cannot be read.
    const isEncoded = (head[9] ?? 0) !== 0
    if (mayHoldLocation(id, isEncoded ? undefined : start)) yield patch(at + 2 * idBytes, next)
    at = next
  }
  // Whatever is not a frame becomes padding.
  yield patch(at, end)
}

/** @param start - the first bytes of the frame's body, or undefined if they are unreadable. */
function mayHoldLocation(id: string, start: Buffer | undefined): boolean {
  // Embedded objects and private data, such as XMP.
  if (/^(?:GEOB?|PRIV)$/.test(id)) return true
  // User-defined text, links and comments: an encoding, a comment's language, a name and a value.
  if (!/^(?:[TW]XXX?|COMM?)$/.test(id)) return false
  if (start === undefined) return true
  const isUtf16 = start[0] === 1 || start[0] === 2
  const text = start.toString('latin1', id.startsWith('COM') ? 4 : 1)
  const [name = ''] = (isUtf16 ? /^(?:(?!\0\0)..)*/s : /^[^\0]*/).exec(text) ?? []
  return isLocationTag(name.replaceAll('\0', ''))
}
