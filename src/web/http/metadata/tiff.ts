/**
 * Exif uses the TIFF structure: a header and directories of entries. Only the orientation is read.
 * Source: TIFF 6.0 §2; Exif 2.32 §4.6.4, tag 274.
 */

const orientationTag = 0x0112

/** The maximum Exif size in a JPEG, also used as the read limit for other formats. */
export const tiffBytesMax = 65_536

/** @returns 1 to 8. Defaults to 1 (upright) if the orientation is unreadable. */
export function readOrientation(tiff: Buffer): number {
  const order = tiff.toString('latin1', 0, 2)
  if ((order !== 'II' && order !== 'MM') || tiff.length < 14) return 1
  const short = (at: number): number => {
    if (at + 2 > tiff.length) return 0
    return order === 'II' ? tiff.readUInt16LE(at) : tiff.readUInt16BE(at)
  }
  const directory = order === 'II' ? tiff.readUInt32LE(4) : tiff.readUInt32BE(4)
  const end = directory + 2 + 12 * short(directory)
  for (let entry = directory + 2; entry < end && entry + 12 <= tiff.length; entry += 12) {
    if (short(entry) !== orientationTag) continue
    const value = short(entry + 8)
    return value >= 1 && value <= 8 ? value : 1
  }
  return 1
}

/** Precedes Exif data in a JPEG. Some encoders also write it in WebP. */
export const exifHeader = 'Exif\0\0'

/** @returns Exif data with only the orientation, or undefined if the image is upright. */
export function keepOnlyOrientation(exif: Buffer): Uint8Array | undefined {
  const start = exif.toString('latin1', 0, exifHeader.length) === exifHeader ? exifHeader.length : 0
  const orientation = readOrientation(exif.subarray(start))
  if (orientation === 1) return undefined
  return Buffer.concat([exif.subarray(0, start), buildOrientationTiff(orientation)])
}

/** A TIFF that holds the orientation and nothing else. */
export function buildOrientationTiff(orientation: number): Buffer {
  const bytes = Buffer.alloc(26)
  bytes.write('II*\0', 0, 'latin1')
  bytes.writeUInt32LE(8, 4)
  bytes.writeUInt16LE(1, 8)
  bytes.writeUInt16LE(orientationTag, 10)
  bytes.writeUInt16LE(3, 12)
  bytes.writeUInt32LE(1, 14)
  bytes.writeUInt16LE(orientation, 18)
  return bytes
}
