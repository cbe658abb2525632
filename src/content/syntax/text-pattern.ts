/**
 * A pattern is the text that a paste must show. It has wildcards in place of what conversion may drop or rewrite, such
 * as markup and buttons. Each wildcard matches at most one character.
 */

/** A Unicode noncharacter. */
export const wildcard = '\ufdd3'

/** How far apart the possible matches of a segment may be. This keeps the cost linear in repetitive text. */
const ambiguityCharsMax = 2_000

/** @returns the offset of each segment between wildcards, or undefined if the text does not match. */
export function alignPattern(pattern: string, text: string): number[] | undefined {
  const offsets: number[] = []
  let earliest = 0
  let latest = 0
  for (const [part] of pattern.matchAll(/\ufdd3+|[^\ufdd3]+/g)) {
    latest += part.length
    if (part.startsWith(wildcard)) continue
    const window = text.slice(earliest, latest)
    const first = window.indexOf(part)
    if (first < 0) return undefined
    offsets.push(earliest + first)
    latest = earliest + window.lastIndexOf(part, first + ambiguityCharsMax) + part.length
    earliest += first + part.length
  }
  return latest >= text.length ? offsets : undefined
}

/** Gives each word its own space on either side, so that it keeps them if its neighbour is dropped. */
const padWords = (text: string): string =>
  (text.replace(/\p{Cf}/gu, '').match(/\S+/g) ?? []).map((word) => ` ${word} `).join('')

/** Word boundaries must match, but not the type or amount of white space. */
export function matchesPattern(pattern: string, text: string): boolean {
  const padded = padWords(pattern).replace(/ ?(\ufdd3+) ?/g, `$1${wildcard}${wildcard}`)
  return alignPattern(padded, padWords(text)) !== undefined
}
