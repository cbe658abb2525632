/**
 * Serialises and deserialises snapshots of the search index.
 *
 *     "RPSEARCH" │ format │ CRC-32 of what follows │ the index and its metadata, by `v8.serialize`
 *
 * The bytes are in shared memory, so that they need not be copied to the thread that writes the file.
 */

import { deserialize, serialize } from 'node:v8'
import { crc32 } from 'node:zlib'
import { type SearchIndex, type SavedIndex } from './search-index.ts'

/** Increment this whenever an old snapshot would give different results, e.g. after changing `tokens.ts`. */
const format = 5
const magic = 'RPSEARCH'
const preambleBytes = 16

export interface SnapshotMetadata {
  readonly site: string
  /** With `importedMs`, the change follower's checkpoint. */
  readonly markMs: number
  readonly importedMs?: number | undefined
  /** Whether the initial build has finished. */
  readonly isWhole: boolean
  /** The last cache reset before the index was built, epoch ms. */
  readonly resetAtMs?: number | undefined
}

export interface Snapshot extends SavedIndex {
  readonly facts: SnapshotMetadata
}

export function encodeSnapshot(index: SearchIndex, facts: SnapshotMetadata): Uint8Array {
  const { documents, vocabulary, postings } = index
  const body = serialize({ facts, documents, words: vocabulary.words, postings } satisfies Snapshot)
  const bytes = Buffer.from(new SharedArrayBuffer(preambleBytes + body.length))
  bytes.write(magic)
  bytes.writeUInt32LE(format, 8)
  bytes.writeUInt32LE(crc32(body), 12)
  bytes.set(body, preambleBytes)
  return new Uint8Array(bytes.buffer)
}

/** Never throws. @returns an error message unless the snapshot is intact and matches this site and format. */
export function decodeSnapshot(saved: Uint8Array, site: string): Snapshot | string {
  // Copy the bytes, because the index mutates them.
  const bytes = Buffer.from(saved)
  const body = bytes.subarray(preambleBytes)
  if (body.length === 0 || bytes.toString('latin1', 0, 8) !== magic) return 'not a search index'
  const found = bytes.readUInt32LE(8)
  if (found !== format) return `it has format ${found}, this version reads ${format}`
  if (bytes.readUInt32LE(12) !== crc32(body)) return 'it is damaged'
  try {
    const snapshot = deserialize(body) as Snapshot
    return snapshot.facts.site === site ? snapshot : `it belongs to the site ${snapshot.facts.site}`
  } catch {
    return 'it was written by a newer Node.js'
  }
}
