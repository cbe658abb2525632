/**
 * Detects PNG and AVIF images that are displayed rotated by 90°, which swaps width and height.
 *
 * `image-size` handles JPEG, and Chromium ignores Exif in WebP.
 */

import { readOrientation } from './tiff.ts'

/** @returns the Exif of a PNG; empty where it has none. */
function pngExif(png: Buffer): Buffer {
  for (let at = 8; at + 12 <= png.length;) {
    const end = at + 8 + png.readUInt32BE(at)
    if (png.toString('latin1', at + 4, at + 8) === 'eXIf') return png.subarray(at + 8, end)
    at = end + 4
  }
  return png.subarray(0, 0)
}

/** @returns an AVIF's rotation in quarter turns, from its `irot` property. */
function avifQuarterTurns(bytes: Buffer): number {
  const at = bytes.subarray(0, 65_536).indexOf('irot')
  return at === -1 ? 0 : (bytes[at + 4] ?? 0) & 3
}

export function isRotatedSideways(image: Uint8Array): boolean {
  const bytes = Buffer.from(image.buffer, image.byteOffset, image.byteLength)
  const head = bytes.toString('latin1', 0, 12)
  if (head.startsWith('\x89PNG')) return readOrientation(pngExif(bytes)) >= 5
  return head.slice(4, 8) === 'ftyp' && avifQuarterTurns(bytes) % 2 === 1
}
