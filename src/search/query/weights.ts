/** The ranking rules that the built-in search and OpenSearch share. Pure. */

export const fieldWeights = {
  title: 5,
  /** Added for a title that consists of this word only; less for longer titles. */
  shortTitle: 2,
  /** A tag or the author. */
  tag: 3.5,
} as const

/** The parameters of BM25, which scores the text. */
export const bm25 = { k1: 1.2, b: 0.75 } as const

/** The weight of an inexact match. An exact one has 1. */
export const matchWeights = {
  /** Another form of the word. */
  stem: 0.8,
  /** Multiplied by the share of the word that the prefix covers. */
  prefix: 0.75,
  /** The same letters with more or fewer spaces. */
  spacing: 0.7,
  namePart: 0.6,
  /** By edit distance. */
  typo: [1, 0.5, 0.3],
} as const

/** A word in this few posts may itself be a typo, so it still gets fuzzy matches. */
export const rareMax = 2

/** Words in more than this share of posts are optional, once there are `commonPostsMin` posts. */
const commonShare = 0.5
const commonPostsMin = 20

/** The inverse document frequency of a word that `frequency` of all posts have. */
export function rarity(frequency: number, posts: number): number {
  return Math.max(0.01, Math.log(1 + (posts - frequency + 0.5) / (frequency + 0.5)))
}

/** The words that a post must have: those that are neither stop words nor common, or all if there are none. */
export function selectRequired<
  Word extends { readonly posts: number; readonly isStopWord: boolean },
>(words: readonly Word[], allPosts: number): readonly Word[] {
  const isCommon = ({ posts }: Word): boolean =>
    allPosts >= commonPostsMin && posts > allPosts * commonShare
  const selective = words.filter((word) => !word.isStopWord && !isCommon(word))
  return selective.length === 0 ? words : selective
}
