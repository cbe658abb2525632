/** What every implementation of `Search` must do. */

import { describe, expect, test } from 'vitest'

import { limits } from '../../src/common/limits.ts'
import type { Piece } from '../../src/search/query/excerpt.ts'
import type { Search, SearchOptions, SearchResponse } from '../../src/search/search.ts'
import type { Blog, PostInput } from '../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../support/open-blog.ts'
import { until } from '../support/program.ts'

/** Starts a search on the blog, and stops it when the test ends. */
export type StartSearch = (blog: Blog) => Search

export const waitMs = 60_000
const change = { ifMatch: '*', mode: 'change', by: 'ann' } as const

export async function publish(blog: Blog, input: PostInput): Promise<string> {
  const defaults = {
    status: 'published',
    publishedAt: '2020-01-01T00:00:00Z',
    author: 'Ann',
  } as const
  return (await blog.posts.create({ ...defaults, ...input }, { by: 'ann' })).post.id
}

export const edit = (blog: Blog, id: string, input: PostInput): Promise<unknown> =>
  blog.posts.save(id, input, change)

export const titlesOf = ({ results }: SearchResponse): readonly string[] =>
  results.map(({ post }) => post.title)

/** Waits until the index itself has exactly these posts, whatever the check against the store would hide. */
export function waitForHits(
  search: Search,
  query: string,
  titles: readonly string[],
): Promise<boolean> {
  return until(`"${query}" finds ${titles.join()}`, waitMs, async () => {
    const response = await search.find(query, { offset: 0, limit: 100 })
    expect([titlesOf(response).toSorted(), response.total]).toEqual([
      titles.toSorted(),
      titles.length,
    ])
    return true
  })
}

const marked = (pieces: readonly Piece[] = []): string =>
  pieces.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join('')

