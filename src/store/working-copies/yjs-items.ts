/** Operations on Yjs documents that depend on which client wrote what. */

import { fromBase64 } from 'lib0/buffer'
import * as Y from 'yjs'

import { hashId } from '../../../buckets/canonical-json.ts'
import type { Patch } from '../../../buckets/text/patches.ts'
import { textNames } from '../../common/collaboration/document.ts'
import type { Vector } from './versions.ts'

/** Client ids from here on belong to servers. Browsers use smaller ones. */
export const firstServerClient: number = 2 ** 40
/** Server clients from here on keep records, such as `writers`, and never write an author's input. */
export const firstRecordClient: number = 2 ** 49

/** Part of each derived client id. Increase it when a change makes the same inputs write different Yjs items. */
const writeVersion = 2

/** @param inputs - everything that determines what the client writes. */
export function deriveClient(inputs: readonly unknown[]): number {
  return firstServerClient + Number.parseInt(hashId([writeVersion, ...inputs]).slice(0, 12), 16)
}

export function countServerWrites({ store }: Y.Doc): number {
  const servers = [...store.clients.keys()].filter((client) => client >= firstServerClient)
  return servers.reduce((sum, client) => sum + Y.getState(store, client), 0)
}

/** Runs a transaction whose insertions belong to `client`. */
export function writeAs<T>(doc: Y.Doc, client: number, write: () => T): T {
  const own = doc.clientID
  doc.clientID = client
  try {
    return doc.transact(write)
  } finally {
    doc.clientID = own
  }
}

export const patchText = (text: string, patches: readonly Patch[]): string =>
  patches
    .map(([from, , insert], at) => text.slice(patches[at - 1]?.[1] ?? 0, from) + insert)
    .join('') + text.slice(patches.at(-1)?.[1] ?? 0)

export function applyPatches(text: Y.Text, patches: readonly Patch[]): void {
  text.applyDelta(
    patches.flatMap(([from, to, insert], at) => [
      { retain: from - (patches[at - 1]?.[1] ?? 0) },
      // Inserting first keeps text that was concurrently typed after a word after its replacement.
      { insert },
      // Yjs throws on an empty deletion in a text that has never had content.
      ...(to > from ? [{ delete: to - from }] : []),
    ]),
  )
}

/** Deletes each client's elements within a range [from, to) of its clock. */
export function deleteByClient(
  sequence: Y.Text | Y.Array<unknown>,
  getRange: (client: number) => readonly [from: number, to: number] | undefined,
): void {
  const deletions: (readonly [index: number, length: number])[] = []
  let index = 0
  for (const { id, length, deleted } of Y.getTypeChildren(sequence)) {
    if (deleted) continue
    const [from, to] = getRange(id.client) ?? [0, 0]
    const start = Math.max(from - id.clock, 0)
    const end = Math.min(to - id.clock, length)
    if (start < end) deletions.push([index + start, end - start])
    index += length
  }
  for (const deletion of deletions.reverse()) sequence.delete(...deletion)
}

/** Deletes these clients' text, except for whitespace that separates what was typed into it from the adjacent word. */
export function revertInsertions(text: Y.Text, isReverted: (client: number) => boolean): void {
  const content = text.toJSON()
  const isAnchored = (id: Y.ID | null | undefined): boolean => !!id && isReverted(id.client)
  const patches: Patch[] = []
  let from = 0
  let to = 0
  let previous: Y.Item | undefined
  for (const item of Y.getTypeChildren(text)) {
    if (item.deleted) continue
    if (!isReverted(item.id.client)) {
      const isTyped = isAnchored(previous?.rightOrigin) || isAnchored(item.origin)
      const joinsWords = isTyped && /\S\S/.test(content.charAt(from - 1) + content.charAt(to))
      const space = joinsWords ? /\s+/.exec(content.slice(from, to)) : null
      if (space) {
        patches.push([from, from + space.index, ''])
        from += space.index + space[0].length
      }
      if (from < to) patches.push([from, to, ''])
      from = to + item.length
      previous = item
    }
    to += item.length
  }
  applyPatches(text, [...patches, [from, to, '']])
}

/** For each character, the client that inserted it, or undefined from that client's clock `getEnd(client)` on. */
export function listInsertingClients(
  text: Y.Text,
  getEnd: (client: number) => number,
): readonly (number | undefined)[] {
  const sources = []
  for (const { id, length, deleted } of Y.getTypeChildren(text)) {
    if (deleted) continue
    const end = getEnd(id.client) - id.clock
    for (let at = 0; at < length; at++) sources.push(at < end ? id.client : undefined)
  }
  return sources
}

/** Whether the state `vector` includes the current value of a key. */
export function includesEntry(vector: Vector, map: Y.Map<string>, key: string): boolean {
  const id = map._map.get(key)?.lastId
  return id !== undefined && id.clock < (vector.get(id.client) ?? 0)
}

export const isDeletedEntry = (map: Y.Map<string>, key: string): boolean =>
  map._map.get(key)?.deleted === true

/** The array elements and map values of an update that the state `known` lacks. */
export function listNewValues(update: string, known: Vector): readonly unknown[] {
  return Y.decodeUpdate(fromBase64(update)).structs.flatMap((struct): unknown[] =>
    struct instanceof Y.Item && struct.content instanceof Y.ContentAny
      ? struct.content.arr.slice(Math.max(0, (known.get(struct.id.client) ?? 0) - struct.id.clock))
      : [],
  )
}

/** Whether the sender of an update, whose state is `vector`, still has text that the document has deleted. */
export function hasDeletedText(doc: Y.Doc, update: string, vector: Vector): boolean {
  // Every update lists all of its sender's deletions.
  const { ds } = Y.decodeUpdate(fromBase64(update))
  const ours = Y.createDeleteSet()
  for (const { id, length, deleted } of textNames.flatMap((name) =>
    Y.getTypeChildren(doc.getText(name)),
  )) {
    const len = Math.min(length, (vector.get(id.client) ?? 0) - id.clock)
    if (!deleted || len <= 0) continue
    ours.clients.getOrInsert(id.client, []).push({ clock: id.clock, len })
  }
  const count = ({ clients }: typeof ds): number =>
    [...clients.values()].flat().reduce((sum, { len }) => sum + len, 0)
  return count(ds) < count(Y.mergeDeleteSets([ds, ours]))
}

/** Whether an update can be decoded and holds no formatting, embeds or nested types. */
export function isPlainUpdate(update: string): boolean {
  try {
    return Y.decodeUpdate(fromBase64(update)).structs.every(
      (struct) =>
        !(struct instanceof Y.Item) ||
        struct.content instanceof Y.ContentString ||
        struct.content instanceof Y.ContentAny ||
        struct.content instanceof Y.ContentDeleted,
    )
  } catch {
    return false
  }
}
