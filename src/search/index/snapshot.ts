/**
 * Converts the search index to bytes, to save it, and back.
 *
 *     "RPSEARCH" │ format │ CRC-32 of what follows │ the index and its facts, by `v8.serialize`
 *
 * The bytes are in shared memory, so that they need not be copied to the thread that writes the file.
 */

import { deserialize, serialize } from 'node:v8'
import { crc32 } from 'node:zlib'
import { type SearchIndex, type SavedIndex } from './search-index.ts'

/** Raise it whenever a saved index would give other results, e.g. after a change of `tokens.ts`. */
const format = 5
const magic = 'RPSEARCH'
const preambleBytes = 16

/** What is stored beside the index. */
export interface SnapshotFacts {
  readonly site: string
  /** Every change up to here (epoch ms) is in it. */
  readonly markMs: number
  /** False: not all posts were read yet. */
  readonly isWhole: boolean
  /** The last cache reset before it was built, epoch ms. */
  readonly resetAtMs?: number | undefined
}

export interface Snapshot extends SavedIndex {
  readonly facts: SnapshotFacts
}

export function encodeSnapshot(index: SearchIndex, facts: SnapshotFacts): Uint8Array {
  const { documents, vocabulary, postings } = index
  const body = serialize({ facts, documents, words: vocabulary.words, postings } satisfies Snapshot)
  const bytes = Buffer.from(new SharedArrayBuffer(preambleBytes + body.length))
  bytes.write(magic)
  bytes.writeUInt32LE(format, 8)
  bytes.writeUInt32LE(crc32(body), 12)
  bytes.set(body, preambleBytes)
  return new Uint8Array(bytes.buffer)
}

/** Never throws. @returns why it cannot be used, for anything but an undamaged index of this site and format. */
export function decodeSnapshot(saved: Uint8Array, site: string): Snapshot | string {
  // The index goes on writing in these bytes, so they are copied.
  const bytes = Buffer.from(saved)
  const body = bytes.subarray(preambleBytes)
  if (body.length === 0 || bytes.toString('latin1', 0, 8) !== magic) return 'it is no search index'
  const found = bytes.readUInt32LE(8)
  if (found !== format) return `it has format ${found}, this version reads ${format}`
  if (bytes.readUInt32LE(12) !== crc32(body)) return 'it is damaged'
  try {
    const snapshot = deserialize(body) as Snapshot
    return snapshot.facts.site === site ? snapshot : `it is of the site ${snapshot.facts.site}`
  } catch {
    return 'a newer Node.js has written it'
  }
}