export function describeSearchContract(start: StartSearch): void {
  async function open(posts: readonly PostInput[], language = 'en') {
    const blog = await blogOn(memoryRiak())
    await blog.changeSettings({ language }, 'ann')
    const ids: string[] = []
    for (const post of posts) ids.push(await publish(blog, post))
    const search = start(blog)
    const at = { offset: 0, limit: 10, language }
    await until(
      'the index is built',
      waitMs,
      async () => (await search.find('the', at)).state.isComplete,
    )
    // A cold JVM can exceed the time limit of a search.
    const find = (query: string, options: Partial<SearchOptions> = {}) =>
      until(`"${query}" gets a response`, waitMs, () => search.find(query, { ...at, ...options }))
    const expectTitles = async (
      expected: Readonly<Record<string, readonly string[]>>,
    ): Promise<void> => {
      const found: Record<string, readonly string[]> = {}
      for (const query of Object.keys(expected)) found[query] = titlesOf(await find(query))
      expect(found).toEqual(expected)
    }
    return { blog, ids, search, find, expectTitles }
  }

  describe('matching', () => {
    test('finds other forms of a word by the language of the post', async () => {
      const { expectTitles } = await open([
        { title: 'A', body: 'One cherry for the bug bounty. We used the news.' },
        { title: 'B', body: 'Zwei alte Häuser', language: 'de-AT' },
        { title: 'C', body: 'Это новый дом', language: 'ru' },
        { title: 'D', body: 'Um coração', language: 'pt-BR' },
        { title: 'E', body: 'A new hauser' },
      ])
      await expectTitles({
        cherries: ['A'],
        'bug bounties': ['A'],
        using: ['A'],
        Hauses: ['B', 'E'],
        новая: ['C'],
        corações: ['D'],
        'altem Haus': ['B'],
      })
    })

    test('finds and highlights forms that begin differently from their stem', async () => {
      const forms = [
        ['id', 'dengar', 'mendengarkan'],
        ['id', 'sapu', 'menyapu'],
        ['id', 'dipukul', 'memukul'],
        ['ga', 'bád', 'mbád'],
        ['ga', 'cat', 'chat'],
        ['ar', 'مدرسة', 'بمدرسة'],
        ['sr', 'књига', 'књигама'],
        ['sr', 'reka', 'rijekama'],
      ] as const
      const { find } = await open(forms.map(([language, , title]) => ({ title, language })))
      for (const [, query, form] of forms) {
        const { results, meant } = await find(query)
        expect([results.map(({ title }) => marked(title)), meant]).toEqual([
          [`[${form}]`],
          undefined,
        ])
      }
    })

    test('indexes and finds words on which the stemmer throws', async () => {
      const { expectTitles } = await open([
        { title: 'A', body: 'Три въпроси за книгите', language: 'bg' },
        { title: 'B', body: 'Cherries' },
      ])
      await expectTitles({ въпроси: ['A'], въпрос: ['A'], книга: ['A'], cherry: ['B'] })
    })

    test('stems every language of a multilingual blog', async () => {
      const others = ['ar', 'da', 'de', 'es', 'fi', 'fr', 'it', 'ja', 'nl', 'pt', 'sv'].map(
        (language) => ({ title: language, language }),
      )
      const { expectTitles, find } = await open([
        ...others,
        { title: 'A', body: 'kitaplar', language: 'tr' },
      ])
      await expectTitles({ kitaplardan: ['A'] })
      const longest = Array.from({ length: 12 }, () => 'fées-xyzw-b-c-d').join(' ')
      expect((await find(longest)).total).toBe(0)
    })

    test('finds HTML in code, and words that markup or special hyphens interrupt', async () => {
      const body =
        'Wi\u2011Fi, H<sub>2</sub>O, CO$_2$, work\u200bflow, <video controls></video>\n\n```html\n<video autoplay>\n```'
      const { expectTitles } = await open([{ title: 'A', body, math: true }])
      await expectTitles({
        wifi: ['A'],
        h2o: ['A'],
        co2: ['A'],
        '"workflow"': ['A'],
        autoplay: ['A'],
        controls: [],
      })
    })

    test('stems posts without a language in that of the site', async () => {
      const { expectTitles } = await open([{ title: 'A', body: 'Les chevaux mangeaient' }], 'fr')
      await expectTitles({ cheval: ['A'], manger: ['A'] })
    })

    test('finds authors, parts of names, hyphenated words and Korean nouns', async () => {
      const { expectTitles } = await open([
        { title: 'A', author: 'Ines Okafor', body: 'Call `readHTTPHeaderList()`.' },
        { title: 'Sonnen\u00adblume', body: 'Ein Dampf&shy;kessel, ein Rad<wbr>weg.' },
        { title: 'C', body: '책을 읽었다' },
        { title: 'D', body: '책임과 JavaScript' },
      ])
      await expectTitles({
        okafor: ['A'],
        HeaderList: ['A'],
        header: ['A'],
        http: ['A'],
        Dampfkessel: ['Sonnen\u00adblume'],
        radweg: ['Sonnen\u00adblume'],
        sonnenblume: ['Sonnen\u00adblume'],
        책: ['C'],
        책이: ['C'],
        '"java"': [],
      })
    })

    test('finds names with punctuation, prefixes and text without spaces', async () => {
      const { expectTitles } = await open([
        { title: 'A', body: 'Templates in C++ on Node.js v20.11.1' },
        { title: 'B', body: 'Plain C, and 全文搜索引擎' },
      ])
      await expectTitles({
        'c++': ['A'],
        nodejs: ['A'],
        'node js': ['A'],
        '20.11': ['A'],
        templ: ['A'],
        搜索: ['B'],
        擎: ['B'],
        '?!': [],
      })
    })

    test('matches a quoted phrase exactly', async () => {
      const { expectTitles, find } = await open([
        { title: 'A', body: 'The event loop of Node.js streams, 全文搜索引擎 很快' },
        { title: 'B', body: 'Event loops and a loop event in nodejs streams' },
      ])
      await expectTitles({
        '"event loop"': ['A'],
        '"loops"': ['B'],
        '"搜索引擎"': ['A'],
        '"引擎 很快"': ['A'],
        '"引擎搜索"': [],
      })
      expect((await find('"node.js streams"')).total).toBe(2)
      expect(await find('"streams event"')).toMatchObject({ total: 0, meant: 'streams event' })
    })

    test('finds the end of a long post', async () => {
      const { find } = await open([
        { title: 'A', body: `${'Some filler text.\n\n'.repeat(8_000)}Two walruses at last.` },
      ])
      expect(marked((await find('walruses')).results[0]?.text)).toContain('Two [walruses] at last.')
      expect((await find('"walruses at last"')).total).toBe(1)
    })

    test('corrects a typo, but never to a word that is not public', async () => {
      const { find, blog, ids, search } = await open([
        { title: 'A', body: 'We receive letters' },
        { title: 'B', body: 'A surprise', publishedAt: '2999-01-01T00:00:00Z' },
        { title: 'C', body: 'A password' },
      ])
      await edit(blog, ids[2] ?? '', { status: 'draft' })
      await waitForHits(search, 'password', [])
      expect(await find('recieve letters')).toMatchObject({
        total: 1,
        isLoose: false,
        meant: 'receive letters',
      })
      for (const query of ['surprize', 'pasword'])
        expect(await find(query)).toMatchObject({ total: 0, meant: undefined })
    })

    test('treats query syntax of other engines as text', async () => {
      const { expectTitles, find } = await open([
        { title: 'A', body: 'An otter' },
        { title: 'B', body: 'A heron' },
      ])
      await expectTitles({
        '*': [],
        '_exists_:*': [],
        '-otter': ['A'],
        'ott*r': ['A'],
        '~en:zzz': [],
        '"}}]{"match_all":{}}': [],
      })
      const longest = Array.from({ length: 12 }, (_, n) => `ab${n}.cde.f.g.h.i`)
        .join(' ')
        .slice(0, limits.searchQueryCharsMax)
      for (const query of [longest, `"${longest}"`, 'a.'.repeat(100), '\ud800 \0'])
        expect((await find(query)).state.isComplete).toBe(true)
    })
  })

  describe('spaces', () => {
    const pairs = [
      ['tide pool', 'tidepool'],
      ['new york times', 'newyorktimes'],
      ['Pixel 9', 'Pixel9'],
      ['e bike', 'ebike'],
      ['Müll eimer', 'Mülleimer'],
      ['김치 찌개', '김치찌개'],
      ['서울 지하철 노선', '서울지하철노선'],
      ['東京 大学', '東京大学'],
      ['自転 車', '自転車'],
    ] as const

    test.each([
      ['omits', 0, 1],
      ['adds', 1, 0],
    ] as const)('finds and highlights a title if the query %s spaces', async (_, title, query) => {
      const { find } = await open(pairs.map((pair) => ({ title: pair[title] })))
      for (const pair of pairs) {
        const response = await find(pair[query])
        expect(response.results.map((result) => marked(result.title))).toEqual([`[${pair[title]}]`])
        expect(response).toMatchObject({ isLoose: false, meant: undefined })
      }
    })

    test('matches adjacent words in any form, below the spelling of the query', async () => {
      const { expectTitles, find } = await open([
        { title: 'A', body: 'A tidepool, 요리책을' },
        { title: 'B', body: `${'Filler. '.repeat(400)}\n\nAt low tide, two tide pools.` },
        { title: 'C', body: 'The pool and the tide', tags: ['tide', 'pool'] },
        { title: 'D', body: '된장 찌개를 12 vitamins' },
      ])
      await expectTitles({
        tidepool: ['A', 'B'],
        '"tidepool"': ['A'],
        '"tide pools"': ['B'],
        된장찌개: ['D'],
        '요리 책': ['A'],
        '1 2': [],
      })
      expect((await find('tide pools')).total).toBe(3)
      expect((await find('vitamin e')).isLoose).toBe(true)
      expect(marked((await find('tidepool')).results[1]?.text)).toContain(
        'low tide, two [tide pools].',
      )
    })

    test('accepts a query in which every split of every word matches', async () => {
      const words = Array.from('bcdfghjklmnp', (letter) => `${letter}aeiouaeiouaeiou`)
      const splits = words.flatMap((word) =>
        Array.from(word, (_, at) => `${word.slice(0, at)} ${word.slice(at)}`),
      )
      const { find } = await open(
        ['de', 'en', 'es', 'fi', 'fr', 'it'].map((language) => ({
          title: language,
          language,
          body: splits.join(' '),
        })),
      )
      expect((await find(words.join(' '))).total).toBe(6)
    })
  })

  describe('ranking', () => {
    test('prefers the title, then tags, then the text', async () => {
      const { expectTitles } = await open([
        { title: 'A', body: 'otter '.repeat(9) },
        { title: 'B', tags: ['otter'] },
        { title: 'The otter of the river' },
      ])
      await expectTitles({ otter: ['The otter of the river', 'B', 'A'] })
    })

    test('prefers the exact word to another form, however often that occurs', async () => {
      const { expectTitles } = await open([
        { title: 'A', body: 'cherry cherry cherry cherry' },
        { title: 'B', body: 'cherries in a bowl' },
      ])
      await expectTitles({ cherries: ['B', 'A'], cherry: ['A', 'B'] })
    })

    test('returns partial matches only if no post has every selective word', async () => {
      const rest = Array.from({ length: 20 }, (_, n) => ({ title: `Post ${n}`, body: 'the rest' }))
      const { find } = await open([
        { title: 'A', body: 'otter' },
        { title: 'B', body: 'heron' },
        ...rest,
      ])
      expect(await find('the otter')).toMatchObject({ total: 1, isLoose: false })
      expect(await find('where is my otter')).toMatchObject({ total: 1, isLoose: false })
      expect(await find('otter heron')).toMatchObject({ total: 2, isLoose: true })
    })

    test('pages through equal matches, newest first', async () => {
      const { find } = await open(
        [1, 2, 3, 4, 5].map((day) => ({
          title: `Day ${day}`,
          body: 'otter',
          publishedAt: `2020-01-0${day}T00:00:00Z`,
        })),
      )
      const pages = await Promise.all(
        [0, 2, 4, limits.searchResultsMax].map((offset) => find('otter', { offset, limit: 2 })),
      )
      expect(pages.map(titlesOf)).toEqual([['Day 5', 'Day 4'], ['Day 3', 'Day 2'], ['Day 1'], []])
      expect(pages.map(({ total }) => total)).toEqual([5, 5, 5, 5])
    })
  })

  describe('excerpts', () => {
    test('highlight every kind of match', async () => {
      const { find } = await open([
        { title: 'Cherry trees', body: 'We receive `getUserName` and Dampf&shy;kessel.' },
      ])
      const [result] = (await find('cherries tre recieve username dampfkessel')).results
      expect(marked(result?.title)).toBe('[Cherry] [trees]')
      expect(marked(result?.text)).toBe('We [receive] [getUserName] and [Dampfkessel].')
    })

    test('highlight katakana and a version', async () => {
      const { find } = await open([
        { title: 'A', body: `${'Filler. '.repeat(400)}\n\n熱い ラーメン v20.11.1` },
      ])
      expect(marked((await find('ラーメン')).results[0]?.text)).toContain('[ラーメン]')
      expect(marked((await find('20.11')).results[0]?.text)).toContain('[v20.11.1]')
    })

    test('contain no TeX', async () => {
      const body =
        'An otter $x + 1$ of $\\frac{a}{b}$ and $$\\sum_i \\text{fish}$$ costs `$\\pi$`.\n\n```math\n\\alpha^2\n```'
      const { find } = await open([{ title: 'A', body, math: true }])
      expect(marked((await find('otter')).results[0]?.text)).toBe(
        'An [otter] x + 1 of … and … fish … costs $\\pi$. …',
      )
    })
  })

  describe('changes', () => {
    test('index only listed posts, and follow edits and retractions', async () => {
      const { blog, ids, search } = await open([
        ...['A', 'B', 'C', 'D', 'E'].map((title) => ({ title, body: 'otter' })),
        { title: 'Draft', body: 'otter', status: 'draft' },
        { title: 'Unlisted', body: 'otter', unlisted: true },
        { title: 'Scheduled', body: 'otter', publishedAt: '2999-01-01T00:00:00Z' },
      ])
      const [a = '', b = '', c = '', d = ''] = ids
      await waitForHits(search, 'otter', ['A', 'B', 'C', 'D', 'E'])
      await edit(blog, a, { body: 'heron' })
      await edit(blog, b, { status: 'draft' })
      await edit(blog, c, { unlisted: true })
      await edit(blog, d, { status: 'deleted' })
      await waitForHits(search, 'otter', ['E'])
      await waitForHits(search, 'heron', ['A'])
      await edit(blog, b, { status: 'published' })
      await waitForHits(search, 'otter', ['B', 'E'])
    })

    test('match and quote only the custom fields that a type declares now', async () => {
      const data = { place: 'heron', phone: 'walrus' }
      const { blog, search, find } = await open([
        { title: 'Event', type: 'event', data },
        { title: 'Other', type: 'other', data: { phone: 'badger' } },
      ])
      const declare = (...names: readonly string[]) => {
        const properties = Object.fromEntries(
          names.map((name) => [name, { type: 'string' } as const]),
        )
        const schema =
          names.length === 0 ? null : ({ type: 'object', title: 'E', properties } as const)
        return blog.changeSettings({ kinds: [{ name: 'event', schema }] }, 'ann')
      }
      const quote = async () => marked((await find('heron')).results[0]?.text)
      await declare('place', 'phone')
      await waitForHits(search, 'walrus', ['Event'])
      expect(await quote()).toContain('walrus')

      await declare('place')
      // The post need not have been indexed again.
      const { total, state } = await find('heron')
      expect(total === 1 || !state.isComplete, 'a result without the post is incomplete').toBe(true)
      for (const response of await Promise.all([find('walrus'), find('walrsu')]))
        expect(response).toMatchObject({ results: [], total: 0, meant: undefined })
      await waitForHits(search, 'heron', ['Event'])
      expect(await quote()).not.toContain('walrus')
      await until(
        'the index is complete',
        waitMs,
        async () => (await find('heron')).state.isComplete,
      )
      await waitForHits(search, 'walrus', [])

      await declare()
      expect((await find('heron')).total).toBe(0)
      await waitForHits(search, 'event', ['Event'])
      await waitForHits(search, 'badger', ['Other'])

      await declare('phone')
      await waitForHits(search, 'walrus', ['Event'])
    })

    test('find a scheduled post once it is due', async () => {
      const { blog, search } = await open([])
      await publish(blog, {
        title: 'Soon',
        body: 'otter',
        publishedAt: new Date(Date.now() + 2_000).toISOString(),
      })
      await waitForHits(search, 'otter', ['Soon'])
    })
  })
}
