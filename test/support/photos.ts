/**
 * Builds media files with private metadata (location, owner, camera). The value of `secret` appears in every metadata
 * container that the format supports.
 */

import { crc32 } from 'node:zlib'

export const secret = 'Solveig Strand 59.91N'
const xmp = `<x:xmpmeta xmlns:x="adobe:ns:meta/"><dc:creator>${secret}</dc:creator></x:xmpmeta>`
export const profile = 'a profile of colours'

const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1')
const u16 = (value: number): Buffer => Buffer.from([value >> 8, value & 255])
const u32 = (value: number): Buffer => {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}
const u32Little = (value: number): Buffer => u32(value).reverse()

/** Builds big-endian EXIF data with an owner, an orientation and a GPS pointer. */
export function exif(orientation: number): Buffer {
  const entry = (tag: number, type: number, count: number, value: Buffer): Buffer =>
    Buffer.concat([u16(tag), u16(type), u32(count), value])
  const text = latin1(`${secret}\0`)
  const list = Buffer.concat([
    u16(3),
    entry(0x010f, 2, text.length, u32(50)),
    entry(0x0112, 3, 1, Buffer.concat([u16(orientation), u16(0)])),
    entry(0x8825, 4, 1, u32(50)),
    u32(0),
  ])
  return Buffer.concat([latin1('MM\0*'), u32(8), list, text])
}

const segment = (marker: number, body: Buffer): Buffer =>
  Buffer.concat([Buffer.from([0xff, marker]), u16(body.length + 2), body])

/** @param jpeg - a complete JPEG, whose segments follow the added ones. */
export function jpegWithMetadata(jpeg: Buffer, orientation: number): Buffer {
  return Buffer.concat([
    jpeg.subarray(0, 2),
    segment(0xe1, Buffer.concat([latin1('Exif\0\0'), exif(orientation)])),
    segment(0xe1, latin1(`http://ns.adobe.com/xap/1.0/\0${xmp}`)),
    segment(0xed, latin1(`Photoshop 3.0\x008BIM\x04\x04${secret}`)),
    segment(0xe2, latin1(`MPF\0${secret}`)),
    segment(0xfe, latin1(secret)),
    jpeg.subarray(2),
    // Phones append a second image and a video.
    jpeg.subarray(0, 2),
    segment(0xe1, Buffer.concat([latin1('Exif\0\0'), exif(1)])),
    latin1(secret),
  ])
}

const chunk = (name: string, body: Buffer): Buffer =>
  Buffer.concat([
    u32(body.length),
    latin1(name),
    body,
    u32(crc32(Buffer.concat([latin1(name), body]))),
  ])

export function pngWithMetadata(png: Buffer, orientation: number): Buffer {
  const header = 8 + 25
  return Buffer.concat([
    png.subarray(0, header),
    chunk('eXIf', exif(orientation)),
    chunk('tEXt', latin1(`Author\0${secret}`)),
    chunk('iTXt', latin1(`XML:com.adobe.xmp\0\0\0\0\0${xmp}`)),
    png.subarray(header, -12),
    chunk('tEXt', latin1(`Comment\0${secret}`)),
    png.subarray(-12),
    latin1(secret),
  ])
}

const riffChunk = (name: string, body: Buffer): Buffer =>
  Buffer.concat([latin1(name), u32Little(body.length), body, Buffer.alloc(body.length % 2)])

/** @param webp - may or may not have a VP8X chunk. */
export function webpWithMetadata(
  webp: Buffer,
  orientation: number,
  size: { readonly width: number; readonly height: number },
): Buffer {
  const sides = [size.width - 1, size.height - 1].flatMap((side) => [side & 255, side >> 8, 0])
  const isExtended = webp.toString('latin1', 12, 16) === 'VP8X'
  const flags = (isExtended ? (webp[20] ?? 0) : 0) | 0x08 | 0x04
  const body = Buffer.concat([
    latin1('WEBP'),
    riffChunk('VP8X', Buffer.from([flags, 0, 0, 0, ...sides])),
    webp.subarray(isExtended ? 30 : 12),
    riffChunk('EXIF', exif(orientation)),
    riffChunk('XMP ', latin1(xmp)),
  ])
  return Buffer.concat([latin1('RIFF'), u32Little(body.length), body, latin1(secret)])
}

export function gifWithMetadata(gif: Buffer, tableBytes: number): Buffer {
  const head = 13 + tableBytes
  const trailer = Buffer.from([...Array.from({ length: 256 }, (_, at) => 255 - at), 0])
  return Buffer.concat([
    gif.subarray(0, head),
    latin1('!\xff\x0bNETSCAPE2.0\x03\x01\0\0\0'),
    latin1(`!\xfe${String.fromCharCode(secret.length)}${secret}\0`),
    latin1(`!\xff\x0bXMP DataXMP${xmp}\x01`),
    trailer,
    gif.subarray(head),
    latin1(secret),
  ])
}

export const box = (name: string, ...bodies: Buffer[]): Buffer => {
  const body = Buffer.concat(bodies)
  return Buffer.concat([u32(body.length + 8), latin1(name), body])
}

/** Builds an AVIF box structure with placeholder image data. */
export function avifWithMetadata(orientation: number): {
  readonly bytes: Buffer
  readonly picture: string
} {
  const picture = 'the picture'
  const items = [latin1(picture), Buffer.concat([u32(0), exif(orientation)]), latin1(xmp)]
  const kinds = ['av01\0', 'Exif\0', 'mime\0application/rdf+xml\0']
  const head = box('ftyp', latin1('avif\0\0\0\0avifmif1'))
  const meta = (from: number): Buffer => {
    const starts = items.map((_, at) => from + Buffer.concat(items.slice(0, at)).length)
    return box(
      'meta',
      u32(0),
      box(
        'iinf',
        u32(0),
        u16(3),
        ...kinds.map((kind, at) => box('infe', u32(0x02000000), u16(at + 1), u16(0), latin1(kind))),
      ),
      box(
        'iloc',
        u32(0),
        latin1('\x44\x00'),
        u16(3),
        ...items.map((item, at) =>
          Buffer.concat([u16(at + 1), u16(0), u16(1), u32(starts[at] ?? 0), u32(item.length)]),
        ),
      ),
    )
  }
  const from = head.length + meta(0).length + 8
  const bytes = Buffer.concat([head, meta(from), box('mdat', ...items), box('uuid', latin1(xmp))])
  return { bytes, picture }
}

/** Builds a phone video with a location next to its tracks. */
export function videoWithMetadata(): Buffer {
  const location = box('udta', box('\xa9xyz', latin1(`+59.91+010.75/${secret}`)))
  const track = box('trak', box('tkhd', latin1('a track')), box('udta', latin1(secret)))
  return Buffer.concat([
    box('ftyp', latin1('isom\0\0\0\0isommp42')),
    box('mdat', latin1('the film')),
    box('moov', box('mvhd', latin1('a film')), track, location, box('meta', latin1(secret))),
  ])
}
