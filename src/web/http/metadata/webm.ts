/**
 * WebM audio and video consist of nested elements, each with an id and a size of variable length.
 *
 *     Segment{ SeekHead{ Seek{ SeekPosition } }   Tags{ Tag{ SimpleTag{ TagName TagString } } }   Cluster…   Tags }
 *
 * Source: RFC 8794 §4 to §6, §11.3; RFC 9559 §5.1.1, §5.1.8.
 */

import { isLocationTag } from './location-tags.ts'
import { patch, type FileWindow, type Patch } from './patch.ts'

const ids = {
  segment: 0x18538067,
  seekHead: 0x114d9b74,
  seek: 0x4dbb,
  seekPosition: 0x53ac,
  cluster: 0x1f43b675,
  tags: 0x1254c367,
  tag: 0x7373,
  simpleTag: 0x67c8,
  tagName: 0x45a3,
  tagString: 0x4487,
  tagBinary: 0x4485,
  checksum: 0xbf,
  void: 0xec,
} as const

const entered: ReadonlySet<number> = new Set([
  ids.segment,
  ids.seekHead,
  ids.seek,
  ids.tags,
  ids.tag,
  ids.simpleTag,
])
const nameBytesMax = 128

const readNumber = (bytes: Uint8Array): number => bytes.reduce((sum, byte) => sum * 256 + byte, 0)
/** The leading zeros of a first byte give the length. */
const readLength = (first = 0): number => Math.clz32(first) - 23

/** @returns undefined for an invalid or truncated header. An element of unknown size ends at its `body`. */
function parseHeader(head: Buffer, at: number): Record<'id' | 'body' | 'end', number> | undefined {
  const idBytes = readLength(head[0])
  const sizeBytes = readLength(head[idBytes])
  if (idBytes > 4 || sizeBytes > 8 || idBytes + sizeBytes > head.length) return undefined
  const [first = 0, ...rest] = head.subarray(idBytes, idBytes + sizeBytes)
  const mask = 0xff >> sizeBytes
  const isUnknown = (first & mask) === mask && rest.every((byte) => byte === 0xff)
  const body = at + idBytes + sizeBytes
  const size = isUnknown ? 0 : readNumber(Uint8Array.of(first & mask, ...rest))
  return { id: readNumber(head.subarray(0, idBytes)), body, end: body + size }
}

export async function* webmPatches(file: FileWindow): AsyncGenerator<Patch> {
  let segmentAt = 0
  /** The offsets in the index, which let the scan skip the clusters. */
  let indexed: number[] = []
  let tagsAt = 0
  let checksumAt: number | undefined
  let isLocation = false
  for (let at = 0; ;) {
    const element = parseHeader(await file.read(at, 12), at)
    if (element === undefined) return
    const { id, body, end } = element
    const readBody = () => file.read(body, Math.min(end - body, nameBytesMax))
    let next = entered.has(id) ? body : end
    if (id === ids.segment) segmentAt = body
    else if (id === ids.seekPosition) indexed.push(segmentAt + readNumber(await readBody()))
    else if (id === ids.tags) tagsAt = body
    else if (id === ids.checksum && at === tagsAt) checksumAt = at
    else if (id === ids.tagName) isLocation = isLocationTag((await readBody()).toString('latin1'))
    else if (isLocation && (id === ids.tagString || id === ids.tagBinary)) {
      // The checksum is optional, and would no longer match.
      if (checksumAt === tagsAt) yield patch(tagsAt, tagsAt + 1, Uint8Array.of(ids.void))
      yield patch(body, end)
    } else if (id === ids.cluster) {
      const later = indexed.filter((offset) => offset >= end && offset < file.byteLength)
      next = later.sort((a, b) => a - b)[0] ?? end
      indexed = []
    }
    at = next
  }
}
