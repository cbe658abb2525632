/** Decides which of two versions of a text a third one was edited from, in linear time. Pure. */

/** Only this much of the differing lines is compared. */
const comparedCharsMax = 100_000

type Counts = ReadonlyMap<string, number>

/** Counts tokens and adjacent pairs of them, so that a common word in another place is little evidence. */
function countShingles(text: string): Counts {
  const counts = new Map<string, number>()
  let previous = '\n'
  for (const [token] of `${text.slice(0, comparedCharsMax)}\n`.matchAll(
    /(?:(?![\u0e00-\u0eff\u3040-\u9fff])[\p{L}\p{N}])+|\S|\n/gu,
  )) {
    for (const shingle of [token, `${previous} ${token}`]) {
      if (shingle.trim() !== '') counts.set(shingle, (counts.get(shingle) ?? 0) + 1)
    }
    previous = token
  }
  return counts
}

/**
 * Finds the shingles that `version` adds to `other`, and returns the fraction of them that `edited` contains, or
 * undefined if there are none.
 */
function retainedShare(edited: Counts, version: Counts, other: Counts): number | undefined {
  let total = 0
  let retained = 0
  for (const [shingle, count] of version) {
    const shared = other.get(shingle) ?? 0
    total += Math.max(0, count - shared)
    retained += Math.max(0, Math.min(count, edited.get(shingle) ?? 0) - shared)
  }
  return total === 0 ? undefined : retained / total
}

/**
 * Whether `edited` contains most of the changes from `other` to `version`. An edit distance would not do: a complete
 * rewrite is always nearest to the shortest version, whether or not its author has seen that one.
 */
export function derivesFrom(edited: string, version: string, other: string): boolean {
  if (version === other || edited === other) return false
  if (edited === version) return true
  const lineSets = [edited, version, other].map((text) => new Set(text.split('\n')))
  const isCommon = (line: string): boolean => lineSets.every((lines) => lines.has(line))
  const differing = (text: string): Counts =>
    countShingles(
      text
        .split('\n')
        .filter((line) => !isCommon(line))
        .join('\n'),
    )
  const inEdited = differing(edited)
  const inVersion = differing(version)
  const inOther = differing(other)
  const additions = retainedShare(inEdited, inVersion, inOther)
  const deletions = retainedShare(inEdited, inOther, inVersion)
  if ((deletions ?? 0) >= 0.5) return false
  if (additions !== undefined) return additions > 0.5
  // Any unrelated text also lacks the deleted words, so the rest has to match.
  const sharesLine = version.split('\n').some((line) => line !== '' && isCommon(line))
  return (
    deletions !== undefined &&
    (sharesLine || (retainedShare(inEdited, inVersion, new Map()) ?? 0) > 0.5)
  )
}

/** The tokens that `text` has and `other` lacks, in the lines that differ. */
export function findAddedTokens(text: string, other: string): ReadonlySet<string> {
  const countOwn = (one: string, without: string): Counts => {
    const shared = new Set(without.split('\n'))
    return countShingles(
      one
        .split('\n')
        .filter((line) => !shared.has(line))
        .join('\n'),
    )
  }
  const inOther = countOwn(other, text)
  return new Set(
    [...countOwn(text, other).keys()].filter(
      (shingle) => !shingle.includes(' ') && !inOther.has(shingle),
    ),
  )
}
