/** Deletes the names and unsaved input of erased accounts from a working copy's document. */

import type * as Y from 'yjs'

import { getFieldArray, getWriters, textNames } from '../../common/collaboration/document.ts'
import { readBase } from './base.ts'
import { dropRecords } from './deleted-text.ts'
import { eraseFootnotes } from './footnote-writers.ts'
import { eraseRecords } from './overlaps/records.ts'
import { parseVersion } from './versions.ts'
import { deleteByClient } from './yjs-items.ts'

export function eraseInput(doc: Y.Doc, isErased: (account: string) => boolean): void {
  const writers = getWriters(doc)
  const saved = parseVersion(readBase(doc).savedVersion)?.vector
  const clients = [...writers.keys()].filter((client) => isErased(String(writers.get(client))))
  for (const sequence of [getFieldArray(doc), ...textNames.map((name) => doc.getText(name))]) {
    deleteByClient(sequence, (client) =>
      clients.includes(String(client)) ? [saved?.get(client) ?? 0, Infinity] : undefined,
    )
  }
  for (const client of clients) writers.delete(client)
  const hadFootnotes = eraseFootnotes(doc, isErased)
  if (clients.length > 0 || hadFootnotes) dropRecords(doc, 0)
  eraseRecords(doc, isErased)
}
