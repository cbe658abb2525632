/**
 * The index's term dictionary, with exact, prefix, stem and fuzzy lookup.
 *
 *     by prefix      re: receive, recent …      ri: ring …
 *     by length      7: ceirv …  4: ginr …      which letters each word has, in 26 bits
 *
 * One edit changes the length by at most one, sets at most one bit of the letter mask and clears at most one. Comparing
 * masks therefore reduces 300,000 words to a few hundred candidates. Pure.
 */

import { LRUCache } from 'lru-cache'
import { firstNotBelow } from '../../common/collections/binary-search.ts'
import { compareText } from '../../common/encoding/text.ts'
import { buildFormPattern, listStems, stemPrefix } from '../text/stems.ts'
import { namePartMark } from '../text/tokens.ts'
import { distanceWithin } from '../../common/encoding/edit-distance.ts'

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
  /** A group is sorted by word when it is searched, so that indexing only appends. */
  readonly #byPrefix = new Map<string, { readonly terms: number[]; isSorted: boolean }>()
  readonly #byLength: { readonly terms: number[]; readonly letters: number[] }[] = []
  /** The words for `findByPattern`, one on each line, because one string is much faster to scan than many. */
  #scanned = { lines: '', terms: 0 }
  /** Splitting query words yields the same short endings repeatedly, and each means stemming hundreds of words. */
  #byStems: LRUCache<string, readonly number[]> | undefined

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
    this.#byStems = undefined
    const samePrefix = this.#byPrefix.get(prefixKey(word)) ?? { terms: [], isSorted: false }
    samePrefix.terms.push(term)
    samePrefix.isSorted = false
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
    if (known.includes(spelling) || known.length >= spellingsMax) return
    this.spellings.set(term, [...known, spelling])
    this.#byStems = undefined
  }

  /** Finds longer words with this prefix, in alphabetical order. */
  findByPrefix(start: string): readonly number[] {
    const group = this.#byPrefix.get(prefixKey(start))
    if (group === undefined) return []
    const { terms } = group
    if (!group.isSorted) terms.sort((a, b) => compareText(this.word(a), this.word(b)))
    group.isSorted = true
    const firstAfter = (word: string): number =>
      firstNotBelow(terms.length, (at) => this.word(terms[at] ?? 0) <= word)
    return terms.slice(firstAfter(start), firstAfter(`${start}\uffff`))
  }

  /**
   * Finds the terms that have one of these stems. It stems the words that resemble them, so that the index need not store
   * stems, and changing the site's language needs no rebuild.
   *
   * @param mayChangeStart - whether to include forms with another beginning, which takes a scan of the vocabulary.
   */
  findByStems(
    stems: readonly string[],
    language: string,
    mayChangeStart: boolean,
  ): readonly number[] {
    const pattern = mayChangeStart ? buildFormPattern(stems, language) : undefined
    const key = [language, pattern !== undefined, ...stems].join(' ')
    this.#byStems ??= new LRUCache({ max: cachedStemsMax })
    const cached = this.#byStems.get(key)
    if (cached !== undefined) return cached
    let candidates = pattern === undefined ? [] : this.#findByPattern(pattern)
    for (const prefix of new Set(stems.map(stemPrefix))) {
      candidates = candidates.concat(this.find(prefix) ?? [], this.findByPrefix(prefix))
    }
    const hasStem = (term: number): boolean =>
      listStems(this.word(term), this.spellings.get(term) ?? [], language).some((stem) =>
        stems.includes(stem),
      )
    const terms = [...new Set(candidates.filter(hasStem))]
    this.#byStems.set(key, terms)
    return terms
  }

  /** Scans the words, except codes and parts of names. */
  #findByPattern({ source }: RegExp): readonly number[] {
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
      // A longer word needs insertions, which lose no letter, and a shorter one deletions, which gain none.
      const lostMax = distanceMax - Math.max(0, length - word.length)
      const gainedMax = distanceMax - Math.max(0, word.length - length)
      for (let at = 0; at < letters.length; at++) {
        const mask = letters[at] ?? 0
        if (hasMoreBits(wanted & ~mask, lostMax) || hasMoreBits(mask & ~wanted, gainedMax)) continue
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
/** The number of cached stem lookups, which take under 1 MB. */
const cachedStemsMax = 4_096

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

function hasMoreBits(mask: number, count: number): boolean {
  let rest = mask
  for (let cleared = 0; cleared < count; cleared++) rest &= rest - 1
  return rest !== 0
}
