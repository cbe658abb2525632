/** Reduces the forms of a word to a common stem. Each language's stemmer is loaded when it is first needed. */

import { createRequire } from 'node:module'

import { stem as stemEnglish } from 'porter2'

import { fold } from '../../common/encoding/text.ts'

type Stemmer = (word: string) => string

/** The modules of `@orama/stemmers`. Its English one is the older Porter algorithm, which reduces `news` to `new`. */
const modules: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ar: 'arabic',
    bg: 'bulgarian',
    da: 'danish',
    de: 'german',
    el: 'greek',
    es: 'spanish',
    fi: 'finnish',
    fr: 'french',
    ga: 'irish',
    hi: 'indian',
    hu: 'hungarian',
    hy: 'armenian',
    id: 'indonesian',
    it: 'italian',
    lt: 'lithuanian',
    nb: 'norwegian',
    ne: 'nepali',
    nl: 'dutch',
    nn: 'norwegian',
    no: 'norwegian',
    pt: 'portuguese',
    ro: 'romanian',
    ru: 'russian',
    sr: 'serbian',
    sv: 'swedish',
    ta: 'tamil',
    tr: 'turkish',
    uk: 'ukrainian',
  }),
)

const loaded = new Map<string, Stemmer>([['en', stemEnglish]])

/** `pt-BR` → `pt`. */
export const primaryLanguage = (tag: string): string => tag.split('-', 1).join('').toLowerCase()

function findStemmer(language: string): Stemmer {
  const known = loaded.get(language)
  if (known !== undefined) return known
  const code = primaryLanguage(language)
  const name = modules.get(code)
  const module =
    name && (createRequire(import.meta.url)(`@orama/stemmers/${name}`) as { stemmer: Stemmer })
  // Many languages form plurals with an s, or borrow words that do.
  const other: Stemmer = (word) =>
    (module ? module.stemmer(word) : word).replace(/(?<=..[^s])s$/, '')
  const stemmer = code === 'en' ? stemEnglish : other
  loaded.set(language, stemmer)
  return stemmer
}

/** Bounds a stemmer's work. Terms are shorter, but a spelling may have any number of combining marks. */
const wordCharsMax = 200

/** @returns the folded stem, or an empty string if there is none. */
function tryStem(stemmer: Stemmer, word: string): string {
  if (word.length > wordCharsMax) return ''
  try {
    return fold(stemmer(word))
  } catch {
    // The Bulgarian stemmer assigns to a character of a string in every rule that replaces a letter.
    return ''
  }
}

/** Korean attaches particles to the noun. Snowball has no stemmer for it. */
const koreanParticle =
  /(?<=\p{sc=Hangul})(?:들?(?:에서|에게|으로|까지|부터|처럼|보다|[에로와과])[는도의]?|들?[은는이가을를의도만]|들)$/u
/** Snowball gives `canção` and `canções` different stems. */
const portuguesePlural = /[õã]es$/
const notALetter = /[^\p{L}\p{M}]/u
const ascii = /^[a-z]+$/

/** Indonesian `men-` replaces a t (`tulis`, `menulis`), and `meng-` may replace a k. The stemmer restores neither. */
function withElidedConsonant(stem: string, term: string, language: string): readonly string[] {
  const [, nasal] = /^[mp]e(ng?)[aeiou]/.exec(term) ?? []
  if (nasal === undefined || primaryLanguage(language) !== 'id' || !/^[aeiou]/.test(stem))
    return [stem]
  return [stem, (nasal === 'n' ? 't' : 'k') + stem]
}

/**
 * @param term - a folded word, which is stemmed too, because readers often omit accents.
 * @param spellings - the ways in which the term is written with accents.
 * @param language - a BCP 47 tag.
 * @returns folded stems. Two words are forms of each other if they share one. Numbers and codes have none. If the
 *   stemmer throws or returns nothing, the term is its own stem.
 */
export function listStems(
  term: string,
  spellings: readonly string[],
  language: string,
): readonly string[] {
  const isAscii = ascii.test(term)
  if (!isAscii && notALetter.test(term)) return []
  const stemmer = findStemmer(language)
  if (isAscii && spellings.every((spelling) => spelling === term))
    return withElidedConsonant(tryStem(stemmer, term) || term, term, language)
  const stem = (word: string): string =>
    tryStem(stemmer, word.replace(koreanParticle, '').replace(portuguesePlural, 'ão')) || term
  return [...new Set([term, ...spellings].map(stem))]
}

/** What the words with this stem begin with. A stemmer may change its end: `cherry` → `cherri`, `pakkausta` → `pakau`. */
export function stemPrefix(stem: string): string {
  return stem.replace(/(?<=..)(?:[aeiouy]+|qu|\p{L}\p{M}*)$/u, '')
}

/** The folded Cyrillic letters whose Latin spelling contains each letter. */
const serbianCyrillic: Readonly<Record<string, string>> = {
  a: 'а',
  b: 'б',
  c: 'цчћ',
  d: 'дђџ',
  e: 'е',
  f: 'ф',
  g: 'г',
  h: 'х',
  i: 'и',
  j: 'ј',
  k: 'к',
  l: 'лљ',
  m: 'м',
  n: 'нњ',
  o: 'о',
  p: 'п',
  r: 'р',
  s: 'сш',
  t: 'т',
  u: 'у',
  v: 'в',
  z: 'зж',
}

/** The stemmer transliterates Cyrillic, and shortens `ije` and `je` to `e`, and `dj` to `đ`. */
function toSerbianPattern(prefix: string): string {
  const letters = Array.from(prefix.slice(0, 4), (letter) => {
    const pattern = `[${letter}${serbianCyrillic[letter] ?? ''}]`
    return 'jz'.includes(letter) ? `(?:${pattern}|(?<=[љњџ]))` : pattern
  })
  return `^${letters.join('(?:[iи]?[jј])?')}`
}

/** For each stemmer that changes the beginning of a word: converts a stem's prefix to a pattern for its forms. */
const formPatterns: ReadonlyMap<string, (prefix: string) => string> = new Map(
  Object.entries({
    // Prefixes are removed, and `يست` becomes `است`.
    ar: (prefix: string) => prefix.replace(/^ا(?=ست)/, ''),
    // Initial mutations: `bád`, `bhád`, `mbád`.
    ga: (prefix: string) => prefix.replace(/^./u, '^.{0,2}$&h?'),
    // A prefix may replace the first letter: `sapu`, `menyapu`.
    id: (prefix: string) =>
      prefix
        .replace(/^s/, '[sy]')
        .replace(/^p/, '[pm]')
        .replace(/^t/, '[tn]')
        .replace(/^k/, '[kg]'),
    sr: toSerbianPattern,
    // After a demonstrative prefix, the first vowel is written as a sign.
    ta: (prefix: string) => prefix.replace(/^[உஊஒஓ]/, '(?:$&|வ.)').replace(/\p{M}+$/u, ''),
  }),
)

/**
 * Matches the folded words that may have one of these stems.
 *
 * @returns undefined if the language's words begin with their `stemPrefix`, which is faster to look up.
 */
export function buildFormPattern(stems: readonly string[], language: string): RegExp | undefined {
  const toPattern = formPatterns.get(primaryLanguage(language))
  if (toPattern === undefined) return undefined
  const prefixes = stems.filter((stem) => !notALetter.test(stem)).map(stemPrefix)
  return prefixes.length === 0 ? undefined : new RegExp(prefixes.map(toPattern).join('|'), 'u')
}
