/**
 * The index's term dictionary, with exact, prefix and fuzzy lookup.
 *
 *     by prefix      re: receive, recent …      ri: ring …
 *     by length      7: ceirv …  4: ginr …      which letters each word has, in 26 bits
 *
 * One edit changes the length by at most one, sets at most one bit of the letter mask and clears at most one. Comparing
 * masks therefore reduces 300,000 words to a few hundred candidates. Pure.
 */

import { namePartMark } from '../text/tokens.ts'
import { distanceWithin } from './edit-distance.ts'

/** An indexed word and its edit distance from a query word. */
export interface FuzzyMatch {
  readonly term: number
  readonly word: string
  readonly distance: number
}

export class Vocabulary {
  /** Indexed by term number. */
  readonly words: string[] = []
  readonly #terms = new Map<string, number>()
  readonly #byPrefix = new Map<string, number[]>()
  readonly #byLength: { readonly terms: number[]; readonly letters: number[] }[] = []
  /** The words for `findByPattern`, one on each line, because one string is much faster to scan than many. */
  #scanned = { lines: '', terms: 0 }

  /** How the terms that have accents are written, for stemming. */
  readonly spellings: Map<number, readonly string[]>

  constructor(words: readonly string[] = [], spellings: Vocabulary['spellings'] = new Map()) {
    this.spellings = spellings
    for (const word of words) this.number(word)
  }

  /** @returns undefined if the word has never been indexed. */
  find(word: string): number | undefined {
    return this.#terms.get(word)
  }

  word(term: number): string {
    return this.words[term] ?? ''
  }

  /** Returns a word's term number, adding the word if it is new. */
  number(word: string): number {
    const known = this.#terms.get(word)
    if (known !== undefined) return known
    const term = this.words.push(word) - 1
    const samePrefix = this.#byPrefix.get(prefixKey(word)) ?? []
    samePrefix.push(term)
    this.#byPrefix.set(prefixKey(word), samePrefix)
    this.#terms.set(word, term)
    if (!isOrdinaryWord(word)) return term
    const sameLength = (this.#byLength[word.length] ??= { terms: [], letters: [] })
    sameLength.terms.push(term)
    sameLength.letters.push(letterMask(word))
    return term
  }

  addSpelling(term: number, spelling: string): void {
    const known = this.spellings.get(term) ?? []
    if (!known.includes(spelling) && known.length < spellingsMax)
      this.spellings.set(term, [...known, spelling])
  }

  /** Finds longer words with this prefix. */
  findByPrefix(start: string): readonly number[] {
    const terms = this.#byPrefix.get(prefixKey(start)) ?? []
    return terms.filter((term) => this.word(term).startsWith(start) && this.word(term) !== start)
  }

  /** Scans the words, except codes and parts of names. */
  findByPattern({ source }: RegExp): readonly number[] {
    const added = this.words.slice(this.#scanned.terms).filter(isOrdinaryWord)
    const lines = this.#scanned.lines + added.map((word) => `${word}\n`).join('')
    this.#scanned = { lines, terms: this.words.length }
    const matches = lines.matchAll(new RegExp(`(?:${source}).*`, 'gmu'))
    return Array.from(matches, ({ 0: rest, index }) =>
      this.find(lines.slice(lines.lastIndexOf('\n', index) + 1, index + rest.length)),
    ).filter((term) => term !== undefined)
  }

  /**
   * Finds other words within an edit distance of `distanceMax`.
   * @param word - without digits.
   * @param distanceMax - 1 or 2.
   */
  near(word: string, distanceMax: number): readonly FuzzyMatch[] {
    const wanted = letterMask(word)
    const found: FuzzyMatch[] = []
    for (let length = word.length - distanceMax; length <= word.length + distanceMax; length++) {
      const { terms = [], letters = [] } = this.#byLength[length] ?? {}
      for (let at = 0; at < letters.length; at++) {
        if (!mayBeNear(wanted, letters[at] ?? 0, distanceMax)) continue
        const term = terms[at] ?? 0
        const distance = distanceWithin(distanceMax, word, this.word(term))
        if (distance > 0 && distance <= distanceMax)
          found.push({ term, word: this.word(term), distance })
      }
    }
    return found
  }
}

/** The minimum searchable prefix: two characters in Latin script, otherwise one. */
const prefixKey = (word: string): string => word.slice(0, word.charCodeAt(0) <= 0x24f ? 2 : 1)

const spellingsMax = 8

/**
 * Words with three digits are over two edits from any fuzzy query. In release notes, most words are such commit ids.
 */
const threeDigits = /\d\D*\d\D*\d/

const isOrdinaryWord = (word: string): boolean =>
  !word.startsWith(namePartMark) && !threeDigits.test(word)

const maskBits = 26

/** Has a bit for each letter of the word, `a` to `z`; other letters share these bits. */
function letterMask(word: string): number {
  let letters = 0
  for (let at = 0; at < word.length; at++) letters |= 1 << (word.charCodeAt(at) % maskBits)
  return letters
}

/** Returns false only if the letter masks prove that the edit distance exceeds `max`. */
function mayBeNear(a: number, b: number, max: number): boolean {
  let lost = a & ~b
  let gained = b & ~a
  for (let edit = 0; edit < max; edit++) {
    lost &= lost - 1
    gained &= gained - 1
  }
  return (lost | gained) === 0
}
