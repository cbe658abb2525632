/** Finds the text that one side of a conflict removed, and that showing the other side would restore. */

import type { Unit } from './alignment.ts'
import { mapBoth, mapThree, otherSide, sideNames, type Both, type Three } from './regions.ts'
import { countShared, findSimilarPairs, subtract } from './similarity.ts'
import { findWords, splitSentences } from './tokens.ts'

/** The lines of each text in a conflict. */
type Lines = Three<readonly Unit[]>

/** Leaves out the marker, so that a renumbered item has the same sentences. */
export const listSentences = (line = ''): readonly string[] =>
  splitSentences(line, () => true).units.filter((each) => findWords(each).length > 0)

const listVocabulary = (sentences: readonly string[]): string =>
  [...new Set(sentences.flatMap(findWords))].join()

/**
 * Counts the removed words that each side would restore. Two rewordings of a sentence do not count, so that the size of
 * an edit does not decide between them.
 */
export function countRestoredWords(lines: Lines): Both<number> {
  const sentences = mapThree((name) =>
    lines[name].flatMap(({ texts }) => listSentences(texts[name])),
  )
  const changed = mapBoth((side) => subtract(sentences.base, sentences[side]))
  const before = mapBoth((side) => changed[side].flatMap(findWords))
  const after = mapBoth((side) => subtract(sentences[side], sentences.base).flatMap(findWords))
  const removed = mapBoth((side) => subtract(before[side], after[side]))
  const written = mapBoth((side) => new Set(after[side]))
  const onlySplitsOrJoins = mapBoth(
    (side) =>
      after[side].length > 0 &&
      lines[side].length !== lines.base.length &&
      listVocabulary(sentences[side]) === listVocabulary(sentences.base),
  )
  return mapBoth((side) => {
    const other = otherSide(side)
    if (onlySplitsOrJoins[other]) return 0
    if (onlySplitsOrJoins[side]) return removed[other].length
    const untouched = subtract(changed[other], changed[side])
    // The other side deleted or replaced these sentences, and this side only reworded them.
    const reworded = subtract(changed[other], untouched).flatMap((sentence) => {
      const words = findWords(sentence)
      const kept = mapBoth((name) => words.filter((word) => written[name].has(word)))
      const otherKeepsUnderAThird = 3 * kept[other].length < words.length
      const keepsOverHalf = 2 * kept[side].length > words.length
      return otherKeepsUnderAThird && keepsOverHalf ? kept[side] : []
    })
    const count = countShared([...untouched.flatMap(findWords), ...reworded], removed[other])
    // Cutting a phrase, and writing nothing in its place, is a deletion too.
    const onlyCuts = subtract(after[other], before[other]).length === 0
    const uncut = subtract(removed[other], removed[side])
    const restoresHalf = 2 * uncut.length >= removed[other].length
    const isRestored = restoresHalf || uncut.some((word) => /\d/.test(word))
    return onlyCuts && isRestored ? Math.max(count, uncut.length) : count
  })
}

/** Two sentences with this similarity are versions of one. */
const similarityMin = 0.8
/** A sentence of this many words may have been split from a longer one that contains them. */
const partWordsMin = 3

/**
 * Finds the lines of which the other side has no sentence, not even in another line. Hiding such a line loses nothing
 * that both sides kept, and showing it repeats nothing.
 */
export function findExclusiveLines(lines: Lines): ReadonlySet<Unit> {
  const exclusive = new Set(
    sideNames.flatMap((side) => lines[side].filter(({ at }) => at[otherSide(side)] === undefined)),
  )
  const old = new Set(lines.base.flatMap(({ texts }) => listSentences(texts.base)))
  const { earlier, later } = mapBoth((side) =>
    lines[side].flatMap((unit) => {
      const sentences = mapBoth((name) => listSentences(unit.texts[name]))
      return subtract(sentences[side], sentences[otherSide(side)]).map((text) => {
        return { unit, text, isOld: old.has(text) }
      })
    }),
  )
  for (const [ours, theirs] of [
    [earlier, later],
    [later, earlier],
  ] as const) {
    // `findSimilarPairs` ignores words that occur often.
    const texts = new Set(theirs.map(({ text }) => text))
    for (const { unit, text } of ours) if (texts.has(text)) exclusive.delete(unit)
  }
  const overlaps = findSimilarPairs(
    earlier.map(({ text }) => findWords(text)),
    later.map(({ text }) => findWords(text)),
  )
  for (const { from, to, similarity, containment, count } of overlaps) {
    const a = earlier[from]
    const b = later[to]
    if (!a || !b || (a.isOld && b.isOld)) continue
    if (similarity >= similarityMin || (containment === 1 && count >= partWordsMin))
      for (const { unit } of [a, b]) exclusive.delete(unit)
  }
  return exclusive
}
