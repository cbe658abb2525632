import { describe, expect, test } from 'vitest'
import { limits } from '../../../src/common/limits.ts'
import { SearchEngine } from '../../../src/search/engine.ts'
import type { SearchPost } from '../../../src/search/index/search-index.ts'
import { readFullLimit } from '../../../src/search/index/snapshot.ts'
import { searchWordsMax } from '../../../src/search/query/parse-query.ts'
import { wrapEngine, createTestEngine, searchable } from '../../support/search-posts.ts'
import { rounds } from '../../support/rounds.ts'

const aboutRiak = searchable('riak', {
  title: 'A ring of nodes',
  tags: ['databases'],
  text: 'Riak keeps three copies. We receive every write.',
})
const aboutTea = searchable('tea', {
  title: 'Tea in the afternoon',
  tags: ['food'],
  text: 'A cup of tea, and the ring of a bell. Crème brûlée afterwards.',
})

describe('search', () => {
  test.each([
    ['a word of the text', 'copies', ['riak']],
    ['a word of the title', 'afternoon', ['tea']],
    ['a tag', 'databases', ['riak']],
    ['a prefix', 'datab', ['riak']],
    ['a word in another case', 'RIAK', ['riak']],
    ['a word without its accents', 'creme brulee', ['tea']],
    ['a word with accents that the text lacks', 'rïák', ['riak']],
    ['two letters swapped', 'recieve', ['riak']],
    ['a letter missing', 'afternon', ['tea']],
    ['an extra letter', 'coppies', ['riak']],
    ['a plural', 'bells', ['tea']],
    ['several words', 'ring tea', ['tea']],
    ['an unknown word', 'xylophone', []],
    ['only punctuation', '?!', []],
  ])('returns the expected posts for a query with %s', (_what, query, ids) => {
    expect(createTestEngine(aboutRiak, aboutTea).find(query).ids).toEqual(ids)
  })

  test.each([
    ['كتاب', 'الكتاب'],
    ['الكتاب', 'كتاب'],
    ['للكتاب', 'بالكتاب'],
    ['ספר', 'הספר'],
    ['りんご', 'リンゴ'],
  ])('matches the variant forms %s and %s', (query, text) => {
    expect(createTestEngine(searchable('book', { text })).find(query).ids).toEqual(['book'])
  })

  test('ranks title matches above tag matches above body matches', () => {
    const { find } = createTestEngine(
      searchable('text', { text: 'otter otter otter otter otter otter' }),
      searchable('tag', { tags: ['otter'] }),
      searchable('title', { title: 'The otter and some other words of a title' }),
    )
    expect(find('otter').ids).toEqual(['title', 'tag', 'text'])
  })

  test('ranks an exact match above a prefix match', () => {
    const { find } = createTestEngine(
      searchable('longer', { text: 'clusters' }),
      searchable('exact', { text: 'cluster' }),
    )
    expect(find('cluster').ids).toEqual(['exact', 'longer'])
  })

  test('breaks ties by date and then id, regardless of insertion order', () => {
    const posts = [
      searchable('b', { title: 'x', text: 'same', shownFromMs: 5 }),
      searchable('old', { title: 'x', text: 'same', shownFromMs: 1 }),
      searchable('a', { title: 'x', text: 'same', shownFromMs: 5 }),
    ]
    expect(createTestEngine(...posts).find('same').ids).toEqual(['a', 'b', 'old'])
    expect(createTestEngine(...posts.reverse()).find('same').ids).toEqual(['a', 'b', 'old'])
  })

  test('does not fuzzy-match a word that several posts contain', () => {
    const posts = ['a', 'b', 'c'].map((id) => searchable(id, { text: 'node' }))
    const { find } = createTestEngine(...posts, searchable('d', { text: 'note' }))
    expect(find('node').ids).toEqual(['a', 'b', 'c'])
  })

  test('suggests a correction for an unknown word', () => {
    const { find } = createTestEngine(aboutRiak, aboutTea)
    expect(find('Riak recieve').meant).toBe('Riak receive')
    expect(find('receive').meant).toBeUndefined()
  })

  test('returns flagged partial matches when no post has all words', () => {
    const { ids, isLoose } = createTestEngine(aboutRiak, aboutTea).find('copies afternoon')
    expect(new Set(ids)).toEqual(new Set(['riak', 'tea']))
    expect(isLoose).toBe(true)
  })

  test('treats a word that most posts contain as optional', () => {
    const posts = Array.from({ length: 30 }, (_, n) => searchable(`p${n}`, { text: 'the rest' }))
    const { find } = createTestEngine(...posts, searchable('otter', { title: 'Otter', text: '' }))
    expect(find('the otter')).toMatchObject({ ids: ['otter'], isLoose: false })
  })

  test('matches a quoted word exactly', () => {
    const { find } = createTestEngine(
      searchable('one', { text: 'cluster' }),
      searchable('many', { text: 'clusters' }),
    )
    expect(find('"cluster"').ids).toEqual(['one'])
    expect(find('“clustre”').ids).toEqual([])
  })

  test.each([
    ['$BIGCMS', ['cms']],
    ['bigcms', ['cms']],
    ['C++', ['cpp']],
    ['c#', ['sharp']],
    ['node.js', ['node', 'nodejs', 'js']],
    ['nodejs', ['node', 'nodejs']],
    ['node js', ['node', 'js', 'nodejs']],
    ['v20.11', ['version']],
    ['20.11.1', ['version']],
  ])('matches a name with punctuation: %s', (query, ids) => {
    const { find } = createTestEngine(
      searchable('cms', { title: 'x', text: 'I moved to $BIGCMS last week' }),
      searchable('cpp', { title: 'x', text: 'Templates in C++ are fun' }),
      searchable('sharp', { title: 'x', text: 'C# as well' }),
      searchable('node', { title: 'x', text: 'Streams of Node.js' }),
      searchable('nodejs', { title: 'x', text: 'nodejs it is' }),
      searchable('js', { title: 'x', text: 'a js of a node' }),
      searchable('version', { title: 'x', text: 'Version v20.11.1 is out' }),
    )
    expect(new Set(find(query).ids)).toEqual(new Set(ids))
  })

  test.each([
    ['搜索', ['zh']],
    ['引', ['zh']],
    ['擎', ['zh']],
    ['搜引', []],
    ['サーバー', ['ja']],
    ['서버', ['ko']],
    ['Ёлка', ['ru']],
    ['привед', ['ru']],
    ['ราชการ', ['th']],
    ['φίλος', ['el']],
  ])('supports non-Latin scripts: %s', (query, ids) => {
    const { find } = createTestEngine(
      searchable('zh', { text: '全文搜索引擎' }),
      searchable('ja', { text: '新しいサーバーを買う' }),
      searchable('ko', { text: '서버는 빠르다' }),
      searchable('ru', { text: 'Привет, елка' }),
      searchable('th', { text: 'หน่วยราชการไทย' }),
      searchable('el', { text: 'ΦΊΛΟΣ' }),
    )
    expect(find(query).ids).toEqual(ids)
  })

  test('ignores query words beyond the limit', () => {
    const { find } = createTestEngine(aboutRiak)
    const many = Array.from({ length: searchWordsMax }, () => 'riak').join(' ')
    expect(find(`${many} xylophone`)).toMatchObject({ ids: ['riak'], isLoose: false })
  })

  test('limits pagination but counts all matches', () => {
    const posts = Array.from({ length: limits.searchResultsMax + 50 }, (_, n) =>
      searchable(`p${n}`, { text: 'otter', shownFromMs: n }),
    )
    const { ask } = createTestEngine(...posts)
    const offset = limits.searchResultsMax - 5
    const found = ask('find', { query: 'otter', nowMs: 1e9, offset, limit: 10 })
    expect(found.total).toBe(posts.length)
    expect(found.ids).toHaveLength(5)
  })
})

