/**
 * Computes the edit distance between two words: the number of insertions, deletions, substitutions and adjacent
 * transpositions.
 *
 * Source: Damerau 1964, Levenshtein 1966 (optimal string alignment).
 */

/** @returns any number above `max` if the distance is larger. */
export function distanceWithin(max: number, a: string, b: string): number {
  if (Math.abs(a.length - b.length) > max) return max + 1
  let twoAbove: readonly number[] = []
  let above = [0]
  while (above.length <= b.length) above.push(above.length)
  for (let i = 0; i < a.length; i++) {
    const row = [i + 1]
    for (let j = 0; j < b.length; j++) {
      const changed = (above[j] ?? 0) + (a[i] === b[j] ? 0 : 1)
      const swapped = a[i] === b[j - 1] && a[i - 1] === b[j] ? (twoAbove[j - 1] ?? 0) + 1 : changed
      row.push(Math.min(changed, swapped, (above[j + 1] ?? 0) + 1, (row[j] ?? 0) + 1))
    }
    // Stop early, because the minimum distance never decreases in later rows.
    if (row.every((distance) => distance > max)) return max + 1
    twoAbove = above
    above = row
  }
  return above[b.length] ?? 0
}
