/** How the names that people type become parts of addresses: slugs of posts, tags and authors. */

import { limits } from '../src/kernel/limits.ts'
import { oneLine, isBlank } from '../src/kernel/text.ts'
import { textSet } from './lattice.ts'

// Slugs, the last part of a post's address: what is allowed, and how titles and typed text become one.

/** Characters that would end a path, or would have to be escaped. */
const notInSlug = /[\s\p{Cc}\p{Surrogate}/\\?#%<>"'`{}|^[\]:;@&=+$,]/u

/** Whether the text can be used as it is, in upper or lower case. */
export function isSlug(text: string): boolean {
  return text !== '' && Array.from(text).length <= limits.slugCharsMax && isPathPart(text)
}

function isPathPart(text: string): boolean {
  return !notInSlug.test(text) && !/^\.|\.\.|\.$/.test(text)
}

/** The slug of a typed text: `Winter Coast` → `winter-coast`. A valid slug stays. `""` where nothing is left. */
export function slugKey(typed: string): string {
  const line = oneLine(typed).toLowerCase().normalize('NFC')
  return isPathPart(line) ? line : withoutEdges(withDashes(line))
}

/**
 * The slug of a post from elsewhere, by the last part of its old address or the name of its file: `c++.md` was
 * `/c++/` there, and is `c` here. `""` where nothing can stand in an address.
 */
export function slugOfName(name: string): string {
  const dashed = withDashes(name.normalize('NFC').toLowerCase()).replace(/-{2,}/g, '-')
  return withoutEdges(dashed.slice(0, limits.slugCharsMax).replace(/\p{Surrogate}$/u, ''))
}

/** Quotes go; a dash stands for every other run of signs but dots and underscores. */
function withDashes(text: string): string {
  return text
    .replace(/['’‘"“”]/g, '')
    .replace(/[^\p{L}\p{M}\p{N}._-]+/gu, '-')
    .replace(/\.{2,}/g, '.')
}

function withoutEdges(text: string): string {
  return text.replace(/^[-.]+|[-.]+$/g, '')
}

/** The slug of a title: letters and digits of any script, Latin ones without accents; the rest becomes `-`. */
export function slugify(title: string): string {
  const plain = oneLine(title)
    .normalize('NFKD')
    .replace(/([a-z])\p{Mn}+/giu, '$1')
    .normalize('NFC')
    .toLowerCase()
    .replace(/['’]/g, '')
    .replace(/[^\p{L}\p{N}\p{M}]+/gu, '-')
  return firstCharacters(plain, limits.slugCharsMax).replace(/^-+|-+$/g, '')
}

/** Never splits a character of two code units. */
export function firstCharacters(text: string, most: number): string {
  return Array.from(text).slice(0, most).join('')
}

// Tags have a name, as their author wrote it (`CI/CD`), and a key (`ci/cd`), under which they are stored,
// listed and found.
//
// A post stores the keys in `tags`, and in `tagNames` only the names that differ from their key.

/** A post, a draft or an entry of a listing. */
export interface Tagged {
  /** Keys, sorted, unique. */
  readonly tags: readonly string[]
  /** Names that differ from their keys, sorted; absent: none does. */
  readonly tagNames?: readonly string[]
}

/** One line, lower case, with `-` for spaces. `""` is not a tag. */
export function tagKey(text: string): string {
  const key = oneLine(text).toLowerCase().normalize('NFC').replaceAll(' ', '-')
  // A path part of dots alone leads to another path, also when written as %2E: use a character that looks
  // alike.
  return /^\.+$/.test(key) ? key.replaceAll('.', '\u2024') : key
}

/** Keys and names of tags as somebody typed them. @param known - stored names, for tags that were given as a key. */
export function taggedWith(written: readonly string[], known: readonly string[] = []): Tagged {
  const names = new Map<string, string>()
  for (const text of written) {
    const key = tagKey(text)
    // The first of two spellings is kept.
    if (!isBlank(text) && (names.get(key) ?? key) === key) names.set(key, oneLine(text))
  }
  const unsaid = new Set(written.filter((text) => names.get(text) === text))
  for (const text of known) {
    const key = tagKey(text)
    if (unsaid.delete(key)) names.set(key, oneLine(text))
  }
  const tags = textSet([...names.keys()])
  const tagNames = textSet([...names].flatMap(([key, name]) => (name === key ? [] : [name])))
  return tagNames.length === 0 ? { tags } : { tags, tagNames }
}

export function tagName({ tagNames = [] }: Pick<Tagged, 'tagNames'>, key: string): string {
  return tagNames.find((name) => tagKey(name) === key) ?? key
}

/** The names of all tags, in the order of their keys. */
export function namesOfTags(tagged: Tagged): readonly string[] {
  return tagged.tags.map((key) => tagName(tagged, key))
}

// The authors that a byline names. Their pages are made of bylines alone, which readers see anyway: never of accounts.
//
// The index jobs in Erlang and ES5 must find the same keys, and have no tables of Unicode: so only ASCII is changed.

/** What follows a name after a comma, and is nobody. */
const suffixes: ReadonlySet<string> = new Set(['jr', 'sr', 'phd', 'ph-d', 'md', 'inc', 'ltd'])

/** A comma, "and" or "&", unless it is inside parentheses. */
const authorSeparator = /(?:,? (?:and|&) |, )(?![^()]*[)])/g

/** `Ana Lund, Ben and Cem (Lab, Oslo)` names three authors. */
export function namesInByline(byline: string): readonly string[] {
  return byline.split(authorSeparator)
}

/** The text between the names that {@link namesInByline} returns. */
export function separatorsInByline(byline: string): readonly string[] {
  return byline.match(authorSeparator) ?? []
}

/** `Ana Lund` → `ana-lund`, as in addresses and names of listings. `""`: it has no page. */
export function authorKey(name: string): string {
  const key = name
    .replace(/[A-Z]/g, (letter) => letter.toLowerCase())
    .replace(/[^a-z0-9\u0080-\uffff]+/g, '-')
    .replace(/^-|-$/g, '')
  return suffixes.has(key) ? '' : key
}

export function authorKeys(byline: string): readonly string[] {
  return [...new Set(namesInByline(byline).map(authorKey))].filter((key) => key !== '')
}
