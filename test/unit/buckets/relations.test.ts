import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { defaultFields } from '../../../buckets/posts/fields/post-fields.ts'
import { mergePostFields, type Side } from '../../../buckets/posts/merge-fields.ts'
import {
  parseRelation,
  formatRelation,
  findPostLinks,
  relationSet,
  type Relation,
} from '../../../buckets/posts/fields/relations.ts'
import { rounds } from '../../support/rounds.ts'

describe('parseRelation', () => {
  test.each([
    ['part of: Riak from scratch (3)', 'part-of', 'post:riak-from-scratch', { place: 3 }],
    [
      'Translation of: /posts/hallo-welt (en)',
      'translation-of',
      'post:hallo-welt',
      { language: 'en' },
    ],
    ['cites: https://example.org/a_(b)', 'cites', 'https://example.org/a_(b)', undefined],
    ['cites: hello (page 2; by = Ana)', 'cites', 'post:hello', { note: 'page 2', by: 'Ana' }],
    ['about: tag:CI/CD', 'about', 'tag:ci/cd', undefined],
    [
      'answers: 01HZ0000000000000000000000',
      'answers',
      'post:01hz0000000000000000000000',
      undefined,
    ],
  ])('parses %j', (line, type, to, properties) => {
    const relation = { type, to, ...(properties === undefined ? {} : { properties }) }
    expect(relationSet([parseRelation(line)])).toEqual([relation])
  })

  test('returns an empty type for a line without one', () => {
    expect(parseRelation('hello').type).toBe('')
    expect(parseRelation('https://example.org/x').type).toBe('')
  })
})

const word = fc.string({ unit: 'binary', maxLength: 12 })
const relation: fc.Arbitrary<Relation> = fc.record(
  {
    type: fc.oneof(fc.constantFrom('part of', 'cites', 'translation-of'), word),
    to: fc.oneof(fc.constantFrom('post:a', 'b', 'https://example.org/?a=(b)', 'tag:x y'), word),
    properties: fc.dictionary(
      fc.oneof(fc.constantFrom('place', 'language', 'note'), word),
      fc.oneof(fc.integer(), word),
      { maxKeys: 3 },
    ),
  },
  { requiredKeys: ['type', 'to'] },
)
const relations = fc.array(relation, { maxLength: 5 }).map(relationSet)

describe('stored relations', () => {
  test('round-trip through the text syntax', async () => {
    await fc.assert(
      fc.property(relations, (stored) => {
        expect(relationSet(stored)).toEqual(stored)
        expect(relationSet(stored.map((each) => parseRelation(formatRelation(each))))).toEqual(
          stored,
        )
      }),
      { numRuns: rounds(150, 1_000) },
    )
  })
})

describe('merging relations', () => {
  const toSide = (relations: readonly Relation[]): Side => ({
    fields: { ...defaultFields, relations },
    conflicts: [],
    revisions: [],
    origins: new Map(),
  })
  const mergeRelations = (
    base: readonly Relation[],
    earlier: readonly Relation[],
    later: readonly Relation[],
  ) => mergePostFields(toSide(base), toSide(earlier), toSide(later)).fields.relations ?? []
  const cites = (to: string, note?: string): Relation =>
    note === undefined ? { type: 'cites', to } : { type: 'cites', to, properties: { note } }

  test('applies additions and removals, and prefers a change to a removal', () => {
    const [a, b, c, d] = [cites('post:a'), cites('post:b'), cites('post:c'), cites('post:d')]
    const changed = cites('post:b', 'page 2')
    expect(mergeRelations([a, b], [b, c], [a, changed, d])).toEqual([changed, c, d])
    expect(mergeRelations([a, b], [a, changed], [a])).toEqual([a, changed])
  })

  test('keeps the same relations in either order', async () => {
    await fc.assert(
      fc.property(relations, relations, relations, (base, one, other) => {
        const keys = (merged: readonly Relation[]): unknown =>
          merged.map(({ type, to }) => [type, to])
        expect(keys(mergeRelations(base, one, other))).toEqual(
          keys(mergeRelations(base, other, one)),
        )
        expect(mergeRelations(base, one, base)).toEqual(one)
        expect(mergeRelations(base, one, one)).toEqual(one)
      }),
    )
  })
})

describe('findPostLinks', () => {
  test.each([
    ['See [this](/posts/hello "t") and [that](</pages/about>).', ['hello', 'about']],
    ['<a href="/posts/a#b">x</a> [r]\n\n[r]: /posts/c', ['a', 'c']],
    ['https://example.com/our/Blog/posts/hello/comments/1', ['example.com/our/blog/hello']],
    ['https://archive.example/2020/https://blog.example/posts/a', ['blog.example/a']],
    ['https://blog.example/posts/hello.', ['blog.example/hello']],
    ['[umlaut](/posts/gr%C3%BC%C3%9Fe) [again](/posts/GRÜSSE)', ['grüße', 'grüsse']],
    ['`[a](/posts/code)`\n\n```\n[b](/posts/code)\n```\n[c](/posts/text)', ['text']],
    ['- ```\n  [a](/posts/code)\n  ```\n\n[b](/posts/text)', ['text']],
    ['    [a](/posts/code)\n\n``[b](/posts/code)``\n\n> ~~~\n> [c](/posts/code)', []],
    ['“https://b.example/posts/a” (https://b.example/posts/b—too)', ['b.example/a', 'b.example/b']],
    ['[a](https://b.example/posts/a—b)', ['b.example/a—b']],
    ['the folder /posts/ and /my/posts/x, [media](/media/posts.jpg)', []],
  ])('in %j finds %j', (body, slugs) => {
    const found = findPostLinks(body).map(({ host, slug }) =>
      host === undefined ? slug : `${host}/${slug}`,
    )
    expect(found).toEqual(slugs)
  })
})
