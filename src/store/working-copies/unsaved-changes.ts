/** Tells a document's unsaved changes from its saved content, by the Yjs clients that made them. */

import type * as Y from 'yjs'

import { getFieldArray, getWriters } from '../../common/collaboration/document.ts'
import type { Base } from './base.ts'
import type { Content } from './content.ts'
import type { AttributedText } from './merge-base.ts'
import { parseVersion } from './versions.ts'
import {
  deleteByClient,
  firstServerClient,
  includesEntry,
  listInsertingClients,
} from './yjs-items.ts'

/** Returns the clock at which each client's unsaved insertions begin. */
export function findSavedEnds(doc: Y.Doc, base: Base): (client: number) => number {
  const saved = parseVersion(base.savedVersion)?.vector
  const writers = getWriters(doc)
  return (client) =>
    writers.has(client === firstServerClient ? 'seed 0' : String(client))
      ? (saved?.get(client) ?? 0)
      : Infinity
}

export function attributeBody(doc: Y.Doc, { base, changes }: Content): AttributedText {
  const sources = listInsertingClients(doc.getText('body'), findSavedEnds(doc, base))
  return { text: changes.body, sources }
}

/** The text without unsaved insertions. */
export const omitInsertions = ({ text, sources }: AttributedText): string =>
  text
    .split('')
    .filter((_, at) => sources[at] !== undefined)
    .join('')

/** Removes the field entries and writers that `version` includes, after that version has been saved. */
export function forgetChanges(doc: Y.Doc, version: string): void {
  const vector = parseVersion(version)?.vector ?? new Map<number, number>()
  const writers = getWriters(doc)
  deleteByClient(getFieldArray(doc), (client) => [0, vector.get(client) ?? 0])
  for (const client of Array.from(writers.keys()))
    if (includesEntry(vector, writers, client)) writers.delete(client)
}
