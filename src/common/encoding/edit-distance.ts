/**
 * Computes the edit distance between two words: the number of insertions, deletions, substitutions and adjacent
 * transpositions.
 *
 * Source: Damerau 1964, Levenshtein 1966 (optimal string alignment).
 */

/**
 * Tries each kind of edit at the first difference. For one or two edits, this is much faster than filling a matrix.
 *
 * @param max - must be small, because the cost grows with 4^max.
 * @returns any number above `max` if the distance is larger.
 */
export function distanceWithin(max: number, a: string, b: string): number {
  return suffixDistance(max, a, 0, b, 0)
}

function suffixDistance(max: number, a: string, i: number, b: string, j: number): number {
  const lengthDifference = Math.abs(a.length - i - (b.length - j))
  if (lengthDifference > max) return max + 1
  while (i < a.length && j < b.length && a.charCodeAt(i) === b.charCodeAt(j)) {
    i++
    j++
  }
  if (i === a.length || j === b.length) return lengthDifference
  if (max === 0) return 1
  const isSwapped = a[i] === b[j + 1] && a[i + 1] === b[j]
  const rest = Math.min(
    suffixDistance(max - 1, a, i + 1, b, j + 1),
    suffixDistance(max - 1, a, i + 1, b, j),
    suffixDistance(max - 1, a, i, b, j + 1),
    isSwapped ? suffixDistance(max - 1, a, i + 2, b, j + 2) : max,
  )
  return rest + 1
}
