/**
 * A shared document: a Yjs update with all edits to a post's body since one revision. The store creates none, and only
 * reads and empties them.
 *
 *     sites/<site>/together/<post id>/<revision id>         SharedDocumentValue
 *     sites/<site>/together/<post id>/<revision id>-older   the same type: archived edits of a long session
 *
 * The revision's body is not stored here, because every server derives the same initial document from it
 * (`createSeedDoc`). Siblings are merged with `Y.mergeUpdates`. This module is loaded only when one is needed.
 *
 * Source: Nicolaescu, Jahns, Derntl, Klamma 2016, "Near Real-Time Peer-to-Peer Shared Editing on Extensible Data
 * Types".
 */

import * as Y from 'yjs'
import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { jsonCodec, timeMsSchema, type Bucket } from '../bucket.ts'
import {
  emptyIfDifferent,
  largerString,
  map,
  optional,
  same,
  struct,
  type Merge,
} from '../merge-rules.ts'

export interface SharedDocumentValue {
  readonly schema: 1
  /** Base64. */
  readonly update: string
  /** A fingerprint of the document state, or empty if unknown. */
  readonly stamp: string
  /** Maps each Yjs client id to an account. */
  readonly writers: Readonly<Record<string, string>>
  readonly atMs: number
  /** Describes the edits that were moved from `update` to the `-older` object. */
  readonly older?: ArchiveSummary | undefined
  /** It was emptied because one of its writers was erased. A merge preserves the flag. */
  readonly isClosed?: true
}

export interface ArchiveSummary {
  /** The number of archived characters per Yjs client id. */
  readonly clocks: Readonly<Record<string, number>>
  readonly bytes: number
}

export const fromBase64 = (base64: string): Uint8Array => Buffer.from(base64, 'base64')
export const toBase64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64')

export const emptyUpdate: string = toBase64(Y.mergeUpdates([]))

const textName = 'body'
export const getBodyText = (doc: Y.Doc): Y.Text => doc.getText(textName)

/** Garbage collection is off: snapshots need deleted characters, and every server must encode identical updates. */
export const newDoc = (): Y.Doc => new Y.Doc({ gc: false })

/** Creates the initial document, with identical item ids on every server. */
export function createSeedDoc(body: string): Y.Doc {
  const doc = newDoc()
  doc.clientID = 0
  getBodyText(doc).insert(0, body)
  // Yjs warns if it receives an update with its own client id.
  doc.clientID = 1
  return doc
}

/** Whether an update contains only plain-text edits of the body, such as a textarea produces. */
export function isPlainTextUpdate(update: string): boolean {
  try {
    return Y.decodeUpdate(fromBase64(update)).structs.every((item) => {
      if (!(item instanceof Y.Item)) return !(item instanceof Y.GC)
      const { content, parentSub } = item
      // Until the update is applied, `parent` holds the name of the shared type.
      const parent: unknown = item.parent
      const isInBody = parentSub === null && (parent === null || parent === textName)
      return isInBody && content instanceof Y.ContentString && !content.str.includes('\r')
    })
  } catch {
    return false
  }
}

const clientId = z.string().regex(/^\d+$/)

const schema: z.ZodType<SharedDocumentValue> = z.looseObject({
  schema: z.literal(1),
  update: z.string().refine(isPlainTextUpdate, 'is not a plain-text Yjs update'),
  stamp: z.string(),
  writers: z.record(clientId, z.string()),
  atMs: timeMsSchema,
  older: z.object({ clocks: z.record(clientId, z.int().min(0)), bytes: z.int().min(0) }).optional(),
  isClosed: z.literal(true).exactOptional(),
})

const mergeArchiveSummaries: Merge<ArchiveSummary> = struct<ArchiveSummary>({
  clocks: map(Math.max),
  bytes: Math.max,
})

export const mergeSharedDocuments: Merge<SharedDocumentValue> = struct<SharedDocumentValue>({
  schema: same,
  update: (a, b) => (a === b ? a : toBase64(Y.mergeUpdates([a, b].sort().map(fromBase64)))),
  stamp: emptyIfDifferent,
  writers: map<string>(largerString),
  atMs: Math.max,
  older: optional(mergeArchiveSummaries),
  isClosed: optional(same),
})

export const sharedDocuments: Bucket<SharedDocumentValue> = {
  ...siteType,
  ...jsonCodec('shared document', schema),
  merge: mergeSharedDocuments,
  indexes: () => [],
}
