/**
 * A GIF block is a series of length-prefixed sub-blocks (at most 255 bytes) that ends with an empty one. Comments and
 * application data such as XMP are zeroed. The colour profile and loop count are preserved.
 * Source: GIF89a §15–26; XMP part 3 §1.1.2 (XMP data also parses as sub-blocks).
 */

import { patch, type FileWindow, type Patch } from './patch.ts'

const keptApplications = /^(?:NETSCAPE2\.0|ANIMEXTS1\.0|ICCRGBG1012)$/

/** The colour table's length. The top bit marks its presence, and the low three bits give its size. */
const colourBytes = (flags: number): number =>
  (flags & 0x80) === 0 ? 0 : 3 * 2 ** ((flags & 7) + 1)

export async function* gifPatches(file: FileWindow): AsyncGenerator<Patch> {
  const screen = await file.read(0, 13)
  let at = 13 + colourBytes(screen[10] ?? 0)
  while (at < file.byteLength) {
    const head = await file.read(at, 14)
    const [kind, label, length = 0] = head
    if (kind === 0x2c) {
      at = await subBlocksEnd(file, at + 11 + colourBytes(head[9] ?? 0))
    } else if (kind === 0x21) {
      // An application names itself in the first sub-block.
      const isApplication = label === 0xff && length === 11
      const data = isApplication ? at + 14 : at + 2
      const end = await subBlocksEnd(file, data)
      const isKept = isApplication && keptApplications.test(head.toString('latin1', 3, 14))
      if (label === 0xfe || (label === 0xff && !isKept))
        yield patch(data, end, zeroSubBlocks(end - data))
      at = end
    } else {
      // Decoders ignore everything after the trailer.
      yield patch(at + (kind === 0x3b ? 1 : 0), file.byteLength)
      return
    }
  }
}

/** @returns the first byte after the sub-blocks that begin at `from`. */
async function subBlocksEnd(file: FileWindow, from: number): Promise<number> {
  let at = from
  while (at < file.byteLength) {
    const bytes = await file.buffered(at)
    let offset = 0
    while (offset < bytes.length) {
      const length = bytes[offset] ?? 0
      offset += 1 + length
      if (length === 0) return at + offset
    }
    at += offset
  }
  return file.byteLength
}

/** Sub-blocks of zeros that take as many bytes as the replaced ones. */
function zeroSubBlocks(byteLength: number): Uint8Array {
  const bytes = new Uint8Array(byteLength)
  let at = 0
  while (byteLength - at > 2) {
    // A sub-block takes two bytes at least, and one is kept for the end.
    const left = byteLength - at - 1
    const blockLength = left === 257 ? 255 : Math.min(left, 256)
    bytes[at] = blockLength - 1
    at += blockLength
  }
  return bytes
}
