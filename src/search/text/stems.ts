/** Reduces the forms of a word to a common stem. Each language's stemmer is loaded when it is first needed. */

import { createRequire } from 'node:module'

import { stem as stemEnglish } from 'porter2'

import { fold } from '../../kernel/text.ts'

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
  if (isAscii && spellings.length === 0) return [tryStem(stemmer, term) || term]
  const stem = (word: string): string =>
    tryStem(stemmer, word.replace(koreanParticle, '').replace(portuguesePlural, 'ão')) || term
  return [...new Set([term, ...spellings].map(stem))]
}

/** What the words with this stem begin with. A stemmer may change the last letter, as in `cherry` → `cherri`. */
export function stemPrefix(stem: string): string {
  return stem.replace(/(?<=..)\p{L}\p{M}*$/u, '')
}
