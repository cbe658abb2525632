/**
 * The stored form of a Yjs document: a compressed checkpoint, and the changes since then. A keystroke only encodes and
 * applies the changes. Both are in one value, so that neither can arrive without the other.
 */

import { toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'

import type { StoredDocument } from '../../../buckets/collaboration/copies.ts'
import { compress, decompress } from '../../common/encoding/compression.ts'
import { encodeUpdate, encodeVector } from '../../common/collaboration/document.ts'

/** A new checkpoint is due when the changes have grown by this many base64 characters. */
const changesCharsMax = 64_000
/** Far above the limits on content and history. */
const checkpointBytesMax = 64_000_000

export class Checkpoint {
  /** The size of the uncompressed document. */
  readonly bytes: number
  readonly #doc: Y.Doc
  readonly #writers: readonly string[]
  readonly stored: Omit<StoredDocument, 'epoch'>

  constructor(doc: Y.Doc, writers: readonly string[]) {
    const whole = Y.encodeStateAsUpdate(doc)
    const since = encodeVector(doc)
    this.bytes = whole.length
    this.#doc = doc
    this.#writers = writers
    // The update is not empty, because every Yjs update lists all deletions.
    this.stored = { checkpoint: compress(whole), since, update: encodeUpdate(doc, since) }
  }

  /**
   * @param writers - the accounts that have unsaved changes now.
   * @returns the document's current state, or undefined if it needs a new checkpoint.
   */
  extend(writers: readonly string[]): Omit<StoredDocument, 'epoch'> | undefined {
    // A checkpoint retains text that was deleted later, which an erasure finds only while its author is listed.
    if (!this.#writers.every((account) => writers.includes(account))) return undefined
    const update = encodeUpdate(this.#doc, this.stored.since)
    const isSmall = update.length - this.stored.update.length <= changesCharsMax
    return isSmall ? { ...this.stored, update } : undefined
  }
}

/** @returns a Yjs update, or an empty (invalid) one if the checkpoint is corrupt. */
export function readCheckpoint({ checkpoint }: StoredDocument): string {
  try {
    return toBase64(decompress(checkpoint, checkpointBytesMax))
  } catch {
    return ''
  }
}
