import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { defaultFields, normaliseFields } from '../../../buckets/posts/fields/post-fields.ts'
import { slugify, slugKey, tagDisplayNames, normaliseTags, tagKey } from '../../../buckets/names.ts'
import { limits } from '../../../src/common/limits.ts'
import { rounds } from '../../support/rounds.ts'

describe('tag keys', () => {
  test.each([
    ['Release Notes', 'release-notes'],
    ['  C++  ', 'c++'],
    ['ÉTÉ', 'été'],
    ['e\u0301te\u0301', 'été'],
    ['a \t\n b', 'a-b'],
    ['a\u0000b', 'ab'],
    ['   ', ''],
    ['CI/CD', 'ci/cd'],
    ['..', '\u2024\u2024'],
    ['.NET', '.net'],
    ['half \ud83d', 'half'],
  ])('%j becomes %j', (text, key) => {
    expect(tagKey(text)).toBe(key)
    expect(tagKey(key)).toBe(key)
  })
})

describe('tag display names', () => {
  test.each([
    [['iOS', 'riak', 'Big  Data'], [], ['Big Data', 'iOS', 'riak']],
    [['ios'], ['iOS'], ['iOS']],
    [['IOS', 'ios'], ['iOS'], ['IOS']],
    [['ios'], ['ios', 'iOS', 'Another'], ['ios']],
  ])('%j with existing names %j is shown as %j', (written, known, shown) => {
    const tagged = normaliseTags(written, known)
    expect(tagDisplayNames(tagged)).toEqual(shown)
    expect(normaliseTags(tagged.tags, tagged.tagNames)).toEqual(tagged)
  })

  test('are not stored if they equal their keys', () => {
    expect(normaliseTags(['b', 'a'])).toEqual({ tags: ['a', 'b'] })
    expect(Object.keys(normaliseFields({ tags: ['a'] }))).not.toContain('tagNames')
  })
})

describe('slugKey', () => {
  test.each([
    ['Winter Coast', 'winter-coast'],
    ["Mara's café, 2nd visit!", 'maras-café-2nd-visit'],
    ['v1.2_final', 'v1.2_final'],
    ['Ünï-東京', 'ünï-東京'],
    ['what? why...', 'what-why'],
    ['--kept--', '--kept--'],
    ['#!', ''],
  ])('%j becomes %j', (typed, slug) => {
    expect(slugKey(typed)).toBe(slug)
    expect(slugKey(slug)).toBe(slug)
  })
})

describe('slugify', () => {
  test.each([
    ['Hello, World!', 'hello-world'],
    ["Don't Panic — it’s fine", 'dont-panic-its-fine'],
    ['Crème brûlée', 'creme-brulee'],
    ['Node v20.1.0 (LTS)', 'node-v20-1-0-lts'],
    ['東京の夜', '東京の夜'],
    ['../../etc/passwd', 'etc-passwd'],
    ['???', ''],
  ])('%j becomes %j', (title, slug) => {
    expect(slugify(title)).toBe(slug)
  })

  test('truncates long titles without a trailing dash', () => {
    const slug = slugify('very long title '.repeat(50))
    expect(Array.from(slug).length).toBeLessThanOrEqual(limits.slugCharsMax)
    expect(slug).toMatch(/[^-]$/)
  })
})

describe('normaliseFields', () => {
  test('converts line endings, sorts sets and derives an empty slug from the title', () => {
    expect(
      normaliseFields({
        title: ' A\n title ',
        body: 'one\r\ntwo\rthree\u0000',
        tags: ['B', 'a', 'b'],
        publishedAt: '2020-02-03T04:05:06+02:00',
        aliases: ['/old/path/', 'old/path'],
      }),
    ).toEqual({
      ...defaultFields,
      title: 'A title',
      body: 'one\ntwo\nthree\ufffd',
      tags: ['a', 'b'],
      tagNames: ['B'],
      slug: 'a-title',
      publishedAt: '2020-02-03T02:05:06.000Z',
      aliases: ['old/path'],
    })
  })

  test('removes empty optional fields', () => {
    const nothing = { tagNames: [], relations: [], feedId: '', type: '', data: {} }
    expect(normaliseFields(nothing)).toEqual(defaultFields)
    const recipe = { ...defaultFields, type: 'recipe', data: { isSour: true } }
    expect(normaliseFields({ type: '' }, recipe)).toEqual(defaultFields)
  })

  test('is idempotent for any input', async () => {
    const typed = fc.string({ unit: 'binary' })
    const inputs = fc.record({
      title: typed,
      body: typed,
      summary: typed,
      slug: typed,
      author: typed,
      tags: fc.array(typed, { maxLength: 3 }),
      aliases: fc.array(typed, { maxLength: 3 }),
    })
    await fc.assert(
      fc.property(inputs, (input) => {
        const once = normaliseFields(input)
        expect(normaliseFields(once)).toEqual(once)
      }),
      { numRuns: rounds(150, 500) },
    )
  })
})
