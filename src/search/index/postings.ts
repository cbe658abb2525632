/**
 * Posting lists: the documents (posts) that contain each term, and its positions (`places`) in them.
 *
 *     documents   document delta * 8 + fields │ term frequency, if in the body │ …
 *     places      position delta * 2 + (1: more follow) │ …   0: none
 *
 * There are two lists for each term. Only a search for phrases reads the second. Most documents take two or
 * three bytes, most positions one.
 *
 * Invariant: a term's documents, and its positions in each document, are in ascending order. Pure.
 * Not here: which documents are dead (`search-index.ts`), scores (`rank.ts`).
 */

import { assert } from '../../common/errors.ts'
import { append, ListReader, type ByteLists } from './byte-lists.ts'

export const inTitle = 1
export const inTags = 2
export const inText = 4

/** The position before a title. It exceeds any text's word count. */
export const titleStart = 16_000_000

/** One term in one document. */
interface Posting {
  readonly fields: number
  /** The term frequency in the body. */
  readonly times: number
  /** Word positions, starting at 1. */
  readonly places: readonly number[]
}

/** Plain data, serialised directly into the snapshot. */
export interface Postings {
  readonly documents: ByteLists
  readonly places: ByteLists
  /** Each term's last document and document count, including dead documents. */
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
  assert(document > last, 'documents must be added in ascending order')
  append(postings.documents, term, (document - last) * 8 + fields)
  if ((fields & inText) !== 0) append(postings.documents, term, times)
  if (places.length === 0) append(postings.places, term, 0)
  for (const [index, position] of places.entries()) {
    const step = position - (places[index - 1] ?? 0)
    assert(step > 0, 'positions must be in ascending order')
    append(postings.places, term, step * 2 + (index + 1 < places.length ? 1 : 0))
  }
  postings.last[term] = document
  postings.count[term] = (postings.count[term] ?? 0) + 1
}

/** Iterates over a term's documents, decoding positions on demand. */
export class Cursor {
  /** The current document, or -1 before the first. */
  document = -1
  fields = 0
  times = 0
  #remaining: number
  readonly #documents: ListReader
  readonly #positions: ListReader
  /** How many documents' positions have not been decoded yet. */
  #unread = 0

  constructor({ count, documents, places }: Postings, term: number) {
    this.#remaining = count[term] ?? 0
    this.#documents = new ListReader(documents, term)
    this.#positions = new ListReader(places, term)
  }

  /** @returns false at the end. */
  next(): boolean {
    if (this.#remaining === 0) return false
    const head = this.#documents.next()
    this.fields = head & 7
    this.document += head >>> 3
    this.times = (this.fields & inText) === 0 ? 0 : this.#documents.next()
    this.#remaining -= 1
    this.#unread += 1
    return true
  }

  /**
   * Advances to this document or the next one after it.
   * @returns whether the requested document contains the term.
   */
  seek(document: number): boolean {
    while (this.document < document) if (!this.next()) return false
    return this.document === document
  }

  /** The positions in the current document. Call at most once per document. */
  places(): readonly number[] {
    for (; this.#unread > 1; this.#unread -= 1) while ((this.#positions.next() & 1) === 1);
    this.#unread = 0
    const found: number[] = []
    let position = 0
    for (;;) {
      const head = this.#positions.next()
      if (head > 1) found.push((position += head >>> 1))
      if ((head & 1) === 0) return found
    }
  }
}

type MatchCursor = Pick<Cursor, 'document' | 'fields' | 'times' | 'next'>

/** Iterates over the documents in which terms directly follow each other, as if they were one term. */
class SequenceCursor implements MatchCursor {
  document = -1
  fields = 0
  times = 0
  readonly #leading: readonly Cursor[]
  readonly #last: Cursor

  constructor(leading: readonly Cursor[], last: Cursor) {
    this.#leading = leading
    this.#last = last
  }

  next(): boolean {
    while (this.#last.next()) {
      const { document } = this.#last
      if (!this.#leading.every((cursor) => cursor.seek(document))) continue
      let { fields } = this.#last
      let ends = this.#last.places()
      for (const [at, cursor] of this.#leading.entries()) {
        ends = keepFollowing(ends, cursor.places(), this.#leading.length - at)
        fields &= cursor.fields
      }
      if (ends.length === 0) continue
      this.document = document
      this.times = ends.filter((end) => end < titleStart).length
      this.fields =
        (this.times > 0 ? inText : 0) | (this.times < ends.length ? fields & ~inText : 0)
      return true
    }
    return false
  }
}

/** The positions that are `distance` after one of `earlier`. Both lists are in ascending order. */
function keepFollowing(
  positions: readonly number[],
  earlier: readonly number[],
  distance: number,
): readonly number[] {
  let at = 0
  return positions.filter((position) => {
    while ((earlier[at] ?? Infinity) < position - distance) at += 1
    return earlier[at] === position - distance
  })
}

/** @param leading - the terms that must directly precede `term`. */
export function openCursor(
  postings: Postings,
  term: number,
  leading: readonly number[] = [],
): MatchCursor {
  const last = new Cursor(postings, term)
  if (leading.length === 0) return last
  return new SequenceCursor(
    leading.map((each) => new Cursor(postings, each)),
    last,
  )
}
