import { describe, expect, test } from 'vitest'

import { fold } from '../../../src/common/encoding/text.ts'
import { listTerms, tokens } from '../../../src/search/text/tokens.ts'

const terms = (text: string): string[] => [...tokens(text)].flatMap(listTerms)

describe('fold', () => {
  test.each([
    ['Été', 'ete'],
    ['STRASSE', 'strasse'],
    ['Straße', 'strasse'],
    ['Ærøskøbing', 'aeroskobing'],
    ['Łódź', 'lodz'],
    ['İstanbul', 'istanbul'],
    ['ΣΊΣΥΦΟΣ', 'σισυφοσ'],
    ['Ёлка', 'елка'],
    ['ﬁle', 'file'],
  ])('normalises case, accents and ligatures in %s', (word, folded) => {
    expect(fold(word)).toBe(folded)
  })

  test('preserves marks that distinguish letters in Japanese, Hindi and Korean', () => {
    expect(fold('が')).not.toBe(fold('か'))
    expect(fold('की')).not.toBe(fold('क'))
    expect(fold('한국')).toBe('한국')
  })

  test('treats composed and decomposed characters as equal', () => {
    expect(fold('e\u0301')).toBe(fold('\u00e9'))
  })
})

describe('the tokeniser', () => {
  test.each([
    ['The quick, brown fox!', ['the', 'quick', 'brown', 'fox']],
    ['Node.js', ['node', 'js', 'nodejs']],
    ['v20.11.1 and 20', ['20', '20.11.1', 'and', '20']],
    ['C++ or C# or F#.', ['c', 'c++', 'or', 'c', 'c#', 'or', 'f', 'f#']],
    ['$BIGCMS', ['bigcms', '$bigcms']],
    ['.NET @ann #tag', ['net', '.net', 'ann', '@ann', 'tag', '#tag']],
    ["don't l’été", ['don', 't', 'dont', 'l', 'ete', 'lete']],
    ['end. Begin', ['end', 'begin']],
    ['issue#12', ['issue', '12', '#12']],
    ['搜索引擎', ['搜索', '索引', '引擎', '擎']],
    ['用Riak存储', ['用', 'riak', '存储', '储']],
    ['サーバー', ['さー', 'ーば', 'ばー', 'ー']],
    ['والكتاب في البيت', ['كتاب', 'والكتاب', 'في', 'بيت', 'البيت']],
    ['הספר הזה', ['ספר', 'הספר', 'הזה']],
    ['привет мир', ['привет', 'мир']],
    ['👍 ok', ['ok']],
    ['', []],
  ])('splits "%s" into terms', (text, expected) => {
    expect(terms(text)).toEqual(expected)
  })

  test('skips a 64-character checksum', () => {
    expect(terms(`before ${'0123456789abcdef'.repeat(4)} after`)).toEqual(['before', 'after'])
  })

  test('reports the offsets of each token', () => {
    const text = 'Über $BIGCMS: 搜索 Node.js'
    const slices = [...tokens(text)].map(({ at, end }) => text.slice(at, end))
    expect(slices).toEqual(['Über', '$BIGCMS', '搜索', '索', 'Node.js'])
  })
})
