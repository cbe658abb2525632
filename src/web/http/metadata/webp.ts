/**
 * A WebP chunk has a type, a length and data padded to an even size. Exif and XMP follow the image data, and flags in
 * the first chunk announce them.
 * Source: RFC 9649 §2.
 */

import { patch, type FileWindow, type Patch } from './patch.ts'
import { tiffBytesMax, keepOnlyOrientation } from './tiff.ts'

const preservedChunks: ReadonlySet<string> = new Set([
  'VP8X',
  'VP8 ',
  'VP8L',
  'ALPH',
  'ANIM',
  'ANMF',
  'ICCP',
])
const exifFlag = 0x08
const xmpFlag = 0x04

export async function* webpPatches(file: FileWindow): AsyncGenerator<Patch> {
  const riff = await file.read(0, 12)
  const riffEnd = Math.min(file.byteLength, 8 + riff.readUInt32LE(4))
  let at = 12
  let flagsAt: number | undefined
  let hasOrientation = false
  while (at + 8 <= riffEnd) {
    const head = await file.read(at, 8)
    const name = head.toString('latin1', 0, 4)
    const length = head.readUInt32LE(4)
    const end = Math.min(riffEnd, at + 8 + length + (length % 2))
    if (name === 'VP8X') flagsAt = at + 8
    if (!preservedChunks.has(name)) {
      const orientation =
        name === 'EXIF' && !hasOrientation
          ? keepOnlyOrientation(await file.read(at + 8, Math.min(tiffBytesMax, length)))
          : undefined
      if (orientation === undefined) yield patch(at, at + 4, Buffer.from('JUNK'))
      else hasOrientation = true
      yield patch(at + 8, end, orientation)
    }
    at = end
  }
  if (flagsAt !== undefined) {
    const [flags = 0] = await file.read(flagsAt, 1)
    const remainingFlags = flags & ~xmpFlag & (hasOrientation ? 0xff : ~exifFlag)
    yield patch(flagsAt, flagsAt + 1, Uint8Array.of(remainingFlags))
  }
  yield patch(at, file.byteLength)
}
