/**
 * Generates a deterministic, realistic blog for benchmarks.
 *
 * Of the 1,000 posts on the nodejs.org blog, 10% are under 2 KB, half are under 8 KB and 10% are over 40 KB. Most have
 * headings, lists, links and code. Generated posts use the same elements and range from 1 to 24 KB, with a median of 5
 * KB.
 */

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'

/** Returns a random integer in [0, n). */
export type RandomInt = (n: number) => number

export function seeded(seed: number): RandomInt {
  const random = seededRandom(seed)
  return (n) => random.uint32() % n
}

const syllables = 'ba de fi go lu ma ne pi ro su ta ve wi xo ya ze tri sto kla mern'.split(' ')
const tagNames = 'riak erlang node tests release security http notes ideas travel'.split(' ')

/** Generates a vocabulary large enough for realistic compression ratios. */
function makeWords(randomInt: RandomInt): readonly string[] {
  return Array.from({ length: 1_500 }, () => {
    const length = 1 + randomInt(4)
    return Array.from({ length }, () => syllables[randomInt(syllables.length)] ?? '').join('')
  })
}

function pick<T>(from: readonly T[], randomInt: RandomInt): T {
  const picked = from[randomInt(from.length)]
  if (picked === undefined) throw new RangeError('nothing to pick from')
  return picked
}

function sentence(words: readonly string[], randomInt: RandomInt): string {
  const tokens = Array.from({ length: 6 + randomInt(12) }, () => {
    const word = pick(words, randomInt)
    switch (randomInt(24)) {
      case 0:
        return `*${word}*`
      case 1:
        return `\`${word}()\``
      case 2:
        return `[${word}](https://example.org/${word})`
      default:
        return word
    }
  })
  return `${tokens.join(' ')}.`
}

function paragraph(words: readonly string[], randomInt: RandomInt): string {
  return Array.from({ length: 2 + randomInt(4) }, () => sentence(words, randomInt)).join(' ')
}

function block(words: readonly string[], randomInt: RandomInt): string {
  switch (randomInt(8)) {
    case 0:
      return `## ${pick(words, randomInt)} ${pick(words, randomInt)}`
    case 1:
      return Array.from({ length: 3 + randomInt(6) }, () => `- ${sentence(words, randomInt)}`).join(
        '\n',
      )
    case 2: {
      const lines = Array.from({ length: 3 + randomInt(8) }, (_, n) => {
        return `  const ${pick(words, randomInt)}${n} = ${pick(words, randomInt)}(${randomInt(100)}) // ${pick(words, randomInt)}`
      })
      return ['```js', `export function ${pick(words, randomInt)}() {`, ...lines, '}', '```'].join(
        '\n',
      )
    }
    case 3:
      return `> ${sentence(words, randomInt)}`
    default:
      return paragraph(words, randomInt)
  }
}

/** Generates Markdown of at least `charsMin` characters, rounded up to a whole block. */
export function makeText(charsMin: number, randomInt: RandomInt): string {
  const words = makeWords(randomInt)
  const blocks: string[] = [paragraph(words, randomInt)]
  for (let chars = 0; chars < charsMin;) {
    const next = block(words, randomInt)
    blocks.push(next)
    chars += next.length + 2
  }
  return blocks.join('\n\n')
}

/** Between 1 and 24 KB, short ones more often. */
export function drawPostLength(randomInt: RandomInt): number {
  return 1_000 + Math.floor(23_000 * (randomInt(1_000) / 1_000) ** 2.5)
}

export interface BlogPost {
  readonly slug: string
  readonly markdown: string
}

const weekMs = 7 * 86_400_000

/** Generates `count` posts a week apart, ending in 2024. */
export function makePosts(count: number): readonly BlogPost[] {
  const randomInt = seeded(2_017)
  return Array.from({ length: count }, (_, n) => {
    const chars = drawPostLength(randomInt)
    const slug = `post-${String(n).padStart(4, '0')}`
    const date = new Date(Date.UTC(2024, 11, 1, 9) - (count - n) * weekMs).toISOString()
    const tags = [
      ...new Set(Array.from({ length: 1 + randomInt(4) }, () => pick(tagNames, randomInt))),
    ]
    const frontMatter = ['---', `title: The ${slug} of this blog`, `slug: ${slug}`, `date: ${date}`]
    const text = makeText(chars, randomInt)
    return {
      slug,
      markdown: [...frontMatter, `tags: [${tags.join(', ')}]`, '---', '', text, ''].join('\n'),
    }
  })
}

/** Writes the posts as Markdown files for the importer. */
export function writePosts(folder: string, posts: readonly BlogPost[]): void {
  mkdirSync(folder, { recursive: true })
  for (const { slug, markdown } of posts) writeFileSync(join(folder, `${slug}.md`), markdown)
}
