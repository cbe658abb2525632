import fc from 'fast-check'
import { expect, test } from 'vitest'

import { fold } from '../../../src/kernel/text.ts'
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
  ['fr', 'créé', 'créées'],
  ['ga', 'airíocht', 'airíochta'],
  ['hi', 'लड़का', 'लड़कों'],
  ['hu', 'ház', 'házakban'],
  ['hy', 'քաղաք', 'քաղաքներ'],
  ['id', 'buku', 'bukunya'],
  ['it', 'libro', 'libri'],
  ['lt', 'namas', 'namuose'],
  ['nb', 'bilen', 'bilene'],
  ['ne', 'किताब', 'किताबहरू'],
  ['nl', 'boom', 'bomen'],
  ['pt', 'canção', 'canções'],
  ['ro', 'casă', 'casele'],
  ['ru', 'новый', 'новыми'],
  ['sr', 'knjiga', 'knjigama'],
  ['sv', 'hästen', 'hästarna'],
  ['ta', 'புத்தகம்', 'புத்தகங்கள்'],
  ['tr', 'kitap', 'kitapları'],
  ['uk', 'книга', 'книгами'],
])('in %s, %s and %s find each other without typo tolerance', (language, ...forms) => {
  for (const [text = '', query = ''] of [forms, forms.toReversed()]) {
    const posts = ['a', 'b', 'c'].map((id) => searchable(id, { text, language }))
    expect(createTestEngine(...posts).find(query)).toMatchObject({ total: 3, meant: undefined })
  }
})

test('any text can be stemmed, parsed as a query and stripped of formulas', () => {
  const text = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.string({ unit: fc.constantFrom(...'aB1é"$\\{}.-\u00ad 집을搜`~\n'.split(''), 'math') }),
  )
  fc.assert(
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
        expect(fold(prepareMarkdown(query.replace(/[$\\`~<]/g, ''), true))).toBe(
          fold(query.replace(/[$\\`~<]/g, '')),
        )
      },
    ),
  )
})