describe('the search index', () => {
  test('finds an edited post only by its new text', () => {
    const { put, find } = createTestEngine(searchable('p', { text: 'before' }))
    put(searchable('p', { text: 'after' }))
    expect([find('before').ids, find('after').ids]).toEqual([[], ['p']])
  })

  test('neither finds nor counts a deleted post', () => {
    const { put, find } = createTestEngine(searchable('p', { text: 'gone' }), searchable('q'))
    expect(put(searchable('p', { shownFromMs: undefined }))).toMatchObject({ posts: 1, known: 2 })
    expect(find('gone').ids).toEqual([])
  })

  test('finds a scheduled post from its publication time', () => {
    const { find } = createTestEngine(searchable('p', { text: 'otter', shownFromMs: 5_000 }))
    expect([find('otter', 4_999).ids, find('otter', 5_000).ids]).toEqual([[], ['p']])
  })

  test('ignores an older version from a stale replica', () => {
    const older = searchable('p', { text: 'older' })
    const { put, find } = createTestEngine(searchable('p', { text: 'newer' }))
    put(older)
    expect([find('older').ids, find('newer').ids]).toEqual([[], ['p']])
  })

  test('gives the same results after repeated updates as after a fresh build', () => {
    const word = (n: number): string => ['otter', 'heron', 'badger', 'marten'][n % 4] ?? ''
    const round = (times: number) =>
      Array.from({ length: 400 }, (_, n) =>
        searchable(`p${n}`, {
          title: `${word(n + times)} ${n}`,
          text: `${word(n * 7 + times)} x${n}`,
        }),
      )
    const often = createTestEngine()
    for (let times = 0; times < 5; times++) often.put(...round(times))
    const before = often.ask('put', { posts: [] })
    while (often.engine.isWorking) often.engine.work()
    const once = createTestEngine(...round(4))
    for (const query of ['otter', 'heron marten', 'x17', 'badgre']) {
      expect(often.find(query)).toEqual(once.find(query))
    }
    expect(before.known).toBe(400)
  })

  test('serves searches during compaction, which removes obsolete words', () => {
    const { engine, put, find } = createTestEngine()
    const texts = (round: number) =>
      Array.from({ length: 600 }, (_, n) =>
        searchable(`p${n}`, { text: `word${round}x${n} otter` }),
      )
    put(...texts(0))
    engine.handle({ kind: 'put', posts: texts(1) }, () => undefined)
    expect(engine.isWorking).toBe(true)
    let isAnswered = false
    engine.handle({ kind: 'put', posts: [searchable('late', { text: 'otter' })] }, () => {
      isAnswered = true
    })
    expect(find('otter').total).toBe(600)
    expect(isAnswered).toBe(false)
    while (engine.isWorking) engine.work()
    expect(isAnswered).toBe(true)
    expect(find('otter').total).toBe(601)
    expect(find('"word0x5"').total).toBe(0)
  })

  describe('when full', () => {
    const bytesMax = 5_000_000
    const count = rounds(22, 40)
    const long = (n: number, more: Partial<SearchPost> = {}) => {
      const words = Array.from({ length: 2_000 }, (_, at) => `w${n}x${at}`).join(' ')
      return searchable(`p${n}`, {
        title: `Old Tale ${n}`,
        tags: ['heron'],
        text: `otter ${words}`,
        shownFromMs: n,
        ...more,
      })
    }
    const fill = (order: (n: number) => number) => {
      const client = wrapEngine(
        new SearchEngine({ site: 'blog', elapsedMs: () => performance.now(), bytesMax }),
      )
      for (let n = 0; n < count; n++)
        expect(client.put(long(order(n))).bytes).toBeLessThanOrEqual(bytesMax)
      return client
    }
    const newest = (length: number) => Array.from({ length }, (_, n) => `p${count - 1 - n}`)

    test.each([
      ['oldest first', (n: number) => n],
      ['newest first', (n: number) => count - 1 - n],
      ['shuffled', (n: number) => (n * 17) % count],
    ])('keeps the text of the newest posts, and all titles and tags: %s', (_name, order) => {
      const { put, find } = fill(order)
      const { ids } = find('otter')
      expect(put().isFull).toBe(true)
      expect(ids.length).toBeGreaterThan(5)
      expect(ids).toEqual(newest(ids.length))
      expect([find('heron').total, find('"old tale"').total]).toEqual([count, count])
    })

    test('keeps the text of an edited post, and adds that of a new one', () => {
      const { put, find } = fill((n) => n)
      put(
        long(count - 2, { text: 'badger' }),
        long(count, { text: 'badger' }),
        long(0, { text: 'badger' }),
      )
      expect(find('badger').ids).toEqual([`p${count}`, `p${count - 2}`])
    })

    test('stays full after a restart, unless the limit was raised', () => {
      const bytes = fill((n) => n).ask('save', { markMs: 1, isWhole: true })
      const load = (limit: number) =>
        wrapEngine(new SearchEngine({ site: 'blog', elapsedMs: () => 0, bytesMax: limit })).ask(
          'load',
          { bytes },
        )
      expect(readFullLimit(bytes)).toBe(bytesMax)
      expect(load(bytesMax).state.isFull).toBe(true)
      expect(load(bytesMax * 2).unusable).toContain('the limit is higher')
    })
  })

  test('never becomes full from edits alone', () => {
    const { put, find } = wrapEngine(
      new SearchEngine({ site: 'blog', elapsedMs: () => performance.now(), bytesMax: 4_000_000 }),
    )
    put(searchable('old', { text: 'otter', shownFromMs: 1 }))
    for (let edit = 0; edit < 30; edit++) {
      const text = Array.from({ length: 2_000 }, (_, at) => `w${edit}x${at}`).join(' ')
      expect(put(searchable('new', { text })).isFull).toBe(false)
    }
    expect(find('otter').ids).toEqual(['old'])
  })
})

test('the search engine caches a post’s text for excerpts until the post changes', () => {
  const { find, ask, put } = createTestEngine(searchable('pond', { version: 1, text: 'An otter' }))
  const { highlightTerms, excerpts } = find('otter')
  expect(excerpts).toEqual([undefined])
  const texts = [{ id: 'pond', version: 1, title: 'pond', text: 'An otter' }]
  expect(ask('excerpts', { highlightTerms, texts })).toEqual(find('otter').excerpts)
  put(searchable('pond', { version: 2, text: 'A young otter' }))
  expect(find('otter').excerpts).toEqual([undefined])
})
