/**
 * Records who typed the footnotes that a save has omitted. The save clears `writers`, but no revision has this text, so
 * it is still erased with its author.
 */

import * as Y from 'yjs'
import { z } from 'zod'

import { isSameJson } from '../../../buckets/canonical-json.ts'
import { sortedUnique } from '../../../buckets/lattice.ts'
import { getFootnoteWriters, getWriters } from '../../common/collaboration/document.ts'
import { findFootnotes } from '../../content/syntax/footnotes.ts'
import { markUnsavedFootnotes } from './omitted-footnotes.ts'
import { deleteByClient } from './yjs-items.ts'

const entrySchema = z.object({
  client: z.int(),
  account: z.string(),
  /** Ranges [from, to) of the client's clock. */
  ranges: z.array(z.tuple([z.int(), z.int()])),
})

type Entry = z.infer<typeof entrySchema>

function readEntries(doc: Y.Doc): ReadonlyMap<string, Entry> {
  return new Map(
    [...getFootnoteWriters(doc)].flatMap(([key, value]) => {
      const { data } = entrySchema.safeParse(value)
      return data === undefined ? [] : [[key, data] as const]
    }),
  )
}

export const listFootnoteWriters = (doc: Y.Doc): readonly string[] =>
  sortedUnique([...readEntries(doc).values()].map(({ account }) => account))

/** The id of each character of the body. */
const listIds = (doc: Y.Doc): readonly Y.ID[] =>
  Y.getTypeChildren(doc.getText('body')).flatMap(({ id, length, deleted }) =>
    deleted ? [] : Array.from({ length }, (_, at) => Y.createID(id.client, id.clock + at)),
  )

/** By the text of each footnote, the account that typed each of its characters, where that is known. */
type Authorship = ReadonlyMap<string, readonly unknown[]>

/** Call before the base advances: a save clears `writers`, and an outside edit can give a footnote other ids. */
export function readFootnoteWriters(doc: Y.Doc): Authorship {
  const text = doc.getText('body').toJSON()
  const footnotes = findFootnotes(text)
  const entries = [...readEntries(doc).values()]
  const ids = footnotes.length > 0 ? listIds(doc) : []
  const findAccount = ({ client, clock }: Y.ID): unknown =>
    entries.find(
      (each) =>
        each.client === client && each.ranges.some(([from, to]) => from <= clock && clock < to),
    )?.account ?? getWriters(doc).get(String(client))
  return new Map(
    footnotes.map(({ start, end }) => [
      text.slice(start, end),
      ids.slice(start, end).map(findAccount),
    ]),
  )
}

function planEntries(
  doc: Y.Doc,
  authors: Authorship,
  savedBody: string,
): ReadonlyMap<string, Entry> {
  const text = doc.getText('body').toJSON()
  const entries = new Map<string, Entry>()
  if (authors.size === 0) return entries
  const isUnsaved = markUnsavedFootnotes(text, savedBody)
  const ids = isUnsaved.includes(1) ? listIds(doc) : []
  for (const { start, end } of findFootnotes(text)) {
    const accounts = authors.get(text.slice(start, end)) ?? []
    // The blank lines that were omitted with it belong to the author of its label.
    let from = start
    let to = end
    while (isUnsaved[from - 1] === 1 && /\s/.test(text.charAt(from - 1))) from--
    while (isUnsaved[to] === 1 && /\s/.test(text.charAt(to))) to++
    // Those between two footnotes belong to the second.
    if (isUnsaved[to] === 1) to = end
    for (const [offset, { client, clock }] of ids.slice(from, to).entries()) {
      const at = from + offset
      const account = accounts[start <= at && at < end ? at - start : 0]
      if (isUnsaved[at] === 0 || typeof account !== 'string') continue
      const key = `${client} ${account}`
      const entry = entries.getOrInsert(key, { client, account, ranges: [] })
      const last = entry.ranges.at(-1)
      if (last?.[1] === clock) last[1]++
      else entry.ranges.push([clock, clock + 1])
    }
  }
  // Yjs never forgets a key, so it must not name the account.
  return new Map(
    [...entries.values()].map((each) => [[each.client, each.ranges[0]?.[0]].join(), each]),
  )
}

/** Call after the base has advanced to `savedBody`. */
export function recordFootnoteWriters(doc: Y.Doc, authors: Authorship, savedBody: string): void {
  const previous = readEntries(doc)
  const next = planEntries(doc, authors, savedBody)
  for (const key of previous.keys()) if (!next.has(key)) getFootnoteWriters(doc).delete(key)
  for (const [key, entry] of next)
    if (!isSameJson(entry, previous.get(key) ?? null)) getFootnoteWriters(doc).set(key, entry)
}

/** @returns whether these accounts had any. */
export function eraseFootnotes(doc: Y.Doc, isErased: (account: string) => boolean): boolean {
  const erased = [...readEntries(doc)].filter(([, { account }]) => isErased(account))
  for (const [key, { client, ranges }] of erased) {
    for (const range of ranges)
      deleteByClient(doc.getText('body'), (each) => (each === client ? range : undefined))
    getFootnoteWriters(doc).delete(key)
  }
  return erased.length > 0
}
