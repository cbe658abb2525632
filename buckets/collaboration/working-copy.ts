/**
 * The working copy of a post body during collaborative editing: a Yjs update with all edits since one revision.
 *
 *     sites/<site>/together/<post id>/<revision id>         WorkingCopyValue
 *     sites/<site>/together/<post id>/<revision id>-older   the same type: archived edits of a long session
 *
 * The revision's body is not stored here, because every server derives the same initial document from it
 * (`createSeedDoc`). Siblings are merged with `Y.mergeUpdates`. This module is loaded only when authors collaborate.
 *
 * Source: Nicolaescu, Jahns, Derntl, Klamma 2016, "Near Real-Time Peer-to-Peer Shared Editing on Extensible Data
 * Types".
 */

import * as Y from 'yjs'
import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { jsonCodec, timeMsSchema, type Bucket } from '../bucket.ts'
import { withUnknown } from '../lattice.ts'

export interface SharedTextValue {
  readonly schema: 1
  /** Base64. */
  readonly update: string
  /** A fingerprint of the document state, or empty if unknown. */
  readonly stamp: string
  /** Maps each Yjs client id to an account. */
  readonly writers: Readonly<Record<string, string>>
  readonly atMs: number
  /** Describes the edits that were moved from `update` to the `-older` object. */
  readonly older?: Older | undefined
  /** One of its writers was erased: the document accepts no more updates. A merge preserves the flag. */
  readonly isClosed?: true
}

export interface Older {
  /** The number of archived characters per Yjs client id. */
  readonly clocks: Readonly<Record<string, number>>
  readonly bytes: number
}

export const bytesIn = (base64: string): Uint8Array => Buffer.from(base64, 'base64')
export const asBase64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64')

export const noUpdate: string = asBase64(Y.mergeUpdates([]))

const textName = 'body'
export const bodyIn = (doc: Y.Doc): Y.Text => doc.getText(textName)

/** Garbage collection is off: snapshots need deleted characters, and every server must encode identical updates. */
export const newDoc = (): Y.Doc => new Y.Doc({ gc: false })

/** Creates the initial document, with identical item ids on every server. */
export function seedOf(body: string): Y.Doc {
  const doc = newDoc()
  doc.clientID = 0
  bodyIn(doc).insert(0, body)
  // Yjs warns if it receives an update with its own client id.
  doc.clientID = 1
  return doc
}

/** Whether an update contains only plain-text edits of the body, such as a textarea produces. */
export function isTyping(update: string): boolean {
  try {
    return Y.decodeUpdate(bytesIn(update)).structs.every((struct) => {
      if (!(struct instanceof Y.Item)) return !(struct instanceof Y.GC)
      const { content, parentSub } = struct
      // Until the update is applied, `parent` holds the name of the shared type.
      const parent: unknown = struct.parent
      const isInBody = parentSub === null && (parent === null || parent === textName)
      return isInBody && content instanceof Y.ContentString && !content.str.includes('\r')
    })
  } catch {
    return false
  }
}

const clientId = z.string().regex(/^\d+$/)

const schema: z.ZodType<SharedTextValue> = z.looseObject({
  schema: z.literal(1),
  update: z.string().refine(isTyping, 'is not a plain-text Yjs update'),
  stamp: z.string(),
  writers: z.record(clientId, z.string()),
  atMs: timeMsSchema,
  older: z.object({ clocks: z.record(clientId, z.int().min(0)), bytes: z.int().min(0) }).optional(),
  isClosed: z.literal(true).exactOptional(),
})

export function mergeOlder(a: Older | undefined, b: Older): Older {
  const clocks = { ...a?.clocks }
  for (const [client, clock] of Object.entries(b.clocks)) {
    clocks[client] = Math.max(clock, clocks[client] ?? 0)
  }
  return { clocks, bytes: Math.max(a?.bytes ?? 0, b.bytes) }
}

export function mergeSharedTexts(a: SharedTextValue, b: SharedTextValue): SharedTextValue {
  const writers = { ...a.writers }
  for (const [client, account] of Object.entries(b.writers)) {
    if (account >= (writers[client] ?? '')) writers[client] = account
  }
  const updates = [a.update, b.update].sort().map(bytesIn)
  return withUnknown(a, b, {
    schema: 1,
    update: a.update === b.update ? a.update : asBase64(Y.mergeUpdates(updates)),
    stamp: a.stamp === b.stamp ? a.stamp : '',
    writers,
    atMs: Math.max(a.atMs, b.atMs),
    ...(b.older === undefined ? {} : { older: mergeOlder(a.older, b.older) }),
  })
}

export const sharedTexts: Bucket<SharedTextValue> = {
  ...siteType,
  ...jsonCodec('working copy', schema),
  merge: mergeSharedTexts,
  tombstone: 'deletion',
  indexes: () => [],
}
