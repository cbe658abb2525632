import { readdirSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { fold } from '../../../src/common/encoding/text.ts'
import { toPositions } from '../../../src/search/opensearch/documents.ts'
import { parseQuery, searchWordsMax } from '../../../src/search/query/parse-query.ts'
import { prepareMarkdown } from '../../../src/search/text/readable-text.ts'
import { listStems } from '../../../src/search/text/stems.ts'
import { createTestEngine, searchable } from '../../support/search-posts.ts'

test.each([
  ['ar', 'كتاب', 'كتابها'],
  ['bg', 'книга', 'книгите'],
  ['da', 'huse', 'husene'],
  ['de', 'Haus', 'Häusern'],
  ['el', 'άνθρωπος', 'ανθρώπων'],
  ['en', 'try', 'tries'],
  ['es', 'canción', 'canciones'],
  ['fi', 'talo', 'taloissa'],
  ['fi', 'päättyy', 'päättyykö'],
  ['fr', 'appliquer', 'application'],
  ['fr', 'créé', 'créées'],
  ['ga', 'airíocht', 'airíochta'],
  ['hi', 'लड़का', 'लड़कों'],
  ['hu', 'ház', 'házakban'],
  ['hy', 'քաղաք', 'քաղաքներ'],
  ['id', 'buku', 'bukunya'],
  ['id', 'main', 'permainan'],
  ['id', 'tulis', 'menulis'],
  ['id', 'kirim', 'pengiriman'],
  ['it', 'libro', 'libri'],
  ['lt', 'namas', 'namuose'],
  ['nb', 'bilen', 'bilene'],
  ['ne', 'किताब', 'किताबहरू'],
  ['nl', 'boom', 'bomen'],
  ['pt', 'canção', 'canções'],
  ['ro', 'casă', 'casele'],
  ['ru', 'новый', 'новыми'],
  ['sr', 'knjiga', 'knjigama'],
  ['sr', 'ljubav', 'љубави'],
  ['sv', 'hästen', 'hästarna'],
  ['ta', 'புத்தகம்', 'புத்தகங்கள்'],
  ['ta', 'காலம்', 'அக்காலம்'],
  ['tr', 'kitap', 'kitapları'],
  ['uk', 'книга', 'книгами'],
])('in %s, %s and %s find each other without typo tolerance', (language, ...forms) => {
  for (const [text = '', query = ''] of [forms, forms.toReversed()]) {
    const posts = ['a', 'b', 'c'].map((id) => searchable(id, { text, language }))
    expect(createTestEngine(...posts).find(query)).toMatchObject({ total: 3, meant: undefined })
  }
})

const locales = new URL('../../../locales/', import.meta.url)

test.each(readdirSync(locales).filter((name) => name.endsWith('.json')))(
  'every word in %s has a stem',
  (name) => {
    const text = readFileSync(new URL(name, locales), 'utf8').replace(/"\w+":/g, '')
    const words = [...new Set(text.toLowerCase().match(/\p{L}[\p{L}\p{M}]*/gu))]
    const language = name.replace('.json', '')
    expect(words.length).toBeGreaterThan(100)
    expect(words.flatMap((word) => listStems(fold(word), [word], language))).not.toContain('')
  },
)

test.each([
  ['throws', 'bg', 'въпроси'],
  ['throws', 'bg', 'ученици'],
  ['throws', 'bg', 'театър'],
  ['throws', 'bg', 'червен'],
  ['returns nothing', 'tr', 'leri'],
])('if the stemmer %s, the %s word %s is found unstemmed', (_failure, language, text) => {
  expect(listStems(text, [], language)).toEqual([text])
  expect(createTestEngine(searchable('a', { text, language })).find(text).total).toBe(1)
})

test('a spelling with thousands of combining marks is not stemmed', () => {
  expect(listStems('hauser', [`ha${'\u0308'.repeat(5_000)}user`], 'de')).toContain('hauser')
})

test('any text can be stemmed, parsed as a query and stripped of formulas', async () => {
  const text = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.string({ unit: fc.constantFrom(...'aB1é"$\\{}.-\u00ad 집을搜`~\n'.split(''), 'math') }),
  )
  await fc.assert(
    fc.property(
      text,
      fc.constantFrom('en', 'de', 'ru', 'el', 'ar', 'tr', 'xx', ''),
      (query, language) => {
        const { words } = parseQuery(query)
        expect(words.length).toBeLessThanOrEqual(searchWordsMax)
        for (const { token } of words) {
          expect(toPositions(token)).not.toContain('')
          for (const part of token.parts)
            expect(listStems(part, [query.slice(token.at, token.end)], language)).not.toContain('')
        }
        const plain = query.replace(/[$\\`~<{[&\ufdd0]/g, '')
        const listFoldedWords = (each: string) => fold(each).match(/\p{L}+/gu)
        expect(listFoldedWords(prepareMarkdown(plain, true))).toEqual(listFoldedWords(plain))
      },
    ),
  )
})

test('a prefixed form is found if it is indexed after the first search', () => {
  const { find, put } = createTestEngine(searchable('a', { text: 'dijual', language: 'id' }))
  expect(find('jual').ids).toEqual(['a'])
  put(searchable('b', { text: 'menjual', language: 'id' }))
  expect(find('jual').ids).toEqual(['a', 'b'])
})
