/**
 * Stores for each term (word) the documents (posts) that have it, and its positions ("places") in them.
 *
 *     documents   (document - the one before) * 8 + fields │ times, if in the text │ …
 *     places      (place - the one before) * 2 + (1: more follow) │ …   0: none
 *
 * There are two lists for each term. Only a search for phrases reads the second. Most documents take two or
 * three bytes, most positions one.
 *
 * Invariant: the documents of a term ascend, and so do the places in a document. Pure.
 * Not here: which documents are dead (`search-index.ts`), scores (`rank.ts`).
 */

import { assert } from '../../kernel/errors.ts'
import { append, listReader, type ByteLists } from './byte-lists.ts'

export const inTitle = 1
export const inTags = 2
export const inText = 4

/** One term in one document. */
export interface Posting {
  readonly fields: number
  readonly times: number
  /** Places begin at 1; successive words have successive places. */
  readonly places: readonly number[]
}

/** Plain data, which is saved as it is. */
export interface Postings {
  readonly documents: ByteLists
  readonly places: ByteLists
  /** For each term its last document, and how many documents have it, with dead ones. */
  readonly last: number[]
  readonly count: number[]
}

/** @param document - greater than the last one of this term. */
export function addPosting(
  postings: Postings,
  term: number,
  document: number,
  posting: Posting,
): void {
  const { fields, times, places } = posting
  const last = postings.last[term] ?? -1
  assert(document > last, 'documents of a term ascend')
  append(postings.documents, term, (document - last) * 8 + fields)
  if ((fields & inText) !== 0) append(postings.documents, term, times)
  if (places.length === 0) append(postings.places, term, 0)
  for (const [index, place] of places.entries()) {
    const step = place - (places[index - 1] ?? 0)
    assert(step > 0, 'places of a document ascend')
    append(postings.places, term, step * 2 + (index + 1 < places.length ? 1 : 0))
  }
  postings.last[term] = document
  postings.count[term] = (postings.count[term] ?? 0) + 1
}

/** Reads the documents of a term in order, and the places in them if they are asked for. */
export class Cursor {
  /** The current document; -1: before the first. */
  document = -1
  fields = 0
  times = 0
  #left: number
  readonly #documents: () => number
  readonly #places: () => number
  /** Documents up to the current one whose places were not read. */
  #unread = 0

  constructor({ count, documents, places }: Postings, term: number) {
    this.#left = count[term] ?? 0
    this.#documents = listReader(documents, term)
    this.#places = listReader(places, term)
  }

  /** @returns false at the end. */
  next(): boolean {
    if (this.#left === 0) return false
    const head = this.#documents()
    this.fields = head & 7
    this.document += head >>> 3
    this.times = (this.fields & inText) === 0 ? 0 : this.#documents()
    this.#left -= 1
    this.#unread += 1
    return true
  }

  /** Moves to a document, or past it. @returns whether it has the term. */
  seek(document: number): boolean {
    while (this.document < document) if (!this.next()) return false
    return this.document === document
  }

  /** The places in `document`. Call it once for each document. */
  places(): readonly number[] {
    for (; this.#unread > 1; this.#unread -= 1) while ((this.#places() & 1) === 1);
    this.#unread = 0
    const found: number[] = []
    let place = 0
    for (;;) {
      const head = this.#places()
      if (head > 1) found.push((place += head >>> 1))
      if ((head & 1) === 0) return found
    }
  }
}
