/**
 * A WebP chunk has a type, a length and data padded to an even size. Exif and XMP follow the image data, and flags in
 * the first chunk announce them.
 * Source: RFC 9649 §2.
 */

import { patch, type FileWindow, type Patch } from './patch.ts'
import { tiffBytesMax, turnOnly } from './tiff.ts'

const kept: ReadonlySet<string> = new Set(['VP8X', 'VP8 ', 'VP8L', 'ALPH', 'ANIM', 'ANMF', 'ICCP'])
const exifFlag = 0x08
const xmpFlag = 0x04

export async function* webpPatches(file: FileWindow): AsyncGenerator<Patch> {
  const riff = await file.read(0, 12)
  const whole = Math.min(file.byteLength, 8 + riff.readUInt32LE(4))
  let at = 12
  let flagsAt: number | undefined
  let isTurned = false
  while (at + 8 <= whole) {
    const head = await file.read(at, 8)
    const name = head.toString('latin1', 0, 4)
    const length = head.readUInt32LE(4)
    const end = Math.min(whole, at + 8 + length + (length % 2))
    if (name === 'VP8X') flagsAt = at + 8
    if (!kept.has(name)) {
      const turn =
        name === 'EXIF' && !isTurned
          ? turnOnly(await file.read(at + 8, Math.min(tiffBytesMax, length)))
          : undefined
      if (turn === undefined) yield patch(at, at + 4, Buffer.from('JUNK'))
      else isTurned = true
      yield patch(at + 8, end, turn)
    }
    at = end
  }
  if (flagsAt !== undefined) {
    const [flags = 0] = await file.read(flagsAt, 1)
    const left = flags & ~xmpFlag & (isTurned ? 0xff : ~exifFlag)
    yield patch(flagsAt, flagsAt + 1, Uint8Array.of(left))
  }
  yield patch(at, file.byteLength)
}
