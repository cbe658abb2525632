import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import type { Piece } from '../../../src/search/query/excerpt.ts'
import { wrapEngine, createTestEngine, searchable } from '../../support/search-posts.ts'

const render = (pieces: readonly Piece[]): string =>
  pieces.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join('')

const posts = [
  searchable('text', { title: 'x', text: 'Inside **the event** loop of a server' }),
  searchable('title', { title: 'The Event Loop', text: 'and an event' }),
  searchable('hyphen', { title: 'x', text: 'an event-loop' }),
  searchable('link', { title: 'x', text: 'an [event](https://x.example/a/b) loop' }),
  searchable('tag', { title: 'x', tags: ['event loop'] }),
  searchable('apart', { title: 'x', text: 'an event, then a loop' }),
  searchable('order', { title: 'x', text: 'loop event' }),
  searchable('fields', { title: 'one event', tags: ['loop'], text: 'loop and event' }),
  searchable('tags', { title: 'x', tags: ['event', 'loop'] }),
  searchable('plural', { title: 'x', text: 'event loops' }),
]

describe('phrase search', () => {
  test('matches adjacent words in a body, a title or one tag', () => {
    const { find } = createTestEngine(...posts)
    const beside = ['text', 'title', 'hyphen', 'link', 'tag']
    expect(find('"event loop"').ids.toSorted()).toEqual(beside.toSorted())
    expect(find('event loop').total).toBe(posts.length)
  })

  test.each([
    ['“the event loop”', ['text', 'title']],
    ['„event loop“ server', ['text']],
    ['«event loop» "of a server"', ['text']],
    ['”event loop” server', ['text']],
    ['»event loop« server', ['text']],
    ['「event loop」 server', ['text']],
    ['"event event"', []],
    ['"event xylophone"', []],
    [
      '"event loop',
      ['text', 'title', 'hyphen', 'link', 'tag', 'apart', 'order', 'fields', 'tags', 'plural'],
    ],
  ])('returns the expected posts for %s', (query, ids) => {
    expect(
      createTestEngine(...posts)
        .find(query)
        .ids.toSorted(),
    ).toEqual(ids.toSorted())
  })

  test.each([
    ['"node.js streams"', ['dotted', 'joined', 'apart']],
    ['"nodejs streams"', ['dotted', 'joined']],
    ['"node js streams"', ['dotted', 'apart']],
    ['"use nodejs streams"', ['dotted', 'joined']],
    ['"use node.js streams now"', ['dotted']],
    ['"in C++ now"', ['sign']],
    ['"in C now"', ['sign']],
  ])('matches names with punctuation: %s', (query, ids) => {
    const { find } = createTestEngine(
      searchable('dotted', { title: 'x', text: 'We use Node.js streams now' }),
      searchable('joined', { title: 'x', text: 'We use nodejs streams today' }),
      searchable('apart', { title: 'x', text: 'a node js streams' }),
      searchable('sign', { title: 'x', text: 'Streams in C++ now' }),
    )
    expect(find(query).ids.toSorted()).toEqual(ids.toSorted())
  })

  test.each([
    ['"搜索引擎"', ['side']],
    ['"搜索引擎 riak"', ['side']],
    ['"全文"', ['side', 'other']],
    ['「搜索引擎」', ['side']],
    ['『搜索引擎』riak', ['side']],
  ])('supports scripts without spaces: %s', (query, ids) => {
    const { find } = createTestEngine(
      searchable('side', { title: 'x', text: '全文搜索引擎 Riak' }),
      searchable('other', { title: 'x', text: '引擎 索引 搜索 全文 riak' }),
    )
    expect(find(query).ids.toSorted()).toEqual(ids.toSorted())
  })

  test.each([
    ['צה"ל ארה"ב', ['both', 'apart']],
    ['"צה"ל וארה"ב"', ['both']],
  ])('ignores the quotation mark in a Hebrew abbreviation: %s', (query, ids) => {
    const { find } = createTestEngine(
      searchable('both', { title: 'x', text: 'שיחה של צה"ל וארה"ב, צבא ארה"ב' }),
      searchable('apart', { title: 'x', text: 'נשיא ארה"ב ביקר בבסיס צה"ל' }),
      searchable('one', { title: 'x', text: 'הודעת צה"ל' }),
    )
    expect(find(query).ids.toSorted()).toEqual(ids.toSorted())
  })

  test('requires the phrase even when other words are optional', () => {
    const { find } = createTestEngine(...posts)
    const { ids, isLoose } = find('"the event loop" xylophone')
    expect([ids.toSorted(), isLoose]).toEqual([['text', 'title'], true])
  })

  test('suggests the unquoted query if only that has results', () => {
    const { find } = createTestEngine(...posts)
    expect(find('"server event"')).toMatchObject({ total: 0, meant: 'server event' })
    expect(find('"xylophone yodel"')).toMatchObject({ total: 0, meant: undefined })
  })

  test('agrees with a substring search after updates and a snapshot reload', async () => {
    const word = fc.constantFrom('otter', 'heron', 'marten', 'node.js', '搜索引擎', 'c++')
    const text = fc
      .array(word, { maxLength: 12 })
      // A repeated word may count as one.
      .map((words) => words.filter((each, at) => each !== words[at - 1]).join(' '))
    const phrases = fc
      .uniqueArray(word, { minLength: 2, maxLength: 4 })
      .map((words) => words.join(' '))
    await fc.assert(
      fc.property(fc.array(text, { minLength: 1, maxLength: 8 }), phrases, (texts, phrase) => {
        const { put, find, ask } = createTestEngine()
        for (const again of ['before', '']) {
          const version = texts.map((each, n) =>
            searchable(`p${n}`, { title: 'x', text: again === '' ? each : phrase }),
          )
          put(...version)
        }
        const expected = texts.flatMap((each, n) =>
          ` ${each} `.includes(` ${phrase} `) ? [`p${n}`] : [],
        )
        expect(find(`"${phrase}"`).ids.toSorted()).toEqual(expected)
        const saved = ask('save', { markMs: 0, isWhole: true })
        const loaded = createTestEngine()
        loaded.ask('load', { bytes: saved })
        expect(loaded.find(`"${phrase}"`).ids.toSorted()).toEqual(expected)
      }),
      { numRuns: 40 },
    )
  })

  test('works after compaction', () => {
    const { engine, put, find } = createTestEngine()
    const round = (text: string) =>
      Array.from({ length: 700 }, (_, n) => searchable(`p${n}`, { title: `${n}`, text }))
    put(...round('an event loop'))
    put(...round('a loop, an event'), searchable('one', { text: 'the event loop' }))
    expect(engine.isWorking).toBe(true)
    while (engine.isWorking) engine.work()
    expect(wrapEngine(engine).find('"event loop"').ids).toEqual(['one'])
    expect(find('event').total).toBe(701)
  })

  test('highlights only the full phrase and takes the excerpt from there', () => {
    const { find, ask } = createTestEngine(...posts)
    const far = 'One event here. '.repeat(60)
    const text = `${far}\n\nA loop, and an event.\n\n${far}\n\nHere is the *event* loop, and a loop.`
    const { highlightTerms } = find('"event loop" server')
    const [excerpt] = ask('excerpts', {
      highlightTerms,
      texts: [{ id: 'p', version: 1, title: 'Event loop, loop', text }],
    })
    expect(render(excerpt?.title ?? [])).toBe('[Event] [loop], loop')
    expect(render(excerpt?.text ?? [])).toContain('Here is the [event] [loop], and a loop.')
  })

  test.each([
    ['"node.js streams"', 'Of [Node.js] [streams] in Node.js'],
    ['"nodejs streams"', 'Of [Node.js] [streams] in Node.js'],
    ['"of node js"', '[Of] [Node.js] streams in Node.js'],
  ])('highlights a compound name in full: %s', (query, marked) => {
    const text = 'Of Node.js streams in Node.js'
    const { find, ask } = createTestEngine(searchable('p', { text: `${text}, nodejs streams` }))
    const { highlightTerms } = find(query)
    const [excerpt] = ask('excerpts', {
      highlightTerms,
      texts: [{ id: 'p', version: 1, title: text, text }],
    })
    expect(render(excerpt?.title ?? [])).toBe(marked)
    expect(render(excerpt?.text ?? [])).toBe(marked)
  })

  test('produces a single highlight in scripts without spaces', () => {
    const text = `${'索引 '.repeat(400)}\n\n全文搜索引擎`
    const { find, ask } = createTestEngine(searchable('p', { text }))
    const { highlightTerms } = find('"搜索引擎"')
    const [excerpt] = ask('excerpts', {
      highlightTerms,
      texts: [{ id: 'p', version: 1, title: 'x', text }],
    })
    expect(render(excerpt?.text ?? [])).toMatch(/全文\[搜索引擎\]$/)
  })
})
