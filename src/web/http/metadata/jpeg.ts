/**
 * A JPEG consists of segments, each with a marker and a length. Scan data runs up to the next marker.
 *
 *     SOI  APP0 JFIF  APP1 Exif  APP1 XMP  APP2 ICC  APP13 IPTC …  SOS scan data … EOI  trailing data
 *
 * JFIF, the colour profile, Adobe's colour transform and the orientation are preserved. Trailing data is zeroed: phones
 * append videos, previews and depth maps with their own Exif.
 *
 * Source: ITU-T T.81 annex B; Exif 2.32 §4.5; libjpeg's `next_marker` for bytes between segments.
 */

import { patch, type FileWindow, type Patch } from './patch.ts'
import { exifHeader, keepOnlyOrientation } from './tiff.ts'

/** The first bytes of the segments that are kept, by marker. */
const preservedSegments: ReadonlyMap<number, string> = new Map([
  [0xe0, 'JFIF\0'],
  [0xe2, 'ICC_PROFILE\0'],
  [0xee, 'Adobe'],
])
const isApplication = (marker: number): boolean => (marker & 0xf0) === 0xe0 || marker === 0xfe
const isStandalone = (marker: number): boolean => marker === 0x01 || (marker & 0xf8) === 0xd0

export async function* jpegPatches(file: FileWindow): AsyncGenerator<Patch> {
  let at = 2
  let hasSeenExif = false
  while (at < file.byteLength) {
    const head = await file.read(at, 4)
    const [first, marker = 0] = head
    if (first !== 0xff || marker === 0) {
      // Decoders skip bytes that belong to no segment.
      const next = await nextMarker(file, at + 1)
      yield patch(at, next)
      at = next
    } else if (marker === 0xff) at += 1
    else if (marker === 0xd9) {
      yield patch(at + 2, file.byteLength)
      return
    } else if (isStandalone(marker)) at += 2
    else if (head.length < 4) return
    else {
      const end = at + 2 + Math.max(2, head.readUInt16BE(2))
      if (isApplication(marker)) {
        const body = await file.read(at + 4, end - at - 4)
        const begins = (signature: string): boolean =>
          body.toString('latin1', 0, signature.length) === signature
        const signature = preservedSegments.get(marker)
        if (marker === 0xe1 && !hasSeenExif && begins(exifHeader)) {
          hasSeenExif = true
          yield patch(at + 4, end, keepOnlyOrientation(body))
        } else if (signature === undefined || !begins(signature)) yield patch(at + 4, end)
      }
      at = marker === 0xda ? await nextMarker(file, end) : end
    }
  }
}

/** In scan data, 0xff is followed by 0 or a restart marker. Anything else starts the next segment. */
async function nextMarker(file: FileWindow, from: number): Promise<number> {
  let at = from
  while (at < file.byteLength) {
    const bytes = await file.buffered(at)
    let found = bytes.indexOf(0xff)
    while (found !== -1 && found + 1 < bytes.length) {
      const marker = bytes[found + 1] ?? 0
      if (marker !== 0 && (marker & 0xf8) !== 0xd0) return at + found
      found = bytes.indexOf(0xff, found + 2)
    }
    if (found === -1) at += bytes.length
    // 0xff is the last byte that was read: its marker must be read, too.
    else if (at + found + 1 >= file.byteLength) return file.byteLength
    else {
      const [, marker = 0] = await file.read(at + found, 2)
      if (marker !== 0 && (marker & 0xf8) !== 0xd0) return at + found
      at += found + 2
    }
  }
  return file.byteLength
}

/** A JPEG's segments up to the first scan, without the stray bytes that decoders skip. Other files are unchanged. */
export function normaliseJpegHeader(bytes: Uint8Array): Uint8Array {
  if (bytes[0] !== 0xff || bytes[1] !== 0xd8) return bytes
  const header = new Uint8Array(bytes.length)
  let length = 0
  for (let at = 0; at < bytes.length;) {
    const marker = bytes[at + 1] ?? 0
    if (bytes[at] !== 0xff || marker === 0 || marker === 0xff || isStandalone(marker)) {
      at += 1
      continue
    }
    const size = marker === 0xd8 ? 0 : (bytes[at + 2] ?? 0) * 256 + (bytes[at + 3] ?? 0)
    const segment = bytes.subarray(at, at + 2 + size)
    header.set(segment, length)
    length += segment.length
    at += segment.length
    if (marker === 0xda) break
  }
  return header.subarray(0, length)
}
