/**
 * All words of the index. Finds words exactly, by their beginning, and with typing errors.
 *
 * Beside each word stand its letters, as 26 bits. A longer word has all letters of its beginning; a typing error adds at
 * most one kind of letter and removes at most one. So comparing the bits excludes most words at once. Pure.
 */

import { distanceWithin } from './edit-distance.ts'

/** A word of the index that differs from a query word by `distance` typing errors. */
export interface Near {
  readonly term: number
  readonly word: string
  readonly distance: number
}

export class Vocabulary {
  /** A word's place here is its number, the "term". */
  readonly words: string[] = []
  readonly #letters: number[] = []
  readonly #terms = new Map<string, number>()

  constructor(words: readonly string[] = []) {
    for (const word of words) this.number(word)
  }

  /** @returns undefined where no post has ever had the word. */
  find(word: string): number | undefined {
    return this.#terms.get(word)
  }

  word(term: number): string {
    return this.words[term] ?? ''
  }

  /** The number of a word, which is added if it is new. */
  number(word: string): number {
    const known = this.#terms.get(word)
    if (known !== undefined) return known
    this.#terms.set(word, this.words.length)
    this.#letters.push(lettersOf(word))
    return this.words.push(word) - 1
  }

  /** Longer words with this beginning. */
  beginning(start: string): readonly number[] {
    const found: number[] = []
    const wanted = lettersOf(start)
    const letters = this.#letters
    for (let term = 0; term < letters.length; term++) {
      if (((letters[term] ?? 0) & wanted) !== wanted) continue
      if (this.word(term).startsWith(start) && this.word(term) !== start) found.push(term)
    }
    return found
  }

  /** Other words with at most `distanceMax` typing errors. */
  near(word: string, distanceMax: number): readonly Near[] {
    const found: Near[] = []
    const wanted = lettersOf(word)
    const letters = this.#letters
    for (let term = 0; term < letters.length; term++) {
      if (!mayBeNear(wanted, letters[term] ?? 0, distanceMax)) continue
      const candidate = this.word(term)
      const distance = distanceWithin(distanceMax, word, candidate)
      if (distance > 0 && distance <= distanceMax) found.push({ term, word: candidate, distance })
    }
    return found
  }
}

const kinds = 26

/** Has a bit for each letter of the word, `a` to `z`; other letters share these bits. */
function lettersOf(word: string): number {
  let letters = 0
  for (let at = 0; at < word.length; at++) letters |= 1 << (word.charCodeAt(at) % kinds)
  return letters
}

/** False only if there are certainly more than `max` typing errors. */
function mayBeNear(a: number, b: number, max: number): boolean {
  let lost = a & ~b
  let gained = b & ~a
  for (let edit = 0; edit < max; edit++) {
    lost &= lost - 1
    gained &= gained - 1
  }
  return (lost | gained) === 0
}
