import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { limits } from '../../../src/common/limits.ts'
import { buildExcerpt as excerptOfText, highlight } from '../../../src/search/query/excerpt.ts'
import type { Piece } from '../../../src/search/query/excerpt.ts'
import { PreparedQuery, PreparedText } from '../../../src/search/query/passages.ts'
import { listTerms, tokens } from '../../../src/search/text/tokens.ts'

const prepareQuery = (...words: string[]): PreparedQuery =>
  new PreparedQuery({ words: words.map((word, queryWord) => [word, queryWord]), phrases: [] })
const excerpt = (text: string, query: PreparedQuery): readonly Piece[] =>
  excerptOfText(new PreparedText(text), query)
const render = (pieces: readonly Piece[]): string =>
  pieces.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join('')
const filler = (count: number): string => 'filler words here '.repeat(count)

describe('a search excerpt', () => {
  test('highlights a match in its original case', () => {
    expect(render(excerpt('The **Otter** swims', prepareQuery('otter')))).toBe('The [Otter] swims')
  })

  test('prefers the passage with the most query words to the first match', () => {
    const text = `otter ${filler(40)} otter and heron ${filler(40)}`
    expect(render(excerpt(text, prepareQuery('otter', 'heron')))).toContain('[otter] and [heron]')
  })

  test.each([
    ['in the middle of a long text', 30, 30],
    ['at its end', 60, 0],
    ['at its beginning', 0, 60],
  ])('finds the only match among many paragraphs: %s', (_where, before, after) => {
    const paragraphs = (count: number): string => `${filler(20)}\n\n`.repeat(count)
    const text = `${paragraphs(before)}An otter, and [Node](https://x.example/y).js\n\n${paragraphs(after)}`
    expect(render(excerpt(text, prepareQuery('otter', 'node')))).toContain(
      'An [otter], and [Node.js]',
    )
  })

  test('matches names with punctuation or accents', () => {
    const text = `${`${filler(20)}\n\n`.repeat(20)}Streams of **Node.js** and C++ in the Éclair`
    const found = render(excerpt(text, prepareQuery('nodejs', 'c++', 'eclair')))
    expect(found).toContain('[Node.js] and [C++] in the [Éclair]')
  })

  test('ignores matches inside URLs and longer words', () => {
    const lines = `${filler(20)} see [it](https://otter.example/otter) or ottermans\n\n`
    const text = `${lines.repeat(4)}An otter swims.\n\n${filler(200)}`
    expect(render(excerpt(text, prepareQuery('otter')))).toContain('An [otter] swims')
  })

  test('ends at a line break instead of inside a link', () => {
    const line = `- [a1b2c3](https://x.example/${'y'.repeat(90)}) **doc**: an otter (Ann)\n`
    expect(render(excerpt(line.repeat(60), prepareQuery('otter')))).not.toMatch(/[[\]]a1|https|- …/)
  })

  test('is truncated at word boundaries, with ellipses', () => {
    const text = render(excerpt(`${filler(40)}otter ${filler(40)}`, prepareQuery('otter')))
    expect(text).toMatch(/^… \w/)
    expect(text).toMatch(/\w …$/)
    expect(text.length).toBeLessThan(limits.searchExcerptChars + 10)
    for (const word of text.match(/\w+/g) ?? [])
      expect(['filler', 'words', 'here', 'otter']).toContain(word)
  })

  test('falls back to the start of the text without a match', () => {
    expect(render(excerpt(filler(40), prepareQuery('otter')))).toMatch(/^filler words/)
  })

  test('is empty for an empty text', () => {
    expect(excerpt('', prepareQuery('otter'))).toEqual([])
  })

  test('merges overlapping Chinese bigrams into one highlight', () => {
    expect(render(highlight('全文搜索引擎', prepareQuery('搜索', '索引')))).toBe('全文[搜索引]擎')
  })

  test('includes a name’s symbols in the highlight', () => {
    expect(
      render(highlight('Why C++, Node.js and $BIGCMS', prepareQuery('c++', 'nodejs', '$bigcms'))),
    ).toBe('Why [C++], [Node.js] and [$BIGCMS]')
  })

  test('returns HTML in a title as plain text', () => {
    const pieces = highlight('<script>otter</script>', prepareQuery('otter'))
    expect(pieces.map(({ text }) => text).join('')).toBe('<script>otter</script>')
  })
})

test.each([
  ['data, base', 1],
  ['data — base', 1],
  ['data и base', 0],
  ['data и base, data base', 1],
])('counts a split word only if no letter separates its parts: %s', (text, count) => {
  const query = new PreparedQuery({ words: [], sequences: [[['data', 'base'], 0]], phrases: [] })
  expect(new PreparedText(text).passages.map((passage) => query.count(passage))).toEqual([count])
})

test('likelyTokens and likelySequences never skip a token that matches the query', async () => {
  const unit = fc.constantFrom(...Array.from("aAbCÉß1索  \n.'’_-+#$/"), '++', 'Node.js')
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 40 }), (text) => {
      for (const token of tokens(text)) {
        for (const term of listTerms(token)) {
          expect([...prepareQuery(term).likelyTokens(text)]).toContainEqual(token)
          const query = new PreparedQuery({ words: [], sequences: [[[term], 0]], phrases: [] })
          expect(query.likelySequences(text)).toHaveLength(1)
        }
      }
    }),
  )
})
