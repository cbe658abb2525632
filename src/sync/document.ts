/**
 * The part of a working copy's Yjs document that editors write.
 *
 *     title, body   Y.Text
 *     fields        Y.Array of [name, value]: the other form fields, where they differ from the saved post
 *
 * `fields` is a multi-value register. Concurrent changes to a field leave several entries, which a server resolves.
 */

import { fromBase64, toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'

import type { FieldValues } from './protocol.ts'

export const textNames = ['title', 'body'] as const
export type TextName = (typeof textNames)[number]

export const isTextName = (name: string): name is TextName => name === 'title' || name === 'body'

type FieldEntry = readonly [name: string, value: string]

export const getFieldArray = (doc: Y.Doc): Y.Array<unknown> => doc.getArray('fields')

function isFieldEntry(entry: unknown): entry is FieldEntry {
  return Array.isArray(entry) && typeof entry[0] === 'string' && typeof entry[1] === 'string'
}

export function readFieldEntries(doc: Y.Doc): readonly FieldEntry[] {
  return getFieldArray(doc).toArray().filter(isFieldEntry)
}

export function removeFieldEntries(doc: Y.Doc, matches: (entry: FieldEntry) => boolean): void {
  const array = getFieldArray(doc)
  for (const [index, entry] of [...array.toArray().entries()].reverse()) {
    if (isFieldEntry(entry) && matches(entry)) array.delete(index)
  }
}

export function writeField(doc: Y.Doc, saved: FieldValues, name: string, value: string): void {
  // A date is meaningless without the time zone in which it was entered.
  const entries = { [name]: value, ...(name === 'at' && { zone: saved['zone'] ?? 'UTC' }) }
  removeFieldEntries(doc, ([each]) => Object.hasOwn(entries, each))
  if (value !== (saved[name] ?? '')) getFieldArray(doc).push(Object.entries(entries))
}

/** Every field except the body. */
export function readFields(doc: Y.Doc, saved: FieldValues): FieldValues {
  const entries = readFieldEntries(doc).filter(([name]) => !isTextName(name))
  return { ...saved, ...Object.fromEntries(entries), title: doc.getText('title').toJSON() }
}

export const encodeVector = (doc: Y.Doc): string => toBase64(Y.encodeStateVector(doc))

/** @param since - a state vector, or empty for the whole document. */
export function encodeUpdate(doc: Y.Doc, since = ''): string {
  return toBase64(Y.encodeStateAsUpdate(doc, since === '' ? undefined : fromBase64(since)))
}

export function applyUpdate(doc: Y.Doc, update: string, origin?: unknown): void {
  if (update !== '') Y.applyUpdate(doc, fromBase64(update), origin)
}

/** Identifies the state of a working copy. A save sends it in the form field `copy`. */
export const formatVersion = (epoch: string, doc: Y.Doc): string => `${epoch}.${encodeVector(doc)}`
