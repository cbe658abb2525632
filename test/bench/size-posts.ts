/**
 * Generates deterministic posts, as import sources, for blogs of any size.
 *
 * They are spread evenly over 20 years. One tag covers a third of them and thousands of tags are rare. Word frequencies
 * follow Zipf's law.
 */

import type { SourceItem, SourcePost } from '../../src/import-export/import/source/import-source.ts'
import { derivedId } from '../../src/common/encoding/ids.ts'
import { type RandomInt, drawPostLength, makeText, seeded } from './blog-data.ts'

const firstMs = Date.UTC(2004, 0, 1)
const lastMs = Date.UTC(2024, 0, 1)
const wordCount = 40_000
/** The size of the pool from which words are sampled. */
const poolSize = 500_000
const syllables = 'ba de fi go lu ma ne pi ro su ta ve wi xo ya ze tri sto kla mern'.split(' ')
const commonTags = 'releases notes security travel recipes'.split(' ')

export const sizeId = (n: number): string => derivedId('size', String(n))
export const sizeSlug = (n: number): string => `entry-${n}`
/** The tag on a third of the posts. */
export const sizeTag = 'news'

/** The n-th word; the first ones are the shortest and the most frequent. */
export function sizeWord(n: number): string {
  let word = ''
  for (let left = n + syllables.length; left > 0; left = Math.floor(left / syllables.length)) {
    word += syllables[left % syllables.length] ?? ''
  }
  return word
}

/** A `short` post has two paragraphs. A `realistic` one continues with the Markdown of `blog-data.ts`. */
export type PostLength = 'short' | 'realistic'

/** Yields posts, oldest first. */
export function* sizePosts(count: number, length: PostLength = 'short'): Generator<SourcePost> {
  const randomInt = seeded(count)
  // The nth word has a frequency proportional to 1/n.
  const words = Array.from({ length: poolSize }, (_, n) => {
    return sizeWord(Math.floor(wordCount ** (n / poolSize)) - 1)
  })
  const text = (wordsInText: number): string => sentence(wordsInText, words, randomInt)
  const rest = (): string =>
    length === 'short' ? '' : `\n\n${makeText(drawPostLength(randomInt), randomInt)}`
  for (let n = 0; n < count; n++) {
    yield {
      id: sizeId(n),
      origin: sizeSlug(n),
      title: `Entry ${n}: ${text(4)}`,
      body: `${text(20 + randomInt(30))}\n\n${text(10 + randomInt(30))}${rest()}`,
      tags: pickTags(randomInt),
      slug: sizeSlug(n),
      isSlugExplicit: true,
      status: 'published',
      kind: 'post',
      author: `Author ${n % 7}`,
      publishedAt: new Date(firstMs + Math.floor(((lastMs - firstMs) * n) / count)).toISOString(),
      dateSource: 'stated',
      aliases: [],
      summary: '',
      notes: [],
    }
  }
}

export function toSourceItem(post: SourcePost): SourceItem {
  return {
    post,
    original: { text: post.body, syntax: 'markdown' },
    resolveFiles: () => Promise.resolve({ body: post.body, files: [], notes: [] }),
  }
}

function pickTags(randomInt: RandomInt): readonly string[] {
  const common = commonTags[randomInt(12)]
  return [
    ...(randomInt(3) === 0 ? [sizeTag] : []),
    ...(common === undefined ? [] : [common]),
    ...(randomInt(4) === 0 ? [`topic-${randomInt(4_000)}`] : []),
  ]
}

function sentence(length: number, words: readonly string[], randomInt: RandomInt): string {
  let text = ''
  for (let left = length; left > 0; left--) {
    text += `${words[randomInt(poolSize)] ?? ''}${left === 1 ? '.' : ' '}`
  }
  return text
}
