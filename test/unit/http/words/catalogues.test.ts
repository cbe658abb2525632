/**
 * The phrases of every language, as translators save them: `src/http/locales`.
 *
 * What a language lacks is said in English and does no harm: its test is skipped, and names the phrases.
 */

import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { translatedLanguages, withFallbacks } from '../../../../src/http/words/messages.ts'
import { groupBy } from '../../../../src/kernel/group-by.ts'

const folder = new URL('../../../../src/http/locales/', import.meta.url)

/** `frame.skip` → phrase. */
function phrasesIn(words: object, path = ''): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(words).flatMap(([name, phrase]: [string, unknown]) =>
      typeof phrase === 'string'
        ? [[path + name, phrase] as const]
        : [...phrasesIn(phrase as object, `${path}${name}.`)],
    ),
  )
}

const phrasesOf = (tag: string): ReadonlyMap<string, string> =>
  phrasesIn(JSON.parse(readFileSync(new URL(`${tag}.json`, folder), 'utf8')) as object)

const english = phrasesOf('en')
const counted = /^(?<name>.+)_(?<form>zero|one|two|few|many|other)$/
/** `list.posts_one` → `list.posts`. */
const nameOfForm = (key: string): string => counted.exec(key)?.groups?.['name'] ?? key
const names = new Set([...english.keys()].map(nameOfForm))

/** `{comment:another comment}` → `comment:`, since the words become a link. */
const gapsIn = (phrase: string): readonly string[] =>
  [...new Set(Array.from(phrase.matchAll(/\{(\w+(?::(?=.))?)/g), ([, gap = '']) => gap))].sort()

const counts = Array.from({ length: 1_000 }, (_, count) => count)

test('each catalogue is a language that a blog can choose, and the other way round', () => {
  const tags = readdirSync(folder).flatMap((file) => /^(.+)\.json$/.exec(file)?.[1] ?? [])
  expect(tags.sort()).toEqual(['en', ...translatedLanguages].sort())
})

describe.each(['en', ...translatedLanguages])('%s', (tag) => {
  const phrases = phrasesOf(tag)
  const rules = new Intl.PluralRules(tag)

  test('knows no phrase that English has not', () => {
    expect([...phrases.keys()].filter((key) => !names.has(nameOfForm(key)))).toEqual([])
  })

  test('has the gaps of every phrase, in each of its forms, and no blanks around it', () => {
    const countsOf = groupBy(counts.slice(1), (count): string => rules.select(count))
    for (const [key, phrase] of phrases) {
      expect([key, phrase.trim()]).toEqual([key, phrase])
      const { name, form } = counted.exec(key)?.groups ?? {}
      const all = gapsIn(english.get(name === undefined ? key : `${name}_other`) ?? '')
      const own = gapsIn(phrase)
      // A form for one number alone, or none, may leave it out.
      const isForOne = form !== undefined && (countsOf.get(form) ?? []).length < 2
      const mayLack = isForOne && !own.includes('count')
      const gaps = mayLack ? all.filter((gap) => gap !== 'count') : all
      expect([key, own]).toEqual([key, gaps])
    }
  })

  test('has a form for each count', () => {
    const used = new Set(counts.map((count) => rules.select(count)))
    // Where only fractions are "other", which nothing here counts, it stands for "many".
    if (!used.has('other')) used.delete('many')
    const needed = [...used.add('other')].sort()
    const forms = new Map<string, string[]>()
    for (const key of phrases.keys()) {
      const { name, form } = counted.exec(key)?.groups ?? {}
      if (name !== undefined && form !== undefined)
        forms.set(name, [...(forms.get(name) ?? []), form])
    }
    for (const [name, own] of forms) {
      if (own.length > 1 || name === 'list.comments')
        expect([name, own.sort()]).toEqual([name, needed])
    }
  })

  test('calls a setting as the block of the sidebar that it fills', () => {
    for (const [key, label] of english) {
      const block = key.replace(/^admin\.settings\.(\w+)\.label$/, 'sidebar.$1')
      if (block !== key && english.get(block) === label) {
        expect([key, phrases.get(key)]).toEqual([key, phrases.get(block)])
      }
    }
  })

  test('quotes buttons and menus as they are labelled', () => {
    for (const [key, phrase] of phrases) {
      for (const [, quoted] of (english.get(key) ?? '').matchAll(/“([^”{]+)”/g)) {
        const labels = [...english].flatMap(([name, label]) =>
          label === quoted ? (phrases.get(name) ?? []) : [],
        )
        const isQuoted = labels.length === 0 || labels.some((label) => phrase.includes(label))
        expect([key, quoted, phrase, isQuoted]).toEqual([key, quoted, phrase, true])
      }
    }
  })

  const own = new Set([...phrases.keys()].map(nameOfForm))
  const lacking = [...names].filter((name) => !own.has(name))
  test.skipIf(lacking.length > 0)(['says every phrase', ...lacking].join(', not '), () => {
    expect(lacking).toEqual([])
  })
})

test('English has a form for one wherever a noun follows the count', () => {
  const hasNoun = /\{count\} (?:\w+ )?\w{3,}s\b/
  const plain = [...english].filter(([key, phrase]) => {
    const { name } = counted.exec(key)?.groups ?? {}
    return hasNoun.test(phrase) && !english.has(`${name}_one`)
  })
  expect(plain).toEqual([])
})

test('a phrase that a language lacks is said in English', () => {
  const all = { list: { newer: 'Newer', older: 'Older', posts: { one: 'a post', other: 'posts' } } }
  const own = { list: { newer: 'Neuere', posts: { other: 'Beiträge' } } }
  expect(withFallbacks(own, all)).toEqual({
    list: { newer: 'Neuere', older: 'Older', posts: { other: 'Beiträge' } },
  })
})

test('the notes for translators name phrases that exist', () => {
  const [, table = ''] = readFileSync(new URL('README.md', folder), 'utf8').split('\n## ')
  const noted = Array.from(table.matchAll(/`([a-z]\w*(?:\.\w+)+)`/g), ([, name = '']) => name)
  const isThere = (name: string): boolean =>
    names.has(name) || [...names].some((each) => each.startsWith(`${name}.`))
  expect(noted.length).toBeGreaterThan(0)
  expect(noted.filter((name) => !isThere(name))).toEqual([])
})
