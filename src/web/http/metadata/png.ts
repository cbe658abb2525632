/**
 * A PNG chunk has a length, a type, data and a CRC. Image and colour chunks are preserved. Others (text, time, Exif)
 * are zeroed and given a type that decoders ignore.
 * Source: PNG (third edition) §5, §11; libpng skips unknown chunks whose type starts in lower case.
 */

import { crc32 } from 'node:zlib'

import { patch, type FileWindow, type Patch } from './patch.ts'
import { buildOrientationTiff, readOrientation, tiffBytesMax } from './tiff.ts'

const preservedChunks: ReadonlySet<string> = new Set([
  ...['IHDR', 'PLTE', 'IDAT', 'IEND', 'tRNS', 'bKGD', 'hIST', 'pHYs', 'sPLT'],
  ...['cHRM', 'gAMA', 'iCCP', 'sBIT', 'sRGB', 'cICP', 'mDCV', 'cLLI'],
  ...['acTL', 'fcTL', 'fdAT'],
])
const zeros = Buffer.alloc(65_536)

export async function* pngPatches(file: FileWindow): AsyncGenerator<Patch> {
  let at = 8
  while (at < file.byteLength) {
    const head = await file.read(at, 8)
    const name = head.toString('latin1', 4, 8)
    const end = head.length < 8 ? Number.POSITIVE_INFINITY : at + 12 + head.readUInt32BE(0)
    if (!/^[a-z]{4}$/i.test(name) || end > file.byteLength) {
      yield patch(at, file.byteLength)
      return
    }
    if (!preservedChunks.has(name)) yield* stripChunk(file, name, at + 4, end)
    at = end
    if (name === 'IEND') yield patch(at, file.byteLength)
    if (name === 'IEND') return
  }
}

/**
 * @param at - the offset of the chunk type.
 * @param end - the offset after the CRC.
 */
async function* stripChunk(
  file: FileWindow,
  name: string,
  at: number,
  end: number,
): AsyncGenerator<Patch> {
  const orientation =
    name === 'eXIf'
      ? readOrientation(await file.read(at + 4, Math.min(tiffBytesMax, end - at - 8)))
      : 1
  const bytes =
    orientation === 1
      ? Buffer.from('noNe')
      : Buffer.concat([Buffer.from(name), buildOrientationTiff(orientation)]).subarray(
          0,
          end - at - 4,
        )
  yield patch(at, end - 4, bytes)
  let sum = crc32(bytes)
  for (let left = end - 4 - at - bytes.length; left > 0; left -= zeros.length) {
    sum = crc32(zeros.subarray(0, Math.min(left, zeros.length)), sum)
  }
  const checksum = Buffer.alloc(4)
  checksum.writeUInt32BE(sum)
  yield patch(end - 4, end, checksum)
}
