/**
 * An Ogg file interleaves or chains streams, whose packets are split into segments on pages with a checksum. A stream's
 * second packet holds its comments.
 *
 *     page       "OggS" version flags position serial sequence checksum count segment-lengths… segments…
 *     comments   codec prefix   vendor   count   "NAME=value"…      each string follows its length
 *
 * Source: RFC 3533 §6; RFC 7845 §5.2 (Opus); Vorbis I §5; RFC 9639 §10.1 (FLAC).
 */

import { isLocationTag } from './location-tags.ts'
import { patch, type FileWindow, type Patch } from './patch.ts'

const headerBytes = 27
const checksumAt = 22
const pageBytesMax = headerBytes + 255 + 255 * 255
const nameBytesMax = 128

/** The part of a comment packet that one page holds, from `from` to `end` within the page. */
interface Piece {
  readonly pageAt: number
  readonly page: Buffer
  readonly from: number
  readonly end: number
}

interface Stream {
  completePackets: number
  readonly pieces: Piece[]
}

export async function* oggPatches(file: FileWindow): AsyncGenerator<Patch> {
  /** The streams whose comments are still to come, by serial number. */
  const pending = new Map<number, Stream>()
  const lastSerial = await readLastSerial(file)
  let isLastChain = false
  for (let at = 0; !isLastChain || pending.size > 0;) {
    const head = await file.read(at, headerBytes + 255)
    if (head.length < headerBytes || head.toString('latin1', 0, 4) !== 'OggS') break
    const serial = head.readUInt32LE(14)
    const lengths = head.subarray(headerBytes, headerBytes + head.readUInt8(26))
    const pageBytes = lengths.reduce((sum, length) => sum + length, headerBytes + lengths.length)
    if (head.readUInt8(5) & 2) pending.set(serial, { completePackets: 0, pieces: [] })
    isLastChain ||= serial === lastSerial
    const stream = pending.get(serial)
    if (stream !== undefined) {
      addPage(stream, at, Buffer.from(await file.read(at, pageBytes)), lengths)
      if (stream.completePackets > 1) {
        yield* commentPatches(stream.pieces)
        pending.delete(serial)
      }
    }
    at += pageBytes
  }
  for (const { pieces } of pending.values()) yield* commentPatches(pieces)
}

/** No stream begins after the one that ends the file, so the audio pages of most files need not be read. */
async function readLastSerial(file: FileWindow): Promise<number | undefined> {
  const tail = await file.read(Math.max(0, file.byteLength - pageBytesMax), pageBytesMax)
  const at = tail.lastIndexOf('OggS\0', -headerBytes)
  return at < 0 ? undefined : tail.readUInt32LE(at + 14)
}

function addPage(stream: Stream, pageAt: number, page: Buffer, lengths: Buffer): void {
  let from = headerBytes + lengths.length
  let end = from
  for (const length of lengths) {
    if (stream.completePackets > 1) break
    end += length
    if (stream.completePackets === 0) from = end
    if (length < 255) stream.completePackets++
  }
  if (end > from) stream.pieces.push({ pageAt, page, from, end })
}

function* commentPatches(pieces: readonly Piece[]): Generator<Patch> {
  const packet = Buffer.concat(pieces.map(({ page, from, end }) => page.subarray(from, end)))
  blankLocations(packet)
  let offset = 0
  for (const { pageAt, page, from, end } of pieces) {
    const blanked = packet.subarray(offset, (offset += end - from))
    if (blanked.equals(page.subarray(from, end))) continue
    const first = blanked.findIndex((byte, index) => byte !== page[from + index])
    const last = blanked.findLastIndex((byte, index) => byte !== page[from + index])
    page.set(blanked, from)
    yield patch(pageAt + checksumAt, pageAt + checksumAt + 4, computeChecksum(page))
    const changed = Uint8Array.from(blanked.subarray(first, last + 1))
    yield patch(pageAt + from + first, pageAt + from + last + 1, changed)
  }
}

function blankLocations(packet: Buffer): void {
  // Vorbis and Theora, Opus, and a FLAC block header. Speex has no prefix.
  const prefix = /^(?:.vorbis|.theora|OpusTags|[\x04\x84](?!\0\0\0)...)?/s
  let at = prefix.exec(packet.toString('latin1', 0, 8))?.[0].length ?? 0
  const readNumber = (): number => ((at += 4) <= packet.length ? packet.readUInt32LE(at - 4) : 0)
  const readString = (): Buffer => {
    const length = readNumber()
    return packet.subarray(at, (at += length))
  }
  readString()
  for (let left = readNumber(); left > 0 && at < packet.length; left--) {
    const comment = readString()
    const [name = ''] = comment.toString('latin1', 0, nameBytesMax).split('=', 1)
    if (isLocationTag(name)) comment.subarray(name.length + 1).fill(' ')
  }
}

/** Unlike zlib's CRC-32, it is not reflected. */
function computeChecksum(page: Buffer): Buffer {
  let crc = 0
  for (const byte of page.fill(0, checksumAt, checksumAt + 4)) {
    crc ^= byte << 24
    for (let bit = 0; bit < 8; bit++) crc = (crc << 1) ^ (crc < 0 ? 0x04c11db7 : 0)
  }
  const bytes = Buffer.alloc(4)
  bytes.writeInt32LE(crc)
  return bytes
}
